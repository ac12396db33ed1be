"""The guard on deletions with the real CloudNativePG, Flux, Argo CD and Helm. A client's rows are the witness."""

import json
import re
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, CONTROLLERS, FLUX, S3, Cluster
from conformance.conftest import path_from
from conformance.drills import steps, storage
from conformance.drills.source import OPERATORS, Operator, Source
from conformance.gitops.controllers import Controller
from conformance.gitops.shop import Shop
from harness import programs
from harness.node import Node, Object
from harness.results import Results
from harness.system import attempt, run, until

CLUSTERS = "clusters.postgresql.cnpg.io"
DENIED = "DeletionWithoutBackup"
ROWS = "1000"
POLICY = {
    "apiVersion": "firebreak.dev/v1alpha1",
    "kind": "BlastRadiusPolicy",
    "metadata": {"name": "keep-data"},
    "spec": {"protects": {"databases": ["*"]}, "deletions": {"require": "Backup"}},
}


@pytest.fixture
def guarded(cluster: Cluster) -> Iterator[Cluster]:
    if not (cluster.installation and cluster.get("namespace", CLOUDNATIVE_PG)):
        pytest.skip(f"needs the real node, with {CLOUDNATIVE_PG}")
    until("the policy", lambda: cluster.kubectl("apply", "--filename=-", stdin=json.dumps(POLICY)))
    cluster.wait_until_data_is_guarded()
    yield cluster
    cluster.kubectl("delete", "blastradiuspolicy/keep-data")


class Database:
    """The Cluster `orders`, on volumes that are deleted with their claims."""

    def __init__(self, cluster: Cluster, node: Node, namespace: str) -> None:
        self.cluster = cluster
        self.shop = Shop(cluster, node, namespace, volumes=8, reclaim_policy="Delete")

    def sql(self, statement: str, name: str = "orders") -> str:
        """Runs a statement as the application, through the Service and with the operator's Secret."""
        primary = self.shop.get(CLUSTERS, name)["status"]["currentPrimary"]
        uri = self.shop.kubectl("get", f"secret/{name}-app", "--output=go-template={{.data.uri | base64decode}}")
        return self.shop.kubectl("exec", primary, "--container=postgres", "--", "psql", uri, "-Atc", statement).strip()

    def fill(self, name: str = "orders") -> None:
        until("the database", lambda: self.shop.get(CLUSTERS, name))
        self.shop.wait_healthy(name)
        statement = f"CREATE TABLE IF NOT EXISTS orders AS SELECT generate_series(1, {ROWS})"
        until("the rows", lambda: self.sql(statement, name))

    def assert_intact(self, name: str = "orders") -> None:
        assert "deletionTimestamp" not in self.shop.get(CLUSTERS, name)["metadata"]
        assert self.sql("SELECT count(*) FROM orders", name) == ROWS

    def wait_gone(self, name: str = "orders") -> None:
        left = ["get", "pods,pvc", f"--selector=cnpg.io/cluster={name}", "--output=name"]
        until(f"{name} to go", lambda: not self.shop.kubectl(*left), timeout=400, interval=2)

    def shell(self, command: str) -> str:
        return run(*self.cluster.enter, "sh", "-c", f"PATH={programs.go_binaries('helm')}:$PATH; {command}")

    def denied(self, command: str, expected: str = DENIED) -> str:
        result = attempt(*self.cluster.enter, "sh", "-c", f"PATH={programs.go_binaries('helm')}:$PATH; {command}")
        assert result.returncode != 0, result.stdout
        assert expected in result.stderr, result.stderr
        return result.stderr

    def follow(self, denial: str, start: str) -> None:
        """Runs the command of a denial that starts with these words."""
        command = re.search(rf"^ +({start} .*)$", denial, re.MULTILINE)
        assert command, denial
        self.shell(command[1])

    def assert_operator_was_never_denied(self) -> None:
        assert_never_denied(self.cluster, self.shop.namespace, CLOUDNATIVE_PG)


def assert_never_denied(cluster: Cluster, namespace: str, operator: str) -> None:
    """Checks the writes of an operator, of Kubernetes and of firebreak itself."""
    system = re.compile(f"system:(serviceaccount:({operator}|kube-system|firebreak):|kube-)")
    writes = [write for write in cluster.audit.writes(namespace) if system.match(write.user)]
    assert writes
    failed = [str(write) for write in writes if "firebreak.dev" in (write.error or "")]
    # Kubernetes itself refuses firebreak's notice of a deletion if the whole namespace is going.
    assert not [write for write in failed if not write.endswith("because it is being terminated")]


