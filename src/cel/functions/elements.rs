//! Membership tests and indexing on lists and maps.

use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::list::List;
use crate::cel::order;
use crate::cel::value::Value;

pub(super) fn is_in<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [value, Value::List(list)] => list_contains(value, list, budget).map(Value::Bool),
        [key, Value::Map(map)] => {
            charge_lookup(key, budget)?;
            Ok(Value::Bool(map.get(key).is_some()))
        }
        _ => Err(EvalError::Unfit),
    }
}

/// Whether `list` contains an element equal to `value`.
pub(super) fn list_contains(
    value: &Value<'_>,
    list: &List<'_>,
    budget: &mut CostBudget,
) -> Result<bool, EvalError> {
    for element in list.iter() {
        if order::equal(value, &element, budget)? {
            return Ok(true);
        }
    }
    Ok(false)
}

pub(super) fn index<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [container, key] => lookup(container, key, budget)?.ok_or_else(|| no_such_element(key)),
        _ => Err(EvalError::Unfit),
    }
}

/// Returns the element at a list index or map key, if there is one.
pub(in crate::cel) fn lookup<'a>(
    container: &Value<'a>,
    key: &Value<'a>,
    budget: &mut CostBudget,
) -> Result<Option<Value<'a>>, EvalError> {
    match (container, key) {
        (Value::List(list), Value::Int(_) | Value::Uint(_) | Value::Double(_)) => {
            Ok(to_index(key).and_then(|position| list.get(position)))
        }
        (Value::Map(map), key) if is_key(key) => {
            charge_lookup(key, budget)?;
            Ok(map.get(key))
        }
        _ => Err(EvalError::Unfit),
    }
}

/// Whether a value can be used in a lookup. A `dyn` double matches the numerically equal key.
pub(in crate::cel) fn is_key(value: &Value<'_>) -> bool {
    matches!(
        value,
        Value::String(_) | Value::Bool(_) | Value::Int(_) | Value::Uint(_) | Value::Double(_)
    )
}

/// Converts a number to a list index. A `dyn` index may also be a uint or an integral double.
fn to_index(key: &Value<'_>) -> Option<usize> {
    match key {
        Value::Int(position) => usize::try_from(*position).ok(),
        Value::Uint(position) => usize::try_from(*position).ok(),
        #[expect(clippy::cast_possible_truncation, reason = "the cast saturates")]
        Value::Double(position) if position.fract() == 0.0 => {
            usize::try_from(*position as i128).ok()
        }
        _ => None,
    }
}

fn charge_lookup(key: &Value<'_>, budget: &mut CostBudget) -> Result<(), EvalError> {
    match key {
        Value::String(key) => budget.charge_bytes(key.len()),
        _ => Ok(()),
    }
}

/// Creates the error for a missing list index or map key.
pub(in crate::cel) fn no_such_element(key: &Value<'_>) -> EvalError {
    let key = display_value(key);
    eval_error(format!("no such key or index `[{key}]`"))
}

/// Formats a value for an error message.
pub(in crate::cel) fn display_value(value: &Value<'_>) -> String {
    match value {
        Value::Bool(boolean) => boolean.to_string(),
        Value::Int(number) => number.to_string(),
        Value::Uint(number) => format!("{number}u"),
        Value::Double(number) => number.to_string(),
        Value::String(text) => format!("{:?}", text.chars().take(100).collect::<String>()),
        other => format!("a {}", other.type_name()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cel::map::{Map, MapKey};

    fn at<'a>(container: &Value<'a>, position: Value<'a>) -> EvalResult<'a> {
        index(&[container.clone(), position], &mut CostBudget::new(100))
    }

    #[test]
    fn lists_are_indexed_by_integral_numbers() {
        let list = Value::list(vec![Value::Int(3), Value::Int(1)]);
        for position in [Value::Int(1), Value::Uint(1), Value::Double(1.0)] {
            assert!(matches!(at(&list, position), Ok(Value::Int(1))));
        }
        for position in [
            Value::Int(-1),
            Value::Int(2),
            Value::Double(-1.0),
            Value::Double(0.5),
            Value::Double(1e300),
            Value::Double(f64::NAN),
        ] {
            assert!(matches!(at(&list, position), Err(EvalError::Wrong(_))));
        }
        assert_eq!(at(&list, Value::text("0")).unwrap_err(), EvalError::Unfit);
        let error = at(&list, Value::Int(5)).unwrap_err().to_string();
        assert_eq!(error, "no such key or index `[5]`");
    }

    #[test]
    fn map_lookup_matches_numerically_equal_keys() {
        let key = MapKey::new(Value::Int(1)).unwrap();
        let map = Value::Map(Map::build(vec![(key, Value::Bool(true))]).unwrap());
        for key in [Value::Int(1), Value::Uint(1), Value::Double(1.0)] {
            assert!(matches!(at(&map, key), Ok(Value::Bool(true))));
        }
        for key in [Value::Double(1.5), Value::text("1"), Value::Bool(true)] {
            assert!(matches!(at(&map, key), Err(EvalError::Wrong(_))));
        }
        for key in [Value::Null, Value::list(vec![])] {
            assert_eq!(at(&map, key).unwrap_err(), EvalError::Unfit);
        }
        let error = at(&map, Value::text("x")).unwrap_err().to_string();
        assert_eq!(error, "no such key or index `[\"x\"]`");
    }

    #[test]
    fn map_lookup_is_charged_by_key_length() {
        let map = Value::Map(Map::build(vec![]).unwrap());
        let key = Value::text("a".repeat(2_000));
        assert_eq!(at(&map, key).unwrap_err(), EvalError::Exhausted);
    }

    #[test]
    fn list_membership_uses_cel_equality() {
        let list = Value::list(vec![Value::Int(3), Value::text("a")]);
        let has = |value| is_in(&[value, list.clone()], &mut CostBudget::new(100));
        assert!(matches!(has(Value::Double(3.0)), Ok(Value::Bool(true))));
        assert!(matches!(has(Value::text("b")), Ok(Value::Bool(false))));
    }
}
