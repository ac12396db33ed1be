"""The namespace `shop`, which holds the databases and their clients."""

from harness.node import Node, Object
from harness.system import E2E, until


def create(node: Node) -> None:
    node.apply("manifests/shop.yaml")
    node.kubectl("create", "configmap", "pods", "--namespace=shop", f"--from-file={E2E / 'pods'}")
    until("the default ServiceAccount", lambda: node.get("serviceaccount", "default", "--namespace=shop"))


def ready_pods(node: Node, selector: str) -> dict[str, Object]:
    """Returns the pods that are Ready and not being deleted, by name."""
    return {
        pod["metadata"]["name"]: pod
        for pod in node.get("pods", "--namespace=shop", f"--selector={selector}")["items"]
        if "deletionTimestamp" not in pod["metadata"]
        and any((it["type"], it["status"]) == ("Ready", "True") for it in pod["status"].get("conditions", []))
    }


def execute(node: Node, pod: str, *command: str) -> str:
    return node.kubectl("exec", "--namespace=shop", pod, "--", *command)
