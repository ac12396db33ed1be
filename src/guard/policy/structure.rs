//! Validates the spec of a firebreak resource against the schema of its CRD.
//!
//! Deserialization stops at the first error, and describes it in terms of Rust. This reports all
//! errors, and returns a repaired spec on which the remaining validation can run.

use std::collections::VecDeque;

use serde_json::{Map, Value};

use super::spelling::{did_you_mean, nearest};
use crate::api::common::values::ScalarType;
use crate::api::policy::permit;
use crate::base::object::{Field, Unreadable};
use crate::chaos::Action;

/// Maximum number of errors that are reported for one object.
const MAX_ERRORS: usize = 100;

/// The map whose keys are the names of actions.
const BY_ACTION: &str = "spec.limits.maxDurations";

/// Returns the errors in `spec`, and a copy that conforms to `schema`. In the copy, a misspelled
/// field has its correct name, and an invalid value is dropped or, if it is required, replaced.
pub(super) fn validate(schema: &Value, spec: &Field<'_>) -> (Vec<Unreadable>, Value) {
    let mut validator = Validator { root: schema, errors: Vec::new() };
    let repaired = validator.value(schema, spec);
    let repaired = repaired.unwrap_or_else(|| placeholder(schema));
    (validator.errors, repaired)
}

struct Validator<'s> {
    /// Schema of the spec.
    root: &'s Value,
    errors: Vec<Unreadable>,
}

impl Validator<'_> {
    fn report(&mut self, error: impl FnOnce() -> Unreadable) {
        if self.errors.len() < MAX_ERRORS {
            self.errors.push(error());
        }
    }

    /// Returns the repaired value, or `None` if it is invalid as a whole.
    fn value(&mut self, schema: &Value, field: &Field<'_>) -> Option<Value> {
        match field.value() {
            Some(Value::Array(_)) if schema["items"].is_object() => Some(self.list(schema, field)),
            Some(Value::Object(_)) if schema["properties"].is_object() => {
                Some(self.fields(schema, field))
            }
            Some(Value::Object(_)) if schema["additionalProperties"].is_object() => {
                Some(self.entries(&schema["additionalProperties"], field))
            }
            Some(value) if is_valid(schema, value) => Some(value.clone()),
            Some(_) | None => {
                self.report(|| invalid_value(schema, field));
                None
            }
        }
    }

    fn list(&mut self, schema: &Value, field: &Field<'_>) -> Value {
        let items = field.items().unwrap_or_default();
        if let Some(max) = bound(schema, "maxItems").filter(|max| items.len() > *max) {
            let found = format!("{} items", items.len());
            self.report(|| Unreadable::new(field.path(), found, format!("at most {max}")));
        }
        let schema = &schema["items"];
        let repair = |item| self.value(schema, item);
        let repaired = items.iter().map(repair);
        // An invalid item is replaced, so that the others keep their indexes.
        let repaired = repaired.map(|it| it.unwrap_or_else(|| placeholder(schema)));
        repaired.collect()
    }

    /// Validates a map with arbitrary keys, whose values have this schema.
    fn entries(&mut self, schema: &Value, field: &Field<'_>) -> Value {
        let mut repaired = Map::new();
        let actions = || Action::ALL.iter().map(|it| it.name());
        for (key, entry) in field.entries().unwrap_or_default() {
            let value = self.value(schema, &entry);
            if field.path() == BY_ACTION && actions().all(|it| it != key) {
                self.report(|| unknown(&entry, "action", key, &actions().collect::<Vec<_>>()));
            } else if let Some(value) = value {
                repaired.insert(key.to_owned(), value);
            }
        }
        repaired.into()
    }

    /// Validates a map with fixed keys. As in the API server, a null field counts as absent.
    fn fields(&mut self, schema: &Value, field: &Field<'_>) -> Value {
        let mut repaired = Map::new();
        let mut written = Vec::new();
        for (key, entry) in field.entries().unwrap_or_default() {
            let name = match schema["properties"].get(key) {
                Some(_) => Some(key),
                None => self.unknown_field(schema, key, &entry),
            };
            let is_duplicate = |name: &str| name != key && field.peek(name).is_some();
            let Some(name) = name.filter(|it| entry.is_set() && !is_duplicate(it)) else {
                continue;
            };
            written.push(name);
            let value = self.value(&schema["properties"][name], &entry);
            repaired.extend(value.map(|it| (name.to_owned(), it)));
        }
        for name in strings(&schema["required"]) {
            let schema = &schema["properties"][name];
            if !written.contains(&name) {
                self.report(|| field.get(name).unreadable(describe(schema)));
            }
            repaired.entry(name).or_insert_with(|| placeholder(schema));
        }
        repaired.into()
    }

    /// Reports a field that `schema` does not have, and returns the one that was probably meant.
    fn unknown_field<'s>(
        &mut self,
        schema: &'s Value,
        key: &str,
        field: &Field<'_>,
    ) -> Option<&'s str> {
        if self.errors.len() >= MAX_ERRORS {
            return None;
        }
        let names: Vec<&str> = properties(schema).map(|(name, _)| name).collect();
        let meant = nearest(key, names.iter().copied());
        let elsewhere = meant.is_none().then(|| path_of(self.root, key)).flatten();
        self.errors.push(match elsewhere {
            Some(path) => {
                let found = format!("unknown field `{key}`{}", did_you_mean(Some(&path)));
                Unreadable::new(field.path(), found, "")
            }
            None if schema["items"].is_object() && meant.is_none() => {
                let found = format!("unknown field `{key}`");
                Unreadable::new(field.path(), found, describe(schema))
            }
            None => unknown(field, "field", key, &names),
        });
        meant
    }
}

