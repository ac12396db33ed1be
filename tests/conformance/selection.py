"""A pytest plugin that selects the tests of some tools, and resumes a run that was interrupted or failed.

A test names its tools with the marker `tools`. Tests with the same `unit` marker depend on each other, so they are
repeated together.
"""

import hashlib
import json
import os
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

import pytest

from harness import programs
from harness.system import REPOSITORY

PLUGIN = "conformance-selection"
# Stands for the scenarios that need no tool.
NATIVE = "native"
# What installs firebreak, the tests, the release that they upgrade from, and the pages whose commands they run.
INPUTS = [
    "manifests",
    "overlays",
    "policies",
    "tests/conformance",
    "tests/e2e",
    "tests/pyproject.toml",
    "tests/data/released/commit",
    "README.md",
    "docs/examples",
    "docs/guides/drains.md",
    "docs/quick-start.md",
    "docs/reference/security.md",
]


def fingerprint() -> str:
    """Returns a digest of the binary and of the files of `INPUTS`."""
    digest = hashlib.sha256(programs.current().read_bytes())
    for path in (REPOSITORY / name for name in INPUTS):
        # A path that has moved is an error, so that it cannot drop out of the digest.
        for file in sorted(filter(Path.is_file, path.rglob("*"))) if path.is_dir() else [path]:
            digest.update(bytes(file.relative_to(REPOSITORY)) + hashlib.sha256(file.read_bytes()).digest())
    return digest.hexdigest()


def is_resuming() -> bool:
    if (resume := os.environ.get("RESUME", "")) not in ("", "0", "1"):
        raise pytest.UsageError(f"RESUME is {resume!r}, expected 1 or 0")
    return resume == "1"


def tools_of(item: pytest.Item) -> set[str]:
    return {tool for marker in item.iter_markers("tools") for tool in marker.args} or {NATIVE}


def unit_of(item: pytest.Item) -> str:
    marker = item.get_closest_marker("unit")
    return str(marker.args[0]) if marker else item.nodeid


class Result(NamedTuple):
    passed: bool
    # Includes the setup and teardown of fixtures.
    seconds: float


class Record:
    """A file with the last result of each test. A result counts only while `fingerprint` returns the same."""

    def __init__(self, file: Path, fingerprint: Callable[[], str]) -> None:
        self._file = file
        self._compute_fingerprint = fingerprint
        self._seconds: dict[str, float] = defaultdict(float)
        self._outcomes: dict[str, bool] = {}

    @cached_property
    def _fingerprint(self) -> str:
        return self._compute_fingerprint()

    @cached_property
    def results(self) -> dict[str, Result]:
        try:
            stored = json.loads(self._file.read_text())
        except (FileNotFoundError, ValueError):
            # Without a readable record, everything runs again.
            return {}
        return {test: Result(*result) for test, result in stored.get(self._fingerprint, {}).items()}

    def has_passed(self, test: str) -> bool:
        return test in self.results and self.results[test].passed

    def finished(self, units: Mapping[str, str]) -> set[str]:
        """Returns the tests that have passed together with their whole unit. `units` has the unit of each test."""
        unfinished = {unit for test, unit in units.items() if not self.has_passed(test)}
        return {test for test, unit in units.items() if unit not in unfinished}

    def add(self, report: pytest.TestReport) -> None:
        """Records one phase of a test. A skip changes nothing."""
        test = report.nodeid
        self._seconds[test] += report.duration
        if report.failed or (report.passed and report.when == "call"):
            self._outcomes[test] = report.passed
        if test in self._outcomes:
            self.results[test] = Result(self._outcomes[test], self._seconds[test])
            self._write()

    def forget(self, tests: Iterable[str]) -> None:
        for test in tests:
            self.results.pop(test, None)
        self._write()

    def _write(self) -> None:
        self._file.parent.mkdir(parents=True, exist_ok=True)
        draft = self._file.with_suffix(".new")
        draft.write_text(json.dumps({self._fingerprint: self.results}))
        draft.replace(self._file)


class Selection:
    def __init__(self, tools: set[str], resume: bool, record: Path, fingerprint: Callable[[], str]) -> None:
        """No `tools` selects all."""
        self._tools = tools
        self._resume = resume
        self._record = Record(record, fingerprint)
        self._ours: set[str] = set()
        self._resumed = 0

    @pytest.hookimpl(tryfirst=True)
    def pytest_collection_modifyitems(self, config: pytest.Config, items: list[pytest.Item]) -> None:
        ours = [item for item in items if item.get_closest_marker("tools")]
        self._ours = {item.nodeid for item in ours}
        known = {tool for item in ours for tool in tools_of(item)}
        if unknown := self._tools - known:
            raise pytest.UsageError(f"no test uses {', '.join(sorted(unknown))}; expected {', '.join(sorted(known))}")
        left_out = [item for item in items if self._tools and not (item in ours and self._tools & tools_of(item))]
        if self._resume:
            passed = self._record.finished({item.nodeid: unit_of(item) for item in ours if item not in left_out})
            finished = [item for item in ours if item.nodeid in passed]
            self._resumed = len(finished)
            left_out += finished
        config.hook.pytest_deselected(items=left_out)
        items[:] = [item for item in items if item not in left_out]

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.nodeid in self._ours:
            self._record.add(report)

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        if self._resume:
            terminalreporter.write_line(f"{self._resumed} tests had passed with the same binary, charts and tests")

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if self._resumed and session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
            session.exitstatus = pytest.ExitCode.OK
