"""Compares the assessment of a CloudNativePG Cluster with what PostgreSQL says, through a failover and an outage."""

import json
import subprocess
import time
from collections.abc import Iterator

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, S3, Cluster
from conformance.drills.replicated import CLUSTERS, Replicated
from conformance.drills.steps import PASSED
from harness.node import Object
from harness.results import Results
from harness.system import E2E, REPOSITORY, attempt, run, until

pytestmark = pytest.mark.tools(CLOUDNATIVE_PG, S3)

ALERT = "FirebreakArchiveFailing"
CAUSE = "WAL archiving is failing"
COMMANDS = [["backups"], ["databases", "source"], ["risks", "--all"], ["audit"], ["doctor", "--verbose"]]
PROMETHEUS = "127.0.0.1:9099"


class Database(Replicated):
    def admits_kill(self, pod: str) -> bool:
        job = yaml.safe_load((E2E / "manifests/kill.yaml").read_text().replace("shop", self.name))
        job["spec"]["template"]["spec"]["containers"][0]["command"].append(pod)
        dry_run = ["kubectl", "create", "--dry-run=server", "--filename=-"]
        result = attempt(*self.cluster.enter, *dry_run, stdin=yaml.safe_dump(job))
        print(result.stderr)
        return result.returncode == 0

    def commands_that_say(self, text: str) -> list[list[str]]:
        outputs = [self.cluster.firebreak(*command).stdout for command in COMMANDS]
        print(*outputs)
        return [command for command, output in zip(COMMANDS, outputs, strict=True) if text in " ".join(output.split())]

    def alerts(self) -> set[str]:
        reply = run(*self.cluster.enter, "promtool", "query", "instant", "-ojson", f"http://{PROMETHEUS}", "ALERTS")
        alerts = (sample["metric"] for sample in json.loads(reply))
        own = (alert for alert in alerts if alert.get("database") == f"Cluster {self.name}/source")
        return {alert["alertname"] for alert in own if alert["alertstate"] == "firing"}


@pytest.fixture(scope="module")
def database(with_storage: Cluster) -> Iterator[Database]:
    if CLOUDNATIVE_PG not in with_storage.versions():
        pytest.skip(f"not installed: {CLOUDNATIVE_PG}")
    policies = f"--filename={REPOSITORY}/policies/baseline.yaml"
    with_storage.kubectl("apply", policies)
    database = Database(with_storage)
    try:
        database.create()
        yield database
    finally:
        with_storage.kubectl("delete", policies)
        database.delete()


