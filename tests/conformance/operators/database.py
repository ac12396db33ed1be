"""A database in a namespace of its own, as its servers describe it and as firebreak does."""

import json
import re
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

import yaml

from conformance.audit import Write
from conformance.cluster import Cluster
from conformance.operators import snapshot
from harness.node import Node, Object
from harness.system import E2E, CommandError, attempt, until

NAME = "orders"
SIZE = 3
VOLUMES = SIZE + 1


class DisagreementError(AssertionError):
    """firebreak's report or verdict contradicts the servers."""


@dataclass(frozen=True)
class View:
    """The state of a database. If every healthy member takes writes, there are no leaders."""

    members: set[str]
    down: set[str]
    leaders: set[str]

    def __str__(self) -> str:
        down, leaders = (", ".join(sorted(names)) for names in (self.down, self.leaders))
        return f"{len(self.members)} members; down: {down or 'none'}; leader: {leaders or 'any'}"


class Database(ABC):
    # The operator's tool, the resource of its databases, and the server's container.
    tool: str
    resource: str
    container: str

    def __init__(self, cluster: Cluster, node: Node, namespace: str) -> None:
        self.cluster = cluster
        self.node = node
        self.namespace = namespace
        self.started = time.time()

    @abstractmethod
    def manifest(self) -> Object:
        """Returns the custom resource, without its metadata."""

    @abstractmethod
    def observed(self) -> View:
        """Queries the servers."""

    @abstractmethod
    def is_settled(self, size: int) -> bool:
        """Returns whether the operator has finished with a database of this size."""

    @contextmanager
    def deployed(self) -> Iterator[None]:
        self.cluster.kubectl("create", "namespace", self.namespace)
        self._create_volumes()
        manifest = json.dumps(self.manifest() | {"metadata": {"name": NAME}})
        until("the operator's webhook", lambda: self.kubectl("apply", "--filename=-", stdin=manifest))
        try:
            self.settle()
            yield
        finally:
            self.node.save_logs()
            self.cluster.kubectl("annotate", "namespace", self.namespace, f"firebreak.dev/confirm-deletion={NAME}")
            self.cluster.kubectl("delete", "namespace", self.namespace, "--timeout=3m")

    def _create_volumes(self) -> None:
        """Creates volumes that are deleted with their claims, because firebreak does not guard those that are kept."""
        paths = [f"/shared/{self.namespace}-{index}" for index in range(VOLUMES)]
        # The kubelet creates a subPath as root, with the mode of its volume.
        self.node.run("install", "--directory", "--mode=777", *paths)
        head = {"apiVersion": "v1", "kind": "PersistentVolume"}
        spec = {
            "storageClassName": self.namespace,
            "accessModes": ["ReadWriteOnce"],
            "capacity": {"storage": "1Gi"},
            "persistentVolumeReclaimPolicy": "Delete",
        }
        each = (head | {"metadata": {"name": Path(it).name}, "spec": spec | {"hostPath": {"path": it}}} for it in paths)
        self.cluster.kubectl("create", "--filename=-", stdin=yaml.safe_dump_all(each))

    def kubectl(self, *arguments: str, stdin: str = "") -> str:
        return self.cluster.kubectl(f"--namespace={self.namespace}", *arguments, stdin=stdin)

    def get(self, *arguments: str) -> Object:
        return self.cluster.get(*arguments, f"--namespace={self.namespace}")

    def status(self) -> Object:
        status: Object = self.get(self.resource, NAME).get("status", {})
        return status

    def change(self, spec: Object) -> None:
        self.kubectl("patch", self.resource, NAME, "--type=merge", f"--patch={json.dumps({'spec': spec})}")

    def uids(self) -> dict[str, str]:
        """Returns the UID of each pod of the StatefulSet."""
        pods = (pod["metadata"] for pod in self.get("pods").get("items", []))
        return {pod["name"]: pod["uid"] for pod in pods if re.fullmatch(rf"{NAME}-\d+", pod["name"])}

    def execute(self, member: str, *command: str) -> str:
        return self.kubectl("exec", member, f"--container={self.container}", "--", *command).strip()

    def wait_for(self, what: str, condition: Callable[[View], bool], timeout: float = 180) -> View:
        """Waits until the servers are in some state."""
        return until(what, lambda: view if condition(view := self.observed()) else None, timeout, interval=2)

    def settle(self, size: int = SIZE) -> View:
        def is_healthy(view: View) -> bool:
            return len(view.members) == size and not view.down

        until("the operator to finish", lambda: self.is_settled(size), timeout=420, interval=2)
        return self.wait_for(f"{size} healthy servers", is_healthy)

    @contextmanager
    def frozen(self, member: str) -> Iterator[None]:
        """Stops a server's process. The node sends the signal, because PID 1 ignores one from its container."""
        [status] = (it for it in self.get("pod", member)["status"]["containerStatuses"] if it["name"] == self.container)
        kill = ["ctr", "--namespace=k8s.io", "tasks", "kill"]
        container = status["containerID"].removeprefix("containerd://")
        self.node.run(*kill, "--signal=SIGSTOP", container)
        try:
            yield
        finally:
            # The kubelet may have replaced the container.
            with suppress(CommandError):
                self.node.run(*kill, "--signal=SIGCONT", container)

    @contextmanager
    def deleted(self, member: str) -> Iterator[None]:
        """Deletes a member's pod. A cordon keeps its successor from starting."""
        self.cluster.kubectl("cordon", "node-0")
        try:
            self.kubectl("delete", "pod", member, "--grace-period=1")
            yield
        finally:
            self.cluster.kubectl("uncordon", "node-0")

    def report(self) -> Object:
        result = self.cluster.firebreak("databases", f"--namespace={self.namespace}", "--format=json")
        assert result.returncode == 0, result.stderr
        [database] = json.loads(result.stdout)["databases"]
        assert database["name"] == NAME
        return dict(database)

    def spare_members(self, view: View) -> range:
        """Returns the right answers to how many members may be lost. By default, none may once one is down."""
        return range(1) if view.down else range(1, len(view.members))

    def agree(self, observed: View, timeout: float = 30) -> tuple[str, str]:
        """Waits until `firebreak databases` reports what the servers showed. Returns what each side says."""
        start = time.monotonic()
        while True:
            report = self.report()
            members = report["members"]
            reported = View(
                members={it["name"] for it in members},
                down={it["name"] for it in members if not it["healthy"]},
                leaders={it["name"] for it in members if it["leader"]},
            )
            is_right = reported == observed and report["mayLose"] in self.spare_members(observed)
            is_right &= report["size"] == len(observed.members)
            is_right &= (report["leader"] == "Any") == (not observed.leaders)
            is_right &= bool(observed.down) or (report["unhealthy"], report["busy"]) == (None, None)
            elapsed = time.monotonic() - start
            if is_right:
                return f"{reported}; may lose {report['mayLose']} (after {elapsed:.0f} s)", str(observed)
            if elapsed > timeout:
                raise self.disagreement(f"the servers show {observed}, but firebreak reports {json.dumps(report)}")
            time.sleep(1)

    def disagreement(self, message: str) -> DisagreementError:
        """Saves the objects next to the node's logs, as input for `--world`."""
        file = self.node.state / f"logs/{self.namespace}-{time.time():.0f}.yaml"
        file.write_text(snapshot.take(self.cluster, self.namespace))
        return DisagreementError(f"{message}\nThe objects are in {file}")

    def denial(self, *arguments: str, stdin: str = "") -> str:
        """Sends a request, and returns firebreak's denial, or nothing if it was admitted."""
        result = attempt(*self.cluster.enter, "kubectl", f"--namespace={self.namespace}", *arguments, stdin=stdin)
        if result.returncode == 0:
            return ""
        assert reasons(result.stderr), result.stderr
        return result.stderr

    def kill_denials(self, member: str) -> list[set[str]]:
        """Returns the reasons that deny dry runs of a member's deletion, and of a chaos Job that deletes it."""
        job = yaml.safe_load((E2E / "manifests/kill.yaml").read_text())
        job["metadata"]["namespace"] = self.namespace
        job["spec"]["template"]["spec"]["containers"][0]["command"][-1:] = [f"--namespace={self.namespace}", member]
        return [
            reasons(self.denial("delete", "pod", member, "--dry-run=server")),
            reasons(self.denial("create", "--filename=-", "--dry-run=server", stdin=json.dumps(job))),
        ]

    def assert_kill_is_admitted(self, member: str) -> None:
        self._await_verdicts(member, "admitted", lambda found: not found)

    def assert_kill_is_denied(self, member: str, reason: str) -> None:
        """Checks the dry runs, and then that a real deletion is denied and leaves the pod alone."""
        self._await_verdicts(member, f"denied with {reason}", lambda found: reason in found)
        before, since = self.uids()[member], time.time()
        assert reason in reasons(self.denial("delete", "pod", member, "--wait=false"))
        until("the denial in the audit log", lambda: any(it.is_denied for it in self.pod_deletions(since)), timeout=10)
        metadata = self.get("pod", member)["metadata"]
        assert (metadata["uid"], metadata.get("deletionTimestamp")) == (before, None)

    def _await_verdicts(self, member: str, expected: str, is_right: Callable[[set[str]], bool]) -> None:
        """Allows for the delay of the webhook's cache."""
        try:
            until("the verdicts", lambda: all(map(is_right, self.kill_denials(member))), timeout=10, interval=1)
        except TimeoutError:
            found = self.kill_denials(member)
            raise self.disagreement(f"a kill of {member} should be {expected}, but the reasons are {found}") from None

    def pod_deletions(self, since: float) -> list[Write]:
        writes = self.cluster.audit.writes(self.namespace)
        return [it for it in writes if it.time > since and (it.verb, it.resource) == ("delete", "pods")]

    def is_by_operator(self, write: Write) -> bool:
        return write.user.startswith(f"system:serviceaccount:{self.tool}:")

    def assert_no_controller_was_denied(self, since: float = 0) -> str:
        """Checks the writes of the operator, of its pods and of Kubernetes. Returns a summary."""
        logged = (it for scope in (self.namespace, self.tool, "") for it in self.cluster.audit.writes(scope))
        writes = [it for it in logged if it.time > max(self.started, since) and it.user.startswith("system:")]
        assert not [str(it) for it in writes if "firebreak.dev" in (it.error or "") and it.is_denied]
        own = [it for it in writes if self.is_by_operator(it)]
        assert own, "the audit log has no write of the operator"
        return f"none of the operator's {len(own)} writes was denied; {sum(map(failed_open, own))} failed open"

    def delete_after_denial(self) -> None:
        """Checks that the data is guarded, confirms its loss, and deletes the custom resource."""
        denial = self.denial("delete", "namespace", self.namespace, "--dry-run=server")
        assert "DeletionWithoutBackup" in reasons(denial)
        self.kubectl("annotate", self.resource, NAME, f"firebreak.dev/confirm-deletion={NAME}")
        self.kubectl("delete", self.resource, NAME, "--timeout=2m")
        until("the pods to go", lambda: not self.uids(), interval=2)


def reasons(denial: str) -> set[str]:
    return set(re.findall(r"^  (\w+) +polic(?:y|ies) ", denial, re.MULTILINE))


def failed_open(write: Write) -> bool:
    """Returns whether the API server admitted a request because one of firebreak's webhooks did not respond."""
    annotations = write.event.get("annotations", {})
    return any(key.startswith("failed-open.") and "firebreak" in value for key, value in annotations.items())
