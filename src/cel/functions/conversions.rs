//! Type conversions.

use std::fmt;

use super::numbers::{charged, conversion_error, double, int, uint};
use super::{Function, LiteralHandling, function};
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::value::Value;

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &[
            "int(int) -> int",
            "int(uint) -> int",
            "int(double) -> int",
            "int(string) -> int",
            "int(timestamp) -> int",
            "int(duration) -> int",
        ],
        "Converts to int. A double is truncated, a timestamp becomes Unix seconds, and a duration becomes nanoseconds.",
        int,
    )
    .with_examples(&[("int('42')", "42"), ("int(-2.9)", "-2"), ("int(timestamp('1970-01-01T00:01:00Z'))", "60")])
    .literal(LiteralHandling::Checked),
    function(
        &[
            "uint(uint) -> uint",
            "uint(int) -> uint",
            "uint(double) -> uint",
            "uint(string) -> uint",
        ],
        "Converts to uint. A double is truncated.",
        uint,
    )
    .with_examples(&[("uint('42') == 42u", "true"), ("uint(2.9) == 2u", "true")])
    .literal(LiteralHandling::Checked),
    function(
        &[
            "double(double) -> double",
            "double(int) -> double",
            "double(uint) -> double",
            "double(string) -> double",
        ],
        "Converts to double.",
        double,
    )
    .with_examples(&[("double('3.5')", "3.5"), ("double(1) / 2.0", "0.5")])
    .literal(LiteralHandling::Checked),
    function(
        &["bool(bool) -> bool", "bool(string) -> bool"],
        "Converts to bool. Accepts 1, t, T, true, True or TRUE, and 0, f, F, false, False or FALSE.",
        bool,
    )
    .with_examples(&[("bool('true')", "true"), ("bool('0')", "false")])
    .literal(LiteralHandling::Checked),
    function(
        &["bytes(bytes) -> bytes", "bytes(string) -> bytes"],
        "Converts to bytes. A string is encoded as UTF-8.",
        bytes,
    )
    .with_examples(&[("bytes('abc') == b'abc'", "true"), ("size(bytes('é'))", "2")])
    .literal(LiteralHandling::Checked),
    function(
        &[
            "string(string) -> string",
            "string(bool) -> string",
            "string(int) -> string",
            "string(uint) -> string",
            "string(double) -> string",
            "string(bytes) -> string",
            "string(timestamp) -> string",
            "string(duration) -> string",
            "string(IP) -> string",
            "string(CIDR) -> string",
        ],
        "Converts to string. A duration is formatted in seconds, and bytes are decoded as UTF-8.",
        string,
    )
    .with_examples(&[
        ("string(42)", "\"42\""),
        ("string(1.0)", "\"1\""),
        ("string(duration('1h30m'))", "\"5400s\""),
        ("string(ip('2001:DB8::1'))", "\"2001:db8::1\""),
        ("string(cidr('10.1.2.3/8').masked())", "\"10.0.0.0/8\""),
        ("string(timestamp('2026-11-21T10:00:00+02:00'))", "\"2026-11-21T10:00:00+02:00\""),
    ])
    .literal(LiteralHandling::Checked),
    function(
        &["dyn(A) -> dyn"],
        "The same value, with type checking deferred to runtime.",
        |args, _| match args {
            [value] => Ok(value.clone()),
            _ => Err(EvalError::Unfit),
        },
    )
    .with_examples(&[("dyn(1) == 1.0", "true")])
    .literal(LiteralHandling::Checked),
    function(&["type(A) -> type(A)"], "The type of a value.", |args, _| match args {
        [value] => Ok(Value::Type(value.type_name())),
        _ => Err(EvalError::Unfit),
    })
    .with_examples(&[("type(1) == int", "true"), ("type('a') == int", "false")]),
    function(
        &[
            "size(string) -> int",
            "size(bytes) -> int",
            "size(list(A)) -> int",
            "size(map(A, B)) -> int",
            "<string>.size() -> int",
            "<bytes>.size() -> int",
            "<list(A)>.size() -> int",
            "<map(A, B)>.size() -> int",
        ],
        "The number of characters, bytes, elements or entries.",
        size,
    )
    .with_examples(&[("size('ÿß€😀')", "4"), ("[1, 2].size()", "2"), ("size({})", "0")]),
];

fn bool<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let text = match args {
        [boolean @ Value::Bool(_)] => return Ok(boolean.clone()),
        [Value::String(text)] => charged(text, budget)?,
        _ => return Err(EvalError::Unfit),
    };
    match text {
        "1" | "t" | "T" | "true" | "True" | "TRUE" => Ok(Value::Bool(true)),
        "0" | "f" | "F" | "false" | "False" | "FALSE" => Ok(Value::Bool(false)),
        _ => Err(conversion_error(args, "bool such as \"true\"")),
    }
}

fn bytes<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [same @ Value::Bytes(_)] => Ok(same.clone()),
        [Value::String(text)] => Ok(Value::Bytes(charged(text, budget)?.as_bytes().into())),
        _ => Err(EvalError::Unfit),
    }
}

