//! Reads Litmus state from the requested state of a ChaosEngine and the status that its operator
//! reports.

use serde_json::{Value, json};

use crate::base::object::{Field, Object};
use crate::run::observed::ToolState;

/// Status values of an experiment that cannot start.
const FAILED_STATUSES: [&str; 2] = ["ChaosExperiment Not Found", "Skipped"];

pub(super) fn state(object: &Object) -> ToolState {
    let status = object.root().get("status");
    let text = |value: Option<&str>| value.unwrap_or_default().to_owned();
    let reported = text(status.get("engineStatus").string().ok().flatten());
    let requested = text(object.spec().get("engineState").string().ok().flatten());
    let experiments = status.get("experiments").items().unwrap_or_default();
    let statuses: Vec<&str> =
        experiments.iter().filter_map(|it| it.get("status").string().ok().flatten()).collect();
    let failed =
        statuses.iter().find(|it| FAILED_STATUSES.iter().any(|failure| it.starts_with(failure)));
    let error = |it: &Field<'_>| it.get("verdict").string().ok().flatten() == Some("Error");
    match (requested.as_str(), reported.as_str()) {
        (_, "completed") if experiments.iter().any(error) => ToolState::Void,
        ("stop", "stopped") => ToolState::Stopped,
        (_, "completed") | ("stop", "") => ToolState::Over,
        ("stop", _) => ToolState::InEffect,
        _ => match failed {
            Some(failure) => ToolState::Failed((*failure).to_owned()),
            None if statuses.contains(&"Running") => ToolState::InEffect,
            None => ToolState::Beginning,
        },
    }
}

/// Describes an experiment whose verdict is `Error` or `Fail`, or an engine that has completed
/// without a verdict. Only `Pass` shows that its probes have succeeded.
pub(super) fn failure(object: &Object) -> Option<String> {
    let status = &object.value()["status"];
    let experiments = status["experiments"].as_array();
    let experiments = experiments.map_or(&[][..], Vec::as_slice);
    let failed = experiments.iter().find_map(|experiment| {
        let verdict = experiment["verdict"].as_str();
        let verdict = verdict.filter(|verdict| ["Error", "Fail"].contains(verdict))?;
        let name = experiment["name"].as_str().unwrap_or("the experiment");
        Some(format!(
            "Litmus ended {name} with the verdict {verdict}; its ChaosResult has the cause"
        ))
    });
    let has_passed = !experiments.is_empty()
        && experiments.iter().all(|experiment| experiment["verdict"] == "Pass");
    let has_no_verdict = status["engineStatus"] == "completed" && !has_passed;
    failed.or_else(|| {
        has_no_verdict.then(|| {
            "Litmus completed the engine without a verdict; see the log of its runner".to_owned()
        })
    })
}

/// The runner creates one Job for the experiment, and another each time it restarts after a crash.
pub(super) fn jobs(object: &Object) -> Option<String> {
    object.uid().map(|uid| format!("chaosUID={uid}"))
}

pub(super) fn stop() -> Value {
    json!({"spec": {"engineState": "stop"}})
}

pub(super) fn force() -> Value {
    json!({"metadata": {"finalizers": null}})
}
