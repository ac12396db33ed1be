"""The S3 server and the volumes of the databases."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import NamedTemporaryFile
from threading import Lock
from xml.etree import ElementTree

import yaml

from conformance.cluster import S3, Cluster
from harness.node import Node
from harness.system import until

HERE = Path(__file__).parent
BUCKET = f"/api/v1/namespaces/{S3}/services/s3:http/proxy/backups"
# Each drill uses one up, because a released volume is not bound again.
VOLUMES = 160
STORAGE_CLASS = "local"
POSTGRES_USER = 26
# Drills run side by side, and `find` fails on a file that another has just deleted.
EMPTYING = Lock()


def install(node: Node) -> None:
    """Starts the S3 server and creates the volumes, unless an earlier test has."""
    scope = f"--namespace={S3}"
    if node.kubectl("get", "pod/s3", scope, "--ignore-not-found"):
        return
    # pgBackRest needs TLS, and is told to accept any certificate.
    certificate = [f"--cert={node.state}/apiserver.crt", f"--key={node.state}/apiserver.key"]
    node.kubectl("create", "secret", "tls", "s3", scope, *certificate)
    until("the S3 server to be created", lambda: node.kubectl("apply", scope, f"--filename={HERE}/storage.yaml"))
    paths = [f"/shared/volume-{index}" for index in range(VOLUMES)]
    node.run("install", "--directory", f"--owner={POSTGRES_USER}", f"--group={POSTGRES_USER}", *paths)
    common = {"storageClassName": STORAGE_CLASS, "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}}
    head = {"apiVersion": "v1", "kind": "PersistentVolume"}
    volumes = (head | {"metadata": {"name": Path(p).name}, "spec": common | {"hostPath": {"path": p}}} for p in paths)
    node.kubectl("create", "--filename=-", stdin=yaml.safe_dump_all(volumes))
    node.kubectl("wait", scope, "--for=condition=Ready", "pod/s3", "--timeout=3m")
    node.kubectl("replace", f"--raw={BUCKET}", "--validate=false", "--filename=-")


def empty_released_volumes(cluster: Cluster) -> None:
    """Frees the memory of restored copies. The node's volumes are in memory, and sixty copies take about 10 GB."""
    assert cluster.installation
    paths = [
        volume["spec"]["hostPath"]["path"]
        for volume in cluster.get("persistentvolumes")["items"]
        if volume["spec"].get("storageClassName") == STORAGE_CLASS and volume["status"]["phase"] == "Released"
    ]
    if paths:
        with EMPTYING:
            cluster.installation.node.run("find", *paths, "-mindepth", "1", "-delete")


def files(cluster: Cluster, prefix: str) -> dict[str, str]:
    """Returns the checksum of each file under a prefix."""
    found: dict[str, str] = {}
    while True:
        query = f"prefix={prefix}/&marker={max(found, default='')}"
        page = ElementTree.fromstring(cluster.kubectl("get", f"--raw={BUCKET}?{query}"))
        for entry in page.findall("{*}Contents"):
            found[entry.findtext("{*}Key", "")] = entry.findtext("{*}ETag", "")
        if page.findtext("{*}IsTruncated") != "true":
            return found


def write(cluster: Cluster, key: str, text: str) -> None:
    cluster.kubectl("replace", f"--raw={BUCKET}/{key}", "--validate=false", "--filename=-", stdin=text)


def delete(cluster: Cluster, key: str) -> None:
    cluster.kubectl("delete", f"--raw={BUCKET}/{key}")


@contextmanager
def damaged(cluster: Cluster, key: str) -> Iterator[None]:
    """Overwrites a file for a while."""
    with missing(cluster, key):
        write(cluster, key, "not what was backed up")
        yield


@contextmanager
def missing(cluster: Cluster, key: str) -> Iterator[None]:
    """Deletes a file for a while."""
    with NamedTemporaryFile() as copy:
        subprocess.run([*cluster.enter, "kubectl", "get", f"--raw={BUCKET}/{key}"], stdout=copy, check=True)
        delete(cluster, key)
        try:
            yield
        finally:
            cluster.kubectl("replace", f"--raw={BUCKET}/{key}", "--validate=false", f"--filename={copy.name}")
