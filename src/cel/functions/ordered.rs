//! Ordering and summing of list elements.
//!
//! Elements that are not mutually ordered, such as a string and a number in one JSON array, are not
//! an error where Kubernetes tolerates them: neither sorts before the other.

use std::cmp::Ordering;
use std::mem::discriminant;

use super::arithmetic::add;
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::order::compare;
use crate::cel::types::Type;
use crate::cel::value::Value;

pub(super) fn is_sorted<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::List(list)] = args else {
        return Err(EvalError::Unfit);
    };
    let mut left: Option<Value<'a>> = None;
    for right in list.iter() {
        charge_comparison(&right, budget)?;
        if left.is_some_and(|left| compare(&left, &right) == Some(Ordering::Greater)) {
            return Ok(Value::Bool(false));
        }
        left = Some(right);
    }
    Ok(Value::Bool(true))
}

pub(super) fn min<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    extreme(args, Ordering::Less, budget)
}

pub(super) fn max<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    extreme(args, Ordering::Greater, budget)
}

/// Returns the first minimum or maximum, depending on `side`.
fn extreme<'a>(args: &[Value<'a>], side: Ordering, budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::List(list)] = args else {
        return Err(EvalError::Unfit);
    };
    let mut best: Option<Value<'a>> = None;
    for item in list.iter() {
        charge_comparison(&item, budget)?;
        match &best {
            Some(best) if compare(&item, best) != Some(side) => {}
            _ => best = Some(item),
        }
    }
    best.ok_or_else(|| eval_error("cannot take the minimum or maximum of an empty list"))
}

/// Charges for comparing a value. Rejects a value of an unordered type.
fn charge_comparison(value: &Value<'_>, budget: &mut CostBudget) -> Result<(), EvalError> {
    budget.charge(1)?;
    match value {
        Value::String(text) => budget.charge_bytes(text.len()),
        Value::Bytes(bytes) => budget.charge_bytes(bytes.len()),
        Value::Bool(_)
        | Value::Int(_)
        | Value::Uint(_)
        | Value::Double(_)
        | Value::Timestamp(_)
        | Value::Duration(_) => Ok(()),
        _ => Err(EvalError::Unfit),
    }
}

/// Sums a list. The type checker appends the [`zero`] of the element type as the result for an
/// empty list.
pub(super) fn sum<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let (list, zero) = match args {
        [Value::List(list)] => (list, Value::Int(0)),
        [Value::List(list), zero] => (list, zero.clone()),
        _ => return Err(EvalError::Unfit),
    };
    let mut sum = match list.get(0) {
        None => zero,
        Some(Value::Int(_)) => Value::Int(0),
        Some(Value::Uint(_)) => Value::Uint(0),
        Some(Value::Double(_)) => Value::Double(0.0),
        Some(Value::Duration(_)) => Value::Duration(0),
        Some(_) => return Err(EvalError::Unfit),
    };
    for item in list.iter() {
        budget.charge(1)?;
        sum = add(&[sum, item], budget)?;
    }
    Ok(sum)
}

/// Returns the sum of an empty list of `ty`, which is an int if the type is unknown.
pub(in crate::cel) fn zero(ty: &Type) -> Value<'static> {
    match ty {
        Type::Uint => Value::Uint(0),
        Type::Double => Value::Double(0.0),
        Type::Duration => Value::Duration(0),
        _ => Value::Int(0),
    }
}

pub(super) fn sort<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::List(list)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge(list.len())?;
    sort_by_keys(list.iter().map(|key| (key.clone(), key)).collect(), budget)
}

/// Sorts (key, value) pairs by key and returns the values. All keys must have the same type. The
/// sort is stable.
pub(in crate::cel) fn sort_by_keys<'a>(
    mut pairs: Vec<(Value<'a>, Value<'a>)>,
    budget: &mut CostBudget,
) -> EvalResult<'a> {
    let steps = pairs.len().checked_ilog2().unwrap_or(0);
    for (key, _) in &pairs {
        // Sorting needs a total order, so check for one first.
        check_sortable(&pairs, key)?;
        for _ in 0..=steps {
            charge_comparison(key, budget)?;
        }
    }
    pairs.sort_by(|(a, _), (b, _)| compare(a, b).unwrap_or(Ordering::Equal));
    let values = pairs.into_iter().map(|(_, value)| value);
    Ok(Value::list(values.collect()))
}

