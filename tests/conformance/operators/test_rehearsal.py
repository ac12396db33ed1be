"""`firebreak rehearse` on the real operators.

Each change is first rehearsed, and then applied to the original. The witnesses are the original's servers, its client,
its archive and the audit log.
"""

import html
import json
import re
import subprocess
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

import pytest

from conformance.cluster import CHAOS_MESH, Cluster
from conformance.drills import storage
from conformance.operators.database import NAME, SIZE
from conformance.operators.postgres import Postgres
from conformance.operators.stage import Stage, staged, tools_of
from conformance.operators.system import cpu_request
from conformance.operators.systems.cloudnative_pg import CloudNativePG
from conformance.operators.systems.crunchy import Crunchy
from harness import client, programs
from harness.advice import COMMAND, Shell
from harness.node import Object
from harness.results import Results
from harness.system import CommandError, attempt, run, until

# The next major version of PostgreSQL, without the extension hstore.
NEXT_MAJOR_IMAGE = "postgresql:16.10"
TWIN = re.compile(r"restore-twin[0-9a-f]{8}")
LEFTOVER_KINDS = "pods,persistentvolumeclaims,services,networkpolicies,jobs,statefulsets"
# Longer than any restart or switchover of this database.
HARM_SECONDS = 45
# Longer than a twin has to stay settled, and shorter than a liveness probe tolerates.
STALL_SECONDS = 20
REPORT_FORMATS = ["html", "md", "json", "xml"]
REJECT_ALL = ["host all all all reject"]


@dataclass(frozen=True)
class Change:
    name: str
    # A merge patch for the manifest's spec. For Crunchy, `instances` is merged into its only instance set.
    patch: Object
    # A part of the server's error, if the change is harmful.
    error: str = ""


def patroni(settings: Object) -> Object:
    return {"patroni": {"dynamicConfiguration": settings}}


CHANGES: dict[type[Postgres], list[Change]] = {
    CloudNativePG: [
        Change("reload", {"postgresql": {"parameters": {"work_mem": "12MB"}}}),
        Change("restart", {"postgresql": {"parameters": {"max_connections": "120"}}}),
        Change("resources", {"resources": cpu_request("90m")}),
        Change("synchronous", {"postgresql": {"synchronous": {"method": "any", "number": 1}}}),
        Change("added-library", {"postgresql": {"shared_preload_libraries": ["passwordcheck"]}}),
        Change("missing-library", {"postgresql": {"shared_preload_libraries": ["absent"]}}, "could not access file"),
        Change("pg-hba", {"postgresql": {"pg_hba": REJECT_ALL}}, "pg_hba.conf rejects"),
        Change("major-upgrade", {"imageName": NEXT_MAJOR_IMAGE}, "loadable libraries"),
    ],
    Crunchy: [
        Change("reload", {"config": {"parameters": {"work_mem": "12MB"}}}),
        Change("restart", {"config": {"parameters": {"max_connections": 120}}}),
        Change("resources", {"instances": {"resources": cpu_request("90m")}}),
        Change("synchronous", patroni({"synchronous_mode": True})),
        Change("added-library", {"config": {"parameters": {"shared_preload_libraries": "passwordcheck"}}}),
        Change(
            "missing-library",
            {"config": {"parameters": {"shared_preload_libraries": "absent"}}},
            "could not access file",
        ),
        Change("pg-hba", patroni({"postgresql": {"pg_hba": REJECT_ALL}}), "pg_hba.conf rejects"),
        Change("read-only", {"config": {"parameters": {"default_transaction_read_only": "on"}}}, "read-only"),
    ],
}
ADAPTERS = [
    pytest.param(
        adapter,
        id=adapter.name,
        marks=[pytest.mark.tools(*tools_of(adapter)), pytest.mark.unit(f"rehearsal-{adapter.name}")],
    )
    for adapter in CHANGES
]


@pytest.fixture(scope="module", params=ADAPTERS)
def backed_up(request: pytest.FixtureRequest, cluster: Cluster) -> Iterator[Stage]:
    with staged(request.param, cluster) as stage:
        system = stage.system
        assert isinstance(system, Postgres)
        system.sql(system.primary(), "CREATE EXTENSION IF NOT EXISTS hstore")
        system.start_backup()
        until("a backup", lambda: stage.backups()["backedUp"], timeout=300, interval=3)
        system.sql(system.primary(), "SELECT pg_switch_wal()")
        yield stage


