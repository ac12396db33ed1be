//! The chaos objects that exist in a cluster, and which of them created which.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::object::{Object, ObjectRef};
use crate::chaos::{self, PodRules, STOP_LABEL, Tool};
use crate::guard::judge::{Reading, is_chaos, is_in_scope};
use crate::model::inventory::{ActiveStop, Inventory, is_finished, may_inject};
use crate::run::pin::RUN_UID_LABEL;

/// Maximum number of ancestors. Owner references may form a cycle.
const MAX_DEPTH: usize = 4;
const LITMUS: &str = "litmuschaos.io";

/// An existing chaos object.
#[derive(Debug)]
pub(crate) struct ChaosObject<'a> {
    pub(crate) object: &'a Object,
    pub(crate) reading: Reading,
    /// The schedule, workflow or engine that created it.
    parent: Option<ObjectRef>,
    /// Whether a fault of it is in effect, or it can still start one.
    pub(crate) is_active: bool,
    /// The pods and Jobs of a ChaosEngine.
    pub(crate) workloads: Vec<&'a Object>,
}

impl ChaosObject<'_> {
    pub(crate) fn reference(&self) -> &ObjectRef {
        self.object.reference()
    }

    /// Returns its tool, if it could be parsed.
    pub(crate) fn tool(&self) -> Option<Tool> {
        Some(self.reading.as_ref().ok()?.as_ref()?.tool)
    }

    /// Whether it is in the scope of a stop, active or not.
    pub(crate) fn is_covered_by(&self, stop: &ActiveStop, inventory: &Inventory) -> bool {
        is_in_scope(stop, self.object, &self.reading, inventory)
    }

    /// Whether it is a ChaosEngine that has not completed and still has pods. Those of a completed
    /// one are kept for their logs, and a sidecar may keep them running.
    pub(crate) fn has_running_workloads(&self) -> bool {
        let is_running = |workload: &&Object| match workload.reference().kind.as_str() {
            "Job" => has_running_pods(workload),
            _ => !is_finished(workload),
        };
        self.object.value()["status"]["engineStatus"] != "completed"
            && self.workloads.iter().any(is_running)
    }
}

/// The chaos objects of a cluster, active or not.
#[derive(Debug, Default)]
pub(crate) struct ExistingChaos<'a>(BTreeMap<&'a ObjectRef, ChaosObject<'a>>);

impl<'a> ExistingChaos<'a> {
    /// Finds the chaos among `objects`. The pods of a workload or ChaosEngine are left out, because
    /// they end with it. So are a tool's internal objects, unless they outlast their experiment.
    pub(crate) fn find(objects: impl Iterator<Item = &'a Object>, inventory: &Inventory) -> Self {
        let is_owned = |it: &Object| {
            it.controller().is_some() && chaos::is_workload(it) && !it.is("batch", "Job")
        };
        let mut found = Self::default();
        let mut others = Vec::new();
        let mut rules = Vec::new();
        let mut of_engines = Vec::new();
        for object in objects {
            let is_of_engine = object.label(STOP_LABEL).is_some();
            if is_of_engine && chaos::is_workload(object) {
                of_engines.push(object);
            }
            let pod_rules = PodRules::of(object);
            if chaos::is_internal(object) && pod_rules.is_none() || is_owned(object) {
                continue;
            }
            let it = ChaosObject {
                object,
                reading: chaos::read(object, inventory.referenced_objects()),
                parent: parent(object, inventory),
                is_active: false,
                workloads: Vec::new(),
            };
            let is_of_run = object.label(RUN_UID_LABEL).is_some() && !is_of_engine;
            if let Some(pod_rules) = pod_rules {
                rules.push((it, pod_rules));
            } else if is_chaos(object, &it.reading) || is_of_run {
                found.insert(it, inventory);
            } else if it.parent.is_some()
                && (chaos::runs_once(object) || chaos::acts_through_others(object))
            {
                others.push(it);
            }
        }
        // A Job inherits no label from its CronJob, nor a Workflow from its CronWorkflow.
        others.retain(|it| it.parent.iter().any(|parent| found.0.contains_key(parent)));
        for it in others {
            found.insert(it, inventory);
        }
        found.add_workloads(&of_engines);
        for (mut chaos, pod_rules) in rules {
            chaos.is_active = found.are_left_over(chaos.reference(), pod_rules);
            found.0.insert(chaos.object.reference(), chaos);
        }
        found
    }

