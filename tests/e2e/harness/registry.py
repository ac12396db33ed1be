"""An image registry on the node's loopback interface, from which containerd pulls without TLS."""

import shutil

from harness import debian
from harness.node import Node
from harness.system import until

DAEMON = "docker-registry"
ADDRESS = "127.0.0.1:5000"


def start(node: Node) -> None:
    """Starts the registry, which ends with the node."""
    shutil.copy(debian.root("registry") / "usr/bin" / DAEMON, node.path("/usr/local/bin"))
    node.start(DAEMON)
    until("the registry", lambda: node.run("busybox", "wget", "-qO-", f"http://{ADDRESS}/v2/"))