@pytest.fixture
def stage(backed_up: Stage) -> Stage:
    backed_up.settle()
    backed_up.add_volumes(SIZE + 1)
    return backed_up


def merged(base: Object, patch: Object) -> Object:
    result = dict(base)
    for key, value in patch.items():
        if isinstance(value, dict) and isinstance(base.get(key), list):
            result[key] = [merged(base[key][0], value)]
        elif isinstance(value, dict):
            result[key] = merged(base.get(key, {}), value)
        else:
            result[key] = value
    return result


def last_applied(stage: Stage) -> Object:
    annotations = stage.system.get(stage.system.resource, NAME)["metadata"]["annotations"]
    return dict(json.loads(annotations["kubectl.kubernetes.io/last-applied-configuration"]))


def command(stage: Stage, *arguments: str) -> list[str]:
    return [*stage.cluster.enter, str(programs.current()), "rehearse", f"--namespace={stage.namespace}", *arguments]


def leftovers(stage: Stage) -> list[str]:
    names = stage.system.kubectl("get", f"{stage.system.resource},{LEFTOVER_KINDS}", "--output=name")
    return [name for name in names.split() if TWIN.search(name)]


@contextmanager
def unnoticed(stage: Stage) -> Iterator[None]:
    """Checks that the original, its client and its archive see nothing of a rehearsal, and that nothing of it stays."""
    system, since = stage.system, time.time()
    pods, generation = system.uids(), system.get(system.resource, NAME)["metadata"]["generation"]
    archive = storage.files(stage.cluster, system.backup_prefix())
    assert isinstance(system, Postgres)
    timeline = system.sql(system.primary(), "SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)")
    yield

    until("the twin to go", lambda: not leftovers(stage), timeout=60, interval=2)
    assert (system.uids(), system.get(system.resource, NAME)["metadata"]["generation"]) == (pods, generation)
    assert all(write.acknowledged for write in stage.writes() if write.time > since)

    # The original goes on archiving. A twin would write a history file, and the segments of a later timeline.
    present = storage.files(stage.cluster, system.backup_prefix())
    assert archive.items() <= present.items()
    assert all(key.rsplit("/", 1)[-1].startswith(timeline) for key in present.keys() - archive.keys())


def rehearse(stage: Stage, manifest: Object | None, *arguments: str) -> subprocess.CompletedProcess[str]:
    subject = ["--filename=-"] if manifest else [NAME]
    with unnoticed(stage):
        started = time.time()
        result = attempt(*command(stage, "--yes", *subject, *arguments), stdin=json.dumps(manifest), timeout=1200)
        print(f"{result.stdout}{result.stderr}in all {time.time() - started:.0f} s")
    return result


def figure(output: str, name: str) -> str:
    found = re.search(rf"^  {name}: +(.+)$", output, re.MULTILINE)
    assert found, output
    return found[1]


def report_options(directory: Path) -> list[str]:
    return [f"--report={directory}/report.{extension}" for extension in REPORT_FORMATS]


def assert_reports_agree(stage: Stage, directory: Path, outcome: str, message: str) -> None:
    reports = {extension: (directory / f"report.{extension}").read_text() for extension in REPORT_FORMATS}
    print(reports["md"], reports["xml"], sep="\n")
    assert all(stage.reference in html.unescape(text) for text in reports.values())
    assert all(message in reports[extension] for extension in ("html", "md", "json"))
    assert json.loads(reports["json"])["run"]["outcome"] == outcome

    # JUnit has a message only for a failure.
    failures = ElementTree.fromstring(reports["xml"]).findall(".//failure")
    assert [message in (failure.text or "") for failure in failures] == ([True] if outcome == "Failed" else [])


