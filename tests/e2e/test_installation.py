"""Checking, upgrading and rolling back an installation, and the quick start."""

import json
import re
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.client import Client
from harness.firebreak import Firebreak
from harness.node import Node
from harness.postgres import Postgres
from harness.results import Results
from harness.runs import outcome, target
from harness.system import REPOSITORY, attempt, until

# Commands of the quick start that build the image and create a cluster. The node and its images replace them.
REPLACED = ("docker ", "kind ", "make ")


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


@pytest.fixture
def uninstalled(installation: Firebreak, enforced: bool) -> Iterator[Firebreak]:
    installation.uninstall()
    yield installation
    installation.uninstall()


def test_runs_survive_an_upgrade_and_a_rollback(
    node: Node, uninstalled: Firebreak, postgres: Postgres, client: Client, results: Results
) -> None:
    firebreak = uninstalled
    firebreak.install_released()

    def roll_out(scenario: str, change: Callable[[], None], image: str) -> None:
        postgres.wait_healthy()
        start = client.next_write()
        run = firebreak.start("standby-is-cut-off-for-long")
        standby = target(run.reach("Active"))
        [partition] = node.get("networkpolicies", "--namespace=shop")["items"]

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
    roll_out("Rollback during a partition", firebreak.roll_back, "firebreak-released")


def test_quick_start_commands_work(node: Node, uninstalled: Firebreak, results: Results) -> None:
    page = (REPOSITORY / "docs/quick-start.md").read_text()
    blocks = re.findall(r"```sh\n(.*?)```", page.replace("\\\n", ""), re.DOTALL)
    commands = [line for block in blocks for line in block.splitlines() if not line.startswith(REPLACED)]
    listed = ""
    try:
        for command in commands:
            print(f"$ {command}")
            if command.endswith(" --watch"):
                listed = watch_until_closed(node, command.removesuffix(" --watch"))
                continue
            result = attempt(*node.enter, "bash", "-c", command)
            print(result.stdout, result.stderr)
            if "cut-off.yaml" in command:
                assert result.returncode != 0
                assert "MaxShareExceeded" in result.stderr
            else:
                assert result.returncode == 0
    finally:
        node.kubectl("delete", "--ignore-not-found", "--filename=manifests/install.yaml")
        node.kubectl("delete", "--ignore-not-found", "clusterrolebinding/firebreak-injections")
        node.kubectl("delete", "--ignore-not-found", "--namespace=shop", "deployment/web")

    assert re.search(r"Closed +Passed +Recovered", listed), listed
    results.add("Quick start", "Passed (Recovered)", f"{len(commands)} commands behaved as documented")


def watch_until_closed(node: Node, command: str) -> str:
    def closed() -> str | None:
        listed = attempt(*node.enter, "bash", "-c", command).stdout
        return listed if "Closed" in listed else None

    return until("the run to close", closed, interval=1)
