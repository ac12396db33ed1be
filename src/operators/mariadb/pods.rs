//! Assumed pods of mariadb-operator.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::members::{GALERA, INSTANCE, NAME, REPLICATION, ROLE};
use crate::base::object::Object;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::database::desired_pods;
use crate::model::inventory::manifests::expand::with_stateful_set_labels;
use crate::model::inventory::objects::lenient::{count, is_true, list, map, text};
use crate::model::inventory::{Owner, Pod};
use crate::operators::mariadb::MAX_SCALE;

/// Pod template of one workload.
struct Template<'t> {
    labels: BTreeMap<String, String>,
    annotations: BTreeMap<String, String>,
    service_account: &'t str,
    containers: Vec<String>,
}

impl Template<'_> {
    fn pod(&self, object: &Object, owner: &Owner, index: u32) -> Pod {
        let containers = self.containers.iter().map(|it| json!({"name": it}));
        let template = json!({
            "metadata": {"labels": self.labels, "annotations": self.annotations},
            "spec": {
                "serviceAccountName": self.service_account,
                "containers": containers.collect::<Vec<_>>(),
            },
        });
        let name = format!("{}-{index}", owner.name);
        with_stateful_set_labels(Pod::assumed(&template, namespace(object), name, owner.clone()))
    }
}

/// Returns the members and the metrics exporter. A suspended MariaDB keeps its pods.
pub(super) fn expand(object: &Object) -> Vec<Pod> {
    let mut pods = members(object);
    pods.extend(exporter(object));
    pods
}

fn members(object: &Object) -> Vec<Pod> {
    let resource = object.value();
    let name = object.reference().name.as_str();
    let galera = is_true(resource, "/spec/galera/enabled");
    let replication = is_true(resource, "/spec/replication/enabled");
    let mut template = Template {
        labels: inherited(resource, "labels", &[(NAME, "mariadb"), (INSTANCE, name)]),
        annotations: inherited(resource, "annotations", &[]),
        service_account: account(resource, name),
        containers: containers(resource, galera || replication),
    };
    let kinds = [(galera, GALERA), (replication, REPLICATION)];
    for (_, key) in kinds.iter().filter(|(enabled, _)| *enabled) {
        template.annotations.insert((*key).to_owned(), String::new());
    }
    let section = if galera { "galera" } else { "replication" };
    let primary = count(resource, &format!("/spec/{section}/primary/podIndex")).unwrap_or(0);
    let owner = Owner::app("StatefulSet", name);
    let member = |index: u32| {
        let role = if index == primary { "primary" } else { "replica" };
        template.pod(object, &owner, index).with_label(ROLE, role)
    };
    (0..desired_pods(resource, "/spec/replicas", 1)).map(member).collect()
}

/// Returns the container names: the server, the agent (with Galera or replication) and the user's
/// sidecars.
fn containers(resource: &Value, clustered: bool) -> Vec<String> {
    let agent = clustered.then_some("agent");
    let sidecars = list(resource, "/spec/sidecarContainers").iter();
    let sidecars = sidecars.map(|it| text(it, "/name"));
    let names = ["mariadb"].into_iter().chain(agent).chain(sidecars);
    names.map(str::to_owned).collect()
}

fn exporter(object: &Object) -> Option<Pod> {
    let resource = object.value();
    let owner = Owner::app("Deployment", format!("{}-metrics", object.reference().name));
    let template = Template {
        labels: inherited(resource, "labels", &[(NAME, "exporter"), (INSTANCE, &owner.name)]),
        annotations: BTreeMap::new(),
        service_account: "default",
        containers: vec!["exporter".to_owned()],
    };
    let enabled = is_true(resource, "/spec/metrics/enabled");
    enabled.then(|| template.pod(object, &owner, 0))
}

fn account<'o>(resource: &'o Value, name: &'o str) -> &'o str {
    match text(resource, "/spec/serviceAccountName") {
        "" => name,
        account => account,
    }
}

/// Returns the labels or annotations that pods inherit from the resource, overridden by the
/// operator's `overrides`.
fn inherited(
    resource: &Value,
    field: &str,
    overrides: &[(&str, &str)],
) -> BTreeMap<String, String> {
    let mut merged: BTreeMap<String, String> =
        map(resource, &format!("/spec/inheritMetadata/{field}"));
    merged.extend(map(resource, &format!("/spec/podMetadata/{field}")));
    merged.extend(overrides.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())));
    merged
}

/// Returns the pods of all MaxScales and their exporters. They form workloads and are not members.
pub(super) fn proxies(world: &World<'_>) -> Vec<Pod> {
    let pods = |object: &Object| {
        let resource = object.value();
        let name = object.reference().name.as_str();
        let template = Template {
            labels: inherited(resource, "labels", &[(NAME, "maxscale"), (INSTANCE, name)]),
            annotations: inherited(resource, "annotations", &[]),
            service_account: account(resource, name),
            containers: vec!["maxscale".to_owned()],
        };
        let owner = Owner::app("StatefulSet", name);
        let indices = 0..desired_pods(resource, "/spec/replicas", 1);
        let pods = indices.map(|index| template.pod(object, &owner, index));
        pods.chain(exporter(object)).collect::<Vec<_>>()
    };
    world.all(MAX_SCALE).flat_map(pods).collect()
}