def wait_for_harm(stage: Stage) -> str:
    """Waits until a member has been down, or the client unserved, for longer than a rollout explains."""
    system = stage.system
    assert isinstance(system, Postgres)
    first_seen: dict[str, float] = {}

    def lasting_harm() -> str | None:
        view = system.observed()
        # A connection that is open keeps the old settings, until a pool renews it.
        for primary in view.leaders:
            with suppress(CommandError):
                system.sql(
                    primary, f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '{system.user}'"
                )
        time.sleep(3)

        harms = {f"{member} is down" for member in view.down}
        if not stage.writes()[-1].acknowledged:
            harms.add("the client cannot write")
        for past in first_seen.keys() - harms:
            del first_seen[past]
        lasting = (harm for harm in harms if time.time() - first_seen.setdefault(harm, time.time()) > HARM_SECONDS)
        return min(lasting, default=None)

    return until("the harm", lasting_harm, timeout=300, interval=1)


@pytest.mark.parametrize("index", range(8))
def test_outcome_is_that_of_the_original(stage: Stage, results: Results, index: int) -> None:
    system = stage.system
    assert isinstance(system, Postgres)
    change = CHANGES[type(system)][index]
    before = last_applied(stage)
    after = merged(before, {"spec": change.patch})

    result = rehearse(stage, after)
    assert result.returncode == (1 if change.error else 0)
    verdict = next(line for line in result.stdout.splitlines() if line.startswith(("Passed (", "Failed (")))
    assert change.error in verdict

    if change.name == "major-upgrade":
        assert "firebreak rehearse" in system.denial("apply", "--filename=-", stdin=json.dumps(after))
        after = merged(after, {"metadata": {"annotations": {"firebreak.dev/confirm-version": "16"}}})
    since = time.time()
    system.apply(after)

    if change.error:
        try:
            witnessed = wait_for_harm(stage)
        finally:
            system.apply(merged(before, {"metadata": {"annotations": {"firebreak.dev/confirm-version": "15"}}}))
        # A client that holds its connection keeps the old settings.
        stage.system.settle()
        stage.start_client()
    else:
        # The operator has begun by then, if it has anything to do.
        time.sleep(20)
        stage.assert_stored(stage.acknowledged(since), stage.settle().members)
        witnessed = f"works; downtime {client.downtime(stage.writes(), since, time.time()):.1f} s"
    results.add(f"{system.name}: {change.name}", f"{verdict}; downtime {figure(result.stdout, 'Downtime')}", witnessed)


def chaos(stage: Stage, kind: str, spec: Object) -> Object:
    metadata = {"name": "forbidden", "namespace": stage.namespace}
    return {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind, "metadata": metadata, "spec": spec}


def pods(stage: Stage, names: set[str]) -> Object:
    return {"mode": "all", "selector": {"pods": {stage.namespace: sorted(names)}}}


def test_kill_of_all_members(stage: Stage, results: Results) -> None:
    result = rehearse(stage, None)

    assert result.returncode == 0
    assert figure(result.stdout, "Data lost").startswith("0 of ")
    assert figure(result.stdout, "Downtime") != "0s"
    results.add(f"{stage.system.name}: all members", figure(result.stdout, "Downtime"), "the original saw nothing")


@pytest.mark.tools(CHAOS_MESH)
@pytest.mark.parametrize("fault", ["kill", "partition"])
def test_forbidden_chaos(stage: Stage, results: Results, fault: str) -> None:
    view = stage.system.observed()
    if fault == "kill":
        # This selects the whole namespace, so it would match both the original and the twin.
        spec: Object = {"action": "pod-kill", "mode": "one", "selector": {"namespaces": [stage.namespace]}}
        manifest = chaos(stage, "PodChaos", spec)
    else:
        spec = {"action": "partition", "direction": "both", "duration": "30s"}
        spec |= pods(stage, view.leaders) | {"target": pods(stage, view.members - view.leaders)}
        manifest = chaos(stage, "NetworkChaos", spec)
    denial = stage.system.denial("create", "--dry-run=server", "--filename=-", stdin=json.dumps(manifest))
    assert "firebreak rehearse" in denial

    result = rehearse(stage, manifest)
    # Replication is asynchronous, so a failover may rightly lose writes.
    verdict = re.search(r"^(Passed \(Recovered\)|Failed \(WritesLost\)).*", result.stdout, re.MULTILINE)
    assert verdict
    assert "of the primary" in result.stdout
    results.add(f"{stage.system.name}: {fault}", verdict[0], "the original saw nothing")


