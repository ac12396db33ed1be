//! Determines which chaos objects in the cluster are live, and which pods they affect.
//!
//! Chaos Mesh's conditions are ignored: a finished kill reports "all injected" forever, and one
//! that never started reports "all recovered". The records, the desired phase and whether the fault
//! is instantaneous are reliable.

use std::cell::LazyCell;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use jiff::Timestamp;
use serde_json::Value;

use super::active::{PausedRun, creation_time, workflow_steps};
use super::records::{hits_machines, injection_times, is_injecting, pod, pods, records};
use crate::base::object::{Object, ObjectRef, namespace_or_default};
use crate::chaos::ApiAccess;
use crate::chaos::{self, Experiment, Fault, FaultTarget, PodRules, RUNS_OF_KRKN, Target};
use crate::model::inventory::{
    ActiveExperiment, Inventory, ObjectVersion, PastExperiment, PodId, SelectionTime,
};

const LITMUS: &str = "litmuschaos.io";
const CHAOSBLADE: &str = "chaosblade.io";

type StaticStrings = &'static [&'static str];

/// Kinds that report their own completion: API group, kinds, and terminal phases or conditions.
/// Other kinds have no such values, and many accept any status that a user writes.
const TERMINAL_STATES: &[(&str, StaticStrings, StaticStrings)] = &[
    ("", &["Pod"], &["Succeeded", "Failed"]),
    ("argoproj.io", &["Workflow"], &["Succeeded", "Failed", "Error"]),
    ("batch", &["Job"], &["Complete", "Failed"]),
    ("chaos-mesh.org", &["Workflow"], &["Accomplished"]),
    // A leaf is never accomplished.
    ("chaos-mesh.org", &["WorkflowNode"], &["Accomplished", "DeadlineExceed", "Aborted"]),
    ("krkn.krkn-chaos.dev", RUNS_OF_KRKN, &["Succeeded", "Failed"]),
    ("krkn-chaos.krkn-chaos.dev", RUNS_OF_KRKN, &["Succeeded", "Failed"]),
];

/// The live and past chaos of a cluster.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct LiveChaos {
    /// Live experiments.
    pub experiments: Vec<ActiveExperiment>,
    /// A message for each chaos object that may be live but cannot be parsed. Its targets are
    /// unknown, so no other fault can be bounded while it exists.
    pub unread: Vec<String>,
    /// Finished experiments whose chaos objects still exist, most recent first.
    pub past: Vec<PastExperiment>,
    /// Maps each schedule that is a workflow step to its workflow.
    pub steps: BTreeMap<ObjectRef, ObjectRef>,
    /// Existing chaos objects that have finished, or that inject nothing themselves.
    pub over: Vec<ObjectRef>,
    /// Cached version of each existing chaos object, if it has one.
    pub written: BTreeMap<ObjectRef, ObjectVersion>,
    /// Paused runs of Schedules.
    pub paused: Vec<PausedRun>,
}

impl LiveChaos {
    /// Adds the live or past experiment of an object.
    fn add(&mut self, object: &Object, inventory: &Inventory) {
        let finished = is_finished(object);
        let injected_at = last_injection(object);
        match chaos::read(object, inventory.referenced_objects()) {
            Ok(Some(experiment)) => {
                let found = own_experiment(object, experiment, inventory);
                match (found, injected_at) {
                    (Some((active, true)), _) if !finished => self.experiments.push(active),
                    (Some((previous, _)), Some(at)) => {
                        self.past.push(past_experiment(object, previous, at, inventory));
                    }
                    (Some(_), None) | (None, _) => {}
                }
            }
            Err(error) if !finished => self.unread.push(format!(
                "{} exists but cannot be parsed ({error}), so its targets are unknown",
                object.reference()
            )),
            Ok(None) | Err(_) => {}
        }
    }

    /// Adds the [`PodRules`] that no live experiment accounts for. The others only implement one.
    fn add_orphaned_rules(&mut self, objects: &[&Object], inventory: &Inventory) {
        let live = self.experiments.iter();
        let live: BTreeSet<ObjectRef> = live.map(|live| live.experiment.object.clone()).collect();
        for object in objects {
            let mut sources = PodRules::of(object).into_iter().flat_map(PodRules::sources);
            if sources.any(|source| source.is_none_or(|source| !live.contains(&source))) {
                self.add(object, inventory);
            }
        }
    }

