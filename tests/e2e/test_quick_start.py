"""The installation commands of the README, the quick start and a release, exactly as the pages show them."""

import json
import re
import shutil
from collections.abc import Iterator

import pytest

from harness import registry, shop
from harness.firebreak import Firebreak
from harness.node import Node
from harness.postgres import Postgres
from harness.reader import Command, Reader, commands
from harness.results import Results
from harness.runs import target

pytestmark = pytest.mark.skipif(not shutil.which("skopeo"), reason="needs skopeo (apt-get install skopeo)")

QUICK_START = "docs/quick-start.md"
# Commands of the README that need no cluster. `tests/docs/readme.rs` checks them.
OFFLINE = ("cargo run -- demo", "make test")


@pytest.fixture(scope="module")
def _registry(node: Node) -> None:
    registry.start(node)


@pytest.fixture
def reader(
    node: Node, uninstalled: Firebreak, _registry: None, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Reader]:
    home = tmp_path_factory.mktemp("reader")
    yield Reader(node, home)
    node.kubectl("delete", "--ignore-not-found", "--namespace=shop", "deployment/web")
    shutil.rmtree(home)


def images(node: Node) -> set[str]:
    return {pod["spec"]["containers"][0]["image"] for pod in node.get("pods", "--namespace=firebreak")["items"]}


def assert_quick_start_passed(node: Node, reader: Reader, printed: dict[str, str]) -> None:
    assert re.search("shop/pg +NodeLossTakesAllMembers", printed["firebreak risks"])

    [run] = node.get("experimentruns", "--namespace=shop")["items"]
    assert (run["status"]["outcome"], run["status"]["reason"]) == ("Passed", "Recovered")
    victim = target(run["status"])
    pods = shop.ready_pods(node, "app=web")
    assert len(pods) == 3
    assert victim not in pods
    assert victim in (reader.clone / "run.html").read_text()


@pytest.mark.short
def test_quick_start_works(node: Node, postgres: Postgres, reader: Reader, results: Results) -> None:
    printed = reader.follow(commands(QUICK_START))
    assert_quick_start_passed(node, reader, printed)
    assert all(image.startswith(f"{reader.registry}/firebreak:") for image in images(node))
    results.add("Quick start", "Passed (Recovered)", f"{len(reader.typed)} commands behaved as documented")

    # The drafted policy for databases has `writeStalls`, which 0.2.0 lacks.
    doctor = "firebreak doctor --rollback-to 0.2.0 --format json"
    [report] = reader.follow([Command(f"{doctor} # exits with 1")]).values()
    details = [finding["details"] for finding in json.loads(report)["findings"]]
    assert details == [["unknown field spec.teams"], ["unknown field spec.limits.database.writeStalls"]]
    remove_new_fields = "sed -i '/writeStalls/d; /teams:/d' policy.yaml && kubectl apply -f policy.yaml"
    reader.follow([Command(remove_new_fields), Command(doctor)])


def test_readme_installs_firebreak(node: Node, reader: Reader, results: Results) -> None:
    reader.follow([command for command in commands("README.md") if not command.line.startswith(OFFLINE)])
    [image] = images(node)
    assert image.startswith(f"{reader.registry}/firebreak:")
    assert node.get("blastradiuspolicies")["items"]
    results.add("README", "`doctor` exits with 0", f"{len(reader.typed)} commands behaved as documented")


def test_release_files_pass_the_quick_start(node: Node, postgres: Postgres, reader: Reader, results: Results) -> None:
    reader.follow(commands("docs/dev/releasing.md", "3. Build", "3. Build"))
    reader.follow(commands("docs/install.md", "From release files", "From release files"), "target/release-files")
    [chart] = reader.clone.glob("target/release-files/*.tgz")
    rest = commands(QUICK_START, "Check the cluster")
    rest = [Command(command.line.replace("manifests/chart", str(chart)), command.output) for command in rest]
    assert_quick_start_passed(node, reader, reader.follow(rest))
    digest = (reader.clone / "target/digest").read_text()
    assert images(node) == {f"{reader.registry}/firebreak@{digest}"}
    results.add("Quick start from `make release`", "Passed (Recovered)", "the pods run the pushed image, by digest")
