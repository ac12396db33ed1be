//! Opens every sample of every release, and loses no value of it.
//!
//! The API server's own validation, with the CEL rules of the CRDs, is in `tests/cluster/releases`.

use std::collections::BTreeSet;

use firebreak::api::backup_defaults::BackupDefaults;
use firebreak::api::experiment::suite::ExperimentSuite;
use firebreak::api::experiment::{ExperimentRun, SanctionedExperiment};
use firebreak::api::history::HistoryPage;
use firebreak::api::ledger::BlastLedger;
use firebreak::api::notification::NotificationRoute;
use firebreak::api::policy::BlastRadiusPolicy;
use firebreak::api::policy::exemption::Exemption;
use firebreak::api::profile::DatabaseProfile;
use firebreak::api::restore_test::RestoreTest;
use firebreak::api::stop::EmergencyStop;
use regex::Regex;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::{lost_pointers, read_json, run, v0_1_to_v0_4, v0_5, v0_6};
use crate::manifests::install::documents;
use crate::support::source::{source, sources};

/// What the releases printed. The tests of meaning compare today's output with these files.
const REPORTS: [&str; 5] = [
    v0_1_to_v0_4::VERDICTS_OF_0_1,
    v0_1_to_v0_4::REPORTS_OF_0_3,
    v0_1_to_v0_4::DELETIONS_OF_0_4,
    v0_5::REPORTS,
    v0_6::REPORTS,
];

/// Returns the path of each file that a release stored.
fn samples() -> Vec<String> {
    let mut samples = Vec::new();
    for file in sources("tests/data/released") {
        let parts: Vec<&str> = file.path.split('/').skip(3).collect();
        match parts[..] {
            ["commit"] | [_, "install.yaml"] => {}
            [_, "stored", _, ..] if REPORTS.contains(&file.path.as_str()) => {}
            [_, "stored", _, ..] => samples.push(file.path.clone()),
            _ => panic!("no test opens {}", file.path),
        }
    }
    samples
}

/// Opens a sample with the command that users give it to. Returns the output if that fails.
fn open_with_binary(path: &str) -> Result<(), String> {
    if path.contains("/recordings/") {
        // Some verdicts depend on more than is recorded. Such a recording opens, and still exits with 2.
        let output = run(&["replay", path]);
        let is_read = output.out.contains("\n1 recorded: ") && output.out.contains(" 0 changed");
        return if is_read { Ok(()) } else { Err(format!("{path}: {}", output.describe())) };
    }

    // This fails for an unknown key of a project, a document that is no object, and an invalid policy.
    let is_project = path.ends_with("/project.yaml") || path.ends_with("/.firebreak.yaml");
    let flag = if is_project { "--project" } else { "--world" };
    let output = run(&["check", "--show-policies", flag, path]);
    if output.code == Some(0) { Ok(()) } else { Err(format!("{path}: {}", output.describe())) }
}

/// Adds the objects of firebreak's kinds, also those inside lists, recordings and reviews.
fn add_objects(value: &Value, objects: &mut Vec<Value>) {
    let api_version = value["apiVersion"].as_str().unwrap_or_default();
    if api_version.starts_with("firebreak.dev/") && value["metadata"].is_object() {
        objects.push(value.clone());
        return;
    }

    let fields = value.as_object().into_iter().flat_map(|fields| fields.values());
    for child in fields.chain(value.as_array().into_iter().flatten()) {
        add_objects(child, objects);
    }
}

fn objects_in(path: &str) -> Vec<Value> {
    let mut objects = Vec::new();
    add_objects(&Value::Array(documents(path)), &mut objects);
    objects
}

