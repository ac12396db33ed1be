"""The region drills on the real CloudNativePG. The witnesses are the client, and each server's own role."""

import re
import time
from contextlib import suppress

import pytest

from conformance.cluster import CHAOS_MESH, CLOUDNATIVE_PG, S3
from conformance.drills.library.conftest import Stacks
from conformance.drills.library.databases import CloudNativePG, Expendable, WithReplicaCluster
from conformance.drills.library.stack import experiment_in
from harness import client
from harness.node import Node, Object
from harness.results import Results
from harness.runs import outcome
from harness.system import REPOSITORY, CommandError, run, until

pytestmark = [pytest.mark.tools(CHAOS_MESH, CLOUDNATIVE_PG, S3), pytest.mark.unit("regions")]


class Watch:
    """Samples which servers accept writes, and the region metrics."""

    def __init__(self, database: CloudNativePG) -> None:
        self.database = database
        self.pods = database.kubectl("get", "pods", "--selector=cnpg.io/podRole=instance", "--output=name").split()
        self.writers: list[str] = []
        self.metrics: set[str] = set()

    def is_writable(self, pod: str) -> bool:
        with suppress(CommandError):
            return self.database.query_on(pod, "SELECT pg_is_in_recovery()") == ["f"]
        return False

    def sample(self, _run: Object | None = None) -> None:
        writers = [pod for pod in self.pods if self.is_writable(pod)]
        assert len(writers) < 2 or not self.is_writable(writers[0]), f"two primaries: {writers}"
        self.writers += [writer for writer in writers if [writer] != self.writers[-1:]]
        cluster = self.database.cluster
        for pod in cluster.kubectl("get", "pods", "--namespace=firebreak", "--output=name").split():
            text = cluster.kubectl("get", f"--raw=/api/v1/namespaces/firebreak/pods/{pod[4:]}:9080/proxy/metrics")
            self.metrics |= set(re.findall(r'^firebreak_region_(\w+)\{.*region="[abc]"', text, re.M))


@pytest.mark.parametrize(("key", "kind", "writers"), [("C31", CloudNativePG, 2), ("C32", WithReplicaCluster, 3)])
def test_drill(key: str, kind: type[CloudNativePG], writers: int, stacks: Stacks, results: Results) -> None:
    database = stacks.get(kind)
    objects = database.draft(key)
    watch = Watch(database)
    status = database.run(objects, watch.sample, duration=60 if key == "C31" else 35)
    assert outcome(status) == "Passed (Recovered)", status["message"]
    assert len(watch.writers) == writers
    assert watch.metrics == {"isolated", "promoted", "redirected"}
    assert (database.lost_writes(), status["clients"]["writes"]["lost"]) == ([], 0)
    witnessed = database.downtime(status)
    results.add(f"Region drill {key}", status["message"], f"down {witnessed:.1f} s; {' then '.join(watch.writers)}")
    assert client.is_close(status["clients"]["newConnections"]["downtimeSeconds"], witnessed)


def test_abort_after_the_promotion_leaves_one_primary(stacks: Stacks, results: Results) -> None:
    database = stacks.get(WithReplicaCluster)
    objects = database.draft("C32")
    watch = Watch(database)

    def abort(run: Object) -> None:
        watch.sample()
        if watch.writers[-1:] == ["pod/copy-1"] and run["status"]["phase"] == "Active":
            database.cluster.firebreak("stop", f"{database.name}/{run['metadata']['name']}")

    status = database.run(objects, abort, duration=600)
    assert outcome(status) == "Aborted (UserAbort)", status["message"]
    assert "copy is STILL THE PRIMARY" in status["message"]
    assert watch.writers[1:] == ["pod/copy-1"]
    assert database.query_on(database.primary(), "SELECT status FROM pg_stat_wal_receiver") == ["streaming"]
    assert database.lost_writes() == []
    results.add("Region drill, aborted", status["message"], "the old primary follows the new one")
    switch_back(database)


def switch_back(database: WithReplicaCluster) -> None:
    """Takes the steps of the guide."""
    [script] = re.findall(r"```bash\n(.*?)```", (REPOSITORY / "docs/guides/region-drills.md").read_text(), re.S)
    names = {"orders-eu": "copy", "orders-global": "orders", "orders": "source", "shop": database.name}
    run(*database.cluster.enter, "sh", "-ec", re.sub("|".join(names), lambda name: names[name[0]], script))
    until("the promotion", lambda: database.query("SELECT pg_is_in_recovery()") == ["f"], interval=2)


def test_stalled_replica_misses_the_rpo(stacks: Stacks, node: Node, results: Results) -> None:
    database = stacks.get(WithReplicaCluster)
    objects = database.draft("C32")
    spec = experiment_in(objects)["spec"]
    spec["objectives"]["maxDataLoss"] = "5s"
    # The old primary has rows that the new one lacks, so it never follows.
    spec["recovery"]["deadline"] = "20s"
    address = database.get("pod/copy-1")["status"]["podIP"]
    rule = ["FORWARD", "--source", address, "--protocol", "tcp", "--dport", "5432", "--jump", "DROP"]
    has_stalled = False

    def stall(run: Object) -> None:
        """Pre-flight refuses a stalled replica, so this begins while the Job waits for a node."""
        nonlocal has_stalled
        if run["status"]["phase"] == "Injecting" and not has_stalled:
            has_stalled = True
            node.run("iptables", "--insert", *rule)
            time.sleep(20)
            node.kubectl("uncordon", "--selector=!worker")

    node.kubectl("cordon", "--selector=!worker")
    try:
        status = database.run(objects, stall, duration=60)
    finally:
        node.kubectl("uncordon", "--selector=!worker")
        node.kubectl("delete", "emergencystops", "--all")
        if has_stalled:
            node.run("iptables", "--delete", *rule)
    assert outcome(status) == "Failed (DataInconsistency)", status["message"]
    assert "exceeds the objective of 5s" in status["message"]
    lost = database.lost_writes()
    witnessed = lost[-1].time - lost[0].time
    results.add("Region drill, stalled replica", status["message"], f"lost the writes of {witnessed:.1f} s")
    assert client.is_close(status["clients"]["writes"]["lostSeconds"], witnessed)


def test_promotion_without_a_fence_is_a_split_brain(stacks: Stacks, results: Results) -> None:
    database = stacks.get(Expendable)
    objects = database.draft("C32")
    spec = experiment_in(objects)["spec"]
    spec["recovery"]["deadline"] = "10s"
    promote = """kubectl patch cluster copy --type merge --patch '{"spec": {"replica": {"primary": "copy"}}}'"""
    [container] = spec["template"]["spec"]["template"]["spec"]["containers"]
    container["args"] = [f"trap 'exit 1' TERM; {promote}; touch /tmp/injected; sleep 120 & wait"]
    status = database.run(objects)
    database.cluster.kubectl("delete", "emergencystops", "--all")
    assert status["metrics"]["splitBrainEvents"] > 0, status["message"]
    assert status["outcome"] == "Failed"
    watch = Watch(database)
    until("two primaries", lambda: sum(map(watch.is_writable, watch.pods)) == 2, timeout=30)
    results.add("Region drill without a fence", outcome(status), "two servers accept writes")
