"""firebreak, installed with its Helm chart."""

import re
import subprocess
from pathlib import Path

import yaml

from harness import programs
from harness.node import Node
from harness.runs import Run
from harness.system import E2E, REPOSITORY, Argument, CommandError, attempt, run, until

CHART = "manifests/chart"
# Succeeds once firebreak has bound the role for runs in a labelled namespace.
MAY_RUN = ("auth", "can-i", "delete", "pods", "--as=system:serviceaccount:firebreak:firebreak")
DELETE_CRDS = ("kubectl", "delete", "--ignore-not-found", "--filename=manifests/crds")
# The upgrade command of the previous manual has these options.
REUSE_WITH_RECOMMENDED = ("--reuse-values", f"--values={REPOSITORY / CHART}/values-recommended.yaml")


class Firebreak:
    def __init__(self, node: Node) -> None:
        """Imports the image of this tree's binary, without installing it."""
        self.node = node
        self._installed = False
        self._import(programs.current(), "firebreak")
        (node.state / "bin/firebreak").symlink_to(programs.current())

    def install(self) -> None:
        """Installs this tree's chart and the tests' policy, unless they are installed."""
        if not self._installed:
            self.upgrade()
            self.store_policy("policy")
            self._installed = True

    def install_released(self, *, recommended: bool) -> None:
        """Replaces the installation with the previous release, with its defaults or its recommended values."""
        self.uninstall()
        self._import(programs.released(), "firebreak-released")
        chart = programs.released_source() / CHART
        # Every archive is tagged with this tree's version.
        tag = yaml.safe_load((REPOSITORY / CHART / "Chart.yaml").read_text())["appVersion"]
        image = f"--set=image.repository=firebreak-released,image.tag={tag}"
        values = [f"--values={chart}/values-recommended.yaml"] if recommended else []
        self._helm("install", "firebreak", chart, "--create-namespace", image, *values)
        if recommended:
            self._enable_runs()
            self.store_policy("narrow-baseline")
        self.store_policy("policy")

    def upgrade(self) -> None:
        """Installs this tree's chart with its defaults, and enables runs in `shop`."""
        self.configure()
        self._enable_runs()

    def configure(self, *settings: str) -> None:
        """Installs this tree's chart with these settings, and a baseline that leaves the tests' namespaces out."""
        options = ["--create-namespace", "--reset-values", *(f"--set={setting}" for setting in settings)]
        self._helm("upgrade", "--install", "firebreak", REPOSITORY / CHART, *options)
        self.store_policy("narrow-baseline")

    def store_policy(self, name: str) -> None:
        apply = ["apply", f"--filename={E2E}/manifests/{name}.yaml"]
        until("the webhook to admit the policy", lambda: self.node.kubectl(*apply))

    def upgrade_release(self, *options: str) -> None:
        """Upgrades the previous release to this tree's chart and image."""
        self._helm("upgrade", "firebreak", REPOSITORY / CHART, "--set=image.repository=firebreak", *options)

    def roll_back(self) -> None:
        self._helm("rollback", "firebreak")

    def uninstall(self) -> None:
        self._installed = False
        self._helm("uninstall", "firebreak", "--ignore-not-found")
        # The CRDs stay, and their policies would apply to the next test. The admission policy that keeps them takes a
        # moment to go.
        until("the CRDs to go", lambda: not attempt(*self.node.enter, *DELETE_CRDS).returncode)
        self.node.kubectl("delete", "--ignore-not-found", "namespace", "firebreak")
        self.node.kubectl("label", "namespaces", "--selector=kubernetes.io/metadata.name=shop", "firebreak.dev/runs-")

    def images(self) -> list[str]:
        """Returns the repository of each pod's image."""
        pods = self.node.get("pods", "--namespace=firebreak")["items"]
        return [pod["spec"]["containers"][0]["image"].split(":")[0] for pod in pods]

    def denies_chaos(self) -> bool:
        """Returns whether the webhook answers, by a dry run of a partition of all PostgreSQL members."""
        dry_run = ["kubectl", "create", "--dry-run=server", f"--filename={E2E}/manifests/forbidden.yaml"]
        return "MaxShareExceeded" in attempt(*self.node.enter, *dry_run).stderr

    def kill_denials(self, *pods: str) -> set[str]:
        """Returns the reasons for which a dry run of a Job that deletes pods is denied; none if it is admitted."""
        job = yaml.safe_load((E2E / "manifests/kill.yaml").read_text())
        job["spec"]["template"]["spec"]["containers"][0]["command"] += pods
        dry_run = ["kubectl", "create", "--dry-run=server", "--filename=-"]
        result = attempt(*self.node.enter, *dry_run, stdin=yaml.safe_dump(job))
        reasons = set(re.findall(r"^  (\w+) +polic(?:y|ies) ", result.stderr, re.MULTILINE))
        if result.returncode != 0 and not reasons:
            raise CommandError(f"the dry run failed without a denial:\n{result.stderr}")
        return reasons

    def command(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        """Runs this tree's binary as the cluster's administrator."""
        return attempt(*self.node.enter, "firebreak", *arguments)

    def start(self, experiment: str, **restore: object) -> Run:
        """Applies a file of experiments/ and starts a run of it. `restore` overrides fields of a restore drill."""
        sanctioned = yaml.safe_load((E2E / f"experiments/{experiment}.yaml").read_text())
        if restore:
            sanctioned["spec"]["native"]["restore"] |= restore
        self.node.kubectl("apply", "--filename=-", stdin=yaml.safe_dump(sanctioned))
        manifest = {
            "apiVersion": "firebreak.dev/v1alpha1",
            "kind": "ExperimentRun",
            "metadata": {"generateName": f"{experiment}-", "namespace": "shop"},
            "spec": {"experiment": experiment},
        }
        created = self.node.kubectl("create", "--filename=-", "--output=name", stdin=yaml.safe_dump(manifest))
        return Run(self.node, created.strip().split("/")[1])

    def _import(self, binary: Path, repository: str) -> None:
        archive = self.node.state / f"{repository}.tar"
        programs.oci_archive(binary, archive)
        self.node.load(archive, repository)

    def _helm(self, *arguments: Argument) -> None:
        helm = programs.go_binaries("helm") / "helm"
        run(*self.node.enter, helm, *arguments, "--namespace=firebreak", "--wait")

    def _enable_runs(self) -> None:
        self.node.kubectl("label", "--overwrite", "namespace", "shop", "firebreak.dev/runs=enabled")
        until("runs to be enabled", lambda: self.node.kubectl(*MAY_RUN, "--namespace=shop"))
