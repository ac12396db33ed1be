"""The experiments of manifests/experiments, aimed at the databases of the end-to-end tests.

Each keeps its fault, safety conditions, recovery deadline, policies and Exemption. Faults are shortened, memory stress
is small, and no backup is taken.
"""

import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial

from conformance import chaos
from conformance.cluster import CHAOS_MESH, LITMUS
from conformance.sandbox import GALERA, PG, Sandbox, documents
from conformance.scenario import Isolation, Scenario
from harness.node import Object
from harness.runs import outcome
from harness.system import REPOSITORY

LIBRARY = REPOSITORY / "manifests/experiments"
DURATION = "10s"
# The stand-in and the policy for the first letter of an ID.
DATABASES = {"P": (GALERA, "pxc"), "C": (PG, "cnpg"), "M": (PG, "mysql"), "X": (PG, "cnpg")}
CANNOT_RUN = {
    "needs netem in the kernel": "P10 P11 C11 C12 C27 M06",
    "needs FUSE and a privileged daemon": "P19 C15 C16 M09",
    "needs a privileged helper pod": "P20 C17 M10",
    "needs several nodes or zones": "P14 P15 P16 C18 C19 X04",
    "needs the database's operator or proxy": "P12 P13 P22",
    "aims at the operator, which other tests share": "C23 C24",
    "needs an object store or a backup Job": "P21 C22 M12",
    "needs an application that reports its connection": "C13 M11 X05",
    "needs Chaos Mesh's DNS server": "X01",
    "changes a clock": "X02",
    "aims at kube-system": "C28 X03",
    "is a plain Job, which no run measures": "C14 C25",
    "is a restore drill with an operator or image of its own": "R01 R02 R03 R04 R05 R06",
}
SKIPPED = {key: reason for reason, keys in CANNOT_RUN.items() for key in keys.split()}


def policies(database: str) -> list[Object]:
    text = json.dumps(documents(LIBRARY / "policy.yaml"))
    text = text.replace("'app.kubernetes.io/component'", "'app'").replace("'pxc'", "'galera'").replace("-pxc-0", "-0")
    by_name = {policy["metadata"]["name"]: policy for policy in json.loads(text)}
    spec = by_name[f"experiments-{database}"]["spec"]
    spec["protects"] = {"databases": ["*"]}
    return [by_name["experiments"], by_name[f"experiments-{database}"]]


def exempt(box: Sandbox, name: str) -> None:
    [exemption] = (
        exemption
        for exemption in documents(REPOSITORY / "tests/data/experiments/exemptions.yaml")
        if f"{name}*" in exemption["spec"]["objects"]["names"]
    )
    spec, now = exemption["spec"], datetime.now(UTC)
    existing = box.cluster.kubectl("get", "blastradiuspolicies", "--output=jsonpath={.items[*].metadata.name}").split()
    spec["policies"] = [box.own(policy) for policy in spec["policies"] if box.own(policy) in existing]
    spec["objects"]["namespaces"] = [box.namespace]
    spec["from"], spec["until"] = (f"{now + timedelta(hours=hours):%Y-%m-%dT%H:%M:%SZ}" for hours in (-1, 1))
    box.apply_global(exemption)


def selector(box: Sandbox, original: Object) -> Object:
    """Selects the pods of the stand-in that have the same ordinals or role."""
    if "pods" in original:
        [names] = original["pods"].values()
        return {"pods": {box.namespace: [f"{box.workload.name}-{name[-1]}" for name in names]}}
    roles = {"primary": "master", "replica": "replica", "secondary": "replica"}
    labels = next(({"role": roles[it]} for it in original["labelSelectors"].values() if it in roles), {})
    return {"namespaces": [box.namespace], "labelSelectors": {"app": box.workload.name} | labels}


def retarget(box: Sandbox, fault: Object) -> None:
    """Aims the spec of a chaos object at the stand-in."""
    if "appinfo" in fault:
        fault["appinfo"] |= {"appns": box.namespace, "applabel": "app=pg"}
        for variable in fault["experiments"][0]["spec"]["components"]["env"]:
            if variable["name"] == "TARGET_PODS":
                [variable["value"]] = box.witness.ready("master")
        return
    for side in (fault, fault.get("target")):
        if side:
            side["selector"] = selector(box, side["selector"])
    replacements = {
        "duration": DURATION,
        "containerNames": ["postgres" if box.workload == PG else "mariadb"],
    }
    fault |= {key: value for key, value in replacements.items() if key in fault}
    if memory := fault.get("stressors", {}).get("memory"):
        # The share is of the machine's memory.
        memory["size"] = "1%"


def play(experiment: Object, box: Sandbox) -> None:
    spec, annotations = experiment["spec"], experiment["metadata"]["annotations"]
    if "template" in spec:
        retarget(box, spec["template"]["spec"])
    for probe in spec["safety"].get("probes", []):
        if "sql" in probe:
            probe["sql"] = chaos.write_probe(box)
        else:
            box.kubectl("create", "role", "exec", "--verb=create,get", "--resource=pods/exec")
            box.kubectl("create", "rolebinding", "exec", "--role=exec", "--serviceaccount=firebreak:firebreak")
    spec.pop("backup", None)
    if annotations["firebreak.dev/expects"].startswith("Exempt"):
        exempt(box, experiment["metadata"]["name"])
    box.expects_hits = not annotations["firebreak.dev/expects"].startswith("Deny")

    box.start_run(spec, experiment["metadata"]["name"])
    status = box.close_run()

    expected = ["Passed (Recovered)"] if box.expects_hits else ["Skipped (Denied)", "Skipped (WouldBreachMinimum)"]
    assert outcome(status) in expected, status["message"]


def scenario(experiment: Object) -> Scenario:
    spec = experiment["spec"]
    workload, policy = DATABASES[experiment["metadata"]["name"][0].upper()]
    if workload == GALERA and spec["targets"] == "Primary":
        # There is no proxy that would fail over, so writes go to a member that survives.
        workload = replace(GALERA, writer="galera-1")
    tools = (LITMUS if spec["template"]["kind"] == "ChaosEngine" else CHAOS_MESH,) if "template" in spec else ()
    name = f"library-{experiment['metadata']['name']}"
    isolation = Isolation.QUIET if "probes" in spec["safety"] else Isolation.SHARED
    return Scenario(name, tools, workload, partial(play, experiment), isolation, partial(policies, policy))


FILES = sorted(LIBRARY.glob("[a-z][0-9][0-9]-*.yaml"))
RUNNABLE = [documents(file)[0] for file in FILES if file.name[:3].upper() not in SKIPPED]
# drills/test_library.py runs these against the operator.
CLOUDNATIVE_PG = [it for it in RUNNABLE if it["spec"].get("database", {}).get("kind") == "Cluster.postgresql.cnpg.io"]
SCENARIOS = [scenario(experiment) for experiment in RUNNABLE if experiment not in CLOUDNATIVE_PG]
