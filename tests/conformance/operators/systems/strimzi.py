"""Strimzi's cluster operator with Kafka. Each of the three members is both a broker and a controller."""

import json
import re
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from datetime import UTC, datetime
from typing import ClassVar

from conformance.cluster import STRIMZI
from conformance.operators.database import NAME, SIZE, View
from conformance.operators.system import Limit, Request, System
from harness.node import Object
from harness.system import E2E, CommandError

API_VERSION = "kafka.strimzi.io/v1"
POOLS = "kafkanodepools.kafka.strimzi.io"
# The quorum of controllers is static, so only the second pool can grow.
MAIN_POOL, EXTRA_POOL = "main", "extra"
CLIENT_PORT, REPLICATION_PORT = 9092, 9091
SCRIPT = "kafka_client.py"
PAUSE = "strimzi.io/pause-reconciliation"


def node_id(member: str) -> int:
    return int(member.rsplit("-", 1)[1])


class Strimzi(System):
    name = "strimzi"
    tool = STRIMZI
    kind = "Kafka.kafka.strimzi.io"
    resource = "kafkas.kafka.strimzi.io"
    selector = f"strimzi.io/name={NAME}-kafka"
    container = "kafka"
    limits: ClassVar[Mapping[Limit, str]] = {
        Limit.NO_PRIMARY: "each partition has its own leader",
        Limit.NO_BACKUP: "Strimzi takes no backups",
        Limit.HIDDEN_REPLICATION: "only the brokers know which replicas are in sync",
        Limit.NO_WRITE_PROBE: "firebreak has no client for Kafka",
    }
    harm = "QuorumLost"

    def manifest(self) -> Object:
        replicated = ("default", "offsets.topic", "transaction.state.log")
        config = {f"{topics}.replication.factor": SIZE for topics in replicated}
        kafka = {
            "listeners": [{"name": "plain", "port": CLIENT_PORT, "type": "internal", "tls": False}],
            "config": config | {"min.insync.replicas": 2, "transaction.state.log.min.isr": 2},
            # Three JVMs share the node's cores with everything else.
            "jvmOptions": {"-Xms": "128m", "-Xmx": "384m", "-XX": {"TieredStopAtLevel": "1", "UseSerialGC": "true"}},
            "livenessProbe": {"initialDelaySeconds": 60, "timeoutSeconds": 15},
        }
        return {"apiVersion": API_VERSION, "kind": "Kafka", "spec": {"kafka": kafka}}

    def pool(self, name: str, replicas: int, *roles: str) -> Object:
        storage = {"type": "persistent-claim", "size": "1Gi", "class": self.namespace, "deleteClaim": True}
        return {
            "apiVersion": API_VERSION,
            "kind": "KafkaNodePool",
            "metadata": {"name": name, "labels": {"strimzi.io/cluster": NAME}},
            "spec": {"replicas": replicas, "roles": roles, "storage": storage},
        }

    def manifests(self) -> list[Object]:
        pools = [self.pool(MAIN_POOL, SIZE, "controller", "broker"), self.pool(EXTRA_POOL, 0, "broker")]
        return [*pools, *super().manifests()]

    def ask(self, member: str, verb: str) -> str:
        command = ["python3", "-", verb, f"localhost:{CLIENT_PORT}"]
        script = (E2E / "pods" / SCRIPT).read_text()
        return self.kubectl("exec", member, "--stdin", f"--container={self.container}", "--", *command, stdin=script)

    def describe(self, member: str) -> Object:
        try:
            return dict(json.loads(self.ask(member, "describe")))
        except CommandError:
            return {}

    def observed(self) -> View:
        """A member is down if it does not answer, or if any broker knows it as fenced or out of sync."""
        members = list(self.uids())
        with ThreadPoolExecutor() as pool:
            answers = dict(zip(members, pool.map(self.describe, members), strict=True))

        def serves(member: str) -> bool:
            in_sync = (set(answer["brokers"]) - set(answer["behind"]) for answer in answers.values() if answer)
            return bool(answers[member]) and all(node_id(member) in brokers for brokers in in_sync)

        return View(set(members), {member for member in members if not serves(member)}, set())

    def is_settled(self, size: int) -> bool:
        found = self.get(f"{self.resource},{POOLS}").get("items", [])
        is_observed = all(
            resource.get("status", {}).get("observedGeneration") == resource["metadata"]["generation"]
            for resource in found
        )
        conditions = {condition["type"]: condition["status"] for condition in self.status().get("conditions", [])}
        pod_sets = self.get("strimzipodsets.core.strimzi.io").get("items", [])
        ready = sum(pod_set.get("status", {}).get("readyPods", 0) for pod_set in pod_sets)
        return is_observed and conditions.get("Ready") == "True" and ready == size

    def initialize(self) -> None:
        self.ask(min(self.uids()), "create")

    def client(self, first_row: int) -> Object:
        image = self.get("pod", min(self.uids()))["spec"]["containers"][0]["image"]
        servers = f"{NAME}-kafka-bootstrap:{CLIENT_PORT}"
        return {"image": image, "command": ["python3", f"/pods/{SCRIPT}", "write", servers, str(first_row)]}

    def rows(self, member: str) -> set[int]:
        """Reads the member's own segments, because a consumer would ask the leader."""
        segments = "/var/lib/kafka/data*/kafka-log*/client-writes-0/*.log"
        records = self.execute(member, "sh", "-c", f"grep --text --only-matching 'row=[0-9]*;' {segments} || true")
        return set(map(int, re.findall(r"row=(\d+);", records)))

    def rollout(self) -> Request:
        annotations = {"restarted": f"{datetime.now(UTC):%FT%TZ}"}
        return self.patch({"kafka": {"template": {"pod": {"metadata": {"annotations": annotations}}}}})

    def resize(self, pool: str, replicas: int) -> Request:
        return ["patch", POOLS, pool, "--type=merge", f"--patch={json.dumps({'spec': {'replicas': replicas}})}"]

    def scale(self, size: int) -> Request:
        return self.resize(EXTRA_POOL, size - SIZE)

    def ordinary_update(self) -> Request:
        return self.patch({"kafka": {"config": {"log.retention.ms": 86_400_000}}})

    def harmful_update(self) -> Request:
        return self.resize(MAIN_POOL, 1)

    @contextmanager
    def replication_broken(self) -> Iterator[None]:
        """Keeps a follower from fetching. It still reaches the controllers, so it stays registered and Ready."""
        members = sorted(self.uids())
        leaders = self.describe(members[0])["leaders"]
        member = max(member for member in members if node_id(member) not in leaders)
        address = self.get("pod", member)["status"]["podIP"]
        rule = ["FORWARD", "--source", address, "--protocol", "tcp", "--dport", str(REPLICATION_PORT), "--jump", "DROP"]
        with ExitStack() as rules:
            self.node.run("iptables", "--wait", "--insert", *rule)
            rules.callback(self.node.run, "iptables", "--wait", "--delete", *rule)
            self.wait_for("it to fall out of sync", lambda view: view.down == {member})
            yield

    def deletion(self) -> Request:
        """The pools own the pods and the claims. The empty one goes at the first attempt."""
        pools = [f"{POOLS}/{pool}" for pool in (MAIN_POOL, EXTRA_POOL)]
        return ["delete", f"{self.resource}/{NAME}", *pools, "--ignore-not-found"]

    def start_again(self, advice: str) -> None:
        """A new Kafka gets a new cluster ID, with which the brokers refuse their data."""
        assert PAUSE in advice
        volume = self.get("pvc", f"data-{NAME}-{MAIN_POOL}-0")["spec"]["volumeName"]
        directory = self.cluster.get("persistentvolume", volume)["spec"]["hostPath"]["path"]
        properties = self.node.run("cat", f"{directory}/kafka-log0/meta.properties")
        [cluster_id] = re.findall(r"^cluster\.id=(.+)$", properties, re.MULTILINE)

        *pools, kafka = self.manifests()
        self.apply(*pools, kafka | {"metadata": {"name": NAME, "annotations": {PAUSE: "true"}}})
        # A reconciliation of the deleted Kafka may hold its name's lock, and wait 5 minutes for a pod that is gone.
        # The next periodic one follows within 2 minutes.
        self.kubectl("wait", "--for=condition=ReconciliationPaused", self.resource, NAME, "--timeout=9m")
        status = json.dumps({"status": {"clusterId": cluster_id}})
        self.kubectl("patch", self.resource, NAME, "--subresource=status", "--type=merge", f"--patch={status}")
        self.kubectl("annotate", self.resource, NAME, f"{PAUSE}-")