/// Reads an object into the struct of its kind, and serializes it again.
fn round_trip(object: &Value) -> serde_json::Result<Value> {
    fn through<T: DeserializeOwned + Serialize>(object: &Value) -> serde_json::Result<Value> {
        serde_json::to_value(T::deserialize(object)?)
    }

    match object["kind"].as_str().unwrap() {
        "BackupDefaults" => through::<BackupDefaults>(object),
        "BlastLedger" => through::<BlastLedger>(object),
        "BlastRadiusPolicy" => through::<BlastRadiusPolicy>(object),
        "DatabaseProfile" => through::<DatabaseProfile>(object),
        "EmergencyStop" => through::<EmergencyStop>(object),
        "Exemption" => through::<Exemption>(object),
        "ExperimentRun" => through::<ExperimentRun>(object),
        "ExperimentSuite" => through::<ExperimentSuite>(object),
        "HistoryPage" => through::<HistoryPage>(object),
        "NotificationRoute" => through::<NotificationRoute>(object),
        "RestoreTest" => through::<RestoreTest>(object),
        "SanctionedExperiment" => through::<SanctionedExperiment>(object),
        kind => panic!("{kind} has no reader here"),
    }
}

/// Returns a different value of the same type, or `None` if the value is empty.
fn another_value(value: &Value) -> Option<Value> {
    match value {
        Value::Bool(flag) => Some(json!(!flag)),
        Value::Number(number) => Some(json!(u8::from(number.as_f64() == Some(0.0)))),
        Value::String(text) => Some(json!(format!("{text}x"))),
        Value::Null | Value::Array(_) | Value::Object(_) => None,
    }
}

/// Returns the JSON pointers of the values that `read` ignores.
///
/// A struct may write a value in another form, or leave out a default. Such a value has still been
/// read if another one in its place gives another result.
fn ignored_values(
    object: &Value,
    read: impl Fn(&Value) -> serde_json::Result<Value>,
) -> serde_json::Result<Vec<String>> {
    let written = read(object)?;

    let mut ignored = lost_pointers(object, &written);
    ignored.retain(|pointer| {
        let mut changed = object.clone();
        let value = changed.pointer_mut(pointer).unwrap();
        let Some(other) = another_value(value) else {
            return false;
        };
        *value = other;
        read(&changed).is_ok_and(|result| result == written)
    });
    Ok(ignored)
}

/// Returns the keywords of a schema that a value violates, apart from those about its children.
fn violated_keywords(schema: &Value, value: &Value) -> Vec<String> {
    let (size, minimum, maximum) = match value {
        Value::String(text) => (json!(text.chars().count()), "minLength", "maxLength"),
        Value::Array(items) => (json!(items.len()), "minItems", "maxItems"),
        Value::Object(fields) => (json!(fields.len()), "minProperties", "maxProperties"),
        Value::Null | Value::Bool(_) | Value::Number(_) => (value.clone(), "minimum", "maximum"),
    };

    let mut violated = Vec::new();
    for (keyword, argument) in schema.as_object().into_iter().flatten() {
        let mut listed = argument.as_array().into_iter().flatten();
        let holds = match (keyword.as_str(), argument.as_str()) {
            ("type", Some("object")) => value.is_object(),
            ("type", Some("array")) => value.is_array(),
            ("type", Some("string")) => value.is_string(),
            ("type", Some("boolean")) => value.is_boolean(),
            ("type", Some("integer")) => value.is_i64() || value.is_u64(),
            ("type", Some("number")) => value.is_number(),
            ("enum", _) => listed.any(|allowed| allowed == value),
            ("required", _) => listed.all(|name| !value[name.as_str().unwrap()].is_null()),
            ("pattern", Some(pattern)) => {
                value.as_str().is_none_or(|text| Regex::new(pattern).unwrap().is_match(text))
            }
            _ if keyword == minimum => size.as_f64() >= argument.as_f64(),
            _ if keyword == maximum => size.as_f64() <= argument.as_f64(),
            _ => true,
        };
        if !holds {
            violated.push(keyword.clone());
        }
    }
    violated
}

/// Adds each place where the API server would reject a value or prune a field.
fn add_schema_errors(pointer: &str, schema: &Value, value: &Value, errors: &mut Vec<String>) {
    for keyword in violated_keywords(schema, value) {
        errors.push(format!("{pointer} violates `{keyword}`"));
    }

    for (index, item) in value.as_array().into_iter().flatten().enumerate() {
        add_schema_errors(&format!("{pointer}/{index}"), &schema["items"], item, errors);
    }

    // As in the API server, a null field counts as absent.
    let fields = value.as_object().into_iter().flatten().filter(|(_, field)| !field.is_null());
    for (key, field) in fields {
        let pointer = format!("{pointer}/{key}");
        match schema["properties"].get(key).or_else(|| schema.get("additionalProperties")) {
            Some(field_schema) => add_schema_errors(&pointer, field_schema, field, errors),
            None if schema["x-kubernetes-preserve-unknown-fields"] == true => {}
            None => errors.push(format!("{pointer} is not in the CRD")),
        }
    }
}

