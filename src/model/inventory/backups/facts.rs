//! What operators and backup tools report about the backups of a database. Only `assessment` draws
//! conclusions from it.

use std::cmp::Reverse;
use std::time::Duration;

use jiff::Timestamp;

use crate::base::calendar::parse_own_duration;
use crate::base::object::Object;
use crate::model::inventory::{BackupStore, Drills, RestorePoint};

/// Number of restore points that are kept of those that would share their fate. The second stands in
/// for one that has expired, or is dated in the future.
const POINTS_PER_FATE: usize = 2;

/// The backups, schedules, log archive and restore drills of one database.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct BackupFacts {
    /// Newest first.
    pub(crate) points: Vec<RestorePoint>,
    /// When the database was created or last restored. Earlier backups hold other data.
    pub(crate) since: Option<Timestamp>,
    /// Why there may be backups that are not among the points.
    pub(crate) unseen: Option<Unseen>,
    /// Why its backups, schedules and operations cannot be listed.
    pub(crate) list_error: Option<String>,
    pub(crate) schedules: Vec<BackupSchedule>,
    pub(crate) running: Vec<RunningBackup>,
    pub(crate) log: LogArchive,
    /// Whether its operator reports no problem other than that of the log archive.
    pub(crate) is_log_sole_problem: bool,
    /// The store of the log, if that is not kept with each backup.
    pub(crate) log_store: Option<BackupStore>,
    /// Whether a finalizer of its resource deletes the archived log.
    pub(crate) is_log_finalized: bool,
    /// Completion time of the oldest backup on record that the log can be replayed on.
    pub(crate) earliest: Option<Timestamp>,
    /// The major version of its data now.
    pub(crate) major_version: Option<u32>,
    pub(crate) drills: Drills,
    /// The names of the VolumeSnapshots that its operator has labelled as its own, whether or not they count.
    pub(crate) snapshots: Vec<String>,
}

/// A reason why a database may have backups that firebreak does not see.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Unseen {
    /// Manifests contain no history.
    Manifests,
    /// The phrase names something that may dump it.
    PossibleDump(String),
    Other(String),
}

/// A schedule that is meant to back up a database.
#[derive(Debug, Clone, PartialEq)]
pub struct BackupSchedule {
    /// A cron expression of five fields, or else as it was written.
    pub cron: String,
    pub time_zone: Option<String>,
    pub(crate) state: ScheduleState,
    /// Name of the CronJob that has it, if one does.
    pub(crate) cron_job: Option<String>,
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) enum ScheduleState {
    Active,
    Paused,
    /// It names a method or a store that the database lacks, leaves out data, or only ever fails, as the phrase says.
    Mismatched(String),
}

/// A backup that has neither succeeded nor failed.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct RunningBackup {
    pub(crate) description: String,
    pub(crate) started: Option<Timestamp>,
}

/// State of the archive of a database's WAL, binary log or oplog.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) enum LogArchive {
    /// Nothing in the cluster reports on it.
    #[default]
    Unreported,
    /// Archiving is not configured.
    Off,
    /// It is configured but unusable; the phrase gives the reason.
    Broken(String),
    /// It cannot be determined; the phrase gives the reason.
    Unknown(String),
    /// The archiver works, and no time is reported.
    Working,
    /// The latest restorable time, as the operator reports it.
    Until(Timestamp),
    /// The time of the last archived write, which stands still on an idle database.
    LastWrite(Timestamp),
    /// A backup verified the archive at this time. Nothing reports on it since.
    VerifiedAt(Timestamp),
}

impl LogArchive {
    pub(crate) fn broken(reason: &str) -> Self {
        Self::Broken(reason.to_owned())
    }

    pub(crate) fn unknown(reason: &str) -> Self {
        Self::Unknown(reason.to_owned())
    }

    /// Returns the time after which the primary of a resource archives a segment that is not full, or `None` if it
    /// never does.
    pub(crate) fn timeout(resource: Option<&Object>) -> Option<Duration> {
        const USUAL: Duration = Duration::from_mins(5);

        let pointer = "/spec/postgresql/parameters/archive_timeout";
        let Some(written) =
            resource.and_then(|resource| resource.value().pointer(pointer)?.as_str())
        else {
            return Some(USUAL);
        };

        let timeout = match written.trim().parse() {
            Ok(seconds) => Duration::from_secs(seconds),
            Err(_) => {
                parse_own_duration(&written.replace(' ', "").replace("min", "m")).unwrap_or(USUAL)
            }
        };
        (!timeout.is_zero()).then_some(timeout)
    }
}

impl BackupSchedule {
    /// Returns an active schedule. An empty zone is that of its controller.
    pub(crate) fn new(cron: &str, time_zone: &str) -> Self {
        Self {
            cron: cron.to_owned(),
            time_zone: (!time_zone.is_empty()).then(|| time_zone.to_owned()),
            state: ScheduleState::Active,
            cron_job: None,
        }
    }

    pub(crate) fn paused_if(self, is_paused: bool) -> Self {
        if is_paused { Self { state: ScheduleState::Paused, ..self } } else { self }
    }

    pub(crate) fn with_mismatch(self, mismatch: Option<String>) -> Self {
        match mismatch.filter(|_| self.state == ScheduleState::Active) {
            Some(mismatch) => Self { state: ScheduleState::Mismatched(mismatch), ..self },
            None => self,
        }
    }
}

impl BackupFacts {
    /// Sorts the restore points, and keeps only the newest of those that would share their fate.
    pub(in crate::model::inventory) fn compact(&mut self) {
        self.points.sort_by_key(|point| Reverse(point.time));
        let newest = self.points.first().map(|point| point.time);
        let mut kept: Vec<RestorePoint> = Vec::new();
        for point in std::mem::take(&mut self.points) {
            let mut newer = 0;
            let mut expires_last = point.expires.is_some();
            // Backups that still wait for their log must not hide one that has it.
            let mut is_newest_with_log = point.log_archived_by <= newest;
            for other in kept.iter_mut().filter(|other| other.shares_fate_with(&point)) {
                is_newest_with_log &= other.log_archived_by > newest;
                newer += 1;
                expires_last &= other.expires.is_some() && other.expires < point.expires;
                other.store_used_since = other.store_used_since.min(point.store_used_since);
            }
            if newer < POINTS_PER_FATE || expires_last || is_newest_with_log {
                kept.push(point);
            } else if let Some(oldest) =
                kept.iter_mut().rfind(|other| other.shares_fate_with(&point))
                && point.source.is_operators()
            {
                oldest.older.push((point.time, point.object));
            }
        }
        kept.shrink_to_fit();
        self.points = kept;
    }
}
