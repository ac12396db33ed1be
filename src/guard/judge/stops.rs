//! Denies chaos in the scope of an EmergencyStop, whatever the policies and exemptions say.
//!
//! Only objects that declare themselves as chaos are covered. During an incident, people must still
//! be able to delete pods, drain nodes and roll out workloads.

use serde_json::Value;

use super::request_class::{RequestClass, classify};
use super::{JudgeContext, Verdict, controller, parse, policy_independent};
use crate::base::advice::{advice, command};
use crate::base::object::{Object, ObjectRef, group_version};
use crate::chaos::{self, Experiment, POLICY_LABELS, PodRules, STOP_LABEL, Tool, Unreadable};
use crate::guard::blast;
use crate::guard::policy::{Reason, Violation};
use crate::model::inventory::{ActiveStop, Inventory, STOPPED_BY_STOP};
use crate::operators::DatabaseOperator;

/// The result of reading an object.
pub(crate) type Reading = Result<Option<Experiment>, Unreadable>;

/// Kinds of chaos tools that start nothing by themselves.
const PASSIVE_KINDS: [&str; 7] = [
    "ChaosExperiment",
    "ChaosResult",
    "ClusterWorkflowTemplate",
    "PhysicalMachine",
    "RemoteCluster",
    "StatusCheck",
    "WorkflowTemplate",
];

/// Whether an object is chaos that a stop applies to. A labelled pod, Job or workflow counts even if no
/// fault was found in it.
pub(crate) fn is_chaos(object: &Object, reading: &Reading) -> bool {
    let declares_faults = match reading {
        Ok(found) => found.iter().any(|it| it.declared && !it.faults.is_empty()),
        Err(_) => chaos::is_labelled_as_chaos(object) || chaos::is_tool_object(object),
    };
    declares_faults && !is_lookalike(object) || is_labelled_program(object)
}

/// Whether an object runs something of its own, and is labelled as chaos. The pod of an owner has that owner's labels.
pub(super) fn is_labelled_program(object: &Object) -> bool {
    let is_bare_pod = object.is("", "Pod") && object.controller().is_none();
    let is_program =
        is_bare_pod || object.reference().group == "batch" || chaos::acts_through_others(object);
    is_program && chaos::is_labelled_as_chaos(object) && !is_lookalike(object)
}

/// Whether an object only resembles chaos, so that ending it would do harm.
fn is_lookalike(object: &Object) -> bool {
    let it = object.reference();
    // Litmus' own installation has the same `part-of` label as the policies of its experiments.
    let mut labels = POLICY_LABELS.iter().chain([&STOP_LABEL]);
    let is_installed =
        it.group == "networking.k8s.io" && labels.all(|key| object.label(key).is_none());
    // Operators copy the labels of a database to its Jobs.
    let owners = object.at(&["metadata", "ownerReferences"]).and_then(Value::as_array);
    let mut owners = owners.into_iter().flatten().filter_map(|it| it["apiVersion"].as_str());
    let is_database = |owner| DatabaseOperator::all().any(|it| it.group == group_version(owner).0);
    PASSIVE_KINDS.contains(&it.kind.as_str())
        || is_installed
        || chaos::is_workload(object) && owners.any(is_database)
}

/// Whether chaos can reach anything in the scope of a stop, now or later. Chaos with unknown
/// targets is in every scope.
pub(crate) fn is_in_scope(
    stop: &ActiveStop,
    object: &Object,
    reading: &Reading,
    inventory: &Inventory,
) -> bool {
    if let Some(is_named) = stop.names(object.reference()) {
        return is_named && !stop.is_resume_request();
    }
    if stop.covers_everything() || inventory.unavailable().is_some() {
        return true;
    }
    let experiment = match reading {
        Ok(Some(experiment)) if !experiment.faults.is_empty() => experiment,
        // It may act over the network, as a database's client does.
        Ok(_) if is_labelled_program(object) => return true,
        Ok(_) => {
            // Chaos Mesh may have failed to remove the last rules from a pod.
            let ObjectRef { namespace, name, .. } = object.reference();
            let pod = PodRules::of(object).and_then(|_| inventory.find_pod(namespace, name));
            let group = pod.map(|pod| inventory.group(inventory.pod(pod).group));
            return group.is_some_and(|group| stop.covers_group(group, inventory))
                || stop.covers_namespace(namespace, inventory);
        }
        Err(_) => return true,
    };
    let blast = blast::measure(experiment, inventory);
    let reached = blast.impacts.iter().map(|it| it.group);
    let later = blast.faults.iter().flat_map(|it| &it.addressable).copied();
    let empty = blast.faults.iter().flat_map(|it| &it.empty);
    let empty = empty.filter_map(|at| Some(&inventory.empty_workloads().get(*at)?.group));
    let mut groups = reached.chain(later).map(|id| inventory.group(id)).chain(empty);
    blast.unknown.iter().any(|it| it.fault.is_some())
        || groups.any(|group| stop.covers_group(group, inventory))
}

