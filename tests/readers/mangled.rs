//! Objects with an unexpected value in each field in turn: reading always returns a result.

use firebreak::fault::{self, ReferencedObjects};
use firebreak::object::Object;
use serde_json::{Value, json};

use crate::judge::spec::all_spec_objects;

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

#[test]
fn mangled_chaos_object_is_still_recognized_as_chaos() {
    let replacements = odd_values();
    let mut read = 0;
    for object in all_spec_objects() {
        let mut paths = Vec::new();
        collect_paths(object.value(), "", &mut paths);
        let is_tool_object = object.reference().group.contains("chaos");
        let before = is_chaos(&object);
        for path in paths.iter().filter(|path| path.starts_with("/spec")) {
            for replacement in &replacements {
                let mut value = object.value().clone();
                *value.pointer_mut(path).unwrap() = replacement.clone();
                let mangled = Object::new(value).unwrap();
                let chaos = is_chaos(&mangled);
                // An object of a chaos tool remains a chaos object, whatever its spec contains.
                assert!(!is_tool_object || chaos == before);
                read += 1;
            }
        }
    }
    assert!(read > 10_000, "{read}");
}

fn is_chaos(object: &Object) -> bool {
    fault::read(object, ReferencedObjects::NONE).map_or(true, |read| read.is_some())
}
