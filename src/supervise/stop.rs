//! How each kind of chaos is ended, and how its tool confirms that it has ended.

use serde_json::{Value, json};

use super::existing::{ChaosObject, has_running_pods};
use crate::fault::{self, Lifetime, STOP_LABEL, Tool};
use crate::inventory::is_finished;
use crate::object::{Object, ObjectRef};
use crate::run::spec::stop::{StopState, StoppedObject};
use crate::run::state::STOP_REASON;

/// Annotation that says who stopped an object.
pub(crate) const STOPPED_BY: &str = "firebreak.dev/stopped-by";
/// Annotation with the name of the EmergencyStop that stopped an object.
pub(crate) const STOPPED_BY_STOP: &str = "firebreak.dev/emergency-stop";
/// Annotation of an EmergencyStop with the user who created it.
pub(crate) const CREATED_BY: &str = "firebreak.dev/created-by";

/// Who stops an object, and why.
#[derive(Debug, Clone)]
pub(crate) struct StopCause {
    pub(crate) by: String,
    pub(crate) reason: String,
    /// Name of the EmergencyStop, if it is one.
    pub(crate) stop: Option<String>,
}

impl StopCause {
    pub(crate) fn of_stop(stop: &Object) -> Self {
        let name = &stop.reference().name;
        let creator = stop.annotation(CREATED_BY);
        let creator = creator.map_or_else(String::new, |it| format!(", created by {it}"));
        let reason = stop.at(&["spec", "reason"]).and_then(Value::as_str);
        Self {
            by: format!("EmergencyStop {name}{creator}"),
            reason: reason.unwrap_or_default().to_owned(),
            stop: Some(name.clone()),
        }
    }
}

/// A field that stops an object.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Switch {
    path: &'static [&'static str],
    stopped: Value,
    /// The value that starts the object again, if there is one.
    resumed: Option<Value>,
    /// Past participle for messages.
    done: &'static str,
}

/// The way to end one chaos object.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum StopMethod {
    /// Set a field.
    Set(Switch),
    /// Delete the object, because nothing else ends it.
    Delete,
    /// firebreak cannot end it without harming something else, or does not know how.
    Manual {
        why: &'static str,
        /// Arguments of the kubectl command, before and after the object.
        command: [&'static str; 2],
    },
}

const PAUSE: &[&str] = &["metadata", "annotations", fault::PAUSE];
const ABORT: &[&str] = &["metadata", "annotations", "workflow.chaos-mesh.org/abort"];

impl StopMethod {
    pub(crate) fn of(chaos: &ChaosObject<'_>) -> Self {
        let set = |path, stopped: Value, resumed: Option<Value>, done| {
            Self::Set(Switch {
                path,
                stopped,
                resumed,
                done,
            })
        };
        let manual = |why, command| Self::Manual { why, command };
        let (it, active) = (chaos.reference(), Some(json!("active")));
        match (it.group.as_str(), it.kind.as_str()) {
            ("chaos-mesh.org", "Workflow") => set(ABORT, json!("true"), None, "aborted"),
            // Chaos Mesh ignores the pause of a kill, and retries one that has failed.
            ("chaos-mesh.org", kind) if kind != "Schedule" && is_instant(chaos) => Self::Delete,
            ("chaos-mesh.org", _) => set(PAUSE, json!("true"), Some(Value::Null), "paused"),
            ("litmuschaos.io", "ChaosEngine") => {
                set(&["spec", "engineState"], json!("stop"), active, "stopped")
            }
            ("litmuschaos.io", "ChaosSchedule") => {
                set(&["spec", "scheduleState"], json!("halt"), active, "halted")
            }
            // Suspending would leave its steps running. `Stop` ends them and runs the exit handlers.
            ("argoproj.io", "Workflow") => {
                set(&["spec", "shutdown"], json!("Stop"), None, "shut down")
            }
            ("argoproj.io", "CronWorkflow") | ("batch", _) => set(
                &["spec", "suspend"],
                json!(true),
                Some(json!(false)),
                "suspended",
            ),
            ("chaosblade.io", "ChaosBlade") | ("networking.k8s.io", _) => Self::Delete,
            ("", "Pod") if chaos.object.label(STOP_LABEL).is_some() => Self::Delete,
            _ if chaos.tool() == Some(Tool::KubeMonkey) => manual(
                "kube-monkey kills its pods while it is enrolled",
                ["label", " kube-monkey/enabled-"],
            ),
            ("apps", "Deployment" | "ReplicaSet" | "StatefulSet") => manual(
                "firebreak does not scale workloads that it did not create",
                ["scale", " --replicas=0"],
            ),
            _ => manual("firebreak does not delete this kind", ["delete", ""]),
        }
    }

    /// Whether the object has already been asked to stop.
    pub(crate) fn is_requested(&self, object: &Object) -> bool {
        let is_set = matches!(self, Self::Set(it) if object.at(it.path) == Some(&it.stopped));
        let is_terminated = object
            .at(&["spec", "shutdown"])
            .is_some_and(|it| it == "Terminate");
        is_set || is_terminated && fault::acts_through_others(object) || object.is_terminating()
    }

