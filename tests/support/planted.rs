//! Plants markers in the text of objects, and finds out which of them an output has.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::{Regex, RegexSet};
use serde_json::{Value, json};

use super::source::source;

/// A marker ends in this and five digits. `--hash-names` keeps numbers, so it cannot hide one.
const NUMBER: &str = "86420";

/// The fields that an output may have.
static KEPT: LazyLock<RegexSet> = LazyLock::new(|| {
    let text = source("tests/data/kept-fields.txt").text;
    let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    RegexSet::new(lines.map(|line| format!("(^| )({line})$"))).unwrap()
});

static MARKER: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(&format!("{NUMBER}([0-9]{{5}})")).unwrap());

/// The places of the markers that were planted, each as a kind and the keys that lead to it.
#[derive(Default)]
pub(crate) struct Markers(Vec<String>);

impl Markers {
    /// Returns a new marker, which has the shape of a generated password.
    fn next(&mut self, place: &str) -> String {
        self.0.push(place.to_owned());
        format!("zqxwvk0000-{NUMBER}{:05}", self.0.len() - 1)
    }

    /// Replaces each text for which `chooses` says so with a marker. `chooses` is told whether an
    /// output may have that field. Commands and addresses get a marker whatever it says, in the way
    /// in which they hold credentials, and so do new annotations and variables.
    pub(crate) fn plant(&mut self, object: &mut Value, chooses: &mut impl FnMut(bool) -> bool) {
        let kind = object["kind"].as_str().unwrap().to_owned();
        self.plant_below(&kind, object, chooses);

        let annotation = self.next("a new annotation");
        let variable = json!({"name": "DSN", "value": self.next("the last applied configuration")});
        let applied = json!({"apiVersion": object["apiVersion"], "kind": kind, "template": {"env": [variable]}});
        let annotations = json!({
            "example.com/dsn": annotation,
            "kubectl.kubernetes.io/last-applied-configuration": applied.to_string(),
        });
        json_patch::merge(object, &json!({"metadata": {"annotations": annotations}}));
    }

    fn plant_below(
        &mut self,
        place: &str,
        value: &mut Value,
        chooses: &mut impl FnMut(bool) -> bool,
    ) {
        match value {
            Value::Object(fields) => {
                let name = fields.get("name").and_then(Value::as_str).map(str::to_owned);
                for (key, field) in fields.iter_mut() {
                    match (key.as_str(), &name) {
                        ("apiVersion" | "kind", _) => {}
                        ("args" | "command" | "source", _) if is_command(key, field) => {
                            self.plant_in_command(
                                &format!("{place} {key} (a password in it)"),
                                field,
                            );
                        }
                        ("value", Some(name)) => {
                            self.plant_below(&format!("{place} ${name}"), field, chooses);
                        }
                        _ => self.plant_below(&format!("{place} {key}"), field, chooses),
                    }
                }
            }
            Value::Array(entries) => {
                for entry in entries {
                    self.plant_below(place, entry, chooses);
                    if place.to_lowercase().ends_with("containers") && entry.is_object() {
                        self.add_variable(entry);
                    }
                }
            }
            Value::String(text) => {
                if chooses(KEPT.is_match(place)) {
                    *text = self.next(place);
                } else if let Some((scheme @ ("http" | "https" | "s3"), rest)) =
                    text.split_once("://")
                {
                    let password = self.next(&format!("{place} (its login)"));
                    *text = format!("{scheme}://ann:{password}@{rest}");
                }
            }
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }

    /// Any other word of a command could be a target, which verdicts name.
    fn plant_in_command(&mut self, place: &str, command: &mut Value) {
        let password = self.next(place);
        let script = match command {
            Value::Array(words) => words.last_mut().filter(|last| is_command("source", last)),
            Value::Null
            | Value::Bool(_)
            | Value::Number(_)
            | Value::String(_)
            | Value::Object(_) => Some(&mut *command),
        };

        if let Some(Value::String(script)) = script {
            *script = format!("export PGPASSWORD='{password}'\n{script}");
        } else if let Value::Array(words) = command {
            words.push(format!("--token={password}").into());
        }
    }

    fn add_variable(&mut self, container: &mut Value) {
        let variable = json!({"name": "LICENSE", "value": self.next("a new variable")});
        let mut variables = container["env"].as_array().cloned().unwrap_or_default();
        variables.push(variable);
        container["env"] = variables.into();
    }

    pub(crate) fn count(&self) -> usize {
        self.0.len()
    }

    /// Returns the places whose markers are in an output, although it must not have them.
    pub(crate) fn leaks(&self, output: &str) -> BTreeSet<String> {
        let found = MARKER.captures_iter(output);
        let places = found.map(|marker| &self.0[marker[1].parse::<usize>().unwrap()]);
        places.filter(|place| !KEPT.is_match(place)).cloned().collect()
    }
}

/// Whether a field is a list of arguments, or a script of several words.
fn is_command(key: &str, value: &Value) -> bool {
    match value {
        Value::Array(words) => key != "source" && words.iter().all(Value::is_string),
        Value::String(script) => script.contains(' '),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::Object(_) => false,
    }
}
