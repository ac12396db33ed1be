"""A database loses its primary, or a member."""

import re
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event

import pytest

from harness.client import Client
from harness.firebreak import Firebreak
from harness.galera import Galera
from harness.node import Node
from harness.postgres import Postgres
from harness.results import Results
from harness.runs import outcome, target
from harness.system import until
from test_failover import PROBE_INTERVAL, check_primary_failover


@pytest.mark.parametrize("enforced", [pytest.param(True, id="enforced")], indirect=True)
def test_primary_failover_reports_the_downtime_that_the_client_saw(
    firebreak: Firebreak, postgres: Postgres, client: Client, enforced: bool, results: Results
) -> None:
    check_primary_failover(firebreak, postgres, client, enforced, results)


def test_failover_without_a_write_probe_is_not_proven(firebreak: Firebreak, postgres: Postgres) -> None:
    postgres.back_up()
    primary = postgres.primary()

    status = firebreak.start("primary-fails-over-unmeasured").close()

    assert target(status) == primary != postgres.primary()
    assert outcome(status) == "Passed (WritesNotMeasured)"


@contextmanager
def starved(node: Node) -> Iterator[None]:
    """Lets the node's firebreak run for a tenth of the time, in bursts, as a CPU limit does."""
    processes = node.run("busybox", "pidof", "firebreak").split()
    done = Event()

    def throttle() -> None:
        while not done.is_set():
            node.run("busybox", "kill", "-STOP", *processes)
            time.sleep(2.7)
            node.run("busybox", "kill", "-CONT", *processes)
            time.sleep(0.3)

    with ThreadPoolExecutor() as pool:
        throttling = pool.submit(throttle)
        try:
            yield
        finally:
            done.set()
            throttling.result()


def test_starved_run_does_not_blame_the_database(
    node: Node, firebreak: Firebreak, postgres: Postgres, client: Client, results: Results
) -> None:
    postgres.back_up()
    primary, start = postgres.primary(), client.next_write()

    run = firebreak.start("primary-fails-over")
    until("the fault", lambda: run.status().get("injection"), timeout=200)
    with starved(node):
        until("a failover", lambda: postgres.primary() != primary)
        client.next_write()
        time.sleep(30)
    status = run.close()

    seen = client.since(start)
    results.add("Primary failover, firebreak starved of CPU", f"{outcome(status)}; {status['message']}", str(seen))
    assert seen.failed > 0
    if status["outcome"] != "Inconclusive":
        assert outcome(status) == "Passed (Recovered)"
        assert status["metrics"]["downtimeSeconds"] == pytest.approx(seen.longest_gap, abs=2 * PROBE_INTERVAL)


def test_asynchronous_failover_counts_the_lost_rows_and_stops_chaos(
    node: Node, firebreak: Firebreak, postgres: Postgres, client: Client, results: Results
) -> None:
    primary, start = postgres.primary(), client.next_write()
    earlier, _ = postgres.probe_rows()

    run = firebreak.start("primary-is-killed")
    # Let some rows reach the standbys first, so that the count must tell them from the lost ones.
    until("the probe to write", lambda: len(postgres.probe_rows()[0] - earlier) >= 3)
    with postgres.replication_dropped():
        until("a failover", lambda: run.status()["phase"] == "Closed" or postgres.primary() != primary)
    status = run.close()

    try:
        committed, stored = postgres.probe_rows()
        lost = committed - earlier - stored
        reported = re.search(r"rows lost: (\d+)", status["message"])
        assert reported, status["message"]
        stops = node.get("emergencystops")["items"]
        seen = client.since(start)
        results.add(
            "Asynchronous failover, standbys cut off",
            f"{outcome(status)}; {reported[1]} probe rows lost; {len(stops)} EmergencyStop",
            f"{len(lost)} of {len(committed - earlier)} probe rows lost; the client: {seen}",
        )
        assert status["outcome"] == "Failed"
        assert int(reported[1]) == len(lost) > 0
        assert seen.lost > 0
        [stop] = stops
        assert run.name in stop["metadata"]["name"]
        assert stop["spec"]["scope"]["database"]["name"] == "pg"
        postgres.wait_healthy()
        assert outcome(firebreak.start("standby-dies").close()) == "Skipped (EmergencyStop)"
    finally:
        node.kubectl("delete", "emergencystops", "--all")


def test_killed_galera_member_rejoins_without_losing_writes(node: Node, firebreak: Firebreak, results: Results) -> None:
    galera = Galera(node)
    try:
        galera.wait_healthy()
        client = Client(node, galera)
        before, start = galera.members(), client.next_write()

        status = firebreak.start("galera-member-is-killed").close()

        assert outcome(status) == "Passed (Recovered)"
        size, after, seen, metrics = galera.size(), galera.members(), client.since(start), status["metrics"]
        results.add(
            "Galera member killed",
            f"{outcome(status)}; downtime {metrics['downtimeSeconds']:.1f} s; {metrics['dataLossBytes']} bytes lost",
            f"cluster size {size} afterwards; {seen}",
        )
        assert [name for name in before if before[name] != after[name]] == [target(status)]
        assert (size, metrics["dataLossBytes"], seen.lost) == (3, 0, 0)
    finally:
        node.kubectl("delete", "--namespace=shop", "--ignore-not-found", "statefulset/galera", "pod/galera-client")
