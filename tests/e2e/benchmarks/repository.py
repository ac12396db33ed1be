"""Repositories for the benchmark of the gate."""

import json
import subprocess
from pathlib import Path

from benchmarks.synthetic import CNPG
from harness.node import Object

FLUX = "kustomize.toolkit.fluxcd.io/v1"
DATABASE: Object = {"apiVersion": CNPG, "kind": "Cluster", "metadata": {"name": "orders"}, "spec": {"instances": 3}}
CHAOS: Object = {
    "apiVersion": "chaos-mesh.org/v1alpha1",
    "kind": "PodChaos",
    "metadata": {"name": "kill"},
    "spec": {"action": "pod-kill", "mode": "one", "selector": {"labelSelectors": {"cnpg.io/cluster": "orders"}}},
}


def write(path: Path, content: Object) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text("".join(f"{key}: {json.dumps(value)}\n" for key, value in content.items()))


def commit(root: Path) -> None:
    identity = ["-c", "user.name=benchmark", "-c", "user.email=benchmark@example.com"]
    for command in [["init", "--quiet"], ["add", "--all"], ["commit", "--quiet", "--message=."]]:
        subprocess.run(["git", *identity, *command], cwd=root, check=True)


def overlays(root: Path, count: int) -> None:
    write(root / "base/orders.yaml", DATABASE)
    write(root / "base/kill.yaml", CHAOS)
    write(root / "base/kustomization.yaml", {"resources": ["orders.yaml", "kill.yaml"]})
    for index in range(count):
        overlay = {"namespace": "shop", "resources": ["../../base"], "commonAnnotations": {"site": f"s{index}"}}
        write(root / f"overlays/site-{index}/kustomization.yaml", overlay)


def deployment(replicas: int) -> Object:
    labels = {"app": "web"}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "example/web"}]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": pod}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}


def applications(root: Path, count: int) -> None:
    """Flux deploys each application, and every fifth has a database. The change removes one of those."""
    service: Object = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}}
    for index in range(count):
        files = {"web.yaml": deployment(3), "service.yaml": {**service, "spec": {"selector": {"app": "web"}}}}
        if index % 5 == 0:
            files["orders.yaml"] = DATABASE
        for name, content in files.items():
            metadata = {**content["metadata"], "namespace": f"team-{index}"}
            write(root / f"apps/app-{index}/{name}", {**content, "metadata": metadata})

        sync: Object = {"apiVersion": FLUX, "kind": "Kustomization", "metadata": {"name": f"app-{index}"}}
        write(root / f"clusters/main/app-{index}.yaml", {**sync, "spec": {"path": f"apps/app-{index}", "prune": True}})
    write(root / "chaos/kill.yaml", CHAOS)
    commit(root)

    (root / "apps/app-0/orders.yaml").unlink()
