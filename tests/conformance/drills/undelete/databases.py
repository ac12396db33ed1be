"""Databases with a policy of their own, and a client in another namespace, which outlives them."""

import json
import secrets
import time
from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from string import Template
from typing import Self

import pytest
import yaml

from conformance.cluster import CLOUDNATIVE_PG, CRUNCHY, Cluster
from conformance.drills import storage
from conformance.drills.replicated import CLUSTERS
from conformance.drills.undelete import command, volumes
from conformance.sandbox import documents
from harness import client
from harness.node import Object
from harness.system import E2E, attempt, until

TABLE = "CREATE TABLE client_writes (id int PRIMARY KEY)"
STORAGE = {"size": "1Gi", "storageClass": volumes.STORAGE_CLASS}
CLIENTS = "--namespace=shop"
FIRST_POLICY = "firebreak.dev/first-reclaim-policy"


class Database(ABC):
    name = "source"
    engine = "postgres"
    # The mode of pods/writer.py.
    connections = "new"
    tool: str | None = None
    resource: str
    service: str

    def __init__(self, cluster: Cluster) -> None:
        if self.tool and self.tool not in cluster.versions():
            pytest.skip(f"not installed: {self.tool}")
        self.cluster = cluster
        self.namespace = f"undelete-{secrets.token_hex(3)}"
        self.reference = f"{self.namespace}/{self.name}"

    @abstractmethod
    def manifests(self) -> list[Object]:
        """Returns what undelete has to recreate."""

    @abstractmethod
    def prerequisites(self) -> list[Object]:
        """Returns what the user has to recreate after the namespace was deleted."""

    @abstractmethod
    def is_healthy(self) -> bool:
        """Returns whether every member is up, and replicates."""

    @abstractmethod
    def initialize(self) -> None:
        """Creates the client's table and login."""

    @abstractmethod
    def query(self, statement: str) -> list[str]:
        """Returns the lines of the result, from the primary."""

    def kubectl(self, *arguments: str, stdin: str = "") -> str:
        return self.cluster.kubectl(f"--namespace={self.namespace}", *arguments, stdin=stdin)

    def get(self, *arguments: str) -> Object:
        return self.cluster.get(f"--namespace={self.namespace}", *arguments)

    def apply(self, *objects: Object) -> None:
        text = "\n".join(map(json.dumps, objects))
        until("the objects to be admitted", lambda: self.kubectl("apply", "--filename=-", stdin=text), interval=2)

    def read(self, file: str) -> list[Object]:
        return list(yaml.safe_load_all((storage.HERE / file).read_text().replace("NAMESPACE", self.namespace)))

    @contextmanager
    def running(self, keep_volumes: bool = True) -> Iterator[Self]:
        try:
            self.start()
            self.protect(keep_volumes)
            yield self
        finally:
            self.remove()

    def start(self) -> None:
        self.create_namespace()
        self.apply(*self.manifests())
        self.wait_healthy()
        self.initialize()
        [pod] = documents(E2E / "manifests/pg-client.yaml")
        host = f"{self.service}.{self.namespace}.svc.cluster.local."
        writer = ["python3", "/pods/writer.py", self.engine, host, "0", self.connections]
        pod["spec"]["containers"][0] |= {"image": f"{self.engine}:e2e", "command": writer, "resources": {}}
        pod["metadata"]["name"] = self.namespace
        self.cluster.kubectl("create", "--filename=-", stdin=json.dumps(pod))
        self.wait_for_writes()

    def create_namespace(self) -> None:
        self.apply(
            {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.namespace}}, *self.prerequisites()
        )

    def protect(self, keep_volumes: bool) -> None:
        deletions = {"require": "Confirmation", "keepVolumes": keep_volumes}
        spec = {"protects": {"namespaces": [self.namespace], "databases": ["*"]}, "deletions": deletions}
        head = {"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy"}
        self.apply(head | {"metadata": {"name": self.namespace}, "spec": spec})
        if keep_volumes:
            self.wait_retained()

    def remove(self) -> None:
        self.cluster.kubectl("delete", CLIENTS, "pod", self.namespace, "--ignore-not-found")
        self.kubectl("delete", "blastradiuspolicy", self.namespace, "--ignore-not-found")
        delete = ["delete", "namespace", self.namespace, "--ignore-not-found", "--timeout=5m"]
        until("the namespace to go", lambda: not self.kubectl(*delete))
        for volume in self.volumes():
            # The volume may be going already.
            patch = '--patch={"spec": {"persistentVolumeReclaimPolicy": "Delete"}}'
            attempt(*self.cluster.enter, "kubectl", "patch", "persistentvolume", volume, patch)

    def wait_healthy(self) -> None:
        until(f"{self.reference} to be healthy", self.is_healthy, timeout=600, interval=4)

    def volumes(self, phase: str | None = None) -> dict[str, Object]:
        """Returns the volumes that are or were claimed in the namespace, by name."""
        return {
            volume["metadata"]["name"]: volume
            for volume in self.cluster.get("persistentvolumes")["items"]
            if volume["spec"].get("claimRef", {}).get("namespace") == self.namespace
            if phase in (None, volume["status"]["phase"])
        }

    def records(self) -> list[Object]:
        selector = f"--selector=firebreak.dev/database-namespace={self.namespace}"
        pages = self.cluster.get("historypages", "--all-namespaces", selector).get("items", [])
        return [page["spec"]["database"] for page in pages if "database" in page["spec"]]

    def wait_retained(self) -> None:
        def is_retained() -> bool:
            recorded = json.dumps([record.get("volumes") for record in self.records() if not record.get("goneAt")])
            return all(
                volume["spec"]["persistentVolumeReclaimPolicy"] == "Retain"
                and volume["metadata"].get("annotations", {}).get(FIRST_POLICY) == "Delete"
                and f'"{name}"' in recorded
                for name, volume in self.volumes("Bound").items()
            )

        until("the volumes to be retained and recorded", is_retained, interval=3)

    def delete(self, *target: str) -> None:
        """Deletes the database or what contains it, after the confirmation that the denial prints."""
        delete = ["delete", *(target or (self.resource, self.name))]
        dry_run = [*self.cluster.enter, "kubectl", f"--namespace={self.namespace}", *delete, "--dry-run=server"]
        denial = until("a denial", lambda: result.stderr if (result := attempt(*dry_run)).returncode else None, 30)
        command.follow(self.cluster, denial, "kubectl annotate")
        self.kubectl(*delete, "--timeout=5m")
        self.wait_gone()

    def wait_gone(self) -> None:
        until("the claims to go", lambda: not self.volumes("Bound"), timeout=400, interval=3)

    def undelete(self, *options: str, exit_code: int = 0) -> str:
        result = self.cluster.firebreak("undelete", self.reference, *options)
        output = result.stdout + result.stderr
        print(f"$ firebreak undelete {self.reference} {' '.join(options)}\n{output}")
        assert result.returncode == exit_code, output
        return output

    def assert_absent(self) -> None:
        assert not self.kubectl("get", f"{self.resource},persistentvolumeclaims", "--output=name")

    def created_after(self, start: float) -> float:
        """Returns the seconds until the last of its resources was created, from the audit log."""
        creations = (
            write.time
            for write in self.cluster.audit.writes(self.namespace)
            if write.resource == self.resource.split(".")[0] and write.event["responseStatus"]["code"] == 201
            if write.time > start
        )
        return max(creations) - start

    def wait_for_writes(self, count: int = 20) -> list[client.Write]:
        """Waits for more writes, and returns all that were ever acknowledged."""
        start = time.time()

        def acknowledged() -> list[client.Write] | None:
            writes = [
                it for it in client.parse(self.cluster.kubectl("logs", CLIENTS, self.namespace)) if it.acknowledged
            ]
            return writes if sum(write.time > start for write in writes) >= count else None

        return until("the client to write", acknowledged, timeout=300, interval=3)

    def missing(self, writes: list[client.Write]) -> list[client.Write]:
        stored = set(map(int, self.query("SELECT id FROM client_writes")))
        return [write for write in writes if write.row not in stored]

    def log_in_again(self, plan: str) -> None:
        """Gives the client a working password, if the operator has generated a new one."""
        if secret := self.generated_secret():
            assert "password will change" in plan, plan
            self.set_password(secret)

    def generated_secret(self) -> str | None:
        return None

    def set_password(self, secret: str) -> None:
        patch = json.dumps({"stringData": {"password": "app", "verifier": ""}})
        until("the operator's Secret", lambda: self.kubectl("patch", "secret", secret, f"--patch={patch}"))


