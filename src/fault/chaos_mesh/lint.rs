//! Finds fields that the API server or Chaos Mesh would silently drop, default or reject.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::kinds::{ANY_FIELD, KINDS, Kind};
use super::schedule;
use super::selector::misspelt;
use super::site::{Found, Site};
use crate::fault::Unreadable;
use crate::object::{Field, LAST_APPLIED, Object};

/// Field that made an experiment recur before Chaos Mesh 2.0.
const SCHEDULER: &str = "scheduler";

/// Renamed kinds: the old name and the current one.
const RENAMED: &[(&str, &str)] = &[("IoChaos", "IOChaos"), ("AwsChaos", "AWSChaos")];

/// Checks a spec for fields that would be dropped. Those that the author relies on are rejected,
/// and the rest get a note.
pub(super) fn spec(site: &Site<'_>, found: &mut Found) -> Result<(), Unreadable> {
    for key in site.spec.keys()? {
        if key != SCHEDULER && !knows(site.kind, key) {
            let dropped = "unknown field; the API server drops it";
            found.note(site.spec.get(key).path(), dropped);
        }
    }
    refuse_dropped(&site.spec, site.kind, found);
    for selector in selectors(&site.spec) {
        note_repeats(&selector, found);
    }
    Ok(())
}

/// Adds a note for each selector that matches all namespaces because its namespace was not
/// defaulted during admission.
pub(super) fn without_namespaces(site: &Site<'_>, found: &mut Found) {
    if site.kind.fields == ANY_FIELD {
        return;
    }
    for selector in selectors(&site.spec) {
        let namespaces = selector.get("namespaces");
        if lacks(&namespaces) && lacks(&selector.get("pods")) {
            let message = "the Chaos Mesh webhook did not set a namespace, so this selects pods in all namespaces; list the intended ones";
            found.note(namespaces.path(), message);
        }
    }
}

/// Whether a list or map is missing or empty.
pub(super) fn lacks(field: &Field<'_>) -> bool {
    field.value().is_none_or(|value| {
        value.as_array().is_some_and(Vec::is_empty) || value.as_object().is_some_and(Map::is_empty)
    })
}

/// Checks the last-applied configuration, because the object itself may have been pruned.
pub(super) fn last_applied(object: &Object, found: &mut Found) {
    let document = object.annotation(LAST_APPLIED).map(serde_json::from_str);
    let Some(Ok::<Value, _>(document)) = document else {
        return;
    };
    let annotations = object.root().get("metadata").get("annotations");
    let spec = Field::at(annotations.get(LAST_APPLIED).path(), &document).get("spec");
    let mut specs = embedded_specs(&spec);
    specs.extend(Kind::named(&object.reference().kind).map(|kind| (kind, spec)));
    for (kind, spec) in specs {
        refuse_dropped(&spec, kind, found);
        schedule::as_meant(&spec.get(SCHEDULER), 0, found);
    }
}

/// Rejects the removed `scheduler` field and misspelled selector fields.
fn refuse_dropped(spec: &Field<'_>, kind: &Kind, found: &mut Found) {
    let scheduler = spec.get(SCHEDULER);
    if scheduler.is_set() {
        let cron = scheduler.get("cron").text().ok().flatten();
        let written = cron.map_or_else(String::new, |cron| format!("\"{cron}\", "));
        found.refuse(Unreadable::new(
            scheduler.path(),
            format!("{written}a recurrence that Chaos Mesh 2 drops (the experiment would run once, immediately)"),
            "kind Schedule for recurring chaos, or no scheduler",
        ));
    }
    if kind.fields == ANY_FIELD {
        return;
    }
    for selector in selectors(spec) {
        for problem in misspelt(&selector) {
            found.refuse(problem);
        }
    }
}

/// Returns the selectors of a spec: its own and that of its `target`.
fn selectors<'a>(spec: &Field<'a>) -> impl Iterator<Item = Field<'a>> {
    let holders = [spec.clone(), spec.get("target")].into_iter();
    let holders = holders.filter(Field::is_set);
    let selectors = holders.map(|holder| holder.get("selector"));
    selectors.filter(Field::is_set)
}

/// Returns all experiment specs embedded in a Schedule or Workflow, at any depth.
fn embedded_specs<'a>(spec: &Field<'a>) -> Vec<(&'static Kind, Field<'a>)> {
    let mut specs = Vec::new();
    let mut holders = vec![spec.clone()];
    while let Some(holder) = holders.pop() {
        specs.extend(KINDS.iter().map(|kind| (kind, holder.get(kind.embed))));
        holders.extend(holder.get("templates").items().unwrap_or_default());
        let nested = ["schedule", "workflow"].map(|key| holder.get(key));
        let objects = nested.into_iter().filter(is_object);
        holders.extend(objects);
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
    renamed
        .map(|(_, new)| *new)
        .or_else(|| Some(Kind::named(kind)?.name))
}

/// Adds a note for each spec under `parent` other than the one in use.
pub(super) fn unused_specs(holder: &Field<'_>, used: &str, found: &mut Found) {
    let embeds = KINDS
        .iter()
        .map(|kind| kind.embed)
        .chain(["workflow", "schedule"]);
    for embed in embeds.filter(|embed| *embed != used) {
        let field = holder.get(embed);
        // In a Schedule, `schedule` is the cron expression.
        if is_object(&field) {
            found.note(
                field.path(),
                "ignored, because the type selects a different spec",
            );
        }
    }
}

fn knows(kind: &Kind, key: &str) -> bool {
    kind.fields == ANY_FIELD || kind.fields.contains(&key)
}

/// Adds a note if a namespace or pod is listed twice, because it is then drawn twice.
fn note_repeats(selector: &Field<'_>, found: &mut Found) {
    let pods = selector.get("pods").entries().unwrap_or_default();
    let pods = pods.into_iter().map(|(_, names)| names);
    for list in [selector.get("namespaces")].into_iter().chain(pods) {
        let entries = list.value().and_then(Value::as_array);
        let mut names = entries.into_iter().flatten().filter_map(Value::as_str);
        let mut seen = BTreeSet::new();
        if names.any(|name| !seen.insert(name)) {
            found.note(
                list.path(),
                "duplicate entry: its pods count twice and may be hit twice",
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::read;
    use super::*;

    #[test]
    fn an_empty_list_or_map_names_nothing() {
        for (value, expected) in [
            (json!([]), true),
            (json!({}), true),
            (json!(["db"]), false),
            (json!({"db": ["pg-0"]}), false),
        ] {
            assert_eq!(lacks(&Field::at("pods", &value)), expected, "{value}");
        }
    }

    #[test]
    fn what_has_come_without_namespaces_is_told_unless_it_names_its_pods() {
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
            let found = read(&kill.unwrap()).unwrap().unwrap().notes;
            assert_eq!(found.len(), notes, "{selector}");
        }
    }
}
