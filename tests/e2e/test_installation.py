"""Checking, upgrading and rolling back an installation."""

import json
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness import programs
from harness.client import Client
from harness.firebreak import Firebreak
from harness.node import Node
from harness.postgres import Postgres
from harness.results import Results
from harness.runs import outcome, target

# The releases that lack `spec.teams`, and do not report their version.
BEFORE_TEAMS = ("0.1.0", "0.2.0")
POLICY_WITH_A_NEW_FIELD = """
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: isolates-teams}
spec: {teams: {isolate: true}, limits: {maxDuration: 1h}}
"""


def test_doctor_accepts_a_good_installation_and_not_one_without_policies(
    node: Node, firebreak: Firebreak, postgres: Postgres, results: Results
) -> None:
    good = firebreak.command("doctor")
    print(good.stdout, good.stderr)
    report = firebreak.command("doctor", "--format=json")
    node.kubectl("delete", "blastradiuspolicies", "--all")
    try:
        unprotected = firebreak.command("doctor")
        print(unprotected.stdout, unprotected.stderr)
    finally:
        node.apply("manifests/policy.yaml")

    primary = postgres.primary()
    reported = f"exit code {good.returncode}; without policies, {unprotected.returncode}"
    assert (good.returncode, report.returncode, unprotected.returncode) == (0, 0, 1)
    assert primary in json.dumps(json.loads(report.stdout))
    results.add("`firebreak doctor`", reported, f"its report names the real primary, {primary}")


@pytest.mark.upgrade
def test_runs_survive_an_upgrade_and_a_rollback(
    node: Node, uninstalled: Firebreak, postgres: Postgres, client: Client, results: Results
) -> None:
    firebreak = uninstalled
    firebreak.install_released()
    release = programs.released_version()
    reported = "older than 0.3.0" if release in BEFORE_TEAMS else release
    assert f"Server Version: {reported}" in firebreak.command("version").stdout

    def roll_out(scenario: str, change: Callable[[], None], image: str) -> None:
        postgres.wait_healthy()
        start = client.next_write()
        run = firebreak.start("standby-is-cut-off-for-long")
        standby = target(run.reach("Active"))
        [partition] = node.get("networkpolicies", "--namespace=shop")["items"]
        # The network plugin leaves established connections alone, and a partition that cuts nothing is ended.
        postgres.query(
            f"SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE application_name = '{standby}'"
        )

        denials = []
        with ThreadPoolExecutor() as pool:
            helm = pool.submit(change)
            while not helm.done() or firebreak.images() != [image, image]:
                denials.append(firebreak.denies_chaos())
                assert run.status()["phase"] == "Active", run.status()
                time.sleep(0.5)
            helm.result()
        [still] = node.get("networkpolicies", "--namespace=shop")["items"]
        assert still["metadata"]["uid"] == partition["metadata"]["uid"]
        assert not postgres.accepts_connections(standby)

        status, seen = run.close(), client.since(start)
        results.add(scenario, outcome(status), f"{sum(denials)} of {len(denials)} forbidden dry runs denied; {seen}")
        assert outcome(status) == "Passed (Recovered)"
        assert set(denials) == {True}
        assert postgres.accepts_connections(standby)
        assert seen.lost == 0

    roll_out("Upgrade from a release during a partition", firebreak.upgrade, "firebreak")

    def rollback_check() -> subprocess.CompletedProcess[str]:
        return firebreak.command("doctor", f"--rollback-to={release}")

    node.kubectl("apply", "--filename=-", stdin=POLICY_WITH_A_NEW_FIELD)
    checked = rollback_check()
    expected = (1, True) if release in BEFORE_TEAMS else (0, False)
    assert (checked.returncode, "isolates-teams" in checked.stdout) == expected, checked
    node.kubectl("delete", "--filename=-", stdin=POLICY_WITH_A_NEW_FIELD)
    assert (free := rollback_check()).returncode == 0, free
    roll_out("Rollback during a partition", firebreak.roll_back, "firebreak-released")
