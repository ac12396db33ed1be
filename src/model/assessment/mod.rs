//! The one assessment of a database: whether it is healthy, what it can be restored from, and what a
//! loss would leave of it.
//!
//! The inventory has the facts, and only this module draws conclusions from them. Policies, commands,
//! alerts and pages choose thresholds and words, and add no rule.

#![allow(clippy::disallowed_fields, reason = "this module judges the facts about databases")]

mod health;
mod holders;
mod restore_points;
mod archive;
mod bases;
mod shared_archives;
mod plan;
mod bucket_server;
mod drills;
mod problems;
mod survival;
mod losses;
mod volumes;
mod outlook;
mod removal;
mod storage;
mod way_back;
mod remnants;
mod spare;
mod downtime;
mod omens;

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};

use crate::model::inventory::{
    BackupFacts, CEPH_MONITORS, Database, Definition, Group, GroupId, Inventory,
};
pub use archive::Archive;
pub(crate) use archive::Reach;
pub(crate) use bases::Base;
pub(crate) use downtime::{Absence, DownMember};
pub(crate) use drills::Evidence;
pub(crate) use health::{Health, MemberCount};
pub(crate) use holders::starts_from_data;
pub(crate) use losses::{DataGone, Remains, Scenario};
pub(crate) use omens::Omen;
pub(crate) use outlook::{CopyLoss, Outage, Outlook};
pub(crate) use plan::{Plan, backup_times, gap_beyond, parse_schedule, plan_of_tools};
pub(crate) use problems::{Problem, ProblemKind, Thresholds, format_excess, format_seconds};
pub(crate) use remnants::Primary;
pub(crate) use removal::RemovalHazard;
pub use restore_points::NoBackup;
pub(crate) use restore_points::{Backup, Flaw};
pub(crate) use shared_archives::{SharedArchives, archives_of};
pub(crate) use spare::has_data_of;
pub(crate) use survival::{Loss, Placement, Survival};
pub(crate) use volumes::{VolumeHazard, ephemeral_engine, is_cache, volume_hazard};
pub(crate) use way_back::{
    LastPrimary, Layout, Remnants, Start, WayBack, split_ordinal, whole_members,
};

/// Age at which a daily backup is overdue, where no policy sets a limit.
pub(crate) const DEFAULT_BACKUP_MAX_AGE: Duration = Duration::from_hours(26);

/// Maximum clock skew by which a timestamp may be in the future.
const MAX_CLOCK_SKEW: SignedDuration = SignedDuration::from_mins(5);

/// One database at one time. Each answer is computed when it is asked for.
#[derive(Debug, Clone, Copy)]
pub struct Assessment<'a> {
    pub(crate) group: &'a Group,
    inventory: &'a Inventory,
    database: &'a Database,
    now: Timestamp,
}

impl<'a> Assessment<'a> {
    /// Returns `None` for a workload that is no database.
    #[must_use]
    pub fn of(inventory: &'a Inventory, group: &'a Group, now: Timestamp) -> Option<Self> {
        Some(Self { group, inventory, database: group.database.as_deref()?, now })
    }

    /// Returns the assessment for a question that has no time. No backup that will expire counts, no
    /// running one keeps the database busy, and ages have no meaning.
    pub(crate) fn lasting(inventory: &'a Inventory, group: &'a Group) -> Option<Self> {
        Self::of(inventory, group, Timestamp::MAX)
    }

    /// Returns `None` unless the group holds data that needs a backup. The copy of a restore drill does not.
    pub(crate) fn of_data(
        inventory: &'a Inventory,
        group: &'a Group,
        now: Timestamp,
    ) -> Option<Self> {
        let assessment = Self::of(inventory, group, now)?;
        let database = assessment.database;
        (database.holds_data() && needs_backup(&database.engine) && !group.is_scratch)
            .then_some(assessment)
    }

    pub(crate) fn engine(self) -> &'a str {
        &self.database.engine
    }

    fn facts(self) -> &'a BackupFacts {
        &self.database.backup_facts
    }

    fn id(self) -> Option<GroupId> {
        self.inventory.id_of(self.group)
    }

    fn definition(self) -> Option<&'a Definition> {
        self.inventory.definition(self.id()?)
    }
}

/// Whether the data of an engine needs a backup. The monitors of Ceph rebuild theirs from one another.
pub(crate) fn needs_backup(engine: &str) -> bool {
    engine != CEPH_MONITORS
}

/// Returns how long ago a time was, or `None` if it is further in the future than clock skew explains.
pub(crate) fn age_of(time: Timestamp, now: Timestamp) -> Option<Duration> {
    let age = now.duration_since(time);
    (age >= -MAX_CLOCK_SKEW).then(|| Duration::try_from(age).unwrap_or_default())
}

/// Whether a backup from this time is recent enough. That is unknown if the time is in the future.
pub(crate) fn is_recent(time: Timestamp, limit: Duration, now: Timestamp) -> Option<bool> {
    age_of(time, now).map(|age| age <= limit)
}