class CloudNativePG(Database):
    tool = CLOUDNATIVE_PG
    resource = CLUSTERS
    service = "source-rw"

    def __init__(self, cluster: Cluster, archives: bool = False, **fields: object) -> None:
        super().__init__(cluster)
        [self.manifest] = self.read("cnpg-in-tree.yaml")
        backup = {"backup": self.manifest["spec"]["backup"]} if archives else {}
        bootstrap = {"initdb": {"database": "app", "owner": "app", "secret": {"name": "login"}}}
        self.manifest["spec"] = {"instances": 1, "storage": STORAGE, "bootstrap": bootstrap} | backup | fields
        # By default, a held connection delays a deletion by 3 minutes, and the namespace controller can pause for 15.
        self.manifest["spec"] |= {"smartShutdownTimeout": 20, "stopDelay": 60}

    def manifests(self) -> list[Object]:
        return [self.manifest]

    def prerequisites(self) -> list[Object]:
        login = {"metadata": {"name": "login"}, "stringData": {"username": "app", "password": "app"}}
        return [*self.read("credentials.yaml"), {"apiVersion": "v1", "kind": "Secret"} | login]

    def status(self) -> Object:
        return dict(self.get(CLUSTERS, self.name).get("status", {}))

    def primary(self) -> str:
        return str(self.status().get("currentPrimary"))

    def is_healthy(self) -> bool:
        status, members = self.status(), self.manifest["spec"]["instances"]
        is_ready = "healthy" in status.get("phase", "") and status.get("readyInstances") == members
        return is_ready and self.query("SELECT state FROM pg_stat_replication") == ["streaming"] * (members - 1)

    def initialize(self) -> None:
        self.query(f"SET ROLE app; {TABLE}")

    def query(self, statement: str) -> list[str]:
        psql = ["psql", "app", "-qtAc", statement]
        return self.kubectl("exec", self.primary(), "--container=postgres", "--", *psql).splitlines()

    def fail_over(self) -> str:
        """Returns the new primary. A quota keeps the old one down, so that its volume lacks the later rows."""
        old = self.primary()
        self.kubectl("create", "quota", "no-pods", "--hard=pods=0")
        self.kubectl("delete", "pod", old)
        until("a new primary", lambda: self.primary() != old, timeout=300, interval=3)
        assert self.missing(self.wait_for_writes()) == []
        return self.primary()

    def wait_gone(self) -> None:
        super().wait_gone()
        self.kubectl("delete", "quota", "no-pods", "--ignore-not-found")

    def schedule_backups(self) -> Object:
        """Returns the status of the first backup."""
        hour = (datetime.now(UTC).hour + 12) % 24
        spec = {"cluster": {"name": self.name}, "schedule": f"0 0 {hour} * * *", "immediate": True}
        self.apply(self.manifest | {"kind": "ScheduledBackup", "spec": spec})
        return self.wait_for_backup()

    def wait_for_backup(self, other_than: Object | None = None) -> Object:
        def completed() -> Object | None:
            statuses = (it.get("status", {}) for it in self.get("backups.postgresql.cnpg.io").get("items", []))
            return next((it for it in statuses if it.get("phase") == "completed" and it != other_than), None)

        return until("a backup", completed, timeout=300, interval=3)

    def archive(self) -> None:
        """Waits until everything that has been committed is in the archive."""
        [segment] = self.query("SELECT pg_walfile_name(pg_switch_wal())")
        archived = f"SELECT 1 FROM pg_stat_archiver WHERE last_archived_wal >= '{segment}'"
        until("the WAL to be archived", lambda: self.query(archived), interval=2)


