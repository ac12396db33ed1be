"""The installation commands of the README, the installation guide and a release, exactly as the pages show them."""

import shutil

import pytest

from harness.firebreak import Firebreak
from harness.node import Node
from harness.postgres import Postgres
from harness.reader import Command, Reader, commands
from harness.results import Results
from harness.runs import outcome
from harness.system import until
from test_quick_start import QUICK_START, images, protect_and_fail_over

pytestmark = pytest.mark.skipif(not shutil.which("skopeo"), reason="needs skopeo (apt-get install skopeo)")

INSTALL = "docs/install.md"
WEBHOOKS = "mutatingwebhookconfigurations,validatingwebhookconfigurations"
# Commands of the README that need no cluster. `tests/integration/docs/readme.rs` checks them.
OFFLINE = ("cargo run -- demo", "make test")


def test_helm_uninstall_ends_a_run_and_keeps_policies(
    node: Node, uninstalled: Firebreak, postgres: Postgres, reader: Reader, results: Results
) -> None:
    reader.follow(commands(QUICK_START, "Build", "Build"))
    helm, *protect = commands(INSTALL, "With Helm", "Enforce")
    reader.follow([helm, Command("kubectl label namespace shop firebreak.dev/runs=enabled"), *protect[:2]])
    policies = {policy["metadata"]["uid"] for policy in node.get("blastradiuspolicies")["items"]}
    run = uninstalled.start("standby-is-cut-off-for-long")
    run.reach("Active")
    assert node.get("networkpolicies", "--namespace=shop")["items"]

    reader.follow(commands(INSTALL, "Uninstall", "Uninstall"))
    [stored] = node.get("experimentruns", "--namespace=shop")["items"]
    assert outcome(stored["status"]) == "Aborted (EmergencyStop)"
    assert "finalizers" not in stored["metadata"]
    assert not node.get("networkpolicies", "--namespace=shop")["items"]
    kinds = f"clusterroles,emergencystops,jobs,rolebindings,{WEBHOOKS}"
    until("the rest to go", lambda: "firebreak" not in node.kubectl("get", kinds, "--all-namespaces", "--output=name"))

    reader.follow([helm, *protect[2:]])
    assert {policy["metadata"]["uid"] for policy in node.get("blastradiuspolicies")["items"]} == policies
    results.add("`helm uninstall` during a partition", "Aborted", f"no fault is left; {len(policies)} policies stay")


def test_readme_installs_firebreak(node: Node, reader: Reader, results: Results) -> None:
    reader.follow([command for command in commands("README.md") if not command.line.startswith(OFFLINE)])
    [image] = images(node)
    assert image.startswith(f"{reader.registry}/firebreak:")
    assert node.get("blastradiuspolicies")["items"]

    # The webhooks must not outlive the namespace, which Helm has created.
    until("an owner", lambda: all("ownerReferences" in item["metadata"] for item in node.get(WEBHOOKS)["items"]))
    node.kubectl("delete", "namespace", "firebreak")
    until("the webhooks to go", lambda: not node.get(WEBHOOKS)["items"])
    node.kubectl("delete", "--ignore-not-found", "--kustomize=overlays/recommended")
    results.add("README", "`doctor` exits with 0", f"{len(reader.typed)} commands behaved as documented")


def test_release_files_pass_the_quick_start(node: Node, postgres: Postgres, reader: Reader, results: Results) -> None:
    reader.follow(commands("docs/development/releasing.md", "3. Build", "3. Build"))
    reader.follow(commands(INSTALL, "From release files", "From release files"), "target/release-files")
    reader.follow(commands(INSTALL, "With Helm", "With Helm")[1:])
    protect_and_fail_over(node, postgres, reader)
    digest = (reader.clone / "target/digest").read_text()
    assert images(node) == {f"{reader.registry}/firebreak@{digest}"}
    results.add("Quick start from `make release`", "Passed (Recovered)", "the pods run the pushed image, by digest")
