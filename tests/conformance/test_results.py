"""The results of runs on the real CloudNativePG with the real Chaos Mesh, against what independent clients saw."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

import pytest

from conformance.cluster import CHAOS_MESH, CLOUDNATIVE_PG, CONTROLLERS, Cluster
from conformance.estate import CLUSTERS, NAMESPACE, QUICK, Estate
from conformance.sandbox import LABEL, documents
from conformance.scenario import default_policies
from harness import client, enforcer
from harness.node import Object
from harness.results import Results
from harness.runs import outcome
from harness.system import CONFORMANCE, REPOSITORY, until

pytestmark = pytest.mark.tools(CLOUDNATIVE_PG, CHAOS_MESH)

STEPS = ["replica-loss", "failover", "chaos-mesh-partition"]
WRITES = {"name": "writes", "interval": "1s", "maxFailedPercent": 100, "sql": {"mode": "WriteThenRead"}}


@pytest.fixture(scope="module")
def estate(request: pytest.FixtureRequest, cluster: Cluster) -> Iterator[Estate]:
    if not (cluster.installation and {CLOUDNATIVE_PG, CHAOS_MESH} <= cluster.versions().keys()):
        pytest.skip(f"needs the real node, with {CLOUDNATIVE_PG} and {CHAOS_MESH}")
    estate = Estate(cluster, request.getfixturevalue("node"))
    try:
        estate.create()
        cluster.label_for_runs(NAMESPACE)
        cluster.wait_until_runs_are_enabled(NAMESPACE)
        yield estate
    finally:
        estate.delete()


@contextmanager
def protected(estate: Estate, policies: list[Object]) -> Iterator[None]:
    estate.protect(*policies)
    try:
        yield
    finally:
        estate.cluster.kubectl("delete", "blastradiuspolicies,exemptions", f"--selector={LABEL}={NAMESPACE}")
        estate.cluster.kubectl("delete", "emergencystops", "--all")


@pytest.fixture
def failovers_allowed(estate: Estate) -> Iterator[None]:
    """Applies the default policies, except that a primary with a healthy standby may be hit."""
    policies = default_policies()
    for limits in (policy["spec"]["limits"] for policy in policies):
        if "database" in limits:
            limits["database"]["primary"] = "WithHealthyStandby"
    with protected(estate, policies):
        yield


def crash(name: str, **more: object) -> Object:
    """Returns the spec of the step `failover`."""
    fault = {"native": {"podDelete": {"grace": "1s"}}, "targets": "Primary", "safety": {"probes": [WRITES]}}
    return {"database": {"kind": "Cluster", "name": name}, "recovery": {"deadline": "5m"}, **fault, **more}


@pytest.mark.usefixtures("failovers_allowed")
def test_suite_takes_three_clusters_through_its_steps(estate: Estate, results: Results) -> None:
    own = QUICK | {"minimumInterval": "1s"}
    steps = [{"name": name, "experiment": own} for name in STEPS]
    steps[-1]["experiment"] = own | {"template": {"spec": {"duration": "20s"}}}
    spec = {"selector": {"namespaces": [NAMESPACE]}, "every": "2h", "startInterval": "1s", "steps": steps}
    suite = estate.own("suite")

    def ended() -> Object | None:
        status: Object = estate.cluster.get("experimentsuite", suite).get("status", {})
        return (
            status
            if status.get("selected")
            and status["due"] == 0
            and status["openRuns"] == 0
            and (status["proven"] + status["failing"] == status["selected"] or status["overdue"])
            else None
        )

    with ExitStack() as stack:
        for name in estate.databases:
            stack.enter_context(estate.clients(name))
        estate.apply_global(
            {
                "apiVersion": "firebreak.dev/v1alpha1",
                "kind": "ExperimentSuite",
                "metadata": {"name": "suite"},
                "spec": spec,
            }
        )
        stack.callback(estate.cluster.kubectl, "delete", "experimentsuite", suite)
        status = until("the suite to end", ended, timeout=1500, interval=5)

        runs = {run["metadata"]["name"]: run for run in estate.get("experimentruns")["items"]}
        closed = {name: estate.finish(name) for name in runs}
        assert status["proven"] == len(estate.databases), status
        passed = {name: it for name, it in closed.items() if it["outcome"] != "Skipped"}
        assert len(passed) == len(STEPS) * len(estate.databases)
        for name, run in passed.items():
            said, seen = estate.compare(runs[name]["spec"]["frozen"]["database"]["name"], run)
            results.add(f"Suite: {name}", f"{outcome(run)}; {said}; {run['injection']['evidence']}", seen)
            assert ("roleChangeSeconds" in run["metrics"]) == ("-failover-" in name)
            assert (run["clients"]["writes"]["lost"], run["clients"]["writes"]["membersCompared"]) == (0, 3)


@pytest.mark.usefixtures("failovers_allowed")
def test_failover_is_measured_through_a_pooler(estate: Estate, results: Results) -> None:
    probe = WRITES | {"sql": {"mode": "WriteThenRead", "host": f"pooled-pooler.{NAMESPACE}.svc", "tls": "Encrypt"}}
    with estate.clients("pooled", "pooler"):
        status = estate.finish(
            estate.begin("through-pooler", crash("pooled", safety={"probes": [probe], "maxNoPrimary": "2m"}))
        )
        said, seen = estate.compare("pooled", status)
    results.add("Failover through a Pooler", f"{outcome(status)}; {said}", seen)
    assert outcome(status) == "Passed (Recovered)"


@pytest.mark.usefixtures("failovers_allowed")
def test_slow_failover_fails(estate: Estate, results: Results) -> None:
    spec = crash("plain", objectives={"maxDowntime": "1m"}, safety={"probes": [WRITES], "maxNoPrimary": "4m"})
    with estate.clients("plain"):
        with estate.cluster.without(CLOUDNATIVE_PG, f"deployment/{CONTROLLERS[CLOUDNATIVE_PG]}"):
            run = estate.begin("slow-failover", spec)
            estate.reach(run, "injectedAt")
            estate.sleep(60)
        status = estate.finish(run)
        said, seen = estate.compare("plain", status)
    results.add("Control: failover without the operator for a minute", f"{outcome(status)}; {said}", seen)
    assert (outcome(status), status["score"]) == ("Failed (DowntimeExceeded)", 50)


@pytest.mark.usefixtures("failovers_allowed")
def test_probe_of_another_database_is_inconclusive(estate: Estate, results: Results) -> None:
    probe = WRITES | {"sql": {"mode": "WriteThenRead", "host": f"pg-eu-rw.{NAMESPACE}", "caSecret": "pg-eu-ca"}}
    spec = crash("plain", safety={"probes": [probe]}, objectives={"maxDowntime": "5s"})
    with estate.clients("plain"):
        status = estate.finish(estate.begin("wrong-database", spec))
        writes = estate.writes("plain", "newConnections")
    downtime = client.downtime(writes, writes[0].time, writes[-1].time)
    results.add(
        "Control: probe of another database", f"{outcome(status)}; {status['message']}", f"down {downtime:.1f} s"
    )
    assert downtime > 5
    assert outcome(status) == "Inconclusive (ObservationGap)"
    assert "downtimeSeconds" not in status["metrics"]


@pytest.mark.usefixtures("failovers_allowed")
def test_run_is_skipped_when_its_experiment_is_deleted(estate: Estate, results: Results) -> None:
    run = estate.begin("withdrawn", crash("plain", preflight={"stableFor": "30s"}))
    estate.reach(run, "phase", "Preflight")
    estate.kubectl("delete", "sanctionedexperiment", "withdrawn")
    status = estate.finish(run)
    results.add("Experiment deleted in pre-flight", outcome(status), "no fault was requested")
    assert (outcome(status), status.get("askedAt")) == ("Skipped (UserAbort)", None)


@pytest.mark.usefixtures("failovers_allowed")
def test_partition_that_cuts_nothing_is_inconclusive(estate: Estate, results: Results) -> None:
    spec = crash("plain", native={"partition": {"duration": "1m"}}, targets="Replicas")
    estate.settle("plain")
    senders = "SELECT string_agg(pid::text, ',' ORDER BY pid) FROM pg_stat_replication"
    before = estate.sql("plain", senders)
    with enforcer.enforcing(estate.node):
        status = estate.finish(estate.begin("cuts-nothing", spec))
    assert estate.sql("plain", senders) == before
    results.add(
        "Control: NetworkPolicy on a standby",
        f"{outcome(status)}; {status['message']}",
        "the same WAL senders throughout",
    )
    assert outcome(status) == "Inconclusive (InjectionUnconfirmed)"
    assert "replication went on" in status["message"]


@pytest.mark.usefixtures("failovers_allowed")
def test_frozen_replication_loses_writes(estate: Estate, results: Results) -> None:
    # The standbys must not notice the freeze before the primary crashes.
    patience = '--patch={"spec": {"postgresql": {"parameters": {"wal_receiver_timeout": "2min"}}}}'
    estate.kubectl("patch", CLUSTERS, "plain", "--type=merge", patience)
    until("the setting", lambda: estate.sql("plain", "SHOW wal_receiver_timeout") == "2min")
    spec = crash(
        "plain", load={"connections": 4, "writesPerSecond": 40}, preflight={"stableFor": "12s", "maxLag": "1m"}
    )
    with estate.clients("plain"):
        senders = estate.sql("plain", "SELECT pid FROM pg_stat_replication").split()
        run = estate.begin("frozen", spec)
        estate.reach(run, "goodSince")
        estate.on_primary("plain", "bash", "-c", f"kill -STOP {' '.join(senders)}")
        status = estate.finish(run)
        stored = set(map(int, estate.sql("plain", "SELECT id FROM client_writes").split()))
        lost = [
            it.time for it in estate.writes("plain", "heldConnection")[:-50] if it.acknowledged and it.row not in stored
        ]
    writes, span = status["clients"]["writes"], max(lost) - min(lost)
    results.add(
        "Control: frozen replication", f"{outcome(status)}; {writes}", f"{len(lost)} writes lost over {span:.1f} s"
    )
    assert (outcome(status), status["score"]) == ("Failed (DataInconsistency)", 0)
    assert client.is_close(writes["lostSeconds"], span)
    assert 20 * span < writes["lost"] <= 50 * (span + 1)


@pytest.mark.usefixtures("failovers_allowed")
def test_chaos_mesh_kill_fails_max_no_primary_and_closes_despite_its_finalizer(
    estate: Estate, results: Results
) -> None:
    spec = documents(REPOSITORY / "manifests/experiments/c02-primary-pod-kill.yaml")[0]["spec"]
    del spec["backup"]
    spec["safety"]["maxNoPrimary"] = "2s"
    refusal = f"--filename={CONFORMANCE}/kept-finalizer.yaml"
    estate.cluster.kubectl("apply", refusal)
    try:
        with estate.clients("pg-eu"):
            status = estate.finish(estate.begin("impatient", spec))
            said, seen = estate.compare("pg-eu", status)
    finally:
        estate.cluster.kubectl("delete", refusal)
    annotations = estate.witness.latest("podchaos")["metadata"]["annotations"]
    results.add("C02 with maxNoPrimary: 2s, and a finalizer that stays", f"{outcome(status)}; {said}", seen)
    assert (status["reason"], status["score"]) == ("NoWritableMember", 50)
    assert annotations["chaos-mesh.chaos-mesh.org/cleanFinalizer"] == "forced"
    assert not estate.get("podchaos").get("items")
