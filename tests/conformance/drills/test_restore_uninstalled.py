"""`firebreak restore` across a failover, as a team, and from a chosen dump, in a cluster without firebreak."""

import json
import re
import time
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, CRUNCHY, S3, Cluster
from conformance.drills import storage
from conformance.drills.library.databases import MySQL
from conformance.drills.library.stack import SIZED
from conformance.drills.replicated import CLUSTERS, Replicated
from conformance.drills.source import OPERATORS, ROWS, Operator
from conformance.drills.test_restore import Original, bring_back, create_new_database, printed
from harness import images
from harness.advice import Shell
from harness.node import Node
from harness.system import REPOSITORY, until

pytestmark = pytest.mark.tools(CLOUDNATIVE_PG, S3)


@pytest.fixture(scope="module")
def bare(with_storage: Cluster) -> Iterator[Cluster]:
    assert with_storage.installation
    with_storage.installation.uninstall()
    yield with_storage
    with_storage.installation.configure()


@pytest.fixture
def shell(bare: Cluster, tmp_path: Path) -> Shell:
    return Shell(bare.enter, tmp_path)


def test_time_after_a_failover_has_the_rows_of_both_primaries(bare: Cluster, shell: Shell, tmp_path: Path) -> None:
    database = Replicated(bare)
    database.create(smartShutdownTimeout=1)
    restore = f"firebreak restore {database.name}/source"
    database.sql("CREATE TABLE marks AS SELECT 1 AS id")
    first = database.primary()
    database.kubectl("delete", "pod", first, "--grace-period=1")
    until("another primary", lambda: database.primary() != first and database.sql("SELECT 1 FROM marks"), 180)
    until("a write", lambda: database.sql("INSERT INTO marks VALUES (2) RETURNING id"), timeout=180)
    time.sleep(1)
    moment = int(time.time())
    time.sleep(1)
    database.sql("INSERT INTO marks VALUES (3)")
    database.sql("SELECT pg_switch_wal()")

    def rows(output: str) -> list[str]:
        psql = printed(output, " -it ").replace(" -it ", " ").rsplit(" ", 1)[0]
        return shell.run(f"{psql} -Atc 'TABLE marks'").split()

    output = shell.run(f"{restore} --to {datetime.fromtimestamp(moment, UTC):%FT%TZ} --yes")
    assert rows(output) == ["1", "2"]
    shell.follow(output, "--discard")

    [backup] = database.get("backups.postgresql.cnpg.io")["items"]
    drill = yaml.safe_load(shell.run(f"firebreak init drill {database.name}/source 2>/dev/null"))
    drill["spec"]["native"]["restore"] = {
        "sql": {"database": "postgres"},
        "assertions": [{"name": "marks", "query": "SELECT count(*) FROM marks", "equals": "3"}],
    }
    (tmp_path / "drill.yaml").write_text(yaml.safe_dump(drill))
    assert "Passed (Restored)" in shell.run(f"{restore} --drill=drill.yaml")
    # The backup itself is older than the table.
    failure = shell.run(f"{restore} --drill=drill.yaml --backup {backup['metadata']['name']}", exit_code=1)
    assert "Failed (AssertionFailed)" in failure
    assert "restore-" not in database.kubectl("get", f"{CLUSTERS},pods,pvc,networkpolicies")
    database.delete()


def team_shell(original: Original, directory: Path) -> Shell:
    """Returns the shell of a user who has the guide's Role in the database's namespace, and nothing else."""
    namespace, cluster = original.namespace, original.namespace.cluster
    [role] = re.findall(r"```yaml\n(.*?)```", (REPOSITORY / "docs/guides/restore.md").read_text(), re.DOTALL)
    namespace.kubectl("create", "--filename=-", stdin=role)
    namespace.kubectl("create", "serviceaccount", "owner")
    for kind, name in (("role", "firebreak-restore"), ("clusterrole", "edit")):
        namespace.kubectl("create", "rolebinding", name, f"--{kind}={name}", f"--serviceaccount={namespace.name}:owner")
    config = json.loads(cluster.kubectl("config", "view", "--minify", "--flatten", "--output=json"))
    config["users"][0]["user"] = {"token": namespace.kubectl("create", "token", "owner").strip()}
    (directory / "kubeconfig").write_text(json.dumps(config))
    return Shell([*cluster.enter, f"KUBECONFIG={directory}/kubeconfig"], directory)


