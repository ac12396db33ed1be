//! The patch, command and progress of a stop, for each kind of chaos.

use serde_json::{Value, json};

use super::{
    Cluster, argo_workflow, blade, chaos_schedule, chaoskube, condition, cron_job, cron_workflow,
    emergency_stop, engine, failure, job, kill, labelled, merged, network_policy, now, object,
    paused, recorded, schedule, with_spec, with_status, workflow,
};
use crate::api::stop::{StopState, StoppedObject};
use crate::base::advice::Command;
use crate::base::advice::Destination;
use crate::base::request::{Operation, Request, User};
use crate::guard::judge::{Decision, judge};
use crate::guard::policy::{PolicySet, Reason};
use crate::model::inventory::STOPPED_BY_STOP;
use crate::run::state::STOP_REASON;
use crate::run::supervise::attempt::{Attempt, StopError, StopErrorKind};
use crate::run::supervise::stop::{STOPPED_BY, StopCause, StopMethod, restart_patch};

fn method(chaos: &Value) -> StopMethod {
    let cluster = Cluster::with(std::slice::from_ref(chaos));
    StopMethod::of(cluster.chaos().get(object(chaos).reference()).unwrap())
}

/// Returns the object after the patch of a stop.
pub(super) fn stopped(chaos: &Value) -> Value {
    let annotations = json!({"firebreak.dev/created-by": "jane"});
    let stop = emergency_stop(&json!({"reason": "outage"}));
    let stop = object(&merged(&stop, &json!({"metadata": {"annotations": annotations}})));
    merged(chaos, &method(chaos).patch(&object(chaos), &StopCause::of_stop(&stop)))
}

/// Returns how far the first of these objects has stopped.
pub(super) fn progress(objects: &[Value], attempt: &Attempt) -> StoppedObject {
    let cluster = Cluster::with(objects);
    let existing = cluster.chaos();
    let chaos = existing.get(object(&objects[0]).reference()).unwrap();
    StopMethod::of(chaos).progress(chaos, attempt)
}

fn state(chaos: &Value) -> StopState {
    let progress = progress(std::slice::from_ref(chaos), &Attempt::Accepted);
    let request = method(chaos).command(object(chaos).reference());
    let request = request.line(Destination::UNKNOWN);
    match progress.state {
        StopState::Stopped => assert_eq!(progress.command, None),
        StopState::Stopping => {
            assert_ne!(progress.command, Some(request), "already applied");
        }
        StopState::NotStoppable => assert_eq!(progress.command, Some(request)),
    }
    progress.state
}

/// A kind of chaos that is stopped by setting a field.
struct Case {
    chaos: Value,
    /// JSON pointer of the field.
    field: &'static str,
    value: Value,
    /// The status with which the tool confirms the stop, if it has to.
    confirmation: Option<Value>,
    is_resumable: bool,
}

fn cases() -> Vec<Case> {
    const PAUSE: &str = "/metadata/annotations/experiment.chaos-mesh.org~1pause";
    const ABORT: &str = "/metadata/annotations/workflow.chaos-mesh.org~1abort";
    let case = |chaos, field, value, confirmation, is_resumable| Case {
        chaos,
        field,
        value,
        confirmation,
        is_resumable,
    };
    let injected = recorded(&failure("a"), &[1], "Injected");
    let recovered = recorded(&injected, &[1], "Not Injected")["status"].clone();
    let engine = with_status(&engine("a", "role=replica"), &json!({"engineStatus": "initialized"}));
    let aborted = Some(json!({"engineStatus": "stopped"}));
    let job = with_status(&labelled(&job("a")), &json!({"active": 1}));
    let idle = merged(&condition("Suspended"), &json!({"active": 0}));
    let argo = labelled(&argo_workflow("a"));
    let failed = json!({"phase": "Failed"});
    let suspend = "/spec/suspend";
    let done = Some(condition("Accomplished"));
    vec![
        case(injected, PAUSE, json!("true"), Some(recovered), true),
        case(schedule("a"), PAUSE, json!("true"), None, true),
        case(workflow("a"), ABORT, json!("true"), done, false),
        case(engine, "/spec/engineState", json!("stop"), aborted, true),
        case(chaos_schedule("a"), "/spec/scheduleState", json!("halt"), None, true),
        case(argo, "/spec/shutdown", json!("Stop"), Some(failed), false),
        case(labelled(&cron_workflow("a")), suspend, json!(true), None, true),
        case(labelled(&cron_job("a")), suspend, json!(true), None, true),
        case(job, suspend, json!(true), Some(idle), true),
    ]
}

