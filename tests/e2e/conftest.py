"""Derives the mark `short` from the path of a test, and sets the order of the tests."""

import shutil
from collections.abc import Iterator

import pytest

from harness import registry
from harness.firebreak import Firebreak
from harness.node import Node
from harness.reader import Reader
from harness.system import E2E


def is_long(item: pytest.Item) -> bool:
    return item.path.is_relative_to(E2E / "long")


# This runs before pytest applies `-m`.
@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    own = [item for item in items if item.path.is_relative_to(E2E)]
    for item in own:
        if not is_long(item):
            item.add_marker(pytest.mark.short)
    # Tests of one subject need the same installation, whatever their tier, so running them together saves reinstalling.
    own.sort(key=lambda item: (item.path.name, is_long(item)))
    items[:] = [*own, *(item for item in items if not item.path.is_relative_to(E2E))]


@pytest.fixture
def reader(node: Node, uninstalled: Firebreak, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Reader]:
    registry.start(node)
    home = tmp_path_factory.mktemp("reader")
    yield Reader(node, home)
    if node.kubectl("get", "crd", "experimentruns.firebreak.dev", "--ignore-not-found"):
        node.kubectl("delete", "sanctionedexperiments,experimentruns", "--all", "--namespace=shop")
    uninstalled.uninstall()
    shutil.rmtree(home)
