//! Tests the watch cache: behaviour when it is stale, and when CRDs are removed and added.

use serde_json::{Value, json};

use crate::harness::balancer::{Backend, Balancer, Mode};
use crate::harness::ca::TestCa;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until, within};
use crate::support::guarded::{GuardedCluster, SYNC_TIMEOUT, chaos};

pub(crate) fn stale_cache_fails_closed(cluster: &TestCluster) {
    let server_ca = TestCa::new("firebreak test: webhook CA");
    let api =
        Balancer::new(vec![Backend { address: cluster.control_plane().address(), probe: None }]);
    let settings = ReplicaSettings {
        server_ca: Some(&server_ca),
        proxy_port: Some(api.port()),
        flags: &["--staleness=10s"],
        ..ReplicaSettings::default()
    };
    let mut guarded = GuardedCluster::start(cluster, 1, &settings);
    guarded.wait_synced();
    let start_count = |guarded: &GuardedCluster| {
        guarded.guards.all[0]
            .process
            .log()
            .matches("\"listening for webhook and ops requests\"")
            .count()
    };
    let before = start_count(&guarded);
    // The watches stay open but deliver nothing.
    api.set_mode(Mode::Mute);
    within(SYNC_TIMEOUT, "chaos is denied because the cache is stale", || {
        let output = guarded.dry_run(&chaos("dry", 1)).describe();
        let expected = ["InventoryUnavailable", "is stale: last synced", "limit is 10s"];
        if expected.iter().all(|part| output.contains(part)) { Ok(()) } else { Err(output) }
    });
    // The health endpoints still succeed, because a restart would not help.
    for path in ["/healthz", "/readyz"] {
        guarded.guards.all[0].wait_probe_ok(path);
    }
    api.set_mode(Mode::Pass);
    guarded.wait_synced();
    guarded.guards.all[0].process.assert_running();
    assert_eq!(start_count(&guarded), before, "the replica was restarted");
}

const CRD_NAME: &str = "podchaos.chaos-mesh.org";

/// Returns a Schedule of PodChaos, which does not need the PodChaos CRD to exist.
fn schedule(pods: usize) -> Value {
    let mut object = chaos("scheduled", pods);
    let experiment = object["spec"].take();
    object["kind"] = json!("Schedule");
    object["spec"] = json!({"schedule": "0 3 * * *", "type": "PodChaos", "historyLimit": 1,
        "concurrencyPolicy": "Forbid", "podChaos": experiment});
    object
}

/// Gets the PodChaos CRD in a form that can be applied again.
fn get_crd(cluster: &TestCluster) -> Value {
    let mut crd = cluster.kubectl(&["get", "crd", CRD_NAME]).json();
    crd["metadata"] = json!({"name": CRD_NAME});
    crd.as_object_mut().unwrap().remove("status");
    crd
}

pub(crate) fn watches_follow_crd_removal_and_reinstall(cluster: &TestCluster) {
    let server_ca = TestCa::new("firebreak test: webhook CA");
    let settings = ReplicaSettings { server_ca: Some(&server_ca), ..ReplicaSettings::default() };
    let guarded = GuardedCluster::start(cluster, 1, &settings);
    guarded.wait_synced();
    let crd = get_crd(cluster);
    cluster.kubectl(&["delete", "crd", CRD_NAME, "--timeout=5m"]).succeeds();
    let log = || guarded.guards.all[0].process.log();
    until("the kind is no longer watched", || {
        let log = log();
        let actual = log
            .lines()
            .any(|line| line.contains("resource is no longer served") && line.contains(CRD_NAME));
        if actual { Ok(()) } else { Err("the watch has not stopped") }
    });
    // The remaining kinds are still judged.
    let actual = guarded.dry_run(&schedule(2)).describe();
    assert!(actual.contains("MinHealthyBreached"), "{actual}");

    cluster.apply(crd.to_string());
    guarded.wait_synced();
    guarded.create("first", 1).unwrap();
    guarded.wait_confirmed();
    // Delete the ledgers to show that the first object counts because it is in the cache, not
    // because of its reservation.
    cluster.kubectl(&["delete", "blastledgers", "--all", "--namespace=firebreak"]).succeeds();
    let denied = guarded.create("second", 1).unwrap_err();
    assert!(denied.contains("MinHealthyBreached"), "{denied}");
    guarded.delete_chaos();
    guarded.wait_synced();
}
