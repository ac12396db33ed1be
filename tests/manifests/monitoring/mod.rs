//! Alerts, the pages that say what to do about them, and the dashboard: each holds the others to their word, and a real
//! Prometheus holds them to the metrics that are told.
//!
//! `promtool` and `prometheus` are those of the system. Where they are not installed tests say so; where `CI` is set that
//! is a failure.

mod dashboard;
mod prometheus;
mod rules;

use std::path::PathBuf;

use firebreak::yaml;
use serde_json::Value;

use crate::support::source::source;

/// A program of Debian's package `prometheus`; none where it is not installed, which is said aloud.
#[expect(clippy::print_stdout, reason = "a test that did not run says so")]
fn program(name: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let mut programs = std::env::split_paths(&path).map(|folder| folder.join(name));
    let found = programs.find(|it| it.is_file());
    if found.is_none() {
        let told = format!("skipped: {name} is not installed (apt-get install prometheus)");
        let must = std::env::var_os("CI").is_some_and(|value| !value.is_empty());
        assert!(!must, "{told}");
        println!("{told}");
    }
    found
}

/// The one document of a file of the project.
fn document(path: &str) -> Value {
    let documents = yaml::read(&source(path).text, yaml::LARGEST);
    let mut documents = documents.into_iter().map(|it| it.unwrap().value);
    let document = documents.next().unwrap();
    assert!(documents.next().is_none(), "{path} holds more than one");
    document
}

/// The rules of a file, each as it is written.
fn rules_of(path: &str) -> Vec<Value> {
    let groups = document(path)["groups"].as_array().unwrap().clone();
    let rules = groups.iter().flat_map(|it| it["rules"].as_array().unwrap());
    rules.cloned().collect()
}

/// A text of an object.
fn text<'v>(value: &'v Value, key: &str) -> &'v str {
    value[key]
        .as_str()
        .unwrap_or_else(|| panic!("no {key} in {value}"))
}
