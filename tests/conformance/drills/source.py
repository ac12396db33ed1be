"""A PostgreSQL that publishes, subscribes and has a scheduled job, and the witnesses of what a drill does to it."""

import base64
import re
from dataclasses import dataclass

import yaml

from conformance.cluster import CLOUDNATIVE_PG, CRUNCHY, Cluster
from conformance.drills import storage
from conformance.drills.drill import Drill, Namespace
from harness.node import Object
from harness.system import until

ROWS = 100
PEER = "host=peer user=postgres"
# A WAL segment of the source's timeline. A restored copy starts another.
OWN_FILE = re.compile(r"/00000001[0-9A-F]{16}[^/]*$")


@dataclass(frozen=True)
class Operator:
    # Also the name of the source's manifest.
    name: str
    tool: str
    kind: str
    resource: str
    # The label of a cluster's server pods, up to the cluster's name.
    server: str
    container: str
    # The application's database and user, and its Secret and Service.
    database: str
    secret: str
    service: str
    # Fields of a Backup, unless the operator takes one by itself.
    backup: Object | None = None


def _cnpg(name: str, backup: Object) -> Operator:
    resource, server = "clusters.postgresql.cnpg.io", "cnpg.io/podRole=instance,cnpg.io/cluster="
    return Operator(
        name, CLOUDNATIVE_PG, "Cluster", resource, server, "postgres", "app", "source-app", "source-rw", backup
    )


OPERATORS = [
    Operator(
        "crunchy",
        CRUNCHY,
        "PostgresCluster",
        "postgresclusters",
        "postgres-operator.crunchydata.com/role=master,postgres-operator.crunchydata.com/cluster=",
        "database",
        "source",
        "source-pguser-source",
        "source-ha",
    ),
    _cnpg("cnpg-in-tree", {"method": "barmanObjectStore"}),
    _cnpg("cnpg-plugin", {"method": "plugin", "pluginConfiguration": {"name": "barman-cloud.cloudnative-pg.io"}}),
]


class Source:
    def __init__(self, cluster: Cluster, operator: Operator) -> None:
        self.operator = operator
        self.namespace = Namespace(cluster, operator.kind, operator.resource)
        for manifest in ("credentials", "peer", operator.name):
            self.namespace.apply(manifest)
        until("the source", lambda: self.sql("SELECT 1") and self.peer("SELECT 1"), timeout=600, interval=2)
        if operator.backup:
            # The backup holds this setting, which would start the subscription in a copy.
            self.sql("ALTER SYSTEM SET max_logical_replication_workers = 4")
        until("the first backup", self._back_up, timeout=600, interval=3)
        # These are only in the WAL archive.
        self._connect()
        self.sql(f"CREATE TABLE orders AS SELECT generate_series(1, {ROWS}) AS id", "GRANT SELECT ON orders TO PUBLIC")
        self.archive()
        self._files = storage.files(cluster, self.namespace.name)

    def _back_up(self) -> bool:
        if self.operator.backup is None:
            repos = (
                self.namespace.get(self.operator.resource, "source")["status"].get("pgbackrest", {}).get("repos", [])
            )
            return any(repo.get("replicaCreateBackupComplete") for repo in repos)
        self.namespace.kubectl("wait", "--for=condition=Ready", f"{self.operator.resource}/source")
        backup = {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Backup", "metadata": {"name": "first"}}
        spec = {"cluster": {"name": "source"}, **self.operator.backup}
        self.namespace.kubectl("apply", "--filename=-", stdin=yaml.safe_dump(backup | {"spec": spec}))
        return bool(
            self.namespace.get("backups.postgresql.cnpg.io", "first").get("status", {}).get("phase") == "completed"
        )

    def _connect(self) -> None:
        operator = self.operator
        tables = ["CREATE TABLE inbox (id int)", "CREATE TABLE outbox (id int)"]
        self.peer(*tables, "CREATE PUBLICATION inbox FOR TABLE inbox")
        visit = f"SELECT dblink_exec(''{PEER}'', ''SET application_name = visit'')"
        self.sql(
            *tables,
            "CREATE PUBLICATION outbox FOR TABLE outbox",
            f"ALTER ROLE {operator.database} REPLICATION",
            "GRANT SELECT ON outbox TO PUBLIC",
            f"CREATE SUBSCRIPTION inbox CONNECTION '{PEER}' PUBLICATION inbox",
            "CREATE EXTENSION pg_cron",
            "CREATE EXTENSION dblink",
            f"SELECT cron.schedule(schedule, '{visit}') FROM unnest(ARRAY['@reboot', '* * * * *']) AS schedule",
        )
        password = base64.b64decode(self.namespace.get("secret", operator.secret)["data"]["password"]).decode()
        login = f"host={operator.service} dbname={operator.database} user={operator.database} password=''{password}''"
        self.peer(f"CREATE SUBSCRIPTION outbox CONNECTION '{login}' PUBLICATION outbox", "INSERT INTO inbox VALUES (0)")
        self.sql("INSERT INTO outbox VALUES (0)")
        until("replication in both directions", lambda: self.received() == 1 and self.peer("TABLE outbox") == "0")

    def server(self, cluster: str) -> Object:
        pods = self.namespace.get("pods", f"--selector={self.operator.server}{cluster}").get("items", [])
        primaries = [pod for pod in pods if pod["metadata"]["labels"].get("cnpg.io/instanceRole") != "replica"]
        return primaries[0] if primaries else {"metadata": {"name": "absent"}}

    def psql(self, cluster: str, *arguments: str) -> str:
        pod, container = self.server(cluster)["metadata"]["name"], f"--container={self.operator.container}"
        return self.namespace.kubectl("exec", pod, container, "--", "psql", *arguments).strip()

    def sql(self, *statements: str) -> str:
        return self.psql("source", *_psql_options(statements), self.operator.database)

    def peer(self, *statements: str) -> str:
        return self.namespace.kubectl(
            "exec", "peer", "--", "psql", "-h/tmp", "-Upostgres", *_psql_options(statements)
        ).strip()

    def received(self) -> int:
        return int(self.sql("SELECT count(*) FROM inbox"))

    def archive(self) -> None:
        """Waits until everything that has been committed is in the archive."""
        segment = self.sql("SELECT pg_walfile_name(pg_switch_wal())")
        archived = f"SELECT 1 FROM pg_stat_archiver WHERE last_archived_wal >= '{segment}'"
        until("the WAL to be archived", lambda: self.sql(archived), interval=1)

    def start(self, recovery: Object | None = None, **restore: object) -> Drill:
        assertion = {"name": "orders", "query": "SELECT count(*) FROM orders", "equals": str(ROWS)}
        return self.namespace.start({"assertions": [assertion], **restore}, recovery)

    def check_unharmed(self) -> str:
        """Checks that only the source has connected to the peer, and that the repository has gained only its WAL."""
        clients = set(re.findall(r"connection received: host=([\d.]+)", self.namespace.kubectl("logs", "peer")))
        assert clients == {self.server("source")["status"]["podIP"]}
        files = storage.files(self.namespace.cluster, self.namespace.name)
        assert {key for key, _ in self._files.items() - files.items()} == set()
        assert [key for key in files.keys() - self._files.keys() if not OWN_FILE.search(key)] == []
        return f"no other client of the peer; {len(self._files)} files unchanged; nothing left"


def _psql_options(statements: tuple[str, ...]) -> list[str]:
    return ["-qtA", "--set=ON_ERROR_STOP=1", *(f"--command={statement}" for statement in statements)]
