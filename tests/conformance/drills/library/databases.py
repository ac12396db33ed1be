"""The databases that the library is written for."""

from datetime import UTC, datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory

from conformance.cluster import Cluster
from conformance.drills import storage
from conformance.drills.library.stack import SIZED, Stack
from conformance.drills.replicated import CLUSTERS, Replicated
from harness.node import Object
from harness.system import run, until
from harness.workers import WORKER

REGION = "topology.kubernetes.io/region"
LOGIN = {"database": "app", "owner": "app", "secret": {"name": "login"}}
ORDERS = "CREATE TABLE orders AS SELECT now() AS created_at"


def on_workers(labels: Object) -> Object:
    tolerations = [{"key": WORKER, "operator": "Exists"}]
    return {"nodeSelector": {WORKER: "true"} | labels, "tolerations": tolerations}


class CloudNativePG(Replicated, Stack):
    """Three members, each in a zone and a region of its own."""

    client_target = ("postgres", "source-rw")

    def deploy(self) -> None:
        self.create_with_login(
            affinity=on_workers({}) | {"podAntiAffinityType": "required"},
            resources={"limits": {"memory": "1Gi"}},
            storage={"size": "1Gi", "storageClass": SIZED},
        )
        self.apply_template("application", host="source-rw", port=5432)

    def create_with_login(self, **fields: object) -> None:
        self.kubectl(
            "create", "secret", "generic", "login", "--from-literal=username=app", "--from-literal=password=app"
        )
        self.kubectl("label", "secret", "login", "cnpg.io/reload=true")
        self.create(bootstrap={"initdb": LOGIN}, **fields)
        self.query(f"SET ROLE app; CREATE TABLE client_writes (id int PRIMARY KEY); {ORDERS}")

    def settle(self) -> None:
        until("three members", self.is_whole, timeout=600, interval=2)

    def query(self, statement: str) -> list[str]:
        return self.query_on(self.primary(), statement)

    def query_on(self, pod: str, statement: str) -> list[str]:
        return self.kubectl("exec", pod, "--container=postgres", "--", "psql", "app", "-qtAc", statement).split()


class WithReplicaCluster(CloudNativePG):
    """The Cluster `source` in one region, `copy` in another, and the Service `orders` of the application."""

    client_target = ("postgres", "orders")

    def deploy(self) -> None:
        self.add_service("orders", 5432, {"cnpg.io/cluster": "source", "cnpg.io/instanceRole": "primary"})
        self.create_with_login(postgresql={}, **self._topology("copy", "a"))
        bootstrap = {"pg_basebackup": {"source": "source"} | LOGIN}
        spec = {"instances": 1, "storage": {"size": "1Gi"}, "bootstrap": bootstrap} | self._topology("source", "b")
        self.apply_objects(
            {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "metadata": {"name": "copy"}, "spec": spec}
        )

    @staticmethod
    def _topology(source: str, region: str) -> Object:
        externals = [
            {
                "name": name,
                "connectionParameters": {"host": f"{name}-rw", "user": "streaming_replica", "sslmode": "require"},
                "sslKey": {"name": f"{name}-replication", "key": "tls.key"},
                "sslCert": {"name": f"{name}-replication", "key": "tls.crt"},
            }
            for name in ("source", "copy")
        ]
        replica = {"primary": "source", "source": source}
        return {"replica": replica, "externalClusters": externals, "affinity": on_workers({REGION: region})}

    def settle(self) -> None:
        self.kubectl("wait", "--for=condition=Ready", CLUSTERS, "--all", "--timeout=5m")

    def query(self, statement: str) -> list[str]:
        return self.query_on("service/orders", statement)


class Expendable(WithReplicaCluster):
    """A second pair, for a test that leaves two primaries."""


