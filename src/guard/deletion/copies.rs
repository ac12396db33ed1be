//! Decides what the loss of some of its volumes means for a database.

use super::{DataLoss, Effect, Guarded};
use crate::model::assessment::{Assessment, CopyLoss, Loss};
use crate::model::inventory::{ClaimState, DataVolume, Keeping, PodId};

/// Why members lose their volumes.
#[derive(Clone, Copy, PartialEq)]
enum Cause {
    Deletion,
    /// The members are removed on purpose, so the others form a smaller quorum.
    ScaleDown,
}

impl<'i> Guarded<'i> {
    /// Returns the loss if the claims that `is_deleted` selects are deleted. With an `event`, the
    /// database goes too.
    pub(super) fn without_claims(
        self,
        is_deleted: impl Fn(&DataVolume) -> bool,
        event: Option<Loss>,
    ) -> DataLoss<'i> {
        self.loss_of_claims(is_deleted, event, Cause::Deletion)
    }

    /// Like [`Self::without_claims`], for members that are removed on purpose.
    pub(super) fn scaled_down(
        self,
        is_deleted: impl Fn(&DataVolume) -> bool,
    ) -> Option<DataLoss<'i>> {
        let loss = self.loss_of_claims(is_deleted, None, Cause::ScaleDown);
        loss.is_destructive().then_some(loss)
    }

    fn loss_of_claims(
        self,
        is_deleted: impl Fn(&DataVolume) -> bool,
        event: Option<Loss>,
        cause: Cause,
    ) -> DataLoss<'i> {
        let holding = || self.data.volumes.iter().filter(|own| own.state == ClaimState::InUse);
        let deleted: Vec<&DataVolume> = holding().filter(|volume| is_deleted(volume)).collect();
        let volumes: Vec<&DataVolume> =
            deleted.iter().copied().filter(|volume| volume.retained_as.is_none()).collect();
        let has_lasting_volume = volumes.len() < holding().count()
            || volumes
                .iter()
                .any(|volume| matches!(volume.keeping, Keeping::Kept | Keeping::Terminating));
        let way_back = event.filter(|_| has_lasting_volume).and_then(|loss| {
            Assessment::lasting(self.inventory, self.group)?.way_back(loss, &is_deleted)
        });
        // Volumes without their key are no kept data.
        if way_back.as_ref().is_some_and(|way| way.lost_key().is_some()) {
            return DataLoss {
                volumes: holding().collect(),
                event,
                way_back,
                ..self.loss(Effect::AllData)
            };
        }
        let effect = if volumes.is_empty() {
            if event.is_some() {
                Effect::Kept
            } else if deleted.is_empty() {
                Effect::SpareCopy
            } else if cause == Cause::Deletion
                && (deleted.len() == holding().count()
                    || self.partial_effect(&deleted, cause) != Effect::SpareCopy)
            {
                // A retained volume keeps its data, but nothing gives it back to the member.
                Effect::Detached
            } else {
                Effect::Kept
            }
        } else if volumes.len() == holding().count() {
            Effect::AllData
        } else {
            self.partial_effect(&volumes, cause)
        };
        DataLoss { volumes, event, way_back, ..self.loss(effect) }
    }

    fn partial_effect(self, destroyed: &[&DataVolume], cause: Cause) -> Effect {
        let Some(database) = Assessment::lasting(self.inventory, self.group) else {
            return Effect::SpareCopy;
        };
        let members: Vec<PodId> = destroyed.iter().filter_map(|volume| volume.member).collect();
        let mut outlook = database.without(&members);
        if cause == Cause::ScaleDown {
            outlook = outlook.shrunk();
        }
        // An operator switches over before it removes the primary. Without one, only a known primary is evidence.
        let spares_primary = cause == Cause::ScaleDown
            && (self.operator().is_some() || outlook.lost_primary().is_none());
        let takes_absent_primary =
            destroyed.iter().any(|volume| database.may_be_of_absent_primary(volume));
        match outlook.copy_loss() {
            CopyLoss::Last => Effect::LastCopy,
            CopyLoss::Quorum => Effect::Quorum,
            CopyLoss::Primary if !spares_primary => Effect::Primary,
            CopyLoss::Spare if takes_absent_primary && cause == Cause::Deletion => Effect::Primary,
            CopyLoss::Primary | CopyLoss::Spare => Effect::SpareCopy,
        }
    }
}
