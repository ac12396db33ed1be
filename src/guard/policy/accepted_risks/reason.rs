//! The reasons of findings, which are a stable API, and their severities.

/// Severity of a finding, worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Severity {
    Critical,
    High,
    Medium,
    Low,
    /// The risk could not be assessed.
    Unknown,
}

impl Severity {
    pub(crate) const ALL: [Self; 5] =
        [Self::Critical, Self::High, Self::Medium, Self::Low, Self::Unknown];

    pub(crate) fn name(self) -> &'static str {
        ["Critical", "High", "Medium", "Low", "Unknown"][self as usize]
    }

    /// Returns the severity of this name, in any case.
    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|severity| severity.name().eq_ignore_ascii_case(name))
    }
}

/// The part of a database that a finding is about. The fix of the worst finding of a topic usually
/// ends the others too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Topic {
    Backups,
    Members,
    Storage,
    Proxies,
    Operator,
    Budgets,
    Faults,
    /// Each finding stands alone.
    Other,
}

macro_rules! reasons {
    ($($reason:ident, $severity:ident, $meaning:literal, $topic:ident;)+) => {
        /// The kind of a finding. A database has at most one finding of each.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum Reason { $($reason,)+ }

        impl Reason {
            pub(crate) const ALL: &[Self] = &[$(Self::$reason,)+];

            pub(crate) fn name(self) -> &'static str {
                [$(stringify!($reason),)+][self as usize]
            }

            pub(crate) fn topic(self) -> Topic {
                [$(Topic::$topic,)+][self as usize]
            }

            /// Returns its severity, unless less is at stake for a database.
            pub(crate) fn severity(self) -> Severity {
                [$(Severity::$severity,)+][self as usize]
            }

            pub(crate) fn meaning(self) -> &'static str {
                [$($meaning,)+][self as usize]
            }

            pub(crate) fn named(name: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|reason| reason.name() == name)
            }
        }
    };
}

