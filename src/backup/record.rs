//! The annotation in which a database records its injected settings.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::defaults::CompiledDefaults;
use super::merge::{self, Additions};
use super::stamp::PLACEHOLDER;
use crate::base::object::Object;

/// Annotation that records which fields were injected, and by which BackupDefaults.
pub const ANNOTATION: &str = "firebreak.dev/backup-injected";

/// Content of the [`ANNOTATION`], a JSON object:
///
/// - `policy`, `generation`: the BackupDefaults.
/// - `added`: JSON pointers of the injected fields.
/// - `filled`: those that replaced an empty list or map of the owner.
/// - `spec`: the injected values, to detect later changes.
/// - `stamp`: the unique part of the backup path.
/// - `copiedStamp`: the stamp of the database whose settings were copied, if any.
///
/// Release 0.1.0 wrote only the first three.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Record(Value);

impl Record {
    /// Reads the record of a database. Returns `None` if there is none in firebreak's format.
    pub(crate) fn of(database: &Object) -> Option<Self> {
        let value: Value = serde_json::from_str(database.annotation(ANNOTATION)?).ok()?;
        value.get("added")?.is_array().then_some(Self(value))
    }

    /// Extends `previous` with the `additions` that `object` lacks. Fields that it already sets
    /// belong to the user, who may remove them.
    pub(crate) fn extended(
        previous: Option<Self>,
        defaults: &CompiledDefaults,
        additions: &Additions,
        object: &Value,
    ) -> Self {
        let mut record = previous.unwrap_or_else(|| Self(json!({})));
        record.0["policy"] = json!(defaults.name);
        record.0["generation"] = json!(defaults.generation);
        for (pointer, value) in additions.missing_from(object) {
            record.insert("added", &pointer);
            record.set_value(&pointer, value);
        }
        record.mark_filled(additions, object);
        record
    }

    /// Records the `additions` that replace an empty list or map of `object`.
    pub(super) fn mark_filled(&mut self, additions: &Additions, object: &Value) {
        for (pointer, value) in additions.missing_from(object) {
            let replaces = object.pointer(&pointer).is_some_and(|it| !it.is_null());
            if replaces && !self.is_filled(&pointer) {
                self.insert("filled", &pointer);
                self.set_value(&pointer, value);
            }
        }
    }

    pub(super) fn set_value(&mut self, pointer: &str, value: &Value) {
        merge::set(&mut self.0, pointer, value.clone());
    }

    pub(super) fn set_stamp(&mut self, stamp: &str) {
        if self.0["spec"].to_string().contains(stamp) {
            self.0["stamp"] = json!(stamp);
        }
    }

    /// Reduces the record to the fields at `pointers`.
    pub(super) fn reduced_to(&self, pointers: &[String]) -> Self {
        let mut reduced = self.clone().without_values();
        reduced.0["added"] = json!(BTreeSet::from_iter(pointers));
        for pointer in pointers {
            if let Some(value) = self.0.pointer(pointer) {
                reduced.set_value(pointer, value);
            }
        }
        reduced
    }

    pub(super) fn without_values(mut self) -> Self {
        if let Some(map) = self.0.as_object_mut() {
            map.remove("spec");
        }
        self
    }

    /// Returns the JSON pointers of the injected fields. Only fields of the spec are ever injected.
    pub(super) fn pointers(&self) -> Vec<String> {
        let in_spec = self.list("added").filter(|it| it.starts_with("/spec/"));
        in_spec.map(str::to_owned).collect()
    }

    pub(super) fn is_filled(&self, pointer: &str) -> bool {
        self.list("filled").any(|it| it == pointer)
    }

    /// Returns the injected values, nested as in the spec.
    pub(crate) fn spec(&self) -> Option<&Value> {
        self.0.get("spec")
    }

    pub(crate) fn stamp(&self) -> Option<&str> {
        self.stamp_at("stamp")
    }

    pub(super) fn copied_stamp(&self) -> Option<&str> {
        self.stamp_at("copiedStamp")
    }

    fn stamp_at(&self, key: &str) -> Option<&str> {
        let stamp = self.0.get(key)?.as_str();
        stamp.filter(|it| it.len() == PLACEHOLDER.len())
    }

    /// Returns the record for a copy of the database that has the stamp `new`.
    pub(super) fn renewed(&self, new: &str) -> Option<Self> {
        let old = self.stamp()?;
        let mut value = self.0.clone();
        merge::replace_text(&mut value, old, new);
        value["copiedStamp"] = json!(old);
        Some(Self(value))
    }

    pub(super) fn to_annotation(&self) -> Value {
        Value::String(self.0.to_string())
    }

    /// Writes the record to a database.
    pub(crate) fn store(&self, database: &mut Value) {
        let pointer = format!("/metadata/annotations/{}", ANNOTATION.replace('/', "~1"));
        merge::set(database, &pointer, self.to_annotation());
    }

    /// Removes the record from a database.
    pub(super) fn erase(database: &mut Value) {
        if let Some(Value::Object(annotations)) = database.pointer_mut("/metadata/annotations") {
            annotations.remove(ANNOTATION);
        }
    }

    fn list(&self, key: &str) -> impl Iterator<Item = &str> {
        let items = self.0.get(key).and_then(Value::as_array);
        items.into_iter().flatten().filter_map(Value::as_str)
    }

    fn insert(&mut self, key: &str, pointer: &str) {
        let all: BTreeSet<&str> = self.list(key).chain([pointer]).collect();
        self.0[key] = json!(all);
    }
}

/// Returns a database without the copy of the injected values in its annotation, for display.
pub(crate) fn abbreviated(database: &Object) -> Object {
    let mut value = database.value().clone();
    if let Some(record) = Record::of(database) {
        record.without_values().store(&mut value);
    }
    Object::new(value).unwrap_or_else(|_| database.clone())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pointers(annotation: &str) -> Option<Vec<String>> {
        let metadata = json!({"annotations": {ANNOTATION: annotation}});
        let object = json!({"apiVersion": "v1", "kind": "Database", "metadata": metadata});
        Record::of(&Object::new(object).unwrap()).map(|it| it.pointers())
    }

    #[test]
    fn only_pointers_into_the_spec_are_read() {
        assert_eq!(pointers("no json"), None);
        assert_eq!(pointers("[1]"), None);
        let mixed = r#"{"added":["/spec/a",1,"/metadata/labels","/spec",""]}"#;
        assert_eq!(pointers(mixed).unwrap(), ["/spec/a"]);
    }
}
