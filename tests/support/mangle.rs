//! Helps to replace each value of an object with unexpected ones.

use serde_json::{Value, json};

/// Returns unexpected values to substitute for valid ones.
pub(crate) fn odd_values() -> Vec<Value> {
    let long = "9".repeat(400);
    vec![
        Value::Null,
        json!(true),
        json!(0),
        json!(-1),
        json!(u64::MAX),
        json!(1e300),
        json!(""),
        json!("é\u{0}="),
        json!("-9223372036854775808ns"),
        json!("@every 1ns"),
        json!(long),
        json!([]),
        json!([null]),
        json!([[]]),
        json!({}),
        json!({"": {}}),
    ]
}

/// Appends the JSON pointers of all values inside `value` to `paths`.
pub(crate) fn collect_paths(value: &Value, path: &str, paths: &mut Vec<String>) {
    paths.push(path.to_owned());
    let mut visit = |key: &str, value: &Value| {
        let key = key.replace('~', "~0").replace('/', "~1");
        self::collect_paths(value, &format!("{path}/{key}"), paths);
    };
    match value {
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                visit(&index.to_string(), item);
            }
        }
        Value::Object(map) => map.iter().for_each(|(key, value)| visit(key, value)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}