impl JudgeContext<'_> {
    /// Denies the request if it starts or resumes chaos in the scope of a stop, or removes a pod for
    /// a ChaosEngine that has been stopped.
    pub(super) fn apply_stops(self, verdict: &mut Verdict) {
        let (message, remedy) = if let Some(stop) = self.covering_stop(verdict) {
            let remedy = advice!["retry after ", command!("firebreak resume --stop {}", stop.name)];
            (format!("chaos is stopped by {stop}"), remedy)
        } else if let Some(engine) = controller::stopped_engine(self.request, self.inventory) {
            let remedy = "restart the engine, so that it is judged again".into();
            (format!("{engine} has been stopped, so it may not remove pods"), remedy)
        } else {
            return;
        };
        let mut violations =
            vec![Violation { remedy, ..policy_independent(Reason::EmergencyStop, &message) }];
        violations.append(&mut verdict.violations);
        verdict.set_violations(violations);
        (verdict.passed, verdict.suggestion) = (None, None);
    }

    fn covering_stop(self, verdict: &Verdict) -> Option<ActiveStop> {
        let stops = self.inventory.stops();
        let object = self.request.object.as_ref().filter(|_| !stops.is_empty())?;
        let class = classify(self.request, self.policies.trust());
        if !matches!(class, RequestClass::Injection(_) | RequestClass::Forged(_)) {
            return None;
        }
        // A pod may inherit its label from a database or an application, which must keep running.
        if object.is("", "Pod") && self.is_by_controller() && object.controller().is_some() {
            return None;
        }
        let object = &*parse::with_inherited_label(object, self.inventory);
        let reading = parse::read(self, object);
        // A workload that is enrolled in kube-monkey is the victim, not the chaos.
        let is_victim = matches!(&reading, Ok(Some(it)) if it.tool == Tool::KubeMonkey);
        if is_victim || !is_chaos(object, &reading) || !self.starts(object, &reading, verdict) {
            return None;
        }
        let mut stops = stops.iter();
        stops.find(|stop| is_in_scope(stop, object, &reading, self.inventory)).cloned()
    }

    /// Whether a chaos tool's object is created in the state in which a stop in force leaves it.
    /// Resuming it is judged.
    pub(super) fn is_created_stopped(self, experiment: &Experiment, object: &Object) -> bool {
        let named = object.annotation(STOPPED_BY_STOP);
        experiment.dormant
            && experiment.refusals.is_empty()
            && chaos::is_tool_object(object)
            && self.inventory.stops().iter().any(|stop| named == Some(&stop.name))
    }

    /// Whether the request creates an object, or lets an existing one do something new.
    fn starts(self, object: &Object, reading: &Reading, verdict: &Verdict) -> bool {
        let Some(old) = &self.request.old_object else {
            return !reading.iter().flatten().any(|read| self.is_created_stopped(read, object));
        };
        // Chaos Mesh injects again whenever it cannot save its records, whoever it runs as.
        if old.at(&["status"]) != object.at(&["status"])
            && !chaos::arms(old, object)
            && chaos::is_tool_object(object)
        {
            return false;
        }
        let is_suspended = |it: &Object| it.at(&["spec", "suspend"]).is_some_and(|it| *it == true);
        if is_suspended(old) || is_suspended(object) {
            return !is_suspended(object);
        }
        match reading {
            // There is no assessment if the update leaves the harmful part unchanged.
            Ok(Some(_)) if chaos::is_workload(object) => verdict.assessment.is_some(),
            Ok(found) => found.iter().any(|it| !it.dormant),
            Err(_) => true,
        }
    }
}
