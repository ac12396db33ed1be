//! Reports the connections that a NetworkPolicy without a chaos label blocks. A certain cut is a
//! violation, and any other is a warning and a suspicion.

use super::{JudgeContext, Pass, Verdict};
use crate::base::advice::Advice;
use crate::chaos::{DependencyClass, Experiment, Fault, FaultTarget};
use crate::guard::blast::{self, BlockedConnection};
use crate::guard::policy::{self, Violation};
use crate::model::inventory::Inventory;

/// Returns the blocked connections of a policy, once for the two faults that it is read as.
pub(super) fn blocked_by(fault: &Fault, inventory: &Inventory) -> Vec<BlockedConnection> {
    if let FaultTarget::Isolation(isolation) = &fault.aim
        && isolation.ties == DependencyClass::Vital
    {
        blast::blocked_connections(&isolation.policy, inventory)
    } else {
        Vec::new()
    }
}

pub(super) fn is_isolation(fault: &Fault) -> bool {
    matches!(fault.aim, FaultTarget::Isolation(_))
}

/// Keeps the violations that a certain cut causes, with the missing rules as their remedy.
pub(super) fn keep_certain(violations: &mut Vec<Violation>, blocked: &[BlockedConnection]) {
    violations.retain_mut(|violation| {
        if violation.reason.needs_no_policy() {
            return true;
        }
        let own = || blocked.iter().filter(|cut| violation.group.is_none_or(|id| id == cut.group));
        let rules: Vec<&str> = own().filter(|cut| cut.is_certain).map(|cut| &*cut.rule).collect();
        let others = if own().all(|cut| cut.is_certain) {
            ""
        } else {
            "; also add the rules that the warnings name, or it is admitted and can still cause an outage"
        };
        violation.remedy = format!("add {}{others}", rules.join(" and ")).into();
        !rules.is_empty()
    });
}

pub(super) fn warnings(blocked: &[BlockedConnection]) -> impl Iterator<Item = Advice> {
    blocked
        .iter()
        .filter(|cut| !cut.is_certain)
        .map(|cut| format!("{}; add {}", cut.message, cut.rule).into())
}

impl JudgeContext<'_> {
    /// Returns the verdict on an object that has no evidence against it.
    pub(super) fn without_evidence(
        self,
        experiment: &Experiment,
        blocked: &[BlockedConnection],
        is_existing: impl FnOnce() -> bool,
    ) -> Verdict {
        let Some(first) = blocked.first() else {
            return Verdict::passed(self.request, Pass::no_database("it reaches no database"));
        };
        let blast = blast::measure(experiment, self.inventory);
        let mut findings =
            policy::evaluate_suspicion(self.policies, &self.case(experiment, &blast));
        let is_existing = is_existing();
        for finding in &mut findings {
            let own = blocked.iter().find(|cut| Some(cut.group) == finding.group);
            let cut = own.unwrap_or(first);
            finding.message.clone_from(&cut.message);
            finding.remedy = format!("add {}", cut.rule).into();
            if is_existing {
                finding.enforcement = finding.enforcement.min(policy::Enforcement::Warn);
            }
        }
        Verdict { warnings: warnings(blocked).collect(), ..Verdict::of(self.request, findings) }
    }
}
