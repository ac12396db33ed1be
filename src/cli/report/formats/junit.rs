//! JUnit XML with one suite per file and one case per object. Consumers agree on little beyond the
//! elements used here.

use std::fmt::Write as _;

use super::{EntryStatus, Findings, ReportEntry};
use crate::base::object::escape_invisible;

/// Some consumers sum up durations and fail on a case without one. A verdict takes negligible time.
const TIME: &str = "time=\"0\"";

pub(super) fn render(findings: &Findings) -> String {
    let totals = counts(&findings.entries);
    let mut xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n".to_owned();
    let _ = writeln!(xml, "<testsuites name=\"{}\" {totals}>", findings.command);
    for suite in findings.entries.chunk_by(|a, b| a.place.file == b.place.file) {
        let file = suite.first().map_or("", |it| it.place.file.as_str());
        let file = escape_attribute(file);
        let counts = counts(suite);
        let _ = writeln!(xml, "  <testsuite name=\"{file}\" {counts}>");
        for entry in suite {
            let _ = writeln!(xml, "    {}", test_case(entry, &file));
        }
        xml.push_str("  </testsuite>\n");
    }
    xml + "</testsuites>\n"
}

fn counts(entries: &[ReportEntry]) -> String {
    let count = |predicate: fn(&EntryStatus) -> bool| {
        let counted = entries.iter().filter(|it| predicate(&it.ending));
        counted.count()
    };
    format!(
        "tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"{}\" {TIME}",
        entries.len(),
        count(|it| matches!(it, EntryStatus::Wrong(_))),
        count(|it| *it == EntryStatus::Unread),
        count(|it| matches!(it, EntryStatus::LeftAside(_) | EntryStatus::Passed(_))),
    )
}

fn test_case(entry: &ReportEntry, file: &str) -> String {
    let line = entry.place.line;
    let name = match entry.name.as_str() {
        "" => format!("line {line}"),
        name => escape_attribute(name),
    };
    let text = escape_text(&entry.text);
    let reasons = escape_attribute(&entry.reasons().join(", "));
    let body = match &entry.ending {
        EntryStatus::Wrong(label) => {
            format!(
                "<failure type=\"{label}\" message=\"{reasons}\">{file}:{line}: {text}</failure>"
            )
        }
        EntryStatus::Unread => {
            format!(
                "<error type=\"unreadable\" message=\"{reasons}\">{file}:{line}: {text}</error>"
            )
        }
        EntryStatus::LeftAside(reason) => {
            format!("<skipped message=\"{}\"/>{}", escape_attribute(reason), system_out(&text))
        }
        EntryStatus::Passed(pass) => {
            let reason = escape_attribute(&pass.to_string());
            format!("<skipped message=\"{reason}\"/>{}", system_out(&text))
        }
        EntryStatus::Fine(_) => system_out(&text),
    };
    format!("<testcase classname=\"{file}\" name=\"{name}\" {TIME}>{body}</testcase>")
}

fn system_out(text: &str) -> String {
    if text.is_empty() {
        return String::new();
    }
    format!("<system-out>{text}</system-out>")
}

fn escape_text(text: &str) -> String {
    let text = escape_invisible(text).replace('&', "&amp;");
    let text = text.replace('<', "&lt;").replace('>', "&gt;");
    // `##` and `::` would start a CI runner command if the report were printed to a job log.
    text.replace("##", "#&#35;").replace("::", ":&#58;")
}

/// Escapes an attribute value. Newlines are encoded, because XML parsers would replace them with
/// spaces.
pub(crate) fn escape_attribute(text: &str) -> String {
    escape_text(text).replace('"', "&quot;").replace('\n', "&#10;")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::terminal::sanitize::escape_ci_commands;

    #[test]
    fn runner_commands_are_escaped() {
        let text = escape_text("a\n::error::b\n  :::c ##[group]d");
        let expected = "a\n:&#58;error:&#58;b\n  :&#58;:c #&#35;[group]d";
        assert_eq!(text, expected);
        assert_eq!(escape_ci_commands(&text), text);
    }
}