    /// Sets the workflow on runs of a schedule that is a workflow step. The runs do not declare it.
    fn assign_workflows(&mut self, objects: &[&Object], inventory: &Inventory) {
        if self.steps.is_empty() {
            return;
        }
        let runs = objects.iter().copied().filter_map(|object| {
            let parent = chaos::parent_of(object, inventory.referenced_objects())?;
            Some((object.reference(), self.steps.get(&parent)?.name.clone()))
        });
        let runs: BTreeMap<&ObjectRef, String> = runs.collect();
        for active in &mut self.experiments {
            let workflow = runs.get(&active.experiment.object).cloned();
            active.workflow = active.workflow.take().or(workflow);
        }
    }

    /// Marks experiments with unknown targets as unreadable: if RBAC objects cannot be listed, they
    /// could do anything.
    pub(in crate::model::inventory) fn mark_rbac_unknown(&mut self, reason: &str) {
        let unresolved = |active: &&ActiveExperiment| {
            let mut faults = active.experiment.faults.iter();
            faults.any(|fault| matches!(fault.aim, FaultTarget::Unknown(_)))
        };
        let unresolved = self.experiments.iter().filter(unresolved);
        self.unread.extend(unresolved.map(|active| {
            format!(
                "{} is live and its permissions are unknown: {reason}",
                active.experiment.object
            )
        }));
    }
}

/// Finds the live experiments among `objects`, whose pods are in `inventory`.
///
/// A schedule is not live between its ticks, even as a workflow step. Each run that it starts is a
/// separate object, as is everything that an Argo workflow applies. Objects that are not declared
/// as chaos count as normal cluster state, except for workloads that take down database members.
#[must_use]
pub fn find_live(objects: &[Object], inventory: &Inventory) -> LiveChaos {
    let objects: Vec<&Object> = objects.iter().collect();
    find_live_among(&objects, inventory)
}

/// Whether an object can matter to [`find_live`], whatever else is in the cluster.
pub(in crate::model::inventory) fn may_count(object: &Object) -> bool {
    let reference = object.reference();
    if chaos::is_workload(object) {
        chaos::runs_once(object) || chaos::may_be_live(object)
    } else if object.is("networking.k8s.io", "NetworkPolicy") {
        let read = chaos::read(object, chaos::ReferencedObjects::NONE);
        !read.is_ok_and(|experiment| experiment.is_none_or(|own| !own.declared))
    } else {
        chaos::is_tool_object(object) || chaos::has_reader(&reference.group, &reference.kind)
    }
}

/// Finds the live experiments among borrowed objects.
pub(in crate::model::inventory) fn find_live_among(
    objects: &[&Object],
    inventory: &Inventory,
) -> LiveChaos {
    let mut live = LiveChaos::default();
    let is_workflow = |it: &&&Object| it.is("chaos-mesh.org", "Workflow") && is_finished(it);
    let finished = objects.iter().filter(is_workflow).map(|it| it.reference());
    let finished: BTreeSet<&ObjectRef> = finished.collect();
    // The node of a finished workflow starts nothing, whatever its own conditions say.
    let is_spent = |node: &Object| {
        let workflow = || chaos::parent_of(node, inventory.referenced_objects());
        node.is("chaos-mesh.org", "WorkflowNode")
            && node.controller().is_some()
            && workflow().is_some_and(|it| finished.contains(&it))
    };
    let is_delegated = |object: &Object| {
        chaos::acts_through_others(object) || is_passive(object, inventory) || is_spent(object)
    };
    let own = objects.iter().copied().filter(|it| !is_delegated(it));
    let (rules, own): (Vec<&Object>, Vec<&Object>) =
        own.partition(|object| PodRules::of(object).is_some());
    let (over, others): (Vec<&Object>, Vec<&Object>) =
        own.into_iter().partition(|it| is_finished(it));
    for object in others.into_iter().chain(most_recent(over)) {
        live.add(object, inventory);
    }
    live.add_orphaned_rules(&rules, inventory);
    live.past.sort_by_key(|it| Reverse(it.struck));
    let paused = objects.iter().filter_map(|it| PausedRun::read(it, inventory));
    live.paused = paused.collect();
    live.steps = workflow_steps(objects, inventory);
    live.assign_workflows(objects, inventory);
    let live_refs = live.experiments.iter().map(|it| &it.experiment.object);
    let live_refs: BTreeSet<&ObjectRef> = live_refs.collect();
    let tool_objects = objects.iter().filter(|it| chaos::is_tool_object(it));
    let over = tool_objects.map(|it| it.reference());
    let over = over.filter(|it| !live_refs.contains(it));
    live.over = over.cloned().collect();
    let tracked = |it: &&&Object| chaos::is_tool_object(it) || live_refs.contains(it.reference());
    let tracked = objects.iter().filter(tracked);
    let versions = tracked.filter_map(|it| Some((it.reference().clone(), ObjectVersion::of(it)?)));
    live.written = versions.collect();
    live
}

