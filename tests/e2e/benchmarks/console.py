"""Measures the console's responses with 10,000 pods, 500 databases, 5,000 runs, 10 live faults and 7,500 denials."""

import copy
import json
import re
import statistics
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlencode
from urllib.request import Request, urlopen

import yaml

from harness.console import served
from harness.node import Object
from harness.system import REPOSITORY

DATABASES, WORKLOADS, RUNS_EACH, REQUESTS = 500, 850, 10, 21
EXAMPLES = {
    it["metadata"]["name"] + it["kind"]: it
    for it in yaml.safe_load_all((REPOSITORY / "src/cli/report/assets/demo/history.yaml").read_text())
}


def workload(name: str, namespace: str, size: int, labels: dict[str, str]) -> Iterator[Object]:
    containers = [{"name": "main", "image": "main"}]
    template = {"metadata": {"labels": labels}, "spec": {"containers": containers}}
    spec = {"replicas": size, "selector": {"matchLabels": labels}, "template": template}
    owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "uid": name, "controller": True}
    metadata = {"name": name, "namespace": namespace, "uid": name}
    yield {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": metadata, "spec": spec}
    for index in range(size):
        own = labels | {"role": "replica" if index else "primary"}
        yield {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": f"{name}-{index}", "namespace": namespace, "labels": own, "ownerReferences": [owner]},
            "spec": {"containers": containers, "nodeName": f"node-{index}"},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
        }


def history(name: str, namespace: str) -> Iterator[Object]:
    experiment = copy.deepcopy(EXAMPLES["example-failoverSanctionedExperiment"])
    experiment["metadata"] |= {"name": name, "namespace": namespace}
    experiment["spec"]["database"] = {"kind": "StatefulSet", "name": name}
    sql = {"engine": "PostgreSQL", "host": name, "database": "app", "credentialsSecret": name}
    experiment["spec"]["safety"]["probes"][0]["sql"] |= sql
    yield experiment
    for index in range(RUNS_EACH):
        run = EXAMPLES["example-failover-47ExperimentRun"]
        metadata = run["metadata"] | {"name": f"{name}-{index}", "namespace": namespace}
        yield run | {"metadata": metadata, "spec": {"experiment": name, "frozen": experiment["spec"]}}


def chaos(name: str, namespace: str) -> Object:
    metadata = {"name": f"slow-{name}", "namespace": namespace, "creationTimestamp": "2026-11-30T09:58:00Z"}
    selector = {"pods": {namespace: [f"{name}-1"]}}
    spec = {"action": "delay", "mode": "one", "selector": selector, "delay": {"latency": "50ms"}, "duration": "10m"}
    return {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "NetworkChaos", "metadata": metadata, "spec": spec}


def world(databases: int = DATABASES) -> Iterator[Object]:
    for index in range(databases):
        name, namespace = f"db-{index}", f"team-{index % 100}"
        objects = [*workload(name, namespace, 3, {"application": "patroni", "cluster-name": name})]
        yield from objects[:-1] if index % 100 == 7 else objects
        if index % 50 == 1:
            yield chaos(name, namespace)
        yield from history(name, namespace)
    for index in range(WORKLOADS):
        yield from workload(f"app-{index}", f"team-{index % 100}", 10, {"app": f"app-{index}"})
    for day in range(1, 31):
        at = f"2026-11-{day:02}T09:00:00Z"
        denial = {"first": at, "last": at, "count": 1, "kind": "PodChaos", "reasons": ["QuorumLost"]}
        denials = [denial | {"name": f"kill-{it}", "user": f"user-{it}", "policies": ["default"]} for it in range(250)]
        page = {"metadata": {"name": f"denials-{at[:10]}"}, "spec": {"denials": denials}}
        yield {"apiVersion": "firebreak.dev/v1alpha1", "kind": "HistoryPage", **page}


def measure(name: str, request: Request) -> None:
    times = []
    for _ in range(REQUESTS):
        start = time.perf_counter()
        with urlopen(request) as response:
            response.read()
        times.append((time.perf_counter() - start) * 1000)
    print(f"| {name} | {statistics.median(times):.0f} ms | {max(times):.0f} ms |")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "world.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [*world()]}))
        with served("ui", f"--world={directory}", "--now=2026-11-30T10:00:00Z") as link:
            # The first request parses the runs.
            with urlopen(link + "what-if") as first:
                [csrf] = re.findall(r'name="csrf" value="(.*?)"', first.read().decode())
            with urlopen(link + "now") as now:
                assert f"<span>Databases</span><strong>{DATABASES}</strong>" in now.read().decode()
            with urlopen(link + "experiments") as experiments:
                assert "StatefulSet team-0/db-0" in experiments.read().decode(), "the experiments are invalid"
            print("| Page | Median | Slowest |\n| --- | --- | --- |")
            pages = ["now", "databases", "runs", "run?name=team-0/db-0-0", "experiments", "denials", "policies"]
            for path in [*pages, "database?name=team-1/db-1", "what-if", "what-if-policy", "risks", "clusters"]:
                measure(path.split("?")[0], Request(link + path))
            selector = {"labelSelectors": {"cluster-name": "db-0"}}
            kill = {
                "apiVersion": "chaos-mesh.org/v1alpha1",
                "kind": "PodChaos",
                "metadata": {"name": "kill", "namespace": "team-0"},
                "spec": {"action": "pod-kill", "mode": "one", "selector": selector},
            }
            form = urlencode({"csrf": csrf, "object": json.dumps(kill)}).encode()
            measure("what-if verdict", Request(link + "what-if", form, {"Origin": link.rsplit("/", 2)[0]}))
