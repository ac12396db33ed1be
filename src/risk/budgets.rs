//! Checks that the PodDisruptionBudgets of a database allow a drain, and no more than it survives.

use std::collections::{BTreeMap, BTreeSet};

use super::finding::{Findings, Proof};
use super::fix::Need;
use super::loss::Harm;
use super::{Reason, Subject, healthy};
use crate::chaos::Mode;
use crate::model::inventory::{DisruptionBudget, GroupId, Inventory, PodId};

/// Returns the budgets that select members of each database.
pub(super) fn by_database(inventory: &Inventory) -> BTreeMap<GroupId, Vec<&DisruptionBudget>> {
    let mut budgets = BTreeMap::<_, Vec<_>>::new();
    for budget in inventory.budgets() {
        let groups: BTreeSet<GroupId> =
            budget.pods.iter().map(|pod| inventory.pod(*pod).group).collect();
        for id in groups.into_iter().filter(|id| inventory.group(*id).database.is_some()) {
            budgets.entry(id).or_default().push(budget);
        }
    }
    budgets
}

/// Returns the number of evictions that a budget allows now.
pub(super) fn allowed(budget: &DisruptionBudget, inventory: &Inventory) -> usize {
    healthy(&budget.pods, inventory).len().saturating_sub(budget.min_healthy as usize)
}

pub(super) fn check(subject: &Subject<'_>, budgets: &[&DisruptionBudget], findings: &mut Findings) {
    let inventory = subject.inventory;
    if let Some(cause) = inventory.budgets_unavailable() {
        return findings
            .add(Reason::BudgetUnknown, cause)
            .fix("grant the permission to list PodDisruptionBudgets");
    }
    // A budget is meant to block drains while a member is down.
    if subject.is_degraded() {
        return findings
            .add(Reason::BudgetUnknown, "budgets are not assessed while members are down")
            .fix("repair the members");
    }
    let draws = check_evictions(subject, budgets, findings);
    // Manifests lack the budgets that the operator creates, which the report says once.
    if subject.is_assumed && subject.operator.is_some() {
        return;
    }

    let loss = subject.lose_drawn(&draws);
    if subject.group.size > 1 && loss.harm >= Some(Harm::TakesQuorum) {
        let reason =
            if budgets.is_empty() { Reason::NoBudget } else { Reason::BudgetAllowsQuorumLoss };
        let finding = findings.add(
            reason,
            format!(
                "drains may evict {} of {} members at once",
                loss.impact.lost, subject.group.size
            ),
        );
        finding.evidence.push(subject.describe(&loss));
        finding.subjects.extend(budgets.iter().map(|budget| format!("pdb/{}", budget.name)));
        finding.proof(Proof::Drain(loss.impact.lost)).need(Need::OneEviction);
    }
}

/// Reports the budgets that block drains, and returns the draws of the members that can be evicted.
fn check_evictions(
    subject: &Subject<'_>,
    budgets: &[&DisruptionBudget],
    findings: &mut Findings,
) -> Vec<(Vec<PodId>, Mode)> {
    let inventory = subject.inventory;
    let covers = |budget: &DisruptionBudget, pod: &PodId| budget.pods.binary_search(pod).is_ok();
    let count = |pod: &PodId| budgets.iter().filter(|budget| covers(budget, pod)).count();
    let uncovered = subject.healthy.iter().copied().filter(|pod| count(pod) == 0);
    let mut draws = vec![(uncovered.collect(), Mode::All)];
    for budget in budgets {
        let (own, shared): (Vec<PodId>, Vec<PodId>) = subject
            .healthy
            .iter()
            .filter(|pod| covers(budget, pod))
            .partition(|pod| count(pod) == 1);
        let allowed = allowed(budget, inventory);
        if allowed > 0 {
            draws.push((own, Mode::Fixed(allowed as u64)));
        }
        let problem = if !shared.is_empty() {
            format!(
                "is one of several that select {}, so Kubernetes refuses to evict them",
                subject.names(&shared)
            )
        } else if allowed == 0 && budget.primary_of(inventory).is_none() {
            "allows no eviction although all members are healthy".to_owned()
        } else {
            continue;
        };
        findings
            .add(
                Reason::BudgetBlocksDrains,
                format!("PodDisruptionBudget {} {problem}", budget.name),
            )
            .about(format!("pdb/{}", budget.name))
            .proof(Proof::Drain(1))
            .need(Need::OneEviction);
    }
    draws.retain(|(pods, _)| !pods.is_empty());
    draws
}
