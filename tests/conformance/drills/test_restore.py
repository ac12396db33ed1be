"""`firebreak restore` with the real operators, by its printed commands. A client and the bucket are the witnesses."""

import json
import re
import time
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest

from conformance.cluster import CLOUDNATIVE_PG, S3, Cluster
from conformance.drills import storage
from conformance.drills.drill import LEFTOVER_KINDS
from conformance.drills.source import OPERATORS, ROWS, Source
from harness.advice import COMMAND, Shell
from harness.system import until

# Prints each row, when it was sent, and when it was acknowledged.
CLIENT = """
trap exit TERM
until psql -qc 'CREATE TABLE IF NOT EXISTS beats (id int)'; do sleep 1; done 2>/dev/null
while sleep 0.5; do
  sent=$EPOCHREALTIME
  psql -qc "INSERT INTO beats VALUES ($((++id)))" && echo "$id $sent $EPOCHREALTIME"
done
"""

PARTITIONED_TABLE = """
DROP TABLE IF EXISTS events;
CREATE TABLE events (id serial, note text) PARTITION BY RANGE (id);
CREATE TABLE events_a PARTITION OF events FOR VALUES FROM (0) TO (500);
CREATE TABLE events_b PARTITION OF events FOR VALUES FROM (500) TO (5000);
INSERT INTO events (note) SELECT md5(n::text) FROM generate_series(1, 1000) AS n
"""
# PostgreSQL logs a sequence some values ahead, so a restore may skip those.
EVENTS = "SELECT tableoid::regclass, *, (SELECT last_value >= id FROM events_id_seq) FROM events ORDER BY id"
ENABLED_WORKERS = (
    "SELECT (SELECT count(*) FROM pg_subscription WHERE subenabled) + (SELECT count(*) FROM cron.job WHERE active)"
)


class Original(Source):
    # Number of the client's lines up to the end of a failover. Only these may be errors.
    _lines_with_failover = 0

    @property
    def restore(self) -> str:
        return f"firebreak restore {self.namespace.name}/source"

    def add_own_service(self) -> str:
        """Creates a Service that selects the primary by its role and by a label of the team's. Returns its name."""
        is_cnpg = self.operator.tool == CLOUDNATIVE_PG
        role = {"cnpg.io/instanceRole": "primary"} if is_cnpg else {"postgres-operator.crunchydata.com/role": "master"}
        spec = {"selector": {"app": "orders-db"} | role, "ports": [{"port": 5432}]}
        service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "db"}, "spec": spec}
        self.namespace.kubectl("create", "--filename=-", stdin=json.dumps(service))
        return "db"

    def start_client(self) -> None:
        operator = self.operator
        self.sql(f"GRANT CREATE ON SCHEMA public TO {operator.database}")
        login = {"name": "PGPASSWORD", "valueFrom": {"secretKeyRef": {"name": operator.secret, "key": "password"}}}
        settings = {"PGHOST": self.add_own_service(), "PGUSER": operator.database}
        environment = [login, *({"name": name, "value": value} for name, value in settings.items())]
        client = {"name": "client", "image": "postgres:e2e", "command": ["bash", "-c", CLIENT], "env": environment}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "client"}, "spec": {"containers": [client]}}
        self.namespace.kubectl("create", "--filename=-", stdin=json.dumps(pod))
        until("the client to write", lambda: len(self.writes()) > 3)

    def writes(self) -> list[list[float]]:
        """Fails if the client has printed an error."""
        lines = self.namespace.kubectl("logs", "client").splitlines()
        early = [line for line in lines[: self._lines_with_failover] if re.fullmatch(r"[\d. ]+", line)]
        return [list(map(float, line.split())) for line in early + lines[self._lines_with_failover :]]

    def fail_over(self) -> None:
        """Adds a standby, deletes the primary's pod, and waits until the client writes to the other member."""
        operator, namespace = self.operator, self.namespace
        size = "/spec/instances" if operator.backup else "/spec/instances/0/replicas"
        patch = json.dumps([{"op": "add", "path": size, "value": 2}])
        namespace.kubectl("patch", operator.resource, "source", "--type=json", f"--patch={patch}")
        standbys = "SELECT 1 FROM pg_stat_replication WHERE state = 'streaming' AND application_name LIKE 'source-%'"
        until("a standby", lambda: self.sql(standbys), timeout=300, interval=2)
        members = "cnpg.io/podRole=instance" if operator.backup else "postgres-operator.crunchydata.com/instance"
        namespace.kubectl("wait", "pods", "--for=condition=Ready", f"--selector={members}", "--timeout=2m")
        first = self.server("source")["metadata"]["name"]
        namespace.kubectl("delete", "pod", first, "--wait=false")
        until("another primary", lambda: self.server("source")["metadata"]["name"] not in (first, "absent"), 300)
        until("a write", lambda: self.sql("INSERT INTO orders VALUES (0) RETURNING id"), timeout=120)
        last = int(self.sql("SELECT max(id) FROM beats"))
        until("the client to write", lambda: int(self.sql(f"SELECT count(*) FROM beats WHERE id > {last}")) > 10)
        self._lines_with_failover = len(namespace.kubectl("logs", "client").splitlines())

    def rows(self, cluster: str, table: str = "beats") -> set[float]:
        return set(map(float, self.psql(cluster, "-Atc", f"TABLE {table}", self.operator.database).split()))

    def assert_has_every_write(self) -> None:
        acknowledged = {row for row, _, _ in self.writes()}
        assert acknowledged <= self.rows("source")

    def assert_rows_up_to(self, moment: int, cluster: str) -> None:
        rows = self.rows(cluster)
        writes = self.writes()
        assert {row for row, _, acknowledged in writes if acknowledged < moment} <= rows
        later = {row for row, sent, _ in writes if sent > moment}
        assert later
        assert not later & rows

    def assert_no_copy(self) -> None:
        listing = ["get", f"{self.operator.resource},{LEFTOVER_KINDS}", "--output=name"]
        until("the copy to be gone", lambda: "/restore-" not in self.namespace.kubectl(*listing), timeout=20)
        storage.empty_released_volumes(self.namespace.cluster)


