//! The pod that a stop advises to delete when Chaos Mesh does not end its fault.

use jiff::SignedDuration;
use serde_json::{Value, json};

use super::stop::progress;
use super::{Cluster, MESH, database, merged, now, paused, recorded, resource};
use crate::api::stop::StoppedObject;
use crate::run::supervise::attempt::Attempt;
use crate::run::supervise::replacement::Overdue;

fn delay(name: &str, members: &[usize]) -> Value {
    let spec = json!({"action": "delay", "mode": "all", "duration": "1h", "delay": {"latency": "100ms"},
        "selector": {"namespaces": ["db"], "labelSelectors": {"app": "pg"}}});
    paused(&recorded(&resource(MESH, "NetworkChaos", name, &spec), members, "Injected"))
}

/// Returns the entries of a stop that began some seconds ago. The members in `replaced` are newer.
fn advice(chaos: &[Value], states: &str, replaced: &[usize], seconds: i64) -> Vec<StoppedObject> {
    let mut objects = database(states);
    for member in replaced {
        objects[*member] =
            merged(&objects[*member], &json!({"metadata": {"creationTimestamp": now()}}));
    }
    let cluster = Cluster::new(&objects, chaos);
    let entry = |chaos| progress(std::slice::from_ref(chaos), &Attempt::NotSent);
    let mut entries: Vec<StoppedObject> = chaos.iter().map(entry).collect();
    let since = now() - SignedDuration::from_secs(seconds);
    Overdue { existing: &cluster.chaos(), since, now: now() }
        .advise(&mut entries, &cluster.inventory);
    entries
}

#[test]
fn one_pod_is_named_at_a_time_and_the_primary_never_before_a_switchover() {
    let all = [delay("slow", &[0, 1, 2])];
    for (states, replaced, seconds, pod, part) in [
        ("PRR", &[][..], 8, None, "if that lasts for 30 s"),
        ("PRR", &[], 30, Some(1), "2 more follow one at a time"),
        ("PrR", &[1], 60, None, "wait until StatefulSet db/pg is healthy"),
        ("P-R", &[], 60, None, "wait until StatefulSet db/pg is healthy"),
        ("PRr", &[], 60, Some(2), "and restarts it"),
        ("PRR", &[1], 60, Some(2), "1 more follow"),
        ("PRR", &[1, 2], 60, None, "switch over"),
        ("RPR", &[1, 2], 60, Some(0), "and restarts it"),
        ("RPR", &[0, 1, 2], 60, None, "its pods have been replaced"),
        ("P", &[], 60, Some(0), "BUT that may cause an outage"),
    ] {
        let entry = advice(&all, states, replaced, seconds).remove(0);
        let command = pod.map(|pod| format!("kubectl --context CONTEXT delete pod/pg-{pod} -n db"));
        assert!(
            entry.command == command && entry.message.contains(part),
            "{states} {replaced:?}: {entry:?}"
        );
    }
}

#[test]
fn several_faults_on_one_database_give_one_command() {
    let entries = advice(&[delay("one", &[1]), delay("two", &[2])], "PRR", &[], 60);
    assert_eq!(entries.iter().filter(|entry| entry.command.is_some()).count(), 1, "{entries:?}");
}

#[test]
fn repeated_stop_skips_a_pod_that_was_replaced_after_the_injection() {
    let ago = |seconds| now() - SignedDuration::from_secs(seconds);
    let mut chaos = [delay("slow", &[1, 2])];
    for record in chaos[0]["status"]["experiment"]["containerRecords"].as_array_mut().unwrap() {
        record["events"] =
            json!([{"operation": "Apply", "type": "Succeeded", "timestamp": ago(90)}]);
    }
    let mut objects = database("PRR");
    objects[1]["metadata"]["creationTimestamp"] = json!(ago(60));
    let cluster = Cluster::new(&objects, &chaos);
    let mut entries = [progress(&chaos, &Attempt::NotSent)];
    Overdue { existing: &cluster.chaos(), since: ago(30), now: now() }
        .advise(&mut entries, &cluster.inventory);
    assert_eq!(
        entries[0].command.as_deref(),
        Some("kubectl --context CONTEXT delete pod/pg-2 -n db")
    );
}
