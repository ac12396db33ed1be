"""What an operator supplies to the scenario of test_scenario.py. Each module of systems/ has such an adapter."""

import json
from abc import abstractmethod
from collections.abc import Mapping
from contextlib import AbstractContextManager
from enum import Enum, auto
from typing import ClassVar

from conformance.cluster import Cluster
from conformance.operators.database import NAME, SIZE, Database, View
from harness.node import Node, Object

# The Secret with the key of the backups' bucket.
CREDENTIALS = "backup-credentials"

# The arguments of kubectl, without the namespace.
Request = list[str]


class Limit(Enum):
    """A part of the scenario that cannot apply to a system. Its step checks what it still can, and is then skipped."""

    # No member leads, so there is no switchover, and the experiment may hit any member.
    NO_PRIMARY = auto()
    # Members elect a primary, but nothing in the cluster names it. The witness then reports no leaders.
    UNMARKED_PRIMARY = auto()
    # firebreak has no backup defaults for the system, or its stand-in cannot take a backup.
    NO_BACKUP = auto()
    # No object in the cluster shows that a member has stopped replicating.
    HIDDEN_REPLICATION = auto()
    # firebreak cannot log in and write, so a run does not measure lost writes.
    NO_WRITE_PROBE = auto()


class System(Database):
    """A database `orders` of three members, in a namespace of its own whose name is also that of its StorageClass."""

    # Names the tests, the namespace and the directory of the recorded objects.
    name: ClassVar[str]
    # The resource's kind with its group, such as `Cluster.postgresql.cnpg.io`.
    kind: ClassVar[str]
    # Selects the pods of the members, and no others.
    selector: ClassVar[str]
    # The reason for each limit.
    limits: ClassVar[Mapping[Limit, str]] = {}
    larger_size: ClassVar[int] = SIZE + 1
    # The reason with which `harmful_update` must be denied.
    harm: ClassVar[str]
    # The beginnings of warnings that come from the operator or the API server.
    foreign_warnings: ClassVar[tuple[str, ...]] = ()
    # Merged into the spec of the BackupDefaults.
    backup_settings: ClassVar[Object] = {}
    backups_need_tls: ClassVar[bool] = False

    def __init__(self, cluster: Cluster, node: Node) -> None:
        super().__init__(cluster, node, f"scenario-{self.name}")

    # Installation

    def prepare(self) -> None:
        """Loads images, and creates what the database needs in its namespace, such as Secrets."""

    def manifests(self) -> list[Object]:
        """Returns what a user applies. It has no backups, unless there is the limit `NO_BACKUP`."""
        return [self.manifest() | {"metadata": {"name": NAME}}]

    # Witnesses. `observed` and `is_settled` belong here too.

    def uids(self) -> dict[str, str]:
        pods = self.get("pods", f"--selector={self.selector}").get("items", [])
        return {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in pods}

    def quorum(self, size: int) -> int:
        """Returns the number of members that a write needs."""
        return size // 2 + 1

    def spare_members(self, view: View) -> range:
        """firebreak may be more careful than the servers need, but a healthy database can spare a member."""
        spare = len(view.members - view.down) - self.quorum(len(view.members))
        return range(0 if view.down else 1, max(spare, 0) + 1)

    @abstractmethod
    def initialize(self) -> None:
        """Creates the client's table or topic, once the database is healthy."""

    @abstractmethod
    def client(self, first_row: int) -> Object:
        """Returns the container of a client that writes and logs as pods/writer.py does. /pods has that directory."""

    @abstractmethod
    def rows(self, member: str) -> set[int]:
        """Returns the client's rows that a member has."""

    def backup_prefix(self) -> str:
        return self.namespace

    def has_backup(self, keys: set[str]) -> bool:
        """Returns whether a complete backup is among the objects that the bucket has under that prefix."""
        raise NotImplementedError

    # Actions

    def start_backup(self) -> None:
        """Makes the injected schedule fire now, unless the operator takes a first backup by itself."""

    def switch_over(self, member: str) -> None:
        """Asks for a standby to become the primary, in the operator's own way."""
        raise NotImplementedError

    @abstractmethod
    def rollout(self) -> Request:
        """Returns a harmless request after which the operator replaces the pod of every member."""

    @abstractmethod
    def scale(self, size: int) -> Request:
        """Returns the request for another number of members."""

    @abstractmethod
    def ordinary_update(self) -> Request:
        """Returns a request that changes a setting."""

    @abstractmethod
    def harmful_update(self) -> Request:
        """Returns a request that would take the database down, or lose its data."""

    @abstractmethod
    def replication_broken(self) -> AbstractContextManager[None]:
        """Stops replication while the pods run, so that the loss of a working member would stop or lose writes."""

    def deletion(self) -> Request:
        return ["delete", self.resource, NAME]

    def start_again(self, advice: str) -> None:
        """Does what `undelete` has asked for in words, if it does not create the database itself."""
        self.apply(*self.manifests())

    # Helpers for the adapters

    def apply(self, *objects: Object) -> str:
        return self.kubectl("apply", "--filename=-", stdin="\n".join(map(json.dumps, objects)))

    def patch(self, spec: Object) -> Request:
        return ["patch", self.resource, NAME, "--type=merge", f"--patch={json.dumps({'spec': spec})}"]

    def set_field(self, pointer: str, value: object) -> Request:
        """Unlike `patch`, this reaches into lists."""
        patch = json.dumps([{"op": "add", "path": pointer, "value": value}])
        return ["patch", self.resource, NAME, "--type=json", f"--patch={patch}"]


def from_secret(variable: str, secret: str, key: str) -> Object:
    return {"name": variable, "valueFrom": {"secretKeyRef": {"name": secret, "key": key}}}


def cpu_request(amount: str) -> Object:
    return {"requests": {"cpu": amount}}
