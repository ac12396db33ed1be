//! Judges live chaos against the current cluster and policies.
//!
//! A fault makes its victims unhealthy, and that is no breach. So the victims of all live chaos are
//! first treated as healthy again. What is still down then has failed for another reason.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;

use super::existing::{ChaosObject, ExistingChaos};
use crate::api::policy::BreachAction;
use crate::api::reason_traits::BreachWhen;
use crate::base::advice::Advice;
use crate::base::object::ObjectRef;
use crate::base::request::{Request, User};
use crate::chaos::{self, Action, Experiment};
use crate::guard::blast::{self, BlastRadius};
use crate::guard::judge::{end_with_workflow, policy_independent};
use crate::guard::policy::{self, PolicyCase, PolicySet, Reason, Requester, Violation};
use crate::model::assessment::MemberCount;
use crate::model::inventory::{ActiveExperiment, GroupId, Inventory, PodId, Writer};
use crate::run::pin::RUN_UID_LABEL;

/// Actions that remove pods.
const REMOVING_ACTIONS: [Action; 3] = [Action::PodKill, Action::Scale, Action::NodeDrain];

/// A policy violation by chaos that is live.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Breach {
    pub(crate) object: ObjectRef,
    pub(crate) violation: Violation,
    pub(crate) action: BreachAction,
    /// The databases and workloads that the chaos reaches.
    pub(crate) groups: Vec<GroupId>,
}

/// Returns the breaches of all live chaos. The chaos of an ExperimentRun is left to its run, and
/// that of a workflow to its steps.
pub(crate) fn breaches(
    chaos: &ExistingChaos<'_>,
    inventory: &Inventory,
    policies: &PolicySet,
    now: Timestamp,
) -> Vec<Breach> {
    if inventory.unavailable().is_some() || inventory.active().is_empty() {
        return Vec::new();
    }
    let baseline = Baseline::new(inventory);
    let policies = policies.for_live_chaos(now);
    let mut found = Vec::new();
    for active in baseline.inventory.active() {
        let it = chaos.get(&active.experiment.object);
        let Some(it) = it.filter(|it| it.object.label(RUN_UID_LABEL).is_none()) else {
            continue;
        };
        // The number of serial targets was fixed when the fault started, and was at least one.
        let experiment = Experiment::clone(&active.experiment);
        let referenced = inventory.referenced_objects();
        let mut experiment = chaos::with_serial_durations(experiment, it.object, referenced, |_| 1);
        if it.object.controller().is_some() {
            end_with_workflow(&mut experiment, it.object, inventory);
        }
        let others = baseline.without(active);
        let blast = blast::measure(&experiment, &others);
        let request = Request::create(it.object.clone(), User::default());
        let case = PolicyCase {
            request: &request,
            experiment: &experiment,
            blast: &blast,
            inventory: &others,
            now,
        };
        let mut violations = baseline.violations(&policies, case, active.started);
        if is_being_ended(it, chaos) {
            violations.retain(|violation| violation.reason != Reason::DurationMissing);
        }
        violations.extend(blackouts(&policies, case, &chaos.lineage(it).collect::<Vec<_>>()));
        found.extend(violations.into_iter().map(|violation| Breach {
            object: experiment.object.clone(),
            action: policies.on_breach(&violation.policy),
            groups: blast.impacts.iter().map(|it| it.group).collect(),
            violation,
        }));
    }
    found
}

/// Whether an object is being deleted, or is a step of a workflow that is over and will delete it.
fn is_being_ended<'a>(it: &ChaosObject<'a>, chaos: &ExistingChaos<'a>) -> bool {
    let is_step = matches!(it.object.controller(), Some(("WorkflowNode", _)));
    it.object.is_terminating()
        || is_step && chaos.parent(it).is_none_or(|workflow| !workflow.is_active)
}

/// The cluster without the expected effects of live chaos.
struct Baseline {
    inventory: Inventory,
    /// Number of victims that are gone, by database or workload.
    removed: BTreeMap<GroupId, u32>,
}

impl Baseline {
    fn new(inventory: &Inventory) -> Self {
        let idle = inventory.clone().with_active(Vec::new());
        // These describe faults that other objects inject.
        let is_delegated = |it: &ObjectRef| {
            let kind = it.kind.as_str();
            chaos::INTERNAL.contains(&kind) || ["Workflow", "ChaosSchedule"].contains(&kind)
        };
        let mut live = inventory.active().to_vec();
        live.retain(|it| !is_delegated(&it.experiment.object));
        let mut victims = BTreeSet::new();
        let mut removed = BTreeMap::new();
        let mut hit = BTreeSet::new();
        for active in &live {
            let blast = blast::measure(&active.experiment, &idle);
            add_victims(active, &blast, &idle, &mut victims, &mut removed);
            for impact in blast.impacts.iter().filter(|it| it.effect.takes_down()) {
                hit.insert(impact.group);
            }
        }
        let mut inventory = idle.with_active(live);
        inventory.mark_healthy(&victims.into_iter().collect::<Vec<_>>());
        let mut baseline = Self { inventory, removed };
        for id in hit {
            // After a failover that the fault caused, replicas report the old timeline for a while.
            baseline.inventory.ignore_timelines(id);
        }
        baseline
    }

    /// Returns the inventory with all live experiments but one.
    fn without(&self, active: &ActiveExperiment) -> Inventory {
        let mut others = self.inventory.active().to_vec();
        others.retain(|it| !Arc::ptr_eq(&it.experiment, &active.experiment));
        self.inventory.clone().with_active(others)
    }

