"""A Git repository on loopback, and the real Flux and Argo CD as local processes with their own ServiceAccounts."""

import hashlib
import json
import shutil
import subprocess
import sys
from abc import ABC, abstractmethod
from contextlib import ExitStack
from datetime import UTC, datetime
from pathlib import Path

import yaml

from conformance.cluster import ARGO_CD, FLUX, Cluster
from harness import programs
from harness.node import Node, Object
from harness.system import REPOSITORY, Argument, attempt, run, until

GUIDE = REPOSITORY / "docs/examples/gitops"
# Argo CD reloads all schemas for each change of a CRD, so its first sync takes minutes on two cores.
SYNC_SECONDS = 600
GIT_PORT = 9418
ARTIFACT_PORT = 9090
URL = f"git://127.0.0.1:{GIT_PORT}/platform"


def now() -> str:
    return datetime.now(UTC).isoformat()


class Controller(ABC):
    """Syncs the directory `production` of a new repository, as the guide lays it out."""

    tool: str
    account: str

    def __init__(self, cluster: Cluster, node: Node, tools: Path, stack: ExitStack) -> None:
        self.cluster = cluster
        self.user = f"system:serviceaccount:{self.tool}:{self.account}"
        self.revision = ""
        self._node = node
        self._stack = stack
        self._programs = tools / self.tool / "bin"
        self._home = node.state / self.tool
        self._repository = self._home / "platform"
        self._repository.mkdir(parents=True)
        stack.callback(shutil.rmtree, self._home)
        self._git("init", "--initial-branch=main")
        for directory in ("firebreak", "policies", "apps"):
            self.write(f"{directory}/.keep", "")

    def write(self, name: str, content: str | Object) -> None:
        file = self._repository / "production" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(content if isinstance(content, str) else yaml.safe_dump(content))

    def remove(self, *names: str) -> None:
        for name in names:
            (self._repository / "production" / name).unlink()

    def commit(self) -> None:
        self._git("add", "--all")
        self._git("-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--allow-empty", "--message=.")
        self.revision = self._git("rev-parse", "HEAD").strip()
        self.refresh()

    def sync(self) -> None:
        """Commits, and waits until the controller reports success for that commit."""
        self.commit()
        try:
            until("the sync", self.is_synced, timeout=SYNC_SECONDS, interval=1)
        except TimeoutError as error:
            raise TimeoutError(self.messages()) from error

    def fails_with(self, text: str) -> str:
        """Commits, and waits until the controller reports an error with this text."""
        self.commit()
        try:
            until(f"the sync to fail with {text!r}", lambda: text in self.messages(), timeout=SYNC_SECONDS, interval=1)
        except TimeoutError as error:
            raise TimeoutError(self.messages()) from error
        return self.messages()

    def check_against_head(self) -> str:
        """Returns what `check --base` says about the changes that are not committed yet."""
        script = 'cd "$0" && "$1" check . --base=HEAD --context'
        return attempt(*self.cluster.enter, "sh", "-c", script, self._repository, programs.current()).stdout

    @abstractmethod
    def start(self) -> None:
        """Starts the processes, and applies the guide's objects."""

    @abstractmethod
    def refresh(self) -> None:
        """Makes the controller look at the repository now."""

    @abstractmethod
    def is_synced(self) -> bool: ...

    @abstractmethod
    def messages(self) -> str: ...

    def _git(self, *arguments: Argument) -> str:
        return run("git", "-C", self._repository, *arguments)

    def _kubectl(self, *arguments: Argument, stdin: str = "") -> str:
        return self.cluster.kubectl(*arguments, f"--namespace={self.tool}", stdin=stdin)

    def _spawn(self, name: str, *command: Argument) -> None:
        """Starts a process in the node's network, with the controller's credentials."""
        config = json.loads(self.cluster.kubectl("config", "view", "--flatten", "--minify", "--output=json"))
        config["users"][0]["user"] = {"token": self._kubectl("create", "token", self.account, "--duration=6h").strip()}
        config["contexts"][0]["context"]["namespace"] = self.tool
        credentials = self._home / f"{name}.kubeconfig"
        credentials.write_text(json.dumps(config))
        log = self._stack.enter_context((self._node.state / f"logs/{name}.log").open("a"))
        line = [*self._node.enter, f"KUBECONFIG={credentials}", f"TMPDIR={self._home}", *command]
        process = self._stack.enter_context(subprocess.Popen(line, stdout=log, stderr=log, cwd=self._home))
        self._stack.callback(process.kill)


