//! Text output of `firebreak backups`.

use std::io::{Result, Write};

use std::time::Duration;

use jiff::Timestamp;

use super::report::{BackupsReport, DatabaseBackups, RecoveryWindow, Schedule, WindowState};
use crate::base::calendar::format_age;
use crate::cli::terminal::columns::{columns, has_headers, table};
use crate::cli::terminal::output::TableFormat;

/// Number of columns without `-o wide`.
const NARROW: usize = 9;
const WIDE: usize = 14;

pub(super) fn header(format: TableFormat) -> [&'static str; WIDE] {
    let header = [
        "NAMESPACE",
        "NAME",
        "SCHEDULE",
        "LAST BACKUP",
        "RECOVERY WINDOW",
        "RESTORE TEST",
        "EVIDENCE",
        "LOST WITH",
        "STATE",
        "KIND",
        "ENGINE",
        "BACKED UP AT",
        "RESTORE RUN",
        "LOST BECAUSE",
    ];
    format.cells(header, NARROW)
}

/// Writes one row for each database, and then the problems.
pub(super) fn write(
    out: &mut dyn Write,
    report: &BackupsReport,
    format: TableFormat,
) -> Result<()> {
    if report.databases.is_empty() && has_headers() {
        return writeln!(
            out,
            "No databases were recognized (workloads read: {}).",
            report.workloads
        );
    }
    let rows: Vec<_> =
        [header(format).map(str::to_owned)].into_iter().chain(rows(report, format)).collect();
    write!(out, "{}", table(&rows))?;
    if has_headers() {
        writeln!(out, "\n{}", problems(report))?;
    }
    Ok(())
}

pub(super) fn rows(report: &BackupsReport, format: TableFormat) -> Vec<[String; WIDE]> {
    report
        .databases
        .iter()
        .map(|database| format.cells(row(database, report.now), NARROW))
        .collect()
}

/// Formats the problems and their count.
pub(super) fn problems(report: &BackupsReport) -> String {
    let problems = report.databases.iter().flat_map(|it| &it.problems);
    let problems = problems.map(|it| [it.finding.to_owned(), it.message.clone()]);
    let mut problems: Vec<_> = problems.collect();
    let warnings = report.databases.iter().flat_map(|database| &database.warnings);
    problems.extend(warnings.map(|warning| ["warning".to_owned(), warning.clone()]));
    let gap = if problems.is_empty() { "" } else { "\n" };
    let with_problems = report.summary.with_problems;
    let all = report.summary.databases;
    format!("{}{gap}databases with problems: {with_problems} of {all}", columns(&problems))
}

fn row(it: &DatabaseBackups, now: Timestamp) -> [String; WIDE] {
    let name = match &it.unit {
        Some(unit) => format!("{} ({unit})", it.name),
        None => it.name.clone(),
    };
    let schedule = |it: &Schedule| match &it.time_zone {
        Some(zone) => format!("{} ({zone})", it.cron),
        None => it.cron.clone(),
    };
    let schedules = it.schedules.iter().map(schedule);
    let schedules = schedules.reduce(|all, it| format!("{all}; {it}"));
    let backup = match (it.last_backup_age_seconds, it.backed_up) {
        (Some(age), _) => ago(age),
        (None, _) if it.awaits_first_backup => "running".to_owned(),
        (None, _) if it.unusable => "unusable".to_owned(),
        (None, Some(_)) => "never".to_owned(),
        (None, None) => "unknown".to_owned(),
    };
    let drill = it.last_restore_test.as_ref();
    let outlives = it.outlives.as_ref();
    let state = it.problems.first().map_or("OK", |it| it.finding);
    [
        it.namespace.clone(),
        name,
        schedules.unwrap_or_else(|| "-".to_owned()),
        backup,
        window(&it.recovery_window, now),
        match drill {
            _ if it.failed_drill.is_some() => "failed".to_owned(),
            Some(drill) if drill.data_checked => ago(drill.age_seconds),
            Some(drill) => format!("{}, unchecked", ago(drill.age_seconds)),
            None => "-".to_owned(),
        },
        it.evidence.map_or("-".into(), |evidence| format!("{evidence:?}").to_lowercase()),
        outlives.map_or("-", |outlives| outlives.lost_with.as_deref().unwrap_or("none")).to_owned(),
        state.to_owned(),
        it.kind.clone(),
        it.engine.clone(),
        it.last_backup.map_or("-".into(), |at| format!("{at:.0}")),
        it.failed_drill
            .as_ref()
            .or(drill.map(|drill| &drill.run))
            .map_or("-".into(), String::clone),
        outlives.and_then(|outlives| outlives.cause.as_deref()).unwrap_or("-").to_owned(),
    ]
}

fn window(window: &RecoveryWindow, now: Timestamp) -> String {
    let ago = |at| ago(u64::try_from(now.duration_since(at).as_secs()).unwrap_or(0));
    // An archiver that reports no time may be minutes behind the writes.
    let mut until = window.until.map_or_else(|| "last upload".to_owned(), ago);
    if window.may_end_later {
        until += " or later";
    }

    match (window.state, window.from) {
        (WindowState::Open, Some(from)) => format!("{} to {until}", ago(from)),
        (WindowState::Open, None) => format!("until {until}"),
        (WindowState::Off, _) => "off".to_owned(),
        (WindowState::Broken, _) => "broken".to_owned(),
        (WindowState::Unknown, _) => "unknown".to_owned(),
    }
}

fn ago(seconds: u64) -> String {
    format!("{} ago", format_age(Duration::from_secs(seconds)))
}
