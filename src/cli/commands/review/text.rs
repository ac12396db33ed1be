//! Text output of `review`.

use std::fmt::Write as _;
use std::io::{self, Write};

use super::clauses::limit_title;
use super::diff::{ClauseChange, PolicyChange};
use super::report::{ChangeKind, IdleExemption, ObjectChange, ReviewReport, VersionVerdict};
use crate::base::source::SourceLocation;
use crate::cli::report::ReportedViolation;
use crate::cli::report::footer;
use crate::cli::report::formats::markdown::truncate;
use crate::cli::terminal::style::Paint;
use crate::guard::judge::Decision;

/// Maximum number of lines in a list. `--format json` has no limit.
const MAX_LIST_LINES: usize = 50;

/// Maximum length of a field value in characters.
const MAX_VALUE_LENGTH: usize = 200;

/// Header, per-line prefix and footer of a list.
pub(crate) type ListFrame<'a> = (&'a str, &'a str, &'a str);

/// Writes the report.
///
/// # Errors
/// Fails if the output cannot be written.
pub(crate) fn write(out: &mut dyn Write, report: &ReviewReport) -> io::Result<()> {
    let changes = report.changes.iter().map(describe_change);
    write_list(out, ("", "", "\n"), changes)?;
    let policies = report.policies.iter().map(describe_policy_change);
    write_list(out, ("", "", "\n"), policies)?;
    let unused = report.unused.iter();
    let unused = unused
        .map(|it| with_location(&it.source, &format!("{} of policy {}", it.clause, it.policy)));
    write_list(out, ("not violated by any object:\n", "  ", "\n"), unused)?;
    let shadowed = report.shadowed.iter().map(|it| {
        let others = describe_shadowing(it.denied, &it.beside);
        let text = format!("{} of policy {}: {others}", it.clause, it.policy);
        with_location(&it.source, &text)
    });
    write_list(out, ("shadowed by other limits or rules:\n", "  ", "\n"), shadowed)?;
    let exemptions = report.exemptions.iter();
    let exemptions = exemptions.map(|it| with_location(&it.source, &describe_idle(it)));
    write_list(out, ("unused or expired:\n", "  ", "\n"), exemptions)?;
    footer::write_skipped(out, &report.skipped, &report.failures)?;
    report.summary.passes.write(out)?;
    writeln!(out, "{} to {}: {}", report.from, report.to, counts(report))
}

/// Writes a list unless it is empty, followed by the number of omitted lines.
///
/// # Errors
/// Fails if the output cannot be written.
pub(crate) fn write_list(
    out: &mut dyn Write,
    (header, prefix, footer): ListFrame<'_>,
    lines: impl ExactSizeIterator<Item = String>,
) -> io::Result<()> {
    if lines.len() == 0 {
        return Ok(());
    }
    let more = lines.len().saturating_sub(MAX_LIST_LINES);
    let more = (more > 0).then(|| format!("and {more} more; use --format json to see all"));
    write!(out, "{header}")?;
    for line in lines.take(MAX_LIST_LINES).chain(more) {
        writeln!(out, "{prefix}{line}")?;
    }
    write!(out, "{footer}")
}

/// Prefixes `text` with its source location. Objects from a live cluster have none.
fn with_location(source: &SourceLocation, text: &str) -> String {
    match source.line {
        0 => text.to_owned(),
        _ => format!("{source}: {text}"),
    }
}

fn describe_change(change: &ObjectChange) -> String {
    let decision = match change.change {
        ChangeKind::Denied => Decision::Deny,
        ChangeKind::Allowed => Decision::Allow,
        ChangeKind::Reasons => Decision::Warn,
    };
    let text = format!("{} is {}", change.object, change_label(change));
    let text = Paint::decision(decision, &with_location(&change.source, &text));
    let reasons = reasons(change);
    let reasons = reasons.iter().map(|it| format!("\n  {it}"));
    [text].into_iter().chain(reasons).collect()
}

/// Returns the label for the change of a verdict.
#[must_use]
pub(crate) fn change_label(change: &ObjectChange) -> &'static str {
    let denied = change.after.decision == Decision::Deny.name();
    match change.change {
        ChangeKind::Denied => "newly denied",
        ChangeKind::Allowed => "newly allowed",
        ChangeKind::Reasons if denied => "denied for other reasons",
        ChangeKind::Reasons => "allowed with other warnings",
    }
}

