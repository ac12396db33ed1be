//! The built-in reasons of violations.
//!
//! A row of the table in this file does not compile without all of its [`Traits`].

use super::reason_traits::{BreachWhen, DependsOn, Fix, Origin, Resolution, Traits};

macro_rules! reasons {
    ($(
        $(#[doc = $doc:literal])+
        $name:ident $(after $neighbour:ident)? {
            origin: $origin:ident, depends_on: $depends_on:ident, breach: $breach:ident,
            ends_with: $ends_with:ident, fix: $fix:ident,
        }
    )+) => {
        /// A built-in reason for a violation. `docs/reference/denial-reasons.md` explains each one.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Reason {
            $($(#[doc = $doc])+ $name,)+
        }

        impl Reason {
            /// All reasons, in the order of `docs/reference/denial-reasons.md`.
            pub(crate) const ALL: &[Self] = &[$(Self::$name,)+];

            /// Returns the reason in PascalCase.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$name => stringify!($name),)+
                }
            }

            /// Returns what the code that acts on a violation needs to know of its reason.
            pub(crate) fn traits(self) -> Traits {
                match self {
                    $(Self::$name => Traits {
                        origin: Origin::$origin,
                        depends_on: DependsOn::$depends_on,
                        breach: BreachWhen::$breach,
                        ends_with: Resolution::$ends_with,
                        fix: Fix::$fix,
                    },)+
                }
            }

            /// Returns the key by which violations are sorted.
            pub(crate) fn report_order(self) -> impl Ord + use<> {
                $($(if self == Self::$name {
                    return (Self::$neighbour, self);
                })?)+
                (self, self)
            }
        }
    };
}

