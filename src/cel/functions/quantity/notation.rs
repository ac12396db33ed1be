//! Syntax of a quantity: a sign, digits, an optional fraction and a suffix.

use Suffix::{Binary, Decimal};

/// The components of a quantity string.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Notation<'a> {
    /// Whether there is a minus sign.
    pub(super) negative: bool,
    /// The digits before the point, without leading zeros; at least one.
    pub(super) integer: &'a str,
    /// The digits after the point.
    pub(super) fraction: &'a str,
    /// The unit suffix or exponent.
    pub(super) suffix: Suffix,
}

/// The multiplier of a quantity, as an exponent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Suffix {
    /// A power of ten.
    Decimal(i32),
    /// A power of two.
    Binary(u32),
}

const SUFFIXES: &[(&str, Suffix)] = &[
    ("", Decimal(0)),
    ("n", Decimal(-9)),
    ("u", Decimal(-6)),
    ("m", Decimal(-3)),
    ("k", Decimal(3)),
    ("M", Decimal(6)),
    ("G", Decimal(9)),
    ("T", Decimal(12)),
    ("P", Decimal(15)),
    ("E", Decimal(18)),
    ("Ki", Binary(10)),
    ("Mi", Binary(20)),
    ("Gi", Binary(30)),
    ("Ti", Binary(40)),
    ("Pi", Binary(50)),
    ("Ei", Binary(60)),
];

impl<'a> Notation<'a> {
    /// Parses a quantity. Returns `None` if it is invalid.
    pub(super) fn parse(text: &'a str) -> Option<Self> {
        if text.is_empty() {
            return None;
        }
        let number = text.strip_prefix(['+', '-']).unwrap_or(text);
        let (integer, rest) = split_digits(number);
        let (fraction, rest) = rest.strip_prefix('.').map_or(("", rest), split_digits);
        let significant = integer.trim_start_matches('0');
        let notation = Self {
            negative: text.starts_with('-'),
            integer: if significant.is_empty() { "0" } else { significant },
            fraction,
            suffix: Suffix::parse(rest)?,
        };
        // Kubernetes parses a bare suffix as zero, but only on its 64-bit fast path.
        let has_digits = !(integer.is_empty() && fraction.is_empty());
        (has_digits || notation.is_short()).then_some(notation)
    }

    /// Whether Kubernetes stores the quantity in 64 bits. If not, it never treats it as an integer.
    pub(super) fn is_short(&self) -> bool {
        let length = self.integer.len() + self.fraction.len();
        match self.suffix {
            Decimal(_) => length <= 18 && self.scale() >= -9,
            Binary(power) => self.fraction.is_empty() && length + power as usize * 3 / 10 < 15,
        }
    }

    /// Returns the power of ten by which all digits, read as one integer, are multiplied.
    pub(super) fn scale(&self) -> i32 {
        let decimals = i32::try_from(self.fraction.len()).unwrap_or(i32::MAX);
        match self.suffix {
            Decimal(power) => power.wrapping_sub(decimals),
            Binary(_) => -decimals,
        }
    }
}

impl Suffix {
    fn parse(text: &str) -> Option<Self> {
        let named = SUFFIXES.iter().find(|(name, _)| *name == text);
        named.map_or_else(|| exponent(text), |(_, suffix)| Some(*suffix))
    }
}

/// Parses an exponent, as in `1e3`.
#[expect(
    clippy::cast_possible_truncation,
    reason = "Kubernetes keeps the low 32 bits of an exponent"
)]
fn exponent(text: &str) -> Option<Suffix> {
    let power: i64 = text.strip_prefix(['e', 'E'])?.parse().ok()?;
    Some(Decimal(power as i32))
}

/// Splits `text` after its leading digits.
fn split_digits(text: &str) -> (&str, &str) {
    let end = text.find(|c: char| !c.is_ascii_digit());
    text.split_at(end.unwrap_or(text.len()))
}
