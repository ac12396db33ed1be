"""An application whose health endpoint fails while it cannot connect to its database, and logs that.

Usage: application.py HOST PORT
"""

import socket
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Health(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        try:
            socket.create_connection((sys.argv[1], int(sys.argv[2])), timeout=1).close()
            self.send_response(200)
        except OSError:
            self.send_response(503)
        self.end_headers()


if __name__ == "__main__":
    ThreadingHTTPServer(("", 8080), Health).serve_forever()
