"""A deleted database comes back with every row that its client saw acknowledged."""

import json
import re
import time
from pathlib import Path

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, CONTROLLERS, CRUNCHY, S3, Cluster
from conformance.drills import storage
from conformance.drills.replicated import CLUSTERS
from conformance.drills.undelete import command, volumes
from conformance.drills.undelete.databases import STORAGE, CloudNativePG, Crunchy, Database, MySQL, WithHeldConnection
from harness import images
from harness.node import Node
from harness.results import Results
from harness.system import REPOSITORY, until

pytestmark = pytest.mark.tools(S3)
# Seconds from the start of undelete to the creation of the database's resource.
MAX_OVERHEAD = 10
ACCESS_RULE = "host all intruder all reject"


def check_rows(database: Database, start: float) -> str:
    """Checks that the client writes again, that no row is missing, and that the volumes are still retained."""
    database.wait_healthy()
    writes = database.wait_for_writes()
    assert database.missing(writes) == []
    database.wait_retained()
    return f"all {sum(write.time < start for write in writes)} earlier rows"


def bring_back(database: Database, *options: str) -> str:
    """Runs undelete, checks the rows, and returns what was observed."""
    start = time.time()
    output = database.undelete("--yes", *options)
    ready, created = time.time() - start, database.created_after(start)
    assert database.query("SELECT 1") == ["1"]
    database.log_in_again(output)
    observed = f"{check_rows(database, start)}; created after {created:.1f} s, ready after {ready:.0f} s"
    assert created < MAX_OVERHEAD, observed
    assert not command.DONE.search(database.undelete("--yes", *options))
    return observed


def supply_secret(database: Database, secret: str, *options: str) -> None:
    """Checks that undelete stops for a Secret that went with the namespace, and recreates both."""
    assert re.search(rf"(?i)secret.*\b{secret}\b", database.undelete("--yes", *options, exit_code=1))
    database.assert_absent()
    database.create_namespace()


@pytest.mark.tools(CLOUDNATIVE_PG)
def test_cluster_deleted_after_a_failover(guarded: Cluster, node: Node, results: Results) -> None:
    with CloudNativePG(guarded, instances=2, walStorage=STORAGE).running() as database:
        primary = database.fail_over()
        database.delete()
        assert database.reference in guarded.firebreak("backups", "--deleted").stdout
        assert primary in database.undelete("--dry-run")
        database.assert_absent()

        results.add("undelete: a Cluster, after a failover", "", bring_back(database))
        assert database.primary() == primary

        # The data and WAL volumes of the old primary remain as a second chance.
        spare = database.volumes("Released")
        assert [volumes.has_data(node, volume) for volume in spare] == [True, True]
        listing = guarded.firebreak("backups", "--volumes", database.reference).stdout
        print(listing)
        command.follow(guarded, listing)
        until("the volumes to go", lambda: not database.volumes("Released"), interval=2)
        assert not any(volumes.has_data(node, volume) for volume in spare)
        assert all(volumes.has_data(node, volume) for volume in database.volumes("Bound"))
        assert database.missing(database.wait_for_writes()) == []
        results.add("undelete: the command that frees the spare volumes", "", "their files were deleted, and no others")


@pytest.mark.tools(CLOUDNATIVE_PG)
def test_failover_and_deletion_while_firebreak_is_down(guarded: Cluster, results: Results) -> None:
    with CloudNativePG(guarded, instances=2).running() as database:
        old = database.primary()
        until("the primary to be recorded", lambda: [it.get("primary") for it in database.records()] == [old])
        with guarded.without("firebreak", "deployment/firebreak"):
            primary = database.fail_over()
            database.kubectl("delete", "namespace", database.namespace, "--timeout=5m")
            database.wait_gone()
        database.create_namespace()

        assert "--inspect" in database.undelete("--yes", exit_code=1)
        database.assert_absent()
        assert re.findall(r"--primary[ =](source-\d+)", database.undelete("--inspect", "--yes")) == [primary]
        assert not database.get(CLUSTERS, database.name)

        observed = bring_back(database, "--primary", primary)
        assert database.primary() == primary
        results.add("undelete: a failover and a namespace, with firebreak down", f"--primary {primary}", observed)


