"""A pytest plugin with the fixtures of the end-to-end and conformance tests.

All tests of a run share one node, and leave its databases healthy.
"""

import shutil
import tempfile
from collections.abc import Iterator
from contextlib import nullcontext
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page

from harness import console, enforcer, programs, shop
from harness.client import Client
from harness.firebreak import Firebreak
from harness.node import Node, started, unsupported
from harness.postgres import Postgres
from harness.results import Results

RESULTS = Results()
STATE = pytest.StashKey[Path]()


@pytest.fixture(scope="session")
def node(pytestconfig: pytest.Config) -> Iterator[Node]:
    if reason := unsupported():
        pytest.skip(reason)
    # Build first, so that the compiler does not compete with the node.
    programs.current()
    state = pytestconfig.stash[STATE] = Path(tempfile.mkdtemp(prefix="firebreak-e2e-"))
    with started(state) as node:
        shop.create(node)
        yield node


@pytest.fixture(scope="session")
def installation(node: Node) -> Firebreak:
    """firebreak, which may not be installed."""
    return Firebreak(node)


@pytest.fixture(scope="session")
def postgres_server(node: Node) -> Postgres:
    """PostgreSQL, which may not be healthy yet."""
    return Postgres(node)


@pytest.fixture(scope="session")
def client(node: Node, postgres_server: Postgres) -> Client:
    postgres_server.wait_healthy()
    return Client(node, postgres_server)


@pytest.fixture
def enforced(request: pytest.FixtureRequest, node: Node) -> Iterator[bool]:
    """Enforces NetworkPolicies, unless the test passes False as an indirect parameter."""
    wanted: bool = getattr(request, "param", True)
    with enforcer.enforcing(node) if wanted else nullcontext():
        yield wanted


@pytest.fixture
def firebreak(installation: Firebreak, enforced: bool) -> Firebreak:
    installation.install()
    return installation


@pytest.fixture
def uninstalled(installation: Firebreak, enforced: bool) -> Iterator[Firebreak]:
    installation.uninstall()
    yield installation
    installation.uninstall()


@pytest.fixture
def postgres(postgres_server: Postgres) -> Postgres:
    postgres_server.wait_healthy()
    return postgres_server


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    if not console.chromium():
        pytest.skip("needs Chromium (apt-get install chromium)")
    with console.launched() as browser:
        yield browser


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    with console.opened(browser) as page:
        yield page


@pytest.fixture
def results() -> Results:
    return RESULTS


@pytest.hookimpl(tryfirst=True)
def pytest_sessionfinish(session: pytest.Session, exitstatus: int) -> None:
    """Fails a run in which every test was skipped."""
    reporter = session.config.pluginmanager.get_plugin("terminalreporter")
    if exitstatus == pytest.ExitCode.OK and reporter and "skipped" in reporter.stats and "passed" not in reporter.stats:
        reporter.write_line("\nNo test ran. The reasons follow.", red=True)
        session.exitstatus = pytest.ExitCode.NO_TESTS_COLLECTED


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, exitstatus: int, config: pytest.Config) -> None:
    if RESULTS.rows:
        file = programs.TARGET / "e2e-results.md"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(RESULTS.markdown())
        terminalreporter.section(str(file))
        terminalreporter.write(RESULTS.markdown())
    if state := config.stash.get(STATE, None):
        if exitstatus == 0:
            shutil.rmtree(state)
        else:
            terminalreporter.write_line(f"The logs of the node and its pods are in {state}/logs")
