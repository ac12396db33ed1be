//! Turns a template into the chaos object of one run, pinned so that it can hit only the selected
//! pods.
//!
//! Chaos tools re-evaluate their selectors: after a crash, in every round, or when a label moves.
//! Pod names are stable. The template is therefore rewritten, in its tool's syntax, to name its
//! victims. It is then read back like any other chaos object, and rejected if it can still reach
//! another pod.

mod chaos_mesh;
mod litmus;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::fault::{self, Aim, Experiment, Mode, Surroundings, Target};
use crate::inventory::{Inventory, PodId, View};
use crate::object::{Object, Unreadable};

/// Label with the run's name, set on every object that a run creates.
pub const RUN: &str = "firebreak.dev/run";
/// Annotation with the run's namespace, set on objects created for it in other namespaces.
pub(crate) const RUN_NAMESPACE: &str = "firebreak.dev/run-namespace";
/// Label with the run's UID.
pub const RUN_UID: &str = "firebreak.dev/run-uid";
/// Annotation with the run's fence.
pub const FENCE: &str = "firebreak.dev/fence";
/// Label set on every object that firebreak creates.
pub const MANAGED_BY: (&str, &str) = ("app.kubernetes.io/managed-by", "firebreak");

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
pub struct For<'a> {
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
pub enum NotPinned {
    /// The template is unreadable, or specifies something that cannot be honoured.
    #[error("{0}")]
    Unreadable(#[from] Unreadable),
    /// The kind does not support selecting pods by name.
    #[error(
        "{kind} cannot be pinned to specific pods; use a Chaos Mesh kind that selects pods, a ChaosEngine, or spec.native"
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
struct Way {
    group: &'static str,
    kinds: &'static [&'static str],
    pin: fn(&mut Value, &[Victim<'_>], &Experiment) -> Result<(), Unreadable>,
}

const WAYS: [Way; 2] = [
    Way {
        group: "chaos-mesh.org",
        kinds: chaos_mesh::KINDS,
        pin: chaos_mesh::pin,
    },
    Way {
        group: "litmuschaos.io",
        kinds: &["ChaosEngine"],
        pin: litmus::pin,
    },
];

fn way(object: &Object) -> Result<&'static Way, NotPinned> {
    let fits = |way: &&Way| way.kinds.iter().any(|kind| object.is(way.group, kind));
    WAYS.iter().find(fits).ok_or_else(|| NotPinned::Kind {
        kind: object.reference().kind.clone(),
    })
}

/// Returns the API group and kind of everything that can be pinned.
pub fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    WAYS.iter()
        .flat_map(|way| way.kinds.iter().map(|kind| (way.group, *kind)))
}

/// Converts a template to an object with the given namespace and name, not yet pinned.
///
/// # Errors
/// Fails if the template is not a valid object.
pub fn object(template: &Value, namespace: &str, name: &str) -> Result<Object, Unreadable> {
    let mut value = template.clone();
    let refused = |why: &str| {
        Unreadable::new(
            "spec.template",
            why,
            "a chaos object with apiVersion, kind and spec",
        )
    };
    let map = value.as_object_mut().ok_or_else(|| refused("not a map"))?;
    map.remove("status");
    let given = map.remove("metadata").unwrap_or_else(|| json!({}));
    let kept = |key: &str| given.get(key).filter(|it| it.is_object()).cloned();
    let mut metadata = json!({"namespace": namespace, "name": name});
    for key in ["labels", "annotations"] {
        if let Some(value) = kept(key) {
            metadata[key] = value;
        }
    }
    map.insert("metadata".to_owned(), metadata);
    Object::new(value).map_err(|error| refused(&error.to_string()))
}

/// Reads the experiment that a template describes.
///
/// # Errors
/// Fails if the template is unreadable, is not a chaos object, or cannot be pinned.
pub fn experiment(object: &Object, around: &Surroundings) -> Result<Experiment, NotPinned> {
    way(object)?;
    let read = fault::read(object, around)?;
    read.ok_or_else(|| NotPinned::Kind {
        kind: object.reference().kind.clone(),
    })
}

/// Returns the pods that a template's own selectors match, or that run on the nodes it selects, so
/// that a template aimed at one zone stays in that zone. Returns all pods if that cannot be
/// determined; the judge then denies the run.
#[must_use]
pub fn meant(experiment: &Experiment, inventory: &Inventory) -> BTreeSet<PodId> {
    let mut pods = BTreeSet::new();
    for fault in &experiment.faults {
        match &fault.aim {
            Aim::Pods(target) | Aim::Cut { from: target, .. } if is_far(target) => {}
            Aim::Pods(target) | Aim::Cut { from: target, .. } => {
                pods.extend(inventory.select(&target.selection, View::Now).pods);
            }
            Aim::Nodes(target) => {
                let nodes = inventory.select_nodes(target, View::Now);
                let on_one = |id: &PodId| {
                    let node = inventory.pod(*id).node;
                    node.is_some_and(|node| nodes.contains(&node))
                };
                pods.extend(inventory.pods().map(|(id, _)| id).filter(on_one));
            }
            Aim::Each { .. } | Aim::Isolation(_) | Aim::Unknown(_) => {
                pods.extend(inventory.pods().map(|(id, _)| id));
            }
        }
    }
    pods
}

/// Returns the number of pods that a template intends to hit, out of `candidates`.
#[must_use]
pub fn wanted(experiment: &Experiment, candidates: usize) -> usize {
    let each = experiment.faults.iter().map(|fault| match &fault.aim {
        Aim::Pods(target) | Aim::Cut { from: target, .. } if is_far(target) => 0,
        Aim::Pods(target) | Aim::Cut { from: target, .. } => target.mode.most_draws(candidates),
        Aim::Nodes(target) => target.mode.most_draws(candidates),
        Aim::Each { .. } | Aim::Isolation(_) | Aim::Unknown(_) => 1,
    });
    each.max().unwrap_or(0)
}

/// Builds the chaos object of a run, pinned to `victims`.
///
/// # Errors
/// Fails if the template cannot be pinned, or could still hit other pods.
pub fn pinned(
    template: &Object,
    victims: &[Victim<'_>],
    of: For<'_>,
    (inventory, around): (&Inventory, &Surroundings),
) -> Result<Object, NotPinned> {
    let way = way(template)?;
    let mut value = template.value().clone();
    (way.pin)(&mut value, victims, &experiment(template, around)?)?;
    mark(&mut value, of);
    let object = Object::new(value).map_err(|error| {
        NotPinned::Unreadable(Unreadable::new(
            "spec.template",
            error.to_string(),
            "an object",
        ))
    })?;
    let experiment = experiment(&object, around)?;
    match loose(&experiment, victims, inventory) {
        Some(other) => Err(NotPinned::Loose(other)),
        None => Ok(object),
    }
}

/// Sets the name, namespace, labels and fence that tie an object to its run.
fn mark(value: &mut Value, of: For<'_>) {
    let metadata = &mut value["metadata"];
    metadata["namespace"] = json!(of.namespace);
    metadata["name"] = json!(of.name);
    metadata["labels"][RUN] = json!(of.name);
    metadata["labels"][RUN_UID] = json!(of.uid);
    metadata["labels"][MANAGED_BY.0] = json!(MANAGED_BY.1);
    metadata["annotations"][FENCE] = json!(of.fence);
}

/// Whether the target is the remote end of the traffic that Chaos Mesh disrupts. The template
/// defines it, and no victims are selected there.
fn is_far(target: &Target) -> bool {
    let field = target.selector_field.as_str();
    field.starts_with("spec.target.") || field == "spec.externalTargets"
}

/// Describes something other than the victims that the experiment could still hit, if there is any.
fn loose(experiment: &Experiment, victims: &[Victim<'_>], inventory: &Inventory) -> Option<String> {
    let named: BTreeMap<(&str, &str), &str> = victims
        .iter()
        .map(|it| ((it.namespace, it.name), it.node))
        .collect();
    experiment.faults.iter().find_map(|fault| match &fault.aim {
        // The remote end of the traffic is defined by the template and judged by the validating
        // webhook.
        Aim::Pods(target) | Aim::Cut { from: target, .. } if is_far(target) => None,
        Aim::Pods(target) | Aim::Cut { from: target, .. } => {
            if target.mode != Mode::All {
                return Some("a random subset of the selected pods".to_owned());
            }
            let found = inventory.select(&target.selection, View::Later);
            let mut pods = found.pods.iter().map(|id| inventory.pod(*id));
            let other = pods.find(|pod| !named.contains_key(&(&*pod.namespace, &*pod.name)));
            other.map(|pod| format!("{}/{}", pod.namespace, pod.name))
        }
        Aim::Nodes(target) => {
            let found = inventory.select_nodes(target, View::Later);
            let mut names = found.iter().map(|id| &*inventory.node(*id).name);
            let other = names.find(|name| !named.values().any(|node| node == name));
            other.map(|name| format!("node {name}"))
        }
        Aim::Each { .. } => Some("a set of pods selected by label".to_owned()),
        Aim::Isolation(_) => Some("pods selected by label".to_owned()),
        Aim::Unknown(what) => Some(what.clone()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::Origin;

    #[test]
    fn who_is_at_the_far_end_of_the_traffic_is_not_counted() {
        let everybody = json!({"namespaces": ["db"]});
        let delay = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "NetworkChaos",
            "spec": {"action": "delay", "mode": "one", "duration": "1m",
                "delay": {"latency": "10ms"}, "selector": everybody,
                "target": {"mode": "all", "selector": everybody}}});
        let delay = object(&delay, "db", "drill").unwrap();
        let read = experiment(&delay, Surroundings::NONE).unwrap();
        assert_eq!(wanted(&read, 3), 1);
    }

    #[test]
    fn what_still_draws_among_its_victims_is_not_pinned() {
        let kill = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "spec": {"action": "pod-kill", "mode": "one", "selector": {"pods": {"db": ["pg-1"]}}}});
        let objects = [object(&kill, "db", "drill").unwrap()];
        let read = experiment(&objects[0], Surroundings::NONE).unwrap();
        let inventory = Inventory::from_objects(&objects, Origin::Recorded);
        let found = loose(&read, &[], &inventory);
        assert_eq!(
            found.as_deref(),
            Some("a random subset of the selected pods")
        );
    }
}
