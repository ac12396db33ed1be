//! Decides what the loss of some of its volumes means for a database.

use std::collections::BTreeSet;

use super::{DataLoss, Effect, Guarded};
use crate::model::assessment::Loss;
use crate::model::inventory::{ClaimState, DataVolume, PodId, Quorum, Writer};

impl<'i> Guarded<'i> {
    /// Returns the loss if the claims that `is_deleted` selects are deleted. With an `event`, the
    /// database goes too.
    pub(super) fn without_claims(
        self,
        is_deleted: impl Fn(&DataVolume) -> bool,
        event: Option<Loss>,
    ) -> DataLoss<'i> {
        let holding = || self.data.volumes.iter().filter(|own| own.state == ClaimState::InUse);
        let deleted: Vec<&DataVolume> = holding().filter(|volume| is_deleted(volume)).collect();
        let volumes: Vec<&DataVolume> =
            deleted.iter().copied().filter(|volume| volume.retained_as.is_none()).collect();
        let effect = if volumes.is_empty() {
            if event.is_some() || !deleted.is_empty() { Effect::Kept } else { Effect::SpareCopy }
        } else if volumes.len() == holding().count() {
            Effect::AllData
        } else {
            self.partial_effect(&volumes)
        };
        DataLoss { volumes, event, ..self.loss(effect) }
    }

    /// Like [`Self::without_claims`], for members that are removed on purpose. The others elect a new
    /// primary and form a smaller quorum. Only an operator switches over before it removes the primary.
    pub(super) fn scaled_down(
        self,
        is_deleted: impl Fn(&DataVolume) -> bool,
    ) -> Option<DataLoss<'i>> {
        let mut loss = self.without_claims(is_deleted, None);
        let is_sharded = self
            .group
            .database
            .as_ref()
            .is_some_and(|own| matches!(own.quorum, Quorum::AtLeast(_)));
        let is_abrupt = self.operator().is_none()
            && self
                .group
                .database
                .as_ref()
                .is_some_and(|own| matches!(own.writer, Writer::Known(_)));
        if loss.effect == Effect::Primary && !is_abrupt
            || loss.effect == Effect::Quorum && !is_sharded
        {
            loss.effect = Effect::SpareCopy;
        }
        loss.is_destructive().then_some(loss)
    }

    fn partial_effect(self, destroyed: &[&DataVolume]) -> Effect {
        let Some(database) = self.group.database.as_deref() else {
            return Effect::SpareCopy;
        };
        let is_healthy = |pod: &PodId| self.inventory.pod(*pod).healthy;
        let hit: BTreeSet<PodId> = destroyed.iter().filter_map(|volume| volume.member).collect();
        // A pod keeps running on a claim that is being deleted, and loses it when it stops.
        let going = self.data.volumes.iter().filter(|own| own.state == ClaimState::Terminating);
        let doomed: BTreeSet<PodId> = going.filter_map(|volume| volume.member).collect();
        let remaining: Vec<PodId> = (self.group.members.iter().copied())
            .filter(|pod| is_healthy(pod) && !hit.contains(pod) && !doomed.contains(pod))
            .collect();
        let has_copy = |pod: &PodId| self.data.volumes.iter().any(|own| own.member == Some(*pod));
        let hits_primary = match &database.writer {
            Writer::Known(primaries) => primaries.iter().any(|pod| hit.contains(pod)),
            Writer::Untold { .. } => hit.iter().any(is_healthy),
            Writer::Any { .. } => false,
        };
        // A member that is down may be the one with which a lost majority comes back.
        let counts_for_quorum = hit.iter().any(is_healthy)
            || matches!(database.quorum, Quorum::Majority(_) | Quorum::AtLeast(_));
        if !remaining.iter().any(has_copy) {
            Effect::LastCopy
        } else if counts_for_quorum && remaining.len() < database.quorum.needs() as usize {
            Effect::Quorum
        } else if hits_primary {
            Effect::Primary
        } else {
            Effect::SpareCopy
        }
    }
}
