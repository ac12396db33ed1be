//! Violations of limits and rules, and their reasons.

use crate::inventory::GroupId;

macro_rules! reasons {
    ($($(#[doc = $doc:literal])+ $name:ident,)+) => {
        /// Machine-readable reason for a violation. `docs/checks.md` explains each one.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Reason { $($(#[doc = $doc])+ $name,)+ }

        impl Reason {
            /// All reasons, in the order in which violations are reported.
            pub const ALL: &'static [Reason] = &[$(Reason::$name,)+];

            /// Returns the reason in PascalCase.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self { $(Self::$name => stringify!($name),)+ }
            }

            /// Returns a one-sentence description.
            #[must_use]
            pub fn meaning(self) -> &'static str {
                match self { $(Self::$name => concat!($($doc),+),)+ }
            }
        }
    };
}

reasons! {
    /// The chaos object cannot be parsed, so its blast radius is unknown.
    Unreadable,
    /// The target of the experiment cannot be resolved in this cluster.
    Unresolvable,
    /// The object has a status that would make its chaos tool bypass the selector.
    ForgedStatus,
    /// The cluster state is unavailable or too stale to judge the request.
    InventoryUnavailable,
    /// The pods that the experiment can hit could not be reserved, so another experiment could be
    /// admitted for the same pods.
    ReservationFailed,
    /// A policy is invalid or cannot be read.
    PolicyInvalid,
    /// The object claims to belong to an ExperimentRun that is not currently injecting it.
    NotOfItsRun,
    /// The experiment can reach pods that are protected from all chaos.
    ProtectedTarget,
    /// The experiment can reach pods that have not opted in to chaos.
    OptInMissing,
    /// The user is not allowed to start chaos on these pods.
    AccountDenied,
    /// The experiment uses an action that the policy does not allow.
    ActionDenied,
    /// The experiment has an effect that the policy does not allow.
    EffectDenied,
    /// The experiment can hit a database member that may be the primary.
    PrimaryAtRisk,
    /// The experiment can leave too few healthy standbys to take over from the primary.
    StandbysTooFew,
    /// The experiment can make a database lose quorum.
    QuorumLost,
    /// The experiment can hit too many units of one database, such as shards, at once.
    MaxUnitsExceeded,
    /// The experiment can hit a database that is already unhealthy or busy.
    DatabaseUnhealthy,
    /// The replication lag of the database is too high.
    ReplicationLagExceeded,
    /// The latest backup of the database is too old, or there is none.
    BackupStale,
    /// It is unknown whether the database has a recent backup.
    BackupUnknown,
    /// The experiment can leave too few healthy pods in a workload or database.
    MinHealthyBreached,
    /// The experiment can violate a PodDisruptionBudget.
    BudgetExceeded,
    /// The experiment can hit too high a percentage of a workload or database.
    MaxShareExceeded,
    /// The experiment can hit too many pods.
    MaxPodsExceeded,
    /// The experiment can affect too many nodes.
    MaxNodesExceeded,
    /// The experiment can reach too many namespaces.
    MaxNamespacesExceeded,
    /// Too many experiments are live on one workload or database.
    ConcurrencyExceeded,
    /// The experiment starts too soon after another experiment or after its own previous run.
    IntervalTooShort,
    /// A fault can last too long.
    DurationExceeded,
    /// A fault never ends.
    DurationMissing,
    /// The intensity of a fault exceeds the limit.
    IntensityExceeded,
    /// The experiment matches no pods now and waits for them indefinitely, or could match protected
    /// pods later.
    NoTarget,
    /// The experiment would run outside the allowed hours.
    OutsideWindow,
    /// The experiment would run during a blackout.
    Blackout,
    /// A CEL rule of the policy evaluates to false.
    RuleNotKept,
    /// A CEL rule or match condition of the policy fails to evaluate or exceeds the cost limit.
    RuleFailed,
    /// The object is not declared as chaos, its effect cannot be determined, and its worst case
    /// violates the policy.
    SuspectedChaos,
    /// An EmergencyStop covers what the experiment can reach, or a stopped ChaosEngine removes a pod.
    EmergencyStop,
    /// A Chaos Mesh Schedule has missed a tick, and creates no more runs until it is updated.
    ScheduleStalled,
    /// No restore drill of the database has passed recently.
    RestoreTestStale,
}

impl Reason {
    /// Reasons that mean only that the request cannot be judged right now, so a retry may succeed.
    pub const TRANSIENT: [Self; 2] = [Self::InventoryUnavailable, Self::ReservationFailed];

    /// Returns true if the reason does not come from a policy's limits or rules, so no exemption
    /// can lift it.
    #[must_use]
    pub fn needs_no_policy(self) -> bool {
        [
            Self::Unreadable,
            Self::ForgedStatus,
            Self::InventoryUnavailable,
            Self::ReservationFailed,
            Self::PolicyInvalid,
            Self::NotOfItsRun,
            Self::EmergencyStop,
            Self::ScheduleStalled,
        ]
        .contains(&self)
    }

