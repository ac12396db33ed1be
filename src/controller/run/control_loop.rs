//! Control loops of the leader and of all replicas.
//!
//! Each pass lists the objects once, from the API server's watch cache. A run is reconciled when it
//! has changed, when its requeue time has come, or when an EmergencyStop exists; the reconcile then
//! reads it again. Ticks and sweeps are handled in a concurrent loop, so they never delay the next
//! pass over the runs.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt as _;
use futures::future::{BoxFuture, join_all};
use futures::stream::FuturesUnordered;
use jiff::Timestamp;
use tokio::sync::watch::{Receiver, Sender, channel};
use tokio::time::{Instant, sleep, timeout};

use super::emergency_stop::Stops;
use super::metrics::init_metrics;
use super::reconcile::{IN_EFFECT_PHASES, ReconcileResult};
use super::requeue::RequeueTimes;
use super::{ReplicaRole, Scheduler};
use crate::k8s::stored_runs;
use crate::k8s::stored_runs::{EMERGENCY_STOP, RUN_KIND, StoredRun};
use crate::object::Object;
use crate::run::sanctioned::KIND;
use crate::run::spec::status::RunPhase;

/// Poll interval while a run is open. `IDLE_INTERVAL` applies while all runs are over.
const BUSY_INTERVAL: Duration = Duration::from_secs(1);
const IDLE_INTERVAL: Duration = Duration::from_secs(2);
/// Poll interval while no runs exist.
const EMPTY_INTERVAL: Duration = Duration::from_secs(5);
/// Maximum poll interval while runs have never been listed successfully, for example without the
/// RBAC permission.
const MAX_STARTUP_BACKOFF: Duration = Duration::from_secs(15);
/// Interval at which every replica checks the active runs.
const MONITOR_INTERVAL: Duration = Duration::from_secs(15);
/// Timeout of one reconcile of a run.
const RECONCILE_TIMEOUT: Duration = Duration::from_secs(20);
/// Time for which listing EmergencyStops may fail before one is assumed to exist.
const MAX_STOPS_STALENESS: Duration = Duration::from_secs(30);
/// Interval between sweeps for leftover objects.
const SWEEP_INTERVAL: Duration = Duration::from_mins(1);

/// ExperimentRuns and EmergencyStops as listed in one pass.
pub(super) struct RunSnapshot {
    /// Start time of the list requests.
    started: Instant,
    pub(super) runs: Vec<StoredRun>,
    pub(super) stops: Stops,
}

/// Last successful list of EmergencyStops and its time. Before the first one, `at` is when polling
/// started.
struct StopsCache {
    stops: Option<Vec<Object>>,
    at: Instant,
}

impl StopsCache {
    fn new() -> Self {
        Self {
            stops: None,
            at: Instant::now(),
        }
    }

    /// Returns the current EmergencyStops. If the list failed, the last result stays valid for
    /// `MAX_STOPS_STALENESS`. Returns `None` if there is none yet, in which case the caller does
    /// nothing.
    fn update(&mut self, listed: Result<Vec<Object>, String>) -> Option<Stops> {
        match listed {
            Ok(stops) => {
                (self.stops, self.at) = (Some(stops.clone()), Instant::now());
                Some(Ok(stops))
            }
            Err(_) if self.at.elapsed() < MAX_STOPS_STALENESS => self.stops.clone().map(Ok),
            Err(error) => Some(Err(error)),
        }
    }
}

impl Scheduler {
    /// Lists ExperimentRuns and EmergencyStops. Returns `None` if they are unavailable.
    async fn snapshot(&self, stops_cache: &mut StopsCache) -> Option<RunSnapshot> {
        let started = Instant::now();
        let (runs, stops) = tokio::join!(
            stored_runs::list_all(&self.client, RUN_KIND),
            stored_runs::list_all(&self.client, EMERGENCY_STOP)
        );
        let stops = stops_cache.update(stops.map_err(|failure| failure.to_string()))?;
        let runs =
            runs.inspect_err(|failure| tracing::warn!(%failure, "failed to list ExperimentRuns"));
        let runs = runs.ok()?.into_iter().filter_map(|it| {
            let name = it.reference().to_string();
            let read = StoredRun::read(it);
            read.inspect_err(|error| tracing::error!(name, error, "failed to parse ExperimentRun"))
                .ok()
        });
        Some(RunSnapshot {
            started,
            runs: runs.collect(),
            stops,
        })
    }

    /// Lists all SanctionedExperiments. Returns `None` on failure.
    async fn list_experiments(&self) -> Option<Vec<Object>> {
        let all = stored_runs::list_all(&self.client, KIND).await;
        all.inspect_err(|failure| tracing::warn!(%failure, "failed to list SanctionedExperiments"))
            .ok()
    }

