"""Times `risks` for 500 databases, 10,000 pods and 200 nodes, and for ten times that.

Reading takes far longer than the findings, and its noise would hide them. They are therefore timed on the console's
Risks page, which reads once and computes them for every request. The time of the drain order is the difference from a
run that reads the same file and stops at an unknown namespace.
Arguments replace the two numbers of databases.
"""

import json
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from urllib.request import urlopen

from bench_console import workload
from harness.console import served
from harness.node import Object
from harness.programs import current

REPEATS = 9


def world(databases: int) -> Iterator[Object]:
    nodes, pods, runs = databases * 2 // 5, 0, []
    for index in range(nodes):
        labels = {"topology.kubernetes.io/zone": f"zone-{index % 3}", "topology.kubernetes.io/region": "region"}
        yield {"apiVersion": "v1", "kind": "Node", "metadata": {"name": f"node-{index}", "labels": labels}}
    for index in range(databases):
        name, namespace = f"db-{index}", f"team-{index // 5}"
        labels = {"application": "patroni", "cluster-name": name}
        metadata = {"name": name, "namespace": namespace}
        for item in [*workload(name, namespace, 3, labels), *workload(f"app-{index}", namespace, 17, {"app": name})]:
            if item["kind"] == "Pod":
                item["spec"]["nodeName"] = f"node-{(pods + index) % nodes}"
                pods += 1
            yield item
        budget = {"maxUnavailable": 1, "selector": {"matchLabels": labels}}
        yield {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata, "spec": budget}
        result = {"time": "2026-11-21T09:00:00Z", "fault": "PodKill", "outcome": "Passed", "conclusive": True}
        runs.append({**metadata, **result, "experiment": name, "target": {"kind": "StatefulSet", "name": name}})
    page = {"metadata": {"name": "runs"}, "spec": {"runs": runs}}
    yield {"apiVersion": "firebreak.dev/v1alpha1", "kind": "HistoryPage", **page}


def fastest(path: Path, flag: str, expected: str) -> float:
    times = []
    for _ in range(REPEATS):
        command = [str(current()), "risks", f"--world={path}", flag]
        start = time.perf_counter()
        result = subprocess.run(command, capture_output=True, check=False)
        times.append((time.perf_counter() - start) * 1000)
        assert expected.encode() in result.stdout + result.stderr, result.stderr
    return min(times)


def fastest_page(path: Path) -> float:
    times = []
    with served("ui", f"--world={path}") as link:
        for _ in range(REPEATS):
            start = time.perf_counter()
            with urlopen(link + "risks") as response:
                assert b"FaultNeverPassed" in response.read()
            times.append((time.perf_counter() - start) * 1000)
    return min(times)


if __name__ == "__main__":
    print("| Databases | Reading | Findings after reading | Drain order after reading |\n| --- | --- | --- | --- |")
    for size in [int(argument) for argument in sys.argv[1:]] or [500, 5000]:
        with tempfile.TemporaryDirectory() as directory:
            file = Path(directory, "world.json")
            file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [*world(size)]}))
            reading = fastest(file, "--namespace=absent", "not found")
            order = fastest(file, "--drain-order", "Wave 3") - reading
            print(f"| {size} | {reading:.0f} ms | {fastest_page(file):.0f} ms | {order:.0f} ms |")
