//! Reader for the manual deletion or eviction of a pod.

use std::time::Duration;

use super::workload::experiment;
use super::{
    Action, Aim, Effect, Experiment, Fault, Intensity, Lifetime, Namespaces, Note, Overlap,
    PodQuery, Target, Tool, Unreadable,
};
use crate::object::{Object, ObjectRef};

const NAME: &str = "metadata.name";

/// Warning for a force deletion.
const AT_ONCE: &str = "a grace period of 0 frees the pod name immediately: there is no \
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
        return Err(Unreadable::new(NAME, "missing", "the name of the pod"));
    }
    let note = (grace == Some(0)).then(|| Note {
        field: "gracePeriodSeconds".to_owned(),
        message: AT_ONCE.to_owned(),
    });
    Ok(Some(Experiment {
        notes: note.into_iter().collect(),
        declared: false,
        ..experiment(object, Tool::Kubernetes, vec![kill(reference, grace)])
    }))
}

fn kill(pod: &ObjectRef, grace: Option<i64>) -> Fault {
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
        ..Target::all_of(query, NAME)
    };
    Fault {
        action: Action::PodKill,
        effect: Effect::Down,
        aim: Aim::Pods(target),
        lifetime: Lifetime::Instant,
        overlap: Overlap::AtMost(1),
        intensity: Intensity {
            grace: seconds.map(Duration::from_secs),
            ..Intensity::default()
        },
        field: NAME.to_owned(),
        duration_field: String::new(),
        later: false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_pod_has_the_time_to_stop_that_the_request_gives_it() {
        let metadata = json!({"name": "pg-0", "namespace": "db"});
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata});
        let pod = Object::new(pod).unwrap();
        for (said, seconds) in [
            (None, None),
            (Some(0), Some(0)),
            (Some(30), Some(30)),
            (Some(-1), Some(1)),
        ] {
            let found = read_removal(&pod, said).unwrap().unwrap();
            let grace = found.faults[0].intensity.grace;
            assert_eq!(grace, seconds.map(Duration::from_secs), "{said:?}");
        }
    }
}
