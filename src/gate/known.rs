//! Finds the chaos that was already wrong at the base of a change. A denial is old only while the object does the
//! same, and is applied no more than before.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::world::identities;
use super::{ClusterIdentity, Finding, Placed, Revision, World};
use crate::api::policy::GROUP;
use crate::base::object::ObjectRef;
use crate::base::request::Request;
use crate::chaos::Experiment;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::Violation;
use crate::guard::policy::strictness::amount;
use crate::model::inventory::Inventory;

/// What an object would do.
#[derive(Clone)]
pub(crate) enum Behavior {
    /// Its faults, which also follow from the objects that it refers to.
    Faults(Box<Experiment>),
    /// Its spec, where the faults are unknown or do not tell all: a run shows nothing of its schedule.
    Spec { spec: Value, is_suspended: bool },
}

impl Behavior {
    /// Returns `None` for an ordinary object.
    pub(crate) fn of(request: &Request, verdict: &Verdict) -> Option<Self> {
        if let Some(assessed) = &verdict.assessment
            && request.target.group != GROUP
        {
            return Some(Self::Faults(Box::new(assessed.experiment.clone())));
        }
        let mut spec = request.object.as_ref()?.value()["spec"].clone();
        let suspend = spec.as_object_mut().and_then(|fields| fields.remove("suspend"));
        Some(Self::Spec { spec, is_suspended: suspend == Some(Value::Bool(true)) })
    }

    fn does_no_more_than(&self, old: &Self) -> bool {
        match (self, old) {
            (Self::Faults(new), Self::Faults(old)) => {
                new.faults == old.faults
                    && new.schedule == old.schedule
                    && (new.dormant || !old.dormant)
            }
            (
                Self::Spec { spec, is_suspended },
                Self::Spec { spec: earlier, is_suspended: was_suspended },
            ) => spec == earlier && (*is_suspended || !was_suspended),
            _ => false,
        }
    }
}

/// Returns the objects that more deployers or overlays apply than at the base.
fn applied_more_often(base: &[Placed], head: &[Placed]) -> BTreeSet<ObjectRef> {
    let [before, after] = [base, head].map(|all| {
        let mut counts = BTreeMap::<&ObjectRef, (usize, usize)>::new();
        for placed in all.iter().filter(|placed| placed.is_applied) {
            let (applied, deployed) = counts.entry(placed.object.reference()).or_default();
            *applied += 1;
            *deployed += usize::from(placed.deployer.is_some());
        }
        counts
    });
    let is_more = |object: &ObjectRef, (applied, deployed): (usize, usize)| {
        let (was_applied, was_deployed) = before.get(object).copied().unwrap_or_default();
        applied > was_applied || deployed > was_deployed
    };
    after
        .into_iter()
        .filter(|(object, counts)| is_more(object, *counts))
        .map(|(object, _)| object.clone())
        .collect()
}

/// The verdicts of the base.
pub(crate) struct Known<'k> {
    pub(super) base: &'k Revision<'k>,
    /// The verdicts on each object, with the positions of their clusters.
    verdicts: BTreeMap<&'k ObjectRef, Vec<(usize, &'k Finding)>>,
    /// The objects that the change has more deployers or overlays apply than before.
    applied_more: BTreeSet<ObjectRef>,
}

impl<'k> Known<'k> {
    pub(crate) fn new(base: &'k Revision<'k>, head: &[Placed]) -> Self {
        let mut verdicts = BTreeMap::<_, Vec<_>>::new();
        for (position, world) in base.worlds.iter().enumerate() {
            for finding in world.verdicts {
                verdicts.entry(&finding.verdict.subject).or_default().push((position, finding));
            }
        }
        Self { base, verdicts, applied_more: applied_more_often(base.objects, head) }
    }

    /// Returns the verdicts of the base on an object that does no more than it did there.
    pub(super) fn unchanged(
        &self,
        subject: &ObjectRef,
        behavior: Option<&Behavior>,
    ) -> Vec<(usize, &'k Finding)> {
        if self.applied_more.contains(subject) {
            return Vec::new();
        }
        let does_no_more = |(_, old): &(usize, &Finding)| match (behavior, &old.behavior) {
            (Some(new), Some(old)) => new.does_no_more_than(old),
            (new, old) => new.is_none() && old.is_none(),
        };
        self.verdicts.get(subject).into_iter().flatten().copied().filter(does_no_more).collect()
    }

    /// Whether a verdict in a cluster of the change, which is among `clusters`, is no worse than at the base.
    pub(crate) fn has(
        &self,
        new: &Finding,
        (cluster, inventory): (&ClusterIdentity, &Inventory),
        clusters: &[&ClusterIdentity],
    ) -> bool {
        let subject = &new.verdict.subject;
        if new.verdict.decision == Decision::Allow && !new.is_unjudged() {
            return false;
        }

        let worlds = &self.base.worlds;
        let counterparts = cluster.counterparts_for(
            &subject.namespace,
            &subject.name,
            clusters,
            &identities(worlds),
        );
        let is_counterpart = |(position, _): &&(usize, &Finding)| counterparts.contains(position);
        let earlier = || self.verdicts.get(subject).into_iter().flatten().filter(is_counterpart);

        let is_unchanged =
            self.unchanged(subject, new.behavior.as_ref()).iter().any(|old| is_counterpart(&old));
        let is_newly_unjudged = new.is_unjudged() && !earlier().any(|(_, old)| old.is_unjudged());
        let was_violated = |violation: &Violation| {
            earlier().any(|(position, old)| {
                let mut violations = old.verdict.violations.iter();
                violations.any(|old| is_no_worse((violation, inventory), (old, &worlds[*position])))
            })
        };
        is_unchanged && !is_newly_unjudged && new.verdict.violations.iter().all(was_violated)
    }
}

/// Whether a violation is one that the base has too, by at least as much.
fn is_no_worse(
    (new, inventory): (&Violation, &Inventory),
    (old, world): (&Violation, &World<'_>),
) -> bool {
    let target = |violation: &Violation, inventory: &Inventory| {
        violation.group.map(|id| inventory.group(id).to_string())
    };
    let excess = |violation: &Violation| {
        amount(&violation.measured)
            .zip(amount(&violation.permitted))
            .map(|(measured, permitted)| (measured - permitted).abs())
    };

    (old.reason_name(), &old.limit, &old.exempted_by)
        == (new.reason_name(), &new.limit, &new.exempted_by)
        && old.enforcement >= new.enforcement
        && target(old, world.inventory) == target(new, inventory)
        && (old.measured == new.measured || excess(old) >= excess(new))
}
