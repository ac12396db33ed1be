//! `docs/reference/fields.md` is generated from the CRDs (`UPDATE=1` rewrites it), and `docs/guides/policies.md`
//! lists every action name.

use std::fmt::Write as _;
use std::fs;

use firebreak::chaos::Action;
use serde_json::Value;

use crate::support::source::{root, source};

const PAGE: &str = "docs/reference/fields.md";

/// The kinds that no user writes. Their fields are listed by name, like those of a status.
const RECORDS: [&str; 3] = ["BlastLedger", "HistoryPage", "RestoreTest"];

const INTRODUCTION: &str = "\
# Field reference

This page is generated from the CRDs; `kubectl explain KIND.spec` shows the same descriptions. For \
examples, see [policies](../guides/policies.md), [backup defaults](../guides/backups.md) and \
[sanctioned experiments](../guides/experiments.md).

Fields are optional unless marked `required`, and unknown fields are rejected. Timestamps use \
RFC 3339, and durations are written like `90s`, `1h30m`, `1d` or `1w`. `[]` stands for each item of a \
list, and `*` for each value of a map.

firebreak writes `status` and its own records. Their fields are listed by name, with the values of enums in parentheses. \
For their descriptions, run for example `kubectl explain experimentrun.status.recovery`.
";

/// Returns a short description of the type of a field.
fn type_name(schema: &Value) -> String {
    if let Some(values) = schema["enum"].as_array() {
        if let [Value::Number(only), ..] = values.as_slice() {
            return format!("`{only}`");
        }
        let names: Vec<&str> = values.iter().filter_map(Value::as_str).collect();
        if names == action_names() {
            return "[action](../guides/policies.md#names-of-actions)".to_owned();
        }
        return format!("`{}`", names.join("`, `"));
    }
    if schema["x-kubernetes-int-or-string"] == true {
        return "number or percentage".to_owned();
    }
    let pattern = schema["pattern"].as_str().unwrap_or_default();
    match schema["type"].as_str().unwrap_or("any") {
        "string" if pattern.contains("ms|s") => "duration".to_owned(),
        "string" if schema["format"] == "date-time" => "time".to_owned(),
        "array" => format!("list of {}", type_name(&schema["items"])),
        "object" if schema["additionalProperties"].is_object() => {
            format!("map of {}", type_name(&schema["additionalProperties"]))
        }
        "any" if schema["items"].is_object() => "list of string, or object".to_owned(),
        other => other.to_owned(),
    }
}

fn action_names() -> Vec<&'static str> {
    Action::ALL.iter().map(|action| action.name()).collect()
}

