//! Judges the eviction or the deletion of a member's pod, and a taint that evicts members, as maintenance: the database must keep serving
//! and keep its data, one member at a time.

use super::accepted_risks::is_accepted;
use super::accepted_risks::reason::Reason as Risk;
use super::context::LimitContext;
use super::{Enforcement, Policy, PolicyCase, PolicySet, Reason, Violation};
use crate::api::policy::Strictness;
use crate::api::policy::drains::JudgeAs;
use crate::api::policy::limits::Primary;
use crate::model::assessment::{Assessment, Outage, RemovalHazard};
use crate::model::inventory::{ACCEPT_RISK, GroupId, Inventory, PodId};

/// The limit that these violations name.
pub(crate) const LIMIT: &str = "drains";

/// The removal of the pods of members by anyone but a chaos workload.
#[derive(Clone, Copy)]
pub(crate) struct Maintenance<'a> {
    pub(super) case: &'a PolicyCase<'a>,
    pub(super) database: Assessment<'a>,
    pub(super) group: GroupId,
    members: &'a [PodId],
}

impl Policy {
    /// Whether the limits, windows and rules that it has for chaos also bind maintenance.
    pub(crate) fn judges_maintenance_as_chaos(&self) -> bool {
        self.drains.is_some_and(|drains| drains.judge_as == JudgeAs::Chaos)
    }

    /// Whether it objects to the removal of a member that a database cannot spare.
    pub(crate) fn guards_maintenance(&self) -> bool {
        if self.judges_maintenance_as_chaos() {
            return self.limits_databases();
        }
        self.drains.is_some()
    }

    pub(super) fn judges_autoscalers(&self) -> bool {
        self.drains.is_some_and(|drains| drains.judge_autoscalers)
    }

    /// Whether it applies only to the chaos that meets its match conditions.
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
        let all = &database.group.members;
        let members = std::slice::from_ref(all.iter().find(|own| **own == member)?);
        Some(Self { case, database, group, members })
    }

    /// Whether a fault lives in the pod, and so ends with it.
    fn is_repair(self) -> bool {
        let inventory = self.case.inventory;
        let has_fault = |member: &PodId| {
            inventory.active().iter().any(|active| active.lives_in(*member, inventory))
        };
        self.members.iter().all(has_fault)
    }

    /// Whether the claim of a standby is being deleted. That waits for the pod, and the operator waits for that.
    /// It is no repair if the claims of all others are going too.
    fn is_awaited(self) -> bool {
        !self.takes_primary()
            && self.members.iter().all(|member| self.database.is_doomed(*member))
            && self.database.count_lasting() > 0
    }

    fn takes_primary(self) -> bool {
        self.database.without(self.members).lost_primary().is_some()
    }

    /// Whether live chaos can have another member down at the same time.
    fn adds_to_chaos(self) -> bool {
        let mut impacts = self.case.blast.impacts.iter();
        impacts
            .any(|impact| impact.group == self.group && impact.lost as usize > self.members.len())
    }

    /// Returns the violations of a policy that asks only whether the database keeps serving and keeps its data.
    fn violations(self, context: &LimitContext<'_>) -> Vec<Violation> {
        if context.policy.drains.is_none() || !context.has(self.group) {
            return Vec::new();
        }
        self.erasure(context).or_else(|| self.interruption(context)).into_iter().collect()
    }

    /// Returns the violations of a policy with `judgeAs: Chaos`, given all that its limits and rules have `found`.
    pub(super) fn violations_as_chaos(
        self,
        context: &LimitContext<'_>,
        mut found: Vec<Violation>,
    ) -> Vec<Violation> {
        found.retain(|violation| !self.comes_from_archive(violation));

        // The limits for chaos must not hold up a repair.
        if !found.is_empty() && (self.is_repair() || self.is_awaited()) {
            return self.violations(context);
        }
        found
    }

    /// Whether a failing log archive causes a violation by a standby, which archives nothing.
    fn comes_from_archive(self, violation: &Violation) -> bool {
        let code = violation.reason;
        let follows = [Reason::BackupStale, Reason::BackupUnknown].contains(&code)
            || code == Reason::DatabaseUnhealthy && self.database.instability().is_none();
        follows && self.database.archive_failure().is_some() && !self.takes_primary()
    }

    fn violation(self, context: &LimitContext<'_>, code: Reason, message: String) -> Violation {
        Violation { message, group: Some(self.group), ..context.violation(code, LIMIT) }
    }

    fn erasure(self, context: &LimitContext<'_>) -> Option<Violation> {
        let PolicyCase { inventory, now, .. } = *self.case;
        let risk = Risk::DataNotPersistent;
        if !self.database.without(self.members).is_erased()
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
            ).into(),
            ..self.violation(context, Reason::DeletionUnconfirmed, message)
        })
    }

    /// The repair of a standby waits only for other members, because its fault may be what unsettles the database.
    fn hazard(self) -> Option<RemovalHazard> {
        let may_settle = || {
            (self.is_repair() || self.is_awaited())
                && !self.takes_primary()
                && !self.database.health().lacks_members()
        };
        let hazard = self.database.removal_hazard(self.members);
        hazard.filter(|hazard| !(matches!(hazard, RemovalHazard::Unsettled(_)) && may_settle()))
    }

    fn interruption(self, context: &LimitContext<'_>) -> Option<Violation> {
        let limits = &context.policy.limits;
        let spares_primary = limits.protected
            || limits.database.as_ref().is_some_and(|database| database.primary == Primary::Never);
        let hazard = match self.hazard() {
            Some(hazard @ (RemovalHazard::Outage(_) | RemovalHazard::Unsettled(_))) => hazard,
            _ if self.adds_to_chaos() => {
                RemovalHazard::Unsettled("live chaos can take another one down".to_owned())
            }
            Some(hazard @ (RemovalHazard::Failover | RemovalHazard::UnknownPrimary))
                if spares_primary =>
            {
                hazard
            }
            Some(RemovalHazard::Failover | RemovalHazard::UnknownPrimary) | None => return None,
        };
        let (code, message) =
            describe_hazard(&hazard, self.database, self.members, self.case.inventory);
        let mut violation = self.violation(context, code, message);

        let is_strict =
            context.policy.drains.is_some_and(|drains| drains.when_stuck == Strictness::Deny);
        if hazard == RemovalHazard::Failover && self.is_unattended_drain() && !is_strict {
            // In Audit mode, a violation would say that the policy denies this.
            if self.database.hands_over() || violation.enforcement == Enforcement::Audit {
                return None;
            }
            violation.enforcement = Enforcement::Warn;
        }
        Some(violation)
    }

    /// Whether a drain evicts these members, and no operator is moving the primary. Nothing would then do the switchover
    /// that a denial asks for, and a failover stops writes for about as long.
    pub(super) fn is_unattended_drain(self) -> bool {
        let inventory = self.case.inventory;
        let is_drained = |member: &PodId| {
            inventory.pod(*member).node.is_some_and(|node| inventory.is_being_drained(node))
        };
        self.case.request.target.kind == "Eviction"
            && self.members.iter().all(is_drained)
            && !self.database.is_switching_over()
    }

    /// Whether a deletion is admitted if no retry could change its verdict. That of a lone member gets the answer of its
    /// eviction, which `is_held` by a policy or not. It is also admitted if it ends a fault, or if nothing shows that it does harm.
    pub(super) fn is_waived_when_stuck(self, violations: &[Violation], is_held: bool) -> bool {
        let mut denials = violations.iter().filter(|found| found.enforcement == Enforcement::Deny);
        let may_be_harmless =
            self.database.removal_hazard(self.members) == Some(RemovalHazard::UnknownPrimary);
        let is_lone = self.database.group.size == 1;
        self.is_repair()
            || (is_lone && !is_held || may_be_harmless)
                && denials.all(|denial| denial.limit == LIMIT)
    }

    /// Returns the warning for an admitted removal while the log is not archived.
    pub(crate) fn archive_warning(self) -> Option<String> {
        let cause = self.database.archive_failure()?;
        Some(format!("the latest writes to {} are in no backup: {cause}", self.database.group))
    }
}

