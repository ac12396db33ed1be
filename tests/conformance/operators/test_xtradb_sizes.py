"""Sizes that Percona's real operator rejects are forced through. Its Backups, Jobs and bucket are the witnesses."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from conformance.cluster import CONTROLLERS, S3, XTRADB, Cluster
from conformance.drills import storage
from conformance.operators.database import NAME, SIZE
from conformance.operators.forcing import force
from conformance.operators.stage import Stage, staged
from conformance.operators.systems.xtradb import XtraDb
from harness.advice import Shell
from harness.node import Object
from harness.system import until

pytestmark = [pytest.mark.tools(XTRADB, S3), pytest.mark.unit("xtradb-sizes")]

BACKUPS = "perconaxtradbclusterbackups"
# The workload, its size, the size that the operator rejects, and the flag with which it accepts that.
SIZES = pytest.mark.parametrize(
    ("part", "size", "rejected", "flag"),
    [("pxc", SIZE, SIZE + 1, "pxcSize"), ("haproxy", 2, 1, "proxySize")],
    ids=["members", "proxies"],
)


@pytest.fixture(scope="module")
def stage(cluster: Cluster) -> Iterator[Stage]:
    """A database whose injected schedule fires every minute."""
    with staged(XtraDb, cluster) as stage:
        system = stage.system
        schedules = system.get(system.resource, NAME)["spec"]["backup"]["schedule"]
        system.change({"backup": {"schedule": [schedule | {"schedule": "* * * * *"} for schedule in schedules]}})
        assert_is_backed_up(stage)
        yield stage


def backups(stage: Stage) -> dict[str, Object]:
    return {backup["metadata"]["name"]: backup for backup in stage.system.get(BACKUPS).get("items", [])}


def ended(stage: Stage, name: str) -> Object:
    def outcome() -> Object | None:
        backup = backups(stage)[name]
        return backup if backup.get("status", {}).get("state") in ("Succeeded", "Failed") else None

    return until(f"the end of {name}", outcome, timeout=300, interval=3)


def jobs_of(stage: Stage, backup: Object) -> list[Object]:
    jobs = stage.system.get("jobs").get("items", [])
    return [job for job in jobs if job["metadata"]["ownerReferences"][0]["uid"] == backup["metadata"]["uid"]]


def assert_is_backed_up(stage: Stage) -> None:
    earlier = backups(stage).keys()
    [name, *_] = until("the schedule to fire", lambda: backups(stage).keys() - earlier, interval=3)

    backup = ended(stage, name)
    assert backup["status"]["state"] == "Succeeded", backup["status"]
    assert jobs_of(stage, backup)
    assert storage.files(stage.cluster, backup["status"]["destination"].removeprefix("s3://backups/"))


def skipped_backups(stage: Stage) -> int:
    return stage.system.kubectl("logs", f"deployment/{CONTROLLERS[XTRADB]}").count("Scheduled backup is not created")


def replicas(stage: Stage, part: str) -> int:
    return int(stage.system.get("statefulset", f"{NAME}-{part}")["spec"]["replicas"])


@SIZES
def test_rejected_size_stops_the_backups(
    stage: Stage, part: str, size: int, rejected: int, flag: str, tmp_path: Path
) -> None:
    system = stage.system
    stage.settle()
    update = system.patch({part: {"size": rejected}})

    denial = force(stage, Shell(stage.cluster.enter, tmp_path), update, "BackupsStopped")
    try:
        assert f"`{flag}`" in denial
        until("the operator to reject the size", lambda: system.status()["state"] == "error", interval=3)

        # The schedule still fires, and leaves only a line in the operator's log.
        earlier, skipped = backups(stage).keys(), skipped_backups(stage)
        until("the schedule to fire", lambda: skipped_backups(stage) > skipped, interval=5)
        assert backups(stage).keys() == earlier

        name = f"on-demand-{part}"
        head = {"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBClusterBackup", "metadata": {"name": name}}
        system.apply(head | {"spec": {"pxcCluster": NAME, "storageName": "store"}})
        backup = ended(stage, name)
        assert backup["status"]["state"] == "Failed"
        assert f"unsafeFlags.{flag}" in backup["status"]["error"]
        assert not jobs_of(stage, backup)

        # The operator no longer reconciles, and nothing shows that to a client.
        assert (system.status()["state"], replicas(stage, part)) == ("error", size)
        stage.wait_for_writes()
    finally:
        stage.warnings(system.patch({part: {"size": size}}))


@SIZES
def test_same_size_with_its_flag_keeps_the_backups(
    stage: Stage, part: str, size: int, rejected: int, flag: str
) -> None:
    system = stage.system
    stage.settle()

    stage.warnings(system.patch({part: {"size": rejected}, "unsafeFlags": {flag: True}}))
    try:
        stage.settle(rejected if part == "pxc" else SIZE)
        assert replicas(stage, part) == rejected
        assert_is_backed_up(stage)
    finally:
        stage.warnings(system.patch({part: {"size": size}, "unsafeFlags": None}))
