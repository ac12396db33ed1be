//! Determines which chaos objects in the cluster are live, and which pods they affect.
//!
//! Chaos Mesh's conditions are ignored: a finished kill reports "all injected" forever, and one
//! that never started reports "all recovered". The records, the desired phase and whether the fault
//! is instantaneous are reliable.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use jiff::Timestamp;
use serde_json::Value;

use super::active::{created, steps};
use super::{Active, Inventory, Past, PodId, View, Written};
use crate::fault::{self, Aim, Experiment, Fault, Lifetime, RUNS_OF_KRKN, Target};
use crate::object::{Object, ObjectRef, place};

const LITMUS: &str = "litmuschaos.io";
const CHAOSBLADE: &str = "chaosblade.io";

type Words = &'static [&'static str];

/// Kinds that report their own completion: API group, kinds, and terminal phases or conditions.
/// Other kinds have no such values, and many accept any status that a user writes.
const LAST_WORDS: &[(&str, Words, Words)] = &[
    ("", &["Pod"], &["Succeeded", "Failed"]),
    (
        "argoproj.io",
        &["Workflow"],
        &["Succeeded", "Failed", "Error"],
    ),
    ("batch", &["Job"], &["Complete", "Failed"]),
    (
        "chaos-mesh.org",
        &["Workflow", "WorkflowNode"],
        &["Accomplished"],
    ),
    (
        "krkn.krkn-chaos.dev",
        RUNS_OF_KRKN,
        &["Succeeded", "Failed"],
    ),
    (
        "krkn-chaos.krkn-chaos.dev",
        RUNS_OF_KRKN,
        &["Succeeded", "Failed"],
    ),
];

/// The live and past chaos of a cluster.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Live {
    /// Live experiments.
    pub experiments: Vec<Active>,
    /// A message for each chaos object that may be live but cannot be parsed. Its targets are
    /// unknown, so no other fault can be bounded while it exists.
    pub unread: Vec<String>,
    /// Finished experiments whose chaos objects still exist, most recent first.
    pub past: Vec<Past>,
    /// Maps each schedule that is a workflow step to its workflow.
    pub steps: BTreeMap<ObjectRef, ObjectRef>,
    /// Existing chaos objects that have finished, or that inject nothing themselves.
    pub over: Vec<ObjectRef>,
    /// Cached version of each existing chaos object, if it has one.
    pub written: BTreeMap<ObjectRef, Written>,
}

impl Live {
    /// Adds the live or past experiment of an object.
    fn add(&mut self, object: &Object, inventory: &Inventory) {
        let (is_over, struck) = (is_finished(object), struck(object));
        match fault::read(object, inventory.surroundings()) {
            Ok(Some(experiment)) => {
                let found = standing(object, experiment, inventory);
                match (found, struck) {
                    (Some((active, true)), _) if !is_over => self.experiments.push(active),
                    (Some((was, _)), Some(at)) => self.past.push(past(object, was, at, inventory)),
                    (Some(_), None) | (None, _) => {}
                }
            }
            Err(problem) if !is_over => self.unread.push(format!(
                "{} exists but cannot be parsed ({problem}), so its targets are unknown",
                object.reference()
            )),
            Ok(None) | Err(_) => {}
        }
    }

    /// Sets the workflow on runs of a schedule that is a workflow step. The runs do not declare it.
    fn place_runs(&mut self, objects: &[&Object], inventory: &Inventory) {
        if self.steps.is_empty() {
            return;
        }
        let runs = objects.iter().copied().filter_map(|object| {
            let maker = fault::maker_of(object, inventory.surroundings())?;
            Some((object.reference(), self.steps.get(&maker)?.name.clone()))
        });
        let runs: BTreeMap<&ObjectRef, String> = runs.collect();
        for active in &mut self.experiments {
            let workflow = runs.get(&active.experiment.object).cloned();
            active.workflow = active.workflow.take().or(workflow);
        }
    }

