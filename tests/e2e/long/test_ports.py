"""Real pods against firebreak's ports, on a network that enforces no NetworkPolicy and on one that does."""

import json
from collections.abc import Iterator

import pytest

from harness.firebreak import Firebreak
from harness.node import Node
from harness.results import Results
from harness.system import E2E, until

NAMESPACES = ("intruders", "scrapers")


@pytest.fixture
def namespaces(node: Node) -> Iterator[None]:
    # Most installers give each node a range, and this is the one that the network plugin uses.
    ranges = {"spec": {"podCIDR": "10.244.0.0/24", "podCIDRs": ["10.244.0.0/24"]}}
    name = node.get("nodes")["items"][0]["metadata"]["name"]
    node.kubectl("patch", "node", name, f"--patch={json.dumps(ranges)}")

    for namespace in NAMESPACES:
        node.kubectl("create", "namespace", namespace)
        node.kubectl("wait", "serviceaccount/default", f"--namespace={namespace}", "--for=create")
    node.kubectl("label", "namespace", "scrapers", "firebreak.dev/metrics=enabled")
    yield
    node.kubectl("delete", "namespace", *NAMESPACES)


def responses(node: Node, namespace: str, urls: list[str]) -> list[str]:
    """Starts a pod that requests the URLs as its first act, and returns the status of each response."""
    container = {
        "name": "visitor",
        "image": "postgres:e2e",
        "command": ["python3", "-c", (E2E / "pods/visitor.py").read_text(), *urls],
    }
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "visitor", "namespace": namespace},
        "spec": {"restartPolicy": "Never", "securityContext": {"runAsUser": 65534}, "containers": [container]},
    }
    node.kubectl("create", "--filename=-", stdin=json.dumps(pod))

    own = ("pod/visitor", f"--namespace={namespace}")
    until("the pod to finish", lambda: node.get(*own)["status"]["phase"] in ("Succeeded", "Failed"))
    return node.kubectl("logs", *own).split()


@pytest.mark.parametrize(
    "enforced", [pytest.param(False, id="unenforced"), pytest.param(True, id="enforced")], indirect=True
)
@pytest.mark.usefixtures("namespaces", "postgres")
def test_ordinary_pod_reaches_neither_port(node: Node, firebreak: Firebreak, enforced: bool, results: Results) -> None:
    service = node.get("service/firebreak", "--namespace=firebreak")["spec"]["clusterIP"]
    pods = [pod["status"]["podIP"] for pod in node.get("pods", "--namespace=firebreak")["items"]]
    webhooks = [f"https://{service}/validate", *(f"https://{pod}:9443/validate" for pod in pods)]
    metrics = [f"http://{address}:9080/metrics" for address in (service, *pods)]

    assert responses(node, "intruders", webhooks + metrics) == ["none"] * 6
    assert responses(node, "scrapers", webhooks + metrics) == ["none"] * 3 + ["200"] * 3

    # The API server gets verdicts, and the kubelet's probes get their answers.
    assert firebreak.denies_chaos()
    for pod in node.get("pods", "--namespace=firebreak")["items"]:
        [container] = pod["status"]["containerStatuses"]
        assert (container["ready"], container["restartCount"]) == (True, 0)

    findings = firebreak.command("doctor", "--verbose").stdout
    assert "both ports refuse ordinary pods" in findings, findings
    assert "the metrics are scraped" in findings, findings
    network = "enforced" if enforced else "ignored"
    results.add(f"A new pod, NetworkPolicies {network}", "both ports refuse ordinary pods", "6 requests, no response")
