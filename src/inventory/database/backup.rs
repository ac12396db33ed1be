//! Determines the last backup of a database, and whether a backup or restore is in progress.

use jiff::Timestamp;
use serde_json::Value;

use super::Evidence;
use crate::inventory::kinds::Kind;
use crate::inventory::lenient::{list, text, timestamp};
use crate::inventory::{LastBackup, Origin};
use crate::object::Object;

/// Schema of a kind that records backups or restores. Fields are given as JSON pointers, and states
/// are compared exactly.
pub(super) struct OperationSchema {
    pub(super) kind: Kind,
    /// Pointer to the name of the database.
    pub(super) database_name: &'static str,
    pub(super) state: &'static str,
    pub(super) succeeded: &'static str,
    pub(super) failed: &'static [&'static str],
    /// Pointer to the completion time.
    pub(super) finished_at: &'static str,
}

/// A successful backup or restore, with its completion time if that could be parsed.
pub(super) struct CompletedOperation {
    pub(super) description: String,
    pub(super) finished_at: Option<Timestamp>,
}

/// Times in a restore that are no later than its end.
const RESTORE_PROGRESS: [&str; 4] = [
    "/metadata/creationTimestamp",
    "/status/startTime",
    "/status/startTimestamp",
    "/status/lastTransition",
];

impl CompletedOperation {
    /// Reads a successful restore. Some operators write no completion time at `finished_at`, and
    /// then the last time that the object does record stands in for it.
    pub(super) fn restore(object: &Object, finished_at: &str) -> Self {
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
    pub(super) fn succeeded<'e>(
        &self,
        evidence: &Evidence<'e>,
    ) -> impl Iterator<Item = &'e Object> {
        let objects = evidence.referencing(self.kind, self.database_name);
        objects.filter(|it| !it.is_terminating() && self.state(it.value()) == self.succeeded)
    }

    /// Reads a successful backup.
    pub(super) fn completed(&self, object: &Object) -> CompletedOperation {
        CompletedOperation {
            description: kind_and_name(object),
            finished_at: timestamp(object.value(), self.finished_at),
        }
    }

    /// Returns the successful backups.
    pub(super) fn successes(&self, evidence: &Evidence<'_>) -> Vec<CompletedOperation> {
        let objects = self.succeeded(evidence);
        objects.map(|it| self.completed(it)).collect()
    }

    /// Describes an operation that has neither succeeded nor failed yet.
    pub(super) fn unfinished(&self, evidence: &Evidence<'_>) -> Option<String> {
        self.first_unfinished(evidence).map(|(_, unfinished)| unfinished)
    }

    /// Returns the first object that has neither succeeded nor failed yet, with a description of
    /// its state.
    pub(super) fn first_unfinished<'e>(
        &self,
        evidence: &Evidence<'e>,
    ) -> Option<(&'e Object, String)> {
        let finished = |object: &Object| {
            let state = self.state(object.value());
            state == self.succeeded || self.failed.contains(&state)
        };
        let mut objects =
            evidence.referencing(self.kind, self.database_name).filter(|it| !finished(it));
        let object = objects.next()?;
        let unfinished = match self.state(object.value()) {
            "" => format!("{} has not started", kind_and_name(object)),
            state => format!("{} is \"{state}\"", kind_and_name(object)),
        };
        Some((object, unfinished))
    }

    fn state<'v>(&self, object: &'v Value) -> &'v str {
        text(object, self.state)
    }
}

/// Returns the latest completion time.
pub(super) fn latest(successes: &[CompletedOperation]) -> Option<Timestamp> {
    successes.iter().filter_map(|it| it.finished_at).max()
}

/// Formats an object as `Kind name` for messages.
pub(super) fn kind_and_name(object: &Object) -> String {
    format!("{} {}", object.reference().kind, object.reference().name)
}

/// Returns the newest valid backup. Backups of an earlier database with the same name, and those
/// from before the last restore, are ignored.
pub(super) fn newest(
    evidence: &Evidence<'_>,
    backups: &[CompletedOperation],
    restores: &[CompletedOperation],
) -> LastBackup {
    let found = newest_since(evidence.created(), backups, restores);
    found.unwrap_or_else(|| match evidence.resource {
        _ if evidence.world.origin == Origin::Manifests => unknown_in_manifests(),
        None => LastBackup::Unknown("its custom resource is not in the inventory".to_owned()),
        Some(_) => LastBackup::Never,
    })
}

/// Returns the time before which backups hold other data: those of an earlier database with the
/// same name, or those that a restore replaced.
pub(super) fn valid_since(
    created: Option<Timestamp>,
    restores: &[CompletedOperation],
) -> Option<Timestamp> {
    latest(restores).max(created)
}

/// Returns the completion time of the oldest backup since a time.
pub(super) fn oldest<'b>(
    since: Option<Timestamp>,
    backups: impl IntoIterator<Item = &'b CompletedOperation>,
) -> Option<Timestamp> {
    let times = backups.into_iter().filter_map(|it| it.finished_at);
    times.filter(|at| Some(*at) >= since).min()
}

/// Returns the backup state for an inventory built from manifests.
pub(super) fn unknown_in_manifests() -> LastBackup {
    LastBackup::Unknown("manifests contain no backup history".to_owned())
}

/// Returns the newest backup since the database was created and since its last restore, or `None`
/// if there is none.
pub(super) fn newest_since(
    created: Option<Timestamp>,
    backups: &[CompletedOperation],
    restores: &[CompletedOperation],
) -> Option<LastBackup> {
    let unknown = |it: &CompletedOperation| {
        LastBackup::Unknown(format!("{} has no valid completion time", it.description))
    };
    if let Some(restore) = restores.iter().find(|it| it.finished_at.is_none()) {
        return Some(unknown(restore));
    }
    let since = valid_since(created, restores);
    let times = backups.iter().filter_map(|it| it.finished_at);
    let times = times.filter(|at| since.is_none_or(|since| *at >= since));
    let newest = times.max().map(LastBackup::At);
    newest.or_else(|| backups.iter().find(|it| it.finished_at.is_none()).map(unknown))
}
