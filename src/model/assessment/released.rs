//! Fills the public fields of [`Database`] that summarize its backups, for callers of the library.

use jiff::Timestamp;

use super::archive::archive;
use super::health::operation;
use super::restore_points::latest;
use super::{Archive, Flaw, NoBackup};
use crate::model::inventory::{Database, LastBackup, ScheduleState};

impl Database {
    /// An inventory has no clock, so the fields describe the time of its last backup or drill.
    pub(crate) fn fill_released_fields(&mut self) {
        let facts = &self.backup_facts;
        let drills = facts.drills.passed.iter().map(|drill| drill.restored_at);
        let then = drills
            .chain(facts.points.first().map(|point| point.time))
            .max()
            .unwrap_or(Timestamp::MIN);
        self.backup = match latest(facts, then, |point| Flaw::of(point, facts, then)) {
            Ok(backup) => LastBackup::At(backup.point.time),
            Err(NoBackup::Unknown(cause)) => LastBackup::Unknown(cause),
            Err(NoBackup::Unusable(flaw)) if flaw.is_of_archive() => {
                LastBackup::Unknown(flaw.to_string())
            }
            Err(NoBackup::Missing | NoBackup::Unusable(_)) => LastBackup::Never,
        };
        self.point_in_time = match archive(facts, |point| Flaw::of(point, facts, then)) {
            Archive::Off | Archive::Failing(_) | Archive::WithoutBase(_) => Some(false),
            Archive::Unknown(_) => None,
            Archive::Open { .. } | Archive::Stalled(_) => Some(true),
        };
        self.backup_schedules = facts
            .schedules
            .iter()
            .filter(|schedule| schedule.state != ScheduleState::Paused)
            .map(|schedule| (schedule.cron.clone(), schedule.time_zone.clone()))
            .chain(facts.list_error.clone().map(|error| (error, None)))
            .collect();
        self.mending = self.is_repairing && facts.running.is_empty();
        self.busy = operation(self, facts.running.first()).map(str::to_owned);
    }
}
