//! Reconcile loop of the backup controller. Maintains the objects that take backups of each
//! database, and reports in the status of BackupDefaults which databases have backups and which do
//! not.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use kube::Client;
use serde_json::json;
use tokio::time::Instant;

use super::pending::{PendingDatabase, PendingReporter};
use super::plan::plan_database;
use super::prerequisites::missing_prerequisites;
use super::rollout::Rollouts;
use super::status::{DefaultsCoverage, status};
use super::steps::Step;
use crate::api::backup_defaults::BackupDefaultsStatus;
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::backup::injector::Injector;
use crate::cluster::k8s::backup::queries::{QueryResult, QueryResults, watched_namespaces};
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::cluster::k8s::changes::Changes;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::telemetry::metrics::{Family, Sample, metrics};
use crate::server::controller::notify::Announcements;
use crate::server::controller::passes::{Pace, Passes};
use crate::server::controller::queue::Requeue;

/// Interval between passes while something waits for what no watch reports: a Secret, a plugin, the
/// end of a rollout, or a request that failed.
const RETRY_INTERVAL: Duration = Duration::from_secs(5);
/// Time that each Secret adds to that interval, which bounds the rate of requests.
const INTERVAL_PER_SECRET: Duration = Duration::from_millis(200);
/// Interval between passes otherwise. No watch reports that a Secret or a plugin was deleted.
const RESYNC_INTERVAL: Duration = Duration::from_hours(1);
/// Total time allowed for the queries of one pass.
const QUERY_BUDGET: Duration = Duration::from_secs(10);

/// Operators update the status of databases often, and a pass may get Secrets.
const PACE: Pace = Pace::new("backups", Duration::from_secs(5));

/// Runs the backup controller until cancelled.
pub(crate) async fn run(
    changes: Changes,
    client: Client,
    injector: Arc<Injector>,
    announcements: Arc<Announcements>,
    cache: impl Fn() -> Arc<BackupCache>,
) {
    let mut reconciler = BackupReconciler::new(client, injector, announcements);
    let mut passes = Passes::new(PACE, [changes]);
    let mut version = CacheVersion::default();
    loop {
        let pass = async {
            let cache = cache();
            let mut results = watched_namespaces(&cache);
            if cache.unavailable_reason().is_none()
                && reconciler.reconcile(&cache, &mut results).await
            {
                return Requeue::After(RESYNC_INTERVAL);
            }
            let secrets =
                results.values().filter(|result| matches!(result, QueryResult::Secret(_)));
            Requeue::After(RETRY_INTERVAL + secrets.map(|_| INTERVAL_PER_SECRET).sum::<Duration>())
        };
        passes.run(|| version.of(cache()), pass).await;
    }
}

/// Counts the snapshots of the cache.
#[derive(Default)]
pub(super) struct CacheVersion(Arc<BackupCache>, u64);

impl CacheVersion {
    pub(super) fn of(&mut self, cache: Arc<BackupCache>) -> u64 {
        self.1 += u64::from(!Arc::ptr_eq(&self.0, &cache));
        self.0 = cache;
        self.1
    }
}

struct BackupReconciler {
    client: DynamicClient,
    injector: Arc<Injector>,
    rollouts: Rollouts,
    pending: PendingReporter,
}

impl BackupReconciler {
    fn new(client: Client, injector: Arc<Injector>, announcements: Arc<Announcements>) -> Self {
        Self {
            pending: PendingReporter::new(client.clone(), announcements),
            client: DynamicClient::new(client),
            injector,
            rollouts: Rollouts::default(),
        }
    }

    /// Returns whether nothing is left to do.
    async fn reconcile(&mut self, cache: &BackupCache, results: &mut QueryResults) -> bool {
        let deadline = Instant::now() + QUERY_BUDGET;
        let mut is_settled = true;
        let mut coverage = BTreeMap::<String, DefaultsCoverage>::new();
        let mut pending = Vec::new();
        for database in cache.databases() {
            let plan_with = |results: &QueryResults| {
                plan_database(database, &self.injector.operators, cache, results)
            };
            let mut plan = self.injector.resolve(results, deadline, plan_with).await;
            is_settled &= plan.steps.is_empty() && plan.unprotected.is_none();
            if !self.rollouts.delays(database, &plan.steps, Instant::now()) {
                self.apply_all(&plan.steps).await;
            }
            let Some(defaults) = plan.defaults else {
                continue;
            };
            if let Some((reason, entry)) = plan.pending.zip(plan.unprotected.as_mut()) {
                entry.reason = format!("{}; {reason}", entry.reason);
                pending.push(PendingDatabase { database, defaults: defaults.clone(), reason });
            }
            let coverage = coverage.entry(defaults).or_default();
            coverage.injected += u32::from(plan.injected);
            coverage.unprotected.extend(plan.unprotected);
        }
        let mut per_defaults = Vec::new();
        for defaults in cache.defaults_objects() {
            let mut coverage = coverage.remove(&defaults.reference().name).unwrap_or_default();
            coverage.missing = self.prerequisites(defaults, &pending, cache, results).await;
            is_settled &= coverage.missing.is_empty();
            per_defaults.push((defaults, coverage));
        }
        // If a query failed, the counts would treat its objects as absent.
        if results.values().any(|it| matches!(it, QueryResult::Unknown)) {
            return false;
        }
        self.pending.report(&pending, Timestamp::now());
        let counts: Vec<Sample> = per_defaults.iter().flat_map(coverage_samples).collect();
        metrics().replace(&[Family::Protected, Family::Unprotected], &counts);
        for (defaults, coverage) in per_defaults {
            is_settled &= self.update_status(defaults, coverage, cache).await;
        }
        is_settled
    }

