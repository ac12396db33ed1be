"""What happened in one namespace, according to the audit log alone."""

from collections.abc import Iterator
from dataclasses import dataclass

from conformance.audit import AuditLog, Write
from harness.node import Object

FIREBREAK = "system:serviceaccount:firebreak:firebreak"
# The kinds of Chaos Mesh that the scenarios use, and that keep a record for each pod.
FAULTS = ("podchaos", "networkchaos", "stresschaos")


@dataclass(frozen=True)
class Hit:
    time: float
    pod: str
    # The chaos object, or else the user, that hit the pod.
    source: str


def is_tool(user: str) -> bool:
    """Returns whether a user is a tool's controller, or the ServiceAccount of its experiments and workflows."""
    prefix, *names = user.rsplit(":", 2)
    tools = {"chaos-mesh", "litmus", "argo", "litmus-admin", "argo-chaos"}
    return prefix == "system:serviceaccount" and not tools.isdisjoint(names)


def has_condition(state: Object, kind: str) -> bool:
    return any((it["type"], it["status"]) == (kind, "True") for it in state.get("status", {}).get("conditions") or [])


def records(chaos: Object) -> list[Object]:
    return chaos.get("status", {}).get("experiment", {}).get("containerRecords") or []


def is_applied(rules: Object) -> bool:
    """Returns whether the daemon has applied a PodNetworkChaos."""
    status = rules.get("status", {})
    return status.get("observedGeneration") == rules["metadata"]["generation"] and not status.get("failedMessage")


class Witness:
    def __init__(self, audit: AuditLog, namespace: str, app: str) -> None:
        """`app` is the label of the pods that chaos aims at."""
        self._audit = audit
        self._namespace = namespace
        self._app = app

    def writes(self) -> list[Write]:
        return self._audit.writes(self._namespace)

    def history(self, *resources: str) -> Iterator[tuple[Write, Object]]:
        """Yields each stored state of the objects of these resources."""
        return ((write, write.stored) for write in self.writes() if write.resource in resources and write.stored)

    def latest(self, *resources: str) -> Object:
        """Returns the last state that was written, or an empty object."""
        return next((state for _, state in reversed(list(self.history(*resources)))), {})

    def events(self, *reasons: str) -> list[tuple[float, str]]:
        return [
            (write.time, f"{event['reason']}: {event.get('note') or event.get('message')}")
            for write, event in self.history("events")
            if event.get("reason") in reasons
        ]

    def members(self) -> Iterator[tuple[Write, Object]]:
        pods = ((write, pod) for write, pod in self.history("pods") if pod["kind"] == "Pod")
        return ((write, pod) for write, pod in pods if pod["metadata"].get("labels", {}).get("app") == self._app)

    def readiness(self) -> Iterator[tuple[float, dict[str, Object]]]:
        """Yields the members that are Ready and not being deleted, by name, after each write of a member."""
        ready: dict[str, Object] = {}
        deleted = set()
        for write, pod in self.members():
            uid = pod["metadata"]["uid"]
            if write.verb == "delete":
                deleted.add(uid)
            ready.pop(uid, None)
            if uid not in deleted and has_condition(pod, "Ready"):
                ready[uid] = pod
            yield write.time, {it["metadata"]["name"]: it for it in ready.values()}

    def ready(self, role: str | None = None) -> list[str]:
        *_, (_, pods) = (0.0, dict[str, Object]()), *self.readiness()
        return sorted(name for name, pod in pods.items() if role in (None, pod["metadata"]["labels"].get("role")))

    def recovered_at(self, size: int) -> float | None:
        """Returns the time since which all members are Ready."""
        since = None
        for time, pods in self.readiness():
            since = (since or time) if len(pods) >= size else None
        return since

    def hits(self) -> list[Hit]:
        return sorted([*self.deletions(), *self.injections(), *self._litmus_kills()], key=lambda hit: hit.time)

    def deletions(self) -> list[Hit]:
        return [
            Hit(write.time, pod["metadata"]["name"], write.user)
            for write, pod in self.members()
            if write.verb == "delete" and (is_tool(write.user) or write.user == FIREBREAK)
        ]

    def injections(self) -> Iterator[Hit]:
        """Yields a hit whenever Chaos Mesh counts an injection, except of a partition that has no rules."""
        counts: dict[tuple[str, str], int] = {}
        has_rules: dict[str, bool] = {}
        for write, chaos in self.history(*FAULTS, "podnetworkchaos"):
            if write.resource == "podnetworkchaos":
                has_rules[chaos["metadata"]["name"]] = bool(chaos["spec"].get("iptables"))
            # The other side of a partition is not hit.
            for record in (it for it in records(chaos) if it["selectorKey"] == "."):
                key = chaos["metadata"]["name"], record["id"]
                for _ in range(counts.get(key, 0), record["injectedCount"]):
                    counts[key] = record["injectedCount"]
                    pod = record["id"].split("/")[1]
                    if write.resource != "networkchaos" or has_rules.get(pod, True):
                        yield Hit(write.time, pod, key[0])

    def faults(self) -> list[tuple[float, float | None]]:
        """Returns the start and the end of each lasting fault of Chaos Mesh."""
        spans: dict[str, tuple[float, float | None]] = {}
        for write, chaos in self.history(*FAULTS):
            uid, phases = chaos["metadata"]["uid"], [record["phase"] for record in records(chaos)]
            if chaos["spec"].get("action") in ("pod-kill", "container-kill"):
                continue
            start, end = spans.get(uid, (write.time, None))
            if any(phase.startswith("Injected") for phase in phases):
                spans[uid] = start, None
            elif uid in spans:
                spans[uid] = start, end or write.time
        return list(spans.values())

    def _litmus_kills(self) -> Iterator[Hit]:
        """Yields the restarts of members. A Litmus helper kills containers without writing to the API server."""
        if not any("container-kill-helper" in pod["metadata"].get("name", "") for _, pod in self.history("pods")):
            return
        counts: dict[str, int] = {}
        for write, pod in self.members():
            restarts = sum(it["restartCount"] for it in pod["status"].get("containerStatuses", []))
            if restarts > counts.get(pod["metadata"]["uid"], 0):
                counts[pod["metadata"]["uid"]] = restarts
                yield Hit(write.time, pod["metadata"]["name"], "container-kill")
