"""A reader of the documentation, who types its commands in a fresh clone."""

import os
import re
import shlex
from dataclasses import dataclass, replace
from pathlib import Path

from harness import programs, registry
from harness.node import PATH, Node
from harness.system import REPOSITORY, attempt, run

# A block of commands, and the output of the last one if a `text` block follows.
BLOCK = re.compile(r"```sh\n(.*?)```(?:\n\n```text\n(.*?)```)?", re.DOTALL)


@dataclass(frozen=True)
class Command:
    line: str
    output: str = ""

    @property
    def exit_code(self) -> int:
        """The code in the comment `# exits with N`, or else 0."""
        comment = re.search(r"# exits with (\d+)", self.line)
        return int(comment[1]) if comment else 0


def commands(page: str, first: str = "", last: str = "") -> list[Command]:
    """Returns the commands of a page, by default from its first section to its last."""
    sections = (REPOSITORY / page).read_text().replace("\\\n", "").split("\n## ")
    headings = [section.partition("\n")[0] for section in sections]
    selected = sections[headings.index(first) if first else 0 : headings.index(last) + 1 if last else None]
    found: list[Command] = []
    for block, output in BLOCK.findall("\n".join(selected)):
        found += [Command(line) for line in block.splitlines() if line and not line.startswith("#")]
        found[-1] = replace(found[-1], output=output)
    assert found, f"{page} has no commands there"
    return found


class Reader:
    """Has a home directory, a clone, kubectl, Helm and skopeo, but no firebreak."""

    def __init__(self, node: Node, home: Path) -> None:
        self.clone = home / "firebreak"
        self.typed: list[str] = []
        self.clone.mkdir()
        for entry in REPOSITORY.iterdir():
            if entry.name not in (".git", "target"):
                (self.clone / entry.name).symlink_to(entry)
        # `make binary` has compiled this, unless it was given. Debug information would only slow down the push.
        (self.clone / "target/image").mkdir(parents=True)
        run("strip", "--strip-debug", "-o", self.clone / "target/image/firebreak", programs.current())

        insecure = home / ".config/containers/registries.conf"
        insecure.parent.mkdir(parents=True)
        insecure.write_text(f'[[registry]]\nlocation = "{registry.ADDRESS}"\ninsecure = true\n')

        # Each reader has a repository of its own, so that the kubelet has to pull from it.
        self.registry = f"{registry.ADDRESS}/{home.name.replace('_', '')}"
        tools = f"{programs.go_binaries()}:{programs.go_binaries('helm')}"
        self._online = [*node.enter, f"HOME={home}", f"PATH={home}/.local/bin:{tools}:{PATH}"]
        # The clone has no Git history, so it is not a tagged release.
        self._offline = ["env", "TRIAL=1", "SOURCE_DATE_EPOCH=0", f"PATH={tools}:{os.environ['PATH']}"]
        if "libc.so" in attempt("ldd", programs.current()).stdout:
            self._offline.append("LIBC=gnu")

    def follow(self, commands: list[Command], directory: str = ".") -> dict[str, str]:
        """Runs commands, checks them against the page, and returns the last output of each."""
        return {command.line: self._type(command, self.clone / directory) for command in commands}

    def _type(self, command: Command, directory: Path) -> str:
        line, prefix = command.line.replace("cargo run -- ", "target/image/firebreak "), self._online
        if line.startswith("make "):
            # Builds need this machine's toolchains and network. They skip the compilation, which is done.
            line, prefix = line.replace("make", "make --old-file=binary", 1), self._offline
        script = f"exec 2>&1; cd {shlex.quote(str(directory))}\n{line}"
        result = attempt(*prefix, f"REGISTRY={self.registry}", "bash", "-euo", "pipefail", "-c", script)
        print(f"$ {command.line}\n{result.stdout}")
        assert result.returncode == command.exit_code, command.line
        printed = " ".join(result.stdout.split())
        for shown in command.output.splitlines():
            assert shown == "..." or " ".join(shown.split()) in printed, shown
        self.typed.append(command.line)
        return result.stdout
