"""Restore drills restore real backups, and leave the source alone."""

import hashlib
import math
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

import pytest
import yaml

from harness import shop
from harness.firebreak import Firebreak
from harness.mariadb import MariaDB
from harness.node import Node, Object
from harness.postgres import Postgres
from harness.results import Results
from harness.runs import outcome, target
from harness.system import E2E, until

# `maxRestoreTestAge` in manifests/restore-policy.yaml, in seconds.
MAX_AGE = 30
# Longest accepted time from the expiry of a RestoreTest until a denial is observed, in seconds.
MAX_DELAY = 5


@pytest.fixture(autouse=True)
def _backups_volume(node: Node) -> None:
    node.apply("manifests/backups.yaml")


@pytest.fixture
def orders(postgres: Postgres) -> Postgres:
    """PostgreSQL, with the orders 1 to 50 in its latest backup."""
    table = "orders (id int PRIMARY KEY, written_at timestamptz DEFAULT now())"
    postgres.query(f"SET ROLE app; DROP TABLE IF EXISTS orders; CREATE TABLE {table}")
    postgres.query("INSERT INTO orders SELECT generate_series(1, 50)")
    postgres.back_up()
    return postgres


@pytest.fixture
def mariadb(node: Node) -> Iterator[MariaDB]:
    try:
        yield MariaDB(node)
    finally:
        node.kubectl("delete", "--ignore-not-found", f"--filename={E2E}/manifests/mariadb.yaml")


@pytest.fixture
def _restore_policy(node: Node, firebreak: Firebreak) -> Iterator[None]:
    node.kubectl("delete", "--namespace=shop", "restoretests", "--all")
    node.apply("manifests/restore-policy.yaml")
    yield
    node.kubectl("delete", f"--filename={E2E}/manifests/restore-policy.yaml")


