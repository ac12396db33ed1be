"""The console in a browser, on the demo and on a world with hostile text. These tests need no node."""

from collections.abc import Iterator
from typing import Literal

import pytest
from playwright.sync_api import Page, Route, expect

from harness.console import DEMO_PAGES, FLEET_PAGES, PAGES, served, visit
from harness.fleet import ApiServer, kubeconfig, load

RUNS = ["orders/orders-failover-47", "catalog/catalog-partition-47", "orders/orders-restore-47"]
WORLD = ["examples/world", "src/cli/report/assets/demo/history.yaml", "tests/data/hostile-history.yaml"]

DENIAL = 'admission webhook "write.policy.firebreak.dev" denied the request'
CALL_FAILED = 'failed calling webhook "write.policy.firebreak.dev"'


@pytest.fixture(scope="module")
def demo() -> Iterator[str]:
    with served("demo", "--ui") as link:
        yield link


@pytest.fixture
def unused_demo() -> Iterator[str]:
    """A console keeps what was typed on a page, so a test that relies on the first text needs one of its own."""
    with served("demo", "--ui") as link:
        yield link


@pytest.mark.parametrize(("width", "scheme"), [(390, "dark"), (1366, "light")])
def test_every_page_of_the_demo_fits_and_is_marked_as_an_example(
    page: Page, demo: str, width: int, scheme: Literal["dark", "light"]
) -> None:
    page.set_viewport_size({"width": width, "height": 800})
    page.emulate_media(color_scheme=scheme)
    for path in [*PAGES, *FLEET_PAGES, *DEMO_PAGES, *(f"run?name={name}" for name in RUNS)]:
        visit(page, demo + path)
        expect(page.get_by_text("Example data.", exact=True)).to_be_visible()
        expect(page.locator(".source")).to_contain_text("Context shop-prod")
        expect(page.locator(".source")).to_contain_text("Enforcement simulated")
    expect(page.locator("body")).to_have_css("color", "rgb(231, 235, 242)" if scheme == "dark" else "rgb(26, 32, 43)")


def test_hostile_text_stays_text_through_an_update(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 800})
    with served("ui", *(f"--world={it}" for it in WORLD), "--now=2026-11-21T10:00:00Z") as link:
        for path in [*PAGES, "run?name=databases/hostile"]:
            visit(page, link + path)
            expect(page.locator("main")).to_contain_text("<img src=x onerror=alert(1)>")
        page.locator(f"#{page.locator('.stale').get_attribute('id')}").wait_for(state="detached")
        assert page.locator("#injected, img[src=x]").count() == 0
        expect(page.get_by_role("heading", name="Passed, but the fault was not verified")).to_be_visible()


def test_hostile_text_stays_text_in_live_chaos_and_on_the_page_of_a_database(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 800})
    world = [*WORLD, "tests/data/console-incident.yaml"]
    with served("ui", *(f"--world={path}" for path in world), "--now=2026-11-21T10:00:00Z") as link:
        visit(page, link)
        expect(page.get_by_role("row", name="nightly-1")).to_contain_text("flux<img src=x onerror=alert(1)>")
        expect(page.get_by_role("row", name="carts-kill-1")).to_contain_text("alice<img src=x onerror=alert(1)>")
        page.get_by_role("link", name="Stop nightly-1").click()
        expect(page.locator("#live")).to_contain_text("firebreak stop PodChaos.chaos-mesh.org/shop/nightly-1")
        visit(page, link + "databases")
        page.get_by_role("link", name="<img src=x").click()
        visit(page, page.url)
        expect(page.get_by_role("heading", level=1)).to_have_text('databases/"><img src=x onerror=alert(1)>')
        # This world has an emergency stop, during which no page suggests an experiment.
        expect(page.locator("#alerts")).to_contain_text("Began")
        expect(page.get_by_role("link", name="Try a fault")).to_have_count(0)
        visit(page, page.url.replace("database?name=", "what-if?database="))
        page.get_by_role("link", name="Kill the primary").click()
        visit(page, page.url)
        expect(page.locator(".member.worst")).to_contain_text("<img src=x onerror=alert(1)>")