/// Maximum number of finished objects to consider. Each is parsed again on every change in the
/// cluster, and Jobs may never be deleted.
const MAX_FINISHED_OBJECTS: usize = 1000;

/// Returns the finished objects that injected most recently.
fn most_recent(over: Vec<&Object>) -> impl Iterator<Item = &Object> {
    let timed = over.into_iter().filter_map(|it| Some((Reverse(last_injection(it)?), it)));
    let mut timed: Vec<(Reverse<Timestamp>, &Object)> = timed.collect();
    timed.sort_by_key(|(injected_at, _)| *injected_at);
    timed.into_iter().take(MAX_FINISHED_OBJECTS).map(|(_, it)| it)
}

/// Whether an existing chaos object may still inject: it is live, or it will be started again.
/// Returns true for an object that cannot be parsed.
#[must_use]
pub fn may_inject(object: &Object, inventory: &Inventory) -> bool {
    if is_finished(object) || object.is(LITMUS, "ChaosExperiment") {
        return false;
    }
    match chaos::read(object, inventory.referenced_objects()) {
        Err(_) => true,
        Ok(None) => false,
        Ok(Some(experiment)) if !experiment.declared => false,
        Ok(Some(experiment)) => {
            let recurs = experiment.schedule.is_some() || chaos::acts_through_others(object);
            let starts = recurs && !experiment.dormant;
            starts || own_experiment(object, experiment, inventory).is_some_and(|it| it.1)
        }
    }
}

/// Returns the faults that an object injects itself, with the pods it affects or affected, and
/// whether it is live.
fn own_experiment(
    object: &Object,
    experiment: Experiment,
    inventory: &Inventory,
) -> Option<(ActiveExperiment, bool)> {
    let experiment =
        relevant_faults(object, chaos::without_scheduled_faults(experiment)?, inventory)?;
    let records = records(object);
    let resumes = experiment.dormant && chaos::awaits_schedule(object);
    let is_live = match records {
        _ if resumes => true,
        None if chaos::engine_is_busy(object) => true,
        None => !is_stopped(object) && !experiment.dormant,
        Some(records) => is_injecting(&experiment, records, is_stopped(object)),
    };
    let pod_records = records.filter(|_| !hits_machines(&experiment));
    let active = ActiveExperiment {
        records: pod_records.map(|records| pods(records, inventory)),
        experiment: Arc::new(experiment),
        started: creation_time(object),
        workflow: chaos::workflow_of(object).map(str::to_owned),
    };
    Some((active, is_live))
}

/// Returns the part of an experiment that counts while its object exists.
///
/// Declared chaos counts in full. An undeclared workload was judged by its effect on databases, and
/// counts by that effect. Its faults with unknown targets, and workloads that run forever, count as
/// normal cluster state. So does a script that RBAC keeps from acting.
fn relevant_faults(
    object: &Object,
    mut experiment: Experiment,
    inventory: &Inventory,
) -> Option<Experiment> {
    if experiment.declared {
        return Some(experiment);
    }
    let is_resolved = |fault: &Fault| {
        chaos::is_active_fault(fault) && !matches!(fault.aim, FaultTarget::Unknown(_))
    };
    experiment.faults.retain(is_resolved);
    let access = LazyCell::new(|| ApiAccess::of(object, inventory.referenced_objects()));
    let can_hit = |fault: &Fault| {
        database_namespaces(fault, inventory)
            .any(|namespace| access.iter().all(|access| access.permits(fault, namespace)))
    };
    let counts = chaos::runs_once(object) && experiment.faults.iter().any(can_hit);
    counts.then_some(experiment)
}

pub(super) fn hits_a_database(fault: &Fault, inventory: &Inventory) -> bool {
    database_namespaces(fault, inventory).next().is_some()
}

