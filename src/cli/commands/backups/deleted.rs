//! `firebreak backups --deleted`: lists the databases that were deleted, and prints what restores one.

use std::collections::BTreeMap;
use std::io::Write;

use anyhow::{anyhow, bail, ensure};
use jiff::Timestamp;
use serde::Serialize;
use serde_json::Value;

use super::BackupsArgs;
use crate::api::history::deletion::{DeletionRecord, RecordedBackup};
use crate::base::advice::{AdvisedError, Destination, advice, command};
use crate::base::calendar::format_age;
use crate::base::object::escape_to_one_line;
use crate::cli::inputs::records::Records;
use crate::cli::report::VERSION;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::columns;
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::sanitize::write_sanitized;
use crate::cluster::k8s::database_records;
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient};
use crate::cluster::k8s::stored_runs::firebreak_ref;
use crate::model::assessment::age_of;
use crate::model::inventory::{DELETION_NOTICE, RESTORE_TEST};
use crate::run::history::HISTORY_PAGE;

/// What has become of each database, by its UID. Another webhook may have denied a request that firebreak admitted.
type States<'r> = BTreeMap<&'r str, &'static str>;

#[derive(Serialize)]
struct DeletionsReport<'r> {
    version: &'static str,
    deletions: &'r [&'r DeletionRecord],
    states: &'r States<'r>,
}

impl BackupsArgs {
    /// Reads the notices in one namespace, for a user who may not read the history.
    fn notices(&self, namespace: Option<&str>) -> Option<Vec<DeletionRecord>> {
        let live = Some(&self.cluster.live).filter(|_| self.cluster.world.is_empty())?;
        let namespace = namespace.map(str::to_owned).or_else(|| live.default_namespace().ok())?;
        let kind = firebreak_ref(RESTORE_TEST, &namespace, "");
        let listed = live
            .with_client(async |client| {
                DynamicClient::new(client).list(&kind, "", Consistency::Latest).await
            })
            .ok()?
            .ok()?;
        crate::cli::terminal::sanitize::print_diagnostic(&format!(
            "note: you cannot read the history, so this shows only namespace {namespace}, and not who deleted"
        ));
        Some(
            listed
                .iter()
                .filter_map(|notice| serde_json::from_str(notice.annotation(DELETION_NOTICE)?).ok())
                .collect(),
        )
    }

    fn states<'r>(&self, found: &[&'r DeletionRecord], records: &Records) -> States<'r> {
        let mut states: States<'r> = found
            .iter()
            .filter_map(|record| Some((record.uid.as_str(), records.fate_of(record)?)))
            .collect();
        let look = async |client| {
            let client = DynamicClient::new(client);
            for uid in found.iter().map(|record| record.uid.as_str()) {
                if !states.contains_key(uid) {
                    states.extend(present_state(&client, uid).await.map(|state| (uid, state)));
                }
            }
        };
        if self.cluster.world.is_empty() {
            // Without an answer, the states stay unknown.
            drop(self.cluster.live.with_client(look));
        }
        states
    }

    /// Corrects the records whose volumes were kept at first, and have been freed since.
    fn note_freed_volumes(&self, records: &mut [DeletionRecord]) {
        if !self.cluster.world.is_empty() || !records.iter().any(|record| record.data_kept) {
            return;
        }
        // Without an answer, the records stay as they are.
        drop(self.cluster.live.with_client(async |client| {
            let client = DynamicClient::new(client);
            for record in records.iter_mut().filter(|record| record.data_kept) {
                record.data_kept = has_volumes(&client, &record.uid).await != Some(false);
            }
        }));
    }

    pub(super) fn run_deleted(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let records = Records::read(&self.cluster, &[HISTORY_PAGE], "")?;
        let qualified = self.name.as_deref().and_then(|name| name.split_once('/'));
        let namespace = qualified.map(|(namespace, _)| namespace).or(self.namespace.as_deref());
        let name = qualified.map(|(_, name)| name).or(self.name.as_deref());
        let notices = match records.gaps.first() {
            None => Vec::new(),
            Some(gap) => self
                .notices(namespace)
                .ok_or_else(|| anyhow!("failed to read the history: {gap}"))?,
        };
        let mut found: Vec<DeletionRecord> = records
            .deletions()
            .chain(&notices)
            .filter(|record| namespace.is_none_or(|wanted| wanted == record.namespace))
            .filter(|record| name.is_none_or(|wanted| wanted == record.name))
            .cloned()
            .collect();
        found.sort_by_key(|record| std::cmp::Reverse(record.time));
        self.note_freed_volumes(&mut found);
        let found: Vec<&DeletionRecord> = found.iter().collect();
        if let Some(name) = &self.name
            && found.is_empty()
        {
            bail!(AdvisedError(advice![
                format!("no deletion of {name} is on record; "),
                command!("firebreak backups --deleted"),
                " lists all"
            ]));
        }
        // Without the history, only one namespace was searched, and perhaps not the one that the user means.
        ensure!(
            !found.is_empty()
                || namespace.is_some()
                || records.gaps.is_empty()
                || self.format == TableFormat::Json,
            "no deletion is on record in the namespace of your context; for another one, specify --namespace"
        );
        let states = self.states(&found, &records);
        let now = self.now.unwrap_or_else(Timestamp::now);
        match self.format {
            TableFormat::Json => {
                crate::cli::report::write(
                    out,
                    &DeletionsReport { version: VERSION, deletions: &found, states: &states },
                )?;
            }
            TableFormat::Text | TableFormat::Wide => {
                let text = if name.is_some() {
                    details(&found, &states, &self.cluster.destination())?
                } else {
                    table(&found, &states, now, &self.cluster.destination())
                };
                write_sanitized(out, |out| write!(out, "{text}"))?;
            }
        }
        Ok(Outcome::Fine)
    }
}

