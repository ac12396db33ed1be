//! Converts native faults, which firebreak injects itself, into an [`Experiment`], so that they are
//! judged like any other.

use super::pin::Victim;
use crate::api::common::values::{Count, DurationString};
use crate::api::experiment::native::NativeSpec;
use crate::base::object::ObjectRef;
use crate::cel::functions::approximate_quantity;
use crate::chaos::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Listing, Mode, Namespaces,
    NodeQuery, NodeTarget, Overlap, PodQuery, Selection, Target, Tool,
};
use crate::model::inventory::{Inventory, Node};

/// Returns the number of pods that the fault targets, out of `candidates`.
#[must_use]
pub fn target_count(native: &NativeSpec, candidates: usize) -> usize {
    let size = u32::try_from(candidates).unwrap_or(u32::MAX);
    let count = |count: Option<Count>| count.unwrap_or(Count::Pods(1)).of(size);
    let counts = [
        native.pod_delete.as_ref().map(|it| count(it.count)),
        native.partition.as_ref().map(|it| count(it.count)),
        native.stress.as_ref().map(|it| count(it.count)),
        native.scale.as_ref().map(|it| it.by.of(size)),
        native.drain.as_ref().map(|it| count(it.count)),
    ];
    let max = counts.into_iter().flatten().max().unwrap_or(0);
    usize::try_from(max).unwrap_or(usize::MAX)
}

