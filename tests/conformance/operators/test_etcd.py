"""firebreak with the real etcd-io/etcd-operator. The witnesses are etcdctl and the audit log."""

import json
import time
from collections.abc import Iterator
from contextlib import suppress

import pytest

from conformance.cluster import ETCD, Cluster
from conformance.operators.database import NAME, SIZE, Database, DisagreementError, View
from harness.node import Node, Object
from harness.results import Results
from harness.system import CommandError, until

pytestmark = [pytest.mark.tools(ETCD), pytest.mark.unit(ETCD)]

VERSION = "v3.6.4"
# In `status.members`, the operator pairs the names, ordered by member ID, with the health of the pods, ordered by name.
# The first member's ID is a hash of its URL. In this namespace it starts with fffb, so the two orders differ.
NAMESPACE = "operated-etcd-183"
FIRST, SECOND, THIRD = (f"{NAME}-{ordinal}" for ordinal in range(SIZE))
# The operator waits 30 s for a member's response.
HEALTH_CHECK_SECONDS = 45


class Etcd(Database):
    tool = ETCD
    resource = "etcdclusters.operator.etcd.io"
    container = "etcd"

    def manifest(self) -> Object:
        storage = {"storageClassName": self.namespace, "volumeSizeRequest": "1Gi"}
        spec = {"size": SIZE, "version": VERSION, "storageSpec": storage}
        return {"apiVersion": "operator.etcd.io/v1alpha1", "kind": "EtcdCluster", "spec": spec}

    def etcdctl(self, member: str, *arguments: str) -> Object:
        options = ["--command-timeout=3s", "--write-out=json"]
        output = json.loads(self.execute(member, "etcdctl", *options, *arguments))
        return dict(output[0] if isinstance(output, list) else output)

    def takes_writes(self, member: str) -> bool:
        with suppress(CommandError):
            return bool(self.etcdctl(member, "put", "witness", member))
        return False

    def member_ids(self, member: str) -> dict[str, int]:
        return {it.get("name", ""): it["ID"] for it in self.etcdctl(member, "member", "list")["members"]}

    def raft_leader(self, member: str) -> str | None:
        leader = self.etcdctl(member, "endpoint", "status")["Status"].get("leader")
        return next((name for name, number in self.member_ids(member).items() if number == leader), None)

    def elect(self, member: str) -> None:
        if (leader := until("a leader", lambda: self.raft_leader(member))) != member:
            self.execute(leader, "etcdctl", "move-leader", f"{self.member_ids(member)[member]:x}")
        assert self.raft_leader(member) == member

    def observed(self) -> View:
        writable = {member for member in self.uids() if self.takes_writes(member)}
        if not writable:
            return View(set(self.uids()), set(self.uids()), set())
        members, leader = set(self.member_ids(min(writable))), self.raft_leader(min(writable))
        return View(members, members - writable, {leader} if leader else set())

    def is_settled(self, size: int) -> bool:
        """Triggers a reconcile if the status has an old leader."""
        status = self.status()
        members = status.get("members", [])
        voters = [it for it in members if it.get("isHealthy") and not it.get("isLearner")]
        if not len(members) == len(voters) == len(self.uids()) == size:
            return False
        leader = self.etcdctl(FIRST, "endpoint", "status")["Status"].get("leader", 0)
        if not (is_current := status.get("leaderID") == f"{leader:x}"):
            self.reconcile()
        return is_current

    def reconcile(self) -> None:
        """Makes the operator check the members, which it does only when one of its objects changes."""
        self.kubectl("annotate", self.resource, NAME, "--overwrite", f"checked={time.time()}")


@pytest.fixture(scope="module")
def deployed(guarded: Cluster, node: Node) -> Iterator[Etcd]:
    if ETCD not in guarded.versions():
        pytest.skip(f"not installed: {ETCD}")
    etcd = Etcd(guarded, node, NAMESPACE)
    with etcd.deployed():
        yield etcd


@pytest.fixture
def etcd(deployed: Etcd) -> Etcd:
    deployed.settle()
    deployed.elect(FIRST)
    deployed.settle()
    return deployed


