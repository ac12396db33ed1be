"""Reads a user manual: its commands with their output, its code spans and its YAML, and a changelog's upgrade steps."""

import re
import shlex
import textwrap
from dataclasses import dataclass, field
from pathlib import Path

FENCE = re.compile(r"^ *(?P<fence>`{3,})(?P<language>[^\n`]*)\n(?P<text>.*?)^ *(?P=fence)$", re.DOTALL | re.MULTILINE)
SPAN = re.compile(r"`([^`\n]+)`")
SEPARATORS = {"|", "||", "&&", ";", "(", ")"}
REDIRECTIONS = {">", ">>", "<"}


@dataclass
class Line:
    """A line that the reader types."""

    page: str
    text: str
    # What the page shows as its output. A line `...` stands for any lines.
    output: str = ""


@dataclass(frozen=True)
class Snippet:
    page: str
    text: str


@dataclass
class Manual:
    lines: list[Line] = field(default_factory=list)
    spans: list[Snippet] = field(default_factory=list)
    yaml_blocks: list[Snippet] = field(default_factory=list)
    # Pages whose examples are policy tests, with their expected verdicts.
    test_pages: list[str] = field(default_factory=list)


def user_files(tree: Path, *suffixes: str) -> list[str]:
    """Returns the files of the manual. The pages for firebreak's own developers promise nothing to users."""
    paths = [
        tree / "README.md",
        *(path for name in ("docs", "examples", "policies") for path in tree.glob(f"{name}/**/*")),
    ]
    names = [str(path.relative_to(tree)) for path in paths if path.suffix in suffixes]
    return sorted(name for name in names if not name.startswith("docs/development/"))


def read_manual(tree: Path) -> Manual:
    manual = Manual()
    for page in user_files(tree, ".md"):
        add_page(manual, page, (tree / page).read_text())
    return manual


def add_page(manual: Manual, page: str, markdown: str) -> None:
    end_of_commands = None
    for block in FENCE.finditer(markdown):
        language, text = block["language"], textwrap.dedent(block["text"])
        follows_commands = end_of_commands is not None and not markdown[end_of_commands : block.start()].strip()
        end_of_commands = None

        if language in ("sh", "bash"):
            lines = text.replace("\\\n", " ").splitlines()
            manual.lines += [Line(page, line.strip()) for line in lines if line.strip()]
            end_of_commands = block.end()
        elif language == "console":
            for session in re.split(r"^\$ ", text, flags=re.MULTILINE)[1:]:
                command, _, output = session.replace("\\\n", " ").partition("\n")
                manual.lines.append(Line(page, command, output))
        elif language == "text" and follows_commands:
            manual.lines[-1].output = text
        elif language == "yaml":
            manual.yaml_blocks.append(Snippet(page, text))
        elif language.startswith("yaml object") and page not in manual.test_pages:
            manual.test_pages.append(page)

    prose = FENCE.sub("", markdown)
    manual.spans += [Snippet(page, span) for span in dict.fromkeys(SPAN.findall(prose))]


def simple_commands(line: str) -> list[list[str]]:
    """Splits a line of shell into the words of each of its commands, without comments and redirections."""
    lexer = shlex.shlex(line.replace("cargo run -- ", "firebreak "), posix=True, punctuation_chars=True)
    lexer.whitespace_split = True

    commands: list[list[str]] = [[]]
    for word in lexer:
        if word in SEPARATORS:
            commands.append([])
        elif word in REDIRECTIONS:
            lexer.get_token()
        else:
            commands[-1].append(word)
    return [command for command in commands if command]


def shows(shown: str, printed: str) -> bool:
    """Whether a page's output is what was printed."""
    lines = [line.rstrip() for line in shown.rstrip().splitlines()]
    pattern = "".join(r"(?:.*\n)*?" if line == "..." else re.escape(line) + r"\n" for line in lines)
    return bool(re.fullmatch(pattern, "".join(f"{line.rstrip()}\n" for line in printed.rstrip().splitlines())))


def upgrade_steps(changelog: str, version: str) -> list[str]:
    """Returns the old spellings in the first column of the steps in the changelog's newest section."""
    newest = changelog.split("\n## ")[1]
    section = newest.partition(f"\n### Upgrading from {version}\n")[2].split("\n### ")[0]
    rows = [line.split(" | ")[0] for line in section.splitlines() if line.startswith("| ")]
    return [spelling for cell in rows for spelling in SPAN.findall(cell)]
