from collections.abc import Iterator
from contextlib import ExitStack

import pytest

from conformance.cluster import CHAOS_MESH, CLOUDNATIVE_PG, Cluster
from conformance.conftest import path_from
from conformance.gitops.controllers import ArgoCd, Controller, Flux


@pytest.fixture(
    params=[
        pytest.param(each, id=each.tool, marks=pytest.mark.tools(each.tool, CLOUDNATIVE_PG, CHAOS_MESH))
        for each in (Flux, ArgoCd)
    ]
)
def controller(request: pytest.FixtureRequest, cluster: Cluster) -> Iterator[Controller]:
    tools = path_from("CONFORMANCE_TOOLS")
    needed = (request.param.tool, CLOUDNATIVE_PG, CHAOS_MESH)
    if not (tools and cluster.installation and all(cluster.get("namespace", tool) for tool in needed)):
        pytest.skip(f"needs the real node, with {', '.join(needed)}")
    with ExitStack() as stack:
        controller = request.param(cluster, request.getfixturevalue("node"), tools, stack)
        controller.start()
        yield controller
