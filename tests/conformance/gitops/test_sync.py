"""The life of firebreak in a Git repository, as in docs/guides/gitops.md, with the audit log as the witness."""

import json
import time
from pathlib import Path

from conformance.cluster import Cluster
from conformance.gitops.controllers import Controller
from conformance.gitops.shop import Shop
from harness import programs
from harness.node import Node, Object
from harness.results import Results
from harness.system import REPOSITORY, run, until

INSTALL = (REPOSITORY / "manifests/install.yaml").read_text()
PAUSE = "experiment.chaos-mesh.org/pause"
OWN_PODS = ["pods", "--namespace=firebreak", "--selector=app.kubernetes.io/name=firebreak"]
# The controllers' own objects are not the repository's.
OWN_RESOURCES = {"events", "subjectaccessreviews", "selfsubjectaccessreviews"}


class Story:
    """The steps of the test. Each returns what the witnesses saw."""

    def __init__(self, controller: Controller, node: Node) -> None:
        self.git = controller
        self.cluster = controller.cluster
        self.node = node
        self.shop = Shop(self.cluster, node, f"shop-{controller.tool}", volumes=3)
        self.releases = 0

    def schedule(self, month: int) -> Object:
        fault = self.shop.fault("pod-kill", "replica")
        spec = {"schedule": f"0 10 1 {month} *", "concurrencyPolicy": "Forbid", "type": "PodChaos", "podChaos": fault}
        return self.shop.chaos("Schedule", "yearly", spec)

    def ship(self) -> None:
        """Commits a change that has nothing to do with chaos, and waits for it in the cluster."""
        self.releases += 1
        data = {"version": str(self.releases)}
        self.git.write("apps/release.yaml", self.shop.manifest("v1", "ConfigMap", "release", data=data))
        self.git.commit()
        try:
            until("the change", lambda: self.shop.get("configmap/release").get("data") == data, timeout=120)
        except TimeoutError as error:
            raise TimeoutError(self.git.messages()) from error

    def annotations(self, name: str) -> Object:
        found: Object = self.shop.get(name).get("metadata", {}).get("annotations", {})
        return found

    def install_with_a_kill_of_the_primary(self) -> str:
        self.shop.apply(self.shop.database(3))
        self.shop.wait_healthy()
        primary = self.shop.pods("primary")
        self.git.write("firebreak/install.yaml", INSTALL)
        self.git.write("policies/baseline.yaml", (REPOSITORY / "policies/baseline.yaml").read_text())
        self.git.write("apps/orders.yaml", self.shop.database(3))
        self.git.write("apps/yearly.yaml", self.schedule(7))
        apps = (Path(__file__).parent / "apps.yaml").read_text()
        self.git.write("apps/experiments.yaml", apps.replace("NAMESPACE", self.shop.namespace))
        self.git.write("apps/kill.yaml", self.shop.chaos("PodChaos", "db-kill", self.shop.fault("pod-kill", "primary")))
        self.git.fails_with("PrimaryAtRisk")
        self.git.remove("apps/kill.yaml")
        self.git.sync()
        assert self.shop.pods("primary") == primary
        self.shop.kubectl("wait", "--for=condition=Ready=false", "sanctionedexperiment/one-pod-dies")
        return "the primary's pod is the same; the next sync succeeded with an experiment that is not Ready"

    def approve_and_stay_steady(self) -> str:
        approved = self.cluster.firebreak("approve", f"{self.shop.namespace}/one-pod-dies")
        assert approved.returncode == 0, approved.stderr
        since = time.time()
        for _ in range(3):
            self.git.sync()
            time.sleep(3)
        writes = [
            write for scope in ("", "firebreak", self.shop.namespace) for write in self.cluster.audit.writes(scope)
        ]
        own = [write for write in writes if write.time > since and write.user == self.git.user]
        assert not [str(write) for write in own if write.resource not in OWN_RESOURCES]
        assert "firebreak.dev/approved" in self.annotations("sanctionedexperiment/one-pod-dies")
        return "no write in three syncs; the approval is still there"

    def target_another_namespace(self) -> str:
        database = {"kind": "Cluster.postgresql.cnpg.io", "name": "orders", "namespace": self.shop.namespace}
        spec = {"hypothesis": "it survives", "database": database, "targets": "Replicas", "native": {"podDelete": {}}}
        spec["recovery"] = {"deadline": "3m"}
        experiment = self.shop.manifest("firebreak.dev/v1alpha1", "SanctionedExperiment", "reach", spec=spec)
        experiment["metadata"]["namespace"] = "default"
        self.git.write("apps/reach.yaml", experiment)
        self.git.fails_with("has not consented")
        assert not self.cluster.get("sanctionedexperiment/reach", "--namespace=default")
        self.git.remove("apps/reach.yaml")
        self.git.sync()
        return "not stored"

    def ship_after_an_abort_to_a_degraded_database(self) -> str:
        def records() -> list[Object]:
            status = self.shop.get("podchaos/failure").get("status", {})
            return [each for each in status.get("experiment", {}).get("containerRecords", []) if each["injectedCount"]]

        def fence(*instances: str) -> None:
            annotation = f"cnpg.io/fencedInstances={json.dumps(instances)}"
            self.shop.kubectl("annotate", "cluster/orders", "--overwrite", "--field-manager=test", annotation)

        fault = self.shop.fault("pod-failure", "replica", duration="50m")
        self.git.write("apps/failure.yaml", self.shop.chaos("PodChaos", "failure", fault))
        self.git.commit()
        victim = until("the injection", records)[0]["id"].split("/")[1]
        first = self.shop.get("podchaos/failure")["metadata"]["uid"]
        fence(*self.shop.pods("replica").keys() - {victim})
        until("the abort", lambda: self.shop.get("podchaos/failure").get("metadata", {}).get("uid") != first)
        self.git.write("apps/yearly.yaml", self.schedule(8))
        self.ship()
        until("the Schedule", lambda: self.shop.get("schedule/yearly")["spec"]["schedule"] == "0 10 1 8 *")
        assert self.shop.get("cluster/orders")["status"]["readyInstances"] < 3
        fence()
        self.shop.wait_healthy()
        self.git.sync()
        time.sleep(10)
        assert self.annotations("podchaos/failure")[PAUSE] == "true"
        stored = (write.stored for write in self.cluster.audit.writes(self.shop.namespace) if write.stored)
        injected = {each["metadata"]["uid"] for each in stored if '"phase": "Injected"' in json.dumps(each)}
        assert injected == {first}
        assert f"stop.podchaos.{self.shop.namespace}.failure" in self.cluster.firebreak("status").stdout
        return "one injection; the chaos is back, paused; the change and the edited Schedule shipped"

    def ship_during_a_stop(self) -> str:
        stopped = self.cluster.firebreak("stop", "--all", "--reason=an incident")
        assert stopped.returncode == 0, stopped.stdout + stopped.stderr
        self.ship()
        self.git.sync()
        assert self.cluster.firebreak("resume").returncode == 0
        self.git.sync()
        assert self.annotations("schedule/yearly")[PAUSE] == "true"
        return "shipped; the Schedule stayed paused"

    def ship_during_an_outage(self) -> str:
        self.git.write("firebreak/install.yaml", INSTALL.replace("\n  replicas: 2\n", "\n  replicas: 0\n"))
        self.git.sync()
        until("firebreak to end", lambda: not self.cluster.get(*OWN_PODS).get("items"))
        self.ship()
        self.git.write("firebreak/install.yaml", INSTALL)
        self.git.sync()
        self.cluster.kubectl("rollout", "status", "deployment/firebreak", "--namespace=firebreak", "--timeout=3m")
        self.cluster.kubectl("cordon", "node-0")
        try:
            self.cluster.kubectl("delete", *OWN_PODS)
            self.ship()
            self.ship()
        finally:
            self.cluster.kubectl("uncordon", "node-0")
        self.git.sync()
        return "shipped with no replica and with Pending pods; the commit that stopped firebreak was reverted"

    def upgrade(self) -> str:
        archive = self.node.state / "next.tar"
        programs.oci_archive(programs.current(), archive)
        self.node.load(archive, "firebreak-next")
        self.git.write("firebreak/install.yaml", INSTALL.replace("image: firebreak:", "image: firebreak-next:"))
        self.git.sync()
        self.cluster.kubectl("rollout", "status", "deployment/firebreak", "--namespace=firebreak", "--timeout=3m")
        kill = json.dumps(self.shop.chaos("PodChaos", "db-kill", self.shop.fault("pod-kill", "primary")))
        script = "kubectl create --dry-run=server --filename=- 2>&1; true"
        assert "PrimaryAtRisk" in run(*self.cluster.enter, "sh", "-c", script, stdin=kill)
        return "the new pods deny a kill of the primary"

    def uninstall(self) -> str:
        self.git.remove("apps/experiments.yaml", "apps/yearly.yaml", "apps/failure.yaml")
        self.git.sync()
        self.git.remove("policies/baseline.yaml", "firebreak/install.yaml")
        self.git.commit()
        kinds = "namespaces,validatingwebhookconfigurations,mutatingwebhookconfigurations,clusterroles"
        until("firebreak to go", lambda: "firebreak" not in self.cluster.kubectl("get", kinds, "--output=name"))
        assert "historypages.firebreak.dev" in self.cluster.kubectl("get", "crds", "--output=name")

        delete = ("delete", "--ignore-not-found", "--filename=manifests/crds")
        until("the deletion of its CRDs", lambda: self.cluster.kubectl(*delete))
        until("its CRDs to go", lambda: "firebreak" not in self.cluster.kubectl("get", "crds", "--output=name"))
        self.shop.wait_healthy()
        return "only its CRDs stayed, and the database is healthy"


def test_life_in_git(controller: Controller, cluster: Cluster, node: Node, results: Results) -> None:
    assert cluster.installation
    cluster.installation.uninstall()
    story = Story(controller, node)
    for step in (
        story.install_with_a_kill_of_the_primary,
        story.approve_and_stay_steady,
        story.target_another_namespace,
        story.ship_after_an_abort_to_a_degraded_database,
        story.ship_during_a_stop,
        story.ship_during_an_outage,
        story.upgrade,
        story.uninstall,
    ):
        results.add(f"{controller.tool}: {step.__name__.replace('_', ' ')}", "", step())
    cluster.kubectl("delete", "namespace", story.shop.namespace)
    cluster.installation.configure()
