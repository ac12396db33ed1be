"""After the deletion of its namespace, a database comes back with every row, by the printed steps alone."""

import base64
import json
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest
import yaml

from harness import client, conda, images, programs
from harness.advice import Shell
from harness.firebreak import Firebreak
from harness.node import Node, Object
from harness.system import run, until
from long.kills.database import Database
from long.kills.layout import HERE, LAYOUTS, USER, Layout, manifest
from long.test_updates import ETCD, MYSQL

PATRONI = replace(LAYOUTS["patroni-3-synchronous"], name="patroni")
# As the common charts do, it makes up a password unless its Secret exists.
SECRET = """
{{- $old := lookup "v1" "Secret" .Release.Namespace "login" }}
apiVersion: v1
kind: Secret
metadata: {name: login}
data:
  password: {{ if $old }}{{ $old.data.password }}{{ else }}{{ randAlphaNum 16 | b64enc }}{{ end }}
"""
SCRIPTS = """
apiVersion: v1
kind: ConfigMap
metadata: {name: pods}
data:
{{ (.Files.Glob "pods/*").AsConfig | indent 2 }}
"""


@pytest.fixture(scope="module", autouse=True)
def guarded(node: Node, installation: Firebreak) -> Iterator[None]:
    node.load(images.database("kills"))
    installation.uninstall()
    installation.configure()
    spec = {"edition": 2027, "protects": {"databases": ["*"]}}
    policy = json.dumps(manifest("firebreak.dev/v1alpha1", "BlastRadiusPolicy", "databases", spec))
    until("the webhook to admit the policy", lambda: node.kubectl("apply", "--filename=-", stdin=policy))
    yield
    installation.uninstall()


@pytest.fixture
def shell(node: Node, tmp_path: Path) -> Shell:
    return Shell(node.enter, tmp_path)


@contextmanager
def cleaned_up(node: Node, layout: Layout) -> Iterator[Database]:
    database = Database(node, layout)
    try:
        yield database
    finally:
        confirmation = "firebreak.dev/confirm-deletion=db"
        node.kubectl(
            "annotate", "--overwrite", "namespaces", f"--field-selector=metadata.name={layout.name}", confirmation
        )
        node.kubectl("annotate", "--overwrite", "persistentvolumes", f"--selector=e2e={layout.name}", confirmation)
        database.delete()


def let_firebreak_keep_the_volumes(node: Node, layout: Layout) -> None:
    """Gives the volumes the reclaim policy of a provisioner, and waits until firebreak has retained them."""
    selector = f"--selector=e2e={layout.name}"
    for volume in node.kubectl("get", "persistentvolumes", selector, "--output=name").split():
        node.kubectl("patch", volume, '--patch={"spec": {"persistentVolumeReclaimPolicy": "Delete"}}')

    def are_kept() -> bool:
        volumes = node.get("persistentvolumes", selector)["items"]
        return all(volume["spec"]["persistentVolumeReclaimPolicy"] == "Retain" for volume in volumes)

    until("firebreak to keep the volumes", are_kept, timeout=60)


def add_empty_volumes(node: Node, layout: Layout, count: int) -> None:
    for index in range(count):
        path = f"/shared/{layout.name}/new-{index}"
        node.run("install", "--directory", f"--owner={USER}", path)
        spec: Object = {"storageClassName": layout.name, "accessModes": ["ReadWriteOnce"]}
        spec |= {"capacity": {"storage": "1Gi"}, "hostPath": {"path": path}}
        volume = manifest("v1", "PersistentVolume", f"{layout.name}-new-{index}", spec, labels={"e2e": layout.name})
        node.kubectl("create", "--filename=-", stdin=json.dumps(volume))


def delete_namespace(node: Node, shell: Shell, name: str) -> set[int]:
    """Deletes a namespace as its denial says. Returns the rows that its client saw acknowledged up to its end."""
    follow_log = [*node.enter, "kubectl", "logs", "--follow", f"--namespace={name}", "client"]
    with subprocess.Popen(follow_log, stdout=subprocess.PIPE, text=True) as log:
        warnings = shell.delete_as_advised(f"kubectl delete namespace {name}")
        output, _ = log.communicate(timeout=60)
    assert "also needs what goes with it" in warnings
    rows = {write.row for write in client.parse(output) if write.acknowledged}
    assert rows
    return rows


def manifest_option(layout: Layout, directory: Path) -> str:
    """A record has no commands and no variables, so `undelete` takes them from the manifest."""
    *_, stateful_set, _ = layout.objects([])
    path = directory / "db.json"
    path.write_text(json.dumps(stateful_set))
    return f"--manifest {path}"


def wait_for_all_members(shell: Shell, layout: Layout) -> None:
    ready = f"--for=jsonpath={{.status.readyReplicas}}={len(layout.members())}"
    shell.run(f"kubectl wait statefulset/db --namespace {layout.name} {ready} --timeout=3m")


