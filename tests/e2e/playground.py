"""Starts a real node with firebreak and PostgreSQL under Patroni, and shows a failover. Runs until Ctrl-C."""

import shlex
import signal
import subprocess
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

from harness import programs, shop
from harness.client import Client
from harness.firebreak import Firebreak
from harness.node import Node, started, unsupported
from harness.postgres import Postgres

RUN = ["firebreak", "run", "shop/primary-fails-over", "--wait"]


def show_failover(node: Node) -> None:
    print("Installing firebreak, and starting three PostgreSQL members under Patroni...")
    shop.create(node)
    postgres = Postgres(node)
    Firebreak(node).install()
    postgres.wait_healthy()
    postgres.back_up()
    client = Client(node, postgres)
    node.apply("experiments/primary-fails-over.yaml")

    start = client.next_write()
    print(f"\nThe primary is {postgres.primary()}, and a client writes to it.\n\n$ {shlex.join(RUN)}")
    subprocess.run([*node.enter, *RUN], check=False)
    print(f"\nThe primary is now {postgres.primary()}. The client saw: {client.since(start)}.")

    enter = node.state / "enter"
    enter.write_text(f'#!/bin/sh\nexec {shlex.join(node.enter)} "$@"\n')
    enter.chmod(0o700)
    print("\nThe node runs until you press Ctrl-C. In another terminal, as root:\n")
    print(f"  {enter} kubectl --namespace shop get pods --label-columns role --watch")
    print(f"  {enter} kubectl --namespace shop logs --follow --tail 1 pg-client")
    print(f"  {enter} {shlex.join(RUN)}")


def main() -> None:
    if reason := unsupported():
        sys.exit(reason)
    programs.current()
    print("Starting the node...")
    with (
        suppress(KeyboardInterrupt),
        tempfile.TemporaryDirectory(prefix="firebreak-e2e-") as state,
        started(Path(state)) as node,
    ):
        show_failover(node)
        signal.pause()


if __name__ == "__main__":
    main()
