"""A simulated API server that streams changes to its watches, and stores what is written to it."""

import json
import queue
from collections import defaultdict

from harness.fleet import ApiServer, Handler, list_path
from harness.node import Object

BOOKMARK_INTERVAL = 20


class WatchedServer(ApiServer):
    def __init__(self, objects: list[Object]) -> None:
        super().__init__(objects)
        self.RequestHandlerClass = WatchHandler
        self.watches: dict[str, list[queue.SimpleQueue[bytes]]] = defaultdict(list)
        self.version = 1

    def event(self, kind: str, item: Object) -> bytes:
        metadata = item["metadata"] | {"resourceVersion": str(self.version)}
        return json.dumps({"type": kind, "object": item | {"metadata": metadata}}).encode() + b"\n"

    def send(self, kind: str, item: Object) -> None:
        """Sends an event to the open watches. Later lists do not show it."""
        self.version += 1
        for watch in self.watches[list_path(item["apiVersion"], item["kind"])]:
            watch.put(self.event(kind, item))


class WatchHandler(Handler):
    server: WatchedServer

    def do_GET(self) -> None:
        path, _, query = self.path.partition("?")
        if "watch=" not in query or path not in self.server.bodies:
            return super().do_GET()
        events: queue.SimpleQueue[bytes] = queue.SimpleQueue()
        self.server.watches[path].append(events)
        self.send_response(200)
        self.end_headers()
        if "sendInitialEvents" in query:
            items = json.loads(self.server.bodies[path])["items"]
            self.wfile.write(b"".join(self.server.event("ADDED", item) for item in items))
            end = {"metadata": {"annotations": {"k8s.io/initial-events-end": "true"}}}
            events.put(self.server.event("BOOKMARK", end))
        while True:
            try:
                self.wfile.write(events.get(timeout=BOOKMARK_INTERVAL))
            except queue.Empty:
                events.put(self.server.event("BOOKMARK", {"metadata": {}}))

    def do_POST(self) -> None:
        item = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        metadata = item.setdefault("metadata", {})
        metadata["resourceVersion"] = str(self.server.version)
        path = self.path.partition("?")[0] + (f"/{metadata.get('name')}" if self.command == "POST" else "")
        self.server.bodies[path] = json.dumps(item).encode()
        self.reply(200, self.server.bodies[path])

    def do_PUT(self) -> None:
        self.do_POST()

    def do_PATCH(self) -> None:
        self.do_POST()
