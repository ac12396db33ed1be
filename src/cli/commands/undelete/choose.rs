//! Finds the record of the database to bring back.

use std::time::Duration;

use anyhow::{anyhow, bail, ensure};
use serde_json::json;
use tokio::time::sleep;

use super::remains::needs_of_record;
use super::wait::Goal;
use super::{Stop, Undeleter};
use crate::api::history::HistoryPageSpec;
use crate::api::history::database_record::{DatabaseRecord, RecordedVolume, objects};
use crate::api::history::deletion::DeletionRecord;
use crate::base::advice::{AdvisedError, Command, advice, command};
use crate::base::calendar::format_age;
use crate::base::object::Object;
use crate::cli::terminal::columns::short_list;
use crate::cluster::k8s::database_records as records;
use crate::cluster::k8s::database_records::{INSPECTION_PREFIX, volume_ref};
use crate::cluster::k8s::dynamic::{ApiError, Consistency};
use crate::model::assessment::age_of;
use crate::model::inventory::{Purpose, UNDELETED_FROM};
use crate::operators::{DatabaseOperator, Undelete};

/// How often to look whether the controller has closed the record of a database that has just gone.
const CLOSING_ATTEMPTS: u32 = 6;

impl Undeleter<'_, '_> {
    pub(super) async fn choose(&self) -> anyhow::Result<DatabaseRecord> {
        let (namespace, name) = &self.args.database;
        let mut deleted = Vec::new();
        let mut resumed = None;
        let mut exists = false;
        for record in self.records().await? {
            let present = self.get(&record.reference()).await?.filter(|own| !own.is_terminating());
            resumed = resumed.or(present
                .as_ref()
                .and_then(|own| own.annotation(UNDELETED_FROM))
                .map(str::to_owned));
            let is_going = self
                .get(&records::namespace_ref(namespace))
                .await?
                .is_none_or(|own| own.is_terminating());
            if present.is_some_and(|own| own.uid() == Some(&record.uid)) && !is_going {
                exists = true;
            } else {
                deleted.push(record);
            }
            resumed = resumed.filter(|_| !is_going);
        }
        let restored = deleted.iter().filter(|record| record.restored);
        let brought_back: Vec<String> =
            restored.flat_map(|record| &record.volumes).map(|own| own.volume.clone()).collect();
        match self.args.uid.as_ref().or(resumed.as_ref()) {
            Some(uid) => deleted.retain(|record| record.uid == *uid),
            None if deleted.iter().all(|record| record.restored) => {}
            None => deleted.retain(|record| !record.restored),
        }
        // A database that has lost all its claims has a record for each of its lives, which were created at one time.
        deleted.sort_by_key(|record| (record.created_at.or(record.gone_at), record.gone_at));
        ensure!(deleted.len() < 2, self.choices(&deleted, &brought_back));
        match deleted.pop() {
            Some(record) if record.manifests.is_empty() => self.with_released_volumes(record).await,
            Some(record) => Ok(record),
            None if self.args.uid.is_some() => bail!(
                "no deleted database {namespace}/{name} has this UID; leave out --uid to see those on record"
            ),
            None if exists => bail!("{namespace}/{name} exists, and no earlier database of this name is on record"),
            None => Box::pin(self.record_from_volumes()).await?.ok_or_else(|| {
                anyhow!(AdvisedError(advice![format!("no deletion of {namespace}/{name} is on record, and no volume has had a claim of that name; "), command!("firebreak backups --deleted"), " lists all"]))
            }),
        }
    }

    /// Returns one record for each database that has had the name.
    async fn records(&self) -> anyhow::Result<Vec<DatabaseRecord>> {
        let (namespace, name) = &self.args.database;
        let failed = |error: ApiError| {
            let advice = if error.has_code(403) {
                "; ask an administrator of the cluster to run this command, because it also changes PersistentVolumes"
            } else {
                ""
            };
            anyhow!("failed to read the history: {error}{advice}")
        };
        let mut all = match records::in_namespace(self.client, namespace, Consistency::Latest).await
        {
            // The CRD was deleted, with all records.
            Err(error) if error.is_not_found() => return Ok(Vec::new()),
            listed => listed.map_err(failed)?,
        };
        all.retain(|record| [&record.name, &record.database].contains(&name));
        let pages = self
            .client
            .list(&records::page(""), "firebreak.dev/deletions-of", Consistency::Latest)
            .await
            .map_err(failed)?;
        let requests = pages
            .iter()
            .filter_map(|page| HistoryPageSpec::read(page).ok())
            .flat_map(|page| page.deletions);
        for request in
            requests.filter(|request| request.namespace == *namespace && request.name == *name)
        {
            let is_first = all.is_empty();
            match all.iter_mut().find(|record| record.uid == request.uid) {
                Some(record)
                    if request.backup.as_ref().map(|own| own.time)
                        >= record.backup.as_ref().map(|own| own.time) =>
                {
                    record.backup = request.backup;
                }
                None if is_first || !request.uid.is_empty() => all.push(of_request(request)),
                Some(_) | None => {}
            }
        }
        Ok(all)
    }

