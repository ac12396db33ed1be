//! Changes each field of each operator's CRD in turn. `tests/data/quiet-fields.txt` lists those that get no warning, so
//! that a field becomes quiet only by a change that a reviewer sees. `UPDATE=1` writes that file.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use firebreak::admit::view::View;
use firebreak::base::yaml;
use serde_json::{Value, json};

use super::same_world::{OPERATORS, declared, example};
use crate::guard::deletion::world::{judge, request};
use crate::support::source::{root, source};
use crate::support::upstream;

const QUIET_FIELDS: &str = "tests/data/quiet-fields.txt";
/// Below this many steps, one field stands for its siblings. Those are the fields of Kubernetes' own types.
const MAX_DEPTH: usize = 5;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Answer {
    Harmless,
    Listed,
    Said,
}

fn documents(text: &str) -> Vec<Value> {
    yaml::read(text, usize::MAX).into_iter().map(|document| document.unwrap().value).collect()
}

/// Returns the schema of the spec of each CRD of the operators, by its kind and group.
fn schemas() -> Vec<(String, Value)> {
    let mut schemas = Vec::new();
    for project in upstream::require().read_dir().unwrap().map(|entry| entry.unwrap().path()) {
        let name = project.file_name().unwrap().to_str().unwrap();
        if !name.ends_with("-operator") && name != "cloudnative-pg" {
            continue;
        }

        for file in project.join("crds").read_dir().unwrap().map(|entry| entry.unwrap().path()) {
            // That is the CRD of an earlier release.
            if file.ends_with("crd-v1.17.0.yaml") {
                continue;
            }
            for crd in documents(&std::fs::read_to_string(file).unwrap()) {
                let spec = &crd["spec"];
                let Some(latest) = spec["versions"].as_array().and_then(|versions| versions.last())
                else {
                    continue;
                };
                let kind = format!(
                    "{}.{}",
                    spec["names"]["kind"].as_str().unwrap(),
                    spec["group"].as_str().unwrap()
                );
                schemas.push((
                    kind,
                    latest["schema"]["openAPIV3Schema"]["properties"]["spec"].clone(),
                ));
            }
        }
    }
    schemas
}

/// Returns the steps to the parts of a value with their schemas. `*` is the first entry of a list, or a key of a map.
fn children(schema: &Value) -> Vec<(&str, &Value)> {
    if let Some(properties) = schema["properties"].as_object() {
        return properties.iter().map(|(name, part)| (name.as_str(), part)).collect();
    }
    let entry = [&schema["items"], &schema["additionalProperties"]]
        .into_iter()
        .find(|entry| entry.is_object());
    Vec::from_iter(entry.map(|entry| ("*", entry)))
}

fn change(value: &mut Value, schema: &Value, path: &[&str]) {
    let Some((step, rest)) = path.split_first() else {
        *value = match schema["type"].as_str() {
            Some("boolean") => json!(*value != true),
            Some("integer" | "number") => json!(value.as_u64().unwrap_or(1) + 2),
            Some("object") => json!({"other": "value"}),
            _ => json!("other"),
        };
        return;
    };

    let (_, part) = children(schema).into_iter().find(|(name, _)| name == step).unwrap();
    if schema["type"] != "array" {
        return change(&mut value[step.replace('*', "key")], part, rest);
    }
    if value[0].is_null() {
        *value = json!([null]);
    }
    change(&mut value[0], part, rest);
}

struct Walk<'w> {
    resource: Value,
    view: View,
    spec: &'w Value,
    fields: usize,
}

impl<'w> Walk<'w> {
    fn answer(&mut self, path: &[&str]) -> Answer {
        self.fields += 1;
        let mut changed = self.resource.clone();
        change(&mut changed["spec"], self.spec, path);

        let verdict = judge(&self.view, &request("UPDATE", &self.resource, &changed));
        if !verdict.violations.is_empty() || !verdict.warnings.is_empty() {
            Answer::Said
        } else if verdict.unchecked_fields.is_empty() {
            Answer::Harmless
        } else {
            Answer::Listed
        }
    }

