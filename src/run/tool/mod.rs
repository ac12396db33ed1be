//! Reads the state that a chaos tool reports for a chaos object, and builds the patches that stop
//! it.
//!
//! Status conditions are misleading in edge cases: Chaos Mesh reports everything as recovered
//! before anything was injected. This module reads the per-target records instead, and treats a
//! fault as ongoing unless they show otherwise.

pub(crate) mod chaos_mesh;
mod kubernetes;
mod litmus;

use serde_json::Value;

use super::observed::{ChaosObjectState, ToolState};
use super::pin::{FENCE_ANNOTATION, RUN_UID_LABEL};
use crate::base::object::Object;

/// Functions that read and stop the chaos objects of one tool.
struct ToolAdapter {
    group: &'static str,
    kinds: &'static [&'static str],
    state: fn(&Object) -> ToolState,
    stop: fn(&Object) -> Option<Value>,
    force: fn(&Object) -> Option<Value>,
    jobs: fn(&Object) -> Option<String>,
    failure: fn(&Object) -> Option<String>,
}

const ADAPTERS: [ToolAdapter; 4] = [
    ToolAdapter {
        group: "chaos-mesh.org",
        kinds: &[],
        state: chaos_mesh::state,
        stop: chaos_mesh::stop,
        force: |_| Some(chaos_mesh::force()),
        jobs: |_| None,
        failure: chaos_mesh::failure,
    },
    ToolAdapter {
        group: "litmuschaos.io",
        kinds: &["ChaosEngine"],
        state: litmus::state,
        stop: |_| Some(litmus::stop()),
        force: |_| Some(litmus::force()),
        jobs: litmus::jobs,
        failure: litmus::failure,
    },
    ToolAdapter {
        group: "networking.k8s.io",
        kinds: &["NetworkPolicy"],
        // A NetworkPolicy is in effect for as long as it exists.
        state: |_| ToolState::InEffect,
        stop: |_| None,
        force: |_| None,
        jobs: |_| None,
        failure: |_| None,
    },
    ToolAdapter {
        group: "batch",
        kinds: &["Job"],
        state: kubernetes::job_state,
        stop: |_| Some(kubernetes::suspend()),
        force: |_| None,
        jobs: |_| None,
        failure: |_| None,
    },
];

fn adapter_for(object: &Object) -> Option<&'static ToolAdapter> {
    let handles_kind = |adapter: &ToolAdapter| {
        let mut kinds = adapter.kinds.iter();
        adapter.kinds.is_empty() || kinds.any(|kind| *kind == object.reference().kind)
    };
    let group = &object.reference().group;
    ADAPTERS.iter().find(|adapter| adapter.group == group && handles_kind(adapter))
}

/// Returns the state of a run's chaos object. To find out whether it was started again, count its
/// [`jobs`].
#[must_use]
pub(crate) fn object_state(
    object: &Object,
    run_uid: &str,
    fence: Option<&str>,
) -> ChaosObjectState {
    let own = object.label(RUN_UID_LABEL) == Some(run_uid);
    ChaosObjectState {
        uid: object.uid().unwrap_or_default().to_owned(),
        own: own && fence.is_some() && object.annotation(FENCE_ANNOTATION) == fence,
        deleting: object.is_terminating(),
        state: adapter_for(object).map_or(ToolState::Beginning, |adapter| (adapter.state)(object)),
        again: false,
        failure: adapter_for(object).and_then(|adapter| (adapter.failure)(object)),
        confirmation: None,
    }
}

/// Returns the label selector of the Jobs that the tool creates, one each time it starts the fault;
/// `None` if it creates no Jobs.
#[must_use]
pub(crate) fn jobs(object: &Object) -> Option<String> {
    adapter_for(object).and_then(|adapter| (adapter.jobs)(object))
}

/// Returns the merge patch that asks the tool to end the fault; `None` if only deletion ends it.
#[must_use]
pub(crate) fn stop(object: &Object) -> Option<Value> {
    adapter_for(object).and_then(|adapter| (adapter.stop)(object))
}

