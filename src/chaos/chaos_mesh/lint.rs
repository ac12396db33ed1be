//! Finds fields that the API server or Chaos Mesh would silently drop, default or reject.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::chaos_spec::{ChaosSpec, SpecFindings};
use super::kinds::{ANY_FIELD, ChaosKind, KINDS};
use super::schedule;
use super::selector::unknown_fields;
use crate::base::object::{Field, LAST_APPLIED, Object};
use crate::chaos::Unreadable;

/// Field that made an experiment recur before Chaos Mesh 2.0.
const SCHEDULER: &str = "scheduler";

/// Renamed kinds: the old name and the current one.
const RENAMED: &[(&str, &str)] = &[("IoChaos", "IOChaos"), ("AwsChaos", "AWSChaos")];

/// Checks a spec for fields that would be dropped. Those that the author relies on are rejected,
/// and the rest get a note.
pub(super) fn check_spec(
    chaos: &ChaosSpec<'_>,
    findings: &mut SpecFindings,
) -> Result<(), Unreadable> {
    for key in chaos.spec.keys()? {
        if key != SCHEDULER && !has_field(chaos.kind, key) {
            let dropped = "unknown field; the API server drops it";
            findings.note(chaos.spec.get(key).path(), dropped);
        }
    }
    reject_dropped_fields(&chaos.spec, chaos.kind, findings);
    for selector in selectors(&chaos.spec) {
        note_duplicates(&selector, findings);
    }
    Ok(())
}

/// Adds a note for each selector that matches all namespaces because its namespace was not
/// defaulted during admission.
pub(super) fn note_missing_namespaces(chaos: &ChaosSpec<'_>, findings: &mut SpecFindings) {
    if chaos.kind.fields == ANY_FIELD {
        return;
    }
    for selector in selectors(&chaos.spec) {
        let namespaces = selector.get("namespaces");
        if is_empty(&namespaces) && is_empty(&selector.get("pods")) {
            let message = "the Chaos Mesh webhook did not set a namespace, so this selects pods in all namespaces; list the intended ones";
            findings.note(namespaces.path(), message);
        }
    }
}

/// Whether a list or map is missing or empty.
pub(super) fn is_empty(field: &Field<'_>) -> bool {
    field.value().is_none_or(|value| {
        value.as_array().is_some_and(Vec::is_empty) || value.as_object().is_some_and(Map::is_empty)
    })
}

/// Checks the last-applied configuration, because the object itself may have been pruned.
pub(super) fn check_last_applied(object: &Object, findings: &mut SpecFindings) {
    let document = object.annotation(LAST_APPLIED).map(serde_json::from_str);
    let Some(Ok::<Value, _>(document)) = document else {
        return;
    };
    let annotations = object.root().get("metadata").get("annotations");
    let spec = Field::at(annotations.get(LAST_APPLIED).path(), &document).get("spec");
    let mut specs = embedded_specs(&spec);
    specs.extend(ChaosKind::named(&object.reference().kind).map(|kind| (kind, spec)));
    for (kind, spec) in specs {
        reject_dropped_fields(&spec, kind, findings);
        schedule::apply_legacy_scheduler(&spec.get(SCHEDULER), 0, findings);
    }
}

/// Rejects the removed `scheduler` field and misspelled selector fields.
fn reject_dropped_fields(spec: &Field<'_>, kind: &ChaosKind, findings: &mut SpecFindings) {
    let scheduler = spec.get(SCHEDULER);
    if scheduler.is_set() {
        let cron = scheduler.get("cron").string().ok().flatten();
        let quoted_cron = cron.map_or_else(String::new, |cron| format!("\"{cron}\", "));
        findings.reject(Unreadable::new(
            scheduler.path(),
            format!("{quoted_cron}a recurrence that Chaos Mesh 2 drops (the experiment would run once, immediately)"),
            "kind Schedule for recurring chaos, or no scheduler",
        ));
    }
    if kind.fields == ANY_FIELD {
        return;
    }
    for selector in selectors(spec) {
        for error in unknown_fields(&selector) {
            findings.reject(error);
        }
    }
}

