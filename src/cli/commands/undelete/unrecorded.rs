//! Finds a deleted database whose records are gone, by what its volumes say: the names of the claims that they had.

use anyhow::{anyhow, bail};
use jiff::Timestamp;

use super::choose::volume_by_name;
use super::{Stop, Undeleter};
use crate::api::common::values::Rfc3339Time;
use crate::api::history::database_record::{DatabaseRecord, RecordedVolume};
use crate::base::advice::command;
use crate::base::object::Object;
use crate::cluster::k8s::database_records::volume_ref;
use crate::cluster::k8s::dynamic::Consistency;
use crate::model::inventory::UNDELETED_FROM;
use crate::operators::DatabaseOperator;

/// Returns the API version and the kind of each resource whose claims have names that show their members.
fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    let of_operators = DatabaseOperator::all().filter_map(|operator| {
        let undelete = operator.undelete.as_ref().filter(|own| own.claim_metadata.is_some())?;
        Some((undelete.api_version?, operator.kind))
    });
    of_operators.chain([("apps/v1", "StatefulSet")])
}

impl Undeleter<'_, '_> {
    pub(super) async fn record_from_volumes(&self) -> anyhow::Result<Option<DatabaseRecord>> {
        let (namespace, name) = &self.args.database;
        let listed = self.client.list(&volume_ref(""), "", Consistency::Latest).await;
        let volumes = listed.map_err(|error| anyhow!("no record of {namespace}/{name} was found, and listing PersistentVolumes failed: {error}"))?;
        for (api_version, kind) in kinds() {
            let mut record = DatabaseRecord {
                api_version: api_version.to_owned(),
                kind: kind.to_owned(),
                namespace: namespace.clone(),
                name: name.clone(),
                database: name.clone(),
                operated_by: Some(format!("{kind} {name}")),
                gone_at: Some(Rfc3339Time(Timestamp::now())),
                ..DatabaseRecord::default()
            };
            let mut own: Vec<(&Object, RecordedVolume)> = volumes
                .iter()
                .filter_map(|volume| Some((volume, volume_by_name(&record, volume)?)))
                .collect();
            if own.is_empty() {
                continue;
            }
            // The volumes that are bound are those of a successor, unless an earlier run has bound them.
            if self
                .get(&record.reference())
                .await?
                .is_some_and(|present| present.annotation(UNDELETED_FROM).is_none())
            {
                own.retain(|(volume, _)| volume.value()["status"]["phase"] != "Bound");
            }
            record.volumes = own.into_iter().map(|(_, recorded)| recorded).collect();
            if record.volumes.is_empty() {
                continue;
            }
            self.require_one_volume_for_each_claim(&record.volumes)?;
            self.say(&format!("No record of {namespace}/{name} is left, so this goes by the names of the claims that its volumes had."))?;
            return Ok(Some(record));
        }
        Ok(None)
    }

    /// Without a record, nothing shows which of two volumes is from an empty successor.
    fn require_one_volume_for_each_claim(&self, volumes: &[RecordedVolume]) -> anyhow::Result<()> {
        for volume in volumes {
            let same: Vec<&str> = volumes
                .iter()
                .filter(|other| other.claim == volume.claim)
                .map(|other| other.volume.as_str())
                .collect();
            if same.len() > 1 {
                bail!(Stop(vec![
                    format!("Several volumes have had the claim {}, and no record says which has the data. This shows their ages:", volume.claim),
                    self.session.line(&command!("kubectl get persistentvolumes").args(same)),
                    "Set aside each that you do not want, which keeps its data, and run this again:".to_owned(),
                    self.session.line(&command!("kubectl patch persistentvolume VOLUME --patch {}", r#"{"spec":{"claimRef":{"name":"set-aside"}}}"#)),
                ]));
            }
        }
        Ok(())
    }
}