@pytest.fixture(scope="module")
def guarded(with_storage: Cluster) -> Iterator[Cluster]:
    with with_storage.fully_guarded():
        yield with_storage


@pytest.fixture(
    scope="module", params=[pytest.param(it, id=it.name, marks=pytest.mark.tools(it.tool, S3)) for it in OPERATORS]
)
def original(request: pytest.FixtureRequest, guarded: Cluster) -> Iterator[Original]:
    if request.param.tool not in guarded.versions():
        pytest.skip(f"not installed: {request.param.tool}")
    original = Original(guarded, request.param)
    original.start_client()
    yield original
    name = original.namespace.name
    guarded.kubectl("annotate", "namespace", name, "firebreak.dev/confirm-deletion=source,source-restored,peer")
    guarded.kubectl("delete", "namespace", name, "--wait=false")


@pytest.fixture
def shell(cluster: Cluster, tmp_path: Path) -> Shell:
    return Shell(cluster.enter, tmp_path)


def printed(output: str, containing: str) -> str:
    *_, command = (command for command in COMMAND.findall(output) if containing in command)
    return str(command)


def bring_back(shell: Shell, output: str, table: str, exit_code: int = 0) -> str:
    return shell.run(f"{printed(output, '--table').replace('TABLE', table)} --yes", exit_code)


def create_new_database(original: Original, shell: Shell, command: str) -> str:
    """Runs the command, and first stops the subscription and the jobs of the original if it says so."""
    if original.sql(ENABLED_WORKERS) != "0":
        refusal = shell.run(f"{command} --yes", exit_code=1)
        assert command.split("--new-database ")[1].split()[0] not in original.namespace.kubectl(
            "get", original.operator.resource
        )
        shell.follow(refusal, "kubectl exec")
        assert original.sql(ENABLED_WORKERS) == "0"

    output = shell.run(f"{command} --yes")
    assert "The original runs none now" in output
    return output


