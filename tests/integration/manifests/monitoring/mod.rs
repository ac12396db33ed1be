//! Checks the alerts, their runbooks and the dashboard against each other, and against the exported
//! metrics in a real Prometheus.
//!
//! The tests use the system's `promtool` and `prometheus`.

mod dashboard;
mod prometheus;
mod rules;

use std::path::PathBuf;

use firebreak::base::yaml;
use serde_json::Value;

use crate::support::source::source;

/// Finds a binary of Debian's `prometheus` package in `PATH`. Panics if it is not installed.
fn find_binary(name: &str) -> PathBuf {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let mut candidates = std::env::split_paths(&path).map(|dir| dir.join(name));
    let found = candidates.find(|it| it.is_file());
    found.unwrap_or_else(|| panic!("{name} is not installed (apt-get install prometheus)"))
}

/// Returns the only YAML document of a file in the repository.
fn document(path: &str) -> Value {
    let documents = yaml::read(&source(path).text, yaml::MAX_DOCUMENT_BYTES);
    let mut documents = documents.into_iter().map(|it| it.unwrap().value);
    let document = documents.next().unwrap();
    assert!(documents.next().is_none(), "{path} contains more than one document");
    document
}

/// Returns the rules of all groups in a Prometheus rule file.
fn rules_of(path: &str) -> Vec<Value> {
    let groups = document(path)["groups"].as_array().unwrap().clone();
    let rules = groups.iter().flat_map(|it| it["rules"].as_array().unwrap());
    rules.cloned().collect()
}

fn string_field<'v>(value: &'v Value, key: &str) -> &'v str {
    value[key].as_str().unwrap_or_else(|| panic!("no {key} in {value}"))
}