    /// Initializes the counters of every experiment to zero.
    async fn init_metrics(&self, snapshot: &RunSnapshot) {
        if let Some(experiments) = self.list_experiments().await {
            init_metrics(&experiments, snapshot);
        }
    }
}

/// Reconciles in flight, at most one per run. They may outlast the pass that started them, so that
/// a run waiting on slow responses does not keep another run's fault from being monitored or ended.
#[derive(Default)]
struct Reconciles<'a> {
    /// Each future yields the UID of its run, its start time and its result.
    in_flight: FuturesUnordered<BoxFuture<'a, (String, Timestamp, ReconcileResult)>>,
    /// UIDs of the runs being reconciled.
    uids: BTreeSet<String>,
    requeue: RequeueTimes,
}

impl<'a> Reconciles<'a> {
    /// Starts a reconcile for every run that is due.
    fn start_due(&mut self, scheduler: &'a Scheduler, snapshot: &Arc<RunSnapshot>) {
        let now = (scheduler.now)();
        let is_due = |run: &&StoredRun| {
            !run.is_finished() && self.requeue.is_due(run.uid(), run.resource_version(), now)
                || may_be_stopped(&snapshot.stops) && is_live(run)
        };
        let due = snapshot.runs.iter().filter(is_due);
        for run in due.filter(|run| self.uids.insert(run.uid().to_owned())) {
            let [namespace, name, uid] =
                [run.namespace(), run.name(), run.uid()].map(str::to_owned);
            let snapshot = Arc::clone(snapshot);
            self.in_flight.push(Box::pin(async move {
                let reconcile =
                    scheduler.reconcile(&namespace, &name, &snapshot.stops, ReplicaRole::Leader);
                let result = timeout(RECONCILE_TIMEOUT, reconcile).await;
                // Requeue immediately after a timeout.
                (uid, now, result.unwrap_or((Some(now), String::new())))
            }));
        }
    }

    /// Drives the reconciles until none is left. Cancel safe.
    async fn drain(&mut self) {
        while let Some((uid, started, (wake, version))) = self.in_flight.next().await {
            self.uids.remove(&uid);
            self.requeue.set(&uid, &version, started, wake);
        }
    }

    /// Awaits `other` while driving the reconciles.
    async fn drive_while<T>(&mut self, other: impl Future<Output = T>) -> T {
        let mut other = Box::pin(other);
        tokio::select! {
            done = &mut other => done,
            () = self.drain() => other.await,
        }
    }

    /// Forgets the runs that are over or deleted and not being reconciled. Returns their UIDs.
    fn forget(&mut self, snapshot: &RunSnapshot) -> Vec<String> {
        let is_open = |uid: &str| {
            snapshot
                .runs
                .iter()
                .any(|it| it.uid() == uid && !it.is_finished())
        };
        self.requeue
            .retain(|uid| self.uids.contains(uid) || is_open(uid))
    }
}

/// Whether an EmergencyStop exists, or that is unknown.
fn may_be_stopped(stops: &Stops) -> bool {
    stops.as_ref().map_or(true, |stops| !stops.is_empty())
}

/// Whether a run may have a fault in effect, or is about to.
fn is_live(run: &StoredRun) -> bool {
    run.status.phase < RunPhase::Reverting
}

/// Whether every replica should reconcile a run, given the runs of its previous pass. The leader
/// stores each observation of a fault, so a run that keeps changing is left to the leader. This
/// compares versions, not times: with a wrong local clock the run would seem to have been
/// unobserved for long.
fn needs_any_replica(run: &StoredRun, stops: &Stops, before: &[StoredRun]) -> bool {
    let mut before = before.iter();
    let is_unchanged =
        before.any(|it| it.uid() == run.uid() && it.resource_version() == run.resource_version());
    let in_effect = IN_EFFECT_PHASES.contains(&run.status.phase);
    in_effect && (is_unchanged || !is_live(run) || may_be_stopped(stops))
}

/// Runs the leader's control loops.
pub(super) async fn run_leader(scheduler: &Scheduler) {
    let initial = RunSnapshot {
        started: Instant::now(),
        runs: Vec::new(),
        stops: Ok(Vec::new()),
    };
    let (sender, receiver) = channel(Arc::new(initial));
    tokio::join!(
        Box::pin(run_loop(scheduler, &sender)),
        Box::pin(experiment_loop(scheduler, receiver)),
    );
}