def require_storage(cluster: Cluster, node: Node) -> None:
    if not cluster.get("namespace", S3):
        pytest.skip(f"not installed: {S3}")
    storage.install(node)


def confirmed(manifest: Object) -> Object:
    annotations = {"firebreak.dev/confirm-deletion": manifest["metadata"]["name"]}
    return manifest | {"metadata": manifest["metadata"] | {"annotations": annotations}}


def test_syncs(guarded: Cluster, controller: Controller, node: Node, results: Results) -> None:
    git = controller
    orders = Database(guarded, node, f"kept-{git.tool}")
    shop = orders.shop
    # Argo CD refuses to prune an Application's last object.
    git.write("apps/settings.yaml", shop.manifest("v1", "ConfigMap", "settings"))
    git.write("apps/orders.yaml", shop.database(1))
    git.sync()
    orders.fill()

    git.remove("apps/orders.yaml")
    assert DENIED in git.check_against_head()
    git.fails_with(DENIED)
    orders.assert_intact()
    git.write("apps/orders.yaml", shop.database(1))
    git.sync()
    results.add(f"{git.tool}: a prune", "", "`check --base` and the webhook denied it; the revert synced")

    if git.tool == FLUX:
        force = ["patch", "kustomization/apps", f"--namespace={FLUX}", "--type=merge", "--patch"]
        guarded.kubectl(*force, json.dumps({"spec": {"force": True}}))
        git.write("apps/orders.yaml", shop.database(0))
    else:
        options = {"argocd.argoproj.io/sync-options": "Force=true,Replace=true"}
        replaced = shop.database(2)
        git.write("apps/orders.yaml", replaced | {"metadata": replaced["metadata"] | {"annotations": options}})
    git.fails_with(DENIED)
    orders.assert_intact()
    git.write("apps/orders.yaml", shop.database(1))
    git.sync()
    results.add(f"{git.tool}: a forced replacement", "", "denied; the client read its rows")

    git.write("apps/orders.yaml", shop.database(1, "sales"))
    denial = git.fails_with(DENIED)
    orders.assert_intact()
    orders.follow(denial, "kubectl annotate")
    git.sync()
    orders.wait_gone()
    results.add(f"{git.tool}: a rename", "", "denied; after the printed confirmation, the old database went")

    orders.fill("sales")
    git.write("apps/orders.yaml", confirmed(shop.database(1, "sales")))
    git.sync()
    since = time.time()
    git.sync()
    assert not [
        write for write in guarded.audit.writes(shop.namespace) if write.time > since and write.user == git.user
    ]
    git.remove("apps/orders.yaml")
    git.sync()
    orders.wait_gone("sales")
    assert f"Confirmed by: {git.user}" in guarded.firebreak("backups", "--deleted", f"{shop.namespace}/sales").stdout
    orders.assert_operator_was_never_denied()
    results.add(
        f"{git.tool}: a confirmation in Git", "", "no drift; the next commit pruned it; the record names the sync"
    )
    guarded.kubectl("delete", "namespace", shop.namespace)


