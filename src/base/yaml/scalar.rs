//! Resolves scalars by the YAML 1.1 rules that kubectl uses, not the YAML 1.2 rules of the parser.
//!
//! kubectl converts YAML to JSON before anything else, so `mode: no` is the boolean false, `017` is
//! fifteen, and `5.0` is the integer 5. A manifest has to be checked with the same values.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Number, Value};

const TRUE: [&str; 11] = ["y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON"];
const FALSE: [&str; 11] =
    ["n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF"];
const NULL: [&str; 5] = ["", "~", "null", "Null", "NULL"];

/// Scalar type named by an explicit tag.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ScalarType {
    Text,
    Integer,
    Float,
    Boolean,
    Null,
}

impl ScalarType {
    /// Returns the type for the tag `!!name`. Tags that kubectl does not recognise mean string.
    pub(super) fn of_tag(name: &str) -> Self {
        match name {
            "int" => Self::Integer,
            "float" => Self::Float,
            "bool" => Self::Boolean,
            "null" => Self::Null,
            _ => Self::Text,
        }
    }
}

/// Error for a scalar that cannot be converted to JSON.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct ScalarError(pub(super) String);

/// Resolves a plain scalar.
pub(super) fn plain(text: &str) -> Result<Value, ScalarError> {
    let first = text.bytes().next().unwrap_or(b'~');
    match first {
        b'y' | b'Y' | b'n' | b'N' | b't' | b'T' | b'f' | b'F' | b'o' | b'O' | b'~' => {
            Ok(keyword(text))
        }
        b'0'..=b'9' | b'+' | b'-' | b'.' => numeric(text),
        _ => Ok(Value::from(text)),
    }
}

/// Resolves a scalar with an explicit tag.
pub(super) fn tagged(scalar_type: ScalarType, text: &str) -> Result<Value, ScalarError> {
    let (accepts, expected): (fn(&Value) -> bool, &str) = match scalar_type {
        ScalarType::Text => return Ok(Value::from(text)),
        ScalarType::Integer => (|it| it.is_i64() || it.is_u64(), "an integer"),
        ScalarType::Float => (Value::is_number, "a number"),
        ScalarType::Boolean => (Value::is_boolean, "true or false"),
        ScalarType::Null => (Value::is_null, "null"),
    };
    let value = plain(text)?;
    if accepts(&value) {
        return Ok(value);
    }
    Err(ScalarError(format!("{text:?} does not match its tag, expected {expected}")))
}

/// Resolves a scalar with the tag `!!binary` to the text that it encodes.
pub(super) fn binary(text: &str) -> Result<Value, ScalarError> {
    match STANDARD.decode(text.replace(['\r', '\n'], "")) {
        Ok(bytes) => Ok(Value::from(String::from_utf8_lossy(&bytes))),
        Err(_) => Err(ScalarError("invalid !!binary value, expected base64".to_owned())),
    }
}

/// Converts a float as kubectl does: integral values lose their fraction and exponent.
pub(super) fn number(float: f64) -> Option<Value> {
    // From this magnitude on, Go's JSON encoder writes an exponent and the number stays a float.
    const EXPONENT_THRESHOLD: f64 = 1e21;
    if float.fract() == 0.0
        && float.abs() < EXPONENT_THRESHOLD
        && let Ok(int) = format!("{float:.0}").parse::<i64>()
    {
        return Some(Value::from(int));
    }
    Number::from_f64(float).map(Value::Number)
}

/// Converts a scalar to a map key, which must be a string in JSON.
pub(super) fn key(value: Value) -> Result<String, ScalarError> {
    let unsupported = |value: &dyn std::fmt::Display| {
        ScalarError(format!("{value} as a key, expected a string, a number or a boolean"))
    };
    match value {
        Value::String(text) => Ok(text),
        Value::Bool(boolean) => Ok(boolean.to_string()),
        Value::Number(number) if number.is_i64() => Ok(number.to_string()),
        Value::Number(number) => match number.as_f64() {
            // Outside this range kubectl writes the key with an exponent, in single precision.
            Some(float) if (1e-4..1e6).contains(&float.abs()) => Ok(float.to_string()),
            Some(_) | None => Err(unsupported(&number)),
        },
        Value::Null => Err(unsupported(&"null")),
        Value::Array(_) => Err(unsupported(&"a list")),
        Value::Object(_) => Err(unsupported(&"a map")),
    }
}

fn keyword(text: &str) -> Value {
    if TRUE.contains(&text) {
        Value::Bool(true)
    } else if FALSE.contains(&text) {
        Value::Bool(false)
    } else if NULL.contains(&text) {
        Value::Null
    } else {
        Value::from(text)
    }
}

fn numeric(text: &str) -> Result<Value, ScalarError> {
    if is_non_finite(text) {
        return Err(ScalarError(format!("{text}, expected a finite number")));
    }
    // Underscores may separate digits, except in a number that starts with a decimal point.
    let plain = if text.starts_with('.') { text.to_owned() } else { text.replace('_', "") };
    Ok(integer(&plain).or_else(|| float(&plain)).unwrap_or_else(|| Value::from(text)))
}

