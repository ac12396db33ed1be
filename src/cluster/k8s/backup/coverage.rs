//! Finds databases that have no backups, regardless of BackupDefaults.

use std::collections::BTreeSet;
use std::time::Duration;

use jiff::Timestamp;
use tokio::time::Instant;

use super::injector::Injector;
use super::queries::{BackupQuery, QueryContext, QueryResult, QueryResults, watched_namespaces};
use crate::backup::unprotected_reason;
use crate::base::object::Object;
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::model::assessment::{Assessment, NoBackup};
use crate::model::inventory::Inventory;

/// Timeout for all lookups together.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(10);

/// Whether a database has backups.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum BackupCoverage {
    /// The database has backups.
    Yes,
    /// The database has no backups, for this reason.
    No(String),
    /// It cannot be determined, for this reason.
    Unknown(String),
}

impl BackupCoverage {
    /// Replaces what the settings of a database promise with its assessment, if it is in a cluster.
    /// The settings then only explain why it has no backup.
    pub(crate) fn assessed(self, database: &Object, inventory: &Inventory, now: Timestamp) -> Self {
        let reference = database.reference();
        let worst = inventory
            .groups_in(&reference.namespace)
            .filter(|(_, unit)| unit.is_resource(reference) && !inventory.is_from_manifests())
            .filter_map(|(_, unit)| Assessment::of(inventory, unit, now))
            .map(|unit| unit.latest().err().filter(|_| !unit.group.is_scratch))
            .max_by_key(Option::is_some);
        match (worst, self) {
            (Some(None), _) => Self::Yes,
            (Some(Some(NoBackup::Unusable(flaw))), _) => {
                Self::No(format!("the latest does not count: {flaw}"))
            }
            (Some(Some(NoBackup::Unknown(cause))), _) => Self::Unknown(cause),
            (None, configured) | (_, configured @ Self::No(_)) => configured,
            (Some(Some(NoBackup::Missing)), _) => Self::No("none has completed".to_owned()),
        }
    }
}

/// Determines whether a database is configured for backups from the results so far. Also returns the lookups that
/// are still missing.
pub(crate) fn coverage_of(
    database: &Object,
    cache: &BackupCache,
    results: &QueryResults,
) -> (BackupCoverage, BTreeSet<BackupQuery>) {
    let context = QueryContext::new(cache, results);
    let coverage = match (unprotected_reason(database, &context), context.unlistable_kind()) {
        (Some(reason), _) => BackupCoverage::No(reason),
        (None, Some(kind)) => {
            BackupCoverage::Unknown(format!("objects of kind {kind} cannot be listed"))
        }
        (None, None) => BackupCoverage::Yes,
    };
    (coverage, context.into_missing())
}

/// Returns every database that supports backup injection, and whether it has backups. Returns
/// `None` if BackupDefaults are unavailable or a lookup failed.
pub(crate) async fn backup_coverage(
    injector: &Injector,
    cache: &BackupCache,
) -> Option<Vec<(Object, BackupCoverage)>> {
    if cache.unavailable_reason().is_some() {
        return None;
    }
    let deadline = Instant::now() + LOOKUP_TIMEOUT;
    let mut results = watched_namespaces(cache);
    let mut all = Vec::new();
    for database in cache.databases() {
        let evaluate = |results: &QueryResults| coverage_of(database, cache, results);
        let coverage = injector.resolve(&mut results, deadline, evaluate).await;
        all.push((database.clone(), coverage));
    }
    let any_failed = results.values().any(|it| matches!(it, QueryResult::Unknown));
    (!any_failed).then_some(all)
}
