"""The entries of layouts.yaml, and their Kubernetes objects."""

from dataclasses import dataclass, field
from pathlib import Path

import yaml

from harness.node import Object
from harness.workers import WORKER

HERE = Path(__file__).parent
USER = 65534


def manifest(api_version: str, kind: str, name: str, spec: Object, **metadata: object) -> Object:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **metadata}, "spec": spec}


def on_worker(name: str) -> Object:
    """Returns the node affinity of a local volume."""
    term = {"key": "kubernetes.io/hostname", "operator": "In", "values": [name]}
    return {"required": {"nodeSelectorTerms": [{"matchExpressions": [term]}]}}


def crd(resource: Object) -> Object:
    """Returns a CRD without a schema for the kind of `resource`."""
    group, version = resource["apiVersion"].split("/")
    kind = resource["kind"]
    plural = kind.lower() + ("" if kind == "MongoDBCommunity" else "s")
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    versions = [{"name": version, "served": True, "storage": True, "schema": schema}]
    spec = {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": versions}
    return manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"{plural}.{group}", spec)


@dataclass(frozen=True)
class Layout:
    name: str
    # Selects the server in pods/member, and the client in pods/clients.py.
    system: str
    # A member is Ready while the first port is open.
    ports: list[int]
    labels: dict[str, str]
    # The `replicas` and additional `labels` of each StatefulSet.
    workloads: dict[str, Object]
    claims: list[str] = field(default_factory=lambda: ["data"])
    environment: dict[str, str] = field(default_factory=dict)
    # The operator's custom resource, which owns the StatefulSets. No operator runs.
    resource: Object | None = None
    # The server's package, unless the image has it.
    conda: str | None = None
    # A Vault member that is restarted and not unsealed.
    sealed: str | None = None
    # Whether writes may resume by themselves after one loss too many has stalled them.
    resumes: bool = False
    # The image of the members.
    image: str = "kills:e2e"
    # The workers that have its volumes, one member on each. Without any, all members run on the first node.
    workers: list[str] = field(default_factory=list)

    def members(self) -> list[str]:
        return [f"{name}-{index}" for name, workload in self.workloads.items() for index in range(workload["replicas"])]

    def volume_paths(self) -> list[str]:
        return [f"/shared/{self.name}/{index}" for index in range(len(self.members()) * len(self.claims))]

    def objects(self, owners: list[Object]) -> list[Object]:
        """Returns the volumes, the StatefulSets and the client."""
        storage: Object = {"storageClassName": self.name, "accessModes": ["ReadWriteOnce"]}
        objects = []
        for index, path in enumerate(self.volume_paths()):
            volume = storage | {"capacity": {"storage": "1Gi"}, "hostPath": {"path": path}}
            if self.workers:
                volume["nodeAffinity"] = on_worker(self.workers[index])
            objects.append(
                manifest("v1", "PersistentVolume", f"{self.name}-{index}", volume, labels={"e2e": self.name})
            )
        claim = storage | {"resources": {"requests": {"storage": "1Gi"}}}
        for name, workload in self.workloads.items():
            labels = self.labels | workload.get("labels", {}) | {"e2e": "member"}
            spec = {
                "replicas": workload["replicas"],
                "serviceName": "members",
                "podManagementPolicy": "Parallel",
                "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": self._member()},
                "volumeClaimTemplates": [{"metadata": {"name": template}, "spec": claim} for template in self.claims],
            }
            objects.append(manifest("apps/v1", "StatefulSet", name, spec, labels=labels, ownerReferences=owners))
        return [*objects, self.client()]

    def client(self) -> Object:
        pod = self._pod("client", "python3", "/pods/clients.py", "write")
        return manifest("v1", "Pod", "client", pod | {"restartPolicy": "Never"})

    def _member(self) -> Object:
        pod = self._pod(self.system, "bash", "/pods/member")
        [container] = pod["containers"]
        container["image"] = self.image
        if self.workers:
            pod |= {"tolerations": [{"key": WORKER, "operator": "Exists"}], "terminationGracePeriodSeconds": 30}
        container["ports"] = [{"containerPort": port} for port in self.ports]
        container["readinessProbe"] = {"tcpSocket": {"port": self.ports[0]}, "periodSeconds": 2}
        for index, claim in enumerate(self.claims):
            container["volumeMounts"].append({"name": claim, "mountPath": f"/data{index}"})
        return pod

    def _pod(self, name: str, *command: str) -> Object:
        environment = {
            "SYSTEM": self.system,
            "NAMESPACE": self.name,
            "DOMAIN": f"members.{self.name}.svc.cluster.local",
            "MEMBERS": " ".join(self.members()),
        } | self.environment
        volumes = {"pods": {"configMap": {"name": "pods"}}, "shared": {"hostPath": {"path": "/shared"}}}
        container = {
            "name": name,
            "image": "kills:e2e",
            "command": command,
            "env": [{"name": key, "value": value} for key, value in environment.items()],
            "resources": {"requests": {"cpu": "50m"}},
            "volumeMounts": [{"name": volume, "mountPath": f"/{volume}"} for volume in volumes],
        }
        return {
            "serviceAccountName": "member",
            "securityContext": {"runAsUser": USER, "runAsGroup": USER},
            "terminationGracePeriodSeconds": 1,
            "containers": [container],
            "volumes": [{"name": volume, **source} for volume, source in volumes.items()],
        }


LAYOUTS = {name: Layout(name, **fields) for name, fields in yaml.safe_load((HERE / "layouts.yaml").read_text()).items()}
