//! Set operations on lists, which ignore order and duplicates.

use super::elements::list_contains;
use super::{Function, function};
use crate::cel::budget::{CostBudget, EvalError, EvalResult};
use crate::cel::list::List;
use crate::cel::value::Value;

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &["sets.contains(list(A), list(A)) -> bool"],
        "Whether the first list contains every element of the second.",
        contains,
    )
    .with_examples(&[
        ("sets.contains([], [])", "true"),
        ("sets.contains([], [1])", "false"),
        ("sets.contains([1, 2, 3, 4], [2, 3])", "true"),
        ("sets.contains([1, 2, 3], [dyn(1.0), dyn(2u), dyn(3)])", "true"),
    ]),
    function(
        &["sets.equivalent(list(A), list(A)) -> bool"],
        "Whether two lists contain the same elements, ignoring order and duplicates.",
        equivalent,
    )
    .with_examples(&[
        ("sets.equivalent([], [])", "true"),
        ("sets.equivalent([1], [1, 1])", "true"),
        ("sets.equivalent([1], [dyn(1u), dyn(1.0)])", "true"),
        ("sets.equivalent([1, 2, 3], [dyn(3u), dyn(2.0), dyn(1)])", "true"),
        ("sets.equivalent([1], [1, 2])", "false"),
    ]),
    function(
        &["sets.intersects(list(A), list(A)) -> bool"],
        "Whether two lists have an element in common.",
        intersects,
    )
    .with_examples(&[
        ("sets.intersects([1], [])", "false"),
        ("sets.intersects([1], [1, 2])", "true"),
        ("sets.intersects([[1], [2, 3]], [[1, 2], [2, 3]])", "true"),
    ]),
];

fn contains<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::List(superset), Value::List(subset)] = args else {
        return Err(EvalError::Unfit);
    };
    Ok(Value::Bool(contains_all(superset, subset, budget)?))
}

fn equivalent<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::List(a), Value::List(b)] = args else {
        return Err(EvalError::Unfit);
    };
    Ok(Value::Bool(contains_all(a, b, budget)? && contains_all(b, a, budget)?))
}

fn intersects<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::List(a), Value::List(b)] = args else {
        return Err(EvalError::Unfit);
    };
    for item in a.iter() {
        budget.charge(1)?;
        if list_contains(&item, b, budget)? {
            return Ok(Value::Bool(true));
        }
    }
    Ok(Value::Bool(false))
}

fn contains_all(
    superset: &List<'_>,
    subset: &List<'_>,
    budget: &mut CostBudget,
) -> Result<bool, EvalError> {
    for item in subset.iter() {
        budget.charge(1)?;
        if !list_contains(&item, superset, budget)? {
            return Ok(false);
        }
    }
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn numbers(items: &[f64]) -> Value<'static> {
        Value::list(items.iter().copied().map(Value::Double).collect())
    }

    #[test]
    fn nan_is_in_no_set() {
        let nan = numbers(&[f64::NAN]);
        for function in FUNCTIONS {
            let result = (function.run)(&[nan.clone(), nan.clone()], &mut CostBudget::new(100));
            assert!(matches!(result, Ok(Value::Bool(false))));
        }
    }

    #[test]
    fn set_functions_reject_non_lists() {
        for function in FUNCTIONS {
            for invalid in [Value::text("a"), Value::Null] {
                let result =
                    (function.run)(&[numbers(&[1.0]), invalid.clone()], &mut CostBudget::new(100));
                assert!(matches!(result, Err(EvalError::Unfit)));
                let result = (function.run)(&[invalid, numbers(&[1.0])], &mut CostBudget::new(100));
                assert!(matches!(result, Err(EvalError::Unfit)));
            }
        }
    }

    #[test]
    fn every_comparison_is_charged() {
        let a = numbers(&[1.0; 50]);
        let b = numbers(&[2.0; 50]);
        let result = intersects(&[a, b], &mut CostBudget::new(2_000));
        assert!(matches!(result, Err(EvalError::Exhausted)));
    }
}
