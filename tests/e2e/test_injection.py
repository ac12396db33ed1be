"""A run passes only if its fault happened."""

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
