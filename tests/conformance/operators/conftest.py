import json
from collections.abc import Iterator

import pytest

from conformance.cluster import Cluster
from harness.system import REPOSITORY, until

DEFAULT_POLICIES = f"--filename={REPOSITORY}/policies/baseline.yaml"
KEEP_DATA = {
    "apiVersion": "firebreak.dev/v1alpha1",
    "kind": "BlastRadiusPolicy",
    "metadata": {"name": "keep-data"},
    "spec": {"protects": {"databases": ["*"]}, "deletions": {"require": "Backup"}},
}


@pytest.fixture(scope="module")
def guarded(cluster: Cluster) -> Iterator[Cluster]:
    """The cluster with the default policies, and with pod deletions and data guarded."""
    if not cluster.installation:
        pytest.skip("needs the real node")
    policies = [DEFAULT_POLICIES, "--filename=-"]
    until("the policies", lambda: cluster.kubectl("apply", *policies, stdin=json.dumps(KEEP_DATA)))
    cluster.wait_until_data_is_guarded()
    yield cluster
    cluster.kubectl("delete", *policies, stdin=json.dumps(KEEP_DATA))
