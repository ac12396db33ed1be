//! The fields of CloudNativePG's resources that decide a restore.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::Value;

use crate::base::object::Object;
use crate::operators::TypedFields;
use crate::operators::typed::{Conditions, Typed, below, field, typed};

typed! {
    pub(super) struct ClusterSpec<'v> {
        instances: u32 = "/instances",
        plugins: Vec<Plugin<'v>> = "/plugins",
        /// The object store that needs no plugin.
        in_tree_store: Option<BarmanStore<'v>> = "/backup/barmanObjectStore",
        snapshots: Option<SnapshotClasses<'v>> = "/backup/volumeSnapshot",
        backup_target: &'v str = "/backup/target",
        /// By the name of the method, of which there is at most one.
        bootstrap: BTreeMap<&'v str, Bootstrap<'v>> = "/bootstrap",
        recovery: Option<Recovery<'v>> = "/bootstrap/recovery",
        external_clusters: Vec<ExternalCluster<'v>> = "/externalClusters",
        is_replica: bool = "/replica/enabled",
        has_superuser: bool = "/enableSuperuserAccess",
        superuser_secret: Option<&'v Value> = "/superuserSecret",
    }

    pub(super) struct Plugin<'v> {
        name: &'v str = "/name",
        enabled: Option<bool> = "/enabled",
        archives_wal: bool = "/isWALArchiver",
        parameters: &'v Value = "/parameters",
        /// The name of an ObjectStore.
        store: &'v str = "/parameters/barmanObjectName",
        server: &'v str = "/parameters/serverName",
    }

    pub(in crate::operators) struct BarmanStore<'v> {
        settings: &'v Value = "",
        endpoint: &'v str = "/endpointURL",
        path: &'v str = "/destinationPath",
        server: &'v str = "/serverName",
    }

    pub(super) struct SnapshotClasses<'v> {
        of_data: &'v str = "/className",
        of_wal: &'v str = "/walClassName",
    }

    pub(super) struct Bootstrap<'v> {
        settings: &'v Value = "",
        /// The Secret of the application's user.
        secret: Option<&'v Value> = "/secret",
    }

    pub(super) struct Recovery<'v> {
        backup: &'v str = "/backup/name",
        /// The name of an external cluster.
        source: &'v str = "/source",
        snapshot: Option<&'v str> = "/volumeSnapshots/storage/name",
    }

    pub(super) struct ExternalCluster<'v> {
        settings: &'v Value = "",
        name: &'v str = "/name",
        plugin: Option<Plugin<'v>> = "/plugin",
        in_tree_store: Option<BarmanStore<'v>> = "/barmanObjectStore",
    }

    pub(super) struct ClusterStatus<'v> {
        phase: &'v str = "/phase",
        phase_reason: &'v str = "/phaseReason",
        conditions: Conditions<'v> = "/conditions",
        ready_instances: u32 = "/readyInstances",
        current_primary: &'v str = "/currentPrimary",
        target_primary: &'v str = "/targetPrimary",
        promoted_at: Option<Timestamp> = "/currentPrimaryTimestamp",
        /// The image that the spec asks for.
        image: &'v str = "/image",
        /// The image that last ran on the data.
        data_image: &'v str = "/pgDataImageInfo/image",
        major_version: Option<u32> = "/pgDataImageInfo/majorVersion",
        /// These two are of the in-tree store.
        first_recoverable: Option<Timestamp> = "/firstRecoverabilityPoint",
        last_backup: Option<Timestamp> = "/lastSuccessfulBackup",
    }

    pub(super) struct Backup<'v> {
        cluster: &'v str = "/spec/cluster/name",
        requested_method: &'v str = "/spec/method",
        target: &'v str = "/spec/target",
        phase: &'v str = "/status/phase",
        used_method: &'v str = "/status/method",
        id: &'v str = "/status/backupId",
        begin_wal: &'v str = "/status/beginWal",
        started_at: Option<Timestamp> = "/status/startedAt",
        stopped_at: Option<Timestamp> = "/status/stoppedAt",
        major_version: Option<u32> = "/status/majorVersion",
        /// The member that it was taken from.
        member: &'v str = "/status/instanceID/podName",
        /// Only a backup in the in-tree store has a path there.
        store: BarmanStore<'v> = "/status",
    }

    pub(super) struct ScheduledBackup<'v> {
        schedule: &'v str = "/spec/schedule",
        is_suspended: bool = "/spec/suspend",
        method: Option<&'v str> = "/spec/method",
        plugin: &'v str = "/spec/pluginConfiguration/name",
        last_check: Option<&'v str> = "/status/lastCheckTime",
    }

    pub(super) struct ObjectStore<'v> {
        configuration: BarmanStore<'v> = "/spec/configuration",
        /// By the name of the server.
        windows: BTreeMap<&'v str, RecoveryWindow> = "/status/serverRecoveryWindow",
    }

    pub(super) struct RecoveryWindow {
        first_recoverable: Option<Timestamp> = "/firstRecoverabilityPoint",
        last_backup: Option<Timestamp> = "/lastSuccessfulBackupTime",
    }
}