/// Builds the experiment for a native fault aimed at `victims`. If `victims` is empty, the target
/// is unknown.
#[must_use]
pub fn experiment(native: &NativeSpec, object: &ObjectRef, victims: &[Victim<'_>]) -> Experiment {
    Experiment {
        object: object.clone(),
        tool: Tool::Kubernetes,
        faults: faults(native, victims),
        schedule: None,
        notes: Vec::new(),
        refusals: Vec::new(),
        dormant: false,
        declared: true,
    }
}

/// Sets the intensity of a stress fault to the share of a node that its limits allow, on the
/// smallest of its nodes. It stays at 100% if the size of a node is unknown.
pub(crate) fn size_stress(experiment: &mut Experiment, native: &NativeSpec, inventory: &Inventory) {
    let Some(stress) = &native.stress else {
        return;
    };
    for fault in &mut experiment.faults {
        let FaultTarget::Nodes(NodeTarget { nodes: Some(query), .. }) = &fault.aim else {
            continue;
        };
        let percent = |resource: &str, allocatable: fn(&Node) -> &str| {
            // A limit of 0 means no limit.
            let limit =
                approximate_quantity(stress.limits.get(resource)?).filter(|it| *it > 0.0)?;
            let on_node = |name: &String| {
                let (_, node) = inventory.nodes().find(|it| it.1.name == name.as_str())?;
                let size = approximate_quantity(allocatable(node))?;
                (1..100).find(|percent| limit * 100.0 <= size * f64::from(*percent))
            };
            query.names.iter().map(|it| on_node(it).unwrap_or(100)).max()
        };
        fault.intensity.cpu_percent = percent("cpu", |it| &it.allocatable_cpu).or(Some(100));
        fault.intensity.memory_percent =
            percent("memory", |it| &it.allocatable_memory).or(Some(100));
    }
}

/// Returns one fault for each part of the spec that is set.
fn faults(native: &NativeSpec, victims: &[Victim<'_>]) -> Vec<Fault> {
    let mut faults = Vec::new();
    if let Some(delete) = &native.pod_delete {
        let grace = delete.grace.map(|it| it.0);
        let mut fault =
            fault("podDelete", Action::PodKill, Effect::Down, None, pod_target(victims));
        fault.intensity.grace = grace;
        faults.push(fault);
    }
    if let Some(partition) = &native.partition {
        faults.push(fault(
            "partition",
            Action::NetworkPartition,
            Effect::Isolated,
            Some(partition.duration),
            pod_target(victims),
        ));
    }
    if let Some(stress) = &native.stress {
        // Treated like a stress Job created by anyone else: it affects everything on the nodes.
        let target = node_target(victims, "stress");
        let mut fault =
            fault("stress", Action::NodeStress, Effect::Degraded, Some(stress.duration), target);
        fault.intensity.cpu_percent = Some(100);
        fault.intensity.memory_percent = Some(100);
        faults.push(fault);
    }
    if let Some(scale) = &native.scale {
        faults.push(fault(
            "scale",
            Action::Scale,
            Effect::Down,
            Some(scale.duration),
            pod_target(victims),
        ));
    }
    if let Some(drain) = &native.drain {
        let effect = if drain.evict { Effect::Down } else { Effect::Degraded };
        faults.push(fault(
            "drain",
            Action::NodeDrain,
            effect,
            Some(drain.duration),
            pod_target(victims),
        ));
    }
    faults
}

fn fault(
    name: &str,
    action: Action,
    effect: Effect,
    duration: Option<DurationString>,
    mut target: FaultTarget,
) -> Fault {
    let field = format!("spec.native.{name}");
    if let FaultTarget::Pods(pods) = &mut target {
        let amount = if action == Action::Scale { "by" } else { "count" };
        pods.mode_field = format!("{field}.{amount}");
    }
    Fault {
        action,
        effect,
        aim: target,
        lifetime: duration.map_or(Lifetime::Instant, |it| Lifetime::For(it.0)),
        overlap: Overlap::AtMost(1),
        intensity: Intensity::default(),
        duration_field: format!("{field}.duration"),
        field,
        later: true,
    }
}

fn pod_target(victims: &[Victim<'_>]) -> FaultTarget {
    if victims.is_empty() {
        return FaultTarget::Unknown("members that are selected at run time".to_owned());
    }
    let query = |victim: &Victim<'_>| PodQuery {
        namespaces: Namespaces::Named(vec![victim.namespace.to_owned()]),
        names: Some(vec![victim.name.to_owned()]),
        ..PodQuery::default()
    };
    let field = "spec.targets".to_owned();
    FaultTarget::Pods(Target {
        selection: Selection {
            queries: victims.iter().map(query).collect(),
            list: Listing::WithRepeats,
        },
        mode: Mode::All,
        mode_field: field.clone(),
        value_field: field.clone(),
        selector_field: field,
    })
}

fn node_target(victims: &[Victim<'_>], name: &str) -> FaultTarget {
    if victims.is_empty() {
        return FaultTarget::Unknown(
            "the nodes of members that are selected at run time".to_owned(),
        );
    }
    let names = victims.iter().map(|it| it.node.to_owned()).collect();
    FaultTarget::Nodes(NodeTarget {
        nodes: Some(NodeQuery { names, ..NodeQuery::default() }),
        hosting: None,
        mode: Mode::All,
        field: format!("spec.native.{name}"),
    })
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::json;

    use super::*;

    const VICTIM: Victim<'static> = Victim { namespace: "db", name: "pg-1", node: "node-1" };

    #[test]
    fn stress_targets_nodes_at_full_intensity() {
        let stress = json!({"stress": {"duration": "60s", "image": "stress:1", "command": ["stress"],
            "limits": {"cpu": "1", "memory": "1Gi"}}});
        let native: NativeSpec = serde_json::from_value(stress).unwrap();
        let built = experiment(&native, &ObjectRef::default(), &[VICTIM]);
        let fault = &built.faults[0];
        assert_eq!(fault.action, Action::NodeStress);
        let intensity = (fault.intensity.cpu_percent, fault.intensity.memory_percent);
        assert_eq!(intensity, (Some(100), Some(100)));
        let hosts = NodeTarget {
            nodes: Some(NodeQuery { names: vec!["node-1".to_owned()], ..NodeQuery::default() }),
            hosting: None,
            mode: Mode::All,
            field: "spec.native.stress".to_owned(),
        };
        assert_eq!(fault.aim, FaultTarget::Nodes(hosts));
    }

    #[test]
    fn stress_intensity_is_its_limits_against_the_smallest_node() {
        let node = |name: &str, allocatable: serde_json::Value| {
            let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name},
                "status": {"allocatable": allocatable}});
            crate::base::object::Object::new(node).unwrap()
        };
        let nodes = [
            node("large", json!({"cpu": "8", "memory": "16777216Ki"})),
            node("small", json!({"cpu": "1500m", "memory": "512Mi"})),
            node("unsized", json!({})),
        ];
        let inventory = Inventory::from_objects(&nodes, crate::model::inventory::Origin::Recorded);
        for (cpu, names, expected) in [
            ("1", &["large"][..], (13, 7)),
            ("2", &["large"], (25, 7)),
            ("0", &["large"], (100, 7)),
            ("1", &["large", "small"], (67, 100)),
            ("1", &["large", "unsized"], (100, 100)),
            ("1", &["missing"], (100, 100)),
        ] {
            let stress = json!({"stress": {"duration": "60s", "image": "stress:1",
                "command": ["stress"], "limits": {"cpu": cpu, "memory": "1Gi"}}});
            let native: NativeSpec = serde_json::from_value(stress).unwrap();
            let victims: Vec<_> = names.iter().map(|node| Victim { node, ..VICTIM }).collect();
            let mut built = experiment(&native, &ObjectRef::default(), &victims);
            size_stress(&mut built, &native, &inventory);
            let found = built.faults[0].intensity;
            let found = found.cpu_percent.zip(found.memory_percent);
            assert_eq!(found, Some(expected), "{cpu} on {names:?}");
        }
    }

    #[test]
    fn target_count_follows_spec_and_defaults_to_one() {
        for (delete, expected) in
            [(json!({}), 1), (json!({"count": 2}), 2), (json!({"count": "100%"}), 3)]
        {
            let native = json!({"podDelete": delete});
            let native: NativeSpec = serde_json::from_value(native).unwrap();
            assert_eq!(target_count(&native, 3), expected, "{delete}");
        }
    }

    #[test]
    fn scaled_down_pods_are_down_for_the_duration() {
        let scale = json!({"scale": {"by": 1, "duration": "90s"}});
        let native: NativeSpec = serde_json::from_value(scale).unwrap();
        let built = experiment(&native, &ObjectRef::default(), &[VICTIM]);
        let fault = &built.faults[0];
        assert_eq!((fault.action, fault.effect), (Action::Scale, Effect::Down));
        let (FaultTarget::Pods(target), FaultTarget::Pods(victim)) =
            (&fault.aim, pod_target(&[VICTIM]))
        else {
            panic!("{:?}", fault.aim);
        };
        assert_eq!(target.selection, victim.selection);
        assert_eq!(target.mode_field, "spec.native.scale.by");
        assert_eq!(fault.lifetime, Lifetime::For(Duration::from_secs(90)));
    }
}
