//! The Kubernetes quantity library, for values such as `500m` and `1Gi`.

mod decimal;
mod notation;
mod amount;

use std::borrow::Cow;
use std::cmp::Ordering;
use std::sync::Arc;

use amount::Amount;
use notation::Notation;

use super::opaque::Opaque;
use super::{Function, LiteralHandling, function};
use crate::cel::budget::eval_error;
use crate::cel::{CostBudget, EvalError, EvalResult, Value};

/// A resource quantity. Equality is by value, regardless of notation.
#[derive(Debug, Clone)]
pub struct Quantity {
    amount: Amount,
    /// Whether this is the result of `add` or `sub`.
    computed: bool,
}

impl PartialEq for Quantity {
    fn eq(&self, other: &Self) -> bool {
        self.amount.compare(&other.amount).is_eq()
    }
}

impl Quantity {
    /// Compares two quantities and charges for it.
    pub(super) fn order(
        &self,
        other: &Self,
        budget: &mut CostBudget,
    ) -> Result<Ordering, EvalError> {
        self.charge(budget)?;
        other.charge(budget)?;
        Ok(self.amount.compare(&other.amount))
    }

    /// Whether two quantities are equal. As in Kubernetes, `==` fails if its right operand is the
    /// result of `add` or `sub`.
    pub(super) fn equal(&self, other: &Self, budget: &mut CostBudget) -> Result<bool, EvalError> {
        if other.computed {
            return Err(eval_error(
                "the result of 'add' or 'sub' cannot be the right operand of '=='; put it on the left or use 'compareTo'",
            ));
        }
        Ok(self.order(other, budget)?.is_eq())
    }

    /// Charges for scanning the digits.
    fn charge(&self, budget: &mut CostBudget) -> Result<(), EvalError> {
        budget.charge_bytes(self.amount.length())
    }
}

pub(super) const FUNCTIONS: &[Function] = &[
    function(&["quantity(string) -> Quantity"], "Parses a quantity.", quantity)
        .with_examples(&[
            ("quantity('1.5G') == quantity('1500M')", "true"),
            ("quantity('1Ki') == quantity('1024')", "true"),
            ("quantity('1e3') == quantity('1k')", "true"),
        ])
        .literal(LiteralHandling::Folded),
    function(&["isQuantity(string) -> bool"], "Whether the string is a valid quantity.", is_quantity)
        .with_examples(&[
            ("isQuantity('1.3G')", "true"),
            ("isQuantity('1.3Gi')", "true"),
            ("isQuantity('1,3G')", "false"),
            ("isQuantity('10000k')", "true"),
            ("isQuantity('200K')", "false"),
            ("isQuantity('Three')", "false"),
        ])
        .literal(LiteralHandling::Folded),
    function(
        &["sign(Quantity) -> int"],
        "1 if the quantity is positive, 0 if it is zero, and -1 if it is negative. This is a global function, not a member function.",
        sign,
    )
    .with_examples(&[("sign(quantity('50k'))", "1"), ("sign(quantity('-1m'))", "-1")]),
    function(
        &["<Quantity>.isInteger() -> bool"],
        "Whether `asInteger` succeeds.",
        is_integer,
    )
    .with_examples(&[
        ("quantity('50000000G').isInteger()", "true"),
        ("quantity('50k').isInteger()", "true"),
        ("quantity('9999999999999999999999999999999999999G').isInteger()", "false"),
        ("quantity('1.0').isInteger()", "false"),
    ]),
    function(
        &["<Quantity>.asInteger() -> int"],
        "The quantity as an int. Fails if the quantity has a fraction, is written with one, or \
         is very large, which includes every value in `Pi` or `Ei`.",
        as_integer,
    )
    .with_examples(&[("quantity('50k').asInteger()", "50000")]),
    function(
        &["<Quantity>.asApproximateFloat() -> double"],
        "The quantity as a double, possibly with loss of precision.",
        as_approximate_float,
    )
    .with_examples(&[
        ("quantity('500m').asApproximateFloat()", "0.5"),
        ("quantity('50k').sub(20000).asApproximateFloat()", "30000.0"),
    ]),
    function(
        &["<Quantity>.add(Quantity) -> Quantity", "<Quantity>.add(int) -> Quantity"],
        "The sum. The result can be compared with `compareTo`, but can only be the left operand of `==`.",
        add,
    )
    .with_examples(&[
        ("quantity('50k').add(quantity('20k')) == quantity('70k')", "true"),
        ("quantity('50k').add(20) == quantity('50020')", "true"),
        ("quantity('50k').add(20).sub(quantity('100k')).sub(-50000) == quantity('20')", "true"),
    ]),
    function(
        &["<Quantity>.sub(Quantity) -> Quantity", "<Quantity>.sub(int) -> Quantity"],
        "The difference. The result has the same comparison restriction as that of `add`.",
        sub,
    )
    .with_examples(&[
        ("quantity('50k').sub(quantity('20k')) == quantity('30k')", "true"),
        ("quantity('50k').sub(20000) == quantity('30k')", "true"),
    ]),
    function(
        &["<Quantity>.isLessThan(Quantity) -> bool", "<Semver>.isLessThan(Semver) -> bool"],
        "Whether a quantity or version is less than another.",
        is_less_than,
    )
    .with_examples(&[
        ("quantity('50M').isLessThan(quantity('100M'))", "true"),
        ("quantity('100M').isLessThan(quantity('50M'))", "false"),
        ("semver('1.2.3').isLessThan(semver('1.10.0'))", "true"),
        ("semver('1.0.0-rc.1').isLessThan(semver('1.0.0'))", "true"),
    ]),
    function(
        &["<Quantity>.isGreaterThan(Quantity) -> bool", "<Semver>.isGreaterThan(Semver) -> bool"],
        "Whether a quantity or version is greater than another.",
        is_greater_than,
    )
    .with_examples(&[
        ("quantity('150Mi').isGreaterThan(quantity('100Mi'))", "true"),
        ("quantity('50Mi').isGreaterThan(quantity('100Mi'))", "false"),
        ("semver('1.2.3').isGreaterThan(semver('1.2.3'))", "false"),
    ]),
    function(
        &["<Quantity>.compareTo(Quantity) -> int", "<Semver>.compareTo(Semver) -> int"],
        "-1, 0 or 1 if a quantity or version is less than, equal to or greater than another. \
         Build metadata of a version, after the `+`, is ignored.",
        compare_to,
    )
    .with_examples(&[
        ("quantity('200M').compareTo(quantity('0.2G'))", "0"),
        ("quantity('50M').compareTo(quantity('50Mi'))", "-1"),
        ("quantity('50Mi').compareTo(quantity('50M'))", "1"),
        ("semver('1.2.3').compareTo(semver('1.2.3'))", "0"),
        ("semver('1.2.3').compareTo(semver('2.0.0'))", "-1"),
        ("semver('1.2.3').compareTo(semver('0.1.2'))", "1"),
    ]),
];