@pytest.mark.parametrize(
    ("dry_run", "configured", "mode", "expected"),
    [
        (DENIAL, True, "Deny", "✓ Enforcing The webhook denied a dry run, as it must. 2 of 2 replicas are ready."),
        (DENIAL, True, "Audit", "! No policy denies"),
        (CALL_FAILED, True, "Deny", "✕ Not enforcing The webhook did not deny a dry run."),
        ("forbidden", False, "Deny", "✕ Not enforcing The ValidatingWebhookConfiguration firebreak does not exist."),
        ("forbidden", True, "Deny", "Enforcement unknown No dry run reached the webhook"),
    ],
    ids=["enforcing", "audit", "down", "removed", "forbidden"],
)
def test_pages_name_the_current_context_and_the_evidence_of_enforcement(
    page: Page, dry_run: str, configured: bool, mode: str, expected: str
) -> None:
    policy = {"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "spec": {"enforcement": mode}}
    replacements = [policy | {"metadata": {"name": name}} for name in ("baseline", "baseline-system")]
    server = ApiServer([*load("examples/world/*.yaml"), *replacements])
    server.dry_run_error = dry_run
    if configured:
        server.bodies["/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/firebreak"] = b"{}"
    with kubeconfig({"prod<b id=injected>": server}) as flag, served("ui", flag) as link:
        for path in ["now", "databases"]:
            visit(page, link + path)
            expect(page.locator(".source")).to_contain_text("Context prod<b id=injected> (127.0.0.1:")
            expect(page.locator(".source")).to_contain_text(expected)


def test_now_shows_chaos_breaches_approvals_and_the_calendar(page: Page, demo: str) -> None:
    visit(page, demo)
    expect(page.get_by_role("row", name="storefront-latency")).to_contain_text("NetworkChaos")
    expect(page.get_by_role("row", name="catalog-partition")).to_contain_text("Schedule stopped")
    thursday = page.get_by_role("listitem").filter(has_text="26 Nov")
    expect(thursday).to_contain_text("Blackout sale from 18:00")
    expect(thursday).to_contain_text("13:30 accounts/accounts-member-loss")
    expect(page.get_by_role("listitem").filter(has_text="30 Nov")).to_contain_text("skipped: blackout sale")
    page.get_by_role("link", name="Approve orders-failover-48").click()
    expect(page.get_by_text("Not available here.")).to_be_visible()
    expect(page.get_by_role("button", name="Confirm")).to_have_count(0)


def test_databases_are_worst_first_sortable_and_lead_to_their_pages(page: Page, demo: str) -> None:
    visit(page, demo + "databases")
    names = page.locator("tbody th a")
    expect(names.first).to_have_text("accounts/accounts-db")
    expect(names.nth(1)).to_have_text("catalog/catalog-db")
    expect(page.get_by_role("row", name="accounts/accounts-db")).to_contain_text("Under chaos")
    page.get_by_role("link", name="Database", exact=True).click()
    expect(page.locator("th[aria-sort=ascending]")).to_have_text("Database")
    page.get_by_role("link", name="Database", exact=True).click()
    expect(names.first).to_have_text("orders/orders-db")
    page.get_by_role("link", name="orders/orders-db").click()
    expect(page.locator(".zone")).to_have_count(3)
    expect(page.locator(".member", has_text="Primary")).to_contain_text("orders-db-1")
    for text in ["May lose2 members", "Last backup8h ago", "Last restore test29h ago", "Failover ✓ Passed"]:
        expect(page.locator("#live")).to_contain_text(text)
    page.go_back()
    page.get_by_role("link", name="Failed a test").click()
    expect(names).to_have_text(["catalog/catalog-db"])


def test_database_shows_a_missing_member(page: Page) -> None:
    world = [item for item in load("docs/examples/shop/*.yaml") if item["metadata"]["name"] != "catalog-db-3"]
    with kubeconfig({"shop": ApiServer(world)}) as flag, served("ui", flag) as link:
        visit(page, link + "databases")
        page.get_by_role("link", name="catalog/catalog-db").click()
        expect(page.locator(".member.missing")).to_have_count(1)


def test_what_if_starts_from_a_fault_on_the_chosen_database(page: Page, demo: str) -> None:
    visit(page, demo + "what-if")
    page.get_by_label("Database").select_option(label="orders/orders-db")
    page.get_by_role("button", name="Choose").click()
    page.get_by_role("link", name="Kill a replica").click()
    expect(page.locator("#live h2").first).to_contain_text("Allowed: PodChaos kill-replica")
    page.get_by_role("link", name="Kill the primary").click()
    expect(page.locator(".member.worst")).to_contain_text("orders-db-1")
    expect(page.locator(".violation", has_text="PrimaryAtRisk")).to_have_count(1)


def test_what_if_judges_while_typing_and_applies_its_fix(page: Page, demo: str) -> None:
    visit(page, demo + "what-if?database=orders/orders-db")
    verdict, editor = page.locator("#live h2").first, page.get_by_label("Chaos object")
    expect(verdict).to_contain_text("Denied")
    expect(page.locator(".member.worst")).to_contain_text("Primary")
    expect(page.locator(".member.candidate")).to_have_count(2)
    editor.focus()
    page.keyboard.press("Control+End")
    page.keyboard.type("      cnpg.io/instanceRole: [")
    expect(verdict).to_contain_text("Cannot be read")
    page.keyboard.press("Backspace")
    page.keyboard.type("replica")
    expect(verdict).to_contain_text("Allowed")
    expect(editor).to_be_focused()
    editor.fill(editor.input_value().replace("mode: one", 'mode: fixed\n  value: "2"'))
    page.get_by_role("button", name="Apply to the text").click()
    expect(verdict).to_contain_text("Allowed")
    assert "2" not in editor.input_value()


def test_what_if_keeps_its_text_through_a_reload_enter_and_back(page: Page, unused_demo: str) -> None:
    visit(page, unused_demo + "what-if?database=orders/orders-db")
    editor = page.get_by_label("Chaos object")
    typed = editor.input_value().replace("mode: one", 'mode: fixed\n  value: "2"')
    typed += "      cnpg.io/instanceRole: replica\n"
    editor.fill(typed)
    expect(page.get_by_role("button", name="Apply to the text")).to_be_visible()

    page.reload()
    expect(editor).to_have_value(typed)

    with page.expect_navigation():
        page.get_by_label("Submitted by").press("Enter")
    expect(editor).to_have_value(typed)

    page.get_by_role("link", name="Policies", exact=True).click()
    page.go_back()
    expect(editor).to_have_value(typed)


def test_names_of_pods_stay_on_one_line(page: Page, demo: str) -> None:
    for width in (390, 800, 1366):
        page.set_viewport_size({"width": width, "height": 800})
        visit(page, demo + "database?name=accounts/accounts-db")
        heights = page.locator(".member b").evaluate_all("names => names.map(name => name.offsetHeight)")
        assert len(heights) == 3
        assert max(heights) < 25, width


def test_policy_edit_shows_the_verdicts_that_change(page: Page, demo: str) -> None:
    visit(page, demo + "policies")
    expect(page.get_by_role("article", name="orders-failover")).to_contain_text("Soon")
    expect(page.get_by_role("article")).to_contain_text("in namespace orders are exempt from PrimaryAtRisk")
    policy = page.get_by_role("region", name="baseline", exact=True)
    expect(policy).to_contain_text("Protects 3 databases")
    expect(policy).to_contain_text("The primary must never be hit.")
    policy.get_by_role("link", name="Try an edit").click()
    expect(page.get_by_role("status").filter(has_text="would change")).to_contain_text("0 of")
    editor = page.get_by_label("Replacement")
    text = editor.input_value()
    editor.fill(text + "  limits: {database: {primary: WithHealthyStandby}}\n")
    expect(page.get_by_role("row", name="Killing the primary of orders/orders-db")).to_contain_text(
        "Denied → ✓ Allowed"
    )
    editor.fill(text + "  limits: {database: {quorm: Keep}}\n")
    expect(page.locator("#live")).to_contain_text("quorum")
    expect(page.locator("#live")).to_contain_text("Not a valid policy")


def test_runs_are_filtered_and_reported_by_keyboard(page: Page, demo: str) -> None:
    visit(page, demo + "runs")
    expect(page.get_by_role("img", name="Recovery times")).to_be_visible()
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    for _ in range(4):
        page.keyboard.press("Tab")
    page.keyboard.type("failover-47\n")
    expect(page.locator("tbody tr")).to_have_count(1)
    link = page.get_by_role("link", name="orders-failover-47")
    link.focus()
    # An update keeps the focus.
    page.locator(f"#{page.locator('.stale').get_attribute('id')}").wait_for(state="detached")
    expect(link).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.get_by_role("img", name="orders-db-1: Ready, then Primary")).to_be_visible()
    expect(page.get_by_role("row", name="Recovery time 18")).to_contain_text("Met")
    with page.expect_download() as download:
        page.get_by_role("link", name="Download the report").click()
    assert "These runs never happened" in download.value.path().read_text()


