//! Namespace data that verdicts need.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::lenient::map;
use crate::base::object::Object;

/// Label that Kubernetes sets on every namespace.
const NAME_LABEL: &str = "kubernetes.io/metadata.name";

/// A namespace.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Namespace {
    /// Labels, which always include `kubernetes.io/metadata.name`.
    pub(crate) labels: BTreeMap<String, String>,
    /// Annotations.
    pub(crate) annotations: BTreeMap<String, String>,
    /// Whether the Namespace object is in the inventory. If only its pods are, its labels and
    /// annotations could be anything.
    pub(crate) known: bool,
    /// The Namespace object as rules see it, if it is in the inventory.
    pub(crate) object: Option<Box<Value>>,
}

/// Fields of `metadata` that rules can read.
const METADATA_FIELDS: [&str; 12] = [
    "name",
    "generateName",
    "namespace",
    "labels",
    "annotations",
    "uid",
    "creationTimestamp",
    "deletionTimestamp",
    "deletionGracePeriodSeconds",
    "generation",
    "resourceVersion",
    "finalizers",
];

impl Namespace {
    pub(in crate::model::inventory) fn from_object(object: &Object) -> Self {
        let mut labels = map(object.value(), "/metadata/labels");
        labels.insert(NAME_LABEL.to_owned(), object.reference().name.clone());
        Self {
            labels,
            annotations: map(object.value(), "/metadata/annotations"),
            known: true,
            object: Some(Box::new(trimmed(object.value()))),
        }
    }

    pub(crate) fn is_terminating(&self) -> bool {
        self.object.as_ref().is_some_and(|own| !own["metadata"]["deletionTimestamp"].is_null())
    }

    /// Creates a namespace that is known only from its pods.
    pub(in crate::model::inventory) fn inferred(name: &str) -> Self {
        Self {
            labels: BTreeMap::from([(NAME_LABEL.to_owned(), name.to_owned())]),
            ..Self::default()
        }
    }
}

/// Returns a Namespace without the fields that only the API server needs.
pub(in crate::model::inventory) fn trimmed(namespace: &Value) -> Value {
    let metadata = namespace.get("metadata").and_then(Value::as_object);
    let retained = metadata.into_iter().flatten();
    let retained = retained.filter(|(name, _)| METADATA_FIELDS.contains(&name.as_str()));
    let metadata: serde_json::Map<String, Value> =
        retained.map(|(name, value)| (name.clone(), value.clone())).collect();
    json!({"metadata": metadata, "spec": namespace["spec"], "status": namespace["status"]})
}
