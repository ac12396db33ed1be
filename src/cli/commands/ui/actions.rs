//! Asks for the confirmation of an action, and executes it with the code of the command.

use kube::ResourceExt as _;
use serde_json::{Value, json};

use super::params::Params;
use super::source::Snapshot;
use super::{chaos, pages};
use crate::cli::commands::ui::command::Action;
use crate::cli::inputs::fleet::Fleet;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::terminal::Outcome;

/// Returns the action that a request names, and a description of its object. Returns `None` unless
/// the object exists, so that no other name reaches the API server.
fn find(snapshot: &Snapshot, params: &Params) -> Option<(Action, Value)> {
    let name = params.get("name").to_owned();
    let reason = params.get("reason").to_owned();
    let experiment = || {
        let is_named = |it: &crate::base::object::ObjectRef| {
            name.split_once('/') == Some((&it.namespace, &it.name))
        };
        let found = snapshot.records.experiments.iter().find(|it| is_named(it.object.reference()));
        found.map(|it| pages::experiment(it, &snapshot.destination))
    };
    let run = || {
        let run = snapshot.records.run(&name)?;
        Some(json!({"hypothesis": run.stored.experiment().map(|it| &it.hypothesis),
            "request": run.stored.approval_request(), "target": run.summary.target, "fault": run.summary.fault}))
    };
    let stop = || snapshot.stops.iter().find(|it| it.name_any() == name);
    let name = name.clone();
    Some(match params.get("action") {
        "run" => (Action::Run { name, dry_run: params.has("dry") }, experiment()?),
        "resume" => (Action::Resume(name), experiment()?),
        "approve" => (Action::Approve(name), run()?),
        "stop" => (Action::Stop { run: Some(name), reason }, run()?),
        "stop-object" => {
            let object = find_chaos(snapshot, &name)?;
            (Action::Stop { run: Some(name), reason }, object)
        }
        "stop-all" => (Action::Stop { run: None, reason }, json!({})),
        "release" => (Action::Release(name), json!({"reason": stop()?.spec.reason})),
        _ => return None,
    })
}

/// Describes the live chaos object with this stop target, and the objects that stop with it.
fn find_chaos(snapshot: &Snapshot, target: &str) -> Option<Value> {
    // The command takes the name of a cluster-scoped object for that of a run first.
    if snapshot.records.runs.iter().any(|run| run.stored.name() == target) {
        return None;
    }
    let existing = chaos::existing(snapshot);
    let family = existing.active_families(|chaos| chaos::stop_target(chaos.reference()) == target);
    let names: Vec<_> = family.iter().map(|chaos| chaos.reference().to_string()).collect();
    (!names.is_empty()).then(|| json!({"family": names}))
}

pub(super) fn confirm(snapshot: &Snapshot, params: &Params) -> Option<Value> {
    Some(json!({"object": find(snapshot, params)?.1}))
}

pub(super) fn execute(
    snapshot: &Snapshot,
    params: &Params,
    access: &LiveClusterArgs,
) -> Option<Value> {
    let mut output = Vec::new();
    let (action, _) = find(snapshot, params)?;
    // A team finds its chaos object only with a list in its own namespace. An emergency stop must not
    // take such a list for the whole cluster.
    let access = match snapshot.team.as_deref() {
        Some(team) if params.get("action") == "stop-object" => access.for_team(Some(team)),
        Some(_) | None => Ok(access.clone()),
    };
    let result = access.and_then(|access| action.execute(access, &mut output));
    Some(describe_result(result, &output))
}

pub(super) fn stop_fleet(fleet: &Fleet, params: &Params) -> Value {
    let mut output = Vec::new();
    let result = Action::stop_fleet(fleet, params.get("reason").to_owned(), &mut output);
    describe_result(result, &output)
}

fn describe_result(result: anyhow::Result<Outcome>, output: &[u8]) -> Value {
    json!({
        "output": anstream::adapter::strip_str(&String::from_utf8_lossy(output)).to_string(),
        "complete": matches!(result, Ok(Outcome::Fine)),
        "error": result.err().map(|error| format!("{error:#}")),
    })
}
