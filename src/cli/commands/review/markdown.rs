//! Markdown output of `review`, for a pull request comment.

use std::io::{self, Write};

use super::diff::{ClauseChange, PolicyChange};
use super::report::{ObjectChange, ReviewReport};
use super::text::{
    ListFrame, counts, describe_idle, describe_shadowing, diff_violations, format_value, write_list,
};
use crate::base::source::SourceLocation;
use crate::cli::report::formats::markdown::{code, escape};
use crate::guard::policy::Reason;

/// Frame of the table of objects.
const TABLE: ListFrame<'_> = ("| object | before | after | why |\n|---|---|---|---|\n", "", "\n");

/// Maximum number of reasons shown per object.
const MAX_REASONS: usize = 3;

/// Writes the report as Markdown.
///
/// # Errors
/// Fails if the output cannot be written.
pub(crate) fn write(out: &mut dyn Write, report: &ReviewReport) -> io::Result<()> {
    let summary = &report.summary;
    let denied = summary.denied;
    let allowed = summary.allowed;
    writeln!(out, "### Chaos policies: {denied} newly denied, {allowed} newly allowed\n")?;
    writeln!(out, "{} to {}: {}.\n", code(&report.from), code(&report.to), counts(report))?;
    let failures = report.failures.iter();
    write_collapsed(out, "Unreadable inputs", failures.map(|it| escape(&it.to_string())))?;
    write_list(out, TABLE, report.changes.iter().map(row))?;
    let policies = report.policies.iter();
    write_collapsed(out, "Policy changes", policies.map(describe_policy_change))?;
    let unused = report.unused.iter();
    let unused = unused.map(|it| describe_clause(&it.source, &it.clause, &it.policy));
    write_collapsed(out, "Limits and rules that no object violates", unused)?;
    let shadowed = report.shadowed.iter().map(|it| {
        let location = describe_clause(&it.source, &it.clause, &it.policy);
        format!("{location}: {}", escape(&describe_shadowing(it.denied, &it.beside)))
    });
    write_collapsed(out, "Limits and rules shadowed by others", shadowed)?;
    let exemptions = report.exemptions.iter();
    write_collapsed(
        out,
        "Unused or expired Exemptions",
        exemptions.map(|it| escape(&describe_idle(it))),
    )
}

fn describe_clause(source: &SourceLocation, clause: &str, policy: &str) -> String {
    let location = code(&source.to_string());
    format!("{} of policy {} ({location})", code(clause), code(policy))
}

/// Writes a collapsed list, unless it is empty.
fn write_collapsed(
    out: &mut dyn Write,
    title: &str,
    lines: impl ExactSizeIterator<Item = String>,
) -> io::Result<()> {
    let count = lines.len();
    let title = format!("<details><summary>{title}: {count}</summary>\n\n");
    write_list(out, (&title, "- ", "\n</details>\n\n"), lines)
}

fn row(change: &ObjectChange) -> String {
    let before = change.before.decision;
    let after = change.after.decision;
    let object = code(&change.object.to_string());
    format!("| {object} | {before} | {after} | {} |", reasons_cell(change))
}

/// Formats the added and removed reasons, up to `MAX_REASONS`.
fn reasons_cell(change: &ObjectChange) -> String {
    let all: Vec<String> = diff_violations(&change.before, &change.after)
        .map(|(sign, it)| {
            // A weakening is listed as if the old policy had denied the new one.
            let is_lifted = sign == '-' && it.reason != Reason::PolicyWeakened.name();
            let prefix = if is_lifted { "no longer " } else { "" };
            format!("{prefix}{}: {}", code(&it.reason), escape(&it.message))
        })
        .collect();
    let more = all.len().saturating_sub(MAX_REASONS);
    let shown = all.into_iter().take(MAX_REASONS);
    let more = (more > 0).then(|| format!("and {more} more"));
    let lines: Vec<String> = shown.chain(more).collect();
    lines.join("<br>")
}

fn describe_policy_change(changed: &PolicyChange) -> String {
    let head = format!("{} {} is {}", changed.kind, code(&changed.name), changed.change);
    if changed.change != "changed" {
        return head;
    }
    let clauses = changed.clauses.iter().map(describe_clause_change);
    let clauses: Vec<String> = clauses.collect();
    format!("{head}: {}", clauses.join("; "))
}

fn describe_clause_change(change: &ClauseChange) -> String {
    let cell = |it: &Option<serde_json::Value>| {
        it.as_ref().map_or_else(|| "unset".to_owned(), |it| code(&format_value(it)))
    };
    let before = cell(&change.before);
    let after = cell(&change.after);
    format!("{} changed from {before} to {after}", code(&change.clause))
}
