"""CloudNativePG, with the Barman store of its own Cluster resource."""

import json
from datetime import UTC, datetime
from typing import ClassVar

from conformance.cluster import CLOUDNATIVE_PG, S3
from conformance.operators.database import NAME, SIZE
from conformance.operators.postgres import Postgres
from conformance.operators.system import CREDENTIALS, Request, cpu_request, from_secret
from harness.node import Object


class CloudNativePG(Postgres):
    name = "cloudnative-pg"
    tool = CLOUDNATIVE_PG
    kind = "Cluster.postgresql.cnpg.io"
    resource = "clusters.postgresql.cnpg.io"
    selector = f"cnpg.io/cluster={NAME},cnpg.io/podRole=instance"
    container = "postgres"
    harm = "MemberUnschedulable"
    foreign_warnings = ("This cluster has no synchronous replication", "Native support for Barman Cloud")
    backup_settings: ClassVar[Object] = {"overrides": {"Cluster": {"barmanObjectStore": {}}}}
    service = f"{NAME}-rw"
    database = user = "app"
    replication_user = "streaming_replica"

    def prepare(self) -> None:
        """With the Barman Cloud plugin, the defaults use that and not the in-tree store. It needs an ObjectStore."""
        if not self.cluster.get("crd", "objectstores.barmancloud.cnpg.io"):
            return
        keys = {"accessKeyId": "AWS_ACCESS_KEY_ID", "secretAccessKey": "AWS_SECRET_ACCESS_KEY"}
        configuration = {
            "destinationPath": f"s3://backups/{self.namespace}",
            "endpointURL": f"http://s3.{S3}.svc.cluster.local:8333",
            "s3Credentials": {field: {"name": CREDENTIALS, "key": key} for field, key in keys.items()},
        }
        head = {"apiVersion": "barmancloud.cnpg.io/v1", "kind": "ObjectStore", "metadata": {"name": "store"}}
        self.apply(head | {"spec": {"configuration": configuration, "retentionPolicy": "7d"}})

    def manifest(self) -> Object:
        spec = {
            "instances": SIZE,
            "storage": {"size": "1Gi", "storageClass": self.namespace},
            "resources": cpu_request("100m"),
            # By default, a shutdown waits three minutes for the client's connection.
            "smartShutdownTimeout": 5,
            # With the default probe, no object shows that a standby has stopped streaming.
            "probes": {"readiness": {"type": "streaming"}},
        }
        return {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "spec": spec}

    def is_settled(self, size: int) -> bool:
        status = self.status()
        is_healthy = status.get("phase") == "Cluster in healthy state"
        return is_healthy and status.get("instances") == status.get("readyInstances") == size

    def password(self) -> Object:
        return from_secret("PGPASSWORD", f"{NAME}-app", "password")

    def has_backup(self, keys: set[str]) -> bool:
        return any("/base/" in key and "/data.tar" in key for key in keys) and any("/wals/" in key for key in keys)

    def switch_over(self, member: str) -> None:
        """Writes what `kubectl cnpg promote` does."""
        status = {
            "targetPrimary": member,
            "targetPrimaryTimestamp": f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%S.%fZ}",
            "phase": "Switchover in progress",
            "phaseReason": f"Switching over to {member}",
        }
        patch = f"--patch={json.dumps({'status': status})}"
        self.kubectl("patch", self.resource, NAME, "--subresource=status", "--type=merge", patch)

    def rollout(self) -> Request:
        return self.patch({"resources": cpu_request("110m")})

    def scale(self, size: int) -> Request:
        return self.patch({"instances": size})

    def ordinary_update(self) -> Request:
        return self.patch({"postgresql": {"parameters": {"work_mem": "8MB"}}})

    def harmful_update(self) -> Request:
        return self.patch({"affinity": {"nodeSelector": {"disk": "absent"}}})
