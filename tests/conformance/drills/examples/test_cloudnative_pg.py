"""The two stacks with CloudNativePG. Debian's PostgreSQL 15 and local volumes stand in for their images and storage."""

import time
from datetime import UTC, datetime
from pathlib import Path

import pytest

from conformance.cluster import CLOUDNATIVE_PG, S3, Cluster
from conformance.drills.examples.example import ENDPOINT, S3_KEY, Example
from conformance.drills.library.stack import SIZED
from conformance.drills.replicated import CLUSTERS
from conformance.drills.test_restore import bring_back
from harness.node import Object
from harness.system import until

pytestmark = pytest.mark.tools(CLOUDNATIVE_PG, S3)


class Postgres(Example):
    def create(self, manifest: Object) -> None:
        if CLOUDNATIVE_PG not in self.cluster.versions():
            pytest.skip(f"not installed: {CLOUDNATIVE_PG}")
        self.name = manifest["metadata"]["name"]
        self.database = manifest["spec"]["bootstrap"]["initdb"]["database"]
        del manifest["spec"]["imageName"], manifest["spec"]["resources"]
        manifest["spec"]["storage"] = {"size": "1Gi", "storageClass": SIZED}
        self.add_secret("backup-credentials", S3_KEY)
        self.add_bucket("example-backups")
        self.apply(manifest)
        until("three members", lambda: self.status().get("readyInstances") == 3, timeout=600, interval=3)
        self.sql(
            "CREATE ROLE witness LOGIN PASSWORD 'app'; CREATE TABLE client_writes (id int PRIMARY KEY);"
            "GRANT INSERT ON client_writes TO witness; CREATE TABLE orders AS SELECT generate_series(1, 100) AS id"
        )
        command = ["/pods/writer.py", "postgres", f"{self.name}-rw", "0", "new"]
        self.start_client("postgres:e2e", *command, PGUSER="witness", PGDATABASE=self.database)

    def status(self) -> Object:
        status: Object = self.cluster.get(CLUSTERS, self.name, f"--namespace={self.namespace}").get("status", {})
        return status

    def psql(self, statement: str) -> list[str]:
        return ["exec", self.status()["currentPrimary"], "-cpostgres", "--", "psql", self.database, "-qtAc", statement]

    def sql(self, statement: str) -> str:
        return self.kubectl(*self.psql(statement)).strip()

    def wait_for_backup(self) -> None:
        listing = f"firebreak backups {self.namespace}/{self.name}"
        until("a backup", lambda: self.shell.attempt(listing).returncode == 0, timeout=300, interval=10)

    def check(self, statuses: dict[str, Object]) -> None:
        for status in statuses.values():
            self.assert_client_agrees(status)
        self.assert_no_lost_write(self.psql("TABLE client_writes"))

    def take_the_way_back(self) -> None:
        before = time.time()
        time.sleep(10)
        self.sql("DROP TABLE orders")
        segment = self.sql("SELECT pg_walfile_name(pg_switch_wal())")
        until("the archive", lambda: self.sql(f"SELECT 1 FROM pg_stat_archiver WHERE last_archived_wal >= '{segment}'"))
        [command] = self.commands("The way back")
        output = self.shell.run(f"{command.replace('20m', f'{time.time() - before:.0f}s')} --yes")
        bring_back(self.shell, output, "orders")
        assert self.sql("SELECT count(*) FROM orders") == "100"
        self.shell.follow(output, "--discard")


def deploy_proposal(stack: Postgres, **store_settings: str) -> None:
    """Starts the database of cnpg-proposal, and takes its first backup."""
    [manifest] = stack.declared("Cluster", "test-cluster")
    store = manifest["spec"]["backup"]["barmanObjectStore"]
    store |= {"endpointURL": ENDPOINT, "data": {"immediateCheckpoint": True}, **store_settings}
    stack.create(manifest)
    [schedule] = stack.declared("ScheduledBackup", "test-cluster-daily")
    hour = (datetime.now(UTC).hour + 12) % 24
    schedule["spec"] |= {"schedule": f"0 0 {hour} * * *", "immediate": True, "target": "primary"}
    stack.apply(schedule)
    stack.wait_for_backup()


def test_cnpg_proposal(guarded: Cluster, tmp_path: Path) -> None:
    stack = Postgres(guarded, "cnpg-proposal", "cnpg-test", tmp_path)
    deploy_proposal(stack)

    first = stack.status()["currentPrimary"]
    stack.check(stack.follow("Run it"))
    assert stack.status()["currentPrimary"] != first
    if "chaos-mesh" not in guarded.versions():
        assert "ToolMissing" in stack.kubectl("get", "sanctionedexperiment/standby-failure", "--output=yaml")
        assert "Chaos Mesh" in stack.shell.attempt("firebreak doctor").stdout
        # kubectl sends only what has changed, so the dry run needs another name.
        copy = f"sed 's/name: standby-failure/name: another/' {stack.directory}/experiments.yaml"
        assert "Chaos Mesh is not installed" in stack.shell.run(f"{copy} | kubectl apply --dry-run=server --filename -")
        assert (
            "Chaos Mesh" in stack.shell.attempt(f"firebreak check {stack.directory}/experiments.yaml --context").stdout
        )

    started = time.time()
    stack.check(stack.follow("Run the cascade"))
    deletions = [
        write
        for namespace in (CLOUDNATIVE_PG, stack.namespace)
        for write in guarded.audit.writes(namespace)
        if write.time > started and write.user.endswith(":cascade") and write.verb == "delete"
    ]
    operator, primary = deletions
    assert (operator.error, primary.error) == (None, None)
    assert 0 < primary.time - operator.time < 5

    stack.assert_missed_objective_fails("cnpg-test/primary-failure")
    stack.take_the_way_back()
    stack.remove("sanctionedexperiments", CLUSTERS)


def test_eql_cnpg(guarded: Cluster, tmp_path: Path) -> None:
    stack = Postgres(guarded, "eql-cnpg", "eql-cnpg-cluster-projvol", tmp_path)
    stack.add_secret("eql-user-secret", {"username": "eql", "password": "eql"})
    stack.add_secret("superuser-secret", {"username": "postgres", "password": "postgres"})
    stack.create(*stack.declared("Cluster", "eql-storage-postgresql-cluster"))

    for command in stack.commands("Add backups"):
        plan = stack.shell.run(command.replace("--bucket", f"--endpoint-url {ENDPOINT} --bucket"))
    stack.shell.run(plan[plan.index("\nkubectl ") : plan.rindex("\nEOF\n") + len("\nEOF")])
    stack.wait_for_backup()
    stack.kubectl("wait", "--for=condition=Ready", CLUSTERS, "--all", "--timeout=5m")

    stack.check(stack.follow("Run it"))
    stack.assert_missed_objective_fails(f"{stack.namespace}/primary-kill-under-load")
    stack.take_the_way_back()
    stack.remove("sanctionedexperiments", CLUSTERS)
