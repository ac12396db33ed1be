//! The EmergencyStop custom resource.

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::experiment::sanctioned::SubjectSpec;
use crate::api::common::namespaces;
use crate::api::common::values::Rfc3339Time;
use crate::api::policy::Selector;
use crate::base::advice::{Advice, Command, Destination, StoredAdvice};
use crate::base::object::{ObjectRef, group_version};

/// While an EmergencyStop exists, new chaos in its scope is denied and live chaos is ended, whoever
/// created it. Delete it to release the stop.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "EmergencyStop",
    plural = "emergencystops",
    shortname = "estop",
    category = "firebreak",
    status = "EmergencyStopStatus",
    derive = "PartialEq",
    doc = "While an EmergencyStop exists, new chaos in its scope is denied and live chaos is ended.",
    printcolumn = r#"{"name": "Reason", "type": "string", "jsonPath": ".spec.reason"}"#,
    printcolumn = r#"{"name": "Stopping", "type": "integer", "jsonPath": ".status.stopping"}"#,
    printcolumn = r#"{"name": "Stopped", "type": "integer", "jsonPath": ".status.stopped"}"#,
    printcolumn = r#"{"name": "Complete", "type": "boolean", "jsonPath": ".status.complete"}"#,
    printcolumn = r#"{"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}"#
)]
#[serde(rename_all = "camelCase")]
pub struct EmergencyStopSpec {
    /// Human-readable reason for the stop.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    #[schemars(length(max = 1024))]
    pub(crate) reason: String,
    /// Experiments to stop. Defaults to all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) scope: Option<ScopeSpec>,
}

/// Scope of an EmergencyStop. An experiment must match both fields.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ScopeSpec {
    /// Selects experiments that hit pods in these namespaces: a list of names, or a label selector.
    /// If it is unset or invalid, all namespaces are selected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "namespaces::deserialize_or_all")]
    #[schemars(schema_with = "namespaces::schema")]
    pub(crate) namespaces: Option<Selector>,
    /// Selects experiments that hit this database or workload. Defaults to all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) database: Option<SubjectSpec>,
    /// Selects one chaos object, with its parent and siblings, in place of the other fields.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) object: Option<ObjectScope>,
}

/// One chaos object.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
pub(crate) struct ObjectScope {
    /// Kind and API group, such as `PodChaos.chaos-mesh.org`.
    pub(crate) kind: String,
    /// Namespace, unless the kind is cluster-scoped.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) namespace: String,
    /// Name of the object.
    pub(crate) name: String,
    /// If true, this stops nothing. It asks the server to restart the object once, if firebreak has paused
    /// it. `firebreak resume` creates such a request and deletes it again. So does `firebreak stop --delete-pod POD`,
    /// for a pod in which a fault outlasts its stop.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) resume: bool,
}

/// Observed state of an EmergencyStop.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct EmergencyStopStatus {
    /// Number of runs and other chaos objects that have not stopped yet.
    #[serde(default)]
    pub(crate) stopping: u32,
    /// Number of runs and other chaos objects that have stopped.
    #[serde(default)]
    pub(crate) stopped: u32,
    /// Time since which the stop has been in force.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) since: Option<Rfc3339Time>,
    /// Whether all chaos in scope has been confirmed as ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) complete: Option<bool>,
    /// The chaos objects and runs in scope, those that are not yet stopped first. At most 500 are
    /// listed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) objects: Vec<StoppedObject>,
    /// Errors from listing kinds of chaos objects. Chaos of those kinds may still be live.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) unlisted: Vec<String>,
}

/// A chaos object or run in the scope of an EmergencyStop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct StoppedObject {
    /// API version of the object.
    pub(crate) api_version: String,
    /// Kind of the object.
    pub(crate) kind: String,
    /// Namespace of the object, if it has one.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) namespace: String,
    /// Name of the object.
    pub(crate) name: String,
    /// How far it has stopped.
    pub(crate) state: StopState,
    /// What was done to it, or why nothing could be done.
    pub(crate) message: String,
    /// Command that ends it, unless it has stopped or only its tool can go on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) command: Option<String>,
    /// The arguments of that command, from which a client writes it for its own context.
    #[serde(default, skip_serializing_if = "StoredAdvice::is_empty")]
    arguments: StoredAdvice,
}

/// How far a chaos object has stopped.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
pub(crate) enum StopState {
    /// firebreak cannot stop it.
    NotStoppable,
    /// Its tool has not confirmed that it has ended.
    Stopping,
    /// Its tool has confirmed that it has ended.
    Stopped,
}

impl StoppedObject {
    pub(crate) fn new(
        it: &ObjectRef,
        state: StopState,
        message: String,
        command: Option<Command>,
    ) -> Self {
        Self {
            api_version: it.api_version(),
            kind: it.kind.clone(),
            namespace: it.namespace.clone(),
            name: it.name.clone(),
            state,
            message,
            command: command.as_ref().map(Command::for_any_reader),
            arguments: command.map(Advice::from).unwrap_or_default().into(),
        }
    }

    pub(crate) fn set_command(&mut self, command: Option<Command>) {
        self.command = command.as_ref().map(Command::for_any_reader);
        self.arguments = command.map(Advice::from).unwrap_or_default().into();
    }

    /// Writes its command for a reader of a report.
    pub(crate) fn address(&mut self, destination: &Destination) {
        let arguments = std::mem::take(&mut self.arguments).advice();
        match arguments.commands().next() {
            Some(command) => self.command = Some(command.line(destination)),
            // Release 0.6.0 stored only the text, which is right for the current context alone.
            None if destination == Destination::CURRENT => {}
            None => self.command = None,
        }
    }

    pub(crate) fn reference(&self) -> ObjectRef {
        let (group, version) = group_version(&self.api_version);
        ObjectRef {
            group: group.to_owned(),
            version: version.to_owned(),
            kind: self.kind.clone(),
            namespace: self.namespace.clone(),
            name: self.name.clone(),
        }
    }
}