fn crds() -> Vec<Value> {
    sources("manifests/crds").iter().flat_map(|file| documents(&file.path)).collect()
}

/// Returns what today's CRD and today's reader would reject or lose of an object.
fn problems(object: &Value, crds: &[Value]) -> Vec<String> {
    let crd = crds.iter().find(|crd| crd["spec"]["names"]["kind"] == object["kind"]).unwrap();
    let schema = &crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"];

    // The schema of a CRD leaves out the fields that every object has.
    let mut content = object.clone();
    let fields = content.as_object_mut().unwrap();
    fields.retain(|key, _| !["apiVersion", "kind", "metadata"].contains(&key.as_str()));
    let mut problems = Vec::new();
    add_schema_errors("", schema, &content, &mut problems);

    match ignored_values(object, round_trip) {
        Ok(ignored) => problems.extend(ignored.iter().map(|pointer| format!("{pointer} is lost"))),
        Err(error) => problems.push(format!("cannot be read: {error}")),
    }
    problems
}

#[test]
fn every_sample_of_every_release_opens_whole() {
    let crds = crds();
    let mut found = Vec::new();
    let mut releases = BTreeSet::new();

    for path in samples() {
        releases.insert(path.split('/').nth(3).unwrap().to_owned());
        found.extend(open_with_binary(&path).err());

        for object in objects_in(&path) {
            let subject = format!("{path}: {} {}", object["kind"], object["metadata"]["name"]);
            let problems = problems(&object, &crds);
            found.extend(problems.iter().map(|problem| format!("{subject}: {problem}")));
        }
    }

    assert!(found.is_empty(), "\n{}", found.join("\n"));
    let baselines = sources("tests/data/released");
    let installed = baselines.iter().filter(|file| file.path.ends_with("/install.yaml"));
    assert_eq!(releases.len(), installed.count(), "only {releases:?} have samples");
}

#[test]
fn every_kind_of_the_previous_release_has_a_sample_with_its_status() {
    let commit = source("tests/data/released/commit").text;
    let baseline = format!("tests/data/released/{}", &commit[..8]);
    let paths = samples().into_iter().filter(|path| path.starts_with(&baseline));
    let objects: Vec<Value> = paths.flat_map(|path| objects_in(&path)).collect();

    let mut released_crds = documents(&format!("{baseline}/install.yaml"));
    released_crds.retain(|object| object["kind"] == "CustomResourceDefinition");
    assert!(released_crds.len() >= 12);

    for crd in released_crds {
        let kind = &crd["spec"]["names"]["kind"];
        let schema = &crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"];
        let has_status = schema["properties"]["status"].is_object();
        let is_sample =
            |object: &Value| object["kind"] == *kind && object["status"].is_object() == has_status;
        assert!(objects.iter().any(is_sample), "{baseline} has no sample of {kind}");
    }
}

#[test]
fn values_that_the_crd_or_the_reader_would_lose_are_reported() {
    let stored = read_json("tests/data/released/6695b20/stored/closed-run.json");
    let crds = crds();

    for (field, value, expected) in [
        ("gone", json!("value"), vec!["/status/gone is not in the CRD", "/status/gone is lost"]),
        ("gone", json!(false), vec!["/status/gone is not in the CRD", "/status/gone is lost"]),
        ("phase", json!("Gone"), vec!["/status/phase violates `enum`", "cannot be read"]),
        ("score", json!("high"), vec!["/status/score violates", "cannot be read"]),
    ] {
        let mut run = stored.clone();
        run["status"][field] = value;
        let found = problems(&run, &crds).join("\n");
        assert!(expected.iter().all(|problem| found.contains(problem)), "{field}: {found}");
    }
}
