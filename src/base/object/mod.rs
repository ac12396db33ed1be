//! Untyped Kubernetes objects, references to them, and typed access to their fields.

mod field;
mod escape;

pub use escape::escape_to_one_line;
pub(crate) use escape::{escape_invisible, short_list};
pub use field::Field;

use std::fmt;

use serde_json::Value;

use field::abbreviate;

/// The annotation in which `kubectl apply` and Argo CD store a manifest as its author wrote it,
/// before any fields were pruned.
pub(crate) const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Stands in a snapshot or a recording for a value that was left out, because it could be a credential.
pub(crate) const OMITTED: &str = "(omitted)";

/// Identity of an object: API group, version, kind, namespace and name. Files may contain names
/// that no cluster would accept, so line breaks and invisible characters in them are escaped for
/// printing.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Default)]
pub struct ObjectRef {
    /// API group, empty for the core group.
    pub group: String,
    /// API version without the group.
    pub version: String,
    /// Kind.
    pub kind: String,
    /// Namespace, empty for cluster-scoped objects.
    pub namespace: String,
    /// Name; empty while `generateName` has not been resolved.
    pub name: String,
}

impl ObjectRef {
    /// `group/version`, or the version alone for the core group.
    #[must_use]
    pub fn api_version(&self) -> String {
        api_version(&self.group, &self.version)
    }

    /// Returns the argument that names it to kubectl, as `KIND.GROUP/NAME`.
    pub(crate) fn kubectl_name(&self) -> String {
        let resource = format!("{}.{}", self.kind.to_lowercase(), self.group);
        format!("{}/{}", resource.trim_end_matches('.'), self.name)
    }
}

/// `group/version`, or the version alone for the core group.
#[must_use]
pub(crate) fn api_version(group: &str, version: &str) -> String {
    if group.is_empty() { version.to_owned() } else { format!("{group}/{version}") }
}

/// Splits an `apiVersion` into API group and version. The core group is empty.
#[must_use]
pub fn group_version(api_version: &str) -> (&str, &str) {
    api_version.split_once('/').unwrap_or(("", api_version))
}

impl fmt::Display for ObjectRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.namespace.is_empty() {
            write!(f, "{} {}", self.kind, self.name)
        } else {
            write!(f, "{} {}/{}", self.kind, self.namespace, self.name)
        }
    }
}

/// Returns the namespace, or `default` if it is empty, as `kubectl` does.
#[must_use]
pub(crate) fn namespace_or_default(namespace: &str) -> &str {
    match namespace {
        "" => "default",
        _ => namespace,
    }
}

/// Error for a JSON value that is not a Kubernetes object.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{field}: {problem}")]
pub struct NotAnObject {
    /// The field that is missing or of the wrong type.
    pub(crate) field: &'static str,
    /// Description of the problem.
    pub(crate) problem: String,
}

/// Error for a field whose value cannot be interpreted. It is judged as exceeding every limit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unreadable {
    /// Path of the field, as `kubectl explain` would write it.
    pub field: String,
    /// The value that was found, quoted.
    pub found: String,
    /// Description of the accepted values; empty if `found` already explains it.
    pub(crate) expected: String,
}

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.field, self.found)?;
        if self.expected.is_empty() {
            return Ok(());
        }
        write!(f, ", expected {}", self.expected)
    }
}

impl std::error::Error for Unreadable {}

impl Unreadable {
    /// Creates an error about the value at `field`.
    #[must_use]
    pub(crate) fn new(
        field: impl Into<String>,
        found: impl Into<String>,
        expected: impl Into<String>,
    ) -> Self {
        Self { field: field.into(), found: found.into(), expected: expected.into() }
    }

    /// Prefixes the path, for an object that is embedded at `field` of another.
    #[must_use]
    pub(crate) fn within(self, field: &str) -> Self {
        Self { field: format!("{field}.{}", self.field), ..self }
    }
}

/// An untyped Kubernetes object, as it was written.
#[derive(Debug, Clone, PartialEq)]
pub struct Object {
    reference: ObjectRef,
    value: Value,
}