    /// Returns true if the reason comes from a CEL expression instead of a built-in limit.
    #[must_use]
    pub fn is_from_cel(self) -> bool {
        [Self::RuleNotKept, Self::RuleFailed].contains(&self)
    }
}

pub(super) const WRITES_CAN_STALL: &str = "WritesCanStall";
pub(super) const WORKLOAD_UNRECOGNIZED: &str = "WorkloadUnrecognized";

/// Built-in reasons that [`Reason`] lacks, because callers match it exhaustively. A violation has
/// one as its `own_reason`, next to the closest variant.
pub(crate) const ADDED_REASONS: [&str; 2] = [WRITES_CAN_STALL, WORKLOAD_UNRECOGNIZED];

/// Value of [`Violation::limit`] for a request whose effect is unbounded, so that it exceeds every
/// limit.
pub const EVERY_LIMIT: &str = "every limit";

/// Value of [`Violation::limit`] for a policy or exemption that does not compile.
pub(crate) const COMPILATION: &str = "compilation";

/// Action to take when a policy is violated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Enforcement {
    /// The violation is only recorded.
    Audit,
    /// The violation is returned as a warning.
    Warn,
    /// The request is denied.
    Deny,
}

/// A violation of one limit or rule.
#[derive(Debug, Clone, PartialEq)]
pub struct Violation {
    /// Machine-readable reason. A rule may override it; see [`Violation::reason_name`].
    pub reason: Reason,
    /// The custom reason that the policy sets for a rule, or a built-in one that refines `reason`.
    pub own_reason: Option<String>,
    /// Name of the policy. Empty if the denial does not depend on a policy.
    pub policy: String,
    /// Name of the limit as written in the policy, such as `maxSharePercent`. For a rule, `rule`
    /// followed by its name.
    pub limit: String,
    /// The measured value.
    pub measured: String,
    /// The permitted value.
    pub permitted: String,
    /// The field of the chaos object to change. Empty if no change would help.
    pub field: String,
    /// Human-readable description of the measured value, the limit and the affected object.
    pub message: String,
    /// Advice on how to resolve the violation. Empty if there is none.
    pub remedy: String,
    /// Action to take for this violation.
    pub enforcement: Enforcement,
    /// The affected database or workload.
    pub group: Option<GroupId>,
    /// Name of the exemption that lifts the violation, if any.
    pub exempted_by: Option<String>,
}

impl Violation {
    /// Returns the machine-readable reason, which is the rule's custom reason if it has one.
    #[must_use]
    pub fn reason_name(&self) -> &str {
        self.own_reason.as_deref().unwrap_or(self.reason.name())
    }

    /// Returns the reason that `docs/checks.md` explains, which is never a rule's custom one.
    pub(crate) fn built_in_reason(&self) -> &'static str {
        ADDED_REASONS
            .into_iter()
            .find(|added| *added == self.reason_name() && !self.reason.is_from_cel())
            .unwrap_or(self.reason.name())
    }

    /// Returns the policy and the violated limit or rule. The fingerprints of SARIF and GitLab
    /// findings are derived from this string, so it must stay stable.
    #[must_use]
    pub fn source(&self) -> String {
        let Self { policy, limit, .. } = self;
        if limit == EVERY_LIMIT || self.reason.is_from_cel() {
            format!("policy {policy}, {limit}")
        } else {
            format!("policy {policy}, limit {limit}")
        }
    }

    /// Names the policies and the limit of this violation for a message. Returns `None` if the
    /// object itself is at fault, whatever the policies say.
    pub(crate) fn label_for(&self, policies: &[&str]) -> Option<String> {
        let limit = self.limit.as_str();
        if self.policy.is_empty() || limit == EVERY_LIMIT && self.reason.needs_no_policy() {
            return None;
        }
        let policies = match policies {
            [policy] => format!("policy {policy}"),
            _ => format!("policies {}", policies.join(", ")),
        };
        Some(match limit {
            EVERY_LIMIT | COMPILATION => policies,
            _ if self.reason.is_from_cel() => format!("{policies}, {limit}"),
            _ => format!("{policies}, limit {limit}"),
        })
    }

    /// Like [`Self::label_for`], for the violation's own policy.
    pub(crate) fn label(&self) -> Option<String> {
        self.label_for(&[&self.policy])
    }
}

/// Formats a count with a regular noun, such as "1 pod" or "2 pods".
pub(super) fn quantity(count: u32, noun: &str) -> String {
    let suffix = if count == 1 { "" } else { "s" };
    format!("{count} {noun}{suffix}")
}
