//! GitHub Actions workflow commands: log lines that become annotations.
//!
//! GitHub shows ten annotations of each level per step and drops the rest. Findings are therefore
//! written by descending severity, with the first finding of every object before the second of any.
//! Findings over the limit are written as plain log lines.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::place::Place;
use super::{Finding, Findings, Marked, Weight, visible};
use crate::cli::shown::harmless;

/// Number of annotations of each level that GitHub shows per step.
const MOST: usize = 10;

pub(super) fn written(findings: &Findings) -> String {
    let (mut commands, mut lines) = (String::new(), String::new());
    let mut room = room();
    for marked in by_weight(&findings.marked()) {
        let left = room.entry(marked.finding.weight).or_default();
        if *left > 0 {
            *left -= 1;
            let _ = writeln!(commands, "{}", command(marked));
        } else {
            let _ = writeln!(lines, "{}", line(marked));
        }
    }
    let mut summary = vec![findings.counts.clone()];
    summary.extend(findings.remarks.iter().cloned());
    if !lines.is_empty() {
        let more = lines.lines().count();
        summary.push(format!("{more} more in the log of this step"));
    }
    let (title, summary) = (property(findings.command), data(&summary.join("\n")));
    format!("{commands}::notice title={title}::{summary}\n{lines}")
}

/// Returns the number of annotations available for each severity. The summary uses one notice.
fn room() -> BTreeMap<Weight, usize> {
    let kinds = [Weight::Error, Weight::Warning].map(|it| (it, MOST));
    kinds
        .into_iter()
        .chain([(Weight::Note, MOST - 1)])
        .collect()
}

/// Returns the findings that no Exemption lifts, errors first. Within a severity, the first finding
/// of every object comes before the second of any.
fn by_weight<'a, 'b>(marked: &'b [Marked<'a>]) -> Vec<&'b Marked<'a>> {
    let objects = marked.chunk_by(|a, b| std::ptr::eq(a.entry, b.entry));
    let ranked = objects.flat_map(|all| {
        let counting = all.iter().filter(|it| it.finding.lifted_by.is_none());
        counting.enumerate()
    });
    let mut ranked: Vec<(usize, &Marked<'_>)> = ranked.collect();
    ranked.sort_by_key(|(rank, it)| (Reverse(it.finding.weight), *rank));
    ranked.into_iter().map(|(_, it)| it).collect()
}

fn command(marked: &Marked<'_>) -> String {
    let Finding { place, message, .. } = marked.finding;
    let Place { file, line, column } = place;
    // Standard input has no path in the repository.
    let place = match file.as_str() {
        "-" => String::new(),
        file => format!("file={},line={line},col={column},", property(file)),
    };
    let title = property(&title(marked));
    let kind = kind(marked.finding.weight);
    format!("::{kind} {place}title={title}::{}", data(message))
}

/// Formats a finding as a plain log line, escaped so that the runner finds no command anywhere in
/// it.
fn line(marked: &Marked<'_>) -> String {
    let Finding { place, message, .. } = marked.finding;
    let text = format!(
        "{} {}:{}: {}\n{message}",
        kind(marked.finding.weight),
        place.file,
        place.line,
        title(marked),
    );
    harmless(&visible(&text).replace('\n', "; "))
}

fn title(marked: &Marked<'_>) -> String {
    let reason = &marked.finding.reason;
    match marked.entry.name.as_str() {
        "" => reason.clone(),
        name => format!("{name}: {reason}"),
    }
}

fn kind(weight: Weight) -> &'static str {
    match weight {
        Weight::Note => "notice",
        Weight::Warning => "warning",
        Weight::Error => "error",
    }
}

/// Escapes the message of a command, which follows the second `::`.
fn data(text: &str) -> String {
    let text = text.replace('%', "%25");
    text.replace('\r', "%0D").replace('\n', "%0A")
}

/// Escapes a property value of a command.
fn property(text: &str) -> String {
    data(text).replace(':', "%3A").replace(',', "%2C")
}
