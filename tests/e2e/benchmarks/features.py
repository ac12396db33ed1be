"""Measures each feature through each interface, on a usual input and on one ten times as large.

The argument is the seed of the inputs. Without one, it is drawn, so that nothing can be tuned to it.
"""

import json
import random
import re
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from urllib.parse import urlencode
from urllib.request import Request, urlopen

from benchmarks import cost, recorded, repository
from benchmarks.churn import served
from benchmarks.cost import Cost
from harness.fleet import ApiServer, kubeconfig
from harness.node import Object
from harness.programs import current
from harness.system import run
from harness.watches import WatchedServer

DATABASES, APPLICATIONS, OVERLAYS, CHAOS_OBJECTS = 30, 300, 10, 1000
NOW = f"--now={recorded.NOW}"

# Each command, and a part of its output that shows that it did its work.
ON_SNAPSHOT = {
    "risks": "databases: {databases};",
    "risks --drain-order": "Wave 1",
    "databases": "team-{last} ",
    "databases team-0/orders": "orders-1",
    "backups": "team-{last} ",
    "check kill.json": "PrimaryAtRisk",
    "check many.json": "{chaos} read",
    "plan many.json": "{chaos} measured",
    "review many.json --from enforced.yaml --to watching.yaml": "baseline",
    "exempt kill.json --for 1h --reason drill": "PrimaryAtRisk",
    "audit": "team-1",
    "report --since 90d": "team-{last}",
    "denials --since 90d": "kill-0",
    "init experiment team-0/orders": "SanctionedExperiment",
}
ON_CLUSTER = {
    "risks": "databases: {databases};",
    "status": "slow-app-0-0",
    "snapshot": "team-{last}",
    "doctor": "databases",
}
PAGES = {
    "now": "Databases",
    "databases": "/orders",
    "database?name=team-0/orders": "orders-1",
    "risks": "team-",
    "runs": "orders",
    "run?name=team-0/orders-0": "Recovered",
    "experiments": "orders",
    "denials": "Denials",
    "policies": "baseline",
}

Rows = Iterator[tuple[str, str, Cost]]


def kill(namespace: str, pod: str, name: str = "kill") -> Object:
    spec = {"action": "pod-kill", "mode": "one", "selector": {"pods": {namespace: [pod]}}}
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": metadata, "spec": spec}


def save(path: Path, objects: list[Object]) -> None:
    path.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))


def commands(objects: list[Object], directory: Path, scale: int) -> Rows:
    databases = DATABASES * scale
    sizes = {"databases": databases, "last": databases - 1, "chaos": CHAOS_OBJECTS * scale}
    save(directory / "kill.json", [kill("team-0", "orders-1")])
    many = [kill(f"team-{index % databases}", "app-0-0", f"kill-{index}") for index in range(sizes["chaos"])]
    save(directory / "many.json", many)
    (directory / "enforced.yaml").write_text(run(current(), "init", "policy"))
    (directory / "watching.yaml").write_text(run(current(), "init", "policy", "--audit"))

    def measure(line: str, expected: str, *flags: str) -> Cost:
        return cost.of_command([str(current()), *shlex.split(line), *flags], directory, expected.format(**sizes))

    for line, expected in ON_SNAPSHOT.items():
        yield "Command, on a snapshot", f"`{line}`", measure(line, expected, "--world=world.json", NOW)
    with kubeconfig({"bench": ApiServer(objects)}) as access:
        for line, expected in ON_CLUSTER.items():
            yield "Command, on a cluster", f"`{line}`", measure(line, expected, access)


def gate(directory: Path, scale: int) -> Rows:
    repository.applications(directory / "applications", APPLICATIONS * scale)
    repository.overlays(directory / "overlays", OVERLAYS * scale)
    for root, line, expected in [
        ("applications", "check FILE", "/kill "),
        ("applications", "check . --base HEAD", "DeletionUnconfirmed"),
        ("applications", "risks .", "databases: "),
        ("overlays", "check .", "/kill "),
    ]:
        arguments = line.replace("FILE", "chaos/kill.yaml").split()
        measured = cost.of_command([str(current()), *arguments], directory / root, expected)
        yield f"Command, on {root}", f"`{line}`", measured


