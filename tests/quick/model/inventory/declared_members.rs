//! Experiments get the same verdicts from the manifests of a database as from its healthy cluster.

use std::collections::BTreeSet;

use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::base::yaml;
use firebreak::guard::judge::{Decision, judge};
use firebreak::guard::policy::{PolicySet, Violation};
use firebreak::model::inventory::{Inventory, Origin};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::support::objects::to_objects;
use crate::support::source::source;
use crate::support::systems::healthy_world;
use crate::support::world::World;

/// `tests/data/declared-members.yaml` describes the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Installation {
    name: String,
    manifests: Option<Vec<Value>>,
    world: Option<String>,
    pods: Option<String>,
    namespace: String,
    selectors: Vec<Value>,
}

impl Installation {
    fn cluster(&self) -> Vec<Object> {
        let Some(path) = &self.world else {
            return healthy_world(self.pods.as_ref().unwrap()).to_objects();
        };
        let text = source(path).text;
        let block = text
            .split_once("```yaml world")
            .and_then(|(_, rest)| rest.split_once('\n')?.1.split("```").next());
        World::from_yaml(block.unwrap_or(&text)).to_objects()
    }

    fn manifests(&self, cluster: &[Object]) -> Vec<Object> {
        let written = cluster.iter().filter(|object| {
            object.reference().group.contains('.')
                && object.value()["metadata"]["ownerReferences"].is_null()
        });
        let without_status = written.map(|object| {
            let mut value = object.value().clone();
            value.as_object_mut().unwrap().remove("status");
            value
        });
        to_objects(self.manifests.clone().unwrap_or_else(|| without_status.collect()))
    }
}

/// Returns whether a pod kill is denied, and the reasons of the policy for databases.
fn verdict(
    world: &Inventory,
    namespace: &str,
    labels: &Value,
    pods: usize,
) -> (bool, BTreeSet<String>) {
    let mut policies =
        World::from_yaml(include_str!("../../../../policies/baseline.yaml")).to_objects();
    // It would deny everything in the namespace of Rook.
    policies.retain(|policy| policy.reference().name != "default-system");
    let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill", "namespace": namespace},
        "spec": {"action": "pod-kill", "mode": "fixed", "value": pods.to_string(),
            "selector": {"namespaces": [namespace], "labelSelectors": labels}}});
    let request = Request::create(Object::new(chaos).unwrap(), User::named("engineer"));
    let now = "2026-11-24T12:00:00Z".parse().unwrap();
    let verdict = judge(world, &PolicySet::compile(&policies).unwrap(), &request, now);
    let of_databases =
        verdict.violations.iter().filter(|violation| violation.policy == "default-databases");
    (
        verdict.decision == Decision::Deny,
        of_databases.map(Violation::reason_name).map(str::to_owned).collect(),
    )
}

#[test]
fn manifests_alone_give_the_verdicts_of_the_healthy_cluster() {
    let mut differences = Vec::new();
    for document in yaml::read(&source("tests/data/declared-members.yaml").text, usize::MAX) {
        let installation: Installation = serde_json::from_value(document.unwrap().value).unwrap();
        let Installation { name, namespace, selectors, .. } = &installation;
        let cluster = installation.cluster();
        let declared =
            Inventory::from_objects(&installation.manifests(&cluster), Origin::Manifests);
        let healthy = Inventory::from_objects(&cluster, Origin::Recorded);
        assert!(declared.pods().next().is_some(), "{name} has no members");
        for labels in selectors {
            for pods in [1, 2, 100] {
                let expected = verdict(&healthy, namespace, labels, pods);
                let actual = verdict(&declared, namespace, labels, pods);
                let mut with_primary = expected.1.clone();
                with_primary.insert("PrimaryAtRisk".to_owned());
                if actual != expected && actual != (true, with_primary) {
                    differences.push(format!(
                        "{name}: {pods} of {labels}: {actual:?}, and in the cluster {expected:?}"
                    ));
                }
            }
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

fn members_of_release(chart: &str, values: &Value) -> usize {
    let release = json!({"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease",
        "metadata": {"name": "orders", "namespace": "shop"},
        "spec": {"chart": {"spec": {"chart": chart}}, "values": values}});
    World::new([release]).declared_inventory().pods().count()
}

#[test]
fn quoted_count_is_a_number() {
    let values = json!({"architecture": "replication", "readReplicas": {"replicaCount": "2"}});
    assert_eq!(members_of_release("postgresql", &values), 3);
}

#[test]
fn subchart_gets_no_replicas_that_its_values_do_not_ask_for() {
    assert_eq!(members_of_release("nextcloud", &json!({"redis": {"enabled": true}})), 1);
}

#[test]
fn no_member_is_assumed_beside_real_pods() {
    let path = "tests/data/assessment/backup-demanded-of-ceph-monitors/world.yaml";
    let dump = World::from_yaml(&source(path).text).to_objects();
    assert_eq!(
        Inventory::from_objects(&dump, Origin::Manifests).pods().count(),
        Inventory::from_objects(&dump, Origin::Recorded).pods().count()
    );
}