/// Judges an update during a stop, under a policy that denies all chaos. Returns the reasons of a
/// denial.
fn denial(old: &Value, new: &Value) -> Vec<Reason> {
    let cluster = Cluster::with(&[old.clone(), emergency_stop(&json!({}))]);
    let policy = object(&json!({"apiVersion": super::FIREBREAK, "kind": "BlastRadiusPolicy",
        "metadata": {"name": "p"}, "spec": {"limits": {"protected": true}}}));
    let request = Request {
        operation: Operation::Update,
        old_object: Some(object(old)),
        ..Request::create(object(new), User::named("jane"))
    };
    let policies = PolicySet::compile([&policy]).unwrap();
    let verdict = judge(&cluster.inventory, &policies, &request, now());
    let violations = verdict.violations.iter().filter(|_| verdict.decision == Decision::Deny);
    violations.map(|violation| violation.reason).collect()
}

#[test]
fn patch_sets_the_tools_field_and_records_the_cause() {
    for Case { chaos, field, value, .. } in cases() {
        let after = stopped(&chaos);
        assert_eq!(after.pointer(field), Some(&value), "{after}");
        let method = method(&chaos);
        let after = object(&after);
        assert!(!method.is_requested(&object(&chaos)) && method.is_requested(&after), "{chaos}");
        assert_eq!(
            [STOPPED_BY, STOP_REASON, STOPPED_BY_STOP].map(|it| after.annotation(it)),
            ["EmergencyStop incident, created by jane", "outage", "incident"].map(Some)
        );
    }
}

#[test]
fn patch_is_admitted_during_a_stop() {
    let deleted = [kill("a"), blade("a"), labelled(&network_policy("a"))];
    for chaos in cases().into_iter().map(|it| it.chaos).chain(deleted) {
        assert_eq!(denial(&chaos, &stopped(&chaos)), [], "{chaos}");
    }
}

#[test]
fn object_is_stopped_only_once_its_tool_confirms() {
    for Case { chaos, confirmation, .. } in cases() {
        assert_eq!(state(&chaos), StopState::Stopping, "{chaos}");
        let mut after = stopped(&chaos);
        if let Some(status) = confirmation {
            assert_eq!(state(&after), StopState::Stopping, "{after}");
            after = with_status(&after, &status);
        }
        assert_eq!(state(&after), StopState::Stopped, "{after}");
    }
}

#[test]
fn partial_recovery_is_not_a_confirmation() {
    let mut experiment = paused(&recorded(&failure("a"), &[1, 2], "Not Injected"));
    experiment["status"]["experiment"]["containerRecords"][1]["phase"] = json!("Injected/Wait");
    let job = with_status(&stopped(&labelled(&job("a"))), &condition("Suspended"));
    for chaos in [experiment, with_status(&job, &json!({"terminating": 1}))] {
        assert_eq!(state(&chaos), StopState::Stopping, "{chaos}");
    }
}

#[test]
fn resume_patch_undoes_the_stop_and_is_denied_while_the_stop_exists() {
    for Case { chaos, is_resumable, confirmation, .. } in cases() {
        let before = with_status(&stopped(&chaos), &confirmation.unwrap_or_else(|| json!({})));
        let patch = method(&chaos).resume_patch(&object(&before));
        assert_eq!(patch.is_some(), is_resumable, "{chaos}");
        let Some(after) = patch.map(|it| merged(&before, &it)) else {
            continue;
        };
        assert!(!method(&chaos).is_requested(&object(&after)), "{after}");
        assert_eq!(after["metadata"]["annotations"], json!({}));
        assert!(denial(&before, &after).contains(&Reason::EmergencyStop), "{after}");
    }
}