def leave_the_first_member_behind(node: Node, database: Database) -> None:
    """From here on, the volume of the first member lacks rows, and another member is the primary."""
    database.create()
    let_firebreak_keep_the_volumes(node, PATRONI)
    database.kill("db-0")
    assert database.takes_writes(timeout=90)


def check_patroni(node: Node, shell: Shell, acknowledged: set[int]) -> None:
    def has_every_row(member: str) -> bool:
        query = ["psql", "--host=127.0.0.1", "--username=postgres", "-Atc", "SELECT id FROM writes"]
        return acknowledged <= set(map(int, node.kubectl("exec", "--namespace=patroni", member, "--", *query).split()))

    wait_for_all_members(shell, PATRONI)
    for member in PATRONI.members():
        until(f"every row on {member}", partial(has_every_row, member), timeout=60)


def test_patroni_starts_from_the_last_primary(node: Node, shell: Shell, tmp_path: Path) -> None:
    with cleaned_up(node, PATRONI) as database:
        leave_the_first_member_behind(node, database)
        # A killed primary keeps its label, and then only the volumes show the last one.
        node.kubectl("label", "--overwrite", "--namespace=patroni", "pod/db-0", "role=primary")
        acknowledged = delete_namespace(node, shell, "patroni")
        node.path("/shared/patroni/db-0.down").unlink()
        add_empty_volumes(node, PATRONI, 2)

        output = shell.undelete_as_advised("patroni/db", manifest_option(PATRONI, tmp_path))
        assert "start db-1 first" in output or "start db-2 first" in output
        check_patroni(node, shell, acknowledged)


def test_first_member_of_patroni_from_a_sync_gets_the_newest_volume(node: Node, shell: Shell) -> None:
    *_, stateful_set, _ = PATRONI.objects([])
    with cleaned_up(node, PATRONI) as database:
        leave_the_first_member_behind(node, database)
        node.kubectl("label", "--namespace=patroni", "pod/db-0", "role-")
        tracking = "argocd.argoproj.io/tracking-id=shop:apps/StatefulSet:patroni/db"
        node.kubectl("annotate", "--namespace=patroni", "statefulset/db", tracking)
        # firebreak notices a changed annotation only with the next change that matters to a record.
        node.kubectl("label", "namespace", "patroni", "team=shop")
        until("the record", lambda: "tracking-id" in node.kubectl("get", "historypages", "--output=json"), timeout=40)
        acknowledged = delete_namespace(node, shell, "patroni")
        node.path("/shared/patroni/db-0.down").unlink()
        add_empty_volumes(node, PATRONI, 2)

        output = shell.undelete_as_advised("patroni/db")
        assert "to the claim pgdata-db-0, so that the data of" in output
        shell.follow(output, "create -f")
        node.kubectl("apply", "--namespace=patroni", f"--filename={HERE}/common.yaml")
        stateful_set["spec"]["replicas"] = 1
        assert "Warning" not in shell.run(
            f"kubectl apply --namespace patroni -f - <<'END'\n{json.dumps(stateful_set)}\nEND"
        )
        shell.run("kubectl rollout status statefulset/db --namespace patroni --timeout=3m")
        shell.run("kubectl scale statefulset/db --namespace patroni --replicas=3")
        check_patroni(node, shell, acknowledged)


def test_etcd_starts_with_all_members(node: Node, shell: Shell, tmp_path: Path) -> None:
    etcdctl = ["exec", "--namespace=etcd", "db-1", "--", "etcdctl"]
    with cleaned_up(node, ETCD) as database:
        database.create()
        let_firebreak_keep_the_volumes(node, ETCD)
        database.kill("db-0")
        assert database.takes_writes(timeout=30)
        acknowledged = delete_namespace(node, shell, "etcd")
        node.path("/shared/etcd/db-0.down").unlink()

        assert "with every write" in shell.undelete_as_advised("etcd/db", manifest_option(ETCD, tmp_path))
        keys = until("a quorum", lambda: node.kubectl(*etcdctl, "get", "--prefix", "--keys-only", ""))
        assert acknowledged <= set(map(int, keys.split()))


