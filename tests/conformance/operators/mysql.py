"""What the adapters of MariaDB and of the stand-in for XtraDB share."""

from abc import abstractmethod
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from itertools import product

from conformance.operators.database import View
from conformance.operators.system import System
from harness.node import Object
from harness.system import CommandError

TABLE = "app.client_writes"
GALERA_PORT = "4567"
STATE = """
    SELECT 'read_only', @@read_only;
    SHOW GLOBAL STATUS WHERE variable_name IN ('Slave_running', 'wsrep_cluster_status', 'wsrep_local_state_comment')
"""

# Some variables of a server, or none if it does not respond.
State = dict[str, str]


def is_writable(state: State) -> bool:
    return state.get("read_only") in ("0", "OFF")


class MySql(System):
    # The client's Service.
    service: str

    @abstractmethod
    def sql(self, member: str, statements: str) -> str:
        """Runs statements as root."""

    def state(self, member: str) -> State:
        try:
            lines = self.sql(member, STATE).split("\n")
        except CommandError:
            return {}
        return {name: value for name, _, value in (line.partition("\t") for line in lines)}

    def states(self) -> dict[str, State]:
        members = list(self.uids())
        with ThreadPoolExecutor() as pool:
            return dict(zip(members, pool.map(self.state, members), strict=True))

    def client(self, first_row: int) -> Object:
        command = ["python3", "/pods/writer.py", "mariadb", self.service, str(first_row)]
        return {"image": "mariadb:e2e", "command": command}

    def rows(self, member: str) -> set[int]:
        return set(map(int, self.sql(member, f"SELECT id FROM {TABLE}").split()))


class Galera(MySql):
    def observed(self) -> View:
        def serves(state: State) -> bool:
            position = (state.get("wsrep_cluster_status"), state.get("wsrep_local_state_comment"))
            return is_writable(state) and position == ("Primary", "Synced")

        states = self.states()
        return View(set(states), {member for member, state in states.items() if not serves(state)}, set())

    @contextmanager
    def replication_broken(self) -> Iterator[None]:
        """Cuts a member off from the others. The node's firewall does that, so a restart does not repair it."""
        member = sorted(self.uids())[1]
        address = self.get("pod", member)["status"]["podIP"]
        with ExitStack() as rules:
            for side, port in product(("--source", "--destination"), ("--sport", "--dport")):
                rule = ["FORWARD", side, address, "--protocol", "tcp", port, GALERA_PORT, "--jump", "DROP"]
                self.node.run("iptables", "--wait", "--insert", *rule)
                rules.callback(self.node.run, "iptables", "--wait", "--delete", *rule)
            self.wait_for("the others to go on without it", lambda view: view.down == {member})
            yield
