"""Measures the time and the memory of a command, or of requests to a server."""

import statistics
import subprocess
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

REQUESTS = 21
# A process counts the memory of the parent that it was forked from, so a small one starts the command.
LAUNCHER = """
import os, sys
_, _, usage = os.wait4(os.posix_spawn(sys.argv[1], sys.argv[1:], os.environ), 0)
print(f"\\n{usage.ru_utime + usage.ru_stime} {usage.ru_maxrss}", file=sys.stderr)
"""


@dataclass(frozen=True, order=True)
class Cost:
    seconds: float
    megabytes: float


def of_command(command: list[str], directory: Path, expected: str, repeats: int = 3) -> Cost:
    """Returns the least CPU time, with that of the programs that it starts, and the peak memory of that run.

    `expected` is a part of the output that shows that the command did its work.
    """
    costs = []
    for _ in range(repeats):
        launch = [sys.executable, "-I", "-S", "-c", LAUNCHER, *command]
        result = subprocess.run(launch, cwd=directory, capture_output=True, text=True, check=True)
        assert expected in result.stdout, (
            f"{command} lacks {expected!r}:\n{result.stdout[-2000:]}{result.stderr[-2000:]}"
        )

        seconds, kibibytes = result.stderr.split()[-2:]
        costs.append(Cost(float(seconds), int(kibibytes) * 1024 / 1e6))
    return min(costs)


def of_request(send: Callable[[], str], expected: str, server: int) -> Cost:
    """Returns the median time of a request, and the peak memory of the process `server` so far."""
    times = []
    for _ in range(REQUESTS):
        start = time.perf_counter()
        response = send()
        times.append(time.perf_counter() - start)
        assert expected in response, f"the response lacks {expected!r}:\n{response[-2000:]}"
    return Cost(statistics.median(times), megabytes(server, "VmHWM"))


def megabytes(process: int, field: str) -> float:
    status = Path(f"/proc/{process}/status").read_text()
    return int(status.partition(f"{field}:")[2].split()[0]) * 1024 / 1e6
