//! Recognizes the NetworkPolicies that engines create to partition pods. The engine has already
//! been judged, so its own policy needs no review. A policy that only imitates one does.

use super::engine::{self, ENGINE};
use crate::base::object::Object;
use crate::base::selector::LabelSelector;
use crate::chaos::writes::STOP_LABEL;
use crate::chaos::{Action, Fault, FaultTarget, Namespaces, ReferencedObjects};

const PART_OF: (&str, &str) = ("app.kubernetes.io/part-of", "litmus");

/// Whether a NetworkPolicy is labeled as part of Litmus.
pub(in crate::chaos) fn has_litmus_label(policy: &Object) -> bool {
    policy.label(PART_OF.0) == Some(PART_OF.1)
}

/// Whether a NetworkPolicy belongs to a running engine that partitions exactly the pods it selects.
pub(in crate::chaos) fn is_owned_by_engine(
    policy: &Object,
    referenced: &ReferencedObjects,
) -> bool {
    let label = policy.label(STOP_LABEL).unwrap_or_default();
    if label.is_empty() || !has_litmus_label(policy) {
        return false;
    }
    let mut engines = referenced.all(ENGINE).filter(|engine| engine.uid() == Some(label));
    engines.any(|engine| engine_matches_policy(engine, policy, referenced))
}

fn engine_matches_policy(engine: &Object, policy: &Object, referenced: &ReferencedObjects) -> bool {
    let Ok(Some(read)) = engine::read(engine, referenced) else {
        return false;
    };
    !read.dormant && read.faults.iter().any(|fault| fault_matches_policy(fault, policy))
}

/// Whether a fault partitions the pods that the policy selects.
fn fault_matches_policy(fault: &Fault, policy: &Object) -> bool {
    let FaultTarget::Pods(target) = &fault.aim else {
        return false;
    };
    let [query] = &target.selection.queries[..] else {
        return false;
    };
    let policy_namespace = Namespaces::Named(vec![policy.reference().namespace.clone()]);
    let pods = LabelSelector::read(&policy.spec().get("podSelector"));
    fault.action == Action::NetworkPartition
        && query.namespaces == policy_namespace
        && pods.is_ok_and(|pods| pods == query.labels)
}