    /// Returns the answer for each field below a path. Fields that all get the same are named by their parent.
    fn answers(&mut self, schema: &'w Value, path: &[&'w str]) -> Vec<(String, Answer)> {
        let mut parts = children(schema);
        if parts.is_empty() {
            return vec![(path.join("."), self.answer(path))];
        }
        if path.len() >= MAX_DEPTH {
            parts.truncate(1);
        }

        let mut answers = Vec::new();
        for (step, part) in parts {
            answers.extend(self.answers(part, &[path, &[step]].concat()));
        }
        if answers.iter().all(|(_, answer)| *answer == answers[0].1) {
            return vec![(path.join("."), answers[0].1)];
        }
        answers
    }
}

fn kind_of(resource: &Value) -> String {
    let (group, _) = resource["apiVersion"].as_str().unwrap().split_once('/').unwrap();
    format!("{}.{group}", resource["kind"].as_str().unwrap())
}

#[test]
#[ignore = "needs upstream"]
fn only_the_listed_fields_of_an_operator_get_no_warning() {
    let schemas = schemas();
    let mut text = "# The fields of each operator's CRD whose change gets no warning, as tests/quick/guard/update/every_field.rs finds them.\n".to_owned();

    for (name, _) in OPERATORS {
        let resource = example(name);
        let kind = kind_of(&resource);
        let (_, spec) = schemas.iter().find(|(known, _)| *known == kind).unwrap();
        let mut walk = Walk { view: declared(&resource), resource, spec, fields: 0 };
        let answers = walk.answers(spec, &[]);

        writeln!(text, "\n{kind}, {} fields", walk.fields).unwrap();
        for (label, wanted) in [("harmless", Answer::Harmless), ("setting", Answer::Listed)] {
            for (path, _) in answers.iter().filter(|(_, answer)| *answer == wanted) {
                writeln!(text, "  {label} {path}").unwrap();
            }
        }
    }

    if std::env::var("UPDATE").is_ok_and(|update| update == "1") {
        std::fs::write(root().join(QUIET_FIELDS), &text).unwrap();
    }
    let listed = source(QUIET_FIELDS).text;
    let differing: Vec<(&str, &str)> = text
        .lines()
        .zip(listed.lines())
        .filter(|(found, listed)| found != listed)
        .take(5)
        .collect();
    assert!(text == listed, "{QUIET_FIELDS} differs: {differing:?}");
}

/// Whether a schema has a field at a pattern. One without properties, such as a map of settings, may have any.
fn has_field(schema: &Value, steps: &[&str]) -> bool {
    let Some((step, rest)) = steps.split_first() else { return true };
    let parts = children(schema);
    if parts.is_empty() {
        return schema["type"] == "object";
    }

    step.split('|').all(|pattern| {
        let pattern = regex::Regex::new(&format!("(?i)^{}$", pattern.replace('*', ".*"))).unwrap();
        parts
            .iter()
            .any(|(name, part)| (*name == "*" || pattern.is_match(name)) && has_field(part, rest))
    })
}

#[test]
#[ignore = "needs upstream"]
fn each_path_in_the_table_of_an_operator_is_in_its_crd() {
    let schemas = schemas();
    let mut unknown = BTreeSet::new();

    for table in documents(&source("src/operators/updates.yaml").text)[0].as_array().unwrap() {
        let (kind, spec) = schemas.iter().find(|(kind, _)| table["kind"] == *kind).unwrap();
        let of_rules = table["rules"].as_array().into_iter().flatten().map(|rule| &rule["fields"]);
        let lists = table.as_object().unwrap().values().chain(of_rules).filter_map(Value::as_array);

        for path in lists.flatten().filter_map(Value::as_str) {
            if !has_field(spec, &path.split('.').skip(1).collect::<Vec<_>>()) {
                unknown.insert(format!("{kind} {path}"));
            }
        }
    }
    assert_eq!(unknown, BTreeSet::new());
}
