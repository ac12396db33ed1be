//! Markdown for a pull request comment: a short table of denials, followed by collapsed details.
//! Commands that write their own Markdown use the helpers here to escape untrusted text.

use std::cmp::Reverse;
use std::fmt::Write as _;

use super::explained::explanation;
use super::{Ending, Entry, Finding, Findings, once, visible};
use crate::cli::shown::harmless;

/// Maximum length of a comment in characters. GitHub accepts 65,536.
const LONGEST: usize = 60_000;

/// Maximum length of the table in characters.
const TABLE: usize = 20_000;

/// Characters reserved for the footer.
const END: usize = 3_000;

/// Maximum lengths, in characters, of a table cell and of the details of one object.
const CELL: usize = 200;
const DETAILS: usize = 20_000;

/// Builder of a comment that tracks its length in characters.
struct Comment {
    text: String,
    length: usize,
}

pub(super) fn written(findings: &Findings) -> String {
    let entries = findings.entries.iter();
    let mut told: Vec<&Entry> = entries.filter(|it| !it.findings.is_empty()).collect();
    told.sort_by_key(|it| Reverse(it.weight()));
    let mut comment = Comment {
        text: String::new(),
        length: 0,
    };
    // The first line is a marker by which a CI job can find its previous comment.
    let (command, counts) = (findings.command, &findings.counts);
    comment.add(&format!("<!-- {command} -->\n**{command}**: {counts}\n"));
    if !told.is_empty() {
        comment.add("\n| | object | location | reasons |\n|---|---|---|---|\n");
        let docs = findings.docs.as_deref();
        let left = comment.fill(TABLE, told.iter().map(|it| row(it, docs)));
        comment.tell(left, "more rows");
        comment.add("\n");
        let left = comment.fill(LONGEST - END, told.iter().map(|it| details(it)));
        comment.tell(left, "more explanations");
    }
    let remarks = shortened(&findings.remarks.join("\n"), END / 2);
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
    fn fill(&mut self, longest: usize, parts: impl Iterator<Item = String>) -> usize {
        let mut left = 0;
        for part in parts {
            if self.length + part.chars().count() > longest {
                left += 1;
            } else {
                self.add(&part);
            }
        }
        left
    }

    fn tell(&mut self, left: usize, what: &str) {
        if left > 0 {
            let why = "omitted for length; run the command without `--format` to see all of them";
            self.add(&format!("\n{left} {what} {why}.\n"));
        }
    }
}

fn row(entry: &Entry, docs: Option<&str>) -> String {
    let place = format!("{}:{}", entry.place.file, entry.place.line);
    let name = match entry.name.as_str() {
        "" => String::new(),
        name => code(name),
    };
    let word = entry.ending.word();
    format!(
        "| {word} | {name} | {} | {} |\n",
        code(&place),
        reasons(entry, docs)
    )
}

/// Formats the reasons of an entry, separating those that count from those that each Exemption
/// lifts.
fn reasons(entry: &Entry, docs: Option<&str>) -> String {
    let parts = once(entry.findings.iter().map(|it| &it.lifted_by));
    let parts = parts.into_iter().map(|exemption| {
        let findings = entry.findings.iter();
        let findings = findings.filter(|it| it.lifted_by == *exemption);
        let words = once(findings.map(|it| reason(it, docs))).join(", ");
        match exemption {
            Some(exemption) => format!("{words} (lifted by {})", code(exemption)),
            None => words,
        }
    });
    parts.collect::<Vec<_>>().join("; ")
}

/// Formats the reason of a finding, linked to its explanation if the base URL `docs` is given.
fn reason(finding: &Finding, docs: Option<&str>) -> String {
    let word = inert(&finding.reason);
    let link = docs.zip(explanation(finding.explained));
    match link {
        Some((docs, explained)) => format!("[{word}]({})", explained.link(docs)),
        None => word,
    }
}

fn details(entry: &Entry) -> String {
    let title = match entry.name.as_str() {
        "" => code(&entry.place.file),
        name => code(name),
    };
    let title = match &entry.ending {
        Ending::LeftAside(_) => title,
        Ending::Fine(_) | Ending::Wrong(_) | Ending::Unread => {
            format!("{title} is {}", entry.ending.word())
        }
    };
    let text = fenced("text", &shortened(&entry.text, DETAILS));
    format!("<details><summary>{title}</summary>\n\n{text}\n</details>\n")
}

/// Wraps `text` in a fenced code block whose fence is longer than any run of backticks in it.
/// Character references do not work inside a fence, so the text is left as is, except that CI
/// runner commands are neutralized.
#[must_use]
pub fn fenced(language: &str, text: &str) -> String {
    let text = harmless(text);
    let runs = text.split(|c: char| c != '`').map(str::len);
    let fence = "`".repeat(runs.max().unwrap_or(0).max(2) + 1);
    format!("{fence}{language}\n{text}\n{fence}\n")
}

/// Formats an untrusted name as inline code, where `@` mentions no user and numbers are not
/// autolinked.
#[must_use]
pub fn code(text: &str) -> String {
    format!("<code>{}</code>", inert(text))
}

/// Escapes `text` for a table cell, a line or HTML. Every character that could be markup is written
/// as a numeric character reference.
#[must_use]
pub fn inert(text: &str) -> String {
    let mut inert = String::new();
    for c in shortened(&visible(text), CELL).chars() {
        if c == '\n' {
            inert.push(' ');
        } else if c.is_ascii_punctuation() && !".,:;/-()".contains(c) {
            let _ = write!(inert, "&#{};", u32::from(c));
        } else {
            inert.push(c);
        }
    }
    inert
}

/// Truncates `text` to `max_length` characters, and appends an ellipsis if anything was cut.
#[must_use]
pub fn shortened(text: &str, longest: usize) -> String {
    match text.char_indices().nth(longest) {
        Some((end, _)) => format!("{}…", text.get(..end).unwrap_or_default()),
        None => text.to_owned(),
    }
}
