//! Fixtures for the phase tests: a run and its observations.

use jiff::Timestamp;
use serde_json::json;

use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::run::ExperimentRunSpec;
use crate::api::experiment::status::{
    ChaosObject, ExperimentRunStatus, MemberStatus, PinnedPod, RunPhase, UndoAction, UndoStatus,
};
use crate::base::object::Object;
use crate::chaos::ReferencedObjects;
use crate::run::observed::{
    BackupState, ChaosObjectState, Member, Observation, Observed, RunReservation, RunSubject,
    ToolState,
};
use crate::run::sanctioned::CompiledExperiment;
use crate::run::state::Run;

/// Returns a run in the `Injecting` phase that drains the node of `pg-1`.
pub(super) fn run(evict: bool, now: Timestamp) -> Run {
    let object = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
        "metadata": {"name": "drill", "namespace": "db"},
        "spec": {"hypothesis": "it holds", "workload": {"kind": "StatefulSet", "name": "pg"},
            "native": {"drain": {"duration": "60s", "evict": evict}}}});
    let object = Object::new(object).unwrap();
    let sanctioned = CompiledExperiment::compile(&object, ReferencedObjects::NONE).unwrap();
    let undo = UndoStatus {
        what: UndoAction::Uncordon,
        api_version: "v1".to_owned(),
        kind: "Node".to_owned(),
        namespace: String::new(),
        name: "node-1".to_owned(),
        replicas: None,
        done: false,
    };
    let pinned = PinnedPod {
        namespace: "db".to_owned(),
        name: "pg-1".to_owned(),
        uid: "uid-1".to_owned(),
        primary: false,
        node: "node-1".to_owned(),
    };
    let before = MemberStatus {
        namespace: "db".to_owned(),
        name: "pg-1".to_owned(),
        uid: "uid-1".to_owned(),
        restarts: 0,
        ready: true,
        primary: false,
    };
    Run {
        namespace: "db".to_owned(),
        name: "drill-1".to_owned(),
        uid: "run".to_owned(),
        created: now,
        deleting: false,
        stop_reason: None,
        held: true,
        spec: ExperimentRunSpec::default(),
        plan: sanctioned.plan,
        unapproved: false,
        unreadable: None,
        status: ExperimentRunStatus {
            phase: RunPhase::Injecting,
            since: Some(Rfc3339Time(now)),
            pinned: Some(vec![pinned]),
            before: vec![before],
            undo: vec![undo],
            inject_by: Some(Rfc3339Time(now)),
            asked_at: Some(Rfc3339Time(now)),
            ..ExperimentRunStatus::default()
        },
    }
}

/// Returns an observation in which the pod is unchanged.
pub(super) fn observed(reverted: Observation<bool>) -> Observed {
    let member = Member {
        namespace: "db".to_owned(),
        name: "pg-1".to_owned(),
        uid: "uid-1".to_owned(),
        ready: true,
        ..Member::default()
    };
    Observed {
        probe_failed_at: None,
        started_at: None,
        stopped: None,
        closed: None,
        forbidden: None,
        subject: Observation::Seen(RunSubject {
            size: 1,
            members: vec![member],
            ..RunSubject::default()
        }),
        checks: Vec::new(),
        probes: Vec::new(),
        backup: BackupState::Never,
        promise: RunReservation::Held,
        object: Observation::Seen(None),
        put_back: vec![reverted],
        leftovers: Observation::Seen(false),
        last_failure: None,
        chosen: None,
    }
}

/// Returns the run's chaos object after it was created.
pub(super) fn created_object() -> ChaosObject {
    ChaosObject {
        api_version: "chaos-mesh.org/v1alpha1".to_owned(),
        kind: "NetworkChaos".to_owned(),
        namespace: "db".to_owned(),
        name: "drill-1".to_owned(),
        uid: Some("it".to_owned()),
        object: json!({}),
    }
}

/// Returns the state of an object with the chaos object's name. The UID `it` marks the run's own.
pub(super) fn object_state(uid: &str, state: ToolState) -> ChaosObjectState {
    ChaosObjectState {
        uid: uid.to_owned(),
        own: uid == "it",
        deleting: false,
        state,
        again: false,
        failure: None,
        confirmation: None,
    }
}
