//! Lenient JSON accessors: a value that is absent or has the wrong type reads as empty.
//!
//! Recorded objects were already validated by an API server, so the rest of the inventory does not
//! need to propagate errors. If empty would be the wrong result, the caller chooses the worst case.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::Value;

/// Resolves a JSON pointer. `Value::pointer` copies each key twice, and every object in the cluster
/// is read through this function.
pub(crate) fn at<'v>(value: &'v Value, pointer: &str) -> Option<&'v Value> {
    let mut found = value;
    let mut rest = pointer;
    while let Value::Object(map) = found {
        let Some(below) = rest.strip_prefix('/') else {
            break;
        };
        let end = below.bytes().position(|byte| matches!(byte, b'/' | b'~'));
        let (key, after) = below.split_at(end.unwrap_or(below.len()));
        if after.starts_with('~') {
            break;
        }
        found = map.get(key)?;
        rest = after;
    }
    if rest.is_empty() {
        return Some(found);
    }
    // The remainder is an array index, or an escaped key.
    found.pointer(rest)
}

/// Returns the string at a JSON pointer, or an empty string.
pub(crate) fn text<'v>(value: &'v Value, pointer: &str) -> &'v str {
    let found = at(value, pointer).and_then(Value::as_str);
    found.unwrap_or_default()
}

/// Returns the non-negative integer at a JSON pointer. In a manifest, which no API server has
/// validated, it may be in quotes.
pub(crate) fn count(value: &Value, pointer: &str) -> Option<u32> {
    let found = at(value, pointer)?;
    let number = found.as_u64().or_else(|| found.as_str()?.parse().ok())?;
    Some(u32::try_from(number).unwrap_or(u32::MAX))
}

/// Whether the value at a JSON pointer is `true`.
pub(crate) fn is_true(value: &Value, pointer: &str) -> bool {
    at(value, pointer) == Some(&Value::Bool(true))
}

/// Whether the value at a JSON pointer is present and not null.
pub(crate) fn is_set(value: &Value, pointer: &str) -> bool {
    at(value, pointer).is_some_and(|value| !value.is_null())
}

/// Returns the elements of the array at a JSON pointer.
pub(crate) fn list<'v>(value: &'v Value, pointer: &str) -> &'v [Value] {
    let found = at(value, pointer).and_then(Value::as_array);
    found.map_or(&[], Vec::as_slice)
}

/// Returns the string entries of the map at a JSON pointer.
pub(crate) fn string_map<'v>(value: &'v Value, pointer: &str) -> BTreeMap<&'v str, &'v str> {
    let entries = at(value, pointer).and_then(Value::as_object);
    let text = |(key, value): (&'v String, &'v Value)| Some((key.as_str(), value.as_str()?));
    entries.into_iter().flatten().filter_map(text).collect()
}

/// Returns an owned copy of the string entries of the map at a JSON pointer.
pub(crate) fn map(value: &Value, pointer: &str) -> BTreeMap<String, String> {
    let texts = string_map(value, pointer).into_iter();
    texts.map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
}

/// Returns the timestamp at a JSON pointer.
pub(crate) fn timestamp(value: &Value, pointer: &str) -> Option<Timestamp> {
    text(value, pointer).parse().ok()
}

/// Returns the status of the condition with this type in `status.conditions`.
pub(crate) fn condition<'v>(object: &'v Value, kind: &str) -> Option<&'v str> {
    let conditions = list(object, "/status/conditions").iter();
    let mut found = conditions.filter(|condition| text(condition, "/type") == kind);
    found.next().map(|condition| text(condition, "/status"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn pointer_lookup_matches_serde_json() {
        let value = json!({"a": {"b": [{"c": 1}, null], "x/y": {"~": 2}, "": 3}, "d": null});
        let pointers = [
            "",
            "/",
            "a",
            "/a",
            "/a/",
            "/a//",
            "/a/b/0/c",
            "/a/b/1",
            "/a/b/01",
            "/a/b/2",
            "/a/x~1y/~0",
            "/a/x/y",
            "/a/b/0/c/d",
            "/d",
            "/d/e",
        ];
        for pointer in pointers {
            assert_eq!(at(&value, pointer), value.pointer(pointer), "{pointer}");
        }
        assert_eq!(at(&value, "/a/x~1y/~0"), Some(&json!(2)));
    }
}
