"""Measures what `firebreak rehearse` adds to the operator's own restore and rollout, whose ends the kubelet records."""

import json
import subprocess
import time

from conformance.audit import seconds
from conformance.operators.postgres import Postgres
from conformance.operators.stage import Stage
from conformance.operators.test_rehearsal import CHANGES, TWIN, backed_up, command, last_applied, merged, stage
from harness import programs
from harness.system import attempt, run

__all__ = ["backed_up", "stage"]

READY = '.status.conditions[?(@.type=="Ready")]'
POD_LINE = f'{{.metadata.name}} {{{READY}.status}} {{{READY}.lastTransitionTime}}{{"\\n"}}'


def ready_times(pod_lines: str, twin: str) -> list[float]:
    """Returns each time at which a pod of the operator became Ready for a twin."""
    states = (line.split() for line in pod_lines.splitlines() if line.startswith(twin) and " True " in line)
    return [seconds(since) for name, _, since in states if name != f"{twin}-client"]


def request_times(stage: Stage, twin: str) -> list[float]:
    """Returns the times at which the user has written the resource of a twin."""
    return [
        write.time
        for write in stage.cluster.audit.writes(stage.namespace)
        if write.event["objectRef"].get("name") == twin
        and stage.system.resource.startswith(f"{write.resource}.")
        and not write.user.startswith("system:serviceaccount:")
    ]


def test_measure(stage: Stage) -> None:
    system = stage.system
    assert isinstance(system, Postgres)
    # This replaces every pod. No other test asks for this much.
    [change] = (change for change in CHANGES[type(system)] if change.name == "resources")
    patch = json.loads(json.dumps(change.patch).replace("90m", "110m"))
    manifest = json.dumps(merged(last_applied(stage), {"spec": patch}))

    watch = stage.kubectl_line(["get", "pods", "--watch", f"--output=jsonpath={POD_LINE}"])
    with subprocess.Popen(watch, stdout=subprocess.PIPE, text=True) as pods:
        started = time.time()
        result = attempt(*command(stage, "--yes", "--keep", "--filename=-"), stdin=manifest, timeout=1200)
        whole = time.time() - started
        pods.terminate()
        pod_lines, _ = pods.communicate()
    assert result.returncode == 0, result.stdout

    twin = TWIN.findall(result.stdout)[0]
    created, *_, changed = request_times(stage, twin)
    ready = ready_times(pod_lines, twin)
    restore = max(moment for moment in ready if moment < changed) - created
    rollout = max(ready) - changed
    assert rollout > 0, pod_lines

    started = time.time()
    run(*stage.cluster.enter, programs.current(), "restore", f"{stage.namespace}/{twin}", "--discard")
    print(
        f"{system.name}: the restore takes {restore:.0f} s and the rollout {rollout:.0f} s; "
        f"the answer comes {whole - restore - rollout:.1f} s later, and discarding takes {time.time() - started:.1f} s"
    )
