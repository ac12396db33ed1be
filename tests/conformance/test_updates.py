"""Updates of a real CloudNativePG Cluster, with every guard on. A writing client is the witness."""

import json
import re
import shlex
import subprocess
import time
from collections.abc import Iterator

import pytest

from conformance.cluster import CLOUDNATIVE_PG, Cluster
from harness.node import Node, Object
from harness.system import attempt, run, until

pytestmark = [pytest.mark.tools(CLOUDNATIVE_PG), pytest.mark.unit("updates")]

NAMESPACE = "updates"
RESOURCE = "clusters.postgresql.cnpg.io/orders"
POSTGRES_USER = 26
WRITER = """
until psql -qc 'CREATE TABLE IF NOT EXISTS writes (at timestamptz)'; do sleep 1; done 2>/dev/null
while sleep 0.5; do psql -qc 'INSERT INTO writes VALUES (now())' 2>/dev/null && date +%s; done
"""
# CloudNativePG's own webhook says this of every Cluster with asynchronous standbys.
OPERATOR_WARNING = "Warning: This cluster has no synchronous replication configured."


def resource(instances: int) -> Object:
    # A graceful shutdown would otherwise wait for the client's connections.
    spec = {"instances": instances, "storage": {"size": "1Gi", "storageClass": NAMESPACE}, "smartShutdownTimeout": 5}
    return {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "metadata": {"name": "orders"}, "spec": spec}


class Database:
    def __init__(self, cluster: Cluster, node: Node) -> None:
        self.cluster = cluster
        cluster.kubectl("create", "namespace", NAMESPACE)
        paths = [f"/shared/{NAMESPACE}-{index}" for index in range(8)]
        node.run("install", "--directory", f"--owner={POSTGRES_USER}", f"--group={POSTGRES_USER}", *paths)
        for path in paths:
            spec = {"storageClassName": NAMESPACE, "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}}
            # firebreak keeps only the volumes that would be deleted.
            spec |= {"hostPath": {"path": path}, "persistentVolumeReclaimPolicy": "Delete"}
            volume = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": path.split("/")[-1]}}
            self.silently("create", "--filename=-", stdin=volume | {"spec": spec})
        until("the operator's webhook", lambda: self.send("create", "--filename=-", stdin=resource(3)).returncode == 0)
        self.settle(3)
        login = {"name": "PGPASSWORD", "valueFrom": {"secretKeyRef": {"name": "orders-app", "key": "password"}}}
        settings = {"PGHOST": "orders-rw", "PGUSER": "app", "PGCONNECT_TIMEOUT": "2"}
        environment = [login, *({"name": name, "value": value} for name, value in settings.items())]
        client = {"name": "client", "image": "postgres:e2e", "command": ["bash", "-c", WRITER], "env": environment}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "client"}, "spec": {"containers": [client]}}
        self.send("create", "--filename=-", stdin=pod).check_returncode()
        self.wait_for_writes()

    def send(self, *arguments: str, stdin: Object | None = None) -> subprocess.CompletedProcess[str]:
        command = ["kubectl", f"--namespace={NAMESPACE}", *arguments]
        return attempt(*self.cluster.enter, *command, stdin=json.dumps(stdin) if stdin else "")

    def silently(self, *arguments: str, stdin: Object | None = None) -> None:
        result = self.send(*arguments, stdin=stdin)
        warnings = [line for line in result.stderr.splitlines() if not line.startswith(OPERATOR_WARNING)]
        assert (result.returncode, warnings) == (0, []), arguments

    def answer(self, *arguments: str, is_admitted: bool, stdin: Object | None = None) -> str:
        result = self.send(*arguments, stdin=stdin)
        assert (result.returncode == 0) == is_admitted, result.stderr
        return result.stderr

    def follow(self, denial: str, start: str) -> None:
        """Runs the command in a denial that starts so."""
        [command] = re.findall(rf"^ +({start} .*)$", denial, re.MULTILINE)
        run(*self.cluster.enter, *shlex.split(command))

    def status(self) -> Object:
        return dict(self.cluster.get(RESOURCE, f"--namespace={NAMESPACE}").get("status", {}))

    def settle(self, instances: int) -> None:
        def is_settled() -> bool:
            status = self.status()
            counts = (status.get("instances"), status.get("readyInstances"))
            return status.get("phase") == "Cluster in healthy state" and counts == (instances, instances)

        # The status is healthy until the operator has seen the update.
        time.sleep(3)
        until(f"{instances} healthy members", is_settled, timeout=420, interval=2)

    def seconds_without_writes(self) -> float:
        return time.time() - float(self.send("logs", "client", "--tail=1").stdout or 0)

    def wait_for_writes(self) -> None:
        until("the client to write", lambda: self.seconds_without_writes() < 3, timeout=180)


