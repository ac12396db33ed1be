"""The guides whose commands need a cluster, with the output that they show.

`tests/integration/docs/readme.rs` checks the commands that work on files.
"""

import re
import shutil
import time
from collections.abc import Iterator

import pytest
import yaml

from harness import enforcer, shop
from harness.firebreak import Firebreak
from harness.node import Node
from harness.postgres import Postgres
from harness.reader import Command, Reader, commands
from harness.runs import Run, target
from harness.system import E2E, REPOSITORY, until

EXPERIMENT = "docs/examples/guides/replica-loss.yaml"
RUN_NAME = re.compile(r"replica-loss-\d{10}")
# What differs between two runs, and what replaces it before a comparison.
VARYING = [
    (r"\d{4}-\d\d-\d\d(T[\d:.]+Z)?", "TIME"),
    (r"-\d{10}\b", "-ID"),
    (r"restore-[0-9a-f]{12}", "restore-ID"),
    (r"\bpg-\d\b", "pg-N"),
    (r"\b([\d.]+(-| to ))?([\d.]+(ms|s|m))+\b", "DURATION"),
    (r" \(after DURATION\)", ""),
    # On a busy machine, a slow statement counts as downtime.
    (r"(recovered in DURATION);.*", r"\1"),
    (r"of \d+ writes", "of N writes"),
    (r"\s+", " "),
]
# The webhook caches a missing permission for 2 seconds.
PERMISSION_DELAY = 3
RECEIVER = """
import http.server
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        print(self.rfile.read(int(self.headers["Content-Length"])), flush=True)
        self.send_response(200)
        self.end_headers()
http.server.HTTPServer(("", 8080), Handler).serve_forever()
"""


def masked(line: str) -> str:
    for pattern, replacement in VARYING:
        line = re.sub(pattern, replacement, line)
    return line.strip()


def assert_shown(shown: str, printed: str) -> None:
    """Checks that each line of the page was printed, in that order. A line `...` stands for omitted ones."""
    remaining = iter([masked(line) for line in printed.splitlines()])
    for line in shown.splitlines():
        assert line.strip() in ("", "...") or masked(line) in remaining, line


class Student:
    """Follows a guide, with the names of this cluster's runs in place of the page's."""

    def __init__(self, node: Node, reader: Reader) -> None:
        self.clone = reader.clone
        self._node = node
        self._reader = reader

    def follow(self, page: str, first: str, last: str = "", environment: str = "") -> None:
        for command in commands(f"docs/guides/{page}.md", first, last or first):
            line = RUN_NAME.sub(lambda _: self.latest_run(), command.line)
            if " --as " in line:
                time.sleep(PERMISSION_DELAY)
            assert_shown(command.output, self.type(environment + line))

    def type(self, line: str) -> str:
        return self._reader.follow([Command(line)])[line]

    def latest_run(self) -> str:
        runs = self._node.get("experimentruns", "--namespace=shop")["items"]
        return str(max(run["metadata"]["name"] for run in runs if run["spec"]["experiment"] == "replica-loss"))


@pytest.fixture(scope="module")
def student(
    node: Node, installation: Firebreak, postgres_server: Postgres, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Student]:
    """Has firebreak with the enforced draft, on a node that enforces NetworkPolicies."""
    home = tmp_path_factory.mktemp("student")
    student = Student(node, Reader(node, home))
    student.type("install -D target/image/firebreak ~/.local/bin/firebreak")
    # The claim of the drill takes a while to bind.
    node.apply("manifests/backups.yaml")
    with enforcer.enforcing(node):
        installation.uninstall()
        installation.configure()
        node.kubectl("delete", "blastradiuspolicies", "--all")
        postgres_server.wait_healthy()
        student.type("firebreak init policy --context --audit > draft.yaml")
        draft = (student.clone / "draft.yaml").read_text()
        until("the webhook to admit the policies", lambda: node.kubectl("apply", "--filename=-", stdin=draft))
        for command in commands("docs/install.md", "Enforce", "Enforce"):
            student.type(command.line)
        yield student
        node.kubectl("delete", "--namespace=shop", "sanctionedexperiments,restoretests", "--all")
        node.kubectl("delete", "blastradiuspolicies", "--all")
        installation.uninstall()
    shutil.rmtree(home)


@pytest.fixture(scope="module")
def first_run(node: Node, student: Student) -> Run:
    """The run that the guide to experiments ends with. Other guides need its namespace to be enabled."""
    student.follow("experiments", "Enable the namespace", "Run it")
    return Run(node, student.latest_run())


def apply_as(node: Node, experiment: str, name: str) -> None:
    """Applies a file of experiments/ under the name that a guide uses."""
    manifest = yaml.safe_load((E2E / f"experiments/{experiment}.yaml").read_text())
    manifest["metadata"]["name"] = name
    node.kubectl("apply", "--filename=-", stdin=yaml.safe_dump(manifest))


