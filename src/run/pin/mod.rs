//! Turns a template into the chaos object of one run, pinned so that it can hit only the selected
//! pods.
//!
//! Chaos tools re-evaluate their selectors: after a crash, in every round, or when a label moves.
//! Pod names are stable. The template is therefore rewritten, in its tool's syntax, to name its
//! victims. It is then read back like any other chaos object, and rejected if it can still reach
//! another pod.

pub(super) mod chaos_mesh;
mod job;
mod litmus;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

pub(crate) use crate::api::experiment::MANAGED_BY;
pub use crate::api::experiment::RUN_LABEL;
use crate::base::object::{Object, Unreadable};
use crate::chaos::{self, Experiment, FaultTarget, Mode, ReferencedObjects, Target};
use crate::guard::policy::EXPERIMENT_ANNOTATION;
use crate::model::inventory::{Inventory, PodId, SelectionTime};

/// Annotation with the run's namespace, set on objects created for it in other namespaces.
pub(crate) const RUN_NAMESPACE_ANNOTATION: &str = "firebreak.dev/run-namespace";
/// Label with the run's UID.
pub(crate) const RUN_UID_LABEL: &str = crate::chaos::run_job::RUN_UID_LABEL;
/// Annotation with the run's fence.
pub const FENCE_ANNOTATION: &str = crate::guard::policy::runs::FENCE_ANNOTATION;

/// A pod that is selected to be hit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Victim<'a> {
    /// Namespace of the pod.
    pub namespace: &'a str,
    /// Name of the pod.
    pub name: &'a str,
    /// Node that the pod runs on.
    pub node: &'a str,
}

/// The run that a chaos object is created for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RunRef<'a> {
    /// Namespace of the run and of the chaos object.
    pub namespace: &'a str,
    /// Name of the run and of the chaos object.
    pub name: &'a str,
    /// UID of the run.
    pub uid: &'a str,
    /// Token that the chaos object must carry.
    pub fence: &'a str,
}

/// Error when a template cannot be pinned to its victims.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PinError {
    /// The template is unreadable, or specifies something that cannot be honoured.
    #[error("{0}")]
    Unreadable(#[from] Unreadable),
    /// The kind does not support selecting pods by name.
    #[error(
        "{kind} cannot be pinned to specific pods; use a Chaos Mesh kind that selects pods, a ChaosEngine, a Job, or spec.native"
    )]
    Kind {
        /// The unsupported kind.
        kind: String,
    },
    /// The object could still hit other pods after pinning.
    #[error("even when pinned to its targets, the template could hit {0}")]
    Loose(String),
}

/// Pinning support for the kinds of one chaos tool.
struct Pinner {
    group: &'static str,
    kinds: &'static [&'static str],
    pin: fn(&mut Value, &[Victim<'_>], &Experiment) -> Result<(), Unreadable>,
}

const PINNERS: [Pinner; 2] = [
    Pinner { group: "chaos-mesh.org", kinds: chaos_mesh::KINDS, pin: chaos_mesh::pin },
    Pinner { group: "litmuschaos.io", kinds: &["ChaosEngine"], pin: litmus::pin },
];

fn pinner_for(object: &Object) -> Result<&'static Pinner, PinError> {
    let supports = |pinner: &&Pinner| pinner.kinds.iter().any(|kind| object.is(pinner.group, kind));
    PINNERS
        .iter()
        .find(supports)
        .ok_or_else(|| PinError::Kind { kind: object.reference().kind.clone() })
}

/// Returns the API group and kind of everything that can be pinned.
pub(crate) fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    PINNERS.iter().flat_map(|pinner| pinner.kinds.iter().map(|kind| (pinner.group, *kind)))
}