/// Returns the error for a name that is not one of `names`.
pub(super) fn unknown(field: &Field<'_>, noun: &str, name: &str, names: &[&str]) -> Unreadable {
    let meant = nearest(name, names.iter().copied());
    let found = format!("unknown {noun} `{name}`{}", did_you_mean(meant));
    let accepted = meant.map_or_else(|| one_of(names), |_| String::new());
    Unreadable::new(field.path(), found, accepted)
}

fn one_of(names: &[&str]) -> String {
    match names {
        [name] => format!("`{name}`"),
        _ => format!("one of `{}`", names.join("`, `")),
    }
}

/// Returns the path of the field with this name that is closest to the root of the spec.
pub(super) fn path_of(root: &Value, name: &str) -> Option<String> {
    let mut pending = VecDeque::from([("spec".to_owned(), root)]);
    while let Some((path, schema)) = pending.pop_front() {
        if schema["properties"].get(name).is_some() {
            return Some(format!("{path}.{name}"));
        }
        // Several parts of an experiment have `probes`, and its objectives need those of `safety`.
        let mut inner: Vec<_> = properties(schema).collect();
        inner.sort_by_key(|(key, _)| *key != "safety");
        pending.extend(inner.into_iter().map(|(key, it)| (format!("{path}.{key}"), it)));
    }
    None
}

fn properties(schema: &Value) -> impl Iterator<Item = (&str, &Value)> {
    let all = schema["properties"].as_object().into_iter().flatten();
    all.map(|(name, schema)| (name.as_str(), schema))
}

fn strings(list: &Value) -> impl Iterator<Item = &str> {
    let items = list.as_array().into_iter().flatten();
    items.filter_map(Value::as_str)
}

fn bound(schema: &Value, keyword: &str) -> Option<usize> {
    usize::try_from(schema[keyword].as_u64()?).ok()
}

/// Returns the minimum and maximum of a number. An integer without a format has 32 bits.
fn range(schema: &Value) -> (f64, f64) {
    let widest = match schema["format"] {
        Value::Null => f64::from(u32::MAX),
        Value::Bool(_)
        | Value::Number(_)
        | Value::String(_)
        | Value::Array(_)
        | Value::Object(_) => f64::INFINITY,
    };
    let min = schema["minimum"].as_f64().unwrap_or(f64::NEG_INFINITY);
    (min, schema["maximum"].as_f64().unwrap_or(widest))
}