def patch(**spec: object) -> list[str]:
    return ["patch", RESOURCE, "--type=merge", f"--patch={json.dumps({'spec': spec})}"]


@pytest.fixture(scope="module")
def database(cluster: Cluster, node: Node) -> Iterator[Database]:
    if CLOUDNATIVE_PG not in cluster.versions():
        pytest.skip(f"not installed: {CLOUDNATIVE_PG}")
    with cluster.fully_guarded():
        yield Database(cluster, node)
        writes = cluster.audit.writes(NAMESPACE)
        by_operator = [write for write in writes if write.user.startswith(f"system:serviceaccount:{CLOUDNATIVE_PG}:")]
        assert by_operator
        assert not [str(write) for write in by_operator if write.is_denied]
    cluster.kubectl("delete", "namespace", NAMESPACE)


def test_standby_whose_claim_is_being_deleted_may_go(database: Database) -> None:
    standby = next(pod for pod in database.status()["instanceNames"] if pod != database.status()["currentPrimary"])
    database.answer("delete", f"pvc/{standby}", "--wait=false", is_admitted=True)
    until("its pod may go", lambda: database.send("delete", f"pod/{standby}", "--ignore-not-found").returncode == 0)
    database.settle(3)
    database.wait_for_writes()


def test_ordinary_updates_pass_without_a_word(database: Database) -> None:
    for arguments in (
        ["label", RESOURCE, "team=payments"],
        patch(postgresql={"parameters": {"work_mem": "8MB"}}),
        patch(postgresql={"pg_hba": ["host all all 10.0.0.0/8 scram-sha-256"]}),
        patch(primaryUpdateMethod="switchover"),
        patch(
            logLevel="warning",
            resources={"requests": {"cpu": "20m"}},
            affinity={"nodeSelector": {"kubernetes.io/os": "linux"}},
        ),
    ):
        database.silently(*arguments)
        # An update that meets the restart of an earlier one gets a warning.
        database.settle(3)

    database.silently(*patch(instances=2))
    database.settle(2)
    database.wait_for_writes()


def test_each_update_that_stops_the_writes_is_announced(database: Database) -> None:
    source = {"name": "other", "connectionParameters": {"host": "other"}}
    outside = {"method": "first", "number": 1, "maxStandbyNamesFromCluster": 0, "standbyNamesPre": ["absent"]}

    for update, undo, warning in (
        (
            patch(postgresql={"parameters": {"default_transaction_read_only": "on"}}),
            patch(postgresql={"parameters": {"default_transaction_read_only": None}}),
            "read-only",
        ),
        (patch(postgresql={"pg_hba": ["host app app all reject"]}), patch(postgresql={"pg_hba": None}), "pg_hba"),
        (patch(postgresql={"synchronous": outside}), patch(postgresql={"synchronous": None}), "is no member"),
        (
            patch(replica={"enabled": True, "source": "other"}, externalClusters=[source]),
            patch(replica={"enabled": False}),
            "every write fails",
        ),
    ):
        assert warning in database.answer(*update, is_admitted=True)
        until("writes to stop", lambda: database.seconds_without_writes() > 6, timeout=120)
        database.answer(*undo, is_admitted=True)
        database.wait_for_writes()
        database.settle(2)


