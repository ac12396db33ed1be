"""Tries to open a TCP connection about ten times a second, and prints the time at which that first succeeds.

Usage: connect.py ADDRESS PORT SECONDS
"""

import socket
import sys
import time


def main(address: str, port: str, seconds: str) -> None:
    deadline = time.time() + float(seconds)
    while time.time() < deadline:
        try:
            socket.create_connection((address, int(port)), timeout=0.1).close()
        except OSError:
            time.sleep(0.02)
        else:
            print(time.time())
            return


if __name__ == "__main__":
    main(*sys.argv[1:])
