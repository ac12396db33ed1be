//! Explains firebreak's kinds and their fields, from the schemas in its CRDs.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use anyhow::bail;
use serde_json::{Map, Value};

use super::{Entry, Topic};
use crate::api::crds::schemas;
use crate::guard::policy::{did_you_mean, nearest};

const KINDS: Topic = Topic { plural: "kinds", noun: "a kind" };
const FIELDS: Topic = Topic { plural: "fields", noun: "a field" };
const FIELD_VALUES: Topic = Topic { plural: "field-values", noun: "a value of a field" };

/// Number of fields that are explained for one name.
const MAX_FOUND: usize = 4;

/// Returns the fields of an object, or of the objects in a list or a map.
fn children(schema: &Value) -> Option<&Map<String, Value>> {
    let inner = schema.get("items").or(schema.get("additionalProperties"));
    schema["properties"].as_object().or_else(|| children(inner?))
}

fn type_name(schema: &Value) -> String {
    if let Some(values) = schema["enum"].as_array() {
        let values = values.iter().filter(|value| !value.is_null());
        let names =
            values.map(|value| value.as_str().map_or_else(|| value.to_string(), str::to_owned));
        return format!("one of {}", names.collect::<Vec<_>>().join(", "));
    }
    match schema["type"].as_str() {
        Some("array") => format!("list of {}", type_name(&schema["items"])),
        Some("object") if schema["additionalProperties"].is_object() => {
            format!("map of {}", type_name(&schema["additionalProperties"]))
        }
        Some(name) => name.to_owned(),
        None if schema["x-kubernetes-int-or-string"] == true => "number or percentage".to_owned(),
        None => "any".to_owned(),
    }
}

fn entry(path: &str, schema: &Value) -> Entry {
    let description =
        |schema: &Value| schema["description"].as_str().unwrap_or_default().to_owned();
    let kind = path.split('.').next().unwrap_or_default();
    let mut text = description(schema);
    if path != kind {
        let _ = write!(text, "\n\nType: {}", type_name(schema));
    }
    if let Some(fields) = children(schema) {
        let _ = write!(
            text,
            "\n\nIts fields, each of which `firebreak explain {path}.FIELD` explains:\n"
        );
        let required = schema.get("items").unwrap_or(schema)["required"].as_array();
        for (name, field) in fields {
            let is_required = required.is_some_and(|names| names.iter().any(|own| own == name));
            let mark = if is_required { ", required" } else { "" };
            let summary = description(field).replace('\n', " ");
            let summary = summary.split_inclusive(". ").next().unwrap_or_default();
            let _ = write!(text, "\n- `{name}` ({}{mark}): {summary}", type_name(field));
        }
    }
    Entry {
        name: path.to_owned(),
        aliases: Vec::new(),
        topic: if path == kind { KINDS } else { FIELDS },
        text: text.trim().to_owned(),
        page: format!("docs/reference/fields.md#{}", kind.to_lowercase()),
    }
}

pub(super) fn kinds() -> Vec<Entry> {
    schemas().iter().map(|(kind, schema)| entry(kind, schema)).collect()
}

/// Returns the path and the schema of every field of every kind.
fn all_fields() -> Vec<(String, &'static Value)> {
    let mut all: Vec<(String, &Value)> =
        schemas().iter().map(|(kind, schema)| (kind.clone(), schema)).collect();
    let kinds = all.len();
    let mut next = 0;
    while let Some((path, schema)) = all.get(next).cloned() {
        let fields = children(schema).into_iter().flatten();
        all.extend(fields.map(|(name, field)| (format!("{path}.{name}"), field)));
        next += 1;
    }
    all.split_off(kinds)
}

/// Returns the fields that pass a test, beginning with those of the kinds that users write.
fn fields_where(is_wanted: impl Fn(&str, &Value) -> bool) -> Vec<(String, &'static Value)> {
    let mut found = all_fields();
    // A run holds a copy of its experiment's spec.
    found.retain(|(path, schema)| !path.contains(".frozen.") && is_wanted(path, schema));
    found.sort_by_key(|(path, _)| schemas().iter().position(|(kind, _)| path.starts_with(kind)));
    found
}

/// Returns the names among which a field, or an item of it, must choose.
fn choices(schema: &Value) -> impl Iterator<Item = &str> {
    let values = schema.get("items").unwrap_or(schema)["enum"].as_array();
    values.into_iter().flatten().filter_map(Value::as_str)
}

/// Returns the last part of the path of every field, and every name that a field can have as its value.
pub(super) fn names() -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for (path, schema) in all_fields() {
        names.extend(path.rsplit('.').next().map(str::to_owned));
        names.extend(choices(schema).map(str::to_owned));
    }
    names
}

/// Explains a value such as `WithHealthyStandby`, by the fields that can have it.
pub(super) fn value(name: &str) -> Option<Entry> {
    let found = fields_where(|_, schema| choices(schema).any(|choice| choice == name));
    let (first_path, first_schema) = found.first()?;
    let mut paragraphs = Vec::new();
    for (path, schema) in found.iter().take(MAX_FOUND) {
        paragraphs
            .push(format!("`{path}`: {}", schema["description"].as_str().unwrap_or_default()));
    }
    let page = entry(first_path, first_schema).page;
    Some(Entry::new(name, FIELD_VALUES, paragraphs.join("\n\n"), &page))
}

/// Returns the fields with this path. Messages name a field by the end of its path, as in `limit database.primary`.
///
/// # Errors
/// Fails if the path starts with a kind that has no such field.
pub(super) fn find(name: &str) -> anyhow::Result<Vec<Entry>> {
    // Messages have the index of an item in brackets.
    let parts: Vec<&str> = name.split('.').filter_map(|part| part.split('[').next()).collect();
    let is_kind = |kind: &str| parts.first().is_some_and(|first| first.eq_ignore_ascii_case(kind));
    if let Some((kind, schema)) = schemas().iter().find(|(kind, _)| is_kind(kind)) {
        return Ok(vec![descend(kind, schema, &parts[1..])?]);
    }
    let ending = format!(".{}", parts.join(".").trim_start_matches('.'));
    let found = fields_where(|path, _| path.ends_with(&ending));
    if found.len() > MAX_FOUND {
        let paths: Vec<&str> = found.iter().map(|(path, _)| path.as_str()).collect();
        bail!(
            "{} fields are called {name:?}; name one of them:\n  {}",
            paths.len(),
            paths.join("\n  ")
        );
    }
    Ok(found.iter().map(|(path, schema)| entry(path, schema)).collect())
}

fn descend(kind: &str, mut schema: &Value, parts: &[&str]) -> anyhow::Result<Entry> {
    let mut path = kind.to_owned();
    for part in parts {
        let fields = children(schema).into_iter().flatten();
        let Some((name, field)) = fields.clone().find(|(name, _)| name.eq_ignore_ascii_case(part))
        else {
            let similar = nearest(part, fields.map(|(name, _)| name.as_str()));
            let elsewhere = all_fields().into_iter().map(|(other, _)| other).find(|other| {
                other.starts_with(&format!("{kind}.")) && other.ends_with(&format!(".{part}"))
            });
            let similar = elsewhere.or(similar.map(|name| format!("{path}.{name}")));
            bail!("{path} has no field {part:?}{}", did_you_mean(similar.as_deref()));
        };
        path = format!("{path}.{name}");
        schema = field;
    }
    Ok(entry(&path, schema))
}
