//! Tests sanctioned experiments on a real API server: pods that KWOK simulates are killed and
//! recover, and the leader is killed in the middle of a run.

use std::time::Duration;

use serde_json::{Value, json};

use crate::harness::audit::ACCOUNT;
use crate::harness::balancer::Mode;
use crate::harness::{Bed, stays, until};
use crate::support::guarded::{PLACE, PODS};
use crate::support::operators::with_storage;
use crate::support::runs::{DEADLINE, RUN_UID, Runs, binding, recovery, text};
use crate::support::tools::Mood;
use crate::tool_failures::{failure, lasting, spec};

/// Annotation on a chaos object that holds the fence of its run.
const FENCE: &str = "firebreak.dev/fence";
const RUN: &str = "firebreak.dev/run";

/// Returns a spec that deletes one pod.
fn delete() -> Value {
    json!({"native": {"podDelete": {"count": 1}}})
}

pub(crate) fn a_pod_is_deleted_comes_back_and_its_recovery_is_measured(runs: &Runs<'_>) {
    let name = "drill";
    runs.begin(name, &delete());
    let run = runs.ends(name, ("Passed", "Recovered"));
    let took = run.pointer("/status/recovery/seconds/high");
    assert!(
        took.is_some_and(|took| took.as_u64() <= Some(DEADLINE)),
        "{run:#}"
    );
    assert_eq!(run["status"]["pinned"].as_array().map(Vec::len), Some(1));
    runs.bed().all_ready(PLACE, name, PODS);
    let after = runs.pods(name);
    for member in run["status"]["before"]
        .as_array()
        .expect("status.before lists the members")
    {
        let (pod, uid) = (text(member, "/name"), text(member, "/uid"));
        let stayed = after.iter().any(|it| it.0 == pod && it.1 == uid);
        assert_eq!(stayed, text(&run, "/status/pinned/0/name") != pod, "{pod}");
    }
    runs.leaves_nothing(name);
}

pub(crate) fn what_only_says_that_it_is_of_a_run_is_denied(runs: &Runs<'_>) {
    let name = "fenced";
    let mut forged = failure(name);
    let mut denied = |labels: Value, fence: &str| {
        forged["metadata"] = json!({"name": "forged", "namespace": PLACE, "labels": labels,
            "annotations": {FENCE: fence}});
        let refused = runs
            .bed()
            .create(&forged, "podchaos")
            .expect_err("a forged object must be denied");
        assert!(refused.contains("NotOfItsRun"), "{refused}");
    };
    denied(json!({RUN: "nobody", RUN_UID: "nobody"}), "made-up");
    // It is also denied while the run exists, even with the run's own UID and fence.
    runs.begin(name, &lasting(spec(failure, name, Mood::Prompt)));
    let run = runs.reaches(name, &["Injecting"]);
    let own = json!({RUN: name, RUN_UID: run["metadata"]["uid"]});
    for fence in ["made-up", text(&run, "/status/fence")] {
        denied(own.clone(), fence);
    }
    runs.abort(name);
    runs.ends(name, ("Aborted", "UserAbort"));
}

pub(crate) fn a_run_that_is_deleted_is_ended_and_leaves_nothing(runs: &Runs<'_>) {
    let name = "deleted";
    runs.begin(name, &lasting(spec(failure, name, Mood::Prompt)));
    runs.reaches(name, &["Active"]);
    let path = format!("/apis/firebreak.dev/v1alpha1/namespaces/{PLACE}/experimentruns/{name}");
    runs.bed()
        .request(("DELETE", &path), None)
        .expect("the run is deleted");
    let story = runs.until(name, "is gone", |it| it.gone);
    assert_eq!(
        text(&story.run, "/status/reason"),
        "UserAbort",
        "{:#}",
        story.run
    );
    runs.leaves_nothing(name);
    runs.bed().all_ready(PLACE, name, PODS);
}

pub(crate) fn nothing_is_injected_by_who_may_not(runs: &Runs<'_>) {
    // firebreak may inject only in another namespace.
    let (bed, place, name) = (runs.bed(), "elsewhere", "denied");
    bed.namespace(place);
    runs.begin_in((place, name), &delete());
    runs.reaches(name, &["Preflight"]);
    let pods = || bed.pods(place, "app=denied");
    bed.all_ready(place, name, PODS);
    let before = pods();
    runs.ends(name, ("Skipped", "Denied"));
    stays(Duration::from_secs(3), || {
        if pods() == before {
            Ok(())
        } else {
            Err("a pod was hit".to_owned())
        }
    });
    bed.forget(place);
}

pub(crate) fn a_namespace_goes_although_something_runs_in_it(runs: &Runs<'_>) {
    let (bed, place, name) = (runs.bed(), "leaving", "left");
    bed.namespace(place);
    bed.apply(binding(Some(place)).to_string());
    runs.begin_in(
        (place, name),
        &json!({"native": {"partition": {"duration": "10m"}},
        "recovery": {"deadline": "10s", "stableFor": "2s", "poll": "2s"}}),
    );
    runs.reaches(name, &["Active"]);
    bed.forget(place);
    assert!(
        runs.until(name, "is gone", |it| it.gone)
            .has_been("Reverting")
    );
}

