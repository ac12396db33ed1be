"""Simulated API servers on loopback. They serve fixed objects, and can be slow or frozen."""

import json
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import yaml

from harness.node import Object
from harness.system import REPOSITORY

OWN_KINDS = ["EmergencyStop", "ExperimentRun", "ExperimentSuite", "HistoryPage", "SanctionedExperiment"]


def load(*patterns: str) -> list[Object]:
    files = [file for pattern in patterns for file in sorted(REPOSITORY.glob(pattern))]
    documents = [document for file in files for document in yaml.safe_load_all(file.read_text()) if document]
    return [item for document in documents for item in document.get("items", [document])]


def list_path(api: str, kind: str) -> str:
    plural = (kind.lower().removesuffix("s") + "s").replace("policys", "policies")
    return f"/apis/{api}/{plural}" if "/" in api else f"/api/v1/{plural}"


def responses(objects: list[Object]) -> dict[str, bytes]:
    """Returns the body of each discovery and list path."""
    kinds: dict[tuple[str, str], list[Object]] = {("firebreak.dev/v1alpha1", kind): [] for kind in OWN_KINDS}
    kinds["apiextensions.k8s.io/v1", "CustomResourceDefinition"] = []
    for item in objects:
        kinds.setdefault((item["apiVersion"], item["kind"]), []).append(item)
    bodies: dict[str, Object] = {"/apis": {"groups": []}}
    for (api, kind), items in kinds.items():
        group, _, version = api.rpartition("/")
        root, _, plural = list_path(api, kind).rpartition("/")
        if group and root not in bodies:
            bodies["/apis"]["groups"].append({"name": group, "versions": [{"version": version}]})
        resource = {"name": plural, "kind": kind, "verbs": ["list", "watch"]}
        bodies.setdefault(root, {"resources": []})["resources"].append(resource)
        bodies[f"{root}/{plural}"] = {"metadata": {"resourceVersion": "1"}, "items": items}
    return {path: json.dumps(body, default=lambda time: time.isoformat()).encode() for path, body in bodies.items()}


class ApiServer(ThreadingHTTPServer):
    request_queue_size = 128

    def __init__(self, objects: list[Object], delay: float = 0) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.bodies, self.delay = responses(objects), delay
        self.created_stops: list[Object] = []
        self.dry_run_error = "Forbidden"
        self.thawed = threading.Event()
        self.thawed.set()


class Handler(BaseHTTPRequestHandler):
    server: ApiServer
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self) -> None:
        with suppress(ConnectionError):
            super().handle()

    def log_message(self, *_: object) -> None:
        pass

    def reply(self, code: int, body: bytes = b"") -> None:
        self.server.thawed.wait()
        time.sleep(self.server.delay)
        status = {"kind": "Status", "status": "Failure", "code": code, "message": self.responses[code][0]}
        body = body or json.dumps(status).encode()
        self.send_response(code)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self) -> None:
        path, _, query = self.path.partition("?")
        if path not in self.server.bodies:
            self.reply(404)
        elif "sendInitialEvents" in query:
            self.reply(422)
        elif "watch=" in query:
            self.send_response(200)
            self.end_headers()
            self.rfile.read()
        else:
            self.reply(200, self.server.bodies[path])

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if "/emergencystops" in self.path and "dryRun" not in self.path:
            self.server.created_stops.append(json.loads(body))
            self.reply(201, body)
        elif "dryRun" in self.path:
            self.reply(
                403, json.dumps({"status": "Failure", "code": 403, "message": self.server.dry_run_error}).encode()
            )
        else:
            self.reply(403)


@contextmanager
def kubeconfig(servers: dict[str, ApiServer]) -> Iterator[str]:
    """Runs the servers, and returns the flag for a kubeconfig with a context for each."""
    with ExitStack() as stack:
        config: Object = {"apiVersion": "v1", "kind": "Config", "clusters": [], "contexts": []}
        for name, server in servers.items():
            threading.Thread(target=stack.enter_context(server).serve_forever, args=[0.05], daemon=True).start()
            stack.callback(server.shutdown)
            stack.callback(server.thawed.set)
            config["clusters"].append({"name": name, "cluster": {"server": f"http://127.0.0.1:{server.server_port}"}})
            config["contexts"].append({"name": name, "context": {"cluster": name}})
        config["current-context"] = next(iter(servers))
        path = Path(stack.enter_context(tempfile.TemporaryDirectory()), "kubeconfig")
        path.write_text(json.dumps(config))
        yield f"--kubeconfig={path}"
