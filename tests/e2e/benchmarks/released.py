"""Compares the CPU time of `check` with that of the binary in the argument, on kills of standbys.

The policy asks about the health and the backups of each database. The two binaries take turns.
"""

import json
import sys
import tempfile
from pathlib import Path

from benchmarks.cost import of_command
from benchmarks.synthetic import CHAOS, NOW, world
from harness.programs import current

VERDICTS = 10_000
REPEATS = 7
LIMITS = {"primary": "Never", "quorum": "Keep", "state": "Healthy", "backup": {"maxAge": "26h", "onUnknown": "Deny"}}
POLICY = {
    "apiVersion": "firebreak.dev/v1alpha1",
    "kind": "BlastRadiusPolicy",
    "metadata": {"name": "databases"},
    "spec": {"protects": {"databases": ["*"]}, "limits": {"database": LIMITS}},
}


def measure(program: Path, directory: str) -> float:
    command = [str(program), "check", "chaos.json", "--world=world.json", "--policy=policy.json", NOW]
    return of_command(command, Path(directory), f"{VERDICTS} read: 0 denied", repeats=1).seconds


if __name__ == "__main__":
    kills = [CHAOS | {"metadata": {"name": f"kill-{index}", "namespace": "team-0"}} for index in range(VERDICTS)]
    with tempfile.TemporaryDirectory() as directory:
        for name, items in {"world": [*world(10, False, 30)], "policy": [POLICY], "chaos": kills}.items():
            Path(directory, f"{name}.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        rounds = [(measure(Path(sys.argv[1]), directory), measure(current(), directory)) for _ in range(REPEATS)]
    released, this = map(min, zip(*rounds, strict=True))
    print(f"released: {released:.2f} s; this tree: {this:.2f} s; ratio: {this / released:.2f}")
