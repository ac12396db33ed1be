//! Partitions: NetworkPolicies, and the policies of networks that are not understood.

use crate::fault::labels::{POLICY_LABELS, declares_chaos};
use crate::fault::workload::experiment;
use crate::fault::{
    Action, Aim, Effect, Experiment, Fault, Intensity, Isolation, Lifetime, Namespaces,
    NetworkPolicy, Overlap, PodQuery, Reading, Surroundings, Target, Ties, Tool, litmus,
};
use crate::object::Object;

/// Whom a policy that says nothing of chaos may cut off, and what that does to a member.
const TIES: &[(Ties, Effect)] = &[
    (Ties::Vital, Effect::Isolated),
    (Ties::Helpful, Effect::Degraded),
];

/// Reads a NetworkPolicy. Of one that says it is chaos, rules are not weighed: whoever it selects is
/// cut off. Any other is judged by whom it newly cuts off.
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

/// Reads a NetworkPolicy that was changed and shuts nobody out: whom it selects no longer may have been let in by nothing
/// else. A new one lets in, and any that shuts out is read as a whole.
///
/// # Errors
/// When a field has the wrong type, or says what no NetworkPolicy may say.
pub fn read_opened(object: &Object) -> Reading {
    if !object.is("networking.k8s.io", "NetworkPolicy") {
        return Ok(None);
    }
    let policy = NetworkPolicy::read(object)?;
    Ok((!policy.isolates()).then(|| undeclared(object, &policy)))
}

/// What a policy does that says nothing of chaos.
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
        // Nothing in a NetworkPolicy ends it.
        duration_field: field.clone(),
        field,
        later: true,
    }
}

/// Reads a policy of a network plugin or a mesh, which may cut traffic as a NetworkPolicy does. What
/// it selects is not understood, so that one which says that it is chaos is refused.
pub(in crate::fault) fn read_foreign(object: &Object) -> Reading {
    if !marked(object) {
        return Ok(None);
    }
    let expected = "a NetworkPolicy, or a NetworkChaos, of which it is known whom they reach";
    Err(object.root().get("kind").unreadable(expected))
}

fn marked(object: &Object) -> bool {
    declares_chaos(object.at(&["metadata"]), POLICY_LABELS)
}
