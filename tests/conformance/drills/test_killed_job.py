"""The library's Jobs, killed during their fault so that no trap runs. The witnesses are a client and the node."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from conformance.cluster import CLOUDNATIVE_PG, PERCONA, S3, XTRADB, Cluster
from conformance.conftest import path_from
from conformance.drills.library.conftest import ZONES, S, add_sized_volumes
from conformance.drills.library.databases import REGION, CloudNativePG, Galera, MySQL, WithReplicaCluster
from conformance.drills.library.stack import SIZED, Stack, experiment_in
from conformance.drills.replicated import CLUSTERS
from harness import images, workers
from harness.advice import Shell
from harness.node import Node, Object
from harness.runs import outcome
from harness.system import until

pytestmark = pytest.mark.tools(CLOUDNATIVE_PG, S3)

# Kills the first process of the Job's container, as the kernel does when that is out of memory.
KILL = "for process in $(grep -las DURATION= /proc/[0-9]*/environ | cut -d/ -f3); do kill -KILL $process; done; true"


class OnOneNode(CloudNativePG):
    def deploy(self) -> None:
        self.create_with_login(storage={"size": "1Gi", "storageClass": SIZED})

    def password(self) -> Object:
        data: Object = self.get("secret", "login")["data"]
        return data

    def accepts_client(self) -> bool:
        """Whether the client, which has read its password once, can write."""
        written = len(self.writes())
        time.sleep(2)
        return any(write.acknowledged for write in self.writes()[written:])


def run_and_kill(stack: Stack, objects: list[Object], node: Node, kill: str = KILL, repair: str = "") -> Object:
    """`repair` runs on the node once the open run has asked for it."""
    is_killed = False

    def meanwhile(run: Object) -> None:
        nonlocal is_killed
        if run["status"]["phase"] == "Active" and not is_killed:
            is_killed = True
            time.sleep(5)
            node.run("sh", "-c", kill)
        if repair and run["status"]["phase"] == "Reverting" and "To repair it" in run["status"].get("message", ""):
            node.run("sh", "-c", repair)

    status = stack.run(objects, meanwhile, duration=60)
    assert is_killed
    return status


def assert_no_ballast(node: Node) -> None:
    assert "firebreak-ballast" not in node.run("sh", "-c", "ls -l /proc/[0-9]*/fd/3 /shared/sized-* 2>&1 || true")
    assert node.run("sh", "-c", f"df /shared/{SIZED}-* | grep -E '(9[0-9]|100)%' || true") == ""


@pytest.fixture(scope="module")
def guarded(with_storage: Cluster, node: Node) -> Iterator[Cluster]:
    node.load(images.kubectl(node.state / "kubectl-image"))
    add_sized_volumes(node)
    with with_storage.fully_guarded("runs.nodes=true"):
        yield with_storage


@contextmanager
def deployed(stack: S) -> Iterator[S]:
    stack.prepare()
    stack.deploy()
    stack.start_client()
    yield stack
    stack.cluster.kubectl("delete", "emergencystops", "--all")
    deletion = f"kubectl delete namespace {stack.name} --timeout=4m"
    with TemporaryDirectory() as directory:
        Shell(stack.cluster.enter, Path(directory)).delete_as_advised(deletion)


@pytest.fixture(scope="module")
def database(guarded: Cluster) -> Iterator[OnOneNode]:
    with deployed(OnOneNode(guarded)) as database:
        yield database


@pytest.mark.parametrize("key", ["C15", "C16", "C17", "C20", "C21", "C29", "C30"])
def test_change_is_gone(key: str, database: OnOneNode, node: Node) -> None:
    password = database.password()
    status = run_and_kill(database, database.draft(key), node)
    assert outcome(status) == "Aborted (InjectionFailed)", status["message"]
    says_reverted = any("fault reverted" in entry["what"] for entry in status["timeline"])
    assert says_reverted == (key in ("C29", "C30"))
    assert database.password() == password
    assert database.get("secret", "source-server")
    assert database.query("SELECT pid FROM pg_locks WHERE mode = 'AccessExclusiveLock'") == []
    assert int(*database.query("SELECT count(*) FROM pg_stat_activity WHERE usename = 'app'")) < 10
    assert_no_ballast(node)
    until("the client to write", database.accepts_client, timeout=30)


def test_lost_volume_is_replaced_and_never_called_reverted(database: OnOneNode, node: Node) -> None:
    def claims() -> set[str]:
        return set(database.kubectl("get", "pvc", "--output=jsonpath={..metadata.uid}").split())

    before = claims()
    kill = "kill -KILL $(grep -las '[/]tmp/injected' /proc/[0-9]*/cmdline | cut -d/ -f3)"
    status = run_and_kill(database, database.draft("C14"), node, kill)
    assert outcome(status) == "Aborted (InjectionFailed)", status["message"]
    assert not any("reverted" in entry["what"] for entry in status["timeline"])
    until("three members", database.is_whole, timeout=300, interval=3)
    assert len(before - claims()) == 1
    assert database.lost_writes() == []


def test_failed_undo_is_reported_with_a_repair_that_works(database: OnOneNode, node: Node, tmp_path: Path) -> None:
    objects, notes = database.init("experiment", "--library", "C30")
    assert "is locked out for the whole fault" in notes
    experiment_in(objects)["spec"]["template"]["metadata"]["annotations"]["firebreak.dev/undo"] = "false"
    status = run_and_kill(database, objects, node)
    assert outcome(status) == "Error (FaultMayRemain)", status["message"]
    assert not any("reverted" in entry["what"] for entry in status["timeline"])
    assert not database.accepts_client()

    shell = Shell(database.cluster.enter, tmp_path)
    assert "FaultMayRemain" in shell.attempt("firebreak status").stdout
    shell.run(status["message"].partition("To repair it: ")[2])
    until("the client to write", database.accepts_client, timeout=60)
    database.cluster.kubectl("delete", "emergencystops", "--all")


def test_ballast_of_mysql_is_gone(guarded: Cluster, node: Node) -> None:
    node.load(images.mysql())
    with deployed(MySQL(guarded)) as mysql:
        for key in ("M09", "M10"):
            assert outcome(run_and_kill(mysql, mysql.draft(key), node)) == "Aborted (InjectionFailed)"
            assert_no_ballast(node)


@pytest.fixture(scope="module")
def with_workers(guarded: Cluster, node: Node) -> Iterator[Cluster]:
    tools = path_from("CONFORMANCE_TOOLS")
    assert tools
    archives = [node.state / "kubectl-image/image.tar", images.database("mariadb")]
    with workers.joined(node, ZONES, [*archives, *(tools / CLOUDNATIVE_PG).glob("*.tar")]) as names:
        for worker, zone in zip(names, ZONES, strict=True):
            node.kubectl("label", "node", worker, f"{REGION}={zone}")
        yield guarded


def test_ballast_of_galera_is_gone_and_a_stopped_kubelet_is_reported(with_workers: Cluster, node: Node) -> None:
    if {PERCONA, XTRADB} & with_workers.versions().keys():
        pytest.skip("Galera's CRDs would replace those of Percona; select other tools with TOOL")
    node.load(images.mysql())
    with deployed(Galera(with_workers)) as galera:
        assert outcome(run_and_kill(galera, galera.draft("P20"), node)) == "Aborted (InjectionFailed)"
        assert_no_ballast(node)

        is_stopped = "busybox ps -o stat,comm | grep -q '^T.*kubelet'"
        kill = f"until {is_stopped}; do sleep 1; done; kill -KILL $(busybox ps | awk '/[p]idof kubelet/ {{print $1}}')"
        wake = "kill -CONT $(busybox pidof kubelet)"
        try:
            # The pod of the Job cannot go before its kubelet wakes, so the run has to ask while it is open.
            repair = f"if {is_stopped}; then touch /tmp/was-stopped; fi; {wake}"
            status = run_and_kill(galera, galera.draft("P15"), node, kill, repair)
        finally:
            node.run("sh", "-c", wake)
        assert node.path("/tmp/was-stopped").exists()
        assert outcome(status) == "Error (FaultMayRemain)", status["message"]
        assert "pkill -CONT kubelet" in status["message"]


def test_fence_of_a_region_drill_is_reported(with_workers: Cluster, node: Node) -> None:
    with deployed(WithReplicaCluster(with_workers)) as pair:
        objects = pair.draft("C32")
        experiment_in(objects)["spec"]["recovery"]["deadline"] = "20s"
        status = run_and_kill(pair, objects, node)
        assert "cnpg.io/fencedInstances" in pair.get(CLUSTERS, "source")["metadata"]["annotations"]
        assert outcome(status) == "Error (FaultMayRemain)", status["message"]
        assert "cnpg.io/fencedInstances" in status["message"]
