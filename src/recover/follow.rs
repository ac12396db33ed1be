//! The state machine of a restore from a backup, which the controller and the command both follow.

use jiff::Timestamp;

use super::diagnosis::{final_segment, is_earlier_segment, last_transaction, segment_in};
use super::progress::{Instance, Progress};
use super::reason::{Ending, PAST_POINT_IN_TIME, POINT_IN_TIME_NOT_REACHED, RESTORE_FAILED};
use crate::api::experiment::restore::{RestoreSpec, RestoreStatus};

/// Returns the last file that a primary has archived. Any user may run it.
pub(crate) const LAST_ARCHIVED_FILE: &str = "SELECT last_archived_wal FROM pg_stat_archiver";

/// The cause of a failure that shows the archive to be unusable.
pub(super) const GAP: &str = "its archive has a gap";

/// What the logs of a restore have shown so far. An operator deletes its Job soon after the end.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Replay {
    pub(crate) last_transaction: Option<Timestamp>,
    /// The last segment that PostgreSQL found in the archive, once it has stopped looking for more.
    pub(crate) final_segment: Option<String>,
}

impl Replay {
    pub(crate) fn read(&mut self, log: &str) {
        self.last_transaction = last_transaction(log).or(self.last_transaction);
        if let Some(segment) = final_segment(log) {
            self.final_segment = Some(segment.to_owned());
        }
    }

    /// Adds what a later look at the logs has shown.
    pub(crate) fn add(&mut self, later: &Self) {
        self.last_transaction = later.last_transaction.or(self.last_transaction);
        if later.final_segment.is_some() {
            self.final_segment.clone_from(&later.final_segment);
        }
    }
}

impl RestoreStatus {
    /// Notes how far the archive should reach, from the answer to [`LAST_ARCHIVED_FILE`] before the restore starts.
    pub(crate) fn expect_archived(&mut self, last_file: Option<&str>) {
        self.archived_segment = last_file.and_then(segment_in).map(str::to_owned);
    }

    /// Says so if the replay has ended before a segment that was archived when it started.
    pub(crate) fn gap(&self) -> Option<String> {
        let (replayed, archived) =
            self.replayed_segment.as_ref().zip(self.archived_segment.as_ref())?;
        is_earlier_segment(replayed, archived).then(|| {
            format!(
                "{GAP}: the segment after {replayed} is missing, although the primary has archived up to {archived}"
            )
        })
    }

    /// Says why a gap would have gone unnoticed. A restore to a time fails by itself if it meets one.
    pub(super) fn unchecked_gap(&self) -> Option<&'static str> {
        if !self.method.replays_wal() || self.point_in_time.is_some() {
            None
        } else if self.archived_segment.is_none() {
            Some("the primary did not say what it had archived")
        } else if self.replayed_segment.is_none() {
            Some("the log of the restore was not seen")
        } else {
            None
        }
    }

    /// Returns what to do next, and notes how far the replay has come. With `is_drill`, a gap in the archive is a
    /// failure. Otherwise the user may still need what came before it.
    pub(crate) fn advance(
        &mut self,
        instance: &Instance,
        spec: &RestoreSpec,
        is_drill: bool,
        now: Timestamp,
    ) -> Progress {
        let replay = &instance.replay;
        if replay.final_segment.is_some() {
            self.replayed_segment.clone_from(&replay.final_segment);
        }

        let progress = instance.progress(self.method, spec, now);
        let target = self.point_in_time.map(|time| time.0);
        let is_up = matches!(progress, Progress::Up { .. });
        let has_ended_early = matches!(&progress, Progress::Ended(ending) if ending.reason == POINT_IN_TIME_NOT_REACHED);

        if let Some(gap) = self.gap()
            && (has_ended_early || (is_up && is_drill && target.is_none()))
        {
            return Progress::Ended(Ending {
                diagnosis: Some(GAP),
                ..Ending::new(RESTORE_FAILED, gap)
            });
        }
        if let Some((target, last)) = target.zip(replay.last_transaction)
            && is_up
            && last > target
        {
            let message = format!("it replayed a later transaction, from {last}");
            return Progress::Ended(Ending::new(PAST_POINT_IN_TIME, message));
        }
        progress
    }
}

impl Ending {
    pub(crate) fn is_gap(&self) -> bool {
        self.diagnosis == Some(GAP)
    }
}
