"""A run passes only if its fault happened: an enforced partition, and stress."""

from collections.abc import Iterator

import pytest

from harness.client import Client
from harness.firebreak import Firebreak
from harness.node import Node
from harness.postgres import Postgres
from harness.results import Results
from harness.runs import outcome, target
from harness.system import until
from test_injection import connections, describe, reachable_during_partition


def test_enforced_partition_that_leaves_replication_connected_is_inconclusive(
    node: Node, firebreak: Firebreak, postgres: Postgres, client: Client, results: Results
) -> None:
    start = client.next_write()
    run = firebreak.start("standby-is-cut-off")
    reachable = reachable_during_partition(node, run, postgres)
    status = run.close()

    seen = client.since(start)
    results.add("Partition, enforced", describe(status), f"the standby {connections(reachable)}; {seen}")
    assert not reachable
    assert postgres.accepts_connections(target(status))
    assert outcome(status) == "Inconclusive (InjectionUnconfirmed)"
    assert "replication went on" in status["injection"]["evidence"]
    assert seen.lost == 0


@pytest.fixture
def stress_allowed(node: Node, firebreak: Firebreak) -> Iterator[None]:
    node.apply("manifests/stress-policy.yaml")
    yield
    node.apply("manifests/policy.yaml")


@pytest.mark.usefixtures("stress_allowed")
def test_stress_is_confirmed_when_its_container_ran(
    node: Node, firebreak: Firebreak, postgres: Postgres, client: Client, results: Results
) -> None:
    start = client.next_write()
    run = firebreak.start("node-is-stressed")
    until("the stress process", lambda: "md5sum" in node.run("busybox", "ps") or run.status().get("outcome"))
    running = "md5sum" in node.run("busybox", "ps")
    status = run.close()

    results.add("Stress", describe(status), f"the process {'ran' if running else 'did not run'}; {client.since(start)}")
    assert running
    assert outcome(status) == "Passed (Recovered)"
    assert status["injection"]["verified"]
    assert "node-0" in status["injection"]["evidence"]


@pytest.mark.usefixtures("stress_allowed")
def test_stress_is_inconclusive_when_its_image_cannot_be_pulled(
    node: Node, firebreak: Firebreak, postgres: Postgres, client: Client, results: Results
) -> None:
    start = client.next_write()
    run = firebreak.start("stress-image-is-missing")
    status = run.close()

    events = node.get("events", "--namespace=shop", "--field-selector=reason=Failed")["items"]
    failures = [event for event in events if 'Failed to pull image "localhost/missing' in event["message"]]
    assert failures
    results.add("Stress, image missing", describe(status), f"the kubelet failed to pull it; {client.since(start)}")
    assert outcome(status) == "Inconclusive (InjectionUnconfirmed)"
    assert not status["injection"]["verified"]
    assert "image" in status["message"].lower()