class Flux(Controller):
    """kustomize-controller. The test stands in for source-controller, and publishes each commit as an archive."""

    tool = FLUX
    account = "kustomize-controller"

    def start(self) -> None:
        self._spawn("artifacts", sys.executable, "-m", "http.server", "--bind=127.0.0.1", str(ARTIFACT_PORT))
        addresses = ["--metrics-addr=127.0.0.1:8080", "--health-addr=127.0.0.1:9440"]
        program = self._programs / "kustomize-controller"
        self._spawn("kustomize-controller", f"RUNTIME_NAMESPACE={FLUX}", program, *addresses)
        spec = {"url": "https://git.example.com/platform.git", "interval": "1h"}
        source = {"apiVersion": "source.toolkit.fluxcd.io/v1", "kind": "GitRepository", "spec": spec}
        self._kubectl("apply", "--filename=-", stdin=json.dumps(source | {"metadata": {"name": "flux-system"}}))
        self._kubectl("apply", f"--filename={GUIDE}/flux.yaml")

    def refresh(self) -> None:
        archive = self._home / f"{self.revision}.tar.gz"
        self._git("archive", f"--output={archive}", "HEAD")
        artifact = {
            "path": archive.name,
            "url": f"http://127.0.0.1:{ARTIFACT_PORT}/{archive.name}",
            "revision": f"main@sha1:{self.revision}",
            "digest": f"sha256:{hashlib.sha256(archive.read_bytes()).hexdigest()}",
            "lastUpdateTime": now(),
        }
        patch = json.dumps({"status": {"artifact": artifact}})
        self._kubectl("patch", "gitrepository/flux-system", "--subresource=status", "--type=merge", f"--patch={patch}")

    def _statuses(self) -> list[Object]:
        found = self.cluster.get("kustomizations", f"--namespace={FLUX}")["items"]
        return [kustomization.get("status", {}) for kustomization in found]

    def is_synced(self) -> bool:
        return all(status.get("lastAppliedRevision", "").endswith(self.revision) for status in self._statuses())

    def messages(self) -> str:
        conditions = (condition for status in self._statuses() for condition in status.get("conditions", []))
        return "\n".join(condition["message"] for condition in conditions if condition["type"] == "Ready")


class ArgoCd(Controller):
    """The application controller and the repository server, with Redis and `git daemon`."""

    tool = ARGO_CD
    account = "argocd-application-controller"

    def start(self) -> None:
        daemon = Path(run("git", "--exec-path").strip()) / "git-daemon"
        self._spawn("git", daemon, "--listen=127.0.0.1", "--reuseaddr", "--export-all", f"--base-path={self._home}")
        self._spawn("redis", self._programs / "redis-server", "--bind", "127.0.0.1", "--save", "")
        project = {"sourceRepos": ["*"], "destinations": [{"server": "*", "namespace": "*"}]}
        project["clusterResourceWhitelist"] = [{"group": "*", "kind": "*"}]
        default = {"apiVersion": "argoproj.io/v1alpha1", "kind": "AppProject", "metadata": {"name": "default"}}
        self._kubectl("apply", "--filename=-", stdin=json.dumps(default | {"spec": project}))
        self._kubectl("patch", "secret/argocd-secret", '--patch={"stringData": {"server.secretkey": "conformance"}}')
        self._kubectl("patch", "configmap/argocd-cm", f"--patch-file={GUIDE}/argo-cd-health.yaml")
        paths = ["SSH_DATA_PATH", "TLS_DATA_PATH", "GPG_DATA_PATH", "PLUGINSOCKFILEPATH", "APP_CONF_PATH"]
        environment = [f"ARGOCD_{name}={self._home}" for name in paths]
        environment += ["ARGOCD_FAKE_IN_CLUSTER=true", "ARGOCD_GPG_ENABLED=false"]
        for name, *flags in (
            ["argocd-repo-server", "--address=127.0.0.1", "--metrics-address=127.0.0.1"],
            ["argocd-application-controller", "--repo-server=127.0.0.1:8081"],
        ):
            program = [f"ARGOCD_BINARY_NAME={name}", self._programs / "argocd"]
            self._spawn(name, *environment, *map(str, program), "--redis=127.0.0.1:6379", *flags)

    def refresh(self) -> None:
        if not self._status():
            application = yaml.safe_load((GUIDE / "argo-cd.yaml").read_text())
            application["spec"]["source"]["repoURL"] = URL
            self._kubectl("apply", "--filename=-", stdin=json.dumps(application))
        self._kubectl("annotate", "application/production", "--overwrite", "argocd.argoproj.io/refresh=normal")

    def end_retries(self) -> None:
        """Terminates a failing sync, as its user would. Argo CD retries it for minutes before it takes a new commit."""
        if self._status().get("operationState", {}).get("phase") == "Running":
            patch = json.dumps({"status": {"operationState": {"phase": "Terminating"}}})
            self._kubectl("patch", "application/production", "--type=merge", f"--patch={patch}")
            until("the sync to end", lambda: self._status()["operationState"]["phase"] != "Terminating")

    def fails_with(self, text: str) -> str:
        messages = super().fails_with(text)
        self.end_retries()
        return messages

    def _status(self) -> Object:
        status: Object = self.cluster.get("application/production", f"--namespace={ARGO_CD}").get("status", {})
        return status

    def is_synced(self) -> bool:
        status = self._status()
        sync = status.get("sync", {})
        is_idle = status.get("operationState", {}).get("phase") != "Running"
        return bool(sync.get("revision") == self.revision and sync.get("status") == "Synced" and is_idle)

    def messages(self) -> str:
        status = self._status()
        lines = [status.get("operationState", {}).get("message", "")]
        lines += [condition["message"] for condition in status.get("conditions", [])]
        different = (resource for resource in status.get("resources", []) if resource.get("status") != "Synced")
        return "\n".join([*lines, *(f"out of sync: {each['kind']} {each['name']}" for each in different)])
