//! Reads chaos that uses only built-in Kubernetes kinds: NetworkPolicies, and containers of Jobs,
//! CronJobs, Pods and other workloads.
//!
//! Without a chaos label or a recognized command, such an object looks like any other. It is then
//! judged by its known effect on databases, and anything else is out of scope.

mod apply;
mod call;
mod container;
mod harm;
mod findings;
mod kinds;
mod kubectl;
mod load;
mod partition;
mod patch;
mod placement;
mod program;
mod rights;
mod script;
mod tool;
mod volume;

pub use partition::read_opened;
pub(super) use partition::{read_foreign, read_policy};
pub(super) use program::{read_program, read_suspicion};
pub(crate) use rights::is_granted;

use crate::fault::labels::{PROGRAM_LABELS, declares_chaos};
use crate::fault::writes::STOP_LABEL;
use crate::fault::{Action, Aim, Effect, Fault, Intensity, Lifetime, Overlap};
use crate::object::Object;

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

/// Creates a fault at `field` that selects its targets when it runs.
fn fault(field: &str, (action, effect): (Action, Effect), aim: Aim, lifetime: Lifetime) -> Fault {
    Fault {
        action,
        effect,
        aim,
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
    fn the_labels_of_a_template_mark_a_program() {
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
