//! Tests runs against chaos tools that are prompt, late, lying or stuck. In every case the fault is
//! ended, and the run reports only what is known.

use serde_json::{Value, json};

use crate::support::guarded::GUARDED_NAMESPACE;
use crate::support::run_history::RunHistory;
use crate::support::runs::{RunFixture, text};
use crate::support::tools::{RUNNER, ToolBehaviour};

/// Builds a chaos object template that targets one of the pods with the given `app` label.
pub(crate) type Template = fn(&str) -> Value;

fn selector(app: &str) -> Value {
    json!({"namespaces": [GUARDED_NAMESPACE], "labelSelectors": {"app": app}})
}

/// Returns a pod-failure that lasts long enough for a test to inspect the run's chaos object.
pub(crate) fn pod_failure(app: &str) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "spec": {"action": "pod-failure", "mode": "one", "duration": "45s", "selector": selector(app)}})
}

pub(crate) fn pod_kill(app: &str) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "spec": {"action": "pod-kill", "mode": "one", "selector": selector(app)}})
}

pub(crate) fn engine(app: &str) -> Value {
    let env = [("TOTAL_CHAOS_DURATION", "8"), ("CHAOS_INTERVAL", "8"), ("FORCE", "false")];
    let env = env.map(|(name, value)| json!({"name": name, "value": value}));
    json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine", "spec": {
        "engineState": "active", "annotationCheck": "false", "chaosServiceAccount": RUNNER,
        "appinfo": {"appns": GUARDED_NAMESPACE, "applabel": format!("app={app}"), "appkind": "statefulset"},
        "experiments": [{"name": "pod-delete", "spec": {"components": {"env": env}}}]}})
}

/// Returns an experiment spec whose template makes the fake chaos tool behave as given.
pub(crate) fn template_spec(template: Template, app: &str, behaviour: ToolBehaviour) -> Value {
    let mut template = template(app);
    template["metadata"] = behaviour.metadata();
    json!({"template": template})
}

const PASSED: (&str, &str) = ("Passed", "Recovered");
const UNCONFIRMED: (&str, &str) = ("Inconclusive", "InjectionUnconfirmed");

/// Name of the run, template, behaviour of the tool, and expected outcome and reason.
const CASES: [(&str, Template, ToolBehaviour, (&str, &str)); 9] = [
    ("fails", pod_failure, ToolBehaviour::Prompt, PASSED),
    ("fails-late", pod_failure, ToolBehaviour::Slow, PASSED),
    ("fails-not", pod_failure, ToolBehaviour::Lying, UNCONFIRMED),
    ("killed", pod_kill, ToolBehaviour::Prompt, PASSED),
    ("killed-late", pod_kill, ToolBehaviour::Slow, PASSED),
    ("killed-not", pod_kill, ToolBehaviour::Lying, UNCONFIRMED),
    ("engine", engine, ToolBehaviour::Prompt, PASSED),
    ("engine-late", engine, ToolBehaviour::Slow, PASSED),
    // The engine completes with the verdict `Fail`.
    ("engine-not", engine, ToolBehaviour::Lying, UNCONFIRMED),
];

pub(crate) fn run_outcome_follows_the_pods_whatever_the_tool_reports(runs: &RunFixture<'_>) {
    for (name, template, behaviour, _) in CASES {
        runs.launch(name, &template_spec(template, name, behaviour));
    }
    for (name, _, behaviour, (outcome, reason)) in CASES {
        let before = runs.wait_phase(name, &["Injecting"]);
        let run = runs.assert_outcome(name, outcome, reason);
        let hit = &run["status"]["watch"]["hit"];
        let pinned = &before["status"]["pinned"];
        assert_eq!(pinned.as_array().map(Vec::len), Some(1), "{name}: {pinned}");
        if behaviour != ToolBehaviour::Lying {
            assert_eq!(*hit, json!([pinned[0]["name"]]), "{name}");
        }
        runs.wait_cleaned_up(name);
    }
    runs.tools.assert_none_denied();
}