@pytest.mark.tools(CLOUDNATIVE_PG)
def test_helm_uninstall(guarded: Cluster, node: Node, results: Results) -> None:
    orders = Database(guarded, node, "kept-helm")
    shop = orders.shop
    chart = node.state / "chart"
    (chart / "templates").mkdir(parents=True, exist_ok=True)
    (chart / "Chart.yaml").write_text("{apiVersion: v2, name: shop, version: 1.0.0}")
    others = [shop.manifest("v1", "Secret", "api-key"), shop.manifest("v1", "ConfigMap", "settings")]
    (chart / "templates/all.yaml").write_text(yaml.safe_dump_all([shop.database(1), *others]))
    scope = f"--namespace {shop.namespace}"
    orders.shell(f"helm install shop {chart} {scope} && helm upgrade shop {chart} {scope}")
    orders.fill()

    def uninstall() -> str:
        """Returns the denial that Helm hides, by running the command of the warning."""
        command = re.search(
            r"run: (kubectl delete --dry-run=server [^\n\"]*)",
            orders.denied(f"helm uninstall shop {scope}", "firebreak denies"),
        )
        assert command
        return orders.denied(command[1])

    denial = uninstall()
    orders.assert_intact()
    assert not shop.get("secret/api-key")
    assert not shop.get("configmap/settings")
    assert "uninstalling" in orders.shell(f"helm status shop {scope}")
    orders.follow(denial, "helm rollback")
    assert shop.get("secret/api-key")
    orders.shell(f"helm upgrade shop {chart} {scope}")
    orders.assert_intact()
    results.add(
        "helm uninstall", "", "denied; the Secret and the ConfigMap were gone, and the printed rollback restored them"
    )

    orders.follow(uninstall(), "kubectl annotate")
    orders.shell(f"helm uninstall shop {scope}")
    orders.wait_gone()
    assert not orders.shell(f"helm list --all --short {scope}")
    results.add("helm uninstall, confirmed", "", "the release and the database are gone")
    guarded.kubectl("delete", "namespace", shop.namespace)


@pytest.mark.tools(CLOUDNATIVE_PG)
def test_operator_works_and_its_crd_is_guarded(guarded: Cluster, node: Node, results: Results) -> None:
    orders = Database(guarded, node, "kept-operator")
    shop = orders.shop
    shop.apply(shop.database(3))
    orders.fill()

    def wait_for(instances: int) -> None:
        def is_done() -> bool:
            names = shop.kubectl("get", "pvc", "--output=jsonpath={.items[*].metadata.name}").split()
            return len(names) == instances

        until(f"{instances} claims", is_done, timeout=400, interval=2)
        shop.wait_healthy()

    shop.apply(shop.database(2))
    wait_for(2)
    [(replica, uid)] = shop.pods("replica").items()
    shop.kubectl("delete", f"pvc/{replica}", f"pod/{replica}", "--wait=false")
    # The operator gives the new replica the name of the old one.
    until("a new replica", lambda: set(shop.pods("replica").values()) - {uid}, timeout=400, interval=2)
    wait_for(2)
    before = shop.pods("primary") | shop.pods("replica")
    resized = shop.database(2)
    shop.apply(resized | {"spec": resized["spec"] | {"resources": {"requests": {"memory": "100Mi"}}}})
    until(
        "the rollout",
        lambda: not set(before.values()) & {*shop.pods("primary").values(), *shop.pods("replica").values()},
        timeout=600,
    )
    wait_for(2)
    orders.denied(f"kubectl delete pvc/{next(iter(shop.pods('primary')))} --namespace {shop.namespace}")
    results.add("scale-down, new replica and rollout", "", "no write of the operator was denied")

    definition = guarded.get("crd", CLUSTERS)
    denial = orders.denied(f"kubectl delete crd {CLUSTERS}")
    orders.assert_intact()
    orders.follow(denial, "kubectl annotate")
    guarded.kubectl("delete", "crd", CLUSTERS)
    orders.wait_gone()
    orders.assert_operator_was_never_denied()
    results.add("the CRD", "", "denied; after the printed confirmation, it went with the pods and claims")
    guarded.kubectl("create", "--filename=-", stdin=json.dumps(definition | {"metadata": {"name": CLUSTERS}}))
    operator = ["deployment/cnpg-controller-manager", f"--namespace={CLOUDNATIVE_PG}"]
    guarded.kubectl("rollout", "restart", *operator)
    guarded.kubectl("rollout", "status", *operator, "--timeout=3m")
    guarded.kubectl("delete", "namespace", shop.namespace)


