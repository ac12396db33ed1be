//! What a changed manifest would do to a live resource, and which part of that its twin can try.

use serde_json::{Map, Value, json};

use crate::base::changes::{self, ChangedField, Step, resolve};
use crate::base::object::{LAST_APPLIED, Object, group_version};
use crate::guard::update::RESTARTED_AT;
use crate::model::inventory::{Meaning, UpdateTable};
use crate::recover::fields::{items, merged};
use crate::recover::postgres::LIBRARIES;
use crate::recover::twin::Twin;

/// Fields that a twin takes, but that also act on something which it lacks.
const PARTLY_SHOWN: [(&[&str], &str); 2] = [
    (&["env", "envFrom"], "on backups and the archive"),
    (&["authentication", "ldap", "pg_hba", "pg_ident"], "on clients with other addresses or users"),
];

/// A resource before and after a change.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Versions<'v> {
    pub(crate) before: &'v Value,
    pub(crate) after: &'v Value,
}

impl Versions<'_> {
    fn differ_at(self, path: &[Step<'_>]) -> bool {
        resolve(self.before, path) != resolve(self.after, path)
    }
}

/// A change, as its twin gets it.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Change {
    /// The merge patch for the twin's spec.
    pub(crate) patch: Value,
    pub(crate) tried: Vec<String>,
    /// The changed fields whose effect the twin cannot show. A rehearsal vouches for none of them, even if the guard on
    /// updates takes them for harmless.
    pub(crate) left_out: Vec<String>,
    /// The names and values of the parameters that it sets.
    pub(crate) parameters: Vec<(String, String)>,
}

/// Returns a live resource as it would be once a manifest is applied. A field that the manifest lacks goes only if its
/// deployer has written it. The others are defaults, or belong to someone else.
pub(crate) fn applied(live: &Object, manifest: &Object) -> Object {
    let mut resource = live.value().clone();
    let wanted = &manifest.value()["spec"];
    remove_dropped(&mut resource["spec"], &written_fields(live), wanted);

    let mut metadata = json!({});
    for name in ["annotations", "finalizers", "labels", "ownerReferences"] {
        let value = &manifest.value()["metadata"][name];
        if !value.is_null() {
            metadata[name] = value.clone();
        }
    }
    live.with_value(merged(resource, &json!({"metadata": metadata, "spec": wanted})))
}

/// Returns a value with the shape of the spec that was last deployed.
fn written_fields(live: &Object) -> Value {
    let last_applied = live.annotation(LAST_APPLIED).and_then(|text| text.parse::<Value>().ok());
    if let Some(mut manifest) = last_applied.filter(Value::is_object) {
        return manifest["spec"].take();
    }

    // The deployer is the manager with the most fields. The others have patched a few.
    items(&live.value()["metadata"]["managedFields"])
        .map(|entry| without_prefixes(&entry["fieldsV1"]["f:spec"]))
        .max_by_key(|fields| fields.to_string().len())
        .unwrap_or_default()
}

fn without_prefixes(managed: &Value) -> Value {
    let entries = managed.as_object().into_iter().flatten();
    let fields = entries.filter_map(|(key, inner)| {
        Some((key.strip_prefix("f:")?.to_owned(), without_prefixes(inner)))
    });
    Value::Object(fields.collect())
}

fn remove_dropped(live: &mut Value, written: &Value, wanted: &Value) {
    let (Some(fields), Some(written)) = (live.as_object_mut(), written.as_object()) else { return };

    for (name, written) in written {
        let Some(field) = fields.get_mut(name) else { continue };
        remove_dropped(field, written, &wanted[name]);

        let has_other_fields = field.as_object().is_some_and(|rest| !rest.is_empty());
        if wanted[name].is_null() && !has_other_fields {
            fields.remove(name);
        }
    }
}

/// Returns the merge patch that turns one value into another.
fn patch_between(before: &Value, after: &Value) -> Value {
    let (Some(old), Some(new)) = (before.as_object(), after.as_object()) else {
        return after.clone();
    };

    let mut patch = Map::new();
    for name in old.keys().chain(new.keys()) {
        if before[name] != after[name] {
            patch.insert(name.clone(), patch_between(&before[name], &after[name]));
        }
    }
    Value::Object(patch)
}

impl Change {
    /// `of_twin` has the twin as the API server would store it, so that a field which only goes back to its default does
    /// not count. `defaults` has those of the operator for a whole resource.
    pub(crate) fn new(
        twin: &Twin,
        of_original: Versions<'_>,
        of_twin: Versions<'_>,
        table: Option<&UpdateTable>,
        defaults: &Value,
    ) -> Self {
        let mut patch = patch_between(&of_twin.before["spec"], &of_twin.after["spec"]);
        if let Some(fields) = patch.as_object_mut() {
            fields.remove(twin.restore_field);
        }
        let mut change = Self {
            patch: with_marker(patch, &(twin.marker)()),
            tried: Vec::new(),
            left_out: changed_metadata(of_original),
            parameters: Vec::new(),
        };

        for field in changes::of_spec(of_original.before, of_original.after) {
            let name = changes::describe(&field.path);
            if table.is_some_and(|table| is_only_for_new_claims(&field, of_original, table)) {
                change.left_out.push(name);
                continue;
            }
            if twin.takes(&name) && of_twin.differ_at(path_in_twin(&field.path)) {
                change.parameters.extend(parameter_in(&field));
                change.left_out.extend(unshown_effect(&field));
                change.tried.push(name);
                continue;
            }

            let is_default = |of: &Value| resolve(of, &field.path) == field.old;
            let stays = field.new.is_null() && (is_default(defaults) || is_default(of_twin.after));
            if !stays {
                change.left_out.push(name);
            }
        }

        change.tried.dedup();
        change.left_out.dedup();
        change
    }
}

