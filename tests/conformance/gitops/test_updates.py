"""Ordinary updates of five real databases through the real Flux, with every guard on."""

import json
from contextlib import ExitStack

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, FLUX, Cluster
from conformance.conftest import path_from
from conformance.gitops.controllers import Flux
from conformance.gitops.shop import Shop
from harness import images
from harness.galera import Galera
from harness.node import Node, Object
from harness.system import REPOSITORY, until
from long.kills.database import Database
from long.kills.layout import Layout
from long.test_updates import ETCD, MYSQL, ZOOKEEPER

pytestmark = pytest.mark.tools(FLUX, CLOUDNATIVE_PG)

TOLERATIONS = [{"key": "dedicated", "operator": "Exists"}]
LINUX = {"kubernetes.io/os": "linux"}
# Each commit changes a part of each StatefulSet, and the spec of the Cluster.
COMMITS: list[tuple[str, Object, Object]] = [
    ("spec", {"minReadySeconds": 1}, {"logLevel": "warning"}),
    ("spec", {"revisionHistoryLimit": 3}, {"postgresql": {"parameters": {"work_mem": "8MB"}}}),
    ("metadata", {"annotations": {"team": "payments"}}, {"description": "orders"}),
    ("spec", {"minReadySeconds": 0}, {"primaryUpdateMethod": "switchover"}),
    ("spec", {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Retain"}}, {"failoverDelay": 5}),
    ("metadata", {"annotations": {"team": "orders"}}, {"inheritedMetadata": {"labels": {"team": "orders"}}}),
    ("spec", {"revisionHistoryLimit": 5}, {"postgresql": {"pg_hba": ["host all all 10.0.0.0/8 scram-sha-256"]}}),
    ("pod", {"tolerations": TOLERATIONS}, {"enableSuperuserAccess": True}),
    ("pod", {"nodeSelector": LINUX}, {"instances": 3}),
    ("server", {"resources": {"requests": {"cpu": "60m"}}}, {"resources": {"requests": {"cpu": "20m"}}}),
]


def stateful_set(layout: Layout) -> Object:
    [found] = (each for each in layout.objects([]) if each["kind"] == "StatefulSet")
    found["metadata"] |= {"namespace": layout.name}
    del found["metadata"]["ownerReferences"]
    return found


def change(workload: Object, part: str, fields: Object) -> None:
    pod = workload["spec"]["template"]["spec"]
    (workload | {"pod": pod, "server": pod["containers"][0]})[part].update(fields)


def test_fifty_ordinary_updates_sync_without_a_word(cluster: Cluster, node: Node) -> None:
    tools = path_from("CONFORMANCE_TOOLS")
    if not (tools and cluster.get("namespace", FLUX) and CLOUDNATIVE_PG in cluster.versions()):
        pytest.skip(f"needs {FLUX} and {CLOUDNATIVE_PG}")
    node.load(images.database("kills"))
    shop = Shop(cluster, node, "synced", volumes=4)
    resource = shop.database(2)
    resource["spec"]["smartShutdownTimeout"] = 5
    databases = [Database(node, layout) for layout in (ETCD, MYSQL, ZOOKEEPER)]
    workloads = [stateful_set(database.layout) for database in databases]
    manifests = yaml.safe_load_all((REPOSITORY / "tests/e2e/manifests/galera.yaml").read_text())
    workloads.append(next(manifests))

    def write_all() -> None:
        for index, manifest in enumerate([resource, *workloads]):
            flux.write(f"apps/{index}.yaml", manifest)

    def warnings() -> list[str]:
        lines = (node.state / "logs/kustomize-controller.log").read_text().splitlines()
        entries = (json.loads(line) for line in lines if line.startswith("{"))
        return [entry["msg"] for entry in entries if "the update " in entry["msg"]]

    with ExitStack() as stack:
        stack.callback(cluster.kubectl, "delete", "namespace", shop.namespace, "--wait=false")
        shop.apply(resource)
        for database in databases:
            stack.callback(database.delete)
            database.create()
        stack.callback(cluster.kubectl, "delete", "--namespace=shop", "--ignore-not-found", "statefulset/galera")
        galera = Galera(node)
        galera.wait_healthy()
        galera.query("CREATE TABLE marks (id int PRIMARY KEY); INSERT INTO marks VALUES (1)")
        shop.wait_healthy()
        stack.enter_context(cluster.fully_guarded())
        flux = Flux(cluster, node, tools, stack)
        flux.start()
        write_all()
        flux.sync()
        for part, fields, of_cluster in COMMITS:
            for workload in workloads:
                change(workload, part, fields)
            resource["spec"] |= of_cluster
            write_all()
            flux.sync()
        shop.wait_healthy()
        assert all(database.takes_writes(timeout=90) for database in databases)
        cluster.kubectl("rollout", "status", "--namespace=shop", "statefulset/galera", "--timeout=5m")
        assert galera.query("INSERT INTO marks VALUES (2); SELECT id FROM marks") == ["1", "2"]
        namespaces = [shop.namespace, *(workload["metadata"]["namespace"] for workload in workloads)]
        writes = (write for name in namespaces for write in cluster.audit.writes(name))
        assert not [str(write) for write in writes if write.is_denied]
        assert not warnings()

        # Controls: Flux does show a warning and a denial.
        workloads[1]["spec"]["replicas"] = 0
        write_all()
        flux.commit()
        until("Flux to log the warning", warnings)
        workloads[0]["spec"]["replicas"] = 1
        write_all()
        flux.fails_with("QuorumLost")
