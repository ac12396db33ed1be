//! Judges the eviction or the deletion of a member's pod as maintenance: the database must keep serving
//! and keep its data, one member at a time.

use super::accepted_risks::is_accepted;
use super::accepted_risks::reason::Reason as Risk;
use super::context::LimitContext;
use super::{Enforcement, Policy, PolicyCase, PolicySet, ReasonCode, Violation};
use crate::api::common::added::JudgeAs;
use crate::api::policy::limits::Primary;
use crate::model::assessment::{Assessment, RemovalHazard};
use crate::model::inventory::{ACCEPT_RISK, GroupId, PodId};

/// The limit that these violations name.
pub(super) const LIMIT: &str = "drains";

/// The removal of a member's pod by anyone but a chaos workload.
#[derive(Clone, Copy)]
pub(crate) struct Maintenance<'a> {
    pub(super) case: &'a PolicyCase<'a>,
    pub(super) database: Assessment<'a>,
    pub(super) group: GroupId,
    member: PodId,
}

impl Policy {
    /// Whether the limits, windows and rules that it has for chaos also bind maintenance.
    pub(crate) fn judges_maintenance_as_chaos(&self) -> bool {
        self.drains.judge_as == JudgeAs::Chaos && !self.has_only_deletions
    }

    /// Whether it objects to the removal of a member that a database cannot spare.
    pub(crate) fn guards_maintenance(&self) -> bool {
        self.drains.judge_as == JudgeAs::Maintenance || self.limits_databases()
    }

    /// Whether it applies only to the requests that meet its match conditions.
    pub(crate) fn is_conditional(&self) -> bool {
        self.rules.has_conditions()
    }
}

impl<'a> Maintenance<'a> {
    pub(crate) fn of(policies: &PolicySet, case: &'a PolicyCase<'a>) -> Option<Self> {
        if !case.experiment.is_removal() || policies.is_sender_chaos {
            return None;
        }
        let PolicyCase { inventory, experiment, now, .. } = *case;
        let member = inventory.find_pod(&experiment.object.namespace, &experiment.object.name)?;
        let group = inventory.pod(member).group;
        let database = Assessment::of(inventory, inventory.group(group), now)?;
        Some(Self { case, database, group, member })
    }

    /// Whether a fault lives in the pod, and so ends with it.
    fn is_repair(self) -> bool {
        let inventory = self.case.inventory;
        inventory.active().iter().any(|active| active.lives_in(self.member, inventory))
    }

    /// Whether live chaos can have another member down at the same time.
    fn adds_to_chaos(self) -> bool {
        let mut impacts = self.case.blast.impacts.iter();
        impacts.any(|impact| impact.group == self.group && impact.lost > 1)
    }

    /// Returns the violations of one policy. `as_chaos` evaluates all that the policy has.
    pub(super) fn violations(
        self,
        context: &LimitContext<'_>,
        as_chaos: impl FnOnce() -> Vec<Violation>,
    ) -> Vec<Violation> {
        if context.policy.drains.judge_as == JudgeAs::Chaos {
            let mut found = as_chaos();
            found.retain(|violation| !self.comes_from_archive(violation));
            if found.is_empty() || !self.is_repair() {
                return found;
            }
        }
        let found = self.erasure(context).or_else(|| self.interruption(context));
        found.filter(|_| context.has(self.group)).into_iter().collect()
    }

    /// Whether a failing log archive causes a violation by a standby, which archives nothing.
    fn comes_from_archive(self, violation: &Violation) -> bool {
        let code = violation.code();
        let follows = [ReasonCode::BackupStale, ReasonCode::BackupUnknown].contains(&code)
            || code == ReasonCode::DatabaseUnhealthy && self.database.instability().is_none();
        follows
            && self.database.archive_failure().is_some()
            && !self.database.is_primary(self.member)
    }

    fn violation(self, context: &LimitContext<'_>, code: ReasonCode, message: String) -> Violation {
        Violation { message, group: Some(self.group), ..context.violation(code, LIMIT) }
    }