@pytest.mark.tools(CLOUDNATIVE_PG, S3)
@pytest.mark.parametrize("method", ["cnpg-in-tree", "cnpg-plugin"])
def test_restore_from_the_record(guarded: Cluster, node: Node, results: Results, method: str) -> None:
    require_storage(guarded, node)
    orders = Database(guarded, node, f"kept-{method}")
    shop = orders.shop
    credentials = f"--filename={storage.HERE}/credentials.yaml"
    shop.kubectl("apply", credentials)
    text = Path(storage.HERE, f"{method}.yaml").read_text().replace("NAMESPACE", shop.namespace)
    *stores, source = yaml.safe_load_all(text)
    for manifest in (*stores, shop.database(1) | {"spec": source["spec"] | shop.database(1)["spec"]}):
        shop.apply(manifest)
    orders.fill()

    delete = f"kubectl delete namespace {shop.namespace}"
    denial = orders.denied(delete)
    orders.assert_intact()
    orders.follow(denial, "echo")
    until("the backup to count", lambda: orders.shell(f"{delete} --dry-run=server"), timeout=400, interval=3)
    orders.shell(delete)
    results.add(f"{method}: a namespace", "", "denied; after the printed backup, it was deleted completely")

    record = guarded.firebreak("backups", "--deleted", f"{shop.namespace}/orders").stdout
    assert "Secrets that a restore needs: s3\n" in record, record
    assert "backups-secret" not in record
    guarded.kubectl("create", "namespace", shop.namespace)
    shop.kubectl("apply", credentials)
    guarded.kubectl("apply", "--filename=-", stdin=record)
    shop.wait_healthy()
    orders.assert_intact()
    results.add(f"{method}: a restore from the record", "", f"the client read its {ROWS} rows")

    orders.follow(orders.denied(delete), "kubectl annotate")
    orders.shell(delete)
    orders.assert_operator_was_never_denied()
    results.add(f"{method}: a namespace, confirmed", "", "it was deleted completely")


@pytest.mark.parametrize(
    "operator",
    [pytest.param(each, id=each.name, marks=pytest.mark.tools(CLOUDNATIVE_PG, each.tool, S3)) for each in OPERATORS],
)
def test_restore_drill(guarded: Cluster, node: Node, results: Results, operator: Operator) -> None:
    if operator.tool not in guarded.versions():
        pytest.skip(f"not installed: {operator.tool}")
    require_storage(guarded, node)
    source = Source(guarded, operator)
    namespace = source.namespace

    reported = source.start().ends(steps.PASSED)

    assert_never_denied(guarded, namespace.name, operator.tool)
    results.add(f"{operator.name}: a drill with the guard on", reported, "no write was denied, and nothing was left")
    namespace.kubectl("annotate", f"{operator.resource}/source", "firebreak.dev/confirm-deletion=source")
    until("the confirmation", lambda: guarded.kubectl("delete", "namespace", namespace.name, "--dry-run=server"))
    namespace.delete()


@pytest.mark.tools(CLOUDNATIVE_PG)
def test_operator_upgrade(guarded: Cluster, node: Node, results: Results) -> None:
    tools = path_from("CONFORMANCE_TOOLS")
    if not tools or not (upgrade := tools / CLOUDNATIVE_PG / "upgrade").is_dir():
        pytest.skip(f"the tools directory has no {CLOUDNATIVE_PG}/upgrade")
    orders = Database(guarded, node, "kept-upgrade")
    shop = orders.shop
    shop.apply(shop.database(2))
    orders.fill()
    old_version = guarded.versions()[CLOUDNATIVE_PG]
    old_pods = {*shop.pods("primary").values(), *shop.pods("replica").values()}

    def install(directory: Path) -> None:
        scope = f"--namespace={CLOUDNATIVE_PG}"
        guarded.kubectl("apply", "--server-side", "--force-conflicts", scope, f"--filename={directory}/manifests")
        guarded.kubectl("rollout", "status", f"deployment/{CONTROLLERS[CLOUDNATIVE_PG]}", scope, "--timeout=3m")

    def is_replaced() -> bool:
        pods = {*shop.pods("primary").values(), *shop.pods("replica").values()}
        return len(pods) == len(old_pods) and not pods & old_pods

    for archive in upgrade.glob("*.tar"):
        node.load(archive)
    install(upgrade)
    new_version = guarded.versions()[CLOUDNATIVE_PG]
    assert new_version != old_version
    until("the new operator to replace every member", is_replaced, timeout=600, interval=2)
    shop.wait_healthy()
    until("the primary to serve", lambda: orders.sql("SELECT 1"))
    orders.assert_intact()
    delete = f"kubectl delete namespace {shop.namespace}"
    orders.follow(orders.denied(delete), "kubectl annotate")
    orders.shell(delete)
    orders.assert_operator_was_never_denied()
    results.add(f"an upgrade of the operator from {old_version} to {new_version}", "", "no write was denied")
    install(upgrade.parent)