@pytest.fixture
def prometheus(with_storage: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Runs Prometheus with the shipped rules in the node's network."""
    pods = with_storage.get("pods", "--namespace=firebreak", "--field-selector=status.phase=Running")["items"]
    targets = [f"{pod['status']['podIP']}:9080" for pod in pods]
    config = {
        "global": {"scrape_interval": "15s", "evaluation_interval": "15s"},
        "rule_files": [f"{REPOSITORY}/manifests/monitoring/rules.yaml"],
        "scrape_configs": [{"job_name": "firebreak", "honor_labels": True, "static_configs": [{"targets": targets}]}],
    }
    directory = tmp_path_factory.mktemp("prometheus")
    (directory / "config.yaml").write_text(yaml.safe_dump(config))
    options = ["--config.file=config.yaml", "--storage.tsdb.path=data", f"--web.listen-address={PROMETHEUS}"]
    with subprocess.Popen([*with_storage.enter, "prometheus", *options, "--log.level=error"], cwd=directory) as server:
        yield
        server.terminate()


def test_failed_drill_outlasts_the_pass_of_another(database: Database, results: Results) -> None:
    drill = database.start({"assertions": [{"name": "wrong", "query": "SELECT false"}]})
    drill.wait_for_restore()
    assert drill.instance not in database.cluster.firebreak("databases").stdout
    reported = drill.ends("Failed (AssertionFailed)")
    volumes = database.cluster.get("persistentvolumes")["items"]
    [kept] = [volume for volume in volumes if drill.instance in volume["spec"].get("claimRef", {}).get("name", "")]
    assert f"PersistentVolume {kept['metadata']['name']} " in reported
    assert database.commands_that_say("AssertionFailed")[:3] == COMMANDS[:3]
    weaker: Object = {"rpo": "26h", "assertions": [{"name": "right", "query": "SELECT true"}]}
    database.start(weaker).ends(PASSED)
    assert database.commands_that_say("AssertionFailed")[:3] == COMMANDS[:3]
    database.kubectl("delete", "sanctionedexperiment", drill.name)
    database.start(weaker).ends(PASSED)
    assert database.cluster.firebreak("backups", f"--namespace={database.name}").returncode == 0
    results.add("A drill with a false assertion", reported, f"{kept['metadata']['name']} is {kept['status']['phase']}")


def test_standbys_count_again_after_a_failover(database: Database, results: Results) -> None:
    former = database.primary()
    # The guard on pods denies the deletion of a primary.
    override = ["exempt", "--override", f"--database={database.name}/source", "--for=5m", "--reason=a failover"]
    assert database.cluster.firebreak(*override).returncode == 0
    until("the deletion to be admitted", lambda: database.kubectl("delete", "pod", former, "--grace-period=1"))
    database.cluster.kubectl("delete", "exemptions.firebreak.dev", "--all")
    until("a new primary with two standbys", lambda: database.primary() != former and database.is_whole(), timeout=600)
    whole = time.monotonic()
    until("kills to be admitted", lambda: all(map(database.admits_kill, database.streaming())), timeout=60)
    delay = time.monotonic() - whole
    assert not database.admits_kill(database.primary())
    states = database.get(CLUSTERS, "source")["status"]["instancesReportedState"].values()
    observed = f"both standbys stream; the operator reports the timelines {[state['timeLineID'] for state in states]}"
    results.add("A failover", f"the kill of either standby is admitted after {delay:.0f} s", observed)


@pytest.mark.usefixtures("prometheus")
def test_unreachable_bucket_alerts_until_it_is_repaired(database: Database, results: Results) -> None:
    assert not database.commands_that_say(CAUSE)
    with database.cluster.patched(S3, "service/s3", {"selector": {"app": "none"}}, {"selector": {"app": "s3"}}):
        broken = time.monotonic()
        write = "SELECT pg_logical_emit_message(true, 'test', ''), pg_switch_wal()"
        until("PostgreSQL to fail", lambda: database.sql(write) and database.is_archive_failing(), 400, 20)
        until("the alert", lambda: ALERT in database.alerts(), timeout=600, interval=5)
        fired = time.monotonic() - broken
        agreeing = database.commands_that_say(CAUSE)
    repaired = time.monotonic()
    until("PostgreSQL to archive", lambda: not database.is_archive_failing(), interval=3)
    until("the alert to end", lambda: ALERT not in database.alerts(), timeout=300, interval=5)
    reported = f"the alert fired after {fired:.0f} s, and ended {time.monotonic() - repaired:.0f} s after the repair"
    results.add("An unreachable bucket", reported, "pg_stat_archiver showed failures, and then a success")
    assert agreeing == COMMANDS
    assert not database.commands_that_say(CAUSE)
    assert database.cluster.firebreak("backups", f"--namespace={database.name}").returncode == 0


def test_advised_probe_shows_a_standby_that_does_not_stream(database: Database, results: Results) -> None:
    database.patch(f"{CLUSTERS}/source", {"spec": {"probes": {"readiness": {"type": "streaming"}}}})
    time.sleep(20)
    until("three members", database.is_whole, timeout=600, interval=3)
    stopped, other = database.streaming()
    until("kills to be admitted", lambda: database.admits_kill(other), timeout=300)
    assert "is assumed" not in database.cluster.firebreak("databases", "source").stdout
    database.sql("ALTER ROLE streaming_replica NOLOGIN")
    database.sql(f"SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE application_name = '{stopped}'")
    until("the kill of the last standby to be denied", lambda: not database.admits_kill(other), timeout=120, interval=3)
    assert database.streaming() == [other]
    results.add("A standby stops streaming", f"the kill of {other} is denied", f"only {other} streams")
