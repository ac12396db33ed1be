//! Everything that is wrong with the backups of a database.

use std::time::Duration;

use super::{
    Archive, Assessment, Backup, DEFAULT_BACKUP_MAX_AGE, Flaw, NoBackup, Plan, age_of, is_recent,
};
use crate::base::calendar::{format_age, format_duration};
use crate::model::inventory::FailedDrill;

/// The ages that count as recent.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Thresholds {
    pub(crate) max_age: Duration,
    pub(crate) max_archive_lag: Duration,
}

impl Thresholds {
    pub(crate) const DEFAULT: Self =
        Self { max_age: DEFAULT_BACKUP_MAX_AGE, max_archive_lag: Duration::from_hours(1) };
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Problem<'a> {
    NoBackup(NoBackup<'a>),
    Stale {
        age: Duration,
        limit: Duration,
    },
    ArchiveFailing(String),
    ArchiveStalled {
        lag: Duration,
        limit: Duration,
    },
    /// Nothing will take the next backup. The phrase says what is wrong with a schedule that it has.
    Unscheduled(Option<String>),
    DrillFailed(&'a FailedDrill),
    Stuck {
        backup: &'a str,
        age: Duration,
    },
}

/// A problem without its details. The names are values of a metric's label.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ProblemKind {
    Missing,
    Unusable,
    Unknown,
    Stale,
    Archive,
    Unscheduled,
    DrillFailed,
    Stuck,
}

impl<'a> Problem<'a> {
    pub(crate) fn kind(&self) -> ProblemKind {
        match self {
            Self::NoBackup(NoBackup::Missing) => ProblemKind::Missing,
            Self::NoBackup(NoBackup::Unknown(_)) => ProblemKind::Unknown,
            Self::NoBackup(NoBackup::Unusable(flaw)) if !flaw.is_of_archive() => {
                ProblemKind::Unusable
            }
            Self::NoBackup(NoBackup::Unusable(_))
            | Self::ArchiveFailing(_)
            | Self::ArchiveStalled { .. } => ProblemKind::Archive,
            Self::Stale { .. } => ProblemKind::Stale,
            Self::Unscheduled(_) => ProblemKind::Unscheduled,
            Self::DrillFailed(_) => ProblemKind::DrillFailed,
            Self::Stuck { .. } => ProblemKind::Stuck,
        }
    }

    /// Returns why the latest backup does not count, if that is the problem.
    pub(crate) fn flaw(&self) -> Option<Flaw<'a>> {
        if let Self::NoBackup(NoBackup::Unusable(flaw)) = self { Some(*flaw) } else { None }
    }

    pub(crate) fn is_unknown(&self) -> bool {
        matches!(self, Self::NoBackup(NoBackup::Unknown(_)))
    }
}

/// Formats an age in the units of its limit. It is rounded up to a second, so that it never looks within the limit.
pub(crate) fn format_seconds(age: Duration) -> String {
    format_duration(Duration::from_secs(age.as_secs() + u64::from(age.subsec_nanos() > 0)))
}

/// Formats an age that exceeds its limit. Seconds matter only near the limit.
pub(crate) fn format_excess(age: Duration, limit: Duration) -> String {
    if age >= limit.saturating_mul(2) { format_age(age) } else { format_seconds(age) }
}

impl<'a> Assessment<'a> {
    /// Returns the newest backup that counts, if it is recent enough.
    pub(crate) fn backup_within(self, limit: Duration) -> Result<Backup<'a>, Problem<'a>> {
        let backup = self.latest().map_err(Problem::NoBackup)?;
        if is_recent(backup.point.time, limit, self.now) == Some(true) {
            return Ok(backup);
        }
        // Another backup would not help while a newer one does not count.
        let newest = self.facts().points.first().and_then(|point| self.flaw(point));
        Err(match newest.filter(|flaw| flaw.remedy().is_some()) {
            Some(flaw) => Problem::NoBackup(NoBackup::Unusable(flaw)),
            None => Problem::Stale { age: backup.age, limit },
        })
    }

