//! Recognizes the NetworkPolicies that engines create to partition pods. The engine has already
//! been judged, so its own policy needs no review. A policy that only imitates one does.

use super::engine::{self, ENGINE};
use crate::fault::writes::STOP_LABEL;
use crate::fault::{Action, Aim, Fault, Namespaces, Surroundings};
use crate::object::Object;
use crate::selector::LabelSelector;

const PART_OF: (&str, &str) = ("app.kubernetes.io/part-of", "litmus");

/// Whether a NetworkPolicy is labeled as part of Litmus.
pub(in crate::fault) fn claims(policy: &Object) -> bool {
    policy.label(PART_OF.0) == Some(PART_OF.1)
}

/// Whether a NetworkPolicy belongs to a running engine that partitions exactly the pods it selects.
pub(in crate::fault) fn owns(policy: &Object, surroundings: &Surroundings) -> bool {
    let label = policy.label(STOP_LABEL).unwrap_or_default();
    if label.is_empty() || !claims(policy) {
        return false;
    }
    let mut engines = surroundings
        .all(ENGINE)
        .filter(|engine| engine.uid() == Some(label));
    engines.any(|engine| cuts(engine, policy, surroundings))
}

fn cuts(engine: &Object, policy: &Object, surroundings: &Surroundings) -> bool {
    let Ok(Some(read)) = engine::read(engine, surroundings) else {
        return false;
    };
    !read.dormant && read.faults.iter().any(|fault| cuts_off(fault, policy))
}

/// Whether a fault partitions the pods that the policy selects.
fn cuts_off(fault: &Fault, policy: &Object) -> bool {
    let Aim::Pods(target) = &fault.aim else {
        return false;
    };
    let [query] = &target.selection.queries[..] else {
        return false;
    };
    let here = Namespaces::Named(vec![policy.reference().namespace.clone()]);
    let pods = LabelSelector::read(&policy.spec().get("podSelector"));
    fault.action == Action::NetworkPartition
        && query.namespaces == here
        && pods.is_ok_and(|pods| pods == query.labels)
}
