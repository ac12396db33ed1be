"""Zalando's operator, with pods/spilo in place of Spilo."""

import time
from typing import ClassVar

from conformance.cluster import ZALANDO
from conformance.operators.database import NAME, SIZE
from conformance.operators.postgres import Postgres
from conformance.operators.system import Request, from_secret
from harness.node import Object


class Zalando(Postgres):
    name = "zalando"
    tool = ZALANDO
    kind = "postgresql.acid.zalan.do"
    resource = "postgresqls.acid.zalan.do"
    selector = f"application=spilo,cluster-name={NAME}"
    container = "postgres"
    harm = "DatabaseRemoved"
    backup_settings: ClassVar[Object] = {"overrides": {"postgresql": {"enableLogicalBackup": True}}}
    service = database = NAME
    user = "app"
    replication_user = "standby"

    def manifest(self) -> Object:
        spec = {
            "teamId": "shop",
            "numberOfInstances": SIZE,
            "postgresql": {"version": "15"},
            "volume": {"size": "1Gi", "storageClass": self.namespace},
            "users": {self.user: []},
            "databases": {self.database: self.user},
        }
        return {"apiVersion": "acid.zalan.do/v1", "kind": "postgresql", "spec": spec}

    def is_settled(self, size: int) -> bool:
        is_running = self.status().get("PostgresClusterStatus") == "Running"
        return is_running and self.get("statefulset", NAME).get("status", {}).get("readyReplicas") == size

    def password(self) -> Object:
        return from_secret("PGPASSWORD", f"{self.user}.{NAME}.credentials.postgresql.acid.zalan.do", "password")

    def backup_prefix(self) -> str:
        """The operator has a bucket and a path of its own."""
        return f"spilo/{NAME}/{self.get(self.resource, NAME)['metadata']['uid']}"

    def has_backup(self, keys: set[str]) -> bool:
        return any(key.endswith(".sql.gz") for key in keys)

    def start_backup(self) -> None:
        self.kubectl("create", "job", f"dump-{time.time():.0f}", f"--from=cronjob/logical-backup-{NAME}")

    def switch_over(self, member: str) -> None:
        self.execute(member, "patronictl", "switchover", f"--candidate={member}", "--force")

    def rollout(self) -> Request:
        return self.patch({"resources": {"requests": {"cpu": "110m", "memory": "100Mi"}}})

    def scale(self, size: int) -> Request:
        return self.patch({"numberOfInstances": size})

    def ordinary_update(self) -> Request:
        return self.patch({"postgresql": {"parameters": {"work_mem": "8MB"}}})

    def harmful_update(self) -> Request:
        return self.patch({"volume": {"subPath": "elsewhere"}})

    def start_again(self, advice: str) -> None:
        assert "numberOfInstances: 1" in advice
        [resource] = self.manifests()
        resource["spec"]["numberOfInstances"] = 1
        self.apply(resource)
        self.settle(1)
        self.apply(*self.manifests())
