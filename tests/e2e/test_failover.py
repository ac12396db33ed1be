"""A database loses its primary."""

import re

import pytest

from harness import programs
from harness.client import Client
from harness.firebreak import Firebreak
from harness.postgres import Postgres
from harness.results import Results
from harness.runs import outcome, target

# Interval of the experiments' write probes, in seconds.
PROBE_INTERVAL = 1


@pytest.mark.parametrize("enforced", [pytest.param(False, id="unenforced")], indirect=True)
def test_primary_failover_reports_the_downtime_that_the_client_saw(
    firebreak: Firebreak, postgres: Postgres, client: Client, enforced: bool, results: Results
) -> None:
    check_primary_failover(firebreak, postgres, client, enforced, results)


def check_primary_failover(
    firebreak: Firebreak, postgres: Postgres, client: Client, enforced: bool, results: Results
) -> None:
    postgres.back_up()
    primary, start = postgres.primary(), client.next_write()

    run = firebreak.start("primary-fails-over")
    status = run.close()

    assert outcome(status) == "Passed (Recovered)"
    seen, metrics, recovery = client.since(start), status["metrics"], status["recovery"]["milliseconds"]
    low, high = recovery["low"] / 1000, recovery["high"] / 1000
    results.add(
        f"Primary failover, NetworkPolicies {'enforced' if enforced else 'ignored'}",
        f"{outcome(status)}; downtime {metrics['downtimeSeconds']:.1f} s; {metrics['dataLossBytes']} bytes lost; "
        f"recovery in {low:.2f} to {high:.2f} s (width {high - low:.2f} s)",
        str(seen),
    )
    assert target(status) == primary != postgres.primary()
    assert seen.failed > 0
    assert metrics["downtimeSeconds"] > 0
    assert metrics["downtimeSeconds"] == pytest.approx(seen.longest_gap, abs=2 * PROBE_INTERVAL)
    assert status["clients"]["heldConnection"]["downtimeSeconds"] > 0
    assert status["clients"]["writes"]["membersCompared"] == 3
    assert (metrics["dataLossBytes"], metrics["dataInconsistent"], seen.lost) == (0, False, 0)

    # `make screenshots` copies this report to the documentation.
    report = firebreak.command("report", f"shop/{run.name}").stdout
    programs.TARGET.mkdir(parents=True, exist_ok=True)
    (programs.TARGET / "failover-report.html").write_text(report)
    assert re.search(f"{primary}: Primary, then (NotReady|Missing)", report)
    assert re.search(f'{postgres.primary()}: Ready, [^"]*Primary"', report)
    [writes] = status["series"]["probes"]
    assert sum(writes["failed"]) >= metrics["failedRequests"] > 0
