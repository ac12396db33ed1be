//! Parses stored ExperimentRuns and SanctionedExperiments into the types of the run state machine.

use std::sync::Arc;

use jiff::Timestamp;
use kube::Client;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::dynamic::{ApiError, Consistency, DynamicClient, kind_ref, named_ref};
use crate::api::experiment::native::NativeSpec;
use crate::api::experiment::recovery::RecoveryStatus;
use crate::api::experiment::run::ExperimentRunSpec;
use crate::api::experiment::sanctioned::{ApprovalPolicy, SanctionedExperimentSpec};
use crate::api::experiment::status::{ChaosObject, ExperimentRunStatus, RunPhase};
use crate::api::history::{ReportedRun, RunSummary};
use crate::api::policy::GROUP;
use crate::base::identity::{self, APPROVER};
use crate::base::object::{Object, ObjectRef, group_version};
use crate::chaos::ReferencedObjects;
use crate::operators::BackupTool;
use crate::run::availability;
use crate::run::logins::only_read;
use crate::run::narrative::Narrative;
use crate::run::native;
use crate::run::plan::Plan;
use crate::run::sanctioned::{CompiledExperiment, KIND};
use crate::run::state::{FINALIZER, Run, STOP_REASON};
use crate::run::tolerance;

/// API version of firebreak's kinds.
const VERSION: &str = "v1alpha1";
/// Kind of the object that aborts runs.
pub(crate) const EMERGENCY_STOP: &str = "EmergencyStop";
/// Annotation of a run that holds the generation of its SanctionedExperiment.
pub(crate) const GENERATION: &str = "firebreak.dev/generation";
/// Annotation that holds the time at which a user requested a run.
pub(crate) const REQUESTED_AT: &str = "firebreak.dev/asked-for";

/// Reason of a pending run whose message describes what an approval allows.
pub(crate) const AWAITING_APPROVAL: &str = "AwaitingApproval";

/// Start of the timeline entry that names an Exemption that admitted the run.
pub(crate) const EXEMPTED_BY: &str = "admitted by Exemption ";

/// Lists all objects of one of firebreak's kinds, from the API server's watch cache.
pub(crate) async fn list_all(
    client: &DynamicClient,
    kind_name: &str,
) -> Result<Vec<Object>, ApiError> {
    let kind_name = kind_ref(GROUP, VERSION, kind_name, "");
    client.list(&kind_name, "", Consistency::Cached).await
}

/// Returns a reference to an object of one of firebreak's kinds.
pub(crate) fn firebreak_ref(kind_name: &str, namespace: &str, name: &str) -> ObjectRef {
    named_ref(GROUP, VERSION, kind_name, namespace, name)
}

/// Returns a reference to the chaos object of a run.
pub(crate) fn chaos_object_ref(it: &ChaosObject) -> ObjectRef {
    let (group, version) = group_version(&it.api_version);
    named_ref(group, version, &it.kind, &it.namespace, &it.name)
}

/// An ExperimentRun as stored in the API server.
#[derive(Debug, Clone)]
pub(crate) struct StoredRun {
    /// The raw object. It is large, so the cache that it comes from shares it.
    pub(crate) object: Arc<Object>,
    /// The parsed spec.
    pub(crate) spec: ExperimentRunSpec,
    /// The parsed status.
    pub(crate) status: ExperimentRunStatus,
}

/// Returns the names of the Exemptions that a status records.
pub(crate) fn exemptions_of(status: &ExperimentRunStatus) -> impl Iterator<Item = &str> {
    status.timeline.iter().filter_map(|entry| entry.what.strip_prefix(EXEMPTED_BY))
}

impl StoredRun {
    /// Parses an ExperimentRun.
    pub(crate) fn read(object: impl Into<Arc<Object>>) -> Result<Self, String> {
        let object = object.into();
        let status = object.value().get("status").filter(|it| !it.is_null());
        let spec = object.value().get("spec");
        let fallback = |error| spec.and_then(parse_target_only).ok_or(error);
        Ok(Self {
            spec: parse_field(spec, "spec").or_else(fallback)?,
            status: match status {
                None => ExperimentRunStatus::default(),
                some => parse_field(some, "status")?,
            },
            object,
        })
    }

