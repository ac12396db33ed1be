"""The updates that harm backups are forced through once, with the real CloudNativePG. The bucket is the witness."""

import json
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, S3, Cluster
from conformance.drills import storage
from conformance.drills.drill import Namespace
from conformance.drills.replicated import CLUSTERS
from harness.advice import Shell
from harness.system import until

pytestmark = [pytest.mark.tools(CLOUDNATIVE_PG, S3), pytest.mark.unit("updates-of-backups")]


class Pair(Namespace):
    """Two Clusters of one member, each with an archive of its own. Only `source` has a schedule."""

    def create(self) -> None:
        self.apply("credentials")
        manifest = yaml.safe_load((storage.HERE / "cnpg-in-tree.yaml").read_text().replace("NAMESPACE", self.name))
        manifest["spec"] |= {"postgresql": {}, "smartShutdownTimeout": 1}
        self.backup = manifest["spec"]["backup"]
        spec = {"cluster": {"name": "source"}, "schedule": "0 0 3 * * *"}
        other = manifest | {"metadata": {"name": "other"}}
        text = yaml.safe_dump_all([manifest, other, manifest | {"kind": "ScheduledBackup", "spec": spec}])
        until("the operator's webhook", lambda: self.kubectl("apply", "--filename=-", stdin=text))
        self.kubectl("wait", "--for=condition=Ready", CLUSTERS, "--all", "--timeout=5m")

    def update(self, name: str, backup: object) -> str:
        patch = json.dumps({"spec": {"backup": backup}})
        return f"kubectl patch --namespace {self.name} {CLUSTERS}/{name} --type merge --patch '{patch}'"

    def reaches(self, name: str, archive: str, seconds: int = 20) -> bool:
        """Writes a row, and returns whether the archive changes."""
        before = storage.files(self.cluster, f"{self.name}/{archive}")
        statements = ["-c", "CREATE TABLE IF NOT EXISTS t (); INSERT INTO t SELECT", "-c", "SELECT pg_switch_wal()"]
        self.kubectl("exec", f"{name}-1", "--container=postgres", "--", "psql", *statements)
        deadline = time.time() + seconds
        while storage.files(self.cluster, f"{self.name}/{archive}") == before:
            if time.time() > deadline:
                return False
            time.sleep(1)
        return True


@pytest.fixture(scope="module")
def pair(with_storage: Cluster) -> Iterator[Pair]:
    if CLOUDNATIVE_PG not in with_storage.versions():
        pytest.skip(f"not installed: {CLOUDNATIVE_PG}")
    pair = Pair(with_storage, "Cluster", CLUSTERS)
    pair.create()
    with with_storage.fully_guarded():
        yield pair
    pair.delete()


def force(shell: Shell, update: str, reason: str) -> None:
    denial = shell.run(update, exit_code=1)
    assert reason in denial
    shell.follow(denial, "annotate")
    assert "as confirmed" in shell.run(update)
    # The instance manager has to see the change.
    time.sleep(5)


def test_cluster_writes_into_the_archive_that_it_is_given(pair: Pair, tmp_path: Path) -> None:
    shell = Shell(pair.cluster.enter, tmp_path)
    assert pair.reaches("other", "other")
    force(shell, pair.update("other", {"barmanObjectStore": {"serverName": "source"}}), "BackupArchiveShared")
    assert pair.reaches("other", "source")
    # The printed safe way is a serverName of its own.
    assert "same WAL archive" not in shell.run(pair.update("other", {"barmanObjectStore": {"serverName": "own"}}))
    until("an archive of its own", lambda: pair.reaches("other", "own", seconds=5))


def test_nothing_reaches_the_bucket_without_the_store(pair: Pair, tmp_path: Path) -> None:
    shell = Shell(pair.cluster.enter, tmp_path)
    assert pair.reaches("source", "source")
    force(shell, pair.update("source", None), "BackupsStopped")
    assert not pair.reaches("source", "source")
    shell.run(pair.update("source", pair.backup))
    until("the archive to continue", lambda: pair.reaches("source", "source", seconds=5))
