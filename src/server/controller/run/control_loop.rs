//! Control loops of the leader and of all replicas.
//!
//! Watch events and deadlines decide when a run is reconciled; the reconcile then reads it from the
//! API server. Ticks and sweeps have loops of their own, so they never delay a run.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use futures::stream::{FuturesUnordered, StreamExt as _};
use tokio::time::{sleep, timeout};

use super::caches::{RunSnapshot, STOP_POLL_INTERVAL};
use super::emergency_stop::Stops;
use super::metrics::init_metrics;
use super::reconcile::IN_EFFECT_PHASES;
use super::{ReplicaRole, Scheduler, triggers};
use crate::api::experiment::status::RunPhase;
use crate::cluster::k8s::stored_runs::StoredRun;
use crate::server::controller::queue::{Requeue, WorkQueue};

/// Interval at which every replica checks the active runs.
const MONITOR_INTERVAL: Duration = Duration::from_secs(15);
/// Timeout of one reconcile of a run.
const RECONCILE_TIMEOUT: Duration = Duration::from_secs(20);
/// Maximum delay after a failed reconcile of a run. It is short, because a fault may be in effect.
const MAX_BACKOFF: Duration = Duration::from_secs(2);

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
fn needs_any_replica(run: &StoredRun, stops: &Stops, before: &[Arc<StoredRun>]) -> bool {
    let mut before = before.iter();
    let is_unchanged =
        before.any(|it| it.uid() == run.uid() && it.resource_version() == run.resource_version());
    let in_effect = IN_EFFECT_PHASES.contains(&run.status.phase);
    in_effect && (is_unchanged || !is_live(run) || may_be_stopped(stops))
}

impl Scheduler {
    /// Reconciles runs concurrently, so that a run that waits for slow responses does not keep
    /// another run's fault from being monitored or ended.
    pub(super) async fn run_loop(&self) {
        let mut runs = self.caches.runs.changes();
        let mut stops = self.caches.stops.changes();
        let mut views = self.views.changes();
        let mut queue = WorkQueue::new(MAX_BACKOFF);
        let mut in_flight = FuturesUnordered::new();
        loop {
            let mut has_open_runs = false;
            if let Some(snapshot) = self.caches.snapshot().map(Arc::new) {
                let mut open = snapshot.runs.clone();
                open.retain(|it| !it.is_finished());
                has_open_runs = !open.is_empty();
                let now = (self.now)();
                let view = self.views.view(now);
                let objects = self.views.whole();
                let inputs =
                    |run: &StoredRun| triggers::of_run(run, &snapshot.stops, &view, &objects, now);
                let due = open.into_iter().filter(|run| queue.start(run.uid(), inputs(run)));
                in_flight
                    .extend(due.map(|run| self.reconcile_as_leader(run, Arc::clone(&snapshot))));
                self.forget_finished(&mut queue, &snapshot);
            }
            tokio::select! {
                Some((run, requeue)) = in_flight.next() => queue.finish(run.uid(), requeue),
                () = queue.next_deadline() => {}
                () = runs.next() => {}
                () = stops.next() => {}
                () = views.next(), if has_open_runs => {}
            }
        }
    }

    async fn reconcile_as_leader(
        &self,
        run: Arc<StoredRun>,
        snapshot: Arc<RunSnapshot>,
    ) -> (Arc<StoredRun>, Requeue) {
        let namespace = run.namespace();
        let name = run.name();
        let reconcile = self.reconcile(namespace, name, &snapshot.stops, ReplicaRole::Leader);
        let requeue = timeout(RECONCILE_TIMEOUT, reconcile).await;
        (run, requeue.unwrap_or(Requeue::Backoff))
    }

    /// Drops the in-memory state of the runs that are over or deleted.
    fn forget_finished(&self, queue: &mut WorkQueue, snapshot: &RunSnapshot) {
        let open = snapshot.runs.iter().filter(|it| !it.is_finished());
        let open: BTreeSet<&str> = open.map(|it| it.uid()).collect();
        for uid in queue.retain(|uid| open.contains(uid)) {
            // The write of its final status may be unacknowledged.
            if let Some(run) = snapshot.runs.iter().find(|it| it.uid() == uid) {
                self.resolve_unacked_write(run);
            }
            self.reservations.forget(&uid);
            self.backup_errors.forget(&uid);
            self.last_failure.forget(&uid);
            self.unacked_writes.forget(&uid);
            self.recovery_samples.forget(&uid);
            self.logins.forget(&uid);
            self.regions.forget(&uid);
            self.prober.stop_run(&uid);
        }
    }

    /// Lists the EmergencyStops periodically while a run may inject.
    pub(super) async fn poll_stops(&self) {
        loop {
            sleep(STOP_POLL_INTERVAL / 4).await;
            let snapshot = self.caches.snapshot();
            if snapshot.iter().flat_map(|it| &it.runs).any(|it| is_live(it)) {
                self.caches.stops.refresh_if_older(STOP_POLL_INTERVAL).await;
            }
        }
    }

    /// Monitors active runs and stops those that must not continue. Every replica does this.
    pub(super) async fn monitor_loop(&self) {
        let mut before = Vec::new();
        loop {
            // Jitter, so that the replicas do not check at the same time.
            sleep(MONITOR_INTERVAL.mul_f64(0.75 + fastrand::f64() / 2.0)).await;
            let Some(mut snapshot) = self.caches.snapshot() else {
                continue;
            };
            let in_effect = |it: &Arc<StoredRun>| IN_EFFECT_PHASES.contains(&it.status.phase);
            if snapshot.runs.iter().any(in_effect) {
                // Behind a silent watch, a run would look abandoned.
                snapshot = self.caches.fresh_snapshot().await.unwrap_or(snapshot);
            }
            let runs = snapshot.runs.iter();
            let runs = runs.filter(|run| needs_any_replica(run, &snapshot.stops, &before));
            let reconciles = runs.map(|run| {
                let namespace = run.namespace();
                let name = run.name();
                let reconcile = self.reconcile(namespace, name, &snapshot.stops, ReplicaRole::Any);
                // The next pass retries whatever timed out.
                timeout(RECONCILE_TIMEOUT, reconcile)
            });
            join_all(reconciles).await;
            if let Some(experiments) = self.caches.experiments.last_known() {
                init_metrics(&experiments, &snapshot);
            }
            before = snapshot.runs;
        }
    }
}
