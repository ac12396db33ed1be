//! Finds the change that ends a finding about placement or budgets.
//!
//! Each plan is turned into patches, and the database is assessed again as it would be with them. The
//! first plan that ends the finding and brings none as severe is advised. If there is none, the
//! advice only states the goal.

mod edits;
mod layout;
mod spread;
mod budget;
mod goal;

use std::collections::BTreeSet;

use serde_json::Value;

use super::finding::Findings;
use super::scheduler::Scheduler;
use super::{Copies, Domain, Reason, Subject, budgets, placement};
use crate::base::advice::Advice;
use crate::base::object::{Object, ObjectRef};
use crate::model::inventory::{DisruptionBudget, Inventory, Origin, Quorum};
use edits::Edits;
use layout::{Layout, Lean};

/// Largest number of members that is advised. Percona XtraDB's operator takes no more.
const MAX_SIZE: u32 = 5;

/// What a fix has to achieve.
#[derive(Clone)]
pub(super) enum Need {
    /// The database survives the loss of a domain. `voters` names the members that fall short, if
    /// they have a quorum of their own.
    Survive {
        domain: Domain,
        voters: Option<String>,
    },
    KeepApart(Domain),
    OneEviction,
}

/// A fix as data.
#[derive(Default)]
pub(crate) struct Remedy {
    /// What has to be done or verified first.
    pub(crate) prerequisites: Vec<String>,
    /// The requests to send, in order. Empty while a prerequisite is known to be unmet.
    pub(crate) changes: Vec<Change>,
    pub(crate) restarts_members: bool,
}

/// One request to the API server.
pub(crate) struct Change {
    pub(crate) object: ObjectRef,
    pub(crate) action: Action,
}

pub(crate) enum Action {
    MergePatch(Value),
    JsonPatch(Value),
    Create(Value),
    Delete,
}

/// What to change.
#[derive(Clone, Copy)]
struct Plan {
    size: u32,
    spread: Option<Domain>,
    changes_budget: bool,
}

/// A database with its budgets, and the cluster around it.
struct Fixer<'a, 'i> {
    subject: &'a Subject<'i>,
    budgets: &'a [&'i DisruptionBudget],
    scheduler: &'a Scheduler<'i>,
    /// The reasons of its present findings about placement and budgets.
    before: BTreeSet<Reason>,
}

/// Gives each finding with a [`Need`] its fix.
pub(super) fn complete<'i>(
    subject: &Subject<'i>,
    budgets: &[&'i DisruptionBudget],
    scheduler: &Scheduler<'i>,
    findings: &mut Findings,
) {
    let fixer =
        Fixer { subject, budgets, scheduler, before: findings.by_reason.keys().copied().collect() };
    for finding in findings.by_reason.values_mut() {
        let Some(need) = finding.need.take() else { continue };
        let found =
            fixer.plans(&need).into_iter().find_map(|plan| fixer.verify(plan, finding.reason));
        (finding.fix, finding.remedy) =
            found.unwrap_or_else(|| (goal::describe(subject, &need), Remedy::default()));
    }
}

impl Fixer<'_, '_> {
    /// Returns the plans to try, the smallest first.
    fn plans(&self, need: &Need) -> Vec<Plan> {
        let size = self.subject.group.size;
        if size > crate::model::inventory::MAX_EXPANDED_PODS {
            return Vec::new();
        }
        let must_be_odd = matches!(self.subject.database.quorum, Quorum::Majority(_));
        let larger =
            (size.max(2).saturating_add(1)..=MAX_SIZE).filter(|size| !must_be_odd || size % 2 == 1);
        let (spread, budget_choices) = match need {
            Need::Survive { domain: Domain::Region, .. } => return Vec::new(),
            Need::KeepApart(domain) => {
                return vec![Plan { size, spread: Some(*domain), changes_budget: false }];
            }
            Need::Survive { domain, .. } => (Some(*domain), &[false, true][..]),
            Need::OneEviction => (None, &[true][..]),
        };
        let plans = |size: u32| {
            // New members help only on nodes of their own.
            let spread = spread.or((size > self.subject.group.size).then_some(Domain::Node));
            budget_choices.iter().map(move |&changes_budget| Plan { size, spread, changes_budget })
        };
        [size].into_iter().chain(larger).flat_map(plans).collect()
    }

    /// Returns the text and the data of a plan, if it ends the finding wherever new pods may land.
    fn verify(&self, plan: Plan, reason: Reason) -> Option<(Advice, Remedy)> {
        let subject = self.subject;
        let mut edits = Edits::new(subject);
        edits.resize(plan.size)?;
        if let Some(domain) = plan.spread {
            spread::require(&mut edits, domain);
        }
        let shapes = if plan.changes_budget {
            Some(budget::allow_one_eviction(&mut edits, self.budgets, plan.size)?)
        } else if plan.size == subject.group.size {
            None
        } else {
            Some(budget::shapes_after_growth(subject, self.budgets)?)
        };
        // Only the resource says how more members would replicate and vote.
        let rebuilt = (plan.size != subject.group.size).then(|| rebuild(edits.resource()));
        let mut after = match &rebuilt {
            Some(inventory) => {
                subject.counterpart(inventory).filter(|after| after.group.size == plan.size)?
            }
            None => subject.clone(),
        };
        after.is_assumed = subject.is_assumed;
        after.required_spread = plan.spread;
        let budgets = shapes.map(|shapes| budget::resolve(&shapes, &after));
        let budgets: Vec<_> =
            budgets.as_ref().map_or_else(|| self.budgets.to_vec(), |own| own.iter().collect());
        let mut layouts = Vec::new();
        for lean in [Lean::Gather, Lean::Scatter] {
            let layout =
                Layout::arrange(subject, self.scheduler, plan, lean, edits.restarts_members)?;
            after.places =
                after.primaries_first().into_iter().zip(layout.places.iter().cloned()).collect();
            self.is_improved(&after, &budgets, reason).then_some(())?;
            layouts.push(layout);
        }
        Some(edits.finish(layouts.pop()?))
    }

    fn is_improved(
        &self,
        after: &Subject<'_>,
        budgets: &[&DisruptionBudget],
        reason: Reason,
    ) -> bool {
        let mut findings = Findings::new(after.id);
        placement::check(after, &Copies::default(), &mut findings);
        budgets::check(after, budgets, &mut findings);
        // More members do not change where the copies in other regions are.
        findings.by_reason.remove(&Reason::NoCopyOutsideRegion);
        findings.by_reason.keys().all(|found| {
            *found != reason
                && (self.before.contains(found) || found.severity() > reason.severity())
        })
    }
}

/// Returns the inventory of what a resource would create.
fn rebuild(resource: Option<&Value>) -> Inventory {
    let mut resource = resource.cloned().unwrap_or_default();
    if let Some(fields) = resource.as_object_mut() {
        fields.remove("status");
    }
    Inventory::from_objects(&Vec::from_iter(Object::new(resource)), Origin::Manifests)
}

impl Subject<'_> {
    /// Returns the same database in another inventory.
    fn counterpart<'o>(&self, inventory: &'o Inventory) -> Option<Subject<'o>> {
        let mut groups = inventory.groups().filter(|(_, group)| group.database.is_some());
        let (id, _) = groups.find(|(_, group)| {
            group.resource() == self.group.resource() && group.unit == self.group.unit
        })?;
        Subject::of(id, inventory)
    }
}
