"""Servers of the real mariadb-operator that hang, which the scenario does not cover. The witness is SQL on each."""

import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from conformance.cluster import MARIADB, Cluster
from conformance.operators.database import NAME, SIZE, Database, View
from harness.node import Node, Object
from harness.results import Results
from harness.system import CommandError, until

pytestmark = [pytest.mark.tools(MARIADB), pytest.mark.unit(MARIADB)]

REPLICATION, GALERA = "replication", "galera"
# A pod is no longer Ready after three failed probes, which are 10 s apart and time out after 5 s.
READINESS_SECONDS = 50
STATE = """
    SELECT 'read_only', @@read_only;
    SHOW GLOBAL STATUS WHERE variable_name IN ('Slave_running', 'wsrep_cluster_status', 'wsrep_local_state_comment')
"""


class MariaDb(Database):
    tool = MARIADB
    resource = "mariadbs.k8s.mariadb.com"
    container = "mariadb"

    def __init__(self, cluster: Cluster, node: Node, topology: str, namespace: str = "") -> None:
        super().__init__(cluster, node, namespace or f"operated-{topology}")
        self.topology = topology

    def manifest(self) -> Object:
        storage = {"size": "1Gi", "storageClassName": self.namespace}
        spec: Object = {"replicas": SIZE, "storage": storage, self.topology: {"enabled": True}}
        if self.topology == GALERA:
            spec[GALERA]["config"] = {"reuseStorageVolume": True}
        return {"apiVersion": "k8s.mariadb.com/v1alpha1", "kind": "MariaDB", "spec": spec}

    def sql(self, member: str, statements: str) -> str:
        client = 'MYSQL_PWD="$MARIADB_ROOT_PASSWORD" timeout 5 mariadb --user=root --skip-column-names --execute="$0"'
        return self.execute(member, "bash", "-c", client, statements)

    def state(self, member: str) -> dict[str, str]:
        """Returns some variables of a server, or none if it does not respond."""
        try:
            return {
                name: value for name, _, value in (it.partition("\t") for it in self.sql(member, STATE).split("\n"))
            }
        except CommandError:
            return {}

    def observed(self) -> View:
        members = list(self.uids())
        with ThreadPoolExecutor() as pool:
            states = {name: it for name, it in zip(members, pool.map(self.state, members), strict=True) if it}
        writable = {name for name, it in states.items() if it["read_only"] in ("0", "OFF")}
        if self.topology == GALERA:
            synced = {name for name, it in states.items() if it.get("wsrep_local_state_comment") == "Synced"}
            quorate = {name for name, it in states.items() if it.get("wsrep_cluster_status") == "Primary"}
            return View(set(members), set(members) - (writable & synced & quorate), set())
        replicas = {name for name, it in states.items() if it["Slave_running"] == "ON"}
        return View(set(members), set(members) - writable - replicas, writable)

    def is_settled(self, size: int) -> bool:
        conditions = {it["type"]: it["status"] for it in self.status().get("conditions", [])}
        workload = self.get("statefulset", NAME).get("status", {})
        is_ready = conditions.get("Ready") == "True" and conditions.get("Updated") != "False"
        return is_ready and workload.get("readyReplicas") == workload.get("updatedReplicas") == size

    def primary(self) -> str:
        """Returns the server that takes writes. With Galera, it is the one behind the operator's primary Service."""
        if self.topology == GALERA:
            return str(self.status()["currentPrimary"])
        [primary] = self.wait_for("one primary", lambda view: len(view.leaders) == 1).leaders
        return primary

    def others(self, member: str) -> list[str]:
        return sorted(self.uids().keys() - {member})

    def assert_replicates(self, source: str, *copies: str) -> None:
        """Writes a row to one server, and reads it from the others."""
        row = time.time_ns()
        table = (
            "CREATE DATABASE IF NOT EXISTS witness; CREATE TABLE IF NOT EXISTS witness.writes (id BIGINT PRIMARY KEY)"
        )
        until(
            "a write", lambda: not self.sql(source, f"{table}; REPLACE INTO witness.writes VALUES ({row})"), timeout=30
        )
        query = f"SELECT id FROM witness.writes WHERE id = {row}"
        until("the row on each server", lambda: all(self.sql(it, query) for it in copies), timeout=30)


@pytest.fixture(scope="module", params=[REPLICATION, GALERA])
def deployed(request: pytest.FixtureRequest, guarded: Cluster, node: Node) -> Iterator[MariaDb]:
    if MARIADB not in guarded.versions():
        pytest.skip(f"not installed: {MARIADB}")
    mariadb = MariaDb(guarded, node, request.param)
    with mariadb.deployed():
        yield mariadb


@pytest.fixture
def mariadb(deployed: MariaDb) -> MariaDb:
    deployed.settle()
    primary = deployed.primary()
    deployed.assert_replicates(primary, *deployed.others(primary))
    return deployed


def test_frozen_replica(mariadb: MariaDb, results: Results) -> None:
    primary = mariadb.primary()
    frozen, other = mariadb.others(primary)
    mariadb.assert_kill_is_admitted(other)
    with mariadb.frozen(frozen):
        observed = mariadb.wait_for("the others to serve", lambda view: view.down == {frozen})
        results.add(f"{mariadb.topology}: {frozen} is frozen", *mariadb.agree(observed, READINESS_SECONDS))
        mariadb.assert_kill_is_denied(other, "QuorumLost")
        mariadb.assert_replicates(primary, other)
    results.add(f"{mariadb.topology}: {frozen} is back", *mariadb.agree(mariadb.settle()))


def test_failover_from_a_frozen_primary(mariadb: MariaDb, results: Results) -> None:
    def down() -> set[str]:
        return {it["name"] for it in mariadb.report()["members"] if not it["healthy"]}

    old = mariadb.primary()
    with mariadb.frozen(old):
        assert not mariadb.state(old)
        assert until("firebreak to notice", down, timeout=READINESS_SECONDS, interval=1) == {old}
        for member in mariadb.others(old):
            assert all(mariadb.kill_denials(member))
        # The operator waits for the frozen server until it is killed. A member that is down may always be deleted.
        with mariadb.deleted(old):
            until("a failover", lambda: mariadb.primary() != old, interval=2)
            new = mariadb.primary()
            [other] = set(mariadb.others(old)) - {new}
            observed = mariadb.wait_for("the others to serve", lambda view: view.down == {old})
            results.add(f"{mariadb.topology}: {old} is frozen, and {new} takes over", *mariadb.agree(observed))
            mariadb.assert_kill_is_denied(other, "QuorumLost")
            mariadb.assert_replicates(new, other)
    results.add(f"{mariadb.topology}: {old} is back", *mariadb.agree(mariadb.settle()))
    if mariadb.topology == REPLICATION:
        mariadb.assert_kill_is_denied(new, "PrimaryAtRisk")
        mariadb.assert_kill_is_admitted(old)
