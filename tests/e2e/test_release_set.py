"""The release set matches the README and the tests, and counts only real passes. These tests need no node."""

import re
import subprocess
from pathlib import Path

import pytest

from conformance.cluster import ARGO, ARGO_CD, FLUX, LITMUS, VELERO
from conformance.selection import Record, Result
from harness.system import E2E, REPOSITORY, attempt
from release_set import plan
from release_set.claims import BUDGET_MINUTES, CHECKS, CLAIMS, Check, Claim
from release_set.plugin import Recorder
from release_set.summary import summary

# The estimates are rough, so they may use only this fraction of the budget.
MAX_PLANNED = 0.8
TESTS = """
import pytest

@pytest.fixture
def tool(): pytest.skip("not installed: litmus")

@pytest.fixture
def dirty():
    yield
    raise RuntimeError

def test_passes(): pass
def test_fails(): assert False
def test_skips(): pytest.skip("no reason")
def test_lacks_a_tool(tool): pass
def test_fails_to_clean_up(dirty): pass

@pytest.mark.xfail(reason="known")
def test_is_expected_to_fail(): assert False
"""


def plain(markdown: str) -> str:
    """Returns text on one line, with each link replaced by its text."""
    return " ".join(re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", markdown).split())


def release_set(*arguments: str, tools: str | Path = "") -> subprocess.CompletedProcess[str]:
    return attempt("env", "RESUME=0", f"CONFORMANCE_TOOLS={tools}", E2E / "python", "-m", "release_set", *arguments)


def test_every_claim_is_on_its_page_and_has_a_test() -> None:
    assert [claim.quote for claim in CLAIMS if claim.quote not in plain((REPOSITORY / claim.page).read_text())] == []
    assert all(claim.checks for claim in CLAIMS)


def test_every_feature_of_the_readme_has_a_claim() -> None:
    section = (REPOSITORY / "README.md").read_text().split("\n## What it does\n")[1].split("\n## ")[0]
    features = [plain(item) for item in re.findall(r"^- .*(?:\n  .*)*", section, re.MULTILINE)]
    assert features
    assert [feature for feature in features if not any(claim.quote in feature for claim in CLAIMS)] == []


def test_every_test_is_collected_and_the_set_covers_the_tools_within_its_budget() -> None:
    listed = release_set("--list")
    assert listed.returncode == 0, listed.stderr
    assert sorted(re.findall(r" min  (.*)", listed.stdout)) == sorted(CHECKS)
    parts = re.findall(r"^conformance\S*, with (.*)", listed.stdout, re.MULTILINE)
    tools = {tool for part in parts for tool in part.split(", ")}
    assert tools >= {LITMUS, ARGO, FLUX, ARGO_CD, VELERO}
    assert tools == set(plan.TOOL_FILES)
    [minutes] = re.findall(r"Estimate: (\d+)", listed.stdout)
    assert int(minutes) <= MAX_PLANNED * BUDGET_MINUTES


def test_missing_tool_fails_the_run_before_any_test(tmp_path: Path) -> None:
    (tmp_path / FLUX / "manifests").mkdir(parents=True)
    (tmp_path / FLUX / "manifests/crds.yaml").touch()
    result = release_set(tools=tmp_path)
    assert (result.returncode, result.stdout) == (2, "")
    assert f"{FLUX}: bin/kustomize-controller in {tmp_path / FLUX}" in result.stderr
    assert f"{LITMUS}: the directory {tmp_path / LITMUS}" in result.stderr


def test_only_a_pass_is_recorded_as_one(pytester: pytest.Pytester) -> None:
    pytester.makepyfile(test_set=TESTS)
    run = pytester.inline_run(plugins=[Recorder(Record(Path("passed.json"), lambda: "one"))])

    _, skipped, failed = run.listoutcomes()
    assert (len(skipped), len(failed)) == (0, 5)
    assert any("not installed: litmus" in report.longreprtext for report in failed)
    results = Record(Path("passed.json"), lambda: "one").results
    assert len(results) == 6
    assert [test for test, result in results.items() if result.passed] == ["test_set.py::test_passes"]


@pytest.mark.parametrize("name", ["test_skips", "test_lacks_a_tool", "test_is_expected_to_fail"])
def test_skip_alone_fails_the_run(name: str, pytester: pytest.Pytester) -> None:
    pytester.makepyfile(test_set=TESTS)
    recorder = Recorder(Record(Path("passed.json"), lambda: "one"))
    assert pytester.inline_run(f"test_set.py::{name}", plugins=[recorder]).ret == pytest.ExitCode.TESTS_FAILED


def test_claim_passes_only_with_all_its_tests_and_a_shared_test_counts_once() -> None:
    good, bad, absent = Check("good", 1), Check("bad", 1), Check("absent", 1)
    claims = [Claim("first", [good]), Claim("second", [good, bad]), Claim("third", [good, absent])]
    results = {"good": Result(True, 3600), "bad": Result(False, 3660)}

    text = summary(claims, results)
    assert re.findall(r"^(\S.*?) +(first|second|third)$", text, re.MULTILINE) == [
        ("passed", "first"),
        ("FAILED", "second"),
        ("NOT RUN", "third"),
    ]
    assert "Total: 121.0 of 120 min, which is too long." in text
    assert text.endswith("has NOT passed: 1 passed, 1 failed, 1 not run.")
    assert summary(claims[:1], results).endswith("has passed: 1 passed, 0 failed, 0 not run.")
