"""One scenario for every real operator, under firebreak's default installation.

The witnesses are the servers, a client that writes throughout, the object store and the audit log. The steps share a
database. Each waits until that is healthy and leaves it so, which lets any of them run alone.
"""

import re
import shlex
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from conformance.audit import seconds
from conformance.cluster import Cluster
from conformance.drills import storage
from conformance.operators.database import NAME, SIZE, View, failed_open, reasons
from conformance.operators.stage import AGREEMENT_SECONDS, NODE, Stage, staged, tools_of
from conformance.operators.system import Limit, System
from conformance.operators.systems import discover
from harness import client
from harness.advice import COMMAND, Shell
from harness.results import Results
from harness.runs import outcome, target
from harness.system import until

# Long enough for kubectl to ask for each eviction several times.
DRAIN_SECONDS = 40
# Patroni's leader lock lasts 30 s, and its members look at that every 10 s.
FAILOVER_SECONDS = 60


ADAPTERS = [
    pytest.param(
        adapter,
        id=adapter.name,
        marks=[pytest.mark.tools(*tools_of(adapter)), pytest.mark.unit(f"scenario-{adapter.name}")],
    )
    for adapter in discover()
]


@pytest.fixture(scope="module", params=ADAPTERS)
def created(request: pytest.FixtureRequest, cluster: Cluster) -> Iterator[Stage]:
    """The database, in whatever state the earlier steps have left it."""
    with staged(request.param, cluster) as stage:
        yield stage


@pytest.fixture
def stage(created: Stage) -> Stage:
    created.settle()
    return created


@pytest.fixture
def system(stage: Stage) -> System:
    return stage.system


def skip_for(system: System, *limits: Limit) -> None:
    """Ends a step that could not test the real thing, after it has checked that firebreak says nothing false."""
    if found := [system.limits[limit] for limit in limits if limit in system.limits]:
        pytest.skip(f"does not apply to {system.name}: {found[0]}")


def is_replaced(leaders: set[str], view: View) -> bool:
    return len(view.leaders) == len(leaders) and view.leaders.isdisjoint(leaders)


def test_healthy(stage: Stage, system: System, results: Results) -> None:
    observed = system.settle()
    results.add(f"{system.name}: healthy", *stage.agree("healthy", observed))

    for member in sorted(observed.members - observed.leaders):
        assert not system.denial("delete", "pod", member, "--dry-run=server")
    for member in observed.leaders:
        system.assert_kill_is_denied(member, "PrimaryAtRisk")


def test_backup(stage: Stage, system: System, results: Results) -> None:
    if Limit.NO_BACKUP in system.limits:
        assert not stage.backups()["backedUp"], stage.backups()
        skip_for(system, Limit.NO_BACKUP)

    def stored() -> set[str]:
        keys = set(storage.files(stage.cluster, system.backup_prefix()))
        return keys if system.has_backup(keys) else set()

    system.start_backup()
    keys = until("a backup in the bucket", stored, timeout=300, interval=3)
    try:
        until("firebreak to count the backup", lambda: stage.backups()["backedUp"], AGREEMENT_SECONDS, interval=3)
    except TimeoutError:
        raise system.disagreement(f"the bucket has a backup, but firebreak reports {stage.backups()}") from None

    assert stage.backups()["schedules"]
    stage.agree("backed-up", system.settle())
    results.add(f"{system.name}: injected backup", "backed up", f"{len(keys)} objects in the bucket")


def test_switchover(stage: Stage, system: System, results: Results) -> None:
    before = system.settle()
    if not before.leaders:
        assert system.report()["leader"] != "Known"
        skip_for(system, Limit.NO_PRIMARY, Limit.UNMARKED_PRIMARY)

    [former] = before.leaders
    successor = min(before.members - before.leaders)
    system.switch_over(successor)
    system.wait_for(f"{successor} to lead", lambda view: view.leaders == {successor})

    results.add(f"{system.name}: after a switchover", *stage.agree("switched-over", stage.settle()))
    system.assert_kill_is_denied(successor, "PrimaryAtRisk")
    assert not system.denial("delete", "pod", former, "--dry-run=server")


def test_kill(stage: Stage, system: System, results: Results) -> None:
    before = system.settle()
    victim = min(before.leaders or before.members)

    with stage.without_new_pods():
        with stage.overridden():
            kill = ["delete", "pod", victim, "--grace-period=1"]
            until("the override to apply", lambda: system.kubectl(*kill), timeout=30, interval=2)
        observed = system.wait_for(
            "the others to serve", lambda view: view.down == {victim} and is_replaced(before.leaders, view)
        )
        stage.wait_for_writes()
        results.add(f"{system.name}: {victim} is killed", *stage.agree("killed", observed))
        for member in sorted(observed.members - observed.down):
            if not system.denial("delete", "pod", member, "--dry-run=server"):
                raise system.disagreement(f"{member} may be deleted while {victim} is down")

    results.add(f"{system.name}: {victim} is back", *stage.agree("recovered", stage.settle()))