// Violations are reported in the order of the rows, except that `after` moves one behind a related
// reason. A new row goes at the end: see `LAST_RESERVED`.
reasons! {
    /// The chaos object cannot be parsed, so its blast radius is unknown.
    Unreadable {
        origin: Firebreak, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// The target of the experiment cannot be resolved in this cluster.
    Unresolvable {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// The object has a status that would make its chaos tool bypass the selector.
    ForgedStatus {
        origin: Firebreak, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// The cluster state is unavailable or too stale to judge the request.
    InventoryUnavailable {
        origin: Firebreak, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// The pods that the request can take down could not be reserved, so another request could be
    /// admitted for the same database.
    ReservationFailed {
        origin: Firebreak, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// A policy is invalid or cannot be read.
    PolicyInvalid {
        origin: Firebreak, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// The object claims to belong to an ExperimentRun that is not currently injecting it.
    NotOfItsRun {
        origin: Firebreak, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// The experiment can reach pods that are protected from all chaos.
    ProtectedTarget {
        origin: Limit, depends_on: Request, breach: Always,
        ends_with: Recovery, fix: Other,
    }
    /// The experiment can reach pods that have not opted in to chaos.
    OptInMissing {
        origin: Limit, depends_on: Target, breach: Always,
        ends_with: Recovery, fix: Other,
    }
    /// The user is not allowed to start chaos on these pods.
    AccountDenied {
        origin: Limit, depends_on: Request, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// The experiment uses an action that the policy does not allow.
    ActionDenied {
        origin: Limit, depends_on: Request, breach: Always,
        ends_with: Recovery, fix: Other,
    }
    /// The experiment has an effect that the policy does not allow.
    EffectDenied {
        origin: Limit, depends_on: Request, breach: Always,
        ends_with: Recovery, fix: Other,
    }
    /// The experiment can hit a database member that may be the primary.
    PrimaryAtRisk {
        origin: Limit, depends_on: Target, breach: Always,
        ends_with: Switchover, fix: Other,
    }
    /// The experiment can leave too few healthy standbys to take over from the primary.
    StandbysTooFew {
        origin: Limit, depends_on: Target, breach: AnotherIsDown,
        ends_with: Switchover, fix: FewerPods,
    }
    /// The experiment can make a database lose quorum.
    QuorumLost {
        origin: Limit, depends_on: Target, breach: VictimsExistOrAnotherIsDown,
        ends_with: Switchover, fix: FewerPods,
    }
    /// The experiment can hit too many units of one database, such as shards, at once.
    MaxUnitsExceeded {
        origin: Limit, depends_on: Target, breach: Always,
        ends_with: Recovery, fix: Other,
    }
    /// The experiment can hit a database that is already unhealthy or busy.
    DatabaseUnhealthy {
        origin: Limit, depends_on: Conditions, breach: AnotherIsDown,
        ends_with: Recovery, fix: Other,
    }
    /// The replication lag of the database is too high.
    ReplicationLagExceeded {
        origin: Limit, depends_on: Conditions, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// The latest backup of the database is too old, or there is none.
    BackupStale {
        origin: Limit, depends_on: Conditions, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// It is unknown whether the database has a recent backup.
    BackupUnknown {
        origin: Limit, depends_on: Conditions, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// The experiment can leave too few healthy pods in a workload or database.
    MinHealthyBreached {
        origin: Limit, depends_on: Target, breach: VictimsExistOrAnotherIsDown,
        ends_with: Recovery, fix: FewerPods,
    }
    /// The experiment can violate a PodDisruptionBudget.
    BudgetExceeded {
        origin: Limit, depends_on: Target, breach: AnotherIsDown,
        ends_with: Switchover, fix: FewerPods,
    }
    /// The experiment can hit too high a percentage of a workload or database.
    MaxShareExceeded {
        origin: Limit, depends_on: Target, breach: VictimsExistOrAnotherIsDown,
        ends_with: Recovery, fix: FewerPods,
    }
    /// The experiment can hit too many pods.
    MaxPodsExceeded {
        origin: Limit, depends_on: Target, breach: Always,
        ends_with: Recovery, fix: FewerPods,
    }
    /// The experiment can affect too many nodes.
    MaxNodesExceeded {
        origin: Limit, depends_on: Target, breach: Always,
        ends_with: Recovery, fix: Other,
    }
    /// The experiment can reach too many namespaces.
    MaxNamespacesExceeded {
        origin: Limit, depends_on: Target, breach: Always,
        ends_with: Recovery, fix: Other,
    }
    /// Too many experiments are live on one workload or database.
    ConcurrencyExceeded {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// The experiment starts too soon after another experiment or after its own previous run.
    IntervalTooShort {
        origin: Limit, depends_on: Time, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// A fault can last too long.
    DurationExceeded {
        origin: Limit, depends_on: Request, breach: Always,
        ends_with: Recovery, fix: ShorterDuration,
    }
    /// A fault never ends.
    DurationMissing {
        origin: Limit, depends_on: Request, breach: Always,
        ends_with: Recovery, fix: ShorterDuration,
    }
    /// The intensity of a fault exceeds the limit.
    IntensityExceeded {
        origin: Limit, depends_on: Request, breach: Always,
        ends_with: Recovery, fix: Other,
    }
    /// The experiment matches no pods now and waits for them indefinitely, or could match protected
    /// pods later.
    NoTarget {
        origin: Limit, depends_on: Conditions, breach: Never,
        ends_with: Recovery, fix: ShorterDuration,
    }
    /// The experiment would run outside the allowed hours.
    OutsideWindow {
        origin: Limit, depends_on: Time, breach: Never,
        ends_with: OwnRemedy, fix: ShorterDuration,
    }
    /// The experiment would run during a blackout.
    Blackout {
        origin: Limit, depends_on: Time, breach: Never,
        ends_with: OwnRemedy, fix: ShorterDuration,
    }
    /// A CEL rule of the policy evaluates to false.
    RuleNotKept {
        origin: Rule, depends_on: Request, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// A CEL rule or match condition of the policy fails to evaluate or exceeds the cost limit.
    RuleFailed {
        origin: Rule, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// The object is not declared as chaos, its effect cannot be determined, and its worst case
    /// violates the policy.
    SuspectedChaos {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// An EmergencyStop covers what the experiment can reach, or a stopped ChaosEngine removes a pod.
    EmergencyStop {
        origin: Firebreak, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// A Chaos Mesh Schedule has missed a tick, and creates no more runs until it is updated.
    ScheduleStalled {
        origin: Firebreak, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// No restore drill of the database has passed recently.
    RestoreTestStale {
        origin: Limit, depends_on: Conditions, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// The experiment can block the commits of a database that keeps its quorum.
    WritesCanStall after StandbysTooFew {
        origin: Limit, depends_on: Target, breach: AnotherIsDown,
        ends_with: Recovery, fix: FewerPods,
    }
    /// The experiment can hit a StatefulSet with volumes that is not recognized as a database.
    WorkloadUnrecognized after OptInMissing {
        origin: Limit, depends_on: Target, breach: Always,
        ends_with: Recovery, fix: Other,
    }
    /// The request destroys data of a database, and no recent backup would outlive it.
    DeletionWithoutBackup after BackupStale {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// The request destroys data of a database, and lacks the confirmation that the policy requires.
    DeletionUnconfirmed after ProtectedTarget {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// A GitOps controller may delete and recreate a database to apply a change.
    DatabaseReplaceable after ProtectedTarget {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// A commit removes a database, or a commit or an update takes its volume away.
    DatabaseRemoved after ProtectedTarget {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// A commit or an update gives a database a version that may not read its data, or not go back.
    MajorVersionChanged after ProtectedTarget {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// A commit makes the checks allow more, or is not known to keep them as strict.
    PolicyWeakened after ProtectedTarget {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: Recovery, fix: Other,
    }
    /// The experiment can take down the proxies, the storage or the operator of a database.
    DependencyLost after MinHealthyBreached {
        origin: Limit, depends_on: Conditions, breach: Never,
        ends_with: Recovery, fix: FewerPods,
    }
    /// The request starts a second server on the volume of a database.
    VolumeShared after ProtectedTarget {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// The request restarts a member that no node, or its namespace, would take again.
    MemberUnschedulable after ProtectedTarget {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// The request changes a field that is fixed once the database has data.
    FixedFieldChanged after ProtectedTarget {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// After the request, nothing takes backups of a database any more.
    BackupsStopped after BackupStale {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// The request makes a database write its log to another database's archive.
    BackupArchiveShared after BackupStale {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// The request creates an empty database in the place of a deleted one, whose volumes are kept.
    EmptySuccessor after ProtectedTarget {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// The request stops a database for a restore to a time that its backups do not reach.
    RestoreOutOfReach after BackupStale {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
    /// The request creates a database that restores a backup over the data in existing claims.
    RestoreOverwritesClaims after ProtectedTarget {
        origin: Limit, depends_on: Target, breach: Never,
        ends_with: OwnRemedy, fix: Other,
    }
}

impl Reason {
    /// Reasons that mean only that the request cannot be judged right now, so a retry may succeed.
    pub(crate) const TRANSIENT: [Self; 2] = [Self::InventoryUnavailable, Self::ReservationFailed];

    /// Returns the built-in reason of this name.
    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|reason| reason.name() == name)
    }

    /// The last reason whose name a rule may not use as its custom reason. The names of later ones
    /// are allowed, because a stored policy may have had them first.
    const LAST_RESERVED: Self = Self::RestoreTestStale;

    /// Whether a rule may not use `name` as its custom reason.
    pub(crate) fn is_reserved(name: &str) -> bool {
        Self::named(name).is_some_and(|reason| reason <= Self::LAST_RESERVED)
    }

    /// Whether the reason does not come from a policy's limits or rules, so no exemption can lift it.
    pub(crate) fn needs_no_policy(self) -> bool {
        self.traits().origin == Origin::Firebreak
    }

    /// Whether the reason comes from a CEL expression instead of a built-in limit.
    pub(crate) fn is_from_cel(self) -> bool {
        self.traits().origin == Origin::Rule
    }
}

/// Whether a string has the form of a reason: a PascalCase identifier of at most 63 characters.
pub(crate) fn is_reason(text: &str) -> bool {
    text.len() <= 63
        && text.starts_with(|it: char| it.is_ascii_uppercase())
        && text.bytes().all(|it| it.is_ascii_alphanumeric())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reason_is_reported_behind_its_neighbour() {
        let mut reasons = [Reason::QuorumLost, Reason::WritesCanStall, Reason::StandbysTooFew];
        reasons.sort_by_key(|reason| reason.report_order());
        assert_eq!(reasons, [Reason::StandbysTooFew, Reason::WritesCanStall, Reason::QuorumLost]);
    }

    #[test]
    fn stored_rule_may_have_the_name_of_a_later_reason() {
        assert!(Reason::is_reserved("QuorumLost"));
        assert!(Reason::is_reserved("RestoreTestStale"));
        assert!(!Reason::is_reserved("WritesCanStall"));
    }

    #[test]
    fn checks_page_documents_exactly_the_known_reasons() {
        let page = include_str!("../../docs/reference/denial-reasons.md");
        let sections: Vec<(&str, &str)> =
            page.split("\n## ").skip(1).map(|section| section.split_once('\n').unwrap()).collect();
        let explained: Vec<&str> = sections.iter().map(|(name, _)| *name).collect();
        let known: Vec<&str> = Reason::ALL.iter().map(|reason| reason.name()).collect();
        assert_eq!(explained, known);
        for (reason, (name, text)) in Reason::ALL.iter().zip(sections) {
            assert!(
                text.contains("*Why") && text.contains("*Fix:*"),
                "section {name} lacks *Why* or *Fix*"
            );
            assert_eq!(text.contains("*Why (always):*"), reason.needs_no_policy(), "{name}");
        }
    }
}
