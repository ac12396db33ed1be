"""Measures what `firebreak restore` adds to the operator's own restore, whose ends the API server records."""

import re
import statistics
import time
from datetime import datetime
from pathlib import Path

import pytest

from conformance.cluster import CLOUDNATIVE_PG, S3, Cluster
from conformance.drills.source import OPERATORS
from conformance.drills.test_restore import Original
from harness.advice import Shell

ROUNDS = 3


@pytest.mark.tools(CLOUDNATIVE_PG, S3)
def test_measure(with_storage: Cluster, tmp_path: Path) -> None:
    original = Original(with_storage, OPERATORS[1])
    shell = Shell(with_storage.enter, tmp_path)
    rounds = []
    for _ in range(ROUNDS):
        started = time.monotonic()
        output = shell.run(f"{original.restore} --to latest --yes")
        whole = time.monotonic() - started
        [name] = set(re.findall(r"restore-[0-9a-f]{12}", output))
        copy = original.namespace.get(original.operator.resource, name)
        [ready] = (own for own in copy["status"]["conditions"] if (own["type"], own["status"]) == ("Ready", "True"))
        created = datetime.fromisoformat(copy["metadata"]["creationTimestamp"])
        own = (datetime.fromisoformat(ready["lastTransitionTime"]) - created).total_seconds()
        rounds.append((whole - own, whole / own))
        shell.follow(output, "--discard")
    added, ratio = map(statistics.median, zip(*rounds, strict=True))
    print(f"restore adds {added:.1f} s to the operator's own restore, and takes {ratio:.2f} times as long")
    original.namespace.delete()