reasons! {
    NotServing, Critical, "The database takes no writes now.", Members;
    NodeLossStallsWrites, Low, "The loss of one node stalls writes until a timeout.", Members;
    NodeLossTakesLastStandby, Medium, "The loss of one node takes the last standby.", Members;
    NodeLossBlocksWrites, Critical, "The loss of one node leaves too few standbys to confirm writes.", Members;
    NodeLossTakesPrimary, Critical, "The loss of one node takes the primary, and no standby can take over.", Members;
    NodeLossTakesQuorum, Critical, "The loss of one node takes the quorum.", Members;
    NodeLossTakesAllMembers, Critical, "The loss of one node takes all members.", Members;
    ZoneLossStallsWrites, Low, "The loss of one zone stalls writes until a timeout.", Members;
    ZoneLossTakesLastStandby, Medium, "The loss of one zone takes the last standby.", Members;
    ZoneLossBlocksWrites, High, "The loss of one zone leaves too few standbys to confirm writes.", Members;
    ZoneLossTakesPrimary, High, "The loss of one zone takes the primary, and no standby can take over.", Members;
    ZoneLossTakesQuorum, High, "The loss of one zone takes the quorum.", Members;
    ZoneLossTakesAllMembers, High, "The loss of one zone takes all members.", Members;
    RegionLossStallsWrites, Low, "The loss of one region stalls writes until a timeout.", Members;
    RegionLossTakesLastStandby, Low, "The loss of one region takes the last standby.", Members;
    RegionLossBlocksWrites, Medium, "The loss of one region leaves too few standbys to confirm writes.", Members;
    RegionLossTakesPrimary, Medium, "The loss of one region takes the primary, and no standby can take over.", Members;
    RegionLossTakesQuorum, Medium, "The loss of one region takes the quorum.", Members;
    RegionLossTakesAllMembers, Low, "The loss of one region takes all members.", Members;
    NodeLossTakesStorage, Critical, "The loss of one node blocks the volumes that the database needs.", Storage;
    ZoneLossTakesStorage, High, "The loss of one zone blocks the volumes that the database needs.", Storage;
    NodeLossTakesProxy, High, "The loss of one node takes every pod of a proxy or pooler.", Proxies;
    ZoneLossTakesProxy, Medium, "The loss of one zone takes every pod of a proxy or pooler.", Proxies;
    NodeLossDelaysFailover, Medium, "The loss of one node takes the primary, and the operator or plugin that would replace it.", Operator;
    ZoneLossDelaysFailover, Low, "The loss of one zone takes the primary, and the operator or plugin that would replace it.", Operator;
    DependencyDown, High, "A proxy, the storage or the operator of the database is down now.", Other;
    ClaimUnbound, High, "A PersistentVolumeClaim with data has lost its volume, waits for one, or is being deleted.", Other;
    DataNotPersistent, Medium, "The data is in no PersistentVolumeClaim, so it may go with its pod.", Other;
    EmptySuccessor, High, "It started empty in the place of a deleted database of its name.", Other;
    UpdateStartsSecondServer, Medium, "A rolling update starts a second server on the same volume.", Other;
    SyncReplacesPassword, Medium, "A sync gives its Secret a new password, and the server keeps the old one.", Other;
    ReportsUnhealthy, Medium, "The operator reports a problem that the pods do not show.", Members;
    MembersDown, High, "Some members are missing or unhealthy now.", Members;
    MemberOutOfMemory, High, "A member was killed for lack of memory.", Other;
    MemberKeepsRestarting, Medium, "A member keeps restarting.", Other;
    WalExceedsVolume, High, "A setting lets the WAL outgrow its volume.", Other;
    SlotFillsVolume, High, "A standby is down, and its replication slot keeps WAL without a limit.", Other;
    CertificateExpiring, High, "A certificate of the database is near its end.", Other;
    MemberUnschedulable, High, "No node would take a member again after a restart.", Other;
    MembersShareVolume, Critical, "Several members keep their data in one volume.", Other;
    NoCopyOutsideRegion, Medium, "All members, and all replica clusters that were read, are in one region.", Members;
    NodeSpreadNotEnforced, Medium, "Nothing makes the scheduler keep the members on different nodes.", Members;
    ZoneSpreadNotEnforced, Medium, "Nothing makes the scheduler keep the members in different zones.", Members;
    NoBackup, Critical, "The database has no backup.", Backups;
    BackupStale, High, "The latest backup is too old or cannot be restored, none is scheduled, or the log archive does not work.", Backups;
    BackupInfrequent, High, "Its schedule leaves too long between two backups.", Backups;
    BackupArchiveShared, High, "Another database writes its log to the same archive.", Other;
    RestoreDrillFailed, High, "The latest restore drill failed.", Backups;
    BackupStuck, Medium, "A backup has been running for more than two days.", Other;
    BackupNeverRestored, Medium, "No backup has been restored.", Backups;
    RestoreNotRecent, Low, "No backup has been restored recently.", Backups;
    BackupLostWithDatabase, High, "One node or zone holds all members and every backup store.", Backups;
    DeletionUnrecoverable, Medium, "One deletion would destroy the data and leave no backup.", Backups;
    BackupInCluster, Medium, "Every backup store is in the same cluster as the database.", Backups;
    BudgetBlocksDrains, Medium, "A PodDisruptionBudget never lets a member be evicted.", Budgets;
    BudgetAllowsQuorumLoss, High, "The PodDisruptionBudgets allow evictions that take the quorum.", Budgets;
    NoBudget, Medium, "No PodDisruptionBudget keeps drains from taking the quorum.", Budgets;
    FaultFailed, High, "The last run with a kind of fault did not pass.", Faults;
    FaultNeverPassed, Low, "No run with a kind of fault is on record.", Faults;
    FaultNotRecent, Low, "A kind of fault has not been passed recently.", Faults;
    AcceptanceInvalid, Medium, "An annotation that accepts a risk is invalid, and has no effect.", Other;
    PlacementUnknown, Unknown, "The node, zone or region of a member or replica cluster is unknown.", Other;
    ReplicationUnknown, Unknown, "The primary, the quorum or the replication mode is assumed.", Other;
    BackupUnknown, Unknown, "The age, the store or the restores of the backups are unknown.", Backups;
    BudgetUnknown, Unknown, "The PodDisruptionBudgets are unknown.", Budgets;
    HistoryUnknown, Unknown, "The runs are unknown.", Other;
    DependencyUnknown, Unknown, "The replicas of a volume are unknown.", Other;
    DatabaseNotAssessed, Unknown, "The manifests declare a database, and do not show its members.", Other;
    WorkloadUnrecognized, Unknown, "A StatefulSet with volumes is not known to be a database.", Other;
}