@pytest.mark.tools(CLOUDNATIVE_PG)
def test_crd_deleted(guarded: Cluster, results: Results) -> None:
    with WithHeldConnection(guarded).running() as database:
        crd = guarded.get("crd", CLUSTERS) | {"metadata": {"name": CLUSTERS}}
        try:
            database.delete("crd", CLUSTERS)
            assert "CRD" in database.undelete("--yes", exit_code=1)
        finally:
            with guarded.without(CLOUDNATIVE_PG, f"deployment/{CONTROLLERS[CLOUDNATIVE_PG]}"):
                guarded.kubectl("apply", "--server-side", "--filename=-", stdin=json.dumps(crd))
        dry_run = ["create", "--dry-run=server", "--filename=-"]
        until("the operator's webhook", lambda: database.kubectl(*dry_run, stdin=json.dumps(database.manifest)))

        results.add("undelete: the CRD", "", bring_back(database))


@pytest.mark.tools(CLOUDNATIVE_PG)
def test_sync_recreates_the_cluster(guarded: Cluster, node: Node, results: Results) -> None:
    with WithHeldConnection(guarded).running() as database:
        uid = database.get(CLUSTERS, database.name)["metadata"]["uid"]
        database.delete()
        database.apply(database.manifest)
        database.wait_healthy()
        database.wait_retained()
        [successor] = database.volumes("Bound")

        advice = database.undelete("--yes", exit_code=1)
        assert database.query("SELECT to_regclass('client_writes') IS NULL") == ["t"]
        command.follow(guarded, advice)
        database.wait_gone()
        assert uid in database.undelete("--yes", exit_code=1)
        database.assert_absent()

        observed = bring_back(database, "--uid", uid)
        assert volumes.has_data(node, successor)
        # The sync resumes.
        database.apply(database.manifest)
        assert database.missing(database.wait_for_writes()) == []
        results.add("undelete: a Cluster that a sync has recreated", "", observed)


@pytest.mark.tools(CLOUDNATIVE_PG)
def test_killed_after_each_write(guarded: Cluster, results: Results) -> None:
    with CloudNativePG(guarded, archives=True, walStorage=STORAGE).running() as database:
        database.schedule_backups()
        database.delete("namespace", database.namespace)
        supply_secret(database, "s3")

        start = time.time()
        steps: list[str] = []
        while step := command.kill_after_first_write(guarded, database.reference):
            assert step not in steps
            steps.append(step)

        # Two volumes, their claims and the Cluster.
        assert len(steps) >= 5, steps
        results.add("undelete: killed after each write", f"{len(steps)} writes", check_rows(database, start))
        database.archive()
        assert database.get("scheduledbackups", database.name)


@pytest.mark.tools(CRUNCHY)
def test_crunchy(guarded: Cluster, results: Results) -> None:
    with Crunchy(guarded).running() as database:
        database.delete()
        results.add("undelete: Crunchy", "", bring_back(database))


def test_mysql(guarded: Cluster, node: Node, results: Results, tmp_path: Path) -> None:
    node.load(images.mysql())
    with MySQL(guarded).running() as database:
        database.delete("namespace", database.namespace)
        # A record has no commands, so `undelete` takes them from the manifests.
        manifests = tmp_path / "mysql.yaml"
        manifests.write_text(yaml.safe_dump_all(database.manifests()))
        supply_secret(database, "mysql", f"--manifest={manifests}")
        results.add("undelete: the namespace of a MySQL", "", bring_back(database, f"--manifest={manifests}"))


