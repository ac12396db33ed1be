//! Conversions to int, uint and double.

use super::elements::display_value;
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::value::Value;

pub(super) fn int<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let number = match args {
        [Value::Int(number) | Value::Duration(number)] => Some(*number),
        [Value::Uint(number)] => i64::try_from(*number).ok(),
        [Value::Double(number)] => truncate_to_int(*number),
        [Value::Timestamp(instant)] => Some(instant.seconds()),
        [Value::String(text)] => charged(text, budget)?.parse().ok(),
        _ => return Err(EvalError::Unfit),
    };
    number.map(Value::Int).ok_or_else(|| conversion_error(args, "int such as \"42\""))
}

/// Truncates a double. As in Kubernetes, the minimum int is out of range.
#[expect(clippy::cast_possible_truncation, reason = "the bounds are checked")]
fn truncate_to_int(number: f64) -> Option<i64> {
    (number.abs() < 9_223_372_036_854_775_808.0).then_some(number as i64)
}

pub(super) fn uint<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let number = match args {
        [Value::Uint(number)] => Some(*number),
        [Value::Int(number)] => u64::try_from(*number).ok(),
        [Value::Double(number)] => truncate_to_uint(*number),
        [Value::String(text)] => {
            let digits = Some(charged(text, budget)?).filter(|text| !text.starts_with('+'));
            digits.and_then(|digits| digits.parse().ok())
        }
        _ => return Err(EvalError::Unfit),
    };
    number.map(Value::Uint).ok_or_else(|| conversion_error(args, "uint such as \"42\""))
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the bounds are checked"
)]
fn truncate_to_uint(number: f64) -> Option<u64> {
    (0.0..18_446_744_073_709_551_616.0).contains(&number).then_some(number as u64)
}

#[expect(clippy::cast_precision_loss, reason = "rounding to the nearest double is intended")]
pub(super) fn double<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let number = match args {
        [Value::Double(number)] => Some(*number),
        [Value::Int(number)] => Some(*number as f64),
        [Value::Uint(number)] => Some(*number as f64),
        [Value::String(text)] => parse_double(charged(text, budget)?),
        _ => return Err(EvalError::Unfit),
    };
    number.map(Value::Double).ok_or_else(|| conversion_error(args, "double such as \"0.5\""))
}

/// Parses a double as Go does: underscores may separate digits, overflow to infinity is an error,
/// and NaN has no sign.
fn parse_double(text: &str) -> Option<f64> {
    let digit = |c: Option<char>| c.is_some_and(|c| c.is_ascii_digit());
    let mut parts = text.split('_').peekable();
    while let Some(part) = parts.next() {
        let Some(next) = parts.peek() else { break };
        if !digit(part.chars().next_back()) || !digit(next.chars().next()) {
            return None;
        }
    }
    let number: f64 = text.replace('_', "").parse().ok()?;
    let unsigned = text.trim_start_matches(['+', '-']).to_ascii_lowercase();
    let valid = match unsigned.as_str() {
        "nan" => unsigned.len() == text.len(),
        "inf" | "infinity" => true,
        _ => number.is_finite(),
    };
    valid.then_some(number)
}

/// Charges for scanning `text` and returns it.
pub(super) fn charged<'t>(text: &'t str, budget: &mut CostBudget) -> Result<&'t str, EvalError> {
    budget.charge_bytes(text.len())?;
    Ok(text)
}

pub(super) fn conversion_error(args: &[Value<'_>], expected: &str) -> EvalError {
    let input: String = args.iter().map(display_value).collect();
    eval_error(format!("{input} is not a valid {expected}"))
}

#[cfg(test)]
mod tests {
    use super::super::{FunctionImpl, call_unary};
    use super::*;

    #[test]
    fn integers_are_parsed_as_in_go() {
        for (text, number) in [("42", 42), ("-0", 0), ("+7", 7), ("-9223372036854775808", i64::MIN)]
        {
            let parsed = call_unary(int, Value::text(text));
            assert!(matches!(parsed, Ok(Value::Int(parsed)) if parsed == number), "{text}");
        }
        for text in
            ["", " 1", "1 ", "3.5", "0x10", "1_000", "1e3", "9223372036854775808", "\u{661}"]
        {
            assert!(call_unary(int, Value::text(text)).is_err(), "{text}");
        }
        assert!(matches!(
            call_unary(uint, Value::text("18446744073709551615")),
            Ok(Value::Uint(u64::MAX))
        ));
        for text in ["+1", "-1", "", "18446744073709551616"] {
            assert!(call_unary(uint, Value::text(text)).is_err(), "{text}");
        }
    }

    #[test]
    fn doubles_are_truncated_and_never_wrap() {
        for (double, number) in [
            (-123.456, -123),
            (1.9, 1),
            (-0.5, 0),
            (36_028_797_018_963_968.0, 36_028_797_018_963_968),
        ] {
            let parsed = call_unary(int, Value::Double(double));
            assert!(matches!(parsed, Ok(Value::Int(parsed)) if parsed == number), "{double}");
        }
        let edge = 9_223_372_036_854_775_808.0;
        for double in [edge, -edge, 1e99, f64::NAN, f64::INFINITY] {
            assert!(call_unary(int, Value::Double(double)).is_err(), "{double}");
        }
        assert!(matches!(call_unary(uint, Value::Double(25.5)), Ok(Value::Uint(25))));
        assert!(matches!(call_unary(uint, Value::Double(-0.0)), Ok(Value::Uint(0))));
        for double in [-0.5, 18_446_744_073_709_551_616.0, 6.022e23, f64::NAN] {
            assert!(call_unary(uint, Value::Double(double)).is_err(), "{double}");
        }
        assert!(call_unary(uint, Value::Int(-1)).is_err());
        assert!(call_unary(int, Value::Uint(u64::MAX)).is_err());
    }

    #[test]
    fn doubles_are_parsed_as_in_go() {
        for (text, number) in [
            ("0", 0.0),
            ("-987.654", -987.654),
            ("6.02214e23", 6.02214e23),
            (".5", 0.5),
            ("5.", 5.0),
            ("1_23.50_0_0e+1_2", 1.235e14),
            ("-Inf", f64::NEG_INFINITY),
            ("infinity", f64::INFINITY),
        ] {
            let parsed = call_unary(double, Value::text(text));
            assert!(
                matches!(parsed, Ok(Value::Double(parsed)) if parsed.to_bits() == number.to_bits()),
                "{text}"
            );
        }
        assert!(
            matches!(call_unary(double, Value::text("NaN")), Ok(Value::Double(parsed)) if parsed.is_nan())
        );
        for text in [
            "", "x", "1e400", "-1e400", "+NaN", "--inf", "_1", "1_", "1__0", "1_.5", "1e_5", " 1",
            "1,5",
        ] {
            assert!(call_unary(double, Value::text(text)).is_err(), "{text}");
        }
    }

    #[test]
    fn errors_quote_the_input() {
        let error = |run: FunctionImpl, value| call_unary(run, value).unwrap_err().to_string();
        assert_eq!(error(int, Value::text("3.5")), "\"3.5\" is not a valid int such as \"42\"");
        assert_eq!(error(uint, Value::Int(-1)), "-1 is not a valid uint such as \"42\"");
    }
}
