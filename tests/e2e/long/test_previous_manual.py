"""The commands and examples of the previous release's manual work with today's binary and chart. No node is needed.

The manual comes from the history of Git. The previous release's binary runs each example first. That says whether it
works without a cluster, and with which exit code, so there is no list of commands here. Nor is there a list of
exceptions: a break is excused only by a step in the changelog's table "Upgrading from VERSION".
"""

import json
import re
import shlex
import shutil
import subprocess
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest
import yaml

from harness import programs
from harness.manual import Line, Manual, Snippet, read_manual, shows, simple_commands, upgrade_steps, user_files
from harness.system import REPOSITORY, run

pytestmark = pytest.mark.upgrade

CHART = "manifests/chart"
# The manual's example of a user's repository.
USER_REPOSITORY = "docs/examples/guides/production"
SHIPPED_PATH = re.compile(r"\b(?:docs/examples|examples|manifests|overlays|policies|profiles)/[\w./-]*\w")
# These words make a command run until it is interrupted.
ENDLESS = {"serve", "ui", "--ui", "--watch"}
# The parser checks the type of these placeholders.
PLACEHOLDERS = {"DURATION": "1h", "TIME": "2027-01-01T00:00:00Z", "N": "1", "FORMAT": "json"}


@dataclass(frozen=True)
class Result:
    code: int
    stdout: str
    stderr: str

    @property
    def usage_error(self) -> str:
        """The parser's complaint, if it has one. firebreak's own errors start with its name."""
        return self.stderr.split("\n\n")[0] if self.code == 2 and self.stderr.startswith("error: ") else ""


class Version:
    """A binary with its source tree, and a reader's copy of the previous manual's files. It cannot reach a cluster."""

    def __init__(self, binary: Path, source: Path, home: Path) -> None:
        self.binary, self.source, self.home = binary, source, home
        self.tree, self.repository = home / "tree", home / "repository"

        shutil.copytree(programs.released_source(), self.tree, ignore=shutil.ignore_patterns("src", "tests"))
        shutil.copytree(self.tree / USER_REPOSITORY, self.repository)
        git = ("git", "-C", self.repository, "-c", "user.name=reader", "-c", "user.email=reader@example.com")
        run(*git, "init")
        run(*git, "add", ".")
        run(*git, "commit", "--no-gpg-sign", "--message=first")
        run(*git, "update-ref", "refs/remotes/origin/main", "HEAD")

        # Nothing is inherited, so neither a kubeconfig nor a pod's own credentials are found.
        (home / "kubeconfig").touch(mode=0o600)
        path = f"{programs.go_binaries('helm')}:/usr/local/bin:/usr/bin:/bin"
        self._environment = {"HOME": str(home), "KUBECONFIG": str(home / "kubeconfig"), "PATH": path}

    def execute(self, command: list[str], directory: Path) -> Result:
        done = subprocess.run(
            command, cwd=directory, env=self._environment, input="", capture_output=True, text=True, timeout=300
        )
        return Result(done.returncode, done.stdout, done.stderr)

    def firebreak(self, *arguments: str) -> Result:
        """Runs a command in the manual's tree if it names a file there, and else in the user's repository."""
        names_a_file = any(SHIPPED_PATH.search(word) or word.startswith(("docs/", "examples")) for word in arguments)
        return self.execute([str(self.binary), *arguments], self.tree if names_a_file else self.repository)

    def write(self, name: str, text: str) -> None:
        (self.repository / name).write_text(text)

    def read_yaml(self, path: str) -> Any:
        return yaml.safe_load((self.source / path).read_text())


@dataclass(frozen=True)
class Break:
    """Something of the manual that worked, and no longer does."""

    page: str
    # The command, or the one name that is gone.
    words: list[str]
    problem: str
    # Whether `problem` is an error message that names its cause.
    names_cause: bool = False

    def is_named_by(self, step: str) -> bool:
        spelling = step.removeprefix("firebreak ").split()
        words = {part for word in self.words for part in [word, *re.split(r"[=,]", word)]}
        # The step for one flag does not excuse a command that fails because of another.
        return set(spelling) <= words and (not self.names_cause or spelling[-1] in self.problem)