@pytest.mark.tools(CLOUDNATIVE_PG)
def test_backup_without_retained_volumes(guarded: Cluster, node: Node, results: Results) -> None:
    database = WithHeldConnection(guarded, archives=True, postgresql={"pg_hba": [ACCESS_RULE]})
    with database.running(keep_volumes=False):
        first = database.schedule_backups()
        database.manifest["spec"]["postgresql"]["parameters"] = {"max_connections": "200"}
        database.apply(database.manifest)
        until("the restart", lambda: database.query("SHOW max_connections") == ["200"], timeout=300, interval=3)
        database.wait_healthy()
        archived = database.wait_for_writes()
        database.archive()
        database.wait_for_writes()
        [volume] = database.volumes()
        database.delete()
        until("the volume to go", lambda: not database.volumes(), interval=2)
        assert not volumes.has_data(node, volume)
        old_path = f"{database.namespace}/{first['serverName']}"
        old_files = storage.files(guarded, old_path)

        loss = re.search(r"(?im)^.*\b(lost|loses?)\b.*$", database.undelete("--dry-run"))
        assert loss
        start = time.time()
        database.undelete("--yes")
        ready, created = time.time() - start, database.created_after(start)

        # The client still has its old password.
        writes = [write for write in database.wait_for_writes() if write.time < start]
        lost = database.missing(writes)
        assert lost
        assert database.missing(archived) == []
        assert database.query("SHOW max_connections") == ["200"]
        assert database.query("SELECT auth_method FROM pg_hba_file_rules WHERE user_name = '{intruder}'") == ["reject"]
        second = database.wait_for_backup(other_than=first)
        new_path = f"{second['destinationPath'].removeprefix('s3://backups/')}/{second['serverName']}"
        assert new_path != old_path
        assert storage.files(guarded, f"{new_path}/base/{second['backupId']}")
        assert storage.files(guarded, old_path) == old_files
        assert created < MAX_OVERHEAD
        observed = f"{len(lost)} of {len(writes)} rows lost; created after {created:.1f} s, ready after {ready:.0f} s"
        results.add("undelete: from the backup", loss[0].strip(), observed)


@pytest.mark.tools(CRUNCHY)
def test_backup_of_crunchy(guarded: Cluster, results: Results) -> None:
    with Crunchy(guarded).running(keep_volumes=False) as database:
        archived = database.wait_for_writes()
        database.back_up()
        database.delete()
        until("the volumes to go", lambda: not database.volumes(), interval=2)
        old_files = storage.files(guarded, f"{database.namespace}/backup")

        start = time.time()
        output = database.undelete("--yes")
        ready = time.time() - start
        database.log_in_again(output)
        database.wait_healthy()
        database.wait_for_writes()
        assert database.missing(archived) == []
        assert database.query("SHOW max_connections") == ["200"]
        assert database.query("SELECT auth_method FROM pg_hba_file_rules WHERE user_name = '{intruder}'") == ["reject"]
        database.back_up()
        path = database.get(database.resource, database.name)["spec"]["backups"]["pgbackrest"]["global"]["repo1-path"]
        assert path != f"/{database.namespace}"
        assert storage.files(guarded, f"{path[1:]}/backup")
        assert old_files
        assert storage.files(guarded, f"{database.namespace}/backup") == old_files
        assert not command.DONE.search(database.undelete("--yes"))
        results.add("undelete: Crunchy, from the backup", "", f"all archived rows; ready after {ready:.0f} s")


@pytest.mark.tools(CLOUDNATIVE_PG)
def test_record_of_an_earlier_release(guarded: Cluster, results: Results) -> None:
    """The record is one that 0.4.0 wrote, with the names and the store of this database."""
    database = CloudNativePG(guarded, archives=True)
    page = yaml.safe_load((REPOSITORY / "tests/data/released/299a4912/stored/history.yaml").read_text())["items"][0]
    record = page["spec"]["deletions"][0]
    names = {"name": database.name, "namespace": database.namespace}
    manifest = json.loads(record["backup"]["manifests"][0]) | {"metadata": names}
    store = database.manifest["spec"]["backup"]["barmanObjectStore"] | {"serverName": database.name}
    manifest["spec"]["externalClusters"][0]["barmanObjectStore"] = store
    manifest["spec"]["storage"] |= STORAGE
    record |= names
    record["backup"]["manifests"] = [json.dumps(manifest)]
    page["metadata"] = {"name": database.namespace, "labels": page["metadata"]["labels"]}
    try:
        database.start()
        database.schedule_backups()
        archived = database.wait_for_writes()
        database.archive()
        database.kubectl("delete", f"{CLUSTERS},scheduledbackups", database.name)
        until("the volume to go", lambda: not database.volumes(), timeout=400, interval=2)
        database.apply(page)
        assert "no parameters or backup settings" in database.undelete("--yes")
        assert database.missing(archived) == []
        results.add("undelete: a record of 0.4.0", "", f"all {len(archived)} archived rows")
    finally:
        database.remove()
