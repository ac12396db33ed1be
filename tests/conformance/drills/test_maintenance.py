"""Maintenance and on-call work on a real CloudNativePG Cluster, with every guard on. PostgreSQL is the witness."""

import json
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta

import pytest
import yaml

from conformance.cluster import CHAOS_MESH, CLOUDNATIVE_PG, ON_CALL, S3, Cluster
from conformance.conftest import path_from
from conformance.drills.replicated import Replicated
from harness import workers
from harness.node import Node, Object
from harness.results import Results
from harness.system import REPOSITORY, attempt, run, until

pytestmark = pytest.mark.tools(CHAOS_MESH, CLOUDNATIVE_PG, S3)

ROWS = "100"


class Database(Replicated):
    def as_on_call(self, command: str) -> subprocess.CompletedProcess[str]:
        assert self.cluster.installation
        config = yaml.safe_load(self.cluster.kubectl("config", "view", "--flatten"))
        config["users"][0]["user"] |= {"as": "pager", "as-groups": [ON_CALL]}
        path = self.cluster.installation.node.state / "on-call.kubeconfig"
        path.write_text(yaml.safe_dump(config))
        result = attempt(*self.cluster.enter, f"KUBECONFIG={path}", "sh", "-ec", command)
        print(command, result.stdout, result.stderr, sep="\n")
        return result

    def denial(self, *arguments: str, stdin: str = "") -> str:
        """Returns the error of a dry run, which is empty if it is admitted."""
        dry_run = ["kubectl", *arguments, f"--namespace={self.name}", "--dry-run=server"]
        result = attempt(*self.cluster.enter, *dry_run, stdin=stdin)
        return result.stderr if result.returncode else ""

    def partition(self, standby: str, duration: str) -> Object:
        def only(pod: str) -> Object:
            return {"mode": "all", "selector": {"pods": {self.name: [pod]}}}

        return only(standby) | {"action": "partition", "duration": duration, "target": only(self.primary())}

    def start_chaos(self, manifest: str) -> None:
        until("the chaos to be admitted", lambda: self.kubectl("create", "--filename=-", stdin=manifest), interval=2)

    def settle(self) -> None:
        until("three members", self.is_whole, timeout=600, interval=2)
        assert self.sql("SELECT count(*) FROM marks") == ROWS


def chaos(kind: str, spec: Object) -> str:
    return json.dumps(
        {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind, "metadata": {"name": "cut"}, "spec": spec}
    )


@contextmanager
def guarded(cluster: Cluster, **fields: object) -> Iterator[Database]:
    if missing := {CHAOS_MESH, CLOUDNATIVE_PG} - set(cluster.versions()):
        pytest.skip(f"not installed: {', '.join(sorted(missing))}")
    database = Database(cluster)
    try:
        database.create(**fields)
        database.sql(f"CREATE TABLE marks AS SELECT generate_series(1, {ROWS})")
        with cluster.fully_guarded():
            yield database
    finally:
        database.delete()


@contextmanager
def outside_hours(cluster: Cluster) -> Iterator[None]:
    """Makes every policy allow chaos only on the day after tomorrow."""
    day = (datetime.now(UTC) + timedelta(days=2)).strftime("%a")
    windows = {"timeZone": "UTC", "allow": [{"days": [day], "from": "09:00", "to": "16:00"}]}
    patch = ["patch", *cluster.kubectl("get", "blastradiuspolicies", "--output=name").split(), "--type=merge"]
    cluster.kubectl(*patch, "--patch", json.dumps({"spec": {"windows": windows}}))
    try:
        yield
    finally:
        cluster.kubectl(*patch, "--patch", json.dumps({"spec": {"windows": None}}))