    /// Marks experiments with unknown targets as unreadable: if RBAC objects cannot be listed, they
    /// could do anything.
    pub(super) fn doubt(&mut self, why: &str) {
        let untold = |active: &&Active| {
            let mut faults = active.experiment.faults.iter();
            faults.any(|fault| matches!(fault.aim, Aim::Unknown(_)))
        };
        let untold = self.experiments.iter().filter(untold);
        self.unread.extend(untold.map(|active| {
            format!(
                "{} is live and its permissions are unknown: {why}",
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
pub fn live(objects: &[Object], inventory: &Inventory) -> Live {
    let objects: Vec<&Object> = objects.iter().collect();
    among(&objects, inventory)
}

/// Finds the live experiments among borrowed objects.
pub(super) fn among(objects: &[&Object], inventory: &Inventory) -> Live {
    let mut live = Live::default();
    let by_others =
        |object: &Object| fault::acts_through_others(object) || is_passive(object, inventory);
    let own = objects.iter().copied().filter(|it| !by_others(it));
    let (over, others): (Vec<&Object>, Vec<&Object>) = own.partition(|it| is_finished(it));
    for object in others.into_iter().chain(last(over)) {
        live.add(object, inventory);
    }
    live.past.sort_by_key(|it| Reverse(it.struck));
    live.steps = steps(objects, inventory);
    live.place_runs(objects, inventory);
    let now = live.experiments.iter().map(|it| &it.experiment.object);
    let now: BTreeSet<&ObjectRef> = now.collect();
    let of_tools = objects.iter().filter(|it| fault::is_of_a_tool(it));
    let over = of_tools.map(|it| it.reference());
    let over = over.filter(|it| !now.contains(it));
    live.over = over.cloned().collect();
    let known = |it: &&&Object| fault::is_of_a_tool(it) || now.contains(it.reference());
    let known = objects.iter().filter(known);
    let written = known.filter_map(|it| Some((it.reference().clone(), Written::of(it)?)));
    live.written = written.collect();
    live
}

/// Maximum number of finished objects to consider. Each is parsed again on every change in the
/// cluster, and Jobs may never be deleted.
const REMEMBERED: usize = 1000;

/// Returns the finished objects that injected most recently.
fn last(over: Vec<&Object>) -> impl Iterator<Item = &Object> {
    let timed = over
        .into_iter()
        .filter_map(|it| Some((Reverse(struck(it)?), it)));
    let mut timed: Vec<(Reverse<Timestamp>, &Object)> = timed.collect();
    timed.sort_by_key(|(struck, _)| *struck);
    timed.into_iter().take(REMEMBERED).map(|(_, it)| it)
}

/// Whether an existing chaos object may still inject: it is live, or it will be started again.
/// Returns true for an object that cannot be parsed.
#[must_use]
pub fn may_inject(object: &Object, inventory: &Inventory) -> bool {
    if is_finished(object) || object.is(LITMUS, "ChaosExperiment") {
        return false;
    }
    match fault::read(object, inventory.surroundings()) {
        Err(_) => true,
        Ok(None) => false,
        Ok(Some(experiment)) if !experiment.declared => false,
        Ok(Some(experiment)) => {
            let recurs = experiment.schedule.is_some() || fault::acts_through_others(object);
            let starts = recurs && !experiment.dormant;
            starts || standing(object, experiment, inventory).is_some_and(|it| it.1)
        }
    }
}

/// Returns the faults that an object injects itself, with the pods it affects or affected, and
/// whether it is live.
fn standing(
    object: &Object,
    experiment: Experiment,
    inventory: &Inventory,
) -> Option<(Active, bool)> {
    let experiment = at_work(object, fault::standing(experiment)?, inventory)?;
    let records = records(object);
    let goes_on = experiment.dormant && fault::awaits_schedule(object);
    let is_live = match records {
        _ if goes_on => true,
        None if fault::engine_is_at_work(object) => true,
        None => !is_stopped(object) && !experiment.dormant,
        Some(records) => holds(&experiment, records, is_stopped(object)),
    };
    let held = records.filter(|_| !hits_machines(&experiment));
    let active = Active {
        records: held.map(|records| pods(records, inventory)),
        experiment: Arc::new(experiment),
        started: created(object),
        workflow: fault::workflow_of(object).map(str::to_owned),
    };
    Some((active, is_live))
}

/// Returns the part of an experiment that counts while its object exists.
///
/// Declared chaos counts in full. An undeclared workload was judged by its effect on databases, and
/// counts by that effect. Its faults with unknown targets, and workloads that run forever, count as
/// normal cluster state.
fn at_work(
    object: &Object,
    mut experiment: Experiment,
    inventory: &Inventory,
) -> Option<Experiment> {
    if experiment.declared {
        return Some(experiment);
    }
    let told = |fault: &Fault| fault::strikes(fault) && !matches!(fault.aim, Aim::Unknown(_));
    experiment.faults.retain(told);
    let mut faults = experiment.faults.iter();
    let counts = fault::runs_once(object) && faults.any(|it| hits_a_database(it, inventory));
    counts.then_some(experiment)
}

pub(super) fn hits_a_database(fault: &Fault, inventory: &Inventory) -> bool {
    let selected = |target: &Target| inventory.select(&target.selection, View::Later).pods;
    let pods = match &fault.aim {
        Aim::Pods(target) | Aim::Each { target, .. } => selected(target),
        Aim::Cut { from, to } => [selected(from), selected(to)].concat(),
        Aim::Nodes(target) => {
            let nodes = inventory.select_nodes(target, View::Later).into_iter();
            let hosted = nodes.flat_map(|node| &inventory.node(node).pods);
            hosted.copied().collect()
        }
        Aim::Isolation(isolation) => {
            let policy = &isolation.policy;
            let there = inventory.placed.index.span(place(&policy.namespace));
            let selects = |pod: &PodId| policy.pods.matches(&inventory.pod(*pod).labels);
            there.map(PodId).filter(selects).collect()
        }
        Aim::Unknown(_) => Vec::new(),
    };
    let group = |pod: &PodId| inventory.group(inventory.pod(*pod).group);
    pods.iter().any(|pod| group(pod).database.is_some())
}

/// Builds the history entry of a finished experiment. If a pod that it hit is gone, all of its
/// candidates count.
fn past(object: &Object, was: Active, struck: Timestamp, inventory: &Inventory) -> Past {
    let mut hit = records(object).into_iter().flatten();
    let all_there = hit.all(|record| pod(record, inventory).is_some());
    Past {
        was: Active {
            records: was.records.filter(|_| all_there),
            started: Some(struck),
            ..was
        },
        struck,
        maker: fault::maker_of(object, inventory.surroundings()),
        reached: OnceLock::new(),
    }
}

/// Returns the time of an object's last injection, if known. Returns `None` if it never injected,
/// or if other objects inject for it.
fn struck(object: &Object) -> Option<Timestamp> {
    if let Some(records) = records(object) {
        let injected = |it: &Value| it.get("injectedCount").and_then(Value::as_u64) > Some(0);
        let untimed = || created(object).filter(|_| records.iter().any(injected));
        return applied(records).max().or_else(untimed);
    }
    if object.is(LITMUS, "ChaosEngine") {
        let status = text(object, "/status/engineStatus").filter(|it| !it.is_empty());
        return status.and_then(|_| created(object));
    }
    let started = text(object, "/status/startTime").filter(|_| fault::runs_once(object));
    started?.parse().ok()
}

/// Returns the injection times from the events in the records.
fn applied(records: &[Value]) -> impl Iterator<Item = Timestamp> {
    let events = records.iter().filter_map(|it| it.get("events")?.as_array());
    let says =
        |it: &Value, key: &str, word: &str| it.get(key).and_then(Value::as_str) == Some(word);
    let applied = events
        .flatten()
        .filter(move |it| says(it, "operation", "Apply") && says(it, "type", "Succeeded"));
    applied.filter_map(|it| it.get("timestamp")?.as_str()?.parse().ok())
}

/// Returns the Chaos Mesh records of the pods that an experiment affects.
fn records(object: &Object) -> Option<&[Value]> {
    let records = object
        .value()
        .pointer("/status/experiment/containerRecords");
    records.and_then(Value::as_array).map(Vec::as_slice)
}

/// Whether the records show that a fault is, or will be, injected.
fn holds(experiment: &Experiment, records: &[Value], stopped: bool) -> bool {
    let phase = |record: &Value| {
        record
            .get("phase")
            .and_then(Value::as_str)
            .map(str::to_owned)
    };
    let all = |wanted: &str| {
        records
            .iter()
            .all(|record| phase(record).as_deref() == Some(wanted))
    };
    let instant = experiment
        .faults
        .iter()
        .all(|fault| fault.lifetime == Lifetime::Instant);
    if instant {
        !all("Injected")
    } else {
        !(stopped && all("Not Injected"))
    }
}

/// Whether its records name machines, or pods of another cluster. Its targets in this cluster then
/// follow from its spec alone.
fn hits_machines(experiment: &Experiment) -> bool {
    let mut faults = experiment.faults.iter();
    faults.any(|fault| matches!(fault.aim, Aim::Nodes(_) | Aim::Unknown(_)))
}

/// Returns the pods that the records name, as `namespace/pod` or `namespace/pod/container`.
fn pods(records: &[Value], inventory: &Inventory) -> Vec<PodId> {
    let found = records.iter().filter_map(|record| pod(record, inventory));
    let mut pods: Vec<PodId> = found.collect();
    pods.sort_unstable();
    pods.dedup();
    pods
}

fn pod(record: &Value, inventory: &Inventory) -> Option<PodId> {
    let mut parts = record.get("id")?.as_str()?.split('/');
    inventory.find_pod(parts.next()?, parts.next()?)
}

fn is_stopped(object: &Object) -> bool {
    text(object, "/status/experiment/desiredPhase") == Some("Stop")
}

/// Whether other objects inject on behalf of this one: ChaosEngines for a ChaosExperiment, or the
/// engine of a ChaosSchedule that starts a single one.
fn is_passive(object: &Object, inventory: &Inventory) -> bool {
    let reference = object.reference();
    let engine = (LITMUS, "ChaosEngine");
    let around = inventory.surroundings();
    let started = || around.find(engine, &reference.namespace, &reference.name);
    object.is(LITMUS, "ChaosExperiment")
        || object.is(LITMUS, "ChaosSchedule") && started().is_some()
}

/// Whether an object reports that it has finished. A ChaosEngine's status is not trusted for this,
/// because any user who can update engines can write their status.
pub(super) fn is_finished(object: &Object) -> bool {
    let phase = text(object, "/status/phase");
    if object.is(CHAOSBLADE, "ChaosBlade") {
        return phase == Some("Error") && hits_nobody(object);
    }
    let stopped = text(object, "/spec/engineState") == Some("stop");
    let row = LAST_WORDS
        .iter()
        .find(|(group, kinds, _)| kinds.iter().any(|kind| object.is(group, kind)));
    let says = |words: &[&str]| {
        phase.is_some_and(|phase| words.contains(&phase)) || object.has_condition(words)
    };
    stopped && !fault::engine_is_at_work(object) || row.is_some_and(|(_, _, words)| says(words))
}

/// Whether none of a ChaosBlade's faults is in effect. Its phase is `Error` as soon as injection
/// fails on one target, but the other targets stay affected until it is deleted.
fn hits_nobody(object: &Object) -> bool {
    let failed = |it: &Value| it.get("success") == Some(&Value::Bool(false));
    let spares_all = |it: &Value| {
        let victims = it.get("resStatuses").and_then(Value::as_array);
        failed(it) && victims.is_none_or(|all| all.iter().all(failed))
    };
    let experiments = object.value().pointer("/status/expStatuses");
    let experiments = experiments.and_then(Value::as_array);
    experiments.is_some_and(|all| !all.is_empty() && all.iter().all(spares_all))
}

fn text<'a>(object: &'a Object, pointer: &str) -> Option<&'a str> {
    object.value().pointer(pointer).and_then(Value::as_str)
}
