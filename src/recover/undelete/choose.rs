//! Finds the record of the database to bring back.

use jiff::Timestamp;
use serde_json::json;

use super::found::VOLUME;
use super::unrecorded::unrecorded_resources;
use super::{Planner, Refusal};
use crate::api::history::database_record::{DatabaseRecord, RecordedVolume, objects};
use crate::api::history::deletion::DeletionRecord;
use crate::base::advice::{Advice, Command, advice, command};
use crate::base::calendar::format_age;
use crate::base::object::{Object, ObjectRef, short_list};
use crate::model::assessment::age_of;
use crate::model::inventory::{INSPECTION_PREFIX, UNDELETED_FROM};
use crate::operators::{DatabaseOperator, Undelete};

impl Planner<'_> {
    /// Returns the resources that `choose` has to know of.
    pub(crate) fn resources_to_read(self) -> Vec<ObjectRef> {
        let recorded = self.records().iter().map(DatabaseRecord::reference).collect::<Vec<_>>();
        [recorded, unrecorded_resources(self.request)].concat()
    }

    /// Returns the record of the database, with a note if it had to be made up from its volumes.
    pub(crate) fn choose(
        self,
        now: Timestamp,
    ) -> Result<(DatabaseRecord, Option<String>), Refusal> {
        let (namespace, name) = (&self.request.namespace, &self.request.name);
        let mut deleted = Vec::new();
        let mut resumed = None;
        let mut exists = false;
        for record in self.records() {
            let present = self.found.get(&record.reference());
            let present = present
                .filter(|resource| !resource.is_terminating() && !self.found.loses_namespace());
            resumed = resumed.or(present.and_then(|resource| resource.annotation(UNDELETED_FROM)));
            if present.is_some_and(|resource| resource.uid() == Some(&record.uid)) {
                exists = true;
            } else {
                deleted.push(record);
            }
        }

        let restored = deleted.iter().filter(|record| record.restored);
        let brought_back: Vec<String> = restored
            .flat_map(|record| &record.volumes)
            .map(|recorded| recorded.volume.clone())
            .collect();
        match self.request.uid.as_deref().or(resumed) {
            Some(uid) => deleted.retain(|record| record.uid == uid),
            None if deleted.iter().all(|record| record.restored) => {}
            None => deleted.retain(|record| !record.restored),
        }

        // A database that has lost all its claims has a record for each of its lives, which were created at one time.
        deleted.sort_by_key(|record| (record.created_at.or(record.gone_at), record.gone_at));
        if deleted.len() > 1 {
            return Err(Refusal::Blocked(self.choices(&deleted, &brought_back)));
        }

        match deleted.pop() {
            Some(record) if record.manifests.is_empty() => {
                Ok((self.with_released_volumes(record), None))
            }
            Some(record) => Ok((record, None)),
            None if self.request.uid.is_some() => Err(Refusal::invalid(format!(
                "no deleted database {namespace}/{name} has this UID; leave out --uid to see those on record"
            ))),
            None if exists => Err(Refusal::invalid(format!(
                "{namespace}/{name} exists, and no earlier database of this name is on record"
            ))),
            None => {
                let record = self.record_from_volumes(now)?.ok_or_else(|| self.nothing_known())?;
                let note = format!(
                    "No record of {namespace}/{name} is left, so this goes by the names of the claims that its volumes had."
                );
                Ok((record, Some(note)))
            }
        }
    }

    fn nothing_known(self) -> Refusal {
        let (namespace, name) = (&self.request.namespace, &self.request.name);
        Refusal::Invalid(advice![
            format!(
                "no deletion of {namespace}/{name} is on record, and no volume has had a claim of that name; "
            ),
            command!("firebreak backups --deleted"),
            " lists all"
        ])
    }

    /// Returns one record for each database that has had the name.
    fn records(self) -> Vec<DatabaseRecord> {
        let (namespace, name) = (&self.request.namespace, &self.request.name);
        let named = |record: &&DatabaseRecord| [&record.name, &record.database].contains(&name);
        let mut all: Vec<DatabaseRecord> =
            self.found.records.iter().filter(named).cloned().collect();

        let requests = self.found.deletions.iter();
        for request in
            requests.filter(|request| request.namespace == *namespace && request.name == *name)
        {
            let is_first = all.is_empty();
            match all.iter_mut().find(|record| record.uid == request.uid) {
                Some(record)
                    if request.backup.as_ref().map(|backup| backup.time)
                        >= record.backup.as_ref().map(|backup| backup.time) =>
                {
                    record.backup.clone_from(&request.backup);
                }
                None if is_first || !request.uid.is_empty() => {
                    all.push(of_request(request.clone()));
                }
                Some(_) | None => {}
            }
        }
        all
    }

    /// `brought_back` has the volumes of the databases that came back from an earlier deletion.
    fn choices(self, deleted: &[DatabaseRecord], brought_back: &[String]) -> Advice {
        let mut choices = Advice::from(
            "Several databases of this name were deleted. One may be an empty successor of another, so choose:",
        );
        for (position, record) in deleted.iter().enumerate() {
            let lifetime = record
                .created_at
                .zip(record.gone_at)
                .and_then(|(start, end)| age_of(start.0, end.0));
            let has_older_data =
                record.volumes.iter().any(|recorded| brought_back.contains(&recorded.volume));
            let volumes = short_list(record.volumes.iter().map(|recorded| &recorded.volume));
            let facts = [
                Some(if position == 0 { "Deleted first" } else { "Deleted later" }.to_owned()),
                record.created_at.map(|time| format!("created at {:.0}", time.0)),
                record.gone_at.map(|time| format!("deleted at {:.0}", time.0)),
                lifetime.map(|lifetime| format!("after {}", format_age(lifetime))),
                (!volumes.is_empty()).then(|| format!("on the volumes {volumes}")),
                has_older_data
                    .then(|| "with the data of an earlier one that was brought back".to_owned()),
            ];

            let heading = facts.into_iter().flatten().collect::<Vec<_>>().join(", ") + ":";
            let command = self.request.command(&record.uid, Command::default());
            choices = choices.next(Advice::run(heading, command));
        }
        choices
    }

    /// Finds the volumes of a database that only a request's record knows, by the names of their claims.
    fn with_released_volumes(self, mut record: DatabaseRecord) -> DatabaseRecord {
        for volume in self.found.all("", VOLUME) {
            let time =
                |field: &str| volume.value().pointer(field)?.as_str()?.parse::<Timestamp>().ok();
            let deleted = record.gone_at.map(|time| time.0.as_second());
            let was_in_use = time("/metadata/creationTimestamp").map(Timestamp::as_second)
                <= deleted
                && (volume.value()["status"]["phase"] != "Released"
                    || time("/status/lastPhaseTransitionTime")
                        .is_none_or(|released| Some(released.as_second()) >= deleted));
            record.volumes.extend(volume_by_name(&record, volume).filter(|_| was_in_use));
        }
        record
    }
}

fn of_request(request: DeletionRecord) -> DatabaseRecord {
    let cluster = request.backup.iter().flat_map(|backup| objects(&backup.manifests)).last();
    let image = cluster.as_ref().and_then(|cluster| cluster.value()["spec"].get("imageName"));
    let undelete =
        DatabaseOperator::of_kind(&request.kind).and_then(|operator| operator.undelete.as_ref());
    let api_version = match (undelete, request.kind.as_str()) {
        (Some(undelete), _) => {
            let of_backup =
                cluster.as_ref().and_then(|cluster| cluster.value()["apiVersion"].as_str());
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
    let metadata =
        if let Some(claim_metadata) = undelete.and_then(|undelete| undelete.claim_metadata) {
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
