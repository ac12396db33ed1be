//! A Job as the fault of a run, such as one that uses up connections or holds a lock.
//!
//! Nothing can pin what a Job does. Policies judge its commands, and the member that the run has chosen.

use serde_json::{Value, json};

use super::{RUN_LABEL, RUN_UID_LABEL, RunRef, Victim};
use crate::base::object::{Object, Unreadable};
use crate::chaos::{Experiment, Namespaces, PodQuery, run_job};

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
    if job
        .annotation(run_job::TAKES_DOWN_ANNOTATION)
        .is_some_and(|scope| !["Pod", "Node"].contains(&scope))
    {
        return Err(job
            .root()
            .get("metadata")
            .get("annotations")
            .get(run_job::TAKES_DOWN_ANNOTATION)
            .unreadable("Pod or Node"));
    }
    let any_pod = PodQuery { namespaces: Namespaces::All, ..PodQuery::default() };
    Ok(Experiment { dormant: false, ..run_job::experiment(job, any_pod) })
}

/// Makes a valid Job start at once, names its target, and labels its pods so that the run waits until they are gone.
pub(super) fn prepare(job: &mut Value, victims: &[Victim<'_>], run: RunRef<'_>) {
    if let Some(Victim { namespace, name, node }) = victims.first() {
        let names: Vec<&str> = victims.iter().map(|victim| victim.name).collect();
        let placeholders = [
            ("$(FIREBREAK_POD)", *name),
            ("$(FIREBREAK_NODE)", *node),
            ("$(FIREBREAK_NAMESPACE)", *namespace),
        ];
        fill_in(job, &placeholders);
        job["metadata"]["annotations"][run_job::TARGET_ANNOTATION] =
            json!(format!("{namespace}/{}", names.join(",")));
    }
    job["spec"]["suspend"] = json!(false);
    let labels = &mut job["spec"]["template"]["metadata"]["labels"];
    labels[RUN_LABEL] = json!(run.name);
    labels[RUN_UID_LABEL] = json!(run.uid);
}

/// Replaces the placeholders for the target in every string.
fn fill_in(value: &mut Value, placeholders: &[(&str, &str)]) {
    match value {
        Value::String(text) => {
            for (placeholder, name) in placeholders {
                *text = text.replace(placeholder, name);
            }
        }
        Value::Array(entries) => entries.iter_mut().for_each(|entry| fill_in(entry, placeholders)),
        Value::Object(fields) => fields.values_mut().for_each(|field| fill_in(field, placeholders)),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
