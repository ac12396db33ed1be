"""More nodes for the cluster: each is another kubelet and containerd in the namespaces of the first."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import yaml

from harness.node import Node
from harness.system import until

# Label and taint of a worker. Pods that do not tolerate it stay on the first node, which has their images.
WORKER = "worker"
KUBELET_PORT = 10260


@contextmanager
def joined(node: Node, zones: list[str], archives: list[Path]) -> Iterator[list[str]]:
    """Adds a worker with these images in each zone, and yields their names. Their pods must be gone before it ends."""
    names = [f"worker-{index}" for index in range(len(zones))]
    basics = [node.state / "pause/image.tar", node.state / "busybox/image.tar"]
    try:
        for index, (name, zone) in enumerate(zip(names, zones, strict=True)):
            _start(node, name, zone, KUBELET_PORT + index, [*basics, *archives])
        ready = ["wait", "--for=condition=Ready", *(f"node/{name}" for name in names)]
        until("the workers to be Ready", lambda: node.kubectl(*ready))
        yield names
    finally:
        for pid_file in node.state.glob("worker-*.pid"):
            node.run("sh", "-c", f"kill {pid_file.read_text()}")
            pid_file.unlink()
        node.kubectl("delete", "nodes", *names, "--ignore-not-found")


def _start(node: Node, name: str, zone: str, port: int, archives: list[Path]) -> None:
    socket = f"/run/{name}/containerd.sock"
    directories = f"--root /var/lib/containerd/{name} --state /run/{name} --address {socket}"
    node.start_as(f"{name}-containerd", f"containerd --config containerd.toml {directories}")
    until(f"containerd of {name}", lambda: node.run("ctr", "--address", socket, "version"))
    for archive in archives:
        node.load(archive, socket=socket)
    config = yaml.safe_load((node.state / "kubelet.yaml").read_text()) | {
        "containerRuntimeEndpoint": f"unix://{socket}",
        "port": port,
        "healthzPort": 0,
        "podLogsDir": f"/state/logs/{name}-pods",
        "registerWithTaints": [{"key": WORKER, "effect": "NoSchedule"}],
    }
    (node.state / f"{name}.yaml").write_text(yaml.safe_dump(config))
    flags = [
        f"--kubeconfig kubeconfig --config {name}.yaml --node-ip 10.244.0.1 --hostname-override {name}",
        f"--root-dir /tmp/{name} --cert-dir /tmp/{name}/pki",
        f"--node-labels {WORKER}=true,topology.kubernetes.io/zone={zone}",
    ]
    node.start_as(f"{name}-kubelet", f"kubelet {' '.join(flags)}")