@dataclass
class Comparison:
    previous: Version
    today: Version
    counts: Counter[str] = field(default_factory=Counter)
    breaks: list[Break] = field(default_factory=list)

    def unexcused(self, steps: list[str]) -> list[Break]:
        return [found for found in self.breaks if not any(found.is_named_by(step) for step in steps)]

    def check(self, **minimums: int) -> None:
        """Prints what was compared. Fails for a break without a step, and if the manual yielded too little."""
        steps = upgrade_steps((REPOSITORY / "CHANGELOG.md").read_text(), programs.released_version())
        print(", ".join(f"{name.replace('_', ' ')}: {count}" for name, count in self.counts.items()))
        for found in self.breaks:
            if step := next(filter(found.is_named_by, steps), None):
                print(f"  excused by the step for `{step}`: {found.page}: {shlex.join(found.words)}")

        problems = [f"{found.page}: {shlex.join(found.words)}: {found.problem}" for found in self.unexcused(steps)]
        assert not problems, "\n".join(["Repair these, or give each a step in CHANGELOG.md:", *problems])
        assert {name: self.counts[name] for name, minimum in minimums.items() if self.counts[name] < minimum} == {}


@pytest.fixture(scope="module")
def manual() -> Manual:
    return read_manual(programs.released_source())


@pytest.fixture
def comparison(tmp_path: Path) -> Iterator[Comparison]:
    previous = Version(programs.released(), programs.released_source(), tmp_path / "previous")
    yield Comparison(previous, Version(programs.current(), REPOSITORY, tmp_path / "today"))
    shutil.rmtree(tmp_path)


def typed_commands(manual: Manual, program: str) -> Iterator[tuple[Line, list[str]]]:
    """Yields the arguments of each command of a program in the manual's blocks."""
    for line in manual.lines:
        for command in simple_commands(line.text):
            if command[0] == program:
                yield line, command[1:]


def compare_command(comparison: Comparison, line: Line, arguments: list[str]) -> None:
    is_endless = bool(ENDLESS & set(arguments))
    typed = [*arguments, "--help"] if is_endless else arguments
    before, now = comparison.previous.firebreak(*typed), comparison.today.firebreak(*typed)
    assert not before.usage_error, f"{line.page}: `{line.text}` was misread, or has never worked"

    # Without a cluster, or with a placeholder for a file, the previous release exits with 2 or more.
    works_offline = before.code in (0, 1) and not is_endless
    # The output of a pipeline is that of another program.
    has_output = works_offline and bool(line.output.strip()) and len(simple_commands(line.text)) == 1
    comparison.counts["ran" if works_offline else "only_parsed"] += 1
    comparison.counts["outputs_compared"] += has_output
    if has_output:
        assert shows(line.output, before.stdout + before.stderr), f"{line.page}: `{line.text}` never printed that"

    if now.usage_error:
        comparison.breaks.append(Break(line.page, arguments, now.usage_error, names_cause=True))
    elif works_offline and now.code != before.code:
        comparison.breaks.append(Break(line.page, arguments, f"exits with {now.code}, not {before.code}\n{now.stderr}"))
    elif has_output and not shows(line.output, now.stdout + now.stderr):
        comparison.breaks.append(Break(line.page, arguments, f"prints\n{now.stdout}{now.stderr}and not\n{line.output}"))


def test_commands_give_their_exit_code_and_output(manual: Manual, comparison: Comparison) -> None:
    for line, arguments in typed_commands(manual, "firebreak"):
        compare_command(comparison, line, arguments)

    comparison.check(ran=30, outputs_compared=18, only_parsed=70)


def parser_rejection(version: Version, arguments: list[str]) -> str:
    """Returns why the parser rejects a part of a command, which may end with a flag that lacks its value."""
    result = version.firebreak(*arguments, "--help")
    if result.code == 0 or result.usage_error.startswith("error: a value is required"):
        return ""
    return result.usage_error or result.stderr


