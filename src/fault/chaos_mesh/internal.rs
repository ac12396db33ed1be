//! Objects that Chaos Mesh creates internally. If a user creates one directly, it injects faults
//! without an experiment, a selector or a permission check.

use super::network::{blocks, isolation, narrow};
use super::pods::effect_at;
use super::site::{Found, Harm, duration_at, namespace};
use super::workflow::step;
use crate::fault::experiment::EXTREME_DELAY;
use crate::fault::{
    Action, Aim, Effect, Fault, Intensity, Lifetime, Namespaces, Overlap, PodQuery, Reading,
    Target, Unreadable,
};
use crate::object::{Field, Object};

/// The impact of each rule of an object, with the rule's field path.
type Harms = Vec<(String, Harm)>;

/// Reads a PodNetworkChaos.
pub(in crate::fault) fn read_network(object: &Object) -> Reading {
    on_its_pod(object, |spec| {
        let mut harms = Vec::new();
        for rule in spec.get("iptables").items()? {
            harms.push((rule.path().to_owned(), isolation(Action::NetworkPartition)));
        }
        for rule in spec.get("tcs").items()? {
            let bandwidth = rule.get("bandwidth");
            let mut shaping = blocks(&rule)?;
            if bandwidth.is_set() {
                shaping.push(narrow(Action::NetworkBandwidth, &bandwidth));
            }
            harms.extend(
                shaping
                    .into_iter()
                    .map(|harm| (rule.path().to_owned(), harm)),
            );
        }
        Ok(harms)
    })
}

/// Reads a PodIOChaos.
pub(in crate::fault) fn read_io(object: &Object) -> Reading {
    on_its_pod(object, |spec| {
        let mut harms = Vec::new();
        for rule in spec.get("actions").items()? {
            harms.push((rule.path().to_owned(), io(&rule)?));
        }
        Ok(harms)
    })
}

fn io(rule: &Field<'_>) -> Result<Harm, Unreadable> {
    let latency = duration_at(&rule.get("latency"))?;
    let intensity = Intensity {
        latency,
        ..Intensity::default()
    };
    Ok(match rule.get("type").required_text()? {
        "latency" if latency.is_some_and(|latency| latency >= EXTREME_DELAY) => {
            Harm::new(Action::IoDelay, Effect::Down, intensity)
        }
        "latency" => Harm::new(Action::IoDelay, Effect::Degraded, intensity),
        "fault" => Harm::new(Action::IoFault, Effect::Down, intensity),
        _ => Harm::new(Action::DiskCorruption, Effect::Corrupting, intensity),
    })
}

/// Reads a PodHttpChaos.
pub(in crate::fault) fn read_http(object: &Object) -> Reading {
    on_its_pod(object, |spec| {
        let mut harms = Vec::new();
        for rule in spec.get("rules").items()? {
            let effect = effect_at(&rule.get("port"))?;
            let harm = Harm::new(Action::HttpFault, effect, Intensity::default());
            harms.push((rule.path().to_owned(), harm));
        }
        Ok(harms)
    })
}

/// Reads a WorkflowNode, from which the controller creates the embedded object.
pub(in crate::fault) fn read_node(object: &Object) -> Reading {
    let spec = object.spec();
    let mut found = Found::default();
    step(&spec, "type", namespace(object), &mut found)?;
    let starts =
        spec.get("children").items()?.len() + spec.get("conditionalBranches").items()?.len();
    if starts > 0 {
        let workflow = spec.get("workflowName").text()?.unwrap_or_default();
        let what = format!("the WorkflowNode starts templates of Workflow \"{workflow}\"");
        let harm = Harm::new(
            Action::ArbitraryCode,
            Effect::Corrupting,
            Intensity::default(),
        );
        found
            .faults
            .push(fault(&spec.get("children"), harm, Aim::Unknown(what)));
    }
    for fault in &mut found.faults {
        fault.later = true;
    }
    Ok(Some(found.experiment(object)))
}

/// Reads an internal object. Each of its rules affects the pod with the same namespace and name.
fn on_its_pod(object: &Object, harms: fn(&Field<'_>) -> Result<Harms, Unreadable>) -> Reading {
    let spec = object.spec();
    let mut found = Found::default();
    for (path, harm) in harms(&spec)? {
        let fault = fault(&spec, harm, Aim::Pods(its_pod(object)));
        found.faults.push(Fault {
            field: path,
            ..fault
        });
    }
    Ok(Some(found.experiment(object)))
}

fn fault(field: &Field<'_>, harm: Harm, aim: Aim) -> Fault {
    Fault {
        action: harm.action,
        effect: harm.effect,
        aim,
        lifetime: Lifetime::Forever,
        overlap: Overlap::AtMost(1),
        intensity: harm.intensity,
        field: field.path().to_owned(),
        duration_field: field.path().to_owned(),
        later: false,
    }
}

fn its_pod(object: &Object) -> Target {
    let reference = object.reference();
    let query = PodQuery {
        namespaces: Namespaces::Named(vec![reference.namespace.clone()]),
        names: Some(vec![reference.name.clone()]),
        ..PodQuery::default()
    };
    Target::all_of(query, "metadata.name")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_node_may_do_anything_as_soon_as_it_starts_one_template() {
        let faults = |children: &[&str], targets: &[&str]| {
            let branches: Vec<_> = targets.iter().map(|it| json!({"target": it})).collect();
            let node = json!({
                "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "WorkflowNode",
                "metadata": {"name": "x", "namespace": "db"},
                "spec": {"type": "Serial", "children": children, "conditionalBranches": branches}
            });
            let read = read_node(&Object::new(node).unwrap()).unwrap();
            read.unwrap().faults.len()
        };
        assert_eq!(faults(&[], &[]), 0);
        assert_eq!(faults(&["a"], &[]), 1);
        assert_eq!(faults(&[], &["b"]), 1);
        assert_eq!(faults(&["a"], &["b"]), 1);
    }
}
