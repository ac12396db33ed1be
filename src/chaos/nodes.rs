//! Reader for manual cordons and taints of nodes.
//!
//! A cordon moves no pods, so it is not a fault. A drain is a cordon followed by evictions, each of
//! which is judged separately. A `NoExecute` taint removes all pods at once and ignores
//! PodDisruptionBudgets.

use serde_json::Value;

use super::workload::experiment;
use super::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, NO_EXECUTE, Note, Overlap,
    PodField, PodQuery, ReadResult, Taint, Target, Tool,
};
use crate::base::object::{Field, Object};

/// Taint that marks a machine as shut down, so that its pods may start elsewhere.
const OUT_OF_SERVICE_TAINT: &str = "node.kubernetes.io/out-of-service";

/// Reads an update of a Node.
pub(super) fn read_change(old: &Object, new: &Object) -> ReadResult {
    let before = old.spec().get("taints");
    let existing: Vec<&Value> = before.items()?.iter().filter_map(Field::value).collect();
    let mut faults = Vec::new();
    let mut notes = Vec::new();
    for taint in new.spec().get("taints").items()? {
        if taint.value().is_some_and(|taint| existing.iter().any(|it| is_same_taint(it, taint))) {
            continue;
        }
        // On a node that is not ready, this taint only removes pods that are already lost.
        if taint.get("key").string()? == Some(OUT_OF_SERVICE_TAINT)
            && !new.has_condition(&["Ready"])
        {
            continue;
        }
        if taint.get("effect").string()? == Some(NO_EXECUTE) {
            faults.push(eviction_fault(new, &taint));
            notes.push(note(
                &taint,
                "a NoExecute taint removes pods without respecting their PodDisruptionBudgets",
            ));
        } else {
            notes.push(note(&taint, UNSCHEDULABLE_NOTE));
        }
    }
    let unschedulable = new.spec().get("unschedulable");
    if unschedulable.boolean()? == Some(true) && !is_cordoned(old) {
        notes.push(note(&unschedulable, UNSCHEDULABLE_NOTE));
    }
    let idle = faults.is_empty() && notes.is_empty();
    Ok((!idle).then(|| Experiment {
        notes,
        declared: false,
        ..experiment(new, Tool::Kubernetes, faults)
    }))
}

const UNSCHEDULABLE_NOTE: &str = "no pod is evicted, but a deleted pod cannot be rescheduled onto \
    this node; the evictions of a drain are judged one by one";

fn note(field: &Field<'_>, message: &str) -> Note {
    Note { field: field.path().to_owned(), message: message.to_owned() }
}

/// Whether two taints are equal, ignoring `timeAdded`.
fn is_same_taint(one: &Value, other: &Value) -> bool {
    ["key", "value", "effect"].iter().all(|key| taint_field(one, key) == taint_field(other, key))
}

fn taint_field<'a>(taint: &'a Value, key: &str) -> &'a str {
    taint.get(key).and_then(Value::as_str).unwrap_or_default()
}

fn is_cordoned(node: &Object) -> bool {
    node.value().pointer("/spec/unschedulable") == Some(&Value::Bool(true))
}

/// Returns the fault of a `NoExecute` taint: every pod on the node that does not tolerate it is
/// evicted, now or after a delay.
fn eviction_fault(node: &Object, taint: &Field<'_>) -> Fault {
    let field = taint.path().to_owned();
    let key = |name| taint.value().map_or("", |it| taint_field(it, name)).to_owned();
    let query = PodQuery {
        fields: vec![(PodField::NodeName, node.reference().name.clone())],
        expelled_by: Some(Taint { key: key("key"), value: key("value") }),
        ..PodQuery::default()
    };
    Fault {
        action: Action::NodeDrain,
        effect: Effect::Down,
        aim: FaultTarget::Pods(Target::all_of(query, &field)),
        // The pods return on another node, or when the taint is removed.
        lifetime: Lifetime::Forever,
        overlap: Overlap::AtMost(1),
        intensity: Intensity::default(),
        duration_field: field.clone(),
        field,
        later: false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn already_cordoned_node_is_not_reported_again() {
        let node = |unschedulable: bool| {
            Object::new(json!({
                "apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"},
                "spec": {"unschedulable": unschedulable}
            }))
            .unwrap()
        };
        assert_eq!(read_change(&node(true), &node(true)), Ok(None));
        assert!(read_change(&node(false), &node(true)).unwrap().is_some());
    }
}
