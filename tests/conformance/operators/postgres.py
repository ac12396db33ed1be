"""What the adapters of PostgreSQL's operators share."""

from abc import abstractmethod
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import ClassVar

from conformance.operators.database import View
from conformance.operators.system import System
from harness.node import Object
from harness.system import CommandError, until

ROLE = """
    SELECT CASE WHEN NOT pg_is_in_recovery() THEN 'primary' ELSE (SELECT status FROM pg_stat_wal_receiver) END
"""


class Postgres(System):
    # The client's Service and database, and the role that owns its table.
    service: ClassVar[str]
    database: ClassVar[str]
    user: ClassVar[str]
    replication_user: ClassVar[str]

    @abstractmethod
    def password(self) -> Object:
        """Returns the client's variable PGPASSWORD."""

    def sql(self, member: str, *statements: str) -> str:
        options = ["--username=postgres", f"--dbname={self.database}", "--quiet", "--tuples-only", "--no-align"]
        commands = (f"--command={statement}" for statement in statements)
        return self.execute(member, "timeout", "20", "psql", *options, "--set=ON_ERROR_STOP=1", *commands)

    def role(self, member: str) -> str:
        try:
            return self.sql(member, ROLE)
        except CommandError:
            return ""

    def observed(self) -> View:
        members = list(self.uids())
        with ThreadPoolExecutor() as pool:
            roles = dict(zip(members, pool.map(self.role, members), strict=True))
        down = {member for member, role in roles.items() if role not in ("primary", "streaming")}
        return View(set(members), down, {member for member, role in roles.items() if role == "primary"})

    def primary(self) -> str:
        [primary] = self.wait_for("one primary", lambda view: len(view.leaders) == 1).leaders
        return primary

    def quorum(self, size: int) -> int:
        """Replication is asynchronous, as it is by default."""
        return 1

    def initialize(self) -> None:
        table = "CREATE TABLE client_writes (id bigint PRIMARY KEY)"
        self.sql(self.primary(), f'{table}; ALTER TABLE client_writes OWNER TO "{self.user}"')

    def client(self, first_row: int) -> Object:
        login = [{"name": "PGUSER", "value": self.user}, {"name": "PGDATABASE", "value": self.database}]
        return {
            "image": "postgres:e2e",
            "command": ["python3", "/pods/writer.py", "postgres", self.service, str(first_row)],
            "env": [*login, self.password()],
        }

    def rows(self, member: str) -> set[int]:
        return set(map(int, self.sql(member, "SELECT id FROM client_writes").split()))

    @contextmanager
    def replication_broken(self) -> Iterator[None]:
        """Locks both standbys out."""
        role = f'ALTER ROLE "{self.replication_user}"'
        self.sql(self.primary(), f"{role} NOLOGIN", "SELECT pg_terminate_backend(pid) FROM pg_stat_replication")
        try:
            self.wait_for("the standbys to stop", lambda view: view.down == view.members - view.leaders)
            yield
        finally:
            until("a primary", lambda: not self.sql(self.primary(), f"{role} LOGIN"), interval=2)