    fn erasure(self, context: &LimitContext<'_>) -> Option<Violation> {
        let PolicyCase { inventory, now, .. } = *self.case;
        let risk = Risk::DataNotPersistent;
        if !self.database.is_erased_with(self.member)
            || is_accepted(inventory, self.group, risk, now)
        {
            return None;
        }
        let message = format!(
            "the data of {} is on no PersistentVolumeClaim, and goes with this pod",
            self.database.group
        );
        Some(Violation {
            remedy: format!(
                "dump the data first; then accept its loss with the annotation `{ACCEPT_RISK}{}: YYYY-MM-DD REASON` on the database",
                risk.name()
            ),
            ..self.violation(context, ReasonCode::DeletionUnconfirmed, message)
        })
    }

    /// The repair of a standby waits only for other members, because its fault may be what unsettles the database.
    fn hazard(self) -> Option<RemovalHazard> {
        let may_settle = || {
            self.is_repair()
                && !self.database.is_primary(self.member)
                && !self.database.health().lacks_members()
        };
        let hazard = self.database.removal_hazard(self.member);
        hazard.filter(|hazard| !(matches!(hazard, RemovalHazard::Unsettled(_)) && may_settle()))
    }

    fn interruption(self, context: &LimitContext<'_>) -> Option<Violation> {
        let group = self.database.group;
        let name = &self.case.inventory.pod(self.member).name;
        let limits = &context.policy.limits;
        let spares_primary = limits.protected
            || limits.database.as_ref().is_some_and(|database| database.primary == Primary::Never);
        let hazard = self.hazard();
        let (code, message) = match &hazard {
            Some(RemovalHazard::LastMember) => (
                ReasonCode::QuorumLost,
                format!(
                    "{name} is the only healthy member of {group}, which is down until it is back"
                ),
            ),
            Some(RemovalHazard::LosesQuorum) => {
                (ReasonCode::QuorumLost, format!("{group} loses its quorum without {name}"))
            }
            Some(RemovalHazard::NoSuccessor) => (
                ReasonCode::PrimaryAtRisk,
                format!("{name} is the primary of {group}, and no standby can take over"),
            ),
            Some(RemovalHazard::Unsettled(cause)) => (
                ReasonCode::DatabaseUnhealthy,
                format!("{group} cannot spare a member now: {cause}"),
            ),
            _ if self.adds_to_chaos() => (
                ReasonCode::DatabaseUnhealthy,
                format!("{group} cannot spare a member now: live chaos can take another one down"),
            ),
            Some(RemovalHazard::Failover) if spares_primary => (
                ReasonCode::PrimaryAtRisk,
                format!(
                    "{name} is the primary of {group}, so writes stop until a standby has taken over"
                ),
            ),
            Some(RemovalHazard::UnknownPrimary) if spares_primary => (
                ReasonCode::PrimaryAtRisk,
                format!("the primary of {group} is unknown, and may be {name}"),
            ),
            Some(RemovalHazard::Failover | RemovalHazard::UnknownPrimary) | None => return None,
        };
        Some(self.violation(context, code, message))
    }

    /// Whether a deletion, like an eviction, is admitted if no retry could change its verdict. It is if it
    /// ends a fault, or if nothing shows that it does harm.
    pub(super) fn is_waived_when_stuck(self, violations: &[Violation]) -> bool {
        let mut denials = violations.iter().filter(|found| found.enforcement == Enforcement::Deny);
        self.is_repair()
            || self.database.removal_hazard(self.member) == Some(RemovalHazard::UnknownPrimary)
                && denials.all(|denial| denial.limit == LIMIT)
    }

    /// Returns the warning for an admitted removal while the log is not archived.
    pub(crate) fn archive_warning(self) -> Option<String> {
        let cause = self.database.archive_failure()?;
        Some(format!("the latest writes to {} are in no backup: {cause}", self.database.group))
    }
}
