"""Selecting conformance tests by tool, and resuming them."""

from pathlib import Path

import pytest

from conformance.selection import Selection
from harness.system import attempt

TESTS = """
import pathlib, pytest

def play(name):
    assert not pathlib.Path(f"{name}.fails").exists()

@pytest.mark.tools()
def test_native(): play("native")

@pytest.mark.tools("litmus", "argo")
def test_workflow(): play("workflow")

@pytest.mark.tools("chaos-mesh")
def test_missing(): pytest.skip("not installed")

@pytest.mark.tools("s3")
@pytest.mark.unit("drill")
def test_first(): play("first")

@pytest.mark.tools("s3")
@pytest.mark.unit("drill")
def test_second(): play("second")
"""


def started(pytester: pytest.Pytester, *tools: str, resume: bool = False, binary: str = "one") -> set[str]:
    """Runs the tests, and returns the names of those that started."""
    pytester.makeini("[pytest]\nmarkers =\n tools\n unit")
    pytester.makepyfile(test_scenarios=TESTS)
    selection = Selection(set(tools), resume, Path("passed.json"), lambda: binary)
    reports = pytester.inline_run(plugins=[selection]).getreports("pytest_runtest_logreport")
    return {report.nodeid.split("::test_")[1] for report in reports}


def test_tool_selects_the_tests_that_use_it(pytester: pytest.Pytester) -> None:
    assert started(pytester, "argo") == {"workflow"}
    assert started(pytester, "native", "s3") == {"native", "first", "second"}


def test_unknown_tool_is_an_error(pytester: pytest.Pytester, capsys: pytest.CaptureFixture[str]) -> None:
    assert started(pytester, "litmsu") == set()
    assert "no test uses litmsu; expected argo, chaos-mesh, litmus, native, s3" in capsys.readouterr().err


def test_resuming_repeats_what_has_not_passed_with_its_unit(pytester: pytest.Pytester) -> None:
    Path("second.fails").touch()
    assert len(started(pytester)) == 5
    Path("second.fails").unlink()
    assert started(pytester, resume=True) == {"missing", "first", "second"}
    assert started(pytester, resume=True) == {"missing"}


def test_later_failure_cancels_a_pass(pytester: pytest.Pytester) -> None:
    started(pytester)
    Path("native.fails").touch()
    started(pytester, "native")
    assert started(pytester, resume=True) == {"native", "missing"}


def test_pass_of_another_binary_does_not_count(pytester: pytest.Pytester) -> None:
    started(pytester)
    assert len(started(pytester, resume=True, binary="two")) == 5


def test_unreadable_record_resumes_nothing(pytester: pytest.Pytester) -> None:
    Path("passed.json").write_text("{")
    assert len(started(pytester, resume=True)) == 5


def test_conformance_fails_if_no_test_ran() -> None:
    unset = ["-u", "CONFORMANCE_TOOLS", "-u", "CONFORMANCE_KUBECONFIG"]
    result = attempt("env", *unset, "make", "conformance", "TOOL=litmus", "TESTS=", "RESUME=0")
    assert result.returncode != 0
    assert "No test ran" in result.stdout
    assert "needs CONFORMANCE_TOOLS" in result.stdout
