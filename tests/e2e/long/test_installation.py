"""Checking, upgrading and rolling back an installation."""

import json
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import pytest

from harness import programs
from harness.client import Client
from harness.firebreak import REUSE_WITH_RECOMMENDED, Firebreak
from harness.node import Node
from harness.postgres import Postgres
from harness.results import Results
from harness.runs import outcome, target
from harness.system import CommandError, attempt, run, until

DELETE = ("delete", "namespace", "doomed")


def test_doctor_accepts_an_installation_with_and_without_stored_policies(
    node: Node, firebreak: Firebreak, postgres: Postgres, results: Results
) -> None:
    good = firebreak.command("doctor")
    print(good.stdout, good.stderr)
    report = firebreak.command("doctor", "--format=json")
    node.kubectl("delete", "blastradiuspolicies", "--all")
    try:
        built_in = firebreak.command("doctor")
        print(built_in.stdout, built_in.stderr)
    finally:
        firebreak.store_policy("narrow-baseline")
        firebreak.store_policy("policy")

    primary = postgres.primary()
    reported = f"exit code {good.returncode}; with the built-in policies, {built_in.returncode}"
    assert (good.returncode, report.returncode, built_in.returncode) == (0, 0, 0)
    assert primary in json.dumps(json.loads(report.stdout))
    results.add("`firebreak doctor`", reported, f"its report names the real primary, {primary}")


@pytest.mark.upgrade
def test_runs_survive_an_upgrade_and_a_rollback(
    node: Node, uninstalled: Firebreak, postgres: Postgres, client: Client, results: Results
) -> None:
    firebreak = uninstalled
    firebreak.install_released(recommended=True)
    release = programs.released_version()
    assert f"Server Version: {release}" in firebreak.command("version").stdout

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

    checked = firebreak.command("doctor", f"--rollback-to={release}")
    assert checked.returncode == 0, checked
    roll_out("Rollback during a partition", firebreak.roll_back, "firebreak-released")


@pytest.mark.upgrade
def test_policies_history_and_deletion_records_survive_an_upgrade_and_a_rollback(
    node: Node, uninstalled: Firebreak, postgres: Postgres, results: Results
) -> None:
    firebreak = uninstalled
    firebreak.install_released(recommended=True)
    node.apply("manifests/doomed.yaml")
    node.kubectl("wait", "pvc/data-doomed-0", "--namespace=doomed", "--for=create")
    node.kubectl("wait", "pvc/data-doomed-0", "--namespace=doomed", "--for=jsonpath={.status.phase}=Bound")
    until("a denial", lambda: attempt(*node.enter, "kubectl", *DELETE, "--dry-run=server").returncode)
    assert attempt(*node.enter, "kubectl", *DELETE).returncode
    node.kubectl("annotate", "namespace", "doomed", "firebreak.dev/confirm-deletion=doomed")
    node.kubectl(*DELETE)
    firebreak.start("standby-dies").close()

    def stored() -> dict[str, object]:
        objects = node.get("blastradiuspolicies,historypages")["items"]
        return {item["metadata"]["name"]: (item["metadata"]["uid"], item["spec"]) for item in objects}

    until("the history", lambda: {name.split("-")[0] for name in stored()} >= {"deletions", "denials", "runs"})
    before = stored()
    steps: list[tuple[Callable[[], None], Path]] = [
        (partial(firebreak.upgrade_release, *REUSE_WITH_RECOMMENDED), programs.current()),
        (firebreak.roll_back, programs.released()),
    ]
    for change, program in steps:
        change()
        until("the webhook to deny", firebreak.denies_chaos)
        after = stored()
        assert {name: after.get(name) for name in before} == before
        assert "doomed" in run(*node.enter, program, "backups", "--deleted")
        assert "DeletionUnconfirmed" in run(*node.enter, program, "denials")
        assert "standby-dies" in run(*node.enter, program, "report", "--since=1d")
        assert firebreak.command("doctor", f"--rollback-to={programs.released_version()}").returncode == 0
    results.add("Upgrade from the recommended values, and rollback", "", f"{len(before)} stored objects are unchanged")


@pytest.mark.upgrade
def test_upgrade_from_the_defaults_turns_the_guards_on_and_rolls_back(
    node: Node, uninstalled: Firebreak, postgres: Postgres, results: Results
) -> None:
    firebreak = uninstalled
    firebreak.install_released(recommended=False)
    node.apply("manifests/doomed.yaml")
    # Only the built-in policies will guard this database.
    node.kubectl("delete", "blastradiuspolicy", "keep-data")
    node.kubectl("wait", "pvc/data-doomed-0", "--namespace=doomed", "--for=create")
    node.kubectl("wait", "pvc/data-doomed-0", "--namespace=doomed", "--for=jsonpath={.status.phase}=Bound")
    policies = node.kubectl("get", "blastradiuspolicies", "--output=jsonpath={.items[*].metadata.uid}")

    def deletion_error() -> str:
        return attempt(*node.enter, "kubectl", *DELETE, "--dry-run=server").stderr

    assert "denied" not in deletion_error()
    with pytest.raises(CommandError, match="--reset-then-reuse-values"):
        firebreak.upgrade_release("--reuse-values")
    assert firebreak.images() == ["firebreak-released"] * 2

    firebreak.upgrade_release("--reset-then-reuse-values")
    until("the deletion to be denied", lambda: "DeletionUnconfirmed" in deletion_error())
    until("the webhook to deny", firebreak.denies_chaos)

    firebreak.roll_back()
    until("the previous release", lambda: firebreak.images() == ["firebreak-released"] * 2)
    until("the webhook to deny", firebreak.denies_chaos)
    assert node.kubectl("get", "blastradiuspolicies", "--output=jsonpath={.items[*].metadata.uid}") == policies

    # The previous release's defaults do not judge this.
    node.kubectl(*DELETE)
    node.kubectl("delete", "--ignore-not-found", "persistentvolume", "doomed")
    results.add("Upgrade from the defaults, and rollback", "", "`--reuse-values` is refused; then a deletion is denied")
