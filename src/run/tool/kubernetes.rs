//! Faults that Kubernetes itself executes. A Job is in effect for as long as it runs.

use serde_json::{Value, json};

use crate::base::object::Object;
use crate::run::observed::ToolState;

/// Returns the state of a Job. Pods that are waiting for a node or an image have no effect yet.
pub(super) fn job_state(object: &Object) -> ToolState {
    let count = |map: &str, field: &str| {
        let count = object.root().get(map).get(field).integer();
        count.ok().flatten().unwrap_or(0)
    };
    let active = count("status", "active");
    let ready = count("status", "ready");
    let has = |condition: &str| object.has_condition(&[condition]);
    if has("Failed") {
        ToolState::Failed("the Job failed".to_owned())
    } else if has("Complete") || (has("Suspended") && active == 0) {
        ToolState::Over
    } else if ready > 0 && ready >= count("spec", "parallelism") {
        ToolState::InEffect
    } else {
        ToolState::Beginning
    }
}

pub(super) fn suspend() -> Value {
    json!({"spec": {"suspend": true}})
}