def test_change_that_names_the_archive_does_not_reach_the_twin(stage: Stage) -> None:
    live = stage.system.get(stage.system.resource, NAME)["spec"]
    if isinstance(stage.system, CloudNativePG):
        patch: Object = {"postgresql": {"parameters": {"work_mem": "3MB"}}}
        if "plugins" in live:
            patch["plugins"] = [merged(live["plugins"][0], {"parameters": {"serverName": NAME}})]
        else:
            patch["backup"] = {"barmanObjectStore": live["backup"]["barmanObjectStore"] | {"serverName": NAME}}
    else:
        settings = merged(live["backups"], {"pgbackrest": {"global": {"archive-timeout": "70"}}})
        patch = {"backups": settings, "config": {"parameters": {"work_mem": "3MB"}}}

    result = rehearse(stage, merged(last_applied(stage), {"spec": patch}))
    assert result.returncode == 1
    assert "Inconclusive (PartlyTried)" in result.stdout


def test_setting_that_breaks_only_the_next_start_fails(stage: Stage, tmp_path: Path) -> None:
    # A reload keeps the old range of versions if the new one is empty.
    parameters = {"ssl_min_protocol_version": "TLSv1.3", "ssl_max_protocol_version": "TLSv1.2"}
    settings = {"postgresql": {"parameters": parameters}}
    # Crunchy's CRD rejects these parameters in `config`.
    spec = settings if isinstance(stage.system, CloudNativePG) else patroni(settings)
    manifest = merged(last_applied(stage), {"spec": spec})

    result = rehearse(stage, manifest, *report_options(tmp_path))
    assert result.returncode == 1
    assert "works only until a restart" in result.stdout
    assert "could not set SSL protocol version range" in result.stdout
    assert_reports_agree(stage, tmp_path, "Failed", "could not set SSL protocol version range")


@pytest.mark.parametrize("trial", ["switchover", "kill"])
def test_nothing_that_can_move_the_primary_passes_while_only_that_has_a_logical_slot(stage: Stage, trial: str) -> None:
    system = stage.system
    assert isinstance(system, Postgres)
    # Crunchy switches over in every rollout. For CloudNativePG, this change by itself replaces no pod.
    if isinstance(system, Crunchy):
        spec: Object = {"instances": {"resources": cpu_request("80m")}}
    else:
        spec = {"primaryUpdateMethod": "switchover"}
    manifest = merged(last_applied(stage), {"spec": spec}) if trial == "switchover" else None

    system.sql(system.primary(), "SELECT pg_create_logical_replication_slot('consumer', 'pgoutput')")
    try:
        result = rehearse(stage, manifest)
    finally:
        system.sql(system.primary(), "SELECT pg_drop_replication_slot('consumer')")

    assert result.returncode == 1
    assert re.search(r"^Inconclusive \(SlotsAtRisk\).*consumer", result.stdout, re.MULTILINE)


def test_rollout_is_awaited_although_the_operator_stalls_after_it_has_seen_the_change(stage: Stage) -> None:
    system = stage.system
    if not isinstance(system, Crunchy):
        pytest.skip("only Crunchy reports a change as seen before it reports the outdated members")
    manifest = merged(last_applied(stage), {"spec": {"instances": {"resources": cpu_request("70m")}}})

    def stall() -> None:
        columns = "--output=custom-columns=NAME:.metadata.name,SEEN:.status.observedGeneration"
        with subprocess.Popen(
            stage.kubectl_line(["get", system.resource, "--watch", columns]), stdout=subprocess.PIPE, text=True
        ) as watch:
            assert watch.stdout
            next(line for line in watch.stdout if TWIN.search(line) and line.split()[1] == "2")
            run(*stage.cluster.enter, "pkill", "--signal=STOP", "--exact", "postgres-operat")
            time.sleep(STALL_SECONDS)
            run(*stage.cluster.enter, "pkill", "--signal=CONT", "--exact", "postgres-operat")
            attempt("pkill", f"--parent={watch.pid}")

    with ThreadPoolExecutor() as pool:
        stalled = pool.submit(stall)
        result = rehearse(stage, manifest)
        stalled.result(timeout=1)

    assert result.returncode == 0
    assert "the operator is replacing the members" in result.stdout
    assert "to see whether it starts" not in result.stdout


