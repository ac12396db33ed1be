//! The live chaos of a cluster: its creator, how to stop it, and the databases that it reaches.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};

use super::source::{Snapshot, Source};
use crate::api::experiment::status::RunPhase;
use crate::base::identity::REQUESTER;
use crate::base::object::ObjectRef;
use crate::cli::commands::status::chaos::{self, ChaosRow};
use crate::cli::inputs::records::RunRecord;
use crate::model::inventory::{GroupId, Inventory};
use crate::run::pin::RUN_UID_LABEL;
use crate::run::supervise::existing::{ChaosObject, ExistingChaos};
use crate::run::supervise::stop::StopMethod;

/// Returns the live chaos, with its breaches if those can be known.
pub(super) fn rows(snapshot: &Snapshot) -> Vec<ChaosRow> {
    let view = &snapshot.view;
    let can_judge = view.inventory.unavailable().is_none() && snapshot.team.is_none();
    chaos::rows(
        snapshot.objects.iter().map(AsRef::as_ref),
        &view.inventory,
        can_judge.then_some(&*view.policies),
        snapshot.now,
        &snapshot.destination,
    )
}

pub(super) fn existing(snapshot: &Snapshot) -> ExistingChaos<'_> {
    let objects = snapshot.objects.iter().map(AsRef::as_ref);
    ExistingChaos::find(objects, &snapshot.view.inventory)
}

pub(super) fn open_runs(snapshot: &Snapshot) -> impl Iterator<Item = &RunRecord> {
    let runs = snapshot.records.runs.iter().map(Arc::as_ref);
    runs.filter(|run| run.stored.status.phase != RunPhase::Closed)
}

pub(super) fn describe_run(record: &RunRecord) -> Value {
    let run = &record.stored;
    let status = &record.stored.status;
    json!({"run": record.summary, "phase": run.narrative().phase(), "stopping": run.spec.abort,
        "requester": run.object.annotation(REQUESTER), "scheduled": run.spec.tick.is_some(),
        "hypothesis": run.experiment().map(|spec| &spec.hypothesis),
        "breaches": status.watch.as_ref().map(|watch| &watch.breaches)})
}

/// Returns the argument with which `firebreak stop` ends this object.
pub(super) fn stop_target(object: &ObjectRef) -> String {
    if object.namespace.is_empty() {
        return object.name.clone();
    }
    let kind = format!("{}.{}", object.kind, object.group);
    format!("{}/{}/{}", kind.trim_end_matches('.'), object.namespace, object.name)
}

/// Describes live chaos, with its creator and the way to stop it.
pub(super) fn describe(
    live: &ChaosRow,
    existing: &ExistingChaos<'_>,
    snapshot: &Snapshot,
    source: &Source,
) -> Value {
    let mut row = json!(live);
    let Some(chaos) = existing.iter().find(|chaos| live.describes(chaos.reference())) else {
        return row;
    };
    let root = existing.root(chaos);
    let run = root
        .object
        .label(RUN_UID_LABEL)
        .and_then(|uid| open_runs(snapshot).find(|run| run.stored.object.uid() == Some(uid)));
    // The run has its own row, and must end its chaos itself.
    if let Some(run) = run {
        row["ofRun"] = describe_run(run);
        return row;
    }
    match source.creator(root.object) {
        Some(user) => row["user"] = user.into(),
        None => row["manager"] = json!(source.manager(root.object)),
    }
    let may_stop = |chaos: &ChaosObject<'_>| match StopMethod::of(chaos) {
        StopMethod::Set(_) => source.allows("patch", chaos.reference()),
        StopMethod::Delete => source.allows("delete", chaos.reference()),
        StopMethod::Await | StopMethod::Manual { .. } => false,
    };
    let method = StopMethod::of(chaos);
    if matches!(method, StopMethod::Manual { .. }) {
        row["command"] = json!(method.command(chaos.reference()).line(&snapshot.destination));
    } else if existing.lineage(chaos).filter(|member| member.is_active).all(may_stop) {
        row["stopTarget"] = json!(stop_target(chaos.reference()));
    }
    row
}

/// The chaos that is in effect on one database.
#[derive(Default)]
pub(super) struct DatabaseChaos<'s> {
    /// Indexes of the chaos rows.
    pub(super) rows: Vec<usize>,
    pub(super) runs: Vec<&'s RunRecord>,
    /// By pod name, whether the pod was hit. Otherwise it may be.
    pub(super) pods: BTreeMap<&'s str, bool>,
}

/// Assigns live chaos, and the runs that have injected, to the databases of their pods.
pub(super) fn by_database<'s>(
    rows: &'s [ChaosRow],
    snapshot: &'s Snapshot,
) -> BTreeMap<GroupId, DatabaseChaos<'s>> {
    let inventory = &*snapshot.view.inventory;
    let mut found = BTreeMap::<_, DatabaseChaos<'_>>::new();
    for (index, row) in rows.iter().enumerate().filter(|(_, row)| !row.is_scheduled()) {
        for (namespace, pod) in row.targets.iter().filter_map(|target| target.split_once('/')) {
            let Some(id) = database_of(namespace, pod, inventory) else {
                continue;
            };
            let chaos = found.entry(id).or_default();
            *chaos.pods.entry(pod).or_default() |= row.targets_recorded;
            chaos.rows.push(index);
            chaos.rows.dedup();
        }
    }
    for run in open_runs(snapshot).filter(|run| run.stored.status.asked_at.is_some()) {
        for pod in run.stored.status.pinned.iter().flatten() {
            let Some(id) = database_of(&pod.namespace, &pod.name, inventory) else {
                continue;
            };
            let chaos = found.entry(id).or_default();
            *chaos.pods.entry(&pod.name).or_default() |= run.stored.status.injected_at.is_some();
            chaos.runs.push(run);
            chaos.runs.dedup_by_key(|run| std::ptr::from_ref(*run));
        }
    }
    found
}

/// Returns the database of a pod. A deleted pod is attributed by its name to one that lacks a member.
fn database_of(namespace: &str, pod: &str, inventory: &Inventory) -> Option<GroupId> {
    if let Some(id) = inventory.find_pod(namespace, pod) {
        let group = inventory.pod(id).group;
        return inventory.group(group).database.is_some().then_some(group);
    }
    let incomplete = inventory.groups_in(namespace).filter(|(_, group)| {
        let suffix = pod.strip_prefix(&*group.name);
        group.database.is_some()
            && group.members.len() < group.size as usize
            && suffix.is_some_and(|suffix| suffix.starts_with('-') && suffix.contains(&*group.unit))
    });
    incomplete.max_by_key(|(_, group)| group.name.len()).map(|(id, _)| id)
}
