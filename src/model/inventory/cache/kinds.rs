//! The kinds that an inventory is built from, why each is watched, and the effect if it cannot be
//! listed.
//!
//! A [`Kind`] is declared together with its row, here or in the directory of its operator. Every kind
//! that is looked up therefore has a row, and every kind that has a row is watched.

use crate::operators;

/// API group and kind of objects that an inventory is built from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Kind {
    pub(crate) group: &'static str,
    pub(crate) name: &'static str,
}

impl Kind {
    /// Only the macros that also declare the row of a kind may call this.
    pub(crate) const fn new(group: &'static str, name: &'static str) -> Self {
        Self { group, name }
    }

    pub(crate) const fn group(self) -> &'static str {
        self.group
    }

    pub(crate) const fn name(self) -> &'static str {
        self.name
    }

    /// Returns the API group and kind.
    pub(crate) const fn pair(self) -> (&'static str, &'static str) {
        (self.group, self.name)
    }
}

impl PartialEq<Kind> for (&str, &str) {
    fn eq(&self, other: &Kind) -> bool {
        *self == other.pair()
    }
}

/// Effect on verdicts when a kind cannot be listed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum UnlistableEffect {
    /// No fault can be bounded.
    Unbounded,
    /// PodDisruptionBudgets cannot be checked.
    Budgets,
    /// Backups and operations in progress are unknown for every database that the kind may concern.
    Records,
    /// Any ServiceAccount may have any RBAC permission.
    Rights,
    /// No effect: the cluster's pods provide the same information.
    Nothing,
}

/// A watched kind, its purpose, and the effect if it cannot be listed.
pub(crate) struct KindRow {
    pub(crate) kind: Kind,
    pub(crate) why: &'static str,
    pub(crate) unlisted: UnlistableEffect,
}

/// Returns all kinds that an inventory is built from.
pub(super) fn rows() -> impl Iterator<Item = &'static KindRow> {
    ROWS.iter().chain(operators::kinds().map(|kind| &kind.row))
}

/// Returns the effect when a kind cannot be listed. A kind that is not in the table is watched
/// because it may be chaos, so that no fault can be bounded without it, or else for a profile,
/// whose expressions fail without it.
pub(super) fn unlistable_effect(group: &str, kind: &str) -> UnlistableEffect {
    let mut chaos = crate::chaos::live_kinds().chain(crate::chaos::ReferencedObjects::kinds());
    match rows().find(|row| (group, kind) == row.kind) {
        Some(row) => row.unlisted,
        None if chaos.any(|it| it.0 == group && [kind, "*"].contains(&it.1)) => {
            UnlistableEffect::Unbounded
        }
        None => UnlistableEffect::Nothing,
    }
}

/// Declares a table row and a constant for each kind. Entries are sorted by group and kind.
macro_rules! kinds {
    ($($constant:ident = ($group:literal, $name:literal), $unlisted:ident, $why:literal;)+) => {
        $(pub(crate) const $constant: Kind = Kind::new($group, $name);)+

        /// The kinds that belong to no operator or backup tool.
        const ROWS: &[KindRow] = &[
            $(KindRow { kind: $constant, unlisted: UnlistableEffect::$unlisted, why: $why }),+
        ];
    };
}

kinds! {
    LIMIT_RANGE = ("", "LimitRange"), Nothing, "shows whether a member that restarts is admitted again";
    NAMESPACE = ("", "Namespace"), Unbounded, "its labels determine which policies protect its contents";
    NODE = ("", "Node"), Unbounded, "node faults affect the pods on the node";
    VOLUME = ("", "PersistentVolume"), Nothing, "shows where a member could run, and whether its data outlives its claim";
    CLAIM = ("", "PersistentVolumeClaim"), Nothing, "shows which data a deletion destroys; the server watches it only if a policy guards deletions";
    POD = ("", "Pod"), Unbounded, "faults target pods";
    REPLICATION_CONTROLLER = ("", "ReplicationController"), Unbounded, "groups pods by workload";
    QUOTA = ("", "ResourceQuota"), Nothing, "shows whether a member that restarts is admitted again";
    SERVICE = ("", "Service"), Unbounded, "resolves addresses to pods";
    DAEMON_SET = ("apps", "DaemonSet"), Unbounded, "groups pods by workload";
    DEPLOYMENT = ("apps", "Deployment"), Unbounded, "groups pods by workload";
    REPLICA_SET = ("apps", "ReplicaSet"), Unbounded, "groups pods by workload";
    STATEFUL_SET = ("apps", "StatefulSet"), Unbounded, "groups pods by workload";
    ROLLOUT = ("argoproj.io", "Rollout"), Unbounded, "groups pods by workload";
    CRON_JOB = ("batch", "CronJob"), Records, "shows when a database was backed up";
    JOB = ("batch", "Job"), Unbounded, "groups pods by workload";
    CEPH_POOL = ("ceph.rook.io", "CephBlockPool"), Nothing, "shows how many failures the volumes in Ceph survive";
    CEPH_CLUSTER = ("ceph.rook.io", "CephCluster"), Nothing, "shows the health and the number of monitors of Ceph";
    CEPH_FILESYSTEM = ("ceph.rook.io", "CephFilesystem"), Nothing, "shows how many failures the volumes in CephFS survive";
    BACKUP_DEFAULTS = ("firebreak.dev", "BackupDefaults"), Nothing, "specifies the default backups of databases";
    POLICY = ("firebreak.dev", "BlastRadiusPolicy"), Unbounded, "defines limits and rules";
    PROFILE = ("firebreak.dev", "DatabaseProfile"), Unbounded, "declares the members, leader and quorum of databases";
    EMERGENCY_STOP = ("firebreak.dev", "EmergencyStop"), Nothing, "denies all chaos in its scope";
    EXEMPTION = ("firebreak.dev", "Exemption"), Nothing, "allows exceptions to a policy";
    RESTORE_TEST = ("firebreak.dev", "RestoreTest"), Nothing, "shows when a database's backup was last restored";
    LONGHORN_REPLICA = ("longhorn.io", "Replica"), Nothing, "shows which nodes hold a volume of Longhorn";
    NETWORK_POLICY = ("networking.k8s.io", "NetworkPolicy"), Unbounded, "determines which traffic another NetworkPolicy blocks";
    BUDGET = ("policy", "PodDisruptionBudget"), Budgets, "requires a minimum of healthy pods";
    CLUSTER_ROLE = ("rbac.authorization.k8s.io", "ClusterRole"), Rights, "determines the RBAC permissions of workloads";
    CLUSTER_ROLE_BINDING = ("rbac.authorization.k8s.io", "ClusterRoleBinding"), Rights, "determines the RBAC permissions of workloads";
    ROLE = ("rbac.authorization.k8s.io", "Role"), Rights, "determines the RBAC permissions of workloads";
    ROLE_BINDING = ("rbac.authorization.k8s.io", "RoleBinding"), Rights, "determines the RBAC permissions of workloads";
    PRIORITY_CLASS = ("scheduling.k8s.io", "PriorityClass"), Nothing, "shows whether a member that restarts is admitted again";
    VOLUME_SNAPSHOT = ("snapshot.storage.k8s.io", "VolumeSnapshot"), Records, "shows when a database was backed up";
    SNAPSHOT_CLASS = ("snapshot.storage.k8s.io", "VolumeSnapshotClass"), Nothing, "shows whether a snapshot outlives its VolumeSnapshot";
}
