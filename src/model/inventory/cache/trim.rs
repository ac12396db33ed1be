//! Trims an object to the fields that an inventory uses, so that it can be recorded and read later
//! with the same result. That keeps snapshots and the recorder small. What is written out also passes
//! `model::redact`.

use serde_json::{Map, Value};

use super::kinds::{self, Kind};
use super::store::{is_stored_as_facts, may_own_pods, needs_full_object, strip_unused};
use crate::base::object::Object;
use crate::chaos::{self, ReferencedObjects};
use crate::model::inventory::data::directory;
use crate::model::inventory::database::ContainerSummary;
use crate::model::inventory::objects::container_trouble::{self, ContainerTrouble};
use crate::model::inventory::objects::namespace;
use crate::model::inventory::objects::pod::is_dropped_annotation;
use crate::model::inventory::objects::references;
use crate::model::inventory::objects::template;
use crate::model::inventory::objects::template::UnclaimedData;
use crate::model::inventory::objects::workload::ANNOTATION_PREFIX;

/// Field paths; `*` matches every entry of a list.
type Paths = &'static [&'static str];

/// Fields that identify any object.
const IDENTITY: Paths =
    &["apiVersion", "kind", "metadata/name", "metadata/namespace", "metadata/deletionTimestamp"];

/// Fields to retain for kinds that are stored as facts. Pod template fields, and the Namespace
/// object that rules see, are added separately.
const FIELDS_BY_KIND: &[(Kind, Paths)] = &[
    (kinds::SERVICE, SERVICE),
    (kinds::BUDGET, BUDGET),
    (kinds::NODE, NODE),
    (kinds::VOLUME, VOLUME),
    (kinds::CLAIM, CLAIM),
    (kinds::NAMESPACE, &[]),
    (kinds::POD, POD),
];

const SERVICE: Paths = &[
    "metadata/labels",
    "spec/type",
    "spec/externalName",
    "spec/selector",
    "spec/clusterIP",
    "spec/clusterIPs",
    "spec/externalIPs",
    "status/loadBalancer/ingress/*/ip",
];

const BUDGET: Paths = &[
    "metadata/ownerReferences/*/kind",
    "spec/selector",
    "spec/minAvailable",
    "spec/maxUnavailable",
    "spec/unhealthyPodEvictionPolicy",
    "status/disruptionsAllowed",
];

const VOLUME: Paths = &[
    "metadata/labels",
    "metadata/annotations",
    "metadata/creationTimestamp",
    "status/lastPhaseTransitionTime",
    "spec/claimRef/namespace",
    "spec/claimRef/name",
    "spec/nodeAffinity",
    "spec/capacity/storage",
    "spec/csi/driver",
    "spec/csi/nodePublishSecretRef",
    "spec/csi/nodeStageSecretRef",
    "spec/csi/volumeHandle",
    "spec/csi/volumeAttributes/clusterID",
    "spec/csi/volumeAttributes/dataPool",
    "spec/csi/volumeAttributes/pool",
    "spec/persistentVolumeReclaimPolicy",
    "status/phase",
];

const CLAIM: Paths = &[
    "metadata/labels",
    "metadata/ownerReferences",
    "spec/resources/requests/storage",
    "status/capacity/storage",
    "status/phase",
];

const NODE: Paths = &[
    "metadata/labels",
    "spec/providerID",
    "spec/taints",
    "spec/unschedulable",
    "status/allocatable/pods",
    "status/allocatable/cpu",
    "status/allocatable/memory",
    "status/conditions/*/type",
    "status/conditions/*/status",
];

const POD: Paths = &[
    "metadata/creationTimestamp",
    "metadata/ownerReferences",
    "status/phase",
    "status/podIP",
    "status/podIPs",
    "status/nominatedNodeName",
    "status/conditions/*/lastTransitionTime",
    "status/conditions/*/type",
    "status/conditions/*/status",
];