/// Returns the merge patch that removes the object's finalizers when its tool does not. For use
/// when the fault has died with its victims.
#[must_use]
pub(crate) fn force(object: &Object) -> Option<Value> {
    adapter_for(object).and_then(|adapter| (adapter.force)(object))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn chaos(kind: &str, spec: &Value, status: &Value) -> Object {
        let (group, plain) = match kind {
            "ChaosEngine" => ("litmuschaos.io/v1alpha1", kind),
            "Job" => ("batch/v1", kind),
            "NetworkPolicy" => ("networking.k8s.io/v1", kind),
            _ => ("chaos-mesh.org/v1alpha1", kind),
        };
        Object::new(json!({"apiVersion": group, "kind": plain,
            "metadata": {"name": "it", "namespace": "db", "uid": "u",
                "labels": {RUN_UID_LABEL: "run"}, "annotations": {FENCE_ANNOTATION: "f"}},
            "spec": spec, "status": status}))
        .unwrap()
    }

    fn records(desired: &str, phases: &[&str]) -> Value {
        let records: Vec<Value> = phases
            .iter()
            .map(|phase| json!({"id": "db/pg-1", "selectorKey": ".", "phase": phase}))
            .collect();
        json!({"experiment": {"desiredPhase": desired, "containerRecords": records}})
    }

    #[test]
    fn paused_object_is_stopped_rather_than_over() {
        let fail = json!({"action": "pod-failure", "duration": "60s", "mode": "one",
            "selector": {"namespaces": ["db"]}});
        let over = chaos("PodChaos", &fail, &records("Stop", &["Not Injected"]));
        let mut paused = over.value().clone();
        paused["metadata"]["annotations"]["experiment.chaos-mesh.org/pause"] = json!("true");
        let paused = Object::new(paused).unwrap();
        let states = [over, paused].map(|it| object_state(&it, "run", Some("f")).state);
        assert_eq!(states, [ToolState::Over, ToolState::Stopped]);
    }

    /// Returns the status of a finished object that was injected `times` times.
    fn finished_after(times: u64) -> Value {
        let mut status = records("Stop", &["Not Injected"]);
        status["experiment"]["containerRecords"][0]["injectedCount"] = json!(times);
        status
    }

    #[test]
    fn chaos_mesh_state_is_read_from_records() {
        let kill = json!({"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["db"]}});
        let fail = json!({"action": "pod-failure", "duration": "60s", "mode": "one",
            "selector": {"namespaces": ["db"]}});
        let rows = [
            (&fail, json!({}), ToolState::Beginning),
            (
                &fail,
                json!({"experiment": {"desiredPhase": "Stop", "containerRecords": "none"}}),
                ToolState::Beginning,
            ),
            (&fail, records("Run", &["Not Injected"]), ToolState::Beginning),
            (&fail, records("Run", &["Injected", "Not Injected/Wait"]), ToolState::Beginning),
            (&fail, records("Run", &["Injected"]), ToolState::InEffect),
            (&fail, records("Stop", &["Injected"]), ToolState::InEffect),
            (&fail, records("Stop", &["Injected/Wait"]), ToolState::InEffect),
            (&fail, records("Stop", &["Not Injected/Wait"]), ToolState::InEffect),
            (&fail, records("Stop", &["Not Injected"]), ToolState::Over),
            (&fail, finished_after(1), ToolState::Over),
            (&fail, finished_after(0), ToolState::Void),
            (&fail, records("Stop", &[]), ToolState::Void),
            (&kill, records("Run", &["Injected"]), ToolState::Over),
            (&kill, records("Run", &["Not Injected"]), ToolState::Beginning),
        ];
        for (spec, status, state) in rows {
            let object = chaos("PodChaos", spec, &status);
            assert_eq!(object_state(&object, "run", Some("f")).state, state, "{status}");
        }
    }

    #[test]
    fn litmus_state_is_read_from_engine_status() {
        let rows = [
            ("active", json!({}), ToolState::Beginning),
            ("active", json!({"engineStatus": "initialized"}), ToolState::Beginning),
            (
                "active",
                json!({"engineStatus": "initialized", "experiments": [{"status": "Running"}]}),
                ToolState::InEffect,
            ),
            ("active", json!({"engineStatus": "completed"}), ToolState::Over),
            (
                "stop",
                json!({"engineStatus": "completed", "experiments": [{"verdict": "Error"}]}),
                ToolState::Void,
            ),
            (
                "stop",
                json!({"engineStatus": "completed", "experiments": [{"verdict": "Pass"}]}),
                ToolState::Over,
            ),
            ("stop", json!({"engineStatus": "initialized"}), ToolState::InEffect),
            ("stop", json!({"engineStatus": "stopped"}), ToolState::Stopped),
            ("stop", json!({}), ToolState::Over),
        ];
        for (state, status, expected) in rows {
            let object = chaos("ChaosEngine", &json!({"engineState": state}), &status);
            assert_eq!(object_state(&object, "run", Some("f")).state, expected, "{state} {status}");
        }
        let missing = json!({"experiments": [{"status": "ChaosExperiment Not Found"}]});
        let object = chaos("ChaosEngine", &json!({"engineState": "active"}), &missing);
        let state = object_state(&object, "run", Some("f")).state;
        assert!(matches!(state, ToolState::Failed(_)), "{state:?}");
    }

    #[test]
    fn ownership_needs_matching_uid_and_fence() {
        let object = chaos("PodChaos", &json!({}), &json!({}));
        for (uid, fence, own) in [
            ("run", Some("f"), true),
            ("run", Some("g"), false),
            ("run", None, false),
            ("other", Some("f"), false),
        ] {
            assert_eq!(object_state(&object, uid, fence).own, own, "{uid} {fence:?}");
        }
    }

    #[test]
    fn job_follows_status_and_network_policy_is_always_in_effect() {
        let rows = [
            ("Job", json!({}), ToolState::Beginning),
            ("Job", json!({"active": 1}), ToolState::Beginning),
            ("Job", json!({"active": 1, "ready": 1}), ToolState::InEffect),
            (
                "Job",
                json!({"conditions": [{"type": "Complete", "status": "True"}]}),
                ToolState::Over,
            ),
            (
                "Job",
                json!({"conditions": [{"type": "Failed", "status": "True"}]}),
                ToolState::Failed("the Job failed".to_owned()),
            ),
            ("NetworkPolicy", json!({}), ToolState::InEffect),
        ];
        for (kind, status, expected) in rows {
            let object = chaos(kind, &json!({}), &status);
            assert_eq!(object_state(&object, "run", Some("f")).state, expected, "{kind} {status}");
        }
    }

    #[test]
    fn job_is_in_effect_when_all_pods_are_ready() {
        let suspended = json!([{"type": "Suspended", "status": "True"}]);
        let rows = [
            (json!({"active": 2, "ready": 1}), ToolState::Beginning),
            (json!({"active": 2, "ready": 2}), ToolState::InEffect),
            (json!({"active": 1, "conditions": suspended}), ToolState::Beginning),
            (json!({"conditions": suspended}), ToolState::Over),
        ];
        for (status, expected) in rows {
            let job = chaos("Job", &json!({"parallelism": 2}), &status);
            let state = object_state(&job, "run", Some("f")).state;
            assert_eq!(state, expected, "{status}");
        }
    }

    #[test]
    fn each_tool_gets_its_own_stop_and_force_patch() {
        let pause =
            json!({"metadata": {"annotations": {"experiment.chaos-mesh.org/pause": "true"}}});
        let network = chaos("NetworkChaos", &json!({"action": "delay"}), &json!({}));
        assert_eq!(stop(&network), Some(pause));
        // An instantaneous fault can only be stopped by deleting it.
        let kill = json!({"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["db"]}});
        assert_eq!(stop(&chaos("PodChaos", &kill, &json!({}))), None);
        let engine = chaos("ChaosEngine", &json!({}), &json!({}));
        assert_eq!(stop(&engine), Some(json!({"spec": {"engineState": "stop"}})));
        let forced = json!({"metadata": {"finalizers": null}});
        assert_eq!(force(&engine), Some(forced));
        let forced = json!({"metadata": {"annotations":
            {"chaos-mesh.chaos-mesh.org/cleanFinalizer": "forced"}}});
        assert_eq!(force(&network), Some(forced));
        let job = chaos("Job", &json!({}), &json!({}));
        assert_eq!(stop(&job), Some(json!({"spec": {"suspend": true}})));
        let selectors = [&network, &engine].map(jobs);
        assert_eq!(selectors, [None, Some("chaosUID=u".to_owned())]);
    }

    #[test]
    fn litmus_verdicts_error_and_fail_are_failures() {
        let failures = ["Error", "Fail", "Pass", "Awaited"].map(|verdict| {
            let engine = json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
                "metadata": {"name": "e", "namespace": "db"},
                "status": {"experiments": [{"name": "pod-delete", "verdict": verdict}]}});
            let state = object_state(&Object::new(engine).unwrap(), "run", None);
            state.failure.map(|it| it.contains(verdict))
        });
        assert_eq!(failures, [Some(true), Some(true), None, None]);
    }

    #[test]
    fn engine_that_completes_without_a_verdict_has_failed() {
        let failure = |verdict: &str| {
            let status =
                json!({"engineStatus": "completed", "experiments": [{"verdict": verdict}]});
            object_state(&chaos("ChaosEngine", &json!({}), &status), "run", None).failure
        };
        assert_eq!(failure("Pass"), None);
        assert!(failure("").unwrap().contains("without a verdict"));
    }

    #[test]
    fn experiment_that_expires_without_its_daemon_was_never_in_effect() {
        let mut status = records("Stop", &["Not Injected/Wait"]);
        let record = &mut status["experiment"]["containerRecords"][0];
        record["injectedCount"] = json!(0);
        record["events"] = json!([{"type": "Failed", "message": "cannot find daemonIP"}]);
        let object = chaos("NetworkChaos", &json!({"action": "partition"}), &status);
        let state = object_state(&object, "run", Some("f"));
        assert_eq!(state.state, ToolState::Beginning);
        assert_eq!(state.failure.unwrap(), "Chaos Mesh reports: cannot find daemonIP");
        assert!(chaos_mesh::has_only_pending_rules(&object));
        let pending = chaos_mesh::pending_rules(&object);
        assert_eq!(pending[0].to_string(), "PodNetworkChaos db/pg-1");
    }
}