    pub(crate) fn namespace(&self) -> &str {
        &self.object.reference().namespace
    }

    pub(crate) fn name(&self) -> &str {
        &self.object.reference().name
    }

    pub(crate) fn uid(&self) -> &str {
        self.object.uid().unwrap_or_default()
    }

    /// Returns the `resourceVersion`.
    pub(crate) fn resource_version(&self) -> &str {
        resource_version(&self.object)
    }

    /// Returns `metadata.finalizers`.
    pub(crate) fn finalizers(&self) -> Vec<&str> {
        let list = self.object.at(&["metadata", "finalizers"]);
        let list = list.and_then(Value::as_array).into_iter().flatten();
        list.filter_map(Value::as_str).collect()
    }

    pub(crate) fn has_finalizer(&self) -> bool {
        self.finalizers().contains(&FINALIZER)
    }

    /// Whether the run is closed and its finalizer is removed.
    pub(crate) fn is_finished(&self) -> bool {
        self.status.phase == RunPhase::Closed && !self.has_finalizer()
    }

    pub(crate) fn created(&self) -> Timestamp {
        created(&self.object).unwrap_or(Timestamp::UNIX_EPOCH)
    }

    /// Whether the run was restored from a backup, or copied in another way.
    fn is_copy(&self) -> bool {
        self.requested_at() < self.created()
            || BackupTool::all()
                .filter_map(|tool| tool.restored_label)
                .any(|label| self.object.label(label).is_some())
    }

    /// Returns the time at which the run was requested. A copy, such as one restored from a backup
    /// of its namespace, keeps the time of the original, so that the fault is not injected again.
    fn requested_at(&self) -> Timestamp {
        let first = self.object.annotation(REQUESTED_AT);
        let first: Option<Timestamp> = first.and_then(|it| it.parse().ok());
        first.map_or(self.created(), |first| first.min(self.created()))
    }

    pub(crate) fn summary(&self) -> ReportedRun {
        let mut summary =
            RunSummary::new(self.object.reference(), self.created(), &self.spec, &self.status);
        if let Some(approver) = self.object.annotation(APPROVER) {
            summary.approved_by = Some(approver.to_owned());
        }
        ReportedRun {
            recovery_deadline_seconds: self
                .status
                .recovery
                .as_ref()
                .map(RecoveryStatus::allowed_seconds),
            requester: self.object.annotation(identity::REQUESTER).map(str::to_owned),
            exemptions: exemptions_of(&self.status).map(str::to_owned).collect(),
            ..ReportedRun::new(summary, availability::is_unmeasured(&self.spec, &self.status))
        }
    }

    pub(crate) fn narrative(&self) -> Narrative<'_> {
        Narrative::new(&self.spec, &self.status)
    }

    /// Names the approver for display.
    pub(crate) fn approver(&self) -> Option<String> {
        identity::describe(self.object.annotation(APPROVER), self.spec.approved_by.as_deref())
    }

    /// Returns the names of the Exemptions that admitted the run.
    pub(crate) fn exemptions(&self) -> Vec<&str> {
        exemptions_of(&self.status).collect()
    }

    /// Returns the description of what an approval allows, while the run waits for one.
    pub(crate) fn approval_request(&self) -> Option<&str> {
        approval_request(&self.status)
    }

    /// Returns the frozen experiment as an object.
    pub(crate) fn frozen_object(&self) -> Result<Object, String> {
        let value = json!({
                "apiVersion": format!("{GROUP}/{VERSION}"), "kind": KIND,
                "metadata": {"name": self.spec.experiment, "namespace": self.namespace()},
                "spec": self.object.at(&["spec", "frozen"]),
        });
        Object::new(value).map_err(|error| error.to_string())
    }

    /// Whether the run starts only once a user approves it.
    pub(crate) fn awaits_approval(&self) -> bool {
        let is_required =
            self.experiment().is_some_and(|it| it.approval == ApprovalPolicy::Required);
        let is_pending = self.status.phase == RunPhase::Pending && !self.spec.abort;
        let is_missing = is_required && !self.spec.dry_run && self.spec.approved_by.is_none();
        is_pending && (is_missing || self.approval_request().is_some())
    }

    /// Returns the experiment spec that was frozen when the run was created.
    pub(crate) fn experiment(&self) -> Option<&SanctionedExperimentSpec> {
        self.spec.frozen.as_deref()
    }
}