def write_chart(directory: Path, stateful_set: Object) -> None:
    templates = directory / "templates"
    templates.mkdir(parents=True)
    (directory / "Chart.yaml").write_text("{apiVersion: v2, name: mysql, version: 1.0.0}")
    (templates / "secret.yaml").write_text(SECRET)
    shutil.copy(HERE / "common.yaml", templates)
    shutil.copytree(HERE / "pods", directory / "pods", ignore=shutil.ignore_patterns("__pycache__"))
    (templates / "pods.yaml").write_text(SCRIPTS)
    password = {"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "login", "key": "password"}}}
    stateful_set["spec"]["template"]["spec"]["containers"][0]["env"].append(password)
    stateful_set["spec"]["minReadySeconds"] = "DELAY"
    text = yaml.safe_dump(stateful_set).replace("DELAY", "{{ .Values.delay | default 0 }}")
    (templates / "server.yaml").write_text(text)


def mysql_rows(node: Node, password: str) -> set[int]:
    login = f"host='127.0.0.1', user='owner', password='{password}', ssl={{'check_hostname': False}}"
    connect = f"import pymysql; cursor = pymysql.connect({login}).cursor()"
    script = f"{connect}; cursor.execute('SELECT id FROM app.writes'); print(*(row[0] for row in cursor))"
    return set(map(int, node.kubectl("exec", "--namespace=mysql", "db-0", "--", "python3", "-c", script).split()))


def test_mysql_goes_back_to_helm_with_its_password(node: Node, shell: Shell, tmp_path: Path) -> None:
    def password() -> str:
        return base64.b64decode(node.get("secret", "login", "--namespace=mysql")["data"]["password"]).decode()

    volume, stateful_set, writer = MYSQL.objects([])
    write_chart(tmp_path / "chart", stateful_set)
    (tmp_path / "helm").symlink_to(programs.go_binaries("helm") / "helm")
    (tmp_path / "values.yaml").write_text("{}")
    with cleaned_up(node, MYSQL) as database:
        node.run("install", "--directory", f"--owner={USER}", *MYSQL.volume_paths())
        run("cp", "--archive", conda.environment("mysql-server=8.4.2"), node.path("/shared/mysql/conda"))
        node.kubectl("create", "--filename=-", stdin=json.dumps(volume))
        shell.run("helm install shop ./chart --namespace mysql --create-namespace --wait")
        node.kubectl("create", "--namespace=mysql", "--filename=-", stdin=json.dumps(writer))
        until("the client to write", database.acknowledged_rows)
        let_firebreak_keep_the_volumes(node, MYSQL)
        old_password = password()
        acknowledged = delete_namespace(node, shell, "mysql")

        output = shell.undelete_as_advised("mysql/db")
        assert "ALTER USER" in output
        assert not node.kubectl("get", "statefulsets", "--namespace=mysql", "--output=name")
        shell.follow(output, "kubectl")
        [install] = (line.strip() for line in output.splitlines() if line.strip().startswith("helm upgrade"))
        assert "Warning" not in shell.run(install.replace("CHART", "./chart").replace("VALUES", "values.yaml"))
        wait_for_all_members(shell, MYSQL)
        assert password() == old_password
        assert acknowledged <= until("a login", partial(mysql_rows, node, old_password))
        shell.run("helm upgrade shop ./chart --namespace mysql --set delay=1 --wait")


def test_release_whose_uninstall_was_denied_comes_back_by_a_rollback(node: Node, shell: Shell, tmp_path: Path) -> None:
    volume, stateful_set, writer = MYSQL.objects([])
    stateful_set["spec"]["persistentVolumeClaimRetentionPolicy"] = {"whenDeleted": "Delete"}
    write_chart(tmp_path / "chart", stateful_set)
    (tmp_path / "helm").symlink_to(programs.go_binaries("helm") / "helm")
    login = ["get", "secret/login", "--namespace=mysql", "--output=jsonpath={.data.password}"]
    with cleaned_up(node, MYSQL) as database:
        node.run("install", "--directory", f"--owner={USER}", *MYSQL.volume_paths())
        run("cp", "--archive", conda.environment("mysql-server=8.4.2"), node.path("/shared/mysql/conda"))
        node.kubectl("create", "--filename=-", stdin=json.dumps(volume))
        shell.run("helm install shop ./chart --namespace mysql --create-namespace --wait")
        node.kubectl("create", "--namespace=mysql", "--filename=-", stdin=json.dumps(writer))
        until("the client to write", database.acknowledged_rows)
        let_firebreak_keep_the_volumes(node, MYSQL)
        old_password = node.kubectl(*login)
        shell.run("helm uninstall shop --namespace mysql", exit_code=1)
        # The Secret is gone by now, so there is nothing to save.
        deletion = "kubectl delete statefulset/db --namespace mysql"
        shell.follow(shell.run(deletion, exit_code=1), "annotate")
        shell.run(deletion)
        until("the claim to go", lambda: not node.kubectl("get", "pvc", "--namespace=mysql", "--output=name"))
        acknowledged = database.acknowledged_rows()

        output = shell.undelete_as_advised("mysql/db")
        [rollback] = (line.strip() for line in output.splitlines() if line.strip().startswith("helm rollback"))
        shell.run(rollback)
        wait_for_all_members(shell, MYSQL)
        assert node.kubectl(*login) == old_password
        assert acknowledged <= until("a login", partial(mysql_rows, node, base64.b64decode(old_password).decode()))
