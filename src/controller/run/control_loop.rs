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

use super::due::Due;
use super::metrics::introduce;
use super::reconcile::{IN_EFFECT, Turned};
use super::stopped::Stops;
use super::{Scheduler, Who};
use crate::k8s::stored_runs;
use crate::k8s::stored_runs::{RUN, STOP, Stored};
use crate::object::Object;
use crate::run::sanctioned::KIND;
use crate::run::spec::status::PhaseWord;

/// Poll interval while a run is open. `IDLE_INTERVAL` applies while all runs are over.
const BUSY: Duration = Duration::from_secs(1);
const IDLE: Duration = Duration::from_secs(2);
/// Poll interval while no runs exist.
const EMPTY: Duration = Duration::from_secs(5);
/// Maximum poll interval while runs have never been listed successfully, for example without the
/// RBAC permission.
const ABSENT: Duration = Duration::from_secs(15);
/// Interval at which every replica checks the active runs.
const BESIDE: Duration = Duration::from_secs(15);
/// Timeout of one reconcile of a run.
const TURN: Duration = Duration::from_secs(20);
/// Time for which listing EmergencyStops may fail before one is assumed to exist.
const BLIND: Duration = Duration::from_secs(30);
/// Interval between sweeps for leftover objects.
const SWEEP: Duration = Duration::from_mins(1);

/// ExperimentRuns and EmergencyStops as listed in one pass.
pub(super) struct Seen {
    /// Start time of the list requests.
    begun: Instant,
    pub(super) runs: Vec<Stored>,
    pub(super) stops: Stops,
}

/// Last successful list of EmergencyStops and its time. Before the first one, `at` is when polling
/// started.
struct LastStops {
    seen: Option<Vec<Object>>,
    at: Instant,
}

impl LastStops {
    fn none() -> Self {
        Self {
            seen: None,
            at: Instant::now(),
        }
    }

    /// Returns the current EmergencyStops. If the list failed, the last result stays valid for
    /// `MAX_STOPS_STALENESS`. Returns `None` if there is none yet, in which case the caller does
    /// nothing.
    fn now(&mut self, listed: Result<Vec<Object>, String>) -> Option<Stops> {
        match listed {
            Ok(stops) => {
                (self.seen, self.at) = (Some(stops.clone()), Instant::now());
                Some(Ok(stops))
            }
            Err(_) if self.at.elapsed() < BLIND => self.seen.clone().map(Ok),
            Err(why) => Some(Err(why)),
        }
    }
}

impl Scheduler {
    /// Lists ExperimentRuns and EmergencyStops. Returns `None` if they are unavailable.
    async fn seen(&self, last: &mut LastStops) -> Option<Seen> {
        let begun = Instant::now();
        let (runs, stops) = tokio::join!(
            stored_runs::all(&self.reach, RUN),
            stored_runs::all(&self.reach, STOP)
        );
        let stops = last.now(stops.map_err(|failure| failure.to_string()))?;
        let runs =
            runs.inspect_err(|failure| tracing::warn!(%failure, "failed to list ExperimentRuns"));
        let runs = runs.ok()?.into_iter().filter_map(|it| {
            let name = it.reference().to_string();
            let read = Stored::read(it);
            read.inspect_err(|error| tracing::error!(name, error, "failed to parse ExperimentRun"))
                .ok()
        });
        Some(Seen {
            begun,
            runs: runs.collect(),
            stops,
        })
    }

    /// Lists all SanctionedExperiments. Returns `None` on failure.
    async fn experiments(&self) -> Option<Vec<Object>> {
        let all = stored_runs::all(&self.reach, KIND).await;
        all.inspect_err(|failure| tracing::warn!(%failure, "failed to list SanctionedExperiments"))
            .ok()
    }

    /// Initializes the counters of every experiment to zero.
    async fn introduce(&self, seen: &Seen) {
        if let Some(experiments) = self.experiments().await {
            introduce(&experiments, seen);
        }
    }
}

