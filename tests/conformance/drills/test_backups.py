"""Gives backups to databases that are already running, by firebreak's own advice, and restores the very first one."""

import json
import os
import re
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, CRUNCHY, S3, Cluster
from conformance.drills import storage
from conformance.drills.drill import Namespace
from conformance.drills.source import OPERATORS, Operator
from conformance.drills.steps import PASSED
from harness.node import Object
from harness.results import Results
from harness.system import run, until

DRILLS = int(os.environ.get("FIRST_BACKUP_DRILLS", "10"))
# About 30 MB, so that the primary has left the WAL segment of its last checkpoint.
ROWS = 300_000
PLUGIN_SERVICE = ["service/barman-cloud", f"--namespace={CLOUDNATIVE_PG}"]
PLUGIN_LABEL = "cnpg.io/pluginName"


class Database:
    """A database without backups, in a namespace with BackupDefaults of its own."""

    def __init__(self, cluster: Cluster, operator: Operator) -> None:
        self.cluster = cluster
        self.operator = operator
        self.namespace = Namespace(cluster, operator.kind, operator.resource)

    def create(self) -> None:
        *_, manifest = yaml.safe_load_all((storage.HERE / f"{self.operator.name}.yaml").read_text())
        spec = manifest["spec"]
        for field in ("backup", "backups", "plugins", "postgresql", "config"):
            spec.pop(field, None)
        if self.operator.tool == CLOUDNATIVE_PG:
            spec["instances"] = 2
        self.namespace.kubectl("apply", "--filename=-", stdin=yaml.safe_dump(manifest))

    def apply_defaults(self) -> None:
        name = self.namespace.name
        is_crunchy = self.operator.tool == CRUNCHY
        endpoint = f"https://s3.{S3}.svc.cluster.local:8443" if is_crunchy else f"http://s3.{S3}.svc.cluster.local:8333"
        s3 = {"bucket": "backups", "region": "us-east-1", "endpointUrl": endpoint, "credentialsSecret": "s3"}
        spec: Object = {
            "appliesTo": {"namespaces": [name], "databases": [self.operator.kind]},
            "allowRestart": True,
            "storage": {"name": "store", "s3": s3 | {"verifyTls": False}},
            "schedules": [{"name": "yearly", "schedule": "0 2 1 7 *", "keep": 7}],
        }
        if self.operator.name == "cnpg-in-tree":
            spec["overrides"] = {"Cluster": {"barmanObjectStore": {}}}
        metadata = {"name": name, "annotations": {"firebreak.dev/verify-storage": "true"}}
        defaults = {"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults", "metadata": metadata}
        self.cluster.kubectl("apply", "--filename=-", stdin=yaml.safe_dump(defaults | {"spec": spec}))

    def provide_prerequisites(self) -> None:
        self.namespace.apply("credentials")
        if self.operator.name == "cnpg-plugin":
            text = (storage.HERE / "cnpg-plugin.yaml").read_text().replace("NAMESPACE", self.namespace.name)
            self.namespace.kubectl("apply", "--filename=-", stdin=text.split("---")[0])
        self.cluster.kubectl("wait", "--for=condition=PrerequisitesMet", f"backupdefaults/{self.namespace.name}")

    def write(self) -> None:
        primary = f"{self.operator.server}source"
        if self.operator.tool == CLOUDNATIVE_PG:
            self.namespace.kubectl("wait", "--for=condition=Ready", f"{self.operator.resource}/source", "--timeout=10m")
            primary += ",cnpg.io/instanceRole=primary"
        table = f"CREATE TABLE IF NOT EXISTS orders AS SELECT generate_series(1, {ROWS}) AS id, repeat('x', 60) AS note"
        psql = ["psql", f"--command={table}; GRANT SELECT ON orders TO PUBLIC", self.operator.database]

        def create_table() -> str:
            pod = self.namespace.kubectl("get", "pods", f"--selector={primary}", "--output=name").strip()
            return self.namespace.kubectl("exec", pod, f"--container={self.operator.container}", "--", *psql)

        until("the rows to be written", create_table, timeout=600, interval=3)

    def follow_event(self) -> None:
        def command() -> list[str]:
            events = self.namespace.get("events", "--field-selector=reason=BackupsPending").get("items", [])
            return [found for event in events for found in re.findall(r"run: (kubectl .*)", event["message"])]

        advice = until("the advice of an Event", command)[0]
        run(*self.cluster.enter, "sh", "-ec", advice.replace("CONTEXT", '"$(kubectl config current-context)"'))

    def follow_plan(self) -> None:
        plan = json.loads(self.cluster.firebreak("plan", "--backup", "--context", "-o=json").stdout)
        [offer] = (offer for offer in plan["results"] if offer["object"]["namespace"] == self.namespace.name)
        assert offer["commands"], offer
        run(*self.cluster.enter, "sh", "-ec", "\n".join(offer["commands"]), timeout=900)

    def restore_first_backup(self) -> str:
        def is_ok() -> bool:
            return self.cluster.firebreak("backups", f"--namespace={self.namespace.name}").returncode == 0

        until("`backups` to say OK", is_ok, timeout=900, interval=5)
        files = storage.files(self.cluster, self.namespace.name)
        assert len([key for key in files if key.endswith(("/data.tar", "/data.tar.gz", "/backup.manifest"))]) == 1
        assertion = {"name": "orders", "query": "SELECT count(*) FROM orders", "equals": str(ROWS)}
        for _ in range(DRILLS):
            self.namespace.start({"assertions": [assertion]}).ends(PASSED)
        return f"one base backup in the bucket; {ROWS} rows in each of {DRILLS} copies"


