"""More nodes for the cluster: each is another kubelet and containerd, which share the file system of the first."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import yaml

from harness.node import Node
from harness.system import until

# Label and taint of a worker. Pods that do not tolerate it stay on the first node, which has their images.
WORKER = "worker"
KUBELET_PORT = 10260
FIRST_NODE_ADDRESS = "10.244.0.1"


@contextmanager
def joined(node: Node, zones: list[str], archives: list[Path], apart: bool = False) -> Iterator[list[str]]:
    """Adds a worker with these images in each zone, and yields their names. Their pods must be gone before it ends.

    With `apart`, each has a network namespace and a range of pod addresses of its own.
    """
    names = [f"worker-{index}" for index in range(len(zones))]
    basics = [node.state / "pause/image.tar", node.state / "busybox/image.tar"]
    try:
        for index, (name, zone) in enumerate(zip(names, zones, strict=True)):
            _configure(node, name, zone, index, apart)
            _start(node, name, [*basics, *archives])
        _wait_until_ready(node, names)
        yield names
    finally:
        for pid_file in node.state.glob("worker-*.pid"):
            node.run("sh", "-c", f"kill {pid_file.read_text()}")
            pid_file.unlink()
        node.kubectl("delete", "nodes", *names, "--ignore-not-found")


def restart(node: Node, name: str) -> None:
    """Stops the kubelet and containerd of a worker, and starts them again."""
    for daemon in ("kubelet", "containerd"):
        pid = (node.state / f"{name}-{daemon}.pid").read_text().strip()
        node.run("sh", "-c", f"kill {pid}; while kill -0 {pid} 2>/dev/null; do sleep 0.2; done")
    _start(node, name, [])
    _wait_until_ready(node, [name])


def _wait_until_ready(node: Node, names: list[str]) -> None:
    ready = ["wait", "--for=condition=Ready", *(f"node/{name}" for name in names)]
    until("the workers to be Ready", lambda: node.kubectl(*ready))


def _socket(name: str) -> str:
    return f"/run/{name}/containerd.sock"


def _configure(node: Node, name: str, zone: str, index: int, apart: bool) -> None:
    """Writes the configuration of a worker, and a script for each of its two processes."""
    address, enter, runtime_config = FIRST_NODE_ADDRESS, "", "containerd.toml"
    if apart:
        address, runtime_config = _add_network(node, name, index + 1)
        enter = f"nsenter --net=/run/netns/{name} "

    config = yaml.safe_load((node.state / "kubelet.yaml").read_text()) | {
        "containerRuntimeEndpoint": f"unix://{_socket(name)}",
        "port": KUBELET_PORT + index,
        "healthzPort": 0,
        "podLogsDir": f"/state/logs/{name}-pods",
        "registerWithTaints": [{"key": WORKER, "effect": "NoSchedule"}],
    }
    (node.state / f"{name}.yaml").write_text(yaml.safe_dump(config))

    directories = f"--root /var/lib/containerd/{name} --state /run/{name} --address {_socket(name)}"
    flags = [
        f"--kubeconfig kubeconfig --config {name}.yaml --node-ip {address} --hostname-override {name}",
        f"--root-dir /tmp/{name} --cert-dir /tmp/{name}/pki",
        f"--node-labels {WORKER}=true,topology.kubernetes.io/zone={zone}",
    ]
    (node.state / f"{name}-containerd.sh").write_text(f"exec {enter}containerd --config {runtime_config} {directories}")
    (node.state / f"{name}-kubelet.sh").write_text(f"exec {enter}kubelet {' '.join(flags)}")


def _add_network(node: Node, name: str, number: int) -> tuple[str, str]:
    """Links a new network namespace to the first node, which routes its pods' traffic and serves the Services.

    Returns the worker's address, and the name of its configuration of containerd.
    """
    gateway, address, pods = f"10.245.{number}.1", f"10.245.{number}.2", f"10.244.{number}.0/24"
    inside = f"nsenter --net=/run/netns/{name} ip"
    for command in (
        f"ip netns add {name}",
        f"ip link add {name} type veth peer name eth0 netns {name}",
        f"ip address add {gateway}/30 dev {name}",
        f"ip link set {name} up",
        f"{inside} link set lo up",
        f"{inside} address add {address}/30 dev eth0",
        f"{inside} link set eth0 up",
        f"{inside} route add default via {gateway}",
        f"ip route add {pods} via {address}",
    ):
        node.run(*command.split())

    [first_config] = (node.state / "cni").iterdir()
    network = json.loads(first_config.read_text()) | {"name": name}
    network["plugins"][0]["ipam"]["subnet"] = pods
    (node.state / f"{name}-cni").mkdir()
    (node.state / f"{name}-cni" / first_config.name).write_text(json.dumps(network))

    runtime = (node.state / "containerd.toml").read_text().replace("/state/cni", f"/state/{name}-cni")
    (node.state / f"{name}.toml").write_text(runtime)
    return address, f"{name}.toml"


def _start(node: Node, name: str, archives: list[Path]) -> None:
    node.start_as(f"{name}-containerd", f"sh {name}-containerd.sh")
    until(f"containerd of {name}", lambda: node.run("ctr", "--address", _socket(name), "version"))
    for archive in archives:
        node.load(archive, socket=_socket(name))
    node.start_as(f"{name}-kubelet", f"sh {name}-kubelet.sh")
