//! Builds the JSON Patch for injected fields. This module wraps the `json-patch` crate.
//!
//! Only keys that are missing, `null` or an empty list or map are added. Other values that the user
//! wrote never change, so the user's applies and firebreak's patches cannot undo each other.

use std::collections::BTreeMap;

use json_patch::jsonptr::PointerBuf;
use json_patch::{AddOperation, PatchOperation, RemoveOperation};
use serde_json::{Map, Value, json};

pub(crate) use json_patch::Patch;

use super::record::ANNOTATION;

/// Values to add to an object, keyed by field path.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Additions(BTreeMap<Vec<String>, Value>);

/// Path at which nothing can be added, because a parent field is not a map.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct InvalidParent(pub(crate) String);

impl Additions {
    pub(crate) fn add(&mut self, path: &[&str], value: Value) {
        let path = path.iter().map(|key| (*key).to_owned()).collect();
        self.0.insert(path, value);
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&[String], &Value)> {
        self.0.iter().map(|(path, value)| (path.as_slice(), value))
    }

    /// Returns the JSON pointers and values of the additions that `object` lacks.
    pub(super) fn missing_from(&self, object: &Value) -> impl Iterator<Item = (String, &Value)> {
        let missing = self.iter().filter(|(path, value)| lacks(object, path, value));
        missing.map(|(path, value)| (pointer(path).to_string(), value))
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
            if lacks(&after, &path, &value) {
                put(&mut after, &path, &value, &mut operations)?;
            }
        }
        Ok(Patch(operations))
    }
}

/// Returns the injected fields of `old` that are missing or empty in `new` and whose parent map still
/// exists there.
pub(super) fn removed_fields(pointers: &[String], old: &Value, new: &Value) -> Additions {
    let mut removed = BTreeMap::new();
    for pointer in pointers {
        let Ok(parsed) = PointerBuf::parse(pointer.as_str()) else {
            continue;
        };
        let path: Vec<String> = parsed.tokens().map(|token| token.decoded().into_owned()).collect();
        let Some((_, parent)) = path.split_last() else {
            continue;
        };
        let has_parent = at(new, parent).is_some_and(Value::is_object);
        match at(old, &path) {
            Some(value) if !value.is_null() && has_parent && lacks(new, &path, value) => {
                removed.insert(path, value.clone());
            }
            Some(_) | None => {}
        }
    }
    Additions(removed)
}

/// Returns the patch that turns `before` into `after`.
pub(super) fn difference(before: &Value, after: &Value) -> Patch {
    let mut operations = Vec::new();
    collect_changes(before, after, &PointerBuf::new(), &mut operations);
    Patch(operations)
}

/// Lists are written whole, so that a patch never depends on the position of an entry.
fn collect_changes(before: &Value, after: &Value, at: &PointerBuf, out: &mut Vec<PatchOperation>) {
    match (before.as_object(), after.as_object()) {
        _ if before == after => {}
        (Some(before), Some(after)) if !before.is_empty() => {
            let removed = before.keys().filter(|key| !after.contains_key(*key));
            out.extend(removed.map(|key| {
                let path = at.with_trailing_token(key.as_str());
                PatchOperation::Remove(RemoveOperation { path })
            }));
            for (key, value) in after {
                let old = before.get(key).unwrap_or(&Value::Null);
                collect_changes(old, value, &at.with_trailing_token(key.as_str()), out);
            }
        }
        _ => out.push(PatchOperation::Add(AddOperation { path: at.clone(), value: after.clone() })),
    }
}

/// Sets the value at a JSON pointer, creating its parent maps as needed.
pub(crate) fn set(root: &mut Value, pointer: &str, value: Value) {
    let pointer = PointerBuf::parse(pointer).ok();
    if let Some(at) = pointer.and_then(|pointer| entry_at(root, &pointer)) {
        *at = value;
    }
}