/// Reconciles in flight, at most one per run. They may outlast the pass that started them, so that
/// a run waiting on slow responses does not keep another run's fault from being monitored or ended.
#[derive(Default)]
struct Turns<'a> {
    /// Each future yields the UID of its run, its start time and its result.
    going: FuturesUnordered<BoxFuture<'a, (String, Timestamp, Turned)>>,
    /// UIDs of the runs being reconciled.
    of: BTreeSet<String>,
    due: Due,
}

impl<'a> Turns<'a> {
    /// Starts a reconcile for every run that is due.
    fn begin(&mut self, scheduler: &'a Scheduler, seen: &Arc<Seen>) {
        let now = (scheduler.now)();
        let is_due = |run: &&Stored| {
            !run.is_over() && self.due.is(run.uid(), run.version(), now)
                || stops_some(&seen.stops) && is_live(run)
        };
        let due = seen.runs.iter().filter(is_due);
        for run in due.filter(|run| self.of.insert(run.uid().to_owned())) {
            let [namespace, name, uid] =
                [run.namespace(), run.name(), run.uid()].map(str::to_owned);
            let seen = Arc::clone(seen);
            self.going.push(Box::pin(async move {
                let turn = scheduler.turn((&namespace, &name), &seen.stops, Who::Leader);
                let turned = timeout(TURN, turn).await;
                // Requeue immediately after a timeout.
                (uid, now, turned.unwrap_or((Some(now), String::new())))
            }));
        }
    }

    /// Drives the reconciles until none is left. Cancel safe.
    async fn finish(&mut self) {
        while let Some((uid, begun, (wake, version))) = self.going.next().await {
            self.of.remove(&uid);
            self.due.set(&uid, &version, (begun, wake));
        }
    }

    /// Awaits `other` while driving the reconciles.
    async fn beside<T>(&mut self, other: impl Future<Output = T>) -> T {
        let mut other = Box::pin(other);
        tokio::select! {
            done = &mut other => done,
            () = self.finish() => other.await,
        }
    }

    /// Forgets the runs that are over or deleted and not being reconciled. Returns their UIDs.
    fn forget(&mut self, seen: &Seen) -> Vec<String> {
        let is_open = |uid: &str| seen.runs.iter().any(|it| it.uid() == uid && !it.is_over());
        self.due.keep(|uid| self.of.contains(uid) || is_open(uid))
    }
}

/// Whether an EmergencyStop exists, or that is unknown.
fn stops_some(stops: &Stops) -> bool {
    stops.as_ref().map_or(true, |stops| !stops.is_empty())
}

/// Whether a run may have a fault in effect, or is about to.
fn is_live(run: &Stored) -> bool {
    run.status.phase < PhaseWord::Reverting
}

/// Whether every replica should reconcile a run, given the runs of its previous pass. The leader
/// stores each observation of a fault, so a run that keeps changing is left to the leader. This
/// compares versions, not times: with a wrong local clock the run would seem to have been
/// unobserved for long.
fn is_for_all(run: &Stored, stops: &Stops, before: &[Stored]) -> bool {
    let mut before = before.iter();
    let is_left = before.any(|it| it.uid() == run.uid() && it.version() == run.version());
    let in_effect = IN_EFFECT.contains(&run.status.phase);
    in_effect && (is_left || !is_live(run) || stops_some(stops))
}

/// Runs the leader's control loops.
pub(super) async fn lead(scheduler: &Scheduler) {
    let nothing = Seen {
        begun: Instant::now(),
        runs: Vec::new(),
        stops: Ok(Vec::new()),
    };
    let (tell, told) = channel(Arc::new(nothing));
    tokio::join!(
        Box::pin(see_to_runs(scheduler, &tell)),
        Box::pin(see_to_experiments(scheduler, told)),
    );
}