    /// Returns the number of members that are down and that no live chaos accounts for.
    fn other_failures(&self, id: GroupId) -> u32 {
        let MemberCount { up, size } = MemberCount::of(&self.inventory, self.inventory.group(id));
        let removed = self.removed.get(&id).copied().unwrap_or_default();
        size.saturating_sub(removed).saturating_sub(up)
    }

    /// Whether a violation rests on a primary that is not known. A fault on the primary causes that.
    fn lacks_primary(&self, violation: &Violation) -> bool {
        let database = violation.group.and_then(|id| self.inventory.group(id).database.as_deref());
        let code = violation.reason;
        database.is_some_and(|database| match database.writer {
            Writer::Known(_) => false,
            // Where every member writes, there are no standbys, and commits can still stall.
            Writer::Any { .. } => code == Reason::StandbysTooFew,
            Writer::Unknown { .. } => {
                [Reason::StandbysTooFew, Reason::WritesCanStall].contains(&code)
            }
        })
    }

    fn violations(
        &self,
        policies: &PolicySet,
        case: PolicyCase<'_>,
        started: Option<Timestamp>,
    ) -> Vec<Violation> {
        let is_breach = |violation: &Violation| {
            let reached = case.blast.impacts.iter().map(|impact| impact.group);
            let groups = reached.filter(|group| violation.group.is_none_or(|own| own == *group));
            let victims_exist = || !groups.clone().any(|group| self.removed.contains_key(&group));
            let another_is_down = || groups.clone().any(|group| self.other_failures(group) > 0);
            match violation.reason.traits().breach {
                BreachWhen::Always => true,
                BreachWhen::VictimsExistOrAnotherIsDown => victims_exist() || another_is_down(),
                BreachWhen::AnotherIsDown => another_is_down(),
                BreachWhen::Never => false,
            }
        };
        // An Exemption has to cover the whole duration of a fault, which counts from its start.
        let now = started.unwrap_or(case.now);
        let mut violations = policy::evaluate(policies, &PolicyCase { now, ..case });
        violations.retain(|violation| {
            violation.exempted_by.is_none()
                && is_breach(violation)
                && !self.lacks_primary(violation)
        });
        // The remedies are for an object that has not been created yet.
        let without_remedy =
            |it| Violation { field: String::new(), remedy: Advice::default(), ..it };
        violations.into_iter().map(without_remedy).collect()
    }
}

/// Adds the unhealthy and the missing members that an experiment accounts for. If its tool records
/// no victims, any member that it can hit may be one, up to the number that it hits at once.
fn add_victims(
    active: &ActiveExperiment,
    blast: &BlastRadius,
    inventory: &Inventory,
    victims: &mut BTreeSet<PodId>,
    removed: &mut BTreeMap<GroupId, u32>,
) {
    let mut faults = active.experiment.faults.iter();
    let removes = faults.any(|it| REMOVING_ACTIONS.contains(&it.action));
    for impact in &blast.impacts {
        let group = inventory.group(impact.group);
        let labels = |pod: &PodId| &inventory.pod(*pod).labels;
        // A replacement does not have its role label yet.
        let is_new = |pod: &PodId| {
            let mut keys = group.members.iter().flat_map(|other| labels(other).iter());
            keys.any(|(key, _)| labels(pod).get(key).is_none())
        };
        let is_down = |pod: &PodId| !inventory.pod(*pod).healthy && !victims.contains(pod);
        let down = group.members.iter().copied().filter(is_down);
        let (mut own, others): (Vec<_>, Vec<_>) =
            down.partition(|it| blast.candidates.contains(it));
        if removes {
            own.extend(others.into_iter().filter(is_new));
        }
        own.truncate(impact.hits as usize);
        let count = |pods: &[PodId]| u32::try_from(pods.len()).unwrap_or(u32::MAX);
        let missing = group.size.saturating_sub(count(&group.members));
        let missing = missing.min(impact.hits.saturating_sub(count(&own)));
        if removes && missing > 0 {
            *removed.entry(impact.group).or_default() += missing;
        }
        victims.extend(own);
    }
}

/// Returns a violation for each blackout with `haltRunning` that has begun. An Exemption for any
/// object of the `lineage` lifts it.
fn blackouts(
    policies: &PolicySet,
    case: PolicyCase<'_>,
    lineage: &[&ChaosObject<'_>],
) -> Vec<Violation> {
    let halting = |it: &ChaosObject<'_>, group: GroupId| {
        let requester = Requester { object: it.reference(), user: &case.request.user };
        let when = (case.now, Duration::ZERO);
        let mut closed = policy::closed_windows(policies, requester, case.inventory, group, when);
        closed.retain(|it| it.now && it.halts);
        closed
    };
    let mut closed = Vec::new();
    for group in case.blast.impacts.iter().map(|it| it.group) {
        let each: Vec<_> = lineage.iter().map(|it| halting(it, group)).collect();
        for window in each.first().into_iter().flatten() {
            if each.iter().all(|it| it.contains(window)) && !closed.contains(window) {
                closed.push(window.clone());
            }
        }
    }
    let violation = |window: policy::ClosedWindow| Violation {
        policy: window.policy,
        limit: "windows".to_owned(),
        ..policy_independent(Reason::Blackout, &window.why)
    };
    closed.into_iter().map(violation).collect()
}
