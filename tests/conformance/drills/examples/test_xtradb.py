"""Percona's real operator. In pods/xtradb, Galera stands in for its server, and HAProxy for both proxies."""

import json
import time
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest

from conformance.cluster import S3, XTRADB, Cluster
from conformance.drills.examples.example import VOLUME, Example
from conformance.operators.systems.xtradb import PROXY, load_images
from harness.node import Node, Object
from harness.system import until

pytestmark = pytest.mark.tools(XTRADB, S3)

CLUSTERS = "perconaxtradbclusters"
QUICK_PROBE = {"initialDelaySeconds": 2, "periodSeconds": 3}
USERS = ["root", "operator", "monitor", "xtrabackup", "replication", "proxyadmin"]


@pytest.fixture(scope="module")
def with_operator(guarded: Cluster, node: Node) -> Iterator[Cluster]:
    if XTRADB not in guarded.versions():
        pytest.skip(f"not installed: {XTRADB}")
    load_images(node)
    yield guarded
    denied = [str(write) for write in guarded.audit.writes(XTRADB) if write.is_denied and "operator" in write.user]
    assert denied == []


class XtraDB(Example):
    def __init__(self, cluster: Cluster, directory: Path) -> None:
        super().__init__(cluster, "percona-eks", XTRADB, directory)
        [self.manifest] = self.declared("PerconaXtraDBCluster", "pxc-cluster-pxc-db")
        spec = self.manifest["spec"]
        spec["initContainer"] = {"image": PROXY}
        for part in (spec["pxc"], spec["proxysql"]):
            part |= {"imagePullPolicy": "IfNotPresent", "affinity": {"antiAffinityTopologyKey": "none"}}
            part |= {"resources": {}, "readinessProbes": QUICK_PROBE, "volumeSpec": {"persistentVolumeClaim": VOLUME}}

    @property
    def name(self) -> str:
        return str(self.manifest["metadata"]["name"])

    @property
    def proxy(self) -> str:
        return f"{self.name}-{'haproxy' if self.manifest['spec']['haproxy']['enabled'] else 'proxysql'}"

    def resource(self) -> Object:
        return self.cluster.get(CLUSTERS, self.name, f"--namespace={XTRADB}")

    def settle(self) -> None:
        def is_ready() -> bool:
            resource = self.resource()
            status = resource.get("status", {})
            return bool(
                status.get("state") == "ready" and status["observedGeneration"] == resource["metadata"]["generation"]
            )

        until("the operator to report ready", is_ready, timeout=420, interval=3)

    def mysql(self, statement: str, member: int = 1) -> list[str]:
        return [
            "exec",
            f"{self.name}-pxc-{member}",
            "-cpxc",
            "--",
            "mariadb",
            "-uroot",
            "-S/tmp/mariadb.sock",
            "-Ne",
            statement,
        ]

    def create(self) -> None:
        self.add_secret(self.manifest["spec"]["secretsName"], {user: f"{user}-password" for user in USERS})
        self.apply(self.manifest)
        self.settle()
        self.kubectl(
            *self.mysql(
                "CREATE DATABASE app; CREATE TABLE app.client_writes (id int PRIMARY KEY); CREATE DATABASE firebreak;"
                "CREATE USER app IDENTIFIED BY 'app'; GRANT ALL ON app.* TO app; GRANT ALL ON firebreak.* TO app;"
                "GRANT SLAVE MONITOR ON *.* TO app"
            )
        )
        self.start_client("mariadb:e2e", "/pods/writer.py", "mariadb", self.proxy, "0", "new")

    def seen_by_client(self) -> tuple[str, int]:
        """Returns the member to which the proxy leads, and the number of members that this one counts."""
        query = "SELECT @@hostname, variable_value FROM information_schema.global_status"
        query += " WHERE variable_name = 'wsrep_cluster_size'"
        writer, size = self.kubectl(
            "exec", "client", "--", "mariadb", f"-h{self.proxy}", "-uapp", "-papp", "-Ne", query
        ).split()
        return writer, int(size)

    def report(self) -> Object:
        listing = self.cluster.firebreak("databases", f"{XTRADB}/{self.name}", "--context", "-o=json")
        report: Object = json.loads(listing.stdout)["databases"][0]
        return report

    def assert_agreement(self, writer: int, members: int) -> None:
        def agrees() -> bool:
            report = self.report()
            healthy = sum(member["healthy"] for member in report["members"])
            expected = (f"{self.name}-pxc-{writer}", members)
            print("client:", self.seen_by_client(), "firebreak:", report["proxyWriters"], healthy)
            return self.seen_by_client() == expected == (*report["proxyWriters"], healthy)

        until(f"the client and firebreak to see writer {writer} of {members}", agrees, timeout=120, interval=2)


