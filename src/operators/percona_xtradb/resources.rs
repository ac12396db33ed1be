//! The fields of XtraDB's resources that decide a restore, beyond those that Percona's operators share.

use jiff::Timestamp;
use serde_json::Value;

use crate::operators::TypedFields;
use crate::operators::percona::resources as shared;
use crate::operators::typed::{Typed, typed};

typed! {
    pub(super) struct Cluster<'v> {
        version: &'v str = "/spec/crVersion",
        claim: Option<&'v Value> = "/spec/pxc/volumeSpec/persistentVolumeClaim",
        /// Its `my.cnf`.
        configuration: &'v str = "/spec/pxc/configuration",
        secret: &'v str = "/spec/secretsName",
        vault_secret: &'v str = "/spec/vaultSecretName",
        has_tls: Option<bool> = "/spec/tls/enabled",
        archives_log: bool = "/spec/backup/pitr/enabled",
        log_storage: Option<&'v str> = "/spec/backup/pitr/storageName",
        state: &'v str = "/status/state",
    }

    pub(super) struct Backup<'v> {
        cluster: &'v str = "/spec/pxcCluster",
        state: &'v str = "/status/state",
    }

    pub(super) struct Restore<'v> {
        state: &'v str = "/status/state",
        comments: &'v str = "/status/comments",
        completed: Option<Timestamp> = "/status/completed",
    }
}

pub(super) fn typed_fields() -> TypedFields {
    vec![
        ("PerconaXtraDBCluster", [Cluster::pointers(), shared::Cluster::pointers()].concat()),
        ("PerconaXtraDBClusterBackup", [Backup::pointers(), shared::Backup::pointers()].concat()),
        (
            "PerconaXtraDBClusterRestore",
            [Restore::pointers(), shared::Restore::pointers()].concat(),
        ),
    ]
}
