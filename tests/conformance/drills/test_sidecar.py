"""A pod-failure outlasts its experiment in the sidecar of CloudNativePG's backup plugin. PostgreSQL is the witness."""

import re

import pytest
import yaml

from conformance.cluster import CHAOS_MESH, CLOUDNATIVE_PG, S3, Cluster
from conformance.drills import storage
from conformance.drills.drill import Namespace
from harness.results import Results
from harness.system import REPOSITORY, run, until

pytestmark = pytest.mark.tools(CHAOS_MESH, CLOUDNATIVE_PG, S3)

PRIMARY = "source-1"
STANDBY = "source-2"


def create_database(namespace: Namespace) -> None:
    text = (storage.HERE / "cnpg-plugin.yaml").read_text().replace("NAMESPACE", namespace.name)
    store, database = yaml.safe_load_all(text)
    database["spec"]["instances"] = 2
    del database["spec"]["postgresql"]
    namespace.apply("credentials")
    namespace.kubectl("apply", "--filename=-", stdin=yaml.safe_dump_all([store, database]))
    namespace.kubectl("wait", "--for=condition=Ready", f"{namespace.resource}/source", "--timeout=10m")


def is_replicating(namespace: Namespace) -> bool:
    query = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'"
    return STANDBY in namespace.kubectl("exec", PRIMARY, "--container=postgres", "--", "psql", f"--command={query}")


def fail_standby(namespace: Namespace) -> None:
    selector = {"pods": {namespace.name: [STANDBY]}}
    spec = {"action": "pod-failure", "mode": "all", "duration": "10m", "selector": selector}
    chaos = {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": {"name": "fail"}, "spec": spec}
    namespace.kubectl("create", "--filename=-", stdin=yaml.safe_dump(chaos))

    def has_restarted() -> bool:
        sidecar = namespace.get("pod", STANDBY)["status"]["initContainerStatuses"][-1]
        return bool(sidecar["restartCount"]) and "running" in sidecar["state"]

    until("the sidecar to run the pause image", has_restarted, timeout=300)


def advised_command(output: str, namespace: Namespace) -> str:
    """Returns the command that a stop prints, or that of its guide if the operator has deleted the pod already."""
    if "the pod is being deleted" in output:
        [example] = re.findall(r"kubectl delete .* --force", (REPOSITORY / "docs/guides/stopping.md").read_text())
        return str(example).replace("orders-2 -n shop", f"{STANDBY} -n {namespace.name}")
    [printed] = re.findall(r"kubectl delete .*", output)
    return str(printed)


@pytest.mark.parametrize("is_deleted", [False, True], ids=["left-alone", "terminating"])
def test_advice_of_a_stop_restores_the_standby(is_deleted: bool, with_storage: Cluster, results: Results) -> None:
    cluster = with_storage
    if missing := {CHAOS_MESH, CLOUDNATIVE_PG} - set(cluster.versions()):
        pytest.skip(f"not installed: {', '.join(sorted(missing))}")
    namespace = Namespace(cluster, "Cluster", "clusters.postgresql.cnpg.io")
    create_database(namespace)
    until("the standby to replicate", lambda: is_replicating(namespace))
    fail_standby(namespace)
    if is_deleted:
        # The operator does this if it sees the other image while the pod is still Ready.
        namespace.kubectl("delete", "pod", STANDBY, "--wait=false")

    stop = ["stop", "--all", f"--namespace={namespace.name}", "--timeout=40s"]
    try:
        first = cluster.firebreak(*stop)
        assert first.returncode == 1, first.stdout + first.stderr
        # Unless the command has paused it first, the server has deleted it. Only the EmergencyStop then knows the pod.
        namespace.kubectl("delete", "podchaos", "fail", "--ignore-not-found")
        repeated = cluster.firebreak(*stop)
        assert repeated.returncode == 1, repeated.stdout + repeated.stderr
        assert not is_replicating(namespace)
        assert f"DOWN {namespace.name}/{STANDBY}" in cluster.firebreak("status").stdout
        command = advised_command(repeated.stdout, namespace)
        run(*cluster.enter, "sh", "-ec", command, timeout=90)
        until("the standby to replicate again", lambda: is_replicating(namespace))
        last = cluster.firebreak(*stop)
        assert last.returncode == 0, last.stdout + last.stderr
    finally:
        cluster.kubectl("delete", "emergencystops", "--all")

    results.add("A pod-failure in a sidecar", f"Not stopped; {command}", "no replication until that command")
    namespace.delete()