    /// Returns the merge patch that records the cause and, unless the object must be deleted, stops
    /// it.
    pub(crate) fn patch(&self, object: &Object, cause: &StopCause) -> Value {
        let reason = Some(&cause.reason).filter(|it| !it.is_empty());
        let record =
            json!({STOPPED_BY: cause.by, STOP_REASON: reason, STOPPED_BY_STOP: cause.stop});
        let mut patch = json!({"metadata": {"uid": object.uid(), "annotations": record}});
        if let Self::Set(switch) = self {
            set_at(&mut patch, switch.path, switch.stopped.clone());
        }
        patch
    }

    /// Returns the merge patch that starts a stopped object again, if that is possible.
    pub(crate) fn resume_patch(&self, object: &Object) -> Option<Value> {
        let Self::Set(switch) = self else {
            return None;
        };
        let record = json!({STOPPED_BY: null, STOP_REASON: null, STOPPED_BY_STOP: null});
        let mut patch = json!({"metadata": {"uid": object.uid(), "annotations": record}});
        set_at(&mut patch, switch.path, switch.resumed.clone()?);
        Some(patch)
    }

    /// Returns the kubectl command that stops an object.
    pub(crate) fn command(&self, it: &ObjectRef) -> String {
        let object = kubectl_name(it);
        match self {
            Self::Set(Switch {
                path: ["metadata", _, key],
                ..
            }) => format!("kubectl annotate {object} --overwrite {key}=true"),
            Self::Set(switch) => {
                let mut patch = json!({});
                set_at(&mut patch, switch.path, switch.stopped.clone());
                format!("kubectl patch {object} --type merge -p '{patch}'")
            }
            Self::Delete => format!("kubectl delete {object}"),
            Self::Manual {
                command: [verb, rest],
                ..
            } => format!("kubectl {verb} {object}{rest}"),
        }
    }

    /// Describes how far an object has stopped. `error` says why the request to stop it failed.
    pub(crate) fn progress(&self, object: &Object, error: Option<&StopError>) -> StoppedObject {
        let done = match self {
            Self::Set(switch) => switch.done,
            Self::Delete | Self::Manual { .. } => "deleted",
        };
        let (state, message) = match (self, error) {
            (_, Some(it)) if it.is_permanent => (StopState::NotStoppable, it.message.clone()),
            (_, Some(it)) => (StopState::Stopping, format!("{}; retrying", it.message)),
            (Self::Manual { why, .. }, None) if !object.is_terminating() => {
                (StopState::NotStoppable, (*why).to_owned())
            }
            (Self::Set(_), None) if self.is_requested(object) && is_confirmed(object) => {
                (StopState::Stopped, done.to_owned())
            }
            (_, None) => (
                StopState::Stopping,
                format!("{done}, but not yet confirmed as ended"),
            ),
        };
        let it = object.reference();
        let command = (state != StopState::Stopped).then(|| self.command(it));
        StoppedObject::new(it, state, message, command)
    }
}

/// A failed request to stop an object.
#[derive(Debug, Clone)]
pub(crate) struct StopError {
    pub(crate) message: String,
    /// Whether a retry would fail too.
    pub(crate) is_permanent: bool,
}

/// Returns the arguments that name an object to kubectl, quoted for a shell if necessary.
pub(crate) fn kubectl_name(it: &ObjectRef) -> String {
    let quote = |text: String| {
        let is_plain = |c: char| c.is_ascii_alphanumeric() || "-./".contains(c);
        if text.chars().all(is_plain) {
            text
        } else {
            format!("'{}'", text.replace('\'', r"'\''"))
        }
    };
    let resource = format!("{}.{}", it.kind.to_lowercase(), it.group);
    let object = quote(format!("{}/{}", resource.trim_end_matches('.'), it.name));
    match it.namespace.as_str() {
        "" => object,
        namespace => format!("{object} -n {}", quote(namespace.to_owned())),
    }
}

fn is_instant(chaos: &ChaosObject<'_>) -> bool {
    let mut faults = chaos.reading.iter().flatten().flat_map(|it| &it.faults);
    faults.any(|it| it.lifetime == Lifetime::Instant)
}

/// Whether the tool reports that nothing is in effect, for an object that was asked to stop.
fn is_confirmed(object: &Object) -> bool {
    let it = object.reference();
    match (it.group.as_str(), it.kind.as_str()) {
        // The children of a schedule are stopped and confirmed one by one.
        (_, "Schedule" | "ChaosSchedule" | "CronWorkflow" | "CronJob") => true,
        (_, "Workflow" | "ChaosEngine") => is_finished(object),
        ("batch", _) => {
            is_finished(object) || object.has_condition(&["Suspended"]) && !has_running_pods(object)
        }
        _ => {
            let phase = object.at(&["status", "experiment", "desiredPhase"]);
            let mut records = fault::records(object).iter();
            phase.is_some_and(|it| it == "Stop") && records.all(|it| it["phase"] == "Not Injected")
        }
    }
}

fn set_at(patch: &mut Value, path: &[&str], value: Value) {
    *path.iter().fold(patch, |parent, key| &mut parent[*key]) = value;
}