/// Returns the description of what an approval allows, while a run waits for one.
pub(crate) fn approval_request(status: &ExperimentRunStatus) -> Option<&str> {
    match (status.phase, status.reason.as_deref()) {
        (RunPhase::Pending, Some(AWAITING_APPROVAL)) => status.message.as_deref(),
        _ => None,
    }
}

/// Returns the `resourceVersion` of an object.
pub(crate) fn resource_version(object: &Object) -> &str {
    let version = object.at(&["metadata", "resourceVersion"]);
    version.and_then(Value::as_str).unwrap_or_default()
}

/// Parses the status of an object. Returns the default if it is missing or invalid.
pub(crate) fn status<T: DeserializeOwned + Default>(object: &Object) -> T {
    let status = object.value().get("status").cloned();
    let status = status.and_then(|it| serde_json::from_value(it).ok());
    status.unwrap_or_default()
}

/// Compiles a SanctionedExperiment.
///
/// # Errors
/// Returns all validation errors, joined into one message.
pub(crate) fn compile(
    object: &Object,
    referenced: &ReferencedObjects,
) -> Result<CompiledExperiment, String> {
    CompiledExperiment::compile(object, referenced).map_err(|errors| {
        let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
        errors.join("; ")
    })
}

/// Returns the `creationTimestamp` of an object.
pub(crate) fn created(object: &Object) -> Option<Timestamp> {
    let created = object.at(&["metadata", "creationTimestamp"])?.as_str()?;
    created.parse().ok()
}

fn parse_field<T: DeserializeOwned>(value: Option<&Value>, field: &str) -> Result<T, String> {
    let value = value.cloned().unwrap_or(Value::Null);
    serde_json::from_value(value).map_err(|error| format!("{field}: {error}"))
}

/// Parses the spec of a run whose experiment was frozen by another firebreak version and cannot be
/// parsed by this one. Only the target is retained: nothing can be injected from it, and an active
/// fault is reverted.
fn parse_target_only(spec: &Value) -> Option<ExperimentRunSpec> {
    let frozen = spec.get("frozen")?;
    let database = frozen.get("database");
    let workload = frozen.get("workload");
    let mut spec = spec.clone();
    spec["frozen"] = json!({"hypothesis": "", "database": database, "workload": workload});
    serde_json::from_value(spec).ok()
}

/// A stored run with its compiled plan.
#[derive(Debug, Clone)]
pub(crate) struct LoadedRun {
    /// The run as stored.
    pub(crate) stored: StoredRun,
    /// The run as input to the state machine.
    pub(crate) run: Run,
    /// The frozen experiment spec.
    pub(crate) spec: SanctionedExperimentSpec,
    /// The compiled experiment, or the reason why it no longer compiles.
    pub(crate) sanctioned: Result<CompiledExperiment, String>,
}

