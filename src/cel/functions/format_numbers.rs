//! Number formatting for the `format` function.

use crate::cel::budget::EvalError;
use crate::cel::value::Value;

use super::format_values::Output;

/// Default number of decimals for `%f` and `%e`.
const DEFAULT_PRECISION: usize = 6;

pub(super) fn decimal(
    value: &Value<'_>,
    _: Option<usize>,
    out: &mut Output<'_>,
) -> Result<(), EvalError> {
    write_integer(value, |number| number.to_string(), out)
}

pub(super) fn binary(
    value: &Value<'_>,
    _: Option<usize>,
    out: &mut Output<'_>,
) -> Result<(), EvalError> {
    match value {
        Value::Bool(boolean) => out.write(if *boolean { "1" } else { "0" }),
        _ => write_integer(value, |number| format!("{number:b}"), out),
    }
}

pub(super) fn octal(
    value: &Value<'_>,
    _: Option<usize>,
    out: &mut Output<'_>,
) -> Result<(), EvalError> {
    write_integer(value, |number| format!("{number:o}"), out)
}

pub(super) fn hex(
    value: &Value<'_>,
    _: Option<usize>,
    out: &mut Output<'_>,
) -> Result<(), EvalError> {
    match value {
        Value::String(text) => write_hex_bytes(text.as_bytes(), |byte| format!("{byte:02x}"), out),
        Value::Bytes(bytes) => write_hex_bytes(bytes, |byte| format!("{byte:02x}"), out),
        _ => write_integer(value, |number| format!("{number:x}"), out),
    }
}

pub(super) fn upper_hex(
    value: &Value<'_>,
    _: Option<usize>,
    out: &mut Output<'_>,
) -> Result<(), EvalError> {
    match value {
        Value::String(text) => write_hex_bytes(text.as_bytes(), |byte| format!("{byte:02X}"), out),
        Value::Bytes(bytes) => write_hex_bytes(bytes, |byte| format!("{byte:02X}"), out),
        _ => write_integer(value, |number| format!("{number:X}"), out),
    }
}

fn write_hex_bytes(
    bytes: &[u8],
    digits: fn(&u8) -> String,
    out: &mut Output<'_>,
) -> Result<(), EvalError> {
    out.budget.charge_bytes(bytes.len())?;
    let formatted: String = bytes.iter().map(digits).collect();
    out.write(&formatted)
}

/// Writes an integer as a sign followed by its magnitude.
fn write_integer(
    value: &Value<'_>,
    digits: fn(u64) -> String,
    out: &mut Output<'_>,
) -> Result<(), EvalError> {
    match value {
        Value::Int(number) if *number < 0 => {
            out.write(&format!("-{}", digits(number.unsigned_abs())))
        }
        Value::Int(number) => out.write(&digits(number.unsigned_abs())),
        Value::Uint(number) => out.write(&digits(*number)),
        _ => Err(EvalError::Unfit),
    }
}

pub(super) fn fixed(
    value: &Value<'_>,
    precision: Option<usize>,
    out: &mut Output<'_>,
) -> Result<(), EvalError> {
    let number = as_double(value)?;
    let decimals = precision.unwrap_or(DEFAULT_PRECISION);
    let formatted = non_finite(number).unwrap_or_else(|| {
        sign(number) + &group_thousands(&format!("{:.decimals$}", number.abs()))
    });
    out.write(&formatted)
}

