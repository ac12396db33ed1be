//! The built-in reasons of violations.
//!
//! firebreak decides on [`ReasonCode`], which has every reason. The public [`Reason`] cannot get
//! more variants, because callers match it exhaustively. Both come from the table in this file, in
//! which a row does not compile without all of its [`Traits`].

#![allow(clippy::disallowed_types, reason = "this file defines the public type")]

use super::reason_traits::{BreachWhen, DependsOn, Fix, Origin, Resolution, Traits};

macro_rules! traits {
    ({
        origin: $origin:ident, depends_on: $depends_on:ident, breach: $breach:ident,
        ends_with: $ends_with:ident, fix: $fix:ident,
    }) => {
        Traits {
            origin: Origin::$origin,
            depends_on: DependsOn::$depends_on,
            breach: BreachWhen::$breach,
            ends_with: Resolution::$ends_with,
            fix: Fix::$fix,
        }
    };
}

macro_rules! reasons {
    (
        released { $($(#[doc = $doc:literal])+ $name:ident $traits:tt)+ }
        added { $($(#[doc = $added_doc:literal])+ $added:ident as $closest:ident $added_traits:tt)+ }
    ) => {
        /// Any built-in reason for a violation. `docs/reference/denial-reasons.md` explains each one.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub(crate) enum ReasonCode {
            $($(#[doc = $doc])+ $name,)+
            $($(#[doc = $added_doc])+ $added,)+
        }

        impl ReasonCode {
            /// All reasons, in the order of `docs/reference/denial-reasons.md`.
            pub(crate) const ALL: &[Self] = &[$(Self::$name,)+ $(Self::$added,)+];

            /// The reasons that [`Reason`] lacks.
            pub(crate) const ADDED: &[Self] = &[$(Self::$added,)+];

            /// Returns the reason in PascalCase.
            pub(crate) fn name(self) -> &'static str {
                match self {
                    $(Self::$name => stringify!($name),)+
                    $(Self::$added => stringify!($added),)+
                }
            }

            /// Returns a one-sentence description.
            pub(crate) fn meaning(self) -> &'static str {
                match self {
                    $(Self::$name => concat!($($doc),+),)+
                    $(Self::$added => concat!($($added_doc),+),)+
                }
            }

            /// Returns what the code that acts on a violation needs to know of its reason.
            pub(crate) fn traits(self) -> Traits {
                match self {
                    $(Self::$name => traits!($traits),)+
                    $(Self::$added => traits!($added_traits),)+
                }
            }

            /// Returns the public variant of this name, or else the closest one.
            pub(crate) fn to_public(self) -> Reason {
                match self {
                    $(Self::$name => Reason::$name,)+
                    $(Self::$added => Reason::$closest,)+
                }
            }
        }

        /// Machine-readable reason for a violation. `docs/reference/denial-reasons.md` explains each one.
        ///
        /// A violation with a newer reason has the closest variant, and its name as `own_reason`.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Reason { $($(#[doc = $doc])+ $name,)+ }

        impl Reason {
            /// All reasons, in the order in which violations are reported.
            pub const ALL: &'static [Reason] = &[$(Reason::$name,)+];

            /// Returns the reason of the same name.
            pub(crate) fn code(self) -> ReasonCode {
                match self { $(Self::$name => ReasonCode::$name,)+ }
            }
        }
    };
}

reasons! {
    released {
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
    }
    // A new reason goes here, with the variant that callers of the library see for it. Its
    // violations are reported after those of that variant.
    added {
        /// The experiment can block the commits of a database that keeps its quorum.
        WritesCanStall as StandbysTooFew {
            origin: Limit, depends_on: Target, breach: AnotherIsDown,
            ends_with: Recovery, fix: FewerPods,
        }
        /// The experiment can hit a StatefulSet with volumes that is not recognized as a database.
        WorkloadUnrecognized as OptInMissing {
            origin: Limit, depends_on: Target, breach: Always,
            ends_with: Recovery, fix: Other,
        }
        /// The request destroys data of a database, and no recent backup would outlive it.
        DeletionWithoutBackup as BackupStale {
            origin: Limit, depends_on: Target, breach: Never,
            ends_with: Recovery, fix: Other,
        }
        /// The request destroys data of a database, and lacks the confirmation that the policy requires.
        DeletionUnconfirmed as ProtectedTarget {
            origin: Limit, depends_on: Target, breach: Never,
            ends_with: OwnRemedy, fix: Other,
        }
        /// A GitOps controller may delete and recreate a database to apply a change.
        DatabaseReplaceable as ProtectedTarget {
            origin: Limit, depends_on: Target, breach: Never,
            ends_with: Recovery, fix: Other,
        }
        /// A commit removes a database, or a commit or an update takes its volume away.
        DatabaseRemoved as ProtectedTarget {
            origin: Limit, depends_on: Target, breach: Never,
            ends_with: Recovery, fix: Other,
        }
        /// A commit or an update gives a database a version that may not read its data, or not go back.
        MajorVersionChanged as ProtectedTarget {
            origin: Limit, depends_on: Target, breach: Never,
            ends_with: Recovery, fix: Other,
        }
        /// A commit makes the checks allow more, or is not known to keep them as strict.
        PolicyWeakened as ProtectedTarget {
            origin: Limit, depends_on: Target, breach: Never,
            ends_with: Recovery, fix: Other,
        }
        /// The experiment can take down the proxies, the storage or the operator of a database.
        DependencyLost as MinHealthyBreached {
            origin: Limit, depends_on: Conditions, breach: Never,
            ends_with: Recovery, fix: FewerPods,
        }
        /// The request starts a second server on the volume of a database.
        VolumeShared as ProtectedTarget {
            origin: Limit, depends_on: Target, breach: Never,
            ends_with: OwnRemedy, fix: Other,
        }
        /// The request restarts a member that no node would take again.
        MemberUnschedulable as ProtectedTarget {
            origin: Limit, depends_on: Target, breach: Never,
            ends_with: OwnRemedy, fix: Other,
        }
        /// After the request, nothing takes backups of a database any more.
        BackupsStopped as BackupStale {
            origin: Limit, depends_on: Target, breach: Never,
            ends_with: OwnRemedy, fix: Other,
        }
        /// The request makes a database write its log to another database's archive.
        BackupArchiveShared as BackupStale {
            origin: Limit, depends_on: Target, breach: Never,
            ends_with: OwnRemedy, fix: Other,
        }
        /// The request creates an empty database in the place of a deleted one, whose volumes are kept.
        EmptySuccessor as ProtectedTarget {
            origin: Limit, depends_on: Target, breach: Never,
            ends_with: OwnRemedy, fix: Other,
        }
    }
}

impl ReasonCode {
    /// Reasons that mean only that the request cannot be judged right now, so a retry may succeed.
    pub(crate) const TRANSIENT: [Self; 2] = [Self::InventoryUnavailable, Self::ReservationFailed];

    /// Returns the built-in reason of this name.
    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|code| code.name() == name)
    }

    /// Whether a rule may not use `name` as its custom reason. The name of an added reason is
    /// allowed, because a stored policy may have had it first.
    pub(crate) fn is_reserved(name: &str) -> bool {
        Self::named(name).is_some_and(|code| !Self::ADDED.contains(&code))
    }

    /// Whether the reason does not come from a policy's limits or rules, so no exemption can lift it.
    pub(crate) fn needs_no_policy(self) -> bool {
        self.traits().origin == Origin::Firebreak
    }

    /// Whether the reason comes from a CEL expression instead of a built-in limit.
    pub(crate) fn is_from_cel(self) -> bool {
        self.traits().origin == Origin::Rule
    }

    /// Returns the key by which violations are sorted.
    pub(crate) fn report_order(self) -> impl Ord + use<> {
        (self.to_public(), self)
    }
}

impl Reason {
    /// Reasons that mean only that the request cannot be judged right now, so a retry may succeed.
    pub const TRANSIENT: [Self; 2] = [Self::InventoryUnavailable, Self::ReservationFailed];

    /// Returns the reason in PascalCase.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.code().name()
    }

    /// Returns a one-sentence description.
    #[must_use]
    pub fn meaning(self) -> &'static str {
        self.code().meaning()
    }

    /// Returns true if the reason does not come from a policy's limits or rules, so no exemption
    /// can lift it.
    #[must_use]
    pub fn needs_no_policy(self) -> bool {
        self.code().needs_no_policy()
    }

    /// Returns true if the reason comes from a CEL expression instead of a built-in limit.
    #[must_use]
    pub fn is_from_cel(self) -> bool {
        self.code().is_from_cel()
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
    fn added_reasons_keep_the_public_variants_that_were_released() {
        assert_eq!(ReasonCode::WritesCanStall.to_public(), Reason::StandbysTooFew);
        assert_eq!(ReasonCode::WorkloadUnrecognized.to_public(), Reason::OptInMissing);
        assert_eq!(Reason::TRANSIENT.map(Reason::code), ReasonCode::TRANSIENT);
    }

    #[test]
    fn checks_page_documents_exactly_the_known_reasons() {
        let page = include_str!("../../docs/reference/denial-reasons.md");
        let sections: Vec<(&str, &str)> =
            page.split("\n## ").skip(1).map(|section| section.split_once('\n').unwrap()).collect();
        let explained: Vec<&str> = sections.iter().map(|(name, _)| *name).collect();
        let known: Vec<&str> = ReasonCode::ALL.iter().map(|code| code.name()).collect();
        assert_eq!(explained, known);
        for (code, (name, text)) in ReasonCode::ALL.iter().zip(sections) {
            assert!(
                text.trim_start().starts_with(code.meaning().trim()),
                "section {name} does not start with the description of the reason"
            );
            assert!(
                text.contains("*Why") && text.contains("*Fix:*"),
                "section {name} lacks *Why* or *Fix*"
            );
            assert_eq!(text.contains("*Why (always):*"), code.needs_no_policy(), "{name}");
        }
    }
}