def created_before_its_secret(database: Database) -> str:
    database.apply_defaults()
    database.create()
    database.write()
    database.provide_prerequisites()
    database.follow_event()
    return database.restore_first_backup()


def older_than_its_defaults(database: Database) -> str:
    database.create()
    database.write()
    database.apply_defaults()
    database.provide_prerequisites()
    database.follow_plan()
    return database.restore_first_backup()


@pytest.fixture(scope="module")
def with_credentials(with_storage: Cluster) -> Iterator[Cluster]:
    assert with_storage.installation
    with_storage.installation.configure("backups.secrets={s3}")
    yield with_storage
    with_storage.kubectl("delete", "backupdefaults", "--all")
    with_storage.installation.configure()


@pytest.mark.parametrize(
    "operator", [pytest.param(each, id=each.name, marks=pytest.mark.tools(each.tool, S3)) for each in OPERATORS]
)
def test_first_backup_restores(operator: Operator, with_credentials: Cluster, results: Results) -> None:
    cluster = with_credentials
    if operator.tool not in cluster.versions():
        pytest.skip(f"not installed: {operator.tool}")
    ways = [created_before_its_secret, older_than_its_defaults]
    databases = [Database(cluster, operator) for _ in ways]
    # BackupDefaults prefer the plugin, which the operator and firebreak find by this label.
    hides_plugin = operator.name == "cnpg-in-tree"
    if hides_plugin:
        cluster.kubectl("label", *PLUGIN_SERVICE, f"{PLUGIN_LABEL}-")
    try:
        with ThreadPoolExecutor() as pool:
            observed = [pool.submit(way, database) for way, database in zip(ways, databases, strict=True)]
        for way, found in zip(ways, observed, strict=True):
            title = f"A database {way.__name__.replace('_', ' ')} ({operator.name})"
            results.add(title, f"OK; {DRILLS} of {DRILLS} {PASSED}", found.result())
    finally:
        if hides_plugin:
            cluster.kubectl("label", *PLUGIN_SERVICE, f"{PLUGIN_LABEL}=barman-cloud.cloudnative-pg.io")
    for database in databases:
        database.namespace.delete()