class WithHeldConnection(CloudNativePG):
    """Its client goes on writing after the deletion, until the smart shutdown times out."""

    connections = "held"


class Crunchy(Database):
    tool = CRUNCHY
    resource = "postgresclusters"
    service = "source-ha"

    def manifests(self) -> list[Object]:
        [manifest] = self.read("crunchy.yaml")
        manifest["spec"]["config"] = {"parameters": {"max_connections": 200}}
        rules: list[Object] = [{"users": ["intruder"], "method": "reject"}, {"method": "scram-sha-256"}]
        manifest["spec"]["authentication"] = {"rules": [rule | {"connection": "host"} for rule in rules]}
        manifest["spec"]["backups"]["pgbackrest"]["manual"] = {"repoName": "repo1"}
        manifest["spec"]["instances"] = [{"name": "a", "replicas": 2, "dataVolumeClaimSpec": volumes.CLAIM}]
        manifest["spec"]["users"] = [{"name": "app", "databases": ["app"]}]
        return [manifest]

    def prerequisites(self) -> list[Object]:
        return self.read("credentials.yaml")

    def is_healthy(self) -> bool:
        return self.query("SELECT state FROM pg_stat_replication") == ["streaming"] and all(
            [
                instances.get("readyReplicas") == 2
                for instances in self.get(self.resource, self.name)["status"]["instances"]
            ]
        )

    def back_up(self) -> None:
        self.kubectl("annotate", self.resource, self.name, "postgres-operator.crunchydata.com/pgbackrest-backup=now")
        completed = "--output=jsonpath={.status.pgbackrest.manualBackup.completionTime}"
        until("a backup", lambda: self.kubectl("get", self.resource, self.name, completed), timeout=400, interval=3)

    def generated_secret(self) -> str:
        return "source-pguser-app"

    def initialize(self) -> None:
        self.query(f"{TABLE}; GRANT ALL ON client_writes TO app")
        self.set_password(self.generated_secret())

    def query(self, statement: str) -> list[str]:
        selector = "--selector=postgres-operator.crunchydata.com/role=master"
        primary = self.kubectl("get", "pods", selector, "--output=jsonpath={.items[0].metadata.name}")
        return self.kubectl(
            "exec", primary, "--container=database", "--", "psql", "app", "-qtAc", statement
        ).splitlines()


