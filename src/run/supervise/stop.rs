//! How each kind of chaos is ended, and how its tool confirms that it has ended.

use serde_json::{Value, json};

use super::attempt::Attempt;
use super::existing::{ChaosObject, ExistingChaos, has_running_pods};
use super::remains::Remains;
use crate::api::stop::{StopState, StoppedObject};
use crate::base::advice::{Command, command};
use crate::base::gitops::FIELD_MANAGER;
use crate::base::identity::AUTHOR;
use crate::base::object::{Object, ObjectRef};
use crate::chaos::{self, Lifetime, PodRules, STOP_LABEL, Tool};
use crate::model::inventory::STOPPED_BY_STOP;
use crate::model::inventory::is_finished;
use crate::run::pin::RUN_UID_LABEL;
use crate::run::state::STOP_REASON;

/// Annotation that says who stopped an object.
pub(crate) const STOPPED_BY: &str = "firebreak.dev/stopped-by";
/// Label of an object that an EmergencyStop has paused. The API server selects by it what to hold while it
/// cannot read the stops.
const HELD_LABEL: &str = "firebreak.dev/stopped";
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
    /// Returns the cause for a stop without an EmergencyStop.
    pub(crate) fn of_user(user: Option<&str>, reason: &str) -> Self {
        let by = format!("firebreak stop, run by {}", user.unwrap_or("a user"));
        Self { by, reason: reason.to_owned(), stop: None }
    }

    pub(crate) fn of_stop(stop: &Object) -> Self {
        let name = &stop.reference().name;
        let creator = stop.annotation(AUTHOR).or(stop.annotation(CREATED_BY));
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
    /// Wait for the tool, which has already been asked to remove it.
    Await,
    /// firebreak cannot end it without harming something else, or does not know how.
    Manual {
        why: &'static str,
        /// Arguments of the kubectl command, before and after the object.
        command: (&'static str, Option<&'static str>),
    },
}

const PAUSE: &[&str] = &["metadata", "annotations", chaos::PAUSE];
const ABORT: &[&str] = &["metadata", "annotations", "workflow.chaos-mesh.org/abort"];

impl StopMethod {
    pub(crate) fn of(chaos: &ChaosObject<'_>) -> Self {
        let set = |path, stopped: Value, resumed: Option<Value>, done| {
            Self::Set(Switch { path, stopped, resumed, done })
        };
        let manual = |why, command| Self::Manual { why, command };
        let it = chaos.reference();
        let active = Some(json!("active"));
        match (it.group.as_str(), it.kind.as_str()) {
            _ if PodRules::of(chaos.object).is_some() => Self::Await,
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
            ("argoproj.io", "CronWorkflow") | ("batch", _) => {
                set(&["spec", "suspend"], json!(true), Some(json!(false)), "suspended")
            }
            ("chaosblade.io", "ChaosBlade") | ("networking.k8s.io", _) => Self::Delete,
            ("", "Pod") if chaos.object.label(STOP_LABEL).is_some() => Self::Delete,
            _ if chaos.tool() == Some(Tool::KubeMonkey) => manual(
                "kube-monkey kills its pods while it is enrolled",
                ("label", Some("kube-monkey/enabled-")),
            ),
            ("apps", "Deployment" | "ReplicaSet" | "StatefulSet") => manual(
                "firebreak does not scale workloads that it did not create",
                ("scale", Some("--replicas=0")),
            ),
            _ => manual("firebreak does not delete this kind", ("delete", None)),
        }
    }

    /// Whether the object has already been asked to stop.
    pub(crate) fn is_requested(&self, object: &Object) -> bool {
        let is_set = matches!(self, Self::Set(it) if object.at(it.path) == Some(&it.stopped));
        let is_terminated = object.at(&["spec", "shutdown"]).is_some_and(|it| it == "Terminate");
        is_set
            || *self == Self::Await
            || is_terminated && chaos::acts_through_others(object)
            || object.is_terminating()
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
            if cause.stop.is_some() {
                patch["metadata"]["labels"] = json!({HELD_LABEL: "true"});
            }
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
        if object.label(HELD_LABEL).is_some() {
            patch["metadata"]["labels"] = json!({HELD_LABEL: null});
        }
        Some(patch)
    }

