"""mariadb-operator, with semi-synchronous replication and with Galera."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import ClassVar

from conformance.cluster import MARIADB
from conformance.operators.database import NAME, SIZE, View
from conformance.operators.mysql import TABLE, Galera, MySql, is_writable
from conformance.operators.system import Limit, Request, from_secret
from harness.node import Object
from harness.system import until

# By default, a member that has started waits 20 s for its first probe, and is killed if it needs 50 s. Readiness keeps
# its period, because a failover leaves a replica behind that is no longer Ready by then.
PROBES = {
    "startupProbe": {"initialDelaySeconds": 3, "periodSeconds": 5, "failureThreshold": 60},
    "readinessProbe": {"initialDelaySeconds": 3},
}


class MariaDb(MySql):
    tool = MARIADB
    kind = "MariaDB.k8s.mariadb.com"
    resource = "mariadbs.k8s.mariadb.com"
    selector = f"app.kubernetes.io/name=mariadb,app.kubernetes.io/instance={NAME},apps.kubernetes.io/pod-index"
    container = "mariadb"
    service = f"{NAME}-primary"
    harm = "MemberUnschedulable"
    # The fields of the spec that choose between replication and Galera.
    topology: ClassVar[Object]

    def manifest(self) -> Object:
        # By default, the claims outlive the resource, and its deletion loses nothing.
        storage = {"size": "1Gi", "storageClassName": self.namespace, "pvcRetentionPolicy": {"whenDeleted": "Delete"}}
        spec = {"replicas": SIZE, "storage": storage, "username": "app", "database": "app"}
        return {"apiVersion": "k8s.mariadb.com/v1alpha1", "kind": "MariaDB", "spec": spec | PROBES | self.topology}

    def sql(self, member: str, statements: str) -> str:
        client = 'MYSQL_PWD="$MARIADB_ROOT_PASSWORD" timeout 15 mariadb --user=root --skip-column-names --execute="$0"'
        return self.execute(member, "bash", "-c", client, statements)

    def conditions(self) -> dict[str, str]:
        return {condition["type"]: condition["status"] for condition in self.status().get("conditions", [])}

    def is_settled(self, size: int) -> bool:
        conditions = self.conditions()
        workload = self.get("statefulset", NAME).get("status", {})
        is_ready = conditions.get("Ready") == "True" and conditions.get("Updated") != "False"
        return is_ready and workload.get("readyReplicas") == workload.get("updatedReplicas") == size

    def initialize(self) -> None:
        """The operator creates the client's database once the members are Ready."""
        table = f"CREATE TABLE {TABLE} (id bigint PRIMARY KEY)"
        until("the client's database", lambda: not self.sql(self.status()["currentPrimary"], table), interval=2)

    def client(self, first_row: int) -> Object:
        return super().client(first_row) | {"env": [from_secret("PGPASSWORD", f"{NAME}-password", "password")]}

    def has_backup(self, keys: set[str]) -> bool:
        return any("/physicalbackup-" in key for key in keys)

    def rollout(self) -> Request:
        return self.patch({"myCnf": "[mariadb]\nmax_connections=77\n"})

    def scale(self, size: int) -> Request:
        return self.patch({"replicas": size})

    def ordinary_update(self) -> Request:
        return self.patch({"primaryService": {"metadata": {"annotations": {"team": "payments"}}}})

    def harmful_update(self) -> Request:
        return self.patch({"nodeSelector": {"disk": "absent"}})


class MariaDbReplication(MariaDb):
    name = "mariadb-replication"
    topology: ClassVar[Object] = {"replication": {"enabled": True}}

    def observed(self) -> View:
        states = self.states()
        primaries = {member for member, state in states.items() if is_writable(state)}
        replicas = {member for member, state in states.items() if state.get("Slave_running") == "ON"}
        return View(set(states), set(states) - primaries - replicas, primaries)

    def primary(self) -> str:
        [primary] = self.wait_for("one primary", lambda view: len(view.leaders) == 1).leaders
        return primary

    def quorum(self, size: int) -> int:
        """A commit waits for one replica."""
        return 2

    def switch_over(self, member: str) -> None:
        self.kubectl(*self.patch({"replication": {"primary": {"podIndex": int(member.removeprefix(f"{NAME}-"))}}}))

    def scale(self, size: int) -> Request:
        """A new replica starts from a backup, for which the operator needs a template. The injected one serves."""
        source = {"physicalBackupTemplateRef": {"name": f"{NAME}-fb-daily"}}
        return self.patch({"replicas": size, "replication": {"replica": {"bootstrapFrom": source}}})

    @contextmanager
    def replication_broken(self) -> Iterator[None]:
        """Locks both replicas out."""
        account = "SET sql_log_bin = 0; ALTER USER repl ACCOUNT"
        self.sql(self.primary(), f"{account} LOCK; KILL CONNECTION USER repl")
        try:
            self.wait_for("the replicas to stop", lambda view: view.down == view.members - view.leaders)
            yield
        finally:
            until("a primary", lambda: not self.sql(self.primary(), f"{account} UNLOCK"), interval=2)

    def start_again(self, advice: str) -> None:
        [manifest] = self.manifests()
        if "spec.replication.primary.podIndex: " in advice:
            ordinal = int(advice.split("spec.replication.primary.podIndex: ")[1][0])
            manifest["spec"]["replication"] = {"enabled": True, "primary": {"podIndex": ordinal}}
        self.apply(manifest)


class MariaDbGalera(Galera, MariaDb):
    name = "mariadb-galera"
    limits: ClassVar[Mapping[Limit, str]] = {Limit.NO_PRIMARY: "every member of Galera takes writes"}
    larger_size = SIZE + 2
    topology: ClassVar[Object] = {
        "galera": {
            "enabled": True,
            "config": {"reuseStorageVolume": True},
            # The operator's first attempt to bootstrap old data can fail. By default, it retries after 10 minutes.
            "recovery": {"enabled": True, "clusterBootstrapTimeout": "2m", "podSyncTimeout": "2m"},
        }
    }
