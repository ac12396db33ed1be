"""A cluster whose databases are copies of what the real operators wrote, among applications of random sizes."""

import json
import random
import re
from collections.abc import Iterator
from functools import cache

from benchmarks import synthetic
from harness.fleet import load
from harness.node import Object

# The day after the last recording.
NOW = "2027-01-09T09:00:00Z"
DATABASE = "orders"
# The kind of each system's database, and its recorded state.
SYSTEMS = {
    "cloudnative-pg": ("Cluster", "backed-up"),
    "crunchy": ("PostgresCluster", "backed-up"),
    "mariadb-galera": ("MariaDB", "backed-up"),
    "mariadb-replication": ("MariaDB", "backed-up"),
    "percona-mongodb": ("PerconaServerMongoDB", "backed-up"),
    "strimzi": ("Kafka", "healthy"),
    "xtradb": ("PerconaXtraDBCluster", "backed-up"),
    "zalando": ("postgresql", "backed-up"),
}
START_OF_UID = re.compile(r"[0-9a-f]{8}(?=-[0-9a-f]{4}-[0-9a-f]{4}-)")


@cache
def recording(system: str) -> str:
    _, state = SYSTEMS[system]
    objects = load(f"tests/data/operators/{system}/{state}.yaml")
    own = [item for item in objects if item["kind"] != "Node"]
    return json.dumps(own, default=lambda time: time.isoformat())


def database(system: str, number: int) -> list[Object]:
    """Returns the objects of the namespace `team-NUMBER`."""
    text = recording(system).replace(f"scenario-{system}", f"team-{number}")
    objects: list[Object] = json.loads(START_OF_UID.sub(f"{number:08x}", text))
    for item in objects:
        # The recorded volumes are on the only node, and the members are going to be spread.
        if item["kind"] == "PersistentVolume":
            spec = item["spec"]
            del spec["nodeAffinity"], spec["hostPath"]
            spec["csi"] = {"driver": "disks.example.com", "volumeHandle": item["metadata"]["name"]}
    return objects


def node(number: int) -> Object:
    name = f"node-{number}"
    zone = {"topology.kubernetes.io/zone": f"zone-{number % 3}", "topology.kubernetes.io/region": "region"}
    status = {
        "conditions": [{"type": "Ready", "status": "True"}],
        "allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110"},
    }
    metadata = {"name": name, "labels": zone | {"kubernetes.io/hostname": name}}
    return {"apiVersion": "v1", "kind": "Node", "metadata": metadata, "status": status}


def cluster(databases: int, scale: int, seed: int) -> Iterator[Object]:
    """Yields a namespace for each database, with about 30 pods. That of `team-0` is CloudNativePG's.

    The same draws are repeated `scale` times. The operators' objects differ so much in size that new draws would not
    give a multiple of the smaller cluster.
    """
    placement = random.Random(seed)
    nodes = databases // 2 * scale
    yield from map(node, range(nodes))
    yield from synthetic.denials("2026-12", databases // 4 * scale)

    for number in range(databases * scale):
        namespace, position = f"team-{number}", number % databases
        draws = random.Random(f"{seed}-{position}")
        system = draws.choice(list(SYSTEMS)) if position else "cloudnative-pg"
        objects = database(system, number)
        objects += synthetic.history(DATABASE, namespace, SYSTEMS[system][0])
        for index in range(draws.randint(1, 9)):
            objects += synthetic.workload(f"app-{index}", namespace, draws.randint(3, 7), {"app": f"app-{index}"})
        if position == 1:
            objects.append(synthetic.live_delay("app-0-0", namespace, NOW))

        for item in objects:
            if item["kind"] == "Pod":
                item["spec"]["nodeName"] = f"node-{placement.randrange(nodes)}"
        yield from objects
