//! Lists the strings in a JSON value with their paths.

use serde_json::Value;

/// Returns every string in `value` with its path. `path` is the path of `value` itself.
pub(super) fn all_strings<'a>(value: &'a Value, path: &str) -> Vec<(String, &'a str)> {
    let mut found = Vec::new();
    walk(value, path.to_owned(), &mut found);
    found
}

/// Recursion is bounded by the nesting limit of the parser that read the value.
fn walk<'a>(value: &'a Value, path: String, found: &mut Vec<(String, &'a str)>) {
    match value {
        Value::String(text) => found.push((path, text)),
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                walk(item, format!("{path}[{index}]"), found);
            }
        }
        Value::Object(map) => {
            for (key, value) in map {
                walk(value, format!("{path}.{key}"), found);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