def test_ordinary_update(stage: Stage, system: System, results: Results) -> None:
    generation = system.get(system.resource, NAME)["metadata"]["generation"]
    if warnings := stage.warnings(system.ordinary_update()):
        raise system.disagreement(f"an ordinary update got {warnings}")

    assert system.get(system.resource, NAME)["metadata"]["generation"] > generation
    results.add(f"{system.name}: ordinary update", "nothing", str(stage.settle()))


def test_harmful_update(stage: Stage, system: System, results: Results) -> None:
    # The dry run comes first, so that a wrong verdict does not break the later steps.
    for options in (["--dry-run=server"], []):
        answer = stage.send([*system.harmful_update(), *options])
        if answer.returncode == 0 or system.harm not in reasons(answer.stderr):
            raise system.disagreement(f"expected {system.harm}, but got: {answer.stdout}{answer.stderr}")

    results.add(f"{system.name}: harmful update", system.harm, str(stage.settle()))


def test_rollout(stage: Stage, system: System, results: Results) -> None:
    before, since = set(system.uids().values()), time.time()
    stage.warnings(system.rollout())

    def is_rolled_out() -> bool:
        system.assert_no_controller_was_denied(since)
        return before.isdisjoint(system.uids().values())

    until("the operator to act", lambda: before != set(system.uids().values()), timeout=300, interval=2)
    until("every pod to be replaced", is_rolled_out, timeout=600, interval=3)
    assert not all(map(failed_open, system.pod_deletions(since))), "firebreak judged none of the deletions"
    results.add(f"{system.name}: after a rollout", *stage.agree("rolled-out", stage.settle()))


def test_scale(stage: Stage, system: System, results: Results) -> None:
    try:
        stage.warnings(system.scale(system.larger_size))
        results.add(f"{system.name}: scaled up", *stage.agree("scaled-up", stage.settle(system.larger_size)))
    finally:
        stage.warnings(system.scale(SIZE))
    results.add(f"{system.name}: scaled down", *stage.agree("scaled-down", stage.settle()))


def test_broken_replication(stage: Stage, system: System, results: Results) -> None:
    with system.replication_broken():
        observed = system.wait_for("replication to stop", lambda view: bool(view.down))
        if Limit.HIDDEN_REPLICATION in system.limits:
            report = system.report()
            if not any(re.search("replica|standby|sync", doubt) for doubt in report["unknown"] + report["assumptions"]):
                raise system.disagreement(f"the servers show {observed}, and firebreak states no doubt: {report}")
            skip_for(system, Limit.HIDDEN_REPLICATION)

        results.add(f"{system.name}: broken replication", *stage.agree("replication-broken", observed))
        for member in sorted(observed.members - observed.down):
            if not system.denial("delete", "pod", member, "--dry-run=server"):
                raise system.disagreement(f"{member} may be deleted, although the servers show {observed}")

    results.add(f"{system.name}: repaired replication", *system.agree(stage.settle(), AGREEMENT_SECONDS))


def test_drain(stage: Stage, system: System, results: Results) -> None:
    """With one node, an evicted member cannot come back, so the drain must stop after the first."""
    before, since = system.uids(), time.time()
    options = [f"--pod-selector={system.selector}", "--delete-emptydir-data", f"--timeout={DRAIN_SECONDS}s"]
    try:
        drain = stage.send(["drain", NODE, *options])
        after = system.uids()
        gone = {name for name, uid in before.items() if after.get(name) != uid}
        # Zalando's operator answers a cordon by deleting a standby itself, and firebreak never denies an operator.
        by_operator = filter(system.is_by_operator, system.pod_deletions(since))
        moved = {write.event["objectRef"]["name"] for write in by_operator}
        if drain.returncode == 0 or len(gone - moved) > 1 or not 1 <= len(gone) <= SIZE - system.quorum(SIZE):
            raise system.disagreement(f"the drain took {sorted(gone)}, of which the operator deleted {sorted(moved)}")

        stage.wait_for_writes()
        observed = system.wait_for("the others to serve", lambda view: view.down == gone)
        outage = client.downtime(stage.writes(), since, time.time())
        assert outage < FAILOVER_SECONDS
        reported, _ = stage.agree("drained", observed)
    finally:
        stage.cluster.kubectl("uncordon", NODE)

    stage.assert_stored(stage.acknowledged(since), stage.settle().members)
    results.add(f"{system.name}: drain", reported, f"{observed}; no writes for {outage:.1f} s; no row lost")


