//! Builds the JSON Patch for injected fields. This module wraps the `json-patch` crate.
//!
//! Only `add` operations are used, and only for keys that are missing or `null`. Values that the
//! user wrote never change, so the user's applies and firebreak's patches cannot undo each other.

use std::collections::{BTreeMap, BTreeSet};

use json_patch::jsonptr::PointerBuf;
use json_patch::{AddOperation, PatchOperation};
use serde_json::{Map, Value, json};

pub use json_patch::Patch;

use super::defaults::CompiledDefaults;

/// Annotation that records which fields were injected, and by which BackupDefaults.
pub const ANNOTATION: &str = "firebreak.dev/backup-injected";

/// Values to add to an object, keyed by field path.
#[derive(Debug, Clone, Default, PartialEq)]
pub(super) struct Additions(BTreeMap<Vec<String>, Value>);

/// Path at which nothing can be added, because a parent field is not a map.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct InvalidParent(pub(super) String);

impl Additions {
    pub(super) fn add(&mut self, path: &[&str], value: Value) {
        let path = path.iter().map(|key| (*key).to_owned()).collect();
        self.0.insert(path, value);
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (&[String], &Value)> {
        self.0.iter().map(|(path, value)| (path.as_slice(), value))
    }

    /// Returns the value of the [`ANNOTATION`]: these additions plus the pointers in `before`,
    /// which were injected earlier. Fields that `object` already sets are omitted, because they
    /// belong to the user, who may remove them.
    pub(super) fn annotation_value(
        &self,
        defaults: &CompiledDefaults,
        before: &[String],
        object: &Value,
    ) -> String {
        let added = self.0.keys().filter(|path| is_unset(object, path));
        let added = added.map(|path| pointer(path).to_string());
        let added: BTreeSet<String> = added.chain(before.iter().cloned()).collect();
        json!({"added": added, "generation": defaults.generation, "policy": defaults.name})
            .to_string()
    }

    /// Builds the patch that adds these values to `object`. Fields that are already set are not
    /// changed.
    pub(super) fn patch(self, object: &Value) -> Result<Patch, InvalidParent> {
        let mut after = object.clone();
        let mut operations = Vec::new();
        for (path, value) in self.0 {
            for depth in 1..path.len() {
                if is_unset(&after, &path[..depth]) {
                    put(&mut after, &path[..depth], &json!({}), &mut operations)?;
                }
            }
            if is_unset(&after, &path) {
                put(&mut after, &path, &value, &mut operations)?;
            }
        }
        Ok(Patch(operations))
    }
}

/// Returns the JSON pointers recorded in an [`ANNOTATION`] value. The list is empty if the value is
/// not in firebreak's format.
pub(super) fn injected_pointers(annotation: &str) -> Vec<String> {
    let parsed: Option<Value> = serde_json::from_str(annotation).ok();
    let added = parsed
        .as_ref()
        .and_then(|parsed| parsed.get("added")?.as_array());
    let pointers = added.into_iter().flatten().filter_map(Value::as_str);
    pointers.map(str::to_owned).collect()
}

/// Returns the injected fields of `old` that are missing from `new` and whose parent map still
/// exists there.
pub(super) fn removed_fields(pointers: &[String], old: &Value, new: &Value) -> Additions {
    let mut removed = BTreeMap::new();
    for pointer in pointers {
        let Ok(parsed) = PointerBuf::parse(pointer.as_str()) else {
            continue;
        };
        let path: Vec<String> = parsed
            .tokens()
            .map(|token| token.decoded().into_owned())
            .collect();
        let Some((_, parent)) = path.split_last() else {
            continue;
        };
        let has_parent = at(new, parent).is_some_and(Value::is_object);
        match at(old, &path) {
            Some(value) if !value.is_null() && has_parent && is_unset(new, &path) => {
                removed.insert(path, value.clone());
            }
            Some(_) | None => {}
        }
    }
    Additions(removed)
}

/// Returns a copy of `object` without the fields at `pointers`.
pub(super) fn without(object: &Value, pointers: &[String]) -> Value {
    let mut rest = object.clone();
    for pointer in pointers {
        if let Some((parent, key)) = pointer.rsplit_once('/')
            && let Some(Value::Object(map)) = rest.pointer_mut(parent)
        {
            map.remove(&key.replace("~1", "/").replace("~0", "~"));
        }
    }
    rest
}

/// Returns `object` with `patch` applied, or `None` if the patch does not apply.
#[must_use]
pub fn applied(object: &Value, patch: &Patch) -> Option<Value> {
    let mut after = object.clone();
    json_patch::patch(&mut after, patch).ok()?;
    Some(after)
}

/// Returns the path and value of each `add` operation.
pub fn additions(patch: &Patch) -> impl Iterator<Item = (String, &Value)> {
    patch.iter().filter_map(|operation| match operation {
        PatchOperation::Add(add) => Some((add.path.to_string(), &add.value)),
        PatchOperation::Remove(_)
        | PatchOperation::Replace(_)
        | PatchOperation::Move(_)
        | PatchOperation::Copy(_)
        | PatchOperation::Test(_) => None,
    })
}

/// Converts the `add` operations of `patch` to a JSON merge patch.
#[must_use]
pub fn merge_patch(patch: &Patch) -> Value {
    let mut root = json!({});
    for (pointer, value) in additions(patch) {
        let pointer = PointerBuf::parse(pointer).ok();
        if let Some(at) = pointer.and_then(|pointer| entry_at(&mut root, &pointer)) {
            *at = value.clone();
        }
    }
    root
}

/// Returns the value at `pointer`, creating it and its parent maps as needed.
fn entry_at<'v>(root: &'v mut Value, pointer: &PointerBuf) -> Option<&'v mut Value> {
    pointer.tokens().try_fold(root, |at, token| {
        if at.is_null() {
            *at = json!({});
        }
        let map = at.as_object_mut()?;
        Some(
            map.entry(token.decoded().into_owned())
                .or_insert(Value::Null),
        )
    })
}