fn quantity<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let text = string_arg(args, budget)?;
    let Some(notation) = Notation::parse(text) else {
        return Err(eval_error(format!(
            "'{text}' is not a quantity such as 500m, 2, 1.5Gi or 1e3"
        )));
    };
    let amount = Amount::from_notation(&notation, budget)?;
    Ok(quantity_value(amount, false))
}

/// Returns the approximate value of a quantity, or `None` if it is invalid or absurdly large.
pub(crate) fn approximate_quantity(text: &str) -> Option<f64> {
    let amount = Amount::from_notation(&Notation::parse(text)?, &mut CostBudget::new(1_000));
    Some(amount.ok()?.to_double())
}

fn is_quantity<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let text = string_arg(args, budget)?;
    Ok(Value::Bool(Notation::parse(text).is_some()))
}

fn sign<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    Ok(Value::Int(single_amount(args, budget)?.sign()))
}

fn is_integer<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    Ok(Value::Bool(single_amount(args, budget)?.to_int().is_some()))
}

fn as_integer<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let integer = single_amount(args, budget)?.to_int();
    integer
        .map(Value::Int)
        .ok_or_else(|| eval_error("quantity cannot be represented as a 64-bit integer"))
}

fn as_approximate_float<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    Ok(Value::Double(single_amount(args, budget)?.to_double()))
}

fn add<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let (a, b) = amount_pair(args, budget)?;
    Ok(quantity_value(a.plus(&b, budget)?, true))
}

fn sub<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let (a, b) = amount_pair(args, budget)?;
    Ok(quantity_value(a.plus(&b.negated(), budget)?, true))
}

fn is_less_than<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    Ok(Value::Bool(compare_args(args, budget)? < 0))
}

fn is_greater_than<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    Ok(Value::Bool(compare_args(args, budget)? > 0))
}

fn compare_to<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    compare_args(args, budget).map(Value::Int)
}

fn quantity_value<'a>(amount: Amount, computed: bool) -> Value<'a> {
    Value::Opaque(Arc::new(Opaque::Quantity(Quantity { amount, computed })))
}

/// Returns the single string argument and charges for it.
fn string_arg<'v>(args: &'v [Value<'_>], budget: &mut CostBudget) -> Result<&'v str, EvalError> {
    let [Value::String(text)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge_bytes(text.len())?;
    Ok(text)
}

/// Returns the amount of the single quantity argument.
fn single_amount<'v>(
    args: &'v [Value<'_>],
    budget: &mut CostBudget,
) -> Result<&'v Amount, EvalError> {
    let [value] = args else {
        return Err(EvalError::Unfit);
    };
    as_amount(value, budget)
}

/// Returns the amounts of two arguments. The second may be an int.
fn amount_pair<'v>(
    args: &'v [Value<'_>],
    budget: &mut CostBudget,
) -> Result<(&'v Amount, Cow<'v, Amount>), EvalError> {
    let [a, b] = args else {
        return Err(EvalError::Unfit);
    };
    let a = as_amount(a, budget)?;
    let b = match b {
        Value::Int(number) => Cow::Owned(Amount::from_int(*number)),
        b => Cow::Borrowed(as_amount(b, budget)?),
    };
    Ok((a, b))
}

/// Compares two quantity or version arguments and returns -1, 0 or 1.
fn compare_args(args: &[Value<'_>], budget: &mut CostBudget) -> Result<i64, EvalError> {
    let [Value::Opaque(a), Value::Opaque(b)] = args else {
        return Err(EvalError::Unfit);
    };
    Ok(a.order(b, budget)? as i64)
}

/// Extracts the amount from a quantity value and charges for it.
fn as_amount<'v>(value: &'v Value<'_>, budget: &mut CostBudget) -> Result<&'v Amount, EvalError> {
    let Value::Opaque(opaque) = value else {
        return Err(EvalError::Unfit);
    };
    let Opaque::Quantity(quantity) = &**opaque else {
        return Err(EvalError::Unfit);
    };
    quantity.charge(budget)?;
    Ok(&quantity.amount)
}

#[cfg(test)]
mod tests;
