//! `firebreak backups --deleted`: lists the databases that were deleted, and prints what restores one.

use std::io::Write;

use anyhow::{bail, ensure};
use jiff::Timestamp;
use serde::Serialize;
use serde_json::Value;

use super::BackupsArgs;
use crate::assessment::age_of;
use crate::calendar::format_age;
use crate::inputs::records::Records;
use crate::object::escape_to_one_line;
use crate::report::VERSION;
use crate::run::history::HISTORY_PAGE;
use crate::run::spec::deletion::DeletionRecord;
use crate::terminal::Outcome;
use crate::terminal::columns::columns;
use crate::terminal::output::TableFormat;
use crate::terminal::sanitize::write_sanitized;

#[derive(Serialize)]
struct DeletionsReport<'r> {
    version: &'static str,
    deletions: &'r [&'r DeletionRecord],
}

impl BackupsArgs {
    pub(super) fn run_deleted(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let records = Records::read(&self.cluster, &[HISTORY_PAGE], "")?;
        if let Some(gap) = records.gaps.first() {
            bail!("failed to read the history: {gap}");
        }
        let qualified = self.name.as_deref().and_then(|name| name.split_once('/'));
        let namespace = qualified.map(|(namespace, _)| namespace).or(self.namespace.as_deref());
        let name = qualified.map(|(_, name)| name).or(self.name.as_deref());
        let mut found: Vec<&DeletionRecord> = records
            .deletions()
            .filter(|record| namespace.is_none_or(|wanted| wanted == record.namespace))
            .filter(|record| name.is_none_or(|wanted| wanted == record.name))
            .collect();
        found.sort_by_key(|record| std::cmp::Reverse(record.time));
        if let Some(name) = &self.name {
            ensure!(
                !found.is_empty(),
                "no deletion of {name} is on record; `firebreak backups --deleted` lists all"
            );
        }
        let now = self.now.unwrap_or_else(Timestamp::now);
        match self.format {
            TableFormat::Json => {
                crate::report::write(
                    out,
                    &DeletionsReport { version: VERSION, deletions: &found },
                )?;
            }
            TableFormat::Text | TableFormat::Wide => {
                let text = if name.is_some() { details(&found)? } else { table(&found, now) };
                write_sanitized(out, |out| write!(out, "{text}"))?;
            }
        }
        Ok(Outcome::Fine)
    }
}

fn table(records: &[&DeletionRecord], now: Timestamp) -> String {
    if records.is_empty() {
        return "No deletion is on record. firebreak records them while its guard on deletions is on.\n".to_owned();
    }
    let ago = |time| format!("{} ago", format_age(age_of(time, now).unwrap_or_default()));
    let header =
        ["NAMESPACE", "NAME", "ADMITTED", "USER", "REQUEST", "DATA", "LAST BACKUP", "STORED IN"];
    let rows = records.iter().map(|record| {
        let backup = record.backup.as_ref();
        [
            record.namespace.clone(),
            record.name.clone(),
            ago(record.time.0),
            record.user.clone(),
            record.request.clone(),
            if record.data_kept { "kept" } else { "lost" }.to_owned(),
            backup.map_or("none known".to_owned(), |backup| {
                ago(backup.time.0) + if backup.threat.is_some() { ", may be lost" } else { "" }
            }),
            backup.map_or("-", |backup| &backup.location).to_owned(),
        ]
    });
    let rows: Vec<_> = [header.map(str::to_owned)].into_iter().chain(rows).collect();
    format!(
        "{}\n`firebreak backups --deleted NAMESPACE/NAME` prints what a restore needs.\n",
        columns(&rows)
    )
}

/// Renders the records of one name as YAML comments, followed by the objects that restore the newest.
fn details(records: &[&DeletionRecord]) -> anyhow::Result<String> {
    let mut namespaces: Vec<&str> =
        records.iter().map(|record| record.namespace.as_str()).collect();
    namespaces.sort_unstable();
    namespaces.dedup();
    ensure!(
        namespaces.len() == 1,
        "databases of this name were deleted in {}, expected NAMESPACE/NAME",
        namespaces.join(" and ")
    );
    let mut lines = Vec::new();
    for record in records.iter().rev() {
        lines.push(format!("At {:.0}:", record.time.0));
        lines.extend(record.summary().iter().map(|line| format!("  {line}")));
    }
    let newest = records.iter().find_map(|record| record.backup.as_ref());
    let mut objects = String::new();
    if let Some(backup) = newest {
        lines.push(String::new());
        if !backup.manifests.is_empty() {
            lines.push(format!("To restore the backup of {:.0} and the WAL that follows it, make sure that the namespace and the", backup.time.0));
            lines.push("Secrets exist, and apply this output. Then add your PostgreSQL parameters, and backups under a new serverName.".to_owned());
        } else if !backup.method.is_empty() {
            lines.push(format!("To restore it, {}. These were its settings:", backup.method));
            lines.extend(to_yaml(&backup.settings)?.lines().map(|line| format!("  {line}")));
        }
        for manifest in &backup.manifests {
            objects.extend(["---\n", &to_yaml(manifest)?]);
        }
    }
    let comments = lines
        .iter()
        .map(|line| format!("# {}", escape_to_one_line(line)).trim_end().to_owned() + "\n");
    Ok(comments.collect::<String>() + &objects)
}

fn to_yaml(json: &str) -> anyhow::Result<String> {
    Ok(serde_saphyr::to_string(&serde_json::from_str::<Value>(json)?)?)
}
