"""MariaDB with Galera."""

from harness import images, shop
from harness.node import Node
from harness.system import until


class Galera:
    name = "galera"

    def __init__(self, node: Node) -> None:
        """Creates the database, without waiting for it."""
        self._node = node
        node.load(images.database("mariadb"))
        node.apply("manifests/galera.yaml")

    def members(self) -> dict[str, str]:
        """Returns the UID of each member that is synced."""
        return {name: pod["metadata"]["uid"] for name, pod in shop.ready_pods(self._node, "app=galera").items()}

    def query(self, statement: str) -> list[str]:
        member = until("a synced member", lambda: next(iter(self.members()), None))
        mariadb = ["mariadb", "--host=127.0.0.1", "--user=app", "--password=app", "--skip-column-names", "app"]
        return shop.execute(
            self._node, member, *mariadb, f"--execute=SET wsrep_sync_wait = 1; {statement}"
        ).splitlines()

    def size(self) -> int:
        return int(self.query("SHOW STATUS LIKE 'wsrep_cluster_size'")[0].split()[1])

    def wait_healthy(self) -> None:
        until("three synced Galera members", lambda: len(self.members()) == 3 and self.size() == 3, timeout=300)
