"""The namespace of one scenario, what a user does in it, and what firebreak says meanwhile."""

import json
import re
import secrets
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import TypeVar

import yaml

from conformance.cluster import Cluster
from conformance.witness import Witness
from harness import client
from harness.node import Object
from harness.system import E2E, REPOSITORY, until

T = TypeVar("T")

# Marks the objects outside the namespace, and the namespace itself.
LABEL = "conformance.firebreak.dev/namespace"
STATUS_INTERVAL = 6
# Time for which a scenario watches after a stop. A Schedule restarts its child within a second, and Litmus, if it still
# runs, deletes again within this time.
LINGER = 12
CANCELLED = threading.Event()
# For each client in a run's `status.clients`, the end of the name of its witness's pod.
CONNECTIONS = {"heldConnection": "client", "newConnections": "new-client"}
# Keeps the rows of the second client apart from those of the first.
SECOND_CLIENT_ROWS = "1000000"


@dataclass(frozen=True)
class Workload:
    kind: str
    name: str
    size: int
    manifests: tuple[str, ...]
    # The only member behind the Service of the same name. The client and a probe then see the same outage.
    writer: str = ""


PG = Workload("StatefulSet", "pg", 3, ("manifests/postgres.yaml", "manifests/pg-client.yaml"))
GALERA = Workload("StatefulSet", "galera", 3, ("manifests/galera.yaml", "manifests/galera-client.yaml"), "galera-0")
WEB = Workload("Deployment", "web", 3, ("../conformance/web.yaml",))
WIDE = Workload("Deployment", "web", 18, WEB.manifests)


@dataclass(frozen=True)
class Verdict:
    """The pods that chaos may hit, and how many of them at once."""

    candidates: set[str]
    hits: int


def documents(path: Path) -> list[Object]:
    return [document for document in yaml.safe_load_all(path.read_text()) if document]


