"""Measures the CPU time of `check`: for one file among 10,000, ten times the overlays, and one changed application."""

import json
import subprocess
import tempfile
from pathlib import Path

from benchmarks.risks import CNPG, cpu_seconds
from harness.node import Object
from harness.programs import current

APPLICATIONS = 2000
RENDERED_APPLICATIONS = 200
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


def one_application(root: Path) -> dict[str, tuple[float, float]]:
    """Every tenth application has a database, and every second of those has chaos on it."""
    service: Object = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}}
    for index in range(RENDERED_APPLICATIONS):
        files = {"web.yaml": deployment(3), "service.yaml": {**service, "spec": {"selector": {"app": "web"}}}}
        if index % 10 == 0:
            files["orders.yaml"] = DATABASE
        if index % 20 == 0:
            files["kill.yaml"] = CHAOS
        images = [{"name": "example/web", "newTag": f"1.{index}"}]
        files["kustomization.yaml"] = {"namespace": f"team-{index}", "resources": list(files), "images": images}
        for name, content in files.items():
            write(root / f"apps/app-{index}/{name}", content)
    commit(root)
    whole = least_cpu(root, ["."], 1)
    times = {}
    for label, index in {"an application": 1, "an application with a database and chaos": 0}.items():
        file = root / f"apps/app-{index}/web.yaml"
        write(file, deployment(4))
        gate = least_cpu(root, [".", "--base=HEAD"], 2, "untouched by the change")
        times[f"all 200 applications, and a change of {label}"] = (whole, gate)
        write(file, deployment(3))
    return times


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        for label, (few, many) in {
            "one file, alone and among 10,000": one_file(Path(scratch, "files")),
            "10 and 100 overlays": (overlays(Path(scratch, "few"), 10), overlays(Path(scratch, "many"), 100)),
            **one_application(Path(scratch, "applications")),
        }.items():
            print(f"{label}: {few:.3f} s and {many:.3f} s, {many / few:.2f}x")
