//! The default output of `risks`: what to fix first, on one screen.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

use super::report::RisksReport;
use super::row::Row;
use crate::base::advice::{Advice, shell_quote};
use crate::base::object::escape_to_one_line;
use crate::risk::{Level, Reason, Severity, Topic};

/// The causes may fill this many lines of a terminal that is this wide.
const MAX_LINES: usize = 28;
const WIDTH: usize = 120;
const MAX_NAMES: usize = 4;
/// The databases that were not assessed appear nowhere else, so more of them are named.
const MAX_UNASSESSED_NAMES: usize = 10;
const MAX_GAPS: usize = 2;
const MAX_GAP_LENGTH: usize = 3 * WIDTH;

/// The findings with one reason and severity, each the worst of its topic for its database.
struct Cause<'r> {
    severity: Severity,
    reason: Reason,
    rows: Vec<&'r Row<'r>>,
}

/// Returns the first names, and the number of the others.
fn name_list<'r>(rows: impl IntoIterator<Item = &'r &'r Row<'r>>, limit: usize) -> String {
    let mut seen = BTreeSet::new();
    let names = rows.into_iter().map(|row| row.database_in_cluster());
    let names: Vec<String> = names.filter(|name| seen.insert(name.clone())).collect();
    let (shown, others) = names.split_at(names.len().min(limit));
    match others.len() {
        0 => shown.join(", "),
        count => format!("{} and {count} more", shown.join(", ")),
    }
}

/// Names findings for the last line of a gate. One that many databases share is named once, as in `shop/a and 19 more (NoBackup)`.
pub(super) fn names_by_reason<'r>(rows: impl Iterator<Item = &'r Row<'r>>) -> Vec<String> {
    let mut by_reason: Vec<(Reason, Vec<&Row<'_>>)> = Vec::new();
    for row in rows {
        match by_reason.iter_mut().find(|(reason, _)| *reason == row.finding.reason) {
            Some((_, alike)) => alike.push(row),
            None => by_reason.push((row.finding.reason, vec![row])),
        }
    }
    let mut names = Vec::new();
    for (reason, rows) in &by_reason {
        let reason = reason.name();
        if rows.len() > MAX_NAMES {
            names.push(format!("{} ({reason})", name_list(rows, 1)));
        } else {
            names
                .extend(rows.iter().map(|row| format!("{} ({reason})", row.database_in_cluster())));
        }
    }
    names
}

impl Cause<'_> {
    /// Names first the databases that are broken now, or else those that the most common fix covers.
    fn lines(&self) -> Vec<String> {
        let mut by_fix = BTreeMap::<&Advice, Vec<&Row<'_>>>::new();
        for row in &self.rows {
            by_fix.entry(&row.finding.fix).or_default().push(row);
        }
        let Some((fix, covered)) = by_fix.iter().min_by_key(|(fix, rows)| {
            let is_broken = rows.iter().any(|row| row.finding.is_present);
            (!is_broken, Reverse(rows.len()), fix.plain().len())
        }) else {
            return Vec::new();
        };
        let others: Vec<&Row<'_>> =
            self.rows.iter().copied().filter(|row| row.finding.fix != **fix).collect();
        let example = covered.first().and_then(|row| row.finding.evidence.first());
        let lead = if covered.len() > 1 { "the first: " } else { "" };
        let is_common = covered.iter().all(|row| row.finding.evidence.first() == example);
        let mut lines = vec![
            format!("{} {}: {}", self.severity.name(), self.reason.name(), self.reason.meaning()),
            format!("  {}", name_list(covered, MAX_NAMES)),
        ];
        lines.extend(
            example.map(|evidence| format!("  {}{evidence}", if is_common { "" } else { lead })),
        );
        if let Some(first) = covered.first() {
            if first.finding.reason == Reason::NotServing
                || first.finding.reason == Reason::MembersDown
            {
                lines.extend(
                    first.finding.evidence.iter().skip(1).map(|cause| format!("  {cause}")),
                );
            }

            let has_name = first.finding.fix_for(first.group) != **fix;
            let label =
                if has_name && covered.len() > 1 { "fix, shown for the first" } else { "fix" };
            lines.extend(first.fix_lines(label).iter().map(|line| format!("  {line}")));
        }
        if !others.is_empty() {
            lines.push(format!("  with another fix: {}", name_list(&others, MAX_NAMES)));
        }
        lines
    }
}

