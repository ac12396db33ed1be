//! A `pod-failure` that goes on in a native sidecar after Chaos Mesh has reported its end.

use jiff::SignedDuration;
use serde_json::{Value, json};

use super::{
    Cluster, database, failure, kill, merged, now, object, recorded, with_spec, with_status,
};
use crate::api::stop::{StopState, StoppedObject};
use crate::run::supervise::replacement::Overdue;
use crate::run::supervise::sidecars::{FailedPods, entry_without_record};

const OWN_IMAGE: &str = "archiver:1";
const PAUSE_IMAGE: &str = "example.com/pause:3";

/// Builds a member whose sidecar has `image` in its spec. Apart from `changes`, the status is what a
/// kubelet reported for CloudNativePG's backup plugin after a `pod-failure`.
fn member(index: usize, image: &str, changes: &Value) -> Value {
    let sidecar = json!({"name": "archiver", "image": image, "restartPolicy": "Always"});
    let status = json!({"name": "archiver", "image": PAUSE_IMAGE, "ready": false, "started": false,
        "restartCount": 1, "state": {"running": {"startedAt": "2026-11-21T09:58:10Z"}}});
    let pod = with_spec(&database("Prr")[index], &json!({"initContainers": [sidecar]}));
    with_status(&pod, &json!({"initContainerStatuses": [merged(&status, changes)]}))
}

fn stuck_member(index: usize) -> Value {
    member(index, OWN_IMAGE, &json!({}))
}

fn entry(chaos: &[Value], earlier: &[StoppedObject], pod: &Value) -> Option<StoppedObject> {
    FailedPods::find(&Cluster::with(chaos).chaos(), |_| true, earlier).entry_for(&object(pod))
}

fn advise(entries: &mut [StoppedObject], database: &[Value]) {
    let cluster = Cluster::new(database, &[]);
    let since = now() - SignedDuration::from_secs(30);
    Overdue { existing: &cluster.chaos(), since, now: now() }.advise(entries, &cluster.inventory);
}

#[test]
fn pod_is_reported_only_while_its_sidecar_runs_the_pause_image() {
    let recovered = [recorded(&failure("a"), &[1], "Not Injected")];
    let stuck = entry(&recovered, &[], &stuck_member(1)).unwrap();
    assert_eq!(stuck.state, StopState::Stopping);
    assert!(stuck.message.ends_with("in the sidecar archiver"), "{stuck:?}");
    for changes in [
        json!({"image": "example.com/library/archiver:1"}),
        json!({"started": true}),
        json!({"restartCount": 0}),
        json!({"state": {"running": null, "waiting": {}}}),
    ] {
        assert_eq!(entry(&recovered, &[], &member(1, OWN_IMAGE, &changes)), None, "{changes}");
    }
}

#[test]
fn pod_that_no_pod_failure_has_hit_is_not_reported() {
    let chaos = [recorded(&failure("a"), &[2], "Injected"), recorded(&kill("b"), &[1], "Injected")];
    assert_eq!(entry(&chaos, &[], &stuck_member(1)), None);
}

#[test]
fn pod_is_remembered_after_its_experiment_is_deleted() {
    let injected = [recorded(&failure("a"), &[1], "Injected")];
    let first = entry(&injected, &[], &member(1, PAUSE_IMAGE, &json!({}))).unwrap();
    let later = entry(&[], std::slice::from_ref(&first), &stuck_member(1));
    assert_eq!(later, Some(first));
}

#[test]
fn advice_deletes_one_pod_with_a_short_grace_period() {
    let recovered = [recorded(&failure("a"), &[1, 2], "Not Injected")];
    let mut entries = [1, 2].map(|index| entry(&recovered, &[], &stuck_member(index)).unwrap());
    // The advice does not depend on the words of a stored entry.
    for entry in &mut entries {
        entry.message.clear();
    }
    advise(&mut entries, &database("Prr"));
    let commands: Vec<_> = entries.iter().filter_map(|entry| entry.command.as_deref()).collect();
    assert_eq!(commands, ["kubectl --context CONTEXT delete pod/pg-1 -n db --grace-period=30"]);
}

#[test]
fn terminating_pod_is_reported_and_not_deleted_again() {
    let recovered = [recorded(&failure("a"), &[1], "Not Injected")];
    let mut objects = database("PrR");
    objects[1] = merged(&stuck_member(1), &json!({"metadata": {"deletionTimestamp": now()}}));
    let mut entries = [entry(&recovered, &[], &objects[1]).unwrap()];
    advise(&mut entries, &objects);
    assert_eq!(entries[0].command, None);
    assert!(entries[0].message.contains("the pod is being deleted"), "{entries:?}");
}

#[test]
fn pod_is_found_without_any_record_once_its_fault_has_ended() {
    assert!(entry_without_record(&object(&stuck_member(1))).is_some());
    for pod in
        [member(1, PAUSE_IMAGE, &json!({})), member(1, OWN_IMAGE, &json!({"image": "archiver:0"}))]
    {
        assert_eq!(entry_without_record(&object(&pod)), None, "{pod}");
    }
}
