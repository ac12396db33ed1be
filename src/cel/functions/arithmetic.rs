//! Arithmetic operators. There is no implicit numeric conversion, and overflow is an error.

use std::sync::Arc;

use super::elements::display_value;
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::list::List;
use crate::cel::value::Value;

pub(super) fn add<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    use Value::{Bytes, Double, Duration, Int, List, String, Timestamp, Uint};
    let sum = match args {
        [Int(a), Int(b)] => a.checked_add(*b).map(Int),
        [Uint(a), Uint(b)] => a.checked_add(*b).map(Uint),
        [Double(a), Double(b)] => Some(Double(a + b)),
        [Duration(a), Duration(b)] => a.checked_add(*b).map(Duration),
        [Timestamp(a), Duration(b)] | [Duration(b), Timestamp(a)] => a.plus(*b).map(Timestamp),
        [String(a), String(b)] => {
            budget.charge_bytes(a.len().saturating_add(b.len()))?;
            Some(Value::text([&**a, &**b].concat()))
        }
        [Bytes(a), Bytes(b)] => {
            budget.charge_bytes(a.len().saturating_add(b.len()))?;
            Some(Bytes(Arc::from([&**a, &**b].concat())))
        }
        [List(a), List(b)] => Some(List(concat_lists(a, b, budget)?)),
        _ => return Err(EvalError::Unfit),
    };
    sum.ok_or_else(|| overflow(args, "+"))
}

fn concat_lists<'a>(
    a: &List<'a>,
    b: &List<'a>,
    budget: &mut CostBudget,
) -> Result<List<'a>, EvalError> {
    if a.is_empty() {
        return Ok(b.clone());
    }
    if b.is_empty() {
        return Ok(a.clone());
    }
    budget.charge(a.len().saturating_add(b.len()))?;
    Ok(List::Built(a.iter().chain(b.iter()).collect()))
}

pub(super) fn subtract<'a>(args: &[Value<'a>], _: &mut CostBudget) -> EvalResult<'a> {
    use Value::{Double, Duration, Int, Timestamp, Uint};
    let difference = match args {
        [Int(a), Int(b)] => a.checked_sub(*b).map(Int),
        [Uint(a), Uint(b)] => a.checked_sub(*b).map(Uint),
        [Double(a), Double(b)] => Some(Double(a - b)),
        [Duration(a), Duration(b)] => a.checked_sub(*b).map(Duration),
        [Timestamp(a), Duration(b)] => {
            let earlier = b.checked_neg().and_then(|back| a.plus(back));
            earlier.map(Timestamp)
        }
        [Timestamp(a), Timestamp(b)] => a.since(*b).map(Duration),
        _ => return Err(EvalError::Unfit),
    };
    difference.ok_or_else(|| overflow(args, "-"))
}

pub(super) fn multiply<'a>(args: &[Value<'a>], _: &mut CostBudget) -> EvalResult<'a> {
    let product = match args {
        [Value::Int(a), Value::Int(b)] => a.checked_mul(*b).map(Value::Int),
        [Value::Uint(a), Value::Uint(b)] => a.checked_mul(*b).map(Value::Uint),
        [Value::Double(a), Value::Double(b)] => Some(Value::Double(a * b)),
        _ => return Err(EvalError::Unfit),
    };
    product.ok_or_else(|| overflow(args, "*"))
}

pub(super) fn divide<'a>(args: &[Value<'a>], _: &mut CostBudget) -> EvalResult<'a> {
    let quotient = match args {
        [Value::Int(_), Value::Int(0)] | [Value::Uint(_), Value::Uint(0)] => {
            return Err(division_by_zero(args, "/"));
        }
        [Value::Int(a), Value::Int(b)] => a.checked_div(*b).map(Value::Int),
        [Value::Uint(a), Value::Uint(b)] => a.checked_div(*b).map(Value::Uint),
        [Value::Double(a), Value::Double(b)] => Some(Value::Double(a / b)),
        _ => return Err(EvalError::Unfit),
    };
    quotient.ok_or_else(|| overflow(args, "/"))
}

