//! The ExperimentSuite controller, which executes the plans of `run::suite`. It stores a suite's status
//! first, with a `resourceVersion` precondition, so it never acts on an outdated suite. Deletion is left
//! to the garbage collector: a suite owns its experiments, and they own their runs.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use jiff::Timestamp;
use serde_json::json;
use tokio::time::Instant;

use super::Scheduler;
use super::caches::RunSnapshot;
use super::suite_alerts;
use super::suite_facts::{observe, surplus_runs};
use crate::admit::Context;
use crate::admit::suite::StepJudge;
use crate::api::experiment::suite::ExperimentSuiteStatus;
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::stored_runs::{self, resource_version};
use crate::cluster::k8s::watch::{Mirror, Objects};
use crate::run::suite::plan::SuitePlan;
use crate::run::suite::progress::{Cause, ExperimentKey, Observed, key_of};
use crate::run::suite::{KIND, Suite, join_errors, owner_of};
use crate::server::controller::leader::{LeaderTask, task};
use crate::server::controller::notify::Announcements;
use crate::server::controller::passes::{Pace, Passes};
use crate::server::controller::queue::{Requeue, hash_of};

const PASS_INTERVAL: Duration = Duration::from_secs(1);
/// Maximum time between passes, for windows, expiring passes and the health of databases. It is also the
/// delay before a rejected write is repeated.
const RESYNC_INTERVAL: Duration = Duration::from_mins(1);
const MAX_CONCURRENT_WRITES: usize = 16;
const RBAC_HINT: &str = "firebreak may not write experiments in this namespace; give the namespace the label firebreak.dev/runs=enabled, which lets firebreak delete pods, run Jobs and read Secrets there";

/// The experiments that the API server has rejected, and when.
type Rejections = BTreeMap<ExperimentKey, (Cause, Instant)>;

pub(crate) struct SuiteController {
    scheduler: Arc<Scheduler>,
    announcements: Arc<Announcements>,
    suites: Mirror,
}

impl SuiteController {
    pub(crate) fn leader_task(
        scheduler: Arc<Scheduler>,
        announcements: Arc<Announcements>,
    ) -> LeaderTask {
        task((scheduler, announcements), |(scheduler, announcements)| async move {
            let suites = Mirror::new(scheduler.client.client(), KIND, "experimentsuites");
            let this = Self { scheduler, announcements, suites };
            tokio::join!(this.suites.run(), Box::pin(this.run()));
        })
    }

    async fn run(&self) {
        let caches = &self.scheduler.caches;
        let mut triggers = Vec::from(
            [&self.suites, &caches.experiments, &caches.runs, &caches.stops].map(Mirror::changes),
        );
        triggers.push(self.scheduler.views.changes());
        let mut passes = Passes::new(Pace::new("suites", PASS_INTERVAL), triggers);
        let mut rejections = BTreeMap::new();
        loop {
            passes.run(|| self.inputs(), self.pass(&mut rejections)).await;
        }
    }

    /// Hashes what suites react to at once. Statuses and the health of pods change too often.
    fn inputs(&self) -> u64 {
        let suites = self.suites.last_known().unwrap_or_default();
        let caches = &self.scheduler.caches;
        if suites.is_empty() {
            return 0;
        }
        let objects: Vec<u64> =
            [Some(suites), caches.experiments.last_known(), caches.stops.last_known()]
                .iter()
                .flatten()
                .flatten()
                .map(|object| {
                    hash_of((
                        object.uid(),
                        object.generation(),
                        object.at(&["metadata", "annotations"]),
                    ))
                })
                .collect();
        let runs: Vec<u64> = caches
            .snapshot()
            .iter()
            .flat_map(|snapshot| &snapshot.runs)
            .map(|run| hash_of((run.uid(), run.is_finished())))
            .collect();
        let view = self.scheduler.views.view((self.scheduler.now)());
        let databases: Vec<u64> = view
            .inventory
            .groups()
            .filter(|(_, group)| group.database.is_some())
            .map(|(_, group)| hash_of((group.resource(), &group.labels, &group.annotations)))
            .chain(
                view.inventory
                    .namespaces()
                    .map(|(_, namespace)| hash_of((&namespace.labels, &namespace.annotations))),
            )
            .collect();
        hash_of((objects, runs, databases, view.policies.edition()))
    }

