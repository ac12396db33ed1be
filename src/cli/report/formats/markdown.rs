//! Markdown for a pull request comment: a short table of denials, followed by collapsed details.
//! Commands that write their own Markdown use the helpers here to escape untrusted text.

use std::cmp::Reverse;
use std::fmt::Write as _;

use super::explanations::explanation;
use super::{EntryStatus, Finding, Findings, ReportEntry, unique};
use crate::base::object::escape_invisible;
use crate::cli::terminal::sanitize::escape_ci_commands;

/// Maximum length of a comment in characters. GitHub accepts 65,536.
const MAX_COMMENT_LENGTH: usize = 60_000;

/// Maximum length of the table in characters.
const MAX_TABLE_LENGTH: usize = 20_000;

/// Characters reserved for the footer.
const FOOTER_LENGTH: usize = 3_000;

/// Maximum lengths, in characters, of a table cell and of the details of one object.
const MAX_CELL_LENGTH: usize = 200;
const MAX_DETAILS_LENGTH: usize = 20_000;

/// Builder of a comment that tracks its length in characters.
struct Comment {
    text: String,
    length: usize,
}

pub(super) fn render(findings: &Findings) -> String {
    let entries = findings.entries.iter();
    let mut reported: Vec<&ReportEntry> = entries.filter(|it| !it.findings.is_empty()).collect();
    reported.sort_by_key(|it| Reverse(it.max_severity()));
    let mut comment = Comment { text: String::new(), length: 0 };
    // The first line is a marker by which a CI job can find its previous comment.
    let command = findings.command;
    let counts = &findings.counts;
    comment.add(&format!("<!-- {command} -->\n**{command}**: {counts}\n"));
    if !reported.is_empty() {
        comment.add("\n| | object | location | reasons |\n|---|---|---|---|\n");
        let docs = findings.docs.as_deref();
        let omitted = comment.fill(MAX_TABLE_LENGTH, reported.iter().map(|it| row(it, docs)));
        comment.note_omitted(omitted, "more rows");
        comment.add("\n");
        let omitted =
            comment.fill(MAX_COMMENT_LENGTH - FOOTER_LENGTH, reported.iter().map(|it| details(it)));
        comment.note_omitted(omitted, "more explanations");
    }
    let remarks = truncate(&findings.remarks.join("\n"), FOOTER_LENGTH / 2);
    if !remarks.is_empty() {
        comment.add(&format!("\n{}", fenced("text", &remarks)));
    }
    comment.text
}

impl Comment {
    fn add(&mut self, part: &str) {
        self.text.push_str(part);
        self.length += part.chars().count();
    }

    /// Appends the parts that fit within `max_length` characters. Returns how many were omitted.
    fn fill(&mut self, max_length: usize, parts: impl Iterator<Item = String>) -> usize {
        let mut omitted = 0;
        for part in parts {
            if self.length + part.chars().count() > max_length {
                omitted += 1;
            } else {
                self.add(&part);
            }
        }
        omitted
    }

    fn note_omitted(&mut self, omitted: usize, noun: &str) {
        if omitted > 0 {
            let hint = "omitted for length; run the command without `--format` to see all of them";
            self.add(&format!("\n{omitted} {noun} {hint}.\n"));
        }
    }
}

fn row(entry: &ReportEntry, docs: Option<&str>) -> String {
    let location = format!("{}:{}", entry.place.file, entry.place.line);
    let name = match entry.name.as_str() {
        "" => String::new(),
        name => code(name),
    };
    let label = entry.ending.label();
    format!("| {label} | {name} | {} | {} |\n", code(&location), reasons(entry, docs))
}

/// Formats the reasons of an entry, separating those that count from those that each Exemption
/// lifts.
fn reasons(entry: &ReportEntry, docs: Option<&str>) -> String {
    let parts = unique(entry.findings.iter().map(|it| &it.lifted_by));
    let parts = parts.into_iter().map(|exemption| {
        let findings = entry.findings.iter();
        let findings = findings.filter(|it| it.lifted_by == *exemption);
        let labels = unique(findings.map(|it| reason(it, docs))).join(", ");
        match exemption {
            Some(exemption) => format!("{labels} (lifted by {})", code(exemption)),
            None => labels,
        }
    });
    parts.collect::<Vec<_>>().join("; ")
}

/// Formats the reason of a finding, linked to its explanation if the base URL `docs` is given.
fn reason(finding: &Finding, docs: Option<&str>) -> String {
    let label = escape(&finding.reason);
    let link = docs.zip(explanation(finding.explained));
    match link {
        Some((docs, entry)) => format!("[{label}]({})", entry.link(docs)),
        None => label,
    }
}

fn details(entry: &ReportEntry) -> String {
    let title = match entry.name.as_str() {
        "" => code(&entry.place.file),
        name => code(name),
    };
    let title = match &entry.ending {
        EntryStatus::LeftAside(_) | EntryStatus::Passed(_) => title,
        EntryStatus::Fine(_) | EntryStatus::Wrong(_) | EntryStatus::Unread => {
            format!("{title} is {}", entry.ending.label())
        }
    };
    let text = fenced("text", &truncate(&entry.text, MAX_DETAILS_LENGTH));
    format!("<details><summary>{title}</summary>\n\n{text}\n</details>\n")
}

/// Wraps `text` in a fenced code block whose fence is longer than any run of backticks in it.
/// Character references do not work inside a fence, so the text is left as is, except that CI
/// runner commands are neutralized.
#[must_use]
pub(crate) fn fenced(language: &str, text: &str) -> String {
    let text = escape_ci_commands(text);
    let runs = text.split(|c: char| c != '`').map(str::len);
    let fence = "`".repeat(runs.max().unwrap_or(0).max(2) + 1);
    format!("{fence}{language}\n{text}\n{fence}\n")
}

/// Formats an untrusted name as inline code, where `@` mentions no user and numbers are not
/// autolinked.
#[must_use]
pub(crate) fn code(text: &str) -> String {
    format!("<code>{}</code>", escape(text))
}

/// Escapes `text` for a table cell, a line or HTML. Every character that could be markup is written
/// as a numeric character reference.
#[must_use]
pub(crate) fn escape(text: &str) -> String {
    escape_all(&truncate(&escape_invisible(text), MAX_CELL_LENGTH))
}

/// Like [`escape`], without the limit on the length.
pub(crate) fn escape_all(text: &str) -> String {
    let mut escaped = String::new();
    for c in escape_invisible(text).chars() {
        if c == '\n' {
            escaped.push(' ');
        } else if c.is_ascii_punctuation() && !".,:;/-()".contains(c) {
            let _ = write!(escaped, "&#{};", u32::from(c));
        } else {
            escaped.push(c);
        }
    }
    escaped
}

/// Truncates `text` to `max_length` characters, and appends an ellipsis if anything was cut.
#[must_use]
pub(crate) fn truncate(text: &str, max_length: usize) -> String {
    match text.char_indices().nth(max_length) {
        Some((end, _)) => format!("{}…", text.get(..end).unwrap_or_default()),
        None => text.to_owned(),
    }
}
