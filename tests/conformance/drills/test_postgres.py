"""Runs each step with all installed operators side by side. The steps share their databases, and so have an order."""

from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import nullcontext

import pytest

from conformance.cluster import S3, Cluster
from conformance.drills import steps
from conformance.drills.source import OPERATORS, Operator, Source
from harness import enforcer
from harness.node import Node
from harness.results import Results

Step = Callable[[Source], steps.Result]
ENFORCED = steps.enforced_policy_blocks_the_peer_and_the_run_is_stopped_while_checking
CRUNCHY_ONLY = [steps.ten_drills_in_a_row, steps.firebreak_is_killed_in_every_phase]
STEPS: list[Step] = [
    steps.copy_leaves_the_slot_alone,
    ENFORCED,
    steps.stopped_while_restoring,
    steps.role_is_unbound,
    *CRUNCHY_ONLY,
    steps.point_in_time_is_after_the_last_commit,
    steps.backups_agree_with_the_archive,
    steps.backup_is_damaged,
    steps.wal_is_missing,
    steps.namespace_is_deleted,
]
CASES = [(step, each) for step in STEPS for each in OPERATORS if step not in CRUNCHY_ONLY or each.name == "crunchy"]


class Sources:
    def __init__(self, cluster: Cluster, node: Node, selected: list[tuple[Step, Operator]]) -> None:
        self._node = node
        self.versions = cluster.versions()
        self._selected = [(step, operator) for step, operator in selected if operator.tool in self.versions]
        self._results: dict[tuple[Step, str], Future[steps.Result]] = {}
        operators = {operator.name: operator for _, operator in self._selected}
        with ThreadPoolExecutor() as pool:
            self._sources = {name: pool.submit(Source, cluster, operator) for name, operator in operators.items()}

    def result(self, step: Step, operator: Operator) -> steps.Result:
        if (step, operator.name) not in self._results:
            with enforcer.enforcing(self._node) if step is ENFORCED else nullcontext(), ThreadPoolExecutor() as pool:
                for name in (each.name for selected, each in self._selected if selected is step):
                    self._results[step, name] = pool.submit(self._run, step, name)
        return self._results[step, operator.name].result()

    def _run(self, step: Step, name: str) -> steps.Result:
        return step(self._sources[name].result())

    def delete(self) -> None:
        for source in self._sources.values():
            if not source.exception():
                source.result().namespace.delete()


@pytest.fixture(scope="module")
def sources(request: pytest.FixtureRequest, with_storage: Cluster, node: Node) -> Iterator[Sources]:
    calls = (item.callspec.params for item in request.session.items if hasattr(item, "callspec"))
    sources = Sources(with_storage, node, [(call["step"], call["operator"]) for call in calls if "step" in call])
    yield sources
    sources.delete()


def case(step: Step, operator: Operator) -> object:
    marks = [pytest.mark.tools(operator.tool, S3), pytest.mark.unit(operator.name)]
    return pytest.param(step, operator, id=f"{step.__name__}-{operator.name}", marks=marks)


@pytest.mark.parametrize(("step", "operator"), [case(step, operator) for step, operator in CASES])
def test_drill(step: Step, operator: Operator, sources: Sources, results: Results) -> None:
    if operator.tool not in sources.versions:
        pytest.skip(f"not installed: {operator.tool}")

    reported, observed = sources.result(step, operator)

    title = f"{step.__name__.replace('_', ' ')} ({operator.name} {sources.versions[operator.tool]})"
    results.add(title, reported, observed)