def review(operation: str, old: Object | None, new: Object | None, plural: str) -> Object:
    subject = new or old
    assert subject
    group, _, version = subject["apiVersion"].rpartition("/")
    request = {
        "uid": "bench",
        "kind": {"group": group, "version": version, "kind": subject["kind"]},
        "resource": {"group": group, "version": version, "resource": plural},
        "name": subject["metadata"]["name"],
        "namespace": "team-0",
        "operation": operation,
        "dryRun": True,
        "userInfo": {"username": "engineer"},
        "oldObject": old,
        "object": new,
    }
    return {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": request}


def webhook(objects: list[Object]) -> Rows:
    own = {(item["kind"], item["metadata"]["name"]): item for item in recorded.database("cloudnative-pg", 0)}
    database, primary = own["Cluster", "orders"], own["Pod", "orders-1"]
    upgraded = database | {"spec": database["spec"] | {"imageName": "postgresql:16.10"}}
    requests = {
        "Chaos that is allowed": (
            "validate",
            review("CREATE", None, kill("team-0", "app-0-0"), "podchaos"),
            '"allowed":true',
        ),
        "Chaos that is denied": (
            "validate",
            review("CREATE", None, kill("team-0", "orders-1"), "podchaos"),
            "PrimaryAtRisk",
        ),
        "The deletion of a primary": ("validate", review("DELETE", primary, None, "pods"), "PrimaryAtRisk"),
        "A major upgrade": ("validate", review("UPDATE", database, upgraded, "clusters"), "MajorVersionChanged"),
        "The deletion of a database": ("validate", review("DELETE", database, None, "clusters"), "DeletionUnconfirmed"),
        "Backup defaults": ("mutate", review("CREATE", None, database, "clusters"), '"allowed":true'),
    }
    with served(WatchedServer(objects), requests["Chaos that is allowed"][1]) as replica:
        for name, (path, body, expected) in requests.items():
            yield "Webhook", name, cost.of_request(partial(replica.post, path, body), expected, replica.pid)


def fetch(request: Request) -> str:
    with urlopen(request) as response:
        return str(response.read().decode())


def console(directory: Path) -> Rows:
    command = [str(current()), "ui", "--world=world.json", NOW]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, cwd=directory) as process:
        try:
            assert process.stdout
            link = process.stdout.readline().split()[1]
            for path, expected in PAGES.items():
                measured = cost.of_request(partial(fetch, Request(link + path)), expected, process.pid)
                yield "Console", f"The page `{path.partition('?')[0]}`", measured

            [csrf] = re.findall(r'name="csrf" value="(.*?)"', fetch(Request(link + "what-if")))
            form = urlencode({"csrf": csrf, "object": json.dumps(kill("team-0", "orders-1"))}).encode()
            request = Request(link + "what-if", form, {"Origin": link.rsplit("/", 2)[0]})
            yield (
                "Console",
                "A verdict in What if",
                cost.of_request(partial(fetch, request), "PrimaryAtRisk", process.pid),
            )
        finally:
            process.kill()


def measure_all(scale: int, seed: int) -> Rows:
    objects = list(recorded.cluster(DATABASES, scale, seed))
    with tempfile.TemporaryDirectory() as scratch:
        directory = Path(scratch)
        save(directory / "world.json", objects)
        yield from webhook(objects)
        yield from commands(objects, directory, scale)
        yield from gate(directory, scale)
        yield from console(directory)


def duration(seconds: float) -> str:
    return f"{seconds:.2f} s" if seconds >= 1 else f"{seconds * 1000:.3g} ms"


if __name__ == "__main__":
    seed = int(sys.argv[1]) if sys.argv[1:] else random.randrange(10**6)
    print(f"The seed is {seed}.\n")
    print("| Interface | Feature | Time | Ten times the input | Ratio | Memory | Ten times the input | Ratio |")
    print("|---|---|--:|--:|--:|--:|--:|--:|")

    usual = list(measure_all(1, seed))
    for (interface, feature, small), (_, _, large) in zip(usual, measure_all(10, seed), strict=True):
        times = f"{duration(small.seconds)} | {duration(large.seconds)} | {large.seconds / small.seconds:.1f}x"
        memory = f"{small.megabytes:.0f} MB | {large.megabytes:.0f} MB | {large.megabytes / small.megabytes:.1f}x"
        print(f"| {interface} | {feature} | {times} | {memory} |", flush=True)