    /// `brought_back` has the volumes of the databases that came back from an earlier deletion.
    fn choices(&self, deleted: &[DatabaseRecord], brought_back: &[String]) -> Stop {
        let mut lines = vec!["Several databases of this name were deleted. One may be an empty successor of another, so choose:".to_owned()];
        for (position, record) in deleted.iter().enumerate() {
            let lifetime = record
                .created_at
                .zip(record.gone_at)
                .and_then(|(start, end)| age_of(start.0, end.0));
            let has_older_data =
                record.volumes.iter().any(|own| brought_back.contains(&own.volume));
            let facts = [
                Some(if position == 0 { "Deleted first" } else { "Deleted later" }.to_owned()),
                record.created_at.map(|time| format!("created at {:.0}", time.0)),
                record.gone_at.map(|time| format!("deleted at {:.0}", time.0)),
                lifetime.map(|lifetime| format!("after {}", format_age(lifetime))),
                (!record.volumes.is_empty()).then(|| {
                    format!(
                        "on the volumes {}",
                        short_list(record.volumes.iter().map(|own| &own.volume))
                    )
                }),
                has_older_data
                    .then(|| "with the data of an earlier one that was brought back".to_owned()),
            ];
            lines.push(facts.into_iter().flatten().collect::<Vec<_>>().join(", ") + ":");
            lines.push(self.command(&record.uid, Command::default()));
        }
        Stop(lines)
    }

    /// Waits until the database has gone, and returns its record as the controller has left it.
    pub(super) async fn closed(
        &self,
        mut record: DatabaseRecord,
    ) -> anyhow::Result<DatabaseRecord> {
        let resource = record.reference();
        let is_gone = |own: Option<&Object>| own.is_none_or(|own| own.uid() != Some(&record.uid));
        if !is_gone(self.get(&resource).await?.as_ref()) {
            // The user can look for these while the deletion finishes.
            let missing = self.missing(&record, needs_of_record(&record)).await?;
            for need in missing.iter().filter(|need| need.purpose != Purpose::ClientLogin) {
                self.say(&format!("It will need {need}, which is missing or goes with it."))?;
            }
            self.wait_for(&resource, Goal::Deleted, is_gone).await?;
        }
        for _ in 0..CLOSING_ATTEMPTS {
            if record.gone_at.is_some() {
                break;
            }
            sleep(Duration::from_millis(400)).await;
            if let Ok(Some(current)) = records::get(self.client, &record.uid).await {
                record = DatabaseRecord { backup: record.backup, ..current };
            }
        }
        Ok(record)
    }

    /// Finds the volumes of a database that only a request's record knows, by the names of their claims.
    async fn with_released_volumes(
        &self,
        mut record: DatabaseRecord,
    ) -> anyhow::Result<DatabaseRecord> {
        let listed = self.client.list(&volume_ref(""), "", Consistency::Latest).await;
        for volume in
            listed.map_err(|error| anyhow!("failed to list PersistentVolumes: {error}"))?
        {
            let time = |field: &str| {
                volume.value().pointer(field)?.as_str()?.parse::<jiff::Timestamp>().ok()
            };
            let deleted = record.gone_at.map(|time| time.0.as_second());
            let was_in_use = time("/metadata/creationTimestamp").map(jiff::Timestamp::as_second)
                <= deleted
                && (volume.value()["status"]["phase"] != "Released"
                    || time("/status/lastPhaseTransitionTime")
                        .is_none_or(|released| Some(released.as_second()) >= deleted));
            record.volumes.extend(volume_by_name(&record, &volume).filter(|_| was_in_use));
        }
        Ok(record)
    }
}

fn of_request(request: DeletionRecord) -> DatabaseRecord {
    let cluster = request.backup.iter().flat_map(|backup| objects(&backup.manifests)).last();
    let image = cluster.as_ref().and_then(|own| own.value()["spec"].get("imageName"));
    let undelete = DatabaseOperator::of_kind(&request.kind).and_then(|own| own.undelete.as_ref());
    let api_version = match (undelete, request.kind.as_str()) {
        (Some(undelete), _) => {
            let of_backup = cluster.as_ref().and_then(|own| own.value()["apiVersion"].as_str());
            undelete.api_version.or(of_backup).unwrap_or_default()
        }
        (None, "Deployment" | "StatefulSet") => "apps/v1",
        (None, _) => "",
    };
    DatabaseRecord {
        api_version: api_version.to_owned(),
        operated_by: Some(format!("{} {}", request.kind, request.name)),
        pod: image
            .map(|image| json!({"containers": [{"image": image}]}).to_string())
            .unwrap_or_default(),
        kind: request.kind,
        namespace: request.namespace,
        database: request.name.clone(),
        name: request.name,
        uid: request.uid,
        gone_at: Some(request.time),
        backup: request.backup,
        ..DatabaseRecord::default()
    }
}

pub(super) fn volume_by_name(record: &DatabaseRecord, volume: &Object) -> Option<RecordedVolume> {
    let holder = &volume.value()["spec"]["claimRef"];
    let claim = holder["name"]
        .as_str()
        .filter(|_| holder["namespace"] == record.namespace)?
        .trim_start_matches(INSPECTION_PREFIX);
    let member = claim.trim_end_matches("-wal");
    let (stem, _) = member.rsplit_once('-').filter(|(_, serial)| serial.parse::<u32>().is_ok())?;
    let undelete = Undelete::of(&record.reference().group);
    let metadata = if let Some(claim_metadata) = undelete.and_then(|own| own.claim_metadata) {
        claim_metadata(&record.name, claim, member)?
    } else {
        stem.ends_with(&format!("-{}", record.name)).then(|| json!({}))?
    };
    Some(RecordedVolume {
        claim: claim.to_owned(),
        volume: volume.reference().name.clone(),
        member: member.to_owned(),
        manifest: json!({"metadata": metadata}).to_string(),
        ..RecordedVolume::default()
    })
}
