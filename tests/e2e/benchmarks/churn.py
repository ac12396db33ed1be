"""Measures a replica while 200 pods change each second, at 10,000 pods and at 100,000 with 5,000 databases.

The replica is the leader, and watches a simulated API server. Each pod in turn stops being ready, is deleted, is
created again and becomes ready, and its owner's status follows. The figures are medians of five runs.
Arguments replace the two numbers of databases.

It then measures one pod's change in a namespace of 1,000 pods and in one of 10,000, while nothing else changes.
"""

import http.client
import itertools
import json
import os
import random
import socket
import ssl
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from benchmarks.cost import megabytes
from benchmarks.synthetic import CHAOS, workload, world
from harness.fleet import kubeconfig
from harness.node import Object
from harness.programs import current
from harness.system import until
from harness.watches import WatchedServer

CHANGES_PER_SECOND = 200
SECONDS = 30
RUNS = 5
POLL_INTERVAL = 0.005
POLICY = {
    "apiVersion": "firebreak.dev/v1alpha1",
    "kind": "BlastRadiusPolicy",
    "metadata": {"name": "bench", "uid": "bench"},
    "spec": {"limits": {"database": {"primary": "Never"}}},
}
# The verdict on a kill of db-0-1 says whether the replica takes that pod for the primary.
PROBED = list(workload("db-0", "team-0", 3, {"application": "patroni", "cluster-name": "db-0"}))[2]
REVIEW = {
    "apiVersion": "admission.k8s.io/v1",
    "kind": "AdmissionReview",
    "request": {
        "uid": "bench",
        "kind": {"group": "chaos-mesh.org", "version": "v1alpha1", "kind": "PodChaos"},
        "resource": {"group": "chaos-mesh.org", "version": "v1alpha1", "resource": "podchaos"},
        "name": "kill",
        "namespace": "team-0",
        "operation": "CREATE",
        "dryRun": True,
        "userInfo": {"username": "engineer"},
        "object": CHAOS,
    },
}