    /// Returns its problems, the worst first, and each cause once.
    pub(crate) fn problems(self, thresholds: Thresholds) -> Vec<Problem<'a>> {
        let of_backup = self.backup_within(thresholds.max_age).err();
        let flaw = of_backup.as_ref().and_then(Problem::flaw);
        let has_backup = !matches!(of_backup, Some(Problem::NoBackup(_)));
        let of_archive = match self.archive_within(thresholds.max_archive_lag) {
            Archive::Failing(cause) => {
                (!flaw.is_some_and(Flaw::is_of_archive)).then_some(Problem::ArchiveFailing(cause))
            }
            Archive::WithoutBase(cause) => has_backup.then_some(Problem::ArchiveFailing(cause)),
            Archive::Stalled(lag) => {
                Some(Problem::ArchiveStalled { lag, limit: thresholds.max_archive_lag })
            }
            Archive::Off | Archive::Unknown(_) | Archive::Open { .. } => None,
        };
        let of_plan = match self.plan() {
            _ if self.is_paused() || self.has_other_tool() => None,
            Plan::Ineffective(cause) => Some(Problem::Unscheduled(Some(cause))),
            Plan::StoreOnly | Plan::Missing => has_backup.then_some(Problem::Unscheduled(None)),
            Plan::Scheduled | Plan::OfTool(_) | Plan::PossibleDump | Plan::Unseen => None,
        };
        let of_drill = self.failed_drill().filter(|_| !flaw.is_some_and(Flaw::is_of_drill));
        let stuck = self.facts().running.iter().find_map(|running| {
            Some(Problem::Stuck { backup: &running.description, age: self.stuck_for(running)? })
        });
        // A failing archive must not hide that no backup is taken either.
        let limit = thresholds.max_age;
        let age = flaw
            .filter(|flaw| flaw.is_of_archive())
            .and_then(|flaw| age_of(flaw.point.time, self.now));
        let stale = age.filter(|age| *age > limit).map(|age| Problem::Stale { age, limit });
        [of_backup, stale, of_archive, of_plan, of_drill.map(Problem::DrillFailed), stuck]
            .into_iter()
            .flatten()
            .collect()
    }

    /// Says how to get a backup that counts, unless taking one is all that it needs.
    pub(crate) fn remedy(self, problem: &Problem<'_>) -> Option<&'static str> {
        if *problem == Problem::NoBackup(NoBackup::Missing) && self.awaits_first_backup() {
            return Some("wait for its first backup, which is running");
        }
        let newest = self.facts().points.first().filter(|point| point.source.is_operators());
        if problem.is_unknown()
            && newest.and_then(|point| self.flaw(point)).is_some_and(Flaw::is_doubt)
        {
            return Some(
                "wait a few minutes for its operator to update its status, or take another backup",
            );
        }
        problem.flaw().and_then(Flaw::remedy)
    }

    /// Returns the thresholds of alerts, which allow for a schedule that is less frequent than daily.
    pub(crate) fn alert_thresholds(self) -> Thresholds {
        const TIME_TO_FINISH: Duration = Duration::from_hours(2);
        let mut max_age = DEFAULT_BACKUP_MAX_AGE;
        // The search is costly, so it ends as soon as the latest backup is recent enough.
        while self.backup_within(max_age).is_err()
            && let Some(gap) = super::gap_beyond(self.schedules(), max_age, self.now)
            && gap > max_age
        {
            max_age = gap + TIME_TO_FINISH;
        }
        Thresholds { max_age, ..Thresholds::DEFAULT }
    }

    /// Puts a problem into a sentence that names the database.
    pub(crate) fn describe(self, problem: &Problem<'_>) -> String {
        let group = self.group;
        match problem {
            Problem::NoBackup(NoBackup::Missing) if self.awaits_first_backup() => {
                format!("{group} has no backup yet; its first one is running")
            }
            Problem::NoBackup(NoBackup::Missing) => {
                match self.schedules().find_map(|schedule| schedule.cron_job.as_ref()) {
                    Some(cron_job) => format!("{group} has no backup yet from CronJob {cron_job}"),
                    None => format!("{group} has no backup"),
                }
            }
            Problem::NoBackup(NoBackup::Unusable(flaw)) => {
                format!("the latest backup of {group} does not count: {flaw}")
            }
            Problem::NoBackup(NoBackup::Unknown(cause)) => {
                format!("cannot determine whether {group} has a recent backup: {cause}")
            }
            Problem::Stale { age, limit } => {
                let restore = match self.last_restore() {
                    Some(time) => format!("the last successful restore was at {time}"),
                    None => "no restore has been recorded, so its backups are untested".to_owned(),
                };
                format!(
                    "the latest backup of {group} is {} old, which exceeds the limit of {}; {restore}",
                    format_excess(*age, *limit),
                    format_duration(*limit)
                )
            }
            Problem::ArchiveFailing(cause) => {
                format!("{group} cannot be restored to a point in time: {cause}")
            }
            Problem::ArchiveStalled { lag, limit } => format!(
                "the latest restorable time of {group} is {} ago, which exceeds the limit of {}",
                format_excess(*lag, *limit),
                format_duration(*limit)
            ),
            Problem::Unscheduled(None) => format!("{group} has no active backup schedule"),
            Problem::Unscheduled(Some(cause)) => {
                format!("{group} has no active backup schedule: {cause}")
            }
            Problem::DrillFailed(FailedDrill { run, message, experiment: Some(name), .. }) => {
                format!(
                    "the latest run of the restore drill {name} of {group}, {run}, failed: {message}"
                )
            }
            Problem::DrillFailed(FailedDrill { run, message, experiment: None, .. }) => {
                format!("the latest restore drill of {group}, {run}, failed: {message}")
            }
            Problem::Stuck { backup, age } => {
                format!("a backup of {group} has been stuck for {}: {backup}", format_age(*age))
            }
        }
    }
}
