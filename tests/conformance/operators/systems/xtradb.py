"""Percona's operator for XtraDB Cluster. In pods/xtradb, Galera stands in for its server, and a dump for XtraBackup."""

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from typing import ClassVar

from conformance.audit import Write
from conformance.cluster import CONTROLLERS, XTRADB
from conformance.operators.database import NAME, SIZE
from conformance.operators.mysql import TABLE, Galera
from conformance.operators.system import Limit, Request
from harness import debian, images
from harness.node import Node, Object
from harness.system import until

SERVER, PROXY = "percona/percona-xtradb-cluster:8.0.42-33.1", "percona/proxysql2:2.7.3"
OPERATOR_ACCOUNT = "percona-xtradb-cluster-operator"


def load_images(node: Node) -> None:
    """The proxy's image also serves as that of the init containers, and the server's as that of backups."""
    node.load(images.with_scripts(debian.root("mariadb"), [SERVER], {}))
    entrypoints = {f"{name}-init-entrypoint.sh": "xtradb" for name in ("pxc", "haproxy", "proxysql", "backup")}
    node.load(images.with_scripts(debian.root("proxy"), [PROXY], entrypoints))


class XtraDb(Galera):
    name = "xtradb"
    tool = XTRADB
    kind = "PerconaXtraDBCluster.pxc.percona.com"
    resource = "perconaxtradbclusters.pxc.percona.com"
    selector = f"app.kubernetes.io/instance={NAME},app.kubernetes.io/component=pxc"
    container = "pxc"
    service = f"{NAME}-haproxy"
    limits: ClassVar[Mapping[Limit, str]] = {
        Limit.NO_PRIMARY: "every member of Galera takes writes",
        Limit.NO_WRITE_PROBE: "the operator creates no user for applications",
    }
    larger_size = SIZE + 2
    harm = "MemberUnschedulable"
    backup_settings: ClassVar[Object] = {
        "images": {"PerconaXtraDBCluster": {"*": SERVER}},
        "overrides": {"PerconaXtraDBCluster": {"imagePullPolicy": "IfNotPresent"}},
    }

    def prepare(self) -> None:
        """The operator watches only its own namespace, so this one gets a copy of it."""
        load_images(self.node)
        account = [f"{kind}/{OPERATOR_ACCOUNT}" for kind in ("serviceaccount", "role")]
        names = [*account, f"rolebinding/service-account-{OPERATOR_ACCOUNT}", f"deployment/{CONTROLLERS[XTRADB]}"]
        for original in self.cluster.get(*names, f"--namespace={XTRADB}")["items"]:
            original.pop("status", None)
            self.apply(original | {"metadata": {"name": original["metadata"]["name"]}})

    def is_by_operator(self, write: Write) -> bool:
        return write.user == f"system:serviceaccount:{self.namespace}:{OPERATOR_ACCOUNT}"

    def manifest(self) -> Object:
        claim = {"storageClassName": self.namespace, "resources": {"requests": {"storage": "1Gi"}}}
        on_one_node = {"imagePullPolicy": "IfNotPresent", "affinity": {"antiAffinityTopologyKey": "none"}}
        # Members that wait for recovery are Ready. Only the default delay lets the operator notice a crash before that.
        members = {"size": SIZE, "image": SERVER, "readinessProbes": {"periodSeconds": 3}}
        proxies = {"enabled": True, "size": 2, "image": PROXY, "readinessProbes": {"initialDelaySeconds": 2}}
        spec = {
            "crVersion": "1.20.0",
            "updateStrategy": "SmartUpdate",
            "initContainer": {"image": PROXY},
            "pxc": members | on_one_node | {"volumeSpec": {"persistentVolumeClaim": claim}},
            "haproxy": proxies | on_one_node,
        }
        return {"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster", "spec": spec}

    def manifests(self) -> list[Object]:
        return [self.manifest() | {"metadata": {"name": NAME, "finalizers": ["percona.com/delete-pxc-pvc"]}}]

    def sql(self, member: str, statements: str) -> str:
        options = ["--user=root", "--socket=/tmp/mariadb.sock", "--skip-column-names", f"--execute={statements}"]
        return self.execute(member, "timeout", "15", "mariadb", *options)

    def is_settled(self, size: int) -> bool:
        resource = self.get(self.resource, NAME)
        status = resource.get("status", {})
        is_ready = status.get("state") == "ready" and status["observedGeneration"] == resource["metadata"]["generation"]
        return bool(is_ready and status["pxc"].get("ready") == size)

    def initialize(self) -> None:
        user = "CREATE USER app IDENTIFIED BY 'app'; GRANT ALL ON app.* TO app"
        self.sql(min(self.uids()), f"CREATE DATABASE app; CREATE TABLE {TABLE} (id bigint PRIMARY KEY); {user}")

    def start_backup(self) -> None:
        """The operator has its own clock for schedules, so the injected one is moved to the next minute."""
        schedules = until("the injected schedule", lambda: self.get(self.resource, NAME)["spec"]["backup"]["schedule"])
        due = datetime.now(UTC) + timedelta(seconds=70)
        moved = [schedule | {"schedule": f"{due.minute} {due.hour} * * *"} for schedule in schedules]
        self.kubectl(*self.patch({"backup": {"schedule": moved}}))

    def has_backup(self, keys: set[str]) -> bool:
        return any(key.endswith("-full/dump.sql") for key in keys)

    def rollout(self) -> Request:
        return self.patch({"pxc": {"annotations": {"restarted": "once"}}})

    def scale(self, size: int) -> Request:
        return self.patch({"pxc": {"size": size}})

    def ordinary_update(self) -> Request:
        return self.patch({"haproxy": {"exposePrimary": {"annotations": {"team": "payments"}}}})

    def harmful_update(self) -> Request:
        return self.patch({"pxc": {"nodeSelector": {"disk": "absent"}}})
