"""A one-node cluster with a real kubelet, containerd and kube-proxy, in namespaces of its own."""

import json
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import yaml

from harness import certificates, debian, images, programs
from harness.cgroups import Cgroups
from harness.system import E2E, Argument, attempt, run, until

Object = dict[str, Any]

NAMESPACES = ["--mount", "--net", "--pid", "--uts", "--ipc", "--cgroup"]
PATH = "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
TOOLS = ["go", "mmdebstrap", "nsenter", "openssl", "unshare"]


def unsupported() -> str | None:
    """Returns the reason why this machine cannot run the node, if there is one."""
    if sys.platform != "linux" or os.geteuid() != 0:
        return "a real node needs root on Linux"
    if missing := [tool for tool in TOOLS if not shutil.which(tool)]:
        return f"a real node needs these commands: {', '.join(missing)}"
    if (result := attempt("unshare", *NAMESPACES, "--fork", "true")).returncode != 0:
        return f"a real node needs its own namespaces: {result.stderr.strip()}"
    if not any(os.access(procs, os.W_OK) for procs in Path("/sys/fs/cgroup").glob("*/cgroup.procs")):
        return "a real node needs writable cgroups"
    return None


class Node:
    """A running node. `state` has its configuration and logs, and is /state inside it."""

    def __init__(self, state: Path, unshare: subprocess.Popen[str]) -> None:
        self.state = state
        self._unshare = unshare
        self._pid = Path(f"/proc/{unshare.pid}/task/{unshare.pid}/children").read_text().strip()
        # Prefix that runs a command of this machine in the node's network, with kubectl and the cluster's credentials.
        self.enter = ["nsenter", "--target", self._pid, "--net", "env", "--ignore-environment"]
        self.enter += [f"HOME={state}", f"KUBECONFIG={state}/kubeconfig", f"PATH={state}/bin:{PATH}"]

    def path(self, inside: str) -> Path:
        """Returns the path from this machine to a file of the node."""
        return Path("/proc", self._pid, "root", inside.lstrip("/"))

    def run(self, *command: Argument) -> str:
        """Runs a command of the node's own file system."""
        return run("nsenter", "--target", self._pid, *NAMESPACES, "env", "-i", f"PATH={PATH}", *command)

    def start(self, daemon: str, environment: str = "") -> None:
        """Starts a process of node/daemons.yaml."""
        arguments = yaml.safe_load((self.state / "daemons.yaml").read_text())[daemon]
        print(f"{environment} {daemon} {arguments} </dev/null >logs/{daemon}.log 2>&1 &", file=self._unshare.stdin)

    def start_as(self, name: str, command: str) -> None:
        """Starts a process that writes its ID to NAME.pid in the state."""
        print(f"{command} </dev/null >logs/{name}.log 2>&1 & echo $! >{name}.pid", file=self._unshare.stdin)

    def kubectl(self, *arguments: Argument, stdin: str = "") -> str:
        return run(*self.enter, "kubectl", *arguments, stdin=stdin)

    def get(self, *arguments: str) -> Object:
        found: Object = json.loads(self.kubectl("get", *arguments, "--output=json"))
        return found

    def apply(self, *manifests: str) -> None:
        """Applies files of tests/e2e."""
        self.kubectl("apply", *(f"--filename={E2E / manifest}" for manifest in manifests))

    def load(self, archive: Path, repository: str = "", socket: str = "/run/containerd/containerd.sock") -> None:
        """Imports an image archive. An OCI archive has only a tag, so it needs a repository."""
        ctr = ["ctr", "--address", socket, "--namespace", "k8s.io", "images"]
        options = []
        if repository:
            # The kubelet looks images up by their full names, with the prefix that containerd gave to the pause image.
            pause = next(name for name in self.run(*ctr, "list", "--quiet").split() if name.endswith("/pause:e2e"))
            options = ["--base-name", pause.removesuffix("pause:e2e") + repository]
        copy = f"/tmp/{archive.parent.name}-{archive.name}"
        shutil.copy(archive, self.path(copy))
        self.run(*ctr, "import", *options, copy)
        self.path(copy).unlink()

    def save_logs(self) -> None:
        """Copies the logs of the pods and of PostgreSQL, and the cluster's objects, next to the logs of the node."""
        for directory in ("/var/log/pods", "/shared/postgres-logs"):
            attempt("cp", "--recursive", self.path(directory), self.state / "logs")
        for kinds in ("pods", "events", "experimentruns"):
            listed = attempt(*self.enter, "kubectl", "get", kinds, "--all-namespaces", "--output=yaml", timeout=60)
            (self.state / f"logs/{kinds}.yaml").write_text(listed.stdout)


@contextmanager
def started(state: Path) -> Iterator[Node]:
    """Runs a node with its state in an empty directory. Its processes, mounts and cgroups end with the context."""
    # Clean up after these signals as after Ctrl-C.
    for ending in (signal.SIGHUP, signal.SIGTERM):
        signal.signal(ending, signal.default_int_handler)
    _prepare(state)
    with ExitStack() as stack:
        cgroups = Cgroups(f"firebreak-e2e-{os.getpid()}")
        stack.callback(cgroups.remove)
        cgroups.create()
        node = Node(state, stack.enter_context(_init(state, cgroups)))
        stack.callback(node.save_logs)
        cgroups.delegate()
        _boot(node)
        yield node


def _prepare(state: Path) -> None:
    shutil.copytree(E2E / "node", state, dirs_exist_ok=True)
    (state / "logs").mkdir()
    (state / "bin").mkdir()
    for binary in [*programs.go_binaries().iterdir(), *programs.go_binaries("node").iterdir(), state / "dns"]:
        if binary.name != "kwok":
            (state / "bin" / binary.name).symlink_to(binary)
    certificates.issue(state)


@contextmanager
def _init(state: Path, cgroups: Cgroups) -> Iterator[subprocess.Popen[str]]:
    """Starts node/init. It ends when its standard input closes, so it also ends if this process is killed."""
    mounts = [f"{directory}={mount}" for mount, directory in cgroups.directories.items()]
    # The shell waits until it is in the new cgroups, which then become the root of the cgroup namespace.
    command: list[Argument] = ["sh", "-c", 'read -r _ && exec "$@"', "-", "unshare", *NAMESPACES, "--fork"]
    command += ["--kill-child", "--mount-proc", state / "init", debian.root("node"), state, *mounts]
    environment = {"PATH": PATH, "KUBECONFIG": "/state/kubeconfig"}
    pipe = subprocess.PIPE
    with subprocess.Popen(
        command, stdin=pipe, stdout=pipe, text=True, bufsize=1, env=environment, start_new_session=True
    ) as unshare:
        cgroups.add(unshare.pid)
        print(file=unshare.stdin)
        if unshare.stdout is None or unshare.stdout.readline() != "ready\n":
            raise RuntimeError("failed to set up the node's namespaces; see the standard error")
        yield unshare


def _boot(node: Node) -> None:
    for daemon in ("containerd", "etcd", "kube-apiserver"):
        node.start(daemon)
    until("containerd", lambda: node.run("ctr", "version"))
    node.load(images.pause(node.state / "pause"))
    node.load(images.busybox(node.state / "busybox"))
    until("the API server", lambda: node.kubectl("get", "--raw=/readyz"))
    for daemon in ("kubelet", "kube-controller-manager", "kube-scheduler", "kube-proxy", "dns"):
        node.start(daemon)
    until("the node to be Ready", lambda: node.kubectl("wait", "--for=condition=Ready", "node/node-0"))
