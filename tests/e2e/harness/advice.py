"""Follows the commands that firebreak prints, as a user who pastes them does."""

import os
import re
import subprocess
from pathlib import Path

from harness import programs
from harness.system import Argument, attempt

COMMAND = re.compile(r"^ +((?:\(umask|kubectl|firebreak) .*)$", re.MULTILINE)


class Shell:
    """A user's shell in one directory. It prints all that the user would see."""

    def __init__(self, enter: list[str], directory: Path) -> None:
        self._enter = enter
        self._directory = directory
        (directory / "firebreak").symlink_to(programs.current())

    def attempt(self, line: str) -> subprocess.CompletedProcess[str]:
        directory = os.fspath(self._directory)
        command: list[Argument] = ["bash", "-e", "-c", f'cd "$0"; PATH="$0:$PATH"; exec 2>&1; {line}']
        result = attempt(*self._enter, *command, directory)
        print(f"$ {line}\n{result.stdout}")
        return result

    def run(self, line: str, exit_code: int = 0) -> str:
        result = self.attempt(line)
        assert result.returncode == exit_code, result.stdout
        return result.stdout

    def follow(self, output: str, containing: str = "") -> str:
        """Runs the printed commands that contain a text, unchanged and in order."""
        commands = [command for command in COMMAND.findall(output) if containing in command]
        assert commands, output
        run = self._run_despite_existing if "Ignore AlreadyExists" in output else self.run
        return "".join(run(command) for command in commands)

    def _run_despite_existing(self, line: str) -> str:
        result = self.attempt(line)
        errors = re.findall(r"^[Ee]rror.*", result.stdout, re.MULTILINE)
        assert result.returncode == 0 or (errors and all("(AlreadyExists)" in error for error in errors)), result.stdout
        return result.stdout

    def delete_as_advised(self, deletion: str) -> str:
        """Does all that the denial of a deletion says, and sends it again. Returns what that prints."""
        self.follow(self.run(deletion, exit_code=1))
        return self.run(deletion)

    def undelete_as_advised(self, database: str, options: str = "") -> str:
        """Runs `undelete`, and what it asks for, until it succeeds."""
        command = f"firebreak undelete {database} --yes {options}".rstrip()
        for _ in range(4):
            result = self.attempt(command)
            if result.returncode == 0:
                return result.stdout
            if inspection := re.search(r"^ +(firebreak .* --inspect)$", result.stdout, re.MULTILINE):
                *_, chosen = COMMAND.findall(self.attempt(f"{inspection[1]} --yes").stdout)
                command = f"{chosen} --yes"
            else:
                self.follow(result.stdout, "kubectl")
        raise AssertionError(result.stdout)
