"""What the independent client (pods/writer.py) saw."""

import time
from dataclasses import dataclass
from itertools import pairwise
from typing import Protocol

from harness.node import Node
from harness.system import until

# A second for the write, and the pause before it.
STALL = 1.2


class Database(Protocol):
    name: str

    def query(self, statement: str) -> list[str]:
        """Returns the lines of the result, from a member that accepts writes."""


@dataclass(frozen=True)
class Write:
    time: float
    row: int
    acknowledged: bool


@dataclass(frozen=True)
class Observation:
    acknowledged: int
    failed: int
    lost: int
    # Longest time between two acknowledgements, in seconds.
    longest_gap: float

    def __str__(self) -> str:
        counts = f"{self.lost} of {self.acknowledged} writes lost, {self.failed} failed"
        return f"longest gap {self.longest_gap:.1f} s; {counts}"


def parse(log: str) -> list[Write]:
    lines = (line.split() for line in log.split("\n")[:-1])
    return [Write(float(at), int(row), result == "ok") for at, row, result, *_ in lines]


def outages(writes: list[Write], start: float, end: float) -> list[tuple[float, float]]:
    """Returns the spans between two acknowledgements in which a write failed, or took more than a second."""
    acknowledged = [write for write in writes if write.acknowledged]
    return [
        (earlier.time, later.time)
        for earlier, later in pairwise(acknowledged)
        if later.time > start and earlier.time < end
        if later.row > earlier.row + 1 or later.time - earlier.time > STALL
    ]


def downtime(writes: list[Write], start: float, end: float) -> float:
    return sum(later - earlier for earlier, later in outages(writes, start, end))


def is_close(reported: float, witnessed: float) -> bool:
    """Returns whether a time is within a second, or a tenth, of what a client saw."""
    return abs(reported - witnessed) <= max(1, witnessed / 10)


class Client:
    """A pod that writes to a database until the node stops."""

    def __init__(self, node: Node, database: Database) -> None:
        self._node = node
        self._database = database
        node.apply(f"manifests/{database.name}-client.yaml")
        self.next_write()

    def writes(self) -> list[Write]:
        return parse(self._node.kubectl("logs", "--namespace=shop", f"{self._database.name}-client"))

    def next_write(self) -> Write:
        """Waits for a write to be acknowledged."""
        now = time.time()
        return until(
            "the client to write", lambda: next((w for w in self.writes() if w.acknowledged and w.time > now), None)
        )

    def since(self, first: Write) -> Observation:
        """Compares the log from `first` on with the rows that the database has now."""
        last = self.next_write()
        writes = [write for write in self.writes() if first.row <= write.row <= last.row]
        acknowledged = [write for write in writes if write.acknowledged]
        stored = set(map(int, self._database.query(f"SELECT id FROM client_writes WHERE id >= {first.row}")))
        return Observation(
            acknowledged=len(acknowledged),
            failed=len(writes) - len(acknowledged),
            lost=sum(write.row not in stored for write in acknowledged),
            longest_gap=max(later.time - earlier.time for earlier, later in pairwise(acknowledged)),
        )
