//! Which backups count: only those that a restore could use.

use std::fmt;
use std::time::Duration;

use jiff::Timestamp;

use super::bucket_server::BucketHazard;
use super::drills::open_failures;
use super::{Assessment, age_of};
use crate::model::inventory::{
    BackupFacts, BackupSource, Database, FailedDrill, Lack, LogArchive, LogUse, RestorePoint,
    Unseen,
};

/// A backup that counts.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Backup<'a> {
    pub point: &'a RestorePoint,
    pub(crate) age: Duration,
}

/// Why no backup counts.
#[derive(Debug, Clone, PartialEq)]
pub enum NoBackup<'a> {
    /// None has completed.
    Missing,
    /// The newest one does not count, and no other does.
    Unusable(Flaw<'a>),
    /// There may be one. The phrase says why that is unknown.
    Unknown(String),
}

/// Why a backup does not count, although its tool records a success.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Flaw<'a> {
    pub(super) point: &'a RestorePoint,
    cause: Cause<'a>,
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Cause<'a> {
    Expired(Timestamp),
    OldVersion { taken: u32, running: u32 },
    Lacks(&'a Lack),
    FailedDrill(&'a FailedDrill),
    Bucket(BucketHazard<'a>),
    ArchiveFails(&'a str),
    ArchiveUnknown,
    AwaitsLog(Timestamp),
    InFuture,
    InVolume,
}

impl<'a> Flaw<'a> {
    pub(super) fn of(
        point: &'a RestorePoint,
        facts: &'a BackupFacts,
        now: Timestamp,
    ) -> Option<Self> {
        let expired = point.expires.filter(|time| *time <= now).map(Cause::Expired);
        let old_version = point
            .major_version
            .zip(facts.major_version)
            .filter(|(taken, running)| taken < running)
            .map(|(taken, running)| Cause::OldVersion { taken, running });
        let damage = open_failures(facts, now)
            .find(|drill| drill.found_damage && point.time <= drill.started_at);
        let archive = match (&facts.log, point.log_use) {
            (LogArchive::Broken(cause), LogUse::Required) => Some(Cause::ArchiveFails(cause)),
            (LogArchive::Unknown(_), LogUse::Required) => Some(Cause::ArchiveUnknown),
            _ => None,
        };
        let cause = expired
            .or(point.source.is_in_volume().then_some(Cause::InVolume))
            .or(old_version)
            .or(damage.map(Cause::FailedDrill))
            .or(point.lack.as_ref().map(Cause::Lacks))
            .or(archive)
            .or(age_of(point.time, now).is_none().then_some(Cause::InFuture))
            .or(point.log_archived_by.filter(|time| now < *time).map(Cause::AwaitsLog))?;
        Some(Self { point, cause })
    }

    /// Whether the backup may be good all the same.
    pub(super) fn is_doubt(self) -> bool {
        matches!(
            self.cause,
            Cause::Lacks(Lack::Confirmation(_))
                | Cause::ArchiveUnknown
                | Cause::AwaitsLog(_)
                | Cause::InFuture
        )
    }

    /// Whether even an attempt to restore the backup is pointless.
    pub(super) fn rules_out_restore(self) -> bool {
        match self.cause {
            Cause::Lacks(Lack::PresentArchive) => self.point.destination.is_none(),
            Cause::Expired(_)
            | Cause::OldVersion { .. }
            | Cause::Lacks(Lack::Store(_) | Lack::Base | Lack::Log) => true,
            Cause::Lacks(_)
            | Cause::FailedDrill(_)
            | Cause::Bucket(_)
            | Cause::ArchiveFails(_)
            | Cause::ArchiveUnknown
            | Cause::AwaitsLog(_)
            | Cause::InFuture
            | Cause::InVolume => false,
        }
    }

    pub fn is_of_archive(self) -> bool {
        matches!(self.cause, Cause::ArchiveFails(_) | Cause::Lacks(Lack::OwnArchive(_)))
    }

    pub(crate) fn is_of_old_version(self) -> bool {
        matches!(self.cause, Cause::OldVersion { .. })
    }

    pub(super) fn is_of_drill(self) -> bool {
        matches!(self.cause, Cause::FailedDrill(_))
    }

    /// Says how to get a backup that counts, unless taking one is all that it needs.
    pub(crate) fn remedy(self) -> Option<&'static str> {
        Some(match self.cause {
            Cause::ArchiveFails(_) => {
                "repair what the Cluster's ContinuousArchiving condition reports"
            }
            Cause::FailedDrill(_) => "take a new backup, and run the restore drill again",
            Cause::Bucket(BucketHazard::EmptyDir(_)) => {
                "give the server of its bucket a PersistentVolumeClaim, or use a bucket outside the cluster, and then take a backup"
            }
            Cause::Bucket(BucketHazard::NotRunning) => {
                "start the server of its bucket behind its Service, or take a backup into another bucket"
            }
            Cause::Lacks(Lack::Store(_)) => "bring its store back, or take a backup into another",
            Cause::Lacks(Lack::Data) => "take a dump, and move the data onto its claim",
            Cause::InVolume => "use a VolumeSnapshotClass with `type: bak`, and then take a backup",
            Cause::Lacks(Lack::Base) => "take a full backup",
            Cause::Lacks(Lack::Log) => "turn WAL archiving on, and then take a backup",
            Cause::Lacks(Lack::FirstSegment) => {
                "create a Backup with `target: primary`, or pass a restore drill"
            }
            Cause::Lacks(Lack::OwnArchive(_)) => {
                "give each of the two Clusters a new serverName, and then take a backup of each"
            }
            Cause::Lacks(Lack::PresentArchive | Lack::Confirmation(_))
            | Cause::Bucket(BucketHazard::NewVolumes(_))
            | Cause::Expired(_)
            | Cause::OldVersion { .. }
            | Cause::ArchiveUnknown
            | Cause::AwaitsLog(_)
            | Cause::InFuture => return None,
        })
    }
}

impl fmt::Display for Flaw<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let RestorePoint { name, time, .. } = self.point;
        match self.cause {
            Cause::Expired(expiry) => write!(f, "{name} expired at {expiry}"),
            Cause::OldVersion { taken, running } => {
                write!(f, "{name} is from before the major upgrade from {taken} to {running}")
            }
            Cause::Lacks(Lack::Store(store)) => write!(f, "{name} needs {store}, which is gone"),
            Cause::Lacks(Lack::Data) => {
                write!(f, "{name} lacks the data directory, which is on no claim")
            }
            Cause::Lacks(Lack::Base) => write!(f, "{name} is incremental, and its base is gone"),
            Cause::Lacks(Lack::PresentArchive) => {
                write!(f, "{name} is not in the archive that the Cluster uses now")
            }
            Cause::Lacks(Lack::Log) => {
                write!(f, "{name} cannot be restored, because the Cluster archives no WAL")
            }
            Cause::Lacks(Lack::FirstSegment) => write!(
                f,
                "{name} came from a standby, and may need WAL from before the archive was added"
            ),
            Cause::Lacks(Lack::OwnArchive(other)) => {
                write!(f, "{other} writes its WAL to the same archive")
            }
            Cause::Lacks(Lack::Confirmation(phrase)) => write!(f, "{name} {phrase}"),
            Cause::FailedDrill(drill) => {
                write!(f, "the drill {} found that {}", drill.run, drill.message)
            }
            Cause::Bucket(BucketHazard::NotRunning) => {
                write!(f, "{name} is in a bucket whose server is not running")
            }
            Cause::Bucket(BucketHazard::EmptyDir(pod)) => {
                write!(f, "{name} is in an emptyDir of pod {pod}, and is lost with that pod")
            }
            Cause::Bucket(BucketHazard::NewVolumes(pod)) => {
                write!(f, "{name} is older than the volumes of pod {pod}, which stores its bucket")
            }
            Cause::ArchiveFails(cause) => f.write_str(cause),
            Cause::ArchiveUnknown => {
                f.write_str("the WAL that the backup needs is not known to be archived")
            }
            Cause::AwaitsLog(archived) if archived == Timestamp::MAX => write!(
                f,
                "{name} came from a standby, and with an archive_timeout of 0 its last WAL may never be archived; one with `target: primary` counts at once"
            ),
            Cause::AwaitsLog(archived) => write!(
                f,
                "{name} came from a standby, and needs WAL that may not be archived before {archived}; one with `target: primary` counts at once"
            ),
            Cause::InVolume => {
                write!(f, "{name} is a snapshot inside its volume, and goes with that")
            }
            Cause::InFuture => write!(f, "{name} has a completion time in the future ({time})"),
        }
    }
}

