//! Finds the edits of the project file that may let more pass.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::exclusions::{Exclusions, is_manifest};
use super::gate::Gate;
use crate::base::object::{Object, escape_to_one_line, short_list};
use crate::base::source::SourceLocation;
use crate::cli::inputs::project::Project;
use crate::gate::Finding;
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

impl Gate<'_> {
    /// Returns the place for a finding that has no file of its own.
    pub(super) fn project_location(&self) -> SourceLocation {
        let of_base = self.base.project.as_ref().and_then(|project| project.file.as_ref());
        match self.run.project.file.as_ref().or(of_base) {
            Some(file) => SourceLocation { file: file.display().to_string(), line: 1 },
            None => SourceLocation::without_line("."),
        }
    }

    /// Returns a warning for each risk that the change accepts in the project file.
    pub(super) fn newly_accepted_risks(&self) -> Vec<String> {
        fn accepted(project: &Project) -> &[Value] {
            project.written.get("acceptRisks").and_then(Value::as_array).map_or(&[], Vec::as_slice)
        }

        let earlier = self.base.project.as_ref().map_or(&[][..], accepted);
        let added = accepted(&self.run.project).iter().filter(|entry| !earlier.contains(entry));
        let describe = |entry| {
            escape_to_one_line(&format!(
                "warning: the change accepts a risk in the project file, for each database that this selects: {entry}"
            ))
        };
        added.map(describe).collect()
    }

    pub(super) fn weakened_project(&self) -> anyhow::Result<Vec<Finding>> {
        let new = &self.run.project;
        // Rendered output has no project file, so both sides share one.
        if self.base.checkout.place_of(&new.dir).is_none() && !self.base.checkout.is_of_commit() {
            return Ok(Vec::new());
        }

        let mut changes = Vec::new();
        // What a first project file says was in the flags before, which the gate cannot see.
        if let Some(old) = &self.base.project {
            let keys: BTreeSet<&String> = old.written.keys().chain(new.written.keys()).collect();
            for key in keys.into_iter().filter(|key| !COMPARED_BY_EFFECT.contains(&key.as_str())) {
                changes.extend(changed_setting(key, old, new).map(|change| (key.as_str(), change)));
            }
            let mut dropped = old.paths.clone();
            dropped.retain(|path| {
                Path::new(path).exists()
                    && !new.paths.is_empty()
                    && self.base.checkout.union(&new.paths, std::slice::from_ref(path)) != new.paths
            });
            if !dropped.is_empty() {
                changes.push((
                    "paths",
                    format!("later checks no longer read {}", short_list(dropped)),
                ));
            }
        }
        changes.extend(self.newly_hidden()?.map(|files| {
            ("exclude", format!("the project file now excludes {files} from every check"))
        }));
        let report = |(key, change): (&str, String)| {
            let remedy =
                "if that is meant, give the project file a new reason, as `relaxedBecause: REASON`";
            self.project_finding(key, format!("the change may allow more: {change}"), remedy)
        };
        changes.into_iter().map(report).collect()
    }

    /// Returns the exclusions of the base and of the change.
    fn exclusions(&self) -> anyhow::Result<[Exclusions; 2]> {
        let new = &self.run.project;
        let patterns = self.base.project.as_ref().map_or(&[][..], |old| &old.exclude);
        // The change may be the one that repairs a pattern.
        let old = Exclusions::new(new, patterns).or_else(|_| Exclusions::new(new, &[]))?;
        Ok([old, Exclusions::new(new, &new.exclude)?])
    }

    /// Lists the manifests that a new pattern hides, or a pattern that hid none at the base.
    fn newly_hidden(&self) -> anyhow::Result<Option<String>> {
        let project = &self.run.project;
        if project.exclude.is_empty() {
            return Ok(None);
        }
        let [old, new] = self.exclusions()?;
        let mut hidden = new.hidden_manifests();
        let changed = self.base.checkout.changed_files()?;
        hidden.extend(changed.iter().filter(|file| new.hide(file) && is_manifest(file)).cloned());
        let was_manifest = |file: &&PathBuf| {
            self.base.checkout.place_of(file).is_some_and(|place| is_manifest(&place))
        };
        let earlier: Vec<&PathBuf> = hidden
            .iter()
            .chain(&changed)
            .filter(|file| old.hide(file))
            .filter(was_manifest)
            .collect();
        let mut in_use = Vec::new();
        for pattern in &project.exclude {
            let own = Exclusions::new(project, std::slice::from_ref(pattern))?;
            if earlier.iter().any(|file| own.hide(file)) {
                in_use.push(own);
            }
        }
        let is_accepted =
            |file: &PathBuf| old.hide(file) && in_use.iter().any(|pattern| pattern.hide(file));
        let files = new.list(hidden.iter().filter(|file| !is_accepted(file)));
        Ok((!files.is_empty()).then_some(files))
    }

    /// Reports new exclude patterns that hide a part of the same change. No reason covers that.
    pub(super) fn hidden_changes(&self) -> anyhow::Result<Option<Finding>> {
        if self.run.project.exclude.is_empty() {
            return Ok(None);
        }
        let [old, new] = self.exclusions()?;
        let own_file = self.run.project.file.as_ref().and_then(|file| file.canonicalize().ok());
        let mut hidden = self.base.checkout.changed_files()?;
        hidden.retain(|file| new.hide(file) && !old.hide(file) && Some(file) != own_file.as_ref());
        if hidden.is_empty() {
            return Ok(None);
        }
        let message = format!(
            "the change excludes files that it also touches, so they are not checked: {}",
            new.list(&hidden)
        );
        let remedy = "merge the change of `exclude` first, in a pull request of its own, with a new reason as `relaxedBecause: REASON`";
        self.project_finding("exclude", message, remedy).map(Some)
    }

    fn project_finding(&self, key: &str, message: String, remedy: &str) -> anyhow::Result<Finding> {
        let violation = Violation {
            message,
            remedy: remedy.into(),
            enforcement: Enforcement::Deny,
            ..Violation::new(Reason::PolicyWeakened)
        };
        // A verdict needs an object as its subject.
        let subject = Object::new(
            json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ProjectSetting", "metadata": {"name": key}}),
        )?;
        Ok(Finding::of(self.project_location(), &subject, violation))
    }
}

/// Describes the edit of a key, if there is one.
fn changed_setting(key: &str, old: &Project, new: &Project) -> Option<String> {
    let [from, to] = [old, new].map(|project| project.written.get(key).unwrap_or(&Value::Null));
    match (from, to) {
        _ if from == to => None,
        (_, Value::Null) => Some(format!("it removes `{key}: {from}` from the project file")),
        (Value::Null, _) => Some(format!("it sets `{key}: {to}` in the project file")),
        _ => Some(format!("it changes `{key}` in the project file from {from} to {to}")),
    }
}
