"""Measures the CPU time of `check`: one file among 10,000, ten times the overlays, and ten times the applications."""

import json
import subprocess
import tempfile
from pathlib import Path

from benchmarks.risks import CNPG, cpu_seconds
from harness.node import Object
from harness.programs import current

APPLICATIONS = 2000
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


def least_cpu(directory: Path, arguments: list[str], repeats: int, expected: str = "/kill ") -> float:
    command = [str(current()), "check", *arguments]
    times = []
    for _ in range(repeats):
        before = cpu_seconds()
        result = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)
        times.append(cpu_seconds() - before)
        assert expected in result.stdout, result.stdout[-2000:] + result.stderr
    return min(times)


def commit(root: Path) -> None:
    identity = ["-c", "user.name=benchmark", "-c", "user.email=benchmark@example.com"]
    for command in [["init", "--quiet"], ["add", "--all"], ["commit", "--quiet", "--message=."]]:
        subprocess.run(["git", *identity, *command], cwd=root, check=True)


def one_file(root: Path) -> tuple[float, float]:
    write(root / "chaos/kill.yaml", CHAOS)
    alone = least_cpu(root, ["chaos/kill.yaml"], 9)
    kinds = ["ConfigMap", "Service", "ServiceAccount", "PersistentVolumeClaim"]
    for index in range(APPLICATIONS):
        application = root / f"apps/app-{index}"
        write(application / "kustomization.yaml", {"resources": [f"{kind}.yaml" for kind in kinds]})
        for kind in kinds:
            write(application / f"{kind}.yaml", {"apiVersion": "v1", "kind": kind, "metadata": {"name": f"a{index}"}})
    commit(root)
    return alone, least_cpu(root, ["chaos/kill.yaml"], 9)


def overlays(root: Path, count: int) -> float:
    write(root / "base/orders.yaml", DATABASE)
    write(root / "base/kill.yaml", CHAOS)
    write(root / "base/kustomization.yaml", {"resources": ["orders.yaml", "kill.yaml"]})
    for index in range(count):
        overlay = {"namespace": "shop", "resources": ["../../base"], "commonAnnotations": {"site": f"s{index}"}}
        write(root / f"overlays/site-{index}/kustomization.yaml", overlay)
    return least_cpu(root, ["."], 2)


def deployment(replicas: int) -> Object:
    labels = {"app": "web"}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "example/web"}]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": pod}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}


def gate(root: Path, count: int) -> float:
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
    commit(root)

    (root / "apps/app-0/orders.yaml").unlink()
    return least_cpu(root, [".", "--base=HEAD"], 3, "DeletionUnconfirmed")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        for label, (few, many) in {
            "one file, alone and among 10,000": one_file(Path(scratch, "files")),
            "10 and 100 overlays": (overlays(Path(scratch, "few"), 10), overlays(Path(scratch, "many"), 100)),
            "a gate on 300 and 3,000 applications": (
                gate(Path(scratch, "small"), 300),
                gate(Path(scratch, "large"), 3000),
            ),
        }.items():
            print(f"{label}: {few:.3f} s and {many:.3f} s, {many / few:.2f}x")
