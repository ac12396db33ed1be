//! Operators. `&&`, `||`, `?:` and optional selection are not functions, because they do not
//! evaluate all of their operands.

use std::cmp::Ordering;

use super::arithmetic::{add, divide, multiply, negate, remainder, subtract};
use super::elements::{index, is_in};

use super::{Function, function};
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::order;
use crate::cel::value::Value;

/// Expands to the overload signatures of a comparison operator.
macro_rules! comparison {
    ($name:literal) => {
        &[
            concat!($name, "(bool, bool) -> bool"),
            concat!($name, "(int, int) -> bool"),
            concat!($name, "(int, uint) -> bool"),
            concat!($name, "(int, double) -> bool"),
            concat!($name, "(uint, int) -> bool"),
            concat!($name, "(uint, uint) -> bool"),
            concat!($name, "(uint, double) -> bool"),
            concat!($name, "(double, int) -> bool"),
            concat!($name, "(double, uint) -> bool"),
            concat!($name, "(double, double) -> bool"),
            concat!($name, "(string, string) -> bool"),
            concat!($name, "(bytes, bytes) -> bool"),
            concat!($name, "(timestamp, timestamp) -> bool"),
            concat!($name, "(duration, duration) -> bool"),
        ]
    };
}

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &[
            "_+_(int, int) -> int",
            "_+_(uint, uint) -> uint",
            "_+_(double, double) -> double",
            "_+_(string, string) -> string",
            "_+_(bytes, bytes) -> bytes",
            "_+_(list(A), list(A)) -> list(A)",
            "_+_(duration, duration) -> duration",
            "_+_(duration, timestamp) -> timestamp",
            "_+_(timestamp, duration) -> timestamp",
        ],
        "Adds two numbers or time values, or concatenates two strings, byte sequences or lists.",
        add,
    )
    .with_examples(&[
        ("1 + 2", "3"),
        ("'a' + 'b'", "\"ab\""),
        ("[1] + [2, 3]", "[1, 2, 3]"),
        ("duration('1h') + duration('30m') == duration('90m')", "true"),
    ]),
    function(
        &[
            "_-_(int, int) -> int",
            "_-_(uint, uint) -> uint",
            "_-_(double, double) -> double",
            "_-_(duration, duration) -> duration",
            "_-_(timestamp, duration) -> timestamp",
            "_-_(timestamp, timestamp) -> duration",
        ],
        "Subtracts two numbers or time values.",
        subtract,
    )
    .with_examples(&[
        ("1 - 2", "-1"),
        (
            "timestamp('2026-01-02T00:00:00Z') - timestamp('2026-01-01T00:00:00Z') == duration('24h')",
            "true",
        ),
    ]),
    function(
        &[
            "_*_(int, int) -> int",
            "_*_(uint, uint) -> uint",
            "_*_(double, double) -> double",
        ],
        "Multiplies two numbers.",
        multiply,
    )
    .with_examples(&[("3 * 4", "12"), ("1.5 * 2.0 == 3.0", "true")]),
    function(
        &[
            "_/_(int, int) -> int",
            "_/_(uint, uint) -> uint",
            "_/_(double, double) -> double",
        ],
        "Divides two numbers. Integer division truncates.",
        divide,
    )
    .with_examples(&[("7 / 2", "3"), ("-7 / 2", "-3"), ("7.0 / 2.0", "3.5")]),
    function(
        &["_%_(int, int) -> int", "_%_(uint, uint) -> uint"],
        "The remainder of a division, with the sign of the dividend.",
        remainder,
    )
    .with_examples(&[("7 % 4", "3"), ("-7 % 4", "-3")]),
    function(
        &["-_(int) -> int", "-_(double) -> double"],
        "Negates a number.",
        negate,
    )
    .with_examples(&[("-(3)", "-3"), ("-(2.5)", "-2.5")]),
    function(&["!_(bool) -> bool"], "Logical NOT.", not).with_examples(&[("!true", "false")]),
    function(
        &["_==_(A, A) -> bool"],
        "Whether two values are equal. Lists and maps are compared element by element.",
        equal,
    )
    .with_examples(&[("[1, 2] == [1, 2]", "true"), ("dyn(1) == 1.0", "true")]),
    function(
        &["_!=_(A, A) -> bool"],
        "Whether two values differ.",
        |args, budget| invert(&equal(args, budget)?),
    )
    .with_examples(&[("'a' != 'b'", "true")]),
    function(comparison!("_<_"), "Whether the left operand is less than the right.", |args, budget| {
        Ok(Value::Bool(order(args, budget)?.is_lt()))
    })
    .with_examples(&[("1 < 2", "true"), ("1 < 1.5", "true"), ("'a' < 'B'", "false")]),
    function(
        comparison!("_<=_"),
        "Whether the left operand is less than or equal to the right.",
        |args, budget| Ok(Value::Bool(order(args, budget)?.is_le())),
    )
    .with_examples(&[("2 <= 2u", "true")]),
    function(comparison!("_>_"), "Whether the left operand is greater than the right.", |args, budget| {
        Ok(Value::Bool(order(args, budget)?.is_gt()))
    })
    .with_examples(&[("duration('90s') > duration('1m')", "true")]),
    function(
        comparison!("_>=_"),
        "Whether the left operand is greater than or equal to the right.",
        |args, budget| Ok(Value::Bool(order(args, budget)?.is_ge())),
    )
    .with_examples(&[("'b' >= 'a'", "true")]),
    function(
        &["@in(A, list(A)) -> bool", "@in(A, map(A, B)) -> bool"],
        "Whether a list contains the element, or a map contains the key.",
        is_in,
    )
    .with_examples(&[("2 in [1, 2]", "true"), ("'a' in {'b': 1}", "false")]),
    function(
        &["_[_](list(A), int) -> A", "_[_](map(A, B), A) -> B"],
        "The element at a zero-based list index or at a map key. A missing index or key is an error.",
        index,
    )
    .with_examples(&[("[3, 1, 2][1]", "1"), ("{'a': 5}['a']", "5")]),
];

