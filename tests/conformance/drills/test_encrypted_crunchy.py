"""The key of an encrypted repository, and a restore in place, with the real Crunchy. Its pgBackRest is the witness."""

import json
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest
import yaml

from conformance.cluster import CRUNCHY, S3, Cluster
from conformance.drills.drill import Namespace
from conformance.drills.storage import HERE
from harness.advice import Shell
from harness.system import until

pytestmark = pytest.mark.tools(CRUNCHY, S3)

PREFIX = "postgres-operator.crunchydata.com"


@pytest.fixture(scope="module")
def namespace(with_storage: Cluster) -> Iterator[Namespace]:
    if CRUNCHY not in with_storage.versions():
        pytest.skip(f"not installed: {CRUNCHY}")

    with with_storage.fully_guarded():
        namespace = Namespace(with_storage, "PostgresCluster", "postgresclusters")
        create_database(namespace)
        yield namespace

    with_storage.kubectl("annotate", "namespace", namespace.name, "firebreak.dev/confirm-deletion=source")
    with_storage.kubectl("delete", "namespace", namespace.name, "--wait=false")


def create_database(namespace: Namespace) -> None:
    namespace.apply("credentials")
    key = "--from-literal=key.conf=[global]\nrepo1-cipher-pass=passphrase"
    namespace.kubectl("create", "secret", "generic", "key", key)

    resource = yaml.safe_load((HERE / "crunchy.yaml").read_text().replace("NAMESPACE", namespace.name))
    settings = resource["spec"]["backups"]["pgbackrest"]
    # The Job of an in-place restore mounts each entry twice, which Kubernetes refuses if that names its paths.
    settings["configuration"] = [{"secret": {"name": "s3"}}, {"secret": {"name": "key"}}]
    settings["global"]["repo1-cipher-type"] = "aes-256-cbc"
    until("the database", lambda: namespace.kubectl("apply", "--filename=-", stdin=json.dumps(resource)))

    has_backup = "--for=condition=PGBackRestReplicaCreate"
    namespace.kubectl("wait", has_backup, "postgrescluster/source", "--timeout=5m")


@pytest.fixture
def shell(cluster: Cluster, tmp_path: Path) -> Shell:
    return Shell(cluster.enter, tmp_path)


def test_key_of_the_repository_cannot_be_deleted(namespace: Namespace, shell: Shell) -> None:
    delete = f"kubectl delete --namespace {namespace.name} --dry-run=server secret"
    until("the key to be protected", lambda: "confirm-deletion" in shell.run(f"{delete} key || true"))
    shell.run(f"{delete} source-replication-cert")

    selector = f"--selector={PREFIX}/role=master"
    primary = namespace.kubectl("get", "pods", selector, "--output=name").strip()
    info = ["exec", primary, "--container=database", "--", "pgbackrest", "info"]
    assert "full backup" in namespace.kubectl(*info)
    assert "full backup" not in namespace.kubectl(*info, "--repo1-cipher-type=none")


def test_restore_to_a_time_before_the_database_is_denied_and_would_fail(namespace: Namespace, shell: Shell) -> None:
    options = ["--type=time", '--target="2001-01-01 00:00:00+00"']
    restore = {"enabled": True, "repoName": "repo1", "options": options}
    annotations = {f"{PREFIX}/pgbackrest-restore": "wrong-year"}
    patch = {"metadata": {"annotations": annotations}, "spec": {"backups": {"pgbackrest": {"restore": restore}}}}

    send = (
        f"kubectl patch postgrescluster/source --namespace {namespace.name} --type=merge --patch '{json.dumps(patch)}'"
    )
    assert "RestoreOutOfReach" in shell.run(send, exit_code=1)

    today = datetime.now(UTC).date()
    annotations["firebreak.dev/confirm-update"] = f"{today} RestoreOutOfReach"
    annotations["firebreak.dev/confirm-deletion"] = "source"
    namespace.patch("postgrescluster/source", patch)

    def log_of_restore() -> str:
        return namespace.kubectl("logs", f"--selector={PREFIX}/pgbackrest-restore", "--tail=50")

    until("pgBackRest to find no backup", lambda: "unable to find backup set" in log_of_restore(), 300, interval=3)
    assert not namespace.kubectl("get", "pods", f"--selector={PREFIX}/role=master", "--output=name")
