"""What users do with each tool. The checks of checks.py apply on top of the assertions here."""

import json
import re
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, contextmanager, suppress
from functools import partial

from conformance import chaos
from conformance.audit import seconds
from conformance.cluster import ARGO, CHAOS_MESH, LITMUS
from conformance.sandbox import LINGER, PG, WEB, WIDE, Sandbox, Workload
from conformance.scenario import Isolation, Scenario
from conformance.witness import FAULTS, has_condition, is_applied, is_tool
from harness.node import Object
from harness.runs import outcome
from harness.system import CommandError

Play = Callable[[Sandbox], None]

SCENARIOS: list[Scenario] = []
# Seconds from a breach to the end of a Chaos Mesh fault.
MAX_ABORT_TIME = 3
DAEMON = (CHAOS_MESH, "daemonset/chaos-daemon")
NO_DAEMON = "cannot find daemonIP"


def scenario(workload: Workload, *tools: str, isolation: Isolation = Isolation.SHARED) -> Callable[[Play], Play]:
    def register(play: Play) -> Play:
        SCENARIOS.append(Scenario(play.__name__.replace("_", "-"), tools, workload, play, isolation))
        return play

    return register


def wait_for_recovery(box: Sandbox) -> None:
    box.wait_for_hit()
    box.wait("the faults to end", lambda: all(end for _, end in box.witness.faults()))
    box.wait("the members to be Ready", lambda: len(box.witness.ready()) == box.workload.size)
    # An alarm about the end of the fault would come now.
    box.sleep(3)


def wait_for_engine(box: Sandbox) -> None:
    def state() -> str | None:
        found = box.witness.latest("chaosengines").get("status", {}).get("engineStatus")
        return found if found in ("completed", "stopped") else None

    assert box.wait("the engine to end", state, timeout=300) == "completed"
    assert box.witness.latest("chaosresults")["status"]["experimentStatus"]["verdict"] == "Pass"


def stop(box: Sandbox, *arguments: str) -> str:
    """Stops chaos that has hit a pod, and then leaves the tool time to inject again."""
    box.wait_for_hit()
    result = box.stop(*arguments)
    assert result.returncode == 0, result.stdout + result.stderr
    box.sleep(LINGER)
    return result.stdout


def wait_for_abort(box: Sandbox) -> None:
    """Waits until firebreak has aborted the chaos and the fault has ended, and leaves time for another injection."""
    [(_, event), *_] = box.wait("an abort", lambda: box.witness.events("ChaosAborted", "AbortFailed"), timeout=60)
    assert event.startswith("ChaosAborted"), event
    box.stopped_at = box.wait("the fault to end", lambda: box.witness.faults()[0][1], timeout=20)
    box.sleep(LINGER)


def delete_other_standby(box: Sandbox, other: str) -> float:
    """Takes away the majority, and returns the time at which the API server received that."""
    box.disturb()
    # The guard on pods denies this to a user, but does not judge a preemption.
    box.kubectl("delete", "pod", other, "--wait=false", "--as=system:kube-scheduler")
    deletions = (write.time for write, _ in box.witness.members() if write.verb == "delete")
    return next(deletions)


def listed_engine(box: Sandbox) -> Object:
    [engine] = (it for it in json.loads(box.status("--format=json"))["chaos"] if it["kind"] == "ChaosEngine")
    return dict(engine)


def doctor(box: Sandbox) -> str:
    """Returns the findings of `doctor` that are problems or warnings."""
    findings = json.loads(box.cluster.firebreak("doctor", "--format=json").stdout)["findings"]
    return json.dumps([it for it in findings if it["status"] in ("Problem", "Warning")])


# Chaos Mesh: healthy chaos


def by_hand(name: str, duration: str, box: Sandbox) -> None:
    box.start(chaos.fault(box, name, duration))
    wait_for_recovery(box)


SCENARIOS += [
    Scenario(f"{name}-by-hand", (CHAOS_MESH,), PG, partial(by_hand, name, duration))
    for name, duration in (("pod-kill", ""), ("pod-failure", "10s"), ("partition", "20s"))
]


@scenario(WEB, CHAOS_MESH)
def schedule_repeats(box: Sandbox) -> None:
    box.start(chaos.schedule(chaos.fault(box, "partition", "2s"), "@every 10s"))
    box.wait("two faults", lambda: sum(bool(end) for _, end in box.witness.faults()) >= 2)


