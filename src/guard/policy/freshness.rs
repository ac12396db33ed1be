//! Compares the assessment of a database with the thresholds of a [`BackupRule`].

use super::Reason;
use crate::api::common::values::DurationString;
use crate::api::policy::limits::BackupRule;
use crate::base::calendar::format_duration;
use crate::model::assessment::{
    Archive, Assessment, Problem, Thresholds, format_excess, format_seconds,
};
use crate::model::inventory::Inventory;

/// A requirement that the backups of a database do not meet, or are not known to meet.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct BackupProblem {
    pub(crate) reason: Reason,
    pub(crate) limit: &'static str,
    pub(crate) measured: String,
    pub(crate) permitted: String,
    pub(crate) message: String,
    pub(crate) remedy: &'static str,
}

impl BackupProblem {
    fn unknown(message: String) -> Self {
        Self {
            reason: Reason::BackupUnknown,
            limit: "database.backup.onUnknown",
            measured: "unknown".to_owned(),
            permitted: "a known backup".to_owned(),
            message,
            remedy: "",
        }
    }
}

impl BackupRule {
    pub(crate) fn thresholds(self) -> Thresholds {
        Thresholds {
            max_age: self.max_age.map_or(Thresholds::DEFAULT.max_age, |age| age.0),
            max_archive_lag: self
                .max_archive_lag
                .map_or(Thresholds::DEFAULT.max_archive_lag, |lag| lag.0),
        }
    }

    /// Checks `maxAge`.
    pub(crate) fn check_age(self, database: Assessment<'_>) -> Option<BackupProblem> {
        let DurationString(limit) = self.max_age?;
        let problem = database.backup_within(limit).err()?;
        let message = database.describe(&problem);
        if problem.is_unknown() {
            return Some(BackupProblem::unknown(message));
        }
        Some(BackupProblem {
            reason: Reason::BackupStale,
            limit: "database.backup.maxAge",
            measured: if let Problem::Stale { age, .. } = problem {
                format_seconds(age)
            } else {
                "none".to_owned()
            },
            permitted: format_duration(limit),
            message,
            remedy: database.remedy(&problem).unwrap_or("take a backup, then retry"),
        })
    }

    /// Checks `requirePointInTime`.
    pub(crate) fn check_point_in_time(self, database: Assessment<'_>) -> Option<BackupProblem> {
        if !self.require_point_in_time {
            return None;
        }
        let limit = self.thresholds().max_archive_lag;
        let group = database.group;
        let impossible = |message, remedy| BackupProblem {
            reason: Reason::BackupStale,
            limit: "database.backup.requirePointInTime",
            measured: "false".to_owned(),
            permitted: "true".to_owned(),
            message,
            remedy,
        };
        Some(match database.archive_within(limit) {
            Archive::Open { .. } => return None,
            Archive::Off => impossible(
                format!("{group} cannot be restored to a point in time"),
                "enable point-in-time recovery",
            ),
            Archive::Failing(cause) | Archive::WithoutBase(cause) => {
                impossible(database.describe(&Problem::ArchiveFailing(cause)), "")
            }
            Archive::Unknown(cause) => BackupProblem::unknown(format!(
                "cannot determine whether {group} can be restored to a point in time: {cause}"
            )),
            Archive::Stalled(lag) => BackupProblem {
                measured: format_seconds(lag),
                permitted: format_duration(limit),
                ..impossible(
                    database.describe(&Problem::ArchiveStalled { lag, limit }),
                    "check its log archiver; if the database is idle, raise maxArchiveLag",
                )
            },
        })
    }

    /// Checks `maxRestoreTestAge`.
    pub(crate) fn check_restore_test(
        self,
        database: Assessment<'_>,
        inventory: &Inventory,
    ) -> Option<BackupProblem> {
        let DurationString(limit) = self.max_restore_test_age?;
        let group = database.group;
        let permitted = format_duration(limit);
        let mut remedy =
            "run a SanctionedExperiment with `native.restore` on the database, then retry";
        let unknown =
            |cause| format!("cannot determine when a restore drill of {group} passed: {cause}");
        let (measured, message) = match database.passed_drill() {
            Ok(Some((_, age))) if age <= limit => return None,
            Ok(Some((_, age))) => {
                let message = format!(
                    "the last restore drill of {group} passed {} ago, which exceeds the limit of {permitted}",
                    format_excess(age, limit)
                );
                (format_seconds(age), message)
            }
            Ok(None) if inventory.is_from_manifests() => {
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
            reason: Reason::RestoreTestStale,
            limit: "database.backup.maxRestoreTestAge",
            measured,
            permitted,
            message,
            remedy,
        })
    }
}
