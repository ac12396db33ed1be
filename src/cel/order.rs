//! Equality and ordering of values. Numbers compare by numeric value across types.

use std::cmp::Ordering;

use super::budget::{CostBudget, EvalError};
use super::list::List;
use super::map::Map;
use super::value::Value;

/// Whether two values are equal. Values of different types are unequal, except for numbers.
pub(super) fn equal(
    a: &Value<'_>,
    b: &Value<'_>,
    budget: &mut CostBudget,
) -> Result<bool, EvalError> {
    budget.charge(1)?;
    Ok(match (a, b) {
        (Value::String(a), Value::String(b)) => {
            budget.charge_bytes(a.len().min(b.len()))?;
            **a == **b
        }
        (Value::Bytes(a), Value::Bytes(b)) => {
            budget.charge_bytes(a.len().min(b.len()))?;
            a == b
        }
        (Value::Null, Value::Null) => true,
        (Value::Bool(a), Value::Bool(b)) => a == b,
        (Value::Timestamp(a), Value::Timestamp(b)) => a == b,
        (Value::Duration(a), Value::Duration(b)) => a == b,
        (Value::Type(a), Value::Type(b)) => a == b,
        (Value::Opaque(a), b) => return a.equal(b, budget),
        (Value::List(a), Value::List(b)) => return lists_equal(a, b, budget),
        (Value::Map(a), Value::Map(b)) => return maps_equal(a, b, budget),
        (Value::Optional(a), Value::Optional(b)) => match (a, b) {
            (Some(a), Some(b)) => return equal(a, b, budget),
            (a, b) => a.is_none() && b.is_none(),
        },
        _ => compare_numbers(a, b) == Some(Ordering::Equal),
    })
}

fn lists_equal(a: &List<'_>, b: &List<'_>, budget: &mut CostBudget) -> Result<bool, EvalError> {
    if a.len() != b.len() {
        return Ok(false);
    }
    for (a, b) in a.iter().zip(b.iter()) {
        if !equal(&a, &b, budget)? {
            return Ok(false);
        }
    }
    Ok(true)
}

fn maps_equal(a: &Map<'_>, b: &Map<'_>, budget: &mut CostBudget) -> Result<bool, EvalError> {
    if a.len() != b.len() {
        return Ok(false);
    }
    for (key, a) in a.entries() {
        match b.get(&key) {
            Some(b) if equal(&a, &b, budget)? => {}
            _ => return Ok(false),
        }
    }
    Ok(true)
}

/// Compares two values. Returns `None` for NaN and for types that are not mutually ordered.
pub(super) fn compare(a: &Value<'_>, b: &Value<'_>) -> Option<Ordering> {
    match (a, b) {
        (Value::Bool(a), Value::Bool(b)) => Some(a.cmp(b)),
        (Value::String(a), Value::String(b)) => Some((**a).cmp(&**b)),
        (Value::Bytes(a), Value::Bytes(b)) => Some(a.cmp(b)),
        (Value::Timestamp(a), Value::Timestamp(b)) => Some(a.cmp(b)),
        (Value::Duration(a), Value::Duration(b)) => Some(a.cmp(b)),
        _ => compare_numbers(a, b),
    }
}

/// Compares two numbers. An integer compared with a double is converted to the nearest double.
fn compare_numbers(a: &Value<'_>, b: &Value<'_>) -> Option<Ordering> {
    match (a, b) {
        (Value::Double(_), _) | (_, Value::Double(_)) => as_double(a)?.partial_cmp(&as_double(b)?),
        (a, b) => Some(as_integer(a)?.cmp(&as_integer(b)?)),
    }
}

fn as_integer(value: &Value<'_>) -> Option<i128> {
    match value {
        Value::Int(number) => Some(i128::from(*number)),
        Value::Uint(number) => Some(i128::from(*number)),
        _ => None,
    }
}

#[expect(clippy::cast_precision_loss, reason = "rounding to the nearest double is intended")]
fn as_double(value: &Value<'_>) -> Option<f64> {
    match value {
        Value::Double(number) => Some(*number),
        value => as_integer(value).map(|number| number as f64),
    }
}