    async fn pass(&self, rejections: &mut BTreeMap<String, Rejections>) -> Requeue {
        let suites = self.suites.last_known().unwrap_or_default();
        rejections.retain(|uid, _| suites.iter().any(|suite| suite.uid() == Some(uid)));
        let mut delay = RESYNC_INTERVAL;
        let mut has_failed = false;
        for suite in &suites {
            if suite.is_terminating() {
                continue;
            }
            let rejected =
                rejections.entry(suite.uid().unwrap_or_default().to_owned()).or_default();
            match Box::pin(self.reconcile(suite, rejected)).await {
                Ok(wake) => delay = delay.min(wake.max(PASS_INTERVAL)),
                Err(error) => {
                    has_failed = true;
                    if !error.is_conflict() {
                        tracing::warn!(suite = suite.reference().name, %error, "failed to reconcile ExperimentSuite");
                    }
                }
            }
        }
        suite_alerts::export(&self.suites.last_known().unwrap_or_default());
        if has_failed { Requeue::Backoff } else { Requeue::After(delay) }
    }

    /// Returns the time until the next reconcile.
    async fn reconcile(
        &self,
        suite: &Arc<Object>,
        rejections: &mut Rejections,
    ) -> Result<Duration, ApiError> {
        let Scheduler { caches, client, now, .. } = &*self.scheduler;
        let (Some(mut owned), Some(snapshot)) =
            (caches.experiments.last_known(), caches.snapshot())
        else {
            return Ok(PASS_INTERVAL);
        };
        owned.retain(|experiment| owner_of(experiment) == suite.uid());
        let mut snapshot = Arc::new(snapshot);
        let mut plan = self.plan(suite, owned.clone(), &snapshot, rejections).await?;
        if plan.start.is_some() {
            // Behind a silent watch, the cache may lack a stop, an open run or a failure.
            snapshot = Arc::new(caches.fresh_snapshot().await.map_err(ApiError::Unavailable)?);
            plan = self.plan(suite, owned.clone(), &snapshot, rejections).await?;
        }
        if plan.status != stored_runs::status(suite) {
            let written = client.write_status(suite, &json!(plan.status)).await?;
            self.suites.written(written, Some(resource_version(suite)));
        }
        suite_alerts::announce(&self.announcements, suite, &plan.status, now());
        self.start_and_delete(&plan, owned).await?;
        self.scheduler.archive_and_delete(surplus_runs(&plan.status, &snapshot)).await;
        if self.write(plan.writes, rejections).await? {
            return Ok(PASS_INTERVAL);
        }
        Ok(plan.wake.map_or(RESYNC_INTERVAL, |wake| {
            Duration::try_from(wake.duration_since(now())).unwrap_or_default()
        }))
    }

    async fn start_and_delete(&self, plan: &SuitePlan, owned: Objects) -> Result<(), ApiError> {
        let client = &self.scheduler.client;
        let owned: BTreeMap<ExperimentKey, Arc<Object>> =
            owned.into_iter().map(|experiment| (key_of(&experiment), experiment)).collect();
        if let (Some((name, compiled)), Some(tick)) = (&plan.start, plan.status.last_start)
            && let Some(experiment) =
                owned.get(&(compiled.namespace.clone(), compiled.name.clone()))
        {
            self.scheduler.create_run(experiment, compiled, name, tick.0).await?;
        }
        for key in &plan.deletions {
            if let Some(experiment) = owned.get(key) {
                client
                    .delete(experiment.reference(), experiment.uid().unwrap_or_default(), None)
                    .await?;
            }
        }
        Ok(())
    }

