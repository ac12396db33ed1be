//! Where the data of a database is, as far as a node or a part of a storage system can take it away.

use super::{Assessment, CopyLoss};
use crate::model::inventory::{Dependency, DependencyRole, NodeId, Part, PodId, UnclaimedData};

/// A storage system that is left with too few parts, and so stops a database.
#[derive(Debug, Clone, Copy)]
pub(crate) struct StorageLoss<'a> {
    pub(crate) storage: &'a Dependency,
    left: usize,
}

impl StorageLoss<'_> {
    /// Whether other parts are down, so that it may have a spare one again later.
    pub(crate) fn may_pass(self) -> bool {
        self.storage.parts.len() > self.storage.needs
    }

    pub(crate) fn describe(self) -> String {
        format!("{} {}", self.storage.name, self.storage.tally(self.left))
    }
}

impl<'a> Assessment<'a> {
    /// Returns the storage that stops the database if it loses these parts, while the members that
    /// are `gone` with them would not.
    pub(crate) fn storage_loss(
        self,
        gone: &[PodId],
        is_lost: impl Fn(&Part) -> bool,
    ) -> Option<StorageLoss<'a>> {
        let inventory = self.inventory;
        let mut blocked = gone.to_vec();
        let mut first = None;

        for reliance in inventory.reliances(self.id()?) {
            let storage = &inventory.dependencies()[reliance.dependency];
            if storage.role == DependencyRole::Storage
                && let Some(left) = storage.left_without(inventory, &is_lost)
            {
                blocked.extend(&reliance.members);
                first.get_or_insert(StorageLoss { storage, left });
            }
        }

        let loss = first?;
        let stops = self.without(&blocked).outage().is_some();
        (stops && self.without(gone).outage().is_none()).then_some(loss)
    }

    /// Says what is lost if the disks of a node are, unless the database has nothing on them. A member
    /// counts also while it has no pod there.
    pub(crate) fn loss_with_disks_of(self, node: NodeId) -> Option<CopyLoss> {
        let Self { inventory, group, .. } = self;
        let mut members = group.members.clone();
        members.retain(|member| {
            let pod = inventory.pod(*member);
            pod.node == Some(node) && pod.unclaimed_data == Some(UnclaimedData::HostPath)
        });
        if !members.is_empty() {
            let has_copy = self.health().members_up().any(|member| !members.contains(&member));
            return Some(if has_copy { CopyLoss::Spare } else { CopyLoss::Last });
        }

        let mut has_volume = false;
        for volume in &inventory.data(self.id()?)?.volumes {
            if inventory.is_local_to(node, &group.namespace, &volume.claim) {
                has_volume = true;
                members.extend(volume.member);
            }
        }
        has_volume.then(|| self.without(&members).copy_loss())
    }
}
