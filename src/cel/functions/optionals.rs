//! Optional values.

use super::{Function, function};
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::instant::Instant;
use crate::cel::value::Value;

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &["optional.of(A) -> optional(A)"],
        "An optional that contains the value.",
        |args, _| single_arg(args).map(|value| value.clone().some()),
    )
    .with_examples(&[
        ("optional.of(1).value()", "1"),
        ("optional.of(null).hasValue()", "true"),
    ]),
    function(
        &["optional.none() -> optional(A)"],
        "An empty optional.",
        none,
    )
    .with_examples(&[("optional.none().hasValue()", "false")]),
    function(
        &["optional.ofNonZeroValue(A) -> optional(A)"],
        "An optional that contains the value, or an empty one if the value is empty, false, null or zero.",
        of_non_zero_value,
    )
    .with_examples(&[
        ("optional.ofNonZeroValue('').hasValue()", "false"),
        ("optional.ofNonZeroValue('a').value()", "\"a\""),
    ]),
    function(
        &["<optional(A)>.hasValue() -> bool"],
        "Whether the optional contains a value.",
        |args, _| match args {
            [Value::Optional(held)] => Ok(Value::Bool(held.is_some())),
            _ => Err(EvalError::Unfit),
        },
    )
    .with_examples(&[("optional.of(0).hasValue()", "true")]),
    function(
        &["<optional(A)>.value() -> A"],
        "The contained value. An empty optional is an error.",
        value,
    )
    .with_examples(&[("optional.of('a').value()", "\"a\"")]),
    function(
        &["<optional(A)>.or(optional(A)) -> optional(A)"],
        "The receiver if it contains a value, otherwise the argument.",
        or,
    )
    .with_examples(&[("optional.none().or(optional.of(2)).value()", "2")])
    .short_circuit(unless_empty),
    function(
        &["<optional(A)>.orValue(A) -> A"],
        "The contained value, or the argument if the optional is empty.",
        or_value,
    )
    .with_examples(&[
        ("{'a': 1}[?'b'].orValue(0)", "0"),
        ("optional.of(1).orValue(1 / 0)", "1"),
    ])
    .short_circuit(inner_value),
    function(
        &["optional.unwrap(list(optional(A))) -> list(A)"],
        "The values of the non-empty optionals in a list.",
        unwrap,
    )
    .with_examples(&[("optional.unwrap([optional.of(1), optional.none()])", "[1]")]),
    function(
        &["<list(optional(A))>.unwrapOpt() -> list(A)"],
        "The values of the non-empty optionals in a list.",
        unwrap,
    )
    .with_examples(&[("[optional.of(1), optional.none()].unwrapOpt()", "[1]")]),
];

fn single_arg<'v, 'a>(args: &'v [Value<'a>]) -> Result<&'v Value<'a>, EvalError> {
    match args {
        [value] => Ok(value),
        _ => Err(EvalError::Unfit),
    }
}

fn none<'a>(args: &[Value<'a>], _: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [] => Ok(Value::Optional(None)),
        _ => Err(EvalError::Unfit),
    }
}

fn of_non_zero_value<'a>(args: &[Value<'a>], _: &mut CostBudget) -> EvalResult<'a> {
    let value = single_arg(args)?;
    Ok(if is_zero(value) { Value::Optional(None) } else { value.clone().some() })
}

/// Whether a value is the zero value of its type.
fn is_zero(value: &Value<'_>) -> bool {
    match value {
        Value::Null => true,
        Value::Bool(boolean) => !boolean,
        Value::Int(number) | Value::Duration(number) => *number == 0,
        Value::Uint(number) => *number == 0,
        Value::Double(number) => *number == 0.0,
        Value::String(text) => text.is_empty(),
        Value::Bytes(bytes) => bytes.is_empty(),
        Value::List(list) => list.is_empty(),
        Value::Map(map) => map.is_empty(),
        Value::Timestamp(instant) => Instant::earliest() == *instant,
        Value::Optional(_) | Value::Type(_) | Value::Opaque(_) => false,
    }
}

fn value<'a>(args: &[Value<'a>], _: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::Optional(Some(inner))] => Ok((**inner).clone()),
        [Value::Optional(None)] => Err(eval_error("cannot get the value of an empty optional")),
        _ => Err(EvalError::Unfit),
    }
}

