"""Health comes from the database, not from the readiness of its pods."""

import pytest

from harness.client import Client
from harness.firebreak import Firebreak
from harness.postgres import Postgres
from harness.results import Results
from harness.runs import outcome


@pytest.mark.parametrize("enforced", [pytest.param(False, id="unenforced")], indirect=True)
def test_run_is_skipped_when_ready_standbys_do_not_replicate(
    firebreak: Firebreak, postgres: Postgres, client: Client, results: Results
) -> None:
    start = client.next_write()
    with postgres.replication_refused():
        status = firebreak.start("standby-dies").close()
        ready, streaming = len(postgres.ready()), len(postgres.streaming())

    observed = f"{ready} members Ready, {streaming} standbys streaming; {client.since(start)}"
    results.add("Standbys Ready but not replicating", outcome(status), observed)
    assert (ready, streaming) == (3, 0)
    assert status["outcome"] == "Skipped"
    assert "stream" in status["message"] or "replicat" in status["message"]
    assert "Injecting" not in [entry["phase"] for entry in status["timeline"]]
