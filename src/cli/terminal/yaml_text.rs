//! Writes strings into YAML that is generated with comments, so that they remain text.

use anyhow::Context as _;
use serde_json::Value;

use std::collections::BTreeSet;
use std::fmt::Write as _;

use super::sanitize::{escape_ci_commands, escape_ci_commands_in_json};
use crate::base::object::Object;
use crate::base::object::escape_to_one_line;
use crate::base::yaml;

/// Returns a YAML scalar with this value. Only a simple name is left without quotes.
pub(crate) fn scalar(text: &str) -> String {
    let is_simple = |c: char| c.is_ascii_alphanumeric() || "-.".contains(c);
    let is_string = || match yaml::read(&format!("[{text}]"), usize::MAX).first() {
        Some(Ok(document)) => document.value[0] == text,
        Some(Err(_)) | None => false,
    };
    if text.starts_with(char::is_alphabetic) && text.chars().all(is_simple) && is_string() {
        return text.to_owned();
    }
    let mut quoted = String::from('"');
    for c in text.chars() {
        match c {
            '"' | '\\' => quoted.extend(['\\', c]),
            '\n' => quoted.push_str("\\n"),
            _ if escape_to_one_line(c.encode_utf8(&mut [0; 4])).len() == c.len_utf8() => {
                quoted.push(c);
            }
            _ => drop(write!(quoted, "\\U{:08x}", u32::from(c))),
        }
    }
    escape_ci_commands_in_json(&quoted) + "\""
}

/// Returns a YAML list of these strings, on one line.
pub(crate) fn list<S: AsRef<str>>(items: impl IntoIterator<Item = S>) -> String {
    let items: Vec<String> = items.into_iter().map(|it| scalar(it.as_ref())).collect();
    format!("[{}]", items.join(", "))
}

/// Returns a value as a YAML document in block style. Every string stays on one line, except a plain script in a list.
pub(crate) fn document(value: &Value) -> String {
    block(value, "") + "\n"
}

/// Formats a value whose lines after the first start with `indent`.
fn block(value: &Value, indent: &str) -> String {
    let deeper = format!("{indent}  ");
    let field = |(key, value): (&String, &Value)| match value {
        Value::Array(items) if !items.is_empty() => {
            format!("{}:\n{indent}{}", scalar(key), block(value, indent))
        }
        Value::Object(fields) if !fields.is_empty() => {
            format!("{}:\n{deeper}{}", scalar(key), block(value, &deeper))
        }
        Value::Null
        | Value::Bool(_)
        | Value::Number(_)
        | Value::String(_)
        | Value::Array(_)
        | Value::Object(_) => format!("{}: {}", scalar(key), block(value, indent)),
    };
    let lines: Vec<String> = match value {
        Value::String(text) => return scalar(text),
        Value::Array(items) if !items.is_empty() => items
            .iter()
            .map(|item| {
                format!("- {}", script(item, &deeper).unwrap_or_else(|| block(item, &deeper)))
            })
            .collect(),
        Value::Object(fields) if !fields.is_empty() => fields.iter().map(field).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::Array(_) | Value::Object(_) => {
            return value.to_string();
        }
    };
    lines.join(&format!("\n{indent}"))
}

/// Formats a multi-line string as a literal block, unless it has anything that needs escaping.
fn script(value: &Value, indent: &str) -> Option<String> {
    let text = value.as_str()?.strip_suffix('\n')?;
    let is_plain = |line: &str| {
        line.chars().all(|letter| letter == ' ' || letter.is_ascii_graphic())
            && escape_ci_commands(line) == line
    };
    let lines = text
        .split('\n')
        .map(|line| if line.is_empty() { "\n".to_owned() } else { format!("\n{indent}{line}") });
    (text.contains('\n') && text.trim() == text && text.split('\n').all(is_plain))
        .then(|| format!("|{}", lines.collect::<String>()))
}

/// Returns a comment line with this text.
pub(crate) fn comment(text: &str) -> String {
    format!("# {}\n", escape_ci_commands(&escape_to_one_line(text)))
}

/// Object names that are valid and distinct.
#[derive(Default)]
pub(crate) struct UniqueNames(BTreeSet<String>);

impl UniqueNames {
    /// Returns a new name of at most `max_len` characters: as much of `base` as fits, a number if
    /// the name is taken, and `suffix`.
    pub(crate) fn next(&mut self, base: &str, suffix: &str, max_len: usize) -> String {
        let valid = |c: char| {
            if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' }
        };
        let mut number = 1;
        loop {
            let end = match number {
                1 => format!("-{suffix}"),
                _ => format!("-{number}-{suffix}"),
            };
            let start = base.chars().map(valid).take(max_len.saturating_sub(end.len()));
            let name = format!("{}{end}", start.collect::<String>().trim_matches('-'));
            let name = name.trim_start_matches('-').to_owned();
            if self.0.insert(name.clone()) {
                return name;
            }
            number += 1;
        }
    }
}

/// Serializes an object as a YAML document.
///
/// # Errors
/// Fails if the object cannot be serialized.
pub fn to_yaml(object: &Object) -> anyhow::Result<String> {
    let text = serde_saphyr::to_string(object.value());
    text.with_context(|| format!("failed to serialize {}", object.reference()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_string_is_read_back_unchanged() {
        let texts = [
            "plain-name.v1",
            "",
            "no",
            "y",
            "null",
            "007",
            "1e3",
            "a: b # c",
            "x\"\\\n---\nkind: Pod",
            "*",
            "\t\r\u{0}\u{7f}\u{85}\u{2028}\u{feff}\u{e0001}",
            "žluťoučký 🐎",
            "##[error] ###",
        ];
        for text in texts {
            let document = format!("{}value: {}\n", comment(text), list([text]));
            let read = yaml::read(&document, usize::MAX).remove(0).unwrap();
            assert_eq!(read.value, serde_json::json!({"value": [text]}), "{document}");
            assert!(!document.contains("##["), "{document}");
        }
    }

    #[test]
    fn names_are_valid_short_and_distinct() {
        let mut names = UniqueNames::default();
        assert_eq!(names.next("Ledger.DB-one", "kill", 15), "ledger-db-kill");
        assert_eq!(names.next("ledger-db-two", "kill", 15), "ledger-d-2-kill");
        assert_eq!(names.next("", "kill", 15), "kill");
    }
}