/// Returns true if a value without fields or items conforms to its schema. Most patterns are left
/// to the validation of each kind, which explains them.
fn is_valid(schema: &Value, value: &Value) -> bool {
    if let Some(scalar) = ScalarType::of(schema) {
        return scalar.accepts(value);
    }
    if let Some(values) = schema["enum"].as_array() {
        return values.contains(value);
    }
    let (min, max) = range(schema);
    let is_in_range = value.as_f64().is_some_and(|it| min <= it && it <= max);
    match schema["type"].as_str() {
        Some("string") => value.as_str().is_some_and(|text| {
            let min = bound(schema, "minLength").unwrap_or(0);
            (min..=bound(schema, "maxLength").unwrap_or(usize::MAX)).contains(&text.chars().count())
        }),
        Some("integer") => is_in_range && !value.is_f64(),
        Some("number") => is_in_range,
        Some("boolean") => value.is_boolean(),
        Some("object") => value.is_object(),
        Some(_) | None => false,
    }
}

/// Describes the values that a schema accepts.
fn describe(schema: &Value) -> String {
    if let Some(scalar) = ScalarType::of(schema) {
        return scalar.expected().to_owned();
    }
    if let Some(values) = schema["enum"].as_array() {
        let name = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let names: Vec<String> = values.iter().map(name).collect();
        return one_of(&names.iter().map(String::as_str).collect::<Vec<_>>());
    }
    let number = |noun: &str| match (schema["minimum"].as_f64(), schema["maximum"].as_f64()) {
        (Some(min), Some(max)) => format!("{noun} from {min} to {max}"),
        (Some(min), None) => format!("{noun}, {min} or more"),
        (None, _) => noun.to_owned(),
    };
    match schema["type"].as_str() {
        Some("string") => "a string".to_owned(),
        Some("integer") => number("a whole number"),
        Some("number") => number("a number"),
        Some("boolean") => "true or false".to_owned(),
        Some("array") => "a list".to_owned(),
        Some(_) => {
            let required: Vec<&str> = strings(&schema["required"]).collect();
            match required.as_slice() {
                [] => "a map".to_owned(),
                names => format!("a map with `{}`", names.join("`, `")),
            }
        }
        None => "a list of namespace names, or a selector such as {matchLabels: {KEY: VALUE}}"
            .to_owned(),
    }
}

/// Returns the error for a value that does not conform to its schema, with the likely fix.
fn invalid_value(schema: &Value, field: &Field<'_>) -> Unreadable {
    let accepted = describe(schema);
    let Some(value) = field.value() else {
        return field.unreadable(accepted);
    };
    let is_scalar = !value.is_array() && !value.is_object();
    let is_plain_string = schema["type"] == "string" && ScalarType::of(schema).is_none();
    let advice = match value.as_str() {
        Some(text) if schema["enum"][0].is_string() => {
            let names: Vec<&str> = strings(&schema["enum"]).collect();
            return unknown(field, "value", text, &names);
        }
        Some(text) if ScalarType::of(schema) == Some(ScalarType::Permit) => {
            did_you_mean(nearest(text, permit::built_in()))
        }
        Some("") if is_plain_string => " that is not empty".to_owned(),
        Some(_) if is_plain_string => format!(" of at most {} characters", schema["maxLength"]),
        _ if is_scalar && schema["items"].is_object() => "; put the value in [ ]".to_owned(),
        Some(text) => {
            let unquoted = serde_json::from_str(text.trim_end_matches('%')).ok();
            let unquoted = unquoted.filter(|it: &Value| !it.is_object() && is_valid(schema, it));
            unquoted.map_or_else(String::new, |it| format!("; write {it}"))
        }
        None if is_scalar && is_plain_string && !schema["enum"].is_array() => {
            "; put the value in quotes".to_owned()
        }
        None if value.as_f64() > Some(range(schema).1) && schema["maximum"].is_null() => {
            format!(" and at most {}", u32::MAX)
        }
        None => String::new(),
    };
    field.unreadable(accepted + &advice)
}

/// Returns some value that conforms to the type of a schema.
fn placeholder(schema: &Value) -> Value {
    if let Some(scalar) = ScalarType::of(schema) {
        return scalar.example().into();
    }
    if let Some(first) = schema["enum"].get(0) {
        return first.clone();
    }
    match schema["type"].as_str() {
        Some("string") => "placeholder".into(),
        Some("integer" | "number") => 1.into(),
        Some("boolean") => false.into(),
        Some("array") => Value::Array(Vec::new()),
        Some(_) | None => {
            let field = |name| (name, placeholder(&schema["properties"][name]));
            strings(&schema["required"]).map(field).collect()
        }
    }
}
