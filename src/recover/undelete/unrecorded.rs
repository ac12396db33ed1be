//! Finds a deleted database whose records are gone, by what its volumes say: the names of the claims that they had.

use jiff::Timestamp;

use super::choose::volume_by_name;
use super::found::VOLUME;
use super::{Planner, Refusal, Request};
use crate::api::common::values::Rfc3339Time;
use crate::api::history::database_record::{DatabaseRecord, RecordedVolume};
use crate::base::advice::{Advice, command};
use crate::base::object::{Object, ObjectRef};
use crate::model::inventory::UNDELETED_FROM;
use crate::operators::DatabaseOperator;

/// Returns the API version and the kind of each resource whose claims have names that show their members.
fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    let of_operators = DatabaseOperator::all().filter_map(|operator| {
        let undelete =
            operator.undelete.as_ref().filter(|undelete| undelete.claim_metadata.is_some())?;
        Some((undelete.api_version?, operator.kind))
    });
    of_operators.chain([("apps/v1", "StatefulSet")])
}

/// Returns an empty record for each kind that the database may have had.
fn candidates(request: &Request) -> impl Iterator<Item = DatabaseRecord> {
    kinds().map(|(api_version, kind)| DatabaseRecord {
        api_version: api_version.to_owned(),
        kind: kind.to_owned(),
        namespace: request.namespace.clone(),
        name: request.name.clone(),
        database: request.name.clone(),
        operated_by: Some(format!("{kind} {}", request.name)),
        ..DatabaseRecord::default()
    })
}

pub(super) fn unrecorded_resources(request: &Request) -> Vec<ObjectRef> {
    candidates(request).map(|record| record.reference()).collect()
}

impl Planner<'_> {
    pub(super) fn record_from_volumes(
        self,
        now: Timestamp,
    ) -> Result<Option<DatabaseRecord>, Refusal> {
        for mut record in candidates(self.request) {
            let mut found: Vec<(&Object, RecordedVolume)> = self
                .found
                .all("", VOLUME)
                .filter_map(|volume| Some((volume, volume_by_name(&record, volume)?)))
                .collect();

            // The volumes that are bound are those of a successor, unless an earlier run has bound them.
            let present = self.found.get(&record.reference());
            if present.is_some_and(|present| present.annotation(UNDELETED_FROM).is_none()) {
                found.retain(|(volume, _)| volume.value()["status"]["phase"] != "Bound");
            }
            if found.is_empty() {
                continue;
            }

            record.gone_at = Some(Rfc3339Time(now));
            record.volumes = found.into_iter().map(|(_, recorded)| recorded).collect();
            require_one_volume_for_each_claim(&record.volumes)?;
            return Ok(Some(record));
        }
        Ok(None)
    }
}

/// Without a record, nothing shows which of two volumes is from an empty successor.
fn require_one_volume_for_each_claim(volumes: &[RecordedVolume]) -> Result<(), Refusal> {
    for volume in volumes {
        let same: Vec<&str> = volumes
            .iter()
            .filter(|other| other.claim == volume.claim)
            .map(|other| other.volume.as_str())
            .collect();
        if same.len() == 1 {
            continue;
        }

        let show = Advice::run(
            format!(
                "Several volumes have had the claim {}, and no record says which has the data. This shows their ages:",
                volume.claim
            ),
            command!("kubectl get persistentvolumes").args(same),
        );
        let patch = r#"{"spec":{"claimRef":{"name":"set-aside"}}}"#;
        let set_aside = Advice::run(
            "Set aside each that you do not want, which keeps its data, and run this again:",
            command!("kubectl patch persistentvolume VOLUME --patch {}", patch),
        );
        return Err(Refusal::Blocked(show.next(set_aside)));
    }
    Ok(())
}
