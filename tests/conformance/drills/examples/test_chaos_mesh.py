"""The stacks' experiments for Chaos Mesh, except the delay, which needs netem, and the drill of three regions.

Each has two witnesses. One must see the fault in the pods that the run names, in no other, and not afterwards. The
other is a client.
"""

import re
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

import pytest

from conformance.audit import seconds
from conformance.cluster import CHAOS_MESH, CLOUDNATIVE_PG, S3, Cluster
from conformance.drills.examples.example import Example
from conformance.drills.examples.test_cloudnative_pg import Postgres, deploy_proposal
from conformance.drills.examples.test_pake import PYTHON, WORKERS, deploy_application, deploy_databases
from conformance.drills.replicated import CLUSTERS
from harness.node import Node, Object
from harness.system import until

pytestmark = pytest.mark.tools(CHAOS_MESH, S3)

API = "http://pake-api.pake-api:8080/health"
POSTGRES = "pake-postgresql-primary.database:5432"
REDIS = "pake-redis-master.database:6379"
CHROMA = "chromadb.database:8000"
LEDGER = "cluster.cnpg-test.test-cluster"
APPLICATION_NAMESPACES = ["pake-api", "pake-ai"]
# With cgroup v1, only the hierarchy of the CPU counts. Chaos Mesh leaves the process in its daemon's unified one.
STRESS_CGROUPS = """
for stat in $(grep -ls '(stress-ng-cpu)' /proc/[0-9]*/stat); do
  grep -s '[:,]cpu[:,]' "${stat%stat}cgroup" || cat "${stat%stat}cgroup" || true
done
"""
# A time at which a witness saw a fault, and the pod that had it.
Sighting = tuple[float, str]


class Proposal(Postgres):
    # As shipped. A shorter fault would end before the liveness probe restarts the standby.
    fault_seconds = 60

    def deploy(self) -> None:
        # test_cloudnative_pg.py archives a Cluster of the same name, and two cannot share a path.
        deploy_proposal(self, serverName="chaos-mesh")
        self.sql("GRANT pg_monitor TO app")
        self.prepare_runs()

    def silent_standbys(self) -> set[str]:
        """Returns those from which the primary has no recent confirmation, although the client keeps writing."""
        recent = "SELECT application_name FROM pg_stat_replication WHERE reply_time > now() - interval '3 seconds'"
        status = self.status()
        return set(status["instanceNames"]) - {status["currentPrimary"], *self.sql(recent).split()}

    def tear_down(self) -> None:
        self.remove("sanctionedexperiments", CLUSTERS)
        self.delete(f"namespace {self.namespace}")