class Sandbox:
    def __init__(self, cluster: Cluster, workload: Workload) -> None:
        self.cluster = cluster
        self.workload = workload
        self.namespace = f"conformance-{secrets.token_hex(3)}"
        self.witness = Witness(cluster.audit, self.namespace, workload.name)
        # What firebreak said.
        self.verdict = Verdict(set(), 0)
        self.statuses: list[tuple[float, str]] = []
        self.run: Object | None = None
        self.stopped_at: float | None = None
        # What the scenario did.
        self.stop_requested_at: float | None = None
        self.resumed_at: float | None = None
        self.disturbed_at: float | None = None
        self.expects_hits = True
        self.measurements: list[str] = []
        self._started_at: float | None = None

    def create(self) -> None:
        labels = {LABEL: self.namespace, "firebreak.dev/chaos": "allowed"}
        self.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.namespace, "labels": labels}})
        files = {file.name: self._relocate(file.read_text()) for file in (E2E / "pods").iterdir() if file.is_file()}
        _, secret = documents(E2E / "manifests/shop.yaml")
        secret["metadata"] = {"name": "app"}
        self.apply(secret, {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "pods"}, "data": files})
        until("the default ServiceAccount", lambda: self.kubectl("get", "serviceaccount", "default"))
        self.deploy(self.workload)

    def delete(self) -> None:
        kinds = "blastradiuspolicies,exemptions,clusterrolebindings,clusterroles,namespaces"
        self.cluster.kubectl("delete", kinds, f"--selector={LABEL}={self.namespace}", "--wait=false")
        # firebreak names the stops of its commands and runs.
        for stop in self.cluster.get("emergencystops").get("items", []):
            if self.namespace in json.dumps(stop["spec"]):
                self.cluster.kubectl("delete", "emergencystop", stop["metadata"]["name"], "--ignore-not-found")

    def deploy(self, workload: Workload) -> None:
        """Creates a workload, and waits until it is Ready and its client writes."""
        texts = (self._relocate((E2E / manifest).read_text()) for manifest in workload.manifests)
        # Several databases must fit on a node with two cores.
        first, *others = yaml.safe_load_all("\n---\n".join(texts).replace("cpu: 100m", "cpu: 50m, memory: 64Mi"))
        first["spec"]["replicas"] = workload.size
        # Memory stress of a container without a limit counts as a fault of the whole node.
        first["spec"]["template"]["spec"]["containers"][0]["resources"].setdefault("limits", {"memory": "1Gi"})
        for it in others:
            if workload.writer and (it["kind"], it["metadata"]["name"]) == ("Service", workload.name):
                it["spec"]["selector"]["statefulset.kubernetes.io/pod-name"] = workload.writer
        self.apply(*others, first)
        witness = Witness(self.cluster.audit, self.namespace, workload.name)
        self.wait(f"{workload.name} to be Ready", lambda: len(witness.ready()) == workload.size, timeout=400)
        if workload == PG:
            self.wait("the roles", lambda: len(witness.ready("replica")) == 2 and witness.ready("master"))
        if workload.kind == "StatefulSet":
            until("the client to write", lambda: any(it.acknowledged for it in self.client_writes(workload)))

    def _relocate(self, text: str) -> str:
        """Moves a file of the end-to-end tests from `shop` to this namespace, with files of its own on the node."""
        text = re.sub(r"\bshop\b", self.namespace, text).replace("hostPath: {path: /shared}", "hostPath: {path: /tmp}")
        return text.replace("/shared/", f"/shared/{self.namespace}-")

    def kubectl(self, *arguments: str, stdin: str = "") -> str:
        return self.cluster.kubectl(f"--namespace={self.namespace}", *arguments, stdin=stdin)

    def apply(self, *objects: Object) -> None:
        self.kubectl("apply", "--filename=-", stdin=yaml.safe_dump_all(objects))

    def apply_global(self, *objects: Object) -> None:
        """Applies cluster-scoped objects, with names of their own and the label by which they are deleted."""
        labels = {LABEL: self.namespace}
        self.apply(*(it | {"metadata": {"name": self.own(it["metadata"]["name"]), "labels": labels}} for it in objects))

    def own(self, name: str) -> str:
        return f"{self.namespace}-{name}"

    def protect(self, *policies: Object) -> None:
        """Applies policies to this namespace only, and waits until firebreak has loaded them."""
        for policy in policies:
            policy["spec"].setdefault("protects", {})["namespaces"] = {"matchLabels": {LABEL: self.namespace}}
        self.apply_global(*policies)
        listing = ["blastradiuspolicies", f"--selector={LABEL}={self.namespace}"]
        until("the policies' status", lambda: all("status" in it for it in self.cluster.get(*listing)["items"]))

    def bind(self, role: str, account: str, namespace: str = "") -> None:
        """Grants a ClusterRole in this namespace. Without `namespace`, it also creates the ServiceAccount."""
        if not namespace:
            self.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": account}})
        subject = f"--serviceaccount={namespace or self.namespace}:{account}"
        self.kubectl("create", "rolebinding", role, f"--clusterrole={role}", subject)

    def prepare_litmus(self) -> None:
        self.bind("litmus-admin", "litmus-admin")
        experiments = self.cluster.get("chaosexperiments", "pod-delete", "container-kill", "--namespace=litmus")
        self.apply(*(it | {"metadata": {"name": it["metadata"]["name"]}} for it in experiments["items"]))

    @contextmanager
    def on_call_user(self) -> Iterator[str]:
        """Yields the kubeconfig of a user who has only `firebreak-pipeline`, and may view and stop chaos."""
        page = (REPOSITORY / "docs/reference/security.md").read_text()
        [role] = (it for it in re.findall(r"```yaml\n(.*?)```", page, re.DOTALL) if "name: firebreak-pipeline}" in it)
        self.apply_global(yaml.safe_load(role))
        self.kubectl("create", "serviceaccount", "on-call")
        for name in (self.own("firebreak-pipeline"), "firebreak-viewer", "firebreak-stops"):
            options = [f"--clusterrole={name}", f"--serviceaccount={self.namespace}:on-call", "--dry-run=client"]
            self.apply_global(json.loads(self.kubectl("create", "clusterrolebinding", name, *options, "--output=json")))
        config = json.loads(self.kubectl("config", "view", "--minify", "--flatten", "--output=json"))
        config["users"][0]["user"] = {"token": self.kubectl("create", "token", "on-call").strip()}
        with NamedTemporaryFile("w") as file:
            json.dump(config, file)
            file.flush()
            yield file.name

    def wait(self, what: str, check: Callable[[], T | None], timeout: float = 180) -> T:
        """Waits as `until` does. Once chaos has started, it also samples `firebreak status`."""

        def sample_and_check() -> T | None:
            if CANCELLED.is_set():
                raise InterruptedError
            result = check()
            last = self.statuses[-1][0] if self.statuses else self._started_at
            if not result and last and time.time() > last + STATUS_INTERVAL:
                self.status()
            return result

        return until(what, sample_and_check, timeout, interval=0.25)

    def sleep(self, seconds: float) -> None:
        end = time.time() + seconds
        self.wait("time to pass", lambda: time.time() > end)

    def status(self, *options: str) -> str:
        result = self.cluster.firebreak("status", f"--namespace={self.namespace}", *options)
        assert result.returncode == 0, result.stderr
        self.statuses.append((time.time(), result.stdout))
        return result.stdout

    def start(self, chaos: Object) -> None:
        """Applies a chaos object, after asking firebreak for its blast radius."""
        chaos["metadata"]["namespace"] = self.namespace
        result = self.cluster.firebreak("plan", "-", "--format=json", "--context", stdin=json.dumps(chaos))
        assert result.returncode == 0, result.stderr
        [plan] = json.loads(result.stdout)["results"]
        candidates = {pod.split("/")[1] for pod in plan["pods"]}
        self.verdict = Verdict(candidates, sum(group["hits"] for group in plan["groups"]))
        self.apply(chaos)
        self._started_at = time.time()

    def wait_for_hit(self) -> str:
        """Returns the first pod that is hit."""
        return self.wait("a pod to be hit", self.witness.hits)[0].pod

    def start_run(self, spec: Object, name: str = "drill") -> str:
        """Applies a SanctionedExperiment, with short waits around its fault, and starts a run. Returns its name."""
        # Permission to inject faults includes some of what stopping needs, and so could hide that the latter is
        # missing. That is why only the scenarios that start a run have the label.
        self.cluster.label_for_runs(self.namespace)
        self.cluster.allow_run_accounts(self.namespace, "litmus-admin")
        self.cluster.wait_until_runs_are_enabled(self.namespace)
        if spec.get("safety", {}).get("probes"):
            self._add_reconnecting_client()
        target = "database" if self.workload.kind == "StatefulSet" else "workload"
        spec = {"hypothesis": "it recovers", **spec, target: {"kind": self.workload.kind, "name": self.workload.name}}
        spec["preflight"] = {"stableFor": "3s"}
        spec["recovery"] = {"stableFor": "3s", "poll": "1s"} | spec.get("recovery", {})
        head = {"apiVersion": "firebreak.dev/v1alpha1", "metadata": {"name": name}}
        self.apply(head | {"kind": "SanctionedExperiment", "spec": spec})
        result = self.cluster.firebreak("run", f"{self.namespace}/{name}")
        assert result.returncode == 0, result.stderr
        self._started_at = time.time()
        run: str = self.wait("the run", lambda: self.witness.latest("experimentruns"))["metadata"]["name"]
        if spec.get("approval") == "Required":
            result = self.cluster.firebreak("approve", f"{self.namespace}/{run}")
            assert result.returncode == 0, result.stderr
        return f"{self.namespace}/{run}"

    def close_run(self) -> Object:
        """Waits until the run is closed, and returns its status."""

        def closed() -> Object | None:
            run = self.witness.latest("experimentruns")
            return run if run.get("status", {}).get("phase") == "Closed" else None

        self.run = self.wait("the run to close", closed, timeout=400)
        status: Object = self.run["status"]
        pinned = {pod["name"] for pod in status.get("pinned", [])}
        self.verdict = Verdict(pinned, len(pinned))
        return status

    def stop(self, *arguments: str, kubeconfig: str = "") -> subprocess.CompletedProcess[str]:
        """Runs `firebreak stop`. Exit code 0 is its word that the chaos has stopped."""
        self.stop_requested_at = self.stop_requested_at or time.time()
        result = self.cluster.firebreak("stop", *arguments, f"--reason={self.namespace}", kubeconfig=kubeconfig)
        if result.returncode == 0:
            self.stopped_at = self.stopped_at or time.time()
        return result

    def disturb(self) -> None:
        """Notes that the scenario is about to break something, after which a breach is no longer false."""
        self.disturbed_at = time.time()

    def client_writes(self, database: Workload | None = None, suffix: str = "client") -> list[client.Write]:
        return client.parse(self.kubectl("logs", f"{(database or self.workload).name}-{suffix}"))

    def _add_reconnecting_client(self) -> None:
        """Starts a second client, which connects for each write."""
        pod = yaml.safe_load(self._relocate((E2E / self.workload.manifests[-1]).read_text()))
        pod["metadata"]["name"] = f"{self.workload.name}-new-client"
        pod["spec"]["containers"][0]["command"] += [SECOND_CLIENT_ROWS, "new"]
        self.apply(pod)
        until("the client to write", lambda: any(it.acknowledged for it in self.client_writes(suffix="new-client")))

    def reachable_at(self, member: str, timeout: float) -> float | None:
        """Returns the time at which the client's pod could connect to a PostgreSQL member, if it could."""
        address = self.kubectl("get", "pod", member, "--output=jsonpath={.status.podIP}")
        output = self.kubectl("exec", "pg-client", "--", "python3", "/pods/connect.py", address, "5432", str(timeout))
        return float(output) if output else None