/// Returns the backups that count, newest first.
fn counting<'a>(
    facts: &'a BackupFacts,
    now: Timestamp,
    flaw: impl Fn(&'a RestorePoint) -> Option<Flaw<'a>>,
) -> impl Iterator<Item = Backup<'a>> {
    let sound = facts.points.iter().filter(move |point| flaw(point).is_none());
    sound.filter_map(move |point| Some(Backup { point, age: age_of(point.time, now)? }))
}

impl Database {
    /// Returns the time of the newest backup that counts. This is for the inventory, which has no
    /// clock, so the backups are assessed as of the last backup or drill.
    pub(crate) fn last_backup_time(&self) -> Option<Timestamp> {
        let facts = &self.backup_facts;
        let drills = facts.drills.passed.iter().map(|drill| drill.restored_at);
        let newest = facts.points.first().map(|point| point.log_archived_by.unwrap_or(point.time));
        let then = drills.chain(newest).max()?;

        let backup = latest(facts, then, |point| Flaw::of(point, facts, then)).ok()?;
        Some(backup.point.time)
    }
}

fn latest<'a>(
    facts: &'a BackupFacts,
    now: Timestamp,
    flaw: impl Fn(&'a RestorePoint) -> Option<Flaw<'a>>,
) -> Result<Backup<'a>, NoBackup<'a>> {
    counting(facts, now, &flaw).next().ok_or_else(|| {
        let newest = facts.points.first().and_then(&flaw);
        match (newest, &facts.unseen) {
            (Some(flaw), _) if flaw.is_doubt() => NoBackup::Unknown(flaw.to_string()),
            (Some(flaw), _) => NoBackup::Unusable(flaw),
            (None, None) => NoBackup::Missing,
            (None, Some(Unseen::Manifests)) => {
                NoBackup::Unknown("manifests contain no backup history".to_owned())
            }
            (None, Some(Unseen::PossibleDump(reason) | Unseen::Other(reason))) => {
                NoBackup::Unknown(reason.clone())
            }
        }
    })
}