    /// Plans on another thread, so that a large suite delays neither admission nor the end of a fault.
    async fn plan(
        &self,
        object: &Arc<Object>,
        owned: Objects,
        snapshot: &Arc<RunSnapshot>,
        rejections: &Rejections,
    ) -> Result<SuitePlan, ApiError> {
        let now = (self.scheduler.now)();
        let view = self.scheduler.views.view(now);
        let account = self.scheduler.account.clone();
        if let Some(cause) = view.inventory.unavailable() {
            return Err(ApiError::Unavailable(cause.to_owned()));
        }
        let object = Arc::clone(object);
        let snapshot = Arc::clone(snapshot);
        let write_errors =
            rejections.iter().map(|(key, (cause, _))| (key.clone(), cause.clone())).collect();
        let now = Timestamp::from_second(now.as_second()).unwrap_or(now);
        let planned = tokio::task::spawn_blocking(move || {
            let mut status: ExperimentSuiteStatus = stored_runs::status(&object);
            match Suite::compile(&object) {
                Ok(suite) => {
                    let context = Context {
                        account: Some(&account),
                        ..Context::preview(&view.inventory, &view.policies)
                    };
                    let observed =
                        Observed { write_errors, ..observe(&owned, &snapshot, &view.inventory) };
                    StepJudge { context, now }.planner(&suite, &observed).plan(&status)
                }
                Err(errors) => {
                    status.set_ready(
                        Some(("Invalid", join_errors(&errors))),
                        object.generation(),
                        now,
                    );
                    SuitePlan { status, ..SuitePlan::default() }
                }
            }
        });
        planned.await.map_err(|error| ApiError::Unavailable(error.to_string()))
    }

    /// Writes the experiments that were not rejected recently. Returns whether there were any.
    async fn write(
        &self,
        mut experiments: Vec<Object>,
        rejections: &mut Rejections,
    ) -> Result<bool, ApiError> {
        let wanted: BTreeSet<ExperimentKey> = experiments.iter().map(key_of).collect();
        rejections.retain(|key, _| wanted.contains(key));
        experiments.retain(|experiment| {
            rejections
                .get(&key_of(experiment))
                .is_none_or(|(_, time)| time.elapsed() >= RESYNC_INTERVAL)
        });
        let has_work = !experiments.is_empty();
        while !experiments.is_empty() {
            let batch =
                experiments.split_off(experiments.len().saturating_sub(MAX_CONCURRENT_WRITES));
            let results = join_all(batch.iter().map(|experiment| self.write_one(experiment))).await;
            for (experiment, result) in batch.iter().zip(results) {
                match result {
                    Ok(()) => drop(rejections.remove(&key_of(experiment))),
                    Err(error)
                        if error.has_code(403)
                            && error
                                .to_string()
                                .contains("resource \"sanctionedexperiments\" in API group") =>
                    {
                        let rejection =
                            (("NotPermitted".to_owned(), RBAC_HINT.to_owned()), Instant::now());
                        // The role may be bound in other namespaces.
                        let namespace = &experiment.reference().namespace;
                        let is_refused =
                            |other: &mut Object| other.reference().namespace == *namespace;
                        let refused =
                            experiments.extract_if(.., is_refused).map(|other| key_of(&other));
                        let refused = refused.chain([key_of(experiment)]);
                        rejections.extend(refused.map(|key| (key, rejection.clone())));
                    }
                    Err(error)
                        if error.is_permanent()
                            || error.is_conflict() && experiment.uid().is_none() =>
                    {
                        rejections.insert(
                            key_of(experiment),
                            (("Rejected".to_owned(), error.to_string()), Instant::now()),
                        );
                    }
                    Err(error) => return Err(error),
                }
            }
        }
        Ok(has_work)
    }

    async fn write_one(&self, experiment: &Object) -> Result<(), ApiError> {
        let client = &self.scheduler.client;
        match experiment.uid() {
            Some(_) => client.replace(experiment).await,
            None => client.create(experiment, false).await.map(drop),
        }
    }
}