def test_twin_that_exceeds_a_quota_is_refused(stage: Stage) -> None:
    system = stage.system
    system.kubectl("create", "quota", "full", f"--hard=persistentvolumeclaims={SIZE + 2}")
    try:
        until("the quota's status", lambda: system.get("quota", "full").get("status"))
        result = rehearse(stage, None)
    finally:
        system.kubectl("delete", "quota", "full")

    assert result.returncode == 1
    assert "persistentvolumeclaims of the ResourceQuota full" in result.stdout
    assert not TWIN.search(result.stdout)


def test_twin_has_the_latest_write_after_the_command_of_the_plan(stage: Stage, tmp_path: Path) -> None:
    system = stage.system
    assert isinstance(system, Postgres)
    shell = Shell(stage.cluster.enter, tmp_path)
    system.sql(system.primary(), "CREATE TABLE just_written AS SELECT 42")

    plan = attempt(*command(stage, NAME), stdin="no\n").stdout
    assert "It lacks the writes since" in plan
    shell.follow(plan, containing="pg_switch_wal")

    with unnoticed(stage):
        output = attempt(*command(stage, "--yes", "--keep", NAME), timeout=1200).stdout
        print(output)
        try:
            members = system.kubectl("get", "pods", f"--selector={system.selector.split(',')[1]}", "--output=name")
            member = next(name.removeprefix("pod/") for name in members.split() if TWIN.search(name))
            assert system.sql(member, "TABLE just_written") == "42"
        finally:
            shell.run(next(line for line in COMMAND.findall(output) if "--discard" in line))


@pytest.mark.parametrize("step", ["created ", "injecting ", "checking the data"])
def test_printed_command_discards_the_twin_of_a_killed_rehearsal(stage: Stage, step: str) -> None:
    with unnoticed(stage):
        output = ""
        with subprocess.Popen(command(stage, "--yes", NAME), stdout=subprocess.PIPE, text=True) as process:
            assert process.stdout
            while step not in output:
                line = process.stdout.readline()
                assert line, output
                output += line
            # The command that enters the node has started firebreak as its child.
            attempt("pkill", "--signal=KILL", f"--parent={process.pid}")
            process.kill()

        assert leftovers(stage)
        [discard] = [line for line in COMMAND.findall(output) if "--discard" in line]
        run(*stage.cluster.enter, programs.current(), *discard.split()[1:])


def test_passed_major_upgrade_prints_the_confirmation_for_the_original(stage: Stage, tmp_path: Path) -> None:
    """Comes last, because the original cannot go back to its version."""
    system = stage.system
    if not isinstance(system, CloudNativePG):
        pytest.skip("Crunchy upgrades with a PGUpgrade, and not with a change of the manifest")

    # The operator deletes the claims of all standbys. With two members, one request takes the last of them.
    system.apply(merged(last_applied(stage), {"spec": {"instances": 2}}))
    stage.settle(size=2)

    # The twin replays the archive, so it lacks the extension once this segment is there.
    system.sql(system.primary(), "DROP EXTENSION hstore")
    segment = system.sql(system.primary(), "SELECT pg_walfile_name(pg_switch_wal())")
    until("the archive", lambda: any(segment in key for key in storage.files(stage.cluster, system.backup_prefix())))
    after = merged(last_applied(stage), {"spec": {"imageName": NEXT_MAJOR_IMAGE}})

    result = rehearse(stage, after, *report_options(tmp_path))
    assert result.returncode == 0
    assert_reports_agree(stage, tmp_path, "Passed", "every member runs with the change")

    # The rehearsal by itself confirms nothing.
    assert "confirm-version" in system.denial("apply", "--filename=-", stdin=json.dumps(after))
    rows = stage.acknowledged(since=0)
    Shell(stage.cluster.enter, tmp_path).follow(result.stdout, containing="confirm-version")
    system.apply(after)

    def runs_next_version() -> bool:
        return system.sql(system.primary(), "SHOW server_version").startswith("16.")

    until("the upgrade of the original", runs_next_version, timeout=600, interval=5)
    stage.assert_stored(rows, stage.settle(size=2).members)
    system.assert_no_controller_was_denied()