pub(super) fn remainder<'a>(args: &[Value<'a>], _: &mut CostBudget) -> EvalResult<'a> {
    let rest = match args {
        [Value::Int(_), Value::Int(0)] | [Value::Uint(_), Value::Uint(0)] => {
            return Err(division_by_zero(args, "%"));
        }
        [Value::Int(a), Value::Int(b)] => a.checked_rem(*b).map(Value::Int),
        [Value::Uint(a), Value::Uint(b)] => a.checked_rem(*b).map(Value::Uint),
        _ => return Err(EvalError::Unfit),
    };
    rest.ok_or_else(|| overflow(args, "%"))
}

pub(super) fn negate<'a>(args: &[Value<'a>], _: &mut CostBudget) -> EvalResult<'a> {
    let negative = match args {
        [Value::Int(number)] => number.checked_neg().map(Value::Int),
        [Value::Double(number)] => Some(Value::Double(-number)),
        // No overload declares this, but Kubernetes negates a duration whose static type is `dyn`.
        [Value::Duration(nanos)] => nanos.checked_neg().map(Value::Duration),
        _ => return Err(EvalError::Unfit),
    };
    negative.ok_or_else(|| overflow(args, "-"))
}

fn division_by_zero(args: &[Value<'_>], operator: &str) -> EvalError {
    eval_error(format!("division by zero: {}", format_operation(args, operator)))
}

fn overflow(args: &[Value<'_>], operator: &str) -> EvalError {
    eval_error(format!("out of range: {}", format_operation(args, operator)))
}

fn format_operation(args: &[Value<'_>], operator: &str) -> String {
    match args {
        [a, b] => format!("{} {operator} {}", display_value(a), display_value(b)),
        args => format!("{operator}({})", args.iter().map(display_value).collect::<String>()),
    }
}

#[cfg(test)]
mod tests {
    use super::super::FunctionImpl;
    use super::*;

    fn apply_to_ints(run: FunctionImpl, a: i64, b: i64) -> Option<i64> {
        match run(&[Value::Int(a), Value::Int(b)], &mut CostBudget::new(0)) {
            Ok(Value::Int(result)) => Some(result),
            _ => None,
        }
    }

    #[test]
    fn integer_overflow_is_an_error() {
        let min = i64::MIN;
        let max = i64::MAX;
        assert_eq!(apply_to_ints(add, max, 1), None);
        assert_eq!(apply_to_ints(add, max, -1), Some(max - 1));
        assert_eq!(apply_to_ints(subtract, 0, min), None);
        assert_eq!(apply_to_ints(multiply, max, -1), Some(-max));
        assert_eq!(apply_to_ints(multiply, min, -1), None);
        assert_eq!(apply_to_ints(divide, min, -1), None);
        assert_eq!(apply_to_ints(remainder, min, -1), None);
        assert_eq!(apply_to_ints(divide, -7, 2), Some(-3));
        assert_eq!(apply_to_ints(remainder, -7, 4), Some(-3));
    }

    #[test]
    fn errors_name_the_operation() {
        let fail = |run: FunctionImpl, args: &[Value<'_>]| {
            run(args, &mut CostBudget::new(0)).unwrap_err().to_string()
        };
        let ints = [Value::Int(7), Value::Int(0)];
        assert_eq!(fail(divide, &ints), "division by zero: 7 / 0");
        assert_eq!(fail(remainder, &ints), "division by zero: 7 % 0");
        let uints = [Value::Uint(1), Value::Uint(2)];
        assert_eq!(fail(subtract, &uints), "out of range: 1u - 2u");
        let min = [Value::Int(i64::MIN)];
        assert_eq!(fail(negate, &min), "out of range: -(-9223372036854775808)");
        let mixed = [Value::Int(1), Value::Double(2.0)];
        assert_eq!(fail(add, &mixed), EvalError::Unfit.to_string());
    }

    #[test]
    fn doubles_divide_by_zero_to_infinity() {
        let args = [Value::Double(1.0), Value::Double(0.0)];
        let quotient = divide(&args, &mut CostBudget::new(0));
        assert!(matches!(quotient, Ok(Value::Double(f64::INFINITY))));
    }

    #[test]
    fn concatenation_is_charged_before_allocating() {
        let text = Value::text("a".repeat(100));
        let args = [text.clone(), text];
        assert_eq!(add(&args, &mut CostBudget::new(19)).unwrap_err(), EvalError::Exhausted);
        assert!(
            matches!(add(&args, &mut CostBudget::new(20)), Ok(Value::String(both)) if both.len() == 200)
        );
    }
}
