"""What pytest knows about the tests of the set: their order, their nodes and what they need."""

import io
import shutil
from collections.abc import Iterable
from contextlib import redirect_stdout
from dataclasses import dataclass
from pathlib import Path

import pytest

from conformance.cluster import ARGO, ARGO_CD, CHAOS_MESH, CLOUDNATIVE_PG, FLUX, LITMUS, S3, VELERO
from conformance.selection import NATIVE, tools_of, unit_of
from harness import console, node
from harness.system import CONFORMANCE, E2E

# Patterns that must match a file in each tool's directory. docs/development/conformance.md describes the files.
TOOL_FILES = {
    CHAOS_MESH: ["*.tar"],
    LITMUS: ["*.tar"],
    ARGO: ["*.tar"],
    CLOUDNATIVE_PG: ["*.tar", "manifests/*", "kubectl-cnpg"],
    S3: ["*.tar"],
    FLUX: ["manifests/*", "bin/kustomize-controller"],
    ARGO_CD: ["manifests/*", "bin/argocd", "bin/redis-server"],
    VELERO: ["*.tar", "csi/*", "bin/velero", "bin/hostpathplugin", "bin/csi-node-driver-registrar"],
}


class PlanError(Exception):
    """The set cannot run."""


@dataclass(frozen=True)
class Planned:
    id: str
    unit: str
    tools: frozenset[str]
    fixtures: frozenset[str]
    is_upgrade: bool

    @property
    def part(self) -> str:
        """The tests of a part share a node.

        A node keeps the images of its tools in memory, and their controllers take CPU time, so each area of conformance
        gets a new one with only its own tools. The end-to-end tests install firebreak with other values.
        """
        directories = Path(self.id.partition("::")[0]).parent.parts
        return "/".join(directories[: 2 if directories[0] == CONFORMANCE.name else 1])

    @property
    def needs_node(self) -> bool:
        return bool({"node", "cluster"} & self.fixtures)


class Collector:
    def __init__(self) -> None:
        self.items: list[pytest.Item] = []

    def pytest_collection_finish(self, session: pytest.Session) -> None:
        self.items = session.items


def collect(ids: Iterable[str]) -> list[Planned]:
    """Returns these tests in the order that they have in their whole suites, on which some of them depend."""
    collector, wanted = Collector(), set(ids)
    with redirect_stdout(io.StringIO()) as output:
        status = pytest.main(["--collect-only", "-qqq", str(E2E), str(CONFORMANCE)], [collector])
    if status != pytest.ExitCode.OK:
        raise PlanError(f"pytest failed to collect the tests:\n{output.getvalue()}")
    items = [item for item in collector.items if item.nodeid in wanted]
    if unknown := wanted - {item.nodeid for item in items}:
        raise PlanError("\n  ".join(["claims.py names tests that do not exist:", *sorted(unknown)]))
    return [
        Planned(
            id=item.nodeid,
            unit=unit_of(item),
            tools=frozenset(tools_of(item) - {NATIVE}),
            fixtures=frozenset(getattr(item, "fixturenames", [])),
            is_upgrade=bool(item.get_closest_marker("upgrade")),
        )
        for item in items
    ]


def parts(tests: list[Planned]) -> dict[str, list[Planned]]:
    return {part: [test for test in tests if test.part == part] for part in dict.fromkeys(it.part for it in tests)}


def tools_for(tests: list[Planned]) -> list[str]:
    return sorted({tool for test in tests for tool in test.tools})


def missing_tools(tools: list[str], directory: Path | None) -> list[str]:
    if not directory:
        return [f"CONFORMANCE_TOOLS, a directory with {', '.join(tools)}"] if tools else []
    missing = []
    for tool in tools:
        if not (directory / tool).is_dir():
            missing.append(f"{tool}: the directory {directory / tool}")
        elif files := [pattern for pattern in TOOL_FILES[tool] if not any((directory / tool).glob(pattern))]:
            missing.append(f"{tool}: {', '.join(files)} in {directory / tool}")
    return missing


def missing_on_this_machine(tests: list[Planned]) -> list[str]:
    fixtures = {fixture for test in tests for fixture in test.fixtures}
    missing = []
    if any(test.needs_node for test in tests) and (reason := node.unsupported()):
        missing.append(reason)
    if "browser" in fixtures and not console.chromium():
        missing.append("Chromium (apt-get install chromium)")
    if "reader" in fixtures and not shutil.which("skopeo"):
        missing.append("skopeo (apt-get install skopeo)")
    return missing
