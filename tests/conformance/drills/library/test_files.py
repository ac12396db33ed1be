"""What `init experiment --library` prints, on real databases with every guard on and the draft policies.

Only durations and sizes are changed. A client that connects for each write is the witness.
"""

import os
import signal
import subprocess
import time

import pytest
import yaml

from conformance.cluster import CHAOS_MESH, CLOUDNATIVE_PG, S3
from conformance.drills.library.conftest import Stacks
from conformance.drills.library.databases import CloudNativePG, Galera, MySQL, Plain
from conformance.drills.library.stack import Stack, experiment_in
from harness import client
from harness.node import Node, Object
from harness.results import Results
from harness.runs import outcome
from harness.system import REPOSITORY, CommandError, until

pytestmark = pytest.mark.tools(CHAOS_MESH, CLOUDNATIVE_PG, S3)

NOT_RUN = yaml.safe_load((REPOSITORY / "tests/data/experiments/not-run.yaml").read_text())
# test_regions.py runs these.
REGION_DRILLS = {"C31", "C32"}
# test_operator_rbac.py runs this.
OPERATOR_RBAC = "C33"
FILES = (REPOSITORY / "manifests/experiments").glob("[a-z][0-9][0-9]-*.yaml")
KEYS = sorted({file.name[:3].upper() for file in FILES} - REGION_DRILLS - {OPERATOR_RBAC})
STACKS: dict[str, type[Stack]] = {"M": MySQL, "R04": MySQL, "P": Galera, "R05": Plain, "X05": Plain}
# What shows, on the node, a fault that the client does not notice.
SIGNS = {
    "C06 C07 M07 P17": "busybox ps | grep -q [s]tress-ng",
    "C08 M08 P18": "busybox ps | grep -q [m]emStress",
    "C15 M09": "stat -Lc %s /proc/[0-9]*/fd/3 | grep -qx 67108864",
    "C16": "df /shared/sized-* | grep -q 100%",
    "C17 M10 P20": "df /shared/sized-* | grep -q 9.%",
    "C21": "busybox ps | grep -q '[I]NSERT waiting'",
    "P15": "busybox ps -o stat,comm | grep -q '^T.*kubelet'",
}
# Seconds that a fault needs to show.
DURATIONS = {"C20": 30, "C22": 50, "C30": 30}


@pytest.fixture
def database(stacks: Stacks) -> CloudNativePG:
    return stacks.get(CloudNativePG)


def prepare(key: str, stack: Stack) -> None:
    if key == "M12":
        stack.kubectl("create", "job", "mysql-backup-drill", "--from=cronjob/mysql-backup")
    elif key in ("C23", "C24"):
        consent = f"firebreak.dev/trusted-namespaces={stack.name}"
        stack.cluster.kubectl("annotate", "namespace", CLOUDNATIVE_PG, consent, "--overwrite")
    elif key == "R03":
        stack.query("INSERT INTO orders VALUES (now())")
        stack.query("SELECT pg_switch_wal()")


def witness(key: str, stack: Stack, status: Object) -> str:
    """Compares a run with what the application or the client saw."""
    if key in ("C13", "M11", "X05"):
        codes = [line.split()[-2] for line in stack.kubectl("logs", "deployment/app").splitlines()]
        assert "503" in codes
        assert codes[-1] == "200"
        return "the application lost its database, and found it again"
    if key == "M12":
        job = stack.get("job/mysql-backup-drill")["status"]
        assert (job["failed"], job["succeeded"]) == (1, 1)
        return "one pod failed, and one succeeded"
    if key.startswith("R"):
        return "no witness but the assertions"
    assert stack.lost_writes() == []
    witnessed = stack.downtime(status)
    if key == "C30":
        assert witnessed > 20, "the client does not read the Secret, so the other password locks it out"
    elif key != "C21":  # That locks only the probe's table.
        assert client.is_close(status["clients"]["newConnections"]["downtimeSeconds"], witnessed)
    return f"down {witnessed:.1f} s; no write lost"


@pytest.mark.parametrize("key", KEYS)
def test_experiment(key: str, stacks: Stacks, node: Node, results: Results) -> None:
    for reason, keys in NOT_RUN.items():
        if key in keys:
            pytest.skip(f"{key} {reason}")
    stack = stacks.get(STACKS.get(key) or STACKS.get(key[0], CloudNativePG))
    sign = next((command for keys, command in SIGNS.items() if key in keys), "true")
    signs: list[str] = []

    def look(run: Object) -> None:
        if key == "C22" and run["status"]["phase"] != "Active":
            return
        if key == "C22" and not signs:
            stack.query("SELECT pg_switch_wal()")
        signs.append(node.run("sh", "-c", f"{sign} && echo seen || true"))

    prepare(key, stack)
    status = stack.run(stack.draft(key), look, DURATIONS.get(key, 15))
    assert status["outcome"] == "Passed", status["message"]
    assert any(signs)
    results.add(f"Library: {key}", status["message"], witness(key, stack, status))


def test_drill_of_a_dump_needs_no_edits(stacks: Stacks) -> None:
    mysql = stacks.get(MySQL)
    objects, notes = mysql.init("drill")
    assert "replace" not in notes
    status = mysql.run(objects)
    assert status["outcome"] == "Passed", status["message"]


