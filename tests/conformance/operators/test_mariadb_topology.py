"""A change of topology is forced through with the real mariadb-operator. The servers and a client are the witnesses."""

import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from conformance.cluster import MARIADB, S3, Cluster
from conformance.operators.database import NAME, SIZE
from conformance.operators.forcing import force
from conformance.operators.stage import Stage, staged
from conformance.operators.systems.mariadb import MariaDbGalera, MariaDbReplication
from harness.advice import Shell
from harness.node import Object
from harness.system import until

pytestmark = [pytest.mark.tools(MARIADB, S3), pytest.mark.unit("mariadb-topology")]

SUCCESSOR = "successor"
# The operator otherwise promotes a replica within seconds, as the scenario's kill shows.
FAILOVER_SECONDS = 60


class Replicated(MariaDbReplication):
    name = "mariadb-to-galera"


@pytest.fixture(scope="module")
def stage(cluster: Cluster) -> Iterator[Stage]:
    with staged(Replicated, cluster) as stage:
        yield stage


@pytest.fixture
def system(stage: Stage) -> Replicated:
    assert isinstance(stage.system, Replicated)
    return stage.system


def test_safe_way_gives_galera_with_every_row(stage: Stage, system: Replicated) -> None:
    """The denial says to restore a backup into a new MariaDB that has the other topology."""
    rows, uids = stage.acknowledged(0), system.uids()
    stage.assert_stored(rows, set(uids))
    [injected] = system.get("physicalbackups")["items"]
    spec: Object = {"mariaDbRef": {"name": NAME}, "storage": injected["spec"]["storage"]}
    spec["storage"]["s3"]["prefix"] += f"-{SUCCESSOR}"
    head: Object = {"apiVersion": "k8s.mariadb.com/v1alpha1", "metadata": {"name": SUCCESSOR}}
    system.apply(head | {"kind": "PhysicalBackup", "spec": spec})
    system.kubectl("wait", "--for=condition=Complete", f"physicalbackup/{SUCCESSOR}", "--timeout=8m")

    successor = MariaDbGalera(system.cluster, system.node).manifest() | head
    successor["spec"]["storage"]["storageClassName"] = system.namespace
    successor["spec"] |= {
        "bootstrapFrom": {"backupRef": {"kind": "PhysicalBackup", "name": SUCCESSOR}},
        "rootPasswordSecretKeyRef": {"name": f"{NAME}-root", "key": "password"},
    }
    system.apply(successor)

    members = [f"{SUCCESSOR}-{ordinal}" for ordinal in range(SIZE)]
    until(
        "a Galera of three",
        lambda: all(system.state(member).get("wsrep_local_state_comment") == "Synced" for member in members),
        timeout=900,
        interval=10,
    )
    assert system.sql(members[0], "SHOW STATUS LIKE 'wsrep_cluster_size'").split()[1] == str(SIZE)
    stage.assert_stored(rows, set(members))
    assert (system.uids(), stage.settle().down) == (uids, set())

    system.kubectl("annotate", system.resource, SUCCESSOR, f"firebreak.dev/confirm-deletion={SUCCESSOR}")
    system.kubectl("delete", system.resource, SUCCESSOR)


def test_forced_change_leaves_neither_galera_nor_a_failover(stage: Stage, system: Replicated, tmp_path: Path) -> None:
    before = stage.settle()
    [primary] = before.leaders
    update = system.patch({"replication": {"enabled": False}, "galera": {"enabled": True}})

    force(stage, Shell(stage.cluster.enter, tmp_path), update, "FixedFieldChanged")

    def is_stuck() -> bool:
        return any("Error reconciling" in condition["message"] for condition in system.status()["conditions"])

    until("the operator to fail", is_stuck, interval=3)
    assert {state["wsrep_cluster_status"] for state in system.states().values()} == {"Disconnected"}
    # Nothing shows yet that the database has lost its failover.
    assert system.observed() == before
    stage.wait_for_writes()

    with stage.without_new_pods():
        with stage.overridden():
            kill = ["delete", "pod", primary, "--grace-period=1"]
            until("the override to apply", lambda: system.kubectl(*kill), timeout=60, interval=2)
        killed = time.time()
        time.sleep(FAILOVER_SECONDS)

        attempts = [write for write in stage.writes() if write.time > killed]
        print(f"{len(attempts)} writes since the kill; the servers show {system.states()}")
        assert attempts
        assert not any(write.acknowledged for write in attempts)
        assert not system.observed().leaders
    assert is_stuck()
