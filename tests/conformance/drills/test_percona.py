"""Drills with Percona's restore controller. Its database cannot run here, so the test plays its cluster controller."""

from collections.abc import Iterator
from datetime import UTC, datetime

import pytest
import yaml

from conformance.cluster import PERCONA, S3, Cluster
from conformance.drills import storage
from conformance.drills.drill import Drill, Namespace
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


def start_cluster(drill: Drill) -> None:
    namespace, name = drill.namespace, drill.instance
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
    start_cluster(drill)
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
