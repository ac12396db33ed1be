//! `docs/reference/output-formats.md` documents every field of the JSON output with its type.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value};

use crate::support::command::{CommandOutput, firebreak_command};
use crate::support::shop::shop;
use crate::support::source::{root, source};

/// Path of the page that documents the reports.
pub(crate) const PAGE: &str = "docs/reference/output-formats.md";

/// Subcommands whose reports are checked in this file.
const SUBCOMMANDS: [&str; 3] = ["check", "plan", "plan --backup"];

/// Returns the type of each field, from the table under `heading`.
fn table(heading: &str) -> BTreeMap<String, String> {
    table_of(PAGE, heading)
}

/// Returns the rows under `heading`, and the common fields of the objects that they name.
pub(crate) fn table_of(page: &str, heading: &str) -> BTreeMap<String, String> {
    let mut fields = rows(page, heading);
    let common = rows(PAGE, "## Common fields");
    for (field, kind) in fields.clone() {
        let path = match kind.as_str() {
            "object" => format!("{field}."),
            "list of object" => format!("{field}[]."),
            _ => continue,
        };
        let prefix = &path[field.rfind('.').map_or(0, |dot| dot + 1)..];
        fields.extend(common.iter().filter_map(|(name, kind)| {
            Some((path.clone() + name.strip_prefix(prefix)?, kind.clone()))
        }));
    }
    fields
}

fn rows(page: &str, heading: &str) -> BTreeMap<String, String> {
    let page = source(page).text;
    let (_, section) = page.split_once(heading).expect("page has the heading");
    let section = section.split("\n## ").next().expect("heading has a section");
    let rows = section.lines().filter_map(|line| line.strip_prefix("| `"));
    let cells = rows.map(|row| {
        let (field, rest) = row.split_once("` | ").expect("row has a field cell");
        let (kind, _) = rest.split_once(" | ").expect("row has a type cell");
        (field.to_owned(), kind.to_owned())
    });
    cells.collect()
}

/// Collects every field under `path` with the types of its values. Does not descend into maps.
fn collect_fields(
    path: &str,
    object: &Map<String, Value>,
    found: &mut BTreeMap<String, BTreeSet<String>>,
) {
    for (key, value) in object {
        let field = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
        let is_map = key == "notJudged";
        let is_opaque = ["patch", "companions"].contains(&key.as_str());
        let kind = match (value, value.as_array().and_then(|items| items.first())) {
            (_, Some(item)) => format!("list of {}", json_type(item)),
            (Value::Object(_), None) if is_map => "map of map of integer".to_owned(),
            (other, None) => json_type(other).to_owned(),
        };
        found.entry(field.clone()).or_default().insert(kind);
        if is_opaque {
            continue;
        }
        if let Some(child) = value.as_object().filter(|_| !is_map) {
            collect_fields(&field, child, found);
        }
        let items = value.as_array().into_iter().flatten();
        for child in items.filter_map(Value::as_object) {
            collect_fields(&format!("{field}[]"), child, found);
        }
    }
}

fn json_type(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(number) if number.is_u64() => "integer",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "list",
        Value::Object(_) => "object",
    }
}

fn matches_documented_type(kind: &str, documented: &str) -> bool {
    documented.split(" or ").any(|one| one == kind || one == "any")
        || (kind == "list" && documented.starts_with("list of"))
}

/// Returns the reports of a subcommand for the examples, for a chart, and for an unreadable input.
fn reports(subcommand: &str) -> Vec<Value> {
    let json = ["--format", "json"];
    let subcommand: Vec<&str> = subcommand.split(' ').collect();
    let mut examples =
        [&subcommand[..], &["examples", "--world", "examples/world"], &json].concat();
    if subcommand.contains(&"--backup") {
        examples.extend([
            "--policy=policies/backup-defaults.yaml",
            "--policy=policies/backup-defaults-all.yaml",
        ]);
    }
    let examples = firebreak_command(&examples).current_dir(root()).output().unwrap();
    let shop = shop();
    shop.add("values.yaml", "replicas: 3\n");
    shop.add("bad.yaml", "a: [\n");
    shop.add("app/kustomization.yaml", "helmCharts: [{name: web}]\n");
    vec![
        CommandOutput::from(examples).json(),
        shop.run(&[&subcommand[..], &["."], &json].concat()).json(),
        shop.run(&[&subcommand[..], &["away.yaml"], &json].concat()).json(),
    ]
}

/// Asserts that the reports match the table under a heading of a page. Fields that start with one
/// of `ignored_prefixes` are documented elsewhere.
pub(crate) fn assert_documented(
    page: &str,
    heading: &str,
    ignored_prefixes: &[&str],
    reports: &[Value],
) {
    let documented = table_of(page, heading);
    let mut found = BTreeMap::new();
    for report in reports {
        collect_fields("", report.as_object().unwrap(), &mut found);
    }
    found.retain(|field, _| !ignored_prefixes.iter().any(|start| field.starts_with(start)));
    for (field, kinds) in &found {
        let kind = documented.get(field);
        let kind = kind.unwrap_or_else(|| panic!("{heading}: {field} is not documented"));
        let mismatched: Vec<&String> =
            kinds.iter().filter(|it| !matches_documented_type(it, kind)).collect();
        assert!(
            mismatched.is_empty(),
            "{heading}: {field} is {mismatched:?}, documented as {kind}"
        );
    }
    let unused: Vec<&String> = documented.keys().filter(|it| !found.contains_key(*it)).collect();
    assert!(unused.is_empty(), "{heading}: documented but never emitted: {unused:?}");
}

#[test]
fn report_fields_are_documented_with_their_types() {
    for subcommand in SUBCOMMANDS {
        let heading = format!("## `{subcommand} --format json`");
        assert_documented(PAGE, &heading, &[], &reports(subcommand));
    }
}

#[test]
fn every_result_has_every_field() {
    for subcommand in SUBCOMMANDS {
        let documented = table(&format!("## `{subcommand} --format json`"));
        let direct = documented.keys().filter_map(|field| field.strip_prefix("results[]."));
        let direct: BTreeSet<&str> = direct.filter(|field| !field.contains(['.', '['])).collect();
        for report in reports(subcommand) {
            assert_eq!(report["version"], "firebreak.dev/report/v1");
            for result in report["results"].as_array().unwrap() {
                let keys = result.as_object().unwrap().keys().map(String::as_str);
                assert_eq!(keys.collect::<BTreeSet<_>>(), direct, "{subcommand}");
            }
        }
    }
}

#[test]
fn counts_add_up() {
    let report = &reports("check")[0];
    let results = report["results"].as_array().unwrap();
    for (counter, decision) in [("allowed", "Allow"), ("warned", "Warn"), ("denied", "Deny")] {
        let with = results.iter().filter(|result| result["decision"] == decision);
        assert_eq!(report["summary"][counter], with.count(), "{counter}");
    }
}
