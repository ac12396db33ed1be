//! Tests runs against chaos tools that are prompt, late, lying or stuck. In every case the fault is
//! ended, and the run reports only what is known.

use serde_json::{Value, json};

use crate::support::guarded::PLACE;
use crate::support::run_history::Story;
use crate::support::runs::{Runs, text};
use crate::support::tools::{Mood, RUNNER};

/// Builds a chaos object template that targets one of the pods with the given `app` label.
pub(crate) type Template = fn(&str) -> Value;

fn pods(app: &str) -> Value {
    json!({"namespaces": [PLACE], "labelSelectors": {"app": app}})
}

/// Returns a pod-failure that lasts long enough for a test to inspect the run's chaos object.
pub(crate) fn failure(app: &str) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "spec": {"action": "pod-failure", "mode": "one", "duration": "45s", "selector": pods(app)}})
}

pub(crate) fn kill(app: &str) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "spec": {"action": "pod-kill", "mode": "one", "selector": pods(app)}})
}

pub(crate) fn engine(app: &str) -> Value {
    let variables = [
        ("TOTAL_CHAOS_DURATION", "8"),
        ("CHAOS_INTERVAL", "8"),
        ("FORCE", "false"),
    ];
    let variables = variables.map(|(name, value)| json!({"name": name, "value": value}));
    json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine", "spec": {
        "engineState": "active", "annotationCheck": "false", "chaosServiceAccount": RUNNER,
        "appinfo": {"appns": PLACE, "applabel": format!("app={app}"), "appkind": "statefulset"},
        "experiments": [{"name": "pod-delete", "spec": {"components": {"env": variables}}}]}})
}

/// Returns an experiment spec whose template makes the fake chaos tool behave as given.
pub(crate) fn spec(template: Template, app: &str, mood: Mood) -> Value {
    let mut template = template(app);
    template["metadata"] = mood.metadata();
    json!({"template": template})
}

const PASSED: (&str, &str) = ("Passed", "Recovered");
const UNCONFIRMED: (&str, &str) = ("Inconclusive", "InjectionUnconfirmed");

/// Name of the run, template, behaviour of the tool, and expected outcome and reason.
const MOODS: [(&str, Template, Mood, (&str, &str)); 9] = [
    ("fails", failure, Mood::Prompt, PASSED),
    ("fails-late", failure, Mood::Late, PASSED),
    ("fails-not", failure, Mood::Lying, UNCONFIRMED),
    ("killed", kill, Mood::Prompt, PASSED),
    ("killed-late", kill, Mood::Late, PASSED),
    ("killed-not", kill, Mood::Lying, UNCONFIRMED),
    ("engine", engine, Mood::Prompt, PASSED),
    ("engine-late", engine, Mood::Late, PASSED),
    // The engine completes with the verdict `Fail`.
    ("engine-not", engine, Mood::Lying, UNCONFIRMED),
];

pub(crate) fn a_run_ends_as_its_pods_say_whatever_its_tool_does(runs: &Runs<'_>) {
    for (name, template, mood, _) in MOODS {
        runs.begin(name, &spec(template, name, mood));
    }
    for (name, _, mood, ended) in MOODS {
        let before = runs.reaches(name, &["Injecting"]);
        let run = runs.ends(name, ended);
        let hit = &run["status"]["watch"]["hit"];
        let pinned = &before["status"]["pinned"];
        assert_eq!(pinned.as_array().map(Vec::len), Some(1), "{name}: {pinned}");
        if mood != Mood::Lying {
            assert_eq!(*hit, json!([pinned[0]["name"]]), "{name}");
        }
        runs.leaves_nothing(name);
    }
    runs.tools.were_let_be();
}

/// Way in which a stuck revert is resolved.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Way {
    /// The tool recovers and reverts the fault.
    ToolIsBack,
    /// The affected pod is replaced, which removes the fault.
    PodIsReplaced,
    /// The pod was deleted at injection, so there is nothing to wait for.
    PodWasGone,
}

const STUCK: [(&str, Template, Way); 3] = [
    ("stuck", failure, Way::ToolIsBack),
    ("stuck-for-good", failure, Way::PodIsReplaced),
    ("stuck-engine", engine, Way::PodWasGone),
];

pub(crate) fn what_does_not_end_is_told_and_kept_until_it_has(runs: &Runs<'_>) {
    for (name, template, _) in STUCK {
        runs.begin(name, &lasting(spec(template, name, Mood::Stuck)));
    }
    for (name, ..) in STUCK {
        runs.reaches(name, &["Active"]);
        runs.abort(name);
    }
    for (name, _, way) in STUCK {
        let is_stuck = |it: &Story| !text(&it.run, "/status/revert/stuckSince").is_empty();
        let run = runs.until(name, "is stuck", is_stuck).run;
        match way {
            Way::PodWasGone => {}
            Way::ToolIsBack => {
                is_kept(runs, &run);
                comes_back(runs, name);
            }
            Way::PodIsReplaced => {
                is_kept(runs, &run);
                let pod = text(&run, "/status/pinned/0/name");
                let path = format!("/api/v1/namespaces/{PLACE}/pods/{pod}");
                runs.bed()
                    .request(("DELETE", &path), None)
                    .expect("the pod is deleted");
            }
        }
    }
    for (name, ..) in STUCK {
        runs.ends(name, ("Aborted", "UserAbort"));
        runs.leaves_nothing(name);
        was_told(runs, name);
    }
    runs.tools.were_let_be();
}

/// Extends the fault in a spec so that it lasts until the run is aborted.
pub(crate) fn lasting(mut spec: Value) -> Value {
    let engine = "/template/spec/experiments/0/spec/components/env/0/value";
    for (path, lasts) in [("/template/spec/duration", "10m"), (engine, "600")] {
        if let Some(value) = spec.pointer_mut(path) {
            *value = json!(lasts);
        }
    }
    spec
}

/// Asserts that a run keeps its reservation while its fault may be active, and that the chaos
/// object, which is needed to revert it, still exists.
fn is_kept(runs: &Runs<'_>, run: &Value) {
    let (name, uid) = (text(run, "/metadata/name"), text(run, "/metadata/uid"));
    assert!(!runs.promised(name).is_empty(), "{name} has no reservation");
    let made = runs.made(uid);
    assert_eq!(made.len(), 1, "{made:?}");
    assert!(
        made[0]["metadata"]["deletionTimestamp"].is_string(),
        "{made:?}"
    );
}

/// Makes the fake controller of a PodChaos respond promptly again.
fn comes_back(runs: &Runs<'_>, name: &str) {
    let path = format!("chaos-mesh.org/v1alpha1/namespaces/{PLACE}/podchaos/{name}");
    runs.patch(&path, &json!({"metadata": Mood::Prompt.metadata()}));
}

/// Asserts that one `CleanupStuck` Event was emitted for the run.
fn was_told(runs: &Runs<'_>, name: &str) {
    let field = format!("involvedObject.name={name},reason=CleanupStuck");
    let path = format!("/api/v1/namespaces/{PLACE}/events?fieldSelector={field}");
    assert_eq!(runs.bed().list(&path).len(), 1, "{name}");
}
