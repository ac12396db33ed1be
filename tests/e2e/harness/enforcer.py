"""NetworkPolicy enforcement by kube-network-policies. The bridge plugin alone ignores NetworkPolicies."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager

from harness import programs
from harness.node import Node
from harness.system import until

DAEMON = "kube-network-policies"
# The daemon's own nftables rules need CONFIG_NFT_QUEUE, which some kernels lack. These send it the same packets: the
# first of each connection from a pod, to another pod or to the node.
QUEUE = ["-i", "cni0", "-m", "conntrack", "--ctstate", "NEW", "-j", "NFQUEUE", "--queue-num", "100"]
CHAINS = ["FORWARD", "INPUT"]


@contextmanager
def enforcing(node: Node) -> Iterator[None]:
    """Enforces NetworkPolicies on new connections. Established ones survive."""
    _start(node)
    for chain in CHAINS:
        node.run("iptables", "-t", "mangle", "-A", chain, *QUEUE)
    try:
        yield
    finally:
        for chain in CHAINS:
            node.run("iptables", "-t", "mangle", "-D", chain, *QUEUE)
        # On SIGINT the daemon removes its own rules.
        pid = node.run("busybox", "pidof", DAEMON).strip()
        node.run("busybox", "kill", "-INT", pid)
        until(f"{DAEMON} to exit", lambda: not node.path(f"/proc/{pid}").exists())


def _start(node: Node) -> None:
    node.apply("manifests/network-policies.yaml")
    credentials = node.path("/run/secrets/kubernetes.io/serviceaccount")
    credentials.mkdir(parents=True, exist_ok=True)
    (credentials / "token").write_text(node.kubectl("create", "token", "--namespace=kube-system", DAEMON))
    shutil.copy(node.state / "ca.crt", credentials)
    shutil.copy(programs.go_binaries("network-policies") / DAEMON, node.path("/usr/local/bin"))
    node.start(DAEMON, "KUBERNETES_SERVICE_HOST=10.244.0.1 KUBERNETES_SERVICE_PORT=6443")
    until(f"{DAEMON} to open its queue", lambda: node.run("cat", "/proc/net/netfilter/nfnetlink_queue"))