class MySQL(Database):
    """The two StatefulSets of manifests/examples/k3s-mysql, in the form that the library's tests run."""

    name = "mysql"
    engine = "mariadb"
    resource = "statefulsets"
    service = "mysql-primary"

    def _members(self, kind: str) -> list[Object]:
        template = Template((storage.HERE / "library/mysql-member.yaml").read_text())
        sources = {"primary": "", "secondary": self.service}
        texts = (template.substitute(role=role, source=source) for role, source in sources.items())
        return [document for text in texts for document in yaml.safe_load_all(text) if document["kind"] == kind]

    def manifests(self) -> list[Object]:
        members = self._members("StatefulSet")
        for member in members:
            member["spec"]["volumeClaimTemplates"][0]["spec"] = volumes.CLAIM
        return members + self._members("Service")

    def prerequisites(self) -> list[Object]:
        return [
            it
            for it in self.read("library/mysql.yaml")
            if (it["kind"], it["metadata"]["name"]) == ("Secret", self.name)
        ]

    def is_healthy(self) -> bool:
        ready = self.kubectl("get", self.resource, "--output=jsonpath={.items[*].status.readyReplicas}")
        return ready == "1 1" and len(self.query("SHOW REPLICAS")) == 1

    def initialize(self) -> None:
        self.query(
            f"CREATE USER app IDENTIFIED WITH mysql_native_password BY 'app'; GRANT ALL ON app.* TO app; {TABLE}"
        )

    def query(self, statement: str) -> list[str]:
        mysql = ["mysql", "-uroot", "-S/tmp/mysql.sock", "app", "-Ne", statement]
        return self.kubectl("exec", "mysql-primary-0", "--", *mysql).splitlines()
