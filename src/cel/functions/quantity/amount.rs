//! The numeric value of a quantity, with exact addition and comparison.
//!
//! Kubernetes stores an amount in 64 bits for as long as it fits, and only treats such an amount as
//! an integer. This module has the same two representations and switches between them at the same
//! points.

use std::borrow::Cow;
use std::cmp::Ordering;

use super::decimal::Decimal;
use super::notation::{Notation, Suffix};
use crate::cel::{CostBudget, EvalError};

/// The finest scale that is stored, 10^-9. Finer input is rounded away from zero.
const NANO_SCALE: i64 = -9;

/// The numeric value of a quantity.
#[derive(Debug, Clone)]
pub(super) enum Amount {
    /// `units` times 10 to the power of `scale`.
    Short { units: i64, scale: i32 },
    /// An arbitrary-precision decimal.
    Long(Decimal),
}

use Amount::{Long, Short};

impl Amount {
    /// Computes the amount of a parsed quantity.
    pub(super) fn from_notation(
        notation: &Notation<'_>,
        budget: &mut CostBudget,
    ) -> Result<Self, EvalError> {
        let digits = [notation.integer, notation.fraction].concat();
        match digits.parse() {
            Ok(units) if notation.is_short() => Ok(short_amount(units, notation)),
            _ => long_amount(&digits, notation, budget).map(Long),
        }
    }

    /// Creates an amount from an integer.
    pub(super) fn from_int(units: i64) -> Self {
        Short { units, scale: 0 }
    }

    /// Returns -1, 0 or 1.
    pub(super) fn sign(&self) -> i64 {
        match self {
            Short { units, .. } => units.signum(),
            Long(decimal) => decimal.sign(),
        }
    }

    /// Returns the amount as an integer, if it is one and uses the 64-bit representation.
    pub(super) fn to_int(&self) -> Option<i64> {
        match self {
            Short { units, scale } => scaled(*units, i64::from(*scale)),
            Long(_) => None,
        }
    }

    /// Returns an approximate double, computed as Kubernetes does.
    #[expect(clippy::cast_precision_loss, reason = "the result is approximate by definition")]
    pub(super) fn to_double(&self) -> f64 {
        let (digits, scale) = match self {
            Short { units, scale } => (*units as f64, i64::from(*scale)),
            Long(decimal) => (decimal.unscaled_double(), decimal.scale()),
        };
        if scale == 0 { digits } else { digits * power_of_ten(scale) }
    }

    /// Returns the length used for cost accounting.
    pub(super) fn length(&self) -> usize {
        match self {
            Short { .. } => 1,
            Long(decimal) => decimal.length(),
        }
    }

    /// Returns the negated amount.
    pub(super) fn negated(&self) -> Self {
        if let Short { units, scale } = self
            && let Some(units) = units.checked_neg()
        {
            return Short { units, scale: *scale };
        }
        Long(self.decimal().into_owned().negated())
    }

    /// Returns the sum.
    pub(super) fn plus(&self, other: &Self, budget: &mut CostBudget) -> Result<Self, EvalError> {
        if let Some(sum) = short_sum(self, other) {
            return Ok(sum);
        }
        let a = self.decimal().into_owned();
        let b = other.decimal().into_owned();
        a.plus(b, budget).map(Long)
    }

    /// Compares two amounts.
    pub(super) fn compare(&self, other: &Self) -> Ordering {
        match (self, other) {
            (Short { units: a, scale: x }, Short { units: b, scale: y }) if x == y => a.cmp(b),
            _ => self.decimal().compare(&other.decimal()),
        }
    }

    fn decimal(&self) -> Cow<'_, Decimal> {
        match self {
            Short { units, scale } => Cow::Owned(Decimal::from_units(*units, i64::from(*scale))),
            Long(decimal) => Cow::Borrowed(decimal),
        }
    }
}

fn short_amount(units: i64, notation: &Notation<'_>) -> Amount {
    let units = if notation.negative { -units } else { units };
    match notation.suffix {
        Suffix::Decimal(_) => Short { units, scale: notation.scale() },
        Suffix::Binary(power) => Amount::from_int(units << power),
    }
}

fn long_amount(
    digits: &str,
    notation: &Notation<'_>,
    budget: &mut CostBudget,
) -> Result<Decimal, EvalError> {
    let number = Decimal::new(notation.negative, digits, i64::from(notation.scale()));
    if number.sign() == 0 {
        return Ok(number);
    }
    match notation.suffix {
        Suffix::Decimal(_) => number.rescale(NANO_SCALE, budget),
        Suffix::Binary(power) => {
            Ok(clamp_binary(number.times(1 << power).rescale(NANO_SCALE, budget)?))
        }
    }
}

/// Clamps an amount with a binary suffix to plus or minus `i64::MAX`.
fn clamp_binary(number: Decimal) -> Decimal {
    let max = Decimal::from_units(i64::MAX, 0);
    let min = max.clone().negated();
    if number.compare(&max) == Ordering::Greater {
        max
    } else if number.compare(&min) == Ordering::Less {
        min
    } else {
        number
    }
}

/// Adds two `Short` amounts, if the rescaled operands and the sum fit in 64 bits.
fn short_sum(a: &Amount, b: &Amount) -> Option<Amount> {
    let (Short { units: a, scale: x }, Short { units: b, scale: y }) = (a, b) else {
        return None;
    };
    let scale = match (a, b) {
        (_, 0) => {
            return Some(Short { units: *a, scale: *x });
        }
        (0, _) => {
            return Some(Short { units: *b, scale: *y });
        }
        _ => *x.min(y),
    };
    let [x, y] = [x, y].map(|operand_scale| i64::from(*operand_scale) - i64::from(scale));
    let units = scaled(*a, x)?.checked_add(scaled(*b, y)?)?;
    Some(Short { units, scale })
}

/// Returns `units` times 10 to the `power`, if that is a 64-bit integer.
fn scaled(units: i64, power: i64) -> Option<i64> {
    match (units, u32::try_from(power)) {
        (0, Ok(_)) => Some(0),
        (_, Ok(power)) => units.checked_mul(10_i64.checked_pow(power)?),
        (_, Err(_)) => None,
    }
}

/// Computes a power of ten from two doubles as Go does, so the result is not always the nearest
/// double.
fn power_of_ten(power: i64) -> f64 {
    let exact = |power: i64| format!("1e{power}").parse().unwrap_or(f64::NAN);
    match power {
        ..-323 => 0.0,
        -323..0 => exact(power / 32 * 32) / exact(-power % 32),
        0..=308 => exact(power / 32 * 32) * exact(power % 32),
        _ => f64::INFINITY,
    }
}
