"""Clusters of the smallest objects that firebreak accepts, so that 100,000 pods fit into a simulated API server."""

import copy
from collections.abc import Iterator
from datetime import datetime, timedelta

import yaml

from harness.node import Object
from harness.system import REPOSITORY

NOW = "--now=2026-11-21T10:00:00Z"
LAST_NIGHT = "2026-11-21T02:00:00Z"
CNPG = "postgresql.cnpg.io/v1"
CHAOS = {
    "apiVersion": "chaos-mesh.org/v1alpha1",
    "kind": "PodChaos",
    "metadata": {"name": "kill", "namespace": "team-0"},
    "spec": {"action": "pod-kill", "mode": "one", "selector": {"pods": {"team-0": ["db-0-1"]}}},
}
RUNS_EACH = 10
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


def history(name: str, namespace: str, kind: str) -> Iterator[Object]:
    """Yields an experiment on a database, and its runs."""
    experiment = copy.deepcopy(EXAMPLES["example-failoverSanctionedExperiment"])
    experiment["metadata"] |= {"name": name, "namespace": namespace}
    experiment["spec"]["database"] = {"kind": kind, "name": name}
    sql = {"engine": "PostgreSQL", "host": name, "database": "app", "credentialsSecret": name}
    experiment["spec"]["safety"]["probes"][0]["sql"] |= sql
    yield experiment
    for index in range(RUNS_EACH):
        run = EXAMPLES["example-failover-47ExperimentRun"]
        metadata = run["metadata"] | {"name": f"{name}-{index}", "namespace": namespace}
        yield run | {"metadata": metadata, "spec": {"experiment": name, "frozen": experiment["spec"]}}


def live_delay(pod: str, namespace: str, since: str) -> Object:
    metadata = {"name": f"slow-{pod}", "namespace": namespace, "creationTimestamp": since}
    selector = {"pods": {namespace: [pod]}}
    spec = {"action": "delay", "mode": "one", "selector": selector, "delay": {"latency": "50ms"}, "duration": "10m"}
    return {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "NetworkChaos", "metadata": metadata, "spec": spec}


def denials(month: str, per_day: int) -> Iterator[Object]:
    """Yields the pages of 30 days."""
    for day in range(1, 31):
        at = f"{month}-{day:02}T09:00:00Z"
        denial = {"first": at, "last": at, "count": 1, "kind": "PodChaos", "reasons": ["QuorumLost"]}
        entries = [
            denial | {"name": f"kill-{index}", "user": f"user-{index}", "policies": ["default"]}
            for index in range(per_day)
        ]
        page = {"metadata": {"name": f"denials-{at[:10]}"}, "spec": {"denials": entries}}
        yield {"apiVersion": "firebreak.dev/v1alpha1", "kind": "HistoryPage", **page}


def world_with_history(databases: int) -> Iterator[Object]:
    """Yields databases of which some lack a member or are under chaos, among 8,500 other pods."""
    for index in range(databases):
        name, namespace = f"db-{index}", f"team-{index % 100}"
        objects = [*workload(name, namespace, 3, {"application": "patroni", "cluster-name": name})]
        yield from objects[:-1] if index % 100 == 7 else objects
        if index % 50 == 1:
            yield live_delay(f"{name}-1", namespace, "2026-11-30T09:58:00Z")
        yield from history(name, namespace, "StatefulSet")
    for index in range(850):
        yield from workload(f"app-{index}", f"team-{index % 100}", 10, {"app": f"app-{index}"})
    yield from denials("2026-11", 250)
