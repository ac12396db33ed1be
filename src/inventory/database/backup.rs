//! Determines the last backup of a database, and whether a backup or restore is in progress.

use jiff::Timestamp;
use serde_json::Value;

use super::Evidence;
use crate::inventory::kinds::Kind;
use crate::inventory::lenient::{instant, text};
use crate::inventory::{Backup, Origin};
use crate::object::Object;

/// Schema of a kind that records backups or restores. Fields are given as JSON pointers, and states
/// are compared exactly.
pub(super) struct Records {
    pub(super) kind: Kind,
    /// Pointer to the name of the database.
    pub(super) of: &'static str,
    pub(super) state: &'static str,
    pub(super) succeeded: &'static str,
    pub(super) failed: &'static [&'static str],
    /// Pointer to the completion time.
    pub(super) at: &'static str,
}

/// A successful backup or restore, with its completion time if that could be parsed.
pub(super) struct Success {
    pub(super) what: String,
    pub(super) at: Option<Timestamp>,
}

impl Records {
    /// Returns the successful operations, excluding objects that are being deleted.
    pub(super) fn successes(&self, evidence: &Evidence<'_>) -> Vec<Success> {
        let objects = evidence.naming(self.kind, self.of);
        let kept = objects.filter(|it| !it.is_leaving());
        let succeeded = kept.filter(|it| self.state(it.value()) == self.succeeded);
        let success = |object: &Object| Success {
            what: named(object),
            at: instant(object.value(), self.at),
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
            .naming(self.kind, self.of)
            .filter(|it| !finished(it));
        let object = objects.next()?;
        let unfinished = match self.state(object.value()) {
            "" => format!("{} has not started", named(object)),
            state => format!("{} is \"{state}\"", named(object)),
        };
        Some((object, unfinished))
    }

    fn state<'v>(&self, object: &'v Value) -> &'v str {
        text(object, self.state)
    }
}

/// Returns the latest completion time.
pub(super) fn latest(successes: &[Success]) -> Option<Timestamp> {
    successes.iter().filter_map(|it| it.at).max()
}

/// Formats an object as `Kind name` for messages.
pub(super) fn named(object: &Object) -> String {
    format!("{} {}", object.reference().kind, object.reference().name)
}

/// Returns the newest valid backup. Backups of an earlier database with the same name, and those
/// from before the last restore, are ignored.
pub(super) fn newest(evidence: &Evidence<'_>, backups: &[Success], restores: &[Success]) -> Backup {
    let created = instant(evidence.value(), "/metadata/creationTimestamp");
    let told = newest_since(created, backups, restores);
    told.unwrap_or_else(|| match evidence.resource {
        _ if evidence.world.origin == Origin::Manifests => unrecorded(),
        None => Backup::Unknown("its custom resource is not in the inventory".to_owned()),
        Some(_) => Backup::Never,
    })
}

/// Returns the backup state for an inventory built from manifests.
pub(super) fn unrecorded() -> Backup {
    Backup::Unknown("manifests contain no backup history".to_owned())
}

/// Returns the newest backup since the database was created and since its last restore, or `None`
/// if there is none.
pub(super) fn newest_since(
    created: Option<Timestamp>,
    backups: &[Success],
    restores: &[Success],
) -> Option<Backup> {
    let untold =
        |it: &Success| Backup::Unknown(format!("{} has no valid completion time", it.what));
    if let Some(restore) = restores.iter().find(|it| it.at.is_none()) {
        return Some(untold(restore));
    }
    let since = restores.iter().filter_map(|it| it.at).chain(created).max();
    let times = backups.iter().filter_map(|it| it.at);
    let times = times.filter(|at| since.is_none_or(|since| *at >= since));
    let newest = times.max().map(Backup::At);
    newest.or_else(|| backups.iter().find(|it| it.at.is_none()).map(untold))
}
