"""Velero backs up and restores a guarded namespace with its data mover. The audit log is the witness."""

import json
import shutil
from pathlib import Path

import pytest

from conformance.cluster import CLOUDNATIVE_PG, S3, VELERO, Cluster
from conformance.conftest import path_from
from conformance.drills.drill import Namespace
from harness.node import Node
from harness.results import Results
from harness.system import attempt, run, until

# The database has CloudNativePG's image, and no operator.
pytestmark = pytest.mark.tools(VELERO, S3, CLOUDNATIVE_PG)

SOCKET = Path("/var/lib/kubelet/plugins/csi-hostpath/csi.sock")
ROWS = "100"


def install(node: Node, directory: Path) -> None:
    """Starts Velero and the CSI driver. That runs beside the kubelet, because the node has no privileged pods."""
    shutil.copytree(directory / "bin", node.state / "bin", dirs_exist_ok=True)
    node.run("mkdir", "--parents", SOCKET.parent)
    name = node.get("nodes")["items"][0]["metadata"]["name"]
    node.start_as("csi", f"bin/hostpathplugin --endpoint=unix://{SOCKET} --nodeid={name} --statedir=/shared/csi")
    paths = f"--kubelet-registration-path={SOCKET} --plugin-registration-path=/var/lib/kubelet/plugins_registry"
    node.start_as("csi-registrar", f"bin/csi-node-driver-registrar --csi-address={SOCKET} {paths}")
    node.kubectl("apply", f"--filename={directory}/csi")
    credentials = node.state / "velero-credentials"
    credentials.write_text("[default]\naws_access_key_id=backups\naws_secret_access_key=backups-secret\n")
    options = [
        "--image=velero:conformance",
        "--plugins=velero-plugin-for-aws:conformance",
        "--provider=aws",
        "--bucket=backups",
        "--prefix=velero",
        f"--secret-file={credentials}",
        "--backup-location-config=region=local,s3ForcePathStyle=true,s3Url=http://s3.s3.svc.cluster.local:8333",
        "--use-volume-snapshots=false",
        "--features=EnableCSI",
        "--use-node-agent",
    ]
    run(*node.enter, "velero", "install", *options, "--wait", timeout=600)
    until("the bucket", lambda: "Available" in node.kubectl("get", "backupstoragelocations", f"--namespace={VELERO}"))


def test_no_request_of_velero_is_denied(with_storage: Cluster, node: Node, results: Results) -> None:
    cluster = with_storage
    tools = path_from("CONFORMANCE_TOOLS")
    if not (tools and cluster.get("namespace", VELERO) and CLOUDNATIVE_PG in cluster.versions()):
        pytest.skip(f"needs {VELERO} and {CLOUDNATIVE_PG}")
    install(node, tools / VELERO)
    namespace = Namespace(cluster, "StatefulSet", "statefulsets")
    namespace.apply("velero")

    def sql(statement: str) -> str:
        return namespace.kubectl("exec", "source-0", "--", "psql", "-tAc", statement).strip()

    def velero(kind: str, *options: str) -> None:
        run(*node.enter, "velero", kind, "create", "first", *options, "--wait", timeout=900)
        status = cluster.get(f"{kind}s.velero.io/first", f"--namespace={VELERO}")["status"]
        assert status["phase"] == "Completed", status

    until("the table", lambda: sql(f"CREATE TABLE marks AS SELECT generate_series(1, {ROWS}); CHECKPOINT"), interval=2)
    deletion = ["delete", "namespace", namespace.name, "--dry-run=server"]

    def denial() -> str:
        return attempt(*node.enter, "kubectl", *deletion).stderr

    with cluster.fully_guarded():
        assert "DeletionUnconfirmed" in denial()
        # The draft asks for a confirmation whatever the backups, so only this setting shows that Velero's counts.
        by_backup = json.dumps({"spec": {"deletions": {"require": "Backup"}}})
        for policy in cluster.get("blastradiuspolicies")["items"]:
            if "deletions" in policy["spec"]:
                name = policy["metadata"]["name"]
                cluster.kubectl("patch", "blastradiuspolicy", name, "--type=merge", f"--patch={by_backup}")
        until("the policy to ask for a backup", lambda: "DeletionWithoutBackup" in denial())
        velero("backup", f"--include-namespaces={namespace.name}", "--snapshot-move-data")
        until("the backup to count", lambda: cluster.kubectl(*deletion), timeout=60)
        namespace.delete()
        velero("restore", "--from-backup=first")
        assert until("the restored table", lambda: sql("SELECT count(*) FROM marks"), interval=2) == ROWS

    writes = [write for scope in (namespace.name, VELERO, "") for write in cluster.audit.writes(scope)]
    of_tools = [write for write in writes if any(name in write.user for name in (VELERO, "csi-", "snapshot-"))]
    assert [str(write) for write in of_tools if write.is_denied] == []
    deleted = {write.resource for write in of_tools if write.verb == "delete"}
    assert deleted >= {"volumesnapshots", "persistentvolumeclaims", "pods"}
    results.add("Velero with its data mover", f"none of {len(of_tools)} writes denied", f"all {ROWS} rows restored")
    namespace.delete()
