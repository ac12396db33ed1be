//! Selects the objects that the audit judges in addition to live chaos.

use super::live::{hits_a_database, is_finished};
use crate::base::object::Object;
use crate::chaos::{self, Experiment};
use crate::model::inventory::Inventory;

/// Returns true if the audit judges an object that does not declare itself as chaos: it may still
/// run, and there is evidence or a suspicion that it injects faults.
pub(crate) fn is_audited(object: &Object, inventory: &Inventory) -> bool {
    let referenced = inventory.referenced_objects();
    let is_evidence =
        |it: Experiment| !it.declared && it.faults.iter().any(|it| hits_a_database(it, inventory));
    let runs = chaos::is_workload(object) || object.is("argoproj.io", "CronWorkflow");
    runs && !is_finished(object)
        && (chaos::read(object, referenced).ok().flatten().is_some_and(is_evidence)
            || chaos::read_suspicion(object, referenced).is_some())
}
