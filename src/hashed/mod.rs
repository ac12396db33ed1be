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

use crate::object::{NotAnObject, Object};
use digest::Key;
use text::Text;

/// Fields that hold maps whose keys are user-chosen names, such as labels.
const NAMED: &[&str] = &[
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
const EXPRESSIONS: &[&str] = &["expression", "messageExpression"];

/// Field that lists a policy's variables. Expressions refer to their names as identifiers.
const VARIABLES: &str = "variables";

/// Maximum nesting depth. Real objects are shallower; deeper values are replaced with `null`.
const DEEPEST: usize = 200;

/// Replaces names with pseudonyms derived from a salt.
#[derive(Debug, Clone, Copy)]
pub struct Hashing {
    key: Key,
}

/// An object whose names were replaced with pseudonyms.
#[derive(Debug, Clone, PartialEq)]
pub struct Hashed {
    /// The pseudonymized object.
    pub object: Object,
    /// Warnings about values whose meaning may have changed, each with its field path.
    pub doubts: Vec<String>,
}

/// Location of a value in an object.
#[derive(Clone, Copy)]
struct Place<'p> {
    above: Option<&'p Place<'p>>,
    /// Key of the value. For a list entry, its `name`, or else its index.
    key: &'p str,
    listed: bool,
    depth: usize,
}

impl Hashing {
    /// Creates a pseudonymizer. Anyone who knows the salt can test guesses of the original names.
    #[must_use]
    pub fn new(salt: &str) -> Self {
        Self { key: Key::of(salt) }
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
    pub fn object(&self, object: &Object) -> Result<Hashed, NotAnObject> {
        let (mut doubts, root) = (Vec::new(), Place::ROOT);
        let value = self.value(object.value(), &root, &mut doubts);
        let subject = object.reference();
        let doubts = doubts
            .into_iter()
            .map(|doubt| format!("{subject}: {doubt}"));
        Ok(Hashed {
            doubts: doubts.collect(),
            object: Object::new(value)?.in_namespace(&self.text(&subject.namespace)),
        })
    }

    fn value(&self, value: &Value, place: &Place<'_>, doubts: &mut Vec<String>) -> Value {
        if place.depth > DEEPEST {
            return Value::Null;
        }
        match value {
            Value::Null | Value::Bool(_) | Value::Number(_) => value.clone(),
            Value::String(text) => self.string(text, place, doubts).into(),
            Value::Array(entries) => {
                let entries = entries.iter().enumerate();
                let entry = |(at, entry): (usize, &Value)| {
                    let name = entry.get("name").and_then(Value::as_str);
                    let key = name.map_or_else(|| at.to_string(), str::to_owned);
                    let listed = Place {
                        listed: true,
                        ..place.below(&key)
                    };
                    self.value(entry, &listed, doubts)
                };
                entries.map(entry).collect()
            }
            Value::Object(fields) => self.fields(fields, place, doubts).into(),
        }
    }

    fn fields(
        &self,
        fields: &Map<String, Value>,
        place: &Place<'_>,
        doubts: &mut Vec<String>,
    ) -> Map<String, Value> {
        let named = place.has_names(fields);
        let field = |(key, value): (&String, &Value)| {
            let new = if named || !is_field(key) {
                self.text(key)
            } else {
                key.clone()
            };
            (new, self.value(value, &place.below(key), doubts))
        };
        fields.iter().map(field).collect()
    }

    fn string(&self, text: &str, place: &Place<'_>, doubts: &mut Vec<String>) -> String {
        if place.is_variable() {
            return text.to_owned();
        }
        let is_expression = EXPRESSIONS.contains(&place.key);
        let hash = if is_expression {
            expression::hash
        } else {
            text::hash
        };
        let Text { text, mut cut } = hash(self.key, text);
        cut.dedup();
        if !cut.is_empty() {
            let cut = cut.join(", ");
            doubts.push(format!(
                "{} depends on parts of words, so it may behave differently after hashing: {cut}",
                place.path()
            ));
        }
        text
    }
}

impl Place<'_> {
    const ROOT: Self = Self {
        above: None,
        key: "",
        listed: false,
        depth: 0,
    };

    fn below<'n>(&'n self, key: &'n str) -> Place<'n> {
        Place {
            above: Some(self),
            key,
            listed: false,
            depth: self.depth.saturating_add(1),
        }
    }

    /// Whether the keys of this map are user-chosen names, as in labels or a Service's selector.
    fn has_names(&self, fields: &Map<String, Value>) -> bool {
        let of_texts = || fields.values().all(Value::is_string);
        let named = NAMED.contains(&self.key) || (self.key == "selector" && of_texts());
        named && !self.listed
    }

    fn is_variable(&self) -> bool {
        let list = self.above.and_then(|entry| entry.above);
        self.key == "name" && list.is_some_and(|it| it.key == VARIABLES)
    }

    fn path(&self) -> String {
        let Some(above) = self.above.filter(|it| it.above.is_some()) else {
            return self.key.to_owned();
        };
        let above = above.path();
        if self.listed {
            format!("{above}[{}]", self.key)
        } else {
            format!("{above}.{}", self.key)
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
        Hashing::new("salt").value(value, &Place::ROOT, &mut Vec::new())
    }

    #[test]
    fn what_is_nested_too_deep_is_left_out() {
        let nested = |inner: Value| (0..DEEPEST).fold(inner, |it, _| Value::Array(vec![it]));
        assert_eq!(hashed(&nested(json!(["zebra"]))), nested(json!([null])));
    }

    #[test]
    fn a_variable_keeps_the_name_that_expressions_call_it_by() {
        let named = json!([{"name": "zebra"}]);
        let after = hashed(&json!({"variables": named, "containers": named}));
        assert_eq!(after["variables"], named);
        assert_ne!(after["containers"], named);
    }
}