def test_output_is_compared_without_times_and_generated_names() -> None:
    assert_shown("run-1798626335  pg-1  5.9-6.8s\n...\nend", "run-1798626999 pg-2 1m2s\nmore\nend")
    for printed in ("2 of 3\nend", "end\n1 of 3"):
        with pytest.raises(AssertionError):
            assert_shown("1 of 3\nend", printed)


@pytest.mark.parametrize(
    ("page", "file"),
    [
        ("experiments", "replica-loss"),
        ("history", "route"),
        ("teams", "teams"),
        ("experiments", "suite"),
        ("policies", "policies/production"),
        ("policies", "policies/tests"),
    ],
)
def test_page_shows_its_example_file(page: str, file: str) -> None:
    example = (REPOSITORY / f"docs/examples/guides/{file}.yaml").read_text()
    assert example in (REPOSITORY / f"docs/guides/{page}.md").read_text()


def test_operating_firebreak(student: Student) -> None:
    student.follow("operations", "Health checks")


def test_running_an_experiment(node: Node, student: Student, first_run: Run) -> None:
    student.follow("experiments", "Read the result")
    victim = target(first_run.status())
    created = node.get("experimentrun", "--namespace=shop", first_run.name)["metadata"]["creationTimestamp"]
    assert shop.ready_pods(node, "app=pg")[victim]["metadata"]["creationTimestamp"] > created
    assert victim in (student.clone / "run.html").read_text()


def test_reports_and_notifications(node: Node, student: Student, first_run: Run) -> None:
    receiver = ("--namespace=shop", "receiver")
    node.kubectl("run", *receiver, "--image=postgres:e2e", "--command", "--", "python3", "-c", RECEIVER)
    try:
        student.type("kubectl create --filename tests/e2e/manifests/forbidden.yaml # exits with 1")
        until("the denial to be recorded", lambda: "forbidden" in student.type("firebreak denials"), interval=2)
        student.follow("history", "A run", "Denials")
        assert first_run.name in (student.clone / "quarter.html").read_text()

        pod = until("the receiver", lambda: shop.ready_pods(node, "run=receiver").get("receiver"))
        student.follow(
            "history", "Send notifications", environment=f"WEBHOOK_URL=http://{pod['status']['podIP']}:8080; "
        )
        assert "This route works" in node.kubectl("logs", *receiver)
    finally:
        node.kubectl("delete", "--ignore-not-found", "notificationroute", "shop")
        node.kubectl("delete", "pod", *receiver, "--now")


@pytest.mark.usefixtures("first_run")
def test_restore_drills(node: Node, student: Student, postgres: Postgres) -> None:
    table = "orders (id int PRIMARY KEY, written_at timestamptz DEFAULT now())"
    postgres.query(f"SET ROLE app; DROP TABLE IF EXISTS orders; CREATE TABLE {table}; INSERT INTO orders VALUES (1)")
    postgres.back_up()
    apply_as(node, "postgres-restores", "pg-restore")
    student.follow("restore-drills", "Run the drill", "Check that it counts")


@pytest.mark.usefixtures("first_run")
def test_stopping_chaos(node: Node, student: Student, postgres: Postgres) -> None:
    def partitions() -> list[object]:
        return list(node.get("networkpolicies", "--namespace=shop", "--selector=firebreak.dev/run-uid")["items"])

    apply_as(node, "standby-is-cut-off-for-long", "replica-partition")
    created = student.type("firebreak run shop/replica-partition")
    standby = target(Run(node, created.split()[0].removeprefix("shop/")).reach("Active"))
    # The network plugin leaves established connections alone, and a partition that cuts nothing is ended.
    postgres.query(f"SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE application_name = '{standby}'")
    assert partitions()
    student.follow("stopping", "See what is running", "Stop it")
    assert not partitions()
    student.follow("stopping", "Check that it has stopped", "Resuming")
    assert not node.get("emergencystops")["items"]


@pytest.mark.usefixtures("first_run", "postgres")
def test_teams(node: Node, student: Student) -> None:
    # The permissions of an author are checked only if the experiment is new or changed.
    student.type(f"kubectl delete --filename {EXPERIMENT}")
    try:
        student.follow("teams", "Give the team its role", "Try it as a member of the team")
        student.type(f"kubectl apply --filename {EXPERIMENT} && firebreak run shop/replica-loss")
        until("the run to wait for approval", lambda: "AwaitingApproval" in student.type("firebreak status"))
        student.follow("teams", "Approvals")
        assert "requires a second person" in student.type(
            f"firebreak approve shop/{student.latest_run()} # exits with 2"
        )
    finally:
        node.kubectl("delete", "--ignore-not-found", "blastradiuspolicy", "teams")
        granted = ("chaos-authors", "probe-login", "delete-pods")
        node.kubectl("delete", "--ignore-not-found", "--namespace=shop", "roles,rolebindings", *granted)