/// Replaces `old` with `new` in every string of `value`.
pub(super) fn replace_text(value: &mut Value, old: &str, new: &str) {
    match value {
        Value::String(text) => *text = text.replace(old, new),
        Value::Array(items) => items.iter_mut().for_each(|it| replace_text(it, old, new)),
        Value::Object(map) => map.values_mut().for_each(|it| replace_text(it, old, new)),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

/// Whether a value is `null` or an empty list or map, as Helm charts write for unset values.
pub(super) fn is_blank(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Array(items) => items.is_empty(),
        Value::Object(map) => map.is_empty(),
        Value::Bool(_) | Value::Number(_) | Value::String(_) => false,
    }
}

/// Whether the JSON pointer `inner` is `outer` or lies below it.
pub(super) fn is_within(inner: &str, outer: &str) -> bool {
    let rest = inner.strip_prefix(outer);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Whether `value` is `written` plus further keys, such as defaults from the CRD.
pub(crate) fn is_superset(value: &Value, written: &Value) -> bool {
    match (value, written) {
        (Value::Object(value), Value::Object(written)) => written
            .iter()
            .all(|(key, written)| value.get(key).is_some_and(|it| is_superset(it, written))),
        (Value::Array(value), Value::Array(written)) => {
            let mut pairs = value.iter().zip(written);
            value.len() == written.len() && pairs.all(|(it, written)| is_superset(it, written))
        }
        (value, written) => value == written,
    }
}

/// Returns `object` with `patch` applied, or `None` if the patch does not apply.
#[must_use]
pub(crate) fn applied(object: &Value, patch: &Patch) -> Option<Value> {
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
pub(crate) fn merge_patch(patch: &Patch) -> Value {
    let mut root = json!({});
    for (pointer, value) in additions(patch) {
        set(&mut root, &pointer, value.clone());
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
        Some(map.entry(token.decoded().into_owned()).or_insert(Value::Null))
    })
}

/// Appends an `add` operation that overwrites the [`ANNOTATION`].
pub(super) fn overwrite_annotation(patch: &mut Patch, annotation: Value) {
    let path = ["metadata", "annotations", ANNOTATION].map(str::to_owned);
    patch.0.push(PatchOperation::Add(AddOperation { path: pointer(&path), value: annotation }));
}

fn pointer(path: &[String]) -> PointerBuf {
    PointerBuf::from_tokens(path.iter().map(String::as_str))
}

/// Returns the value at a path of keys.
pub(crate) fn at<'v>(value: &'v Value, path: &[String]) -> Option<&'v Value> {
    path.iter().try_fold(value, |value, key| value.get(key))
}

fn is_unset(object: &Value, path: &[String]) -> bool {
    at(object, path).is_none_or(Value::is_null)
}

/// Whether `value` can be added at `path` without overwriting a setting.
fn lacks(object: &Value, path: &[String], value: &Value) -> bool {
    at(object, path).is_none_or(|it| is_blank(it) && it != value)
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
    operations
        .push(PatchOperation::Add(AddOperation { path: pointer(path), value: value.clone() }));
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
        assert_eq!(paths, ["/metadata/annotations", "/metadata/annotations/a~1b~0c"]);
    }

    #[test]
    fn only_null_and_empty_collections_count_as_unset() {
        for set in [json!({"b": null}), json!([[]]), json!(""), json!(false), json!(0)] {
            let object = json!({"spec": {"a": set}});
            assert_eq!(patched(&object, &[(&["spec", "a"], json!(1))]).0, object);
        }
        for unset in [json!(null), json!({}), json!([])] {
            let (after, _) = patched(&json!({"spec": {"a": unset}}), &[(&["spec", "a"], json!(1))]);
            assert_eq!(after, json!({"spec": {"a": 1}}));
        }
    }

    #[test]
    fn merge_patch_has_the_same_additions() {
        let mut all = Additions::default();
        all.add(&["metadata", "annotations", "a/b~c"], json!("x"));
        all.add(&["spec", "a"], json!([{"b": 1}]));
        let patch = all.patch(&json!({"metadata": {}, "spec": {"c": 1}})).unwrap();
        let merged =
            json!({"metadata": {"annotations": {"a/b~c": "x"}}, "spec": {"a": [{"b": 1}]}});
        assert_eq!(merge_patch(&patch), merged);
    }

    #[test]
    fn addition_fails_if_parent_is_not_a_map() {
        let mut all = Additions::default();
        all.add(&["spec", "a"], json!(1));
        assert_eq!(all.patch(&json!({"spec": "text"})), Err(InvalidParent("spec.a".to_owned())));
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
