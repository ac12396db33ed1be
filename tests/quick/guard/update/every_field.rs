//! Changes each field of each operator's CRD in turn. Two files in `tests/data` list those that get no warning, so
//! that a field becomes quiet only by a change that a reviewer sees. `UPDATE=1` writes them.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;

use firebreak::admit::view::View;
use firebreak::base::yaml;
use serde_json::{Value, json};

use super::same_world::{OPERATORS, declared, example};
use crate::guard::deletion::world::{judge, request};
use crate::support::source::{root, source, sources};
use crate::support::upstream;
use crate::support::upstream_crds::entries;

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

/// Returns the kind and the group of each CRD in a file, and the schema of its spec.
fn schemas_in(file: &Path) -> Vec<(String, Value)> {
    let mut schemas = Vec::new();
    for crd in documents(&std::fs::read_to_string(file).unwrap()) {
        let spec = &crd["spec"];
        let versions = spec["versions"].as_array().into_iter().flatten();
        let Some(latest) = versions.max_by_key(|version| version["name"] == "v1") else { continue };

        let [kind, group] =
            [&spec["names"]["kind"], &spec["group"]].map(|name| name.as_str().unwrap());
        let schema = &latest["schema"]["openAPIV3Schema"]["properties"]["spec"];
        schemas.push((format!("{kind}.{group}"), schema.clone()));
    }
    schemas
}

/// Returns the schemas of the built-in operators.
fn schemas() -> Vec<(String, Value)> {
    let mut schemas = Vec::new();
    for project in entries(&upstream::require()) {
        let name = project.file_name().unwrap().to_str().unwrap();
        if !name.ends_with("-operator")
            && !["cloudnative-pg", "plugin-barman-cloud"].contains(&name)
        {
            continue;
        }

        for file in entries(&project.join("crds")) {
            // That is the CRD of an earlier release.
            if !file.ends_with("crd-v1.17.0.yaml") {
                schemas.extend(schemas_in(&file));
            }
        }
    }
    schemas
}

/// Returns the schemas of the operators whose profiles say what an update may change.
fn schemas_of_profiles() -> Vec<(String, Value)> {
    let directory = std::env::var("FIREBREAK_PROFILE_CRDS").unwrap();
    entries(Path::new(&directory)).iter().flat_map(|file| schemas_in(file)).collect()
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

fn group_of(resource: &Value) -> &str {
    resource["apiVersion"].as_str().unwrap().split_once('/').unwrap().0
}

fn kind_of(resource: &Value) -> String {
    format!("{}.{}", resource["kind"].as_str().unwrap(), group_of(resource))
}

/// Compares the quiet fields of these resources with those that a file lists.
fn assert_quiet_fields(file: &str, resources: &[Value], schemas: &[(String, Value)]) {
    let mut text = "# The fields of each operator's CRD whose change gets no warning, as tests/quick/guard/update/every_field.rs finds them.\n".to_owned();

    for resource in resources {
        let kind = kind_of(resource);
        let (_, spec) = schemas.iter().find(|(known, _)| *known == kind).unwrap();

        // A pool of nodes is a database only together with its cluster.
        let related = resources.iter().filter(|other| group_of(other) == group_of(resource));
        let view = declared(&related.cloned().collect::<Vec<_>>());
        let mut walk = Walk { view, resource: resource.clone(), spec, fields: 0 };
        let answers = walk.answers(spec, &[]);

        writeln!(text, "\n{kind}, {} fields", walk.fields).unwrap();
        for (label, wanted) in [("harmless", Answer::Harmless), ("setting", Answer::Listed)] {
            for (path, _) in answers.iter().filter(|(_, answer)| *answer == wanted) {
                writeln!(text, "  {label} {path}").unwrap();
            }
        }
    }

    if std::env::var("UPDATE").is_ok_and(|update| update == "1") {
        std::fs::write(root().join(file), &text).unwrap();
    }
    let listed = source(file).text;
    let differing: Vec<(&str, &str)> = text
        .lines()
        .zip(listed.lines())
        .filter(|(found, listed)| found != listed)
        .take(5)
        .collect();
    assert!(text == listed, "{file} differs: {differing:?}");
}

#[test]
#[ignore = "needs upstream"]
fn only_the_listed_fields_of_an_operator_get_no_warning() {
    let resources = OPERATORS.map(|(name, _)| example(name));
    assert_quiet_fields("tests/data/quiet-fields.txt", &resources, &schemas());
}

#[test]
#[ignore = "needs profile-crds"]
fn only_the_listed_fields_of_a_profile_get_no_warning() {
    let resources = documents(&source("tests/data/profile-resources.yaml").text);
    assert_quiet_fields("tests/data/quiet-profile-fields.txt", &resources, &schemas_of_profiles());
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

/// Returns the paths of a table that are in no schema of its kind.
fn unknown_paths(table: &Value, kind: &str, schemas: &[(String, Value)]) -> BTreeSet<String> {
    let of_rules = table["rules"].as_array().into_iter().flatten().map(|rule| &rule["fields"]);
    let lists = table.as_object().unwrap().values().chain(of_rules).filter_map(Value::as_array);

    let mut unknown = BTreeSet::new();
    for path in lists.flatten().filter_map(Value::as_str) {
        let steps: Vec<&str> = path.split('.').skip(1).collect();
        if !schemas.iter().any(|(known, spec)| known == kind && has_field(spec, &steps)) {
            unknown.insert(format!("{kind} {path}"));
        }
    }
    unknown
}

#[test]
#[ignore = "needs upstream"]
fn each_path_in_the_table_of_an_operator_is_in_its_crd() {
    let schemas = schemas();
    for table in documents(&source("src/operators/updates.yaml").text)[0].as_array().unwrap() {
        let kind = table["kind"].as_str().unwrap();
        assert_eq!(unknown_paths(table, kind, &schemas), BTreeSet::new());
    }
}

#[test]
#[ignore = "needs profile-crds"]
fn each_path_in_the_table_of_a_profile_is_in_its_crd() {
    let schemas = schemas_of_profiles();
    let mut unknown = BTreeSet::new();
    let mut tables = 0;

    for profile in sources("profiles").iter().flat_map(|file| documents(&file.text)) {
        let spec = &profile["spec"];
        for table in spec["updates"].as_array().into_iter().flatten() {
            let kind = table["kind"]
                .as_str()
                .map_or_else(|| kind_of_profile(spec, &schemas), str::to_owned);
            unknown.extend(unknown_paths(table, &kind, &schemas));
            tables += 1;
        }
    }

    assert!(tables >= 6, "only {tables} tables");
    assert_eq!(unknown, BTreeSet::new());
}

/// Returns the kind of the resource that a profile reads, or else of the owner that it requires.
fn kind_of_profile(spec: &Value, schemas: &[(String, Value)]) -> String {
    let kind = spec["resource"]["kind"].as_str().or(spec["requireOneOf"][0]["owner"].as_str());
    let mut known = schemas.iter().map(|(known, _)| known);
    known.find(|known| known.split('.').next() == kind).unwrap().clone()
}
