//! A database together with what its assessment says of it, in values that are easy to compare.

use std::ops::Deref;

use firebreak::model::assessment::{Archive, Assessment, NoBackup};
use firebreak::model::inventory::{Database, Group, Inventory};
use jiff::Timestamp;

/// A time shortly after the newest backup in these tests.
const NOW: &str = "2026-11-24T10:00:00Z";

/// The newest backup that counts.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum LastBackup {
    At(Timestamp),
    Never,
    /// The phrase says why it is unknown.
    Unknown(String),
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct AssessedDatabase {
    database: Database,
    pub(crate) backup: LastBackup,
    /// The operation in progress.
    pub(crate) busy: Option<String>,
    /// Whether it can be restored to a point in time, if that is known.
    pub(crate) point_in_time: Option<bool>,
    /// The cron expression and the time zone of each schedule that takes backups.
    pub(crate) backup_schedules: Vec<(String, Option<String>)>,
}

impl AssessedDatabase {
    pub(crate) fn new(inventory: &Inventory, group: &Group) -> Self {
        let assessment = Assessment::of(inventory, group, NOW.parse().unwrap())
            .unwrap_or_else(|| panic!("{group} is not a database"));

        let backup = match assessment.latest() {
            Ok(backup) => LastBackup::At(backup.point.time),
            Err(NoBackup::Unknown(cause)) => LastBackup::Unknown(cause),
            Err(NoBackup::Unusable(flaw)) if flaw.is_of_archive() => {
                LastBackup::Unknown(flaw.to_string())
            }
            Err(NoBackup::Missing | NoBackup::Unusable(_)) => LastBackup::Never,
        };
        let point_in_time = match assessment.archive() {
            Archive::Off | Archive::Failing(_) | Archive::WithoutBase(_) => Some(false),
            Archive::Unknown(_) => None,
            Archive::Open { .. } | Archive::Stalled(_) => Some(true),
        };
        let backup_schedules = assessment
            .schedules()
            .map(|schedule| (schedule.cron.clone(), schedule.time_zone.clone()))
            .collect();

        Self {
            database: group.database.as_deref().unwrap().clone(),
            backup,
            busy: assessment.operation().map(str::to_owned),
            point_in_time,
            backup_schedules,
        }
    }
}

impl Deref for AssessedDatabase {
    type Target = Database;

    fn deref(&self) -> &Database {
        &self.database
    }
}
