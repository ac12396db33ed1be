"""PostgreSQL under Patroni, with pgBackRest."""

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime

from harness import images, shop
from harness.node import Node
from harness.system import until


class Postgres:
    name = "pg"

    def __init__(self, node: Node) -> None:
        """Creates the database, without waiting for it."""
        self._node = node
        node.load(images.database("postgres"))
        node.apply("manifests/postgres.yaml")

    def primary(self) -> str:
        return until("a primary", lambda: next(iter(shop.ready_pods(self._node, "app=pg,role=master")), None))

    def query(self, statement: str) -> list[str]:
        psql = ["/usr/lib/postgresql/15/bin/psql", "--host=/tmp", "--username=postgres", "--no-align", "--tuples-only"]
        return shop.execute(self._node, self.primary(), *psql, "app", f"--command={statement}").splitlines()

    def ready(self) -> list[str]:
        return list(shop.ready_pods(self._node, "app=pg"))

    def streaming(self) -> list[str]:
        """Returns the standbys that stream from the primary."""
        return self.query("SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'")

    def wait_healthy(self) -> None:
        until("three healthy PostgreSQL members", lambda: len(self.ready()) == 3 and len(self.streaming()) == 2)

    def back_up(self) -> None:
        """Takes a backup, which also needs WAL archiving to work, and records its time for firebreak."""
        primary = self.primary()
        shop.execute(self._node, primary, "pgbackrest", "backup")
        [stanza] = json.loads(shop.execute(self._node, primary, "pgbackrest", "info", "--output=json"))
        finished = datetime.fromtimestamp(stanza["backup"][-1]["timestamp"]["stop"], UTC)
        annotation = f"firebreak.dev/last-backup-time={finished:%Y-%m-%dT%H:%M:%SZ}"
        self._node.kubectl("annotate", "--overwrite", "--namespace=shop", "statefulset/pg", annotation)

    def accepts_connections(self, member: str) -> bool:
        """Returns whether the client's pod can open a connection to a member."""
        address = self._node.get("pod", "--namespace=shop", member)["status"]["podIP"]
        script = f"import socket; s = socket.socket(); s.settimeout(2); print(s.connect_ex(('{address}', 5432)))"
        return shop.execute(self._node, "pg-client", "python3", "-c", script).strip() == "0"

    def probe_rows(self) -> tuple[set[str], set[str]]:
        """Returns the rows of firebreak's probes that any member committed, and those that the primary has."""
        logs = "".join(log.read_text() for log in self._node.path("/shared/postgres-logs").iterdir())
        return set(re.findall(r"LOG:  probe row (\S+)", logs)), set(self.query("SELECT key FROM probe_copies"))

    @contextmanager
    def replication_refused(self) -> Iterator[None]:
        """Disconnects the standbys and refuses their logins. They keep running, and stay Ready."""
        self.query("ALTER ROLE replicator NOLOGIN")
        try:
            self.query("SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_replication")
            yield
        finally:
            # A standby that was promoted meanwhile has the change too.
            self.query("ALTER ROLE replicator LOGIN")

    @contextmanager
    def replication_dropped(self) -> Iterator[None]:
        """Drops the WAL that the current primary sends, while both sides still consider themselves connected."""
        pods = shop.ready_pods(self._node, "app=pg")
        primary = pods.pop(self.primary())["status"]["podIP"]
        standbys = ",".join(pod["status"]["podIP"] for pod in pods.values())
        rule = ["FORWARD", "-p", "tcp", "-s", primary, "--sport", "5432", "-d", standbys, "-j", "DROP"]
        self._node.run("iptables", "-t", "mangle", "-I", *rule)
        try:
            yield
        finally:
            self._node.run("iptables", "-t", "mangle", "-D", *rule)
