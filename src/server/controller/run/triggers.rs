//! The cached inputs whose change triggers a reconcile.

use std::sync::Arc;

use jiff::Timestamp;

use super::emergency_stop::Stops;
use crate::admit::view::View;
use crate::base::object::Object;
use crate::cluster::k8s::stored_runs::{StoredRun, chaos_object_ref, resource_version};
use crate::model::assessment::Assessment;
use crate::model::inventory::{Group, Inventory, PodId};
use crate::run::target::{self, is_primary};
use crate::server::controller::queue::hash_of;

/// Hashes what a run reacts to: its spec and phase, the stops and policies, its target, and its
/// chaos object. The rest of its status is left out, because every observation changes that.
pub(super) fn of_run(
    run: &StoredRun,
    stops: &Stops,
    view: &View,
    objects: &[Arc<Object>],
    now: Timestamp,
) -> u64 {
    let own = (
        run.object.at(&["spec"]),
        run.object.at(&["metadata", "annotations"]),
        run.object.is_terminating(),
        run.has_finalizer(),
        run.status.phase as u8,
    );
    let stops = stops.as_ref().ok().map(|all| {
        let specs = all.iter().map(|it| (it.uid(), it.at(&["spec"])));
        specs.collect::<Vec<_>>()
    });
    let inventory = &*view.inventory;
    let target = run.experiment().and_then(|spec| {
        target::find_for_run(spec, run.namespace(), &run.status.before, inventory).ok()
    });
    let target = target.map(|id| of_group(inventory.group(id), inventory, now));
    let chaos_object = run.status.chaos_object.as_ref().map(chaos_object_ref);
    let chaos_object =
        chaos_object.and_then(|own| objects.iter().find(|it| *it.reference() == own));
    let chaos_object = chaos_object.map(|it| resource_version(it));
    hash_of((own, stops, view.policies.edition(), target, chaos_object))
}

fn of_group(group: &Group, inventory: &Inventory, now: Timestamp) -> u64 {
    let database = group.database.as_deref();
    let member = |id: &PodId| {
        let pod = inventory.pod(*id);
        let primary = database.is_some_and(|it| is_primary(it, *id));
        (pod.name.as_str(), pod.ip.as_str(), pod.healthy, primary)
    };
    let members: Vec<_> = group.members.iter().map(member).collect();
    let state = Assessment::of(inventory, group, now).map(Assessment::disturbance);
    hash_of((group.size, members, state))
}

/// Hashes what an experiment reacts to: the object itself, and the phases of its runs.
pub(super) fn of_experiment(experiment: &Object, runs: &[&StoredRun]) -> u64 {
    let runs = runs.iter().map(|it| (it.uid(), it.status.phase as u8, it.is_finished()));
    hash_of((resource_version(experiment), runs.collect::<Vec<_>>()))
}