def flags_by_command(version: Version, *command: str) -> dict[tuple[str, ...], set[str]]:
    """Returns the long flags of a command and of its subcommands, from their help."""
    text = version.firebreak(*command, "--help").stdout if command else version.firebreak("help", "--all").stdout
    head, _, options = text.partition("\nOptions:\n")
    found = {command: set(re.findall(r"^ {2,6}(?:-\w, )?(--[\w-]+)", options, re.MULTILINE))} if command else {}

    listing = head.partition("\nCommands:\n" if command else "\nUsage: ")[2]
    for name in re.findall(r"^  (?!help )([a-z-]+)  ", listing, re.MULTILINE):
        found |= flags_by_command(version, *command, name)
    return found


def test_commands_in_the_text_are_accepted(manual: Manual, comparison: Comparison) -> None:
    names = {command[0] for command in flags_by_command(comparison.previous)}
    # The examples for CI have their commands in YAML.
    tree = comparison.previous.tree
    pipelines = [Snippet(path, (tree / path).read_text()) for path in user_files(tree, ".yml")]
    scripts = [
        Snippet(pipeline.page, command)
        for pipeline in [*pipelines, *manual.yaml_blocks]
        for command in re.findall(r"(?:^ *|- |run: )(firebreak [a-z].*)", pipeline.text, re.MULTILINE)
    ]

    for span in [*manual.spans, *scripts]:
        words = span.text.removeprefix("firebreak ").split()
        if words and words[0] in names and (len(words) > 1 or span.text.startswith("firebreak ")):
            [command, *_] = simple_commands(span.text.removeprefix("firebreak "))
            arguments = [PLACEHOLDERS.get(word, word) for word in command]
            if parser_rejection(comparison.previous, arguments):
                comparison.counts["not_a_command"] += 1
                continue

            comparison.counts["only_parsed"] += 1
            if error := parser_rejection(comparison.today, arguments):
                comparison.breaks.append(Break(span.page, arguments, error, names_cause=True))

    comparison.check(only_parsed=200)


def test_flags_in_the_text_are_accepted_by_the_same_commands(manual: Manual, comparison: Comparison) -> None:
    pages = {span.text.split()[0].split("=")[0]: span.page for span in manual.spans if span.text.startswith("--")}
    listed_today = flags_by_command(comparison.today)

    for command, flags in flags_by_command(comparison.previous).items():
        for flag in sorted(flags & set(pages)):
            comparison.counts["flags_of_commands"] += 1
            if flag in listed_today.get(command, set()):
                continue

            # The help may hide a flag that still works. The unknown last flag keeps the command from running.
            error = comparison.today.firebreak(*command, flag, "--no-such-flag").usage_error
            if f"unexpected argument '{flag}'" in error or "unrecognized subcommand" in error:
                comparison.breaks.append(Break(pages[flag], [*command, flag], error, names_cause=True))

    comparison.check(flags_of_commands=300)


def test_policy_examples_get_their_verdicts(manual: Manual, comparison: Comparison) -> None:
    for page in manual.test_pages:
        # A page in `policies` tests the file of its name in the example cluster. The others show their own command.
        if page.startswith("policies/"):
            arguments = ["test", page, "--world=examples/world"]
            before, now = comparison.previous.firebreak(*arguments), comparison.today.firebreak(*arguments)
            assert before.code == 0, before

            comparison.counts["pages"] += 1
            comparison.counts["verdicts"] += int(re.findall(r"(\d+) passed", before.stdout)[-1])
            if now.code != 0:
                comparison.breaks.append(Break(page, [page], now.stdout + now.stderr))

    comparison.check(pages=6, verdicts=30)


def rejection(version: Version, use: str, text: str) -> str:
    """Returns why a version rejects YAML as objects, as settings or as a project file. It is empty if it does not."""
    version.write("example.yaml", text)
    if use == "settings":
        result = version.firebreak("serve", "--print-config", "--config=example.yaml")
    elif use == "project_files":
        result = version.firebreak("check", "--show-policies", "--project=example.yaml")
    else:
        result = version.firebreak("check", "example.yaml", "--no-project", "--format=json")

    if result.code == 2:
        return result.stderr
    if use != "objects":
        return ""

    # Other denials depend on a cluster, which the examples do not come with.
    violations = [violation for verdict in json.loads(result.stdout)["results"] for violation in verdict["violations"]]
    return "\n".join(found["message"] for found in violations if found["reason"] in ("PolicyInvalid", "Unreadable"))


