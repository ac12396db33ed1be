"""Upgrades three workers under five real databases, with plain `kubectl drain` and nobody helping.

Each member has a local volume, so it is back only once its own worker is. The witnesses are the clients' logs, the rows
in each database, and a watch on the pods.
"""

import json
import shutil
import subprocess
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, replace
from threading import Thread

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, Cluster
from conformance.conftest import path_from
from conformance.test_advice import volume
from harness import images, workers
from harness.node import Node
from harness.results import Results
from harness.system import attempt, until
from long.kills.database import Database
from long.kills.layout import HERE, LAYOUTS, Layout, manifest

pytestmark = [pytest.mark.tools(CLOUDNATIVE_PG), pytest.mark.unit("node-upgrade")]

DRAIN_SECONDS = 300
# The members that each database needs for a write. CloudNativePG replicates asynchronously by default, and restarts its
# primary by itself when that one's node is cordoned.
QUORUM = {"cloudnative-pg": 1, "etcd": 2, "galera": 2, "mongodb": 2, "patroni": 2}
MEMBERS = "e2e=member"


def layouts(nodes: list[str]) -> list[Layout]:
    three = {"db": {"replicas": 3}}
    replica_set = LAYOUTS["mongodb-5"]
    assert replica_set.resource
    resource = replica_set.resource | {"spec": {"type": "ReplicaSet", "members": 3}}
    labels = {"app.kubernetes.io/name": "mariadb-galera", "app.kubernetes.io/instance": "db"}

    plain = [
        replace(LAYOUTS["etcd-3"], name="etcd"),
        replace(LAYOUTS["patroni-3-synchronous"], name="patroni"),
        replace(replica_set, name="mongodb", workloads=three, resource=resource),
        Layout("galera", "galera", [3306, 4567], labels, three, image="mariadb:e2e"),
    ]
    return [replace(layout, workers=nodes) for layout in plain]


def create_cloudnative_pg(node: Node, nodes: list[str]) -> Database:
    """Creates a Cluster with the operator's defaults, and a client that writes through its Service."""
    name = "cloudnative-pg"
    environment = {"DOMAIN": f"{name}.svc.cluster.local", "MEMBERS": "db-rw"}
    layout = Layout(name, "postgres", [], {}, {}, environment=environment)
    spec = {
        "instances": 3,
        "inheritedMetadata": {"labels": {"e2e": "member"}},
        "storage": {"size": "1Gi", "storageClass": name},
        "affinity": {"tolerations": [{"key": workers.WORKER, "operator": "Exists"}]},
        "postgresql": {"pg_hba": ["host all all all trust"]},
    }
    objects = [volume(node, name, f"{name}-{worker}", worker) for worker in nodes]
    objects += [manifest("postgresql.cnpg.io/v1", "Cluster", "db", spec), layout.client()]

    scope = f"--namespace={name}"
    node.kubectl("create", "namespace", name)
    node.kubectl("create", "configmap", "pods", scope, f"--from-file={HERE}/pods")
    node.kubectl("create", scope, f"--filename={HERE}/common.yaml")
    until("the Cluster", lambda: node.kubectl("apply", scope, "--filename=-", stdin=yaml.safe_dump_all(objects)))
    node.kubectl("wait", scope, "--for=jsonpath={.status.readyInstances}=3", "cluster/db", "--timeout=8m")
    return Database(node, layout)


@dataclass(frozen=True)
class Outcome:
    # The seconds that each drain took, or `None` if it did not end.
    drains: list[float | None]
    # By database: the fewest Ready members, the acknowledged rows that are missing, and the longest gap between writes.
    fewest: dict[str, int]
    lost: dict[str, int]
    gaps: dict[str, float]

    def without_quorum(self) -> list[str]:
        return [name for name, fewest in self.fewest.items() if fewest < QUORUM[name]]

    def __str__(self) -> str:
        drains = ", ".join("no end" if seconds is None else f"{seconds:.0f} s" for seconds in self.drains)
        databases = (
            f"{name}: at least {fewest} Ready, {self.lost[name]} rows lost, longest gap {self.gaps[name]:.0f} s"
            for name, fewest in self.fewest.items()
        )
        return f"drains: {drains}; {'; '.join(databases)}"