pub(crate) fn an_emergency_stop_ends_what_runs_and_nothing_starts(bed: &Bed) {
    let runs = Runs::start(bed, 1, None);
    let name = "drill";
    runs.begin(name, &lasting(spec(failure, name, Mood::Prompt)));
    runs.reaches(name, &["Active"]);
    // Make the webhook unreachable: an emergency stop must not depend on it.
    runs.guarded.guards.balancer.set_mode(Mode::Refuse);
    let refused = bed.create(&crate::support::guarded::chaos("another", 1), "podchaos");
    let refused = refused.expect_err("creation must fail while the webhook is down");
    assert!(refused.contains("failed calling webhook"), "{refused}");
    bed.apply(
        "apiVersion: firebreak.dev/v1alpha1\nkind: EmergencyStop\nmetadata: {name: incident}\n\
         spec: {reason: an incident}\n",
    );
    runs.ends(name, ("Aborted", "EmergencyStop"));
    runs.leaves_nothing(name);
    bed.all_ready(PLACE, name, PODS);
    let before = runs.pods(name);
    runs.run((PLACE, name), "another");
    runs.ends("another", ("Skipped", "EmergencyStop"));
    assert_eq!(runs.pods(name), before);
    runs.tools.were_let_be();
}

/// All phases before `Closed`.
const PHASES: [&str; 9] = [
    "Pending",
    "Preflight",
    "BackingUp",
    "Reserving",
    "Injecting",
    "Active",
    "Reverting",
    "Verifying",
    "Closing",
];

/// Maximum number of runs needed to kill a leader in every phase. Some phases end before the test
/// has found the leader, and a short stall can miss one.
const DRILLS: usize = 5;

pub(crate) fn the_next_leader_does_not_inject_what_the_last_one_has(bed: &Bed) {
    let mut runs = Runs::start(bed, 2, None);
    let mut missed = PHASES.to_vec();
    for drill in 0..DRILLS {
        let killed = passes_without_leaders(&mut runs, &format!("drill-{drill}"));
        println!("killed the leader in {killed:?}");
        missed.retain(|phase| killed.iter().all(|it| it != phase));
        if missed.is_empty() {
            break;
        }
    }
    assert!(missed.is_empty(), "{missed:?}");
    runs.tools.were_let_be();
}

/// Starts a run and kills the leader in each phase. Returns the phases in which a leader was
/// killed.
fn passes_without_leaders(runs: &mut Runs<'_>, name: &str) -> Vec<String> {
    let bed = runs.bed();
    let before = bed.asked().len();
    let _operator = with_storage(runs, name);
    runs.experiment((PLACE, name), &that_awaits_others(name));
    runs.run((PLACE, name), name);
    let mut killed: Vec<String> = Vec::new();
    loop {
        let leader = runs.guarded.guards.leader();
        let story = runs.until(name, "changes phase", |it| {
            it.phases.last() != killed.last()
        });
        let phase = story.phases.last().expect("the run has a phase").clone();
        if phase == "Closed" {
            break;
        }
        runs.guarded.guards.each[leader].kill();
        if !killed.is_empty() {
            // One takeover after Lease expiry is enough; skip the wait after that.
            bed.forget_lease();
        }
        match phase.as_str() {
            "Pending" => runs.approve(name),
            "BackingUp" => is_backed_up(bed),
            _ => {}
        }
        killed.push(phase);
    }
    runs.ends(name, ("Passed", "Recovered"));
    runs.leaves_nothing(name);
    let asked = bed.asked();
    let own = asked
        .iter()
        .skip(before)
        .filter(|it| it.by == ACCOUNT && !it.dry);
    for resource in ["podchaos", "perconaxtradbclusterbackups"] {
        let made = own
            .clone()
            .filter(|it| it.resource == resource && it.verb == "create" && it.code == 201);
        // The audit log has no 201 for an object that was created but whose response was lost.
        assert!(made.count() <= 1, "{resource}");
    }
    killed
}

/// Returns an experiment on a database that starts only after an approval and a backup.
fn that_awaits_others(name: &str) -> Value {
    let mut experiment = spec(failure, name, Mood::Late);
    let fault = &mut experiment["template"]["spec"];
    fault["duration"] = json!("20s");
    fault["selector"]["labelSelectors"] = json!({"app.kubernetes.io/instance": name});
    experiment["database"] = json!({"kind": "PerconaXtraDBCluster", "name": name});
    experiment["approval"] = json!("Required");
    experiment["backup"] = json!({"before": "Always"});
    experiment["recovery"] = recovery("5s");
    experiment
}

/// Waits for a requested backup and marks it as succeeded.
fn is_backed_up(bed: &Bed) {
    let path = format!("/apis/pxc.percona.com/v1/namespaces/{PLACE}/perconaxtradbclusterbackups");
    until("a backup is requested", || {
        let all = bed.list(&path);
        let asked = all.iter().find(|it| it["status"].is_null());
        let name = text(asked.ok_or("no pending backup")?, "/metadata/name");
        let now = jiff::Timestamp::now().strftime("%FT%TZ").to_string();
        let made = json!({"status": {"state": "Succeeded", "completed": now}});
        bed.request(("PATCH", &format!("{path}/{name}/status")), Some(&made))
    });
}