    /// Returns the kubectl command that stops an object.
    pub(crate) fn command(&self, object: &ObjectRef) -> Command {
        let kubectl = |verb: &str| command!("kubectl {}", verb).object(object);
        match self {
            Self::Set(Switch { path: ["metadata", _, key], .. }) => kubectl("annotate")
                .append(command!("--overwrite {}=true --field-manager {}", key, FIELD_MANAGER)),
            Self::Set(switch) => {
                let mut patch = json!({});
                set_at(&mut patch, switch.path, switch.stopped.clone());
                kubectl("patch").append(command!(
                    "--type merge -p {} --field-manager {}",
                    patch,
                    FIELD_MANAGER
                ))
            }
            Self::Delete | Self::Await => kubectl("delete"),
            Self::Manual { command: (verb, rest), .. } => kubectl(verb).args(rest),
        }
    }

    /// Describes how far an object has stopped, after `attempt` to stop it.
    pub(crate) fn progress(&self, chaos: &ChaosObject<'_>, attempt: &Attempt) -> StoppedObject {
        let object = chaos.object;
        let reference = chaos.reference();
        let is_deleted = object.is_terminating() || *attempt == Attempt::DeletedInstead;
        let done = match self {
            Self::Set(switch) if !is_deleted => switch.done,
            Self::Await => "left over",
            Self::Set(_) | Self::Delete | Self::Manual { .. } => "deleted",
        };
        let own_command = || Some(self.command(reference));
        let (state, message, command) = match (self, attempt) {
            (_, Attempt::Failed(error)) => error.describe(chaos, own_command()),
            (_, Attempt::LeftToParent) => {
                let message = "waiting for its parent to end it".to_owned();
                (StopState::Stopping, message, None)
            }
            (Self::Manual { why, .. }, _) if !is_deleted => {
                (StopState::NotStoppable, (*why).to_owned(), own_command())
            }
            (Self::Set(_), _) if self.is_requested(object) && is_confirmed(chaos) => {
                (StopState::Stopped, done.to_owned(), None)
            }
            (_, Attempt::NotSent | Attempt::Accepted | Attempt::DeletedInstead) => {
                let remains = Remains::of(chaos);
                let message = format!("{done}, but {}", remains.description);
                (StopState::Stopping, message, remains.command)
            }
        };
        StoppedObject::new(reference, state, message, command)
    }
}

/// Returns the command that restarts an object which firebreak has paused, if it can be restarted by
/// itself. A child resumes with its parent, except for the Job of a CronJob.
pub(crate) fn restart_command(
    chaos: &ChaosObject<'_>,
    existing: &ExistingChaos<'_>,
) -> Option<Command> {
    let object = chaos.object;
    let ObjectRef { kind, namespace, name, .. } = chaos.reference();
    let has_parent =
        existing.parent(chaos).is_some_and(|parent| !parent.object.is("batch", "CronJob"))
            || object.label(RUN_UID_LABEL).is_some();
    let is_over = object.is_terminating() || object.is("batch", "Job") && is_finished(object);
    StopMethod::of(chaos).resume_patch(object)?;
    (!has_parent && !is_over).then(|| command!("firebreak resume {}/{}/{}", kind, namespace, name))
}

/// Returns the merge patch that restarts an object, if it is paused and can be restarted by itself.
pub(crate) fn restart_patch(
    chaos: &ChaosObject<'_>,
    existing: &ExistingChaos<'_>,
) -> Option<Value> {
    let method = StopMethod::of(chaos);
    restart_command(chaos, existing)?;
    method.is_requested(chaos.object).then(|| method.resume_patch(chaos.object))?
}

fn is_instant(chaos: &ChaosObject<'_>) -> bool {
    let mut faults = chaos.reading.iter().flatten().flat_map(|it| &it.faults);
    faults.any(|it| it.lifetime == Lifetime::Instant)
}

/// Whether the tool reports that nothing is in effect, for an object that was asked to stop.
fn is_confirmed(chaos: &ChaosObject<'_>) -> bool {
    let object = chaos.object;
    let it = chaos.reference();
    match (it.group.as_str(), it.kind.as_str()) {
        // The children of a schedule are stopped and confirmed one by one.
        (_, "Schedule" | "ChaosSchedule" | "CronWorkflow" | "CronJob") => true,
        (_, "Workflow" | "ChaosEngine") => is_finished(object) && !chaos.has_running_workloads(),
        ("batch", _) => {
            is_finished(object) || object.has_condition(&["Suspended"]) && !has_running_pods(object)
        }
        _ => {
            let phase = object.at(&["status", "experiment", "desiredPhase"]);
            let mut records = chaos::records(object).iter();
            phase.is_some_and(|it| it == "Stop") && records.all(|it| it["phase"] == "Not Injected")
        }
    }
}

fn set_at(patch: &mut Value, path: &[&str], value: Value) {
    *path.iter().fold(patch, |parent, key| &mut parent[*key]) = value;
}
