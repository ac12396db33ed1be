//! End-to-end tests: two replicas watch the cluster, judge the objects that users apply, reserve
//! the targets of those they admit, and recover from cluster failures.

use std::thread;

use serde_json::{Value, json};

use crate::harness::balancer::Mode;
use crate::harness::ca::TestCa;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until};
use crate::support::guarded::{GUARDED_NAMESPACE, GuardedCluster};

fn start(cluster: &TestCluster) -> GuardedCluster<'_> {
    let server_ca = TestCa::new("firebreak test: webhook CA");
    let settings = ReplicaSettings { server_ca: Some(&server_ca), ..ReplicaSettings::default() };
    GuardedCluster::start(cluster, 2, &settings)
}

pub(crate) fn guard_recovers_from_etcd_and_api_server_outages(cluster: &TestCluster) {
    let mut guarded = start(cluster);
    guarded.wait_synced();
    for component in ["etcd", "kube-apiserver"] {
        cluster.control_plane().kill(component);
        cluster.control_plane().launch(component);
        cluster.wait_ready();
        guarded.guards.wait_ready();
        guarded.wait_synced();
    }
    cluster.compact_etcd();
    cluster.create_stateful_set(GUARDED_NAMESPACE, "later", 1);
    cluster.wait_pods_ready(GUARDED_NAMESPACE, "later", 1);
    guarded.wait_synced();
    let delete = ["delete", "statefulset", "later", "--namespace", GUARDED_NAMESPACE];
    cluster.kubectl(&delete).succeeds();
}

/// Returns the names of the objects that hold a reservation.
fn holders(guarded: &GuardedCluster) -> Vec<String> {
    let ledgers = guarded.ledgers();
    let reservations = ledgers.pointer("/0/spec/reservations").and_then(Value::as_array);
    let names = reservations.into_iter().flatten();
    names.map(|it| it["holder"]["name"].as_str().unwrap().to_owned()).collect()
}

pub(crate) fn retry_is_admitted_after_guard_is_killed_before_responding(cluster: &TestCluster) {
    let guarded = start(cluster);
    let [first, second] = [0, 1].map(|index: usize| guarded.guards.all[index].backend());
    let balancer = &guarded.guards.balancer;
    balancer.set_backends(vec![first]);
    balancer.set_mode(Mode::Pass);
    // After this, the API server has a connection to the first replica.
    guarded.wait_synced();
    balancer.set_mode(Mode::Mute);
    let lost = thread::scope(|scope| {
        let lost = scope.spawn(|| guarded.create("lost", 1));
        until("the reservation is stored", || match holders(&guarded).as_slice() {
            [name] if name == "lost" => Ok(()),
            others => Err(format!("{others:?}")),
        });
        guarded.guards.all[0].process.signal("KILL");
        balancer.set_mode(Mode::Refuse);
        lost.join().unwrap()
    });
    let lost = lost.unwrap_err();
    assert!(lost.contains("failed calling webhook"), "{lost}");
    balancer.set_backends(vec![second]);
    balancer.set_mode(Mode::Pass);
    assert_eq!(holders(&guarded), ["lost"]);
    // The orphaned reservation blocks other objects, but not a retry of the same one.
    let denied = guarded.create("another", 1).unwrap_err();
    assert!(denied.contains("MinHealthyBreached"), "{denied}");
    guarded.create("lost", 1).unwrap();
    assert_eq!(holders(&guarded), ["lost"]);
    let denied = guarded.create("another", 1).unwrap_err();
    assert!(denied.contains("MinHealthyBreached"), "{denied}");
}

pub(crate) fn admitted_chaos_is_reserved_observed_and_released(cluster: &TestCluster) {
    let guarded = start(cluster);
    guarded.wait_synced();
    guarded.create("first", 1).unwrap();
    let denied = guarded.create("second", 1).unwrap_err();
    assert!(denied.contains("MinHealthyBreached"), "{denied}");
    guarded.wait_confirmed();
    until("the policy status counts the protected workload", || {
        let policy = cluster.kubectl(&["get", "blastradiuspolicy", "guarded"]).json();
        let status = &policy["status"];
        let ready = status.pointer("/conditions/0/status") == Some(&Value::from("True"));
        if ready && status["workloads"] == json!(1) { Ok(()) } else { Err(status.to_string()) }
    });
    guarded.delete_chaos();
    guarded.wait_synced();
}