fn not<'a>(args: &[Value<'a>], _: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [operand] => invert(operand),
        _ => Err(EvalError::Unfit),
    }
}

fn invert<'a>(operand: &Value<'_>) -> EvalResult<'a> {
    match operand {
        Value::Bool(operand) => Ok(Value::Bool(!operand)),
        _ => Err(EvalError::Unfit),
    }
}

fn equal<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [a, b] => Ok(Value::Bool(order::equal(a, b, budget)?)),
        _ => Err(EvalError::Unfit),
    }
}

fn order(args: &[Value<'_>], budget: &mut CostBudget) -> Result<Ordering, EvalError> {
    let [a, b] = args else {
        return Err(EvalError::Unfit);
    };
    match (a, b) {
        (Value::String(a), Value::String(b)) => budget.charge_bytes(a.len().min(b.len()))?,
        (Value::Bytes(a), Value::Bytes(b)) => budget.charge_bytes(a.len().min(b.len()))?,
        _ => {}
    }
    order::compare(a, b).ok_or_else(|| unordered(args))
}

/// Returns the error for two unordered values: one is NaN, or their types are not comparable.
fn unordered(args: &[Value<'_>]) -> EvalError {
    let number =
        |value: &Value<'_>| matches!(value, Value::Int(_) | Value::Uint(_) | Value::Double(_));
    if args.iter().all(number) {
        eval_error("NaN values cannot be ordered")
    } else {
        EvalError::Unfit
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compared(a: Value<'_>, b: Value<'_>) -> Result<Ordering, EvalError> {
        order(&[a, b], &mut CostBudget::new(100))
    }

    #[test]
    fn numbers_are_compared_across_types() {
        use Value::{Double, Int, Uint};
        let less = Ok(Ordering::Less);
        assert_eq!(compared(Int(-1), Uint(u64::MAX)), less);
        assert_eq!(compared(Int(1), Double(1.5)), less);
        assert_eq!(compared(Uint(u64::MAX), Double(18_446_744_073_709_590_000.0)), less);
        let near = compared(Int(i64::MAX), Double(9_223_372_036_854_775_808.0));
        assert_eq!(near, Ok(Ordering::Equal));
    }

    #[test]
    fn nan_and_mismatched_types_are_unordered() {
        let nan = compared(Value::Double(f64::NAN), Value::Int(1));
        assert!(matches!(nan, Err(EvalError::Wrong(_))));
        assert_eq!(compared(Value::Int(1), Value::text("1")), Err(EvalError::Unfit));
        assert_eq!(compared(Value::Null, Value::Null), Err(EvalError::Unfit));
    }
}