/// Whether a request is a taint that a person, and no chaos tool, gives a node.
pub(crate) fn is_taint(case: &PolicyCase<'_>) -> bool {
    !case.experiment.declared && case.request.target.kind == "Node"
}

/// Returns the violations of a request, if the policy judges it as maintenance. Its limits, windows, rules and match
/// conditions then play no part.
pub(super) fn violations(context: &LimitContext<'_>) -> Option<Vec<Violation>> {
    if context.policy.judges_maintenance_as_chaos() {
        return None;
    }
    if let Some(removal) = Maintenance::of(context.policies(), context.case) {
        return Some(removal.violations(context));
    }
    is_taint(context.case).then(|| taint_violations(context))
}

/// Returns the violations of a taint, which evicts all of its pods at once.
fn taint_violations(context: &LimitContext<'_>) -> Vec<Violation> {
    let case = context.case;
    let mut violations = Vec::new();
    for impact in &case.blast.impacts {
        let Some(database) =
            Assessment::of(case.inventory, case.inventory.group(impact.group), case.now)
        else {
            continue;
        };
        let is_evicted = |member: &PodId| case.blast.candidates.contains(member);
        let members: Vec<PodId> = database.health().members_up().filter(is_evicted).collect();
        if !members.is_empty() {
            let removal = Maintenance { case, database, group: impact.group, members: &members };
            violations.extend(removal.violations(context));
        }
    }
    violations
}

/// Returns the reason and the message for the removal of these members.
pub(crate) fn describe_hazard(
    hazard: &RemovalHazard,
    database: Assessment<'_>,
    members: &[PodId],
    inventory: &Inventory,
) -> (Reason, String) {
    let group = database.group;
    let name = |member: &PodId| inventory.pod(*member).name.as_str();
    let names = members.iter().map(name).collect::<Vec<_>>().join(" and ");
    let primary = database.without(members).lost_primary().as_ref().map(name).unwrap_or_default();
    match hazard {
        RemovalHazard::Outage(Outage::NoMember) => {
            let (are, they) = if members.len() == 1 {
                ("is the only healthy member", "it is")
            } else {
                ("are the only healthy members", "they are")
            };
            (
                Reason::QuorumLost,
                format!("{names} {are} of {group}, which is down until {they} back"),
            )
        }
        RemovalHazard::Outage(Outage::NoQuorum) => {
            (Reason::QuorumLost, format!("{group} loses its quorum without {names}"))
        }
        RemovalHazard::Outage(Outage::NoSuccessor) => (
            Reason::PrimaryAtRisk,
            format!("{primary} is the primary of {group}, and no standby can take over"),
        ),
        RemovalHazard::Unsettled(cause) => {
            (Reason::DatabaseUnhealthy, format!("{group} cannot spare a member now: {cause}"))
        }
        RemovalHazard::Failover => (
            Reason::PrimaryAtRisk,
            format!(
                "{primary} is the primary of {group}, so writes stop until a standby has taken over"
            ),
        ),
        RemovalHazard::UnknownPrimary => (
            Reason::PrimaryAtRisk,
            format!("the primary of {group} is unknown, and may be {names}"),
        ),
    }
}
