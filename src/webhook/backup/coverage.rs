//! Finds databases that have no backups, regardless of BackupDefaults.

use std::collections::BTreeSet;
use std::time::Duration;

use tokio::time::Instant;

use super::injector::Injector;
use super::queries::{Answer, Asking, Question, Told};
use crate::backup::unprotected;
use crate::k8s::backup_cache::Beside;
use crate::object::Object;

/// Timeout for all lookups together.
const BUDGET: Duration = Duration::from_secs(10);

/// Whether a database has backups.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Backed {
    /// The database has backups.
    Yes,
    /// The database has no backups, for this reason.
    No(String),
    /// It cannot be determined, for this reason.
    Unknown(String),
}

/// Determines whether a database has backups from the results so far. Also returns the lookups that
/// are still missing.
pub(crate) fn backed(
    database: &Object,
    beside: &Beside,
    told: &Told,
) -> (Backed, BTreeSet<Question>) {
    let around = Asking::new(beside, told);
    let backed = match (unprotected(database, &around), around.unlisted()) {
        (Some(why), _) => Backed::No(why),
        (None, Some(kind)) => Backed::Unknown(format!("objects of kind {kind} cannot be listed")),
        (None, None) => Backed::Yes,
    };
    (backed, around.missed())
}

/// Returns every database that supports backup injection, and whether it has backups. Returns
/// `None` if BackupDefaults are unavailable or a lookup failed.
pub async fn lacking(injector: &Injector, beside: &Beside) -> Option<Vec<(Object, Backed)>> {
    if beside.why_unknown().is_some() {
        return None;
    }
    let deadline = Instant::now() + BUDGET;
    let (mut told, mut all) = (Told::new(), Vec::new());
    for database in beside.databases() {
        let look = |told: &Told| backed(database, beside, told);
        let backed = injector.ask_while(&mut told, deadline, look).await;
        all.push((database.clone(), backed));
    }
    let untold = told.values().any(|it| matches!(it, Answer::Unknown));
    (!untold).then_some(all)
}