def test_denials_are_filtered_and_an_empty_list_says_what_to_do(page: Page, demo: str) -> None:
    visit(page, demo + "denials")
    page.get_by_label("Result").select_option("true")
    page.get_by_role("button", name="Filter").click()
    expect(page.locator("tbody .badge", has_text="Would be denied").first).to_be_visible()
    expect(page.locator("tbody .badge.bad")).to_have_count(0)
    page.get_by_label("User").fill("nobody")
    page.get_by_role("button", name="Filter").click()
    expect(page.get_by_text("No denial matches.")).to_be_visible()


def test_page_says_when_the_console_has_stopped(page: Page) -> None:
    with served("demo", "--ui") as link:
        visit(page, link)
        # Every update replaces this element, so it is found and read in one step.
        assert page.evaluate("document.querySelector('.stale').getAnimations()[0].effect.getTiming().delay") > 2_000
    expect(page.get_by_text("This page no longer updates.")).to_be_visible()


def test_slow_answer_is_not_called_disconnected(page: Page, demo: str) -> None:
    visit(page, demo)
    held: list[Route] = []
    page.route("**/*", lambda route: held.append(route))
    expect(page.get_by_text("Slow to update.")).to_be_visible()
    expect(page.get_by_text("Disconnected.")).to_be_hidden()
    held[0].continue_()
    page.unroute("**/*")
    expect(page.get_by_text("Slow to update.")).to_be_hidden()


