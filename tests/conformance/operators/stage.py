"""A system's database with its volumes, bucket and client, and the ways in which the scenario looks at it."""

import json
import os
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime

import pytest
import yaml

from conformance.cluster import S3, Cluster
from conformance.drills import storage
from conformance.operators import snapshot
from conformance.operators.database import NAME, SIZE, View
from conformance.operators.system import CREDENTIALS, Limit, Request, System, cpu_request
from harness import client
from harness.node import Object
from harness.system import E2E, REPOSITORY, attempt, until

FIXTURES = REPOSITORY / "tests/data/operators"
NODE = "node-0"
# A volume is used only once, and some members have two.
VOLUMES = 24
CLIENT = "client"
# Covers a readiness probe that fails three times, and the operator's next look.
AGREEMENT_SECONDS = 90


class Stage:
    def __init__(self, system: System) -> None:
        self.system = system
        self.cluster = system.cluster
        self.namespace = system.namespace
        self.reference = f"{system.namespace}/{NAME}"
        self._paths: list[str] = []

    def create(self) -> None:
        system = self.system
        self.cluster.kubectl("create", "namespace", self.namespace)
        self.cluster.label_for_runs(self.namespace)
        system.kubectl("create", "configmap", "pods", f"--from-file={E2E / 'pods'}")
        self._create_storage_class()
        self.add_volumes(VOLUMES)
        system.prepare()
        if Limit.NO_BACKUP not in system.limits:
            self._create_backup_defaults()

        until("the operator's webhook", lambda: system.apply(*system.manifests()), interval=2)
        system.settle()
        system.initialize()
        self.start_client()

    def add_volumes(self, count: int) -> None:
        """The data of a volume under /tmp is really deleted with its claim, unless firebreak keeps the volume."""
        paths = [f"/tmp/{self.namespace}-{time.time():.0f}-{index}" for index in range(count)]
        self._paths += paths
        self.system.node.run("install", "--directory", "--mode=777", *paths)
        on_node = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": [NODE]}]}
        spec = {
            "storageClassName": self.namespace,
            "accessModes": ["ReadWriteOnce"],
            "capacity": {"storage": "1Gi"},
            "persistentVolumeReclaimPolicy": "Delete",
            "nodeAffinity": {"required": {"nodeSelectorTerms": [on_node]}},
        }
        volumes = [
            {
                "apiVersion": "v1",
                "kind": "PersistentVolume",
                "metadata": {"name": path.removeprefix("/tmp/"), "labels": {"scenario": self.namespace}},
                "spec": spec | {"hostPath": {"path": path}},
            }
            for path in paths
        ]
        self.cluster.kubectl("create", "--filename=-", stdin=yaml.safe_dump_all(volumes))

    def _create_storage_class(self) -> None:
        storage_class = {
            "apiVersion": "storage.k8s.io/v1",
            "kind": "StorageClass",
            "metadata": {"name": self.namespace, "labels": {"scenario": self.namespace}},
            "provisioner": "kubernetes.io/no-provisioner",
        }
        self.cluster.kubectl("create", "--filename=-", stdin=yaml.safe_dump(storage_class))

    def _create_backup_defaults(self) -> None:
        system = self.system
        storage.install(system.node)
        secret = yaml.safe_load((storage.HERE / "credentials.yaml").read_text())
        system.apply(secret | {"metadata": {"name": CREDENTIALS}})

        host = f"s3.{S3}.svc.cluster.local"
        bucket: Object = {"bucket": "backups", "region": "us-east-1", "credentialsSecret": CREDENTIALS}
        if system.backups_need_tls:
            bucket |= {"endpointUrl": f"https://{host}:8443", "verifyTls": False}
        else:
            bucket |= {"endpointUrl": f"http://{host}:8333"}
        # No second backup starts during the scenario.
        hour = (datetime.now(UTC).hour + 12) % 24
        spec = {
            "appliesTo": {"namespaces": [self.namespace], "databases": [system.kind]},
            "storage": {"name": "store", "s3": bucket},
            "schedules": [{"name": "daily", "schedule": f"0 {hour} * * *", "keep": 7}],
        }
        metadata = {"name": self.namespace, "annotations": {"firebreak.dev/verify-storage": "true"}}
        head = {"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults", "metadata": metadata}
        system.apply(head | {"spec": spec | system.backup_settings})
        self.cluster.kubectl(
            "wait", "--for=condition=PrerequisitesMet", f"backupdefaults/{self.namespace}", "--timeout=3m"
        )

    def remove(self) -> None:
        """Needs a baseline that leaves the namespace out."""
        self.system.node.save_logs()
        self.cluster.kubectl("delete", "backupdefaults", self.namespace, "--ignore-not-found")
        # An operator that runs in the namespace has to outlive the finalizers of its resources.
        attempt(*self.kubectl_line([*self.system.deletion(), "--timeout=2m"]))
        delete = ["delete", "namespace", self.namespace, "--ignore-not-found", "--timeout=5m"]
        until("the namespace to go", lambda: self.cluster.kubectl(*delete) is not None, interval=2)

        # firebreak has kept the volumes, and wants their loss confirmed.
        own = f"--selector=scenario={self.namespace}"
        self.cluster.kubectl(
            "annotate", "--overwrite", "persistentvolumes", own, f"firebreak.dev/confirm-deletion={NAME}"
        )
        self.cluster.kubectl("delete", "persistentvolumes,storageclasses", own)
        self.system.node.run("rm", "--recursive", "--force", *self._paths)

    def kubectl_line(self, request: Request) -> list[str]:
        return [*self.cluster.enter, "kubectl", f"--namespace={self.namespace}", *request]

    def send(self, request: Request) -> subprocess.CompletedProcess[str]:
        result = attempt(*self.kubectl_line(request))
        print("$ kubectl", *request, f"\n{result.stdout}{result.stderr}")
        return result

    def warnings(self, request: Request) -> list[str]:
        """Sends a request that must be admitted, and returns what firebreak has said about it."""
        result = self.send(request)
        if result.returncode != 0:
            raise self.system.disagreement(f"a harmless request failed: {result.stderr}")
        lines = (line.removeprefix("Warning: ") for line in result.stderr.splitlines())
        return [line for line in lines if not line.startswith(self.system.foreign_warnings)]

    def start_client(self) -> None:
        """Starts the client, or restarts it. Its rows are numbered from the time, so that none is used twice."""
        # Without a request, a busy node would starve the client, which would look like downtime.
        container: Object = {"name": CLIENT, "resources": cpu_request("50m")}
        container |= self.system.client(int(time.time()) % 10**7 * 100)
        container["volumeMounts"] = [*container.get("volumeMounts", []), {"name": "pods", "mountPath": "/pods"}]
        spec = {
            "restartPolicy": "Never",
            "terminationGracePeriodSeconds": 0,
            "enableServiceLinks": False,
            "containers": [container],
            "volumes": [{"name": "pods", "configMap": {"name": "pods"}}],
        }
        metadata = {"name": CLIENT, "annotations": {"firebreak.dev/database": "none"}}
        self.system.kubectl("delete", "pod", CLIENT, "--ignore-not-found")
        self.system.apply({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
        self.wait_for_writes()

    def writes(self) -> list[client.Write]:
        return client.parse(self.system.kubectl("logs", CLIENT))

    def acknowledged(self, since: float) -> set[int]:
        return {write.row for write in self.writes() if write.acknowledged and write.time > since}

    def wait_for_writes(self, count: int = 5) -> None:
        def is_served() -> bool:
            latest = client.parse(self.system.kubectl("logs", CLIENT, f"--tail={count}"))
            return sum(write.acknowledged and write.time > start for write in latest) == count

        start = time.time()
        time.sleep(1)
        until("the client to write", is_served, interval=2)

    def assert_stored(self, rows: set[int], members: set[str]) -> None:
        def missing() -> dict[str, int]:
            return {member: count for member in members if (count := len(rows - self.system.rows(member)))}

        assert rows, "the client has written nothing"
        try:
            until("every row on every member", lambda: not missing(), timeout=60, interval=3)
        except TimeoutError:
            raise self.system.disagreement(f"of {len(rows)} acknowledged rows, members lack {missing()}") from None

    def settle(self, size: int = SIZE) -> View:
        """Waits until the servers are healthy and the client is served."""
        self.system.settle(size)
        self.wait_for_writes()
        return self.system.settle(size)

    def agree(self, state: str, observed: View) -> tuple[str, str]:
        """Compares firebreak's report with the servers. With RECORD=1, it records the state whatever the result."""
        try:
            return self.system.agree(observed, AGREEMENT_SECONDS)
        finally:
            if os.environ.get("RECORD") == "1":
                self._record(state, observed)

    def _record(self, state: str, observed: View) -> None:
        objects, now = snapshot.take(self.cluster, self.namespace), datetime.now(UTC)
        assert self.system.observed() == observed, f"the servers left the state {state} while it was recorded"

        directory = FIXTURES / self.system.name
        directory.mkdir(exist_ok=True)
        (directory / f"{state}.yaml").write_text(objects)

        file = directory / "witness.json"
        states = json.loads(file.read_text()) if file.exists() else {}
        states[state] = {
            "time": f"{now:%Y-%m-%dT%H:%M:%SZ}",
            "database": self.reference,
            "members": sorted(observed.members),
            "down": sorted(observed.down),
            "leaders": sorted(observed.leaders),
        }
        file.write_text(json.dumps(dict(sorted(states.items())), indent=2) + "\n")

    def backups(self) -> Object:
        listing = self.cluster.firebreak("backups", f"--namespace={self.namespace}", "--format=json")
        name = self.system.report()["name"]
        return dict(next(found for found in json.loads(listing.stdout)["databases"] if found["name"] == name))

    @contextmanager
    def overridden(self) -> Iterator[None]:
        """Lifts the denials of maintenance, as on-call would."""
        override = ["exempt", "--override", f"--database={self.reference}", "--for=5m", "--reason=a crash"]
        self.cluster.firebreak(*override).check_returncode()
        try:
            yield
        finally:
            self.cluster.kubectl("delete", "exemptions.firebreak.dev", "--all")

    @contextmanager
    def without_new_pods(self) -> Iterator[None]:
        """Keeps a killed member from coming back before another has taken over. A cordon would announce a drain."""
        self.cluster.kubectl("taint", "node", NODE, "scenario=full:NoSchedule", "--overwrite")
        try:
            yield
        finally:
            self.cluster.kubectl("taint", "node", NODE, "scenario-")

    def start_failover(self) -> str:
        """Starts a run of an experiment that crashes the primary and has no probe. Returns the run's name."""
        name = f"failover-{time.time():.0f}"
        has_primary = self.system.limits.keys().isdisjoint({Limit.NO_PRIMARY, Limit.UNMARKED_PRIMARY})
        spec = {
            "hypothesis": "another member takes over, and no acknowledged write is lost",
            "database": {"kind": self.system.kind, "name": NAME},
            "targets": "Primary" if has_primary else "Any",
            "native": {"podDelete": {"grace": "1s"}},
            "minimumInterval": "1s",
            "preflight": {"stableFor": "6s"},
            "safety": {"maxNoPrimary": "3m"},
            "recovery": {"deadline": "6m", "stableFor": "3s", "poll": "2s"},
        }
        head = {"apiVersion": "firebreak.dev/v1alpha1", "metadata": {"name": name}}
        self.cluster.wait_until_runs_are_enabled(self.namespace)
        self.system.apply(head | {"kind": "SanctionedExperiment", "spec": spec})
        self.system.apply(head | {"kind": "ExperimentRun", "spec": {"experiment": name}})
        return name

    def run_status(self, run: str, *, field: str = "") -> Object:
        """Waits until a run has closed, or has a field in its status."""

        def reached() -> Object | None:
            status: Object = self.system.get("experimentrun", run).get("status", {})
            return status if field in status or status.get("phase") == "Closed" else None

        status = until(f"the run {run}", reached, timeout=600, interval=2)
        print(yaml.safe_dump({run: status}))
        return status

    def wait_until_deleted(self) -> None:
        """Waits until the members are gone, and the operator has deleted those claims that it is going to."""

        def claims() -> dict[str, bool]:
            found = (claim["metadata"] for claim in self.system.get("pvc").get("items", []))
            return {claim["name"]: "deletionTimestamp" in claim for claim in found}

        def is_quiet() -> bool:
            before = claims()
            time.sleep(8)
            return claims() == before and not any(before.values())

        until("the members to go", lambda: not self.system.uids(), timeout=300, interval=2)
        until("the claims to go or stay", is_quiet)


def tools_of(adapter: type[System]) -> list[str]:
    return [adapter.tool] if Limit.NO_BACKUP in adapter.limits else [adapter.tool, S3]


@contextmanager
def staged(adapter: type[System], cluster: Cluster) -> Iterator[Stage]:
    """Runs a database under the built-in policies."""
    if not (installation := cluster.installation):
        pytest.skip("needs the real node")
    if missing := [tool for tool in tools_of(adapter) if not cluster.get("namespace", tool)]:
        pytest.skip(f"not installed: {', '.join(missing)}")

    stage = Stage(adapter(cluster, installation.node))
    # The harness replaces the built-in policy with a narrower one.
    cluster.kubectl("delete", "blastradiuspolicy", "baseline", "--ignore-not-found")
    try:
        stage.create()
        yield stage
    finally:
        installation.store_policy("narrow-baseline")
        stage.remove()
