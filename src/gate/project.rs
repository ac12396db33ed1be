//! Finds the edits of the project file that may let more pass.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::{Commit, Finding};
use crate::base::object::{Object, escape_to_one_line, short_list};
use crate::guard::policy::{Enforcement, Reason, Violation};

/// The keys whose effect is compared, instead of their value, and those that decide nothing or carry their own reasons.
const COMPARED_BY_EFFECT: [&str; 10] = [
    "world",
    "policies",
    "paths",
    "exclude",
    "contexts",
    "acceptRisks",
    "relaxedBecause",
    "edition",
    "requireWorld",
    "requireRendered",
];

/// The keys of a project file, as they are written.
type Settings = Map<String, Value>;

/// What a commit does to the project file.
pub(crate) struct ProjectEdit<'p> {
    /// `None` if the commit adds the file.
    pub(crate) before: Option<&'p Settings>,
    pub(crate) after: &'p Settings,
    /// The paths that still exist, and that it no longer covers.
    pub(crate) dropped_paths: Vec<String>,
    /// The manifests that a new pattern excludes.
    pub(crate) newly_excluded: Vec<String>,
    /// The files that the commit both touches and newly excludes.
    pub(crate) changed_and_excluded: Vec<String>,
}

pub(super) fn weakenings(commit: &Commit<'_>) -> Vec<Finding> {
    let Some(edit) = &commit.project else { return Vec::new() };
    let mut changes: Vec<(&str, String)> = Vec::new();

    // What a first project file says was in the flags before, which the gate cannot see.
    if let Some(before) = edit.before {
        let keys: BTreeSet<&str> =
            before.keys().chain(edit.after.keys()).map(String::as_str).collect();
        for key in keys.into_iter().filter(|key| !COMPARED_BY_EFFECT.contains(key)) {
            changes.extend(changed_setting(key, before, edit.after).map(|change| (key, change)));
        }
    }

    if !edit.dropped_paths.is_empty() {
        let paths = short_list(&edit.dropped_paths);
        changes.push(("paths", format!("later checks no longer read {paths}")));
    }

    // Otherwise `hidden_change` has a finding on this key, which says more.
    if !edit.newly_excluded.is_empty() && edit.changed_and_excluded.is_empty() {
        let files = short_list(&edit.newly_excluded);
        changes
            .push(("exclude", format!("the project file now excludes {files} from every check")));
    }

    let remedy =
        "if that is meant, give the project file a new reason, as `relaxedBecause: REASON`";
    let findings = changes.into_iter().filter_map(|(key, change)| {
        finding(commit, key, format!("the change may allow more: {change}"), remedy)
    });
    findings.collect()
}

/// Reports new patterns of `exclude` that hide a part of the same commit. No reason covers that.
pub(super) fn hidden_change(commit: &Commit<'_>) -> Option<Finding> {
    let files = &commit.project.as_ref()?.changed_and_excluded;
    if files.is_empty() {
        return None;
    }

    let message = format!(
        "the change excludes files that it also touches, so they are not checked: {}",
        short_list(files)
    );
    let remedy = "merge the change of `exclude` first, in a pull request of its own, with a new reason as `relaxedBecause: REASON`";
    finding(commit, "exclude", message, remedy)
}

/// Returns a warning for each risk that the commit accepts in the project file.
pub(super) fn newly_accepted_risks(edit: &ProjectEdit<'_>) -> Vec<String> {
    fn accepted(settings: &Settings) -> &[Value] {
        settings.get("acceptRisks").and_then(Value::as_array).map_or(&[], Vec::as_slice)
    }

    let earlier = edit.before.map_or(&[][..], accepted);
    let added = accepted(edit.after).iter().filter(|entry| !earlier.contains(entry));
    let warnings = added.map(|entry| {
        escape_to_one_line(&format!(
            "warning: the change accepts a risk in the project file, for each database that this selects: {entry}"
        ))
    });
    warnings.collect()
}

fn finding(commit: &Commit<'_>, key: &str, message: String, remedy: &str) -> Option<Finding> {
    let violation = Violation {
        message,
        remedy: remedy.into(),
        enforcement: Enforcement::Deny,
        ..Violation::new(Reason::PolicyWeakened)
    };

    // A verdict needs an object as its subject.
    let subject = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ProjectSetting", "metadata": {"name": key}});
    Some(Finding::of(commit.project_file.clone(), &Object::new(subject).ok()?, violation))
}

/// Describes the edit of a key, if there is one.
fn changed_setting(key: &str, before: &Settings, after: &Settings) -> Option<String> {
    let [from, to] = [before, after].map(|settings| settings.get(key).unwrap_or(&Value::Null));
    match (from, to) {
        _ if from == to => None,
        (_, Value::Null) => Some(format!("it removes `{key}: {from}` from the project file")),
        (Value::Null, _) => Some(format!("it sets `{key}: {to}` in the project file")),
        _ => Some(format!("it changes `{key}` in the project file from {from} to {to}")),
    }
}
