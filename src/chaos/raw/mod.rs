//! Reads chaos that uses only built-in Kubernetes kinds: NetworkPolicies, and containers of Jobs,
//! CronJobs, Pods and other workloads.
//!
//! Without a chaos label or a recognized command, such an object looks like any other. It is then
//! judged by its known effect on databases, and anything else is out of scope.

mod access;
mod apply;
mod call;
mod container;
mod rbac_risk;
mod erasure;
mod findings;
mod kinds;
mod kubectl;
mod load;
mod partition;
mod patch;
mod placement;
mod workload_spec;
mod rbac;
mod script;
mod services;
mod node_tools;
mod volume;

pub(crate) use access::ApiAccess;
pub(crate) use partition::read_opened;
pub(super) use partition::{read_policy, read_third_party_policy};
pub(crate) use rbac::{granted_resources, is_granted, is_granted_on};
pub(super) use services::changed_services;
pub(super) use workload_spec::{has_known_container, read_suspicion, read_workload};

use crate::base::object::Object;
use crate::chaos::labels::{PROGRAM_LABELS, declares_chaos};
use crate::chaos::writes::STOP_LABEL;
use crate::chaos::{Action, Effect, Fault, FaultTarget, Intensity, Lifetime, Overlap};

/// Paths to the metadata of the Jobs and pods that an object creates.
const TEMPLATE_METADATA: [&[&str]; 3] = [
    &["spec", "template", "metadata"],
    &["spec", "jobTemplate", "metadata"],
    &["spec", "jobTemplate", "spec", "template", "metadata"],
];

/// Returns true if a label declares a workload, or what it creates, as chaos. The labels of a Litmus helper do not
/// count: its ChaosEngine is judged instead.
pub(crate) fn is_marked(object: &Object) -> bool {
    let declares = |path: &[&str]| declares_chaos(object.at(path), PROGRAM_LABELS);
    declares(&["metadata"]) && object.label(STOP_LABEL).is_none()
        || TEMPLATE_METADATA.into_iter().any(declares)
}

/// Action of a fault and its effect on the targets.
#[derive(Clone, Copy)]
struct FaultKind {
    action: Action,
    effect: Effect,
}

impl FaultKind {
    const fn new(action: Action, effect: Effect) -> Self {
        Self { action, effect }
    }
}

/// Creates a fault at `field` that selects its targets when it runs.
fn fault(field: &str, kind: FaultKind, target: FaultTarget, lifetime: Lifetime) -> Fault {
    Fault {
        action: kind.action,
        effect: kind.effect,
        aim: target,
        lifetime,
        overlap: Overlap::AtMost(1),
        intensity: Intensity::default(),
        field: field.to_owned(),
        duration_field: field.to_owned(),
        later: true,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn pod_template_labels_mark_a_workload() {
        let job = |labels: &Value| {
            Object::new(json!({
                "apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "x"},
                "spec": {"template": {"metadata": {"labels": labels}}}
            }))
            .unwrap()
        };
        assert!(is_marked(&job(&json!({"chaos-type": "network"}))));
        assert!(!is_marked(&job(&json!({"chaos-type": null}))));
        assert!(!is_marked(&job(&json!({"chaos-experiment": "false"}))));
    }
}
