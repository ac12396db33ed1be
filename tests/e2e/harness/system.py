"""Paths, subprocesses, polling and the download cache."""

import fcntl
import shlex
import shutil
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

E2E = Path(__file__).resolve().parents[1]
REPOSITORY = E2E.parents[1]
CONFORMANCE = REPOSITORY / "tests/conformance"
CACHE = Path.home() / ".cache/firebreak/e2e"

T = TypeVar("T")
Argument = str | Path


class CommandError(Exception):
    """A command exited with an error."""


def attempt(*command: Argument, stdin: str = "", timeout: float = 600) -> subprocess.CompletedProcess[str]:
    """Runs a command in the repository's root and captures its output, whatever its exit code."""
    return subprocess.run(command, input=stdin, capture_output=True, text=True, timeout=timeout, cwd=REPOSITORY)


def run(*command: Argument, stdin: str = "", timeout: float = 600) -> str:
    """Runs a command that must succeed, and returns its standard output."""
    result = attempt(*command, stdin=stdin, timeout=timeout)
    if result.returncode != 0:
        line = shlex.join(map(str, command))
        raise CommandError(f"`{line}` exited with {result.returncode}:\n{result.stdout[-4000:]}{result.stderr[-4000:]}")
    return result.stdout


def until(what: str, check: Callable[[], T | None], timeout: float = 180, interval: float = 0.5) -> T:
    """Returns the first truthy result of `check`. A command that fails counts as not yet."""
    deadline = time.monotonic() + timeout
    while True:
        error = None
        try:
            if result := check():
                return result
        except CommandError as failure:
            error = failure
        if time.monotonic() > deadline:
            raise TimeoutError(f"timed out after {timeout} s waiting for {what}") from error
        time.sleep(interval)


def cached(name: str, build: Callable[[Path], None]) -> Path:
    """Returns a directory of the cache, which `build` fills on first use."""
    directory, partial = CACHE / name, CACHE / f"{name}.partial"
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / f"{name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not directory.exists():
            print(f"building {name} (cached for later runs)", file=sys.stderr)
            shutil.rmtree(partial, ignore_errors=True)
            partial.mkdir()
            build(partial)
            partial.rename(directory)
    return directory
