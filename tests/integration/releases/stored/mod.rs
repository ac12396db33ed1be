//! What users stored with any release still opens, and keeps its meaning.
//!
//! `tests/data/released/COMMIT/stored` has the samples of each release. `whole` opens every one of
//! them. The other modules compare what they mean today with what their release reported.

mod v0_1_to_v0_4;
mod v0_5;
mod v0_6;
mod whole;

use std::collections::BTreeMap;

use firebreak::base::calendar::parse_duration;
use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::source::{root, source};

/// Runs firebreak in the project's root.
fn run(arguments: &[&str]) -> CommandOutput {
    firebreak_command(arguments).current_dir(root()).output().unwrap().into()
}

fn read_json(path: &str) -> Value {
    serde_json::from_str(&source(path).text).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Adds each value below `value` that has no children, by its JSON pointer.
fn add_leaves<'v>(pointer: &str, value: &'v Value, leaves: &mut BTreeMap<String, &'v Value>) {
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            for (key, field) in fields {
                let escaped = key.replace('~', "~0").replace('/', "~1");
                add_leaves(&format!("{pointer}/{escaped}"), field, leaves);
            }
        }
        Value::Array(items) if !items.is_empty() => {
            for (index, item) in items.iter().enumerate() {
                add_leaves(&format!("{pointer}/{index}"), item, leaves);
            }
        }
        Value::Null
        | Value::Bool(_)
        | Value::Number(_)
        | Value::String(_)
        | Value::Array(_)
        | Value::Object(_) => {
            leaves.insert(pointer.to_owned(), value);
        }
    }
}

/// Returns a text that is equal for equal values: `120s` is `2m`, and `4` is `4.0`.
fn normalized(value: &Value) -> String {
    if let Some(Ok(duration)) = value.as_str().map(parse_duration) {
        return format!("{duration:?}");
    }
    value.as_f64().map_or_else(|| value.to_string(), |number| number.to_string())
}

/// Returns the JSON pointers of the values of `old` that `new` lacks.
fn lost_pointers(old: &Value, new: &Value) -> Vec<String> {
    let mut leaves = BTreeMap::new();
    add_leaves("", old, &mut leaves);

    leaves.retain(|pointer, value| new.pointer(pointer).map(normalized) != Some(normalized(value)));
    leaves.into_keys().collect()
}

/// Describes the values of `old` that `new` lacks.
fn lost(old: &Value, new: &Value) -> Vec<String> {
    let describe = |pointer: String| {
        let before = old.pointer(&pointer).unwrap();
        let after = new.pointer(&pointer).map_or_else(|| "missing".to_owned(), Value::to_string);
        format!("{pointer} was {before}, and is {after}")
    };
    lost_pointers(old, new).into_iter().map(describe).collect()
}

/// Returns the request to delete an object, without a user.
fn deletion(object: &Value) -> Value {
    let api_version = object["apiVersion"].as_str().unwrap();
    let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
    json!({
        "uid": "review",
        "operation": "DELETE",
        "kind": {"group": group, "version": version, "kind": object["kind"]},
        "namespace": object["metadata"]["namespace"],
        "name": object["metadata"]["name"],
        "oldObject": object,
    })
}

/// Returns the reasons for which a user's request is denied in a world, separated by spaces.
fn denial_reasons(world: &Value, user: &str, mut request: Value, now_flag: &str) -> String {
    request["userInfo"] = json!({"username": user});
    let review =
        json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": request});
    let dir = TempDir::with(&[
        ("review.json", &review.to_string()),
        ("cluster.json", &world.to_string()),
    ]);

    let output =
        dir.run(&["check", "review.json", "--world=cluster.json", "--format=json", now_flag]);
    let report = output.json();
    // A request that touches nothing protected has no result.
    let violations = report["results"][0]["violations"].as_array().into_iter().flatten();
    let in_force = violations.filter(|violation| violation["exemptedBy"].is_null());
    let mut reasons: Vec<&str> =
        in_force.map(|violation| violation["reason"].as_str().unwrap()).collect();
    reasons.dedup();

    assert_eq!(output.code, Some(i32::from(!reasons.is_empty())), "{}", output.describe());
    reasons.join(" ")
}
