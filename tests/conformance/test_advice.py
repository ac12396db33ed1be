"""Follows the advice of `risks` on a real CloudNativePG cluster, on three workers with local volumes.

The witnesses are the operator's own objects, and PostgreSQL. The tests share the database, and so have an order.
"""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, Cluster
from conformance.conftest import path_from
from harness import workers
from harness.node import Node, Object
from harness.results import Results
from harness.system import CONFORMANCE, REPOSITORY, run, until

pytestmark = [pytest.mark.tools(CLOUDNATIVE_PG), pytest.mark.unit("advice")]

MANIFESTS = CONFORMANCE / "advice.yaml"
CLUSTER = "clusters.postgresql.cnpg.io/orders"
POSTGRES_USER = 26
POOLER = CONFORMANCE / "advice-pooler.yaml"
POOLER_PODS = "cnpg.io/poolerName=orders-pooler"


class Database:
    def __init__(self, cluster: Cluster, nodes: list[str], namespace: str) -> None:
        self.cluster = cluster
        self.scope = f"--namespace={namespace}"
        self.nodes = nodes
        self.rows = 0

    def follow(self, command: str) -> str:
        """Runs a printed command as it is."""
        return run(*self.cluster.enter, "sh", "-ec", command, timeout=1000)

    def findings(self) -> list[Object]:
        report = self.cluster.firebreak("risks", self.scope, "--output=json").stdout
        found: list[Object] = json.loads(report)["findings"]
        return found

    def pods(self) -> list[Object]:
        found = self.cluster.get("pods", self.scope, "--selector=cnpg.io/podRole=instance")
        pods: list[Object] = found.get("items", [])
        return pods

    def primary(self) -> str:
        return str(self.cluster.get(CLUSTER, self.scope)["status"].get("currentPrimary"))

    def sql(self, statement: str) -> str:
        psql = ["psql", "--tuples-only", "--no-align", "--set=ON_ERROR_STOP=1", f"--command={statement}"]
        return self.cluster.kubectl("exec", self.scope, self.primary(), "--container=postgres", "--", *psql).strip()

    def is_settled(self) -> bool:
        """Whether all instances run with the present anti-affinity, and replicate."""
        resource = self.cluster.get(CLUSTER, self.scope)
        spec, status, pods = resource["spec"], resource.get("status", {}), self.pods()
        wanted = spec["affinity"].get("topologyKey", "kubernetes.io/hostname")
        if spec["affinity"].get("podAntiAffinityType") == "required":
            rules = (pod["spec"]["affinity"]["podAntiAffinity"] for pod in pods)
            terms = (rule.get("requiredDuringSchedulingIgnoredDuringExecution", [{}])[0] for rule in rules)
            if any(term.get("topologyKey") != wanted for term in terms):
                return False
        return bool(
            status.get("phase") == "Cluster in healthy state"
            and status.get("readyInstances") == len(pods) == spec["instances"]
            and self.sql("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'") == str(len(pods) - 1)
        )

    def settle(self) -> None:
        until("the database to be healthy", self.is_settled, timeout=600, interval=2)

    def write(self) -> None:
        """Commits a row, and checks that all earlier ones are there."""
        self.rows += 1
        self.sql(f"CREATE TABLE IF NOT EXISTS marks (id int); INSERT INTO marks VALUES ({self.rows})")
        assert self.sql("SELECT count(*) FROM marks") == str(self.rows)

    def fail_over(self) -> str:
        old = self.primary()
        self.cluster.kubectl("delete", "pod", old, self.scope, "--grace-period=1")
        until("another primary", lambda: self.primary() != old, timeout=180, interval=1)
        self.settle()
        self.write()
        return f"{self.primary()} took over from {old}, with all {self.rows} rows"


def volume(node: Node, storage_class: str, name: str, worker: str | None = None) -> Object:
    """Returns a volume that is local to `worker`, or else one that every worker can mount."""
    path = f"/shared/{name}"
    node.run("install", "--directory", f"--owner={POSTGRES_USER}", f"--group={POSTGRES_USER}", path)
    spec: Object = {
        "storageClassName": storage_class,
        "accessModes": ["ReadWriteOnce"],
        "capacity": {"storage": "1Gi"},
        "hostPath": {"path": path},
    }
    if worker:
        on_worker = {"key": "kubernetes.io/hostname", "operator": "In", "values": [worker]}
        spec["nodeAffinity"] = {"required": {"nodeSelectorTerms": [{"matchExpressions": [on_worker]}]}}
    return {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}, "spec": spec}


