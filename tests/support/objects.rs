//! Builds single Kubernetes objects, as JSON values.

use firebreak::base::object::Object;
use firebreak::base::yaml;
use serde_json::{Value, json};

/// The API version of firebreak's own kinds.
pub(crate) const FIREBREAK: &str = "firebreak.dev/v1alpha1";

/// Returns an object with these fields. Its name is `namespace/name`, or has no namespace.
pub(crate) fn resource(api_version: &str, kind: &str, name: &str, fields: &Value) -> Value {
    let metadata = match name.split_once('/') {
        Some((namespace, name)) => json!({"namespace": namespace, "name": name}),
        None => json!({"name": name}),
    };

    // In this order, a null among the fields stays a null.
    merged(fields.clone(), &json!({"apiVersion": api_version, "kind": kind, "metadata": metadata}))
}

pub(crate) fn namespace(name: &str) -> Value {
    resource("v1", "Namespace", name, &json!({}))
}

/// Returns a running, ready pod, with these fields merged over it.
pub(crate) fn ready_pod(name: &str, fields: &Value) -> Value {
    let status = json!({"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]});
    merged(resource("v1", "Pod", name, &json!({"status": status})), fields)
}

/// Returns a BlastRadiusPolicy.
pub(crate) fn blast_radius_policy(name: &str, spec: &Value) -> Value {
    resource(FIREBREAK, "BlastRadiusPolicy", name, &json!({"spec": spec}))
}

/// Returns a value with a merge patch applied.
pub(crate) fn merged(mut base: Value, patch: &Value) -> Value {
    json_patch::merge(&mut base, patch);
    base
}

pub(crate) fn annotated(object: Value, annotations: &Value) -> Value {
    merged(object, &json!({"metadata": {"annotations": annotations}}))
}

/// Returns the patch that makes an object the controller of another.
pub(crate) fn owned_by(owner: &Value) -> Value {
    let reference = json!({"apiVersion": owner["apiVersion"], "kind": owner["kind"],
        "name": owner["metadata"]["name"], "uid": owner["metadata"]["uid"], "controller": true});
    json!({"metadata": {"ownerReferences": [reference]}})
}

/// Returns the `ownerReferences` of a pod that a StatefulSet controls.
pub(crate) fn stateful_set_owner(name: &str) -> Value {
    json!([{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "controller": true}])
}

/// Returns a `List` of objects, as kubectl prints one.
pub(crate) fn list_of(items: &[Value]) -> Value {
    json!({"apiVersion": "v1", "kind": "List", "items": items})
}

/// Returns a YAML stream with one document for each value.
pub(crate) fn yaml_stream(values: &[Value]) -> String {
    let documents: Vec<String> = values.iter().map(Value::to_string).collect();
    documents.join("\n---\n")
}

/// Parses the documents of a YAML stream, which need not be objects.
#[track_caller]
pub(crate) fn yaml_documents(text: &str) -> Vec<Value> {
    let mut values = Vec::new();
    for document in yaml::read(text, yaml::MAX_DOCUMENT_BYTES) {
        match document {
            Ok(document) => values.push(document.value),
            Err(error) => panic!("{error:?} in:\n{text}"),
        }
    }
    values
}

/// Turns a value into the type that firebreak's functions take.
#[track_caller]
pub(crate) fn object(value: Value) -> Object {
    Object::new(value).unwrap()
}

pub(crate) fn to_objects(values: impl IntoIterator<Item = Value>) -> Vec<Object> {
    values.into_iter().map(object).collect()
}

/// Returns the elements of a JSON array.
#[track_caller]
pub(crate) fn items(list: &Value) -> &[Value] {
    list.as_array().unwrap_or_else(|| panic!("{list} is no list"))
}
