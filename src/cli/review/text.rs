//! Text output of `review`.

use std::fmt::Write as _;
use std::io::{self, Write};

use super::diff::{Changed, ClauseChange};
use super::report::{Change, IdleExemption, ReviewReport, Said, Turned};
use super::written::titled;
use crate::cli::closing;
use crate::cli::formats::markdown::shortened;
use crate::cli::report::{Broken, Source};
use crate::cli::style::Paint;
use crate::judge::Decision;

/// Maximum number of lines in a list. `--format json` has no limit.
const MOST: usize = 50;

/// Maximum length of a field value in characters.
const LONGEST: usize = 200;

/// Header, per-line prefix and footer of a list.
pub type Frame<'a> = (&'a str, &'a str, &'a str);

/// Writes the report.
///
/// # Errors
/// Fails if the output cannot be written.
pub fn write(out: &mut dyn Write, report: &ReviewReport) -> io::Result<()> {
    let changes = report.changes.iter().map(changed);
    list(out, ("", "", "\n"), changes)?;
    let policies = report.policies.iter().map(policy);
    list(out, ("", "", "\n"), policies)?;
    let unused = report.unused.iter();
    let unused = unused.map(|it| {
        at(
            &it.source,
            &format!("{} of policy {}", it.clause, it.policy),
        )
    });
    list(out, ("not violated by any object:\n", "  ", "\n"), unused)?;
    let shadowed = report.shadowed.iter().map(|it| {
        let others = beside(it.denied, &it.beside);
        let text = format!("{} of policy {}: {others}", it.clause, it.policy);
        at(&it.source, &text)
    });
    list(
        out,
        ("shadowed by other limits or rules:\n", "  ", "\n"),
        shadowed,
    )?;
    let exemptions = report.exemptions.iter();
    let exemptions = exemptions.map(|it| at(&it.source, &idle(it)));
    list(out, ("unused or expired:\n", "  ", "\n"), exemptions)?;
    closing::left_aside(out, &report.skipped, &report.failures)?;
    closing::not_judged(out, "not judged", &report.summary.not_judged)?;
    writeln!(out, "{} to {}: {}", report.from, report.to, counts(report))
}

/// Writes a list unless it is empty, followed by the number of omitted lines.
///
/// # Errors
/// Fails if the output cannot be written.
pub fn list(
    out: &mut dyn Write,
    (before, each, after): Frame<'_>,
    lines: impl ExactSizeIterator<Item = String>,
) -> io::Result<()> {
    if lines.len() == 0 {
        return Ok(());
    }
    let more = lines.len().saturating_sub(MOST);
    let more = (more > 0).then(|| format!("and {more} more; use --format json to see all"));
    write!(out, "{before}")?;
    for line in lines.take(MOST).chain(more) {
        writeln!(out, "{each}{line}")?;
    }
    write!(out, "{after}")
}

/// Prefixes `text` with its source location. Objects from a live cluster have none.
fn at(source: &Source, text: &str) -> String {
    match source.line {
        0 => text.to_owned(),
        _ => format!("{source}: {text}"),
    }
}

fn changed(change: &Change) -> String {
    let decision = match change.change {
        Turned::Denied => Decision::Deny,
        Turned::Allowed => Decision::Allow,
        Turned::Reasons => Decision::Warn,
    };
    let text = format!("{} is {}", change.object, turn(change));
    let text = Paint::decision(decision, &at(&change.source, &text));
    let reasons = reasons(change);
    let reasons = reasons.iter().map(|it| format!("\n  {it}"));
    [text].into_iter().chain(reasons).collect()
}

/// Returns the label for the change of a verdict.
#[must_use]
pub fn turn(change: &Change) -> &'static str {
    let denied = change.after.decision == Decision::Deny.name();
    match change.change {
        Turned::Denied => "newly denied",
        Turned::Allowed => "newly allowed",
        Turned::Reasons if denied => "denied for other reasons",
        Turned::Reasons => "allowed with other warnings",
    }
}

/// Returns the removed violations prefixed with `-`, and the added ones prefixed with `+`.
#[must_use]
pub fn reasons(change: &Change) -> Vec<String> {
    let differing = differing(&change.before, &change.after);
    differing
        .map(|(sign, it)| format!("{sign} {}", told(it)))
        .collect()
}

