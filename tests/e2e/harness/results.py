"""The table that compares what firebreak reported with what was observed independently."""

from dataclasses import dataclass, field


@dataclass
class Results:
    rows: list[tuple[str, str, str]] = field(default_factory=list)

    def add(self, scenario: str, reported: str, observed: str) -> None:
        self.rows.append((scenario, reported, observed))

    def markdown(self) -> str:
        rows = [("Scenario", "firebreak reported", "Observed independently"), ("---",) * 3, *self.rows]
        return "".join(f"| {' | '.join(row)} |\n" for row in rows)
