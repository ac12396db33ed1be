//! Takes the values that a record left out from the user's own manifests. They are never stored.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::api::history::database_record::DatabaseRecord;
use crate::base::object::Object;
use crate::model::redact::entry_label;
use crate::recover::portable::label_of;

/// Fills the manifests of a record, and removes each value that was found from its `left_out`.
pub(crate) fn complete<'o>(record: &mut DatabaseRecord, given: impl Iterator<Item = &'o Object>) {
    // A repository may have a database of the same name in each of its namespaces.
    let given: Vec<&Object> = given
        .filter(|object| [&*record.namespace, ""].contains(&&*object.reference().namespace))
        .collect();

    let removed = record.removed.iter_mut().map(|removed| &mut removed.manifest);
    let claims = record.volumes.iter_mut().map(|volume| &mut volume.manifest);
    for manifest in record.manifests.iter_mut().chain(removed).chain(claims) {
        complete_manifest(manifest, &mut record.left_out, &given);
    }

    if let Some(backup) = &mut record.backup {
        for manifest in &mut backup.manifests {
            complete_manifest(manifest, &mut backup.left_out, &given);
        }
    }
}

fn complete_manifest(manifest: &mut String, left_out: &mut Vec<String>, given: &[&Object]) {
    let parsed = serde_json::from_str(manifest).ok().and_then(|value| Object::new(value).ok());
    let Some(recorded) = parsed else { return };
    let label = label_of(&recorded);
    let Some(source) = given.iter().rfind(|object| label_of(object) == label) else { return };

    let mut fields = BTreeMap::new();
    collect_fields("", source.value(), &mut fields);

    let mut value = recorded.into_value();
    left_out.retain(|entry| {
        let Some(path) = entry.strip_prefix(&label) else { return true };
        !fill("", &mut value, &format!(".{path}"), &fields)
    });
    *manifest = value.to_string();
}

/// Collects every field by its path, as `left_out` writes it after a dot.
fn collect_fields<'v>(path: &str, value: &'v Value, fields: &mut BTreeMap<String, &'v Value>) {
    for (position, entry) in value.as_array().into_iter().flatten().enumerate() {
        collect_fields(&format!("{path}[{}]", entry_label(position, entry)), entry, fields);
    }

    for (key, field) in value.as_object().into_iter().flatten() {
        let path = format!("{path}.{key}");
        collect_fields(&path, field, fields);
        fields.insert(path, field);
    }
}

/// Sets the field at `wanted`, which is below the `value` at `path`. Returns whether it was given.
fn fill(path: &str, value: &mut Value, wanted: &str, given: &BTreeMap<String, &Value>) -> bool {
    let Some(rest) = wanted.strip_prefix(path) else { return false };

    if let Value::Array(entries) = value {
        return entries.iter_mut().enumerate().any(|(position, entry)| {
            fill(&format!("{path}[{}]", entry_label(position, entry)), entry, wanted, given)
        });
    }
    let (Value::Object(fields), Some(key)) = (value, rest.strip_prefix('.')) else { return false };

    // Keys may have dots, so the path alone does not show which map has the field.
    for (name, field) in fields.iter_mut() {
        let is_ancestor =
            key.strip_prefix(name.as_str()).is_some_and(|rest| rest.starts_with(['.', '[']));
        if is_ancestor && (field.is_object() || field.is_array()) {
            return fill(&format!("{path}.{name}"), field, wanted, given);
        }
    }

    match given.get(wanted).copied().or_else(|| original_of_copy(path, key, given)) {
        None => return false,
        // The user has chosen to do without it.
        Some(Value::Null) => {}
        Some(found) => drop(fields.insert(key.to_owned(), found.clone())),
    }
    true
}

/// A restore copies the settings of the store to a place that the user's manifest lacks. Returns the
/// one value of the same key in a map of the same name.
fn original_of_copy<'v>(
    path: &str,
    key: &str,
    given: &BTreeMap<String, &'v Value>,
) -> Option<&'v Value> {
    let (_, map) = path.rsplit_once('.')?;
    let is_copy =
        [".externalClusters[origin].", ".dataSource."].iter().any(|part| path.contains(part));
    if !is_copy {
        return None;
    }

    let end = format!(".{map}.{key}");
    let mut matches =
        given.iter().filter(|(path, _)| path.starts_with(".spec.backup") && path.ends_with(&end));
    let (_, value) = matches.next()?;
    matches.next().is_none().then_some(*value)
}
