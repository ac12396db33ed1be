"""A MariaDB of the real operator comes back with every row after a failover, by the printed steps alone."""

import json
import re
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from itertools import count
from pathlib import Path
from threading import Event

import pytest

from conformance.cluster import MARIADB, Cluster
from conformance.operators.database import NAME
from conformance.operators.test_mariadb import GALERA, REPLICATION, MariaDb
from harness.advice import Shell
from harness.node import Node, Object
from harness.system import CommandError, until

pytestmark = [pytest.mark.tools(MARIADB), pytest.mark.unit(f"{MARIADB}-undelete")]


@pytest.fixture(scope="module")
def keeping(cluster: Cluster) -> Iterator[Cluster]:
    if MARIADB not in cluster.versions():
        pytest.skip(f"not installed: {MARIADB}")
    with cluster.fully_guarded():
        yield cluster


def write_until(stop: Event, mariadb: MariaDb, primary: str, acknowledged: set[str]) -> None:
    for row in count(1):
        if stop.wait(0.3):
            return
        with suppress(CommandError):
            mariadb.sql(primary, f"INSERT INTO witness.writes VALUES ({row})")
            acknowledged.add(str(row))


@pytest.mark.parametrize("topology", [REPLICATION, GALERA])
def test_namespace_deleted_after_a_failover(keeping: Cluster, node: Node, topology: str, tmp_path: Path) -> None:
    shell = Shell(keeping.enter, tmp_path)
    mariadb = MariaDb(keeping, node, topology, namespace=f"undeleted-{topology}")
    first, primary = f"{NAME}-0", f"{NAME}-2"
    with mariadb.deployed():
        mariadb.assert_replicates(first, *mariadb.others(first))
        mariadb.change({topology: {"primary": {"podIndex": 2}}})
        until("the switchover", lambda: mariadb.status().get("currentPrimary") == primary, interval=2)
        mariadb.settle()

        acknowledged: set[str] = set()
        stop = Event()
        # The first member is frozen until it is killed, so its volume lacks every row.
        with mariadb.frozen(first), ThreadPoolExecutor() as pool:
            pool.submit(write_until, stop, mariadb, primary, acknowledged)
            try:
                until("some writes", lambda: len(acknowledged) > 10)
                shell.delete_as_advised(f"kubectl delete namespace {mariadb.namespace}")
            finally:
                stop.set()

        output = shell.undelete_as_advised(f"{mariadb.namespace}/{NAME}")
        assert "with every write" in output
        shell.follow(output, "kubectl")
        manifest: Object = mariadb.manifest() | {"metadata": {"name": NAME}}
        if ordinal := re.search(r"spec.replication.primary.podIndex: (\d)", output):
            manifest["spec"][REPLICATION]["primary"] = {"podIndex": int(ordinal[1])}
        mariadb.kubectl("apply", "--filename=-", stdin=json.dumps(manifest))
        members = mariadb.settle().members

        def has_every_row() -> bool:
            return all(acknowledged <= set(mariadb.sql(it, "SELECT id FROM witness.writes").split()) for it in members)

        until("every row on every member", has_every_row, timeout=60)