    /// Returns the missing prerequisites of a BackupDefaults. An invalid one has none.
    async fn prerequisites(
        &self,
        object: &Object,
        pending: &[PendingDatabase<'_>],
        cache: &BackupCache,
        results: &mut QueryResults,
    ) -> Vec<String> {
        let name = &object.reference().name;
        let Some(compiled) = cache.defaults().all().iter().find(|compiled| compiled.name == *name)
        else {
            return Vec::new();
        };
        let waiting: Vec<&ObjectRef> = pending
            .iter()
            .filter(|pending| pending.defaults == *name)
            .map(|pending| pending.database.reference())
            .collect();
        let list = |results: &QueryResults| {
            missing_prerequisites(object, compiled, &waiting, cache, results)
        };
        self.injector.resolve(results, Instant::now() + QUERY_BUDGET, list).await
    }

    async fn apply_all(&self, steps: &[Step]) {
        for step in steps {
            self.apply(step).await;
        }
    }

    async fn apply(&self, step: &Step) {
        let (what, reference) = match step {
            Step::Create(object) => ("create", object.reference()),
            Step::Change(target, _) => ("update", target),
            Step::Remove(target, _) => ("delete", target),
        };
        let result = match step {
            Step::Create(object) => self.client.create(object, false).await.map(drop),
            Step::Change(target, patch) => self.client.patch(target, patch).await,
            Step::Remove(target, uid) => self.client.delete(target, uid, None).await,
        };
        match result {
            Ok(()) => tracing::info!(%reference, what, "applied change to backup object"),
            // The name belongs to someone else's object, or another writer was faster.
            Err(error) if error.is_not_found() || error.is_conflict() => {}
            Err(error) => {
                tracing::warn!(%reference, %error, what, "failed to apply change to backup object");
            }
        }
    }

    /// Updates the status of a BackupDefaults if it has changed. Returns false if that fails.
    async fn update_status(
        &self,
        defaults: &Object,
        coverage: DefaultsCoverage,
        cache: &BackupCache,
    ) -> bool {
        let before = defaults.value().get("status").cloned().unwrap_or(json!({}));
        let before: BackupDefaultsStatus = serde_json::from_value(before).unwrap_or_default();
        let after = status(defaults, &before, coverage, cache, Timestamp::now());
        if after == before {
            return true;
        }
        let name = &defaults.reference().name;
        let mut patch = json!(after);
        if after.unprotected.is_empty() {
            // A merge patch keeps a list that it leaves out.
            patch["unprotected"] = serde_json::Value::Null;
        }
        match self.client.merge_status(defaults, &patch, true).await {
            Ok(()) => return true,
            // Another writer updated part of the status. The next pass retries.
            Err(error) if error.is_conflict() => {}
            Err(error) => {
                tracing::warn!(name, %error, "failed to update BackupDefaults status");
            }
        }
        false
    }
}

/// Returns the gauges of protected and unprotected databases for one BackupDefaults.
fn coverage_samples((defaults, coverage): &(&Object, DefaultsCoverage)) -> [Sample; 2] {
    let unprotected = u32::try_from(coverage.unprotected.len()).unwrap_or(u32::MAX);
    let sample = |(family, count): (Family, u32)| Sample {
        family,
        labels: vec![defaults.reference().name.clone()],
        number: f64::from(count),
    };
    [(Family::Protected, coverage.injected), (Family::Unprotected, unprotected)].map(sample)
}

#[cfg(test)]
mod tests {
    use std::convert::Infallible;
    use std::future::pending;

    use http::{Request, Response};
    use kube::client::Body;
    use tokio::time::timeout;

    use super::*;
    use crate::chaos::Accounts;
    use crate::model::inventory::ClusterCache;

    #[tokio::test(start_paused = true)]
    async fn metrics_do_not_wait_for_status_writes() {
        let never = |_: Request<Body>| pending::<Result<Response<Body>, Infallible>>();
        let client = Client::new(tower::service_fn(never), "default");
        let injector = Arc::new(Injector::new(client.clone(), &Accounts::default()));
        let mut reconciler = BackupReconciler::new(client, injector, Arc::default());
        let mut cluster = ClusterCache::default();
        for name in ["one", "another"] {
            let defaults = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
                "metadata": {"name": name}, "spec": {}});
            cluster.put(Object::new(defaults).unwrap());
        }
        let cache = BackupCache::from_cluster(&cluster);
        let mut results = QueryResults::new();
        timeout(Duration::from_secs(1), reconciler.reconcile(&cache, &mut results))
            .await
            .unwrap_err();
        let exposition = metrics().encode();
        for name in ["one", "another"] {
            let line = format!("firebreak_unprotected_databases{{defaults=\"{name}\"}} 0");
            assert!(exposition.lines().any(|it| it == line), "{line}\n{exposition}");
        }
    }
}
