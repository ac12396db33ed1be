"""The stack with Bitnami's MySQL. conda-forge's MySQL 8.4 stands in for the chart's image."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from conformance.cluster import S3, Cluster
from conformance.drills.examples.example import ENDPOINT, S3_KEY, Example
from conformance.drills.test_restore import bring_back
from harness import images
from harness.node import Node

pytestmark = pytest.mark.tools(S3)

MEMBERS = ["mysql-primary", "mysql-secondary"]
PASSWORD = {
    "name": "MYSQL_ROOT_PASSWORD",
    "valueFrom": {"secretKeyRef": {"name": "mysql", "key": "mysql-root-password"}},
}


def mysql(statement: str) -> list[str]:
    return ["exec", "mysql-primary-0", "--", "mysql", "-uroot", "-S/tmp/mysql.sock", "-Ne", statement]


def deploy(stack: Example) -> None:
    stack.add_secret("mysql", {"mysql-root-password": "root-password", "mysql-replication-password": "unused"})
    stack.add_secret("mysql-backup-s3-credentials", S3_KEY)
    stack.add_bucket("example-mysql-backups")
    primary, secondary = stack.declared("StatefulSet", *MEMBERS)
    for member in (primary, secondary):
        member["spec"]["template"]["spec"]["enableServiceLinks"] = False
        [container] = member["spec"]["template"]["spec"]["containers"]
        ready = {"exec": {"command": ["mysqladmin", "-uroot", "-S/tmp/mysql.sock", "status"]}}
        container |= {"image": images.MYSQL, "readinessProbe": ready | {"periodSeconds": 2, "timeoutSeconds": 5}}
    container["env"] += [PASSWORD, {"name": "MYSQL_DATABASE", "value": "dev_db"}]

    [backup] = stack.declared("CronJob", "mysql-backup-scheduled")
    backup["spec"]["schedule"] = f"0 {(datetime.now(UTC).hour + 12) % 24} * * *"
    [dump] = backup["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"]
    dump["image"] = images.AWS_CLI
    dump["env"] += [
        {"name": "AWS_ENDPOINT_URL", "value": ENDPOINT},
        {"name": "AWS_REQUEST_CHECKSUM_CALCULATION", "value": "when_required"},
    ]
    others = [*stack.declared("Service", *MEMBERS), *stack.declared("PodDisruptionBudget", *MEMBERS)]
    stack.apply(primary, secondary, backup, *others, *stack.declared("NetworkPolicy", "mysql"))
    stack.kubectl("wait", "--for=jsonpath={.status.readyReplicas}=1", "statefulsets", *MEMBERS, "--timeout=4m")
    stack.kubectl(
        *mysql(
            "CREATE DATABASE app; CREATE TABLE app.client_writes (id int PRIMARY KEY);"
            "CREATE USER app IDENTIFIED WITH mysql_native_password BY 'app'; GRANT ALL ON app.* TO app;"
            "CREATE TABLE dev_db.orders AS SELECT 1 AS id UNION SELECT 2"
        )
    )
    stack.kubectl("create", "job", "dump", "--from=cronjob/mysql-backup-scheduled")
    stack.kubectl("wait", "--for=condition=Complete", "job/dump", "--timeout=3m")
    stack.start_client("mariadb:e2e", "/pods/writer.py", "mariadb", "mysql-primary", "0", "new")


def test_k3s_mysql(guarded: Cluster, node: Node, tmp_path: Path) -> None:
    node.load(images.mysql())
    stack = Example(guarded, "k3s-mysql", "default", tmp_path)
    deploy(stack)
    dumped = f"{datetime.now(UTC):%F}"

    statuses = stack.follow("Run it")
    assert "StandbysTooFew" in stack.shell.run(f"kubectl apply --filename {stack.directory}/outage.yaml")
    statuses |= stack.follow("Delete the primary")
    for status in statuses.values():
        stack.assert_client_agrees(status)
    stack.assert_no_lost_write(mysql("SELECT id FROM app.client_writes"))
    stack.assert_missed_objective_fails("default/primary-delete")

    stack.kubectl(*mysql("DROP TABLE dev_db.orders"))
    [command] = stack.commands("The way back")
    output = stack.shell.run(f"{command.replace('2026-11-21', dumped)} --yes")
    # The server also has the client's database, so the step leaves the choice to the user.
    bring_back(stack.shell, output.replace("DATABASE", "dev_db"), "orders")
    assert stack.kubectl(*mysql("SELECT id FROM dev_db.orders")).split() == ["1", "2"]
    stack.shell.follow(output, "--discard")
    stack.remove("sanctionedexperiments", "statefulsets")
