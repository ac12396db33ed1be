"""A pytest plugin for each part of the set. It records the results, and turns a skip into a failure."""

from collections.abc import Generator

import pytest

from conformance.selection import Record, fingerprint
from harness import programs

RECORD = programs.TARGET / "release-passed.json"


class Recorder:
    def __init__(self, record: Record) -> None:
        self._record = record

    @pytest.hookimpl(wrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self) -> Generator[None, pytest.TestReport, pytest.TestReport]:
        report = yield
        if report.skipped:
            # pytest reports an expected failure as a skip, and would not count it as a failure with this attribute.
            expected = vars(report).pop("wasxfail", None)
            reason = report.longrepr[2] if isinstance(report.longrepr, tuple) else f"Expected failure: {expected}"
            report.outcome, report.longrepr = "failed", f"A test of the release set must pass. {reason}"
        return report

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._record.add(report)


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(Recorder(Record(RECORD, fingerprint)))
