//! Text output of `firebreak databases`.

use std::io::{Result, Write};

use super::assessment::AssessmentReport;
use super::report::{DatabaseReport, DatabasesReport, LeaderState, MemberReport, QuorumReport};
use crate::base::object::escape_to_one_line;
use crate::cli::terminal::columns::{columns, has_headers, table};
use crate::cli::terminal::output::TableFormat;

/// Number of columns without `-o wide`.
const NARROW: usize = 8;

pub(super) fn header(format: TableFormat) -> [&'static str; 12] {
    let header = [
        "NAMESPACE",
        "NAME",
        "ENGINE",
        "READY",
        "PRIMARY",
        "QUORUM",
        "MAY LOSE",
        "STATE",
        "KIND",
        "LAG",
        "LAST BACKUP",
        "NODES",
    ];
    format.cells(header, NARROW)
}

/// Writes one row for each database.
pub(super) fn list(
    out: &mut dyn Write,
    report: &DatabasesReport,
    format: TableFormat,
) -> Result<()> {
    let DatabasesReport { databases, without_volume, workloads, .. } = report;
    if databases.is_empty() && without_volume.is_empty() && has_headers() {
        return writeln!(
            out,
            "No databases were recognized (workloads read: {workloads}). `firebreak init profile` drafts a profile for a workload."
        );
    }
    write_outages(out, report)?;
    let rows = [header(format).map(str::to_owned)].into_iter();
    let rows: Vec<_> = rows.chain(databases.iter().map(|database| row(database, format))).collect();
    if !databases.is_empty() {
        write!(out, "{}", table(&rows))?;
    }
    for database in without_volume.iter().filter(|_| has_headers()) {
        writeln!(
            out,
            "{} has no PersistentVolumeClaim, so its data goes with its pod.",
            escape_to_one_line(database)
        )?;
    }
    Ok(())
}

/// Writes what is down, unless the output is only rows for another program.
fn write_outages(out: &mut dyn Write, report: &DatabasesReport) -> Result<()> {
    for outage in report.outages.iter().filter(|_| has_headers()) {
        writeln!(out, "{}", outage.text())?;
    }
    Ok(())
}

pub(super) fn row(database: &DatabaseReport, format: TableFormat) -> [String; 12] {
    let nodes = database.members.iter().map(|member| member.node.clone());
    let row = [
        database.namespace.clone(),
        name(database),
        database.engine.clone(),
        format!("{}/{}", ready(database), database.size),
        leader(database),
        quorum(database),
        may_lose(database),
        database.assessment.state.clone(),
        database.kind.clone(),
        database.lag.clone().unwrap_or("unknown".into()),
        database.last_backup.map_or("-".into(), |at| format!("{at:.0}")),
        joined(nodes.filter(|node| !node.is_empty())),
    ];
    format.cells(row, NARROW)
}

/// Writes each fact about each database, with its source.
pub(super) fn explain(out: &mut dyn Write, report: &DatabasesReport) -> Result<()> {
    write_outages(out, report)?;
    for (index, it) in report.databases.iter().enumerate() {
        let gap = if index == 0 { "" } else { "\n" };
        let title = format!("{} {}/{} ({})", it.kind, it.namespace, name(it), it.engine);
        writeln!(out, "{gap}{}", escape_to_one_line(&title))?;
        let members = it.members.iter().map(|member| {
            let health = if member.healthy { "ready" } else { "not ready" };
            ["", &member.name, role(member), health, &member.node].map(str::to_owned)
        });
        writeln!(out, "{}", columns(&members.collect::<Vec<_>>()))?;
        write!(out, "{}", columns(&facts(it)))?;
        write_assessment(out, &it.assessment)?;
    }
    Ok(())
}