class Estate:
    def __init__(self, cluster: Cluster, node: Node, nodes: list[str], databases: list[Database]) -> None:
        self.cluster = cluster
        self.node = node
        self.nodes = nodes
        self.databases = {database.layout.name: database for database in databases}

    def upgrade_node(self, name: str) -> float | None:
        started = time.monotonic()
        drain = ["drain", name, "--ignore-daemonsets", "--delete-emptydir-data", f"--timeout={DRAIN_SECONDS}s"]
        result = attempt(*self.cluster.enter, "kubectl", *drain, timeout=DRAIN_SECONDS + 30)
        seconds = time.monotonic() - started
        print(f"drain of {name}: {seconds:.0f} s\n{result.stdout[-1500:]}")

        if result.returncode == 0:
            workers.restart(self.node, name)
        self.cluster.kubectl("uncordon", name)
        return seconds if result.returncode == 0 else None

    def upgrade(self, at_once: int) -> Outcome:
        self.wait_until_whole()
        started = time.time()
        with self.watched() as fewest, ThreadPoolExecutor(at_once) as pool:
            drains = list(pool.map(self.upgrade_node, self.nodes))
            self.wait_until_whole()

        lost, gaps = {}, {}
        for name, database in self.databases.items():
            acknowledged = database.acknowledged_rows()
            lost[name] = len(acknowledged - database.stored_rows())
            gaps[name] = database.longest_gap(started)
        return Outcome(drains, fewest, lost, gaps)

    def wait_until_whole(self) -> None:
        def is_whole() -> bool:
            pods = self.cluster.get("pods", "--all-namespaces", f"--selector={MEMBERS}")["items"]
            return sum(map(is_ready, pods)) == len(self.databases) * len(self.nodes)

        until("every member to be Ready", is_whole, timeout=300, interval=3)

    @contextmanager
    def watched(self) -> Iterator[dict[str, int]]:
        """Yields the fewest Ready members that each database has had, which is complete when the context ends."""
        fewest = dict.fromkeys(self.databases, len(self.nodes))
        path = f"/api/v1/pods?watch=1&labelSelector={MEMBERS}"

        def follow(watch: subprocess.Popen[str]) -> None:
            away: dict[str, set[str]] = {name: set() for name in self.databases}
            for event in map(json.loads, watch.stdout or []):
                metadata = event["object"]["metadata"]
                of_database = away[metadata["namespace"]]
                if event["type"] != "DELETED" and is_ready(event["object"]):
                    of_database.discard(metadata["name"])
                elif "cnpg.io/jobRole" not in metadata["labels"]:
                    of_database.add(metadata["name"])
                fewest[metadata["namespace"]] = min(fewest[metadata["namespace"]], len(self.nodes) - len(of_database))

        command = [*map(str, self.cluster.enter), "kubectl", "get", f"--raw={path}"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as watch:
            follower = Thread(target=follow, args=[watch])
            follower.start()
            try:
                yield fewest
                assert follower.is_alive(), "the watch has ended early"
            finally:
                watch.terminate()
                follower.join()


def is_ready(pod: dict[str, dict[str, list[dict[str, str]]]]) -> bool:
    conditions = pod["status"].get("conditions", [])
    has_condition = any((condition["type"], condition["status"]) == ("Ready", "True") for condition in conditions)
    return has_condition and "deletionTimestamp" not in pod["metadata"]


@pytest.fixture(scope="module")
def estate(request: pytest.FixtureRequest, cluster: Cluster) -> Iterator[Estate]:
    tools = path_from("CONFORMANCE_TOOLS")
    if not (tools and cluster.installation and CLOUDNATIVE_PG in cluster.versions() and shutil.which("micromamba")):
        pytest.skip(f"needs the real node, with {CLOUDNATIVE_PG}, and micromamba for MongoDB")

    node: Node = request.getfixturevalue("node")
    node.load(images.database("kills"))
    archives = [images.database("kills"), images.database("mariadb"), *sorted((tools / CLOUDNATIVE_PG).glob("*.tar"))]

    with cluster.fully_guarded(), workers.joined(node, ["a", "b", "c"], archives, apart=True) as nodes:
        plain = [Database(node, layout) for layout in layouts(nodes)]
        with ThreadPoolExecutor() as pool:
            operated = pool.submit(create_cloudnative_pg, node, nodes)
            list(pool.map(Database.create, plain))
        yield Estate(cluster, node, nodes, [operated.result(), *plain])

        # The workers have the only copies, so their deletion would be denied.
        cluster.firebreak("exempt", "--webhooks", "lift")
        names = [operated.result().layout.name, *(database.layout.name for database in plain)]
        cluster.kubectl("delete", "namespaces", *names, "--wait=false")
        cluster.kubectl("delete", "pods", "--all-namespaces", f"--selector={MEMBERS}", "--grace-period=1")
    cluster.firebreak("exempt", "--webhooks", "restore")


def assert_nothing_is_lost(outcome: Outcome) -> None:
    assert not outcome.without_quorum(), outcome
    assert not any(outcome.lost.values()), outcome


def test_upgrade_of_one_node_after_another_finishes_and_loses_nothing(estate: Estate, results: Results) -> None:
    outcome = estate.upgrade(at_once=1)
    print(outcome)
    results.add("Node upgrade, in turn", "every guard on", str(outcome))

    assert None not in outcome.drains, outcome
    assert_nothing_is_lost(outcome)


def test_drains_of_all_nodes_at_once_lose_nothing(estate: Estate, results: Results) -> None:
    outcome = estate.upgrade(at_once=len(estate.nodes))
    print(outcome)
    results.add("Node upgrade, all at once", "every guard on", str(outcome))

    assert_nothing_is_lost(outcome)


def test_same_upgrade_without_firebreak_takes_a_quorum(estate: Estate, results: Results) -> None:
    assert estate.cluster.firebreak("exempt", "--webhooks", "lift").returncode == 0
    outcome = estate.upgrade(at_once=1)
    print(outcome)
    results.add("Node upgrade, in turn", "no guard", str(outcome))

    assert outcome.without_quorum(), outcome