/// Converts a template to an object with the given namespace and name, not yet pinned.
///
/// # Errors
/// Fails if the template is not a valid object.
pub fn template_object(
    template: &Value,
    namespace: &str,
    name: &str,
) -> Result<Object, Unreadable> {
    let mut value = template.clone();
    let invalid = |found: &str| {
        Unreadable::new("spec.template", found, "a chaos object with apiVersion, kind and spec")
    };
    let map = value.as_object_mut().ok_or_else(|| invalid("not a map"))?;
    map.remove("status");
    let original = map.remove("metadata").unwrap_or_else(|| json!({}));
    let retained = |key: &str| original.get(key).filter(|it| it.is_object()).cloned();
    let mut metadata = json!({"namespace": namespace, "name": name});
    for key in ["labels", "annotations"] {
        if let Some(value) = retained(key) {
            metadata[key] = value;
        }
    }
    map.insert("metadata".to_owned(), metadata);
    Object::new(value).map_err(|error| invalid(&error.to_string()))
}

/// Annotates a template with the name of its experiment, by which Exemptions select its runs.
pub(super) fn with_experiment_name(template: Object) -> Object {
    let mut value = template.value().clone();
    value["metadata"]["annotations"][EXPERIMENT_ANNOTATION] = json!(template.reference().name);
    Object::new(value).unwrap_or(template)
}

/// Reads the experiment that a template describes.
///
/// # Errors
/// Fails if the template is unreadable, is not a chaos object, or cannot be pinned.
pub fn experiment(object: &Object, referenced: &ReferencedObjects) -> Result<Experiment, PinError> {
    if job::is_job(object) {
        return Ok(job::experiment(object)?);
    }
    pinner_for(object)?;
    let read = chaos::read(object, referenced)?;
    read.ok_or_else(|| PinError::Kind { kind: object.reference().kind.clone() })
}

/// Returns the pods that a template's own selectors match, or that run on the nodes it selects, so
/// that a template aimed at one zone stays in that zone. Returns all pods if that cannot be
/// determined; the judge then denies the run.
#[must_use]
pub fn candidate_pods(experiment: &Experiment, inventory: &Inventory) -> BTreeSet<PodId> {
    let mut pods = BTreeSet::new();
    for fault in &experiment.faults {
        match &fault.aim {
            FaultTarget::Pods(target) | FaultTarget::Cut { from: target, .. }
                if is_remote_end(target) => {}
            FaultTarget::Pods(target) | FaultTarget::Cut { from: target, .. } => {
                pods.extend(inventory.select(&target.selection, SelectionTime::Now).pods);
            }
            FaultTarget::Nodes(target) => {
                let nodes = inventory.select_nodes(target, SelectionTime::Now);
                let on_selected_node = |id: &PodId| {
                    let node = inventory.pod(*id).node;
                    node.is_some_and(|node| nodes.contains(&node))
                };
                pods.extend(inventory.pods().map(|(id, _)| id).filter(on_selected_node));
            }
            FaultTarget::Each { .. } | FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => {
                pods.extend(inventory.pods().map(|(id, _)| id));
            }
        }
    }
    pods
}

/// Returns the number of pods that a template intends to hit, out of `candidates`.
#[must_use]
pub fn target_count(experiment: &Experiment, candidates: usize) -> usize {
    let counts = experiment.faults.iter().map(|fault| match &fault.aim {
        FaultTarget::Pods(target) | FaultTarget::Cut { from: target, .. }
            if is_remote_end(target) =>
        {
            0
        }
        FaultTarget::Pods(target) | FaultTarget::Cut { from: target, .. } => {
            target.mode.max_draws(candidates)
        }
        FaultTarget::Nodes(target) => target.mode.max_draws(candidates),
        FaultTarget::Each { .. } | FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => 1,
    });
    counts.max().unwrap_or(0)
}

