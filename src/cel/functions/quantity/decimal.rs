//! Exact arbitrary-precision decimals, for quantities that do not fit in 64 bits.

use std::cmp::Ordering;

use crate::cel::{CostBudget, EvalError};

/// A decimal number.
#[derive(Debug, Clone)]
pub(super) struct Decimal {
    negative: bool,
    /// Digits 0 to 9, most significant first, without leading zeros. Empty for zero.
    digits: Vec<i8>,
    /// Power of ten by which the digits are multiplied.
    scale: i64,
}

impl Decimal {
    /// Creates a decimal from ASCII digits.
    pub(super) fn new(negative: bool, digits: &str, scale: i64) -> Self {
        let digits = digits.trim_start_matches('0').bytes();
        Self {
            negative,
            digits: digits.map(|digit| digit.wrapping_sub(b'0').cast_signed()).collect(),
            scale,
        }
    }

    /// Creates the decimal `units` times 10 to the power of `scale`.
    pub(super) fn from_units(units: i64, scale: i64) -> Self {
        Self::new(units < 0, &units.unsigned_abs().to_string(), scale)
    }

    /// Returns the power of ten by which the digits are multiplied.
    pub(super) fn scale(&self) -> i64 {
        self.scale
    }

    /// Returns the number of digits.
    pub(super) fn length(&self) -> usize {
        self.digits.len()
    }

    /// Returns -1, 0 or 1.
    pub(super) fn sign(&self) -> i64 {
        match (self.digits.is_empty(), self.negative) {
            (true, _) => 0,
            (false, true) => -1,
            (false, false) => 1,
        }
    }

    /// Returns the negated number.
    pub(super) fn negated(self) -> Self {
        Self { negative: !self.negative, ..self }
    }

    /// Multiplies by `factor`.
    pub(super) fn times(self, factor: u64) -> Self {
        let mut product = Vec::with_capacity(self.digits.len() + 20);
        let mut carry = 0_u128;
        for digit in self.digits.iter().rev() {
            carry += u128::from(digit.unsigned_abs()) * u128::from(factor);
            product.push((carry % 10) as i8);
            carry /= 10;
        }
        while carry > 0 {
            product.push((carry % 10) as i8);
            carry /= 10;
        }
        product.reverse();
        Self { digits: product, ..self }
    }

    /// Converts to the given scale. Digits lost at a coarser scale round away from zero.
    pub(super) fn rescale(self, scale: i64, budget: &mut CostBudget) -> Result<Self, EvalError> {
        if self.digits.is_empty() {
            return Ok(Self { scale, ..self });
        }
        let shift = usize::try_from(self.scale.abs_diff(scale)).unwrap_or(usize::MAX);
        if self.scale < scale {
            return Ok(self.drop_digits(shift, scale));
        }
        budget.charge_bytes(shift)?;
        let mut digits = self.digits;
        digits.resize(digits.len().saturating_add(shift), 0);
        Ok(Self { digits, scale, ..self })
    }

    /// Drops the `count` lowest digits, rounding away from zero.
    fn drop_digits(self, count: usize, scale: i64) -> Self {
        let retained = self.digits.len().saturating_sub(count);
        let (retained, lost) = self.digits.split_at(retained);
        let up = i8::from(lost.iter().any(|digit| *digit != 0));
        Self { digits: add_digits(retained, &[up], 1), scale, ..self }
    }

    /// Returns the sum, at the finer of the two scales.
    pub(super) fn plus(self, other: Self, budget: &mut CostBudget) -> Result<Self, EvalError> {
        let scale = self.scale.min(other.scale);
        let a = self.rescale(scale, budget)?;
        let b = other.rescale(scale, budget)?;
        budget.charge_bytes(a.length().max(b.length()))?;
        let (digits, negative) = if a.negative == b.negative {
            (add_digits(&a.digits, &b.digits, 1), a.negative)
        } else if a.compare_abs(&b) == Ordering::Less {
            (add_digits(&b.digits, &a.digits, -1), b.negative)
        } else {
            (add_digits(&a.digits, &b.digits, -1), a.negative)
        };
        Ok(Self { negative, digits, scale })
    }

    /// Compares two decimals.
    pub(super) fn compare(&self, other: &Self) -> Ordering {
        let order = self.sign().cmp(&other.sign());
        order.then_with(|| match self.sign() {
            0 => Ordering::Equal,
            1 => self.compare_abs(other),
            _ => other.compare_abs(self),
        })
    }

    /// Compares absolute values. Requires that neither is zero, or that both have the same scale.
    fn compare_abs(&self, other: &Self) -> Ordering {
        let order = self.magnitude().cmp(&other.magnitude());
        order.then_with(|| significant(&self.digits).cmp(significant(&other.digits)))
    }

    /// Returns the number of digits before the decimal point.
    fn magnitude(&self) -> i64 {
        let length = i64::try_from(self.digits.len()).unwrap_or(i64::MAX);
        self.scale.saturating_add(length)
    }

    /// Returns the double nearest to the signed digits, ignoring the scale.
    pub(super) fn unscaled_double(&self) -> f64 {
        let sign = (self.sign() < 0).then_some('-');
        let digits = self.digits.iter().map(|digit| char::from(b'0' + digit.unsigned_abs()));
        let text: String = sign.into_iter().chain(['0']).chain(digits).collect();
        text.parse().unwrap_or(f64::NAN)
    }
}

/// Adds (`sign` 1) or subtracts (`sign` -1) digit sequences. For subtraction, `a` must not be less
/// than `b`.
fn add_digits(a: &[i8], b: &[i8], sign: i8) -> Vec<i8> {
    let length = a.len().max(b.len()) + 1;
    let mut a = a.iter().rev();
    let mut b = b.iter().rev();
    let mut carry = 0;
    let mut digits: Vec<i8> = (0..length)
        .map(|_| {
            let x = a.next().unwrap_or(&0);
            let y = b.next().unwrap_or(&0);
            let total = x + sign * y + carry;
            carry = total.div_euclid(10);
            total.rem_euclid(10)
        })
        .collect();
    while digits.last() == Some(&0) {
        digits.pop();
    }
    digits.reverse();
    digits
}

/// Strips trailing zeros.
fn significant(digits: &[i8]) -> &[i8] {
    let zeros = digits.iter().rev().take_while(|digit| **digit == 0).count();
    digits.get(..digits.len() - zeros).unwrap_or_default()
}
