"""Compares one cluster with 20, or the number given. Each has the example cluster, and answers after 200 ms."""

import statistics
import subprocess
import sys
import time

from harness import programs
from harness.fleet import ApiServer, kubeconfig, load

DELAY, REPEATS = 0.2, 3
COMMANDS = ["status", "databases", "backups", "risks", "denials", "report --since=30d", "stop --all"]


def measure(*arguments: str) -> float:
    times = []
    for _ in range(REPEATS):
        start = time.perf_counter()
        result = subprocess.run([programs.current(), *arguments], capture_output=True, text=True, check=False)
        times.append(time.perf_counter() - start)
        # A cluster that fails makes the exit code 2.
        assert result.returncode in (0, 1), result.stderr
    return statistics.median(times)


if __name__ == "__main__":
    count = int(sys.argv[1]) if sys.argv[1:] else 20
    objects = load("examples/world/*.yaml")
    with kubeconfig({f"cluster-{index}": ApiServer(objects, DELAY) for index in range(count)}) as flag:
        print(f"| Command | One cluster | {count} clusters | Ratio |\n| --- | --- | --- | --- |")
        for command in COMMANDS:
            one, fleet = (measure(*command.split(), flag, which) for which in ["--context=cluster-0", "--all-contexts"])
            print(f"| `{command}` | {one:.2f} s | {fleet:.2f} s | {fleet / one:.2f} |", flush=True)
