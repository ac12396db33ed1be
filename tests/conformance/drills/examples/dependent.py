"""Stands in for an application whose every request needs all its dependencies. It runs in a pod.

Usage: dependent.py HOST:PORT...

It logs `TIME HOST:PORT` for each connection that gets no answer, and serves the request anyway. With FALLBACK=off, it
answers with 500 instead.
"""

import os
import signal
import socket
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

HAS_FALLBACK = os.environ.get("FALLBACK") != "off"


def answers(dependency: str) -> bool:
    host, port = dependency.split(":")
    try:
        socket.create_connection((host, int(port)), timeout=0.5).close()
    except TimeoutError:
        os.write(sys.stdout.fileno(), f"{time.time()} {dependency}\n".encode())
        return False
    return True


class Application(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        silent = [dependency for dependency in sys.argv[1:] if not answers(dependency)]
        self.send_response(500 if silent and not HAS_FALLBACK else 200)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


if __name__ == "__main__":
    # The first process of a container ignores a signal for which it has no handler.
    signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
    ThreadingHTTPServer(("", 8080), Application).serve_forever()
