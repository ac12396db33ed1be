//! What restore drills have shown about the backups of a database.

use std::time::Duration;

use jiff::Timestamp;

use super::{Assessment, Backup, age_of};
use crate::model::inventory::{BackupFacts, BackupSource, BackupStore, FailedDrill, PassedDrill};

/// The strongest evidence that a backup exists.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Evidence {
    /// A drill passed and no failure is open, while the backups were in this store already.
    Restored,
    /// The operator or a backup tool records a success.
    Recorded,
    /// An annotation, a CronJob or a profile says so.
    Declared,
}

/// Returns the latest drill that passed, and its age. One that is dated in the future is void.
fn last_passed(facts: &BackupFacts, now: Timestamp) -> Option<(&PassedDrill, Duration)> {
    let drills = facts.drills.passed.iter();
    drills
        .filter_map(|drill| Some((drill, age_of(drill.restored_at, now)?)))
        .min_by_key(|(_, age)| *age)
}

/// Returns the drills that have failed since one last passed, and those whose own experiment has not
/// passed since. Another experiment may check less.
pub(super) fn open_failures(
    facts: &BackupFacts,
    now: Timestamp,
) -> impl Iterator<Item = &FailedDrill> {
    let passed = last_passed(facts, now).map(|(drill, _)| drill.restored_at);
    facts
        .drills
        .failed
        .iter()
        .filter(move |drill| drill.experiment.is_some() || Some(drill.started_at) > passed)
}

impl<'a> Assessment<'a> {
    /// Returns the latest drill that passed and its age, or why drills cannot be listed.
    pub(crate) fn passed_drill(self) -> Result<Option<(&'a PassedDrill, Duration)>, &'a str> {
        self.inventory.drills_unavailable().map_or(Ok(last_passed(self.facts(), self.now)), Err)
    }

    /// Returns the latest failure that no drill has cleared.
    pub(crate) fn failed_drill(self) -> Option<&'a FailedDrill> {
        open_failures(self.facts(), self.now).max_by_key(|drill| drill.started_at)
    }

    /// Returns when a backup was last restored, by a drill or for real.
    pub(crate) fn last_restore(self) -> Option<Timestamp> {
        let drill = last_passed(self.facts(), self.now);
        self.database.restored.max(drill.map(|(drill, _)| drill.restored_at))
    }

    /// Whether its resource was never changed, and all of its backups are in one of the operator's stores.
    fn has_only_used(self, store: &BackupStore) -> bool {
        let resource = self.definition().and_then(|definition| definition.resource.as_deref());
        resource.is_some_and(|resource| resource.generation() <= Some(1))
            && self.facts().points.iter().all(|point| {
                point.source.is_operators() && point.lack.is_none() && point.store == *store
            })
    }

    pub(crate) fn evidence(self, backup: Backup<'_>) -> Evidence {
        let passed = last_passed(self.facts(), self.now).filter(|_| self.failed_drill().is_none());
        if passed.is_some_and(|(drill, _)| {
            backup.point.store_used_since <= drill.restored_at
                || self.has_only_used(&backup.point.store)
        }) {
            Evidence::Restored
        } else if [BackupSource::CronJob, BackupSource::Declared].contains(&backup.point.source) {
            Evidence::Declared
        } else {
            Evidence::Recorded
        }
    }
}
