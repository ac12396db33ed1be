"""Selects the cluster, and runs the scenarios that can share it side by side."""

import os
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

import pytest

from conformance.cluster import Cluster, of_kubeconfig, of_node
from conformance.sandbox import CANCELLED
from conformance.scenario import Isolation, Outcome, Scenario
from conformance.selection import PLUGIN, Selection, fingerprint, is_resuming, tools_of
from harness import programs
from harness.system import REPOSITORY

JOBS = int(os.environ.get("CONFORMANCE_JOBS", "3"))
TOOLS = set(os.environ.get("TOOL", "").replace(",", " ").split())


def pytest_configure(config: pytest.Config) -> None:
    record = programs.TARGET / "conformance-passed.json"
    config.pluginmanager.register(Selection(TOOLS, is_resuming(), record, fingerprint), PLUGIN)


def path_from(variable: str) -> Path | None:
    if not (value := os.environ.get(variable)):
        return None
    if not (path := REPOSITORY / value).exists():
        pytest.exit(f"{variable}: {path} does not exist", returncode=pytest.ExitCode.USAGE_ERROR)
    return path


@pytest.fixture(scope="session")
def cluster(request: pytest.FixtureRequest) -> Cluster:
    if kubeconfig := path_from("CONFORMANCE_KUBECONFIG"):
        if not (audit_log := path_from("CONFORMANCE_AUDIT_LOG")):
            pytest.exit("CONFORMANCE_KUBECONFIG needs CONFORMANCE_AUDIT_LOG", returncode=pytest.ExitCode.USAGE_ERROR)
        return of_kubeconfig(kubeconfig, audit_log)
    if tools := path_from("CONFORMANCE_TOOLS"):
        needed = {tool for item in request.session.items for tool in tools_of(item)}
        return of_node(request.getfixturevalue("node"), tools, needed if TOOLS else None)
    pytest.skip("needs CONFORMANCE_TOOLS or CONFORMANCE_KUBECONFIG; see docs/development/conformance.md")


class Runner:
    """Starts all selected scenarios that can share the cluster when the first is needed, and the others one by one."""

    def __init__(self, cluster: Cluster, selected: list[Scenario]) -> None:
        self._cluster = cluster
        self._selected = selected
        self._started: dict[str, Future[Outcome]] = {}
        self.versions = cluster.versions()

    def obstacle(self, scenario: Scenario) -> str | None:
        if missing := [tool for tool in scenario.tools if tool not in self.versions]:
            return f"not installed: {', '.join(missing)}"
        if scenario.isolation == Isolation.NODE and not self._cluster.installation:
            return "disturbs the whole cluster, so it runs only on the real node"
        return None

    def outcome(self, scenario: Scenario) -> Outcome:
        if scenario.name not in self._started:
            self.settle()
            shared = [it for it in self._selected if it.isolation == Isolation.SHARED and not self.obstacle(it)]
            batch = shared if scenario.isolation == Isolation.SHARED else [scenario]
            pool = ThreadPoolExecutor(JOBS)
            self._started = {it.name: pool.submit(it.execute, self._cluster) for it in batch}
            pool.shutdown(wait=False)
        return self._started[scenario.name].result()

    def cancel(self) -> None:
        """Drops the scenarios that have not started, as after Ctrl-C. The others end at their next wait."""
        self._started = {name: future for name, future in self._started.items() if not future.cancel()}
        CANCELLED.set()

    def settle(self) -> None:
        """Waits until the scenarios that have started are over, and their namespaces are gone."""
        if namespaces := [future.result().box.namespace for future in self._started.values()]:
            self._cluster.kubectl("delete", "namespaces", *namespaces, "--ignore-not-found", "--timeout=3m")


@pytest.fixture(scope="session")
def runner(request: pytest.FixtureRequest, cluster: Cluster) -> Iterator[Runner]:
    calls = (item.callspec.params for item in request.session.items if hasattr(item, "callspec"))
    runner = Runner(cluster, [call["scenario"] for call in calls if call.get("scenario")])
    yield runner
    runner.cancel()
    runner.settle()