class Pake(Example):
    # The slowest probe asks every 20 s.
    fault_seconds = 30

    def deploy(self, node: Node) -> None:
        deploy_databases(self, node)

        # The application only connects to ChromaDB, so any server can stand in.
        [chroma] = self.declared("Deployment", "chromadb")
        server = {"name": "chromadb", "image": PYTHON, "command": ["python3", "-m", "http.server", "8000"]}
        server_probe = {"readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 2}}
        chroma["spec"]["template"]["spec"] = {"containers": [server | server_probe], "terminationGracePeriodSeconds": 1}
        self.apply(chroma, *self.declared("Service", "chromadb"))

        script = Path(__file__).with_name("dependent.py").read_text()
        deploy_application(self, "-c", script, POSTGRES, REDIS, CHROMA)
        self.kubectl("rollout", "status", "deployment/chromadb", "--timeout=2m")
        self.start_client("postgres:e2e", "/pods/caller.py", API, WORKERS)
        self.prepare_runs()

    def timeouts(self, since: float) -> dict[str, list[Sighting]]:
        """Returns the connections to each dependency that got no answer, by the logs of the application's pods."""
        found: dict[str, list[Sighting]] = {}
        for namespace in APPLICATION_NAMESPACES:
            options = [f"--namespace={namespace}", "--selector=app", "--prefix", "--tail=-1"]
            log = self.cluster.kubectl("logs", *options)
            for pod, at, dependency in re.findall(r"^\[pod/(\S+)/\S+\] ([\d.]+) (\S+)$", log, re.MULTILINE):
                if float(at) > since:
                    found.setdefault(dependency, []).append((float(at), pod))
        return found

    def stressed_pods(self, node: Node) -> set[str]:
        """Returns the pods in whose cgroups the node's kernel is running a worker of stress-ng."""
        if not (cgroups := node.run("sh", "-c", STRESS_CGROUPS)):
            return set()
        return {
            pod["metadata"]["name"]
            for pod in self.cluster.get("pods", "--all-namespaces")["items"]
            for container in pod["status"].get("containerStatuses", [])
            if "containerID" in container and container["containerID"].removeprefix("containerd://") in cgroups
        }

    def turn_fallback_off(self) -> None:
        scope = "--namespace=pake-api"
        self.cluster.kubectl("set", "env", "deployment/pake-api", scope, "FALLBACK=off")
        self.cluster.kubectl("rollout", "status", "deployment/pake-api", scope, "--timeout=2m")
        until("the old pods to end", lambda: len(self.cluster.get("pods", scope)["items"]) == 3)
        self.wait_for_client()

    def tear_down(self) -> None:
        self.remove("sanctionedexperiments", "statefulsets")
        for namespace in (*APPLICATION_NAMESPACES, self.namespace):
            self.delete(f"namespace {namespace}")


def run_watched(stack: Example, experiment: str, faulty_pods: Callable[[], set[str]]) -> tuple[Object, list[Sighting]]:
    """Runs an experiment that must pass, and asks a witness every two seconds meanwhile."""
    assert faulty_pods() == set()
    sightings: list[Sighting] = []
    with ThreadPoolExecutor(1) as pool:
        run = pool.submit(stack.run_passing, experiment)
        while wait([run], timeout=2).not_done:
            sightings += [(time.time(), pod) for pod in faulty_pods()]
    status = run.result()
    assert faulty_pods() == set()
    return status, sightings


def assert_fault_was_seen(stack: Example, status: Object, sightings: list[Sighting]) -> None:
    """Each pod that the run names, and no other, had the fault for at least half its duration, and only in the run."""
    assert status["injection"]["verified"]
    assert {pod for _, pod in sightings} == {pod["name"] for pod in status["pinned"]}
    for target in status["pinned"]:
        times = [at for at, pod in sightings if pod == target["name"]]
        print(f"{target['name']} had the fault for {max(times) - min(times):.0f} s; {status['injection']['evidence']}")
        assert max(times) - min(times) > stack.fault_seconds / 2
        # The status has whole seconds.
        assert seconds(status["askedAt"]) <= min(times) <= max(times) <= seconds(status["since"]) + 1


@pytest.fixture(scope="module")
def with_chaos_mesh(guarded: Cluster) -> Cluster:
    if CHAOS_MESH not in guarded.versions():
        pytest.skip(f"not installed: {CHAOS_MESH}")
    return guarded


@pytest.mark.tools(CLOUDNATIVE_PG)
class TestCnpgProposal:
    @pytest.fixture(scope="class")
    @classmethod
    def stack(cls, with_chaos_mesh: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Proposal]:
        stack = Proposal(with_chaos_mesh, "cnpg-proposal", "cnpg-test", tmp_path_factory.mktemp("cnpg-proposal"))
        stack.deploy()
        yield stack
        stack.tear_down()

    @pytest.mark.parametrize("experiment", ["standby-failure", "standby-partition"])
    def test_client_does_not_notice_a_lost_standby(self, experiment: str, stack: Proposal) -> None:
        # The stack's experiments are 20 minutes apart. Here, the previous one may still have its standby reserved.
        until("the ledger to go", lambda: not stack.cluster.get("blastledger", LEDGER, "--namespace=firebreak"))
        primary = stack.status()["currentPrimary"]
        status, sightings = run_watched(stack, f"{stack.namespace}/{experiment}", stack.silent_standbys)

        assert_fault_was_seen(stack, status, sightings)
        assert len(status["pinned"]) == 1
        assert stack.status()["currentPrimary"] == primary
        assert stack.downtime(status) == 0
        stack.check({experiment: status})


class TestPake:
    @pytest.fixture(scope="class")
    @classmethod
    def stack(cls, with_chaos_mesh: Cluster, node: Node, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Pake]:
        stack = Pake(with_chaos_mesh, "pake", "database", tmp_path_factory.mktemp("pake"))
        stack.deploy(node)
        yield stack
        stack.tear_down()

    @pytest.mark.parametrize(
        ("experiment", "dependency", "pods"),
        [
            ("pake-ai/network-partition-quarterly", REDIS, 2),
            ("pake-api/network-partition-annual", POSTGRES, 3),
            ("pake-ai/dependency-failure-quarterly", CHROMA, 2),
            ("pake-api/dependency-failure-annual", REDIS, 3),
        ],
    )
    def test_partition_cuts_off_one_dependency(self, experiment: str, dependency: str, pods: int, stack: Pake) -> None:
        started = time.time()
        status = stack.run_passing(experiment)
        # A partition that has remained would show in this time.
        time.sleep(4)

        timeouts = stack.timeouts(since=started)
        assert timeouts.keys() == {dependency}
        assert_fault_was_seen(stack, status, timeouts[dependency])
        assert len(status["pinned"]) == pods
        assert stack.downtime(status) == status["clients"]["downtimeSeconds"] == 0

    @pytest.mark.parametrize(
        ("experiment", "target"),
        [
            ("pake-api/resource-exhaustion-quarterly", "pake-api-"),
            ("database/resource-exhaustion-annual", "pake-postgresql-replica-"),
        ],
    )
    def test_stress_runs_in_one_pod(self, experiment: str, target: str, stack: Pake, node: Node) -> None:
        status, sightings = run_watched(stack, experiment, lambda: stack.stressed_pods(node))

        assert_fault_was_seen(stack, status, sightings)
        [pod] = status["pinned"]
        assert pod["name"].startswith(target)
        assert stack.downtime(status) == status["clients"]["downtimeSeconds"] == 0

    def test_partition_fails_without_a_fallback(self, stack: Pake) -> None:
        """The control. It changes the API, so it comes last."""
        stack.turn_fallback_off()
        status = stack.run_failing("pake-api/dependency-failure-annual", {})

        assert status["outcome"] in ("Failed", "Aborted"), status["message"]
        assert stack.timeouts(since=seconds(status["askedAt"])).keys() == {REDIS}
        assert stack.downtime(status) > 0
        assert status["clients"]["downtimeSeconds"] > 0
