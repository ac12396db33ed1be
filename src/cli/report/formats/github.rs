//! GitHub Actions workflow commands: log lines that become annotations.
//!
//! GitHub shows ten annotations of each level per step and drops the rest. Findings are therefore
//! written by descending severity, with the first finding of every object before the second of any.
//! Findings over the limit are written as plain log lines.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::location::FileLocation;
use super::{Finding, Findings, KeyedFinding, Severity};
use crate::base::object::escape_invisible;
use crate::cli::terminal::sanitize::escape_ci_commands;

/// Number of annotations of each level that GitHub shows per step.
const MAX_ANNOTATIONS: usize = 10;

pub(super) fn render(findings: &Findings) -> String {
    let mut commands = String::new();
    let mut lines = String::new();
    let mut quota = annotation_quota();
    for keyed in by_severity(&findings.keyed()) {
        let remaining = quota.entry(keyed.finding.weight).or_default();
        if *remaining > 0 {
            *remaining -= 1;
            let _ = writeln!(commands, "{}", command(keyed));
        } else {
            let _ = writeln!(lines, "{}", log_line(keyed));
        }
    }
    let mut summary = vec![findings.counts.clone()];
    summary.extend(findings.remarks.iter().cloned());
    if !lines.is_empty() {
        let more = lines.lines().count();
        summary.push(format!("{more} more in the log of this step"));
    }
    let title = escape_property(findings.command);
    let summary = escape_data(&summary.join("\n"));
    format!("{commands}::notice title={title}::{summary}\n{lines}")
}

/// Returns the number of annotations available for each severity. The summary uses one notice.
fn annotation_quota() -> BTreeMap<Severity, usize> {
    let kinds = [Severity::Error, Severity::Warning].map(|it| (it, MAX_ANNOTATIONS));
    kinds.into_iter().chain([(Severity::Note, MAX_ANNOTATIONS - 1)]).collect()
}

/// Returns the findings that no Exemption lifts, errors first. Within a severity, the first finding
/// of every object comes before the second of any.
fn by_severity<'a, 'b>(keyed: &'b [KeyedFinding<'a>]) -> Vec<&'b KeyedFinding<'a>> {
    let objects = keyed.chunk_by(|a, b| std::ptr::eq(a.entry, b.entry));
    let ranked = objects.flat_map(|all| {
        let unexempted = all.iter().filter(|it| it.finding.lifted_by.is_none());
        unexempted.enumerate()
    });
    let mut ranked: Vec<(usize, &KeyedFinding<'_>)> = ranked.collect();
    ranked.sort_by_key(|(rank, it)| (Reverse(it.finding.weight), *rank));
    ranked.into_iter().map(|(_, it)| it).collect()
}

fn command(keyed: &KeyedFinding<'_>) -> String {
    let Finding { place: location, message, .. } = keyed.finding;
    let FileLocation { file, line, column } = location;
    // Standard input has no path in the repository.
    let location = match file.as_str() {
        "-" => String::new(),
        file => format!("file={},line={line},col={column},", escape_property(file)),
    };
    let title = escape_property(&title(keyed));
    let kind = level(keyed.finding.weight);
    format!("::{kind} {location}title={title}::{}", escape_data(message))
}

/// Formats a finding as a plain log line, escaped so that the runner finds no command anywhere in
/// it.
fn log_line(keyed: &KeyedFinding<'_>) -> String {
    let Finding { place: location, message, .. } = keyed.finding;
    let text = format!(
        "{} {}:{}: {}\n{message}",
        level(keyed.finding.weight),
        location.file,
        location.line,
        title(keyed),
    );
    escape_ci_commands(&escape_invisible(&text).replace('\n', "; "))
}

fn title(keyed: &KeyedFinding<'_>) -> String {
    let reason = &keyed.finding.reason;
    match keyed.entry.name.as_str() {
        "" => reason.clone(),
        name => format!("{name}: {reason}"),
    }
}

fn level(severity: Severity) -> &'static str {
    match severity {
        Severity::Note => "notice",
        Severity::Warning => "warning",
        Severity::Error => "error",
    }
}

/// Escapes the message of a command, which follows the second `::`.
fn escape_data(text: &str) -> String {
    let text = text.replace('%', "%25");
    text.replace('\r', "%0D").replace('\n', "%0A")
}

/// Escapes a property value of a command.
fn escape_property(text: &str) -> String {
    escape_data(text).replace(':', "%3A").replace(',', "%2C")
}
