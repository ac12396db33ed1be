"""With the real CloudNativePG and every guard on, the printed steps alone make an application work again."""

import json
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, Cluster
from conformance.drills.undelete.command import kill_after_first_write
from harness.advice import COMMAND, Shell
from harness.node import Node, Object
from harness.system import REPOSITORY, until

pytestmark = [pytest.mark.tools(CLOUDNATIVE_PG), pytest.mark.unit("way-back")]

POSTGRES_USER = 26
CLUSTERS = "clusters.postgresql.cnpg.io"
APPLICATION = """
trap exit TERM
while sleep 0.5; do
  psql "$URI?host=pooler&connect_timeout=2" -qc 'CREATE TABLE IF NOT EXISTS writes (id bigint)' \\
    -c "INSERT INTO writes VALUES (${row:=$(date +%s%3N)})" 2>/dev/null && echo "$row"
  row=
done
"""


def of_operator(kind: str, name: str, spec: Object) -> Object:
    return {"apiVersion": "postgresql.cnpg.io/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}


class Database:
    def __init__(self, cluster: Cluster, node: Node, namespace: str, name: str, *, has_wal: bool = False) -> None:
        self.cluster = cluster
        self.namespace = namespace
        self.name = name
        # kube-controller-manager really deletes a volume under /tmp.
        self.paths = [f"/tmp/{namespace}-{index}" for index in range(2)]
        node.run("install", "--directory", f"--owner={POSTGRES_USER}", f"--group={POSTGRES_USER}", *self.paths)
        for path in self.paths:
            spec = {"storageClassName": namespace, "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}}
            spec |= {"hostPath": {"path": path}, "persistentVolumeReclaimPolicy": "Delete"}
            volume = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": Path(path).name}}
            cluster.kubectl("create", "--filename=-", stdin=json.dumps(volume | {"spec": spec}))
        storage = {"size": "1Gi", "storageClass": namespace}
        self.resource = of_operator("Cluster", name, {"instances": 1, "storage": storage, "smartShutdownTimeout": 5})
        if has_wal:
            self.resource["spec"]["walStorage"] = storage
        template = {"spec": {"containers": [{"name": "pgbouncer", "image": "pgbouncer:conformance"}]}}
        pool = {"cluster": {"name": name}, "instances": 1, "type": "rw", "pgbouncer": {}, "template": template}
        self.pooler = of_operator("Pooler", "pooler", pool)
        cluster.kubectl("create", "namespace", namespace)
        until("the operator's webhook", lambda: self.apply(self.resource))
        self.kubectl("wait", "--for=condition=Ready", f"{CLUSTERS}/{name}", "--timeout=5m")
        self.wait_for_record('"primary"')

    def kubectl(self, *arguments: str, stdin: str = "") -> str:
        return self.cluster.kubectl(f"--namespace={self.namespace}", *arguments, stdin=stdin)

    def apply(self, manifest: Object) -> str:
        return self.kubectl("apply", "--filename=-", stdin=json.dumps(manifest))

    def wait_for_record(self, text: str) -> None:
        selector = f"--selector=firebreak.dev/database-namespace={self.namespace},firebreak.dev/database-version"
        until(
            f"{text} in the record", lambda: text in json.dumps(self.cluster.get("historypages", selector)), timeout=20
        )

    def start_application(self) -> None:
        uri = {"name": "URI", "valueFrom": {"secretKeyRef": {"name": f"{self.name}-app", "key": "uri"}}}
        container = {"name": "app", "image": "postgres:e2e", "command": ["bash", "-c", APPLICATION], "env": [uri]}
        metadata = {"labels": {"app": "app"}, "annotations": {"firebreak.dev/database": "none"}}
        template = {"metadata": metadata, "spec": {"containers": [container]}}
        spec = {"selector": {"matchLabels": {"app": "app"}}, "template": template, "strategy": {"type": "Recreate"}}
        self.apply({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "app"}, "spec": spec})

    def wait_for_writes(self) -> set[str]:
        """Waits for a new write of the application, and returns all rows that it saw acknowledged."""
        since = time.time() * 1000

        def rows() -> set[str]:
            written = self.kubectl("logs", "deployment/app").split()
            return set(written) if written and int(written[-1]) > since else set()

        return until("the application to write", rows, timeout=120)

    def rows(self) -> set[str]:
        query = ["psql", "--dbname=app", "-Atc", "SELECT id FROM writes"]
        return set(self.kubectl("exec", f"service/{self.name}-rw", "--container=postgres", "--", *query).split())

    def login(self) -> Object:
        return dict(self.cluster.get("secret", f"{self.name}-app", f"--namespace={self.namespace}")["data"])


@pytest.fixture(scope="module")
def shop(cluster: Cluster, node: Node) -> Iterator[Database]:
    if CLOUDNATIVE_PG not in cluster.versions():
        pytest.skip(f"not installed: {CLOUDNATIVE_PG}")
    with cluster.fully_guarded():
        database = Database(cluster, node, "way-back", "shop")
        # Nothing else changes when the Pooler is added.
        database.apply(database.pooler)
        database.wait_for_record("Pooler")
        database.start_application()
        yield database
    cluster.kubectl("delete", "--ignore-not-found", "namespace", database.namespace)


@pytest.fixture
def shell(cluster: Cluster, tmp_path: Path) -> Shell:
    return Shell(cluster.enter, tmp_path)


def test_pooler_that_a_denied_deletion_took_comes_back(shop: Database, shell: Shell, tmp_path: Path) -> None:
    acknowledged = shop.wait_for_writes()
    old_login = shop.login()
    (tmp_path / "shop.yaml").write_text(yaml.safe_dump_all([shop.resource, shop.pooler]))
    denial = shell.run("kubectl delete --namespace way-back -f shop.yaml", exit_code=1)
    assert "other objects are already gone" in denial
    shop.wait_for_record('"removed"')
    # This user does not save the Secret.
    shell.follow(denial, "annotate")
    assert "brings it back" in shell.run(f"kubectl delete --namespace way-back {CLUSTERS}/shop")

    shell.follow(shell.undelete_as_advised("way-back/shop"), "rollout restart")
    shop.wait_for_writes()
    assert shop.login()["password"] != old_login["password"]
    assert acknowledged <= shop.rows()


def test_saved_secret_keeps_every_key(shop: Database, shell: Shell) -> None:
    acknowledged = shop.wait_for_writes()
    old_login = shop.login()
    denial = shell.run("kubectl delete namespace way-back", exit_code=1)
    shell.delete_as_advised("kubectl delete namespace way-back")
    shell.run("kubectl wait --for=delete namespace/way-back --timeout=5m")
    # A second call, as from the shell's history, must not replace the file.
    [save] = (command for command in COMMAND.findall(denial) if "umask" in command)
    shell.run(save, exit_code=1)
    refusal = shell.run("firebreak undelete way-back/shop --yes", exit_code=1)
    assert "You have saved the old password" in refusal
    shell.follow(refusal, "kubectl")
    assert "password will change" not in shell.undelete_as_advised("way-back/shop")
    shop.start_application()
    shop.wait_for_writes()
    assert shop.login() == old_login
    assert acknowledged <= shop.rows()


def test_clean_up_of_the_quick_start_spares_another_deleted_database(shop: Database, node: Node, shell: Shell) -> None:
    acknowledged = shop.wait_for_writes()
    shell.delete_as_advised("kubectl delete namespace way-back")
    orders = Database(shop.cluster, node, "orders", "orders-db")
    section = (REPOSITORY / "docs/quick-start.md").read_text().split("## Clean up")[1]
    shell.follow(shell.run(section.split("```sh")[1].split("```")[0]))
    until("the volume to be destroyed", lambda: not all(node.path(path).exists() for path in orders.paths))

    shell.undelete_as_advised("way-back/shop")
    assert acknowledged <= shop.rows()


def test_interrupted_run_is_finished_after_a_sync(shop: Database, node: Node, shell: Shell) -> None:
    half = Database(shop.cluster, node, "half", "db", has_wal=True)
    half.kubectl("exec", "db-1", "--", "psql", "--dbname=app", "-c", "CREATE TABLE writes AS SELECT 7 AS id")
    shell.delete_as_advised(f"kubectl delete --namespace half {CLUSTERS}/db")
    until(
        "its first claim",
        lambda: "created PersistentVolumeClaim" in (kill_after_first_write(shop.cluster, "half/db") or ""),
    )
    half.apply(half.resource)

    assert "to the claim db-1-wal" in shell.undelete_as_advised("half/db")
    assert until("the database to serve", half.rows) == {"7"}
    assert "nothing to do" in shell.run("firebreak undelete half/db --yes", exit_code=1)
    shell.delete_as_advised("kubectl delete namespace half")


def test_reserved_volume_is_freed_by_the_printed_command(shop: Database, node: Node, shell: Shell) -> None:
    given_up = Database(shop.cluster, node, "given-up", "db")
    [claim] = shop.cluster.get("pvc", "--namespace=given-up")["items"]
    volume = claim["spec"]["volumeName"]
    shell.delete_as_advised("kubectl delete namespace given-up")
    # `undelete` leaves a volume so for a chart or a sync.
    shop.cluster.kubectl("patch", f"pv/{volume}", '--patch={"spec": {"claimRef": {"uid": null}}}')
    shop.cluster.kubectl("wait", "--for=jsonpath={.status.phase}=Available", f"pv/{volume}")
    shell.follow(shell.run("firebreak backups --volumes given-up/db --include-only-copy"))
    until("the volume to be destroyed", lambda: not all(node.path(path).exists() for path in given_up.paths))
