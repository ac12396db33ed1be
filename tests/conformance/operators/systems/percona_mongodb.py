"""Percona's operator for MongoDB, with its backup agent. MongoDB Community stands in for Percona's server."""

from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from datetime import UTC, datetime, timedelta
from typing import ClassVar

from conformance.cluster import PERCONA_MONGODB
from conformance.operators.database import NAME, SIZE, View
from conformance.operators.system import Limit, Request, System, from_secret
from harness.node import Object
from harness.system import E2E, CommandError, until

SERVER, BACKUP_AGENT = "percona/percona-server-mongodb:8.0.23", "percona/percona-backup-mongodb:2.15.0"
REPLICA_SET = "rs0"
USERS = f"{NAME}-secrets"
SCRIPT = "mongodb_client.py"


class PerconaMongoDb(System):
    name = "percona-mongodb"
    tool = PERCONA_MONGODB
    kind = "PerconaServerMongoDB.psmdb.percona.com"
    resource = "perconaservermongodbs.psmdb.percona.com"
    selector = f"app.kubernetes.io/instance={NAME},app.kubernetes.io/component=mongod"
    container = "mongod"
    limits: ClassVar[Mapping[Limit, str]] = {Limit.NO_WRITE_PROBE: "firebreak has no client for MongoDB"}
    larger_size = SIZE + 2
    harm = "MemberUnschedulable"
    backup_settings: ClassVar[Object] = {"images": {"PerconaServerMongoDB": {"*": BACKUP_AGENT}}}

    def manifest(self) -> Object:
        claim = {"storageClassName": self.namespace, "resources": {"requests": {"storage": "1Gi"}}}
        replica_set = {
            "name": REPLICA_SET,
            "size": SIZE,
            "affinity": {"antiAffinityTopologyKey": "none"},
            "volumeSpec": {"persistentVolumeClaim": claim},
            # Each probe logs in with TLS, which takes seconds on a busy node.
            "readinessProbe": {"periodSeconds": 10, "timeoutSeconds": 10, "failureThreshold": 3},
        }
        spec = {
            "crVersion": "1.23.0",
            "image": SERVER,
            "imagePullPolicy": "IfNotPresent",
            "updateStrategy": "SmartUpdate",
            "upgradeOptions": {"apply": "disabled"},
            "secrets": {"users": USERS},
            "replsets": [replica_set],
        }
        return {"apiVersion": "psmdb.percona.com/v1", "kind": "PerconaServerMongoDB", "spec": spec}

    def manifests(self) -> list[Object]:
        return [self.manifest() | {"metadata": {"name": NAME, "finalizers": ["percona.com/delete-psmdb-pvc"]}}]

    def ask(self, member: str, *arguments: str) -> str:
        command = ["exec", member, "--stdin", f"--container={self.container}", "--", "python3", "-", *arguments]
        return self.kubectl(*command, stdin=(E2E / "pods" / SCRIPT).read_text()).strip()

    def role(self, member: str) -> str:
        try:
            return self.ask(member, "role")
        except CommandError:
            return ""

    def observed(self) -> View:
        members = list(self.uids())
        with ThreadPoolExecutor() as pool:
            roles = dict(zip(members, pool.map(self.role, members), strict=True))
        down = {member for member, role in roles.items() if not role}
        return View(set(members), down, {member for member, role in roles.items() if role == "primary"})

    def is_settled(self, size: int) -> bool:
        resource = self.get(self.resource, NAME)
        status = resource.get("status", {})
        if status.get("state") != "ready" or status["observedGeneration"] != resource["metadata"]["generation"]:
            return False
        pods = self.get("statefulset", f"{NAME}-{REPLICA_SET}").get("status", {})
        return all(pods.get(count) == size for count in ("replicas", "readyReplicas", "updatedReplicas"))

    def initialize(self) -> None:
        """The first write creates the collection."""

    def client(self, first_row: int) -> Object:
        host = f"{NAME}-{REPLICA_SET}.{self.namespace}.svc.cluster.local"
        login = [from_secret(f"MONGODB_{key}", USERS, f"MONGODB_DATABASE_ADMIN_{key}") for key in ("USER", "PASSWORD")]
        return {"image": SERVER, "command": ["python3", f"/pods/{SCRIPT}", "write", host, str(first_row)], "env": login}

    def rows(self, member: str) -> set[int]:
        return set(map(int, self.ask(member, "rows").split()))

    def start_backup(self) -> None:
        """The operator has its own clock for schedules, so the injected one is moved to the next minute."""
        tasks = until("the injected schedule", lambda: self.get(self.resource, NAME)["spec"]["backup"]["tasks"])
        due = datetime.now(UTC) + timedelta(seconds=70)
        moved = [task | {"schedule": f"{due.minute} {due.hour} * * *"} for task in tasks]
        self.kubectl(*self.patch({"backup": {"tasks": moved}}))

    def has_backup(self, keys: set[str]) -> bool:
        """The agent writes a backup's metadata last."""
        return any(key.endswith(".pbm.json") for key in keys) and any("app.client_writes" in key for key in keys)

    def switch_over(self, member: str) -> None:
        view = self.observed()
        for other in view.members - view.leaders - {member}:
            self.ask(other, "freeze", "30")
        [primary] = view.leaders
        self.ask(primary, "step_down")

    def rollout(self) -> Request:
        return self.set_field("/spec/replsets/0/annotations", {"restarted": f"{datetime.now(UTC):%FT%TZ}"})

    def scale(self, size: int) -> Request:
        return self.set_field("/spec/replsets/0/size", size)

    def ordinary_update(self) -> Request:
        return self.set_field("/spec/replsets/0/configuration", "operationProfiling: {slowOpThresholdMs: 200}\n")

    def harmful_update(self) -> Request:
        return self.set_field("/spec/replsets/0/nodeSelector", {"disk": "absent"})

    @contextmanager
    def replication_broken(self) -> Iterator[None]:
        """Cuts a secondary off from the other members. The operator and the probes still reach it."""
        view = self.observed()
        member = max(view.members - view.leaders)
        addresses = {name: self.get("pod", name)["status"]["podIP"] for name in view.members}
        own, others = addresses.pop(member), ",".join(addresses.values())
        with ExitStack() as rules:
            for source, destination in ((own, others), (others, own)):
                rule = ["FORWARD", "--source", source, "--destination", destination, "--jump", "DROP"]
                self.node.run("iptables", "--wait", "--insert", *rule)
                rules.callback(self.node.run, "iptables", "--wait", "--delete", *rule)
            self.wait_for("the others to go on without it", lambda view: view.down == {member})
            yield
