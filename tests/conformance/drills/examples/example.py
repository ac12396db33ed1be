"""One directory of manifests/examples, with its stack running and an independent client."""

import json
import re
from pathlib import Path

import yaml

from conformance.audit import seconds
from conformance.cluster import Cluster
from conformance.drills import storage
from conformance.drills.library.stack import SIZED, shorten
from conformance.sandbox import documents
from harness import client
from harness.advice import Shell
from harness.node import Object
from harness.system import E2E, REPOSITORY, CommandError, until

ENDPOINT = "http://s3.s3.svc.cluster.local:8333"
S3_KEY = {"AWS_ACCESS_KEY_ID": "backups", "AWS_SECRET_ACCESS_KEY": "backups-secret"}
FAULT_SECONDS = 15
VOLUME = {"storageClassName": SIZED, "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}


class Example:
    """`namespace` is that of the client. The user's directory has a copy of the example with shorter durations."""

    fault_seconds = FAULT_SECONDS

    def __init__(self, cluster: Cluster, name: str, namespace: str, directory: Path) -> None:
        self.cluster = cluster
        self.namespace = namespace
        self.shell = Shell(cluster.enter, directory)
        self._source = REPOSITORY / "manifests/examples" / name
        self.directory = directory / "manifests/examples" / name
        self.directory.mkdir(parents=True)
        for file in self._source.glob("*.yaml"):
            objects = [document for document in documents(file) if document]
            for experiment in (document for document in objects if document["kind"] == "SanctionedExperiment"):
                shorten(experiment["spec"], self.fault_seconds)
                # A scheduled run would get in the way of the test's own.
                experiment["spec"].pop("schedules", None)
            (self.directory / file.name).write_text(yaml.safe_dump_all(objects))
        self.add_namespace(namespace)

    def kubectl(self, *arguments: str) -> str:
        return self.cluster.kubectl(f"--namespace={self.namespace}", *arguments)

    def apply(self, *objects: Object) -> None:
        text = yaml.safe_dump_all(objects)
        until("the objects to be admitted", lambda: self.cluster.kubectl("apply", "--filename=-", stdin=text))

    def add_namespace(self, name: str) -> None:
        if not self.cluster.get("namespace", name):
            self.cluster.kubectl("create", "namespace", name)
        files = {file.name: file.read_text() for file in (E2E / "pods").glob("*.py")}
        metadata = {"name": "pods", "namespace": name}
        self.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": files})

    def add_secret(self, name: str, values: dict[str, str], **metadata: object) -> None:
        metadata |= {"name": name, "namespace": self.namespace}
        self.apply({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": values})

    def add_bucket(self, name: str) -> None:
        bucket = storage.BUCKET.replace("/backups", f"/{name}")
        try:
            self.cluster.kubectl("get", f"--raw={bucket}")
        except CommandError:
            self.cluster.kubectl("replace", f"--raw={bucket}", "--validate=false", "--filename=-")

    def declared(self, kind: str, *names: str) -> list[Object]:
        """Returns objects of stack.yaml as they were applied. Pods keep their first container, without limits."""
        found = [
            document
            for document in documents(self._source / "stack.yaml")
            if document and document["kind"] == kind and document["metadata"]["name"] in names
        ]
        assert len(found) == len(names)
        for document in found:
            document.pop("status", None)
            document["metadata"].pop("creationTimestamp", None)
            spec = document.get("spec", {})
            for claim in spec.get("volumeClaimTemplates", []):
                claim["spec"] = VOLUME
            if pod := spec.get("jobTemplate", document).get("spec", {}).get("template", {}).get("spec"):
                pod.pop("serviceAccountName", None)
                first = pod["containers"][0] | {"resources": {}, "imagePullPolicy": "IfNotPresent"}
                pod["containers"] = [first]
        return found

    def start_client(self, image: str, *command: str, **environment: str) -> None:
        self.kubectl("delete", "pod/client", "--ignore-not-found")
        [pod] = documents(E2E / "manifests/pg-client.yaml")
        variables = [{"name": name, "value": value} for name, value in environment.items()]
        changes = {"image": image, "command": ["python3", *command], "env": variables, "resources": {}}
        pod["spec"]["containers"][0] |= changes
        self.apply(pod | {"metadata": {"name": "client", "namespace": self.namespace}})
        self.wait_for_client()

    def writes(self) -> list[client.Write]:
        return client.parse(self.kubectl("logs", "client"))

    def wait_for_client(self, timeout: int = 90) -> None:
        until("the client to be served", lambda: any(write.acknowledged for write in self.writes()[-1:]), timeout)

    def assert_no_lost_write(self, query: list[str]) -> None:
        """`query` is the kubectl command that prints the rows of the client."""
        self.wait_for_client()
        acknowledged = {write.row for write in self.writes() if write.acknowledged}
        assert acknowledged - set(map(int, self.kubectl(*query).split())) == set()

    def commands(self, heading: str) -> list[str]:
        section = (self._source / "README.md").read_text().split(f"\n## {heading}\n")[1].split("\n## ")[0]
        return "".join(re.findall(r"```sh\n(.*?)```", section, re.DOTALL)).splitlines()

    def follow(self, heading: str) -> dict[str, Object]:
        """Runs the commands of a section of the README. Returns the status of each experiment's run."""
        statuses = {}
        for command in self.commands(heading):
            output = self.shell.run(command)
            if command.startswith("firebreak run "):
                statuses[command.split()[2].split("/")[1]] = self._status(output)
        return statuses

    def prepare_runs(self) -> None:
        """Runs the commands of the README's "Run it" that start no run."""
        for command in self.commands("Run it"):
            if not command.startswith("firebreak run "):
                self.shell.run(command)

    def run_passing(self, experiment: str) -> Object:
        """Runs an experiment, as NAMESPACE/NAME, and returns the status of the run."""
        return self._status(self.shell.run(f"firebreak run {experiment} --wait"))

    def _status(self, output: str) -> Object:
        [(namespace, name)] = re.findall(r"^(\S+)/(\S+) created$", output, re.MULTILINE)
        status: Object = self.cluster.get("experimentrun", name, f"--namespace={namespace}")["status"]
        return status

    def downtime(self, status: Object) -> float:
        """Returns the downtime that the client had during a run."""
        self.wait_for_client()
        return client.downtime(self.writes(), seconds(status["askedAt"]), seconds(status["since"]))

    def assert_client_agrees(self, status: Object) -> None:
        reported, witnessed = status["clients"]["newConnections"]["downtimeSeconds"], self.downtime(status)
        print(f"{status['message']}: {reported} s reported, {witnessed:.1f} s witnessed")
        assert client.is_close(reported, witnessed)

    def run_failing(self, experiment: str, changes: Object) -> Object:
        """Runs an experiment, as NAMESPACE/NAME, with these changes to its spec. It must not pass."""
        namespace, name = experiment.split("/")
        patch = json.dumps({"spec": {"minimumInterval": "1s"} | changes})
        self.shell.run(f"kubectl patch sanctionedexperiment {name} -n {namespace} --type merge --patch '{patch}'")
        result = self.shell.attempt(f"firebreak run {experiment} --wait")
        assert result.returncode != 0
        return self._status(result.stdout)

    def assert_missed_objective_fails(self, experiment: str) -> None:
        """The control: the experiment causes an outage, and allows next to none."""
        status = self.run_failing(experiment, {"objectives": {"maxDowntime": "500ms"}})
        assert status["outcome"] == "Failed", status["message"]
        assert self.downtime(status) > 0.5

    def remove(self, *kinds: str) -> None:
        """Frees the cores for the next stack. The example's policies go, and those of the installation stay."""
        self.kubectl("delete", "pod/client", "--ignore-not-found")
        self.cluster.kubectl("delete", f"--filename={self.directory}/policy.yaml", "--ignore-not-found")
        # Some examples replace the policy `baseline`, which has now gone with theirs.
        self.shell.run("firebreak init policy --context | kubectl apply --filename -")
        for name in self.kubectl("get", ",".join(kinds), "--output=name").split():
            self.delete(f"{name} --namespace {self.namespace} --wait=false")

    def delete(self, arguments: str) -> None:
        """Runs `kubectl delete`, after doing what a denial asks for."""
        deletion = f"kubectl delete {arguments}"
        if (denial := self.shell.attempt(deletion)).returncode:
            self.shell.follow(denial.stdout)
            self.shell.run(deletion)
