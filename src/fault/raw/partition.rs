//! Reads network partitions: NetworkPolicies, and the unsupported policies of network plugins and
//! service meshes.

use crate::fault::labels::{POLICY_LABELS, declares_chaos};
use crate::fault::workload::experiment;
use crate::fault::{
    Action, Aim, Effect, Experiment, Fault, Intensity, Isolation, Lifetime, Namespaces,
    NetworkPolicy, Overlap, PodQuery, Reading, Surroundings, Target, Ties, Tool, litmus,
};
use crate::object::Object;

/// Peers that a NetworkPolicy without a chaos label may cut off, and the effect on a member.
const TIES: &[(Ties, Effect)] = &[
    (Ties::Vital, Effect::Isolated),
    (Ties::Helpful, Effect::Degraded),
];

/// Reads a NetworkPolicy. If it declares itself as chaos, its rules are ignored and every pod that
/// it selects counts as isolated. Any other policy is judged by the peers that it newly cuts off.
pub(in crate::fault) fn read_policy(object: &Object, surroundings: &Surroundings) -> Reading {
    if litmus::owns(object, surroundings) {
        return Ok(None);
    }
    let policy = NetworkPolicy::read(object)?;
    if !policy.isolates() {
        return Ok(None);
    }
    if marked(object) || litmus::claims(object) {
        return Ok(Some(declared(object, policy)));
    }
    Ok(Some(undeclared(object, &policy)))
}

/// Reads an updated NetworkPolicy that blocks nothing. Pods that it no longer selects may have had
/// no other policy that allows their traffic. A newly created policy of this sort only allows
/// traffic, and one that blocks traffic is read in full by `read_policy`.
///
/// # Errors
///
/// Returns an error if a field has the wrong type or a value that is invalid in a NetworkPolicy.
pub fn read_opened(object: &Object) -> Reading {
    if !object.is("networking.k8s.io", "NetworkPolicy") {
        return Ok(None);
    }
    let policy = NetworkPolicy::read(object)?;
    Ok((!policy.isolates()).then(|| undeclared(object, &policy)))
}

/// Returns the experiment of a policy that does not declare itself as chaos.
fn undeclared(object: &Object, policy: &NetworkPolicy) -> Experiment {
    let fault = |(ties, effect): &(Ties, Effect)| {
        let isolation = Isolation {
            policy: policy.clone(),
            ties: *ties,
        };
        fault(object, *effect, Aim::Isolation(Box::new(isolation)))
    };
    Experiment {
        declared: false,
        ..experiment(object, Tool::Kubernetes, TIES.iter().map(fault).collect())
    }
}

fn declared(object: &Object, policy: NetworkPolicy) -> Experiment {
    let query = PodQuery {
        namespaces: Namespaces::of(&policy.namespace),
        labels: policy.pods,
        ..PodQuery::default()
    };
    let target = Target::all_of(query, object.spec().get("podSelector").path());
    experiment(
        object,
        Tool::Kubernetes,
        vec![fault(object, Effect::Isolated, Aim::Pods(target))],
    )
}

fn fault(object: &Object, effect: Effect, aim: Aim) -> Fault {
    let field = object.spec().path().to_owned();
    Fault {
        action: Action::NetworkPartition,
        effect,
        aim,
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
pub(in crate::fault) fn read_foreign(object: &Object) -> Reading {
    if !marked(object) {
        return Ok(None);
    }
    let expected = "a NetworkPolicy or a NetworkChaos, whose targets can be determined";
    Err(object.root().get("kind").unreadable(expected))
}

fn marked(object: &Object) -> bool {
    declares_chaos(object.at(&["metadata"]), POLICY_LABELS)
}
