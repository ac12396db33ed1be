"""The quick start, command by command, with the real CloudNativePG. PostgreSQL itself is the witness.

The node cannot download, so the URL of the operator's manifest is replaced by the copy in the tools directory, which
names local images. Every other command is typed as the page shows it.
"""

import re
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, CONTROLLERS, Cluster
from conformance.conftest import path_from
from harness import registry, shop
from harness.node import Node
from harness.reader import Command, Reader, commands
from harness.results import Results
from harness.runs import outcome, target
from harness.system import until

pytestmark = pytest.mark.tools(CLOUDNATIVE_PG)

PAGE = "docs/quick-start.md"
OPERATOR_URL = re.compile(r"https://\S+/cnpg-[\d.]+\.yaml")
MEMBERS = ["orders-db-1", "orders-db-2", "orders-db-3"]
ROWS = "1000"
POSTGRES_USER = 26
# A number, or a duration such as 2m4s.
NUMBER = re.compile(r"(?:\d[\d.]*[ms]?)+")
ANY_DATABASE = """
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: any}
spec: {instances: 1, storage: {size: 1Gi}}
"""


@pytest.fixture
def operator_manifest(cluster: Cluster) -> Path:
    tools = path_from("CONFORMANCE_TOOLS")
    if not (tools and cluster.installation and CLOUDNATIVE_PG in cluster.versions() and shutil.which("skopeo")):
        pytest.skip(f"needs the real node, with {CLOUDNATIVE_PG}, and skopeo")
    files = (tools / CLOUDNATIVE_PG / "manifests").iterdir()
    [manifest] = (file for file in files if f"name: {CONTROLLERS[CLOUDNATIVE_PG]}\n" in file.read_text())
    return manifest


