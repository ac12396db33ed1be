"""The commands of the quick start, the README, the installation guide and a release, exactly as the pages show them.

There is no database operator here, so PostgreSQL under Patroni stands in for the quick start's database.
`tests/conformance/test_quick_start_page.py` runs the whole page with CloudNativePG.
"""

import re
import shutil

import pytest
import yaml

from harness.firebreak import Firebreak
from harness.node import Node
from harness.postgres import Postgres
from harness.reader import Command, Reader, commands
from harness.results import Results
from harness.runs import outcome, target
from harness.system import E2E, until

pytestmark = pytest.mark.skipif(not shutil.which("skopeo"), reason="needs skopeo (apt-get install skopeo)")

QUICK_START = "docs/quick-start.md"
# Commands of the quick start that need CloudNativePG.
NEEDS_OPERATOR = re.compile(r"cluster orders|psql")
INSTALL = "docs/install.md"
WEBHOOKS = "mutatingwebhookconfigurations,validatingwebhookconfigurations"
# Commands of the README that need no cluster. `tests/integration/docs/readme.rs` checks them.
OFFLINE = ("cargo run -- demo", "make test")


def images(node: Node) -> set[str]:
    return {pod["spec"]["containers"][0]["image"] for pod in node.get("pods", "--namespace=firebreak")["items"]}


def protect_and_fail_over(node: Node, postgres: Postgres, reader: Reader) -> None:
    """Follows the quick start from the doctor to the report, with the stand-in for its database."""
    [risks] = reader.follow([Command("firebreak risks")]).values()
    assert re.search(r"NodeLossTakesAllMembers.*\s+shop/pg", risks)

    experiment = yaml.safe_load((E2E / "experiments/primary-fails-over.yaml").read_text())
    experiment["metadata"]["name"] = "failover"
    del experiment["spec"]["backup"]
    (reader.clone / "failover.yaml").write_text(yaml.safe_dump(experiment))
    primary = postgres.primary()
    stand_ins = {
        "orders-db-1": primary,
        "orders-db-2": postgres.streaming()[0],
        "docs/examples/quick-start/failover.yaml": "failover.yaml",
        "namespace orders": "namespace shop",
        "orders/failover": "shop/failover",
    }
    lines = [command.line for command in commands(QUICK_START, "Check that it is guarded", "Run a failover")]
    for shown, stand_in in stand_ins.items():
        lines = [line.replace(shown, stand_in) for line in lines]
    printed = reader.follow([Command(line) for line in lines if not NEEDS_OPERATOR.search(line)])

    [denial] = (output for line, output in printed.items() if re.match("kubectl delete pod .*exits with 1", line))
    assert "PrimaryAtRisk" in denial
    [run] = node.get("experimentruns", "--namespace=shop")["items"]
    assert (outcome(run["status"]), target(run["status"])) == ("Passed (Recovered)", primary)
    assert postgres.primary() != primary
    assert primary in (reader.clone / "failover.html").read_text()


def test_quick_start_works(node: Node, postgres: Postgres, reader: Reader, results: Results) -> None:
    # The page shows a cluster without a database.
    printed = reader.follow([Command(command.line) for command in commands(QUICK_START, last="Install")])
    assert printed["firebreak doctor"].count("  enforced") == 3
    protect_and_fail_over(node, postgres, reader)
    assert all(image.startswith(f"{reader.registry}/firebreak:") for image in images(node))
    results.add("Quick start", "Passed (Recovered)", f"{len(reader.typed)} commands behaved as documented")


def test_helm_uninstall_ends_a_run_and_keeps_policies(
    node: Node, uninstalled: Firebreak, postgres: Postgres, reader: Reader, results: Results
) -> None:
    reader.follow(commands(QUICK_START, "Build", "Build"))
    helm, *protect = commands(INSTALL, "With Helm", "Enforce")
    reader.follow([helm, Command("kubectl label namespace shop firebreak.dev/runs=enabled"), *protect[:3]])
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

    reader.follow([helm, *protect[3:]])
    assert {policy["metadata"]["uid"] for policy in node.get("blastradiuspolicies")["items"]} == policies
    results.add("`helm uninstall` during a partition", "Aborted", f"no fault is left; {len(policies)} policies stay")


def test_readme_installs_firebreak(node: Node, reader: Reader, results: Results) -> None:
    reader.follow([command for command in commands("README.md") if not command.line.startswith(OFFLINE)])
    reader.follow([Command("firebreak doctor")])
    [image] = images(node)
    assert image.startswith(f"{reader.registry}/firebreak:")

    # The webhooks must not outlive the namespace, which Helm has created.
    until("an owner", lambda: all("ownerReferences" in item["metadata"] for item in node.get(WEBHOOKS)["items"]))
    node.kubectl("delete", "namespace", "firebreak")
    until("the webhooks to go", lambda: not node.get(WEBHOOKS)["items"])
    node.kubectl(
        "delete", "--ignore-not-found", "--kustomize=manifests", "--selector=app.kubernetes.io/part-of=firebreak"
    )
    results.add("README", "`doctor` exits with 0", f"{len(reader.typed)} commands behaved as documented")


def test_release_files_pass_the_quick_start(node: Node, postgres: Postgres, reader: Reader, results: Results) -> None:
    reader.follow(commands("docs/development/releasing.md", "3. Build", "3. Build"))
    reader.follow(commands(INSTALL, "From release files", "From release files"), "target/release-files")
    reader.follow(commands(INSTALL, "With Helm", "With Helm")[1:])
    protect_and_fail_over(node, postgres, reader)
    digest = (reader.clone / "target/digest").read_text()
    assert images(node) == {f"{reader.registry}/firebreak@{digest}"}
    results.add("Quick start from `make release`", "Passed (Recovered)", "the pods run the pushed image, by digest")
