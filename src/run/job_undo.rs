//! What remains of a Job's fault once its pods are gone, and the second Job that undoes it.
//!
//! A trap in the Job's own script does not run when its container is killed, so it is no evidence that a change is gone.

use serde_json::{Value, json};

use super::observed::{Check, ToolState};
use super::pin::{RUN_LABEL, RUN_UID_LABEL};
use crate::api::experiment::status::{ChaosObject, CheckOutcome};
use crate::base::object::Object;
use crate::chaos::run_job::{NOTHING_TO_UNDO, TARGET_ANNOTATION, UNDO_ANNOTATION, undo_pod};

/// Annotation of a Job that says how a person undoes its change.
const REPAIR_ANNOTATION: &str = "firebreak.dev/repair";

/// Name of the check that holds the result of the undo.
pub(crate) const CHECK: &str = "Undo";

const DEADLINE_SECONDS: u32 = 90;
const RETRIES: u32 = 2;
/// The finished Job stays this long for its log.
const KEPT_SECONDS: u32 = 3600;

/// The Job that a run has created from its template.
#[derive(Clone, Copy)]
pub(crate) struct FaultJob<'a>(&'a ChaosObject);

impl<'a> FaultJob<'a> {
    /// Returns `None` for any other chaos object, and for the Job of a native fault.
    pub(crate) fn of(object: Option<&'a ChaosObject>) -> Option<Self> {
        let job = Self(object.filter(|object| object.kind == "Job")?);
        job.annotation(TARGET_ANNOTATION).map(|_| job)
    }

    fn annotation(self, key: &str) -> Option<&'a str> {
        self.0.object["metadata"]["annotations"][key].as_str()
    }

    /// Whether it declares that its fault ends with its pods.
    pub(crate) fn leaves_nothing(self) -> bool {
        self.annotation(UNDO_ANNOTATION) == Some(NOTHING_TO_UNDO)
    }

    /// Returns its repair. As in the container's own command, `$(NAME)` stands for an environment variable.
    pub(crate) fn repair(self) -> Option<String> {
        let mut repair = self.annotation(REPAIR_ANNOTATION)?.trim().to_owned();
        let variables =
            self.0.object["spec"]["template"]["spec"]["containers"][0]["env"].as_array();
        for variable in variables.into_iter().flatten() {
            if let (Some(name), Some(value)) =
                (variable["name"].as_str(), variable["value"].as_str())
            {
                repair = repair.replace(&format!("$({name})"), value);
            }
        }
        Some(repair)
    }

    /// Returns the Job that runs its undo script, in a pod like its own.
    pub(crate) fn undo(self, run_uid: &str) -> Option<ChaosObject> {
        let mut pod = undo_pod(&self.0.object)?;
        // The run deletes whatever has this label.
        pod.pointer_mut("/metadata/labels").and_then(Value::as_object_mut)?.remove(RUN_UID_LABEL);
        let name = format!("undo-{run_uid}");
        let labels = json!({RUN_LABEL: self.0.object["metadata"]["labels"][RUN_LABEL]});
        let object = json!({"apiVersion": "batch/v1", "kind": "Job",
            "metadata": {"namespace": self.0.namespace, "name": name, "labels": labels},
            "spec": {"activeDeadlineSeconds": DEADLINE_SECONDS, "backoffLimit": RETRIES,
                "ttlSecondsAfterFinished": KEPT_SECONDS, "template": pod}});
        Some(ChaosObject { name, uid: None, object, ..self.0.clone() })
    }
}

/// Returns the result of the Job that runs an undo script.
pub(crate) fn check(undo: &Object) -> Check {
    let reference = undo.reference();
    let result = match super::tool::object_state(undo, "", None).state {
        ToolState::Over if undo.has_condition(&["Complete"]) => CheckOutcome::Good,
        ToolState::Beginning | ToolState::InEffect => CheckOutcome::Waiting,
        ToolState::Over | ToolState::Stopped | ToolState::Void | ToolState::Failed(_) => {
            CheckOutcome::Bad
        }
    };
    let seen = format!("see the log of Job {}/{}", reference.namespace, reference.name);
    Check { name: CHECK.to_owned(), result, seen }
}
