//! Tests the watch cache: behaviour when it is stale, and when CRDs are removed and added.

use serde_json::{Value, json};

use crate::harness::authority::Authority;
use crate::harness::balancer::{Backend, Balancer, Mode};
use crate::harness::replicas::Settings;
use crate::harness::{Bed, until, within};
use crate::support::guarded::{Guarded, LONG, chaos};

pub(crate) fn what_is_out_of_sight_for_too_long_is_not_judged_by(bed: &Bed) {
    let servers = Authority::new("firebreak test: webhook CA");
    let api = Balancer::new(vec![Backend {
        address: bed.control_plane().address(),
        probe: None,
    }]);
    let settings = Settings {
        servers: Some(&servers),
        through: Some(api.port()),
        flags: &["--staleness=10s"],
        ..Settings::default()
    };
    let mut guarded = Guarded::start(bed, 1, &settings);
    guarded.judges();
    let begun = |guarded: &Guarded| {
        guarded.guards.each[0]
            .process
            .log()
            .matches("\"listening for webhook and ops requests\"")
            .count()
    };
    let before = begun(&guarded);
    // The watches stay open but deliver nothing.
    api.set_mode(Mode::Mute);
    within(LONG, "chaos is denied because the cache is stale", || {
        let told = guarded.tried(&chaos("dry", 1)).told();
        let why = [
            "InventoryUnavailable",
            "is stale: last synced",
            "limit is 10s",
        ];
        if why.iter().all(|part| told.contains(part)) {
            Ok(())
        } else {
            Err(told)
        }
    });
    // The health endpoints still succeed, because a restart would not help.
    for path in ["/healthz", "/readyz"] {
        guarded.guards.each[0].answers(path);
    }
    api.set_mode(Mode::Pass);
    guarded.judges();
    guarded.guards.each[0].process.must_run();
    assert_eq!(begun(&guarded), before, "the replica was restarted");
}

const KIND: &str = "podchaos.chaos-mesh.org";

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
fn definition(bed: &Bed) -> Value {
    let mut definition = bed.kubectl(&["get", "crd", KIND]).json();
    definition["metadata"] = json!({"name": KIND});
    definition.as_object_mut().unwrap().remove("status");
    definition
}

pub(crate) fn kinds_that_come_and_go_are_seen_as_they_do(bed: &Bed) {
    let servers = Authority::new("firebreak test: webhook CA");
    let settings = Settings {
        servers: Some(&servers),
        ..Settings::default()
    };
    let guarded = Guarded::start(bed, 1, &settings);
    guarded.judges();
    let definition = definition(bed);
    bed.kubectl(&["delete", "crd", KIND, "--timeout=5m"])
        .succeeds();
    let log = || guarded.guards.each[0].process.log();
    until("the kind is no longer watched", || {
        let log = log();
        let told = log
            .lines()
            .any(|line| line.contains("resource is no longer served") && line.contains(KIND));
        if told {
            Ok(())
        } else {
            Err("the watch has not stopped")
        }
    });
    // The remaining kinds are still judged.
    let told = guarded.tried(&schedule(2)).told();
    assert!(told.contains("MinHealthyBreached"), "{told}");

    bed.apply(definition.to_string());
    guarded.judges();
    guarded.create("first", 1).unwrap();
    guarded.is_seen();
    // Delete the ledgers to show that the first object counts because it is in the cache, not
    // because of its reservation.
    bed.kubectl(&["delete", "blastledgers", "--all", "--namespace=firebreak"])
        .succeeds();
    let denied = guarded.create("second", 1).unwrap_err();
    assert!(denied.contains("MinHealthyBreached"), "{denied}");
    guarded.forget();
    guarded.judges();
}
