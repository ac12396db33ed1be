//! Reader for the manual deletion or eviction of a pod.

use std::time::Duration;

use super::workload::experiment;
use super::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Namespaces, Note, Overlap,
    PodQuery, Target, Tool, Unreadable,
};
use crate::base::object::{Object, ObjectRef};

const NAME_FIELD: &str = "metadata.name";

/// Warning for a force deletion.
const FORCE_DELETE_NOTE: &str = "a grace period of 0 frees the pod name immediately: there is no \
    graceful shutdown, and the replacement may start while the old pod is still running";

/// Reads the deletion or Eviction of a pod; `None` if it is not a fault. `grace` is the grace
/// period in seconds, if the request sets one.
///
/// # Errors
/// Fails if the object has no name, so that the victim cannot be identified.
pub fn read_removal(object: &Object, grace: Option<i64>) -> Result<Option<Experiment>, Unreadable> {
    if !object.is("", "Pod") && !object.is("policy", "Eviction") {
        return Ok(None);
    }
    let reference = object.reference();
    if reference.name.is_empty() {
        return Err(Unreadable::new(NAME_FIELD, "missing", "the name of the pod"));
    }
    Ok(Some(Experiment {
        notes: force_note(grace).into_iter().collect(),
        declared: false,
        ..experiment(object, Tool::Kubernetes, vec![kill_fault(reference, grace)])
    }))
}

impl Experiment {
    /// Whether it is the deletion or the eviction of a pod.
    pub(crate) fn is_removal(&self) -> bool {
        !self.declared && matches!(self.faults.as_slice(), [fault] if fault.field == NAME_FIELD)
    }
}

/// Returns the warning for a removal with this grace period, if it is forced.
pub(crate) fn force_note(grace: Option<i64>) -> Option<Note> {
    (grace == Some(0)).then(|| Note {
        field: "gracePeriodSeconds".to_owned(),
        message: FORCE_DELETE_NOTE.to_owned(),
    })
}

fn kill_fault(pod: &ObjectRef, grace: Option<i64>) -> Fault {
    // The API server treats a negative grace period as 1.
    let seconds = grace.map(|it| u64::try_from(it).unwrap_or(1));
    let query = PodQuery {
        namespaces: Namespaces::Named(vec![pod.namespace.clone()]),
        names: Some(vec![pod.name.clone()]),
        ..PodQuery::default()
    };
    let target = Target {
        mode_field: String::new(),
        value_field: String::new(),
        ..Target::all_of(query, NAME_FIELD)
    };
    Fault {
        action: Action::PodKill,
        effect: Effect::Down,
        aim: FaultTarget::Pods(target),
        lifetime: Lifetime::Instant,
        overlap: Overlap::AtMost(1),
        intensity: Intensity { grace: seconds.map(Duration::from_secs), ..Intensity::default() },
        field: NAME_FIELD.to_owned(),
        duration_field: String::new(),
        later: false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn grace_period_comes_from_the_request() {
        let metadata = json!({"name": "pg-0", "namespace": "db"});
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata});
        let pod = Object::new(pod).unwrap();
        for (requested, seconds) in
            [(None, None), (Some(0), Some(0)), (Some(30), Some(30)), (Some(-1), Some(1))]
        {
            let found = read_removal(&pod, requested).unwrap().unwrap();
            let grace = found.faults[0].intensity.grace;
            assert_eq!(grace, seconds.map(Duration::from_secs), "{requested:?}");
        }
    }
}