/// Returns the removed violations with `-`, then the added ones with `+`.
pub fn differing<'s>(
    before: &'s Said,
    after: &'s Said,
) -> impl Iterator<Item = (char, &'s Broken)> {
    let same = |a: &Broken, b: &Broken| {
        (&a.reason, &a.limit, a.enforcement, a.exempted_by.is_some())
            == (&b.reason, &b.limit, b.enforcement, b.exempted_by.is_some())
    };
    let without = move |these: &'s Said, others: &'s Said| {
        let others = &others.violations;
        let these = these.violations.iter();
        these.filter(move |it| !others.iter().any(|other| same(it, other)))
    };
    let gone = without(before, after).map(|it| ('-', it));
    gone.chain(without(after, before).map(|it| ('+', it)))
}

/// Formats a violation with its limit, and with its Exemption or enforcement if it does not deny.
fn told(violation: &Broken) -> String {
    let Broken {
        reason,
        policy,
        limit,
        message,
        ..
    } = violation;
    let limit = titled(limit);
    let counts = match (&violation.exempted_by, violation.enforcement) {
        (Some(exemption), _) => format!(" (lifted by Exemption {exemption})"),
        (None, "Deny") => String::new(),
        (None, other) => format!(" ({other})"),
    };
    format!("{reason}  policy {policy}, {limit}: {message}{counts}")
}

fn policy(changed: &Changed) -> String {
    let Changed {
        kind,
        name,
        change,
        clauses,
    } = changed;
    let mut text = format!("{kind} {name} is {change}");
    if *change == "changed" {
        for clause in clauses {
            let _ = write!(text, "\n  {}", turned(clause));
        }
    }
    text
}

/// Describes the change of a limit or rule.
fn turned(change: &ClauseChange) -> String {
    let clause = &change.clause;
    match (&change.before, &change.after) {
        (Some(before), Some(after)) => {
            format!(
                "{clause} changed from {} to {}",
                value(before),
                value(after)
            )
        }
        (None, Some(after)) => format!("{clause} added: {}", value(after)),
        (Some(before), None) => format!("{clause} removed: {}", value(before)),
        (None, None) => clause.clone(),
    }
}

/// Formats a field value on one line.
#[must_use]
pub fn value(value: &serde_json::Value) -> String {
    let text = value.as_str().map(str::to_owned);
    let text = text.unwrap_or_else(|| value.to_string());
    let words: Vec<&str> = text.split_whitespace().collect();
    shortened(&words.join(" "), LONGEST)
}

/// Describes how many objects a limit denies, and what else denies them.
#[must_use]
pub fn beside(denied: usize, others: &[String]) -> String {
    match others.first() {
        Some(other) => format!("{denied} denied, all also denied by {other}"),
        None => format!("{denied} denied, each also denied by another limit or rule"),
    }
}

/// Describes why an Exemption has no effect.
#[must_use]
pub fn idle(exemption: &IdleExemption) -> String {
    let name = &exemption.name;
    match (exemption.expired, exemption.before) {
        (true, _) => format!("Exemption {name} has expired"),
        (false, 0) => format!("Exemption {name} lifts no violation"),
        (false, _) => format!("Exemption {name} no longer lifts any violation"),
    }
}

/// Returns the one-line summary of a review.
#[must_use]
pub fn counts(report: &ReviewReport) -> String {
    let summary = &report.summary;
    let always = [
        (summary.denied, "newly denied"),
        (summary.allowed, "newly allowed"),
        (summary.reasons, "with different reasons"),
        (summary.same, "unchanged"),
    ];
    let sometimes = [
        (summary.unreadable, "unparsable (denied by any policy)"),
        (closing::total(&summary.not_judged), "not judged"),
        (report.skipped.len(), "skipped"),
        (report.failures.len(), "unreadable"),
    ];
    let parts = always.iter().chain(sometimes.iter().filter(|it| it.0 > 0));
    let parts: Vec<String> = parts
        .map(|(count, word)| format!("{count} {word}"))
        .collect();
    format!("{} compared: {}", summary.compared, parts.join(", "))
}
