//! Value formatting for `%s`: plain at the top level, and as CEL literals inside lists and maps.

use std::borrow::Cow;

use crate::cel::budget::{CostBudget, EvalError, eval_error};
use crate::cel::list::List;
use crate::cel::map::Map;
use crate::cel::value::Value;

use super::conversions::string;
use super::strings::escape;

/// An output buffer that charges every write to a cost budget.
pub(super) struct Output<'b> {
    pub(super) text: String,
    pub(super) budget: &'b mut CostBudget,
}

impl<'b> Output<'b> {
    pub(super) fn new(budget: &'b mut CostBudget) -> Self {
        let text = String::new();
        Self { text, budget }
    }

    pub(super) fn write(&mut self, piece: &str) -> Result<(), EvalError> {
        self.budget.charge_bytes(piece.len())?;
        self.text.push_str(piece);
        Ok(())
    }
}

pub(super) fn write_value(
    value: &Value<'_>,
    _: Option<usize>,
    out: &mut Output<'_>,
) -> Result<(), EvalError> {
    match value {
        Value::Null => out.write("null"),
        Value::Type(name) => out.write(name),
        Value::List(items) => write_list(items, out),
        Value::Map(entries) => write_map(entries, out),
        _ => {
            let text = stringify(value, out)?;
            out.write(&text)
        }
    }
}

/// Returns the result of `string(value)`.
fn stringify(value: &Value<'_>, out: &mut Output<'_>) -> Result<String, EvalError> {
    match string(std::slice::from_ref(value), out.budget)? {
        Value::String(text) => Ok(text.to_string()),
        _ => Err(EvalError::Unfit),
    }
}

fn write_list(items: &List<'_>, out: &mut Output<'_>) -> Result<(), EvalError> {
    out.write("[")?;
    for (index, item) in items.iter().enumerate() {
        out.write(if index == 0 { "" } else { ", " })?;
        write_nested(&item, out)?;
    }
    out.write("]")
}

/// Writes a map, with its entries sorted by formatted key.
fn write_map(entries: &Map<'_>, out: &mut Output<'_>) -> Result<(), EvalError> {
    let mut formatted = Vec::with_capacity(entries.len());
    for (key, value) in entries.entries() {
        let mut key_out = Output::new(out.budget);
        write_nested(&key, &mut key_out)?;
        formatted.push((key_out.text, value));
    }
    formatted.sort_by(|(a, _), (b, _)| a.cmp(b));
    out.write("{")?;
    for (index, (key, value)) in formatted.iter().enumerate() {
        out.write(if index == 0 { "" } else { ", " })?;
        out.write(key)?;
        out.write(":")?;
        write_nested(value, out)?;
    }
    out.write("}")
}

/// Writes a list element, map key or map value.
fn write_nested(value: &Value<'_>, out: &mut Output<'_>) -> Result<(), EvalError> {
    out.budget.charge(1)?;
    match value {
        Value::String(text) => write_quoted(text, out),
        Value::Double(number) if number.is_finite() => out.write(&format!("{number:.6}")),
        Value::Double(_) => write_wrapped("", value, "", out),
        Value::Bytes(_) => write_wrapped("b", value, "", out),
        Value::Timestamp(_) => write_wrapped("timestamp(", value, ")", out),
        Value::Duration(_) => write_wrapped("duration(", value, ")", out),
        _ => write_value(value, None, out).map_err(|error| match error {
            EvalError::Unfit => {
                let type_name = value.type_name();
                eval_error(format!("cannot format a value of type \"{type_name}\" as a string"))
            }
            error => error,
        }),
    }
}

/// Writes the quoted string form of a value between `before` and `after`.
fn write_wrapped(
    before: &str,
    value: &Value<'_>,
    after: &str,
    out: &mut Output<'_>,
) -> Result<(), EvalError> {
    let text = stringify(value, out)?;
    out.write(before)?;
    write_quoted(&text, out)?;
    out.write(after)
}

/// Writes a quoted string.
fn write_quoted(text: &str, out: &mut Output<'_>) -> Result<(), EvalError> {
    out.budget.charge_bytes(text.len())?;
    let quoted: String = text.chars().map(escape_char).collect();
    out.write("\"")?;
    out.write(&quoted)?;
    out.write("\"")
}

