"""Volumes whose data is really deleted. kube-controller-manager does that only for a hostPath under /tmp."""

import yaml

from harness.node import Node

STORAGE_CLASS = "reclaimed"
CLAIM = {
    "storageClassName": STORAGE_CLASS,
    "accessModes": ["ReadWriteOnce"],
    "resources": {"requests": {"storage": "1Gi"}},
}
COUNT = 80


def path_of(volume: str) -> str:
    return f"/tmp/{volume}"


def create(node: Node) -> None:
    names = [f"{STORAGE_CLASS}-{index}" for index in range(COUNT)]
    node.run("install", "--directory", "--mode=777", *map(path_of, names))
    spec = {
        "storageClassName": STORAGE_CLASS,
        "accessModes": ["ReadWriteOnce"],
        "capacity": {"storage": "1Gi"},
        "persistentVolumeReclaimPolicy": "Delete",
    }
    head = {"apiVersion": "v1", "kind": "PersistentVolume"}
    volumes = [head | {"metadata": {"name": it}, "spec": spec | {"hostPath": {"path": path_of(it)}}} for it in names]
    storage_class = {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": STORAGE_CLASS},
        "provisioner": "kubernetes.io/no-provisioner",
    }
    node.kubectl("create", "--filename=-", stdin=yaml.safe_dump_all([storage_class, *volumes]))


def has_data(node: Node, volume: str) -> bool:
    return any(node.path(path_of(volume)).glob("*"))
