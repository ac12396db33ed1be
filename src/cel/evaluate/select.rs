//! Evaluates field selection and indexing.

use super::super::budget::{CostBudget, EvalError, EvalResult, eval_error};
use super::super::functions::elements;
use super::super::value::Value;

/// `operand.name`.
pub(super) fn field<'a>(operand: &Value<'a>, name: &str) -> EvalResult<'a> {
    match operand {
        Value::Map(map) => map.field(name).ok_or_else(|| no_such_key(name)),
        Value::Optional(None) => Ok(Value::Optional(None)),
        Value::Optional(Some(inner)) => optional_field(inner, name),
        other => Err(not_selectable(other, name)),
    }
}

/// `operand.?name`.
pub(super) fn optional_field<'a>(operand: &Value<'a>, name: &str) -> EvalResult<'a> {
    match operand {
        Value::Map(map) => Ok(optional(map.field(name))),
        Value::Optional(Some(inner)) => optional_field(inner, name),
        list @ Value::List(_) => Err(not_selectable(list, name)),
        // A value without fields does not have this field either.
        _ => Ok(Value::Optional(None)),
    }
}

/// `has(operand.name)`.
pub(super) fn has(operand: &Value<'_>, name: &str) -> Result<bool, EvalError> {
    match operand {
        Value::Map(map) => Ok(map.field(name).is_some()),
        Value::Optional(Some(inner)) => has(inner, name),
        list @ Value::List(_) => Err(not_selectable(list, name)),
        _ => Ok(false),
    }
}

/// `operand[key]`.
pub(super) fn index<'a>(
    operand: &Value<'a>,
    key: &Value<'a>,
    budget: &mut CostBudget,
) -> EvalResult<'a> {
    match operand {
        Value::Optional(_) => optional_index(operand, key, budget),
        other => lookup(other, key, budget)?.ok_or_else(|| match key {
            Value::String(name) => no_such_key(name),
            key => elements::no_such_element(key),
        }),
    }
}

/// `operand[?key]`.
pub(super) fn optional_index<'a>(
    operand: &Value<'a>,
    key: &Value<'a>,
    budget: &mut CostBudget,
) -> EvalResult<'a> {
    match operand {
        Value::Optional(Some(inner)) => optional_index(inner, key, budget),
        Value::List(_) if matches!(key, Value::Double(number) if number.fract() != 0.0) => {
            Err(not_indexable(operand, key))
        }
        Value::List(_) | Value::Map(_) => lookup(operand, key, budget).map(optional),
        _ if elements::is_key(key) => Ok(Value::Optional(None)),
        _ => Err(not_indexable(operand, key)),
    }
}

/// Returns the value at a key or index, if there is one.
fn lookup<'a>(
    operand: &Value<'a>,
    key: &Value<'a>,
    budget: &mut CostBudget,
) -> Result<Option<Value<'a>>, EvalError> {
    elements::lookup(operand, key, budget).map_err(|error| match error {
        EvalError::Unfit => not_indexable(operand, key),
        error => error,
    })
}

fn optional(value: Option<Value<'_>>) -> Value<'_> {
    value.map_or(Value::Optional(None), Value::some)
}

fn no_such_key(name: &str) -> EvalError {
    eval_error(format!("no such key `{name}`"))
}

fn not_selectable(value: &Value<'_>, name: &str) -> EvalError {
    let type_name = value.type_name();
    eval_error(format!("cannot select `{name}`: type {type_name} does not support field selection"))
}

fn not_indexable(value: &Value<'_>, key: &Value<'_>) -> EvalError {
    let value = value.type_name();
    let key = key.type_name();
    eval_error(format!("cannot index {value} with {key}"))
}