/// Reconciles runs and publishes each snapshot.
async fn see_to_runs(scheduler: &Scheduler, tell: &Sender<Arc<Seen>>) {
    let mut last = LastStops::none();
    let mut turns = Turns::default();
    let mut pause = BUSY;
    let mut has_seen = false;
    loop {
        let Some(seen) = turns.beside(scheduler.seen(&mut last)).await else {
            // A fault may be in effect, possibly one of the previous leader, so a failed list does
            // not delay the next.
            turns.beside(sleep(pause)).await;
            if !has_seen {
                pause = pause.saturating_mul(2).min(ABSENT);
            }
            continue;
        };
        has_seen = true;
        let seen = Arc::new(seen);
        tell.send_replace(Arc::clone(&seen));
        turns.begin(scheduler, &seen);
        // Start the pause after the reconciles, so that a run that requeues in one second is due in
        // the next pass.
        drop(timeout(BUSY, turns.finish()).await);
        for uid in turns.forget(&seen) {
            // The run will not be reconciled again, and the write of its final status may be
            // unacknowledged.
            if let Some(run) = seen.runs.iter().find(|it| it.uid() == uid) {
                scheduler.catch_up(run);
            }
            scheduler.forget(&uid);
        }
        let idle = seen.runs.iter().all(Stored::is_over);
        pause = match (idle, seen.runs.is_empty()) {
            (false, _) => BUSY,
            (true, false) => IDLE,
            (true, true) => EMPTY,
        };
        turns.beside(sleep(pause)).await;
    }
}

/// Handles ticks and sweeps, based on the latest snapshot of the runs.
async fn see_to_experiments(scheduler: &Scheduler, mut told: Receiver<Arc<Seen>>) {
    let mut due = Due::default();
    let mut swept: Option<Instant> = None;
    let mut over = told.borrow().begun;
    loop {
        // A snapshot that started before the previous pass ended may lack the runs which that pass
        // created.
        let newer = told.wait_for(|seen| seen.begun > over);
        let newer = newer.await.map(|seen| Arc::clone(&seen));
        let Ok(seen) = newer else {
            return;
        };
        if let Some(experiments) = scheduler.experiments().await {
            scheduler.tell_standing(&experiments, &seen);
            due.keep(|uid| experiments.iter().any(|it| it.uid() == Some(uid)));
            scheduler.tick_all((&experiments, &seen), &mut due).await;
        }
        if swept.is_none_or(|at| at.elapsed() >= SWEEP) {
            swept = Some(Instant::now());
            scheduler.sweep(&seen).await;
        }
        over = Instant::now();
    }
}

/// Runs the loop of every replica, which monitors active runs and stops those that must not
/// continue.
pub(super) async fn watch(scheduler: &Scheduler) {
    let mut last = LastStops::none();
    let mut before: Vec<Stored> = Vec::new();
    loop {
        // Jitter, so that the replicas do not poll at the same time.
        sleep(BESIDE.mul_f64(0.75 + fastrand::f64() / 2.0)).await;
        let Some(seen) = scheduler.seen(&mut last).await else {
            continue;
        };
        let runs = seen.runs.iter();
        let runs = runs.filter(|run| is_for_all(run, &seen.stops, &before));
        let turns = runs.map(|run| async {
            let place = (run.namespace(), run.name());
            let turn = Box::pin(scheduler.turn(place, &seen.stops, Who::Any));
            // The next pass retries whatever timed out.
            drop(timeout(TURN, turn).await);
        });
        tokio::join!(join_all(turns), scheduler.introduce(&seen));
        before = seen.runs;
    }
}

impl Scheduler {
    /// Drops the in-memory state of a run that is over or deleted.
    fn forget(&self, uid: &str) {
        self.promises.forget(uid);
        self.unmade.forget(uid);
        self.last_failure.forget(uid);
        self.unanswered.forget(uid);
        self.prober.forget(uid);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn stops_that_are_out_of_sight_for_too_long_are_not_known() {
        let mut last = LastStops::none();
        let failed = || Err("timed out".to_owned());
        assert_eq!(last.now(failed()), None);
        assert_eq!(last.now(Ok(Vec::new())), Some(Ok(Vec::new())));
        assert_eq!(last.now(failed()), Some(Ok(Vec::new())));
        tokio::time::advance(BLIND).await;
        assert_eq!(last.now(failed()), Some(failed()));
        let mut never = LastStops::none();
        tokio::time::advance(BLIND).await;
        assert_eq!(never.now(failed()), Some(failed()));
    }
}