impl<'a> Assessment<'a> {
    /// Returns why a backup does not count, by its own facts and by the server that stores it.
    pub(super) fn flaw(self, point: &'a RestorePoint) -> Option<Flaw<'a>> {
        let of_bucket = || Some(Flaw { point, cause: Cause::Bucket(self.bucket_hazard(point)?) });
        match Flaw::of(point, self.facts(), self.now) {
            // The archive fails because its server is down, and the operator reports only an exit status.
            Some(flaw @ Flaw { cause: Cause::ArchiveFails(_), .. }) => {
                let is_down =
                    |other: &Flaw<'_>| other.cause == Cause::Bucket(BucketHazard::NotRunning);
                of_bucket().filter(is_down).or(Some(flaw))
            }
            Some(flaw) => Some(flaw),
            None => of_bucket(),
        }
    }

    /// Returns the backups that count, newest first.
    pub(crate) fn backups(self) -> impl Iterator<Item = Backup<'a>> {
        counting(self.facts(), self.now, move |point| self.flaw(point))
    }

    /// Returns the newest backup that counts.
    ///
    /// # Errors
    /// Says why none counts.
    pub fn latest(self) -> Result<Backup<'a>, NoBackup<'a>> {
        latest(self.facts(), self.now, |point| self.flaw(point))
    }

    /// Whether it has never been backed up, and a backup is running.
    pub(crate) fn awaits_first_backup(self) -> bool {
        self.facts().points.is_empty() && self.running_backup().is_some()
    }

    /// Returns the time of the newest backup that counts.
    pub(crate) fn backed_up_at(self) -> Option<Timestamp> {
        Some(self.backups().next()?.point.time)
    }

    /// Returns the time of the newest backup on record, whether or not it counts.
    pub(crate) fn last_recorded(self) -> Option<Timestamp> {
        let mut times = self.facts().points.iter().map(|point| point.time);
        times.find(|time| age_of(*time, self.now).is_some())
    }

    /// Whether there is no backup that a restore drill could try.
    pub(crate) fn has_nothing_to_restore(self) -> bool {
        let is_gone = |point: &RestorePoint| {
            matches!(point.lack, Some(Lack::Store(_) | Lack::PresentArchive | Lack::Log))
        };
        self.facts().unseen.is_none() && self.facts().points.iter().all(is_gone)
    }

    /// Whether the VolumeSnapshot of this name is a copy of its data.
    pub(crate) fn has_snapshot(self, wanted: &str) -> bool {
        let facts = self.facts();
        let is_wanted = |point: &RestorePoint| matches!(&point.source, BackupSource::Snapshot { name, .. } if name == wanted);
        facts.snapshots.iter().any(|name| name == wanted) || facts.points.iter().any(is_wanted)
    }

    /// Returns the time since the database was created or last restored.
    pub(crate) fn data_age(self) -> Option<Duration> {
        age_of(self.facts().since?, self.now)
    }
}
