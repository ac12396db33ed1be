"""Takes screenshots: those of the docs, or of every page with 3 and 300 databases into the directory that is given."""

import json
import re
import sys
import tempfile
from pathlib import Path
from typing import Literal

from playwright.sync_api import Page

from benchmarks.synthetic import world_with_history
from harness.console import DEMO_PAGES, FLEET_PAGES, PAGES, launched, opened, served, visit
from harness.system import REPOSITORY

VARIANTS: list[tuple[int, Literal["light", "dark"]]] = [(1366, "light"), (390, "dark")]


def capture(page: Page, link: str, paths: list[str], prefix: Path) -> None:
    for width, scheme in VARIANTS:
        page.set_viewport_size({"width": width, "height": 800})
        page.emulate_media(color_scheme=scheme)
        for path in [*PAGES, *FLEET_PAGES, *paths]:
            visit(page, link + path)
            name = re.sub(r"\W+", "-", path)[:40]
            page.screenshot(path=f"{prefix}-{width}-{name}.png", full_page=True)


if __name__ == "__main__":
    with served("demo", "--ui") as link, launched() as browser, opened(browser) as page:
        if len(sys.argv) == 1:
            page.set_viewport_size({"width": 1366, "height": 800})
            visit(page, link + "what-if?database=orders/orders-db")
            page.screenshot(path=REPOSITORY / "docs/images/console.png")
            page.set_viewport_size({"width": 1000, "height": 800})
            page.goto("about:blank")
            page.set_content((REPOSITORY / "docs/images/failover-report.html").read_text())
            page.locator("figure", has_text="Timeline").screenshot(path=REPOSITORY / "docs/images/timeline.png")
        for directory in map(Path, sys.argv[1:]):
            capture(page, link, [*DEMO_PAGES, "run?name=orders/orders-failover-47"], directory / "demo")
            with tempfile.NamedTemporaryFile("w", suffix=".json") as large:
                print(
                    json.dumps({"apiVersion": "v1", "kind": "List", "items": [*world_with_history(300)]}),
                    file=large,
                    flush=True,
                )
                with served("ui", f"--world={large.name}", "--now=2026-11-30T10:00:00Z") as other:
                    capture(page, other, ["database?name=team-1/db-1", "run?name=team-0/db-0-0"], directory / "large")
