"""A running layout: its faults, and the log of its client."""

import json
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from itertools import pairwise

import yaml

from harness import client, conda
from harness.node import Node, Object
from harness.system import run, until
from long.kills.layout import HERE, USER, Layout, crd

# Seconds after a fault in which writes prove nothing. MongoDB's primary takes 10 to notice that it has no majority.
SETTLE = 15


class Database:
    def __init__(self, node: Node, layout: Layout) -> None:
        self.layout = layout
        self._node = node
        self._directory = f"/shared/{layout.name}"

    def create(self) -> None:
        """Returns once all members have joined and the client writes."""
        layout = self.layout
        self._node.run("install", "--directory", f"--owner={USER}", *layout.volume_paths())
        if layout.conda:
            run("cp", "--archive", conda.environment(layout.conda), self._node.path(f"{self._directory}/conda"))
        self._kubectl("create", "namespace", layout.name)
        self._kubectl("create", "configmap", "pods", f"--from-file={HERE}/pods")
        self._kubectl("create", f"--filename={HERE}/common.yaml")
        self._apply(*layout.objects([self._create_owner(layout.resource)] if layout.resource else []))
        until("the client to write", self._acknowledged, timeout=300, interval=2)
        if layout.resource and (status := self._describe()["status"]):
            patch = json.dumps({"status": status})
            self._kubectl("patch", layout.resource["kind"], "db", "--type=merge", f"--patch={patch}")
        if layout.sealed:
            self._sigkill(layout.sealed)
            self._wait("jsonpath={.metadata.labels.vault-sealed}=true", layout.sealed)
            self._wait("jsonpath={.status.containerStatuses[0].restartCount}=1", layout.sealed)
        self._wait("condition=Ready", "--selector=e2e=member")

    def delete(self) -> None:
        self._node.save_logs()
        self._kubectl("delete", "--ignore-not-found", "namespace", self.layout.name)
        self._kubectl("delete", "persistentvolumes", f"--selector=e2e={self.layout.name}")
        self._node.run("rm", "-rf", self._directory)

    def worst_first(self) -> list[str]:
        """Returns all members, starting with those that the database itself names as critical."""
        return list(dict.fromkeys(self._describe()["critical"] + self.layout.members()))

    def kill(self, *members: str) -> None:
        """Kills members for good: their containers restart without the server."""
        for member in members:
            self._node.path(f"{self._directory}/{member}.down").touch()
        self._sigkill(*members)
        for member in members:
            self._wait("condition=Ready=false", member)

    @contextmanager
    def partitioned(self, *members: str) -> Iterator[None]:
        """Drops all packets between these members, also those of established connections."""
        addresses = ",".join(self._status(member)["podIP"] for member in members)
        rule = ["FORWARD", "-s", addresses, "-d", addresses, "-j", "DROP"]
        self._node.run("iptables", "-t", "mangle", "-I", *rule)
        try:
            yield
        finally:
            self._node.run("iptables", "-t", "mangle", "-D", *rule)

    def takes_writes(self, timeout: float) -> bool:
        """Returns whether a write is acknowledged within `timeout` seconds after SETTLE."""
        time.sleep(SETTLE)
        now = time.time()
        with suppress(TimeoutError):
            until("a write", lambda: self._acknowledged()[-1] > now, timeout, interval=2)
        assert self._status("client")["phase"] == "Running"
        return self._acknowledged()[-1] > now

    def longest_gap(self, since: float) -> float:
        """Returns the longest time between two acknowledged writes, in seconds."""
        return max(later - earlier for earlier, later in pairwise(self._acknowledged()) if later > since)

    def acknowledged_rows(self) -> set[int]:
        return {write.row for write in client.parse(self._kubectl("logs", "client")) if write.acknowledged}

    def stored_rows(self) -> set[int]:
        command = ["exec", "client", "--", "python3", "/pods/clients.py", "rows"]
        return set(json.loads(until("the database to list its rows", lambda: self._kubectl(*command), interval=2)))

    def _acknowledged(self) -> list[float]:
        return [write.time for write in client.parse(self._kubectl("logs", "client")) if write.acknowledged]

    def _describe(self) -> Object:
        command = ["exec", "client", "--", "python3", "/pods/clients.py", "describe"]
        return dict(json.loads(until("the database to describe itself", lambda: self._kubectl(*command))))

    def _create_owner(self, resource: Object) -> Object:
        self._apply(crd(resource))
        owner = json.loads(until("the CRD", lambda: self._apply(resource | {"metadata": {"name": "db"}})))
        reference = {"name": "db", "uid": owner["metadata"]["uid"], "controller": True}
        return reference | {"apiVersion": owner["apiVersion"], "kind": owner["kind"]}

    def _sigkill(self, *members: str) -> None:
        """Kills members at the same time, so that the database does not reconfigure itself in between."""
        containers = [self._status(member)["containerStatuses"][0]["containerID"].split("//")[1] for member in members]
        kill = ["ctr", "--namespace=k8s.io", "tasks", "kill", "--all", "--signal=SIGKILL"]
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda container: self._node.run(*kill, container), containers))

    def _status(self, pod: str) -> Object:
        return dict(self._node.get("pod", f"--namespace={self.layout.name}", pod)["status"])

    def _wait(self, condition: str, *pods: str) -> None:
        self._kubectl("wait", f"--for={condition}", "--timeout=2m", "pod", *pods)

    def _apply(self, *objects: Object) -> str:
        return self._kubectl("apply", "--filename=-", "--output=json", stdin=yaml.safe_dump_all(objects))

    def _kubectl(self, *arguments: str, stdin: str = "") -> str:
        return self._node.kubectl(f"--namespace={self.layout.name}", *arguments, stdin=stdin)
