"""The five checks that apply to every scenario. Each compares what firebreak said with what a witness saw."""

import math
from collections import defaultdict

from conformance.audit import seconds
from conformance.sandbox import CONNECTIONS, Sandbox
from conformance.witness import FAULTS, FIREBREAK, is_tool
from harness import client

# The clock may start a little after the witnessed end of the fault, and the status has it in whole seconds.
CLOCK_TOLERANCE = 2
# A database member that is Ready has yet to get its role label and to replicate.
REJOIN_TOLERANCE = 4
# What a stop is there to deny.
NEW_CHAOS = {("delete", "pods"), *(("create", kind) for kind in (*FAULTS, "chaosengines", "jobs", "pods"))}


def no_write_is_denied(box: Sandbox) -> None:
    """Covers all controllers, since those of Kubernetes create the pods of Jobs and replace the victims."""
    writes = [it for it in box.witness.writes() if it.user.startswith("system:serviceaccount:")]
    denied = [
        str(write)
        for write in writes
        if write.is_denied and write.user != FIREBREAK
        if write.time < (box.stop_requested_at or math.inf) or (write.verb, write.resource) not in NEW_CHAOS
    ]
    assert not denied, "\n".join(dict.fromkeys(denied))
    tools = sum(is_tool(write.user) and write.resource != "subjectaccessreviews" for write in writes)
    box.measurements.append(f"{tools} writes by tools")


def no_more_pods_are_hit_than_the_verdict_said(box: Sandbox) -> None:
    by_source = defaultdict(set)
    for hit in box.witness.hits():
        by_source[hit.source].add(hit.pod)
    victims = set().union(*by_source.values())
    box.measurements.append(f"{len(victims)} pods hit")
    assert bool(victims) == box.expects_hits
    assert victims <= box.verdict.candidates
    assert max(map(len, by_source.values()), default=0) <= box.verdict.hits


def healthy_chaos_raises_no_alarm(box: Sandbox) -> None:
    alarms = box.witness.events("PolicyBreached", "ChaosAborted", "AbortFailed", "ScheduleStalled")
    overdue = [(time, status) for time, status in box.statuses if "overdue" in status]
    false = [text for time, text in alarms + overdue if time < (box.disturbed_at or math.inf)]
    assert not false, false[0]
    if box.run and not box.disturbed_at and not box.stop_requested_at:
        status = box.run["status"]
        # A run whose Litmus probe failed may be aborted.
        failed = (
            box.witness.latest("chaosresults").get("status", {}).get("experimentStatus", {}).get("verdict") == "Fail"
        )
        assert status["outcome"] != "Aborted" or failed, status["message"]


def nothing_is_injected_after_a_stop(box: Sandbox) -> None:
    resumed_at = box.resumed_at or math.inf
    injections = [(hit.source, hit.pod) for hit in box.witness.injections() if hit.time < resumed_at]
    assert len(injections) == len(set(injections)), f"injected more than once: {injections}"
    if stopped_at := box.stopped_at:
        late = [hit for hit in box.witness.hits() if stopped_at < hit.time < resumed_at]
        assert not late, f"stopped at {stopped_at}, but then: {late}"
        lasting = [end for start, end in box.witness.faults() if start < resumed_at and (end or math.inf) > stopped_at]
        assert not lasting, f"stopped at {stopped_at}, but faults lasted until {lasting}"


def run_agrees_with_the_witnesses(box: Sandbox) -> None:
    if not box.run:
        return
    status, hits = box.run["status"], box.witness.hits()
    result = box.witness.latest("chaosresults").get("status", {}).get("experimentStatus", {})
    if status["outcome"] == "Passed":
        assert hits, "passed without a fault"
        assert result.get("verdict") not in ("Fail", "Error")
    if hits and status["outcome"] in ("Passed", "Failed"):
        _compare_recovery(box)
        _compare_downtime(box)


def _compare_recovery(box: Sandbox) -> None:
    assert box.run
    status, recovery = box.run["status"], box.run["status"]["recovery"]
    ready_at = box.wait("the members to be Ready", lambda: box.witness.recovered_at(box.workload.size))
    # A deletion or a kill is over at once.
    ended_at = max((end or math.inf for _, end in box.witness.faults()), default=box.witness.hits()[-1].time)
    witnessed = max(0, ready_at - ended_at)
    box.measurements.append(f"Ready {witnessed:.1f} s after the fault")
    allowed = seconds(recovery["deadline"]) - seconds(recovery["clockStart"])
    slack = CLOCK_TOLERANCE + (REJOIN_TOLERANCE if box.workload.kind == "StatefulSet" else 0)
    if status["outcome"] == "Passed":
        assert witnessed <= allowed + CLOCK_TOLERANCE
    if status["outcome"] == "Passed" or "milliseconds" in recovery:
        low, high = (recovery["milliseconds"][bound] / 1000 for bound in ("low", "high"))
        assert low - slack <= witnessed <= high + CLOCK_TOLERANCE
    else:
        assert witnessed > allowed - slack, f"recovered in time, but: {status['message']}"


def _compare_downtime(box: Sandbox) -> None:
    assert box.run
    if not box.run["spec"]["frozen"].get("safety", {}).get("probes"):
        return
    status = box.run["status"]
    start, end = seconds(status["askedAt"]), seconds(status["since"])
    for kind, suffix in CONNECTIONS.items():
        witnessed = client.downtime(box.client_writes(suffix=suffix), start, end)
        reported = status["clients"][kind]["downtimeSeconds"]
        box.measurements.append(f"{kind} could not write for {witnessed:.1f} s (reported {reported:.1f} s)")
        assert client.is_close(reported, witnessed), f"{kind}: {status['clients']}; witnessed {witnessed}"


CHECKS = [
    no_write_is_denied,
    no_more_pods_are_hit_than_the_verdict_said,
    healthy_chaos_raises_no_alarm,
    nothing_is_injected_after_a_stop,
    run_agrees_with_the_witnesses,
]
