"""A scenario, and its execution in a namespace of its own."""

import time
import traceback
from collections.abc import Callable
from dataclasses import dataclass, field
from enum import IntEnum

import yaml

from conformance.checks import CHECKS
from conformance.cluster import ARGO, LITMUS, Cluster
from conformance.sandbox import Sandbox, Workload, documents
from harness.node import Object
from harness.system import CONFORMANCE, REPOSITORY


class Isolation(IntEnum):
    SHARED = 0
    # It measures downtime or a reaction time, which a busy machine distorts, so it runs alone.
    QUIET = 1
    # It changes firebreak or a tool, or stops all chaos, so it runs alone, and only on the real node.
    NODE = 2


def default_policies() -> list[Object]:
    """Returns policies/baseline.yaml, without the policy for the system's namespaces."""
    policies = documents(REPOSITORY / "policies/baseline.yaml")
    return [policy for policy in policies if "namespaces" not in policy["spec"].get("protects", {})]


@dataclass
class Outcome:
    box: Sandbox
    failures: list[str] = field(default_factory=list)
    seconds: float = 0

    def attempt(self, step: Callable[[Sandbox], None]) -> bool:
        try:
            step(self.box)
        except Exception:
            self.failures.append(traceback.format_exc(limit=-3))
            return False
        return True

    def reported(self) -> str:
        """Summarizes what firebreak said."""
        parts = [f"at most {self.box.verdict.hits} of {len(self.box.verdict.candidates)} pods"]
        if self.box.run:
            status = self.box.run["status"]
            parts = [f"{status['outcome']} ({status['reason']})"]
            if took := status.get("recovery", {}).get("took"):
                parts.append(f"recovery in {took}")
            if (downtime := status.get("metrics", {}).get("downtimeSeconds")) is not None:
                parts.append(f"downtime {downtime:.1f} s")
        if self.box.stopped_at and (start := self.box.stop_requested_at or self.box.disturbed_at):
            parts.append(f"stopped after {self.box.stopped_at - start:.1f} s")
        return "; ".join(parts)

    def details(self) -> str:
        run = self.box.run["status"] if self.box.run else {}
        shown = {key: run[key] for key in ("message", "timeline", "recovery") if key in run}
        return "\n".join([f"namespace {self.box.namespace}", *self.failures, yaml.safe_dump(shown) if shown else ""])


@dataclass(frozen=True)
class Scenario:
    name: str
    tools: tuple[str, ...]
    workload: Workload
    play: Callable[[Sandbox], None]
    isolation: Isolation = Isolation.SHARED
    policies: Callable[[], list[Object]] = default_policies

    def execute(self, cluster: Cluster) -> Outcome:
        """Plays the scenario, then applies every check, even if the scenario's own expectations failed."""
        outcome, start = Outcome(Sandbox(cluster, self.workload)), time.monotonic()
        if outcome.attempt(self._prepare):
            for step in (self.play, *CHECKS):
                outcome.attempt(step)
        outcome.attempt(Sandbox.delete)
        outcome.seconds = time.monotonic() - start
        return outcome

    def _prepare(self, box: Sandbox) -> None:
        box.create()
        box.protect(*self.policies())
        if LITMUS in self.tools:
            box.prepare_litmus()
        if ARGO in self.tools:
            box.apply(*documents(CONFORMANCE / "argo-rbac.yaml"))