const WORKLOAD: Paths = &[
    "metadata/labels",
    "metadata/annotations",
    "metadata/ownerReferences",
    "metadata/creationTimestamp",
    "metadata/uid",
    "metadata/generation",
    "spec/replicas",
    "spec/ordinals/start",
    "spec/suspend",
    "spec/parallelism",
    "spec/persistentVolumeClaimRetentionPolicy",
    "spec/strategy",
    "spec/updateStrategy",
    "spec/volumeClaimTemplates/*/metadata/name",
    "status/replicas",
    "status/updatedReplicas",
    "status/updateRevision",
    "status/currentRevision",
    "status/desiredNumberScheduled",
    "status/completionTime",
    "status/conditions/*/type",
    "status/conditions/*/status",
];

/// Fields to retain for a pod or a pod template.
const TEMPLATE: Paths = &[
    "metadata/labels",
    "metadata/annotations",
    "spec/nodeName",
    "spec/volumes/*/persistentVolumeClaim/claimName",
    "spec/serviceAccountName",
    "spec/schedulerName",
    "spec/restartPolicy",
    "spec/hostNetwork",
    "spec/tolerations",
    "spec/nodeSelector",
    "spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution",
    "spec/affinity/podAffinity/requiredDuringSchedulingIgnoredDuringExecution/*/topologyKey",
    "spec/affinity/podAntiAffinity",
    "spec/topologySpreadConstraints",
    "spec/resources/limits/memory",
    "spec/resources/requests",
    "spec/containers",
    "spec/initContainers/*/restartPolicy",
    "spec/initContainers/*/resources/requests",
];

/// Trims an object to the fields that an inventory uses. Returns `None` if it uses none.
#[must_use]
pub fn trim_for_recording(object: &Object) -> Option<Object> {
    let stored_as_facts = is_stored_as_facts(object);
    // Facts are enough for a workload that is evidence of backups.
    let needs_full_object =
        if stored_as_facts { chaos::may_be_live(object) } else { needs_full_object(object) };
    let needs_full_object = needs_full_object || ReferencedObjects::stores_kind_of(object);
    if needs_full_object || !stored_as_facts {
        return (needs_full_object || may_own_pods(object)).then(|| strip_unused(object));
    }
    let reference = object.reference();
    let kind = (reference.group.as_str(), reference.kind.as_str());
    let row = FIELDS_BY_KIND.iter().find(|(known, _)| kind == *known);
    let paths = row.map_or(WORKLOAD, |(_, paths)| paths);
    let full = object.value();
    let mut retained = select_fields(full, &[IDENTITY, paths].concat());
    if kind == kinds::POD {
        merge(&mut retained, trim_template(full));
        keep_troubled_containers(full, &mut retained);
    } else if let (None, Some(pod_template)) = (row, full.pointer("/spec/template")) {
        retained["spec"]["template"] = trim_template(pod_template);
        references::record(object, &mut retained["spec"]["template"]);
    }
    if kind == kinds::NAMESPACE {
        merge(&mut retained, namespace::trimmed(full));
        return Object::new(retained).ok();
    }
    let keeps_only_own = row.is_none() || kind == kinds::VOLUME;
    if let Some(Value::Object(annotations)) = retained.pointer_mut("/metadata/annotations") {
        annotations.retain(|key, _| {
            !is_dropped_annotation(key) && (!keeps_only_own || key.starts_with(ANNOTATION_PREFIX))
        });
    }
    Object::new(retained).ok()
}

fn keep_troubled_containers(pod: &Value, retained: &mut Value) {
    for name in container_trouble::STATUS_LISTS {
        let statuses = pod["status"][name].as_array().into_iter().flatten();
        let troubled: Vec<Value> = statuses
            .filter(|status| ContainerTrouble::from_status(status).is_some())
            .map(|status| select_fields(status, container_trouble::FIELDS))
            .collect();
        if !troubled.is_empty() {
            retained["status"][name] = troubled.into();
        }
    }
}

