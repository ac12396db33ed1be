//! Pseudonymizes names so that objects can be shared.
//!
//! Every string in an object is hashed word by word with a salt, the same way everywhere. Equal
//! names stay equal, compound names are still composed of their parts, and words that verdicts
//! depend on are preserved, so verdicts do not change.

mod digest;
mod expression;
mod text;
mod vocabulary;
mod word;

use serde_json::{Map, Value};

use crate::base::object::{NotAnObject, Object};
use digest::Key;
use text::HashedString;

/// Fields that hold maps whose keys are user-chosen names, such as labels.
const USER_KEYED_FIELDS: &[&str] = &[
    "annotationSelectors",
    "annotations",
    "commonAnnotations",
    "commonLabels",
    "databases",
    "inheritedLabels",
    "labelSelectors",
    "labels",
    "matchLabels",
    "nodeSelector",
    "nodeSelectors",
    "pods",
    "preparedDatabases",
    "storages",
    "users",
];

/// Fields that hold CEL expressions.
const EXPRESSION_FIELDS: &[&str] = &["expression", "messageExpression"];

/// Further fields of a DatabaseProfile that hold CEL expressions, by the end of their path.
const PROFILE_EXPRESSIONS: &[&str] = &[
    "spec.busy",
    "spec.healthy",
    "spec.lag",
    "spec.lastBackup",
    "spec.multiPrimary",
    "spec.partOf",
    "spec.resource.name",
    "spec.size",
    "spec.synchronous",
    "].countBy",
    "].when",
];

/// Field that lists a policy's variables. Expressions refer to their names as identifiers.
const VARIABLES_FIELD: &str = "variables";

/// Maximum nesting depth. Real objects are shallower; deeper values are replaced with `null`.
const MAX_DEPTH: usize = 200;

/// Replaces names with pseudonyms derived from a salt.
#[derive(Debug, Clone, Copy)]
pub struct Pseudonymizer {
    key: Key,
}

/// An object whose names were replaced with pseudonyms.
#[derive(Debug, Clone, PartialEq)]
pub struct PseudonymizedObject {
    /// The pseudonymized object.
    pub object: Object,
    /// Warnings about values whose meaning may have changed, each with its field path.
    pub(crate) doubts: Vec<String>,
}

/// Location of a value in an object.
#[derive(Clone, Copy)]
struct FieldPath<'p> {
    parent: Option<&'p FieldPath<'p>>,
    /// Key of the value. For a list entry, its `name`, or else its index.
    key: &'p str,
    is_list_entry: bool,
    in_profile: bool,
    depth: usize,
}

impl Pseudonymizer {
    /// Creates a pseudonymizer. Anyone who knows the salt can test guesses of the original names.
    #[must_use]
    pub fn new(salt: &str) -> Self {
        Self { key: Key::from_salt(salt) }
    }

    /// Pseudonymizes the names in a string.
    #[must_use]
    pub fn text(&self, text: &str) -> String {
        text::hash(self.key, text).text
    }

    /// Pseudonymizes an object.
    ///
    /// # Errors
    ///
    /// Fails if the result is not a valid object, which is not expected for valid input.
    pub fn object(&self, object: &Object) -> Result<PseudonymizedObject, NotAnObject> {
        let root = FieldPath {
            in_profile: object.is("firebreak.dev", "DatabaseProfile"),
            ..FieldPath::ROOT
        };
        let mut warnings = Vec::new();
        let value = self.value(object.value(), &root, &mut warnings);
        let subject = object.reference();
        let warnings = warnings.into_iter().map(|warning| format!("{subject}: {warning}"));
        Ok(PseudonymizedObject {
            doubts: warnings.collect(),
            object: Object::new(value)?.in_namespace(&self.text(&subject.namespace)),
        })
    }

