//! The CEL variable `namespaceObject`: the object's Namespace, as in a ValidatingAdmissionPolicy.

use serde_json::Value as Json;

use super::record::{items, record, timestamp, view};
use crate::cel::Value;

/// CEL view of a Namespace.
#[derive(Debug)]
pub(super) struct NamespaceView<'c> {
    metadata: Metadata<'c>,
    spec: Spec<'c>,
    status: Status<'c>,
}

#[derive(Debug)]
struct Metadata<'c>(&'c Json);

#[derive(Debug)]
struct Spec<'c>(&'c Json);

#[derive(Debug)]
struct Status<'c> {
    status: &'c Json,
    conditions: Vec<Condition<'c>>,
}

#[derive(Debug)]
struct Condition<'c>(&'c Json);

impl<'c> NamespaceView<'c> {
    /// Creates the view of a recorded Namespace.
    pub(super) fn new(namespace: &'c Json) -> Self {
        let part = |name: &str| namespace.get(name).unwrap_or(&Json::Null);
        let status = part("status");
        let conditions = status.get("conditions").and_then(Json::as_array);
        let conditions = conditions.into_iter().flatten().map(Condition);
        Self {
            metadata: Metadata(part("metadata")),
            spec: Spec(part("spec")),
            status: Status { status, conditions: conditions.collect() },
        }
    }
}

fn json_field<'v>(json: &'v Json, name: &str) -> Option<Value<'v>> {
    json.get(name).filter(|it| !it.is_null()).map(Value::from_json)
}

fn timestamp_field<'v>(json: &Json, name: &str) -> Option<Value<'v>> {
    let text = json.get(name)?.as_str()?;
    timestamp(text.parse().ok()?)
}

record! {
    /// Standard object metadata of a namespace.
    METADATA = "NamespaceMetadata" of Metadata<'_> {
        "name": "string", |it| json_field(it.0, "name"),
            "Name.", "namespaceObject.metadata.name != 'kube-system'";
        "generateName": "string", |it| json_field(it.0, "generateName"),
            "Prefix that the name was generated from, if any.",
            "!has(namespaceObject.metadata.generateName)";
        "namespace": "string", |it| json_field(it.0, "namespace"),
            "Always absent, because namespaces are cluster-scoped.", "!has(namespaceObject.metadata.namespace)";
        "labels": "map(string, string)", |it| json_field(it.0, "labels"),
            "Labels.", "namespaceObject.metadata.labels[?'team'].orValue('') != ''";
        "annotations": "map(string, string)", |it| json_field(it.0, "annotations"),
            "Annotations, if any.",
            "'on-call' in namespaceObject.metadata.?annotations.orValue({})";
        "uid": "string", |it| json_field(it.0, "uid"),
            "UID of the namespace.", "namespaceObject.metadata.?uid.orValue('') != '0'";
        "creationTimestamp": "timestamp", |it| timestamp_field(it.0, "creationTimestamp"),
            "Creation time.",
            "namespaceObject.metadata.creationTimestamp < now - duration('24h')";
        "deletionTimestamp": "timestamp", |it| timestamp_field(it.0, "deletionTimestamp"),
            "Deletion time, if the namespace is being deleted.", "!has(namespaceObject.metadata.deletionTimestamp)";
        "deletionGracePeriodSeconds": "int", |it| json_field(it.0, "deletionGracePeriodSeconds"),
            "Grace period in seconds, if the namespace is being deleted.",
            "!has(namespaceObject.metadata.deletionGracePeriodSeconds)";
        "generation": "int", |it| json_field(it.0, "generation"),
            "Generation of the spec, if set.",
            "namespaceObject.metadata.?generation.orValue(1) >= 1";
        "resourceVersion": "string", |it| json_field(it.0, "resourceVersion"),
            "Resource version.", "namespaceObject.metadata.?resourceVersion.orValue('') != '0'";
        "finalizers": "list(string)", |it| json_field(it.0, "finalizers"),
            "Finalizers that must be removed before deletion, if any.",
            "!has(namespaceObject.metadata.finalizers)";
    }
}

record! {
    /// The spec of a namespace.
    SPEC = "NamespaceSpec" of Spec<'_> {
        "finalizers": "list(string)", |it| json_field(it.0, "finalizers"),
            "Finalizers that must be removed before deletion.",
            "namespaceObject.spec.?finalizers.orValue([]).all(name, name == 'kubernetes')";
    }
}

record! {
    /// A condition of a namespace.
    CONDITION = "NamespaceCondition" of Condition<'_> {
        "type": "string", |it| json_field(it.0, "type"),
            "Type of the condition.",
            "namespaceObject.status.conditions.all(it, it.type != 'NamespaceContentRemaining')";
        "status": "string", |it| json_field(it.0, "status"),
            "`True`, `False` or `Unknown`.",
            "namespaceObject.status.conditions.all(it, it.status != 'True')";
        "reason": "string", |it| json_field(it.0, "reason"),
            "Machine-readable reason for the condition.",
            "namespaceObject.status.conditions.all(it, it.?reason.orValue('') != 'SomeResourcesRemain')";
        "message": "string", |it| json_field(it.0, "message"),
            "Human-readable explanation of the condition.",
            "namespaceObject.status.conditions.all(it, it.?message.orValue('') == '')";
        "lastTransitionTime": "timestamp", |it| timestamp_field(it.0, "lastTransitionTime"),
            "Time of the last status change.",
            "namespaceObject.status.conditions.all(it, it.lastTransitionTime < now)";
    }
}

record! {
    /// The status of a namespace.
    STATUS = "NamespaceStatus" of Status<'_> {
        "phase": "string", |it| json_field(it.status, "phase"),
            "`Active` or `Terminating`.",
            "namespaceObject.status.?phase.orValue('Active') == 'Active'";
        "conditions": "list(NamespaceCondition)", |it| items(&it.conditions),
            "Conditions that explain why deletion has not completed.", "namespaceObject.status.conditions == []";
    }
}

record! {
    /// The Namespace of an object.
    NAMESPACE = "Namespace" of NamespaceView<'_> {
        "metadata": "NamespaceMetadata", |it| view(&it.metadata),
            "Standard object metadata.", "namespaceObject.metadata.name == object.metadata.namespace";
        "spec": "NamespaceSpec", |it| view(&it.spec),
            "Spec of the namespace.", "has(namespaceObject.spec)";
        "status": "NamespaceStatus", |it| view(&it.status),
            "Status of the namespace.", "has(namespaceObject.status)";
    }
}
