//! Objects that Chaos Mesh creates internally. If a user creates one directly, it injects faults
//! without an experiment, a selector or a permission check.

use super::chaos_spec::{Impact, SpecFindings, duration_at, namespace};
use super::network::{bandwidth_impact, isolation_impact, tc_impacts};
use super::pods::http_effect;
use super::workflow::read_step;
use crate::base::object::{Field, Object};
use crate::chaos::experiment::EXTREME_DELAY;
use crate::chaos::{
    Action, Effect, Fault, FaultTarget, Intensity, Lifetime, Namespaces, Overlap, PodQuery,
    ReadResult, Target, Unreadable,
};

/// The impact of each rule of an object, with the rule's field path.
type RuleImpacts = Vec<(String, Impact)>;

/// Reads a PodNetworkChaos.
pub(in crate::chaos) fn read_network(object: &Object) -> ReadResult {
    read_pod_rules(object, |spec| {
        let mut impacts = Vec::new();
        for rule in spec.get("iptables").items()? {
            impacts.push((rule.path().to_owned(), isolation_impact(Action::NetworkPartition)));
        }
        for rule in spec.get("tcs").items()? {
            let bandwidth = rule.get("bandwidth");
            let mut shaping = tc_impacts(&rule)?;
            if bandwidth.is_set() {
                shaping.push(bandwidth_impact(Action::NetworkBandwidth, &bandwidth));
            }
            impacts.extend(shaping.into_iter().map(|impact| (rule.path().to_owned(), impact)));
        }
        Ok(impacts)
    })
}

/// Reads a PodIOChaos.
pub(in crate::chaos) fn read_io(object: &Object) -> ReadResult {
    read_pod_rules(object, |spec| {
        let mut impacts = Vec::new();
        for rule in spec.get("actions").items()? {
            impacts.push((rule.path().to_owned(), io_impact(&rule)?));
        }
        Ok(impacts)
    })
}

fn io_impact(rule: &Field<'_>) -> Result<Impact, Unreadable> {
    let latency = duration_at(&rule.get("latency"))?;
    let intensity = Intensity { latency, ..Intensity::default() };
    Ok(match rule.get("type").required_string()? {
        "latency" if latency.is_some_and(|latency| latency >= EXTREME_DELAY) => {
            Impact::new(Action::IoDelay, Effect::Down, intensity)
        }
        "latency" => Impact::new(Action::IoDelay, Effect::Degraded, intensity),
        "fault" => Impact::new(Action::IoFault, Effect::Down, intensity),
        _ => Impact::new(Action::DiskCorruption, Effect::Corrupting, intensity),
    })
}

/// Reads a PodHttpChaos.
pub(in crate::chaos) fn read_http(object: &Object) -> ReadResult {
    read_pod_rules(object, |spec| {
        let mut impacts = Vec::new();
        for rule in spec.get("rules").items()? {
            let effect = http_effect(&rule.get("port"))?;
            let impact = Impact::new(Action::HttpFault, effect, Intensity::default());
            impacts.push((rule.path().to_owned(), impact));
        }
        Ok(impacts)
    })
}

/// Reads a WorkflowNode, from which the controller creates the embedded object.
pub(in crate::chaos) fn read_node(object: &Object) -> ReadResult {
    let spec = object.spec();
    let mut findings = SpecFindings::default();
    read_step(&spec, "type", namespace(object), &mut findings)?;
    let starts =
        spec.get("children").items()?.len() + spec.get("conditionalBranches").items()?.len();
    if starts > 0 {
        let workflow = spec.get("workflowName").string()?.unwrap_or_default();
        let description = format!("the WorkflowNode starts templates of Workflow \"{workflow}\"");
        let impact = Impact::new(Action::ArbitraryCode, Effect::Corrupting, Intensity::default());
        findings.faults.push(permanent_fault(
            &spec.get("children"),
            impact,
            FaultTarget::Unknown(description),
        ));
    }
    for fault in &mut findings.faults {
        fault.later = true;
    }
    Ok(Some(findings.into_experiment(object)))
}

/// Reads an internal object. Each of its rules affects the pod with the same namespace and name.
fn read_pod_rules(
    object: &Object,
    read_rules: fn(&Field<'_>) -> Result<RuleImpacts, Unreadable>,
) -> ReadResult {
    let spec = object.spec();
    let mut findings = SpecFindings::default();
    for (path, impact) in read_rules(&spec)? {
        let fault = permanent_fault(&spec, impact, FaultTarget::Pods(own_pod_target(object)));
        findings.faults.push(Fault { field: path, ..fault });
    }
    Ok(Some(findings.into_experiment(object)))
}

fn permanent_fault(field: &Field<'_>, impact: Impact, target: FaultTarget) -> Fault {
    Fault {
        action: impact.action,
        effect: impact.effect,
        aim: target,
        lifetime: Lifetime::Forever,
        overlap: Overlap::AtMost(1),
        intensity: impact.intensity,
        field: field.path().to_owned(),
        duration_field: field.path().to_owned(),
        later: false,
    }
}

fn own_pod_target(object: &Object) -> Target {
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
    fn workflow_node_that_starts_a_template_may_do_anything() {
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
