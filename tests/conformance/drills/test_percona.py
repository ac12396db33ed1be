"""Percona's restore controller. Its database cannot run here, so the test plays its cluster controller."""

import re
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import yaml

from conformance.cluster import PERCONA, S3, Cluster
from conformance.drills import storage
from conformance.drills.drill import Namespace
from harness.advice import Shell
from harness.results import Results
from harness.system import until

CLUSTERS = "perconaxtradbclusters"


@pytest.fixture(scope="module")
def namespace(with_storage: Cluster) -> Iterator[Namespace]:
    if PERCONA not in with_storage.versions():
        pytest.skip(f"not installed: {PERCONA}")
    namespace = Namespace(with_storage, "PerconaXtraDBCluster", f"{CLUSTERS},perconaxtradbclusterrestores")
    namespace.apply("credentials")
    namespace.apply("percona")
    namespace.kubectl("create", "secret", "generic", "source-secrets", "--from-literal=xtrabackup=unused")
    storage.write(with_storage, f"{namespace.name}/ibdata1", "unused")
    status = {
        "state": "Succeeded",
        "completed": datetime.now(UTC).strftime("%FT%TZ"),
        "destination": f"s3://backups/{namespace.name}",
        "storageName": "main",
        "storage_type": "s3",
        "s3": namespace.get(CLUSTERS, "source")["spec"]["backup"]["storages"]["main"]["s3"],
    }
    namespace.patch("perconaxtradbclusterbackup/nightly", {"status": status}, "--subresource=status")
    yield namespace
    namespace.delete()


def start_cluster(namespace: Namespace, name: str) -> None:
    spec = until("the scratch cluster", lambda: namespace.get(CLUSTERS, name))["spec"]
    labels = {
        "instance": name,
        "component": "pxc",
        "name": "percona-xtradb-cluster",
        "part-of": "percona-xtradb-cluster",
    }
    labels["managed-by"] = "percona-xtradb-cluster-operator"
    metadata = {"name": f"datadir-{name}-pxc-0", "labels": {f"app.kubernetes.io/{k}": v for k, v in labels.items()}}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata}
    claim["spec"] = spec["pxc"]["volumeSpec"]["persistentVolumeClaim"]
    namespace.kubectl("create", "--filename=-", stdin=yaml.safe_dump(claim))
    namespace.patch(f"{CLUSTERS}/{name}", {"status": {"state": "ready"}}, "--subresource=status")


@pytest.mark.tools(PERCONA, S3)
@pytest.mark.parametrize("expected", ["Aborted (UserAbort)", "Failed (RestoreFailed)"], ids=["stopped", "failed"])
def test_percona_drill_closes(expected: str, namespace: Namespace, results: Results) -> None:
    drill = namespace.start({})
    start_cluster(namespace, drill.instance)
    drill.wait_for_restore()
    [job] = namespace.get("jobs", f"--selector=app.kubernetes.io/instance={drill.instance}")["items"]
    assert job["metadata"]["finalizers"] == ["internal.percona.com/keep-job"]

    if expected.startswith("Aborted"):
        drill.abort()
    drill.reach("Reverting")
    until("its deletion", lambda: "deletionTimestamp" in namespace.get(CLUSTERS, drill.instance)["metadata"])
    assert namespace.get(CLUSTERS, drill.instance)["spec"]["secretsName"] != "source-secrets"
    namespace.patch(f"{CLUSTERS}/{drill.instance}", {"metadata": {"finalizers": None}})

    reported = drill.ends(expected)
    pods = len({pod["metadata"]["uid"] for pod in drill.pods()})
    assert expected.startswith("Aborted") or pods == job["spec"]["backoffLimit"] + 1
    title = f"Percona's restore controller {namespace.cluster.versions()[PERCONA]}"
    results.add(title, reported, f"pods of the Job: {pods}; nothing left")


@pytest.mark.tools(PERCONA, S3)
@pytest.mark.parametrize("to_time", [False, True], ids=["backup", "time"])
def test_controller_starts_the_restore_of_the_command(to_time: bool, namespace: Namespace, tmp_path: Path) -> None:
    shell = Shell(namespace.cluster.enter, tmp_path)
    restore = f"firebreak restore {namespace.name}/source --backup nightly"
    if to_time:
        backup = "perconaxtradbclusterbackup/nightly"
        moment = datetime.fromisoformat(namespace.get(backup)["status"]["completed"]) + timedelta(seconds=1)
        until("that time to pass", lambda: datetime.now(UTC) > moment)
        namespace.patch(f"{CLUSTERS}/source", {"spec": {"backup": {"pitr": {"enabled": True, "storageName": "main"}}}})
        namespace.patch(backup, {"status": {"latestRestorableTime": f"{moment:%FT%TZ}"}}, "--subresource=status")
        restore = f"firebreak restore {namespace.name}/source --to {moment:%FT%TZ}"
    # kubectl rejects a field that the CRD lacks.
    manifests = shell.run(f"{restore} --dry-run")
    namespace.kubectl("create", "--dry-run=server", "--validate=strict", "--filename=-", stdin=manifests)
    [name] = set(re.findall(r"restore-[0-9a-f]{12}", manifests))

    def restore_job() -> list[str]:
        return namespace.kubectl("get", "jobs", f"--selector=app.kubernetes.io/instance={name}", "-oname").split()

    with ThreadPoolExecutor() as pool:
        command = pool.submit(shell.run, f"{restore} --yes --timeout 10m", exit_code=1)
        start_cluster(namespace, name)
        until("the controller to accept the restore", restore_job, timeout=180)
        request = namespace.get("perconaxtradbclusterrestore", name)
        assert ("pitr" in request["spec"]) == to_time
        assert request["status"]["state"] != "Failed", request["status"]
        # Its Job finds no server, so the restore fails, and the command discards the copy.
        until("its deletion", lambda: "deletionTimestamp" in namespace.get(CLUSTERS, name)["metadata"], timeout=600)
        assert namespace.get(CLUSTERS, name)["spec"]["secretsName"] != "source-secrets"
        namespace.kubectl("delete", "pvc", f"datadir-{name}-pxc-0", "--wait=false", "--ignore-not-found")
        namespace.patch(f"{CLUSTERS}/{name}", {"metadata": {"finalizers": None}})
        assert "was not restored" in command.result()
    until("nothing to be left", lambda: name not in namespace.kubectl("get", f"{namespace.resource},jobs,pods,pvc"))
