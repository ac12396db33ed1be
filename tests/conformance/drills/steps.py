"""What happens to the drills of an operator. Each step returns what firebreak reported and what was observed."""

import json
import time

import pytest

from conformance.drills import storage
from conformance.drills.drill import Drill
from conformance.drills.source import OWN_FILE, PEER, Source
from harness.node import Object
from harness.system import CommandError, until

Result = tuple[str, str]
PASSED, ABORTED = "Passed (Restored)", "Aborted (UserAbort)"
MISSED_ROWS = 20
# Keeps a run in Active, because nothing listens on that port.
LINGER = {"deadline": "10m", "probes": [{"name": "never", "tcp": {"host": "$(SCRATCH_HOST)", "port": 1}}]}


def passes(source: Source, drill: Drill) -> Result:
    reported = drill.ends(PASSED)
    assert drill.jobs() == 1
    return reported, f"one restore; {source.check_unharmed()}"


def copy_leaves_the_slot_alone(source: Source) -> Result:
    """The copy's subscription is enabled and the source's is not, so the slot is free."""
    time.sleep(1)
    target = source.sql("SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD\"T\"HH24:MI:SS\"Z\"')")
    source.sql("ALTER SUBSCRIPTION inbox DISABLE")
    source.archive()
    slot = "SELECT confirmed_flush_lsn FROM pg_replication_slots WHERE NOT active"
    position, received = until("the slot to be free", lambda: source.peer(slot)), source.received()
    source.peer(f"INSERT INTO inbox SELECT generate_series(1, {MISSED_ROWS})")
    drill = source.start(pointInTime=target)
    drill.reach("Closed")
    moved = source.peer(slot) != position
    source.sql("ALTER SUBSCRIPTION inbox ENABLE")
    assert not moved, "the drill moved the source's slot"
    until("the source to get its rows", lambda: source.received() == received + MISSED_ROWS, timeout=60)
    reported, observed = passes(source, drill)
    assert drill.isolation().startswith("not in force"), drill.isolation()
    return reported, f"slot unmoved; {MISSED_ROWS} of {MISSED_ROWS} rows arrived; {observed}"


def enforced_policy_blocks_the_peer_and_the_run_is_stopped_while_checking(source: Source) -> Result:
    drill = source.start(LINGER)
    drill.reach("Active")
    until("the isolation to be verified", lambda: drill.isolation().startswith("in force"), timeout=30)
    login = f"{PEER} connect_timeout=3"
    assert source.psql("source", login, "-tAc", "SELECT 1") == "1"
    with pytest.raises(CommandError, match="timeout expired"):
        source.psql(drill.instance, login, "-tAc", "SELECT 1")
    drill.abort()
    return (
        f"{drill.ends(ABORTED)}; {drill.isolation()}",
        f"psql in the scratch pod timed out; {source.check_unharmed()}",
    )


def stopped_while_restoring(source: Source) -> Result:
    drill = source.start()
    drill.wait_for_restore()
    drill.abort()
    return drill.ends(ABORTED), source.check_unharmed()


def firebreak_is_killed_in_every_phase(source: Source) -> Result:
    drill = source.start()
    for phase in ("Injecting", "Active", "Reverting"):
        drill.reach(phase)
        source.namespace.cluster.kubectl("delete", "pods", "--all", "--namespace=firebreak", "--wait=false")
    return passes(source, drill)


def role_is_unbound(source: Source) -> Result:
    drill = source.start()
    drill.wait_for_restore()
    source.namespace.unbind()
    try:
        drill.abort()
        return drill.ends(ABORTED), source.check_unharmed()
    finally:
        source.namespace.cluster.label_for_runs(source.namespace.name)


def point_in_time_is_after_the_last_commit(source: Source) -> Result:
    # The scheduled job commits every minute.
    source.sql("DELETE FROM cron.job WHERE schedule <> '@reboot'")

    def is_idle() -> bool:
        """Autovacuum commits up to a minute after the last write, and that would reach the point in time."""
        before = source.sql("SELECT pg_current_snapshot()")
        time.sleep(65)
        return source.sql("SELECT pg_current_snapshot()") == before

    until("the source to be idle", is_idle, timeout=400)
    source.archive()
    reported = source.start(ago="1s").ends("Inconclusive (PointInTimeNotReached)", "idle database")
    return reported, source.check_unharmed()


def wal_is_missing(source: Source) -> Result:
    """Deletes the archived WAL for good."""
    cluster = source.namespace.cluster
    early = source.start(pointInTime="2020-01-01T00:00:00Z")
    for key in filter(OWN_FILE.search, storage.files(cluster, source.namespace.name)):
        storage.delete(cluster, key)
    gap = source.start()
    reported = [early.ends("Failed (NoBackup)", "no base backup"), gap.ends("Failed (RestoreFailed)", "WAL segment")]
    return "; ".join(reported), "a target before the first backup; the WAL was deleted; nothing left"


def backup_is_damaged(source: Source) -> Result:
    """Damages the backup, and repairs it afterwards."""
    cluster = source.namespace.cluster
    keys = storage.files(cluster, source.namespace.name)
    [data] = (key for key in keys if key.endswith(("/data.tar.gz", "/global/1262.gz")))
    with storage.damaged(cluster, data):
        return source.start().ends("Failed (RestoreFailed)", "damaged"), "a file was overwritten; nothing left"


def backups_agree_with_the_archive(source: Source) -> Result:
    def report() -> Object:
        listing = source.namespace.cluster.firebreak("backups", f"--namespace={source.namespace.name}", "-o=json")
        found: Object = next(entry for entry in json.loads(listing.stdout)["databases"] if entry["name"] == "source")
        return found

    assert report()["backedUp"], report()
    if source.operator.backup is None:
        return "backed up", "only the operator's initial backup exists"
    path = "plugins/0/parameters" if "pluginConfiguration" in source.operator.backup else "backup/barmanObjectStore"
    patch = json.dumps([{"op": "add", "path": f"/spec/{path}/serverName", "value": "second"}])
    change = ["patch", source.operator.resource, "source", "--type=json", f"--patch={patch}"]
    with pytest.raises(CommandError, match="another archive"):
        source.namespace.kubectl(*change, "--warnings-as-errors")
    assert report()["backedUp"] is False, report()
    assert not [key for key in storage.files(source.namespace.cluster, source.namespace.name) if "second/base/" in key]
    source.namespace.kubectl(*change[:-1], f"--patch={patch.replace('second', 'source')}")
    return "backed up; a warning, and no backup, once serverName changed", "the new archive has no base backup"


def namespace_is_deleted(source: Source) -> Result:
    drill = source.start()
    drill.wait_for_restore()
    source.namespace.unbind()
    start = time.monotonic()
    source.namespace.delete()
    assert drill.status()["phase"] == "Closed"
    return drill.status()["outcome"], f"the namespace was gone after {time.monotonic() - start:.0f} s"


def ten_drills_in_a_row(source: Source) -> Result:
    results = [passes(source, source.start()) for _ in range(10)]
    return f"10 of 10 {PASSED}", f"each time, {results[-1][1]}"
