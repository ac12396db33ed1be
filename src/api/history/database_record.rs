//! The record that the controller keeps of each guarded database, so that it can be brought back.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::deletion::{DeletionRecord, RecordedBackup};
use crate::api::common::values::Rfc3339Time;
use crate::api::profile::ProfileStartRule;
use crate::base::object::{Object, ObjectRef, group_version};

/// One database, from its creation to its deletion. It holds names of Secrets, and no secret.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct DatabaseRecord {
    /// API version of its resource.
    pub(crate) api_version: String,
    /// Kind of its resource.
    pub(crate) kind: String,
    /// Namespace of its resource.
    pub(crate) namespace: String,
    /// Name of its resource.
    pub(crate) name: String,
    /// UID of its resource.
    pub(crate) uid: String,
    /// Name of the database in firebreak's output.
    pub(crate) database: String,
    /// Its engine.
    pub(crate) engine: String,
    /// Time at which it was created.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) created_at: Option<Rfc3339Time>,
    /// Time at which firebreak found that it is gone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) gone_at: Option<Rfc3339Time>,
    /// True if another database has taken over its data.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) restored: bool,
    /// The member that was the primary, unless that was changing or unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) primary: Option<String>,
    /// True if firebreak watched it until it was gone, and saw no later change of the primary.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) primary_is_final: bool,
    /// The rule of its DatabaseProfile for the start of its members.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) start_rule: Option<ProfileStartRule>,
    /// The annotations with which its loss was confirmed.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) confirmation: BTreeMap<String, String>,
    /// Its claims.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) volumes: Vec<RecordedVolume>,
    /// The PersistentVolumes that were last seen on a healthy standby. Any other may hold writes that were not replicated.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) standby_volumes: BTreeSet<String>,
    /// The Secrets without which its data cannot be read. An admission policy denies their deletion.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) protected_secrets: BTreeSet<String>,
    /// Its Namespace, its resource and the objects around that, each as JSON.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) manifests: Vec<String>,
    /// The objects around it that were deleted in the last day. Tools delete them before the database, even if that is denied.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) removed: Vec<RemovedObject>,
    /// The fields that were left out of its manifests, because they may hold a credential.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) left_out: Vec<String>,
    /// The resource of an operator that has to create its workloads again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) operated_by: Option<String>,
    /// The image and the security settings of a member, as the JSON of a pod's spec.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) pod: String,
    /// The latest backup, if one is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) backup: Option<RecordedBackup>,
    /// The objects whose deletion would delete that backup, each as `GROUP/KIND/NAME`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) backup_holders: Vec<String>,
}

/// An object that belonged to a database.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
pub(crate) struct RemovedObject {
    /// Time at which firebreak found that it is gone.
    pub(crate) time: Rfc3339Time,
    /// The object, as JSON.
    pub(crate) manifest: String,
}

impl RemovedObject {
    pub(crate) fn object(&self) -> Option<Object> {
        objects(std::slice::from_ref(&self.manifest)).next()
    }
}

/// A claim of a database, and its volume.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RecordedVolume {
    /// Name of the PersistentVolumeClaim.
    pub(crate) claim: String,
    /// UID of that claim.
    pub(crate) claim_uid: String,
    /// Name of the PersistentVolume.
    pub(crate) volume: String,
    /// The path or the handle of its disk.
    pub(crate) disk: String,
    /// The member that it belongs to. Empty for a backup repository.
    pub(crate) member: String,
    /// True if the volume has the reclaim policy `Retain`.
    pub(crate) retained: bool,
    /// The claim, as JSON.
    pub(crate) manifest: String,
}

/// Parses the objects of a record.
pub(crate) fn objects(manifests: &[String]) -> impl Iterator<Item = Object> {
    manifests.iter().filter_map(|manifest| Object::new(serde_json::from_str(manifest).ok()?).ok())
}

impl DatabaseRecord {
    /// Reads that of a HistoryPage.
    pub(crate) fn of(page: &Value) -> Option<Self> {
        Self::deserialize(&page["spec"]["database"]).ok()
    }

    pub(crate) fn reference(&self) -> ObjectRef {
        let (group, version) = group_version(&self.api_version);
        ObjectRef {
            group: group.to_owned(),
            version: version.to_owned(),
            kind: self.kind.clone(),
            namespace: self.namespace.clone(),
            name: self.name.clone(),
        }
    }

    pub(crate) fn resource(&self) -> Option<Object> {
        objects(&self.manifests).find(|object| *object.reference() == self.reference())
    }

    /// Returns its deletion, if it is gone, for a list that lacks the request.
    pub(crate) fn deletion(&self) -> Option<DeletionRecord> {
        let data_kept = self.volumes.iter().any(|volume| volume.retained);
        Some(DeletionRecord {
            time: self.gone_at?,
            user: String::new(),
            request: String::new(),
            kind: self.kind.clone(),
            namespace: self.namespace.clone(),
            name: self.database.clone(),
            uid: self.uid.clone(),
            effect: if data_kept {
                "left its data in retained volumes"
            } else {
                "destroyed its data, unless its claims are left"
            }
            .to_owned(),
            data_kept,
            confirmed_by: Vec::new(),
            exemptions: Vec::new(),
            backup: self.backup.clone(),
        })
    }
}

#[cfg(test)]
mod tests {
    use serde::de::DeserializeOwned;

    use super::*;
    use crate::api::history::intervention::Intervention;

    const STORED: &str = include_str!("../../../tests/data/released/d1412a56/stored/cluster.json");

    fn assert_round_trip<T: Serialize + DeserializeOwned>(field: &str) {
        let list: Value = serde_json::from_str(STORED).unwrap();
        let pages =
            list["items"].as_array().unwrap().iter().filter(|it| it["kind"] == "HistoryPage");
        let stored: Vec<&Value> = pages.filter_map(|page| page["spec"].get(field)).collect();
        assert!(!stored.is_empty(), "no page has {field}");
        for old in stored {
            assert_eq!(serde_json::to_value(T::deserialize(old).unwrap()).unwrap(), *old);
        }
    }

    /// The controller writes records back, so a field that it cannot read would be lost.
    #[test]
    fn records_of_the_fifth_release_round_trip() {
        assert_round_trip::<DatabaseRecord>("database");
        assert_round_trip::<Vec<DeletionRecord>>("deletions");
        assert_round_trip::<Vec<Intervention>>("interventions");
    }
}
