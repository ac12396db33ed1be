//! Expands controllers to the pods they would have, for a world that consists of manifests.

use std::collections::BTreeSet;

use serde_json::Value;

use super::declared_members::with_role_labels;
use crate::model::inventory::cache::intern::Interner;
use crate::model::inventory::cache::kinds::{self, Kind};
use crate::model::inventory::cache::world::World;
use crate::model::inventory::objects::pod::PodFacts;
use crate::model::inventory::objects::workload::Workload;
use crate::model::inventory::{Node, Owner, Pod, database};

/// Maximum number of pods that a controller is expanded to. Its size is still the requested count.
pub(crate) const MAX_EXPANDED_PODS: u32 = 1000;

/// Returns the name and node of each pod of a controller.
type Naming = fn(&Workload, &[Node]) -> Vec<PodSlot>;

/// Controllers that are expanded, and how their pods are named.
const CONTROLLERS: &[(Kind, Naming)] = &[
    (kinds::DEPLOYMENT, replica_slots),
    (kinds::REPLICA_SET, replica_slots),
    (kinds::REPLICATION_CONTROLLER, replica_slots),
    (kinds::ROLLOUT, replica_slots),
    (kinds::STATEFUL_SET, ordinal_slots),
    (kinds::DAEMON_SET, per_node_slots),
    (kinds::JOB, job_pod_slots),
];

/// Returns the pods that the controllers would have, for each controller without recorded pods.
pub(crate) fn pods(world: &World<'_>, nodes: &[Node], recorded: &[Pod]) -> Vec<Pod> {
    let owners = recorded.iter().filter_map(|pod| Some((&pod.namespace, pod.owner.as_deref()?)));
    let owners: BTreeSet<_> = owners.collect();
    let controllers = CONTROLLERS.iter().flat_map(|(kind, naming)| {
        let all = world.workloads(*kind);
        let unowned = all.filter(|workload| {
            workload.controller.is_none()
                || world
                    .store
                    .role_labels
                    .contains_key(&(workload.namespace.clone(), workload.name.clone()))
        });
        unowned
            .flat_map(|workload| {
                expand_workload(*kind, workload, naming(workload, nodes)).into_iter().enumerate()
            })
            .map(|(position, pod)| with_role_labels(pod, position, world.store))
    });
    let assumed = controllers.chain(database::assumed(world, recorded));
    let missing = |pod: &Pod| {
        let owner = pod.owner.as_deref();
        owner.is_none_or(|owner| !owners.contains(&(&pod.namespace, owner)))
    };
    assumed.filter(missing).collect()
}

/// Name and node of an assumed pod.
struct PodSlot {
    name: String,
    node: Option<String>,
}

impl PodSlot {
    fn unscheduled(name: String) -> Self {
        Self { name, node: None }
    }
}

fn expand_workload(kind: Kind, workload: &Workload, slots: Vec<PodSlot>) -> Vec<Pod> {
    let owner = Owner {
        api_group: kind.group().into(),
        kind: kind.name().into(),
        name: workload.name.clone(),
    };
    let empty_template = PodFacts::from_spec(&Value::Null, &mut Interner::default());
    let template = workload.template.as_deref().unwrap_or(&empty_template);
    let pod = |slot: PodSlot| {
        let pod = Pod::from_template(template, &workload.namespace, slot.name, owner.clone());
        match slot.node {
            Some(node) => pod.with_node(&node),
            None => with_stateful_set_labels(pod),
        }
    };
    slots.into_iter().map(pod).collect()
}

/// Adds the labels that the StatefulSet controller sets on its pods.
pub(crate) fn with_stateful_set_labels(pod: Pod) -> Pod {
    let stateful = pod.owner.as_ref().is_some_and(|owner| owner.kind == "StatefulSet");
    let name = pod.name.clone();
    match name.rsplit_once('-') {
        Some((_, ordinal)) if stateful => pod
            .with_label("apps.kubernetes.io/pod-index", ordinal)
            .with_label("statefulset.kubernetes.io/pod-name", &name),
        Some(_) | None => pod,
    }
}

/// Names pods `<name>-0`, `<name>-1`, and so on.
fn ordinal_slots(workload: &Workload, _: &[Node]) -> Vec<PodSlot> {
    let name = &workload.name;
    let ordinal = |index: u32| workload.first_ordinal.saturating_add(index);
    let slot = |index| PodSlot::unscheduled(format!("{name}-{}", ordinal(index)));
    (0..replicas(workload)).map(slot).collect()
}

/// Names pods with suffixes that look like those Kubernetes generates, but are deterministic.
fn replica_slots(workload: &Workload, _: &[Node]) -> Vec<PodSlot> {
    let name = &workload.name;
    let slot = |index| PodSlot::unscheduled(format!("{name}-{}", suffix(name, index)));
    (0..replicas(workload)).map(slot).collect()
}

fn job_pod_slots(workload: &Workload, _: &[Node]) -> Vec<PodSlot> {
    if workload.suspended {
        return Vec::new();
    }
    let name = &workload.name;
    let pods = workload.desired.unwrap_or(1);
    let slot = |index| PodSlot::unscheduled(format!("{name}-{}", suffix(name, index)));
    (0..pods.min(MAX_EXPANDED_PODS)).map(slot).collect()
}

/// Puts one pod on every node, or a single unscheduled pod if no node is known.
fn per_node_slots(workload: &Workload, nodes: &[Node]) -> Vec<PodSlot> {
    let name = &workload.name;
    if nodes.is_empty() {
        return vec![PodSlot::unscheduled(format!("{name}-{}", suffix(name, 0)))];
    }
    let slot = |(index, node): (u32, &Node)| PodSlot {
        name: format!("{name}-{}", suffix(name, index)),
        node: Some(node.name.to_string()),
    };
    (0..).zip(nodes).map(slot).collect()
}

fn replicas(workload: &Workload) -> u32 {
    workload.replicas.unwrap_or(1).min(MAX_EXPANDED_PODS)
}

/// Returns a deterministic five-character suffix that is distinct for each index.
pub(crate) fn suffix(name: &str, index: u32) -> String {
    const LETTERS: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";
    // One step of a full-period generator over the 27^5 suffixes, seeded by the name.
    const PERIOD: u64 = 14_348_907;
    const STRIDE: u64 = 6_700_417;
    let start = name.bytes().fold(7_u64, |sum, byte| (sum * 31 + u64::from(byte)) % PERIOD);
    let mut rest = (start + u64::from(index) * STRIDE) % PERIOD;
    let mut letter = || {
        let at = rest % 27;
        rest /= 27;
        let letter = usize::try_from(at).ok().and_then(|at| LETTERS.get(at));
        char::from(letter.copied().unwrap_or(b'x'))
    };
    (0..5).map(|_| letter()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generated_suffixes_are_distinct() {
        let names: BTreeSet<String> =
            (0..MAX_EXPANDED_PODS).map(|index| suffix("api", index)).collect();
        assert_eq!(names.len(), MAX_EXPANDED_PODS as usize);
        assert_ne!(suffix("api", 0), suffix("web", 0));
    }
}