@contextmanager
def running(database: Database, manifests: str, volumes: list[Object]) -> Iterator[Database]:
    kubectl = database.cluster.kubectl
    kubectl("create", "--filename=-", stdin=yaml.safe_dump_all(volumes))
    until("the operator's webhook", lambda: kubectl("apply", "--filename=-", stdin=manifests))
    try:
        database.settle()
        database.write()
        yield database
    finally:
        kubectl("delete", "--filename=-", "--wait=false", stdin=manifests)
        kubectl("delete", "pods", "--all", database.scope, "--grace-period=1")
        kubectl("delete", "--filename=-", "--wait=false", stdin=yaml.safe_dump_all(volumes))


@pytest.fixture(scope="module")
def database(request: pytest.FixtureRequest, cluster: Cluster) -> Iterator[Database]:
    tools = path_from("CONFORMANCE_TOOLS")
    if not (tools and cluster.installation and CLOUDNATIVE_PG in cluster.versions()):
        pytest.skip(f"needs the real node, with {CLOUDNATIVE_PG}")
    node: Node = request.getfixturevalue("node")
    (node.state / "bin/kubectl-cnpg").symlink_to(tools / CLOUDNATIVE_PG / "kubectl-cnpg")
    with workers.joined(node, ["a", "b", "c"], sorted((tools / CLOUDNATIVE_PG).glob("*.tar"))) as nodes:
        volumes = [volume(node, "workers", worker, worker) for worker in nodes]
        with running(Database(cluster, nodes, "advice"), MANIFESTS.read_text(), volumes) as database:
            yield database


@pytest.fixture
def movable(database: Database, node: Node) -> Iterator[Database]:
    """A second database, whose members are on different workers, but whose volumes do not keep them there."""
    name = "movable"
    namespace, storage_class, resource = yaml.safe_load_all(MANIFESTS.read_text())
    namespace["metadata"]["name"] = storage_class["metadata"]["name"] = resource["metadata"]["namespace"] = name
    resource["spec"] |= {"instances": 3, "enablePDB": True}
    resource["spec"]["storage"]["storageClass"] = name
    resource["spec"]["affinity"]["podAntiAffinityType"] = "required"
    manifests = yaml.safe_dump_all([namespace, storage_class, resource])
    volumes = [volume(node, name, f"{name}-{index}") for index in range(3)]
    with running(Database(database.cluster, database.nodes, name), manifests, volumes) as movable:
        yield movable


@pytest.fixture
def without_plugins(database: Database) -> Iterator[None]:
    """Removes the Services by which the operator and firebreak find plugins, for one test."""
    cluster = database.cluster
    selection = ["services", "--all-namespaces", "--selector=cnpg.io/pluginName"]
    services = cluster.get(*selection).get("items", [])
    cluster.kubectl("delete", *selection)
    yield
    for service in services:
        service["metadata"] = {key: service["metadata"][key] for key in ("name", "namespace", "labels", "annotations")}
        cluster.kubectl("create", "--filename=-", stdin=json.dumps(service))


def follow_fix(reason: str, database: Database, results: Results) -> None:
    """Runs the commands of a finding. They must end it, add none that is as severe, and leave failovers working."""
    before = {finding["reason"]: finding for finding in database.findings()}
    assert before[reason]["changes"], before[reason]
    pods = {pod["metadata"]["uid"] for pod in database.pods()}

    for change in before[reason]["changes"]:
        database.follow(change["command"])

    database.settle()
    until("the finding to end", lambda: all(finding["reason"] != reason for finding in database.findings()))
    severities = ["Critical", "High", "Medium", "Low", "Unknown"]
    as_severe = severities[: severities.index(before[reason]["severity"]) + 1]
    assert [new for new in database.findings() if new["reason"] not in before and new["severity"] in as_severe] == []
    restarted = not pods & {pod["metadata"]["uid"] for pod in database.pods()}
    assert restarted == before[reason]["restartsMembers"]
    results.add(f"Fix for {reason}", before[reason]["fix"], database.fail_over())


@pytest.mark.parametrize("reason", ["NodeLossTakesAllMembers", "NoBudget", "BudgetBlocksDrains"])
def test_fix_ends_its_finding_and_a_failover_still_works(reason: str, database: Database, results: Results) -> None:
    if reason == "BudgetBlocksDrains":
        second = ["poddisruptionbudget", "second", "--selector=cnpg.io/cluster=orders", "--min-available=3"]
        database.cluster.kubectl("create", *second, database.scope)
    follow_fix(reason, database, results)


def test_zone_rule_is_advised_only_for_members_that_can_move(
    database: Database, movable: Database, results: Results
) -> None:
    reason = "ZoneSpreadNotEnforced"
    assert all(finding["reason"] != reason for finding in database.findings())
    follow_fix(reason, movable, results)


@pytest.mark.usefixtures("without_plugins")
def test_missing_plugin_gets_a_warning(database: Database, results: Results) -> None:
    plugins = json.dumps({"spec": {"plugins": [{"name": "barman-cloud.cloudnative-pg.io", "isWALArchiver": True}]}})
    patch = f"kubectl patch {CLUSTER} {database.scope} --dry-run=server --type=merge -p '{plugins}' 2>&1"
    until("the warning", lambda: "install the plugin first" in database.follow(patch))
    results.add("Entry for a missing plugin", "a warning", "the operator's webhook admitted it")


