import pytest

from conformance.cluster import Cluster
from conformance.drills.undelete import volumes
from harness.node import Node


@pytest.fixture(scope="package")
def guarded(with_storage: Cluster, node: Node) -> Cluster:
    """firebreak guards deletions, and may retain volumes. Each database brings its own policy."""
    assert with_storage.installation
    volumes.create(node)
    return with_storage