def test_required_anti_affinity_on_one_node_leaves_a_member_pending(database: Database) -> None:
    update = patch(affinity={"podAntiAffinityType": "required"})
    database.follow(database.answer(*update, is_admitted=False), "kubectl annotate")
    assert "anti-affinity" in database.answer(*update, is_admitted=True)

    pending = ["pods", "--selector=cnpg.io/cluster=orders", "--field-selector=status.phase=Pending"]
    until("a member to find no node", lambda: "Unschedulable" in database.send("get", *pending, "--output=json").stdout)
    database.answer(*patch(affinity={"podAntiAffinityType": "preferred"}), is_admitted=True)
    database.silently("annotate", RESOURCE, "firebreak.dev/confirm-update-")
    database.send("delete", *pending)
    database.settle(2)


def test_what_is_plainly_meant_gets_a_warning_and_can_be_taken_back(database: Database) -> None:
    assert "with one member" in database.answer(*patch(instances=1), is_admitted=True)
    database.settle(1)
    assert "pauses" in database.answer("annotate", RESOURCE, "cnpg.io/hibernation=on", is_admitted=True)
    until("writes to stop", lambda: database.seconds_without_writes() > 10)
    database.silently("annotate", RESOURCE, "cnpg.io/hibernation-")
    database.wait_for_writes()
    database.settle(1)


def test_restart_that_fits_no_node_stops_the_writes(database: Database) -> None:
    update = patch(affinity={"nodeSelector": {"disk": "fast"}})
    denial = database.answer(*update, is_admitted=False)
    assert "MemberUnschedulable" in denial
    database.follow(denial, "kubectl annotate")
    assert "as confirmed" in database.answer(*update, is_admitted=True)
    until("writes to stop", lambda: database.seconds_without_writes() > 20, timeout=120)
    assert "Pending" in database.send("get", "pods", "--selector=cnpg.io/cluster=orders").stdout
    database.silently(*patch(affinity={"nodeSelector": {"disk": None}}))
    # The operator does not replace a pod that is Pending.
    database.send("delete", "pods", "--selector=cnpg.io/cluster=orders", "--field-selector=status.phase=Pending")
    database.wait_for_writes()


def test_empty_successor_is_denied_and_undelete_brings_the_rows_back(database: Database) -> None:
    def rows() -> int:
        return int(database.send("exec", "client", "--", "psql", "-Atc", "SELECT count(*) FROM writes").stdout)

    database.settle(1)
    before = rows()
    override = ["exempt", "--override", f"--database={NAMESPACE}/orders", "--data", "--for=15m", "--reason=a test"]
    refusal = database.cluster.firebreak(*override, stdin="n\n")
    assert (refusal.returncode, "DESTROY THE DATA" in refusal.stderr) == (1, True)
    database.cluster.firebreak(*override, stdin="y\n").check_returncode()
    until("the deletion to be admitted", lambda: database.send("delete", RESOURCE).returncode == 0)
    database.cluster.kubectl("delete", "exemptions.firebreak.dev", "--all")
    until("the claims to go", lambda: not database.send("get", "pvc", "--output=name").stdout, timeout=120)

    def denial() -> str:
        result = database.send("create", "--filename=-", "--dry-run=server", stdin=resource(1))
        return result.stderr if result.returncode else ""

    assert f"firebreak undelete {NAMESPACE}/orders" in until("the successor to be denied", denial)
    result = database.cluster.firebreak("undelete", f"{NAMESPACE}/orders", "--yes")
    assert result.returncode == 0, result.stdout + result.stderr
    database.settle(1)
    count = ["psql", "--dbname=app", "-Atc", "SELECT count(*) FROM writes"]
    assert int(database.send("exec", database.status()["currentPrimary"], "--", *count).stdout) >= before