/// Reconciles runs and publishes each snapshot.
async fn run_loop(scheduler: &Scheduler, sender: &Sender<Arc<RunSnapshot>>) {
    let mut stops_cache = StopsCache::new();
    let mut reconciles = Reconciles::default();
    let mut pause = BUSY_INTERVAL;
    let mut has_listed = false;
    loop {
        let Some(snapshot) = reconciles
            .drive_while(scheduler.snapshot(&mut stops_cache))
            .await
        else {
            // A fault may be in effect, possibly one of the previous leader, so a failed list does
            // not delay the next.
            reconciles.drive_while(sleep(pause)).await;
            if !has_listed {
                pause = pause.saturating_mul(2).min(MAX_STARTUP_BACKOFF);
            }
            continue;
        };
        has_listed = true;
        let snapshot = Arc::new(snapshot);
        sender.send_replace(Arc::clone(&snapshot));
        reconciles.start_due(scheduler, &snapshot);
        // Start the pause after the reconciles, so that a run that requeues in one second is due in
        // the next pass.
        drop(timeout(BUSY_INTERVAL, reconciles.drain()).await);
        for uid in reconciles.forget(&snapshot) {
            // The run will not be reconciled again, and the write of its final status may be
            // unacknowledged.
            if let Some(run) = snapshot.runs.iter().find(|it| it.uid() == uid) {
                scheduler.resolve_unacked_write(run);
            }
            scheduler.forget(&uid);
        }
        let idle = snapshot.runs.iter().all(StoredRun::is_finished);
        pause = match (idle, snapshot.runs.is_empty()) {
            (false, _) => BUSY_INTERVAL,
            (true, false) => IDLE_INTERVAL,
            (true, true) => EMPTY_INTERVAL,
        };
        reconciles.drive_while(sleep(pause)).await;
    }
}

/// Handles ticks and sweeps, based on the latest snapshot of the runs.
async fn experiment_loop(scheduler: &Scheduler, mut receiver: Receiver<Arc<RunSnapshot>>) {
    let mut due = RequeueTimes::default();
    let mut last_sweep: Option<Instant> = None;
    let mut last_pass_end = receiver.borrow().started;
    loop {
        // A snapshot that started before the previous pass ended may lack the runs which that pass
        // created.
        let newer = receiver.wait_for(|snapshot| snapshot.started > last_pass_end);
        let newer = newer.await.map(|snapshot| Arc::clone(&snapshot));
        let Ok(snapshot) = newer else {
            return;
        };
        if let Some(experiments) = scheduler.list_experiments().await {
            scheduler.record_gauges(&experiments, &snapshot);
            due.retain(|uid| experiments.iter().any(|it| it.uid() == Some(uid)));
            scheduler
                .reconcile_experiments(&experiments, &snapshot, &mut due)
                .await;
        }
        if last_sweep.is_none_or(|at| at.elapsed() >= SWEEP_INTERVAL) {
            last_sweep = Some(Instant::now());
            scheduler.sweep(&snapshot).await;
        }
        last_pass_end = Instant::now();
    }
}

/// Runs the loop of every replica, which monitors active runs and stops those that must not
/// continue.
pub(super) async fn run_monitor(scheduler: &Scheduler) {
    let mut stops_cache = StopsCache::new();
    let mut before: Vec<StoredRun> = Vec::new();
    loop {
        // Jitter, so that the replicas do not poll at the same time.
        sleep(MONITOR_INTERVAL.mul_f64(0.75 + fastrand::f64() / 2.0)).await;
        let Some(snapshot) = scheduler.snapshot(&mut stops_cache).await else {
            continue;
        };
        let runs = snapshot.runs.iter();
        let runs = runs.filter(|run| needs_any_replica(run, &snapshot.stops, &before));
        let reconciles = runs.map(|run| async {
            let (namespace, name) = (run.namespace(), run.name());
            let reconcile =
                Box::pin(scheduler.reconcile(namespace, name, &snapshot.stops, ReplicaRole::Any));
            // The next pass retries whatever timed out.
            drop(timeout(RECONCILE_TIMEOUT, reconcile).await);
        });
        tokio::join!(join_all(reconciles), scheduler.init_metrics(&snapshot));
        before = snapshot.runs;
    }
}

impl Scheduler {
    /// Drops the in-memory state of a run that is over or deleted.
    fn forget(&self, uid: &str) {
        self.reservations.forget(uid);
        self.backup_errors.forget(uid);
        self.last_failure.forget(uid);
        self.unacked_writes.forget(uid);
        self.prober.stop_run(uid);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn stops_become_unknown_after_max_staleness() {
        let mut stops_cache = StopsCache::new();
        let failed = || Err("timed out".to_owned());
        assert_eq!(stops_cache.update(failed()), None);
        assert_eq!(stops_cache.update(Ok(Vec::new())), Some(Ok(Vec::new())));
        assert_eq!(stops_cache.update(failed()), Some(Ok(Vec::new())));
        tokio::time::advance(MAX_STOPS_STALENESS).await;
        assert_eq!(stops_cache.update(failed()), Some(failed()));
        let mut never = StopsCache::new();
        tokio::time::advance(MAX_STOPS_STALENESS).await;
        assert_eq!(never.update(failed()), Some(failed()));
    }
}