    /// Gives each ChaosEngine its pods and Jobs, which keep it active whatever its status says.
    fn add_workloads(&mut self, workloads: &[&'a Object]) {
        for engine in self.0.values_mut().filter(|chaos| chaos.object.is(LITMUS, "ChaosEngine")) {
            let is_own = |workload: &&Object| {
                workload.label(STOP_LABEL) == engine.object.uid()
                    && workload.reference().namespace == engine.reference().namespace
            };
            engine.workloads = workloads.iter().copied().filter(is_own).collect();
            engine.is_active |= engine.has_running_workloads();
        }
    }

    /// Whether a pod may have rules that no active experiment accounts for.
    fn are_left_over(&self, reference: &ObjectRef, rules: PodRules<'_>) -> bool {
        let is_active = |source: ObjectRef| self.get(&source).is_some_and(|chaos| chaos.is_active);
        let is_awaited = || {
            let mut active = self.iter().filter(|chaos| chaos.is_active);
            active.any(|chaos| pod_rules(chaos.object).any(|other| other == *reference))
        };
        rules.sources().any(|source| !source.is_some_and(is_active))
            || rules.is_out_of_date() && !is_awaited()
    }

    fn insert(&mut self, mut it: ChaosObject<'a>, inventory: &Inventory) {
        let object = it.object;
        let is_suspended = object.at(&["spec", "suspend"]).is_some_and(|it| *it == true);
        it.is_active = match (object.reference().group.as_str(), object.reference().kind.as_str()) {
            _ if is_finished(object) => false,
            ("batch", "Job") => !is_suspended || has_running_pods(object),
            ("batch", "CronJob") | ("argoproj.io", "CronWorkflow") => !is_suspended,
            // The steps of a suspended workflow keep running.
            ("argoproj.io" | "" | "networking.k8s.io", _) => true,
            _ => may_inject(object, inventory),
        };
        self.0.insert(object.reference(), it);
    }

    /// Returns all objects, sorted by kind, namespace and name.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &ChaosObject<'a>> {
        self.0.values()
    }

    pub(crate) fn get(&self, reference: &ObjectRef) -> Option<&ChaosObject<'a>> {
        self.0.get(reference)
    }

    pub(crate) fn parent(&self, chaos: &ChaosObject<'a>) -> Option<&ChaosObject<'a>> {
        self.get(chaos.parent.as_ref()?)
    }

    /// Returns an object, then its parent, and so on.
    pub(crate) fn lineage<'s>(
        &'s self,
        it: &'s ChaosObject<'a>,
    ) -> impl Iterator<Item = &'s ChaosObject<'a>> {
        std::iter::successors(Some(it), |child| self.parent(child)).take(MAX_DEPTH + 1)
    }

    /// Returns the outermost ancestor of an object, or the object itself.
    pub(crate) fn root<'s>(&'s self, it: &'s ChaosObject<'a>) -> &'s ChaosObject<'a> {
        self.lineage(it).last().unwrap_or(it)
    }

    /// Returns the active objects that must be stopped together with those that `is_selected`
    /// accepts. That is everything with the same root: a parent undoes or repeats what is done to
    /// its child alone, and some children outlive their parent.
    pub(crate) fn active_families(
        &self,
        is_selected: impl Fn(&ChaosObject<'a>) -> bool,
    ) -> Vec<&ChaosObject<'a>> {
        let active = || self.iter().filter(|it| it.is_active);
        let selected = active().filter(|it| is_selected(it));
        let roots: BTreeSet<&ObjectRef> = selected.map(|it| self.root(it).reference()).collect();
        active().filter(|it| roots.contains(self.root(it).reference())).collect()
    }

    /// Returns the active objects that a stop covers.
    pub(crate) fn covered_by(
        &self,
        stop: &ActiveStop,
        inventory: &Inventory,
    ) -> Vec<&ChaosObject<'a>> {
        self.active_families(|chaos| chaos.is_covered_by(stop, inventory))
    }
}

/// Returns the objects in which Chaos Mesh keeps the rules of an experiment for its recorded pods.
pub(crate) fn pod_rules(experiment: &Object) -> impl Iterator<Item = ObjectRef> {
    chaos::recorded_pods(experiment)
        .flatten()
        .filter_map(|(namespace, pod)| PodRules::reference(experiment.reference(), namespace, pod))
}

/// Whether the pods of a Job are running or terminating.
pub(super) fn has_running_pods(job: &Object) -> bool {
    let count = |key: &str| job.at(&["status", key]).and_then(serde_json::Value::as_u64);
    count("active") > Some(0) || count("terminating") > Some(0)
}

fn parent(object: &Object, inventory: &Inventory) -> Option<ObjectRef> {
    let referenced = inventory.referenced_objects();
    let label = object.label(STOP_LABEL).filter(|_| chaos::runs_once(object));
    let Some(label) = label else {
        return chaos::parent_of(object, referenced);
    };
    // The engine of a ChaosSchedule passes on the schedule's label. Litmus then does not find the
    // engine's Job and helper pods when it is stopped, so they count as chaos of their own.
    let engine = (LITMUS, "ChaosEngine");
    let mut engines = referenced.within(engine, &object.reference().namespace);
    let engine = engines.find(|it| it.label(STOP_LABEL) == Some(label))?;
    Some(engine.reference().clone())
}
