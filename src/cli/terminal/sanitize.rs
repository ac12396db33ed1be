//! Sanitizes output that contains untrusted text from manifests, so that it cannot hide characters
//! or inject terminal or CI commands.

use std::cell::RefCell;
use std::io::{self, Write};

use crate::base::object::escape_invisible;

/// Start of the escape sequence that `Paint` emits, up to the colour digit. `COLOR_RESET` ends the
/// coloured text.
const COLOR_PREFIX: &str = "\u{1b}[1m\u{1b}[3";
const COLOR_RESET: &str = "\u{1b}[0m";

/// Prefixes that CI runners treat as a command anywhere in a log line: GitHub Actions, Azure
/// Pipelines and TeamCity.
const CI_COMMAND_PREFIXES: [&str; 3] = ["##[", "##vso[", "##teamcity["];

/// Buffers the output of `render`, sanitizes it and writes it to `out`.
///
/// # Errors
/// Fails if `render` fails or the output cannot be written.
pub(crate) fn write_sanitized<T, E: From<io::Error>>(
    out: &mut dyn Write,
    render: impl FnOnce(&mut dyn Write) -> Result<T, E>,
) -> Result<T, E> {
    let mut text = Vec::new();
    let result = render(&mut text)?;
    let text = str::from_utf8(&text).map_or_else(|_| String::from_utf8_lossy(&text), Into::into);
    out.write_all(sanitize_text(&text).as_bytes())?;
    Ok(result)
}

/// Escapes invisible characters and CI commands, keeping only firebreak's own colour sequences.
#[must_use]
pub(crate) fn sanitize_text(text: &str) -> String {
    if !text.contains('\u{1b}') {
        return escape_ci_commands(&escape_invisible(text));
    }
    let mut output = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, coloured, after)) = split_colored(rest) {
        let before = escape_invisible(before);
        let coloured = escape_invisible(coloured);
        output.extend([before.as_str(), COLOR_PREFIX, &coloured, COLOR_RESET]);
        rest = after;
    }
    output.push_str(&escape_invisible(rest));
    escape_ci_commands(&output)
}

type DiagnosticSink = Box<dyn Fn(&str)>;

thread_local! {
    static DIAGNOSTIC_SINK: RefCell<Option<DiagnosticSink>> = const { RefCell::new(None) };
}

/// Passes the diagnostics of the current thread to `sink` instead of printing them.
pub(crate) fn redirect_diagnostics(sink: impl Fn(&str) + 'static) {
    DIAGNOSTIC_SINK.set(Some(Box::new(sink)));
}

/// Prints a sanitized diagnostic message to stderr.
pub(crate) fn print_diagnostic(text: &str) {
    if DIAGNOSTIC_SINK.with_borrow(|sink| sink.as_ref().inspect(|sink| sink(text)).is_some()) {
        return;
    }
    // If stderr cannot be written, the verdicts and the exit code still report the result.
    let message = sanitize_text(&format!("firebreak: {text}"));
    let _ = writeln!(anstream::stderr(), "{message}");
}

/// Splits at the next coloured span into the text before, inside and after it.
fn split_colored(text: &str) -> Option<(&str, &str, &str)> {
    let (before, after) = text.split_once(COLOR_PREFIX)?;
    let (coloured, after) = after.split_once(COLOR_RESET)?;
    Some((before, coloured, after))
}

/// Inserts a space into every sequence that a CI runner would treat as the start of a command.
#[must_use]
pub(crate) fn escape_ci_commands(text: &str) -> String {
    if !text.contains("::") && !text.contains("##") {
        return text.to_owned();
    }
    let mut escaped = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let command = strip_leading_color(line).strip_prefix("::");
        match command.and_then(|it| Some((line.strip_suffix(it)?, it))) {
            Some((prefix, command)) => {
                let indent = prefix.trim_end_matches(':');
                escaped.extend([indent, ": :", command]);
            }
            None => escaped.push_str(line),
        }
    }
    CI_COMMAND_PREFIXES
        .iter()
        .fold(escaped, |text, command| text.replace(command, &command.replacen('#', "# ", 1)))
}

/// Escapes CI commands in JSON without changing its value, so that it is safe to print to a log.
/// Commands that are recognized mid-line start with `##`, which can only occur inside JSON strings.
#[must_use]
pub(crate) fn escape_ci_commands_in_json(json: &str) -> String {
    json.replace("##", r"#\u0023")
}

/// Strips leading whitespace and a leading colour sequence, because colours are removed when the
/// output is not a terminal.
fn strip_leading_color(line: &str) -> &str {
    let line = line.trim_start();
    let coloured = line.strip_prefix(COLOR_PREFIX);
    let text = coloured.and_then(|it| it.split_once('m'));
    text.map_or(line, |(_, text)| text.trim_start())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::terminal::style::Paint;
    use crate::guard::judge::Decision;

    #[test]
    fn own_colors_are_kept_and_other_sequences_are_escaped() {
        for decision in [Decision::Allow, Decision::Warn, Decision::Deny] {
            let text = format!("a {} c\n", Paint::decision(decision, "b"));
            assert_eq!(sanitize_text(&text), text);
        }
        let hidden = Paint::failure("a\u{1b}[8mb");
        assert_eq!(sanitize_text(&hidden), Paint::failure("a\\u{1b}[8mb"));
        assert_eq!(sanitize_text("\u{1b}[31ma\r"), "\\u{1b}[31ma\\u{d}");
    }

    #[test]
    fn escaped_json_parses_to_the_same_value() {
        for text in ["##vso[a]", "###[b]", r"\##[c]", "####"] {
            let json = serde_json::json!([text]);
            let escaped = escape_ci_commands_in_json(&json.to_string());
            assert!(!escaped.contains("##"), "{escaped}");
            let read: serde_json::Value = serde_json::from_str(&escaped).unwrap();
            assert_eq!(read, json);
        }
    }

    #[test]
    fn ci_commands_are_escaped() {
        let coloured = Paint::failure("::error::a");
        assert_eq!(escape_ci_commands(&coloured), Paint::failure(": :error::a"));
        let rows = [
            ("::error::a", ": :error::a"),
            ("a\n  ::stop-commands::b\n", "a\n  : :stop-commands::b\n"),
            ("a::b ##[error]c", "a::b # #[error]c"),
            ("###[group]", "## #[group]"),
            ("##vso[task.complete]", "# #vso[task.complete]"),
        ];
        for (text, expected) in rows {
            assert_eq!(escape_ci_commands(text), expected);
        }
    }
}