/// Returns the removed violations prefixed with `-`, and the added ones prefixed with `+`.
#[must_use]
pub(crate) fn reasons(change: &ObjectChange) -> Vec<String> {
    let differing = diff_violations(&change.before, &change.after);
    differing.map(|(sign, it)| format!("{sign} {}", describe_violation(it))).collect()
}

/// Returns the removed violations with `-`, then the added ones with `+`.
pub(crate) fn diff_violations<'s>(
    before: &'s VersionVerdict,
    after: &'s VersionVerdict,
) -> impl Iterator<Item = (char, &'s ReportedViolation)> {
    let same = |a: &ReportedViolation, b: &ReportedViolation| {
        (&a.reason, &a.limit, a.enforcement, a.exempted_by.is_some())
            == (&b.reason, &b.limit, b.enforcement, b.exempted_by.is_some())
    };
    let without = move |these: &'s VersionVerdict, others: &'s VersionVerdict| {
        let others = &others.violations;
        let these = these.violations.iter();
        these.filter(move |it| !others.iter().any(|other| same(it, other)))
    };
    let removed = without(before, after).map(|it| ('-', it));
    removed.chain(without(after, before).map(|it| ('+', it)))
}

/// Formats a violation with its limit, and with its Exemption or enforcement if it does not deny.
fn describe_violation(violation: &ReportedViolation) -> String {
    let ReportedViolation { reason, policy, limit, message, .. } = violation;
    let limit = limit_title(limit);
    let suffix = match (&violation.exempted_by, violation.enforcement) {
        (Some(exemption), _) => format!(" (lifted by Exemption {exemption})"),
        (None, "Deny") => String::new(),
        (None, other) => format!(" ({other})"),
    };
    format!("{reason}  policy {policy}, {limit}: {message}{suffix}")
}

fn describe_policy_change(changed: &PolicyChange) -> String {
    let PolicyChange { kind, name, change, clauses } = changed;
    let mut text = format!("{kind} {name} is {change}");
    if *change == "changed" {
        for clause in clauses {
            let _ = write!(text, "\n  {}", describe_clause_change(clause));
        }
    }
    text
}

/// Describes the change of a limit or rule.
fn describe_clause_change(change: &ClauseChange) -> String {
    let clause = &change.clause;
    match (&change.before, &change.after) {
        (Some(before), Some(after)) => {
            format!("{clause} changed from {} to {}", format_value(before), format_value(after))
        }
        (None, Some(after)) => format!("{clause} added: {}", format_value(after)),
        (Some(before), None) => format!("{clause} removed: {}", format_value(before)),
        (None, None) => clause.clone(),
    }
}

/// Formats a field value on one line.
#[must_use]
pub(crate) fn format_value(value: &serde_json::Value) -> String {
    let text = value.as_str().map(str::to_owned);
    let text = text.unwrap_or_else(|| value.to_string());
    let words: Vec<&str> = text.split_whitespace().collect();
    truncate(&words.join(" "), MAX_VALUE_LENGTH)
}

/// Describes how many objects a limit denies, and what else denies them.
#[must_use]
pub(crate) fn describe_shadowing(denied: usize, others: &[String]) -> String {
    match others.first() {
        Some(other) => format!("{denied} denied, all also denied by {other}"),
        None => format!("{denied} denied, each also denied by another limit or rule"),
    }
}

/// Describes why an Exemption has no effect.
#[must_use]
pub(crate) fn describe_idle(exemption: &IdleExemption) -> String {
    let name = &exemption.name;
    match (exemption.expired, exemption.before) {
        (true, _) => format!("Exemption {name} has expired"),
        (false, 0) => format!("Exemption {name} lifts no violation"),
        (false, _) => format!("Exemption {name} no longer lifts any violation"),
    }
}

/// Returns the one-line summary of a review.
#[must_use]
pub(crate) fn counts(report: &ReviewReport) -> String {
    let summary = &report.summary;
    let always = [
        (summary.denied, "newly denied"),
        (summary.allowed, "newly allowed"),
        (summary.reasons, "with different reasons"),
        (summary.same, "unchanged"),
    ];
    let [harmless, no_database, not_checked] = summary.passes.totals();
    let if_nonzero = [
        (summary.unreadable, "unparsable (denied by any policy)"),
        harmless,
        no_database,
        not_checked,
        (report.skipped.len(), "skipped"),
        (report.failures.len(), "unreadable"),
    ];
    let parts = always.iter().chain(if_nonzero.iter().filter(|it| it.0 > 0));
    let parts: Vec<String> = parts.map(|(count, label)| format!("{count} {label}")).collect();
    format!("{} compared: {}", summary.compared, parts.join(", "))
}