def compare_yaml(comparison: Comparison, page: str, use: str, text: str) -> bool:
    """Returns whether the previous release accepts this use of YAML."""
    if rejection(comparison.previous, use, text):
        return False

    comparison.counts[use] += 1
    if error := rejection(comparison.today, use, text):
        comparison.breaks.append(Break(page, [page, *re.findall(r"[\w.-]+", text)], error, names_cause=True))
    return True


def firebreak_objects(text: str) -> list[Any]:
    documents = [document for document in yaml.safe_load_all(text) if isinstance(document, dict)]
    return [document for document in documents if str(document.get("apiVersion")).startswith("firebreak.dev/")]


def spec_fields(tree: Path) -> dict[str, set[str]]:
    """Returns the fields of the spec of each of firebreak's kinds."""
    fields = {}
    for path in tree.glob("manifests/crds/*.yaml"):
        crd = yaml.safe_load(path.read_text())["spec"]
        schema = crd["versions"][0]["schema"]["openAPIV3Schema"]
        fields[crd["names"]["kind"]] = set(schema["properties"]["spec"]["properties"])
    return fields


def test_objects_settings_and_project_files_are_accepted(manual: Manual, comparison: Comparison) -> None:
    tree = comparison.previous.tree
    files = [Snippet(path, (tree / path).read_text()) for path in user_files(tree, ".yaml")]
    # The project files of the manual name what `init` and `snapshot` write.
    for version in (comparison.previous, comparison.today):
        version.firebreak("init")
        shutil.copytree(tree / "docs/examples/shop", version.repository / "cluster")

    examples = []
    for snippet in [*manual.yaml_blocks, *files]:
        if "firebreak.dev/v1" in snippet.text and (objects := firebreak_objects(snippet.text)):
            assert compare_yaml(comparison, snippet.page, "objects", snippet.text), f"{snippet.page} was never valid"
            examples += objects

    fields_by_kind = spec_fields(tree)
    for block in manual.yaml_blocks:
        if firebreak_objects(block.text):
            continue

        # A block without a kind can be a part of a spec, so it is also tried in the complete examples of its kind.
        uses = [("settings", block.text), ("project_files", block.text)]
        fields = next(yaml.safe_load_all(block.text))
        if isinstance(fields, dict) and "kind" not in fields:
            fitting = [example for example in examples if set(fields) <= fields_by_kind[example["kind"]]]
            completed = [example | {"spec": example["spec"] | fields} for example in fitting]
            uses += [("objects", json.dumps(example, default=str)) for example in completed]
        if not any(compare_yaml(comparison, block.page, use, text) for use, text in uses):
            comparison.counts["blocks_of_other_tools"] += 1

    comparison.check(objects=20, settings=1, project_files=2)


def chart_values(schema: Any, prefix: str = "") -> set[str]:
    names = set()
    for key, child in schema.get("properties", {}).items():
        names |= {prefix + key} | chart_values(child, f"{prefix}{key}.")
    return names


def keys_of(settings: Any, prefix: str = "") -> set[str]:
    names = set()
    for key, child in settings.items() if isinstance(settings, dict) else []:
        names |= {prefix + key} | keys_of(child, f"{prefix}{key}.")
    return names


def names_of(version: Version) -> dict[str, set[str]]:
    """Returns the names that a user writes into a file or a command, by what they are."""
    makefile = (version.source / "Makefile").read_text()
    return {
        "chart_values": chart_values(json.loads((version.source / CHART / "values.schema.json").read_text())),
        "settings": keys_of(yaml.safe_load(version.firebreak("serve", "--print-config").stdout)),
        "action_inputs": set(version.read_yaml("action.yml")["inputs"]),
        "pre_commit_hooks": {hook["id"] for hook in version.read_yaml(".pre-commit-hooks.yaml")},
        "make_targets": {f"make {target}" for target in re.findall(r"^([a-z0-9-]+):", makefile, re.MULTILINE)},
    }


