//! The fields of an InnoDBCluster and of its backups that decide a restore.

use jiff::Timestamp;
use serde_json::Value;

use crate::operators::TypedFields;
use crate::operators::typed::{Typed, typed};

typed! {
    pub(super) struct Cluster<'v> {
        root_secret: Option<&'v str> = "/spec/secretName",
        profiles: Vec<Profile<'v>> = "/spec/backupProfiles",
        /// The dump that it is initialized from.
        dump_storage: DumpStorage<'v> = "/spec/initDB/dump/storage",
        dump_path: &'v str = "/spec/initDB/dump/path",
        state: &'v str = "/status/cluster/status",
    }

    pub(super) struct Profile<'v> {
        settings: &'v Value = "",
        name: &'v str = "/name",
        dump_storage: DumpStorage<'v> = "/dumpInstance/storage",
    }

    pub(super) struct DumpStorage<'v> {
        s3: Option<Bucket<'v>> = "/s3",
        oci: Option<Bucket<'v>> = "/ociObjectStorage",
        azure_container: Option<&'v str> = "/azure/containerName",
        azure_prefix: &'v str = "/azure/prefix",
        claim: Option<&'v str> = "/persistentVolumeClaim/claimName",
    }

    pub(super) struct Bucket<'v> {
        name: Option<&'v str> = "/bucketName",
        prefix: &'v str = "/prefix",
        endpoint: &'v str = "/endpoint",
    }

    pub(super) struct Backup<'v> {
        profile: Option<Profile<'v>> = "/spec/backupProfile",
        profile_name: &'v str = "/spec/backupProfileName",
        state: &'v str = "/status/status",
        completed_at: Option<Timestamp> = "/status/completionTime",
        /// Its directory in the storage.
        output: &'v str = "/status/output",
    }
}

impl<'v> Backup<'v> {
    /// Returns its profile: inline, or by name from those of its database.
    pub(super) fn profile_in<'p>(&'p self, cluster: &'p Cluster<'v>) -> Option<&'p Profile<'v>> {
        let is_named =
            |profile: &&Profile<'_>| !profile.name.is_empty() && profile.name == self.profile_name;
        self.profile.as_ref().or_else(|| cluster.profiles.iter().find(is_named))
    }
}

pub(super) fn typed_fields() -> TypedFields {
    vec![("InnoDBCluster", Cluster::pointers()), ("MySQLBackup", Backup::pointers())]
}