/// Whether a field changes a volume that the members already have, in anything but its size. A claim is immutable apart
/// from that, so the change first shows when a member is added or replaced.
fn is_only_for_new_claims(
    field: &ChangedField<'_>,
    resource: Versions<'_>,
    table: &UpdateTable,
) -> bool {
    let Some(classified) = table.classify(&field.path) else { return false };
    if classified.meaning != Meaning::Claim {
        return false;
    }

    let claim_path = &field.path[..classified.closeness.steps];
    let is_size = field.path.last().is_some_and(|step| ["size", "storage"].contains(&step.text()));
    !is_size && !resolve(resource.before, claim_path).is_null()
}

/// A twin has the class of a volume in another field of the same claim.
fn path_in_twin<'p, 's>(path: &'p [Step<'s>]) -> &'p [Step<'s>] {
    match path {
        [claim @ .., Step::Field("storageClass")] => claim,
        _ => path,
    }
}

/// Names the effect of a field that the twin cannot show, although it takes that field.
fn unshown_effect(field: &ChangedField<'_>) -> Option<String> {
    for (names, effect) in PARTLY_SHOWN {
        if let Some(position) = field.path.iter().position(|step| names.contains(&step.text())) {
            let name = changes::describe(&field.path[..=position]);
            return Some(format!("the effect of {name} {effect}"));
        }
    }
    None
}

/// Returns the changes of a resource's own metadata that act on the database: its owners and finalizers, and the labels
/// and annotations that its operator or firebreak reads, as to pause it or to turn off its backups.
fn changed_metadata(resource: Versions<'_>) -> Vec<String> {
    let (group, _) = group_version(resource.before["apiVersion"].as_str().unwrap_or_default());
    let domain = group.split_once('.').map_or(group, |(_, domain)| domain);
    let [before, after] = [resource.before, resource.after].map(|version| &version["metadata"]);
    let is_instruction = |key: &str| {
        // A confirmation only admits the update that is being rehearsed.
        let is_for_firebreak =
            key.starts_with("firebreak.dev/") && !key.starts_with("firebreak.dev/confirm-");
        key.contains(domain) || key == RESTARTED_AT || is_for_firebreak
    };

    let mut changed = Vec::new();
    for (section, word) in [("annotations", "annotation"), ("labels", "label")] {
        for (key, value) in after[section].as_object().into_iter().flatten() {
            if is_instruction(key) && before[section][key] != *value {
                changed.push(format!("the {word} {key}"));
            }
        }
    }

    for section in ["finalizers", "ownerReferences"] {
        let is_new = |entry: &Value| items(&before[section]).all(|present| present != entry);
        if items(&after[section]).any(is_new) {
            changed.push(format!("metadata.{section}"));
        }
    }
    changed
}

/// Adds one merge patch to another. Merging them would drop the nulls that remove fields.
fn with_marker(mut patch: Value, marker: &Value) -> Value {
    let Some(fields) = marker.as_object() else { return marker.clone() };
    for (name, inner) in fields {
        patch[name] = with_marker(patch[name].take(), inner);
    }
    patch
}

/// Returns the name and the value of a field that sets a parameter of the server.
fn parameter_in(field: &ChangedField<'_>) -> Option<(String, String)> {
    let [.., Step::Field("parameters"), Step::Field(name)] = field.path[..] else { return None };
    let value = match field.new {
        // The operator adds libraries of its own.
        _ if name == LIBRARIES => return None,
        Value::String(text) => text.clone(),
        Value::Number(number) => number.to_string(),
        Value::Null | Value::Bool(_) | Value::Array(_) | Value::Object(_) => return None,
    };
    Some((name.to_lowercase(), value))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn resource(metadata: &Value, spec: &Value) -> Object {
        let metadata = merged(json!({"name": "orders"}), metadata);
        Object::new(json!({"apiVersion": "a/v1", "kind": "A", "metadata": metadata, "spec": spec}))
            .unwrap()
    }

    #[test]
    fn field_that_a_manifest_lacks_goes_only_if_its_deployer_wrote_it() {
        let live = json!({"image": "default", "size": 3, "parameters": {"own": "1", "default": "2"}, "list": [1]});
        let written = json!({"spec": {"size": 3, "parameters": {"own": "1"}, "list": [1]}});
        let managed = json!([
            {"fieldsV1": {"f:spec": {"f:image": {}}}},
            {"fieldsV1": {"f:spec": {".": {}, "f:size": {}, "f:parameters": {"f:own": {}}, "f:list": {}}}},
        ]);
        let manifest = resource(&json!({}), &json!({"size": 5}));

        for metadata in [
            json!({"annotations": {LAST_APPLIED: written.to_string()}}),
            json!({"managedFields": managed}),
        ] {
            let after = applied(&resource(&metadata, &live), &manifest);
            let expected = json!({"image": "default", "size": 5, "parameters": {"default": "2"}});
            assert_eq!(after.value()["spec"], expected, "{metadata}");
        }
    }

    #[test]
    fn patch_with_the_marker_still_removes_fields() {
        let before = json!({"parameters": {"old": "1"}, "size": 3, "gone": {"inner": 1}});
        let after = json!({"parameters": {"new": "2"}, "size": 3});
        let marker = json!({"parameters": {"marker": "set"}});

        let patch = with_marker(patch_between(&before, &after), &marker);
        let expected = json!({"parameters": {"new": "2", "marker": "set"}, "size": 3});
        assert_eq!(merged(before, &patch), expected);
    }
}
