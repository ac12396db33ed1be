"""The stack k3s-mysql as a release of Bitnami's own chart. The witnesses are the two servers and a client."""

import json
from collections.abc import Iterator

import pytest

from conformance.cluster import S3, Cluster
from conformance.conftest import path_from
from conformance.drills.examples.example import Example
from conformance.drills.library.stack import SIZED
from harness import programs
from harness.node import Node
from harness.system import run, until

BITNAMI_MYSQL = "bitnami-mysql"
pytestmark = pytest.mark.tools(BITNAMI_MYSQL, S3)

PRIMARY, SECONDARY = "mysql-primary-0", "mysql-secondary-0"
PASSWORD = "root-password"
SETTINGS = [
    "architecture=replication",
    "auth.database=dev_db",
    f"auth.rootPassword={PASSWORD}",
    *(
        f"{role}.persistence.{field}"
        for role in ("primary", "secondary")
        for field in ("size=1Gi", f"storageClass={SIZED}")
    ),
]


class Release(Example):
    def query(self, member: str, statement: str) -> list[str]:
        """Returns the arguments of kubectl."""
        return ["exec", member, "-cmysql", "--", "mysql", "-uroot", f"-p{PASSWORD}", "-Ne", statement]

    def sql(self, member: str, statement: str) -> list[str]:
        return self.kubectl(*self.query(member, statement)).split()

    def uid(self, member: str) -> str:
        return self.kubectl("get", "pod", member, "--output=jsonpath={.metadata.uid}")

    def settle(self) -> None:
        self.kubectl("rollout", "status", "statefulsets", "--timeout=6m")
        threads = " UNION ALL ".join(
            f"SELECT service_state FROM performance_schema.replication_{thread}_status"
            for thread in ("connection", "applier")
        )
        until("the secondary to replicate", lambda: self.sql(SECONDARY, threads) == ["ON", "ON"], interval=3)

    def wait_for_successor(self, member: str, uid: str) -> None:
        until(f"another {member}", lambda: self.uid(member) != uid, interval=2)
        self.kubectl("wait", "--for=condition=Ready", f"pod/{member}", "--timeout=5m")
        self.settle()

    def assert_both_have_every_write(self) -> None:
        self.wait_for_client()
        acknowledged = {str(write.row) for write in self.writes() if write.acknowledged}
        assert acknowledged <= set(self.sql(PRIMARY, "TABLE app.client_writes"))
        until("the rows", lambda: acknowledged <= set(self.sql(SECONDARY, "TABLE app.client_writes")), interval=3)


@pytest.fixture(scope="module")
def release(guarded: Cluster, node: Node, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Release]:
    tools = path_from("CONFORMANCE_TOOLS")
    assert tools
    if not (directory := tools / BITNAMI_MYSQL).is_dir():
        pytest.skip(f"not installed: {BITNAMI_MYSQL}")
    for archive in directory.glob("*.tar"):
        node.load(archive)

    release = Release(guarded, "k3s-mysql", "default", tmp_path_factory.mktemp("release"))
    helm = programs.go_binaries("helm") / "helm"
    values = [f"--values={directory}/values.yaml", f"--set={','.join(SETTINGS)}"]
    run(*guarded.enter, helm, "install", "mysql", directory / "chart", "--namespace=default", *values)
    release.settle()
    release.sql(
        PRIMARY,
        "CREATE DATABASE app; CREATE TABLE app.client_writes (id int PRIMARY KEY);"
        "CREATE USER app IDENTIFIED WITH mysql_native_password BY 'app'; GRANT ALL ON app.* TO app",
    )
    release.start_client("mariadb:e2e", "/pods/writer.py", "mariadb", "mysql-primary", "0", "new")
    yield release

    # test_mysql.py creates objects of the same names.
    release.remove("statefulsets")
    until("the members to go", lambda: not release.kubectl("get", "pods", "--selector=app.kubernetes.io/name=mysql"))
    release.remove("persistentvolumeclaims")
    run(*guarded.enter, helm, "uninstall", "mysql", "--namespace=default")


def test_members_and_primary_are_those_of_the_servers(release: Release) -> None:
    writable = [member for member in (PRIMARY, SECONDARY) if release.sql(member, "SELECT @@read_only") == ["0"]]
    assert writable == [PRIMARY]

    [report] = json.loads(release.shell.run("firebreak databases --namespace default --context -o json"))["databases"]
    assert report["name"] == "mysql"
    assert {member["name"]: member["healthy"] for member in report["members"]} == {PRIMARY: True, SECONDARY: True}
    assert [member["name"] for member in report["members"] if member["leader"]] == writable


def test_deletion_of_the_primary_is_denied_and_that_of_the_secondary_is_not(release: Release) -> None:
    before = release.uid(PRIMARY)
    assert "PrimaryAtRisk" in release.shell.run(f"kubectl delete pod {PRIMARY}", exit_code=1)
    assert release.uid(PRIMARY) == before
    release.shell.run(f"kubectl delete pod {SECONDARY} --dry-run=server")


def test_each_member_returns_with_every_write(release: Release) -> None:
    """An eviction may take a primary that has no successor."""
    eviction = json.dumps({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": PRIMARY}})
    removals = {
        SECONDARY: f"kubectl delete pod {SECONDARY}",
        PRIMARY: f"kubectl create --raw /api/v1/namespaces/default/pods/{PRIMARY}/eviction -f - <<<'{eviction}'",
    }
    for member, removal in removals.items():
        before = release.uid(member)
        release.shell.run(removal)
        release.wait_for_successor(member, before)
        release.assert_both_have_every_write()
