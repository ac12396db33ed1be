"""Writes the tools' traffic to tests/data/conformance, whose README describes the files."""

import json
import re
from collections.abc import Iterable, Iterator
from typing import Any

from conformance.audit import Write, seconds
from conformance.sandbox import Sandbox
from conformance.witness import FAULTS, has_condition, is_tool
from harness.node import Object
from harness.system import REPOSITORY

DIRECTORY = REPOSITORY / "tests/data/conformance"
# The scenarios that are recorded, and their files.
RECORDED = {
    "partition-run": ("reviews", "states"),
    "run-with-unreachable-daemon": ("states",),
    "stop-without-daemon": ("states",),
    "schedule-is-stopped-by-the-server": ("reviews", "states"),
    "workflow-ends-on-time": ("reviews", "states"),
    "pause-needs-permission-to-create": ("authorizations",),
    "litmus-run-passing-probe": ("reviews", "states"),
    "litmus-run-failing-probe": ("states",),
    "litmus-run-container-kill": ("reviews",),
    "argo-creates-a-partition": ("reviews",),
}
TOOL_RESOURCES = (*FAULTS, "podnetworkchaos", "schedules", "workflows", "workflownodes", "chaosengines", "chaosresults")
# Fields that are large, or describe the machine.
DROPPED = {"kubectl.kubernetes.io/last-applied-configuration", "containerID", "imageID", "series", "tolerations"}
DROPPED |= {"allocatedResources", "podIPs", "hostIPs", "storedTemplates", "artifactRepositoryRef"}
REGISTRY = re.compile(r"\b(?:[a-z0-9-]+\.)+(?:io|sh)/(?=(?:argoproj|chaos-mesh|library|litmuschaos)/)")


def write(scenario: str, box: Sandbox) -> None:
    sources = {"reviews": reviews, "states": states, "authorizations": authorizations}
    for name in RECORDED.get(scenario, ()):
        lines = (json.dumps(trim(line), separators=(",", ":")) + "\n" for line in sources[name](box))
        (DIRECTORY / scenario).mkdir(parents=True, exist_ok=True)
        text = REGISTRY.sub("", "".join(lines).replace(box.namespace, "shop"))
        (DIRECTORY / scenario / f"{name}.jsonl").write_text(text)


def trim(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: trim(item) for key, item in value.items() if key not in DROPPED}
    if isinstance(value, list):
        # The volume of a ServiceAccount's token, and its mount.
        return [trim(it) for it in value if not (isinstance(it, dict) and "kube-api-access" in str(it.get("name")))]
    return value


def changes(writes: Iterable[Write]) -> Iterator[tuple[Write, Object | None]]:
    """Yields each write with the state of its object before it, without the writes that changed nothing."""
    known: dict[tuple[str, str], Object] = {}
    for write in writes:
        stored = write.stored or {}
        key = write.resource, stored.get("metadata", {}).get("name") or write.event["objectRef"].get("name", "")
        before = None if write.verb == "create" else known.get(key)
        if "uid" in stored.get("metadata", {}):
            known[key] = stored
        if write.verb == "delete" or not stored or stored != before:
            yield write, before


def reviews(box: Sandbox) -> Iterator[Object]:
    """Yields the writes of the tools, and the creation of what they act on, as a webhook receives them."""
    for write, before in changes(box.witness.writes()):
        target, user = write.event["objectRef"], write.event["user"]
        operation = {"create": "CREATE", "update": "UPDATE", "patch": "UPDATE", "delete": "DELETE"}.get(write.verb)
        # A denied creation was not stored.
        after = write.stored or (write.event.get("requestObject") if write.is_denied and not before else None)
        subject = before if operation == "DELETE" else after
        by_tool = is_tool(write.user) or (write.user.endswith(":job-controller") and operation == "CREATE")
        starts = operation == "CREATE" and write.resource in TOOL_RESOURCES
        if write.resource not in (*TOOL_RESOURCES, "pods", "jobs") or not (by_tool or starts):
            continue
        if not operation or not subject or (write.error and not write.is_denied):
            continue
        if operation == "UPDATE" and before and without_retries(before) == without_retries(subject):
            continue
        group, version = target.get("apiGroup", ""), target["apiVersion"]
        request = {
            "uid": write.event["auditID"],
            "kind": {"group": group, "version": version, "kind": subject["kind"]},
            "resource": {"group": group, "version": version, "resource": write.resource},
            "subResource": target.get("subresource", ""),
            "name": subject["metadata"].get("name", ""),
            "namespace": box.namespace,
            "operation": operation,
            "userInfo": {"username": write.user, "groups": user["groups"]},
            "object": None if operation == "DELETE" else after,
            "oldObject": before,
            "dryRun": False,
        }
        head = {"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1"}
        yield head | {"time": write.event["requestReceivedTimestamp"], "request": request}


def states(box: Sandbox) -> Iterator[Object]:
    """Yields the states of the tools' objects, a run in each of its phases, and the members' readiness."""
    last: dict[str, object] = {}
    for write, before in changes(box.witness.writes()):
        state = write.stored or (before if write.verb == "delete" and write.error is None else None)
        if not state or "uid" not in state.get("metadata", {}):
            continue
        metadata, status = state["metadata"], state.get("status") or {}
        gone = write.verb == "delete" if not metadata.get("deletionTimestamp") else not metadata.get("finalizers")
        if write.resource == "pods" and metadata.get("labels", {}).get("app") == box.workload.name:
            gone = write.verb == "delete" and not metadata.get("deletionGracePeriodSeconds")
            summary: object = status["phase"], has_condition(state, "Ready"), "deletionTimestamp" in metadata, gone
            metadata = {key: value for key, value in metadata.items() if key != "annotations"}
            conditions = [it for it in status.get("conditions", []) if it["type"] == "Ready"]
            state = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata}
            state["status"] = {"phase": status["phase"], "conditions": conditions}
        elif write.resource == "experimentruns":
            summary = status.get("phase")
        elif write.resource in TOOL_RESOURCES:
            summary = without_retries(state), gone
        else:
            continue
        if last.get(metadata["uid"], ()) != summary:
            last[metadata["uid"]] = summary
            time = write.event["requestReceivedTimestamp"]
            yield {"time": time, "user": write.user, "gone": gone, "object": state}


def without_retries(state: Object) -> str:
    """Returns the text of an object, without what a controller changes each time that it polls or retries."""
    text = json.dumps(state, sort_keys=True)
    text = re.sub(r'"events": \[.*?\]', lambda events: str(set(re.findall(r'"type": "\w+"', events[0]))), text)
    return re.sub(r'"(resourceVersion|generation|lastUpdateTime)": [^,}]+', "", text)


def authorizations(box: Sandbox) -> Iterator[Object]:
    """Yields each patch of the user `engineer`, with the SubjectAccessReviews that it caused and its result."""
    writes = box.witness.writes()
    asked = [it for it in writes if it.resource == "subjectaccessreviews" and it.stored and is_tool(it.user)]
    for patch in (it for it in writes if it.user == "engineer"):
        end = seconds(patch.event["stageTimestamp"])
        during = (it.stored for it in asked if it.stored and patch.time <= it.time <= end)
        yield {
            "resource": patch.resource,
            "patch": patch.event["requestObject"],
            "reviews": [
                {"spec": it["spec"], "status": it["status"]} for it in during if it["spec"]["user"] == "engineer"
            ],
            "refusal": patch.event["responseObject"] if patch.error else None,
        }
