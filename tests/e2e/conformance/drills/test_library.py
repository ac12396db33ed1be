"""What `init experiment --library` prints, on a real CloudNativePG Cluster with every guard on and the draft policies.

Only durations and sizes are changed. A client that connects for each write is the witness.
"""

from collections.abc import Callable, Iterator

import pytest
import yaml

from conformance.audit import seconds
from conformance.cluster import CHAOS_MESH, CLOUDNATIVE_PG, S3, Cluster
from conformance.drills.replicated import Replicated
from conformance.estate import QUICK
from conformance.library import CLOUDNATIVE_PG as EXPERIMENTS
from conformance.sandbox import documents
from harness import client, images
from harness.node import Node, Object
from harness.results import Results
from harness.runs import outcome
from harness.system import E2E, REPOSITORY, CommandError, until

pytestmark = pytest.mark.tools(CHAOS_MESH, CLOUDNATIVE_PG, S3)

# What shows a fault that the client does not notice.
SIGNS = {
    "C06": "ps | grep -q [s]tress-ng",
    "C07": "ps | grep -q [s]tress-ng",
    "C08": "ps | grep -q [m]emStress",
    "C21": "ps | grep -q '[I]NSERT waiting'",
}


class Database(Replicated):
    def query(self, statement: str) -> list[str]:
        return self.kubectl(
            "exec", self.primary(), "--container=postgres", "--", "psql", "app", "-qtAc", statement
        ).split()

    def writes(self) -> list[client.Write]:
        return client.parse(self.kubectl("logs", "client"))

    def draft(self, key: str) -> list[Object]:
        """Returns what the command prints, once the database has settled."""

        def printed() -> str:
            result = self.cluster.firebreak("init", "experiment", f"{self.name}/source", "--context", "--library", key)
            print(result.stderr, end="")
            return result.stdout

        until("three members", self.is_whole, timeout=600, interval=2)
        return list(yaml.safe_load_all(until(f"the draft of {key}", printed, timeout=60, interval=5)))

    def run(self, objects: list[Object], meanwhile: Callable[[], object] = lambda: None) -> Object:
        """Applies a draft with short durations, and returns the status of one run."""
        experiment = experiment_in(objects)
        shorten(experiment["spec"])
        self.kubectl("apply", "--filename=-", stdin=yaml.safe_dump_all(objects))
        started = self.cluster.firebreak("run", f"{self.name}/{experiment['metadata']['name']}")
        assert started.returncode == 0, started.stderr
        run = started.stdout.split()[0]
        if experiment["spec"].get("approval") == "Required":
            until("the approval", lambda: self.cluster.firebreak("approve", run).returncode == 0)

        def closed() -> Object | None:
            meanwhile()
            status: Object = self.get("experimentrun", run.split("/")[1]).get("status", {})
            return status if status.get("phase") == "Closed" else None

        status = until(f"{run} to close", closed, timeout=600, interval=2)
        self.kubectl("delete", "--filename=-", stdin=yaml.safe_dump_all(objects))
        print(run, outcome(status), status["message"], status.get("injection"))
        return status


def experiment_in(objects: list[Object]) -> Object:
    return next(document for document in objects if document["kind"] == "SanctionedExperiment")


def shorten(spec: Object) -> None:
    for part, fields in QUICK.items():
        spec[part] = spec.get(part, {}) | fields
    fault = spec.get("template", {}).get("spec", {})
    if "duration" in fault:
        fault["duration"] = "20s"
    if memory := fault.get("stressors", {}).get("memory"):
        memory["size"] = "1%"
    for container in fault.get("template", {}).get("spec", {}).get("containers", []):
        next(variable for variable in container["env"] if variable["name"] == "DURATION")["value"] = "30"


