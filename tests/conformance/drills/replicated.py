"""A CloudNativePG Cluster with three members and a backup."""

from datetime import UTC, datetime

import yaml

from conformance.cluster import Cluster
from conformance.drills import storage
from conformance.drills.drill import Namespace
from harness.system import until

CLUSTERS = "clusters.postgresql.cnpg.io"


class Replicated(Namespace):
    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster, "Cluster", CLUSTERS)

    def create(self, **fields: object) -> None:
        """Creates it with these fields in its spec, and waits for its first backup."""
        self.apply("credentials")
        manifest = yaml.safe_load((storage.HERE / "cnpg-in-tree.yaml").read_text().replace("NAMESPACE", self.name))
        manifest["spec"] |= {"instances": 3, "postgresql": {"synchronous": {"method": "any", "number": 1}}} | fields
        until("the operator's webhook", lambda: self.kubectl("apply", "--filename=-", stdin=yaml.safe_dump(manifest)))
        until("three members", self.is_whole, timeout=900, interval=3)
        # Policies deny chaos around a scheduled backup.
        hour = (datetime.now(UTC).hour + 12) % 24
        spec = {"cluster": {"name": "source"}, "schedule": f"0 0 {hour} * * *", "immediate": True, "target": "primary"}
        schedule = manifest | {"kind": "ScheduledBackup", "spec": spec}
        self.kubectl("apply", "--filename=-", stdin=yaml.safe_dump(schedule))
        until("a backup", lambda: "completed" in self.kubectl("get", "backups.postgresql.cnpg.io"), interval=3)

    def primary(self) -> str:
        return str(self.get(CLUSTERS, "source").get("status", {}).get("currentPrimary"))

    def sql(self, statement: str) -> str:
        return self.kubectl("exec", self.primary(), "--container=postgres", "--", "psql", "-qtAc", statement).strip()

    def streaming(self) -> list[str]:
        return self.sql("SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'").split()

    def is_whole(self) -> bool:
        return self.get(CLUSTERS, "source").get("status", {}).get("readyInstances") == 3 and len(self.streaming()) == 2

    def is_archive_failing(self) -> bool:
        return self.sql("SELECT last_failed_time > coalesce(last_archived_time, 'epoch') FROM pg_stat_archiver") == "t"

    def delete(self) -> None:
        self.kubectl("delete", CLUSTERS, "--all")
        self.kubectl("delete", "pods", "--all", "--grace-period=1", "--wait=false")
        super().delete()
