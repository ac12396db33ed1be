"""Measures the CPU time of whole commands, reading included, for 500 databases and for ten times that cluster.

`check` stands for a rebuild of the webhook's cache: it builds the same inventory, and judges one object.
Arguments replace the two numbers of databases.
"""

import json
import resource
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from datetime import datetime, timedelta
from pathlib import Path

from benchmarks.console import workload
from harness.node import Object
from harness.programs import current

REPEATS = 2
NOW = "--now=2026-11-21T10:00:00Z"
LAST_NIGHT = "2026-11-21T02:00:00Z"
CNPG = "postgresql.cnpg.io/v1"
# The arguments of each command, and a text that shows that it did its work.
COMMANDS = {
    "risks": (["risks", NOW], "databases: {size}"),
    "risks --drain-order": (["risks", "--drain-order"], "Wave 1"),
    "databases": (["databases"], "db-{last} "),
    "backups": (["backups", NOW], "db-{last} "),
    "check": (["check", "chaos.json", NOW], "db-0"),
}
CHAOS = {
    "apiVersion": "chaos-mesh.org/v1alpha1",
    "kind": "PodChaos",
    "metadata": {"name": "kill", "namespace": "team-0"},
    "spec": {"action": "pod-kill", "mode": "one", "selector": {"pods": {"team-0": ["db-0-1"]}}},
}


def patroni(name: str, namespace: str) -> Iterator[Object]:
    """Yields a database that a CronJob and Velero back up."""
    yield from workload(name, namespace, 3, {"application": "patroni", "cluster-name": name})
    metadata = {"name": name, "namespace": namespace, "annotations": {"firebreak.dev/backs-up": f"{namespace}/{name}"}}
    status = {"lastSuccessfulTime": LAST_NIGHT}
    yield {
        "apiVersion": "batch/v1",
        "kind": "CronJob",
        "metadata": metadata,
        "spec": {"schedule": "0 2 * * *"},
        "status": status,
    }
    yield {
        "apiVersion": "velero.io/v1",
        "kind": "Backup",
        "metadata": {"name": name, "namespace": "velero"},
        "spec": {"includedNamespaces": [namespace], "defaultVolumesToFsBackup": True},
        "status": {"phase": "Completed", "startTimestamp": LAST_NIGHT, "completionTimestamp": LAST_NIGHT},
    }


def cloudnative_pg(name: str, namespace: str, backups: int) -> Iterator[Object]:
    metadata = {"name": name, "namespace": namespace}
    spec = {"instances": 3, "backup": {"barmanObjectStore": {"destinationPath": f"s3://backups/{name}"}}}
    yield {"apiVersion": CNPG, "kind": "Cluster", "metadata": metadata, "spec": spec}
    own = {"cluster": {"name": name}}
    yield {
        "apiVersion": CNPG,
        "kind": "ScheduledBackup",
        "metadata": metadata,
        "spec": own | {"schedule": "0 0 2 * * *"},
    }
    for hours in range(backups):
        stopped = datetime.fromisoformat(LAST_NIGHT) - timedelta(hours=hours)
        status = {"phase": "completed", "stoppedAt": stopped.isoformat()}
        numbered = metadata | {"name": f"{name}-{hours}"}
        yield {"apiVersion": CNPG, "kind": "Backup", "metadata": numbered, "spec": own, "status": status}
    _, *pods = workload(
        name, namespace, 3, {"cluster-name": name, "cnpg.io/cluster": name, "cnpg.io/podRole": "instance"}
    )
    for pod in pods:
        labels = pod["metadata"]["labels"]
        labels["cnpg.io/instanceRole"] = labels.pop("role")
        del pod["metadata"]["ownerReferences"]
        yield pod


def world(databases: int, only_cloudnative_pg: bool, backups: int) -> Iterator[Object]:
    nodes = max(3, databases * 2 // 5)
    pods = 0
    for index in range(nodes):
        labels = {"topology.kubernetes.io/zone": f"zone-{index % 3}", "topology.kubernetes.io/region": "region"}
        yield {"apiVersion": "v1", "kind": "Node", "metadata": {"name": f"node-{index}", "labels": labels}}
    for index in range(databases):
        name = f"db-{index}"
        namespace = f"team-{index // 5}"
        is_operated = only_cloudnative_pg or index % 2
        database = cloudnative_pg(name, namespace, backups) if is_operated else patroni(name, namespace)
        for item in [*database, *workload(f"app-{index}", namespace, 17, {"app": name})]:
            if item["kind"] == "Pod":
                item["spec"]["nodeName"] = f"node-{(pods + index) % nodes}"
                pods += 1
            yield item
        metadata = {"name": name, "namespace": namespace}
        budget = {"maxUnavailable": 1, "selector": {"matchLabels": {"cluster-name": name}}}
        yield {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata, "spec": budget}


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def least_cpu(directory: str, arguments: list[str], expected: str) -> float:
    times = []
    for _ in range(REPEATS):
        command = [str(current()), *arguments, "--world=world.json"]
        before = cpu_seconds()
        result = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)
        times.append(cpu_seconds() - before)
        assert expected in result.stdout, result.stdout[-2000:] + result.stderr
    return min(times)


def measure(size: int, only_cloudnative_pg: bool, backups: int) -> dict[str, float]:
    with tempfile.TemporaryDirectory() as directory:
        items = [*world(size, only_cloudnative_pg, backups)]
        Path(directory, "world.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        Path(directory, "chaos.json").write_text(json.dumps(CHAOS))
        return {
            name: least_cpu(directory, arguments, expected.format(size=size, last=size - 1))
            for name, (arguments, expected) in COMMANDS.items()
        }


if __name__ == "__main__":
    small, large = [int(argument) for argument in sys.argv[1:]] or [500, 5000]
    print("| Databases | Command | Few | Many | Ratio |\n| --- | --- | --- | --- | --- |")
    for kinds, sizes, only_cloudnative_pg, backups in [
        ("Patroni and CloudNativePG", (small, large), False, 1),
        ("CloudNativePG", (small, large), True, 1),
        ("CloudNativePG with 1,000 Backups each", (5, 50), True, 1000),
    ]:
        label = f"{sizes[0]} and {sizes[1]} of {kinds}"
        first, second = (measure(size, only_cloudnative_pg, backups) for size in sizes)
        for name in COMMANDS:
            times = f"{first[name]:.2f} s | {second[name]:.2f} s"
            print(f"| {label} | {name} | {times} | {second[name] / first[name]:.1f}x |", flush=True)
