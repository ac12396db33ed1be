//! The fields that the rules, profiles and chaos objects of a cluster refer to. No fixed list can
//! know them, and verdicts depend on them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use serde_json::Value;

use crate::api::policy::{GROUP, POLICY};
use crate::base::object::Object;
use crate::chaos::{self, FaultTarget, Namespaces, ReferencedObjects};
use crate::model::inventory::{PROFILE, shipped_profile_objects};

static OF_SHIPPED_PROFILES: LazyLock<References> = LazyLock::new(|| {
    let mut references = References::default();
    for profile in shipped_profile_objects() {
        references.add_profile(&profile);
    }
    references
});

/// The names that some objects use to refer to fields.
#[derive(Debug, Default)]
pub(super) struct References {
    annotations: BTreeSet<String>,
    /// Fields that rules read of the object that they judge.
    of_rules: BTreeSet<String>,
    /// Fields that profiles read, by API group and kind.
    of_profiles: BTreeMap<(String, String), BTreeSet<String>>,
}

/// The names that apply to one object.
#[derive(Default)]
pub(super) struct NamedFields<'r> {
    annotations: Option<&'r BTreeSet<String>>,
    of_rules: Option<&'r BTreeSet<String>>,
    of_profiles: Vec<&'r BTreeSet<String>>,
}

impl References {
    pub(super) fn add(&mut self, object: &Object) {
        if object.is(GROUP, POLICY) {
            self.add_policy(object);
        } else if object.is(GROUP, PROFILE) {
            self.add_profile(object);
        } else if !chaos::is_workload(object) || chaos::may_be_live(object) {
            self.add_selectors(object);
        }
    }

    fn add_policy(&mut self, policy: &Object) {
        let mut names = BTreeSet::new();
        visit_texts("", &policy.value()["spec"], &mut |key, text| {
            if ["expression", "messageExpression"].contains(&key) {
                add_names(text, &mut names);
            }
        });

        if names.contains("annotations") {
            self.annotations.extend(names.iter().cloned());
        }
        self.of_rules.extend(names);
    }

    fn add_profile(&mut self, profile: &Object) {
        let spec = &profile.value()["spec"];
        let mut names = BTreeSet::new();
        visit_texts("", spec, &mut |_, text| add_names(text, &mut names));

        if names.contains("annotations") {
            self.annotations.extend(names.iter().cloned());
        }

        let related = spec["related"].as_array().into_iter().flatten();
        for resource in related.chain([&spec["resource"]]) {
            if let (Some(group), Some(kind)) =
                (resource["group"].as_str(), resource["kind"].as_str())
            {
                let of_kind = self.of_profiles.entry((group.to_owned(), kind.to_owned()));
                of_kind.or_default().extend(names.iter().cloned());
            }
        }
    }

    /// Adds the annotations by which a chaos object selects pods or namespaces.
    fn add_selectors(&mut self, object: &Object) {
        let Ok(Some(experiment)) = chaos::read(object, ReferencedObjects::NONE) else { return };

        let mut targets = Vec::new();
        for fault in &experiment.faults {
            if let FaultTarget::Pods(target) | FaultTarget::Each { target, .. } = &fault.aim {
                targets.push(target);
            } else if let FaultTarget::Cut { from, to } = &fault.aim {
                targets.extend([from, to]);
            }
        }

        for query in targets.iter().flat_map(|target| &target.selection.queries) {
            let requirements = query.annotations.requirements.iter();
            self.annotations.extend(requirements.map(|requirement| requirement.key.clone()));
            if let Namespaces::Annotated { annotation: (key, _), .. } = &query.namespaces {
                self.annotations.insert(key.clone());
            }
        }
    }

    /// Returns the names for an object. `is_judged` says that rules get to see all of it.
    pub(super) fn named_in(&self, object: &Object, is_judged: bool) -> NamedFields<'_> {
        let reference = object.reference();
        let kind = (reference.group.clone(), reference.kind.clone());

        let of_profiles = [self, &OF_SHIPPED_PROFILES].map(|all| all.of_profiles.get(&kind));
        NamedFields {
            annotations: Some(&self.annotations),
            of_rules: is_judged.then_some(&self.of_rules),
            of_profiles: of_profiles.into_iter().flatten().collect(),
        }
    }
}

impl NamedFields<'_> {
    /// Whether the value at the end of these steps is referred to.
    pub(super) fn contains(&self, steps: &[&str], is_annotation: bool) -> bool {
        let is_named = |name: &str| {
            self.of_profiles.iter().chain(&self.of_rules).any(|names| names.contains(name))
        };

        match steps {
            [.., key] if is_annotation => self.annotations.is_some_and(|keys| keys.contains(*key)),
            // A status has maps whose keys an expression computes, such as the role of each member.
            ["status", .., map, key] => is_named(key) || is_named(map),
            [.., key] => is_named(key),
            [] => false,
        }
    }

    /// Returns the part of a named text that may stay. A profile searches a configuration file for one
    /// setting, and the next line may set a password.
    pub(super) fn named_part(&self, steps: &[&str], text: &str) -> Option<String> {
        let is_searched = match steps {
            ["spec", .., key] => {
                self.of_profiles.iter().any(|names| names.contains(*key))
                    && !self.of_rules.is_some_and(|names| names.contains(*key))
            }
            _ => false,
        };
        if !is_searched || !text.contains(char::is_whitespace) {
            return Some(text.to_owned());
        }

        let names = self.of_profiles.iter().copied().flatten();
        let known: BTreeSet<&str> = names.flat_map(|name| letter_runs(name)).collect();
        let lines: Vec<&str> = text
            .lines()
            .filter(|line| {
                let key = line.trim_start().split([' ', '=', ':']).next().unwrap_or_default();
                let setting = key.rsplit('.').next().unwrap_or_default();
                letter_runs(setting).next().is_some()
                    && letter_runs(setting).all(|run| known.contains(run))
            })
            .collect();
        (!lines.is_empty()).then(|| lines.join("\n"))
    }
}

fn letter_runs(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphabetic()).filter(|run| !run.is_empty())
}

/// Adds the fields that an expression selects, and its string literals, which may be keys of maps.
fn add_names(expression: &str, names: &mut BTreeSet<String>) {
    for selection in expression.split('.').skip(1) {
        let mut parts = selection
            .trim_start_matches('?')
            .split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
        names.extend(parts.next().map(str::to_owned));
    }

    // Literals nest, so each kind of quote is followed by itself.
    for quote in ['\'', '"'] {
        names.extend(expression.split(quote).skip(1).step_by(2).map(str::to_owned));
    }
}

fn visit_texts(key: &str, value: &Value, visit: &mut impl FnMut(&str, &str)) {
    match value {
        Value::Object(fields) => {
            for (key, field) in fields {
                visit_texts(key, field, visit);
            }
        }
        Value::Array(entries) => {
            for entry in entries {
                visit_texts(key, entry, visit);
            }
        }
        Value::String(text) => visit(key, text),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