/// Checks that `key` has the same type as the first key and is not NaN.
fn check_sortable(pairs: &[(Value<'_>, Value<'_>)], key: &Value<'_>) -> Result<(), EvalError> {
    if matches!(key, Value::Double(number) if number.is_nan()) {
        return Err(eval_error("cannot sort NaN"));
    }
    match pairs.first() {
        Some((first, _)) if discriminant(first) != discriminant(key) => {
            let first = first.type_name();
            let ty = key.type_name();
            Err(eval_error(format!("cannot sort values of mixed types \"{first}\" and \"{ty}\"")))
        }
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(
        run: crate::cel::functions::FunctionImpl,
        items: &[Value<'static>],
    ) -> Result<String, EvalError> {
        let list = Value::list(items.to_vec());
        run(&[list], &mut CostBudget::new(1_000)).map(|value| format!("{value:?}"))
    }

    fn strings(items: &[&'static str]) -> Vec<Value<'static>> {
        items.iter().map(|item| Value::text(*item)).collect()
    }

    #[test]
    fn mutually_unordered_values_are_treated_as_ties() {
        let mixed = [Value::Int(1), Value::text("a"), Value::Int(0)];
        assert_eq!(run(is_sorted, &mixed).unwrap(), "Bool(true)");
        assert_eq!(run(max, &mixed[..2]).unwrap(), "Int(1)");
        let nan = [Value::Double(f64::NAN), Value::Double(1.0)];
        assert_eq!(run(max, &nan).unwrap(), "Double(NaN)");
    }

    #[test]
    fn unordered_element_type_is_rejected() {
        for unordered in [Value::Null, Value::list(Vec::new()), Value::Type("int")] {
            let items = [Value::Int(1), unordered];
            for function in [is_sorted, min, max, sum] {
                assert_eq!(run(function, &items), Err(EvalError::Unfit));
            }
            assert!(run(sort, &items).is_err());
            assert!(run(sort, &items[1..]).is_err());
        }
    }

    #[test]
    fn numbers_of_two_types_are_compared_but_neither_added_nor_sorted() {
        let items = [Value::Int(1), Value::Double(2.0)];
        assert_eq!(run(max, &items).unwrap(), "Double(2.0)");
        assert_eq!(run(sum, &items), Err(EvalError::Unfit));
        assert!(run(sort, &items).is_err());
    }

    #[test]
    fn sum_overflow_is_an_error() {
        for (limit, one) in [
            (Value::Int(i64::MAX), Value::Int(1)),
            (Value::Uint(u64::MAX), Value::Uint(1)),
            (Value::Duration(i64::MIN), Value::Duration(-1)),
        ] {
            assert!(matches!(run(sum, &[limit, one]), Err(EvalError::Wrong(_))));
        }
    }

    #[test]
    fn min_and_max_of_empty_list_are_errors() {
        assert!(matches!(run(min, &[]), Err(EvalError::Wrong(_))));
        assert!(matches!(run(max, &[]), Err(EvalError::Wrong(_))));
        assert_eq!(run(sum, &[]).unwrap(), "Int(0)");
    }

    #[test]
    fn sum_of_empty_list_has_the_element_type() {
        for ty in [Type::Uint, Type::Double, Type::Duration, Type::Dyn] {
            let args = [Value::list(Vec::new()), zero(&ty)];
            let sum = sum(&args, &mut CostBudget::new(10)).unwrap();
            assert_eq!(format!("{sum:?}"), format!("{:?}", zero(&ty)));
        }
    }

    #[test]
    fn uppercase_sorts_before_lowercase() {
        let sorted = run(sort, &strings(&["b", "a", "B"])).unwrap();
        assert_eq!(sorted, r#"List([String("B"), String("a"), String("b")])"#);
    }

    #[test]
    fn sort_rejects_nan() {
        let nan = [Value::Double(2.0), Value::Double(f64::NAN), Value::Double(1.0)];
        assert!(matches!(run(sort, &nan), Err(EvalError::Wrong(_))));
    }

    #[test]
    fn sort_cost_grows_with_string_length() {
        let cost = |items: &[&'static str]| {
            let mut budget = CostBudget::new(100_000);
            sort(&[Value::list(strings(items))], &mut budget).unwrap();
            100_000 - budget.remaining()
        };
        let long: &'static str = "a".repeat(1_000).leak();
        assert!(cost(&[long, long]) > cost(&["a", "a"]) + 100);
    }
}