/// Trims a pod or a pod template.
fn trim_template(pod: &Value) -> Value {
    let mut retained = select_fields(pod, TEMPLATE);
    let containers = retained.pointer_mut("/spec/containers");
    let containers = containers.and_then(Value::as_array_mut);
    for container in containers.into_iter().flatten() {
        *container = ContainerSummary::trim(container);
    }
    if let Some(Value::Array(volumes)) = retained.pointer_mut("/spec/volumes")
        && let Some(data) = UnclaimedData::of(pod)
    {
        volumes.push(serde_json::json!({"name": "data", data.field(): {}}));
    }
    if let Some(first) =
        retained.pointer_mut("/spec/initContainers/0").filter(|first| first.is_object())
        && template::has_sidecar_with_startup_command(pod)
    {
        // The command itself may contain credentials.
        first["startupProbe"] = serde_json::json!({"exec": {}});
    }
    directory::record(pod, &mut retained);
    retained
}

/// Returns a value with only these fields. A value of an unexpected type is left unchanged.
fn select_fields(value: &Value, paths: &[&str]) -> Value {
    if paths.contains(&"") {
        return value.clone();
    }
    let subpaths = |name: &str| -> Vec<&str> {
        let parts = paths.iter().map(|it| it.split_once('/').unwrap_or((it, "")));
        let matching = parts.filter(|(first, _)| *first == name);
        matching.map(|(_, rest)| rest).collect()
    };
    match value {
        Value::Object(fields) => {
            let retained = fields.iter().map(|(name, field)| (name, field, subpaths(name)));
            let retained = retained.filter(|(.., paths)| !paths.is_empty());
            let retained =
                retained.map(|(name, field, paths)| (name.clone(), select_fields(field, &paths)));
            Value::Object(retained.collect())
        }
        Value::Array(entries) => {
            let paths = subpaths("*");
            let retained = entries.iter().map(|entry| select_fields(entry, &paths));
            retained.filter(|entry| !is_empty(entry)).collect()
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => value.clone(),
    }
}

fn is_empty(value: &Value) -> bool {
    match value {
        Value::Object(fields) => fields.values().all(is_empty),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) => {
            false
        }
    }
}

/// Adds the fields of one object, and those of its nested objects, to another.
fn merge(into: &mut Value, from: Value) {
    let (Value::Object(into), Value::Object(from)) = (into, from) else {
        return;
    };
    for (name, field) in from {
        match into.get_mut(&name) {
            Some(Value::Object(existing)) => existing.extend(fields(field)),
            Some(_) | None => drop(into.insert(name, field)),
        }
    }
}

fn fields(value: Value) -> Map<String, Value> {
    match value {
        Value::Object(fields) => fields,
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) => {
            Map::new()
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn secrets_are_dropped_and_database_evidence_is_retained() {
        let pod = Object::new(json!({
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "a", "namespace": "db", "uid": "1", "labels": {"app": "a"}},
            "spec": {"nodeName": "n1", "volumes": [{"name": "x", "hostPath": {"path": "/"}}],
                "containers": [{"name": "main", "image": "redis:7",
                    "command": ["sh", "-c", "redis-sentinel /etc/s.conf --pass hunter2"],
                    "env": [{"name": "PASSWORD", "value": "hunter2"},
                        {"name": "VALKEY_IS_DEDICATED_NODE", "value": "yes"}]}]},
            "status": {"phase": "Running", "containerStatuses": [{"name": "main"}],
                "conditions": [{"type": "Ready", "status": "True", "message": "m"}]}
        }))
        .unwrap();
        let expected = json!({
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "a", "namespace": "db", "labels": {"app": "a"}},
            "spec": {"nodeName": "n1", "volumes": [], "containers": [{"name": "main", "image": "redis:7",
                "command": ["redis-sentinel"],
                "env": [{"name": "VALKEY_IS_DEDICATED_NODE", "value": "yes"}]}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
        });
        assert_eq!(trim_for_recording(&pod).unwrap().value(), &expected);
    }

    #[test]
    fn unused_kind_is_dropped() {
        let map = json!({"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": "a", "namespace": "db"}, "data": {}});
        assert_eq!(trim_for_recording(&Object::new(map).unwrap()), None);
    }

    #[test]
    fn value_of_unexpected_type_is_unchanged() {
        let odd = json!({"spec": "text", "status": null});
        assert_eq!(select_fields(&odd, &["spec/nodeName", "status/phase"]), odd);
    }
}