@scenario(WEB, CHAOS_MESH)
def workflow_ends_on_time(box: Sandbox) -> None:
    box.start(chaos.workflow(chaos.fault(box, "partition"), deadline="10s"))
    box.wait("the Workflow to end", lambda: has_condition(box.witness.latest("workflows"), "Accomplished"))
    wait_for_recovery(box)


@scenario(PG, CHAOS_MESH)
def victim_exits_cleanly(box: Sandbox) -> None:
    box.start(chaos.fault(box, "stress", "2m"))
    box.kubectl("delete", "pod", box.wait_for_hit())
    box.wait("the members to be Ready", lambda: len(box.witness.ready()) == PG.size)
    assert any(pod["status"]["phase"] == "Succeeded" for _, pod in box.witness.members())


@scenario(PG, CHAOS_MESH, isolation=Isolation.QUIET)
def partition_run(box: Sandbox) -> None:
    probes = [{"name": "writes", "interval": "1s", "sql": chaos.write_probe(box)}]
    box.start_run(chaos.template(chaos.fault(box, "partition", "20s")) | {"safety": {"probes": probes}})
    status = box.close_run()
    assert outcome(status) == "Passed (Recovered)"
    assert status["injection"]["verified"]


# Chaos Mesh: stops and aborts


@scenario(WEB, CHAOS_MESH)
def pause_needs_permission_to_create(box: Sandbox) -> None:
    """Chaos Mesh's webhook refuses a user who may only patch, until the user may create the singular kind."""
    fault = chaos.fault(box, "pod-failure", "1m")
    patches = [
        (fault, "podchaos", "experiment.chaos-mesh.org/pause=true"),
        (chaos.schedule(fault, "@every 1h"), "schedules", "experiment.chaos-mesh.org/pause=true"),
        (chaos.workflow(chaos.fault(box, "stress"), deadline="1m"), "workflows", "workflow.chaos-mesh.org/abort=true"),
    ]

    def grant(name: str, verbs: list[str], resource: str) -> None:
        rules = [{"apiGroups": ["chaos-mesh.org"], "resources": [resource], "verbs": verbs}]
        box.apply(
            {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": name}, "rules": rules}
        )
        box.kubectl("create", "rolebinding", name, f"--role={name}", "--user=engineer")

    for it, resource, annotation in patches:
        box.start(it)
        box.sleep(3)
        annotate = partial(box.kubectl, "annotate", f"{resource}.chaos-mesh.org", it["metadata"]["name"], annotation)
        grant(f"patch-{resource}", ["get", "patch"], resource)
        with suppress(CommandError):
            annotate("--as=engineer")
        [*_, refusal] = (write for write in box.witness.writes() if write.user == "engineer")
        assert (refusal.resource, '"vauth.kb.io" denied' in str(refusal.error)) == (resource, True)
        grant(f"create-{resource}", ["create"], it["kind"].lower())
        annotate("--as=engineer")
        wait_for_recovery(box)


@scenario(PG, CHAOS_MESH)
def one_object_is_stopped(box: Sandbox) -> None:
    box.start(chaos.fault(box, "partition", "5m"))
    victim = box.wait_for_hit()
    assert not box.reachable_at(victim, timeout=1)
    stop(box, f"NetworkChaos/{box.namespace}/partition")
    assert box.reachable_at(victim, timeout=1)


@scenario(PG, CHAOS_MESH)
def schedule_is_stopped_by_the_server(box: Sandbox) -> None:
    box.start(chaos.schedule(chaos.fault(box, "pod-failure", "90s")))
    box.wait_for_hit()
    scope = {"database": {"kind": "StatefulSet", "namespace": box.namespace, "name": "pg"}}
    head = {"apiVersion": "firebreak.dev/v1alpha1", "kind": "EmergencyStop", "metadata": {"name": "incident"}}
    box.stop_requested_at = time.time()
    box.apply_global(head | {"spec": {"reason": "an incident", "scope": scope}})

    def states() -> list[str]:
        status = box.cluster.get("emergencystop", box.own("incident")).get("status", {})
        return [it["state"] for it in status.get("objects", [])]

    box.wait("the Schedule and its child to be Stopped", lambda: states() == ["Stopped"] * 2, timeout=30)
    box.stopped_at = time.time()
    box.sleep(LINGER)


@scenario(WEB, CHAOS_MESH)
def workflow_is_stopped(box: Sandbox) -> None:
    box.start(chaos.workflow(chaos.fault(box, "partition"), deadline="4m"))
    assert "new chaos in its scope is denied" in stop(box, "--all", f"--namespace={box.namespace}")


@scenario(PG, CHAOS_MESH)
def run_is_stopped(box: Sandbox) -> None:
    run = box.start_run(chaos.template(chaos.fault(box, "partition", "5m")))
    victim = box.wait_for_hit()
    box.stop_requested_at = time.time()
    assert box.cluster.firebreak("stop", run).returncode == 0
    assert box.close_run()["outcome"] == "Aborted"
    box.stopped_at = time.time()
    assert box.reachable_at(victim, timeout=1)
    box.sleep(LINGER)


def abort_on_a_new_primary(may_inject: bool, box: Sandbox) -> None:
    """Chaos Mesh lets firebreak pause an experiment only where it may also create one."""
    if may_inject:
        box.bind("firebreak-injections", "firebreak", "firebreak")
    [primary] = box.witness.ready("master")
    box.start(chaos.fault(box, "stress", "2m"))
    victim = box.wait_for_hit()

    def is_stressed() -> bool:
        return "stress-ng" in box.kubectl("exec", victim, "--", "sh", "-c", "cat /proc/[0-9]*/comm || true")

    assert is_stressed()
    box.disturb()
    switchover = ["patronictl", "--config-file=/pods/patroni.yaml", "switchover", "--force", f"--candidate={victim}"]
    box.kubectl("exec", primary, "--", *switchover)
    box.wait("the switchover", lambda: box.witness.ready("master") == [victim], timeout=60)
    wait_for_abort(box)
    assert not is_stressed()


SCENARIOS += [
    Scenario(f"abort-on-a-new-primary-{name}", (CHAOS_MESH,), PG, partial(abort_on_a_new_primary, may_inject))
    for name, may_inject in (("by-default", False), ("with-runs-enabled", True))
]


@scenario(PG, CHAOS_MESH)
def aborted_schedule_is_listed_with_its_restart(box: Sandbox) -> None:
    standbys = set(box.witness.ready("replica"))
    box.start(chaos.schedule(chaos.fault(box, "pod-failure", "90s")))
    delete_other_standby(box, *standbys - {box.wait_for_hit()})
    wait_for_abort(box)
    status = box.status()
    assert box.own("baseline") in status
    assert f"firebreak resume Schedule/{box.namespace}/repeated" in status


@scenario(PG, CHAOS_MESH, isolation=Isolation.QUIET)
def breach_ends_the_fault_in_time(box: Sandbox) -> None:
    standbys = set(box.witness.ready("replica"))
    box.start(chaos.fault(box, "partition", "5m"))
    victim = box.wait_for_hit()
    with ThreadPoolExecutor() as pool:
        reachable = pool.submit(box.reachable_at, victim, timeout=30)
        box.sleep(3)
        breached_at = delete_other_standby(box, *standbys - {victim})
    ended_at = reachable.result()
    assert ended_at, "the partition did not end"
    box.measurements.append(f"the client reached the victim {ended_at - breached_at:.2f} s after the breach")
    assert 0 < ended_at - breached_at < MAX_ABORT_TIME
    wait_for_abort(box)


def run_that_cannot_inject(box: Sandbox, outage: AbstractContextManager[None]) -> Object:
    box.expects_hits = False
    with outage:
        box.start_run(chaos.template(chaos.fault(box, "partition", "20s")) | {"recovery": {"deadline": "90s"}})
        box.wait("an outcome", lambda: box.witness.latest("experimentruns").get("status", {}).get("outcome"), 240)
    status = box.close_run()
    # The daemon is back, and must not apply the fault now.
    box.sleep(LINGER)
    rules = (pod["spec"] for _, pod in box.witness.history("podnetworkchaos") if is_applied(pod))
    assert not any(it.get("iptables") for it in rules)
    return status


@scenario(WEB, CHAOS_MESH, isolation=Isolation.NODE)
def run_without_daemon(box: Sandbox) -> None:
    @contextmanager
    def outage() -> Iterator[None]:
        assert "daemon" not in doctor(box)
        with box.cluster.without(*DAEMON):
            findings.append(doctor(box))
            yield

    findings: list[str] = []
    status = run_that_cannot_inject(box, outage())
    assert outcome(status) == "Skipped (ToolAway)"
    assert "daemon" in status["message"]
    assert "daemon" in findings[0]


@scenario(WEB, CHAOS_MESH, isolation=Isolation.NODE)
def run_with_unreachable_daemon(box: Sandbox) -> None:
    """The daemon's pod is Ready, but its Service no longer lists it, as if it were lost just after the pre-flight."""
    outage = box.cluster.patched(
        CHAOS_MESH, "service/chaos-daemon", {"selector": {"absent": "true"}}, {"selector": {"absent": None}}
    )
    status = run_that_cannot_inject(box, outage)
    assert outcome(status) == "Inconclusive (InjectionUnconfirmed)"
    assert NO_DAEMON in status["message"]


@scenario(PG, CHAOS_MESH, isolation=Isolation.NODE)
def stop_without_daemon(box: Sandbox) -> None:
    box.start(chaos.fault(box, "partition", "5m"))
    victim = box.wait_for_hit()
    with box.cluster.without(*DAEMON):
        box.disturb()
        first = box.stop("--all", "--timeout=8s")
        box.kubectl("delete", "networkchaos", "partition", "--wait=false")
        box.kubectl("patch", "networkchaos", "partition", "--type=merge", '--patch={"metadata":{"finalizers":null}}')
        second = box.stop("--all", "--timeout=4s")
        assert not box.reachable_at(victim, timeout=1)
    assert (first.returncode, second.returncode) == (1, 1), first.stdout + second.stdout
    assert NO_DAEMON in first.stdout
    assert NO_DAEMON in second.stdout
    assert "pause=true" not in first.stdout
    # Chaos Mesh can no longer record the end in the object, so the connection is the only witness of this stop.
    assert box.cluster.firebreak("stop", "--all", f"--reason={box.namespace}").returncode == 0
    assert box.reachable_at(victim, timeout=1)


@scenario(WEB, CHAOS_MESH, isolation=Isolation.NODE)
def user_stops_schedule_while_firebreak_is_down(box: Sandbox) -> None:
    box.start(chaos.schedule(chaos.fault(box, "partition", "5m")))
    box.wait_for_hit()
    with box.on_call_user() as kubeconfig, box.cluster.without("firebreak", "deployment/firebreak"):
        result = box.stop("--all", "--timeout=30s", kubeconfig=kubeconfig)
        box.sleep(LINGER)
    assert result.returncode == 0, result.stdout + result.stderr
    assert "nothing is enforced" in result.stdout
    assert "sync" in result.stdout
    assert "is denied" not in result.stdout


# Litmus


@scenario(PG, LITMUS)
def engine_deletes_a_standby_gracefully(box: Sandbox) -> None:
    standby = box.witness.ready("replica")[0]
    box.start(chaos.engine(box, TOTAL_CHAOS_DURATION="20", CHAOS_INTERVAL="10", TARGET_PODS=standby, FORCE="false"))
    wait_for_engine(box)
    assert any(pod["status"]["phase"] == "Succeeded" for _, pod in box.witness.members())


@scenario(PG, LITMUS)
def status_names_the_victim_of_an_engine(box: Sandbox) -> None:
    box.start(chaos.engine(box, label="role=replica", TOTAL_CHAOS_DURATION="10", CHAOS_INTERVAL="10"))
    victim = box.wait_for_hit()
    box.sleep(1)
    targets = listed_engine(box)["targets"]
    wait_for_engine(box)
    assert f"{box.namespace}/{victim}" in targets


def start_long_engine(box: Sandbox) -> None:
    standby = box.witness.ready("replica")[0]
    box.start(chaos.engine(box, TOTAL_CHAOS_DURATION="600", CHAOS_INTERVAL="1", TARGET_PODS=standby))


@scenario(PG, LITMUS)
def engine_is_stopped_and_resumed(box: Sandbox) -> None:
    start_long_engine(box)
    stop(box, f"--database={box.namespace}/pg")
    box.wait("the members to be Ready", lambda: len(box.witness.ready("replica")) == 2)
    box.sleep(LINGER)
    [name] = (
        it["metadata"]["name"] for it in box.cluster.get("emergencystops")["items"] if box.namespace in str(it["spec"])
    )
    box.resumed_at = resumed_at = time.time()
    result = box.cluster.firebreak("resume", f"--stop={name}", "--unpause")
    assert result.returncode == 0, result.stdout + result.stderr
    box.wait("another deletion", lambda: box.witness.hits()[-1].time > resumed_at)
    assert seconds(listed_engine(box)["expectedEnd"]) >= resumed_at + 600
    assert "in full" in result.stdout


@scenario(PG, LITMUS, isolation=Isolation.NODE)
def stop_without_operator(box: Sandbox) -> None:
    start_long_engine(box)
    box.wait_for_hit()
    with box.cluster.without(LITMUS, "deployment/litmus"):
        box.disturb()
        result = box.stop("--all", "--timeout=20s")
        box.wait("the members to be Ready", lambda: len(box.witness.ready()) == PG.size)
        box.sleep(LINGER)
        running = box.kubectl("get", "pods", "--selector=chaosUID", "--field-selector=status.phase=Running", "-oname")
    assert box.stop_requested_at
    assert not [hit for hit in box.witness.hits() if hit.time > box.stop_requested_at + 2]
    assert not running or "chaosUID=" in result.stdout, result.stdout
    assert "engineState" not in result.stdout.partition("kubectl")[2]


def litmus_run(expected: str, recovery: Object, options: dict[str, str], box: Sandbox) -> None:
    engine = chaos.engine(box, TOTAL_CHAOS_DURATION="15", **options)
    box.start_run(chaos.template(engine) | {"recovery": recovery})
    status = box.close_run()
    assert re.fullmatch(expected, status["outcome"]), status["message"]
    verdict = box.witness.latest("chaosresults").get("status", {}).get("experimentStatus", {}).get("verdict")
    if expected != "Failed":
        assert verdict == ("Pass" if expected == "Passed" else "Fail")


GRACEFUL = {"FORCE": "false"}
LITMUS_RUNS: list[tuple[str, Workload, str, Object, dict[str, str]]] = [
    ("wide-workload", WIDE, "Passed", {}, GRACEFUL),
    ("passing-probe", WEB, "Passed", {"from": "Injection", "deadline": "25s"}, GRACEFUL | {"finds": "app=web"}),
    ("failing-probe", WEB, "Failed|Aborted|Inconclusive", {}, GRACEFUL | {"finds": "app=absent"}),
    ("tight-deadline", PG, "Failed", {"deadline": "4s"}, GRACEFUL),
    ("container-kill", PG, "Passed", {}, {"experiment": "container-kill"}),
]
SCENARIOS += [
    Scenario(f"litmus-run-{name}", (LITMUS,), workload, partial(litmus_run, expected, recovery, options))
    for name, workload, expected, recovery, options in LITMUS_RUNS
]


# Argo Workflows


def wait_for_argo(box: Sandbox) -> None:
    status = box.wait(
        "the Workflow to end", lambda: (it := box.witness.latest("workflows")["status"]).get("finishedAt") and it
    )
    assert status["phase"] == "Succeeded", status.get("message")


@scenario(PG, ARGO, CHAOS_MESH)
def argo_creates_a_partition(box: Sandbox) -> None:
    box.start(chaos.argo(box, chaos.fault(box, "partition", "10s")))
    wait_for_recovery(box)
    wait_for_argo(box)


@scenario(WEB, ARGO, LITMUS)
def argo_creates_an_engine(box: Sandbox) -> None:
    box.start(chaos.argo(box, chaos.engine(box, TOTAL_CHAOS_DURATION="5", CHAOS_INTERVAL="5")))
    wait_for_engine(box)
    wait_for_argo(box)


@scenario(WIDE, ARGO, CHAOS_MESH)
def argo_is_stopped_between_steps(box: Sandbox) -> None:
    box.start(chaos.argo(box, chaos.fault(box, "partition", "5m"), "20s", chaos.fault(box, "pod-kill")))
    stop(box, "--all", f"--namespace={box.namespace}")
    box.sleep(LINGER)
    assert box.witness.latest("workflows")["status"].get("finishedAt")
    creations = [
        it for it in box.witness.writes() if it.verb == "create" and it.resource in FAULTS and is_tool(it.user)
    ]
    assert [it.resource for it in creations] == ["networkchaos"]
