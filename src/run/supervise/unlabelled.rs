//! The running workloads that can take down members of a database, and are not labelled as chaos. One may be a repair, so
//! a stop does not end it, but on-call has to know of it.

use crate::base::advice::{Advice, advice, command};
use crate::base::object::{Object, ObjectRef};
use crate::chaos::{self, ReferencedObjects};
use crate::model::inventory::{Inventory, is_finished};

/// Whether an object can be such a workload. Only the whole cluster shows whether it reaches a database.
pub(crate) fn may_be_one(object: &Object) -> bool {
    if !chaos::runs_once(object) || is_finished(object) {
        return false;
    }
    let reading = chaos::read(object, ReferencedObjects::NONE);
    matches!(reading, Ok(Some(experiment)) if !experiment.declared && !experiment.faults.is_empty())
}

pub(crate) fn running(inventory: &Inventory) -> impl Iterator<Item = &ObjectRef> {
    let live = inventory.active().iter().map(|active| &active.experiment);
    live.filter(|experiment| !experiment.declared).map(|experiment| &experiment.object)
}

pub(crate) fn warning(workload: &ObjectRef) -> Advice {
    let ObjectRef { kind, namespace, name, .. } = workload;
    advice![
        format!(
            "{workload} is running, and can take down members of a database. It is not labelled as chaos, so no stop ends it. Unless it is a repair, run "
        ),
        command!("kubectl delete {} {} --namespace {}", kind.to_lowercase(), name, namespace)
    ]
}