fn facts(it: &DatabaseReport) -> Vec<[String; 2]> {
    let sources = &it.sources;
    let AssessmentReport { state, cause, .. } = &it.assessment;
    let state = cause.as_ref().map_or(state.clone(), |cause| format!("{state}: {cause}"));
    let backup = it.last_backup.map(|at| format!("{at:.0}"));
    let members = format!("{} of {} are ready", ready(it), it.size);
    let facts = [
        ("Members:", members, &sources.members),
        ("Primary:", leader(it), &sources.leader),
        ("Standbys:", names(it, |member| member.standby && member.healthy), &sources.standbys),
        ("Quorum:", quorum(it), &sources.quorum),
        ("State:", state, &sources.health),
        ("Lag:", it.lag.clone().unwrap_or("unknown".into()), &sources.lag),
        ("Backup:", backup.unwrap_or("none that counts".into()), &sources.backup),
    ];
    let rows = facts.into_iter().flat_map(|(title, value, source)| {
        [[title.to_owned(), value], [String::new(), format!("  source: {source}")]]
    });
    let spare = ["May lose:".to_owned(), may_lose(it)];
    let mut writer = Vec::new();
    if !it.proxy_writers.is_empty() {
        writer.push(format!("{}, by the rules of its proxy", it.proxy_writers.join(" or ")));
    }
    let notes = [
        ("Writer:", writer.as_slice()),
        ("Tested:", std::slice::from_ref(&it.tested.summary)),
        ("Assumes:", it.assumptions.as_slice()),
        ("Warning:", it.warning.as_slice()),
        ("Unknown:", it.unknown.as_slice()),
    ];
    let notes = notes
        .into_iter()
        .flat_map(|(title, notes)| notes.iter().map(move |note| [title.to_owned(), note.clone()]));
    rows.chain([spare]).chain(notes).collect()
}

fn name(it: &DatabaseReport) -> String {
    match &it.unit {
        Some(unit) => format!("{} ({unit})", it.name),
        None => it.name.clone(),
    }
}

fn ready(it: &DatabaseReport) -> usize {
    it.members.iter().filter(|it| it.healthy).count()
}

fn role(member: &MemberReport) -> &'static str {
    match (member.leader, member.standby) {
        (true, _) => "primary",
        (false, true) => "standby",
        (false, false) => "member",
    }
}

fn names(it: &DatabaseReport, filter: impl Fn(&MemberReport) -> bool) -> String {
    let members = it.members.iter().filter(|it| filter(it));
    joined(members.map(|it| it.name.clone()))
}

fn joined(items: impl Iterator<Item = String>) -> String {
    let joined = items.reduce(|all, it| format!("{all}, {it}"));
    joined.unwrap_or_else(|| "none".to_owned())
}

fn leader(it: &DatabaseReport) -> String {
    match it.leader {
        LeaderState::Known => names(it, |it| it.leader),
        LeaderState::Any if it.has_unmarked_primary => "unmarked".to_owned(),
        LeaderState::Any => "any".to_owned(),
        LeaderState::Unknown => "unknown".to_owned(),
    }
}

fn may_lose(database: &DatabaseReport) -> String {
    match (database.may_lose, database.leader) {
        (count @ 1.., LeaderState::Known) => format!("{count}, not the primary"),
        (count, _) => count.to_string(),
    }
}

fn quorum(it: &DatabaseReport) -> String {
    let describe = |it: &QuorumReport| match it.voters.as_str() {
        "members" => format!("{} of {}", it.needs, it.size),
        voters => format!("{} of {} {voters}", it.needs, it.size),
    };
    joined(it.quorums.iter().map(describe))
}

fn write_assessment(out: &mut dyn Write, assessment: &AssessmentReport) -> Result<()> {
    let word = |answer| match answer {
        Some(true) => "yes",
        Some(false) => "no",
        None => "unknown",
    };
    writeln!(
        out,
        "\nServing: {}. Redundant: {}. Backed up: {}.",
        word(assessment.serving),
        word(assessment.redundant),
        if assessment.needs_backup { word(assessment.backed_up) } else { "not needed" }
    )?;
    for problem in &assessment.backup_problems {
        writeln!(out, "  {}", escape_to_one_line(problem))?;
    }
    if assessment.losses.is_empty() {
        return Ok(());
    }
    let losses = assessment.losses.iter().map(|loss| [loss.lost, &loss.gone, &loss.left]);
    let header = ["LOST, WITH ITS VOLUMES", "GONE", "LEFT"];
    let rows: Vec<_> =
        [header].into_iter().chain(losses).map(|row| row.map(str::to_owned)).collect();
    write!(out, "\n{}", columns(&rows))
}
