"""CloudNativePG clusters in the library's namespace, each with independent clients, and runs on them."""

import json
from collections.abc import Iterator
from contextlib import contextmanager

import yaml

from conformance.audit import seconds
from conformance.cluster import Cluster
from conformance.sandbox import CONNECTIONS, LABEL, SECOND_CLIENT_ROWS, Sandbox, Workload, documents
from conformance.witness import Witness
from harness import client
from harness.node import Node, Object
from harness.system import CONFORMANCE, E2E, until

NAMESPACE = "databases"
CLUSTERS = "clusters.postgresql.cnpg.io"
POSTGRES_USER = 26
INSTANCES = 3
# Short waits around a fault.
QUICK: Object = {"preflight": {"stableFor": "6s"}, "recovery": {"stableFor": "3s", "poll": "1s"}}


class Estate(Sandbox):
    def __init__(self, cluster: Cluster, node: Node) -> None:
        super().__init__(cluster, Workload("Cluster", "pg-eu", INSTANCES, ()))
        self.node = node
        self.namespace = NAMESPACE
        self.witness = Witness(cluster.audit, NAMESPACE, "")
        self.objects = documents(CONFORMANCE / "estate.yaml")
        self.databases = [it["metadata"]["name"] for it in self.objects if it["kind"] == "Cluster"]

    def deploy(self, workload: Workload) -> None:
        self.apply_global(*(self._volume(index) for index in range(INSTANCES * len(self.databases))))
        until(
            "the operator's webhook",
            lambda: self.kubectl("apply", "--filename=-", stdin=yaml.safe_dump_all(self.objects)),
        )
        for name in self.databases:
            self.settle(name)

    def _volume(self, index: int) -> Object:
        path = f"/shared/{NAMESPACE}-{index}"
        self.node.run("install", "--directory", f"--owner={POSTGRES_USER}", f"--group={POSTGRES_USER}", path)
        spec = {
            "storageClassName": NAMESPACE,
            "accessModes": ["ReadWriteOnce"],
            "capacity": {"storage": "1Gi"},
            "hostPath": {"path": path},
        }
        return {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": str(index)}, "spec": spec}

    def delete(self) -> None:
        self.node.save_logs()
        self.kubectl("delete", CLUSTERS, "--all")
        self.kubectl("delete", "pods", "--all", "--grace-period=1", "--wait=false")
        super().delete()
        self.cluster.kubectl("delete", "persistentvolumes", f"--selector={LABEL}={NAMESPACE}", "--wait=false")

    def get(self, *arguments: str) -> Object:
        return self.cluster.get(*arguments, f"--namespace={NAMESPACE}")

    def database_of(self, name: str) -> str:
        return str(self.get(CLUSTERS, name)["spec"]["bootstrap"]["initdb"]["database"])

    def primary(self, name: str) -> str:
        return str(self.get(CLUSTERS, name)["status"].get("currentPrimary"))

    def on_primary(self, name: str, *command: str) -> str:
        return self.kubectl("exec", self.primary(name), "--container=postgres", "--", *command).strip()

    def sql(self, name: str, statement: str) -> str:
        options = ["--tuples-only", "--no-align", f"--dbname={self.database_of(name)}"]
        return self.on_primary(name, "psql", *options, f"--command={statement}")

    def streaming(self, name: str) -> int:
        return int(self.sql(name, "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"))

    def settle(self, name: str) -> None:
        def is_settled() -> bool:
            status = self.get(CLUSTERS, name).get("status", {})
            is_healthy = (status.get("phase"), status.get("readyInstances")) == ("Cluster in healthy state", INSTANCES)
            return is_healthy and self.streaming(name) == INSTANCES - 1

        until(f"{name} to be healthy", is_settled, timeout=900, interval=3)

    @contextmanager
    def clients(self, name: str, service: str = "rw") -> Iterator[None]:
        """Runs a client that holds its connection, and one that connects for each write."""
        self.settle(name)
        self.sql(name, "TRUNCATE client_writes")
        pods = [f"{name}-{suffix}" for suffix in CONNECTIONS.values()]
        for pod_name, arguments in zip(pods, [[], [SECOND_CLIENT_ROWS, "new"]], strict=True):
            [pod] = documents(E2E / "manifests/pg-client.yaml")
            pod["metadata"] = {"name": pod_name}
            container = pod["spec"]["containers"][0]
            container["command"][-1:] = [f"{name}-{service}", *arguments]
            variables = {"PGDATABASE": self.database_of(name), "PGSSLMODE": "disable" if service == "rw" else "require"}
            container["env"] = [{"name": key, "value": value} for key, value in variables.items()]
            container["resources"] = {}
            self.apply(pod)
        try:
            until(
                "the clients to write",
                lambda: all(any(it.acknowledged for it in self.writes(name, kind)) for kind in CONNECTIONS),
            )
            yield
        finally:
            self.kubectl("delete", "pods", *pods)

    def writes(self, name: str, kind: str) -> list[client.Write]:
        return client.parse(self.kubectl("logs", f"{name}-{CONNECTIONS[kind]}"))

    def begin(self, name: str, spec: Object) -> str:
        """Applies an experiment with short waits, starts a run and approves it. Returns the run's name."""
        spec = (
            {"hypothesis": "clients are served"}
            | spec
            | {part: fields | spec.get(part, {}) for part, fields in QUICK.items()}
        )
        self.apply(
            {
                "apiVersion": "firebreak.dev/v1alpha1",
                "kind": "SanctionedExperiment",
                "metadata": {"name": name},
                "spec": spec,
            }
        )
        result = self.cluster.firebreak("run", f"{NAMESPACE}/{name}")
        assert result.returncode == 0, result.stderr
        [run] = (
            it["metadata"]["name"] for it in self.get("experimentruns")["items"] if it["spec"]["experiment"] == name
        )
        if spec.get("approval") == "Required":
            result = self.cluster.firebreak("approve", f"{NAMESPACE}/{run}")
            assert result.returncode == 0, result.stderr
        return str(run)

    def reach(self, run: str, field: str, value: object = None) -> Object:
        """Waits until the status of a run has a field, or a value in it, or the run has closed."""

        def reached() -> Object | None:
            status: Object = self.get("experimentrun", run).get("status", {})
            has_reached = field in status and value in (None, status[field])
            return status if has_reached or status.get("phase") == "Closed" else None

        return until(f"{field} of {run}", reached, timeout=600, interval=1)

    def finish(self, run: str) -> Object:
        status = self.reach(run, "phase", "Closed")
        print(
            run,
            json.dumps(
                {key: status.get(key) for key in ("message", "injection", "clients", "metrics", "timeline")}, indent=1
            ),
        )
        return status

    def compare(self, name: str, status: Object) -> tuple[str, str]:
        """Checks the times of a closed run against the clients'. Returns what each side says."""
        start, end = seconds(status["askedAt"]), seconds(status["since"])
        pairs = {}
        for kind in CONNECTIONS:
            writes, reported = self.writes(name, kind), status["clients"][kind]
            pairs[f"{kind} down"] = reported["downtimeSeconds"], client.downtime(writes, start, end)
            if "roleChangeSeconds" in status["metrics"]:
                _, resumed = max(client.outages(writes, start, end), key=lambda span: span[1] - span[0])
                new_primary = (
                    status["metrics"]["roleChangeSeconds"]
                    if kind == "newConnections"
                    else reported["servedAgainSeconds"]
                )
                pairs[f"{kind} on a new primary"] = new_primary, resumed - self._hit_at(status)
        assert all(client.is_close(*pair) for pair in pairs.values()), pairs
        said, seen = ("; ".join(f"{what} {pair[side]:.1f} s" for what, pair in pairs.items()) for side in (0, 1))
        return said, seen

    def _hit_at(self, status: Object) -> float:
        """Returns the time at which the target was deleted, according to the audit log."""
        [pinned] = status["pinned"]
        deletions = (
            write
            for write, pod in self.witness.history("pods")
            if write.verb == "delete" and pod["metadata"].get("uid") == pinned["uid"]
        )
        return next((write.time for write in deletions), seconds(status["injectedAt"]))
