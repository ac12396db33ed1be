//! Fixtures for the phase tests: a run and its observations.

use jiff::Timestamp;
use serde_json::json;

use crate::fault::Surroundings;
use crate::object::Object;
use crate::policy::spec::values::Moment;
use crate::run::observed::{
    Backup, Member, Observed, Promise, Sight, Sighting, Subject, ToolState,
};
use crate::run::sanctioned::Sanctioned;
use crate::run::spec::run::ExperimentRunSpec;
use crate::run::spec::status::{
    ChaosObject, ExperimentRunStatus, MemberStatus, PhaseWord, PinnedPod, UndoStatus, UndoWord,
};
use crate::run::state::Run;

/// Returns a run in the `Injecting` phase that drains the node of `pg-1`.
pub(super) fn run(evict: bool, now: Timestamp) -> Run {
    let object = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
        "metadata": {"name": "drill", "namespace": "db"},
        "spec": {"hypothesis": "it holds", "workload": {"kind": "StatefulSet", "name": "pg"},
            "native": {"drain": {"duration": "60s", "evict": evict}}}});
    let object = Object::new(object).unwrap();
    let sanctioned = Sanctioned::compile(&object, Surroundings::NONE).unwrap();
    let undo = UndoStatus {
        what: UndoWord::Uncordon,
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
            phase: PhaseWord::Injecting,
            since: Some(Moment(now)),
            pinned: Some(vec![pinned]),
            before: vec![before],
            undo: vec![undo],
            inject_by: Some(Moment(now)),
            asked_at: Some(Moment(now)),
            ..ExperimentRunStatus::default()
        },
    }
}

/// Returns an observation in which the pod is unchanged.
pub(super) fn seen(put_back: Sight<bool>) -> Observed {
    let member = Member {
        namespace: "db".to_owned(),
        name: "pg-1".to_owned(),
        uid: "uid-1".to_owned(),
        ready: true,
        ..Member::default()
    };
    Observed {
        stopped: None,
        closed: None,
        forbidden: None,
        subject: Sight::Seen(Subject {
            size: 1,
            members: vec![member],
            ..Subject::default()
        }),
        checks: Vec::new(),
        probes: Vec::new(),
        backup: Backup::Never,
        promise: Promise::Held,
        object: Sight::Seen(None),
        put_back: vec![put_back],
        leftovers: Sight::Seen(false),
        last_failure: None,
        chosen: None,
    }
}

/// Returns the run's chaos object after it was created.
pub(super) fn made() -> ChaosObject {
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
pub(super) fn sighting(uid: &str, state: ToolState) -> Sighting {
    Sighting {
        uid: uid.to_owned(),
        own: uid == "it",
        deleting: false,
        state,
        again: false,
    }
}