def with_haproxy(stack: XtraDB) -> None:
    """Makes it a database of the operator's own version, with HAProxy and without backups."""
    stack.manifest["metadata"] = {"name": "sales", "namespace": XTRADB, "finalizers": ["percona.com/delete-pxc-pvc"]}
    spec = stack.manifest["spec"]
    del spec["backup"]
    # Members that wait for recovery are Ready. Only the operator's default delay lets it notice a crash before that.
    spec["pxc"]["readinessProbes"] = {"periodSeconds": QUICK_PROBE["periodSeconds"]}
    proxy = spec.pop("proxysql")
    del proxy["volumeSpec"]
    spec |= {"crVersion": "1.20.0", "secretsName": "sales-secrets", "haproxy": proxy | {"size": 2}}


def kill(stack: XtraDB, node: Node, *members: int) -> None:
    hosts = "|".join(f"HOSTNAME={stack.name}-pxc-{member}" for member in members)
    node.run("sh", "-c", f"kill -KILL $(grep -lasE '{hosts}' /proc/[0-9]*/environ | cut -d/ -f3) || true")


def test_operator_and_client_agree_with_firebreak(with_operator: Cluster, node: Node, tmp_path: Path) -> None:
    stack = XtraDB(with_operator, tmp_path)
    with_haproxy(stack)
    stack.create()
    stack.assert_agreement(writer=0, members=3)

    # The cordon keeps the member away for long enough to compare.
    with_operator.kubectl("cordon", "node-0")
    try:
        stack.kubectl("delete", "pod", "sales-pxc-0", "--grace-period=1")
        stack.assert_agreement(writer=2, members=2)
    finally:
        with_operator.kubectl("uncordon", "node-0")
    stack.assert_agreement(writer=0, members=3)
    stack.settle()

    def uids() -> set[str]:
        return set(
            stack.kubectl("get", "pods", "-lapp.kubernetes.io/component=pxc", "-ojsonpath={..metadata.uid}").split()
        )

    before = uids()
    stack.kubectl("patch", CLUSTERS, "sales", "--type=merge", '--patch={"spec":{"pxc":{"annotations":{"a":"b"}}}}')
    until("the operator to replace every member", lambda: len(uids() - before) == 3, timeout=420, interval=3)
    stack.assert_agreement(writer=0, members=3)
    stack.settle()

    kill(stack, node, 0, 1, 2)
    until("the members to wait for the operator", lambda: "LAST_LINE" in stack.kubectl("logs", "sales-pxc-0", "-cpxc"))
    assert not stack.writes()[-1].acknowledged
    deadline = time.time() + 300
    while True:
        state = stack.report()["assessment"]["state"]
        if stack.writes()[-1].acknowledged:
            break
        assert state != "Healthy"
        assert time.time() < deadline
        time.sleep(1)
    stack.assert_agreement(writer=0, members=3)
    stack.settle()
    stack.assert_no_lost_write(stack.mysql("SELECT id FROM app.client_writes"))
    stack.remove(CLUSTERS)


def test_percona_eks(with_operator: Cluster, tmp_path: Path) -> None:
    stack = XtraDB(with_operator, tmp_path)
    backup = stack.manifest["spec"]["backup"]
    # Its collector of binary logs cannot be had.
    backup["pitr"]["enabled"] = False
    for schedule in backup["schedule"]:
        minute, _, *days = schedule["schedule"].split()
        schedule["schedule"] = " ".join([minute, str((datetime.now(UTC).hour + 12) % 24), *days])
    stack.create()
    stack.add_secret("firebreak-probe", {"username": "app", "password": "app"})
    stack.assert_agreement(writer=0, members=3)

    for status in stack.follow("Run it").values():
        stack.assert_client_agrees(status)
    stack.assert_no_lost_write(stack.mysql("SELECT id FROM app.client_writes"))

    # The control kills the member that the proxy names. The probe takes its host and both CAs from the operator.
    started = time.time()
    probes = [{"name": "reads", "interval": "1s", "sql": {}}]
    control = {"targets": "Primary", "native": {"podDelete": {"grace": "1s"}}, "safety": {"probes": probes}}
    status = stack.run_failing("percona/pxc-pod-delete", control | {"objectives": {"maxDowntime": "200ms"}})
    assert status["outcome"] == "Failed", status["message"]
    assert stack.downtime(status) > 0.2
    deleted = [write for write in with_operator.audit.writes(XTRADB) if write.time > started and write.verb == "delete"]
    assert {write.event["objectRef"]["name"] for write in deleted if write.resource == "pods"} == {
        f"{stack.name}-pxc-0"
    }

    # No log can be archived here, and the command must say so.
    [restore] = stack.commands("The way back")
    assert "it archives no log" in stack.shell.run(f"{restore} --yes", exit_code=1)
    stack.remove("sanctionedexperiments", CLUSTERS)