/// Returns the namespace of each database pod that a fault may hit.
fn database_namespaces<'i>(
    fault: &Fault,
    inventory: &'i Inventory,
) -> impl Iterator<Item = &'i str> {
    let selected = |target: &Target| inventory.select(&target.selection, SelectionTime::Later).pods;
    let pods = match &fault.aim {
        FaultTarget::Pods(target) | FaultTarget::Each { target, .. } => selected(target),
        FaultTarget::Cut { from, to } => [selected(from), selected(to)].concat(),
        FaultTarget::Nodes(target) => {
            let nodes = inventory.select_nodes(target, SelectionTime::Later).into_iter();
            let hosted = nodes.flat_map(|node| &inventory.node(node).pods);
            hosted.copied().collect()
        }
        FaultTarget::Isolation(isolation) => {
            let policy = &isolation.policy;
            let in_namespace = inventory.span(namespace_or_default(&policy.namespace));
            let selects = |pod: &PodId| policy.pods.matches(&inventory.pod(*pod).labels);
            in_namespace.map(PodId).filter(selects).collect()
        }
        FaultTarget::Unknown(_) => Vec::new(),
    };
    pods.into_iter()
        .map(|pod| inventory.group(inventory.pod(pod).group))
        .filter(|group| group.database.is_some())
        .map(|group| group.namespace.as_str())
}

/// Builds the history entry of a finished experiment. If a pod that it hit is gone, all of its
/// candidates count.
fn past_experiment(
    object: &Object,
    previous: ActiveExperiment,
    injected_at: Timestamp,
    inventory: &Inventory,
) -> PastExperiment {
    let mut hit = records(object).into_iter().flatten();
    let all_exist = hit.all(|record| pod(record, inventory).is_some());
    PastExperiment {
        was: ActiveExperiment {
            records: previous.records.filter(|_| all_exist),
            started: Some(injected_at),
            ..previous
        },
        struck: injected_at,
        maker: chaos::parent_of(object, inventory.referenced_objects()),
        reached: OnceLock::new(),
    }
}

/// Returns the time of an object's last injection, if known. Returns `None` if it never injected,
/// or if other objects inject for it.
fn last_injection(object: &Object) -> Option<Timestamp> {
    if let Some(records) = records(object) {
        let injected = |it: &Value| it.get("injectedCount").and_then(Value::as_u64) > Some(0);
        let untimed = || creation_time(object).filter(|_| records.iter().any(injected));
        return injection_times(records).max().or_else(untimed);
    }
    if object.is(LITMUS, "ChaosEngine") {
        let status = text(object, "/status/engineStatus").filter(|it| !it.is_empty());
        return status.and_then(|_| creation_time(object));
    }
    let started = text(object, "/status/startTime").filter(|_| chaos::runs_once(object));
    started?.parse().ok()
}

fn is_stopped(object: &Object) -> bool {
    text(object, "/status/experiment/desiredPhase") == Some("Stop")
}

/// Whether other objects inject on behalf of this one: ChaosEngines for a ChaosExperiment, or the
/// engine of a ChaosSchedule that starts a single one.
fn is_passive(object: &Object, inventory: &Inventory) -> bool {
    let reference = object.reference();
    let engine = (LITMUS, "ChaosEngine");
    let referenced = inventory.referenced_objects();
    let started = || referenced.find(engine, &reference.namespace, &reference.name);
    object.is(LITMUS, "ChaosExperiment")
        || object.is(LITMUS, "ChaosSchedule") && started().is_some()
}

/// Whether an object reports that it has finished. A ChaosEngine's status is not trusted for this,
/// because any user who can update engines can write their status.
pub(crate) fn is_finished(object: &Object) -> bool {
    let phase = text(object, "/status/phase");
    if object.is(CHAOSBLADE, "ChaosBlade") {
        return phase == Some("Error") && all_injections_failed(object);
    }
    let stopped = text(object, "/spec/engineState") == Some("stop");
    let row = TERMINAL_STATES
        .iter()
        .find(|(group, kinds, _)| kinds.iter().any(|kind| object.is(group, kind)));
    let has_state = |states: &[&str]| {
        phase.is_some_and(|phase| states.contains(&phase)) || object.has_condition(states)
    };
    stopped && !chaos::engine_is_busy(object) || row.is_some_and(|(_, _, states)| has_state(states))
}

/// Whether none of a ChaosBlade's faults is in effect. Its phase is `Error` as soon as injection
/// fails on one target, but the other targets stay affected until it is deleted.
fn all_injections_failed(object: &Object) -> bool {
    let failed = |it: &Value| it.get("success") == Some(&Value::Bool(false));
    let all_failed = |it: &Value| {
        let targets = it.get("resStatuses").and_then(Value::as_array);
        failed(it) && targets.is_none_or(|all| all.iter().all(failed))
    };
    let experiments = object.value().pointer("/status/expStatuses");
    let experiments = experiments.and_then(Value::as_array);
    experiments.is_some_and(|all| !all.is_empty() && all.iter().all(all_failed))
}

fn text<'a>(object: &'a Object, pointer: &str) -> Option<&'a str> {
    object.value().pointer(pointer).and_then(Value::as_str)
}
