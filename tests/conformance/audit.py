"""The API server's audit log, which node/audit-policy.yaml fills with every write and its result."""

import json
import threading
from bisect import insort
from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from harness.node import Object


def seconds(timestamp: str) -> float:
    return datetime.fromisoformat(timestamp).timestamp()


@dataclass(frozen=True)
class Write:
    """One request to the API server, other than a dry run."""

    time: float
    user: str
    verb: str
    resource: str
    # The error message, if the request failed.
    error: str | None
    # The object as it was stored, if the response has it.
    stored: Object | None
    event: Object

    @staticmethod
    def parse(event: Object) -> "Write":
        status, response = event.get("responseStatus", {}), event.get("responseObject", {})
        return Write(
            time=seconds(event["requestReceivedTimestamp"]),
            user=(event.get("impersonatedUser") or event["user"])["username"],
            verb=event["verb"],
            resource=event["objectRef"]["resource"],
            error=status.get("message", "") if status.get("code", 0) >= 400 else None,
            stored=response if response.get("kind") != "Status" and "items" not in response and response else None,
            event=event,
        )

    @property
    def is_denied(self) -> bool:
        """Whether a webhook denied the request, or failed closed."""
        return "webhook" in (self.error or "")

    def __str__(self) -> str:
        return f"{self.verb} {self.resource}/{self.event['objectRef'].get('name', '')} by {self.user}: {self.error}"


class AuditLog:
    """Follows the log from its current end."""

    def __init__(self, path: Path) -> None:
        self._path = path
        self._offset = path.stat().st_size
        self._lock = threading.Lock()
        self._writes: dict[str, list[Write]] = defaultdict(list)

    def writes(self, namespace: str) -> list[Write]:
        """Returns the writes in a namespace, and the SubjectAccessReviews about it, in order of arrival.

        The empty name stands for the objects without a namespace.
        """
        with self._lock, self._path.open("rb") as log:
            log.seek(self._offset)
            for line in log:
                if not line.endswith(b"\n"):
                    break
                self._offset += len(line)
                # The first line is incomplete if it was being written when this reader started.
                if line.startswith(b'{"kind":"Event","apiVersion":"audit.k8s.io'):
                    self._add(json.loads(line))
            return list(self._writes[namespace])

    def _add(self, event: Object) -> None:
        if "objectRef" not in event or event["stage"] != "ResponseComplete" or "dryRun=" in event["requestURI"]:
            return
        target = event["objectRef"]
        if target["resource"] == "subjectaccessreviews":
            target = event.get("requestObject", {}).get("spec", {}).get("resourceAttributes", {})
        insort(self._writes[target.get("namespace", "")], Write.parse(event), key=lambda write: write.time)
