"""Runs `firebreak undelete`, and the commands that firebreak prints."""

import fcntl
import os
import re
import signal
import subprocess
from contextlib import suppress

from conformance.cluster import Cluster
from harness import programs
from harness.system import run, until

DONE = re.compile(r"^done: .*\n", re.MULTILINE)


def printed_commands(output: str) -> list[str]:
    return re.findall(r"^ +(kubectl .*)$", output, re.MULTILINE)


def follow(cluster: Cluster, output: str, containing: str = "") -> None:
    """Runs the printed commands that match a pattern, unchanged and in order."""
    commands = [command for command in printed_commands(output) if re.search(containing, command)]
    assert commands, output
    for command in commands:
        run(*cluster.enter, "sh", "-ec", command)


def kill_after_first_write(cluster: Cluster, database: str) -> str | None:
    """Returns the `done:` line at which undelete was killed, or None if it succeeded without a write.

    The kernel stops the process whenever it prints, so it cannot start its next write before the kill.
    """
    command = [*cluster.enter, str(programs.current()), "undelete", database, "--yes"]
    # The shell waits until the pipe is set up.
    gated = ["sh", "-c", 'read -r _; exec "$@"', "-", *command]
    with subprocess.Popen(gated, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        assert process.stdin
        assert process.stdout
        pipe, output = process.stdout.fileno(), ""
        fcntl.fcntl(pipe, fcntl.F_SETOWN, process.pid)
        fcntl.fcntl(pipe, fcntl.F_SETSIG, signal.SIGSTOP)
        fcntl.fcntl(pipe, fcntl.F_SETFL, os.O_ASYNC | os.O_NONBLOCK)
        process.stdin.close()
        states = os.WSTOPPED | os.WEXITED | os.WNOHANG | os.WNOWAIT
        try:
            while process.poll() is None:
                until("undelete to print", lambda: os.waitid(os.P_PID, process.pid, states), timeout=600, interval=0.02)
                with suppress(BlockingIOError):
                    output += os.read(pipe, 1 << 16).decode()
                if done := DONE.search(output):
                    return done[0].strip()
                process.send_signal(signal.SIGCONT)
        finally:
            process.kill()
            print(output)
    assert process.returncode == 0, output
    return None
