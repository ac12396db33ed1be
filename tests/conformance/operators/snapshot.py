"""The objects of a namespace, as input for `--world`, without credentials and without what describes the machine."""

import re
from collections.abc import Iterator
from typing import Any

import yaml

from conformance.cluster import Cluster
from harness.node import Object

BUILT_IN = "statefulsets,deployments,replicasets,pods,pvc,services,pdb,jobs,cronjobs,configmaps,endpoints"
DROPPED = {"managedFields", "kubectl.kubernetes.io/last-applied-configuration", "containerID", "imageID"}
DROPPED |= {"allocatedResources", "podIPs", "hostIPs", "ContainerID"}
CREDENTIAL = re.compile("PASSWORD|SECRET_ACCESS_KEY|ACCESS_KEY_ID|TOKEN")
REGISTRY = re.compile(r"^[\w-]+(\.[\w-]+)+/")
REDACTED = "redacted"


def take(cluster: Cluster, namespace: str) -> str:
    """Returns the objects as YAML documents."""
    kinds = ",".join([*_custom_resources(cluster), BUILT_IN])
    namespaced = cluster.get(kinds, f"--namespace={namespace}").get("items", [])
    shared = cluster.get("namespaces,nodes,storageclasses,persistentvolumes")["items"]

    objects = [_trim(_shorten(found)) for found in [*shared, *namespaced] if _is_relevant(found, namespace)]
    text = yaml.dump_all(objects, Dumper=yaml.CSafeDumper, width=1000)
    for image in set(_images(objects)):
        text = text.replace(image, REGISTRY.sub("", image))
    return text


def _custom_resources(cluster: Cluster) -> list[str]:
    names = cluster.kubectl("api-resources", "--namespaced", "--verbs=list", "--cached", "--output=name").split()
    return [name for name in names if name.count(".") > 1 and not name.endswith((".k8s.io", ".firebreak.dev"))]


def _is_relevant(found: Object, namespace: str) -> bool:
    name = found["metadata"]["name"]
    match found["kind"]:
        case "Namespace" | "StorageClass":
            return bool(name == namespace)
        case "PersistentVolume":
            return bool(found["spec"].get("claimRef", {}).get("namespace") == namespace)
        case "ConfigMap":
            return name not in ("kube-root-ca.crt", "pods")
    return True


def _shorten(found: Object) -> Object:
    if found["kind"] == "Node":
        return found | {"status": {"conditions": found["status"]["conditions"]}}
    # Patroni's state is in the annotations. The data is configuration, which may hold credentials.
    if found["kind"] == "ConfigMap":
        return {key: found[key] for key in ("apiVersion", "kind", "metadata")}
    return found


def _trim(value: Any) -> Any:
    if isinstance(value, dict):
        if "value" in value and CREDENTIAL.search(str(value.get("name"))):
            return value | {"value": REDACTED}
        return {key: _trim(item) for key, item in value.items() if key not in DROPPED}
    if isinstance(value, list):
        return [_trim(item) for item in value if not _is_token_volume(item)]
    return REDACTED if isinstance(value, str) and "-----BEGIN" in value else value


def _is_token_volume(item: Any) -> bool:
    return isinstance(item, dict) and str(item.get("name")).startswith("kube-api-access")


def _images(value: Any) -> Iterator[str]:
    if isinstance(value, dict):
        for key, item in value.items():
            if isinstance(item, str) and "image" in key.lower():
                yield item
            yield from _images(item)
    elif isinstance(value, list):
        for item in value:
            yield from _images(item)
