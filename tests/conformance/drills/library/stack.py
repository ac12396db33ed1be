"""A database with an independent client, on which what `init experiment --library` prints is run."""

import re
from abc import ABC, abstractmethod
from collections.abc import Callable
from pathlib import Path
from string import Template

import yaml

from conformance.audit import seconds
from conformance.drills.drill import Namespace
from conformance.estate import QUICK
from conformance.sandbox import documents
from harness import client
from harness.node import Object
from harness.system import E2E, run, until

HERE = Path(__file__).parent
# The storage class of volumes that are file systems of their own, so that they can be filled.
SIZED = "sized"


def experiment_in(objects: list[Object]) -> Object:
    return next(document for document in objects if document["kind"] == "SanctionedExperiment")


def shorten(spec: Object, duration: int) -> None:
    """Changes only durations and sizes."""
    native = spec.get("native", {})
    if "restore" in native:
        return
    for part, fields in QUICK.items():
        spec[part] = fields | spec.get(part, {})
    fault = spec.get("template", {}).get("spec") or native.get("drain", {})
    if "duration" in fault:
        fault["duration"] = f"{duration}s"
    if memory := fault.get("stressors", {}).get("memory"):
        memory["size"] = "1%"
    pod = fault.get("template", {}).get("spec", {})
    for container in [*pod.get("initContainers", []), *pod.get("containers", [])]:
        if "volumeMounts" in container:
            # The volumes here are in memory, so what a Job writes counts against its limit.
            container["resources"]["limits"]["memory"] = "2Gi"
        for variable in container.get("env", []):
            if variable["name"] == "DURATION":
                variable["value"] = str(duration)


class Stack(Namespace, ABC):
    database = "source"
    # The engine and the host of the independent client, if there is one.
    client_target: tuple[str, str] | None = None

    def prepare(self) -> None:
        self.kubectl("create", "configmap", "pods", f"--from-file={E2E}/pods")

    @abstractmethod
    def deploy(self) -> None:
        """Starts the database."""

    @abstractmethod
    def query(self, statement: str) -> list[str]:
        """Returns the words of the result, from a member that accepts writes."""

    def settle(self) -> None:
        self.kubectl("rollout", "status", "statefulsets", "--timeout=5m")

    def apply_objects(self, *objects: Object) -> None:
        until(
            "the objects to be admitted",
            lambda: self.kubectl("apply", "--filename=-", stdin=yaml.safe_dump_all(objects)),
            timeout=30,
            interval=3,
        )

    def apply_template(self, name: str, **values: object) -> None:
        self.apply_objects(*yaml.safe_load_all(Template((HERE / f"{name}.yaml").read_text()).safe_substitute(values)))

    def add_service(self, name: str, port: int, selector: Object) -> None:
        spec = {"selector": selector, "ports": [{"port": port}]}
        self.apply_objects({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec})

    def start_client(self) -> None:
        """Starts the client, which connects for each write."""
        if not self.client_target:
            return
        engine, host = self.client_target
        self.query("DELETE FROM client_writes")
        [pod] = documents(E2E / "manifests/pg-client.yaml")
        command = ["python3", "/pods/writer.py", engine, host, "0", "new"]
        pod["spec"]["containers"][0] |= {"image": f"{engine}:e2e", "command": command, "resources": {}}
        self.apply_objects(pod | {"metadata": {"name": "client"}})
        until("the client to write", lambda: any(write.acknowledged for write in self.writes()), interval=2)

    def stop_client(self) -> None:
        self.kubectl("delete", "pod/client", "--ignore-not-found")

    def create_probe_user(self, key: str) -> None:
        """Takes the two steps that the command prints."""
        notes = self.init("experiment", "--library", key)[1]
        [statements] = re.findall(r"CREATE DATABASE.*", notes)
        [command] = re.findall(r"kubectl create secret.*", notes)
        self.query(statements)
        run(*self.cluster.enter, "sh", "-ec", command)

    def writes(self) -> list[client.Write]:
        return client.parse(self.kubectl("logs", "client"))

    def lost_writes(self) -> list[client.Write]:
        until("the client to write", lambda: self.writes()[-1].acknowledged)
        writes = self.writes()
        stored = set(map(int, self.query("SELECT id FROM client_writes")))
        return [write for write in writes if write.acknowledged and write.row not in stored]

    def downtime(self, status: Object) -> float:
        """Returns the downtime that the client had during a run."""
        return client.downtime(self.writes(), seconds(status["askedAt"]), seconds(status["since"]))

    def init(self, command: str, *arguments: str) -> tuple[list[Object], str]:
        """Returns the objects and the notes that a command prints, once the database has settled."""

        def printed() -> tuple[list[Object], str] | None:
            result = self.cluster.firebreak("init", command, f"{self.name}/{self.database}", "--context", *arguments)
            print(result.stderr, end="")
            return None if result.returncode else (list(yaml.safe_load_all(result.stdout)), result.stderr)

        self.settle()
        objects, notes = until(f"the draft of {arguments}", printed, timeout=20, interval=4)
        for account in re.findall(r"let runs use the ServiceAccount (\S+):", notes):
            self.cluster.allow_run_accounts(self.name, account)
        return objects, notes

    def draft(self, key: str) -> list[Object]:
        return self.init("experiment", "--library", key, f"--application=http://app.{self.name}.svc/health")[0]

    def run(
        self, objects: list[Object], meanwhile: Callable[[Object], object] = lambda _: None, duration: int = 15
    ) -> Object:
        """Applies a draft with short durations, and returns the status of one run. `meanwhile` gets the open run."""
        experiment = experiment_in(objects)
        shorten(experiment["spec"], duration)
        self.apply_objects(*objects)
        started = self.cluster.firebreak("run", f"{self.name}/{experiment['metadata']['name']}")
        assert started.returncode == 0, started.stderr
        name = started.stdout.split()[0]
        if experiment["spec"].get("approval") == "Required":
            until("the approval", lambda: self.cluster.firebreak("approve", name).returncode == 0)

        def closed() -> Object | None:
            current: Object = {"status": {"phase": "Pending"}} | self.get("experimentrun", name.split("/")[1])
            meanwhile(current)
            return current["status"] if current["status"]["phase"] == "Closed" else None

        status = until(f"{name} to close", closed, timeout=600, interval=2)
        self.kubectl("delete", "--filename=-", stdin=yaml.safe_dump_all(objects))
        print(name, status["outcome"], status["message"], status.get("injection"))
        return status
