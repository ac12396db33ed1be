"""A pytest plugin that selects the tests of some tools, and resumes a run that was interrupted or failed.

A test names its tools with the marker `tools`. Tests with the same `unit` marker depend on each other, so they are
repeated together.
"""

import json
from collections.abc import Callable
from functools import cached_property
from pathlib import Path

import pytest

# Stands for the scenarios that need no tool.
NATIVE = "native"


def tools_of(item: pytest.Item) -> set[str]:
    return {tool for marker in item.iter_markers("tools") for tool in marker.args} or {NATIVE}


def unit_of(item: pytest.Item) -> str:
    marker = item.get_closest_marker("unit")
    return str(marker.args[0]) if marker else item.nodeid


class Selection:
    def __init__(self, tools: set[str], resume: bool, record: Path, fingerprint: Callable[[], str]) -> None:
        """No `tools` selects all. A pass in `record` counts only while `fingerprint` returns the same."""
        self._tools = tools
        self._resume = resume
        self._record = record
        self._compute_fingerprint = fingerprint
        self._ours: set[str] = set()
        self._resumed = 0

    @cached_property
    def _fingerprint(self) -> str:
        return self._compute_fingerprint()

    @cached_property
    def _passed(self) -> set[str]:
        try:
            stored = json.loads(self._record.read_text())
        except (FileNotFoundError, ValueError):
            # Without a readable record, everything runs again.
            return set()
        return set(stored.get(self._fingerprint, []))

    @pytest.hookimpl(tryfirst=True)
    def pytest_collection_modifyitems(self, config: pytest.Config, items: list[pytest.Item]) -> None:
        ours = [item for item in items if item.get_closest_marker("tools")]
        self._ours = {item.nodeid for item in ours}
        known = {tool for item in ours for tool in tools_of(item)}
        if unknown := self._tools - known:
            raise pytest.UsageError(f"no test uses {', '.join(sorted(unknown))}; expected {', '.join(sorted(known))}")
        left_out = [item for item in items if self._tools and not (item in ours and self._tools & tools_of(item))]
        if self._resume:
            selected = [item for item in ours if item not in left_out]
            unfinished = {unit_of(item) for item in selected if item.nodeid not in self._passed}
            finished = [item for item in selected if unit_of(item) not in unfinished]
            self._resumed = len(finished)
            left_out += finished
        config.hook.pytest_deselected(items=left_out)
        items[:] = [item for item in items if item not in left_out]

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.nodeid not in self._ours:
            return
        if report.failed:
            self._passed.discard(report.nodeid)
        elif report.passed and report.when == "call":
            self._passed.add(report.nodeid)
        else:
            return
        self._record.parent.mkdir(parents=True, exist_ok=True)
        draft = self._record.with_suffix(".new")
        draft.write_text(json.dumps({self._fingerprint: sorted(self._passed)}))
        draft.replace(self._record)

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        if self._resume:
            terminalreporter.write_line(f"{self._resumed} tests had passed with the same binary, charts and tests")

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if self._resumed and session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
            session.exitstatus = pytest.ExitCode.OK
