//! Separates the owner's settings of a database from the injected ones.
//!
//! Apply and patch requests are merged into the stored object before admission, so the webhook sees
//! both mixed. A value counts as injected only if nobody has changed it and no manifest specifies it.

use serde_json::{Map, Value, json};

use super::dialect::Dialect;
use super::merge::{is_blank, is_superset, is_within};
use super::record::{ANNOTATION, Record};
use crate::base::object::Object;

/// Annotation in which client-side `kubectl apply` stores the manifest.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";
/// Whether server-side apply merges the entries of the list at a JSON pointer by name.
fn is_merged_list(pointer: &str) -> bool {
    Dialect::all()
        .filter_map(|dialect| dialect.extras.merged_list)
        .any(|end| pointer.ends_with(end))
}

/// An update of a database that has injected settings.
#[derive(Clone, Copy)]
pub(super) struct Ownership<'a> {
    /// The record of the stored database.
    pub(crate) record: &'a Record,
    pub(crate) stored: &'a Object,
    /// The database in the request.
    pub(crate) sent: &'a Object,
}

/// One field in each of the documents that show who set it.
struct Sources<'a> {
    pointer: String,
    sent: Option<&'a Value>,
    stored: Option<&'a Value>,
    injected: Option<&'a Value>,
    last_applied: Option<&'a Value>,
    /// The field's entries in `managedFields`, one for each manager.
    managed: Vec<&'a Value>,
}

impl<'a> Sources<'a> {
    fn field(&self, key: &str) -> Self {
        self.child(key, &format!("f:{key}"), |map| map.get(key))
    }

    fn entry(&self, name: &str) -> Self {
        let managed_key = format!("k:{}", json!({"name": name}));
        self.child(name, &managed_key, |list| list.as_array()?.iter().find(|it| it["name"] == name))
    }

    fn child(
        &self,
        key: &str,
        managed_key: &str,
        get: impl Fn(&'a Value) -> Option<&'a Value>,
    ) -> Self {
        let managed = self.managed.iter().filter_map(|it| it.get(managed_key));
        Self {
            pointer: format!("{}/{key}", self.pointer),
            sent: self.sent.and_then(&get),
            stored: self.stored.and_then(&get),
            injected: self.injected.and_then(&get),
            last_applied: self.last_applied.and_then(&get),
            managed: managed.collect(),
        }
    }
}

impl Ownership<'_> {
    /// Whether the request derives from the stored object. If not, it replaces the object with a
    /// manifest, and all of it is the owner's.
    pub(super) fn is_merged(&self) -> bool {
        self.sent.annotation(ANNOTATION) == self.stored.annotation(ANNOTATION)
    }

    /// Removes the injected settings from `database`, except those at the pointers `kept`.
    /// `database` is the one in the request, plus any settings that were restored.
    pub(super) fn without_injected(&self, database: &Value, kept: &[String]) -> Value {
        let last_applied = self.sent.annotation(LAST_APPLIED);
        let last_applied: Option<Value> = last_applied.and_then(|it| serde_json::from_str(it).ok());
        let managed = managed_fields(self.sent).filter_map(|it| it.get("f:spec"));
        let sources = Sources {
            pointer: "/spec".to_owned(),
            sent: self.sent.at(&["spec"]),
            stored: self.stored.at(&["spec"]),
            injected: self.record.spec(),
            last_applied: last_applied.as_ref().and_then(|it| it.get("spec")),
            managed: managed.collect(),
        };
        let mut rest = database.clone();
        let spec = self.remainder(&database["spec"], &sources, kept);
        rest["spec"] = spec.unwrap_or_else(|| json!({}));
        rest
    }

    /// Returns what is left of `value` without the injected settings.
    fn remainder(&self, value: &Value, at: &Sources<'_>, kept: &[String]) -> Option<Value> {
        let pointers = self.record.pointers();
        let is_inside = pointers.iter().any(|it| is_within(&at.pointer, it));
        let is_above = pointers.iter().any(|it| is_within(it, &at.pointer));
        if kept.contains(&at.pointer) || !is_inside && !is_above {
            return Some(value.clone());
        }
        let rest = match value {
            // The API server and operators add empty fields to the injected ones.
            _ if is_blank(value) => {
                let is_leftover = is_inside && self.is_merged() && at.stored == Some(value);
                return (!is_leftover).then(|| value.clone());
            }
            Value::Object(map) => Value::Object(self.remaining_fields(map, at, kept)),
            Value::Array(entries) if is_merged_list(&at.pointer) => {
                let each = entries.iter();
                each.filter_map(|it| self.remaining_entry(it, at, kept)).collect()
            }
            _ if !is_inside || !self.is_injected(value, at) => return Some(value.clone()),
            Value::Array(_) => json!([]),
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => Value::Null,
        };
        let owner_wrote_it = at.sent.is_some_and(|it| !it.is_null())
            && (at.sent.is_some_and(is_blank)
                || self.record.is_filled(&at.pointer)
                || at.last_applied.is_some()
                || !at.managed.is_empty());
        (!is_blank(&rest) || owner_wrote_it && !rest.is_null()).then_some(rest)
    }

    fn remaining_fields(
        &self,
        map: &Map<String, Value>,
        at: &Sources<'_>,
        kept: &[String],
    ) -> Map<String, Value> {
        let remaining = map.iter().filter_map(|(key, value)| {
            Some((key.clone(), self.remainder(value, &at.field(key), kept)?))
        });
        remaining.collect()
    }

    fn remaining_entry(&self, entry: &Value, list: &Sources<'_>, kept: &[String]) -> Option<Value> {
        let (Some(map), Some(name)) = (entry.as_object(), entry["name"].as_str()) else {
            return Some(entry.clone());
        };
        let mut rest = self.remaining_fields(map, &list.entry(name), kept);
        rest.insert("name".to_owned(), json!(name));
        (rest.len() > 1).then_some(Value::Object(rest))
    }

    /// Whether a scalar or a list under an injected pointer is still firebreak's.
    fn is_injected(&self, value: &Value, at: &Sources<'_>) -> bool {
        let is_restored = at.sent.is_none_or(is_blank);
        // The manager of an empty list keeps it when the webhook fills it.
        let is_managed = !at.managed.is_empty() && !self.record.is_filled(&at.pointer);
        let is_specified = is_managed || at.last_applied.is_some_and(|it| !is_blank(it));
        let is_as_injected = match at.injected {
            Some(injected) => is_superset(value, injected),
            // Without a manager, it is a default from the CRD.
            None => self.record.spec().is_none() || managed_fields(self.sent).next().is_some(),
        };
        is_restored
            || self.is_merged() && at.stored == Some(value) && is_as_injected && !is_specified
    }
}

/// Returns the fields that each manager of `object` owns.
fn managed_fields(object: &Object) -> impl Iterator<Item = &Value> {
    let entries = object.at(&["metadata", "managedFields"]);
    let entries = entries.and_then(Value::as_array).into_iter().flatten();
    entries.filter_map(|it| it.get("fieldsV1"))
}

/// Whether a client, as opposed to a webhook, has set the annotation `key`.
pub(super) fn manages_annotation(object: &Object, key: &str) -> bool {
    let key = format!("f:{key}");
    managed_fields(object).any(|it| it["f:metadata"]["f:annotations"].get(&key).is_some())
}