def test_fleet_shows_a_frozen_cluster_as_unknown_and_stops_the_others(page: Page) -> None:
    world, (source, replica) = load("examples/world/*.yaml"), load("tests/data/replica-cluster.yaml")
    hostile = "<img src=x onerror=alert(1)>"
    servers = {"eu": ApiServer([*world, source]), hostile: ApiServer([*world, replica]), "ap": ApiServer(world)}
    with kubeconfig(servers) as flag, served("ui", flag, "--all-contexts", "--cluster-timeout=4s") as link:
        visit(page, link)
        frozen = page.get_by_role("row").filter(has=page.get_by_text("ap", exact=True))
        expect(frozen).to_contain_text("6 found")
        expect(page.get_by_role("row", name=f"orders-copy in {hostile}")).to_contain_text("default/orders in eu")
        servers["ap"].thawed.clear()
        expect(frozen).to_contain_text("Unknown: no response within 4s")
        for width in [390, 1366]:
            page.set_viewport_size({"width": width, "height": 800})
            for path in FLEET_PAGES:
                visit(page, link + path)
                expect(page.locator("#live")).to_contain_text("no response within 4s")

        visit(page, link + "risks?q=orders-copy")
        page.get_by_role("link", name="default/orders-copy").first.click()
        expect(page.locator(".source")).to_contain_text(hostile)
        page.get_by_role("link", name="Emergency stop").click()
        page.get_by_role("button", name="Confirm").click()
        expect(page.get_by_role("heading", name="Done")).to_be_visible()
        assert [len(server.created_stops) for server in servers.values()] == [0, 1, 0]

        page.get_by_role("link", name="Clusters").click()
        page.get_by_role("link", name="Emergency stop").click()
        page.get_by_role("button", name="Confirm").click()
        expect(page.get_by_role("heading", name="Not complete yet")).to_be_visible()
        expect(page.locator("pre")).to_contain_text("NOT CONFIRMED by 1 of 3 clusters: ap (Unreachable)")
        assert [len(server.created_stops) for server in servers.values()] == [1, 2, 0]
        servers["ap"].thawed.set()
        page.get_by_role("link", name="Go to Clusters").click()
        expect(frozen).to_contain_text("6 found")


def test_risks_are_worst_first_and_lead_to_their_experiment(page: Page, demo: str) -> None:
    visit(page, demo + "clusters")
    page.get_by_role("link", name="critical").click()
    expect(page.get_by_role("heading", name="Risks")).to_be_visible()
    order = ["Critical", "High", "Medium", "Low", "Unknown", "Accepted"]
    levels = [text.split()[1] for text in page.locator("tbody .badge").all_inner_texts()]
    assert len(set(levels)) > 1
    assert levels == sorted(levels, key=order.index)
    page.get_by_label("Severity").select_option("High")
    page.get_by_role("button", name="Filter").click()
    expect(page.locator("tbody tr")).to_have_count(levels.count("High"))
    visit(page, demo + "risks")
    page.get_by_role("link", name="Show the experiment").first.click()
    expect(page.locator("pre").first).to_contain_text("kind")
    visit(page, demo + "risks?q=nothing")
    expect(page.get_by_text("No finding matches.")).to_be_visible()


def test_coverage_grid_shows_each_step_with_failures_first(page: Page) -> None:
    with served("ui", "--world=tests/data/suite-status.yaml", "--now=2026-11-21T10:00:00Z") as link:
        visit(page, link + "coverage")
        suite = page.get_by_role("region", name="weekly")
        expect(suite.locator("thead th")).to_have_text(["Database", "1. replica-loss", "2. restore"])
        expect(suite.locator("td")).to_contain_text(
            ["Failing", "Waiting", "Proven Passed 3d ago", "Proven Passed 2d ago"]
        )
        expect(suite.get_by_role("row", name="shop/orders")).to_contain_text("<img src=x onerror=alert(1)>")
        page.get_by_label("State").select_option("Proven")
        page.get_by_role("button", name="Filter").click()
        expect(suite.locator("tbody th")).to_have_text(["shop/carts"])
        visit(page, link + "clusters")
        expect(page.get_by_role("row", name="weekly")).to_contain_text("1 failing 1 of 2 proven")
