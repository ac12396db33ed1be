"""The library's fault of the operator's RBAC. The witnesses are the API server, the operator and a client."""

import json
import secrets
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from conformance.cluster import CLOUDNATIVE_PG, CONTROLLERS, S3, Cluster
from conformance.drills.library.conftest import add_sized_volumes
from conformance.drills.library.stack import experiment_in
from conformance.drills.replicated import CLUSTERS
from conformance.drills.test_killed_job import KILL, OnOneNode, deployed
from harness import client, images
from harness.advice import Shell
from harness.node import Node, Object
from harness.runs import outcome
from harness.system import attempt, until

pytestmark = pytest.mark.tools(CLOUDNATIVE_PG, S3)

ACCOUNT = f"system:serviceaccount:{CLOUDNATIVE_PG}:cnpg-manager"
BINDING = "cnpg-manager-rolebinding"
SCOPE = f"--namespace={CLOUDNATIVE_PG}"
# Longer than any test waits, so only an abort or a kill can end the fault.
ENDLESS = 170


class Operator:
    def __init__(self, database: OnOneNode) -> None:
        self._database = database
        self._cluster = database.cluster
        self._original_binding = self._binding()

    def _binding(self) -> tuple[object, object]:
        binding = self._cluster.get("clusterrolebinding", BINDING)
        return binding.get("subjects"), binding["metadata"].get("annotations")

    def is_authorized(self) -> bool:
        question = ["kubectl", "auth", "can-i", "create", "pods", f"--as={ACCOUNT}", "--all-namespaces"]
        answer = attempt(*self._cluster.enter, *question).stdout.split()[0]
        assert answer in ("yes", "no")
        return answer == "yes"

    def restarts(self) -> int:
        pods = self._cluster.get("pods", SCOPE, "--selector=app.kubernetes.io/name=cloudnative-pg")["items"]
        return sum(status["restartCount"] for pod in pods for status in pod["status"].get("containerStatuses", []))

    def forget_crashes(self) -> None:
        """The kubelet doubles its delay with each crash, so those of one test would slow down the next."""
        if self.restarts():
            self._cluster.kubectl("delete", "pods", SCOPE, "--selector=app.kubernetes.io/name=cloudnative-pg")
        self._cluster.kubectl("rollout", "status", f"deployment/{CONTROLLERS[CLOUDNATIVE_PG]}", SCOPE, "--timeout=3m")

    def assert_restored(self) -> None:
        """Checks the binding, and that the operator carries a change of the Cluster out to its pods."""
        assert self._binding() == self._original_binding
        assert self.is_authorized()

        mark = f"m{secrets.token_hex(3)}"
        patch = json.dumps({"spec": {"inheritedMetadata": {"labels": {"mark": mark}}}})
        until(
            "the operator's webhook",
            lambda: self._database.kubectl("patch", CLUSTERS, "source", "--type=merge", f"--patch={patch}"),
            interval=2,
        )
        members = f"--selector=mark={mark},cnpg.io/podRole=instance"
        until("the members' label", lambda: len(self._database.get("pods", members).get("items", [])) == 3, interval=2)

        writes = self._cluster.audit.writes(self._database.name)
        assert [
            str(write) for write in writes if write.user == ACCOUNT and write.is_denied and is_ours(write.error)
        ] == []
        assert self._database.lost_writes() == []


def is_ours(error: str | None) -> bool:
    """The operator's own webhook is down while it restarts, and fails closed."""
    return "firebreak" in (error or "")


@pytest.fixture(scope="module")
def database(with_storage: Cluster, node: Node) -> Iterator[OnOneNode]:
    node.load(images.kubectl(node.state / "kubectl-image"))
    add_sized_volumes(node)
    with with_storage.fully_guarded(), deployed(OnOneNode(with_storage)) as database:
        with_storage.label_for_runs(CLOUDNATIVE_PG)
        consent = f"firebreak.dev/trusted-namespaces={database.name}"
        with_storage.kubectl("annotate", "namespace", CLOUDNATIVE_PG, consent, "--overwrite")
        yield database


@pytest.fixture
def operator(database: OnOneNode) -> Operator:
    operator = Operator(database)
    operator.forget_crashes()
    assert operator.is_authorized()
    return operator


def run_and_interrupt(
    database: OnOneNode, operator: Operator, objects: list[Object], interrupt: Callable[[str], object]
) -> Object:
    """Calls `interrupt` with the name of the run, once the operator has lost its permissions."""
    is_interrupted = False

    def meanwhile(run: Object) -> None:
        nonlocal is_interrupted
        if run["status"]["phase"] == "Active" and not is_interrupted and not operator.is_authorized():
            is_interrupted = True
            interrupt(f"{database.name}/{run['metadata']['name']}")

    status = database.run(objects, meanwhile, duration=ENDLESS)
    assert is_interrupted, status["message"]
    return status


def test_operator_loses_its_permissions_and_regains_them(database: OnOneNode, operator: Operator) -> None:
    answers: list[bool] = []
    status = database.run(database.draft("C33"), lambda _: answers.append(operator.is_authorized()), duration=30)
    assert outcome(status) == "Passed (Recovered)", status["message"]
    assert False in answers
    assert operator.restarts() > 0, "an operator that cannot renew its Lease exits"
    assert "is forbidden" in database.cluster.kubectl(
        "logs", f"deployment/{CONTROLLERS[CLOUDNATIVE_PG]}", SCOPE, "--previous"
    )
    operator.assert_restored()
    assert client.is_close(status["clients"]["newConnections"]["downtimeSeconds"], database.downtime(status))


def test_abort_returns_the_permissions(database: OnOneNode, operator: Operator, tmp_path: Path) -> None:
    shell = Shell(database.cluster.enter, tmp_path)
    status = run_and_interrupt(
        database, operator, database.draft("C33"), lambda run: shell.run(f"firebreak stop {run}")
    )
    assert outcome(status) == "Aborted (UserAbort)", status["message"]
    operator.assert_restored()


def test_undo_returns_the_permissions_after_a_kill(database: OnOneNode, operator: Operator, node: Node) -> None:
    status = run_and_interrupt(database, operator, database.draft("C33"), lambda _: node.run("sh", "-c", KILL))
    assert outcome(status) == "Aborted (InjectionFailed)", status["message"]
    assert any("fault reverted" in entry["what"] for entry in status["timeline"])
    operator.assert_restored()


def test_repair_returns_the_permissions(database: OnOneNode, operator: Operator, tmp_path: Path) -> None:
    shell = Shell(database.cluster.enter, tmp_path)
    objects = database.draft("C33")
    repair = experiment_in(objects)["spec"]["template"]["metadata"]["annotations"]["firebreak.dev/repair"]

    def repair_and_stop(run: str) -> None:
        shell.run(repair.replace("$(BINDING)", BINDING))
        assert operator.is_authorized()
        shell.run(f"firebreak stop {run}")

    status = run_and_interrupt(database, operator, objects, repair_and_stop)
    assert outcome(status) == "Aborted (UserAbort)", status["message"]
    operator.assert_restored()
