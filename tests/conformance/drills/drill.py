"""A namespace with a database, its drills, and what the API server's audit log shows of them."""

import json
import secrets
from dataclasses import dataclass

import yaml

from conformance.cluster import Cluster
from conformance.drills.storage import HERE, empty_released_volumes
from harness.node import Object
from harness.system import until

LEFTOVER_KINDS = "pods,jobs,statefulsets,services,secrets,configmaps,persistentvolumeclaims,networkpolicies"


class Namespace:
    """Holds the database `source` of a kind such as `clusters.postgresql.cnpg.io`."""

    def __init__(self, cluster: Cluster, kind: str, resource: str, name: str = "") -> None:
        self.cluster = cluster
        self.kind = kind
        self.resource = resource
        self.name = name or f"drills-{secrets.token_hex(3)}"
        if not cluster.get("namespace", self.name):
            cluster.kubectl("create", "namespace", self.name)
        until("the default ServiceAccount", lambda: self.kubectl("get", "serviceaccount", "default"))
        cluster.label_for_runs(self.name)

    def kubectl(self, *arguments: str, stdin: str = "") -> str:
        return self.cluster.kubectl(f"--namespace={self.name}", *arguments, stdin=stdin)

    def get(self, *arguments: str) -> Object:
        return self.cluster.get(f"--namespace={self.name}", *arguments)

    def apply(self, manifest: str) -> None:
        text = (HERE / f"{manifest}.yaml").read_text().replace("NAMESPACE", self.name)
        until(f"{manifest} to be admitted", lambda: self.kubectl("apply", "--filename=-", stdin=text))

    def patch(self, name: str, patch: Object, *options: str) -> None:
        self.kubectl("patch", name, "--type=merge", f"--patch={json.dumps(patch)}", *options)

    def unbind(self) -> None:
        """Takes firebreak's permissions away at once. It would keep the binding itself while a run is open."""
        self.cluster.kubectl("label", "namespace", self.name, "firebreak.dev/runs-")
        self.kubectl("delete", "rolebinding", "firebreak-run-access")

    def start(self, restore: Object, recovery: Object | None = None) -> "Drill":
        """Applies a drill with a name of its own, and starts a run of it."""
        self.cluster.wait_until_runs_are_enabled(self.name)
        name = f"drill-{secrets.token_hex(3)}"
        head = {"apiVersion": "firebreak.dev/v1alpha1", "metadata": {"name": name}}
        spec: Object = {
            "hypothesis": "it restores",
            "database": {"kind": self.kind, "name": "source"},
            "minimumInterval": "1s",
        }
        spec |= {"native": {"restore": restore}, "recovery": recovery or {}}
        experiment = {"kind": "SanctionedExperiment", "spec": spec}
        for document in (experiment, {"kind": "ExperimentRun", "spec": {"experiment": name}}):
            self.kubectl("create", "--filename=-", stdin=yaml.safe_dump(head | document))
        uid: str = self.get("experimentrun", name)["metadata"]["uid"]
        return Drill(self, name, f"restore-{uid.replace('-', '')[:12]}")

    def delete(self) -> None:
        self.cluster.kubectl("delete", "namespace", self.name, "--ignore-not-found", "--timeout=5m")


@dataclass(frozen=True)
class Drill:
    namespace: Namespace
    name: str
    instance: str

    def _stored(self, resource: str, part: str) -> list[Object]:
        """Returns each stored version of the objects that have `part` in their name."""
        writes = self.namespace.cluster.audit.writes(self.namespace.name)
        stored = (write.stored for write in writes if write.resource == resource and write.stored)
        return [version for version in stored if part in version["metadata"].get("name", "")]

    def status(self) -> Object:
        """Returns the latest status, even if the run has been deleted since."""
        statuses = [run["status"] for run in self._stored("experimentruns", self.name) if "status" in run]
        return statuses[-1] if statuses else {}

    def reach(self, phase: str) -> None:
        """Waits until the run has been in a phase."""

        def phases() -> set[str]:
            return {run.get("status", {}).get("phase") for run in self._stored("experimentruns", self.name)}

        until(f"{self.name} to reach {phase}", lambda: phases() & {phase, "Closed"}, timeout=600)
        assert phase in phases(), yaml.safe_dump(self.status())

    def jobs(self) -> int:
        """Returns the number of Jobs that the operator has created for the instance."""
        return len({job["metadata"]["uid"] for job in self._stored("jobs", self.instance)})

    def pods(self) -> list[Object]:
        """Returns each stored version of the instance's pods."""
        return self._stored("pods", self.instance)

    def wait_for_restore(self) -> None:
        until("a scratch pod to start", lambda: any(pod["status"].get("podIP") for pod in self.pods()), timeout=300)

    def isolation(self) -> str:
        [seen] = (check["seen"] for check in self.status()["checks"] if check["name"] == "NetworkIsolation")
        return str(seen)

    def abort(self) -> None:
        self.namespace.patch(f"experimentrun/{self.name}", {"spec": {"abort": True}})

    def ends(self, expected: str, cause: str = "") -> str:
        """Checks the outcome, and that nothing is left of the instance. Returns what firebreak reported."""
        self.reach("Closed")
        status = self.status()
        outcome = f"{status['outcome']} ({status['reason']})"
        assert (outcome, cause in status["message"]) == (expected, True), yaml.safe_dump(status)
        listing = ["get", f"{self.namespace.resource},{LEFTOVER_KINDS}", "--output=name"]
        until(f"{self.instance} to be gone", lambda: self.instance not in self.namespace.kubectl(*listing), interval=2)
        empty_released_volumes(self.namespace.cluster)
        return f"{outcome}: {status['message']}"
