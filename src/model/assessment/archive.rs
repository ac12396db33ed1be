//! Whether a database can be restored to a point in time.

use std::time::Duration;

use jiff::Timestamp;

use super::{Assessment, Flaw, age_of};
use crate::base::calendar::format_duration;
use crate::model::inventory::{BackupFacts, LogArchive, LogUse, RestorePoint, Unseen};

/// The state of point-in-time recovery.
#[derive(Debug, Clone, PartialEq)]
pub enum Archive {
    /// It archives no log.
    Off,
    /// The log is not archived, for this reason.
    Failing(String),
    /// The log has no backup to be replayed on, for this reason.
    WithoutBase(String),
    /// Its state is unknown, for this reason.
    Unknown(String),
    /// It works. Without `until`, the archiver reports no time.
    Open {
        /// The earliest restorable time.
        from: Option<Timestamp>,
        /// The latest restorable time.
        until: Option<Timestamp>,
    },
    /// The latest restorable time is too long ago.
    Stalled(Duration),
}

/// The times to which a database can be restored.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Reach {
    pub(crate) from: Option<Timestamp>,
    /// When the database was created or last restored, which bounds an unknown start.
    pub(crate) since: Option<Timestamp>,
    /// Why an earlier backup does not count, if there is one.
    pub(crate) earlier: Option<String>,
    /// Without it, the log reaches as far as the server has archived.
    pub(crate) until: Option<Timestamp>,
    /// Why the latest times may be missing.
    pub(crate) gap: Option<String>,
}

fn reported_time(log: &LogArchive) -> Option<Timestamp> {
    match *log {
        LogArchive::Until(time) | LogArchive::LastWrite(time) | LogArchive::VerifiedAt(time) => {
            Some(time)
        }
        LogArchive::Unreported
        | LogArchive::Off
        | LogArchive::Broken(_)
        | LogArchive::Unknown(_)
        | LogArchive::Working => None,
    }
}

/// Says why there is no backup to replay the log on, if that is known.
fn missing_base<'a>(
    facts: &'a BackupFacts,
    flaw: impl Fn(&'a RestorePoint) -> Option<Flaw<'a>>,
) -> Option<String> {
    let bases = || facts.points.iter().filter(|point| point.log_use != LogUse::None);
    let flaw = |point| flaw(point).filter(|flaw| !flaw.is_doubt());
    if matches!(facts.unseen, Some(Unseen::Manifests | Unseen::Other(_)))
        || bases().any(|point| flaw(point).is_none())
    {
        return None;
    }
    let newest = bases().find_map(flaw);
    Some(
        newest
            .map_or("there is no backup to replay its log on".to_owned(), |flaw| flaw.to_string()),
    )
}

/// Returns the earliest time that can be restored. An operator may report that of a backup which does not count.
fn window_start<'a>(
    facts: &'a BackupFacts,
    flaw: impl Fn(&'a RestorePoint) -> Option<Flaw<'a>>,
) -> Option<Timestamp> {
    let reported = facts.earliest?;
    let oldest_first = facts.points.iter().rev();
    let mut bases =
        oldest_first.filter(|point| point.log_use != LogUse::None && point.time >= reported);
    let is_usable = |point: &'a RestorePoint| flaw(point).is_none_or(Flaw::is_doubt);
    if bases.next().is_none_or(is_usable) {
        return Some(reported);
    }
    bases.find(|point| is_usable(point)).map(|point| point.time)
}

fn archive<'a>(
    facts: &'a BackupFacts,
    flaw: impl Fn(&'a RestorePoint) -> Option<Flaw<'a>>,
) -> Archive {
    match (&facts.log, missing_base(facts, &flaw)) {
        (LogArchive::Off, _) => Archive::Off,
        (LogArchive::Unreported, _) => {
            Archive::Unknown("nothing in the cluster reports on its log archive".to_owned())
        }
        (LogArchive::Broken(cause), _) => Archive::Failing(cause.clone()),
        (_, Some(cause)) => Archive::WithoutBase(cause),
        (LogArchive::Unknown(cause), None) => Archive::Unknown(cause.clone()),
        (log, None) => {
            let until = reported_time(log);
            let from =
                window_start(facts, flaw).filter(|from| until.is_none_or(|until| *from <= until));
            Archive::Open { from, until }
        }
    }
}

impl Assessment<'_> {
    /// Returns the times that it can be restored to, however long ago they are.
    #[must_use]
    pub fn archive(self) -> Archive {
        archive(self.facts(), |point| self.flaw(point))
    }

    /// Returns the times that a restore may try, or why there are none. What was archived before a failure still counts.
    pub(crate) fn reach(self) -> Result<Reach, String> {
        let facts = self.facts();
        // A drill may have failed for a cause that is fixed by now, and a copy harms nothing.
        let flaw = |point| self.flaw(point).filter(|flaw| !flaw.is_of_drill());
        let (from, gap) = match archive(facts, flaw) {
            Archive::Off => return Err("it archives no log".to_owned()),
            Archive::WithoutBase(cause) => return Err(cause),
            Archive::Open { from, .. } => (from, None),
            Archive::Stalled(_) => (facts.earliest, None),
            Archive::Failing(cause) | Archive::Unknown(cause) => (facts.earliest, Some(cause)),
        };
        let mut before = facts.points.iter().filter(|point| Some(point.time) < from);
        let until = match facts.log {
            LogArchive::Until(time) | LogArchive::LastWrite(time) => Some(time),
            LogArchive::Unreported
            | LogArchive::Off
            | LogArchive::Broken(_)
            | LogArchive::Unknown(_)
            | LogArchive::Working
            | LogArchive::VerifiedAt(_) => None,
        };
        let earlier = before.find_map(flaw).map(|flaw| flaw.to_string());
        Ok(Reach { from, since: facts.since, earlier, until, gap })
    }

    /// Returns `Open` only if it can be restored to a time that is at most `max_lag` ago.
    pub(crate) fn archive_within(self, max_lag: Duration) -> Archive {
        let archive = self.archive();
        let Archive::Open { until: Some(until), .. } = archive else {
            return archive;
        };
        let Some(lag) = age_of(until, self.now) else {
            return Archive::Unknown(format!(
                "its latest restorable time is in the future ({until})"
            ));
        };
        if lag <= max_lag {
            return archive;
        }
        let age = format_duration(Duration::from_secs(lag.as_secs()));
        let limit = format_duration(max_lag);
        let log = &self.facts().log;
        if matches!(log, LogArchive::VerifiedAt(_)) {
            Archive::Unknown(format!(
                "only a backup verifies its log archive, and the latest is {age} old, which exceeds the limit of {limit}"
            ))
        } else if matches!(log, LogArchive::LastWrite(_)) || self.is_paused() {
            Archive::Unknown(format!(
                "its last archived write is {age} old, and nothing shows whether there has been another"
            ))
        } else {
            Archive::Stalled(lag)
        }
    }

    /// Returns the latest time that its log is known to reach. Once the archive fails, that is the
    /// time of the last backup.
    pub(crate) fn restorable_until(self) -> Option<Timestamp> {
        let log = &self.facts().log;
        let of_backup = self
            .last_recorded()
            .filter(|_| matches!(log, LogArchive::Broken(_) | LogArchive::Unknown(_)));
        reported_time(log).filter(|time| age_of(*time, self.now).is_some()).or(of_backup)
    }
}
