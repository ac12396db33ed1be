"""The console in a browser, on the cluster that `tests/cluster/cli/console.rs` sets up."""

import json
import os
import socket
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from playwright.sync_api import Page, expect

from harness.console import PAGES, served, visit
from harness.system import attempt, run, until

KUBECONFIG = os.environ.get("FIREBREAK_TEST_KUBECONFIG", "")
KUBECTL = [os.environ.get("FIREBREAK_TEST_KUBECTL", ""), f"--kubeconfig={KUBECONFIG}", "--namespace=guarded"]
HOSTILE = "<b id=injected>x</b><img src=x onerror=alert(1)>"
CHAOS = """
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata: {name: typed, namespace: guarded}
spec: {action: pod-failure, duration: 10m, mode: MODE, selector: {labelSelectors: {app: ledger}}}
"""
UNSCHEDULABLE = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: votes, annotations: {firebreak.dev/database: etcd}}
spec:
  selector: {matchLabels: {app: votes}}
  template:
    metadata: {labels: {app: votes}}
    spec: {nodeSelector: {disk: none}, containers: [{name: etcd, image: etcd}]}
"""

pytestmark = pytest.mark.skipif(not KUBECONFIG, reason="run by `cargo test --test cluster -- console::`")


@pytest.fixture(scope="module")
def console() -> Iterator[str]:
    with served("ui", f"--kubeconfig={KUBECONFIG}") as link:
        yield link


def act(page: Page, name: str, reason: str = "") -> None:
    """Follows the link of an action, confirms it, and returns to the first page."""
    page.get_by_role("link", name=name).click()
    if reason:
        page.get_by_label("Reason").fill(reason)
    page.get_by_role("button", name="Confirm").click()
    expect(page.get_by_role("heading", level=1)).not_to_have_text("Failed")
    page.get_by_role("link", name="Go to Now").click()


def latest_run() -> dict[str, dict[str, object]]:
    runs = json.loads(run(*KUBECTL, "get", "experimentruns", "--output=json"))["items"]
    latest: dict[str, dict[str, object]] = max(runs, key=lambda it: it["metadata"]["name"])
    return latest


def test_run_is_started_approved_and_followed(page: Page, console: str) -> None:
    visit(page, console + "experiments")
    page.get_by_role("link", name="Run browsed").click()
    page.get_by_role("link", name="Cancel").click()
    assert run(*KUBECTL, "get", "experimentruns", "--output=name") == ""
    visit(page, console + "experiments")
    act(page, "Run browsed")
    act(page, "Approve browsed")
    visit(page, console + f"run?name=guarded/{latest_run()['metadata']['name']}")
    expect(page.get_by_role("heading", name="Passed (Recovered)")).to_be_visible(timeout=400_000)
    expect(page.get_by_role("img", name="ledger-0: Ready")).to_be_visible()
    assert latest_run()["spec"]["approvedBy"]


def test_run_is_stopped_and_a_stopped_schedule_is_resumed(page: Page, console: str) -> None:
    visit(page, console + "experiments")
    act(page, "Run browsed")
    act(page, "Stop browsed", reason=HOSTILE)
    until("the run to close", lambda: latest_run()["status"]["phase"] == "Closed")
    assert latest_run()["spec"]["abort"]
    name = str(latest_run()["metadata"]["name"])
    failed = '--patch={"status": {"outcome": "Failed"}}'
    run(*KUBECTL, "patch", "experimentrun", name, "--subresource=status", "--type=merge", failed)
    act(page, "Resume browsed")
    expect(page.get_by_text("Schedule stopped")).to_have_count(0)


def test_verdicts_denials_and_live_chaos_appear_without_a_reload(page: Page, console: str) -> None:
    visit(page, console + "what-if")
    page.get_by_label("Chaos object").fill(CHAOS.replace("MODE", "all"))
    expect(page.locator("#live")).to_contain_text("MinHealthyBreached")
    expect(page.locator(".member.worst")).to_have_count(3)
    visit(page, console + "denials?user=injected")
    hostile = [f"--as={HOSTILE}", "--as-group=system:masters"]
    assert attempt(*KUBECTL, *hostile, "create", "--filename=-", stdin=CHAOS.replace("MODE", "all")).returncode
    expect(page.get_by_role("row", name="typed")).to_contain_text(HOSTILE)
    visit(page, console)
    create = [*KUBECTL, *hostile, "create", "--filename=-"]
    until("chaos to be admitted", lambda: run(*create, stdin=CHAOS.replace("MODE", "one")))
    expect(page.get_by_role("row", name="typed")).to_contain_text("Live")
    expect(page.get_by_role("row", name="typed").locator(".creator")).to_have_text(HOSTILE)
    stricter = '--patch={"spec": {"onBreach": "Report", "limits": {"maxDuration": "1m"}}}'
    run(*KUBECTL, "patch", "blastradiuspolicy", "guarded", "--type=merge", stricter)
    expect(page.get_by_role("row", name="typed")).to_contain_text("DurationExceeded")


def test_command_on_the_page_of_a_database_that_is_down_runs_as_shown(page: Page, console: str) -> None:
    run(*KUBECTL, "create", "--filename=-", stdin=UNSCHEDULABLE)
    try:
        visit(page, console)
        page.get_by_role("link", name="guarded/votes").first.click()
        command = page.locator("code", has_text="describe pod").first.inner_text()

        # Only the command's own flags can name the cluster.
        path = f"PATH={Path(KUBECTL[0]).parent}:/usr/bin:/bin"
        assert "disk=none" in run("env", "KUBECONFIG=/dev/null", path, "sh", "-c", command)
    finally:
        run(*KUBECTL, "delete", "statefulset/votes")


def test_pages_say_that_firebreak_is_enforcing(page: Page, console: str) -> None:
    visit(page, console)
    expect(page.locator(".source")).to_contain_text(f"Context {run(*KUBECTL, 'config', 'current-context').strip()} (")
    expect(page.locator(".source")).to_contain_text("Enforcing The webhook denied a dry run")


def test_one_chaos_object_is_stopped_by_those_who_may(page: Page, console: str) -> None:
    def annotations(name: str) -> dict[str, str]:
        metadata = json.loads(run(*KUBECTL, "get", "podchaos", name, "--output=json"))["metadata"]
        return dict(metadata.get("annotations", {}))

    # They select no pod, so that the limits on concurrent chaos do not deny them.
    idle = CHAOS.replace("MODE", "one").replace("ledger", "none").replace("10m", "1m")
    for name in ["first", "second"]:
        run(*KUBECTL, "create", "--filename=-", "--field-manager=<b id=injected>", stdin=idle.replace("typed", name))
    visit(page, console)
    expect(page.get_by_role("row", name="first")).to_contain_text("<b id=injected>")
    act(page, "Stop first", reason=HOSTILE)
    assert annotations("first")["experiment.chaos-mesh.org/pause"] == "true"
    assert HOSTILE in annotations("first").values()
    assert annotations("second") == annotations("typed") == {}
    assert run(*KUBECTL, "get", "emergencystops", "--output=name") == ""

    team = ["ui", f"--kubeconfig={KUBECONFIG}", "--as=teammate", "--namespace=guarded"]
    run(*KUBECTL, "create", "rolebinding", "teammate", "--clusterrole=firebreak-team-viewer", "--user=teammate")
    run(*KUBECTL, "create", "role", "stopper", "--verb=patch", "--resource=podchaos.chaos-mesh.org")
    try:
        with served(*team) as link:
            visit(page, link)
            expect(page.get_by_role("row", name="second")).to_be_visible()
            expect(page.locator(".source")).to_contain_text("Enforcement unknown")
            expect(page.locator("a[href^=confirm]")).to_have_count(0)
        run(*KUBECTL, "create", "rolebinding", "stopper", "--role=stopper", "--user=teammate")
        with served(*team) as link:
            visit(page, link)
            act(page, "Stop second")
        assert annotations("second")["firebreak.dev/stopped-by"] == "firebreak stop, run by teammate"
    finally:
        made = ["rolebinding/teammate", "rolebinding/stopper", "role/stopper", "podchaos/first", "podchaos/second"]
        run(*KUBECTL, "delete", "--ignore-not-found", *made)


def test_emergency_stop_ends_the_chaos_until_it_is_released(page: Page, console: str) -> None:
    visit(page, console)
    act(page, "Emergency stop", reason=HOSTILE)
    expect(page.get_by_role("status").filter(has_text="Emergency stop")).to_contain_text(HOSTILE)
    # No chaos tool runs in this cluster, so nothing confirms that the fault has ended.
    expect(page.locator("#alerts")).to_contain_text("Still stopping: PodChaos guarded/typed, paused")
    expect(page.get_by_text("Some chaos is not yet confirmed as ended.")).to_be_visible()
    expect(page.get_by_text("No chaos is live")).to_have_count(0)
    page.set_viewport_size({"width": 390, "height": 800})
    for path in PAGES:
        visit(page, console + path)
    act(page, "Resume")
    assert run(*KUBECTL, "get", "emergencystops", "--output=name") == ""


def test_user_sees_and_does_only_what_rbac_allows(page: Page) -> None:
    with served("ui", f"--kubeconfig={KUBECONFIG}", "--as=onlooker") as link:
        visit(page, link + "experiments")
        expect(page.get_by_text("Not allowed to read everything.")).to_be_visible()
        expect(page.get_by_text("Nothing to show yet")).to_be_visible()
    run(*KUBECTL, "create", "clusterrolebinding", "onlooker", "--clusterrole=firebreak-console", "--user=onlooker")
    try:
        with served("ui", f"--kubeconfig={KUBECONFIG}", "--as=onlooker") as link:
            visit(page, link + "experiments")
            expect(page.locator("#alerts").get_by_role("status")).to_have_count(0)
            expect(page.get_by_role("row", name="browsed")).to_be_visible()
            expect(page.locator("a[href^=confirm]")).to_have_count(0)
            visit(page, link + "confirm?action=run&name=guarded/browsed")
            page.get_by_role("button", name="Confirm").click()
            expect(page.get_by_role("alert")).to_contain_text('User "onlooker" cannot create')
    finally:
        run(*KUBECTL, "delete", "clusterrolebinding", "onlooker")


def test_silent_and_unreachable_clusters_say_what_to_do(page: Page, tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as silent:
        config = yaml.safe_load(Path(KUBECONFIG).read_text())
        config["clusters"][0]["cluster"]["server"] = f"https://127.0.0.1:{silent.getsockname()[1]}"
        (tmp_path / "config").write_text(yaml.safe_dump(config))
        with served("ui", f"--kubeconfig={tmp_path}/config") as link:
            visit(page, link)
            expect(page.get_by_text("Loading.")).to_be_visible()
            silent.close()
            expect(page.get_by_text("Cannot read the cluster.")).to_be_visible()
            expect(page.get_by_text("No chaos is live.")).to_have_count(0)