/// Returns the selectors of a spec: its own and that of its `target`.
fn selectors<'a>(spec: &Field<'a>) -> impl Iterator<Item = Field<'a>> {
    let parents = [spec.clone(), spec.get("target")].into_iter();
    let parents = parents.filter(Field::is_set);
    let selectors = parents.map(|parent| parent.get("selector"));
    selectors.filter(Field::is_set)
}

/// Returns all experiment specs embedded in a Schedule or Workflow, at any depth.
fn embedded_specs<'a>(spec: &Field<'a>) -> Vec<(&'static ChaosKind, Field<'a>)> {
    let mut specs = Vec::new();
    let mut parents = vec![spec.clone()];
    while let Some(parent) = parents.pop() {
        specs.extend(KINDS.iter().map(|kind| (kind, parent.get(kind.embedded_field))));
        parents.extend(parent.get("templates").items().unwrap_or_default());
        let nested = ["schedule", "workflow"].map(|key| parent.get(key));
        let objects = nested.into_iter().filter(is_object);
        parents.extend(objects);
    }
    specs.retain(|(_, spec)| is_object(spec));
    specs
}

fn is_object(field: &Field<'_>) -> bool {
    field.value().is_some_and(Value::is_object)
}

/// Returns the current name of a kind from an older version or another API group.
pub(super) fn current_kind(kind: &str) -> Option<&'static str> {
    let renamed = RENAMED.iter().find(|(old, _)| *old == kind);
    renamed.map(|(_, new)| *new).or_else(|| Some(ChaosKind::named(kind)?.name))
}

/// Adds a note for each spec under `parent` other than the one in use.
pub(super) fn note_unused_specs(parent: &Field<'_>, used: &str, findings: &mut SpecFindings) {
    let embeds = KINDS.iter().map(|kind| kind.embedded_field).chain(["workflow", "schedule"]);
    for embed in embeds.filter(|embed| *embed != used) {
        let field = parent.get(embed);
        // In a Schedule, `schedule` is the cron expression.
        if is_object(&field) {
            findings.note(field.path(), "ignored, because the type selects a different spec");
        }
    }
}

fn has_field(kind: &ChaosKind, key: &str) -> bool {
    kind.fields == ANY_FIELD || kind.fields.contains(&key)
}

/// Adds a note if a namespace or pod is listed twice, because it is then drawn twice.
fn note_duplicates(selector: &Field<'_>, findings: &mut SpecFindings) {
    let pods = selector.get("pods").entries().unwrap_or_default();
    let pods = pods.into_iter().map(|(_, names)| names);
    for list in [selector.get("namespaces")].into_iter().chain(pods) {
        let entries = list.value().and_then(Value::as_array);
        let mut names = entries.into_iter().flatten().filter_map(Value::as_str);
        let mut seen = BTreeSet::new();
        if names.any(|name| !seen.insert(name)) {
            findings
                .note(list.path(), "duplicate entry: its pods count twice and may be hit twice");
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::read;
    use super::*;

    #[test]
    fn empty_list_or_map_counts_as_missing() {
        for (value, expected) in [
            (json!([]), true),
            (json!({}), true),
            (json!(["db"]), false),
            (json!({"db": ["pg-0"]}), false),
        ] {
            assert_eq!(is_empty(&Field::at("pods", &value)), expected, "{value}");
        }
    }

    #[test]
    fn missing_namespaces_are_noted_unless_pods_are_named() {
        for (selector, notes) in [
            (json!({}), 1),
            (json!({"namespaces": ["db"]}), 0),
            (json!({"pods": {"db": ["pg-0"]}}), 0),
        ] {
            let kill = Object::new(json!({
                "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
                "metadata": {"name": "x", "namespace": "db", "uid": "1"},
                "spec": {"action": "pod-kill", "mode": "one", "selector": selector}
            }));
            let actual = read(&kill.unwrap()).unwrap().unwrap().notes;
            assert_eq!(actual.len(), notes, "{selector}");
        }
    }
}