impl RisksReport<'_> {
    /// Returns the causes of at least medium severity: what is broken now, then the worst, and then the most common.
    fn causes(&self) -> Vec<Cause<'_>> {
        let mut topics = BTreeSet::new();
        let mut by_cause = BTreeMap::<_, Vec<&Row<'_>>>::new();
        for row in
            self.findings.iter().filter(|row| row.finding.level() <= Level::Open(Severity::Medium))
        {
            let reason = row.finding.reason;
            if reason.topic() == Topic::Other
                || topics.insert((std::ptr::from_ref(row.group), reason.topic()))
            {
                // Each outage has a cause and a repair of its own.
                let apart = (reason == Reason::NotServing).then(|| row.database_in_cluster());
                by_cause.entry((row.finding.severity, reason, apart)).or_default().push(row);
            }
        }
        let mut causes: Vec<Cause<'_>> = by_cause
            .into_iter()
            .map(|((severity, reason, _), rows)| Cause { severity, reason, rows })
            .collect();
        causes.sort_by_key(|cause| {
            (
                cause.rows.iter().all(|row| !row.finding.is_present),
                cause.severity,
                cause.reason.topic(),
                Reverse(cause.rows.len()),
            )
        });
        causes
    }

    /// Writes each cause once, with its databases and its fix, and then what is unknown. Writes no counts.
    pub(in crate::cli::commands) fn write_findings(&self, out: &mut dyn Write) -> io::Result<()> {
        let causes = self.causes();
        let mut lines = Vec::new();
        let mut height = 0;
        let mut shown = 0;
        for cause in &causes {
            let own = cause.lines();
            height += 1 + own.iter().map(|line| line.len().div_ceil(WIDTH)).sum::<usize>();
            if height > MAX_LINES && shown > 0 && cause.reason != Reason::NotServing {
                break;
            }
            shown += 1;
            lines.extend(own.into_iter().chain([String::new()]));
        }
        let count = |cause: &Cause<'_>| {
            format!("{} {} ({})", cause.severity.name(), cause.reason.name(), cause.rows.len())
        };
        let others: Vec<String> = causes.iter().skip(shown).map(count).collect();
        lines.extend((!others.is_empty()).then(|| format!("then: {}", others.join(", "))));
        lines.extend(self.unknown_lines());
        for line in lines {
            writeln!(out, "{}", escape_to_one_line(&line))?;
        }
        Ok(())
    }

    pub(crate) fn write_overview(&self, out: &mut dyn Write) -> io::Result<()> {
        self.write_findings(out)?;
        self.write_counts(out)?;
        let causes = self.causes();
        let first =
            causes.first().and_then(|cause| cause.rows.first().copied()).or(self.findings.first());
        match first {
            Some(row) => writeln!(
                out,
                "Add --all for every finding, or --database {} for the evidence and commands of one database.",
                escape_to_one_line(&shell_quote(&format!(
                    "{}/{}",
                    row.group.namespace, row.group.name
                )))
            ),
            None => Ok(()),
        }
    }

    fn unknown_lines(&self) -> Vec<String> {
        let mut by_reason = BTreeMap::<Reason, Vec<&Row<'_>>>::new();
        for row in
            self.findings.iter().filter(|row| row.finding.level() == Level::Open(Severity::Unknown))
        {
            by_reason.entry(row.finding.reason).or_default().push(row);
        }
        let unassessed = [Reason::DatabaseNotAssessed, Reason::WorkloadUnrecognized]
            .map(|reason| by_reason.remove(&reason));
        let unassessed: Vec<&Row<'_>> = unassessed.into_iter().flatten().flatten().collect();
        let counts: Vec<String> = by_reason
            .iter()
            .map(|(reason, rows)| format!("{} ({})", reason.name(), name_list(rows, 1)))
            .collect();
        let mut lines = Vec::new();
        lines
            .extend((!unassessed.is_empty()).then(|| {
                format!("not assessed: {}", name_list(&unassessed, MAX_UNASSESSED_NAMES))
            }));
        lines.extend((!counts.is_empty()).then(|| format!("unknown: {}", counts.join(", "))));
        let fits = |gap: &&String| gap.len() <= MAX_GAP_LENGTH || self.gaps.len() <= MAX_GAPS;
        let gaps: Vec<&String> = self.gaps.iter().filter(fits).take(MAX_GAPS).collect();
        lines.extend(gaps.iter().map(|gap| format!("incomplete: {gap}")));
        let hidden = self.gaps.len() - gaps.len();
        lines.extend(
            (hidden > 0).then(|| {
                format!("incomplete: {hidden} more inputs were not read; --all lists them")
            }),
        );
        lines
    }
}
