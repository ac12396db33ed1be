//! Reads the records of backups and restores.

use jiff::Timestamp;
use serde_json::Value;

use crate::base::object::Object;
use crate::model::inventory::Origin;
use crate::model::inventory::cache::kinds::Kind;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::{list, text, timestamp};
use crate::model::inventory::{
    BackupFacts, BackupSource, LogUse, RestorePoint, RunningBackup, Unseen,
};

/// Schema of a kind that records backups or restores. Fields are given as JSON pointers, and states
/// are compared exactly.
pub(crate) struct OperationSchema {
    pub(crate) kind: Kind,
    /// Pointer to the name of the database.
    pub(crate) database_name: &'static str,
    pub(crate) state: &'static str,
    pub(crate) succeeded: &'static str,
    pub(crate) failed: &'static [&'static str],
    /// Pointer to the completion time.
    pub(crate) finished_at: &'static str,
}

/// A successful backup or restore, with its completion time if that could be parsed.
pub(crate) struct CompletedOperation {
    pub(crate) description: String,
    pub(crate) finished_at: Option<Timestamp>,
}

/// Times in a restore that are no later than its end.
const RESTORE_PROGRESS: [&str; 4] = [
    "/metadata/creationTimestamp",
    "/status/startTime",
    "/status/startTimestamp",
    "/status/lastTransition",
];

/// Times at which the objects of backups say that they were requested or started.
const BACKUP_STARTS: [&str; 5] = [
    "/metadata/creationTimestamp",
    "/status/start",
    "/status/startTime",
    "/status/startTimestamp",
    "/status/startedAt",
];

impl CompletedOperation {
    /// Reads a successful restore. Some operators write no completion time at `finished_at`, and
    /// then the last time that the object does record stands in for it.
    pub(crate) fn restore(object: &Object, finished_at: &str) -> Self {
        let value = object.value();
        let conditions = list(value, "/status/conditions").iter();
        let conditions = conditions.map(|it| timestamp(it, "/lastTransitionTime"));
        let progress = RESTORE_PROGRESS.iter().map(|it| timestamp(value, it));
        let last_recorded = || conditions.chain(progress).flatten().max();
        Self {
            description: kind_and_name(object),
            finished_at: timestamp(value, finished_at).or_else(last_recorded),
        }
    }
}

impl OperationSchema {
    /// Returns the objects of the successful operations, excluding those that are being deleted.
    pub(crate) fn succeeded<'e>(
        &self,
        evidence: &Evidence<'e>,
    ) -> impl Iterator<Item = &'e Object> {
        let objects = evidence.referencing(self.kind, self.database_name);
        objects.filter(|it| !it.is_terminating() && self.state(it.value()) == self.succeeded)
    }

    /// Reads a successful backup.
    pub(crate) fn completed(&self, object: &Object) -> CompletedOperation {
        CompletedOperation {
            description: kind_and_name(object),
            finished_at: timestamp(object.value(), self.finished_at),
        }
    }

    /// Describes a restore that has neither succeeded nor failed yet.
    pub(crate) fn unfinished(&self, evidence: &Evidence<'_>) -> Option<String> {
        self.running(evidence).into_iter().next().map(|running| running.description)
    }

    /// Returns the operations that have neither succeeded nor failed yet.
    pub(crate) fn running(&self, evidence: &Evidence<'_>) -> Vec<RunningBackup> {
        let objects = evidence.referencing(self.kind, self.database_name);
        let describe = |object: &Object| {
            let progress = match self.state(object.value()) {
                state if state == self.succeeded || self.failed.contains(&state) => return None,
                // A manifest never shows that it has been carried out.
                "" if evidence.world.origin == Origin::Manifests => return None,
                "" => "has not started".to_owned(),
                state => format!("is \"{state}\""),
            };
            Some(match text(object.value(), "/status/instanceID/podName") {
                "" => RunningBackup::of(object, &progress),
                pod => RunningBackup::of(object, &format!("{progress}, from {pod}")),
            })
        };
        objects.filter_map(describe).collect()
    }

    fn state<'v>(&self, object: &'v Value) -> &'v str {
        text(object, self.state)
    }
}

/// Returns the latest completion time.
pub(crate) fn latest(successes: &[CompletedOperation]) -> Option<Timestamp> {
    successes.iter().filter_map(|it| it.finished_at).max()
}

/// Formats an object as `Kind name` for messages.
pub(crate) fn kind_and_name(object: &Object) -> String {
    format!("{} {}", object.reference().kind, object.reference().name)
}

impl RunningBackup {
    /// Describes the object of a backup in progress. The phrase follows its name.
    pub(crate) fn of(object: &Object, progress: &str) -> Self {
        let time = |pointer| timestamp(object.value(), pointer);
        let started = if object.reference().kind == "CronJob" {
            // A Job that was created by hand leaves the time of an earlier one.
            time("/status/lastScheduleTime")
                .filter(|at| Some(*at) > time("/status/lastSuccessfulTime"))
        } else {
            BACKUP_STARTS.into_iter().filter_map(time).max()
        };
        Self { description: format!("{} {progress}", kind_and_name(object)), started }
    }
}

impl BackupFacts {
    /// Starts the facts of a database that was created and restored at these times.
    pub(in crate::model::inventory) fn starting(
        created: Option<Timestamp>,
        restores: &[CompletedOperation],
    ) -> Self {
        match restores.iter().find(|restore| restore.finished_at.is_none()) {
            // Any backup may be from before that restore.
            Some(restore) => Self {
                since: Some(Timestamp::MAX),
                unseen: Some(undated(restore)),
                ..Self::default()
            },
            None => Self { since: latest(restores).max(created), ..Self::default() },
        }
    }

    /// Adds a backup, and returns it for more details. One of an earlier database with the same name,
    /// or from before the last restore, holds other data and is left out.
    pub(crate) fn add(
        &mut self,
        backup: CompletedOperation,
        source: BackupSource,
    ) -> Option<&mut RestorePoint> {
        let Some(time) = backup.finished_at else {
            self.unseen = Some(undated(&backup));
            return None;
        };
        if Some(time) < self.since {
            return None;
        }
        self.points.push(RestorePoint::new(backup.description, time, source));
        self.points.last_mut()
    }

    /// Records why there may be more backups, unless there is a reason already.
    pub(crate) fn may_have_more(&mut self, reason: Option<String>) {
        self.unseen = self.unseen.take().or(reason.map(Unseen::Other));
    }

    /// Returns the time of the oldest complete backup after a time that the log can be replayed on.
    pub(crate) fn oldest_base(&self, after: Option<Timestamp>) -> Option<Timestamp> {
        self.points
            .iter()
            .filter(|point| point.log_use != LogUse::None && point.lack.is_none())
            .map(|point| point.time)
            .filter(|time| Some(*time) > after)
            .min()
    }
}

fn undated(operation: &CompletedOperation) -> Unseen {
    Unseen::Other(format!("{} has no valid completion time", operation.description))
}
