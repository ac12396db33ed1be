//! Progress of an ExperimentRun during a stop.

use serde_json::{Value, json};

use super::{FIREBREAK, MESH, failure, merged, object, resource};
use crate::api::stop::StopState::{NotStoppable, Stopped, Stopping};
use crate::api::stop::{StopState, StoppedObject};
use crate::run::supervise::runs::progress;

/// Returns the state of a run, given the state of one PodChaos.
fn state(status: &Value, name: &str, of_object: StopState) -> StopState {
    let run = resource(FIREBREAK, "ExperimentRun", "r", &json!({}));
    let chaos = failure(name);
    let listed = StoppedObject::new(object(&chaos).reference(), of_object, String::new(), None);
    let status = serde_json::from_value(status.clone()).unwrap();
    let found = progress(object(&run).reference(), &status, &[listed]);
    let command = (found.state != Stopped && !status.undo.is_empty())
        .then_some("kubectl --context CONTEXT uncordon n1");
    assert_eq!(found.command.as_deref(), command);
    found.state
}

#[test]
fn run_stops_with_its_own_chaos_object() {
    let own = json!({"apiVersion": MESH, "kind": "PodChaos", "namespace": "db", "name": "own", "object": {}});
    for (phase, name, of_object, expected) in [
        ("Preflight", "other", Stopping, Stopped),
        ("Injecting", "own", Stopping, Stopping),
        ("Active", "own", Stopping, Stopping),
        ("Active", "own", NotStoppable, Stopping),
        ("Active", "own", Stopped, Stopped),
        ("Reverting", "own", Stopping, Stopping),
        ("Reverting", "other", Stopping, Stopped),
        ("Verifying", "own", Stopped, Stopped),
    ] {
        let status = json!({"phase": phase, "chaosObject": own});
        assert_eq!(state(&status, name, of_object), expected, "{phase} {name} {of_object:?}");
    }
}

#[test]
fn run_is_stopping_until_its_changes_are_reverted() {
    let undo = json!({"what": "Uncordon", "apiVersion": "v1", "kind": "Node", "name": "n1"});
    for phase in ["Injecting", "Active", "Reverting"] {
        for (done, expected) in [(false, Stopping), (true, Stopped)] {
            let status = json!({"phase": phase, "undo": [merged(&undo, &json!({"done": done}))]});
            assert_eq!(state(&status, "other", Stopped), expected, "{status}");
        }
    }
}
