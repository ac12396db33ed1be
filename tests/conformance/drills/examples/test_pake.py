"""The stack of an application. pods/fallback.py stands in for the application and its dependencies, in one region."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from conformance.audit import seconds
from conformance.cluster import S3, Cluster
from conformance.drills.examples.example import ENDPOINT, S3_KEY, Example
from conformance.drills.test_restore import bring_back
from harness import debian, images
from harness.node import Node, Object
from harness.system import until

pytestmark = pytest.mark.tools(S3)

POSTGRES = [f"pake-postgresql-{role}" for role in ("primary", "replica-eu", "replica-ap")]
REDIS = ["pake-redis-master", "pake-redis-replicas"]
PYTHON = "docker.io/library/python:3.13-alpine"
WORKERS = "http://pake-ai.pake-ai:8080/health"


def psql(statement: str) -> list[str]:
    return ["exec", f"{POSTGRES[0]}-0", "--", "psql", "--username=postgres", "pake_production", "-qtAc", statement]


def deploy_databases(stack: Example, node: Node) -> None:
    names = ["postgres:15-alpine", PYTHON]
    entrypoint = "usr/bin/docker-entrypoint.sh"
    scripts = {entrypoint: "postgres-replica-entrypoint"}
    node.load(images.with_scripts(images.postgres_with_aws(), names, scripts, f"/{entrypoint}"))
    node.load(images.with_scripts(debian.root("redis"), ["docker.io/bitnami/redis:7.0.5"], {}, "redis-server"))
    stack.add_secret("postgresql-credentials", {"postgres-password": "postgres-password"})
    stack.add_bucket("example-pake-backups")
    members = stack.declared("StatefulSet", *POSTGRES, *REDIS)
    for member in members:
        [container] = member["spec"]["template"]["spec"]["containers"]
        container["readinessProbe"] = {
            "tcpSocket": {"port": container["ports"][0]["containerPort"]},
            "periodSeconds": 2,
        }
    [backup] = stack.declared("CronJob", "postgresql-backup")
    backup["spec"]["schedule"] = f"0 {(datetime.now(UTC).hour + 12) % 24} * * *"
    # In the stack, the Job's ServiceAccount gives access to the bucket.
    access = S3_KEY | {"AWS_ENDPOINT_URL": ENDPOINT, "AWS_REQUEST_CHECKSUM_CALCULATION": "when_required"}
    stack.add_secret("s3", access | {"AWS_DEFAULT_REGION": "us-east-1"})
    backup["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [
        {"secretRef": {"name": "s3"}}
    ]
    configuration = stack.declared("ConfigMap", "postgres-replication-config")
    stack.apply(*configuration, *stack.declared("Service", *POSTGRES, *REDIS), *members, backup)
    stack.kubectl("rollout", "status", "statefulsets", "--timeout=5m")
    stack.kubectl(*psql("CREATE TABLE orders AS SELECT generate_series(1, 100) AS id"))
    stack.kubectl("create", "job", "dump", "--from=cronjob/postgresql-backup")
    stack.kubectl("wait", "--for=condition=Complete", "job/dump", "--timeout=3m")


def deploy_application(stack: Example, *python_arguments: str) -> None:
    deployments = stack.declared("Deployment", "pake-api", "pake-ai-worker", "egress-proxy")
    for deployment in deployments:
        stack.add_namespace(deployment["metadata"]["namespace"])
        pod = deployment["spec"]["template"]["spec"]
        pod |= {"securityContext": {"runAsUser": 1000}, "volumes": [{"name": "pods", "configMap": {"name": "pods"}}]}
        pod["containers"][0] |= {
            "image": PYTHON,
            "command": ["python3", *python_arguments],
            "volumeMounts": [{"name": "pods", "mountPath": "/pods"}],
            "readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 2},
        }
    stack.apply(*deployments, *stack.declared("Service", "pake-api", "pake-ai", "ai-api", "s3"))
    for namespace in ("pake-api", "pake-ai"):
        stack.cluster.kubectl("rollout", "status", "deployments", f"--namespace={namespace}", "--timeout=3m")


def answers_to_workers(cluster: Cluster, service: str, status: Object) -> set[str]:
    """Returns what the workers got from a dependency during a run, by their own log."""
    log = cluster.kubectl("logs", "--namespace=pake-ai", "--selector=app=pake-ai-worker", "--tail=-1")
    calls = (line.split() for line in log.splitlines() if f" {service} " in line)
    start, end = seconds(status["askedAt"]), seconds(status["since"])
    return {answer for at, _, answer in calls if start < float(at) < end}


def test_pake(guarded: Cluster, node: Node, tmp_path: Path) -> None:
    stack = Example(guarded, "pake", "database", tmp_path)
    deploy_databases(stack, node)
    deploy_application(stack, "/pods/fallback.py")
    urls = ["http://pake-api.pake-api:8080/health", f"{WORKERS}/completion", f"{WORKERS}/upload"]
    stack.start_client("postgres:e2e", "/pods/caller.py", *urls)

    for status in stack.follow("Run it").values():
        assert stack.downtime(status) == 0
    for name, status in stack.follow("Fail S3 and the external API").items():
        expected = {"503", "504", "429"} if name.endswith("errors") else {"unreachable"}
        assert expected | {"200"} <= answers_to_workers(guarded, "s3" if name.startswith("s3") else "ai-api", status)
        assert stack.downtime(status) < 5
        assert status["clients"]["downtimeSeconds"] < 5

    # The control: workers without a fallback.
    guarded.kubectl("set", "env", "deployment/pake-ai-worker", "--namespace=pake-ai", "FALLBACK=off")
    guarded.kubectl("rollout", "status", "deployment/pake-ai-worker", "--namespace=pake-ai", "--timeout=2m")
    status = stack.run_failing("pake-ai/ai-dependency-errors", {"objectives": {"maxDowntime": "5s"}})
    assert status["outcome"] in ("Failed", "Aborted"), status["message"]
    assert stack.downtime(status) > 5
    assert guarded.get("service/ai-api", "--namespace=pake-ai")["spec"]["selector"] == {"app": "egress-proxy"}

    stack.kubectl(*psql("DROP TABLE orders"))
    annotation, restore = stack.commands("The way back")
    stack.shell.run(annotation)
    output = stack.shell.run(f"{restore} --yes")
    bring_back(stack.shell, output, "orders")
    until("the rows", lambda: stack.kubectl(*psql("SELECT count(*) FROM orders")).strip() == "100", timeout=10)
    stack.shell.follow(output, "--discard")
    assert "Passed (Restored)" in stack.shell.run("firebreak restore database/pake-postgresql --drill")
    guarded.kubectl("delete", "namespaces", "pake-api", "pake-ai", "--wait=false")
    stack.remove("sanctionedexperiments", "statefulsets")