impl<'v> ClusterSpec<'v> {
    pub(super) fn of_cluster(cluster: &'v Value) -> Self {
        field(cluster, "/spec")
    }

    pub(super) fn enabled_plugins(&self) -> impl Iterator<Item = &Plugin<'v>> {
        self.plugins.iter().filter(|plugin| plugin.is_enabled())
    }

    pub(super) fn external_cluster(&self, name: &str) -> Option<&ExternalCluster<'v>> {
        self.external_clusters.iter().find(|external| !name.is_empty() && external.name == name)
    }
}

impl Plugin<'_> {
    pub(super) fn is_enabled(&self) -> bool {
        self.enabled != Some(false)
    }
}

impl<'v> BarmanStore<'v> {
    /// Returns the endpoint and the path, if it has a path.
    pub(super) fn location(&self) -> Option<[&'v str; 2]> {
        let location = [self.endpoint, self.path].map(|part| part.trim_end_matches('/'));
        (!location[1].is_empty()).then_some(location)
    }
}

impl<'v> ClusterStatus<'v> {
    pub(super) fn of_cluster(cluster: &'v Value) -> Self {
        field(cluster, "/status")
    }

    /// Returns the image that fits the backups, if the spec names another. It does during a major upgrade, and after
    /// one that has failed.
    pub(super) fn image_of_data(&self) -> Option<&'v str> {
        let Self { image, data_image, .. } = *self;
        (!data_image.is_empty() && !image.is_empty() && data_image != image).then_some(data_image)
    }
}

impl<'v> Backup<'v> {
    pub(super) fn is_snapshot(&self) -> bool {
        let method =
            if self.used_method.is_empty() { self.requested_method } else { self.used_method };
        method == "volumeSnapshot"
    }

    pub(super) fn has_completed(&self) -> bool {
        self.phase == super::backups::BACKUPS.succeeded
    }

    /// Returns the Backups of a Cluster that have completed, and are in an object store.
    pub(super) fn completed(all: &'v [Object], cluster: &str) -> Vec<(&'v Object, Self)> {
        let mut backups: Vec<_> =
            all.iter().map(|object| (object, Self::of(object.value()))).collect();
        backups.retain(|(_, backup)| {
            backup.cluster == cluster && backup.has_completed() && !backup.is_snapshot()
        });
        backups
    }
}

pub(super) fn typed_fields() -> TypedFields {
    vec![
        (
            "Cluster",
            [below::<ClusterSpec<'_>>("/spec"), below::<ClusterStatus<'_>>("/status")].concat(),
        ),
        ("Backup", Backup::pointers()),
        ("ScheduledBackup", ScheduledBackup::pointers()),
        ("ObjectStore", ObjectStore::pointers()),
    ]
}
