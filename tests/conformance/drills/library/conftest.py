"""Three workers in three regions, every guard on, and the databases, which start when a test needs them."""

import secrets
from collections.abc import Iterator
from typing import TypeVar

import pytest
import yaml

from conformance.cluster import CHAOS_MESH, CLOUDNATIVE_PG, PERCONA, XTRADB, Cluster
from conformance.conftest import path_from
from conformance.drills.library.databases import (
    REGION,
    CloudNativePG,
    Expendable,
    Galera,
    MySQL,
    Plain,
    WithReplicaCluster,
    on_workers,
)
from conformance.drills.library.stack import SIZED, Stack
from harness import images, workers
from harness.node import Node

S = TypeVar("S", bound=Stack)
ZONES = ["a", "b", "c"]
SIZED_VOLUMES = 36


class Stacks:
    def __init__(self, cluster: Cluster) -> None:
        self.all = [kind(cluster) for kind in (CloudNativePG, WithReplicaCluster, Expendable, MySQL, Galera, Plain)]
        self.deployed: list[Stack] = []
        self.active: Stack | None = None
        for stack in self.all:
            stack.prepare()

    def get(self, kind: type[S]) -> S:
        stack = next(stack for stack in self.all if type(stack) is kind)
        assert isinstance(stack, kind)
        if kind is Galera and {PERCONA, XTRADB} & stack.cluster.versions().keys():
            pytest.skip(f"Galera's CRDs would replace those of {PERCONA}; select other tools with TOOL")
        if stack not in self.deployed:
            self.deployed.append(stack)
            stack.deploy()
        # On two cores, the clients of the other databases would starve the probes.
        if stack is not self.active:
            if self.active:
                self.active.stop_client()
            self.active = stack
            stack.start_client()
        return stack


def add_sized_volumes(node: Node) -> None:
    """Adds volumes that no earlier test has used."""
    batch = secrets.token_hex(2)
    spec = {"storageClassName": SIZED, "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}}
    volumes = []
    for index in range(SIZED_VOLUMES):
        path = f"/shared/{SIZED}-{batch}-{index}"
        node.run("mount", "--mkdir", "--types=tmpfs", "--options=size=1G,mode=777", "tmpfs", path)
        head = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": f"{SIZED}-{batch}-{index}"}}
        volumes.append(head | {"spec": spec | {"hostPath": {"path": path}}})
    node.kubectl("create", "--filename=-", stdin=yaml.safe_dump_all(volumes))


def add_chaos_daemons(node: Node) -> None:
    """Copies the DaemonSet for the workers, each of which has the socket of its containerd in its own directory."""
    daemons = node.get("daemonset/chaos-daemon", f"--namespace={CHAOS_MESH}")
    daemons["metadata"] = {"name": "chaos-daemon-workers", "namespace": CHAOS_MESH}
    pod = daemons["spec"]["template"]["spec"]
    pod |= on_workers({})
    [container] = pod["containers"]
    container["env"].append({"name": "NODE", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}})
    next(volume for volume in pod["volumes"] if volume["name"] == "socket-path")["hostPath"]["path"] = "/run"
    next(mount for mount in container["volumeMounts"] if mount["name"] == "socket-path")["subPathExpr"] = "$(NODE)"
    node.kubectl("create", "--filename=-", stdin=yaml.safe_dump(daemons))


@pytest.fixture(scope="package")
def stacks(with_storage: Cluster, node: Node) -> Iterator[Stacks]:
    if missing := {CHAOS_MESH, CLOUDNATIVE_PG} - set(with_storage.versions()):
        pytest.skip(f"not installed: {', '.join(sorted(missing))}")
    tools = path_from("CONFORMANCE_TOOLS")
    assert tools
    kubectl = images.kubectl(node.state / "kubectl-image")
    for archive in (kubectl, images.mysql(), images.official_postgres(), images.database("redis")):
        node.load(archive)
    add_sized_volumes(node)
    of_tools = [archive for tool in (CLOUDNATIVE_PG, CHAOS_MESH) for archive in (tools / tool).glob("*.tar")]
    with workers.joined(node, ZONES, [kubectl, images.database("mariadb"), *of_tools]) as names:
        for worker, zone in zip(names, ZONES, strict=True):
            node.kubectl("label", "node", worker, f"{REGION}={zone}")
        add_chaos_daemons(node)
        stacks = Stacks(with_storage)
        try:
            # The draft policies protect databases only if there is one.
            stacks.get(CloudNativePG)
            with_storage.label_for_runs(CLOUDNATIVE_PG)
            with with_storage.fully_guarded("runs.nodes=true", "runs.probeExec=true"):
                yield stacks
        finally:
            for stack in stacks.all:
                stack.delete()
            node.kubectl("delete", "daemonsets", "chaos-daemon-workers", f"--namespace={CHAOS_MESH}")
