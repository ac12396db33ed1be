"""The cluster under test, and the installation of the tools on the real node."""

import json
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from conformance.audit import AuditLog
from harness import images, programs
from harness.firebreak import MAY_RUN, Firebreak
from harness.node import Node, Object
from harness.system import Argument, attempt, run, until

CHAOS_MESH, LITMUS, ARGO = "chaos-mesh", "litmus", "argo"
CRUNCHY, CLOUDNATIVE_PG, PERCONA, S3 = "postgres-operator", "cnpg-system", "pxc-operator", "s3"
VELERO = "velero"
# Percona's operator with all its controllers, for its own namespace. `PERCONA` has only that of restores.
XTRADB = "percona"
FLUX, ARGO_CD = "flux-system", "argocd"
MARIADB, ETCD = "mariadb-operator", "etcd-operator-system"
ZALANDO, STRIMZI, PERCONA_MONGODB = "zalando", "strimzi", "psmdb-operator"
# The Deployment of each tool's controller. A tool's name is also its namespace.
CONTROLLERS = {
    CHAOS_MESH: "chaos-controller-manager",
    LITMUS: "litmus",
    ARGO: "workflow-controller",
    CRUNCHY: "pgo",
    CLOUDNATIVE_PG: "cnpg-controller-manager",
    PERCONA: "percona-xtradb-cluster-operator",
    XTRADB: "percona-operator-pxc-operator",
    MARIADB: "mariadb-operator",
    ETCD: "etcd-operator-controller-manager",
    ZALANDO: "zalando-postgres-operator",
    STRIMZI: "strimzi-cluster-operator",
    PERCONA_MONGODB: "percona-server-mongodb-operator",
}
ON_CALL = "on-call"


@dataclass
class Cluster:
    # Prefix that runs a command with the cluster's credentials.
    enter: list[str]
    audit: AuditLog
    # Set only on the real node, where a scenario may disturb the whole cluster.
    installation: Firebreak | None = None

    def kubectl(self, *arguments: Argument, stdin: str = "") -> str:
        return run(*self.enter, "kubectl", *arguments, stdin=stdin)

    def get(self, *arguments: str) -> Object:
        found: Object = json.loads(self.kubectl("get", *arguments, "--ignore-not-found", "--output=json") or "{}")
        return found

    def firebreak(self, *arguments: str, stdin: str = "", kubeconfig: str = "") -> subprocess.CompletedProcess[str]:
        credentials = [f"KUBECONFIG={kubeconfig}"] if kubeconfig else []
        return attempt(*self.enter, *credentials, programs.current(), *arguments, stdin=stdin)

    def label_for_runs(self, namespace: str) -> None:
        self.kubectl("label", "--overwrite", "namespace", namespace, "firebreak.dev/runs=enabled")

    def allow_run_accounts(self, namespace: str, accounts: str) -> None:
        self.kubectl("annotate", "--overwrite", "namespace", namespace, f"firebreak.dev/run-accounts={accounts}")

    def wait_until_runs_are_enabled(self, namespace: str) -> None:
        until(f"runs to be enabled in {namespace}", lambda: self.kubectl(*MAY_RUN, f"--namespace={namespace}"))

    def wait_until_data_is_guarded(self) -> None:
        """Waits until `doctor` says so, with or without a database."""
        finding = re.compile("guards the data of|no database has data yet")
        until("doctor", lambda: finding.search(self.firebreak("doctor", "-v").stdout), interval=2)

    def versions(self) -> dict[str, str]:
        """Returns the image tag of each tool that is installed."""
        found = {tool: self.get("deployment", name, f"--namespace={tool}") for tool, name in CONTROLLERS.items()}
        pods = {tool: deployment["spec"]["template"]["spec"] for tool, deployment in found.items() if deployment}
        return {tool: pod["containers"][0]["image"].rsplit(":")[-1] for tool, pod in pods.items()}

    @contextmanager
    def patched(self, namespace: str, name: str, change: Object, undo: Object) -> Iterator[None]:
        """Changes the spec of a tool's or firebreak's object for a while."""
        assert self.installation, "only the real node may be disturbed"
        patch = ["patch", name, f"--namespace={namespace}", "--type=merge", "--patch"]
        self.kubectl(*patch, json.dumps({"spec": change}))
        try:
            yield
        finally:
            self.kubectl(*patch, json.dumps({"spec": undo}))

    @contextmanager
    def without(self, namespace: str, workload: str) -> Iterator[None]:
        """Removes the pods of a Deployment or DaemonSet for a while."""
        scope = f"--namespace={namespace}"
        spec = self.get(workload, scope)["spec"]
        pods = ",".join(f"{key}={value}" for key, value in spec["selector"]["matchLabels"].items())
        off: Object = {"template": {"spec": {"nodeSelector": {"absent": "true"}}}}
        on: Object = {"template": {"spec": {"nodeSelector": {"absent": None}}}}
        if "replicas" in spec:
            off, on = {"replicas": 0}, {"replicas": spec["replicas"]}
        try:
            with self.patched(namespace, workload, off, on):
                until(f"{workload} to end", lambda: not self.kubectl("get", "pods", scope, f"--selector={pods}"))
                yield
        finally:
            self.kubectl("rollout", "status", workload, scope, "--timeout=3m")

    @contextmanager
    def fully_guarded(self, *settings: str) -> Iterator[None]:
        """Enforces the draft policies. The group `ON_CALL` gets the role of on-call."""
        assert self.installation, "only the real node may be disturbed"
        self.installation.configure(f"rbac.onCallGroups={{{ON_CALL}}}", *settings)
        draft = self.firebreak("init", "policy", "--context").stdout
        until("the policies to be admitted", lambda: self.kubectl("apply", "--filename=-", stdin=draft))
        until(
            "the guards to deny a dry run", lambda: self.firebreak("doctor", "-v").stdout.count("denied a dry run") == 3
        )
        try:
            yield
        finally:
            self.kubectl("delete", "--filename=-", stdin=draft)
            self.installation.configure()


def of_kubeconfig(kubeconfig: Path, audit_log: Path) -> Cluster:
    return Cluster(["env", f"KUBECONFIG={kubeconfig}"], AuditLog(audit_log))


def of_node(node: Node, tools: Path, only: set[str] | None) -> Cluster:
    """Installs firebreak, and each tool that has a directory in `tools`, unless `only` leaves it out."""
    for database in ("postgres", "mariadb"):
        node.load(images.database(database))
    for tool in [*CONTROLLERS, S3, FLUX, ARGO_CD, VELERO]:
        if (tools / tool).is_dir() and (only is None or tool in only):
            install(node, tools / tool)
    installation = Firebreak(node)
    installation.configure()
    return Cluster(node.enter, AuditLog(node.state / "logs/audit.log"), installation)


def install(node: Node, directory: Path) -> None:
    tool, namespace = directory.name, f"--namespace={directory.name}"
    for archive in sorted(directory.glob("*.tar")):
        node.load(archive)
    node.kubectl("create", "namespace", tool)
    if (directory / "chart").is_dir():
        helm = programs.go_binaries("helm") / "helm"
        run(*node.enter, helm, "install", tool, directory / "chart", namespace, f"--values={directory}/values.yaml")
    if (directory / "manifests").is_dir():
        apply = ["apply", "--server-side", namespace, f"--filename={directory}/manifests"]
        until(f"the CRDs of {tool}", lambda: node.kubectl(*apply), timeout=60)
    for workload in node.kubectl("get", "deployments,daemonsets", namespace, "--output=name").split():
        node.kubectl("rollout", "status", workload, namespace, "--timeout=3m")
