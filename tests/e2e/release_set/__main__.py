"""Runs the release set. RESUME=1 leaves out the tests that have passed with the same binary and files."""

import argparse
import os
import signal
import subprocess
import sys
from contextlib import suppress
from types import FrameType

import pytest

import prepare
from conformance import selection
from conformance.selection import Record, fingerprint
from harness import programs
from harness.system import E2E, REPOSITORY, CommandError
from release_set import plan
from release_set.claims import BUDGET_MINUTES, CHECKS, CLAIMS, NODE_START_MINUTES
from release_set.plan import PlanError, Planned
from release_set.plugin import RECORD
from release_set.summary import summary

# These would change which tests run, or where they run.
IGNORED_VARIABLES = [
    "CONFORMANCE_KUBECONFIG",
    "PYTEST_ADDOPTS",
    "RECORD",
    "RESUME",
    "TOOL",
]
ENDING_SIGNALS = [signal.SIGHUP, signal.SIGINT, signal.SIGTERM]
INTERRUPTED = 130


def select(tests: list[Planned], words: list[str]) -> list[Planned]:
    """Returns the tests whose ID has one of the words, and the other tests of their units. No word selects all."""
    if unknown := [word for word in words if not any(word in test.id for test in tests)]:
        raise PlanError(f"no test of the set has {', '.join(unknown)} in its ID")
    units = {test.unit for test in tests if not words or any(word in test.id for word in words)}
    return [test for test in tests if test.unit in units]


def print_plan(tests: list[Planned]) -> None:
    parts = plan.parts(tests)
    for part, members in parts.items():
        print(f"{part}, with {', '.join(plan.tools_for(members)) or 'no other tool'}")
        for test in members:
            print(f"  {CHECKS[test.id].minutes:2} min  {test.id}")
    minutes = sum(CHECKS[test.id].minutes for test in tests) + NODE_START_MINUTES * len(parts)
    print(f"Estimate: {minutes} of {BUDGET_MINUTES} min, with the start of each node.", flush=True)


def check_prerequisites(tests: list[Planned]) -> None:
    given = os.environ.get("CONFORMANCE_TOOLS")
    missing = plan.missing_tools(plan.tools_for(tests), REPOSITORY / given if given else None)
    missing += plan.missing_on_this_machine(tests)
    if missing:
        raise PlanError("\n  ".join(["no test ran, because these are missing:", *missing]))


def build(tests: list[Planned]) -> None:
    """Fills the caches, so that compilers neither compete with a node nor count towards the budget."""
    if any(test.needs_node for test in tests):
        prepare.main()
        programs.go_binaries()
        programs.go_binaries("helm")
    if any(test.is_upgrade for test in tests):
        programs.released()


def run_part(tests: list[Planned]) -> int:
    """Runs pytest, and returns its exit code. An interrupt is raised only after pytest has removed its node."""
    # `make conformance` repeats this drill ten times, so a pass here must not enter its record.
    plugins = ["-p", "release_set.plugin", "-p", f"no:{selection.PLUGIN}"]
    environment = os.environ | {"FIRST_BACKUP_DRILLS": "1", "TOOL": ",".join(plan.tools_for(tests))}
    environment["FIREBREAK_PROGRAM"] = str(programs.current())
    command = [sys.executable, "-m", "pytest", *plugins, *(f"{E2E.parent}/{test.id}" for test in tests)]
    # In a session of its own, pytest gets only one signal. A second would interrupt its cleanup.
    process = subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, start_new_session=True)
    is_interrupted = False

    def interrupt(_number: int, _frame: FrameType | None) -> None:
        nonlocal is_interrupted
        if not is_interrupted:
            is_interrupted = True
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGINT)

    handlers = {number: signal.signal(number, interrupt) for number in ENDING_SIGNALS}
    status = process.wait()
    for number, handler in handlers.items():
        signal.signal(number, handler)
    if is_interrupted:
        raise KeyboardInterrupt
    return status


def run(tests: list[Planned], resume: bool) -> int:
    for variable in ("FIREBREAK_PROGRAM", "FIREBREAK_RELEASED_PROGRAM"):
        if (binary := os.environ.get(variable)) and not (REPOSITORY / binary).is_file():
            raise PlanError(f"{variable}: {binary} does not exist")
    record, left = Record(RECORD, fingerprint), tests
    if resume:
        finished = record.finished({test.id: test.unit for test in tests})
        left = [test for test in tests if test.id not in finished]
        print(f"{len(finished)} tests had passed with the same binary and files.")
    check_prerequisites(left)
    print_plan(left)
    status = 0
    try:
        build(left)
        record.forget(test.id for test in left)
        for members in plan.parts(left).values():
            if run_part(members) != pytest.ExitCode.OK:
                status = 1
    except KeyboardInterrupt:
        status = INTERRUPTED

    # The fingerprint is computed again, so a pass does not count if a file has changed since.
    record = Record(RECORD, fingerprint)
    print(f"\n{summary(CLAIMS, record.results)}")
    if status == 0 and not all(record.has_passed(test.id) for test in tests):
        print("The binary or a file changed during the run.")
        status = 1
    if status != 0:
        print("To continue, run the same command with RESUME=1.")
    return status


def main() -> int:
    parser = argparse.ArgumentParser(prog="release_set", description=__doc__)
    parser.add_argument("--list", action="store_true", help="print the tests, their tools and the estimate")
    parser.add_argument("words", nargs="*", help="run only the tests with one of these words in their ID")
    arguments = parser.parse_args()
    # A shell starts a background job with SIGINT ignored, and pytest would inherit that.
    for number in ENDING_SIGNALS:
        signal.signal(number, signal.default_int_handler)
    try:
        resume = selection.is_resuming()
        for variable in IGNORED_VARIABLES:
            os.environ.pop(variable, None)
        tests = select(plan.collect(CHECKS), arguments.words)
        if arguments.list:
            print_plan(tests)
            return 0
        return run(tests, resume)
    except (CommandError, PlanError, pytest.UsageError) as error:
        print(f"error: {error}", file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
