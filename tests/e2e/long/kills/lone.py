"""A PostgreSQL Deployment with one claim, as people write it by hand."""

from harness.node import Object
from long.kills.layout import Layout, manifest

DEBIAN = "/usr/lib/postgresql/15/bin"


class LonePostgres(Layout):
    def members(self) -> list[str]:
        """Returns the name of its Service, because its pods have no lasting one."""
        return ["db"]

    def objects(self, owners: list[Object]) -> list[Object]:
        volume, stateful_set, client = super().objects(owners)
        template = stateful_set["spec"]["template"]
        claim = manifest("v1", "PersistentVolumeClaim", "data", stateful_set["spec"]["volumeClaimTemplates"][0]["spec"])
        template["spec"]["volumes"].append({"name": "data", "persistentVolumeClaim": {"claimName": "data"}})
        [server] = template["spec"]["containers"]
        # See pods/member. conda's packages are installed below root's home directory.
        template["spec"]["volumes"].append({"name": "home", "emptyDir": {}})
        server["volumeMounts"].append({"name": "home", "mountPath": "/root"})
        server["image"] = "postgres:15.1"
        server["readinessProbe"]["initialDelaySeconds"] = 10
        server["env"] += [{"name": "PGDATA", "value": "/data0/pg"}, {"name": "BINARIES", "value": DEBIAN}]
        spec = {"selector": stateful_set["spec"]["selector"], "template": template, "strategy": {"type": "Recreate"}}
        service = manifest("v1", "Service", "db", {"selector": {"e2e": "member"}, "ports": [{"port": 5432}]})
        deployment = manifest("apps/v1", "Deployment", "db", spec, labels=template["metadata"]["labels"])
        return [volume, claim, service, deployment, client]
