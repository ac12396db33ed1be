"""An image registry on the node's loopback interface, from which containerd pulls without TLS."""

import shutil

from harness import debian
from harness.node import Node
from harness.system import until

DAEMON = "docker-registry"
ADDRESS = "127.0.0.1:5000"


def start(node: Node) -> None:
    """Starts the registry, unless an earlier test has. It ends with the node."""
    binary = node.path(f"/usr/local/bin/{DAEMON}")
    if binary.exists():
        return
    shutil.copy(debian.root("registry") / "usr/bin" / DAEMON, binary)
    node.start(DAEMON)
    until("the registry", lambda: node.run("busybox", "wget", "-qO-", f"http://{ADDRESS}/v2/"))
