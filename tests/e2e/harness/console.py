"""The console, and a headless browser that fails a test on any error in a page."""

import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

from playwright.sync_api import Browser, ConsoleMessage, Page, expect, sync_playwright

from harness import programs
from harness.system import REPOSITORY

PAGES = ["now", "databases", "what-if", "what-if-policy", "runs", "experiments", "denials", "policies"]
FLEET_PAGES = ["clusters", "risks", "coverage"]
DEMO_PAGES = [
    "drains",
    "database?name=catalog/catalog-db",
    "database?name=accounts/accounts-db",
    "confirm?action=stop-all",
    "confirm?action=stop-object&name=StressChaos.chaos-mesh.org/accounts/accounts-cpu-pressure",
]
# Generous, because other tests share the machine.
TIMEOUT_MS = 120_000


def chromium() -> str | None:
    return next(filter(None, map(shutil.which, ["chromium", "chromium-browser", "google-chrome"])), None)


@contextmanager
def served(*arguments: str) -> Iterator[str]:
    """Runs a command that serves the console, and returns its link."""
    command = [str(programs.current()), *arguments]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, cwd=REPOSITORY) as process:
        try:
            assert process.stdout
            yield process.stdout.readline().split()[1]
        finally:
            process.kill()


@contextmanager
def launched() -> Iterator[Browser]:
    expect.set_options(timeout=TIMEOUT_MS)
    with sync_playwright() as playwright:
        # No name resolves, so the browser itself reaches nothing but loopback either.
        offline = "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"
        with playwright.chromium.launch(executable_path=chromium(), args=[offline]) as browser:
            yield browser


@contextmanager
def opened(browser: Browser) -> Iterator[Page]:
    """Returns a tab. Fails if a script fails, the CSP is violated, or anything but loopback is requested."""
    errors: list[str] = []

    def log(message: ConsoleMessage) -> None:
        if "Content Security Policy" in message.text:
            errors.append(message.text)

    with browser.new_context(viewport={"width": 1366, "height": 900}) as context:
        page = context.new_page()
        page.set_default_timeout(TIMEOUT_MS)
        page.on("console", log)
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.on("dialog", lambda dialog: errors.append(dialog.message))
        page.on("request", lambda it: None if it.url.startswith("http://127.0.0.1:") else errors.append(it.url))
        yield page
    assert errors == []


def visit(page: Page, url: str) -> None:
    """Opens a page, and checks that it fits the window and that no text has become markup."""
    response = page.goto(url)
    assert response, url
    assert response.ok, f"{url}: {page.content()}"
    assert page.locator("#injected, img[src=x]").count() == 0, url
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth"), f"{url} is too wide"
