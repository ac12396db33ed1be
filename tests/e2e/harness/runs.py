"""An ExperimentRun in the namespace `shop`."""

import yaml

from harness.node import Node, Object
from harness.system import until


class Run:
    def __init__(self, node: Node, name: str) -> None:
        self._node = node
        self.name = name

    def status(self) -> Object:
        status: Object = self._node.get("experimentrun", "--namespace=shop", self.name).get("status", {})
        return status

    def reach(self, phase: str) -> Object:
        """Waits for a phase, and returns the status. Fails if the run closes first."""

        def reached() -> Object | None:
            status = self.status()
            return status if status.get("phase") in (phase, "Closed") else None

        status = until(f"run {self.name} to reach {phase}", reached, timeout=400, interval=1)
        assert status["phase"] == phase, yaml.safe_dump(status)
        return status

    def close(self) -> Object:
        """Waits until the run is closed, and returns its status. pytest shows it if the test fails."""
        status = self.reach("Closed")
        print(yaml.safe_dump({self.name: status}))
        return status


def outcome(status: Object) -> str:
    return f"{status['outcome']} ({status['reason']})"


def target(status: Object) -> str:
    [pinned] = status["pinned"]
    return str(pinned["name"])
