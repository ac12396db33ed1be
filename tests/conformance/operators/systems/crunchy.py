"""Crunchy's operator, with one instance set."""

import time

from conformance.cluster import CRUNCHY
from conformance.operators.database import NAME, SIZE
from conformance.operators.postgres import Postgres
from conformance.operators.system import Request, cpu_request, from_secret
from harness.node import Object

GROUP = "postgres-operator.crunchydata.com"


class Crunchy(Postgres):
    name = "crunchy"
    tool = CRUNCHY
    kind = f"PostgresCluster.{GROUP}"
    resource = f"postgresclusters.{GROUP}"
    selector = f"{GROUP}/cluster={NAME},{GROUP}/instance"
    container = "database"
    harm = "DeletionUnconfirmed"
    backups_need_tls = True
    service = f"{NAME}-primary"
    database = user = NAME
    replication_user = "_crunchyrepl"

    def manifest(self) -> Object:
        claim = {
            "storageClassName": self.namespace,
            "accessModes": ["ReadWriteOnce"],
            "resources": {"requests": {"storage": "1Gi"}},
        }
        members = {"name": "a", "replicas": SIZE, "dataVolumeClaimSpec": claim, "resources": cpu_request("100m")}
        spec = {"postgresVersion": 15, "instances": [members]}
        return {"apiVersion": f"{GROUP}/v1", "kind": "PostgresCluster", "spec": spec}

    def is_settled(self, size: int) -> bool:
        resource = self.get(self.resource, NAME)
        status = resource.get("status", {})
        if not status.get("instances") or status.get("observedGeneration") != resource["metadata"]["generation"]:
            return False
        [members] = status["instances"]
        return all(members.get(count) == size for count in ("replicas", "readyReplicas", "updatedReplicas"))

    def password(self) -> Object:
        return from_secret("PGPASSWORD", f"{NAME}-pguser-{NAME}", "password")

    def has_backup(self, keys: set[str]) -> bool:
        return any(key.endswith("/backup.manifest") for key in keys)

    def switch_over(self, member: str) -> None:
        # Each member has a StatefulSet of its own, whose name is that of the instance.
        self.change({"patroni": {"switchover": {"enabled": True, "targetInstance": member.removesuffix("-0")}}})
        self.kubectl("annotate", self.resource, NAME, "--overwrite", f"{GROUP}/trigger-switchover={time.time()}")

    def rollout(self) -> Request:
        return self.set_field("/spec/instances/0/resources", cpu_request("110m"))

    def scale(self, size: int) -> Request:
        return self.set_field("/spec/instances/0/replicas", size)

    def ordinary_update(self) -> Request:
        return self.patch({"config": {"parameters": {"work_mem": "8MB"}}})

    def harmful_update(self) -> Request:
        return self.set_field("/spec/instances/0/name", "renamed")