class MySQL(Stack):
    database = "mysql"
    client_target = ("mariadb", "mysql-primary")
    bucket = storage.BUCKET.replace("/backups", "/mysql-backups")

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster, "StatefulSet", "statefulsets")

    def deploy(self) -> None:
        self.create()
        self.create_probe_user("M02")

    def create(self) -> None:
        self.cluster.kubectl("replace", f"--raw={self.bucket}", "--validate=false", "--filename=-")
        self.apply_template("mysql", hour=(datetime.now(UTC).hour + 12) % 24)
        self.apply_template("mysql-member", role="primary", source="")
        self.apply_template("mysql-member", role="secondary", source="mysql-primary")
        self.apply_template("application", host="mysql-primary", port=3306)
        self.settle()
        self.query("CREATE USER app IDENTIFIED WITH mysql_native_password BY 'app'; GRANT ALL ON app.* TO app")
        self.query(f"CREATE TABLE client_writes (id int PRIMARY KEY); {ORDERS}")
        self.dump("first")

    def dump(self, job: str) -> None:
        self.kubectl("create", "job", job, "--from=cronjob/mysql-backup")
        self.kubectl("wait", "--for=condition=Complete", f"job/{job}", "--timeout=3m")

    def query(self, statement: str) -> list[str]:
        return self.kubectl(
            "exec", "mysql-primary-0", "--", "mysql", "-uroot", "-S/tmp/mysql.sock", "app", "-Ne", statement
        ).split()


class Galera(Stack):
    database = "sales"
    client_target = ("mariadb", "sales-haproxy")

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster, "PerconaXtraDBCluster", "perconaxtradbclusters")

    def deploy(self) -> None:
        for kind in (self.kind, f"{self.kind}Backup"):
            self._define(kind)
        self._issue_certificate()
        # The operator would create this Secret, and the denial of a deletion says to save it.
        self.kubectl("create", "secret", "generic", "sales-secrets", "--from-literal=root=unused")
        for index in range(3):
            self.add_service(f"member-{index}", 3306, {"statefulset.kubernetes.io/pod-name": f"sales-pxc-{index}"})
        self.apply_template("galera", completed=f"{datetime.now(UTC) + timedelta(seconds=30):%Y-%m-%dT%H:%M:%SZ}")
        self.settle()
        self.create_probe_user("P01")

    def _define(self, kind: str) -> None:
        plural = f"{kind.lower()}s"
        schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
        version = {"name": "v1", "served": True, "storage": True, "schema": schema}
        spec = {
            "group": "pxc.percona.com",
            "scope": "Namespaced",
            "names": {"kind": kind, "plural": plural},
            "versions": [version],
        }
        head = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
        self.apply_objects(head | {"metadata": {"name": f"{plural}.pxc.percona.com"}, "spec": spec})

    def _issue_certificate(self) -> None:
        with TemporaryDirectory() as name:
            directory = Path(name)
            request = ["openssl", "req", "-x509", "-nodes", "-newkey", "rsa:2048"]
            run(*request, "-subj", "/CN=ca", "-keyout", directory / "ca.key", "-out", directory / "ca.crt")
            request += ["-CA", f"{directory}/ca.crt", "-CAkey", f"{directory}/ca.key", "-subj", "/CN=sales-pxc"]
            request += ["-addext", "subjectAltName=DNS:sales-pxc", "-addext", "basicConstraints=CA:false"]
            run(*request, "-keyout", directory / "tls.key", "-out", directory / "tls.crt")
            self.kubectl("create", "secret", "generic", "sales-ssl-internal", f"--from-file={directory}")

    def query(self, statement: str) -> list[str]:
        return self.kubectl(
            "exec", "sales-pxc-0", "--", "mariadb", "-uroot", "-S/tmp/mariadb.sock", "app", "-Ne", statement
        ).split()


class Plain(Stack):
    """The PostgreSQL `leads`, and the Redis `cache` with an application."""

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster, "StatefulSet", "statefulsets")

    def deploy(self) -> None:
        self.apply_template("plain")
        self.apply_template("application", host="cache", port=6379)
        self.kubectl("wait", "--for=condition=Complete", "job/dump", "--timeout=3m")

    def draft(self, key: str) -> list[Object]:
        self.database = "cache" if key == "X05" else "leads"
        return super().draft(key)

    def query(self, statement: str) -> list[str]:
        return self.kubectl("exec", "leads-0", "--", "psql", "-h/tmp", "-Upostgres", "-qtAc", statement).split()
