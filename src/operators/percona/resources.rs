//! The fields that the resources of Percona's operators share, as far as they decide a restore. Each operator has only
//! some of them.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::Value;

use crate::operators::typed::{Conditions, typed};

typed! {
    pub(in crate::operators) struct Cluster<'v> {
        storages: BTreeMap<&'v str, Storage<'v>> = "/spec/backup/storages",
        /// The Secret with the passwords of the system users, in the operators for MySQL.
        secret: Option<&'v str> = "/spec/secretsName",
        users: Vec<User<'v>> = "/spec/users",
    }

    pub(in crate::operators) struct Storage<'v> {
        settings: &'v Value = "",
        kind: &'v str = "/type",
    }

    pub(in crate::operators) struct User<'v> {
        secret: Option<&'v str> = "/passwordSecretRef/name",
    }

    pub(in crate::operators) struct Backup<'v> {
        storage: &'v str = "/spec/storageName",
        /// The repository of pgBackRest.
        repo: &'v str = "/spec/repoName",
        method: &'v str = "/spec/method",
        kind: &'v str = "/spec/type",
        /// It has the settings of the store from when the backup was taken, below `storage` or by themselves.
        status: &'v Value = "/status",
        recorded_storage: Option<Storage<'v>> = "/status/storage",
        destination: Option<&'v str> = "/status/destination",
        restorable_until: Option<Timestamp> = "/status/latestRestorableTime",
        conditions: Conditions<'v> = "/status/conditions",
        snapshot_of_data: Option<&'v str> = "/status/snapshot/dataVolumeSnapshotRef",
        snapshots: Vec<Snapshot<'v>> = "/status/snapshots",
    }

    pub(in crate::operators) struct Snapshot<'v> {
        name: Option<&'v str> = "/snapshotName",
    }

    pub(in crate::operators) struct Restore<'v> {
        cluster: Option<&'v str> = "/spec/clusterName",
        xtradb_cluster: Option<&'v str> = "/spec/pxcCluster",
        backup: &'v str = "/spec/backupName",
        replay: Option<Replay<'v>> = "/spec/pitr",
    }

    pub(in crate::operators) struct Replay<'v> {
        kind: &'v str = "/type",
        date: &'v str = "/date",
    }
}
