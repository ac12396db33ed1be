//! Reads network partitions: NetworkPolicies, and the unsupported policies of network plugins and
//! service meshes.

use crate::base::object::Object;
use crate::chaos::labels::{POLICY_LABELS, declares_chaos};
use crate::chaos::workload::experiment;
use crate::chaos::{
    Action, DependencyClass, Effect, Experiment, Fault, FaultTarget, Intensity, Isolation,
    Lifetime, Namespaces, NetworkPolicy, Overlap, PodQuery, ReadResult, ReferencedObjects, Target,
    Tool, litmus,
};

/// Peers that a NetworkPolicy without a chaos label may cut off, and the effect on a member.
const PEER_EFFECTS: &[(DependencyClass, Effect)] =
    &[(DependencyClass::Vital, Effect::Isolated), (DependencyClass::Helpful, Effect::Degraded)];

/// Reads a NetworkPolicy. If it declares itself as chaos, its rules are ignored and every pod that
/// it selects counts as isolated. Any other policy is judged by the peers that it newly cuts off.
pub(in crate::chaos) fn read_policy(object: &Object, referenced: &ReferencedObjects) -> ReadResult {
    if litmus::is_owned_by_engine(object, referenced) {
        return Ok(None);
    }
    let policy = NetworkPolicy::read(object)?;
    if !policy.isolates() {
        return Ok(None);
    }
    if has_chaos_label(object) || litmus::has_litmus_label(object) {
        return Ok(Some(declared_experiment(object, policy)));
    }
    Ok(Some(undeclared_experiment(object, &policy)))
}

/// Reads an updated NetworkPolicy that blocks nothing. Pods that it no longer selects may have had
/// no other policy that allows their traffic. A newly created policy of this sort only allows
/// traffic, and one that blocks traffic is read in full by `read_policy`.
///
/// # Errors
///
/// Returns an error if a field has the wrong type or a value that is invalid in a NetworkPolicy.
pub(crate) fn read_opened(object: &Object) -> ReadResult {
    if !object.is("networking.k8s.io", "NetworkPolicy") {
        return Ok(None);
    }
    let policy = NetworkPolicy::read(object)?;
    Ok((!policy.isolates()).then(|| undeclared_experiment(object, &policy)))
}

/// Returns the experiment of a policy that does not declare itself as chaos.
fn undeclared_experiment(object: &Object, policy: &NetworkPolicy) -> Experiment {
    let fault = |(peers, effect): &(DependencyClass, Effect)| {
        let isolation = Isolation { policy: policy.clone(), ties: *peers };
        fault(object, *effect, FaultTarget::Isolation(Box::new(isolation)))
    };
    Experiment {
        declared: false,
        ..experiment(object, Tool::Kubernetes, PEER_EFFECTS.iter().map(fault).collect())
    }
}

fn declared_experiment(object: &Object, policy: NetworkPolicy) -> Experiment {
    let query = PodQuery {
        namespaces: Namespaces::of(&policy.namespace),
        labels: policy.pods,
        ..PodQuery::default()
    };
    let target = Target::all_of(query, object.spec().get("podSelector").path());
    experiment(
        object,
        Tool::Kubernetes,
        vec![fault(object, Effect::Isolated, FaultTarget::Pods(target))],
    )
}

fn fault(object: &Object, effect: Effect, target: FaultTarget) -> Fault {
    let field = object.spec().path().to_owned();
    Fault {
        action: Action::NetworkPartition,
        effect,
        aim: target,
        lifetime: Lifetime::Forever,
        overlap: Overlap::AtMost(1),
        intensity: Intensity::default(),
        // A NetworkPolicy has no field that limits its duration.
        duration_field: field.clone(),
        field,
        later: true,
    }
}

/// Reads a policy of a network plugin or service mesh, which can block traffic like a
/// NetworkPolicy. Its selectors are not supported, so it is rejected if it declares itself as
/// chaos.
pub(in crate::chaos) fn read_third_party_policy(object: &Object) -> ReadResult {
    if !has_chaos_label(object) {
        return Ok(None);
    }
    let expected = "a NetworkPolicy or a NetworkChaos, whose targets can be determined";
    Err(object.root().get("kind").unreadable(expected))
}

fn has_chaos_label(object: &Object) -> bool {
    declares_chaos(object.at(&["metadata"]), POLICY_LABELS)
}
