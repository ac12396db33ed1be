"""Each kind of update that firebreak denies is forced through once, and a writing client sees the predicted harm."""

import json
import re
import shlex
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial

import pytest

from harness import client, images, workers
from harness.firebreak import Firebreak
from harness.galera import Galera
from harness.node import Node, Object
from harness.system import attempt, run, until
from long.kills.database import Database
from long.kills.layout import LAYOUTS, Layout, manifest
from long.kills.lone import DEBIAN, LonePostgres


def layout(system: str, ports: list[int], replicas: int, conda: str | None = None) -> Layout:
    labels = {"app.kubernetes.io/name": system, "app.kubernetes.io/instance": "db"}
    return Layout(system, system, ports, labels, {"db": {"replicas": replicas}}, conda=conda)


ETCD = layout("etcd", [2379, 2380], 3)
ZOOKEEPER = layout("zookeeper", [2181, 2888, 3888], 3)
MYSQL = layout("mysql", [3306], 1, conda="mysql-server=8.4.2")
MYSQL_ROWS = """
import os, pymysql
cursor = pymysql.connect(host="db-0." + os.environ["DOMAIN"], user="app").cursor()
cursor.execute("TABLE app.writes")
print(*(row for (row,) in cursor))
"""
POSTGRES = LonePostgres(
    "postgres",
    "postgres",
    [5432],
    {"app.kubernetes.io/name": "postgresql"},
    {"db": {"replicas": 1}},
    environment={"DOMAIN": "postgres.svc.cluster.local"},
    conda="postgresql=17",
)


@pytest.fixture(scope="module", autouse=True)
def guarded(node: Node, installation: Firebreak) -> Iterator[None]:
    """Installs firebreak with every guard, and a policy that has nothing but the edition."""
    node.load(images.database("kills"))
    for tag in ("15.1", "15.2", "17.0"):
        names = [f"docker.io/library/{name}" for name in ("kills:e2e", f"postgres:{tag}")]
        node.run("ctr", "--namespace=k8s.io", "images", "tag", "--force", *names)
    installation.uninstall()
    installation.configure()
    spec = {"edition": 2027, "protects": {"databases": ["*"]}}
    policy = json.dumps(manifest("firebreak.dev/v1alpha1", "BlastRadiusPolicy", "databases", spec))
    until("the webhook to admit the policy", lambda: node.kubectl("apply", "--filename=-", stdin=policy))
    yield
    installation.uninstall()