fn is_non_finite(text: &str) -> bool {
    let unsigned = text.strip_prefix(['+', '-']);
    let infinite = [".inf", ".Inf", ".INF"].contains(&unsigned.unwrap_or(text));
    infinite || [".nan", ".NaN", ".NAN"].contains(&text)
}

/// Parses an integer in base 2, 8, 10 or 16. A leading zero means octal.
fn integer(text: &str) -> Option<Value> {
    let sign = text.strip_prefix('-').or(text.strip_prefix('+'));
    let (digits, base) = base(sign.unwrap_or(text));
    if !digits.starts_with(|first: char| first.is_ascii_alphanumeric()) {
        return None;
    }
    let magnitude = u64::from_str_radix(digits, base).ok()?;
    if sign.is_none() {
        return Some(Value::from(magnitude));
    }
    let magnitude = i128::from(magnitude);
    let int = if text.starts_with('-') { -magnitude } else { magnitude };
    i64::try_from(int).ok().map(Value::from)
}

fn base(digits: &str) -> (&str, u32) {
    let lower = digits.get(..2).map(str::to_ascii_lowercase);
    let rest = |from: usize| digits.get(from..).unwrap_or_default();
    match lower.as_deref() {
        Some("0x") => (rest(2), 16),
        Some("0o") => (rest(2), 8),
        Some("0b") => (rest(2), 2),
        Some(two) if two.starts_with('0') => (rest(1), 8),
        Some(_) | None => (digits, 10),
    }
}

fn float(text: &str) -> Option<Value> {
    let digits = |byte: u8| byte.is_ascii_digit() || b"+-.eE".contains(&byte);
    if !text.bytes().all(digits) || !text.bytes().any(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let float: f64 = text.parse().ok()?;
    float.is_finite().then(|| number(float)).flatten()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn plain_scalars_resolve_as_in_kubectl() {
        let cases = [
            ("yes", json!(true)),
            ("On", json!(true)),
            ("y", json!(true)),
            ("NO", json!(false)),
            ("off", json!(false)),
            ("yEs", json!("yEs")),
            ("~", json!(null)),
            ("", json!(null)),
            ("Null", json!(null)),
            ("one", json!("one")),
            ("12", json!(12)),
            ("+12", json!(12)),
            ("-12", json!(-12)),
            ("017", json!(15)),
            ("0o17", json!(15)),
            ("08", json!(8)),
            ("0_", json!(0)),
            ("1_000", json!(1000)),
            ("0x_1F", json!(31)),
            ("0b11", json!(3)),
            ("-0b11", json!(-3)),
            ("18446744073709551615", json!(18_446_744_073_709_551_615_u64)),
            ("1e3", json!(1000)),
            ("5.0", json!(5)),
            ("5.", json!(5)),
            (".5", json!(0.5)),
            ("+.5", json!(0.5)),
            ("1_0.5_0", json!(10.5)),
            ("1e400", json!("1e400")),
            ("2001-12-14", json!("2001-12-14")),
            ("1:30", json!("1:30")),
            ("50%", json!("50%")),
            ("5m", json!("5m")),
            ("1.2.3", json!("1.2.3")),
            (".x", json!(".x")),
            ("-", json!("-")),
            ("+-1", json!("+-1")),
            ("0x", json!("0x")),
            ("0x+1", json!("0x+1")),
            ("nan", json!("nan")),
            ("infinity", json!("infinity")),
        ];
        for (text, value) in cases {
            assert_eq!(plain(text), Ok(value), "{text}");
        }
    }

    #[test]
    fn non_finite_numbers_are_rejected() {
        for text in [".nan", ".inf", "-.INF", "+.Inf"] {
            assert!(plain(text).is_err(), "{text}");
        }
    }

    #[test]
    fn tag_sets_the_type_and_rejects_mismatches() {
        assert_eq!(tagged(ScalarType::Text, "5"), Ok(json!("5")));
        assert_eq!(tagged(ScalarType::Integer, "5"), Ok(json!(5)));
        assert_eq!(tagged(ScalarType::Float, "5"), Ok(json!(5)));
        assert_eq!(tagged(ScalarType::Boolean, "yes"), Ok(json!(true)));
        assert_eq!(tagged(ScalarType::Null, "~"), Ok(json!(null)));
        for scalar_type in [ScalarType::Float, ScalarType::Boolean, ScalarType::Null] {
            assert!(tagged(scalar_type, "many").is_err(), "{scalar_type:?}");
        }
        let message = tagged(ScalarType::Integer, "many").unwrap_err().0;
        assert_eq!(message, "\"many\" does not match its tag, expected an integer");
    }

    #[test]
    fn keys_become_strings() {
        assert_eq!(key(json!(8080)), Ok("8080".to_owned()));
        assert_eq!(key(json!(1.5)), Ok("1.5".to_owned()));
        assert_eq!(key(json!(true)), Ok("true".to_owned()));
        for value in [json!(null), json!([]), json!({}), json!(1e30)] {
            assert!(key(value.clone()).is_err(), "{value}");
        }
    }
}
