//! Determines the last backup of a database, and whether a backup or restore is in progress.

use jiff::Timestamp;
use serde_json::Value;

use super::Evidence;
use crate::inventory::kinds::Kind;
use crate::inventory::lenient::{text, timestamp};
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

impl OperationSchema {
    /// Returns the successful operations, excluding objects that are being deleted.
    pub(super) fn successes(&self, evidence: &Evidence<'_>) -> Vec<CompletedOperation> {
        let objects = evidence.referencing(self.kind, self.database_name);
        let live = objects.filter(|it| !it.is_terminating());
        let succeeded = live.filter(|it| self.state(it.value()) == self.succeeded);
        let success = |object: &Object| CompletedOperation {
            description: kind_and_name(object),
            finished_at: timestamp(object.value(), self.finished_at),
        };
        succeeded.map(success).collect()
    }

    /// Describes an operation that has neither succeeded nor failed yet.
    pub(super) fn unfinished(&self, evidence: &Evidence<'_>) -> Option<String> {
        self.first_unfinished(evidence)
            .map(|(_, unfinished)| unfinished)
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
        let mut objects = evidence
            .referencing(self.kind, self.database_name)
            .filter(|it| !finished(it));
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
    let created = timestamp(evidence.value(), "/metadata/creationTimestamp");
    let found = newest_since(created, backups, restores);
    found.unwrap_or_else(|| match evidence.resource {
        _ if evidence.world.origin == Origin::Manifests => unknown_in_manifests(),
        None => LastBackup::Unknown("its custom resource is not in the inventory".to_owned()),
        Some(_) => LastBackup::Never,
    })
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
    let since = restores
        .iter()
        .filter_map(|it| it.finished_at)
        .chain(created)
        .max();
    let times = backups.iter().filter_map(|it| it.finished_at);
    let times = times.filter(|at| since.is_none_or(|since| *at >= since));
    let newest = times.max().map(LastBackup::At);
    newest.or_else(|| {
        backups
            .iter()
            .find(|it| it.finished_at.is_none())
            .map(unknown)
    })
}
