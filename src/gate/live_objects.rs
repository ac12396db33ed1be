//! The objects of a cluster that a removed manifest stands for.

use serde_json::{Value, json};

use crate::base::object::Object;
use crate::guard::deletion::confirmation::{CONFIRM, names};
use crate::guard::judge::Verdict;
use crate::guard::policy::Reason;
use crate::model::inventory::{Group, GroupId, Inventory};

/// Returns the object whose deletion deletes a database of a cluster.
pub(super) fn resource_of(id: GroupId, group: &Group, cluster: &Inventory) -> Option<Object> {
    let own = cluster.definition(id).and_then(|definition| definition.resource.as_deref());
    let resource = &cluster.data(id)?.resource;
    let by_name = || {
        let metadata = json!({"name": &*resource.name, "namespace": &*group.namespace});
        let version = crate::base::object::api_version(&resource.api_group, "v1");
        Object::new(json!({"apiVersion": version, "kind": &*resource.kind, "metadata": metadata}))
            .ok()
    };
    own.cloned().or_else(|| Some(with_live_annotations(&by_name()?, cluster)))
}

/// Returns the claims that a database's chart must have created: nothing owns them, no StatefulSet has a
/// template for them, and the values do not name them as existing ones.
pub(super) fn claims_of_chart(id: GroupId, values: &Value, cluster: &Inventory) -> Vec<Object> {
    let values = values.to_string();
    let namespace = cluster.group(id).namespace.as_str();
    let data = cluster.data(id).filter(|data| data.resource.api_group == "apps");
    data.iter()
        .flat_map(|data| &data.volumes)
        .filter(|volume| {
            volume.template.is_none() && volume.collected_with.iter().all(Vec::is_empty)
        })
        .filter(|volume| !values.contains(&format!("\"{}\"", volume.claim)))
        .filter_map(|volume| {
            let metadata = json!({"name": volume.claim.as_str(), "namespace": namespace});
            Object::new(
                json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata}),
            )
            .ok()
        })
        .collect()
}

/// Adds the annotations of firebreak that an object has in the cluster, such as a confirmation.
pub(super) fn with_live_annotations(object: &Object, cluster: &Inventory) -> Object {
    let reference = object.reference();
    let groups =
        cluster.groups_in(&reference.namespace).filter(|(_, group)| group.is_resource(reference));
    let of_namespace = cluster.namespace(&reference.name).filter(|_| object.is("", "Namespace"));
    let of_namespace =
        of_namespace.iter().flat_map(|own| &own.annotations).map(|(key, value)| (&**key, &**value));
    let mut value = object.value().clone();
    for (key, text) in groups.flat_map(|(_, group)| group.annotations.iter()).chain(of_namespace) {
        json_patch::merge(&mut value, &json!({"metadata": {"annotations": {key: text}}}));
    }
    Object::new(value)
        .map_or_else(|_| object.clone(), |merged| merged.in_namespace(&reference.namespace))
}

/// Replaces the advice to confirm a deletion if the manifest has a confirmation that the cluster lacks.
pub(super) fn advise_sync(verdict: &mut Verdict, manifest: &Object, cluster: &Inventory) {
    let mut value = manifest.value().clone();
    value["metadata"]["annotations"] = Value::Null;
    let is_deployed = Object::new(value)
        .is_ok_and(|bare| with_live_annotations(&bare, cluster).annotation(CONFIRM).is_some());
    if names(manifest.annotation(CONFIRM)).next().is_none() || is_deployed {
        return;
    }
    let codes = [Reason::DeletionUnconfirmed, Reason::DeletionWithoutBackup];
    for violation in verdict.violations.iter_mut().filter(|found| codes.contains(&found.reason)) {
        violation.remedy = "its confirmation is merged, but not in the cluster yet: let it sync, and replace the snapshot if you use one".into();
    }
}