fn or<'a>(args: &[Value<'a>], _: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [receiver, other] => Ok(unless_empty(receiver).unwrap_or_else(|| other.clone())),
        _ => Err(EvalError::Unfit),
    }
}

fn or_value<'a>(args: &[Value<'a>], _: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [receiver, other] => Ok(inner_value(receiver).unwrap_or_else(|| other.clone())),
        _ => Err(EvalError::Unfit),
    }
}

/// Returns `value` unless it is an empty optional.
fn unless_empty<'a>(value: &Value<'a>) -> Option<Value<'a>> {
    match value {
        Value::Optional(None) => None,
        receiver => Some(receiver.clone()),
    }
}

/// Returns the value inside an optional. Any other value is returned as is, as Kubernetes does for
/// a `dyn` receiver.
fn inner_value<'a>(value: &Value<'a>) -> Option<Value<'a>> {
    match value {
        Value::Optional(inner) => inner.as_deref().cloned(),
        plain => Some(plain.clone()),
    }
}

fn unwrap<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::List(list)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge(list.len())?;
    let mut values = Vec::new();
    for item in list.iter() {
        match item {
            Value::Optional(inner) => values.extend(inner.as_deref().cloned()),
            _ => return Err(EvalError::Unfit),
        }
    }
    Ok(Value::list(values))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn budget() -> CostBudget {
        CostBudget::new(10)
    }

    #[test]
    fn zero_values_are_recognized() {
        let json = serde_json::json!([null, false, 0, 0.0, -0.0, "", [], {}]);
        for value in json.as_array().into_iter().flatten() {
            assert!(is_zero(&Value::from_json(value)), "{value}");
        }
        assert!(is_zero(&Value::Uint(0)) && is_zero(&Value::Duration(0)));
        assert!(is_zero(&Value::Timestamp(Instant::earliest())));
        let json = serde_json::json!([true, 1, 0.5, " ", [null], {"a": null}]);
        for value in json.as_array().into_iter().flatten() {
            assert!(!is_zero(&Value::from_json(value)), "{value}");
        }
        assert!(!is_zero(&Value::Double(f64::NAN)));
        assert!(!is_zero(&Value::Optional(None)));
    }

    #[test]
    fn empty_optional_uses_the_fallback() {
        let one = Value::Int(1).some();
        let empty = Value::Optional(None);
        let two = Value::Int(2);
        let or_two =
            |receiver: &Value<'static>| or_value(&[receiver.clone(), two.clone()], &mut budget());
        assert!(matches!(or_two(&one), Ok(Value::Int(1))));
        assert!(matches!(or_two(&empty), Ok(Value::Int(2))));
        assert!(matches!(or_two(&Value::Int(3)), Ok(Value::Int(3))));
        let other = or(&[empty.clone(), one.clone()], &mut budget());
        assert!(matches!(other, Ok(Value::Optional(Some(_)))));
        assert!(matches!(value(&[empty], &mut budget()), Err(EvalError::Wrong(_))));
        assert_eq!(value(&[two], &mut budget()).unwrap_err(), EvalError::Unfit);
    }

    #[test]
    fn fallback_is_evaluated_lazily() {
        let environment = crate::cel::Environment::new(&[], &[]);
        let eval = |expression: &str| {
            let program = environment.compile(expression).expect(expression);
            let value = program.evaluate(&EmptyScope, &mut CostBudget::new(100));
            value.map(|value| format!("{value:?}"))
        };
        assert_eq!(eval("optional.of(1).orValue(1 / 0)").as_deref(), Ok("Int(1)"));
        assert_eq!(eval("optional.of(1).or(optional.of(1 / 0)).value()").as_deref(), Ok("Int(1)"));
        assert_eq!(eval("dyn(3).orValue(1 / 0)").as_deref(), Ok("Int(3)"));
        assert!(eval("optional.none().orValue(1 / 0)").is_err());
    }

    struct EmptyScope;

    impl<'a> crate::cel::Scope<'a> for EmptyScope {
        fn variable(&self, _: usize, _: &mut CostBudget) -> EvalResult<'a> {
            Err(EvalError::Unfit)
        }
    }
}
