//! Whether the data of a database is safe on its volumes.

use crate::model::inventory::UnclaimedData;
use crate::model::inventory::{Group, GroupId, Inventory};

/// A way in which ordinary work, such as a drain or an update, destroys data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum VolumeHazard<'a> {
    /// Every member keeps its data in an emptyDir.
    EmptyDir,
    /// Every member keeps its data in a hostPath, and may start on another node without it.
    HostPath,
    /// The server writes to this directory, which is on none of its claims.
    Unmounted(&'a str),
    /// An update starts a second server on the claim of the first.
    SecondServer,
}

impl VolumeHazard<'_> {
    pub(crate) fn goes_with_pod(self) -> bool {
        self != Self::SecondServer
    }
}

/// Returns the hazard of a database, or of a workload that runs an engine without a claim.
pub(crate) fn volume_hazard(inventory: &Inventory, id: GroupId) -> Option<VolumeHazard<'_>> {
    let group = inventory.group(id);
    let holds_data = group.database.as_ref().is_some_and(|database| database.holds_data());
    if group.is_scratch || !holds_data && inventory.engine_without_volume(id).is_none() {
        return None;
    }
    let members = || group.members.iter().map(|member| inventory.pod(*member));
    let first = members().next()?;
    let has_claims = inventory.data(id).is_some_and(|data| !data.volumes.is_empty());
    let all_use = |kind| !has_claims && members().all(|pod| pod.unclaimed_data == Some(kind));
    if all_use(UnclaimedData::EmptyDir) {
        return Some(VolumeHazard::EmptyDir);
    }
    if all_use(UnclaimedData::HostPath)
        && inventory.nodes().nth(1).is_some()
        && !members().all(|pod| inventory.is_tied_to_its_node(pod))
    {
        return Some(VolumeHazard::HostPath);
    }

    // An operator configures its servers in ways that are not read.
    if inventory.is_operated(id) {
        return None;
    }
    if let Some(directory) = members().find_map(|pod| pod.unmounted_data.as_deref()) {
        return Some(VolumeHazard::Unmounted(directory));
    }
    let overlaps = inventory.definition(id)?.overlaps_pods;
    (overlaps && group.size == 1 && !first.claims.is_empty()).then_some(VolumeHazard::SecondServer)
}

/// Engines that usually hold only what can be computed or sent again.
const CACHES: [&str; 5] = ["dragonfly", "nats", "redis", "redis-sentinel", "valkey"];

pub(crate) fn is_cache(engine: &str) -> bool {
    CACHES.iter().any(|cache| engine.starts_with(cache))
}

/// Returns the engine of a workload that keeps data which matters, and has no claim for it. Nothing shows its members or
/// its primary, but every command counts it as a database: the loss of a pod erases the data.
pub(crate) fn ephemeral_engine(inventory: &Inventory, group: &Group) -> Option<&'static str> {
    if group.database.is_some() || group.api_group != "apps" {
        return None;
    }
    inventory.engine_without_volume(inventory.id_of(group)?).filter(|engine| !is_cache(engine))
}