/// Returns the description of a schema on one line, or an empty string.
fn description(schema: &Value) -> String {
    let text = schema["description"].as_str().unwrap_or_default();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Descends through lists and maps, and returns the path and schema of their elements.
fn element(path: String, schema: &Value) -> (String, &Value) {
    if schema["type"] == "array" {
        element(format!("{path}[]"), &schema["items"])
    } else if schema["additionalProperties"].is_object() {
        element(format!("{path}.*"), &schema["additionalProperties"])
    } else {
        (path, schema)
    }
}

/// Appends a list item with the field names of an object, then one for each nested object.
fn write_names(page: &mut String, path: &str, object: &Value) {
    let mut names = Vec::new();
    let mut nested = String::new();
    for (name, field) in object["properties"].as_object().into_iter().flatten() {
        if description(field).starts_with("Deprecated") {
            continue;
        }
        let (child_path, child) = element(format!("{path}.{name}"), field);
        if child["properties"].is_object() {
            write_names(&mut nested, child_path.trim_start_matches('.'), child);
        } else if child["enum"].is_array() {
            names.push(format!("`{name}` ({})", type_name(child)));
        } else {
            names.push(format!("`{name}`"));
        }
    }
    let label = if path.is_empty() { String::new() } else { format!("`{path}`: ") };
    if !names.is_empty() {
        writeln!(page, "- {label}{}", names.join(", ")).unwrap();
    }
    page.push_str(&nested);
}

/// An object whose fields are already on the page.
struct ListedObject {
    kind: String,
    path: String,
    schema: Value,
}

/// The page being generated. Objects with identical fields are listed only once.
#[derive(Default)]
struct Reference {
    page: String,
    listed: Vec<ListedObject>,
}

impl Reference {
    /// Writes the section of a kind: a table for `spec`, and a list for `status`.
    fn write_kind(&mut self, kind: &str, schema: &Value) {
        let spec = &schema["properties"]["spec"];
        let status = &schema["properties"]["status"];
        write!(self.page, "\n## {kind}\n\n{}\n", description(spec)).unwrap();
        if RECORDS.contains(&kind) {
            self.page.push_str("\nFields of `spec`:\n\n");
            write_names(&mut self.page, "", spec);
        } else {
            self.write_table(kind, "spec", spec);
        }
        if status.is_null() {
            return;
        }
        self.page.push_str("\nFields of `status`:\n\n");
        write_names(&mut self.page, "", status);
        // The names of measurements do not show how they are measured.
        if let Some(metrics) = status["properties"].get("metrics") {
            self.page.push_str("\nMeasurements of a run:\n");
            self.write_table(kind, "status.metrics", metrics);
        }
    }

    /// Writes a table of the fields of the object at `path`.
    fn write_table(&mut self, kind: &str, path: &str, object: &Value) {
        let (part, _) = path.split_once('.').unwrap_or((path, ""));
        let header = format!("\n| Field of `{part}` | Type | Description |\n|---|---|---|\n");
        self.page.push_str(&header);
        self.write_rows(kind, path, object);
    }

    /// Writes a row for each field of the object at `path`, recursively.
    fn write_rows(&mut self, kind: &str, path: &str, object: &Value) {
        let Some(properties) = object["properties"].as_object() else {
            return;
        };
        self.listed.push(ListedObject {
            kind: kind.to_owned(),
            path: path.to_owned(),
            schema: object.clone(),
        });
        for (name, field) in properties {
            let text = description(field).replace('|', "\\|");
            if text.starts_with("Deprecated") {
                continue;
            }
            let mut required = object["required"].as_array().into_iter().flatten();
            let is_required = required.any(|it| it == name.as_str());
            let mark = if is_required { ", required" } else { "" };
            let field_path = format!("{path}.{name}");
            let (element_path, element) = element(field_path.clone(), field);
            let reference = self.cross_reference(kind, element);
            let text = format!("{text} {}", reference.as_deref().unwrap_or_default());
            // The table header names the first segment.
            let (_, label) = field_path.split_once('.').unwrap();
            let type_name = type_name(field);
            let text = text.trim();
            writeln!(self.page, "| `{label}` | {type_name}{mark} | {text} |").unwrap();
            if reference.is_none() {
                self.write_rows(kind, &element_path, element);
            }
        }
    }

    /// Returns a sentence that refers to a listed object with the same fields, if there is one.
    fn cross_reference(&self, kind: &str, object: &Value) -> Option<String> {
        let first = self.listed.iter().find(|it| {
            it.schema["properties"] == object["properties"]
                && it.schema["required"] == object["required"]
        })?;
        let owner = if first.kind == kind {
            String::new()
        } else {
            format!(" of [{}](#{})", first.kind, first.kind.to_lowercase())
        };
        Some(format!("Same fields as `{}`{owner}.", first.path))
    }
}

fn generate_reference() -> String {
    let mut reference = Reference::default();
    for crd in firebreak::api::all_crds() {
        for version in crd.spec.versions {
            let schema = serde_json::to_value(version.schema.unwrap().open_api_v3_schema).unwrap();
            reference.write_kind(&crd.spec.names.kind, &schema);
        }
    }
    format!("{INTRODUCTION}{}", reference.page)
}

#[test]
fn field_reference_is_up_to_date() {
    let generated = generate_reference();
    if std::env::var_os("UPDATE").is_some() {
        fs::write(root().join(PAGE), &generated).unwrap();
    }
    assert!(source(PAGE).text == generated, "{PAGE} is out of date; run `make generate`");
}

/// Error messages refer to this list.
#[test]
fn policy_guide_lists_every_action() {
    let list = format!("`{}`", action_names().join("`, `"));
    let page = source("docs/guides/policies.md").text;
    assert!(
        page.lines().any(|line| line == list),
        "docs/guides/policies.md must list these actions: {list}"
    );
}
