//! The kinds that an inventory is built from, why each is watched, and the effect if it cannot be
//! listed.
//!
//! Only this module can construct a [`Kind`]. Every kind that is looked up is therefore in the
//! table, and every kind in the table is watched.

/// API group and kind of objects that an inventory is built from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Kind {
    pub(crate) group: &'static str,
    pub(crate) name: &'static str,
}

impl Kind {
    const fn new(group: &'static str, name: &'static str) -> Self {
        Self { group, name }
    }

    pub(crate) const fn group(self) -> &'static str {
        self.group
    }

    pub(crate) const fn name(self) -> &'static str {
        self.name
    }

    /// Returns the API group and kind.
    pub(in crate::model::inventory) const fn pair(self) -> (&'static str, &'static str) {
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
pub(super) enum UnlistableEffect {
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
pub(super) struct KindRow {
    pub(crate) kind: Kind,
    pub(super) why: &'static str,
    pub(super) unlisted: UnlistableEffect,
}

/// Returns the effect when a kind cannot be listed. A kind that is not in the table is watched
/// because it may be chaos, so that no fault can be bounded without it, or else for a profile,
/// whose expressions fail without it.
pub(super) fn unlistable_effect(group: &str, kind: &str) -> UnlistableEffect {
    let mut chaos = crate::chaos::live_kinds().chain(crate::chaos::ReferencedObjects::kinds());
    match ROWS.iter().find(|row| (group, kind) == row.kind) {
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

        /// All kinds that an inventory is built from.
        pub(super) const ROWS: &[KindRow] = &[
            $(KindRow { kind: $constant, unlisted: UnlistableEffect::$unlisted, why: $why }),+
        ];
    };
}

kinds! {
    NAMESPACE = ("", "Namespace"), Unbounded, "its labels determine which policies protect its contents";
    NODE = ("", "Node"), Unbounded, "node faults affect the pods on the node";
    VOLUME = ("", "PersistentVolume"), Nothing, "shows where a member could run, and whether its data outlives its claim";
    CLAIM = ("", "PersistentVolumeClaim"), Nothing, "shows which data a deletion destroys; the server watches it only if a policy guards deletions";
    POD = ("", "Pod"), Unbounded, "faults target pods";
    REPLICATION_CONTROLLER = ("", "ReplicationController"), Unbounded, "groups pods by workload";
    SERVICE = ("", "Service"), Unbounded, "resolves addresses to pods";
    POSTGRESQL_CONFIGURATION = ("acid.zalan.do", "OperatorConfiguration"), Unbounded, "configures the labels of database members";
    POSTGRESQL = ("acid.zalan.do", "postgresql"), Unbounded, "defines a database";
    DAEMON_SET = ("apps", "DaemonSet"), Unbounded, "groups pods by workload";
    DEPLOYMENT = ("apps", "Deployment"), Unbounded, "groups pods by workload";
    REPLICA_SET = ("apps", "ReplicaSet"), Unbounded, "groups pods by workload";
    STATEFUL_SET = ("apps", "StatefulSet"), Unbounded, "groups pods by workload";
    ROLLOUT = ("argoproj.io", "Rollout"), Unbounded, "groups pods by workload";
    OBJECT_STORE = ("barmancloud.cnpg.io", "ObjectStore"), Records, "shows when a database was backed up";
    CRON_JOB = ("batch", "CronJob"), Records, "shows when a database was backed up";
    JOB = ("batch", "Job"), Unbounded, "groups pods by workload";
    CEPH_POOL = ("ceph.rook.io", "CephBlockPool"), Nothing, "shows how many failures the volumes in Ceph survive";
    CEPH_CLUSTER = ("ceph.rook.io", "CephCluster"), Nothing, "shows the health and the number of monitors of Ceph";
    BACKUP_DEFAULTS = ("firebreak.dev", "BackupDefaults"), Nothing, "specifies the default backups of databases";
    POLICY = ("firebreak.dev", "BlastRadiusPolicy"), Unbounded, "defines limits and rules";
    PROFILE = ("firebreak.dev", "DatabaseProfile"), Unbounded, "declares the members, leader and quorum of databases";
    EMERGENCY_STOP = ("firebreak.dev", "EmergencyStop"), Nothing, "denies all chaos in its scope";
    EXEMPTION = ("firebreak.dev", "Exemption"), Nothing, "allows exceptions to a policy";
    RESTORE_TEST = ("firebreak.dev", "RestoreTest"), Nothing, "shows when a database's backup was last restored";
    MARIADB_BACKUP = ("k8s.mariadb.com", "Backup"), Records, "shows when a database was backed up";
    MARIADB = ("k8s.mariadb.com", "MariaDB"), Unbounded, "defines a database";
    MAX_SCALE = ("k8s.mariadb.com", "MaxScale"), Unbounded, "identifies the primary";
    MARIADB_PHYSICAL_BACKUP = ("k8s.mariadb.com", "PhysicalBackup"), Records, "shows when a database was backed up";
    MARIADB_RECOVERY = ("k8s.mariadb.com", "PointInTimeRecovery"), Nothing, "backup defaults may assign its logs to a database";
    MARIADB_RESTORE = ("k8s.mariadb.com", "Restore"), Records, "a restore invalidates earlier backups";
    K8UP_SNAPSHOT = ("k8up.io", "Snapshot"), Nothing, "shows when a database's volume was backed up";
    LONGHORN_REPLICA = ("longhorn.io", "Replica"), Nothing, "shows which nodes hold a volume of Longhorn";
    INNODB_CLUSTER = ("mysql.oracle.com", "InnoDBCluster"), Unbounded, "defines a database";
    MYSQL_BACKUP = ("mysql.oracle.com", "MySQLBackup"), Records, "shows when a database was backed up";
    NETWORK_POLICY = ("networking.k8s.io", "NetworkPolicy"), Unbounded, "determines which traffic another NetworkPolicy blocks";
    PERCONA_PG_BACKUP = ("pgv2.percona.com", "PerconaPGBackup"), Records, "shows when a database was backed up";
    PERCONA_PG = ("pgv2.percona.com", "PerconaPGCluster"), Unbounded, "defines a database";
    PERCONA_PG_RESTORE = ("pgv2.percona.com", "PerconaPGRestore"), Records, "a restore invalidates earlier backups";
    PERCONA_PG_UPGRADE = ("pgv2.percona.com", "PerconaPGUpgrade"), Records, "shows a database operation in progress";
    BUDGET = ("policy", "PodDisruptionBudget"), Budgets, "requires a minimum of healthy pods";
    POSTGRES_CLUSTER = ("postgres-operator.crunchydata.com", "PostgresCluster"), Unbounded, "defines a database";
    CNPG_BACKUP = ("postgresql.cnpg.io", "Backup"), Records, "shows when a database was backed up";
    CNPG = ("postgresql.cnpg.io", "Cluster"), Unbounded, "defines a database";
    FAILOVER_QUORUM = ("postgresql.cnpg.io", "FailoverQuorum"), Unbounded, "shows how many standbys a promotion needs";
    POOLER = ("postgresql.cnpg.io", "Pooler"), Nothing, "determines the pods that manifests would create";
    CNPG_SCHEDULE = ("postgresql.cnpg.io", "ScheduledBackup"), Records, "schedules database backups";
    PS = ("ps.percona.com", "PerconaServerMySQL"), Unbounded, "defines a database";
    PS_BACKUP = ("ps.percona.com", "PerconaServerMySQLBackup"), Records, "shows when a database was backed up";
    PS_CLUSTER_SET = ("ps.percona.com", "PerconaServerMySQLClusterSet"), Records, "shows a database operation in progress";
    PS_RESTORE = ("ps.percona.com", "PerconaServerMySQLRestore"), Records, "a restore invalidates earlier backups";
    PSMDB = ("psmdb.percona.com", "PerconaServerMongoDB"), Unbounded, "defines a database";
    PSMDB_BACKUP = ("psmdb.percona.com", "PerconaServerMongoDBBackup"), Records, "shows when a database was backed up";
    PSMDB_RESTORE = ("psmdb.percona.com", "PerconaServerMongoDBRestore"), Records, "a restore invalidates earlier backups";
    PXC = ("pxc.percona.com", "PerconaXtraDBCluster"), Unbounded, "defines a database";
    PXC_BACKUP = ("pxc.percona.com", "PerconaXtraDBClusterBackup"), Records, "shows when a database was backed up";
    PXC_RESTORE = ("pxc.percona.com", "PerconaXtraDBClusterRestore"), Records, "a restore invalidates earlier backups";
    CLUSTER_ROLE = ("rbac.authorization.k8s.io", "ClusterRole"), Rights, "determines the RBAC permissions of workloads";
    CLUSTER_ROLE_BINDING = ("rbac.authorization.k8s.io", "ClusterRoleBinding"), Rights, "determines the RBAC permissions of workloads";
    ROLE = ("rbac.authorization.k8s.io", "Role"), Rights, "determines the RBAC permissions of workloads";
    ROLE_BINDING = ("rbac.authorization.k8s.io", "RoleBinding"), Rights, "determines the RBAC permissions of workloads";
    VOLUME_SNAPSHOT = ("snapshot.storage.k8s.io", "VolumeSnapshot"), Records, "shows when a database was backed up";
    SNAPSHOT_CLASS = ("snapshot.storage.k8s.io", "VolumeSnapshotClass"), Nothing, "shows whether a snapshot outlives its VolumeSnapshot";
    PERCONA_PG_OWN = ("upstream.pgv2.percona.com", "PostgresCluster"), Unbounded, "links member pods to their database";
    VELERO_BACKUP = ("velero.io", "Backup"), Records, "shows when a database was backed up";
    VELERO_DATA_UPLOAD = ("velero.io", "DataUpload"), Nothing, "shows which volumes a Velero Backup holds";
    VELERO_POD_VOLUME_BACKUP = ("velero.io", "PodVolumeBackup"), Nothing, "shows which volumes a Velero Backup holds";
    VELERO_RESTORE = ("velero.io", "Restore"), Records, "a restore invalidates earlier backups";
    VOLSYNC_SOURCE = ("volsync.backube", "ReplicationSource"), Nothing, "shows when a database's volume was backed up";
}