/// Builds the chaos object of a run, pinned to `victims`.
///
/// # Errors
/// Fails if the template cannot be pinned, or could still hit other pods.
pub fn pin_template(
    template: &Object,
    victims: &[Victim<'_>],
    run: RunRef<'_>,
    inventory: &Inventory,
    referenced: &ReferencedObjects,
) -> Result<Object, PinError> {
    let mut value = template.value().clone();
    let unpinned = experiment(template, referenced)?;
    if job::is_job(template) {
        job::prepare(&mut value, victims, run);
    } else {
        (pinner_for(template)?.pin)(&mut value, victims, &unpinned)?;
    }
    mark(&mut value, run);
    let object = Object::new(value).map_err(|error| {
        PinError::Unreadable(Unreadable::new("spec.template", error.to_string(), "an object"))
    })?;
    if job::is_job(&object) {
        return Ok(object);
    }
    let experiment = experiment(&object, referenced)?;
    match find_unpinned_target(&experiment, victims, inventory) {
        Some(other) => Err(PinError::Loose(other)),
        None => Ok(object),
    }
}

/// Sets the name, namespace, labels and fence that tie an object to its run.
fn mark(value: &mut Value, run: RunRef<'_>) {
    let metadata = &mut value["metadata"];
    metadata["namespace"] = json!(run.namespace);
    metadata["name"] = json!(run.name);
    metadata["labels"][RUN_LABEL] = json!(run.name);
    metadata["labels"][RUN_UID_LABEL] = json!(run.uid);
    metadata["labels"][MANAGED_BY.0] = json!(MANAGED_BY.1);
    metadata["annotations"][FENCE_ANNOTATION] = json!(run.fence);
}

/// Whether the target is the remote end of the traffic that Chaos Mesh disrupts. The template
/// defines it, and no victims are selected there.
pub(super) fn is_remote_end(target: &Target) -> bool {
    let field = target.selector_field.as_str();
    field.starts_with("spec.target.") || field == "spec.externalTargets"
}

/// Describes something other than the victims that the experiment could still hit, if there is any.
fn find_unpinned_target(
    experiment: &Experiment,
    victims: &[Victim<'_>],
    inventory: &Inventory,
) -> Option<String> {
    let named: BTreeMap<(&str, &str), &str> =
        victims.iter().map(|it| ((it.namespace, it.name), it.node)).collect();
    experiment.faults.iter().find_map(|fault| match &fault.aim {
        // The remote end of the traffic is defined by the template and judged by the validating
        // webhook.
        FaultTarget::Pods(target) | FaultTarget::Cut { from: target, .. }
            if is_remote_end(target) =>
        {
            None
        }
        FaultTarget::Pods(target) | FaultTarget::Cut { from: target, .. } => {
            if target.mode != Mode::All {
                return Some("a random subset of the selected pods".to_owned());
            }
            let found = inventory.select(&target.selection, SelectionTime::Later);
            let mut pods = found.pods.iter().map(|id| inventory.pod(*id));
            let other = pods.find(|pod| !named.contains_key(&(&*pod.namespace, &*pod.name)));
            other.map(|pod| format!("{}/{}", pod.namespace, pod.name))
        }
        FaultTarget::Nodes(target) => {
            let found = inventory.select_nodes(target, SelectionTime::Later);
            let mut names = found.iter().map(|id| &*inventory.node(*id).name);
            let other = names.find(|name| !named.values().any(|node| node == name));
            other.map(|name| format!("node {name}"))
        }
        FaultTarget::Each { .. } => Some("a set of pods selected by label".to_owned()),
        FaultTarget::Isolation(_) => Some("pods selected by label".to_owned()),
        FaultTarget::Unknown(description) => Some(format!("any pod, because {description}")),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::inventory::Origin;

    #[test]
    fn remote_end_of_traffic_is_not_counted() {
        let all_pods = json!({"namespaces": ["db"]});
        let delay = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "NetworkChaos",
            "spec": {"action": "delay", "mode": "one", "duration": "1m",
                "delay": {"latency": "10ms"}, "selector": all_pods,
                "target": {"mode": "all", "selector": all_pods}}});
        let delay = template_object(&delay, "db", "drill").unwrap();
        let read = experiment(&delay, ReferencedObjects::NONE).unwrap();
        assert_eq!(target_count(&read, 3), 1);
    }

    #[test]
    fn random_draw_among_victims_is_not_pinned() {
        let kill = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "spec": {"action": "pod-kill", "mode": "one", "selector": {"pods": {"db": ["pg-1"]}}}});
        let objects = [template_object(&kill, "db", "drill").unwrap()];
        let read = experiment(&objects[0], ReferencedObjects::NONE).unwrap();
        let inventory = Inventory::from_objects(&objects, Origin::Recorded);
        let found = find_unpinned_target(&read, &[], &inventory);
        assert_eq!(found.as_deref(), Some("a random subset of the selected pods"));
    }
}