class User:
    """Runs kubectl in the namespace of a database, and follows what firebreak prints."""

    def __init__(self, node: Node, namespace: str, workload: str, container: str = "") -> None:
        self._node = node
        self._container = container
        self._namespace = namespace
        self.workload = workload

    def kubectl(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return attempt(*self._node.enter, "kubectl", f"--namespace={self._namespace}", *arguments)

    def scale(self, replicas: int) -> list[str]:
        return ["scale", self.workload, f"--replicas={replicas}"]

    def patch(self, spec: Object) -> list[str]:
        return ["patch", self.workload, f"--patch={json.dumps({'spec': spec})}"]

    def change_server(self, container: Object, **pod: object) -> list[str]:
        containers = [{"name": self._container} | container]
        return self.patch({"template": {"spec": {"containers": containers, **pod}}})

    def silently(self, arguments: list[str]) -> None:
        result = self.kubectl(*arguments)
        assert (result.returncode, result.stderr) == (0, ""), arguments

    def admitted(self, arguments: list[str], warning: str) -> None:
        result = self.kubectl(*arguments)
        assert result.returncode == 0, result.stderr
        assert warning in result.stderr

    def denied(self, arguments: list[str], reason: str) -> str:
        result = self.kubectl(*arguments)
        assert result.returncode != 0, result.stderr
        assert reason in result.stderr
        return result.stderr

    def follow(self, denial: str, start: str) -> None:
        """Runs the command in a denial that starts so."""
        [command] = re.findall(rf"^ +({start} .*)$", denial, re.MULTILINE)
        run(*self._node.enter, *shlex.split(command))
        # A Scale has no annotations, so the watch has to bring them.
        time.sleep(1)

    def force(self, arguments: list[str], reason: str) -> None:
        self.follow(self.denied(arguments, reason), "kubectl annotate")
        self.admitted(arguments, "as confirmed")

    def forget_confirmations(self) -> None:
        self.silently(["annotate", self.workload, "firebreak.dev/confirm-update-", "firebreak.dev/confirm-version-"])

    def wait_for_rollout(self) -> None:
        self.silently(["rollout", "status", self.workload, "--timeout=3m"])

    def ordinary_updates(self) -> None:
        """Sends ten updates through the API server, as dry runs so that no member restarts."""
        variable = {"env": [{"name": "LOG_LEVEL", "value": "debug"}]}
        for arguments in (
            ["label", self.workload, "team=payments"],
            self.patch({"minReadySeconds": 5}),
            self.patch({"revisionHistoryLimit": 3}),
            self.patch({"template": {"metadata": {"annotations": {"checksum/config": "2"}}}}),
            self.change_server(variable),
            self.change_server({"resources": {"requests": {"cpu": "60m"}, "limits": {"memory": "2Gi"}}}),
            self.change_server({"readinessProbe": {"periodSeconds": 5}}),
            self.change_server({}, terminationGracePeriodSeconds=60),
            self.change_server({}, tolerations=[{"key": "dedicated", "operator": "Exists"}]),
            self.change_server({}, nodeSelector={"kubernetes.io/os": "linux"}),
        ):
            self.silently([*arguments, "--dry-run=server"])


@contextmanager
def running(node: Node, layout: Layout, kind: str = "statefulset") -> Iterator[tuple[Database, User]]:
    database = Database(node, layout)
    user = User(node, layout.name, f"{kind}/db", container=layout.system)
    try:
        database.create()
        user.ordinary_updates()
        yield database, user
    finally:
        confirm = "firebreak.dev/confirm-deletion"
        user.kubectl("annotate", "namespace", layout.name, f"{confirm}=db")
        user.kubectl("annotate", "persistentvolumes", f"--selector=e2e={layout.name}", f"{confirm}=db")
        database.delete()


def lose_and_regain_quorum(database: Database, user: User) -> None:
    user.force(user.scale(1), "QuorumLost")
    assert not database.takes_writes(timeout=15)
    user.forget_confirmations()
    user.silently(user.scale(3))
    user.wait_for_rollout()
    assert database.takes_writes(timeout=90)


def test_etcd_survives_a_scale_down_only_by_the_printed_steps(node: Node) -> None:
    with running(node, ETCD) as (database, user):
        lose_and_regain_quorum(database, user)
        etcdctl = ["exec", "--namespace=etcd", "db-0", "--", "etcdctl", "member"]

        def remove(pod: str) -> None:
            [line] = [line for line in node.kubectl(*etcdctl, "list").splitlines() if f" {pod}," in line]
            until(f"etcd to remove {pod}", lambda: node.kubectl(*etcdctl, "remove", line.split(",")[0]))

        remove("db-2")
        user.silently(user.scale(2))
        assert database.takes_writes(timeout=30)
        remove("db-1")
        # The removed member exits, so firebreak may or may not see it go down before it is asked.
        if (result := user.kubectl(*user.scale(1))).returncode != 0:
            user.follow(result.stderr, "kubectl annotate")
            user.admitted(user.scale(1), "")
        assert database.takes_writes(timeout=30)


def test_zookeeper_survives_a_scale_down_only_by_the_printed_steps(node: Node) -> None:
    with running(node, ZOOKEEPER) as (database, user):
        lose_and_regain_quorum(database, user)
        for members in (["db-0", "db-1"], ["db-0"]):
            server = {"name": "zookeeper", "env": [{"name": "MEMBERS", "value": " ".join(members)}]}
            step = user.patch({"replicas": len(members), "template": {"spec": {"containers": [server]}}})
            user.admitted(step, "with one member" if len(members) == 1 else "")
            user.wait_for_rollout()
            assert database.takes_writes(timeout=90)


def test_galera_takes_writes_after_the_scale_down_that_is_only_warned_of(node: Node) -> None:
    galera = Galera(node)
    galera.wait_healthy()
    user = User(node, "shop", "statefulset/galera")
    user.admitted(user.scale(1), "with one member")
    until("one member", lambda: len(galera.members()) == 1 and galera.size() == 1)
    assert galera.query(
        "CREATE TABLE alone (id int PRIMARY KEY); INSERT INTO alone VALUES (1); SELECT id FROM alone"
    ) == ["1"]
    user.silently(user.scale(3))
    galera.wait_healthy()


def test_mysql_starts_without_its_data_when_the_volume_moves(node: Node) -> None:
    with running(node, MYSQL) as (database, user):

        def mount(directory: str | None) -> list[str]:
            return user.change_server({"volumeMounts": [{"mountPath": "/data0", "subPath": directory}]})

        node.run("install", "--directory", "--owner=65534", f"{MYSQL.volume_paths()[0]}/moved")
        user.force(mount("moved"), "DatabaseRemoved")
        user.wait_for_rollout()
        assert not database.takes_writes(timeout=10)
        assert "Unknown database" in node.kubectl("logs", "--namespace=mysql", "client", "--tail=1")
        user.admitted(mount(None), "")
        user.wait_for_rollout()
        assert database.takes_writes(timeout=60)

        # The printed way: copy the data first.
        user.forget_confirmations()
        user.admitted(user.scale(0), "is down until it is scaled up again")
        user.silently(["wait", "--for=delete", "pod/db-0"])
        volume = node.get("pvc", "--namespace=mysql", "data-db-0")["spec"]["volumeName"]
        path = node.get("pv", volume)["spec"]["hostPath"]["path"]
        node.run("install", "--directory", "--owner=65534", f"{path}/copied")
        node.run("cp", "--archive", f"{path}/mysql", f"{path}/copied")
        user.force(mount("copied"), "copy the data first")
        user.silently(user.scale(1))
        user.wait_for_rollout()
        assert database.takes_writes(timeout=60)
        acknowledged = database.acknowledged_rows()
        rows = node.kubectl("exec", "--namespace=mysql", "client", "--", "python3", "-c", MYSQL_ROWS)
        assert not acknowledged - {int(row) for row in rows.split()}


def test_patroni_stops_writing_when_a_scale_down_takes_its_synchronous_standbys(node: Node) -> None:
    with running(node, LAYOUTS["zalando-3-strict"]) as (database, user):
        user.force(user.scale(1), "QuorumLost")
        assert not database.takes_writes(timeout=30)
        user.silently(["annotate", "postgresqls.acid.zalan.do/db", "firebreak.dev/confirm-update-"])
        user.silently(user.scale(3))
        user.wait_for_rollout()
        assert database.takes_writes(timeout=120)


def test_paused_patroni_survives_a_scale_down_only_after_a_switchover(node: Node) -> None:
    with running(node, LAYOUTS["patroni-3-synchronous"]) as (database, user):

        def patronictl(*arguments: str) -> None:
            command = ["exec", "db-0", "--", "patronictl", "--config-file=/tmp/patroni.yaml", *arguments]
            user.kubectl(*command).check_returncode()

        def switch_to(member: str) -> None:
            def is_primary() -> bool:
                leaders = user.kubectl("get", "pods", "--selector=role in (master,primary)", "--output=name").stdout
                if leaders.split() == [f"pod/{member}"]:
                    return True
                patronictl("failover", f"--candidate={member}", "--force")
                return False

            until(f"{member} to be the primary", is_primary, timeout=120, interval=5)
            assert database.takes_writes(timeout=30)

        patronictl("edit-config", "--set=synchronous_mode=false", "--force")
        switch_to("db-2")
        patronictl("pause", "--wait")
        user.force(user.scale(2), "PrimaryAtRisk")
        # The lease of a leader lasts 30 seconds.
        assert not database.takes_writes(timeout=40)
        user.forget_confirmations()
        user.silently(user.scale(3))
        patronictl("resume")
        user.wait_for_rollout()

        switch_to("db-2")
        patronictl("pause", "--wait")
        user.denied(user.scale(2), "first make a member that stays healthy, and the primary")
        switch_to("db-0")
        user.silently(user.scale(2))
        assert database.takes_writes(timeout=10)


def test_postgres_is_harmed_by_each_update_that_is_denied(node: Node) -> None:
    with running(node, POSTGRES, "deployment") as (database, user):

        def version(tag: str, binaries: str) -> list[str]:
            return user.change_server({"image": f"postgres:{tag}", "env": [{"name": "BINARIES", "value": binaries}]})

        def recovers() -> None:
            user.wait_for_rollout()
            assert database.takes_writes(timeout=60)

        user.force(version("17.0", "/shared/postgres/conda/bin"), "MajorVersionChanged")
        assert not database.takes_writes(timeout=10)
        assert "incompatible" in user.kubectl("logs", user.workload).stdout
        user.forget_confirmations()
        user.silently(version("15.1", DEBIAN))
        recovers()

        user.force(user.change_server({}, nodeSelector={"disk": "fast"}), "MemberUnschedulable")
        assert not database.takes_writes(timeout=10)
        user.forget_confirmations()
        user.silently(user.change_server({}, nodeSelector=None))
        recovers()
        # The printed way: first give it a node that fits.
        user.denied(user.change_server({}, nodeSelector={"disk": "fast"}), "first give it a node that fits")
        node.kubectl("label", "nodes", "--all", "disk=fast")
        time.sleep(1)
        user.silently(user.change_server({}, nodeSelector={"disk": "fast"}))
        recovers()
        user.silently(user.change_server({}, nodeSelector=None))
        recovers()
        node.kubectl("label", "nodes", "--all", "disk-")

        user.silently(user.patch({"strategy": {"type": "RollingUpdate"}}))
        user.follow(user.denied(version("15.2", DEBIAN), "VolumeShared"), "kubectl patch")
        user.silently(version("15.2", DEBIAN))
        recovers()

        def missing_rows() -> set[int]:
            acknowledged = database.acknowledged_rows()
            query = ["psql", "--host=db", "--username=postgres", "--tuples-only", "--command=SELECT id FROM writes"]
            return acknowledged - {int(row) for row in user.kubectl("exec", "client", "--", *query).stdout.split()}

        assert not missing_rows()
        user.silently(user.patch({"strategy": {"type": "RollingUpdate"}}))
        user.force(version("15.1", DEBIAN), "VolumeShared")
        user.wait_for_rollout()
        database.takes_writes(timeout=10)
        assert missing_rows(), "two servers on one claim lost nothing"


def test_postgres_stays_down_after_a_restart_that_its_namespace_refuses(node: Node) -> None:
    with running(node, POSTGRES, "deployment") as (database, user):
        restart = ["rollout", "restart", user.workload]
        level = "pod-security.kubernetes.io/enforce"
        limits = {"limits": [{"type": "Container", "max": {"cpu": "10m"}}]}
        limit_range = json.dumps(manifest("v1", "LimitRange", "small", limits))

        def stops_writing(update: list[str], cause: str) -> None:
            until("firebreak to see the rule", lambda: cause in user.kubectl(*update, "--dry-run=server").stderr)
            user.force(update, "MemberUnschedulable")
            until("the old pod to go", lambda: not user.kubectl("get", "pods", "--selector=e2e=member").stdout)
            assert not database.takes_writes(timeout=5)
            assert "forbidden" in user.kubectl("get", "events", "--field-selector=reason=FailedCreate").stdout
            user.kubectl("delete", "events", "--all")

        def recovers() -> None:
            # The ReplicaSet would otherwise wait before it tries again.
            user.kubectl(*restart).check_returncode()
            user.forget_confirmations()
            user.wait_for_rollout()
            assert database.takes_writes(timeout=60)

        def annotated(value: str) -> list[str]:
            return user.patch({"template": {"metadata": {"annotations": {"restart": value}}}})

        user.kubectl("label", "namespace", POSTGRES.name, f"{level}=restricted").check_returncode()
        stops_writing(annotated("1"), "Pod Security level restricted")
        user.silently(["label", "namespace", POSTGRES.name, f"{level}-"])
        recovers()

        user.silently(["create", "quota", "team", "--hard=requests.cpu=1m"])
        stops_writing(annotated("2"), "ResourceQuota team")
        user.silently(["delete", "quota", "team"])
        recovers()

        node.kubectl("create", f"--namespace={POSTGRES.name}", "--filename=-", stdin=limit_range)
        stops_writing(
            user.change_server({"resources": {"requests": {"cpu": "50m"}, "limits": {"cpu": "1"}}}), "LimitRange small"
        )
        user.silently(["delete", "limitrange", "small"])
        recovers()

        stops_writing(user.change_server({}, priorityClassName="missing"), "PriorityClass missing")


def test_postgres_does_not_start_when_it_is_created_again_with_another_version(node: Node) -> None:
    with running(node, POSTGRES, "deployment") as (database, user):
        workload = node.get("deployment", "db", f"--namespace={POSTGRES.name}")
        workload["metadata"] = {"name": "db", "namespace": POSTGRES.name}
        server = workload["spec"]["template"]["spec"]["containers"][0]
        server["image"] = "postgres:17.0"
        server["env"].append({"name": "BINARIES", "value": "/shared/postgres/conda/bin"})

        user.kubectl("annotate", user.workload, "firebreak.dev/confirm-deletion=db").check_returncode()
        user.kubectl("delete", user.workload).check_returncode()
        until("the old pod to go", lambda: not user.kubectl("get", "pods", "--selector=e2e=member").stdout)

        create = [*node.enter, "kubectl", "create", "--filename=-"]
        assert "MajorVersionChanged" in attempt(*create, stdin=json.dumps(workload)).stderr
        workload["metadata"]["annotations"] = {"firebreak.dev/confirm-version": "17"}
        run(*create, stdin=json.dumps(workload))
        until("the server to refuse the data", lambda: "incompatible" in user.kubectl("logs", user.workload).stdout)
        assert not database.takes_writes(timeout=5)


def test_postgres_keeps_its_rows_through_a_major_upgrade_by_the_printed_way(node: Node) -> None:
    with running(node, POSTGRES, "deployment") as (database, user):

        def as_client(script: str) -> str:
            result = user.kubectl("exec", "client", "--", "env", "PGHOST=db", "PGUSER=postgres", "sh", "-ec", script)
            assert result.returncode == 0, result.stderr
            return result.stdout

        settings = {"BINARIES": "/shared/postgres/conda/bin", "PGDATA": "/data0/pg17"}
        environment = [{"name": name, "value": value} for name, value in settings.items()]
        upgrade = user.change_server({"image": "postgres:17.0", "env": environment})
        denial = user.denied(upgrade, "first take a backup, and follow the engine's upgrade procedure")
        # PostgreSQL's simplest procedure: stop the writes, dump, and load that into a new directory.
        as_client("psql -c 'ALTER SYSTEM SET default_transaction_read_only = on' -c 'SELECT pg_reload_conf()'")
        assert not database.takes_writes(timeout=2)
        as_client(f"{DEBIAN}/pg_dump --file=/tmp/dump.sql")
        user.follow(denial, "kubectl annotate")
        user.admitted(upgrade, "as confirmed")
        user.wait_for_rollout()
        until("the new server", lambda: as_client("psql -Atc 'SHOW server_version'").startswith("17"))
        as_client("psql --single-transaction --set=ON_ERROR_STOP=1 --file=/tmp/dump.sql")
        assert database.takes_writes(timeout=30)
        assert database.acknowledged_rows() <= {int(row) for row in as_client("psql -Atc 'TABLE writes'").split()}


def test_etcd_loses_its_quorum_with_a_node_unless_that_is_drained_first(node: Node) -> None:
    def nodes_of_members() -> list[str]:
        pods = node.get("pods", "--namespace=etcd", "--selector=e2e=member")["items"]
        return [pod["spec"]["nodeName"] for pod in pods]

    def move_to(worker: str) -> None:
        """Puts two of the three members on a worker."""
        others = [name for name in node.kubectl("get", "nodes", "--output=name").split() if name != f"node/{worker}"]
        node.kubectl("cordon", *others)
        for member in ("db-1", "db-2"):
            until(f"{member} to go", partial(node.kubectl, "delete", "pod", member, "--namespace=etcd"))
            user.wait_for_rollout()
        node.kubectl("uncordon", *others)
        assert nodes_of_members().count(worker) == 2

    with workers.joined(node, ["a", "b"], [images.database("kills")]) as names, running(node, ETCD) as (database, user):
        node.kubectl("taint", "nodes", *names, f"{workers.WORKER}-")
        move_to(names[0])
        node.kubectl("cordon", names[1])
        since = time.time()
        user.follow(user.denied(["delete", "node", names[0]], "QuorumLost"), "kubectl drain")
        user.wait_for_rollout()
        deletion = attempt(*node.enter, "kubectl", "delete", "node", names[0])
        assert (deletion.returncode, deletion.stderr) == (0, "")
        assert database.longest_gap(since) < 15

        node.kubectl("uncordon", names[1])
        move_to(names[1])
        since = time.time()
        user.force(["delete", "node", names[1]], "QuorumLost")
        # Kubernetes deletes the pods of a missing node after about a minute.
        until("the members to be replaced", lambda: names[1] not in nodes_of_members(), timeout=180)
        user.wait_for_rollout()
        assert database.takes_writes(timeout=30)
        writes = client.parse(node.kubectl("logs", "--namespace=etcd", "client"))
        assert [write for write in writes if write.time > since and not write.acknowledged]