def test_printed_steps_drain_every_worker_while_writes_go_on(database: Database, results: Results) -> None:
    cluster = database.cluster
    policies = f"--filename={REPOSITORY}/policies/baseline.yaml"
    pods = {pod["metadata"]["uid"] for pod in database.pods()}
    # The first node runs the control plane, and has no other to give way to.
    cluster.kubectl("label", "nodes", *database.nodes, "firebreak.dev/drain=pending")
    cluster.kubectl("apply", policies)
    waves = 0
    try:
        plan = "firebreak risks --drain-order --wait 10m"
        while plan:
            wave = json.loads(database.follow(f"{plan} --output=json"))["waves"][0]
            waves, plan = waves + 1, ""
            assert wave["down"] == []
            for command in (step["command"] for step in wave["steps"]):
                if command is None:
                    # This is when the nodes would be upgraded.
                    database.write()
                elif "--drain-order" in command:
                    plan = command
                else:
                    database.follow(command)
        database.settle()

        primary = next(pod for pod in database.pods() if pod["metadata"]["name"] == database.primary())
        worker = primary["spec"]["nodeName"]
        database.follow(f"firebreak risks --may-drain {worker} --wait 5m")
        database.follow(f"kubectl drain {worker} --ignore-daemonsets --delete-emptydir-data --timeout 5m")
        until("a write", lambda: database.sql("SELECT pg_is_in_recovery()") == "f")
        database.write()
        others = [cluster.firebreak("risks", f"--may-drain={node}") for node in database.nodes if node != worker]
        assert [answer.returncode for answer in others] == [1, 1]
        cluster.kubectl("uncordon", worker)
    finally:
        cluster.kubectl("delete", policies)
    database.settle()
    assert waves == len(database.nodes)
    assert not pods & {pod["metadata"]["uid"] for pod in database.pods()}
    results.add(
        "Drain order and gate", f"{waves} waves, nothing down", f"a write in each wave; all {database.rows} rows"
    )


def nodes_of_pooler(database: Database) -> list[str]:
    pods = database.cluster.get("pods", database.scope, f"--selector={POOLER_PODS}").get("items", [])
    return [
        pod["spec"]["nodeName"]
        for pod in pods
        if "deletionTimestamp" not in pod["metadata"]
        and any(status["ready"] for status in pod["status"].get("containerStatuses", []))
    ]


def failed_connections_during_drain(database: Database, worker: str) -> int:
    """Drains only the pooler from a worker, while a client connects for 30 s."""
    connect = "pg_isready --quiet --timeout=1 --host=orders-pooler.advice.svc"
    loop = f"touch $0; while ((SECONDS < 30)); do {connect} || echo failed; sleep 0.2; done; rm $0"
    marker = "/controller/connecting"
    in_primary = ["exec", database.scope, database.primary(), "--container=postgres", "--"]
    kubectl = database.cluster.kubectl
    until("a connection", lambda: kubectl(*in_primary, *connect.split()) == "")
    with ThreadPoolExecutor() as pool:
        client = pool.submit(kubectl, *in_primary, "bash", "-c", loop, marker)
        until("the client", lambda: kubectl(*in_primary, "ls", marker))
        kubectl("drain", worker, f"--pod-selector={POOLER_PODS}", "--delete-emptydir-data")
        failures = client.result().count("failed")
    kubectl("uncordon", worker)
    return failures


def test_gate_is_closed_for_the_last_pod_of_a_pooler(database: Database, results: Results) -> None:
    cluster = database.cluster
    cluster.kubectl("apply", f"--filename={POOLER}")
    [worker] = until("the pooler", lambda: nodes_of_pooler(database), timeout=120)
    refusal = cluster.firebreak("risks", f"--may-drain={worker}")
    assert refusal.returncode == 1
    assert "give it a pod on another node first" in refusal.stdout
    with_one = failed_connections_during_drain(database, worker)

    cluster.kubectl("scale", f"--filename={POOLER}", "--replicas=2")
    until("two pods of the pooler", lambda: len(nodes_of_pooler(database)) == 2, timeout=120)
    worker = nodes_of_pooler(database)[0]
    database.follow(f"firebreak risks --may-drain {worker} --wait 5m")
    with_two = failed_connections_during_drain(database, worker)
    cluster.kubectl("delete", f"--filename={POOLER}")

    # A connection can still reach the evicted pod until the Service's rules have changed.
    assert with_one > with_two + 2
    witnessed = f"{with_one} failed connections with one pod, {with_two} with two"
    results.add("Drain of a Pooler", "refused with one pod, allowed with two", witnessed)
