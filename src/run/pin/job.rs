//! A Job as the fault of a run, such as one that uses up connections or holds a lock.
//!
//! Nothing can pin what a Job does. Policies judge it like a Job that a user applies, and the run only
//! names the member that it expects to be affected.

use std::time::Duration;

use serde_json::{Value, json};

use super::{RUN_LABEL, RUN_UID_LABEL, RunRef};
use crate::fault::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Listing, Mode, Namespaces,
    Overlap, PodQuery, Selection, Target, Tool,
};
use crate::object::{Object, Unreadable};

const DEADLINE: &str = "spec.activeDeadlineSeconds";

pub(super) fn is_job(object: &Object) -> bool {
    object.is("batch", "Job")
}

/// Describes a Job as a fault of any one member, which lasts until the Job's deadline at most.
pub(super) fn experiment(job: &Object) -> Result<Experiment, Unreadable> {
    let pod = job.spec().get("template");
    if !pod.value().is_some_and(|pod| pod["spec"].is_object()) {
        return Err(pod.unreadable("a pod template"));
    }
    let metadata = pod.value().map_or(&Value::Null, |pod| &pod["metadata"]);
    if ![metadata, &metadata["labels"]].iter().all(|map| map.is_null() || map.is_object()) {
        return Err(pod.get("metadata").unreadable("a map, with a map of labels"));
    }
    let deadline =
        job.value()["spec"]["activeDeadlineSeconds"].as_u64().filter(|seconds| *seconds > 0);
    let any_pod = PodQuery { namespaces: Namespaces::All, ..PodQuery::default() };
    let fault = Fault {
        action: Action::ArbitraryCode,
        effect: Effect::Degraded,
        aim: FaultTarget::Pods(Target {
            selection: Selection { queries: vec![any_pod], list: Listing::WithRepeats },
            mode: Mode::One,
            mode_field: String::new(),
            value_field: String::new(),
            selector_field: String::new(),
        }),
        lifetime: deadline
            .map_or(Lifetime::Forever, |seconds| Lifetime::For(Duration::from_secs(seconds))),
        overlap: Overlap::AtMost(1),
        intensity: Intensity::default(),
        field: "spec".to_owned(),
        duration_field: DEADLINE.to_owned(),
        later: true,
    };
    Ok(Experiment {
        object: job.reference().clone(),
        tool: Tool::Kubernetes,
        faults: vec![fault],
        schedule: None,
        notes: Vec::new(),
        refusals: Vec::new(),
        dormant: false,
        declared: true,
    })
}

/// Makes a valid Job start at once, and labels its pods so that the run waits until they are gone.
pub(super) fn prepare(job: &mut Value, run: RunRef<'_>) {
    job["spec"]["suspend"] = json!(false);
    let labels = &mut job["spec"]["template"]["metadata"]["labels"];
    labels[RUN_LABEL] = json!(run.name);
    labels[RUN_UID_LABEL] = json!(run.uid);
}
