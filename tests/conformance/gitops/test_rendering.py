"""On generated repositories, `check` judges the objects that `flux build kustomization` renders."""

import json
import random
from pathlib import Path

import pytest
import yaml

from conformance.cluster import FLUX
from conformance.conftest import path_from
from harness import programs
from harness.node import Object
from harness.results import Results
from harness.system import attempt, run

REPOSITORIES = 60
VARIABLES = {"mode": "fixed", "count": "2", "empty": "", "team": "a-b"}
NOTES = ["${team}", "x-${empty:=none}", "$${team}", "${other:-${team}}", "a: ${count}", "$team", "${count}s"]


def chaos(name: str, generator: random.Random) -> Object:
    spec: Object = {"action": "pod-kill", "mode": generator.choice(["one", "${mode}", "${other:=all}"]), "value": "1"}
    spec |= {"gracePeriod": generator.choice([0, "${count}"]), "selector": {"labelSelectors": {"app": "web"}}}
    annotations = {"note": generator.choice(NOTES)}
    if generator.random() < 0.1:
        annotations["kustomize.toolkit.fluxcd.io/substitute"] = "disabled"
    metadata = {"name": name, "namespace": "shop", "annotations": annotations}
    return {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": metadata, "spec": spec}


def patch(path: str, value: str) -> Object:
    return {"target": {"kind": "PodChaos"}, "patch": json.dumps([{"op": "add", "path": path, "value": value}])}


def generate(root: Path, generator: random.Random) -> None:
    def some(options: Object) -> Object:
        return {key: value for key, value in options.items() if generator.random() < 0.4}

    files = {
        f"{directory}/kill.yaml": chaos(directory.replace("/", "-"), generator) for directory in ("apps", "apps/sub")
    }
    own = {"namePrefix": "own-", "namespace": "own", "patches": [patch("/spec/value", "3")]}
    if has_base := generator.random() < 0.5:
        files["apps/sub/kustomization.yaml"] = {"resources": ["kill.yaml"], **some(own)}
    if generator.random() < 0.6:
        files["apps/kustomization.yaml"] = {
            "resources": ["kill.yaml", "sub" if has_base else "sub/kill.yaml"],
            **some(own),
        }
    spec = {"path": "./apps", "interval": "1m", "prune": True, "sourceRef": {"kind": "GitRepository", "name": "git"}}
    spec |= some({"namePrefix": "eu-", "nameSuffix": "-1", "targetNamespace": "billing", "components": ["../extra"]})
    spec |= some({"patches": [patch("/spec/value", "4")], "commonMetadata": {"annotations": {"owner": "sre"}}})
    if generator.random() < 0.8:
        spec["postBuild"] = {"substitute": VARIABLES}
    if "components" in spec:
        files["extra/kill.yaml"] = chaos("extra", generator)
        component = {"kind": "Component", "resources": ["kill.yaml"], "patches": [patch("/spec/duration", "${count}m")]}
        files["extra/kustomization.yaml"] = component
    metadata = {"name": "apps", "namespace": FLUX}
    files["sync.yaml"] = {"apiVersion": "kustomize.toolkit.fluxcd.io/v1", "kind": "Kustomization", "metadata": metadata}
    files["sync.yaml"]["spec"] = spec
    (root / ".git").mkdir(parents=True)
    for name, content in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(yaml.safe_dump(content))


def literal(value: object) -> str:
    """Writes a value in CEL, whose maps mix types only through `dyn`."""
    if isinstance(value, dict):
        return "{" + ", ".join(f"{json.dumps(key)}: dyn({literal(field)})" for key, field in value.items()) + "}"
    return json.dumps(value)


def rule(expected: Object) -> Object:
    """Returns a rule that is broken by exactly this object, so that a denial proves the equality."""
    metadata = expected["metadata"]
    fields = {
        "metadata.name": metadata["name"],
        "metadata.annotations": metadata["annotations"],
        "spec": expected["spec"],
    }
    is_equal = " && ".join(f"object.{path} == {literal(value)}" for path, value in fields.items())
    return {"name": metadata["name"], "expression": f"!({is_equal})", "message": "equal to what Flux built"}


@pytest.mark.tools(FLUX)
def test_check_judges_what_flux_builds(tmp_path: Path, results: Results) -> None:
    tools = path_from("CONFORMANCE_TOOLS")
    if not (tools and (flux := tools / FLUX / "bin/flux").exists()):
        pytest.skip("needs the program flux")
    environment = ["env", f"PATH={programs.go_binaries()}", "KUBECONFIG=/dev/null"]
    compared = 0
    for seed in range(REPOSITORIES):
        root = tmp_path / str(seed)
        generate(root, random.Random(seed))
        build = ["build", "kustomization", "apps", f"--path={root}/apps", f"--kustomization-file={root}/sync.yaml"]
        built = [each for each in yaml.safe_load_all(run(*environment, flux, *build, "--dry-run")) if each]
        policy = {"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "equal"}}
        (tmp_path / "policy.json").write_text(json.dumps(policy | {"spec": {"rules": [rule(each) for each in built]}}))
        check = [programs.current(), "check", root, f"--policy={tmp_path}/policy.json", "--no-project", "--format=json"]
        report = json.loads(attempt(*environment, *map(str, check)).stdout)
        judged = [result for result in report["results"] if result["object"]["kind"] == "PodChaos"]
        names = sorted((result["object"]["namespace"], result["object"]["name"]) for result in judged)
        assert names == sorted((each["metadata"]["namespace"], each["metadata"]["name"]) for each in built), root
        for result in judged:
            [expected] = (each["spec"] for each in built if each["metadata"]["name"] == result["object"]["name"])
            [violation, *_] = result["violations"]
            if violation["reason"] == "Unreadable":
                # Flux left a variable too. No rule is evaluated for such an object.
                assert violation["measured"] == json.dumps(expected[violation["field"].removeprefix("spec.")]), root
            else:
                assert "equal to what Flux built" in json.dumps(result), root
        compared += len(judged)
    results.add("`check` against `flux build`", f"{compared} objects in {REPOSITORIES} repositories", "all equal")