def drop_and_restore_table(original: Original, shell: Shell) -> tuple[int, str]:
    """Follows the printed steps. Returns the time before the drop, and the output of the restore."""
    assert "can be restored to any time" in shell.run(original.restore)
    original.sql(PARTITIONED_TABLE)
    original.archive()
    time.sleep(3)
    moment = int(time.time())
    time.sleep(1)
    original.sql("DROP TABLE orders")
    refusal = shell.run(f"{original.restore} --to {datetime.fromtimestamp(moment, UTC):%FT%TZ} --yes", exit_code=1)
    assert "not archived" in refusal
    shell.follow(refusal, "kubectl")
    output = shell.run(f"{printed(refusal, 'firebreak restore')} --yes")

    [copy] = set(re.findall(r"restore-[0-9a-f]{12}", output))
    original.assert_rows_up_to(moment, copy)
    [last] = re.findall(r"The last transaction in it is from (.*) UTC", output)
    assert moment - 3 < datetime.fromisoformat(f"{last}Z").timestamp() <= moment
    assert "An earlier run" in shell.run(f"{printed(refusal, 'firebreak restore')} --yes")
    assert copy not in shell.attempt(f"firebreak risks --namespace {original.namespace.name}").stdout
    count = shell.run(f"echo 'SELECT count(*) FROM orders' | {printed(output, ' -it ')} -At 2>/dev/null")
    assert int(count) == ROWS
    assert "has no table" in bring_back(shell, output, "odrers", exit_code=1)
    bring_back(shell, output, "orders")
    assert original.sql("SELECT count(*) FROM orders") == str(ROWS)
    events = original.sql(EVENTS)
    original.sql("DROP TABLE events")
    bring_back(shell, output, "events")
    assert original.sql(EVENTS) == events

    # The client goes on writing to this table, and its earlier rows are loaded beside it.
    beside = re.findall(r"beats_restored\w*", bring_back(shell, output, "beats"))[0]
    assert original.rows("source", beside) == original.rows(copy)
    original.assert_has_every_write()
    shell.follow(output, "--discard")
    original.assert_no_copy()
    original.check_unharmed()
    return moment, output


def test_dropped_table_comes_back_by_the_printed_steps(original: Original, shell: Shell) -> None:
    drop_and_restore_table(original, shell)


def test_printed_new_database_is_guarded_and_backed_up(original: Original, shell: Shell) -> None:
    moment, output = drop_and_restore_table(original, shell)
    assert original.sql(ENABLED_WORKERS) == "3"
    output = create_new_database(original, shell, printed(output, "--new-database"))
    # A Service with two primaries would send some of the next writes to the new database.
    written = len(original.writes())
    until("more writes", lambda: len(original.writes()) > written + 20)
    original.assert_has_every_write()
    original.assert_rows_up_to(moment, "source-restored")
    shell.follow(output, "--dry-run")
    shell.run("kubectl apply --dry-run=server --filename source-restored.yaml")
    new = f"{original.namespace.name}/source-restored"
    denial = shell.run(f"kubectl delete --dry-run=server {original.operator.resource} -n {new.replace('/', ' ')}", 1)
    assert "DeletionUnconfirmed" in denial
    assert "no copy" in shell.run(f"firebreak restore {new} --discard", exit_code=2)
    until("its first backup", lambda: "A recent backup" in shell.run(f"firebreak restore {new}"), 300, interval=5)
    assert "Passed (Restored)" in shell.run(f"firebreak restore {new} --drill")
    original.assert_no_copy()


def test_time_out_of_reach_is_refused_with_the_nearest_one(original: Original, shell: Shell) -> None:
    for moment, cause in (("2999-01-01T00:00Z", "in the future"), ("2001-01-01T00:00Z", "before the end")):
        refusal = shell.run(f"{original.restore} --to {moment} --yes", exit_code=1)
        assert cause in refusal
    output = shell.run(f"{printed(refusal, 'firebreak restore')} --yes")
    shell.follow(output, "--discard")
    original.assert_no_copy()