async fn has_volumes(client: &DynamicClient, uid: &str) -> Option<bool> {
    let record = database_records::get(client, uid).await.ok()??;
    for own in &record.volumes {
        if own.volume.is_empty()
            || client.list_one(&database_records::volume_ref(&own.volume)).await.ok()?.is_some()
        {
            return Some(true);
        }
    }
    Some(false)
}

async fn present_state(client: &DynamicClient, uid: &str) -> Option<&'static str> {
    let record = database_records::get(client, uid).await.ok()??;
    let stored = client.list_one(&record.reference()).await.ok()?;
    let exists = stored.is_some_and(|own| own.uid() == Some(uid) && !own.is_terminating());
    Some(if exists { "still exists" } else { "gone" })
}

fn table(
    records: &[&DeletionRecord],
    states: &States<'_>,
    now: Timestamp,
    destination: &Destination,
) -> String {
    if records.is_empty() {
        return "No deletion is on record. firebreak records them while its guard on deletions is on.\n".to_owned();
    }
    let ago = |time| format!("{} ago", format_age(age_of(time, now).unwrap_or_default()));
    let header = [
        "NAMESPACE",
        "NAME",
        "ADMITTED",
        "USER",
        "REQUEST",
        "DATA",
        "LAST BACKUP",
        "STORED IN",
        "DATABASE",
    ];
    // The claims of a database that is gone are deleted without its UID, and its volumes were kept through both requests.
    let repeats = |record: &DeletionRecord| {
        record.uid.is_empty()
            && record.data_kept
            && records.iter().any(|other| {
                !other.uid.is_empty()
                    && other.data_kept
                    && (&other.namespace, &other.name) == (&record.namespace, &record.name)
            })
    };
    let rows = records.iter().filter(|record| !repeats(record)).map(|record| {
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
            states.get(record.uid.as_str()).copied().unwrap_or("-").to_owned(),
        ]
    });
    let rows: Vec<_> = [header.map(str::to_owned)].into_iter().chain(rows).collect();
    let mut text = columns::table(&rows);
    if columns::has_headers() {
        text += &advice![
            "\n",
            command!("firebreak backups --deleted NAMESPACE/NAME"),
            " prints what a restore needs, and ",
            command!("firebreak undelete NAMESPACE/NAME"),
            " does it.\n"
        ]
        .text(destination);
    }
    text
}

fn how_to_restore(
    backup: &RecordedBackup,
    name: &str,
    destination: &Destination,
) -> anyhow::Result<Vec<String>> {
    let mut lines = Vec::new();
    if !backup.manifests.is_empty() {
        let undelete = advice![
            "Secrets exist, and apply this output. ",
            command!("firebreak undelete {}", name),
            " checks that, and adds its schedules."
        ];
        lines.push(format!(
            "To restore the backup of {:.0} and the WAL that follows it, make sure that the namespace and the",
            backup.time.0
        ));
        lines.push(undelete.text(destination));
    } else if !backup.method.is_empty() {
        lines.push(format!("To restore it, {}. These were its settings:", backup.method));
        lines.extend(to_yaml(&backup.settings)?.lines().map(|line| format!("  {line}")));
    }
    Ok(lines)
}

/// Renders the records of one name as YAML comments, followed by the objects that restore the newest.
fn details(
    records: &[&DeletionRecord],
    states: &States<'_>,
    destination: &Destination,
) -> anyhow::Result<String> {
    let mut namespaces: Vec<&str> =
        records.iter().map(|record| record.namespace.as_str()).collect();
    namespaces.sort_unstable();
    namespaces.dedup();
    ensure!(
        namespaces.len() == 1,
        "databases of this name were deleted in {}, expected NAMESPACE/NAME",
        namespaces.join(" and ")
    );
    let name = format!("{}/{}", records[0].namespace, records[0].name);
    let is_back =
        |record: &DeletionRecord| states.get(record.uid.as_str()) == Some(&"brought back");
    let mut lines = Vec::new();
    for record in records.iter().rev() {
        lines.push(format!("At {:.0}:", record.time.0));
        // The summary would otherwise advise `undelete` for a database that is back.
        let data_kept = record.data_kept && !is_back(record);
        let summary =
            DeletionRecord { data_kept, ..DeletionRecord::clone(record) }.summary(destination);
        lines.extend(summary.iter().map(|line| format!("  {line}")));
        lines.extend(
            states.get(record.uid.as_str()).map(|state| format!("  The database: {state}")),
        );
    }
    let mut lives = records
        .iter()
        .filter(|record| !record.uid.is_empty() && !is_back(record))
        .map(|record| record.uid.as_str());
    let is_ambiguous = lives.next().is_some_and(|latest| lives.any(|other| other != latest));
    if is_ambiguous {
        let note = advice![
            "Several databases had this name, and a later one may have started empty. ",
            command!("firebreak undelete {}", name),
            " lets you choose."
        ];
        lines.extend([String::new(), note.text(destination)]);
    }
    // Its manifests have the name of the database, and would change the one that runs.
    let runs_again =
        records.iter().find(|record| !record.uid.is_empty()).is_some_and(|latest| is_back(latest));
    if runs_again {
        let note = advice![
            "It runs again. For its data at an earlier time, see ",
            command!("firebreak restore {}", name),
            "."
        ];
        lines.extend([String::new(), note.text(destination)]);
    }
    let newest = records.iter().find_map(|record| record.backup.as_ref());
    let newest = newest.filter(|_| !is_ambiguous && !runs_again);
    let mut objects = String::new();
    if let Some(backup) = newest {
        lines.push(String::new());
        lines.extend(how_to_restore(backup, &name, destination)?);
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
