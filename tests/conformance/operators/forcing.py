"""Forces a denied update of a system's database through, as its denial says."""

import shlex

from conformance.operators.database import NAME, reasons
from conformance.operators.stage import Stage
from conformance.operators.system import Request
from harness.advice import Shell


def force(stage: Stage, shell: Shell, update: Request, reason: str) -> str:
    """Sends an update, runs the printed confirmation, and sends the update again. Returns the denial."""
    line = shlex.join(["kubectl", f"--namespace={stage.namespace}", *update])
    denial = shell.run(line, exit_code=1)
    assert reason in reasons(denial)

    shell.follow(denial, "annotate")
    assert "as confirmed" in shell.run(line)

    # Otherwise it would admit the next update too.
    stage.system.kubectl("annotate", stage.system.resource, NAME, "firebreak.dev/confirm-update-")
    return denial