def storage(node: Node) -> str:
    """Returns a default StorageClass with two volumes for each member. Of several defaults, the newest applies."""
    name = "quick-start"
    default = {"storageclass.kubernetes.io/is-default-class": "true"}
    head = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "kubernetes.io/no-provisioner"}
    storage_class = head | {"metadata": {"name": name, "annotations": default}}
    # kube-controller-manager really deletes a volume under /tmp.
    paths = [f"/tmp/{name}-{index}" for index in range(2 * len(MEMBERS))]
    node.run("install", "--directory", f"--owner={POSTGRES_USER}", f"--group={POSTGRES_USER}", *paths)
    common = {"storageClassName": name, "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}}
    common["persistentVolumeReclaimPolicy"] = "Delete"
    head = {"apiVersion": "v1", "kind": "PersistentVolume"}
    volumes = (head | {"metadata": {"name": Path(p).name}, "spec": common | {"hostPath": {"path": p}}} for p in paths)
    return yaml.safe_dump_all([storage_class, *volumes])


@pytest.fixture
def reader(
    request: pytest.FixtureRequest, cluster: Cluster, operator_manifest: Path, tmp_path: Path
) -> Iterator[Reader]:
    """A reader whose cluster has storage, but neither firebreak nor the operator. Both are restored afterwards."""
    assert cluster.installation
    node: Node = request.getfixturevalue("node")
    operator, volumes = f"--filename={operator_manifest}", storage(node)
    cluster.installation.uninstall()
    node.kubectl("delete", "namespace", "shop")
    # Only the operator removes the finalizer of a plugin's Service, which would keep its namespace forever.
    for plugin in set(operator_manifest.parent.iterdir()) - {operator_manifest}:
        node.kubectl("delete", f"--filename={plugin}")
    node.kubectl("delete", operator, "--cascade=foreground")
    node.kubectl("create", "--filename=-", stdin=volumes)
    registry.start(node)
    reader = Reader(node, tmp_path)
    yield reader
    node.save_logs()
    node.kubectl("apply", "--server-side", f"--filename={operator_manifest.parent}")
    cluster.installation.uninstall()
    node.kubectl("delete", "--ignore-not-found", "namespace", "orders")
    node.kubectl("delete", "--ignore-not-found", "--filename=-", stdin=volumes)
    shop.create(node)
    cluster.installation.configure()
    shutil.rmtree(reader.clone)


def missing_lines(shown: str, printed: str) -> list[str]:
    """Returns the lines of an output on the page that were not printed, apart from their numbers.

    Times, ages and the member that takes over differ from run to run.
    """

    def normalized(text: str) -> str:
        return " ".join(NUMBER.sub("0", text).split())

    return [line for line in shown.splitlines() if line != "..." and normalized(line) not in normalized(printed)]


def sql(node: Node, member: str, statement: str) -> str:
    psql = ["psql", "app", "--tuples-only", "--no-align", f"--command={statement}"]
    return node.kubectl("exec", "--namespace=orders", member, "--container=postgres", "--", *psql).strip()


def primaries(node: Node) -> list[str]:
    return [member for member in MEMBERS if sql(node, member, "SELECT pg_is_in_recovery()") == "f"]


def test_quick_start_protects_a_real_database(
    reader: Reader, node: Node, operator_manifest: Path, results: Results
) -> None:
    missing: list[str] = []
    dry_run = ["create", "--dry-run=server", "--namespace=default", "--filename=-"]

    def follow(first: str, last: str) -> None:
        for command in commands(PAGE, first, last):
            typed = Command(OPERATOR_URL.sub(str(operator_manifest), command.line))
            if "orders.yaml" in typed.line:
                # The operator's Service may lag behind its rollout. The page says to retry.
                until("the operator's webhook", lambda: node.kubectl(*dry_run, stdin=ANY_DATABASE))
            [printed] = reader.follow([typed]).values()
            missing.extend(missing_lines(command.output, printed))

    follow("What you need", "Create a database")
    started = sql(node, "orders-db-1", "SELECT pg_postmaster_start_time()")
    follow("Check that it is guarded", "Try to delete the database")
    reader.follow([Command("kubectl delete namespace orders # exits with 1", "DeletionUnconfirmed")])
    assert primaries(node) == ["orders-db-1"]
    assert sql(node, "orders-db-1", "SELECT pg_postmaster_start_time()") == started
    assert sql(node, "orders-db-1", "SELECT count(*) FROM orders") == ROWS
    results.add("Quick start: a kill and a deletion", "Denied", f"the same PostgreSQL process, with {ROWS} rows")

    follow("Run a failover", "Run a failover")
    [run] = node.get("experimentruns", "--namespace=orders")["items"]
    assert (outcome(run["status"]), target(run["status"])) == ("Passed (Recovered)", "orders-db-1")
    [primary] = primaries(node)
    assert primary != "orders-db-1"
    assert [sql(node, member, "SELECT count(*) FROM orders") for member in MEMBERS] == [ROWS] * len(MEMBERS)
    assert primary in (reader.clone / "failover.html").read_text()
    reader.follow([Command(f"kubectl delete pod {primary} --namespace orders # exits with 1", "PrimaryAtRisk")])
    results.add("Quick start: a failover", outcome(run["status"]), f"{primary} took over, with {ROWS} rows")

    deleted = node.get("cluster", "orders-db", "--namespace=orders")["metadata"]["uid"]
    sql(node, primary, "CREATE TABLE after_failover AS SELECT 1 AS id")
    follow("Delete it, and bring it back", "Delete it, and bring it back")
    assert node.get("cluster", "orders-db", "--namespace=orders")["metadata"]["uid"] != deleted
    assert sql(node, "service/orders-db-rw", "SELECT count(*) FROM orders, after_failover") == ROWS
    results.add("Quick start: undelete", "", f"a new Cluster has {ROWS} rows, and the one from after the failover")

    *uninstall, delete_crds = commands(PAGE, "Clean up", "Clean up")
    reader.follow(uninstall)
    assert len(node.get("blastradiuspolicies")["items"]) == 2
    pages = {page["metadata"]["name"].split("-")[0] for page in node.get("historypages")["items"]}
    assert {"denials", "runs"} <= pages
    reader.follow([delete_crds])
    assert "firebreak" not in node.kubectl("get", "crds,validatingwebhookconfigurations", "--output=name")
    assert not missing
    results.add("Quick start: clean-up", "", "the policies and the history outlived the release")
