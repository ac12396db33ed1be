"""Real kills confirm how many members `firebreak databases` says a database may lose, and when writes stall."""

import json
import shutil
import time
from collections.abc import Iterator
from contextlib import ExitStack

import pytest

from harness import images, programs
from harness.firebreak import Firebreak
from harness.node import Node, Object
from harness.results import Results
from harness.system import E2E, run
from long.kills.database import Database
from long.kills.layout import LAYOUTS, manifest

# A longer gap between writes is a stall, in seconds. Patroni checks its standbys every 2, and wal_sender_timeout is 60.
STALL = 20


@pytest.fixture(scope="module")
def image(node: Node) -> None:
    node.load(images.database("kills"))


@pytest.fixture
def database(request: pytest.FixtureRequest, node: Node, image: None) -> Iterator[Database]:
    database = Database(node, LAYOUTS[request.param])
    if database.layout.conda and not shutil.which("micromamba"):
        pytest.skip(f"needs micromamba to install {database.layout.conda}")
    try:
        database.create()
        yield database
    finally:
        database.delete()


def report(node: Node, database: Database, *arguments: str, stdin: str = "") -> Object:
    options = ["--context", "--no-project", f"--namespace={database.layout.name}", "--format=json"]
    return dict(json.loads(run(*node.enter, programs.current(), *arguments, *options, stdin=stdin)))


def members(listed: Object, fact: str) -> set[str]:
    return {member["name"] for member in listed["members"] if member[fact]}


@pytest.mark.parametrize("database", LAYOUTS, indirect=True)
def test_database_takes_writes_after_the_losses_that_firebreak_allows(
    node: Node, database: Database, results: Results
) -> None:
    [listed] = report(node, database, "databases")["databases"]
    assert {member["name"] for member in listed["members"]} == set(database.layout.members())
    may_lose = listed["mayLose"]
    # The number excludes a leader that firebreak knows, so that one dies last.
    victims = sorted(database.worst_first(), key=lambda member: member in members(listed, "leader"))

    start = time.time()
    database.kill(*victims[:may_lose])
    assert database.takes_writes(timeout=90), f"no writes without {victims[:may_lose]}"
    gap = database.longest_gap(start)
    [degraded] = report(node, database, "databases")["databases"]
    assert members(degraded, "healthy") == members(listed, "healthy") - set(victims[:may_lose])
    assert degraded["mayLose"] == 0

    last_kill = time.time()
    database.kill(victims[may_lose])
    survived = database.takes_writes(timeout=20)
    outcome = "continue" if survived else "stop"
    if survived and database.layout.resumes:
        outage = database.longest_gap(last_kill)
        survived = outage <= STALL
        outcome = f"resume after {outage:.1f} s"
    results.add(
        f"Kills: `{database.layout.name}`",
        f"may lose {may_lose} of {listed['size']}",
        f"longest gap {gap:.1f} s; after one more, writes {outcome}",
    )
    assert not survived, "firebreak allows fewer losses than the database survives"


@pytest.mark.parametrize("action", ["pod-kill", "partition"])
@pytest.mark.parametrize("database", ["patroni-3-synchronous", "zalando-3-strict"], indirect=True)
def test_warning_predicts_whether_losing_the_synchronous_standby_stalls_writes(
    node: Node, database: Database, action: str, results: Results
) -> None:
    def selecting(member: str) -> Object:
        return {"mode": "all", "selector": {"pods": {database.layout.name: [member]}}}

    [listed] = report(node, database, "databases")["databases"]
    [primary] = members(listed, "leader")
    standby = database.worst_first()[0]
    kind, spec = "PodChaos", selecting(standby) | {"action": action}
    if action == "partition":
        kind, spec = "NetworkChaos", spec | {"direction": "both", "target": selecting(primary), "duration": "2m"}
    chaos = json.dumps(manifest("chaos-mesh.org/v1alpha1", kind, action, spec))
    [verdict] = report(node, database, "check", "-", f"--policy={E2E}/manifests/policy.yaml", stdin=chaos)["results"]
    warned = any("stall" in warning for warning in verdict["warnings"])

    start = time.time()
    with ExitStack() as stack:
        if action == "partition":
            stack.enter_context(database.partitioned(primary, standby))
        else:
            database.kill(standby)
        assert database.takes_writes(timeout=90)
    gap = database.longest_gap(start)
    results.add(
        f"Synchronous standby of `{database.layout.name}`: {action}",
        "writes can stall" if warned else "no stall warning",
        f"longest gap {gap:.1f} s",
    )
    assert warned == (gap > STALL), verdict


@pytest.mark.parametrize("enforced", [False], indirect=True)
@pytest.mark.parametrize("database", ["mysql-primary-and-2"], indirect=True)
def test_mysql_replica_behind_a_stalled_link_lags(node: Node, database: Database, firebreak: Firebreak) -> None:
    primary, secondary, _ = database.layout.members()
    namespace = database.layout.name
    [listed] = report(node, database, "databases")["databases"]
    host = f"{primary}.members.{namespace}.svc"
    sql = {"engine": "MySQL", "host": host, "database": "app", "credentialsSecret": "mysql", "tls": "Encrypt"}
    spec = {
        "hypothesis": "it survives the loss of a replica",
        "database": {"kind": listed["kind"], "name": listed["name"], "namespace": namespace},
        "native": {"podDelete": {}},
        "preflight": {"stableFor": "20s", "probes": [{"name": "sql", "sql": sql}]},
    }
    experiment = manifest("firebreak.dev/v1alpha1", "SanctionedExperiment", "stalled", spec, namespace="shop")
    login = ["--from-literal=username=probe", "--from-literal=password=probe"]
    node.kubectl("create", "--namespace=shop", "secret", "generic", "mysql", *login)
    node.kubectl("apply", "--filename=-", stdin=json.dumps(experiment))

    def dry_run() -> str:
        result = firebreak.command("run", "stalled", "--namespace=shop", "--dry-run", "--wait")
        print(result.stdout, result.stderr)
        # The progress shows only the checks that hold up the run.
        checks = node.get("experimentrun", "--namespace=shop", result.stdout.split()[0].split("/")[1])["status"][
            "checks"
        ]
        return "\n".join([result.stdout, *(check["seen"] for check in checks)])

    healthy = dry_run()
    with database.partitioned(primary, secondary):
        stalled = dry_run()
    assert "2 replicating" in healthy
    assert "lag is within the limit" in healthy
    assert f"Lagging: {secondary} is " in stalled
    assert "Skipped (DryRun)" not in stalled
