//! Compares the standbys that a write will wait for with those that work now.

use super::harm::Harm;
use crate::guard::policy::Reason;
use crate::model::assessment::Assessment;
use crate::model::inventory::{Inventory, PodId};

/// Returns the harm of an update that would be safe if all members of the `live` database worked. `old` and `new` are
/// that database as its resource declares it.
pub(super) fn too_few_work(
    live: Assessment<'_>,
    old: Assessment<'_>,
    new: Assessment<'_>,
    inventory: &Inventory,
) -> Option<Harm> {
    let needs = new.without(&[]).needs();
    let asks_more = needs > old.without(&[]).needs() || new.group.size < old.group.size;
    if !new.waits_for_standbys() || !asks_more {
        return None;
    }
    if !live.health().lacks_members() || live.is_down_already() {
        return None;
    }

    // Only a StatefulSet shows which members go. Any other operator may well remove those that are down.
    let mut gone: Vec<PodId> = Vec::new();
    if live.is_one_stateful_set() {
        let is_removed =
            |member: &&PodId| inventory.pod(**member).ordinal() >= Some(new.group.size);
        gone.extend(live.group.members.iter().filter(is_removed));
    }

    let working = live.without(&gone).count_up();
    if working >= needs {
        return None;
    }

    let effect = format!(
        "leaves its {} database with {working} working of the {needs} members that a write waits for, so writes stall",
        live.engine()
    );
    Some(Harm::surprise(Reason::QuorumLost, effect, "first bring back the members that are down"))
}