class TestOnCall:
    @pytest.fixture(scope="class")
    def database(self, with_storage: Cluster) -> Iterator[Database]:
        with guarded(with_storage) as database:
            yield database

    def test_advice_of_a_stop_ends_the_fault(self, database: Database, results: Results) -> None:
        standby = database.streaming()[0]
        database.start_chaos(chaos("NetworkChaos", database.partition(standby, "5m")))
        until("the standby to be cut off", lambda: standby not in database.streaming())
        stop = "firebreak stop --all --timeout=40s"
        try:
            with database.cluster.without(CHAOS_MESH, "daemonset/chaos-daemon"):
                first = database.as_on_call(stop)
                assert first.returncode == 1
                assert "a user with the role edit" in first.stdout
                [command] = set(re.findall(r"firebreak stop --delete-pod.*", first.stdout))
                assert standby not in database.streaming()
                assert database.as_on_call(command.replace(standby, database.primary())).returncode == 1
                assert database.as_on_call(command).returncode == 0
                database.settle()
            until("the stop to be complete", lambda: database.as_on_call(stop).returncode == 0)
        finally:
            assert database.as_on_call("firebreak resume").returncode == 0
            database.kubectl("delete", "networkchaos", "--all")
        results.add("A partition without its daemon", f"Not stopped; {command}", "no replication until that command")

    def test_stalled_schedule_goes_on_until_on_call_stops_it(self, database: Database, results: Results) -> None:
        def attempts() -> list[bool]:
            writes = database.cluster.audit.writes(database.name)
            creations = (write for write in writes if (write.verb, write.resource) == ("create", "networkchaos"))
            return [write.is_denied for write in creations if CHAOS_MESH in write.user]

        fault = database.partition(database.streaming()[0], "2s")
        spec = {"schedule": "@every 20s", "type": "NetworkChaos", "networkChaos": fault}
        database.start_chaos(chaos("Schedule", spec))
        try:
            with outside_hours(database.cluster):
                until("a tick to be denied", lambda: attempts()[-1:] == [True])
            until("a later tick to run", lambda: attempts()[-1:] == [False], timeout=400)
            assert database.as_on_call(f"firebreak stop Schedule/{database.name}/cut").returncode == 0
        finally:
            database.kubectl("delete", "schedules.chaos-mesh.org", "--all")
        results.add("A Schedule whose tick was denied", "restarted", "Chaos Mesh created a later experiment")

    def test_override_admits_a_deletion_until_it_expires(self, database: Database, results: Results) -> None:
        database.settle()
        report = json.loads(database.as_on_call("firebreak doctor --output=json").stdout)
        assert [finding for finding in report["findings"] if finding["status"] == "NotVerified"] == []
        primary = database.primary()
        [command] = re.findall(r"firebreak exempt .*", database.denial("delete", "pod", primary))
        assert database.as_on_call(command.replace("15m", "1m")).returncode == 0
        kill = {"action": "pod-kill", "mode": "all", "selector": {"pods": {database.name: [primary]}}}
        assert "PrimaryAtRisk" in database.denial("create", "--filename=-", stdin=chaos("PodChaos", kill))
        assert "OVERRIDE" in database.as_on_call("firebreak status").stdout

        database.kubectl("delete", "pod", primary, "--grace-period=1")
        until("another primary", lambda: database.primary() != primary)
        database.settle()

        until("the override to expire", lambda: "PrimaryAtRisk" in database.denial("delete", "pod", database.primary()))
        assert "OVERRIDE" not in database.as_on_call("firebreak status").stdout
        assert re.search("pager +Exemption", database.as_on_call("firebreak denials --interventions --context").stdout)
        database.cluster.kubectl("delete", "exemptions", "--all")
        results.add("An override by on-call", "admitted, then denied again", f"a failover with all {ROWS} rows")


def test_every_worker_is_drained_at_night_with_the_bucket_down(
    with_storage: Cluster, node: Node, results: Results
) -> None:
    cluster = with_storage
    tools = path_from("CONFORMANCE_TOOLS")
    assert tools
    [script] = re.findall(r"^for node in .*?^done", (REPOSITORY / "docs/guides/drains.md").read_text(), re.M | re.S)
    affinity = {
        "nodeSelector": {workers.WORKER: "true"},
        "tolerations": [{"key": workers.WORKER, "operator": "Exists"}],
        "podAntiAffinityType": "required",
    }
    # The bucket refuses connections. If it dropped them, each new member would wait for Barman's timeouts.
    ports = cluster.get("service/s3", f"--namespace={S3}")["spec"]["ports"]
    closed = [port | {"targetPort": 1} for port in ports]
    with (
        workers.joined(node, ["a", "b", "c"], sorted((tools / CLOUDNATIVE_PG).glob("*.tar"))) as nodes,
        guarded(cluster, affinity=affinity) as database,
        outside_hours(cluster),
    ):
        uids = ["get", "pods", "--selector=cnpg.io/podRole=instance", "--output=jsonpath={.items[*].metadata.uid}"]
        before = set(database.kubectl(*uids).split())
        # As firebreak advises, because a former primary starts only once it has archived its log.
        last = database.get("pod", database.primary())["spec"]["nodeName"]
        order = " ".join(sorted(nodes, key=lambda name: name == last))
        script = script.replace("$(kubectl get nodes --output name)", order)
        with cluster.patched(S3, "service/s3", {"ports": closed}, {"ports": ports}):
            database.sql("SELECT pg_switch_wal()")
            until("the archive to fail", database.is_archive_failing, timeout=600, interval=3)
            partition = chaos("NetworkChaos", database.partition(database.streaming()[0], "1m"))
            assert "OutsideWindow" in database.denial("create", "--filename=-", stdin=partition)
            output = run(*cluster.enter, "bash", "-c", script, timeout=2400)

        assert len(re.findall(r"^node/.* drained$", output, re.M)) == len(before), output
        database.settle()
        assert not before & set(database.kubectl(*uids).split())
    results.add("Drains at night, without the bucket", "three workers drained", f"new pods, with all {ROWS} rows")
