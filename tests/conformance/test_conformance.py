"""One test for each scenario."""

import os

import pytest

from conformance import recording, scenarios
from conformance.conftest import Runner
from conformance.scenario import Scenario
from harness.results import Results

ALL = sorted(scenarios.SCENARIOS, key=lambda scenario: scenario.isolation)
RUNNABLE = [pytest.param(scenario, id=scenario.name, marks=pytest.mark.tools(*scenario.tools)) for scenario in ALL]


@pytest.mark.parametrize("scenario", RUNNABLE)
def test_scenario(scenario: Scenario, runner: Runner, results: Results) -> None:
    if obstacle := runner.obstacle(scenario):
        pytest.skip(obstacle)

    outcome = runner.outcome(scenario)

    tools = "".join(f"{tool} {runner.versions[tool]}, " for tool in scenario.tools)
    result = "FAILED" if outcome.failures else "passed"
    title = f"{scenario.name} ({tools}{result} in {outcome.seconds:.0f} s)"
    results.add(title, outcome.reported(), "; ".join(outcome.box.measurements))
    if os.environ.get("RECORD") == "1":
        recording.write(scenario.name, outcome.box)
    if outcome.failures:
        pytest.fail(outcome.details(), pytrace=False)
