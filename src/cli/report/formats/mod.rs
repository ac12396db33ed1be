//! Output formats for CI systems: annotations, code scanning alerts, test reports and comments.
//!
//! A command converts its results to [`Findings`], and every format is rendered from that alone, so
//! all formats report the same things. Findings contain names and messages, never whole objects.

pub(crate) mod arguments;
pub(crate) mod entry;
pub(crate) mod explanations;
mod github;
mod gitlab;
pub(crate) mod junit;
pub(crate) mod markdown;
pub(crate) mod location;
mod sarif;

use std::collections::BTreeMap;
use std::io::{self, Write};

use clap::ValueEnum;
use clap::builder::PossibleValue;

use crate::base::stable_hash::stable_hash;
use crate::cli::terminal::Format;
pub(crate) use entry::{EntryStatus, Finding, ReportEntry, Severity};

/// Output format for a CI system.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum CiFormat {
    /// SARIF 2.1.0, for code scanning.
    Sarif,
    /// JUnit XML, for test reports.
    Junit,
    /// GitHub Actions workflow commands, shown as annotations.
    Github,
    /// GitLab code quality report, for merge requests.
    Gitlab,
    /// Markdown, for a pull request comment.
    Markdown,
}

/// Value of `--format` for commands that support the CI formats.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReportFormat {
    /// Text or JSON.
    Plain(Format),
    /// A format for a CI system.
    In(CiFormat),
}

impl Default for ReportFormat {
    fn default() -> Self {
        Self::Plain(Format::Text)
    }
}

impl ValueEnum for ReportFormat {
    fn value_variants<'a>() -> &'a [Self] {
        &[
            Self::Plain(Format::Text),
            Self::Plain(Format::Json),
            Self::In(CiFormat::Sarif),
            Self::In(CiFormat::Junit),
            Self::In(CiFormat::Github),
            Self::In(CiFormat::Gitlab),
            Self::In(CiFormat::Markdown),
        ]
    }

    fn to_possible_value(&self) -> Option<PossibleValue> {
        match self {
            Self::Plain(format) => format.to_possible_value(),
            Self::In(form) => form.to_possible_value(),
        }
    }
}

/// Results of one command invocation.
#[derive(Debug, Default)]
pub(crate) struct Findings {
    /// The command, such as `firebreak check`.
    pub(crate) command: &'static str,
    /// One entry for each object and each unreadable input, sorted by file and line.
    pub(crate) entries: Vec<ReportEntry>,
    /// One-line summary with the count of each outcome.
    pub(crate) counts: String,
    /// Notes about the invocation as a whole, one per line.
    pub(crate) remarks: Vec<String>,
    /// Base URL of the `docs` directory, without a trailing slash.
    pub(crate) docs: Option<String>,
}

/// A finding with its entry and a unique fingerprint.
#[derive(Debug, Clone)]
struct KeyedFinding<'a> {
    entry: &'a ReportEntry,
    finding: &'a Finding,
    /// Stable when line numbers or values in the message change.
    fingerprint: String,
}

impl Findings {
    /// Writes the findings in the given format.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub(crate) fn write(&self, out: &mut dyn Write, form: CiFormat) -> io::Result<()> {
        let text = match form {
            CiFormat::Sarif => sarif::render(self),
            CiFormat::Junit => junit::render(self),
            CiFormat::Github => github::render(self),
            CiFormat::Gitlab => gitlab::render(self),
            CiFormat::Markdown => markdown::render(self),
        };
        out.write_all(text.as_bytes())
    }

    fn keyed(&self) -> Vec<KeyedFinding<'_>> {
        let mut occurrences: BTreeMap<String, usize> = BTreeMap::new();
        let all = self.entries.iter();
        let all = all.flat_map(|entry| entry.findings.iter().map(move |it| (entry, it)));
        let keyed = all.map(|(entry, finding)| {
            let Finding { reason, source, .. } = finding;
            let parts = [reason, source, &finding.place.file, &entry.name];
            let identity = parts.map(String::as_str).join("\0");
            let count = occurrences.entry(identity.clone()).or_default();
            *count += 1;
            KeyedFinding {
                entry,
                finding,
                fingerprint: fingerprint(&format!("{identity}\0{count}")),
            }
        });
        keyed.collect()
    }
}

/// Removes duplicates, keeping the first occurrence of each item.
fn unique<T: PartialEq>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut distinct = Vec::new();
    for item in items {
        if !distinct.contains(&item) {
            distinct.push(item);
        }
    }
    distinct
}

/// Returns the fingerprint by which a CI system recognizes a finding of an earlier run.
fn fingerprint(identity: &str) -> String {
    format!("{:016x}", stable_hash(identity.bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fingerprint_is_the_fnv_1a_hash_in_hexadecimal() {
        assert_eq!(fingerprint(""), "cbf29ce484222325");
        assert_eq!(fingerprint("foobar"), "85944171f73967e8");
    }
}
