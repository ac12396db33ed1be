//! Copies the allowed fields of a source into the spec of a scratch instance.

use std::cmp::Reverse;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::Restore;
use super::reason::{Ending, NO_BACKUP};
use crate::base::object::Object;

/// Returns the listed fields of an object.
pub(crate) fn pick(from: &Value, keys: &[&str]) -> Value {
    let fields = from.as_object().into_iter().flatten();
    let fields = fields.filter(|(key, _)| keys.contains(&key.as_str()));
    Value::Object(fields.map(|(key, it)| (key.clone(), it.clone())).collect())
}

/// Applies a merge patch, in which null removes a field.
pub(crate) fn merged(mut base: Value, patch: &Value) -> Value {
    json_patch::merge(&mut base, patch);
    base
}

pub(crate) fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

pub(crate) fn time(value: &Value) -> Option<Timestamp> {
    value.as_str()?.parse().ok()
}

/// Returns the condition of this type, or null.
pub(crate) fn condition<'v>(object: &'v Value, of_type: &str) -> &'v Value {
    let found = items(&object["status"]["conditions"]).find(|it| it["type"] == of_type);
    found.unwrap_or(&Value::Null)
}

impl Restore<'_> {
    /// Returns the spec of a claim for a new, empty volume like that of `source`.
    pub(crate) fn claim(&self, source: &Value) -> Value {
        let allowed = ["accessModes", "resources", "storageClassName", "volumeMode"];
        let class = self.spec.storage_class.as_deref().map(Value::from);
        let class = class.unwrap_or_else(|| source["storageClassName"].clone());
        merged(pick(source, &allowed), &json!({"storageClassName": class}))
    }

    /// Returns the backup of this name among the completed ones of the source, each of which comes with its object.
    pub(crate) fn named_backup<B>(
        &self,
        name: &str,
        completed: Vec<(&Object, B)>,
    ) -> Result<B, Ending> {
        let mut others = Vec::new();
        for (object, backup) in completed {
            if object.reference().name == name {
                return Ok(backup);
            }
            others.push(object);
        }

        others
            .sort_by_key(|object| Reverse(time(&object.value()["metadata"]["creationTimestamp"])));
        let names: Vec<&str> =
            others.iter().take(5).map(|object| object.reference().name.as_str()).collect();
        let newest = if names.is_empty() { "none".to_owned() } else { names.join(", ") };
        let source = self.source.name;
        Err(Ending::new(
            NO_BACKUP,
            format!("{source} has no completed backup named {name:?}; its newest are: {newest}"),
        ))
    }

    /// Returns the ending of a drill whose source has no backup.
    pub(crate) fn no_backup(&self, detail: &str) -> Ending {
        let name = self.source.name;
        Ending::new(NO_BACKUP, format!("{name} has no backup: {detail}"))
    }
}

/// Returns the spec of a claim with the access mode that operators default to.
pub(crate) fn with_access_mode(claim: &Value) -> Value {
    merged(json!({"accessModes": ["ReadWriteOnce"]}), claim)
}
