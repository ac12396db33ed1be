//! Markdown output of `review`, for a pull request comment.

use std::io::{self, Write};

use super::diff::{Changed, ClauseChange};
use super::report::{Change, ReviewReport};
use super::text::{Frame, beside, counts, differing, idle, list, value};
use crate::cli::formats::markdown::{code, inert};
use crate::cli::report::Source;

/// Frame of the table of objects.
const TABLE: Frame<'_> = (
    "| object | before | after | why |\n|---|---|---|---|\n",
    "",
    "\n",
);

/// Maximum number of reasons shown per object.
const REASONS: usize = 3;

/// Writes the report as Markdown.
///
/// # Errors
/// Fails if the output cannot be written.
pub fn write(out: &mut dyn Write, report: &ReviewReport) -> io::Result<()> {
    let summary = &report.summary;
    let (denied, allowed) = (summary.denied, summary.allowed);
    writeln!(
        out,
        "### Chaos policies: {denied} newly denied, {allowed} newly allowed\n"
    )?;
    writeln!(
        out,
        "{} to {}: {}.\n",
        code(&report.from),
        code(&report.to),
        counts(report)
    )?;
    let failures = report.failures.iter();
    folded(
        out,
        "Unreadable inputs",
        failures.map(|it| inert(&it.to_string())),
    )?;
    list(out, TABLE, report.changes.iter().map(row))?;
    let policies = report.policies.iter();
    folded(out, "Policy changes", policies.map(policy))?;
    let unused = report.unused.iter();
    let unused = unused.map(|it| of(&it.source, &it.clause, &it.policy));
    folded(out, "Limits and rules that no object violates", unused)?;
    let shadowed = report.shadowed.iter().map(|it| {
        let place = of(&it.source, &it.clause, &it.policy);
        format!("{place}: {}", inert(&beside(it.denied, &it.beside)))
    });
    folded(out, "Limits and rules shadowed by others", shadowed)?;
    let exemptions = report.exemptions.iter();
    folded(
        out,
        "Unused or expired Exemptions",
        exemptions.map(|it| inert(&idle(it))),
    )
}

fn of(source: &Source, clause: &str, policy: &str) -> String {
    let place = code(&source.to_string());
    format!("{} of policy {} ({place})", code(clause), code(policy))
}

/// Writes a collapsed list, unless it is empty.
fn folded(
    out: &mut dyn Write,
    title: &str,
    lines: impl ExactSizeIterator<Item = String>,
) -> io::Result<()> {
    let count = lines.len();
    let title = format!("<details><summary>{title}: {count}</summary>\n\n");
    list(out, (&title, "- ", "\n</details>\n\n"), lines)
}

fn row(change: &Change) -> String {
    let (before, after) = (change.before.decision, change.after.decision);
    let object = code(&change.object.to_string());
    format!("| {object} | {before} | {after} | {} |", why(change))
}

/// Formats the added and removed reasons, up to `MAX_REASONS`.
fn why(change: &Change) -> String {
    let all: Vec<String> = differing(&change.before, &change.after)
        .map(|(sign, it)| {
            let word = if sign == '-' { "no longer " } else { "" };
            format!("{word}{}: {}", code(&it.reason), inert(&it.message))
        })
        .collect();
    let more = all.len().saturating_sub(REASONS);
    let shown = all.into_iter().take(REASONS);
    let more = (more > 0).then(|| format!("and {more} more"));
    let lines: Vec<String> = shown.chain(more).collect();
    lines.join("<br>")
}

fn policy(changed: &Changed) -> String {
    let head = format!(
        "{} {} is {}",
        changed.kind,
        code(&changed.name),
        changed.change
    );
    if changed.change != "changed" {
        return head;
    }
    let clauses = changed.clauses.iter().map(turned);
    let clauses: Vec<String> = clauses.collect();
    format!("{head}: {}", clauses.join("; "))
}

fn turned(change: &ClauseChange) -> String {
    let shown = |it: &Option<serde_json::Value>| {
        it.as_ref()
            .map_or_else(|| "unset".to_owned(), |it| code(&value(it)))
    };
    let (before, after) = (shown(&change.before), shown(&change.after));
    format!("{} changed from {before} to {after}", code(&change.clause))
}