/// Appends an `add` operation that overwrites the [`ANNOTATION`].
pub(super) fn overwrite_annotation(patch: &mut Patch, annotation: String) {
    let path = ["metadata", "annotations", ANNOTATION].map(str::to_owned);
    patch.0.push(PatchOperation::Add(AddOperation {
        path: pointer(&path),
        value: Value::String(annotation),
    }));
}

fn pointer(path: &[String]) -> PointerBuf {
    PointerBuf::from_tokens(path.iter().map(String::as_str))
}

/// Returns the value at a path of keys.
pub(super) fn at<'v>(value: &'v Value, path: &[String]) -> Option<&'v Value> {
    path.iter().try_fold(value, |value, key| value.get(key))
}

fn is_unset(object: &Value, path: &[String]) -> bool {
    at(object, path).is_none_or(Value::is_null)
}

fn put(
    object: &mut Value,
    path: &[String],
    value: &Value,
    operations: &mut Vec<PatchOperation>,
) -> Result<(), InvalidParent> {
    let invalid_parent = || InvalidParent(path.join("."));
    let (key, parent) = path.split_last().ok_or_else(invalid_parent)?;
    let mut map: &mut Map<String, Value> = object.as_object_mut().ok_or_else(invalid_parent)?;
    for key in parent {
        let inner = map.get_mut(key).and_then(Value::as_object_mut);
        map = inner.ok_or_else(invalid_parent)?;
    }
    map.insert(key.clone(), value.clone());
    operations.push(PatchOperation::Add(AddOperation {
        path: pointer(path),
        value: value.clone(),
    }));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn patched(object: &Value, additions: &[(&[&str], Value)]) -> (Value, Vec<String>) {
        let mut all = Additions::default();
        for (path, value) in additions {
            all.add(path, value.clone());
        }
        let patch = all.patch(object).unwrap();
        let paths = super::additions(&patch).map(|(path, _)| path).collect();
        (applied(object, &patch).unwrap(), paths)
    }

    #[test]
    fn parents_come_first_and_keys_are_escaped() {
        let path: &[&str] = &["metadata", "annotations", "a/b~c"];
        let (after, paths) = patched(&json!({"metadata": {}}), &[(path, json!("x"))]);
        assert_eq!(after, json!({"metadata": {"annotations": {"a/b~c": "x"}}}));
        assert_eq!(
            paths,
            ["/metadata/annotations", "/metadata/annotations/a~1b~0c"]
        );
    }

    #[test]
    fn only_null_counts_as_unset() {
        for set in [json!({}), json!([]), json!(""), json!(false), json!(0)] {
            let object = json!({"spec": {"a": set}});
            assert_eq!(patched(&object, &[(&["spec", "a"], json!(1))]).0, object);
        }
        let (after, _) = patched(&json!({"spec": {"a": null}}), &[(&["spec", "a"], json!(1))]);
        assert_eq!(after, json!({"spec": {"a": 1}}));
    }

    #[test]
    fn merge_patch_has_the_same_additions() {
        let mut all = Additions::default();
        all.add(&["metadata", "annotations", "a/b~c"], json!("x"));
        all.add(&["spec", "a"], json!([{"b": 1}]));
        let patch = all
            .patch(&json!({"metadata": {}, "spec": {"c": 1}}))
            .unwrap();
        let merged =
            json!({"metadata": {"annotations": {"a/b~c": "x"}}, "spec": {"a": [{"b": 1}]}});
        assert_eq!(merge_patch(&patch), merged);
    }

    #[test]
    fn addition_fails_if_parent_is_not_a_map() {
        let mut all = Additions::default();
        all.add(&["spec", "a"], json!(1));
        assert_eq!(
            all.patch(&json!({"spec": "text"})),
            Err(InvalidParent("spec.a".to_owned()))
        );
    }

    #[test]
    fn foreign_annotation_has_no_pointers() {
        assert!(injected_pointers("no json").is_empty());
        assert!(injected_pointers("[1]").is_empty());
        assert_eq!(injected_pointers(r#"{"added":["/spec/a",1]}"#), ["/spec/a"]);
    }

    #[test]
    fn without_removes_fields_at_pointers() {
        let object = json!({"spec": {"a/b": 1, "c": {"d": 2}}});
        let pointers = ["/spec/a~1b", "/spec/c/d/e", "/spec/x/y", "no pointer", ""];
        let rest = without(&object, &pointers.map(str::to_owned));
        assert_eq!(rest, json!({"spec": {"c": {"d": 2}}}));
    }

    #[test]
    fn removed_field_is_restored_only_if_its_parent_exists() {
        let old = json!({"spec": {"a": {"b": 1, "c": 2}}});
        let pointers = ["/spec/a/b", "/spec/a/c", "no pointer", ""].map(str::to_owned);
        let count_removed = |new: Value| removed_fields(&pointers, &old, &new).0.len();
        assert_eq!(count_removed(json!({"spec": {"a": {"c": 3}}})), 1);
        assert_eq!(count_removed(json!({"spec": {"a": {}}})), 2);
        assert_eq!(count_removed(json!({"spec": {}})), 0);
    }

    #[test]
    fn replace_operation_is_not_an_addition() {
        let patch = json!([{"op": "replace", "path": "/a", "value": 1}]);
        let patch: Patch = serde_json::from_value(patch).unwrap();
        assert_eq!(additions(&patch).count(), 0);
    }
}
