"""The chaos objects of the scenarios."""

import json
from datetime import UTC, datetime, timedelta

from conformance.sandbox import PG, Sandbox
from harness.node import Object

CHAOS_MESH_API = "chaos-mesh.org/v1alpha1"
FAULTS: dict[str, tuple[str, Object]] = {
    "pod-kill": ("PodChaos", {"action": "pod-kill"}),
    "pod-failure": ("PodChaos", {"action": "pod-failure"}),
    "partition": ("NetworkChaos", {"action": "partition", "direction": "to"}),
    "stress": ("StressChaos", {"stressors": {"cpu": {"workers": 1, "load": 2}}}),
}


def _object(api_version: str, kind: str, name: str, spec: Object) -> Object:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}


def _embedded(chaos: Object) -> Object:
    kind = chaos["kind"]
    return {kind[0].lower() + kind[1:]: chaos["spec"]}


def fault(box: Sandbox, name: str, duration: str = "") -> Object:
    """Returns a Chaos Mesh fault of one pod of the workload, which is a standby if it is PostgreSQL."""
    kind, spec = FAULTS[name]
    labels = {"app": box.workload.name} | ({"role": "replica"} if box.workload == PG else {})
    spec = spec | {"mode": "one", "selector": {"namespaces": [box.namespace], "labelSelectors": labels}}
    return _object(CHAOS_MESH_API, kind, name, spec | ({"duration": duration} if duration else {}))


def schedule(child: Object, cron: str = "") -> Object:
    """Returns a Schedule. By default it runs hourly, starting in a few seconds."""
    cron = cron or f"{datetime.now(UTC) + timedelta(seconds=15):%-S %-M} * * * *"
    spec = {"schedule": cron, "type": child["kind"], "concurrencyPolicy": "Forbid", **_embedded(child)}
    return _object(CHAOS_MESH_API, "Schedule", "repeated", spec)


def workflow(step: Object, deadline: str) -> Object:
    templates = [
        {"name": "all", "templateType": "Serial", "deadline": "5m", "children": ["step"]},
        {"name": "step", "templateType": step["kind"], "deadline": deadline, **_embedded(step)},
    ]
    return _object(CHAOS_MESH_API, "Workflow", "steps", {"entry": "all", "templates": templates})


def engine(box: Sandbox, experiment: str = "pod-delete", label: str = "", finds: str = "", **variables: str) -> Object:
    """Returns a ChaosEngine. With `finds`, it has a probe that passes if a pod has that label at the end."""
    spec: Object = {"components": {"env": [{"name": name, "value": value} for name, value in variables.items()]}}
    if finds:
        inputs = {"group": "", "version": "v1", "resource": "pods", "namespace": box.namespace, "operation": "present"}
        probe = {
            "name": "pods",
            "type": "k8sProbe",
            "mode": "EOT",
            "k8sProbe/inputs": inputs | {"labelSelector": finds},
        }
        spec["probe"] = [probe | {"runProperties": {"probeTimeout": "2s", "interval": "1s", "attempt": 1}}]
    label, kind = label or f"app={box.workload.name}", box.workload.kind.lower()
    fields = {
        "engineState": "active",
        "appinfo": {"appns": box.namespace, "applabel": label, "appkind": kind},
        "chaosServiceAccount": "litmus-admin",
        "experiments": [{"name": experiment, "spec": spec}],
    }
    return _object("litmuschaos.io/v1alpha1", "ChaosEngine", "engine", fields)


def argo(box: Sandbox, *steps: Object | str) -> Object:
    """Returns an Argo Workflow. Each step creates a chaos object, or waits for a duration."""
    templates: list[Object] = []
    for index, step in enumerate(steps):
        if isinstance(step, str):
            templates.append({"name": f"step-{index}", "suspend": {"duration": step}})
        else:
            step["metadata"]["namespace"] = box.namespace
            templates.append({"name": f"step-{index}", "resource": {"action": "create", "manifest": json.dumps(step)}})
    entry = {"name": "all", "steps": [[{"name": it["name"], "template": it["name"]}] for it in templates]}
    spec = {"entrypoint": "all", "serviceAccountName": "argo-chaos", "templates": [entry, *templates]}
    return _object("argoproj.io/v1alpha1", "Workflow", "pipeline", spec)


def template(chaos: Object) -> Object:
    """Returns the fields of a SanctionedExperiment that injects this object."""
    return {"template": {key: chaos[key] for key in ("apiVersion", "kind", "spec")}}


def write_probe(box: Sandbox) -> Object:
    """Returns the `sql` field of a probe that writes where the client does."""
    engine, service = ("PostgreSQL", "pg-rw") if box.workload == PG else ("MySQL", "galera")
    login = {"database": "app", "credentialsSecret": "app", "tls": "Disable"}
    return {"engine": engine, "host": f"{service}.{box.namespace}", "mode": "WriteThenRead", **login}