def test_dry_run_writes_no_row(database: CloudNativePG) -> None:
    [experiment] = database.draft("C01")
    experiment["spec"]["preflight"] = {"stableFor": "3s"}
    database.query("DROP TABLE IF EXISTS firebreak_probe")
    database.apply_objects(experiment)
    result = database.cluster.firebreak(
        "run", f"{database.name}/{experiment['metadata']['name']}", "--dry-run", "--wait"
    )
    assert result.returncode == 0, result.stdout
    assert database.query("SELECT to_regclass('firebreak_probe')") == []


def test_second_interrupt_aborts_the_run(database: CloudNativePG) -> None:
    [experiment] = database.draft("C01")
    database.apply_objects(experiment)
    command = [
        *database.cluster.enter,
        "firebreak",
        "run",
        f"{database.name}/{experiment['metadata']['name']}",
        "--wait",
    ]
    terminal, keyboard = os.openpty()
    with subprocess.Popen(
        command, stdin=keyboard, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as waiting:
        assert waiting.stdout
        name = waiting.stdout.readline().split()[0].split("/")[1]
        for sign in ("Preflight", "press Ctrl-C again"):
            assert any(sign in line for line in waiting.stdout)
            time.sleep(1)
            waiting.send_signal(signal.SIGINT)
        assert waiting.wait(30) == 130
    os.close(terminal)
    os.close(keyboard)
    until("the abort", lambda: database.get("experimentrun", name)["status"].get("reason") == "UserAbort", timeout=20)


def test_restored_run_injects_nothing(database: CloudNativePG) -> None:
    [experiment] = database.draft("C01")
    metadata = {"name": "restored", "labels": {"velero.io/restore-name": "nightly"}}
    run = {"kind": "ExperimentRun", "metadata": metadata, "spec": {"experiment": experiment["metadata"]["name"]}}
    database.apply_objects(experiment, experiment | run)
    database.kubectl("wait", "--for=jsonpath={.status.reason}=TooLate", "experimentrun/restored")


def test_probe_that_hangs_is_ended_and_recovery_misses_its_deadline(database: CloudNativePG, node: Node) -> None:
    def hangs() -> bool:
        return "sleep 4242" in node.run("busybox", "ps")

    objects = database.draft("C04")
    probe = {"name": "hangs", "interval": "2s", "exec": {"member": "Primary", "command": ["sleep", "4242"]}}
    experiment_in(objects)["spec"]["recovery"] = {"deadline": "20s", "probes": [probe]}
    seen: list[bool] = []
    assert outcome(database.run(objects, lambda _: seen.append(hangs()))) == "Failed (RecoveryDeadlineExceeded)"
    assert any(seen)
    until("the commands to end", lambda: not hangs(), timeout=10)


def test_probe_does_not_hold_up_a_clean_shutdown(database: CloudNativePG) -> None:
    objects = database.draft("C01")
    experiment_in(objects)["spec"] |= {"targets": "Primary", "objectives": {"maxDowntime": "1m"}}
    assert outcome(database.run(objects)) == "Passed (Recovered)"


def test_job_that_does_nothing_proves_nothing(database: CloudNativePG) -> None:
    objects = database.draft("C21")
    experiment_in(objects)["spec"]["template"]["spec"]["template"]["spec"]["containers"][0]["args"] = ["sleep 10"]
    status = database.run(objects)
    assert (outcome(status), status.get("score")) == ("Inconclusive (InjectionUnconfirmed)", None)
    assert status["message"].startswith("injection not verified")


def test_io_fault_is_skipped_on_a_read_only_root(database: CloudNativePG) -> None:
    objects = database.draft("C04")
    template = experiment_in(objects)["spec"]["template"]
    template["kind"] = "IOChaos"
    template["spec"] |= {"action": "latency", "delay": "1s", "volumePath": "/var/lib/postgresql/data", "duration": "1m"}
    assert outcome(database.run(objects)) == "Skipped (FaultCannotWork)"


def test_failover_needs_no_exemption_and_is_denied_to_others(database: CloudNativePG) -> None:
    [experiment] = database.draft("C02")
    for annotations, reason in [({}, "PrimaryAtRisk"), ({"firebreak.dev/fence": "1"}, "NotOfItsRun")]:
        kill = experiment["spec"]["template"] | {"metadata": {"name": "kill", "annotations": annotations}}
        with pytest.raises(CommandError, match=reason):
            database.kubectl("create", "--filename=-", stdin=yaml.safe_dump(kill))


@pytest.mark.parametrize(
    ("objective", "limit", "reason"),
    [
        ("maxDowntime", "20s", "DowntimeExceeded"),
        ("minAvailability", 99.9, "AvailabilityMissed"),
        ("maxLatency", "1ms", "LatencyExceeded"),
    ],
)
def test_missed_objective_fails(objective: str, limit: object, reason: str, database: CloudNativePG) -> None:
    objects = database.draft("C21")
    experiment_in(objects)["spec"]["objectives"][objective] = limit
    assert outcome(database.run(objects, duration=25)) == f"Failed ({reason})"