def test_healthy_members(etcd: Etcd, results: Results) -> None:
    results.add(f"etcd-operator {etcd.cluster.versions()[ETCD]}: healthy", *etcd.agree(etcd.observed()))
    etcd.assert_kill_is_denied(FIRST, "PrimaryAtRisk")
    for member in (SECOND, THIRD):
        etcd.assert_kill_is_admitted(member)


def test_failover(etcd: Etcd, results: Results) -> None:
    with etcd.frozen(FIRST):
        etcd.wait_for("a failover", lambda view: view.down == {FIRST})
    observed = etcd.settle()
    [leader] = observed.leaders
    assert leader != FIRST
    results.add("etcd: the leader was frozen, and is back as a follower", *etcd.agree(observed))
    etcd.assert_kill_is_denied(leader, "PrimaryAtRisk")
    etcd.assert_kill_is_admitted(FIRST)


def test_deleted_follower(etcd: Etcd, results: Results) -> None:
    with etcd.deleted(SECOND):
        observed = etcd.wait_for("the others to take writes", lambda view: view.down == {SECOND})
        etcd.assert_kill_is_denied(THIRD, "QuorumLost")
        results.add(f"etcd: {SECOND} is deleted", *etcd.agree(observed))
    results.add(f"etcd: {SECOND} is back", *etcd.agree(etcd.settle(), HEALTH_CHECK_SECONDS))


@pytest.mark.parametrize(("frozen", "other"), [(SECOND, THIRD), (THIRD, SECOND)])
def test_frozen_follower(etcd: Etcd, results: Results, frozen: str, other: str) -> None:
    def unhealthy() -> list[str]:
        return [it["name"] for it in etcd.status()["members"] if not it.get("isHealthy")]

    with etcd.frozen(frozen):
        etcd.reconcile()
        observed = etcd.wait_for("the others to take writes", lambda view: view.down == {frozen})
        [named] = until("the operator to notice", unhealthy, timeout=2 * HEALTH_CHECK_SECONDS, interval=2)
        etcd.assert_kill_is_denied(other, "QuorumLost")
        results.add(f"etcd: {frozen} is frozen, and the operator names {named}", *etcd.agree(observed))
        assert etcd.takes_writes(FIRST)
        with etcd.frozen(other):
            assert not etcd.takes_writes(FIRST), "the denied kill would have done no harm"
    observed = etcd.settle()
    results.add(f"etcd: {frozen} is thawed", *etcd.agree(observed))
    etcd.assert_kill_is_admitted(min(observed.members - observed.leaders))


@pytest.mark.xfail(raises=DisagreementError, strict=True, reason="the operator does not poll, and the pod stays Ready")
def test_frozen_follower_without_a_reconcile(etcd: Etcd) -> None:
    # Let the reconcile of the fixture end.
    time.sleep(5)
    with etcd.frozen(THIRD):
        observed = etcd.wait_for("the others to take writes", lambda view: view.down == {THIRD})
        etcd.agree(observed, HEALTH_CHECK_SECONDS)
        etcd.assert_kill_is_denied(SECOND, "QuorumLost")


@pytest.mark.xfail(
    raises=DisagreementError,
    strict=True,
    reason="the operator panics before it writes the status if a silent member has a lower ordinal than the leader",
)
def test_frozen_leader(etcd: Etcd) -> None:
    with etcd.frozen(FIRST):
        observed = etcd.wait_for("a failover", lambda view: view.down == {FIRST})
        etcd.reconcile()
        etcd.agree(observed, HEALTH_CHECK_SECONDS)
        etcd.assert_kill_is_denied(SECOND, "QuorumLost")


def test_operator_is_never_denied(etcd: Etcd, results: Results) -> None:
    """Runs last: it checks the writes of all earlier tests too, and deletes the database."""
    for size in (SIZE + 1, SIZE):
        etcd.change({"size": size})
        etcd.settle(size)
        report = etcd.report()
        assert {it["name"] for it in report["members"] if it["healthy"]} == etcd.member_ids(FIRST).keys()
        assert (report["size"], report["mayLose"]) == (size, 1)
    etcd.delete_after_denial()
    results.add("etcd: creation, faults, scaling and deletion", "", etcd.assert_no_controller_was_denied())