/// Returns a character as Go writes it in a quoted string, escaped unless it is printable.
pub(super) fn escape_char(c: char) -> Cow<'static, str> {
    let code = u32::from(c);
    match escape(c) {
        Some(escape) => escape.into(),
        None if is_printable(c) => c.to_string().into(),
        None if code < 0x80 => format!("\\x{code:02x}").into(),
        None if code < 0x1_0000 => format!("\\u{code:04x}").into(),
        None => format!("\\U{code:08x}").into(),
    }
}

/// Whether a character is visible or an ASCII space. `escape_debug` escapes all others; the letter
/// in front stops it from escaping combining marks.
fn is_printable(character: char) -> bool {
    let after_letter = ['a', character].iter().collect::<String>();
    character == ' ' || character == '\'' || after_letter.escape_debug().count() == 2
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cel::map::MapKey;

    fn render(value: &Value<'_>) -> Result<String, EvalError> {
        let mut budget = CostBudget::new(1_000);
        let mut out = Output::new(&mut budget);
        write_value(value, None, &mut out).map(|()| out.text)
    }

    fn in_list(value: Value<'_>) -> String {
        render(&Value::list(vec![value])).unwrap()
    }

    #[test]
    fn list_elements_are_formatted_as_literals() {
        assert_eq!(in_list(Value::Null), "[null]");
        assert_eq!(in_list(Value::Uint(1)), "[1]");
        assert_eq!(in_list(Value::Type("int")), "[int]");
        assert_eq!(in_list(Value::Double(2.71)), "[2.710000]");
        assert_eq!(in_list(Value::Double(1e21)), "[1000000000000000000000.000000]");
        assert_eq!(in_list(Value::Double(f64::NEG_INFINITY)), r#"["-Inf"]"#);
        assert_eq!(in_list(Value::Double(f64::INFINITY)), r#"["+Inf"]"#);
        assert_eq!(in_list(Value::Bytes(b"hi\"".as_slice().into())), r#"[b"hi\""]"#);
        assert_eq!(in_list(Value::Duration(1_000_000)), r#"[duration("0.001s")]"#);
        assert_eq!(in_list(Value::list(Vec::new())), "[[]]");
    }

    #[test]
    fn unprintable_characters_are_escaped() {
        for (text, quoted) in [
            ("x\"y\n\t\\", r#"["x\"y\n\t\\"]"#),
            ("\u{0}\u{1}\u{7f}'", r#"["\x00\x01\x7f'"]"#),
            ("é😀\u{200b}\u{a0}\u{feff}", r#"["é😀\u200b\u00a0\ufeff"]"#),
            ("\u{378}\u{e000}\u{e0001}\u{10ffff}", r#"["\u0378\ue000\U000e0001\U0010ffff"]"#),
            ("e\u{301} \u{fffd}", "[\"e\u{301} \u{fffd}\"]"),
        ] {
            assert_eq!(in_list(Value::text(text)), quoted);
        }
    }

    fn map(keys: Vec<Value<'_>>) -> Value<'_> {
        let entries = keys.into_iter().map(|key| (MapKey::new(key).unwrap(), Value::Int(1)));
        Value::Map(Map::build(entries.collect()).unwrap())
    }

    #[test]
    fn map_entries_are_sorted_by_formatted_key() {
        let strings = ["ab", "a", "a!", "a "].map(Value::text).to_vec();
        assert_eq!(render(&map(strings)).unwrap(), r#"{"a ":1, "a!":1, "a":1, "ab":1}"#);
        let numbers = [1, 10, 9, -1].map(Value::Int).to_vec();
        assert_eq!(render(&map(numbers)).unwrap(), "{-1:1, 1:1, 10:1, 9:1}");
        let bools = [true, false].map(Value::Bool).to_vec();
        assert_eq!(render(&map(bools)).unwrap(), "{false:1, true:1}");
        assert_eq!(render(&map(Vec::new())).unwrap(), "{}");
    }

    #[test]
    fn json_objects_are_formatted_recursively() {
        let json = serde_json::json!({"a": [1, {"b": null}], "c": "d"});
        assert_eq!(render(&Value::from_json(&json)).unwrap(), r#"{"a":[1, {"b":null}], "c":"d"}"#);
    }

    #[test]
    fn unformattable_values_are_rejected_inside_lists() {
        let optional = Value::Null.some();
        assert_eq!(render(&optional), Err(EvalError::Unfit));
        let error = render(&Value::list(vec![optional])).unwrap_err();
        assert_eq!(
            error.to_string(),
            "cannot format a value of type \"optional_type\" as a string"
        );
        let bytes = Value::Bytes([0xff].as_slice().into());
        assert!(render(&Value::list(vec![bytes])).is_err());
    }
}
