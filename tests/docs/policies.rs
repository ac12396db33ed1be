//! `docs/policies.md` is generated from the types (`UPDATE=1` rewrites it), and `docs/checks.md`
//! explains every reason.

use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;

use firebreak::policy::{Reason, crds};
use serde_json::Value;

fn path(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
        .join("docs")
        .join(name)
}

/// Returns a short description of the type of a field.
fn type_name(schema: &Value) -> String {
    if let Some(values) = schema["enum"].as_array() {
        if values.len() > 6 {
            return "name".to_owned();
        }
        let values: Vec<String> = values
            .iter()
            .map(|value| format!("`{}`", value.as_str().unwrap()))
            .collect();
        return values.join(", ");
    }
    if schema["x-kubernetes-int-or-string"] == Value::Bool(true) {
        return "number or percentage".to_owned();
    }
    let pattern = schema["pattern"].as_str().unwrap_or_default();
    match schema["type"].as_str().unwrap() {
        "string" if pattern.contains("ms|s") => "duration".to_owned(),
        "string" if schema["format"] == "date-time" => "time".to_owned(),
        "array" => format!("list of {}", type_name(&schema["items"])),
        "object" if schema["additionalProperties"].is_object() => "map".to_owned(),
        other => other.to_owned(),
    }
}

fn write_rows(page: &mut String, path: &str, schema: &Value) {
    let properties = schema["properties"].as_object().into_iter().flatten();
    for (name, field) in properties {
        let field_path = if path.is_empty() {
            name.clone()
        } else {
            format!("{path}.{name}")
        };
        let required = schema["required"].as_array();
        let required = required.is_some_and(|all| all.iter().any(|one| one == name.as_str()));
        let mark = if required { ", required" } else { "" };
        let text = field["description"]
            .as_str()
            .unwrap_or_default()
            .replace('|', "\\|");
        writeln!(
            page,
            "| `{field_path}` | {}{mark} | {text} |",
            type_name(field)
        )
        .unwrap();
        write_rows(page, &field_path, field);
        write_rows(page, &format!("{field_path}[]"), &field["items"]);
    }
}

fn generate_reference() -> String {
    let mut page = "# Field reference\n\n\
        To get started, see [Writing policies](policies.md) or copy \
        [a built-in policy](../policies/default.md). Fields are optional unless marked `required`. \
        [checks.md](checks.md) explains each violation.\n\n\
        Timestamps use RFC 3339, and durations are written like `90s`, `10m` or `1h30m`. Unknown \
        fields are rejected. `kubectl explain blastradiuspolicy.spec` shows the same descriptions. \
        This page is generated from the types in `src/policy`.\n"
        .to_owned();
    for crd in crds() {
        for version in crd.spec.versions {
            let schema = serde_json::to_value(version.schema.unwrap().open_api_v3_schema).unwrap();
            let spec = &schema["properties"]["spec"];
            let text = spec["description"].as_str().unwrap();
            write!(page, "\n## {}\n\n{text}\n\n", crd.spec.names.kind).unwrap();
            page.push_str("| Field of `spec` | Type | Description |\n|---|---|---|\n");
            write_rows(&mut page, "", spec);
        }
    }
    let actions = firebreak::fault::Action::ALL
        .iter()
        .map(|action| format!("`{}`", action.name()));
    let actions: Vec<String> = actions.collect();
    write!(page, "\n## Names of actions\n\n{}\n", actions.join(", ")).unwrap();
    page
}

#[test]
fn policy_reference_is_up_to_date() {
    let generated = generate_reference();
    if std::env::var_os("UPDATE").is_some() {
        fs::write(path("policies.md"), &generated).unwrap();
    }
    let stored = fs::read_to_string(path("policies.md")).unwrap_or_default();
    assert!(
        stored == generated,
        "docs/policies.md is out of date; run with UPDATE=1 to regenerate it"
    );
}

#[test]
fn checks_page_documents_exactly_the_known_reasons() {
    let page = fs::read_to_string(path("checks.md")).unwrap();
    let (_, body) = page.split_once("\n## ").unwrap();
    let sections: Vec<(&str, &str)> = body
        .split("\n## ")
        .map(|part| part.split_once('\n').unwrap())
        .collect();
    let explained: Vec<&str> = sections.iter().map(|(name, _)| *name).collect();
    let known: Vec<&str> = Reason::ALL.iter().map(|reason| reason.name()).collect();
    assert_eq!(explained, known);
    for (reason, (name, text)) in Reason::ALL.iter().zip(sections) {
        assert!(
            text.trim_start().starts_with(reason.meaning().trim()),
            "section {name} does not start with the description of the reason"
        );
        assert!(
            text.contains("*Why") && text.contains("*Fix:*"),
            "section {name} lacks *Why* or *Fix*"
        );
        assert_eq!(
            text.contains("*Why (always):*"),
            reason.needs_no_policy(),
            "{name}"
        );
    }
}
