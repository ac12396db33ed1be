"""The library's Jobs, killed during their fault so that no trap runs. The witnesses are a client and the node."""

import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from conformance.cluster import CLOUDNATIVE_PG, S3, Cluster
from conformance.drills.library.conftest import add_sized_volumes
from conformance.drills.library.databases import CloudNativePG
from conformance.drills.library.stack import SIZED, experiment_in
from harness import images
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

    def run_and_kill(self, objects: list[Object], node: Node) -> Object:
        is_killed = False

        def kill(run: Object) -> None:
            nonlocal is_killed
            if run["status"]["phase"] == "Active" and not is_killed:
                is_killed = True
                time.sleep(5)
                node.run("sh", "-c", KILL)

        status = self.run(objects, kill, duration=60)
        assert is_killed
        return status


@pytest.fixture(scope="module")
def database(with_storage: Cluster, node: Node) -> Iterator[OnOneNode]:
    node.load(images.kubectl(node.state / "kubectl-image"))
    add_sized_volumes(node)
    database = OnOneNode(with_storage)
    database.prepare()
    database.deploy()
    database.start_client()
    with_storage.kubectl("label", "namespace", database.name, "firebreak.dev/runs=enabled")
    with with_storage.fully_guarded():
        yield database
    database.delete()


@pytest.mark.parametrize("key", ["C17", "C21", "C29", "C30"])
def test_change_is_gone(key: str, database: OnOneNode, node: Node) -> None:
    password = database.password()
    status = database.run_and_kill(database.draft(key), node)
    assert outcome(status) == "Aborted (InjectionFailed)", status["message"]
    says_reverted = any("fault reverted" in entry["what"] for entry in status["timeline"])
    assert says_reverted == (key in ("C29", "C30"))
    assert database.password() == password
    assert database.get("secret", "source-server")
    assert database.query("SELECT pid FROM pg_locks WHERE mode = 'AccessExclusiveLock'") == []
    assert node.run("sh", "-c", f"df /shared/{SIZED}-* | grep '9[0-9]%' || true") == ""
    until("the client to write", database.accepts_client, timeout=30)


def test_failed_undo_is_reported_with_a_repair_that_works(database: OnOneNode, node: Node, tmp_path: Path) -> None:
    objects, notes = database.init("experiment", "--library", "C30")
    assert "is locked out for the whole fault" in notes
    experiment_in(objects)["spec"]["template"]["metadata"]["annotations"]["firebreak.dev/undo"] = "false"
    status = database.run_and_kill(objects, node)
    assert outcome(status) == "Error (FaultMayRemain)", status["message"]
    assert not any("reverted" in entry["what"] for entry in status["timeline"])
    assert not database.accepts_client()

    shell = Shell(database.cluster.enter, tmp_path)
    assert "FaultMayRemain" in shell.attempt("firebreak status").stdout
    shell.run(status["message"].partition("To repair it: ")[2])
    until("the client to write", database.accepts_client, timeout=60)
    database.cluster.kubectl("delete", "emergencystops", "--all")