impl LoadedRun {
    /// Loads a run. Returns `None` if its experiment is not frozen yet.
    pub(crate) fn load(stored: StoredRun, referenced: &ReferencedObjects) -> Option<Self> {
        let mut spec = stored.experiment()?.clone();
        let sanctioned = compile_frozen(&stored, referenced);
        let approved = match spec.approval {
            ApprovalPolicy::Never => true,
            ApprovalPolicy::Once | ApprovalPolicy::Required => stored.spec.approved_by.is_some(),
        };
        let mut plan = match &sanctioned {
            Ok(sanctioned) => sanctioned.plan.clone(),
            // Any fault that the run injected must be reverted, even if its experiment no longer
            // compiles.
            Err(_) => Plan::new(&spec, &empty_experiment(&stored)),
        };
        tolerance::widen(&mut spec, &mut plan);
        if stored.is_copy() && stored.status.phase == RunPhase::Pending {
            plan.starting_deadline = std::time::Duration::ZERO;
        }
        if stored.spec.dry_run {
            only_read(&mut spec);
        }
        let run = Run {
            namespace: stored.namespace().to_owned(),
            name: stored.name().to_owned(),
            uid: stored.uid().to_owned(),
            created: stored.requested_at(),
            deleting: stored.object.is_terminating(),
            stop_reason: stored.object.annotation(STOP_REASON).map(str::to_owned),
            held: stored.has_finalizer(),
            spec: stored.spec.clone(),
            plan,
            unapproved: !approved,
            unreadable: sanctioned.as_ref().err().cloned(),
            status: stored.status.clone(),
        };
        Some(Self { stored, run, spec, sanctioned })
    }
}

/// Compiles the frozen experiment from the raw object, so that fields written by another version
/// are reported.
fn compile_frozen(
    stored: &StoredRun,
    referenced: &ReferencedObjects,
) -> Result<CompiledExperiment, String> {
    compile(&stored.frozen_object()?, referenced)
}

/// Returns an experiment without faults.
fn empty_experiment(stored: &StoredRun) -> crate::chaos::Experiment {
    native::experiment(&NativeSpec::default(), stored.object.reference(), &[])
}

/// Lists all SanctionedExperiments.
///
/// # Errors
/// Returns the API server's message if the list fails.
pub(crate) async fn list_experiments(client: Client) -> Result<Vec<Object>, String> {
    let found = list_all(&DynamicClient::new(client), KIND).await;
    found.map_err(|failure| failure.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(spec: &Value) -> StoredRun {
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-1", "namespace": "db", "uid": "u", "resourceVersion": "7",
                "creationTimestamp": "2026-10-01T10:00:00Z", "finalizers": ["firebreak.dev/run"]},
            "spec": spec});
        StoredRun::read(Object::new(value).unwrap()).unwrap()
    }

    #[test]
    fn run_is_loaded_with_its_frozen_experiment() {
        let frozen = json!({"hypothesis": "it comes back",
            "workload": {"kind": "StatefulSet", "name": "ledger"},
            "native": {"podDelete": {}}, "approval": "Required"});
        let stored = run(&json!({"experiment": "drill", "frozen": frozen}));
        assert!(stored.has_finalizer() && !stored.is_finished());
        let loaded = LoadedRun::load(stored, ReferencedObjects::NONE).unwrap();
        assert!(loaded.sanctioned.is_ok());
        assert!(loaded.run.unapproved && loaded.run.held);
        assert_eq!(loaded.run.plan.lasts, None);
    }

    #[test]
    fn unfrozen_run_is_not_loaded_but_invalid_run_is() {
        let bare = run(&json!({"experiment": "drill"}));
        assert!(LoadedRun::load(bare, ReferencedObjects::NONE).is_none());
        let frozen =
            json!({"hypothesis": "", "workload": {"kind": "StatefulSet", "name": "ledger"}});
        let stored = run(&json!({"experiment": "drill", "frozen": frozen}));
        let loaded = LoadedRun::load(stored, ReferencedObjects::NONE).unwrap();
        assert!(loaded.sanctioned.is_err());
    }

    #[test]
    fn run_frozen_by_another_version_is_loaded_as_unreadable() {
        let frozen = json!({"hypothesis": "it comes back", "new": true, "native": {"podDelete": {}},
            "workload": {"kind": "StatefulSet", "name": "ledger"}});
        let stored = run(&json!({"experiment": "drill", "frozen": frozen}));
        let loaded = LoadedRun::load(stored, ReferencedObjects::NONE).unwrap();
        let error = loaded.run.unreadable.unwrap();
        assert!(error.starts_with("spec.new: unknown field `new`"), "{error}");
        assert_eq!(loaded.spec.workload.unwrap().name, "ledger");
        let other = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-2"}, "spec": {"experiment": "drill", "new": true}});
        assert!(StoredRun::read(Object::new(other).unwrap()).is_err());
    }
}
