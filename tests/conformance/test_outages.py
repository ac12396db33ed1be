"""Causes the commonest outages on the real CloudNativePG, and follows the repair that firebreak prints.

The witness is PostgreSQL: the write that failed must succeed afterwards.
"""

import json
import re
from pathlib import Path

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, S3, Cluster
from conformance.drills import storage
from harness.advice import Shell
from harness.node import Node, Object
from harness.system import CommandError, until

pytestmark = pytest.mark.tools(CLOUDNATIVE_PG)

POSTGRES_USER = 26
RESOURCE = "clusters.postgresql.cnpg.io/orders"
VOLUME_SIZE = "320Mi"
WRITE = "INSERT INTO orders VALUES ('one more') RETURNING 'written'"
# Number of lines of an answer that count as its beginning.
FIRST_LINES = 8


class Database:
    """One member, on a file system that is no larger than its claim."""

    def __init__(self, cluster: Cluster, node: Node, namespace: str, spec: Object) -> None:
        self.cluster = cluster
        self.node = node
        self.namespace = namespace
        self.scope = f"--namespace={namespace}"
        self.directory = f"/shared/{namespace}"

        node.run("mkdir", self.directory)
        options = f"size={VOLUME_SIZE.rstrip('i')},uid={POSTGRES_USER},gid={POSTGRES_USER}"
        node.run("mount", "--types=tmpfs", f"--options={options}", "tmpfs", self.directory)

        objects = yaml.safe_dump_all([*self._storage(), self._resource(spec)])
        cluster.kubectl("create", "namespace", namespace)
        until("the database to be admitted", lambda: cluster.kubectl("apply", "--filename=-", stdin=objects))
        cluster.kubectl("wait", self.scope, "--for=condition=Ready", RESOURCE, "--timeout=3m")
        self.sql("CREATE TABLE orders (note text)")

    def _storage(self) -> list[Object]:
        metadata = {"name": self.namespace}
        volume = {
            "storageClassName": self.namespace,
            "accessModes": ["ReadWriteOnce"],
            "capacity": {"storage": VOLUME_SIZE},
            "hostPath": {"path": self.directory},
        }
        return [
            {
                "apiVersion": "storage.k8s.io/v1",
                "kind": "StorageClass",
                "metadata": metadata,
                "provisioner": "kubernetes.io/no-provisioner",
                "allowVolumeExpansion": True,
            },
            {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": metadata, "spec": volume},
        ]

    def _resource(self, spec: Object) -> Object:
        storage = {"size": VOLUME_SIZE, "storageClass": self.namespace}
        return {
            "apiVersion": "postgresql.cnpg.io/v1",
            "kind": "Cluster",
            "metadata": {"name": "orders", "namespace": self.namespace},
            "spec": {"instances": 1, "storage": storage, "smartShutdownTimeout": 5, **spec},
        }

    def sql(self, statement: str) -> str:
        psql = ["psql", "--quiet", "--tuples-only", "--no-align", "--set=ON_ERROR_STOP=1", f"--command={statement}"]
        return self.cluster.kubectl("exec", self.scope, "orders-1", "--container=postgres", "--", *psql).strip()

    def set_store(self, store: Object) -> None:
        patch = json.dumps({"spec": {"backup": {"barmanObjectStore": store}}})
        self.cluster.kubectl("patch", RESOURCE, self.scope, "--type=merge", f"--patch={patch}")

    def fails(self, statement: str) -> bool:
        try:
            self.sql(statement)
        except CommandError:
            return True
        return False

    def beginning(self, command: str, cause: str) -> str:
        """Waits until the first lines of a command name a cause, and returns them."""

        def named() -> str | None:
            lines = self.cluster.firebreak(command, self.scope).stdout.splitlines()
            beginning = "\n".join(lines[:FIRST_LINES])
            return beginning if cause in beginning else None

        beginning = until(f"{command} to begin with {cause!r}", named, interval=2)
        print(f"$ firebreak {command}\n{beginning}")
        return beginning

    def resize_as_claimed(self) -> None:
        """Stands in for a storage driver."""
        claim = self.cluster.get("persistentvolumeclaim", "orders-1", self.scope)
        size = claim["spec"]["resources"]["requests"]["storage"]
        self.node.run("mount", f"--options=remount,size={size.rstrip('i')}", self.directory)

        capacity = json.dumps({"status": {"capacity": {"storage": size}}})
        self.cluster.kubectl("patch", "pvc/orders-1", self.scope, "--subresource=status", f"--patch={capacity}")


def commands_in(text: str) -> list[str]:
    return re.findall(r"`(kubectl [^`]*)`", text)


@pytest.fixture
def shell(cluster: Cluster, tmp_path: Path) -> Shell:
    if not cluster.installation or CLOUDNATIVE_PG not in cluster.versions():
        pytest.skip(f"needs {CLOUDNATIVE_PG} on the real node")
    return Shell(cluster.enter, tmp_path)


def test_full_volume_is_named_and_the_printed_repair_brings_the_writes_back(
    shell: Shell, cluster: Cluster, node: Node
) -> None:
    database = Database(cluster, node, "full-volume", {})
    assert "DOWN" not in cluster.firebreak("databases", database.scope).stdout

    database.sql("SELECT pg_create_physical_replication_slot('forgotten', true)")
    until("the WAL to fill the volume", lambda: database.fails(f"{WRITE}; SELECT pg_switch_wal()"), interval=0)

    for command in ("databases", "status"):
        database.beginning(command, "the volume is full")
    [grow] = commands_in(database.beginning("risks", "the volume is full"))
    assert database.fails(WRITE)

    shell.run(grow)
    database.resize_as_claimed()
    assert until("the writes", lambda: database.sql(WRITE), timeout=400, interval=2) == "written"
    until("the outage to end", lambda: "DOWN" not in cluster.firebreak("databases", database.scope).stdout)


def test_lack_of_memory_is_named_and_the_printed_repair_brings_the_writes_back(
    shell: Shell, cluster: Cluster, node: Node
) -> None:
    database = Database(cluster, node, "no-memory", {"resources": {"limits": {"memory": "384Mi"}}})
    large_write = "INSERT INTO orders VALUES (md5(repeat('x', (SELECT 450000000)))) RETURNING 'written'"
    assert database.fails(large_write)

    raise_limit, *_ = commands_in(database.beginning("risks", "OOMKilled"))
    shell.run(raise_limit)

    def has_more_memory() -> bool:
        pod = cluster.get("pod", "orders-1", database.scope)
        return bool(pod) and pod["spec"]["containers"][0]["resources"]["limits"]["memory"] != "384Mi"

    until("the member to be replaced", has_more_memory, timeout=400, interval=2)
    assert until("the write", lambda: database.sql(large_write), timeout=400, interval=2) == "written"


@pytest.mark.tools(CLOUDNATIVE_PG, S3)
def test_failing_archive_is_named_and_the_printed_steps_repair_it(shell: Shell, cluster: Cluster, node: Node) -> None:
    storage.install(node)
    database = Database(cluster, node, "no-archive", {})
    key = {"name": "s3", "key": "key"}
    # Nothing listens on that port of the pod.
    store = {
        "destinationPath": "s3://backups/no-archive",
        "endpointURL": "http://127.0.0.1:9",
        "s3Credentials": {"accessKeyId": key, "secretAccessKey": key | {"key": "secret"}},
    }
    literals = ["--from-literal=key=backups", "--from-literal=secret=backups-secret"]
    cluster.kubectl("create", "secret", "generic", "s3", database.scope, *literals)
    database.set_store(store)

    def has_failed() -> str:
        database.sql(f"{WRITE}; SELECT pg_switch_wal()")
        return database.sql("SELECT 1 FROM pg_stat_archiver WHERE failed_count > 0")

    until("PostgreSQL to fail at archiving", has_failed, interval=20)
    beginning = database.beginning("risks", "the volume will fill")
    assert "127.0.0.1:9" in "".join(shell.run(command) for command in commands_in(beginning))

    # The second step says to correct what the log names.
    assert "the address of the store" in beginning
    segment = database.sql("SELECT pg_walfile_name(pg_current_wal_insert_lsn())")
    database.set_store({"endpointURL": "http://s3.s3.svc.cluster.local:8333"})
    database.sql(f"{WRITE}; SELECT pg_switch_wal()")

    def is_archived() -> bool:
        return any(segment in name for name in storage.files(cluster, "no-archive"))

    until("the bucket to have the write", is_archived, timeout=300, interval=3)
    until("the finding to end", lambda: "will fill" not in cluster.firebreak("risks", database.scope).stdout)