def restore_after_a_failover(original: Original, shell: Shell) -> str:
    """Drops a table after a failover, restores to just before, and compares the copy with the client's record."""
    namespace = original.namespace
    original.start_client()
    original.fail_over()
    moment = int(time.time())
    time.sleep(2)
    original.sql("DROP TABLE orders")
    original.archive()
    archived = storage.files(namespace.cluster, namespace.name)

    output = shell.run(f"{original.restore} --to {datetime.fromtimestamp(moment, UTC):%FT%TZ} --yes")
    [copy] = set(re.findall(r"restore-[0-9a-f]{12}", output))
    original.assert_rows_up_to(moment, copy)
    now = storage.files(namespace.cluster, namespace.name)
    assert archived.items() <= now.items()
    # The second timeline is the new primary's. The copy starts a third.
    assert [key for key in now.keys() - archived.keys() if "/00000002" not in key] == []
    return output


@pytest.mark.parametrize("operator", OPERATORS[1:], ids=lambda operator: operator.name)
def test_copy_has_each_acknowledged_row_across_a_failover(bare: Cluster, shell: Shell, operator: Operator) -> None:
    original = Original(bare, operator)
    shell.follow(restore_after_a_failover(original, shell), "--discard")
    original.assert_no_copy()
    original.namespace.delete()


@pytest.mark.tools(CRUNCHY, S3)
def test_team_follows_each_step_after_a_failover_of_crunchy(bare: Cluster, tmp_path: Path) -> None:
    if CRUNCHY not in bare.versions():
        pytest.skip(f"not installed: {CRUNCHY}")
    original = Original(bare, OPERATORS[0])
    namespace = original.namespace
    shell = team_shell(original, tmp_path)
    assert shell.attempt("kubectl get nodes").returncode != 0
    nightly = {"full": f"0 {(datetime.now(UTC).hour + 12) % 24} * * *"}
    patch = json.dumps([{"op": "add", "path": "/spec/backups/pgbackrest/repos/0/schedules", "value": nightly}])
    namespace.kubectl("patch", "postgresclusters/source", "--type=json", f"--patch={patch}")
    output = restore_after_a_failover(original, shell)
    count = "SELECT count(*) FROM orders"
    assert int(shell.run(f"echo '{count}' | {printed(output, ' -it ')} -At 2>/dev/null")) == ROWS + 1
    bring_back(shell, output, "orders")
    assert original.sql(count) == str(ROWS + 1)
    shell.follow(output, "--discard")
    original.assert_no_copy()
    shell.follow(create_new_database(original, shell, printed(output, "--new-database")), "kubectl get")
    assert original.psql("source-restored", "-Atc", count, "source") == str(ROWS + 1)
    backups = f"firebreak backups {namespace.name}/source-restored"
    until("its first backup", lambda: shell.attempt(backups).returncode == 0, timeout=180, interval=5)

    primary = original.server("source")["metadata"]["name"]
    info = ["exec", primary, "--container=database", "--", "pgbackrest", "info", "--output=json"]
    label = json.loads(namespace.kubectl(*info))[0]["backup"][0]["label"]
    output = shell.run(f"{original.restore} --backup {label} --yes")
    [copy] = set(re.findall(r"restore-[0-9a-f]{12}", output))
    # The backup itself is older than the table.
    assert original.psql(copy, "-Atc", "SELECT to_regclass('orders') IS NULL", "source") == "t"
    shell.follow(output, "--discard")
    namespace.delete()


def test_table_comes_back_from_a_chosen_dump(bare: Cluster, node: Node, shell: Shell) -> None:
    node.load(images.mysql())
    mysql = MySQL(bare)
    for index in range(2):
        name = f"{mysql.name}-{index}"
        node.run("install", "--directory", "--mode=777", f"/shared/{name}")
        spec = {"storageClassName": SIZED, "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}}
        volume = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}}
        volume["spec"] = spec | {"hostPath": {"path": f"/shared/{name}"}}
        bare.kubectl("create", "--filename=-", stdin=json.dumps(volume))
    mysql.create()
    rows = mysql.query("SELECT * FROM orders")
    assert rows
    *_, dump = re.findall(r"<Key>backups/(.*?)</Key>", bare.kubectl("get", f"--raw={mysql.bucket}"))
    mysql.query("DROP TABLE orders")
    mysql.dump("without-orders")

    restore = f"firebreak restore {mysql.name}/mysql"
    assert "a dump has only" in shell.run(f"{restore} --to '1m ago' --yes", exit_code=1)
    assert "was not restored" in shell.run(f"{restore} --backup absent.sql --yes", exit_code=1)
    output = shell.run(f"{restore} --backup {dump} --yes")
    assert "has no table" in bring_back(shell, output, "odrers", exit_code=1)
    bring_back(shell, output, "orders")
    assert mysql.query("SELECT * FROM orders") == rows
    mysql.query("DELETE FROM orders")
    bring_back(shell, output, "orders")
    assert mysql.query("SELECT * FROM orders_restored") == rows
    assert not mysql.query("SELECT * FROM orders")
    shell.follow(output, "--discard")
    assert "restore-" not in mysql.kubectl("get", "jobs,pods,networkpolicies")
    mysql.delete()