    fn value(&self, value: &Value, location: &FieldPath<'_>, warnings: &mut Vec<String>) -> Value {
        if location.depth > MAX_DEPTH {
            return Value::Null;
        }
        match value {
            Value::Null | Value::Bool(_) | Value::Number(_) => value.clone(),
            Value::String(text) => self.string(text, location, warnings).into(),
            Value::Array(entries) => {
                let entries = entries.iter().enumerate();
                let entry = |(index, entry): (usize, &Value)| {
                    let name = entry.get("name").and_then(Value::as_str);
                    let key = name.map_or_else(|| index.to_string(), str::to_owned);
                    let entry_location = FieldPath { is_list_entry: true, ..location.child(&key) };
                    self.value(entry, &entry_location, warnings)
                };
                entries.map(entry).collect()
            }
            Value::Object(fields) => self.fields(fields, location, warnings).into(),
        }
    }

    fn fields(
        &self,
        fields: &Map<String, Value>,
        location: &FieldPath<'_>,
        warnings: &mut Vec<String>,
    ) -> Map<String, Value> {
        let named = location.has_user_keys(fields);
        let field = |(key, value): (&String, &Value)| {
            let new = if named || !is_field(key) { self.text(key) } else { key.clone() };
            (new, self.value(value, &location.child(key), warnings))
        };
        fields.iter().map(field).collect()
    }

    fn string(&self, text: &str, location: &FieldPath<'_>, warnings: &mut Vec<String>) -> String {
        if location.is_variable() {
            return text.to_owned();
        }
        let is_expression = EXPRESSION_FIELDS.contains(&location.key)
            || location.in_profile
                && PROFILE_EXPRESSIONS.iter().any(|end| location.path().ends_with(end));
        let hash = if is_expression { expression::hash } else { text::hash };
        let HashedString { text, mut partial_matches } = hash(self.key, text);
        partial_matches.dedup();
        if !partial_matches.is_empty() {
            let partial_matches = partial_matches.join(", ");
            warnings.push(format!(
                "{} depends on parts of words, so it may behave differently after hashing: {partial_matches}",
                location.path()
            ));
        }
        text
    }
}

impl FieldPath<'_> {
    const ROOT: Self =
        Self { parent: None, key: "", is_list_entry: false, in_profile: false, depth: 0 };

    fn child<'n>(&'n self, key: &'n str) -> FieldPath<'n> {
        FieldPath {
            parent: Some(self),
            key,
            is_list_entry: false,
            in_profile: self.in_profile,
            depth: self.depth.saturating_add(1),
        }
    }

    /// Whether the keys of this map are user-chosen names, as in labels or a Service's selector.
    fn has_user_keys(&self, fields: &Map<String, Value>) -> bool {
        let all_strings = || fields.values().all(Value::is_string);
        let named =
            USER_KEYED_FIELDS.contains(&self.key) || (self.key == "selector" && all_strings());
        named && !self.is_list_entry
    }

    fn is_variable(&self) -> bool {
        let list = self.parent.and_then(|entry| entry.parent);
        self.key == "name" && list.is_some_and(|it| it.key == VARIABLES_FIELD)
    }

    fn path(&self) -> String {
        let Some(parent) = self.parent.filter(|it| it.parent.is_some()) else {
            return self.key.to_owned();
        };
        let parent = parent.path();
        if self.is_list_entry {
            format!("{parent}[{}]", self.key)
        } else {
            format!("{parent}.{}", self.key)
        }
    }
}

/// Whether a key looks like a Kubernetes field name: a single alphanumeric word.
fn is_field(key: &str) -> bool {
    key.bytes().all(|it| it.is_ascii_alphanumeric())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn hashed(value: &Value) -> Value {
        Pseudonymizer::new("salt").value(value, &FieldPath::ROOT, &mut Vec::new())
    }

    #[test]
    fn values_beyond_max_depth_become_null() {
        let nested = |inner: Value| (0..MAX_DEPTH).fold(inner, |it, _| Value::Array(vec![it]));
        assert_eq!(hashed(&nested(json!(["zebra"]))), nested(json!([null])));
    }

    #[test]
    fn policy_variable_names_are_preserved() {
        let named = json!([{"name": "zebra"}]);
        let after = hashed(&json!({"variables": named, "containers": named}));
        assert_eq!(after["variables"], named);
        assert_ne!(after["containers"], named);
    }
}
