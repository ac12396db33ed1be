//! Converts CEL values to human-readable JSON.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, Value as Json, json};

use super::budget::{CostBudget, EvalError};
use super::signature;
use super::value::Value;

/// Converts a value to JSON. Timestamps become RFC 3339, durations seconds (`90s`), bytes base64,
/// types their name, map keys strings, optionals `{"optional": …}` or `{"empty": true}`, non-finite
/// numbers their name, and opaque values `<type>`.
///
/// # Errors
///
/// Returns `Exhausted` if the value is too large for the budget.
pub fn to_json(value: &Value<'_>, budget: &mut CostBudget) -> Result<Json, EvalError> {
    budget.charge(1)?;
    Ok(match value {
        Value::Null => Json::Null,
        Value::Bool(boolean) => json!(boolean),
        Value::Int(number) => json!(number),
        Value::Uint(number) => json!(number),
        Value::Double(number) if number.is_finite() => json!(number),
        Value::Double(number) => json!(number.to_string()),
        Value::String(text) => {
            budget.charge_bytes(text.len())?;
            json!(&**text)
        }
        Value::Bytes(bytes) => {
            budget.charge_bytes(bytes.len())?;
            json!(STANDARD.encode(bytes))
        }
        Value::Timestamp(_) | Value::Duration(_) => stringify(value, budget)?,
        Value::List(list) => {
            let items = list.iter().map(|item| to_json(&item, budget));
            Json::Array(items.collect::<Result<_, _>>()?)
        }
        Value::Map(map) => {
            let mut object = Map::new();
            for (key, value) in map.entries() {
                object.insert(key_string(&key), to_json(&value, budget)?);
            }
            Json::Object(object)
        }
        Value::Optional(Some(inner)) => json!({"optional": to_json(inner, budget)?}),
        Value::Optional(None) => json!({"empty": true}),
        Value::Type(name) => json!(name),
        Value::Opaque(_) => json!(format!("<{}>", value.type_name())),
    })
}

/// Converts a map key to a JSON object key.
fn key_string(key: &Value<'_>) -> String {
    match key {
        Value::String(text) => text.to_string(),
        Value::Int(number) => number.to_string(),
        Value::Uint(number) => number.to_string(),
        Value::Bool(boolean) => boolean.to_string(),
        other => format!("{other:?}"),
    }
}

/// Converts a value with the CEL function `string`.
fn stringify(value: &Value<'_>, budget: &mut CostBudget) -> Result<Json, EvalError> {
    let (_, entry) = signature::find("string").ok_or(EvalError::Unfit)?;
    let string = (entry.function.run)(std::slice::from_ref(value), budget)?;
    to_json(&string, budget)
}