def test_gap_in_the_archive_is_named_with_the_time_before_it(original: Original, shell: Shell) -> None:
    namespace = original.namespace
    original.archive()
    time.sleep(3)
    original.archive()
    time.sleep(1)
    segment = original.sql("SELECT pg_walfile_name(pg_current_wal_insert_lsn())")
    original.archive()
    time.sleep(2)
    moment = int(time.time())
    time.sleep(2)
    original.archive()
    [key] = (key for key in storage.files(namespace.cluster, namespace.name) if f"/{segment}" in key)
    with storage.missing(namespace.cluster, key):
        failure = shell.run(f"{original.restore} --to {datetime.fromtimestamp(moment, UTC):%FT%TZ} --yes", exit_code=1)
        assert "its archive has a gap" in failure
        assert "its archive has a gap" in shell.run(f"{original.restore} --drill", exit_code=1)
        original.start().ends("Failed (RestoreFailed)", "its archive has a gap")
        original.assert_no_copy()
        nearest = printed(failure, "firebreak restore")
        output = shell.run(f"{nearest} --yes")
    [copy] = set(re.findall(r"restore-[0-9a-f]{12}", output))
    original.assert_rows_up_to(int(datetime.fromisoformat(nearest.split()[-1]).timestamp()), copy)
    shell.follow(output, "--discard")
    original.assert_no_copy()


def test_new_database_after_latest_has_the_rows_of_the_copy(original: Original, shell: Shell) -> None:
    original.archive()
    output = shell.run(f"{original.restore} --to latest --yes")
    [copy] = set(re.findall(r"restore-[0-9a-f]{12}", output))
    rows = original.rows(copy)
    shell.follow(output, "--discard")

    shell.follow(output, "pg_switch_wal")
    command = printed(output, "--new-database")
    create_new_database(original, shell, command)
    new = command.split("--new-database ")[1].split()[0]
    assert original.rows(new) == rows
    original.assert_has_every_write()

    original.namespace.kubectl("annotate", original.operator.resource, new, f"firebreak.dev/confirm-deletion={new}")
    original.namespace.kubectl("delete", original.operator.resource, new)


def test_backup_in_an_earlier_archive_path_is_restored(original: Original, shell: Shell) -> None:
    if original.operator.name != "cnpg-in-tree":
        pytest.skip("only the Backups of CloudNativePG's own store say where they are")
    moment = int(time.time())
    time.sleep(2)
    original.archive()

    def move_to(path: str) -> None:
        store = {"barmanObjectStore": {"destinationPath": f"s3://backups/{path}"}}
        original.namespace.patch(f"{original.operator.resource}/source", {"spec": {"backup": store}})

    move_to(f"moved-{original.namespace.name}")
    try:
        output = shell.run(f"{original.restore} --to {datetime.fromtimestamp(moment, UTC):%FT%TZ} --yes")
    finally:
        move_to(original.namespace.name)
    [copy] = set(re.findall(r"restore-[0-9a-f]{12}", output))
    original.assert_rows_up_to(moment, copy)
    shell.follow(output, "--discard")
    original.assert_no_copy()


def test_wrong_key_and_emptied_bucket_fail_and_leave_nothing(original: Original, shell: Shell) -> None:
    namespace = original.namespace
    settings = "[global]\nrepo1-s3-key=backups\nrepo1-s3-key-secret=wrong\n"
    namespace.patch("secret/s3", {"stringData": {"AWS_SECRET_ACCESS_KEY": "wrong", "s3.conf": settings}})
    assert "rejects the key" in shell.run(f"{original.restore} --to latest --yes", exit_code=1)
    original.assert_no_copy()
    namespace.apply("credentials")

    for key in storage.files(namespace.cluster, namespace.name):
        if "/wals/" not in key and "/archive/" not in key:
            storage.delete(namespace.cluster, key)
    assert "no base backup" in shell.run(f"{original.restore} --to latest --yes", exit_code=1)
    original.assert_no_copy()
