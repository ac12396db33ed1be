//! Sanitizes output that contains untrusted text from manifests, so that it cannot hide characters
//! or inject terminal or CI commands.

use std::io::{self, Write};

use crate::object::visible;

/// Start of the escape sequence that `Paint` emits, up to the colour digit. `COLOR_RESET` ends the
/// coloured text.
const BEGIN: &str = "\u{1b}[1m\u{1b}[3";
const END: &str = "\u{1b}[0m";

/// Prefixes that CI runners treat as a command anywhere in a log line: GitHub Actions, Azure
/// Pipelines and TeamCity.
const ORDERS: [&str; 3] = ["##[", "##vso[", "##teamcity["];

/// Buffers the output of `render`, sanitizes it and writes it to `out`.
///
/// # Errors
/// Fails if `render` fails or the output cannot be written.
pub fn shown<T, E: From<io::Error>>(
    out: &mut dyn Write,
    tell: impl FnOnce(&mut dyn Write) -> Result<T, E>,
) -> Result<T, E> {
    let mut text = Vec::new();
    let told = tell(&mut text)?;
    out.write_all(seen(&String::from_utf8_lossy(&text)).as_bytes())?;
    Ok(told)
}

/// Escapes invisible characters and CI commands, keeping only firebreak's own colour sequences.
#[must_use]
pub fn seen(text: &str) -> String {
    let (mut seen, mut rest) = (String::with_capacity(text.len()), text);
    while let Some((before, coloured, after)) = coloured(rest) {
        let (before, coloured) = (visible(before), visible(coloured));
        seen.extend([before.as_str(), BEGIN, &coloured, END]);
        rest = after;
    }
    seen.push_str(&visible(rest));
    harmless(&seen)
}

/// Prints a sanitized diagnostic message to stderr.
pub fn say(text: &str) {
    // If stderr cannot be written, the verdicts and the exit code still report the result.
    let told = seen(&format!("firebreak: {text}"));
    let _ = writeln!(anstream::stderr(), "{told}");
}

/// Splits at the next coloured span into the text before, inside and after it.
fn coloured(text: &str) -> Option<(&str, &str, &str)> {
    let (before, after) = text.split_once(BEGIN)?;
    let (coloured, after) = after.split_once(END)?;
    Some((before, coloured, after))
}

/// Inserts a space into every sequence that a CI runner would treat as the start of a command.
#[must_use]
pub fn harmless(text: &str) -> String {
    let mut harmless = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let order = uncoloured(line).strip_prefix("::");
        match order.and_then(|it| Some((line.strip_suffix(it)?, it))) {
            Some((begin, order)) => {
                let indent = begin.trim_end_matches(':');
                harmless.extend([indent, ": :", order]);
            }
            None => harmless.push_str(line),
        }
    }
    ORDERS.iter().fold(harmless, |text, order| {
        text.replace(order, &order.replacen('#', "# ", 1))
    })
}

/// Escapes CI commands in JSON without changing its value, so that it is safe to print to a log.
/// Commands that are recognized mid-line start with `##`, which can only occur inside JSON strings.
#[must_use]
pub fn harmless_json(json: &str) -> String {
    json.replace("##", r"#\u0023")
}

/// Strips leading whitespace and a leading colour sequence, because colours are removed when the
/// output is not a terminal.
fn uncoloured(line: &str) -> &str {
    let line = line.trim_start();
    let coloured = line.strip_prefix(BEGIN);
    let text = coloured.and_then(|it| it.split_once('m'));
    text.map_or(line, |(_, text)| text.trim_start())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::style::Paint;
    use crate::judge::Decision;

    #[test]
    fn our_colours_stay_and_those_of_others_are_spelled() {
        for decision in [Decision::Allow, Decision::Warn, Decision::Deny] {
            let text = format!("a {} c\n", Paint::decision(decision, "b"));
            assert_eq!(seen(&text), text);
        }
        let hidden = Paint::failure("a\u{1b}[8mb");
        assert_eq!(seen(&hidden), Paint::failure("a\\u{1b}[8mb"));
        assert_eq!(seen("\u{1b}[31ma\r"), "\\u{1b}[31ma\\u{d}");
    }

    #[test]
    fn json_without_orders_says_the_same() {
        for text in ["##vso[a]", "###[b]", r"\##[c]", "####"] {
            let json = serde_json::json!([text]);
            let harmless = harmless_json(&json.to_string());
            assert!(!harmless.contains("##"), "{harmless}");
            let read: serde_json::Value = serde_json::from_str(&harmless).unwrap();
            assert_eq!(read, json);
        }
    }

    #[test]
    fn no_line_is_an_order() {
        let coloured = Paint::failure("::error::a");
        assert_eq!(harmless(&coloured), Paint::failure(": :error::a"));
        let rows = [
            ("::error::a", ": :error::a"),
            ("a\n  ::stop-commands::b\n", "a\n  : :stop-commands::b\n"),
            ("a::b ##[error]c", "a::b # #[error]c"),
            ("###[group]", "## #[group]"),
            ("##vso[task.complete]", "# #vso[task.complete]"),
        ];
        for (text, expected) in rows {
            assert_eq!(harmless(text), expected);
        }
    }
}
