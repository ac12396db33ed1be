"""An application that falls back while its dependencies fail. It also serves as those dependencies.

It prints the result of each call to one. With FALLBACK=off, it passes the failure on.
"""

import json
import os
import signal
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.error import HTTPError
from urllib.request import urlopen

HAS_FALLBACK = os.environ.get("FALLBACK") != "off"


def call(service: str) -> bool:
    try:
        with urlopen(f"http://{service}/", timeout=1) as response:
            result = str(response.status)
    except HTTPError as error:
        result = str(error.code)
    except OSError:
        result = "unreachable"
    sys.stdout.write(f"{time.time()} {service} {result}\n")
    sys.stdout.flush()
    return result == "200"


class Application(BaseHTTPRequestHandler):
    pending = 0

    def do_GET(self) -> None:
        is_up = True
        body: dict[str, object] = {}
        if self.path == "/health/completion":
            is_up = call("ai-api")
            body = {"model": "remote" if is_up else "local"}
        elif self.path == "/health/upload":
            is_up = call("s3")
            Application.pending = 0 if is_up else Application.pending + 1
            body = {"store": "s3" if is_up else "cache", "pending": Application.pending}
        self.send_response(200 if is_up or HAS_FALLBACK else 500)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def log_message(self, *_: object) -> None:
        pass


if __name__ == "__main__":
    # It keeps serving until its Service has dropped it.
    signal.signal(signal.SIGTERM, lambda *_: signal.alarm(3))
    signal.signal(signal.SIGALRM, lambda *_: os._exit(0))
    ThreadingHTTPServer(("", 8080), Application).serve_forever()