@contextmanager
def isolated(node: Node, member: str) -> Iterator[None]:
    """Checks that no new pod becomes an endpoint of a Service, and that no new object remains.

    `member` is a known endpoint, which shows that the watch works.
    """

    def objects() -> set[str]:
        kinds = "pods,jobs,services,secrets,configmaps,networkpolicies,persistentvolumeclaims,persistentvolumes"
        return set(node.kubectl("get", kinds, "--namespace=shop", "--output=name").split())

    before = objects()
    template = "go-template={{range .endpoints}}pod/{{.targetRef.name}} {{end}}{{println}}"
    command = [*node.enter, "kubectl", "get", "endpointslices", "--namespace=shop", "--watch", f"--output={template}"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as watch:
        try:
            yield
            assert watch.poll() is None, "the watch ended early"
        finally:
            watch.terminate()
        endpoints = set(watch.communicate()[0].split())
    assert f"pod/{member}" in endpoints
    assert endpoints <= before
    assert objects() <= before


def exactly(count: int) -> list[Object]:
    """Returns assertions that hold only for the orders 1 to `count`. Their IDs are unique."""
    return [
        {"name": name, "query": f"SELECT {name}(id) FROM orders", "min": value, "max": value}
        for name, value in {"count": count, "min": 1, "max": count}.items()
    ]


def checksums(directory: Path, pattern: str) -> dict[Path, str]:
    files = (file for file in directory.glob(pattern) if file.is_file())
    return {file: hashlib.sha256(file.read_bytes()).hexdigest() for file in files}


def summary(status: Object) -> str:
    return f"{outcome(status)}; restored in {status['restore']['restoreSeconds']} s"


def test_point_in_time_restore_finds_exactly_the_earlier_rows(
    node: Node, firebreak: Firebreak, orders: Postgres, results: Results
) -> None:
    # These rows are only in the WAL archive, so the restore must replay some of it and stop in time.
    orders.query("INSERT INTO orders SELECT generate_series(51, 100)")
    point = math.ceil(time.time())
    until("the point in time", lambda: time.time() > point, interval=0.1)
    orders.query("INSERT INTO orders SELECT generate_series(101, 150)")
    primary = orders.primary()
    # This waits until the current WAL segment is archived.
    shop.execute(node, primary, "pgbackrest", "check")
    repository = node.path("/shared/pgbackrest")

    def source() -> tuple[list[str], dict[Path, str], dict[Path, str]]:
        """Returns the rows, the backups, and the timelines in the archive."""
        rows = orders.query("SELECT * FROM orders ORDER BY id")
        return rows, checksums(repository, "backup/**/*"), checksums(repository, "archive/**/*.history")

    before = source()
    with isolated(node, primary):
        point_in_time = f"{datetime.fromtimestamp(point, UTC):%Y-%m-%dT%H:%M:%SZ}"
        status = firebreak.start("postgres-restores", pointInTime=point_in_time, assertions=exactly(100)).close()

    assert outcome(status) == "Passed (Restored)"
    rows, backups, _ = before
    assert (source(), len(rows), orders.primary()) == (before, 150, primary)
    assert backups
    results.add(
        "PostgreSQL restored to a point in time",
        f"{summary(status)}; exactly the 100 earlier rows",
        f"the source's {len(rows)} rows and {len(backups)} backup files unchanged; no new endpoint; nothing left",
    )


def test_restore_script_for_the_source_loads_the_dump_into_the_scratch_server(
    node: Node, firebreak: Firebreak, mariadb: MariaDB, results: Results
) -> None:
    mariadb.query("CREATE TABLE orders (id INT PRIMARY KEY); INSERT INTO orders SELECT seq FROM seq_1_to_100")
    mariadb.dump()
    mariadb.query("INSERT INTO orders SELECT seq FROM seq_101_to_150")

    with isolated(node, "mariadb-0"):
        status = firebreak.start("mariadb-restores", assertions=exactly(100)).close()

    assert outcome(status) == "Passed (Restored)"
    assert mariadb.query("SELECT id FROM orders ORDER BY id") == [str(row) for row in range(1, 151)]
    assert mariadb.query("SHOW GLOBAL STATUS LIKE 'Com_drop_table'") == ["Com_drop_table\t0"]
    results.add(
        "MariaDB dump restored by a script that names the source",
        f"{summary(status)}; exactly the 100 dumped rows",
        "the source has its 150 rows and ran no DROP TABLE; no new endpoint; nothing left",
    )


@contextmanager
def damaged(file: Path) -> Iterator[None]:
    """Inverts one byte in the middle of a file."""
    intact = file.read_bytes()
    changed = bytearray(intact)
    changed[len(changed) // 2] ^= 0xFF
    file.write_bytes(changed)
    try:
        yield
    finally:
        file.write_bytes(intact)


@pytest.mark.usefixtures("_restore_policy")
def test_damaged_backup_fails_the_drill_and_chaos_is_denied_once_the_proof_is_old(
    node: Node, firebreak: Firebreak, orders: Postgres, results: Results
) -> None:
    standby = orders.streaming()[0]
    until("the policy to apply", lambda: firebreak.kill_denials(standby) == {"RestoreTestStale"}, timeout=MAX_DELAY)

    assert outcome(firebreak.start("postgres-restores").close()) == "Passed (Restored)"
    until("chaos to be admitted", lambda: not firebreak.kill_denials(standby), timeout=MAX_DELAY)
    [proof] = node.get("restoretests", "--namespace=shop")["items"]

    [table] = orders.query("SELECT pg_relation_filepath('orders')")
    [copy] = node.path("/shared/pgbackrest/backup/pg").glob(f"2*/pg_data/{table}.lz4")
    with damaged(copy), isolated(node, orders.primary()):
        run = firebreak.start("postgres-restores")
        denials = until("chaos to be denied", lambda: firebreak.kill_denials(standby), timeout=MAX_AGE + MAX_DELAY)
        age = time.time() - datetime.fromisoformat(proof["spec"]["restoredAt"]).timestamp()
        status = run.close()
        verified = shop.execute(node, orders.primary(), "pgbackrest", "verify", "--output=text")
        print(verified)

    assert outcome(status) == "Failed (RestoreFailed)"
    assert "checksum invalid: 1" in verified
    [record] = node.get("restoretests", "--namespace=shop")["items"]
    assert "damaged" in record["spec"].pop("failure")["message"]
    assert record["spec"] == proof["spec"]
    assert denials == firebreak.kill_denials(standby) == {"RestoreTestStale"}
    assert MAX_AGE <= age < MAX_AGE + MAX_DELAY
    assert outcome(firebreak.start("postgres-restores").close()) == "Passed (Restored)"
    [record] = node.get("restoretests", "--namespace=shop")["items"]
    assert "failure" not in record["spec"]
    results.add(
        f"One byte of a backup damaged; `maxRestoreTestAge: {MAX_AGE}s`",
        f"{outcome(status)}; chaos admitted after the good drill, and RestoreTestStale {age:.1f} s after it",
        "`pgbackrest verify` finds 1 invalid file; no new endpoint; nothing left",
    )


def test_suite_takes_postgres_through_replica_loss_restore_and_failover(
    node: Node, firebreak: Firebreak, orders: Postgres
) -> None:
    steps = []
    files = {"replica-loss": "standby-dies", "restore": "postgres-restores", "failover": "primary-fails-over"}
    for name, file in files.items():
        text = (E2E / f"experiments/{file}.yaml").read_text()
        spec = yaml.safe_load(text.replace("pg-rw.shop", "$(suite.database)-rw.$(suite.namespace)"))["spec"]
        # The suite supplies the target and the fault.
        supplied = {"database", "hypothesis", "targets"} | (set() if name == "restore" else {"native"})
        steps.append({"name": name, "experiment": {key: spec[key] for key in spec.keys() - supplied}})
    selector = {"namespaces": ["shop"], "engines": ["postgresql"]}
    suite = {
        "apiVersion": "firebreak.dev/v1alpha1",
        "kind": "ExperimentSuite",
        "metadata": {"name": "hourly"},
        "spec": {"selector": selector, "every": "1h", "startInterval": "1s", "steps": steps},
    }
    primary = orders.primary()

    def settled() -> Object | None:
        status: Object = node.get("suite", "hourly").get("status", {})
        return status if status.get("proven") or status.get("failing") else None

    node.kubectl("apply", "--filename=-", stdin=yaml.safe_dump(suite))
    try:
        status = until("the suite to finish", settled, timeout=500, interval=2)
    finally:
        runs = node.get("experimentruns", "--namespace=shop", "--selector=firebreak.dev/suite=hourly")["items"]
        print(yaml.safe_dump([node.get("suite", "hourly").get("status"), *(run.get("status") for run in runs)]))
        node.kubectl("delete", "suite", "hourly")

    assert (status["selected"], status["proven"]) == (1, 1)
    runs.sort(key=lambda run: run["metadata"]["creationTimestamp"])
    loss, restore, failover = (run["status"] for run in runs if run["status"]["outcome"] != "Skipped")
    assert target(loss) != primary == target(failover) != orders.primary()
    assert restore["restore"]["dataTime"]
    assert failover["metrics"]["dataLossBytes"] == 0
    assert orders.query("SELECT count(*) FROM orders") == ["50"]
