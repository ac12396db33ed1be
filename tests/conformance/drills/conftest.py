import pytest

from conformance.cluster import S3, Cluster
from conformance.drills import storage


@pytest.fixture(scope="session")
def with_storage(request: pytest.FixtureRequest, cluster: Cluster) -> Cluster:
    if not cluster.installation:
        pytest.skip("drills run only on the real node")
    if not cluster.get("namespace", S3):
        pytest.skip(f"not installed: {S3}")
    storage.install(request.getfixturevalue("node"))
    return cluster
