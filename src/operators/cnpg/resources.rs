//! The fields of a Cluster and of its Backups that decide a restore.

use jiff::Timestamp;
use serde::Deserialize;

use crate::base::object::Object;

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Backup {
    spec: BackupSpec,
    pub(super) status: BackupStatus,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct BackupSpec {
    cluster: ClusterName,
    method: String,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct ClusterName {
    name: String,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct BackupStatus {
    phase: String,
    pub(super) backup_id: String,
    pub(super) begin_wal: String,
    pub(super) started_at: Option<Timestamp>,
    #[serde(rename = "instanceID")]
    pub(super) instance: Instance,
}

/// The member that a backup was taken from.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Instance {
    pub(super) pod_name: String,
}

impl BackupStatus {
    pub(super) fn of(backup: &Object) -> Self {
        Self::deserialize(&backup.value()["status"]).unwrap_or_default()
    }
}

impl Backup {
    /// Returns the Backups of a Cluster that have completed, and are in an object store.
    pub(super) fn completed<'b>(all: &'b [Object], cluster: &str) -> Vec<(&'b Object, Self)> {
        let read = |object: &'b Object| Some((object, Self::deserialize(object.value()).ok()?));
        let mut backups: Vec<(&Object, Self)> = all.iter().filter_map(read).collect();
        backups.retain(|(_, backup)| {
            backup.spec.cluster.name == cluster
                && backup.spec.method != super::backups::SNAPSHOT
                && backup.status.phase == super::backups::BACKUPS.succeeded
        });
        backups
    }
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct ClusterStatus {
    pub(super) phase: String,
    pub(super) phase_reason: String,
    pub(super) ready_instances: u32,
    pub(super) current_primary: String,
    pub(super) current_primary_timestamp: Option<Timestamp>,
    /// The image that the spec asks for.
    image: String,
    pub(super) pg_data_image_info: DataImage,
}

/// The image that last ran on the data.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct DataImage {
    image: String,
    pub(super) major_version: Option<u64>,
}

impl ClusterStatus {
    pub(super) fn of(cluster: &serde_json::Value) -> Self {
        Self::deserialize(&cluster["status"]).unwrap_or_default()
    }

    /// Returns the image that fits the backups, if the spec names another. It does during a major upgrade, and after
    /// one that has failed.
    pub(super) fn image_of_data(&self) -> Option<&str> {
        let of_data = self.pg_data_image_info.image.as_str();
        let differs = !of_data.is_empty() && !self.image.is_empty() && of_data != self.image;
        differs.then_some(of_data)
    }
}