@pytest.fixture(scope="module")
def database(with_storage: Cluster, node: Node) -> Iterator[Database]:
    if missing := {CHAOS_MESH, CLOUDNATIVE_PG} - set(with_storage.versions()):
        pytest.skip(f"not installed: {', '.join(sorted(missing))}")
    node.load(images.kubectl(node.state / "kubectl-image"))
    database = Database(with_storage)
    try:
        database.kubectl("delete", f"--filename={REPOSITORY}/manifests/probes.yaml")
        database.kubectl(
            "create", "secret", "generic", "login", "--from-literal=username=app", "--from-literal=password=app"
        )
        database.kubectl("label", "secret", "login", "cnpg.io/reload=true")
        database.create(
            bootstrap={"initdb": {"database": "app", "owner": "app", "secret": {"name": "login"}}},
            resources={"limits": {"memory": "1Gi"}},
        )
        database.query("CREATE TABLE client_writes (id int PRIMARY KEY); GRANT ALL ON client_writes TO app")
        database.kubectl("create", "configmap", "pods", f"--from-file={E2E}/pods/writer.py")
        [pod] = documents(E2E / "manifests/pg-client.yaml")
        pod["spec"]["containers"][0]["command"][-1:] = ["source-rw", "0", "new"]
        database.kubectl("apply", "--filename=-", stdin=yaml.safe_dump(pod | {"metadata": {"name": "client"}}))
        with with_storage.fully_guarded(f"runs.enabledIn={{{database.name}}}", "runs.probeExec=true"):
            yield database
    finally:
        database.delete()


def test_job_that_does_nothing_proves_nothing(database: Database) -> None:
    objects = database.draft("C21")
    experiment_in(objects)["spec"]["template"]["spec"]["template"]["spec"]["containers"][0]["args"] = ["sleep 10"]
    status = database.run(objects)
    assert (outcome(status), status.get("score")) == ("Inconclusive (InjectionUnconfirmed)", None)
    assert status["message"].startswith("injection not verified")


def test_io_fault_is_skipped_on_a_read_only_root(database: Database) -> None:
    objects = database.draft("C04")
    template = experiment_in(objects)["spec"]["template"]
    template["kind"] = "IOChaos"
    template["spec"] |= {"action": "latency", "delay": "1s", "volumePath": "/var/lib/postgresql/data", "duration": "1m"}
    assert outcome(database.run(objects)) == "Skipped (FaultCannotWork)"


def test_failover_needs_no_exemption_and_is_denied_to_others(database: Database) -> None:
    [experiment] = database.draft("C02")
    for annotations, reason in [({}, "PrimaryAtRisk"), ({"firebreak.dev/fence": "1"}, "NotOfItsRun")]:
        kill = experiment["spec"]["template"] | {"metadata": {"name": "kill", "annotations": annotations}}
        with pytest.raises(CommandError, match=reason):
            database.kubectl("create", "--filename=-", stdin=yaml.safe_dump(kill))


@pytest.mark.parametrize("key", [file["metadata"]["labels"]["firebreak.dev/library"] for file in EXPERIMENTS])
def test_experiment(key: str, database: Database, node: Node, results: Results) -> None:
    signs: list[str] = []
    look = f"busybox {SIGNS.get(key, 'true')} && echo seen || true"
    status = database.run(database.draft(key), lambda: signs.append(node.run("sh", "-c", look)))
    assert outcome(status) == "Passed (Recovered)", status["message"]
    assert any(signs)

    until("the client to write with its original password", lambda: database.writes()[-1].acknowledged)
    writes = database.writes()
    stored = set(map(int, database.query("SELECT id FROM client_writes")))
    assert {write.row for write in writes if write.acknowledged} <= stored
    witnessed = client.downtime(writes, seconds(status["askedAt"]), seconds(status["since"]))
    reported = status["clients"]["newConnections"]["downtimeSeconds"]
    results.add(
        f"Library: {key}", f"down {reported:.1f} s; {status['injection']['evidence']}", f"down {witnessed:.1f} s"
    )
    if key == "C30":
        assert witnessed > 20, "the client does not read the Secret, so the other password locks it out"
    elif key != "C21":  # That locks only the probe's table.
        assert client.is_close(reported, witnessed)


@pytest.mark.parametrize(
    ("objective", "limit", "reason"),
    [
        ("maxDowntime", "20s", "DowntimeExceeded"),
        ("minAvailability", 99.9, "AvailabilityMissed"),
        ("maxLatency", "1ms", "LatencyExceeded"),
    ],
)
def test_missed_objective_fails(objective: str, limit: object, reason: str, database: Database) -> None:
    objects = database.draft("C21")
    experiment_in(objects)["spec"]["objectives"][objective] = limit
    assert outcome(database.run(objects)) == f"Failed ({reason})"