/// Implements `string(value)`.
pub(super) fn string<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    Ok(Value::text(match args {
        [same @ Value::String(_)] => return Ok(same.clone()),
        [Value::Bool(boolean)] => boolean.to_string(),
        [Value::Int(number)] => number.to_string(),
        [Value::Uint(number)] => number.to_string(),
        [Value::Double(number)] => GoDouble(*number).to_string(),
        [Value::Bytes(bytes)] => {
            budget.charge_bytes(bytes.len())?;
            let text = std::str::from_utf8(bytes);
            text.map_err(|_| eval_error("cannot convert to string: bytes are not valid UTF-8"))?
                .to_owned()
        }
        [Value::Timestamp(instant)] => instant.to_string(),
        [Value::Duration(nanos)] => format_seconds(*nanos),
        [Value::Opaque(opaque)] => opaque.as_text().ok_or(EvalError::Unfit)?,
        _ => return Err(EvalError::Unfit),
    }))
}

/// Formats a duration in seconds, going through a float as Go does.
#[expect(clippy::cast_precision_loss, reason = "Go computes this in floats")]
pub(super) fn format_seconds(nanos: i64) -> String {
    let seconds = nanos / 1_000_000_000;
    let rest = nanos % 1_000_000_000;
    format!("{}s", seconds as f64 + rest as f64 / 1e9)
}

/// Formats a double like Go's `%g`: the shortest digits that round-trip, in scientific notation if
/// the exponent is below -4 or above 5.
pub(super) struct GoDouble(pub(super) f64);

impl fmt::Display for GoDouble {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(number) = *self;
        let scientific = format!("{number:e}");
        let (digits, exponent) = scientific.split_once('e').unwrap_or((&scientific, ""));
        match exponent.parse::<i16>() {
            Ok(-4..=5) => write!(f, "{number}"),
            Ok(exponent) => {
                let sign = if exponent < 0 { '-' } else { '+' };
                write!(f, "{digits}e{sign}{:02}", exponent.unsigned_abs())
            }
            Err(_) if number.is_nan() => f.write_str("NaN"),
            Err(_) => write!(f, "{}Inf", if number < 0.0 { '-' } else { '+' }),
        }
    }
}

fn size<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let length = match args {
        [Value::String(text)] => charged(text, budget)?.chars().count(),
        [Value::Bytes(bytes)] => bytes.len(),
        [Value::List(list)] => list.len(),
        [Value::Map(map)] => map.len(),
        _ => return Err(EvalError::Unfit),
    };
    Ok(Value::Int(i64::try_from(length).unwrap_or(i64::MAX)))
}

#[cfg(test)]
mod tests {
    use super::super::call_unary;
    use super::*;

    #[test]
    fn bool_accepts_only_go_spellings() {
        for (text, boolean) in
            [("1", true), ("t", true), ("TRUE", true), ("0", false), ("F", false), ("False", false)]
        {
            let parsed = call_unary(bool, Value::text(text));
            assert!(matches!(parsed, Ok(Value::Bool(parsed)) if parsed == boolean), "{text}");
        }
        for text in ["", "x", "yes", "TrUe", "3.5"] {
            assert!(call_unary(bool, Value::text(text)).is_err(), "{text}");
        }
        assert_eq!(call_unary(bool, Value::Int(1)).unwrap_err(), EvalError::Unfit);
    }

    #[test]
    fn doubles_are_formatted_as_in_go() {
        for (number, text) in [
            (0.0, "0"),
            (-0.0, "-0"),
            (1.0, "1"),
            (123.456, "123.456"),
            (-4.5e-3, "-0.0045"),
            (0.0001, "0.0001"),
            (0.000_01, "1e-05"),
            (999_999.0, "999999"),
            (1_000_000.0, "1e+06"),
            (123_456_789.0, "1.23456789e+08"),
            (1e308, "1e+308"),
            (-5e-324, "-5e-324"),
            (f64::INFINITY, "+Inf"),
            (f64::NEG_INFINITY, "-Inf"),
            (f64::NAN, "NaN"),
        ] {
            assert_eq!(GoDouble(number).to_string(), text);
        }
    }

    #[test]
    fn durations_are_formatted_in_seconds() {
        for (nanos, text) in [
            (0, "0s"),
            (1, "0.000000001s"),
            (100_000_000, "0.1s"),
            (-2_000_000_000, "-2s"),
            (5_400_000_000_000, "5400s"),
            (i64::MAX, "9223372036.854776s"),
        ] {
            assert_eq!(format_seconds(nanos), text);
        }
    }

    #[test]
    fn string_rejects_invalid_utf8_and_unsupported_types() {
        let bytes = |bytes: &[u8]| call_unary(string, Value::Bytes(bytes.into()));
        assert!(matches!(bytes("ÿ".as_bytes()), Ok(Value::String(text)) if &*text == "ÿ"));
        assert!(matches!(bytes(b"\0\xff"), Err(EvalError::Wrong(_))));
        for value in [Value::Null, Value::list(vec![]), Value::Type("int"), Value::Null.some()] {
            assert_eq!(call_unary(string, value).unwrap_err(), EvalError::Unfit);
        }
    }

    #[test]
    fn size_counts_characters_and_is_charged() {
        assert!(matches!(call_unary(size, Value::text("ÿß€😀")), Ok(Value::Int(4))));
        assert_eq!(call_unary(size, Value::Int(3)).unwrap_err(), EvalError::Unfit);
        let long = Value::text("a".repeat(100_000));
        assert_eq!(call_unary(size, long).unwrap_err(), EvalError::Exhausted);
    }
}
