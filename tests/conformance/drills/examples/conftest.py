from collections.abc import Iterator

import pytest

from conformance.cluster import Cluster
from conformance.drills.library.conftest import add_sized_volumes
from harness import images
from harness.node import Node

# The S3 server is in the cluster, and on another port than 443. The probes of pake run commands in its pods.
SETTINGS = ["networkPolicy.egressPorts={8333}", "runs.probeExec=true"]


@pytest.fixture(scope="package")
def guarded(with_storage: Cluster, node: Node) -> Iterator[Cluster]:
    node.load(images.kubectl(node.state / "kubectl-image"))
    add_sized_volumes(node)
    with with_storage.fully_guarded(*SETTINGS):
        yield with_storage
