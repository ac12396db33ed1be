//! What a changed manifest would do to a live resource, and which part of that its twin can try.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::unshown;
use crate::base::changes::{self, ChangedField, Step, resolve};
use crate::base::object::{LAST_APPLIED, Object, group_version};
use crate::guard::update::RESTARTED_AT;
use crate::model::inventory::{Meaning, UpdateTable};
use crate::recover::fields::{items, merged, pick};
use crate::recover::postgres::LIBRARIES;
use crate::recover::twin::Twin;

/// The parts of a resource's own metadata that a manifest sets.
const METADATA_SECTIONS: [&str; 4] = ["annotations", "finalizers", "labels", "ownerReferences"];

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
    let (written, wanted) = (written_fields(live), manifest.value());
    remove_dropped(&mut resource["spec"], &written["spec"], &wanted["spec"]);

    let metadata = pick(&wanted["metadata"], &METADATA_SECTIONS);
    let written_metadata = pick(&written["metadata"], &METADATA_SECTIONS);
    remove_dropped(&mut resource["metadata"], &written_metadata, &metadata);

    live.with_value(merged(resource, &json!({"metadata": metadata, "spec": wanted["spec"]})))
}

/// Returns a value with the shape of the manifest that was last deployed.
fn written_fields(live: &Object) -> Value {
    let last_applied = live.annotation(LAST_APPLIED).and_then(|text| text.parse::<Value>().ok());
    if let Some(manifest) = last_applied.filter(Value::is_object) {
        return manifest;
    }

    // The deployer is the manager with the most fields of the spec. The others have patched a few.
    items(&live.value()["metadata"]["managedFields"])
        .map(|entry| without_prefixes(&entry["fieldsV1"]))
        .max_by_key(|fields| fields["spec"].to_string().len())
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
                change.left_out.extend(unshown::effect_of(&field));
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
    !field.is_size_of_claim() && !resolve(resource.before, claim_path).is_null()
}

/// A twin has the class of a volume in another field of the same claim.
fn path_in_twin<'p, 's>(path: &'p [Step<'s>]) -> &'p [Step<'s>] {
    match path {
        [claim @ .., Step::Field("storageClass")] => claim,
        _ => path,
    }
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
        let maps = [before, after].into_iter().filter_map(|version| version[section].as_object());
        for key in maps.flat_map(Map::keys).collect::<BTreeSet<_>>() {
            if is_instruction(key) && before[section][key] != after[section][key] {
                changed.push(format!("the {word} {key}"));
            }
        }
    }

    for section in ["finalizers", "ownerReferences"] {
        if !items(&before[section]).eq(items(&after[section])) {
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
        Object::new(json!({"apiVersion": "db.example.com/v1", "kind": "A", "metadata": metadata, "spec": spec}))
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
    fn metadata_that_a_manifest_drops_counts_only_if_its_deployer_wrote_it() {
        let own = json!({"annotations": {"firebreak.dev/backup-defaults": "ignore"}, "finalizers": ["team/keep"]});
        let written = json!({"metadata": own}).to_string();
        let of_others = json!({"annotations": {LAST_APPLIED: written}, "labels": {"firebreak.dev/protect": "true"}});
        let live = resource(&merged(own.clone(), &of_others), &json!({}));

        for (metadata, expected) in [
            (own, &[][..]),
            (json!({}), &["the annotation firebreak.dev/backup-defaults", "metadata.finalizers"]),
        ] {
            let after = applied(&live, &resource(&metadata, &json!({})));
            let versions = Versions { before: live.value(), after: after.value() };
            assert_eq!(changed_metadata(versions), expected);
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
