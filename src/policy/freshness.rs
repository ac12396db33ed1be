//! Checks the backups of one database against a [`BackupRule`]. Policies and `firebreak backups`
//! both use this.

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};

use super::ReasonCode;
use super::spec::limits::BackupRule;
use super::spec::values::DurationString;
use crate::calendar::format_duration;
use crate::inventory::{
    Database, Group, Inventory, LastBackup, LogArchive, PassedDrill, Survival, Unusable,
};

/// Age at which a daily backup is overdue, where no policy sets a limit.
pub(crate) const DEFAULT_BACKUP_MAX_AGE: Duration = Duration::from_hours(26);

/// Maximum clock skew by which a backup's timestamp may be in the future.
const MAX_CLOCK_SKEW: SignedDuration = SignedDuration::from_mins(5);

/// Default of `maxArchiveLag`.
const MAX_ARCHIVE_LAG: Duration = Duration::from_hours(1);

const POINT_IN_TIME: &str = "database.backup.requirePointInTime";

/// Returns how long ago a backup finished, or `None` if the timestamp is further in the future than
/// clock skew explains.
pub(crate) fn age_of(finished: Timestamp, now: Timestamp) -> Option<Duration> {
    let age = now.duration_since(finished);
    (age >= -MAX_CLOCK_SKEW).then(|| Duration::try_from(age).unwrap_or_default())
}

/// Formats an age in the units of its limit. It is rounded up to a second, so that it never looks within the limit.
fn format_seconds(age: Duration) -> String {
    let seconds = age.as_secs() + u64::from(age.subsec_nanos() > 0);
    format_duration(Duration::from_secs(seconds))
}

/// A requirement that the backups of a database do not meet, or are not known to meet.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct BackupProblem {
    pub(crate) reason: ReasonCode,
    pub(crate) limit: &'static str,
    pub(crate) measured: String,
    pub(crate) permitted: String,
    pub(crate) message: String,
    pub(crate) remedy: &'static str,
}

impl BackupProblem {
    fn unknown(message: String) -> Self {
        Self {
            reason: ReasonCode::BackupUnknown,
            limit: "database.backup.onUnknown",
            measured: "unknown".to_owned(),
            permitted: "a known backup".to_owned(),
            message,
            remedy: "",
        }
    }
}

/// One database at one time.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Freshness<'a> {
    pub(crate) inventory: &'a Inventory,
    pub(crate) group: &'a Group,
    pub(crate) database: &'a Database,
    pub(crate) now: Timestamp,
}

impl<'a> Freshness<'a> {
    /// Returns `None` for a group that needs no backups: a workload, a database without data of its
    /// own, or the scratch database of a restore drill.
    pub(crate) fn of(inventory: &'a Inventory, group: &'a Group, now: Timestamp) -> Option<Self> {
        let database = group.database.as_deref()?;
        (database.holds_data() && !group.is_scratch).then_some(Self {
            inventory,
            group,
            database,
            now,
        })
    }

    /// Returns the completion time and age of the newest backup, unless it is dated in the future.
    pub(crate) fn last_backup(self) -> Option<(Timestamp, Duration)> {
        match self.database.backup {
            LastBackup::At(at) => Some((at, age_of(at, self.now)?)),
            LastBackup::Never | LastBackup::Unknown(_) => None,
        }
    }

    /// Returns what the newest backup would outlive, if there is one.
    pub(crate) fn survival(self) -> Option<Survival> {
        self.last_backup()?;
        let mut neighbours = self.inventory.groups_in(&self.group.namespace);
        let (id, _) = neighbours.find(|(_, group)| std::ptr::eq(*group, self.group))?;
        self.inventory.survival(id)
    }

