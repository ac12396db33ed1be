"""A logical backup of Zalando's real operator is restored by the printed steps. The client's rows are the witness."""

import re
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
import yaml

from conformance.cluster import S3, ZALANDO, Cluster
from conformance.drills import storage
from conformance.drills.test_restore import printed
from conformance.operators.stage import Stage, staged
from conformance.operators.systems.zalando import Zalando
from harness.advice import Shell
from harness.system import until

pytestmark = [pytest.mark.tools(ZALANDO, S3), pytest.mark.unit("zalando-dump")]


@dataclass(frozen=True)
class Dump:
    stage: Stage
    # The rows that were acknowledged before it started, and the last one before it had ended.
    earlier: set[int]
    last_row: int


@pytest.fixture(scope="module")
def dump(cluster: Cluster) -> Iterator[Dump]:
    with staged(Zalando, cluster) as stage:
        stage.settle()
        earlier = stage.acknowledged(time.time() - 10)
        # The dump comes from a standby.
        stage.assert_stored(earlier, set(stage.system.uids()))

        stage.system.start_backup()
        stage.system.kubectl("wait", "--for=condition=Complete", "jobs", "--all", "--timeout=5m")
        last_row = stage.writes()[-1].row
        until("firebreak to count the dump", lambda: stage.backups()["backedUp"], interval=3)
        yield Dump(stage, earlier, last_row)


@pytest.fixture
def shell(cluster: Cluster, tmp_path: Path) -> Shell:
    return Shell(cluster.enter, tmp_path)


def test_table_comes_back_from_the_dump(dump: Dump, shell: Shell) -> None:
    system = dump.stage.system
    assert isinstance(system, Zalando)

    output = shell.run(f"firebreak restore {dump.stage.reference} --to latest --yes")
    bring_back = printed(output, "--table").replace("DATABASE", system.database).replace("TABLE", "client_writes")
    shell.run(f"{bring_back} --yes")
    restored = set(map(int, system.sql(system.primary(), "SELECT id FROM client_writes_restored").split()))
    assert dump.earlier <= restored
    assert max(restored) <= dump.last_row

    shell.follow(output, "--discard")
    listing = ["get", "jobs,pods,networkpolicies", "--output=name"]
    until("the copy to go", lambda: "restore-" not in system.kubectl(*listing), interval=2)
    dump.stage.settle()


def test_drafted_drill_passes(dump: Dump, shell: Shell) -> None:
    draft = shell.run(f"firebreak init drill {dump.stage.reference} | tee drill.yaml")
    [secret] = set(re.findall(r"create Secret \S+/(\S+) with the keys AWS_", draft))
    credentials = yaml.safe_load((storage.HERE / "credentials.yaml").read_text())
    dump.stage.system.apply(credentials | {"metadata": {"name": secret}})
    shell.run("kubectl apply --filename drill.yaml")

    [run] = re.findall(r"firebreak run \S+", draft)
    assert "Passed (Restored)" in shell.run(f"{run} --wait")
