"""A run passes only if its fault happened: a partition that is ignored or enforced, and stress."""

from collections.abc import Iterator

import pytest

from harness.client import Client
from harness.firebreak import Firebreak
from harness.node import Node, Object
from harness.postgres import Postgres
from harness.results import Results
from harness.runs import Run, outcome, target
from harness.system import until


@pytest.mark.parametrize("enforced", [pytest.param(False, id="unenforced")], indirect=True)
def test_ignored_partition_is_inconclusive(
    node: Node, firebreak: Firebreak, postgres: Postgres, client: Client, results: Results
) -> None:
    start = client.next_write()
    run = firebreak.start("standby-is-cut-off")
    reachable = reachable_during_partition(node, run, postgres)
    status = run.close()

    results.add("Partition, ignored", describe(status), f"the standby {connections(reachable)}; {client.since(start)}")
    assert reachable
    assert outcome(status) == "Inconclusive (InjectionUnconfirmed)"
    assert not status["injection"]["verified"]
    assert "NetworkPolic" in status["message"]


def reachable_during_partition(node: Node, run: Run, postgres: Postgres) -> bool:
    """Returns whether the run's target accepts a connection once the run has created its NetworkPolicy."""
    until(
        "the partition", lambda: node.get("networkpolicies", "--namespace=shop")["items"] or run.status().get("outcome")
    )
    status = run.status()
    assert status.get("pinned"), status
    return postgres.accepts_connections(target(status))


def connections(reachable: bool) -> str:
    return "accepted a connection" if reachable else "accepted no connection"


def describe(status: Object) -> str:
    return f"{outcome(status)}; injection {'verified' if status['injection']['verified'] else 'not verified'}"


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