/// Way in which a stuck revert is resolved.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Resolution {
    /// The tool recovers and reverts the fault.
    ToolRecovers,
    /// The affected pod is replaced, which removes the fault.
    PodIsReplaced,
    /// The pod was deleted at injection, so there is nothing to wait for.
    PodWasGone,
}

const STUCK_CASES: [(&str, Template, Resolution); 3] = [
    ("stuck", pod_failure, Resolution::ToolRecovers),
    ("stuck-for-good", pod_failure, Resolution::PodIsReplaced),
    ("stuck-engine", engine, Resolution::PodWasGone),
];

pub(crate) fn stuck_revert_is_reported_and_stays_reserved(runs: &RunFixture<'_>) {
    for (name, template, _) in STUCK_CASES {
        runs.launch(name, &long_running(template_spec(template, name, ToolBehaviour::Stuck)));
    }
    for (name, _, resolution) in STUCK_CASES {
        // The run of a kill is only active for a moment, and then waits for its engine.
        let is_kill = resolution == Resolution::PodWasGone;
        runs.wait_phase(name, &[if is_kill { "Verifying" } else { "Active" }]);
        runs.abort(name);
    }
    for (name, _, resolution) in STUCK_CASES {
        let is_stuck = |it: &RunHistory| !text(&it.run, "/status/revert/stuckSince").is_empty();
        let run = runs.until(name, "is stuck", is_stuck).run;
        match resolution {
            Resolution::PodWasGone => {}
            Resolution::ToolRecovers => {
                assert_still_reserved(runs, &run);
                unstick_tool(runs, name);
            }
            Resolution::PodIsReplaced => {
                assert_still_reserved(runs, &run);
                let pod = text(&run, "/status/pinned/0/name");
                let path = format!("/api/v1/namespaces/{GUARDED_NAMESPACE}/pods/{pod}");
                runs.cluster().request("DELETE", &path, None).expect("the pod is deleted");
            }
        }
    }
    for (name, ..) in STUCK_CASES {
        runs.assert_outcome(name, "Aborted", "UserAbort");
        runs.wait_cleaned_up(name);
        assert_stuck_event(runs, name);
    }
    runs.tools.assert_none_denied();
}

/// Extends the fault in a spec so that it lasts until the run is aborted.
pub(crate) fn long_running(mut spec: Value) -> Value {
    let engine = "/template/spec/experiments/0/spec/components/env/0/value";
    for (path, duration) in [("/template/spec/duration", "10m"), (engine, "600")] {
        if let Some(value) = spec.pointer_mut(path) {
            *value = json!(duration);
        }
    }
    spec
}

/// Asserts that a run keeps its reservation while its fault may be active, and that the chaos
/// object, which is needed to revert it, still exists.
fn assert_still_reserved(runs: &RunFixture<'_>, run: &Value) {
    let name = text(run, "/metadata/name");
    let uid = text(run, "/metadata/uid");
    assert!(!runs.reservations(name).is_empty(), "{name} has no reservation");
    let created = runs.created_objects(uid);
    assert_eq!(created.len(), 1, "{created:?}");
    assert!(created[0]["metadata"]["deletionTimestamp"].is_string(), "{created:?}");
}

/// Makes the fake controller of a PodChaos respond promptly again.
fn unstick_tool(runs: &RunFixture<'_>, name: &str) {
    let path = format!("chaos-mesh.org/v1alpha1/namespaces/{GUARDED_NAMESPACE}/podchaos/{name}");
    runs.patch(&path, &json!({"metadata": ToolBehaviour::Prompt.metadata()}));
}

/// Asserts that one `CleanupStuck` Event was emitted for the run.
fn assert_stuck_event(runs: &RunFixture<'_>, name: &str) {
    let field = format!("involvedObject.name={name},reason=CleanupStuck");
    let path = format!("/api/v1/namespaces/{GUARDED_NAMESPACE}/events?fieldSelector={field}");
    assert_eq!(runs.cluster().list(&path).len(), 1, "{name}");
}