def test_files_chart_values_and_other_names_exist(manual: Manual, comparison: Comparison) -> None:
    # firebreak reads the reader's own files, for which those of the manual only stand in.
    lines = [Snippet(line.page, line.text) for line in manual.lines if not line.text.startswith(("firebreak", "cargo"))]
    mentions: dict[str, str] = {}
    paths: dict[str, str] = {}
    for snippet in [*lines, *manual.spans, *manual.yaml_blocks]:
        names = re.findall(r"make [\w-]+|[\w.-]+", snippet.text)
        mentions |= dict.fromkeys(names, snippet.page)
        paths |= dict.fromkeys(SHIPPED_PATH.findall(snippet.text), snippet.page)

    for path, page in paths.items():
        if (comparison.previous.source / path).exists():
            comparison.counts["files"] += 1
            if not (REPOSITORY / path).exists():
                comparison.breaks.append(Break(page, [path], "does not exist"))

    names_today = names_of(comparison.today)
    for kind, names_before in names_of(comparison.previous).items():
        for name in sorted(names_before & set(mentions)):
            comparison.counts[kind] += 1
            if name not in names_today[kind]:
                comparison.breaks.append(
                    Break(mentions[name], name.split(), f"is gone from the {kind.replace('_', ' ')}")
                )

    comparison.check(files=25, chart_values=50, settings=15, action_inputs=2, pre_commit_hooks=1, make_targets=2)


def template_command(arguments: list[str]) -> list[str]:
    """Turns the arguments of `helm install` or `helm upgrade` into a command that only renders the chart."""
    # Release files have the chart as an archive, and its values beside it.
    command = ["helm", "template", "firebreak", CHART]
    for flag, value in pairwise(arguments):
        if flag == "--values":
            command += [flag, value if "/" in value else f"{CHART}/{value}"]
        elif flag.startswith("--set") or flag == "--namespace":
            command += [flag, value.replace("$REGISTRY", "registry.example.com/team")]
    return command


def test_helm_commands_render_the_chart(manual: Manual, comparison: Comparison) -> None:
    for line, arguments in typed_commands(manual, "helm"):
        if arguments[0] in ("install", "upgrade"):
            command = template_command(arguments)
            before = comparison.previous.execute(command, comparison.previous.source)
            assert before.code == 0, f"{line.page}: `{line.text}` was misread, or has never worked: {before.stderr}"

            comparison.counts["rendered"] += 1
            now = comparison.today.execute(command, REPOSITORY)
            if now.code != 0:
                # Helm names a value by its JSON pointer.
                error = now.stderr.replace("/", ".")
                comparison.breaks.append(Break(line.page, arguments, error, names_cause=True))

    comparison.check(rendered=4)


@pytest.mark.parametrize(
    ("script", "excusing_step"),
    [
        ("""echo "error: unexpected argument '--world' found" >&2; exit 2""", "databases --world"),
        ('"$REAL" "$@"; exit 1', "databases"),
        ('"$REAL" "$@" | sed s/PRIMARY/LEADER/', "databases"),
    ],
    ids=["flag", "exit-code", "output"],
)
def test_break_is_found_and_only_its_own_step_excuses_it(
    script: str, excusing_step: str, comparison: Comparison
) -> None:
    arguments = ["databases", "--world", "docs/examples/shop"]
    line = Line("page.md", shlex.join(["firebreak", *arguments]), comparison.previous.firebreak(*arguments).stdout)
    broken = comparison.today.home / "broken"
    broken.write_text(f"#!/bin/sh\nREAL={shlex.quote(str(comparison.previous.binary))}\n{script}\n")
    broken.chmod(0o755)
    comparison.today.binary = broken

    compare_command(comparison, line, arguments)

    assert len(comparison.unexcused(["backups --world", "databases --policy", "overlays/guard-data"])) == 1
    assert comparison.unexcused([excusing_step]) == []


def test_steps_are_the_first_column_of_the_newest_table() -> None:
    table = "### Upgrading from {}\n\n| If you use | Do this |\n|---|---|\n| `{}`, `-A` | Write `--new`. |\n"
    newest, older = table.format("2.0.0", "check --old"), table.format("1.0.0", "-x")
    changelog = f"# Changes\n\n## Unreleased\n\n{newest}\n## 2.0.0\n\n{older}"

    assert upgrade_steps(changelog, "2.0.0") == ["check --old", "-A"]
    assert upgrade_steps(changelog, "1.0.0") == []
