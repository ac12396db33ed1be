"""Measures the CPU time of `check` for one file in a repository of 10,000, and for ten times the overlays."""

import json
import subprocess
import tempfile
from pathlib import Path

from benchmarks.risks import CNPG, cpu_seconds
from harness.node import Object
from harness.programs import current

APPLICATIONS = 2000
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


def least_cpu(directory: Path, path: str, repeats: int) -> float:
    times = []
    for _ in range(repeats):
        before = cpu_seconds()
        result = subprocess.run([current(), "check", path], cwd=directory, capture_output=True, text=True, check=False)
        times.append(cpu_seconds() - before)
        assert "/kill is " in result.stdout, result.stdout[-2000:] + result.stderr
    return min(times)


def one_file(root: Path) -> tuple[float, float]:
    write(root / "chaos/kill.yaml", CHAOS)
    alone = least_cpu(root, "chaos/kill.yaml", 9)
    kinds = ["ConfigMap", "Service", "ServiceAccount", "PersistentVolumeClaim"]
    for index in range(APPLICATIONS):
        application = root / f"apps/app-{index}"
        write(application / "kustomization.yaml", {"resources": [f"{kind}.yaml" for kind in kinds]})
        for kind in kinds:
            write(application / f"{kind}.yaml", {"apiVersion": "v1", "kind": kind, "metadata": {"name": f"a{index}"}})
    for command in [["init", "--quiet"], ["add", "--all"]]:
        subprocess.run(["git", *command], cwd=root, check=True)
    return alone, least_cpu(root, "chaos/kill.yaml", 9)


def overlays(root: Path, count: int) -> float:
    write(root / "base/orders.yaml", DATABASE)
    write(root / "base/kill.yaml", CHAOS)
    write(root / "base/kustomization.yaml", {"resources": ["orders.yaml", "kill.yaml"]})
    for index in range(count):
        overlay = {"namespace": "shop", "resources": ["../../base"], "commonAnnotations": {"site": f"s{index}"}}
        write(root / f"overlays/site-{index}/kustomization.yaml", overlay)
    return least_cpu(root, ".", 2)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        for label, (few, many) in {
            "one file, alone and among 10,000": one_file(Path(scratch, "files")),
            "10 and 100 overlays": (overlays(Path(scratch, "few"), 10), overlays(Path(scratch, "many"), 100)),
        }.items():
            print(f"{label}: {few:.3f} s and {many:.3f} s, {many / few:.1f}x")