impl Object {
    /// Wraps a JSON value that has `apiVersion` and `kind`. The name and namespace are empty unless
    /// `metadata` has them.
    ///
    /// # Errors
    /// Fails if `apiVersion` or `kind` is missing, empty or not a string.
    pub fn new(value: Value) -> Result<Self, NotAnObject> {
        let text = |field: &'static str| match value.get(field.trim_start_matches('/')) {
            Some(Value::String(text)) if !text.is_empty() => Ok(text.as_str()),
            Some(other) => Err(NotAnObject {
                field,
                problem: format!("must be a non-empty string, found {}", abbreviate(other)),
            }),
            None => Err(NotAnObject { field, problem: "missing".to_owned() }),
        };
        let api_version = text("/apiVersion")?;
        let (group, version) = group_version(api_version);
        let metadata = |name: &str| {
            let found = value.get("metadata").and_then(|metadata| metadata.get(name));
            escape_to_one_line(found.and_then(Value::as_str).unwrap_or_default())
        };
        let reference = ObjectRef {
            group: escape_to_one_line(group),
            version: escape_to_one_line(version),
            kind: escape_to_one_line(text("/kind")?),
            namespace: metadata("namespace"),
            name: metadata("name"),
        };
        Ok(Self { reference, value })
    }

    /// Sets the namespace if the object has none.
    #[must_use]
    pub fn in_namespace(mut self, namespace: &str) -> Self {
        if self.reference.namespace.is_empty() {
            namespace.clone_into(&mut self.reference.namespace);
        }
        self
    }

    /// Returns the same object with other contents.
    #[must_use]
    pub(crate) fn with_value(&self, value: Value) -> Self {
        Self { reference: self.reference.clone(), value }
    }

    /// Removes `metadata.managedFields`. Field ownership does not affect what an object does, and
    /// the webhook skips it while parsing.
    #[must_use]
    pub(crate) fn without_managed_fields(self) -> Self {
        self.without("managedFields")
    }

    /// Removes `metadata.ownerReferences`.
    #[must_use]
    pub(crate) fn without_owners(self) -> Self {
        self.without("ownerReferences")
    }

    /// Removes one label.
    #[must_use]
    pub(crate) fn without_label(mut self, key: &str) -> Self {
        let labels = self.value.pointer_mut("/metadata/labels");
        if let Some(labels) = labels.and_then(Value::as_object_mut) {
            labels.remove(key);
        }
        self
    }

    fn without(mut self, key: &str) -> Self {
        let metadata = self.value.get_mut("metadata").and_then(Value::as_object_mut);
        if let Some(metadata) = metadata {
            metadata.remove(key);
        }
        self
    }

    /// Returns the identity of the object.
    #[must_use]
    pub fn reference(&self) -> &ObjectRef {
        &self.reference
    }

    /// Whether the object is of this group and kind, in any version.
    #[must_use]
    pub fn is(&self, group: &str, kind: &str) -> bool {
        self.reference.group == group && self.reference.kind == kind
    }

    /// Returns the complete JSON value.
    #[must_use]
    pub fn value(&self) -> &Value {
        &self.value
    }

    /// Converts the object into its JSON value.
    pub(crate) fn into_value(self) -> Value {
        self.value
    }

    /// Returns the value at a path of keys.
    #[must_use]
    pub(crate) fn at(&self, path: &[&str]) -> Option<&Value> {
        path.iter().try_fold(&self.value, |value, key| value.get(key))
    }

    /// Returns the root field, from which all others are reached.
    #[must_use]
    pub fn root(&self) -> Field<'_> {
        Field::at("", &self.value)
    }

    /// Returns the `spec` field.
    #[must_use]
    pub fn spec(&self) -> Field<'_> {
        self.root().get("spec")
    }

    /// Returns the value of a label.
    #[must_use]
    pub fn label(&self, key: &str) -> Option<&str> {
        self.at(&["metadata", "labels", key])?.as_str()
    }

    /// Returns the value of an annotation.
    #[must_use]
    pub fn annotation(&self, key: &str) -> Option<&str> {
        self.at(&["metadata", "annotations", key])?.as_str()
    }

    /// Returns `metadata.uid`, if the API server has set it.
    #[must_use]
    pub(crate) fn uid(&self) -> Option<&str> {
        self.at(&["metadata", "uid"])?.as_str()
    }

    /// Whether the object has a `deletionTimestamp`. A finalizer may delay the deletion for a long
    /// time.
    #[must_use]
    pub(crate) fn is_terminating(&self) -> bool {
        let since = self.at(&["metadata", "deletionTimestamp"]);
        since.is_some_and(|since| !since.is_null())
    }

    /// Returns `metadata.generation`, if the API server has set it.
    #[must_use]
    pub fn generation(&self) -> Option<i64> {
        self.at(&["metadata", "generation"])?.as_i64()
    }

    /// Whether a status condition of one of these types is `True`.
    #[must_use]
    pub(crate) fn has_condition(&self, types: &[&str]) -> bool {
        let conditions = self.at(&["status", "conditions"]).and_then(Value::as_array);
        let holds = |condition: &Value| {
            let of_type = condition.get("type").and_then(Value::as_str);
            of_type.is_some_and(|found| types.contains(&found))
                && condition.get("status").and_then(Value::as_str) == Some("True")
        };
        conditions.is_some_and(|all| all.iter().any(holds))
    }

    /// Returns the kind and name of the controlling owner.
    #[must_use]
    pub(crate) fn controller(&self) -> Option<(&str, &str)> {
        let owners = self.at(&["metadata", "ownerReferences"])?.as_array()?;
        let owner =
            owners.iter().find(|owner| owner.get("controller") == Some(&Value::Bool(true)))?;
        Some((owner.get("kind")?.as_str()?, owner.get("name")?.as_str()?))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn object_without_kind_is_rejected() {
        let error = Object::new(json!({"apiVersion": "v1"})).unwrap_err();
        assert_eq!(error.to_string(), "/kind: missing");
    }

    #[test]
    fn control_characters_in_names_are_escaped() {
        let metadata = json!({"namespace": "a", "name": "b\n::error::c\u{1b}[8m"});
        let object = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata});
        let name = Object::new(object).unwrap().reference().to_string();
        assert_eq!(name, "Pod a/b\\u{a}::error::c\\u{1b}[8m");
    }
}