def cluster(databases: int) -> list[Object]:
    objects = list(world(databases, only_cloudnative_pg=False, backups=1))
    for number, pod in enumerate(item for item in objects if item["kind"] == "Pod"):
        name = pod["metadata"]["name"]
        pod["metadata"]["labels"] |= {"statefulset.kubernetes.io/pod-name": name, "helm.sh/chart": "shop-1.2.3"}
        pod["status"]["podIP"] = f"127.{1 + number // 65536}.{number // 256 % 256}.{number % 256}"
        if name.startswith("db-"):
            pod["spec"]["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": f"data-{name}"}}]
    for owner in [item for item in objects if item["kind"] == "StatefulSet"]:
        spec = {"selector": owner["spec"]["selector"]["matchLabels"]}
        objects.append({"apiVersion": "v1", "kind": "Service", "metadata": owner["metadata"], "spec": spec})
    names = {item["metadata"].get("namespace", "default") for item in objects}
    return [
        *objects,
        POLICY,
        *({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in names),
    ]


def churn(server: WatchedServer, objects: list[Object], stopped: threading.Event) -> None:
    owners = {item["metadata"]["name"]: item for item in objects if item["kind"] in ("Cluster", "StatefulSet")}
    pods = [item for item in objects if item["kind"] == "Pod" and not item["metadata"]["name"].startswith("db-0-")]
    random.Random(1).shuffle(pods)
    waiting = itertools.cycle(pods)
    steps = [("MODIFIED", False), ("DELETED", False), ("ADDED", False), ("MODIFIED", True)]
    # The steps of one pod are a second apart.
    underway = deque((next(waiting), index % len(steps)) for index in range(CHANGES_PER_SECOND))
    due = time.monotonic()
    while not stopped.wait(due - time.monotonic()):
        pod, step = underway.popleft()
        event, is_ready = steps[step]
        server.send(event, pod if is_ready else pod | {"status": {"phase": "Pending"}})
        if event == "MODIFIED":
            server.send(event, owners[pod["metadata"]["name"].rpartition("-")[0]])
        underway.append((next(waiting), 0) if is_ready else (pod, step + 1))
        due += 1 / CHANGES_PER_SECOND


class Replica:
    def __init__(self, pid: int, port: int, certificate: str) -> None:
        self.pid = pid
        context = ssl.create_default_context(cafile=certificate)
        self.connection = http.client.HTTPSConnection("127.0.0.1", port, context=context, timeout=30)
        self.latencies: list[float] = []

    def post(self, path: str, review: Object) -> str:
        self.connection.request("POST", f"/{path}", json.dumps(review), {"Content-Type": "application/json"})
        return self.connection.getresponse().read().decode()

    def allows_kill(self) -> bool:
        start = time.perf_counter()
        response = json.loads(self.post("validate", REVIEW))["response"]
        self.latencies.append(time.perf_counter() - start)
        assert response["allowed"] or "primary" in response["status"]["message"], response
        return bool(response["allowed"])

    def allows(self, review: Object) -> bool:
        try:
            return bool(json.loads(self.post("validate", review))["response"]["allowed"])
        except (OSError, ValueError):
            return False
        finally:
            self.connection.close()

    def cpu_seconds(self) -> float:
        fields = Path(f"/proc/{self.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


@contextmanager
def served(server: WatchedServer, allowed: Object) -> Iterator[Replica]:
    """Runs a replica, which is ready once it admits a review."""
    with tempfile.TemporaryDirectory() as directory, kubeconfig({"bench": server}) as access:
        certificate = f"{directory}/tls.crt"
        key = f"{directory}/tls.key"
        request = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=bench"]
        request += ["-addext", "subjectAltName=IP:127.0.0.1", "-out", certificate, "-keyout", key]
        subprocess.run(request, check=True, capture_output=True)
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        flags = [f"--listen=127.0.0.1:{port}", "--ops=127.0.0.1:0", "--certificates-mode=Files"]
        flags += [f"--certificates-certificate={certificate}", f"--certificates-key={key}"]
        log = Path(directory, "log")
        with (
            log.open("w") as out,
            subprocess.Popen([current(), "serve", access, *flags], stdout=out, stderr=out) as run,
        ):
            try:
                replica = Replica(run.pid, port, certificate)
                until("the replica to be ready", lambda: replica.allows(allowed), timeout=90, interval=1)
                yield replica
            except Exception:
                print(log.read_text()[-4000:], file=sys.stderr)
                raise
            finally:
                run.kill()


def delays(server: WatchedServer, replica: Replica, poll_interval: float = POLL_INTERVAL) -> Iterator[float]:
    """Yields the time from each change of a role to the first verdict that reflects it."""
    pauses = random.Random(2)
    end = time.monotonic() + SECONDS
    for role in itertools.cycle(["primary", "replica"]):
        time.sleep(pauses.uniform(0, 0.3))
        start = time.monotonic()
        if start > end:
            return
        PROBED["metadata"]["labels"]["role"] = role
        server.send("MODIFIED", PROBED)
        while replica.allows_kill() != (role == "replica"):
            assert time.monotonic() < end + SECONDS, "the verdict did not follow the change"
            time.sleep(poll_interval)
        yield time.monotonic() - start


def measure(databases: int) -> dict[str, float]:
    objects = cluster(databases)
    server = WatchedServer(objects)
    stopped = threading.Event()
    with served(server, REVIEW) as replica:
        time.sleep(SECONDS * 2 / 3)
        assert any("/leases/" in path for path in server.bodies), "the replica is not the leader"
        steady = megabytes(replica.pid, "VmRSS")
        startup = megabytes(replica.pid, "VmHWM")
        Path(f"/proc/{replica.pid}/clear_refs").write_text("5")
        threading.Thread(target=churn, args=[server, objects, stopped], daemon=True).start()
        before = replica.cpu_seconds()
        time.sleep(SECONDS)
        cpu = (replica.cpu_seconds() - before) / SECONDS
        replica.latencies.clear()
        waited = list(delays(server, replica))
        stopped.set()
        return {
            "change to verdict, median (ms)": statistics.median(waited) * 1000,
            "change to verdict, longest (ms)": max(waited) * 1000,
            "CPU (% of a core)": cpu * 100,
            "verdict, median (ms)": statistics.median(replica.latencies) * 1000,
            "verdict, 99th percentile (ms)": statistics.quantiles(replica.latencies, n=100)[98] * 1000,
            "memory at rest (MB)": steady,
            "peak at startup (MB)": startup,
            "peak under churn (MB)": megabytes(replica.pid, "VmHWM"),
        }


def delay_in_namespace(pods: int) -> float:
    """Returns the median time from a change to its verdict, in milliseconds, in a namespace of this size."""
    objects = cluster(5)
    present = sum(item["kind"] == "Pod" for item in objects)
    for index in range((pods - present) // 3):
        objects += workload(f"filler-{index}", "team-0", 3, {"app": f"filler-{index}"})

    server = WatchedServer(objects)
    with served(server, REVIEW) as replica:
        # A pause between two requests would hide a delay of a few milliseconds.
        return statistics.median(delays(server, replica, poll_interval=0)) * 1000


if __name__ == "__main__":
    small, large = [int(argument) for argument in sys.argv[1:]] or [500, 5000]
    runs = [(measure(small), measure(large)) for _ in range(RUNS)]
    print(f"| measure | {small * 20:,} pods | {large * 20:,} pods | ratio |\n|---|--:|--:|--:|")
    for name in runs[0][0]:
        medians = [statistics.median(run[size][name] for run in runs) for size in (0, 1)]
        ratios = [second[name] / first[name] for first, second in runs]
        ratio = f"{statistics.median(ratios):.1f} ({min(ratios):.1f} to {max(ratios):.1f})"
        print(f"| {name} | {medians[0]:.1f} | {medians[1]:.1f} | {ratio} |")

    usual, crowded = delay_in_namespace(1_000), delay_in_namespace(10_000)
    print(f"\nIn a namespace of 1,000 pods: {usual:.1f} ms. Of 10,000: {crowded:.1f} ms, or {crowded / usual:.1f}x.")
