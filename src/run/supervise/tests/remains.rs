//! Stops that do not go the polite way: a tool refuses, is down, or leaves something behind.

use serde_json::{Value, json};

use super::stop::{progress, stopped};
use super::{
    Cluster, engine, failure, job, kill, merged, network_rules, object, partition, paused, pod,
    recorded, run_of, schedule, step, with_labels, with_status, workflow,
};
use crate::api::stop::StopState;
use crate::run::supervise::attempt::{Attempt, StopError, StopErrorKind};

const NO_DAEMON: &str = "cannot find daemonIP on node a";

fn failed(kind: StopErrorKind) -> Attempt {
    let message = "refused".to_owned();
    Attempt::Failed(StopError { message, kind })
}

fn active(objects: &[Value]) -> Vec<String> {
    let cluster = Cluster::with(objects);
    let existing = cluster.chaos();
    let active = existing.iter().filter(|chaos| chaos.is_active);
    active.map(|chaos| chaos.reference().name.clone()).collect()
}

/// Returns what takes the place of a request for the last object, whose parent is the first.
fn instead_of_request(family: &[Value], of_parent: &Attempt) -> Option<Attempt> {
    let cluster = Cluster::with(family);
    let existing = cluster.chaos();
    let [parent, child] = [family.first(), family.last()]
        .map(|member| existing.get(object(member.unwrap()).reference()).unwrap());
    Attempt::instead_of_request(child, parent, of_parent)
}

#[test]
fn child_is_not_paused_while_its_schedule_would_unpause_it() {
    let child = run_of(&recorded(&failure("s-1"), &[1], "Injected"), &schedule("s"));
    let family = [schedule("s"), child.clone()];
    let held = instead_of_request(&family, &failed(StopErrorKind::Permanent)).unwrap();
    let progress = progress(&[child, schedule("s")], &held);
    assert_eq!((progress.state, progress.command), (StopState::NotStoppable, None));
    assert!(progress.message.contains("Schedule db/s would restart it"));
    assert_eq!(instead_of_request(&family, &Attempt::Accepted), Some(Attempt::LeftToParent));
    // The Schedule was paused earlier, and Chaos Mesh has not passed that on.
    assert_eq!(instead_of_request(&family, &Attempt::NotSent), None);
}

#[test]
fn step_is_not_deleted_while_its_workflow_would_create_it_again() {
    let [node, failure] = step("a", "w", 1);
    let kill = merged(&failure, &json!({"spec": kill("a")["spec"], "status": null}));
    let refused = failed(StopErrorKind::Permanent);
    let with_step = |step| [workflow("w"), node.clone(), step];
    assert_eq!(instead_of_request(&with_step(failure), &refused), None);
    assert!(matches!(instead_of_request(&with_step(kill), &refused), Some(Attempt::Failed(_))));
}

#[test]
fn command_after_a_refusal_is_one_that_chaos_mesh_accepts() {
    let chaos = [recorded(&failure("a"), &[1], "Injected")];
    for (kind, expected) in [
        (
            StopErrorKind::UpdateRefused,
            Some("kubectl --context CONTEXT delete podchaos.chaos-mesh.org/a -n db"),
        ),
        (StopErrorKind::ToolDown, None),
    ] {
        assert_eq!(progress(&chaos, &failed(kind)).command.as_deref(), expected);
    }
}

#[test]
fn failed_recovery_shows_the_error() {
    let mut chaos = paused(&partition("cut"));
    chaos["status"]["experiment"]["desiredPhase"] = json!("Stop");
    chaos["status"]["experiment"]["containerRecords"][0]["events"] =
        json!([{"type": "Failed", "operation": "Recover", "message": NO_DAEMON}]);
    let progress = progress(&[chaos], &Attempt::NotSent);
    assert_eq!(progress.state, StopState::Stopping);
    assert!(progress.message.contains(NO_DAEMON), "{}", progress.message);
    assert_eq!(progress.command, None);
}

#[test]
fn rules_are_live_only_once_no_experiment_accounts_for_them() {
    let rules = network_rules("pg-1", &["cut"]);
    let empty = network_rules("pg-1", &[]);
    assert_eq!(active(&[partition("cut"), rules.clone()]), ["cut"]);
    assert_eq!(active(std::slice::from_ref(&empty)), [""; 0]);
    let unapplied = with_status(&empty, &json!({"failedMessage": NO_DAEMON}));
    for (left, message, command) in [
        (rules, "still in effect", Some(r#"'{"spec":{"iptables":[]}}'"#)),
        (unapplied, NO_DAEMON, None),
    ] {
        assert_eq!(active(std::slice::from_ref(&left)), ["pg-1"]);
        let progress = progress(&[left], &Attempt::NotSent);
        assert_eq!(progress.state, StopState::Stopping);
        assert!(progress.message.contains(message), "{}", progress.message);
        assert_eq!(progress.command.as_deref().and_then(|text| text.rsplit(' ').next()), command);
    }
}

#[test]
fn engine_is_not_stopped_while_its_pods_run() {
    let status = json!({"engineStatus": "stopped"});
    let engine = with_status(&stopped(&engine("e", "role=replica")), &status);
    let running = with_status(&job("experiment"), &json!({"active": 1}));
    for workload in [pod("helper"), running] {
        let objects = [engine.clone(), with_labels(&workload, &json!({"chaosUID": "uid-e"}))];
        assert!(active(&objects).contains(&"e".to_owned()));
        let progress = progress(&objects, &Attempt::NotSent);
        assert_eq!(progress.state, StopState::Stopping);
        assert_eq!(
            progress.command.unwrap(),
            "kubectl --context CONTEXT delete pod,job -n db -l chaosUID=uid-e"
        );
    }
    assert_eq!(progress(&[engine], &Attempt::NotSent).state, StopState::Stopped);
}