/// Inserts commas as thousands separators.
fn group_thousands(number: &str) -> String {
    let (integer, fraction) = number.split_at(number.find('.').unwrap_or(number.len()));
    let mut grouped = String::with_capacity(number.len() * 2);
    for (index, digit) in integer.chars().enumerate() {
        if index > 0 && (integer.len() - index) % 3 == 0 {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    grouped + fraction
}

pub(super) fn scientific(
    value: &Value<'_>,
    precision: Option<usize>,
    out: &mut Output<'_>,
) -> Result<(), EvalError> {
    let number = as_double(value)?;
    let formatted = non_finite(number).unwrap_or_else(|| {
        let formatted = format!("{:.DEFAULT_PRECISION$e}", number.abs());
        let (digits, exponent) = formatted.split_once('e').unwrap_or((&formatted, ""));
        format!("{}{digits}×10{}", sign(number), superscript(exponent))
    });
    let width = precision.unwrap_or(DEFAULT_PRECISION);
    out.write(&format!("{formatted:>width$}"))
}

/// Formats an exponent in superscript, with at least two digits.
fn superscript(exponent: &str) -> String {
    let (minus, digits) = match exponent.strip_prefix('-') {
        Some(digits) => ("⁻", digits),
        None => ("", exponent),
    };
    let raise = |digit: char| "⁰¹²³⁴⁵⁶⁷⁸⁹".chars().nth(usize::try_from(digit.to_digit(10)?).ok()?);
    let raised: String = format!("{digits:0>2}").chars().filter_map(raise).collect();
    format!("{minus}{raised}")
}

/// Converts a value to a double. Accepts the strings `NaN`, `Infinity` and `-Infinity`.
fn as_double(value: &Value<'_>) -> Result<f64, EvalError> {
    match value {
        Value::Double(number) => Ok(*number),
        Value::String(name) => match &**name {
            "NaN" => Ok(f64::NAN),
            "Infinity" => Ok(f64::INFINITY),
            "-Infinity" => Ok(f64::NEG_INFINITY),
            _ => Err(EvalError::Unfit),
        },
        _ => Err(EvalError::Unfit),
    }
}

/// Formats NaN and the infinities. Returns `None` for a finite number.
fn non_finite(number: f64) -> Option<String> {
    match number {
        _ if number.is_nan() => Some("NaN".to_owned()),
        _ if number.is_infinite() => Some(sign(number) + "∞"),
        _ => None,
    }
}

/// Returns the sign prefix, which is empty for -0.
fn sign(number: f64) -> String {
    if number < 0.0 { "-" } else { "" }.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cel::budget::CostBudget;

    type Write = fn(&Value<'_>, Option<usize>, &mut Output<'_>) -> Result<(), EvalError>;

    fn render(write: Write, value: &Value<'_>, precision: Option<usize>) -> String {
        let mut budget = CostBudget::new(1_000);
        let mut out = Output::new(&mut budget);
        write(value, precision, &mut out).unwrap();
        out.text
    }

    #[test]
    fn fixed_uses_thousands_separators() {
        for (number, precision, text) in [
            (12_345.678, None, "12,345.678000"),
            (-1_234_567.891, None, "-1,234,567.891000"),
            (1e20, None, "100,000,000,000,000,000,000.000000"),
            (0.0, None, "0.000000"),
            (-0.0, None, "0.000000"),
            (-1e-7, None, "-0.000000"),
            (999.5, Some(0), "1,000"),
            (2.5, Some(0), "2"),
            (3.5, Some(0), "4"),
            (0.5, Some(0), "0"),
            (1_234.5, Some(0), "1,234"),
            (2.675, Some(2), "2.67"),
            (1.2345, Some(3), "1.234"),
            (1e-7, Some(10), "0.0000001000"),
        ] {
            assert_eq!(render(fixed, &Value::Double(number), precision), text);
        }
        let longest = render(fixed, &Value::Double(f64::MIN), Some(255));
        assert_eq!(longest.len(), 1 + 309 + 102 + 1 + 255);
    }

    #[test]
    fn scientific_is_left_padded_to_the_precision() {
        for (number, precision, text) in [
            (12_345.678, None, "1.234568×10⁰⁴"),
            (12_345.678, Some(0), "1.234568×10⁰⁴"),
            (12_345.678, Some(1), "1.234568×10⁰⁴"),
            (-12_345.678, Some(20), "      -1.234568×10⁰⁴"),
            (0.000_12, None, "1.200000×10⁻⁰⁴"),
            (-0.0, None, "0.000000×10⁰⁰"),
            (999_999.99, None, "1.000000×10⁰⁶"),
            (1e300, None, "1.000000×10³⁰⁰"),
            (5e-324, None, "4.940656×10⁻³²⁴"),
            (f64::NAN, None, "   NaN"),
            (f64::NEG_INFINITY, Some(20), "                  -∞"),
        ] {
            assert_eq!(render(scientific, &Value::Double(number), precision), text);
        }
    }

    #[test]
    fn non_finite_doubles_are_formatted_by_name() {
        for (value, text) in [
            (Value::Double(f64::NAN), "NaN"),
            (Value::text("NaN"), "NaN"),
            (Value::Double(f64::INFINITY), "∞"),
            (Value::text("Infinity"), "∞"),
            (Value::Double(f64::NEG_INFINITY), "-∞"),
            (Value::text("-Infinity"), "-∞"),
        ] {
            assert_eq!(render(fixed, &value, None), text);
        }
    }

    #[test]
    fn integers_are_formatted_as_sign_and_magnitude() {
        for (write, number, text) in [
            (decimal as Write, i64::MIN, "-9223372036854775808"),
            (binary, -5, "-101"),
            (octal, -11, "-13"),
            (hex, -255, "-ff"),
            (upper_hex, -255, "-FF"),
        ] {
            assert_eq!(render(write, &Value::Int(number), None), text);
        }
        let max = Value::Uint(u64::MAX);
        assert_eq!(render(decimal, &max, None), "18446744073709551615");
        assert_eq!(render(binary, &Value::Bool(true), None), "1");
        assert_eq!(render(binary, &Value::Bool(false), None), "0");
    }

    #[test]
    fn strings_and_bytes_use_two_hex_digits_per_byte() {
        assert_eq!(render(hex, &Value::text("hé"), None), "68c3a9");
        assert_eq!(render(upper_hex, &Value::text("hé"), None), "68C3A9");
        let bytes = Value::Bytes([0, 0xff].as_slice().into());
        assert_eq!(render(hex, &bytes, None), "00ff");
        assert_eq!(render(upper_hex, &bytes, None), "00FF");
    }
}