    /// Returns the latest drill that passed and its age. Drills dated in the future are void. Fails
    /// with the reason if RestoreTests cannot be listed.
    pub(crate) fn last_drill(self) -> Result<Option<(&'a PassedDrill, Duration)>, &'a str> {
        let drills = self.inventory.passed_drills(self.group)?.iter();
        let with_age = drills.filter_map(|it| Some((it, age_of(it.restored_at, self.now)?)));
        Ok(with_age.min_by_key(|(_, age)| *age))
    }

    /// Checks `maxAge`.
    pub(crate) fn check_age(self, rule: BackupRule) -> Option<BackupProblem> {
        let DurationString(limit) = rule.max_age?;
        let group = self.group;
        let permitted = format_duration(limit);
        if let Some(Unusable { cause, remedy }) = &self.database.recovery.unusable {
            return Some(BackupProblem {
                reason: ReasonCode::BackupStale,
                limit: "database.backup.maxAge",
                measured: "none".to_owned(),
                permitted,
                message: format!("the latest backup of {group} does not count: {cause}"),
                remedy,
            });
        }
        let (measured, message) = match (&self.database.backup, self.last_backup()) {
            (_, Some((_, age))) if age <= limit => return None,
            (_, Some((_, age))) => {
                let age = format_seconds(age);
                let restore = self.describe_last_restore();
                let message = format!(
                    "the latest backup of {group} is {age} old, which exceeds the limit of {permitted}; {restore}"
                );
                (age, message)
            }
            (LastBackup::Never, None) => ("none".to_owned(), format!("{group} has no backup")),
            (LastBackup::Unknown(cause), None) => {
                return Some(BackupProblem::unknown(format!(
                    "cannot determine whether {group} has a recent backup: {cause}"
                )));
            }
            (LastBackup::At(finished), None) => {
                return Some(BackupProblem::unknown(format!(
                    "the latest backup of {group} has a completion time in the future ({finished})"
                )));
            }
        };
        Some(BackupProblem {
            reason: ReasonCode::BackupStale,
            limit: "database.backup.maxAge",
            measured,
            permitted,
            message,
            remedy: "take a backup, then retry",
        })
    }

    /// Describes the evidence that backups can be restored. A successful backup alone is not
    /// evidence.
    fn describe_last_restore(self) -> String {
        let drill = self.last_drill().ok().flatten();
        match self.database.restored.max(drill.map(|it| it.0.restored_at)) {
            Some(restored) => format!("the last successful restore was at {restored}"),
            None => "no restore has been recorded, so its backups are untested".to_owned(),
        }
    }

    /// Checks that the database can be restored to a recent point in time, whether or not the rule
    /// requires that.
    pub(crate) fn check_point_in_time(self, rule: BackupRule) -> Option<BackupProblem> {
        let limit = rule.max_archive_lag.map_or(MAX_ARCHIVE_LAG, |it| it.0);
        let group = self.group;
        let unknown = |cause: &str| {
            BackupProblem::unknown(format!(
                "cannot determine whether {group} can be restored to a point in time: {cause}"
            ))
        };
        let impossible = |detail: &str, remedy| BackupProblem {
            reason: ReasonCode::BackupStale,
            limit: POINT_IN_TIME,
            measured: "false".to_owned(),
            permitted: "true".to_owned(),
            message: format!("{group} cannot be restored to a point in time{detail}"),
            remedy,
        };
        let (at, is_reported) = match &self.database.recovery.log {
            LogArchive::Working => return None,
            LogArchive::Off => return Some(impossible("", "enable point-in-time recovery")),
            LogArchive::Broken(cause) => return Some(impossible(&format!(": {cause}"), "")),
            LogArchive::Unknown(cause) => return Some(unknown(cause)),
            LogArchive::Until(at) => (*at, true),
            LogArchive::VerifiedAt(at) => (*at, false),
        };
        let Some(age) = age_of(at, self.now) else {
            let cause = format!("its latest restorable time is in the future ({at})");
            return Some(unknown(&cause));
        };
        let measured = format_seconds(age);
        let permitted = format_duration(limit);
        (age > limit).then(|| {
            if !is_reported {
                return unknown(&format!(
                    "only a backup verifies its log archive, and the latest is {measured} old, which exceeds the limit of {permitted}"
                ));
            }
            BackupProblem {
                message: format!(
                    "the latest restorable time of {group} is {measured} ago, which exceeds the limit of {permitted}"
                ),
                measured,
                permitted,
                ..impossible("", "check its log archiver; if the database is idle, raise maxArchiveLag")
            }
        })
    }

    /// Checks `maxRestoreTestAge`.
    pub(crate) fn check_restore_test(self, rule: BackupRule) -> Option<BackupProblem> {
        let DurationString(limit) = rule.max_restore_test_age?;
        let group = self.group;
        let permitted = format_duration(limit);
        let mut remedy =
            "run a SanctionedExperiment with `native.restore` on the database, then retry";
        let unknown =
            |cause| format!("cannot determine when a restore drill of {group} passed: {cause}");
        let (measured, message) = match self.last_drill() {
            Ok(Some((_, age))) if age <= limit => return None,
            Ok(Some((_, age))) => {
                let age = format_seconds(age);
                let message = format!(
                    "the last restore drill of {group} passed {age} ago, which exceeds the limit of {permitted}"
                );
                (age, message)
            }
            Ok(None) if self.inventory.is_from_manifests() => {
                let message = unknown("manifests contain no restore history");
                return Some(BackupProblem::unknown(message));
            }
            Ok(None) => ("none".to_owned(), format!("{group} has never passed a restore drill")),
            Err(cause) => {
                remedy = "grant the RBAC permissions to list and watch RestoreTests";
                ("unknown".to_owned(), unknown(cause))
            }
        };
        Some(BackupProblem {
            reason: ReasonCode::RestoreTestStale,
            limit: "database.backup.maxRestoreTestAge",
            measured,
            permitted,
            message,
            remedy,
        })
    }
}
