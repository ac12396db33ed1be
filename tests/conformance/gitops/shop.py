"""A namespace with a real CloudNativePG cluster, and the manifests that a repository holds for it."""

import json
from pathlib import Path

import yaml

from conformance.cluster import Cluster
from harness.node import Node, Object
from harness.system import until

POSTGRES_USER = 26


class Shop:
    def __init__(
        self, cluster: Cluster, node: Node, namespace: str, volumes: int, reclaim_policy: str = "Retain"
    ) -> None:
        self.cluster = cluster
        self.namespace = namespace
        cluster.kubectl("create", "namespace", namespace)
        paths = [f"/shared/{namespace}-{index}" for index in range(volumes)]
        node.run("install", "--directory", f"--owner={POSTGRES_USER}", f"--group={POSTGRES_USER}", *paths)
        common = {"storageClassName": namespace, "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}}
        common["persistentVolumeReclaimPolicy"] = reclaim_policy
        head = {"apiVersion": "v1", "kind": "PersistentVolume"}
        each = (head | {"metadata": {"name": Path(p).name}, "spec": common | {"hostPath": {"path": p}}} for p in paths)
        cluster.kubectl("create", "--filename=-", stdin=yaml.safe_dump_all(each))

    def kubectl(self, *arguments: str, stdin: str = "") -> str:
        return self.cluster.kubectl(f"--namespace={self.namespace}", *arguments, stdin=stdin)

    def get(self, *arguments: str) -> Object:
        return self.cluster.get(*arguments, f"--namespace={self.namespace}")

    def manifest(self, api_version: str, kind: str, name: str, **fields: object) -> Object:
        metadata = {"name": name, "namespace": self.namespace}
        return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}

    def database(self, instances: int, name: str = "orders") -> Object:
        spec = {"instances": instances, "storage": {"size": "1Gi", "storageClass": self.namespace}}
        return self.manifest("postgresql.cnpg.io/v1", "Cluster", name, spec=spec)

    def fault(self, action: str, role: str, **more: str) -> Object:
        labels = {"cnpg.io/cluster": "orders", "cnpg.io/instanceRole": role}
        return {"action": action, "mode": "one", "selector": {"labelSelectors": labels}, **more}

    def chaos(self, kind: str, name: str, spec: Object) -> Object:
        return self.manifest("chaos-mesh.org/v1alpha1", kind, name, spec=spec)

    def apply(self, manifest: Object) -> None:
        apply = ["apply", "--server-side", "--filename=-"]
        until("the manifest to be admitted", lambda: self.kubectl(*apply, stdin=json.dumps(manifest)))

    def wait_healthy(self, name: str = "orders") -> None:
        def is_healthy() -> bool:
            found = self.get("clusters.postgresql.cnpg.io", name)
            status = found.get("status", {})
            return "healthy" in status.get("phase", "") and status.get("readyInstances") == found["spec"]["instances"]

        until("the database to be healthy", is_healthy, timeout=600, interval=2)

    def pods(self, role: str) -> dict[str, str]:
        """Returns the UID of each instance with a role."""
        found = self.get("pods", f"--selector=cnpg.io/instanceRole={role}").get("items", [])
        return {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in found}
