"""A DatabaseProfile protects a database that firebreak does not recognize by itself."""

import json
import time
from collections.abc import Iterator

import pytest

from harness.firebreak import Firebreak
from harness.node import Node, Object
from harness.redis import MEMBERS, Redis
from harness.results import Results
from harness.system import E2E, until

# Longest accepted time from a promotion until the verdicts follow, in seconds. The sidecar polls once a second.
MAX_DELAY = 10


@pytest.fixture
def redis(node: Node, firebreak: Firebreak) -> Iterator[Redis]:
    try:
        redis = Redis(node)
        node.apply("manifests/primary-policy.yaml")
        redis.wait_healthy()
        yield redis
    finally:
        files = [f"--filename={E2E}/manifests/{name}.yaml" for name in ("redis-profile", "primary-policy", "redis")]
        node.kubectl("delete", "--ignore-not-found", *files)


def others(member: str) -> list[str]:
    return [other for other in MEMBERS if other != member]


def listed(firebreak: Firebreak) -> list[Object]:
    """Returns the entries of `firebreak databases` for Redis."""
    result = firebreak.command("databases", "-o", "json")
    assert result.returncode == 0, result.stderr
    return [database for database in json.loads(result.stdout)["databases"] if database["name"] == "sessions"]


def assert_protected(firebreak: Firebreak, master: str) -> None:
    """Checks that the master and the quorum are protected, that one replica may be killed, and that the CLI agrees."""
    verdicts = {member: firebreak.kill_denials(member) for member in MEMBERS}
    assert verdicts == {member: {"PrimaryAtRisk"} if member == master else set() for member in MEMBERS}
    assert firebreak.kill_denials(*others(master)) == {"QuorumLost", "MaxShareExceeded"}
    [database] = listed(firebreak)
    assert (database["profile"], database["size"], database["mayLose"]) == ("sessions", 3, 1)
    assert [member["name"] for member in database["members"] if member["leader"]] == [master]
    assert sorted(member["name"] for member in database["members"] if member["standby"]) == others(master)


def test_profile_protects_the_redis_master_through_a_failover(
    node: Node, firebreak: Firebreak, redis: Redis, results: Results
) -> None:
    old = redis.master()
    assert listed(firebreak) == []
    assert firebreak.kill_denials(old) == set()
    assert firebreak.kill_denials(*others(old)) == set()

    node.apply("manifests/redis-profile.yaml")
    status = until("the profile's status", lambda: node.get("databaseprofile", "sessions").get("status"))
    assert status["databases"] == 1
    assert_protected(firebreak, old)

    with redis.frozen(old):
        new, promoted = until("Sentinel to promote a replica", redis.promotion, interval=0.2)

        # While no leader is known, both replicas are protected as the primary. So wait until only the new master is.
        def denial_moved() -> bool:
            return [member for member in others(old) if "PrimaryAtRisk" in firebreak.kill_denials(member)] == [new]

        until("the denial to move", denial_moved, interval=0.1)
        delay = time.time() - promoted

    # The old master wakes up as a master, until Sentinel makes it a replica.
    redis.wait_healthy()
    assert redis.master() == new != old
    until("the old master's kill to be admitted", lambda: not firebreak.kill_denials(old), timeout=MAX_DELAY)
    assert_protected(firebreak, new)
    results.add(
        "Redis with Sentinel, known only by a profile",
        f"PrimaryAtRisk for {old}, then for {new}, at most {delay:.1f} s after the promotion",
        f"Redis's master was {old}; Sentinel promoted {new}",
    )
    assert delay < MAX_DELAY