#[test]
fn chaos_that_cannot_be_paused_is_deleted_and_is_stopping_until_it_is_gone() {
    let deletion = json!({"metadata": {"deletionTimestamp": "2026-11-21T10:00:00Z"}});
    for chaos in [kill("a"), paused(&kill("a")), blade("a"), labelled(&network_policy("a"))] {
        assert_eq!(method(&chaos), StopMethod::Delete, "{chaos}");
        assert!(!method(&chaos).is_requested(&object(&chaos)));
        assert_eq!(method(&chaos).resume_patch(&object(&chaos)), None);
        assert_eq!(state(&merged(&chaos, &deletion)), StopState::Stopping);
    }
}

/// `Stop` would run the exit handlers that the user has chosen to skip.
#[test]
fn terminated_argo_workflow_is_not_patched_again() {
    let chaos = with_spec(&labelled(&argo_workflow("a")), &json!({"shutdown": "Terminate"}));
    assert!(method(&chaos).is_requested(&object(&chaos)));
}

#[test]
fn chaoskube_and_permanent_errors_are_not_stoppable() {
    let chaoskube = chaoskube("a");
    assert_eq!(state(&chaoskube), StopState::NotStoppable);
    for (kind, expected) in [
        (StopErrorKind::Permanent, StopState::NotStoppable),
        (StopErrorKind::Transient, StopState::Stopping),
    ] {
        let message = "forbidden".to_owned();
        let progress = progress(&[schedule("a")], &Attempt::Failed(StopError { message, kind }));
        assert_eq!(progress.state, expected);
        assert!(progress.message.contains("forbidden") && progress.command.is_some());
    }
}

#[test]
fn command_stops_the_object_with_kubectl() {
    for (chaos, expected) in [
        (
            failure("a"),
            "annotate podchaos.chaos-mesh.org/a -n db --overwrite experiment.chaos-mesh.org/pause=true --field-manager firebreak",
        ),
        (
            workflow("a"),
            "annotate workflow.chaos-mesh.org/a -n db --overwrite workflow.chaos-mesh.org/abort=true --field-manager firebreak",
        ),
        (
            engine("a", "role=replica"),
            r#"patch chaosengine.litmuschaos.io/a -n db --type merge -p '{"spec":{"engineState":"stop"}}' --field-manager firebreak"#,
        ),
        (
            labelled(&job("a")),
            r#"patch job.batch/a -n db --type merge -p '{"spec":{"suspend":true}}' --field-manager firebreak"#,
        ),
        (blade("a"), "delete chaosblade.chaosblade.io/a"),
        (chaoskube("a"), "scale deployment.apps/a -n db --replicas=0"),
    ] {
        let command = method(&chaos).command(object(&chaos).reference());
        assert_eq!(command.plain(), format!("kubectl {expected}"));
    }
}

#[test]
fn name_of_an_object_is_quoted_for_a_shell() {
    for (name, expected) in [
        ("a.b-1", "pod/a.b-1 -n db"),
        ("a b;$c", "'pod/a b;$c' -n db"),
        ("it's", r#""pod/it's" -n db"#),
    ] {
        let command = Command::default().object(object(&super::pod(name)).reference());
        assert_eq!(command.plain(), expected);
    }
}

#[test]
fn suspended_job_of_a_cron_job_is_restarted_too() {
    let suspended = |object: &Value| with_spec(object, &json!({"suspend": true}));
    let parent = suspended(&labelled(&cron_job("nightly")));
    let child = suspended(&super::owned(&job("nightly-1"), &parent));
    let cluster = Cluster::with(&[parent, child]);

    let existing = cluster.chaos();
    let restarted = existing.iter().filter_map(|chaos| restart_patch(chaos, &existing));
    assert_eq!(restarted.filter(|patch| patch["spec"]["suspend"] == false).count(), 2);
}
