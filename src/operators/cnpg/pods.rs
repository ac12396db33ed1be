//! Assumed pods of CloudNativePG: instances, which the Cluster owns directly, and poolers.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::members::{CLUSTER, POD_ROLE, ROLE};
use crate::base::object::Object;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::database::desired_pods;
use crate::model::inventory::objects::lenient::{map, text};
use crate::model::inventory::{Owner, Pod};
use crate::operators::cnpg::{CNPG, POOLER};

pub(super) fn expand(object: &Object) -> Vec<Pod> {
    let resource = object.value();
    if object.annotation("cnpg.io/hibernation") == Some("on") {
        return Vec::new();
    }
    let name = &object.reference().name;
    let ns = namespace(object);
    let owner = Owner {
        api_group: CNPG.group().into(),
        kind: CNPG.name().into(),
        name: name.as_str().into(),
    };
    let replica = Pod::assumed(&template(object), ns, String::new(), owner);
    let pod = |index: u32| {
        let instance = format!("{name}-{index}");
        let pod = replica.sibling(&instance).with_label("cnpg.io/instanceName", &instance);
        if index == 1 { pod.with_label(ROLE, "primary").with_label("role", "primary") } else { pod }
    };
    (1..=desired_pods(resource, "/spec/instances", 1)).map(pod).collect()
}

/// Returns what the pod of each replica has.
fn template(object: &Object) -> Value {
    let name = object.reference().name.as_str();
    let operator_labels = [
        ("app.kubernetes.io/component", "database"),
        ("app.kubernetes.io/instance", name),
        ("app.kubernetes.io/managed-by", "cloudnative-pg"),
        ("app.kubernetes.io/name", "postgresql"),
        (CLUSTER, name),
        (POD_ROLE, "instance"),
        (ROLE, "replica"),
        ("role", "replica"),
    ];
    let inherited = |field: &str| map(object.value(), &format!("/spec/inheritedMetadata/{field}"));
    let mut labels: BTreeMap<String, String> = inherited("labels");
    labels.extend(operator_labels.map(|(key, value)| (key.to_owned(), value.to_owned())));
    json!({
        "metadata": {"labels": labels, "annotations": inherited("annotations")},
        "spec": {"serviceAccountName": name, "containers": [{"name": "postgres"}]},
    })
}

/// Returns the pods of all Poolers. They form a workload and are not members.
pub(super) fn poolers(world: &World<'_>) -> Vec<Pod> {
    let pods = |pooler: &Object| {
        let name = pooler.reference().name.clone();
        let ns = namespace(pooler).to_owned();
        let cluster = text(pooler.value(), "/spec/cluster/name");
        let labels = json!({CLUSTER: cluster, POD_ROLE: "pooler", "cnpg.io/poolerName": name});
        let template = json!({
            "metadata": {"labels": labels}, "spec": {"containers": [{"name": "pgbouncer"}]},
        });
        let owner = Owner::app("Deployment", name.clone());
        let pod =
            move |index| Pod::assumed(&template, &ns, format!("{name}-{index}"), owner.clone());
        (0..desired_pods(pooler.value(), "/spec/instances", 1)).map(pod)
    };
    world.all(POOLER).flat_map(pods).collect()
}