def test_failover_experiment(stage: Stage, system: System, results: Results) -> None:
    before, uids, since = system.settle(), system.uids(), time.time()
    with stage.without_new_pods():
        run = stage.start_failover()
        status = stage.run_status(run, field="injectedAt")
        assert "injectedAt" in status, status["message"]
        victim = target(status)
        assert victim in (before.leaders or before.members)
        system.wait_for("a failover", lambda view: victim in view.down and is_replaced(before.leaders, view))
        # Until its Service has moved, a former primary that is back may still take writes.
        stage.wait_for_writes()

    status = stage.run_status(run)
    is_unproven = before.leaders and Limit.NO_WRITE_PROBE in system.limits
    assert outcome(status) == f"Passed ({'WritesNotMeasured' if is_unproven else 'Recovered'})", status["message"]
    after = stage.settle()
    assert {name for name, uid in uids.items() if system.uids().get(name) != uid} == {victim}
    stage.assert_stored(stage.acknowledged(since), after.members)
    if before.leaders:
        assert "roleChangeSeconds" in status["metrics"]

    clients = status.get("clients", {})
    if Limit.NO_WRITE_PROBE in system.limits:
        assert "writes" not in clients
        assert "not measured" in stage.cluster.firebreak("status", f"{stage.namespace}/{run}").stdout.lower()
        skip_for(system, Limit.NO_WRITE_PROBE)

    assert "writes" in clients, "the run had no probe that writes"
    assert (clients["writes"]["lost"], clients["writes"]["membersCompared"]) == (0, SIZE)
    reported = clients["heldConnection"]["downtimeSeconds"]
    witnessed = client.downtime(stage.writes(), seconds(status["askedAt"]), seconds(status["since"]))
    assert client.is_close(reported, witnessed), f"the client saw {witnessed:.1f} s, and the run {clients}"
    results.add(
        f"{system.name}: failover experiment",
        f"{outcome(status)}; down for {reported:.1f} s; no row lost",
        f"down for {witnessed:.1f} s; no row lost",
    )


def test_control_with_broken_replication(stage: Stage, system: System, results: Results) -> None:
    """The same experiment must not pass while it would stop or lose writes."""
    uids = system.uids()
    with system.replication_broken():
        observed = system.wait_for("replication to stop", lambda view: bool(view.down))
        status = stage.run_status(stage.start_failover())
        was_hit = system.uids() != uids

    # A run that has lost rows stops all others.
    stage.cluster.kubectl("delete", "emergencystops", "--all")
    if {Limit.HIDDEN_REPLICATION, Limit.NO_WRITE_PROBE} <= system.limits.keys():
        assert "writes" not in status.get("clients", {})
        skip_for(system, Limit.HIDDEN_REPLICATION)

    assert status["outcome"] != "Passed", status["message"]
    assert not was_hit, f"a member was killed, although the servers showed {observed}"
    results.add(f"{system.name}: control", f"{outcome(status)}: {status['message']}", f"{observed}; no pod was hit")


def test_undelete(stage: Stage, system: System, results: Results, tmp_path: Path) -> None:
    shell, since = Shell(stage.cluster.enter, tmp_path), time.time()
    earlier = system.rows(min(system.uids()))
    stage.wait_for_writes()

    shell.delete_as_advised(shlex.join(["kubectl", f"--namespace={stage.namespace}", *system.deletion()]))
    stage.wait_until_deleted()
    acknowledged = earlier | stage.acknowledged(since)

    advice = shell.undelete_as_advised(stage.reference)
    if any("kubectl" in command for command in COMMAND.findall(advice)):
        shell.follow(advice, "kubectl")
    if "does not run yet" in advice:
        system.start_again(advice)
    system.settle()
    if "Restart the clients" in advice:
        stage.start_client()

    observed = stage.settle()
    stage.assert_stored(acknowledged, observed.members)
    reported, _ = stage.agree("undeleted", observed)
    results.add(f"{system.name}: undelete", reported, f"all {len(acknowledged)} acknowledged rows on every member")


def test_no_controller_is_denied(created: Stage, results: Results, tmp_path: Path) -> None:
    """Deletes the database for good, and checks the writes of all earlier steps too."""
    system = created.system
    if system.get(system.resource, NAME):
        deletion = shlex.join(["kubectl", f"--namespace={created.namespace}", *system.deletion()])
        Shell(created.cluster.enter, tmp_path).delete_as_advised(deletion)
        created.wait_until_deleted()

    results.add(f"{system.name}: from creation to deletion", "", system.assert_no_controller_was_denied())
