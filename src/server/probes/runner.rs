//! Runs one probe repeatedly until it is stopped. Attempts never overlap.

use std::collections::VecDeque;
use std::future::pending;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use tokio::sync::{Notify, oneshot};
use tokio::time::{Instant, sleep_until, timeout};

use super::attempts::AttemptLog;
use super::backoff::next_delay;
use super::clients::{ClientSettings, Clients, Seen};
use super::kind::{ProbeContext, ProbeKind};
use super::latency::LatencyHistogram;
use super::member_rows;
use super::outage::Outage;
use super::rule::ProbeRule;
use super::sql::SqlProbe;
use super::starvation::Starvation;
use super::throughput::{Throughput, ThroughputMeter};
use super::window::{AttemptResult, ResultWindow};
use super::{FaultStage, Measurements};
use crate::api::experiment::probe::ProbeSpec;
use crate::api::experiment::status::CheckOutcome;
use crate::cluster::k8s::Clock;
use crate::cluster::telemetry::metrics::probes::ProbeTraffic;
use crate::run::clients::RowComparison;
use crate::run::observed::{Member, ProbeResult};
use crate::run::series::Attempt;

/// Number of failure start times that are retained.
const MAX_FAILURE_STARTS: usize = 64;

/// Time that members get to agree on their rows, in addition to the lag that they may have.
const ROW_PATIENCE: Duration = Duration::from_secs(10);

/// Handle of a probe that runs in the background. Dropping it stops the probe.
pub(super) struct ProbeRunner {
    spec: ProbeSpec,
    worker: Arc<Worker>,
    stop_tx: oneshot::Sender<()>,
    /// Whether its attempts count as those of a client.
    is_measured: bool,
}

/// State shared with the background task.
struct Worker {
    name: String,
    log: AttemptLog,
    rule: ProbeRule,
    kind: ProbeKind,
    now: Clock,
    wake: Notify,
    is_safety: bool,
    /// Present for an SQL safety probe.
    clients: Option<Clients>,
    starvation: Starvation,
    state: Mutex<State>,
}

/// Results so far.
struct State {
    window: ResultWindow,
    requests: u64,
    failed: u64,
    /// Request and failure counts at the start of the fault.
    baseline: (u64, u64),
    latency: LatencyHistogram,
    outage: Outage,
    failing: bool,
    /// Times at which the probe started to fail.
    failure_starts: VecDeque<Timestamp>,
    /// Start of the latest failed attempt.
    failed_at: Option<Timestamp>,
    meter: ThroughputMeter,
    /// A window that is never cleared, and its first breach after the fault has ended.
    unbroken: ResultWindow,
    late_breach: Option<String>,
    is_fault_over: bool,
    starved_before: Duration,
    /// The comparison of the members' rows, and the recovery that it follows.
    rows: Option<(Timestamp, RowComparison)>,
}

impl State {
    fn advance_meter(&mut self) {
        let successes = self.requests.saturating_sub(self.failed);
        self.meter.advance(Instant::now(), successes);
    }
}

impl ProbeRunner {
    /// Spawns the background task. A safety probe has `safety`.
    pub(super) fn start(
        spec: ProbeSpec,
        context: ProbeContext,
        log: AttemptLog,
        safety: Option<ClientSettings>,
    ) -> Self {
        let rule = ProbeRule::from_spec(&spec);
        let state = State {
            window: ResultWindow::new(rule.clone()),
            requests: 0,
            failed: 0,
            baseline: (0, 0),
            latency: LatencyHistogram::default(),
            outage: Outage::default(),
            failing: false,
            failure_starts: VecDeque::new(),
            failed_at: None,
            meter: ThroughputMeter::default(),
            unbroken: ResultWindow::new(rule.clone()),
            late_breach: None,
            is_fault_over: false,
            starved_before: Duration::ZERO,
            rows: None,
        };
        let worker = Arc::new(Worker {
            name: spec.name.clone(),
            log,
            is_safety: safety.is_some(),
            clients: safety
                .filter(|_| spec.sql.is_some())
                .map(|settings| Clients::new(settings, rule.timeout)),
            starvation: Starvation::default(),
            rule,
            now: context.now.clone(),
            kind: ProbeKind::new(&spec, context),
            wake: Notify::new(),
            state: Mutex::new(state),
        });
        let (stop_tx, stop_rx) = oneshot::channel();
        tokio::spawn(run_until_stopped(Arc::clone(&worker), stop_rx));
        Self { spec, worker, stop_tx, is_measured: true }
    }

    pub(super) fn spec(&self) -> &ProbeSpec {
        &self.spec
    }

    pub(super) fn writes(&self) -> bool {
        self.worker.kind.writes()
    }

    pub(super) fn measured(self, is_measured: bool) -> Self {
        Self { is_measured, ..self }
    }

    pub(super) fn shows_fault(&self) -> bool {
        self.worker.kind.shows_fault(&self.worker.state().unbroken)
    }

    pub(super) fn is_safety(&self) -> bool {
        self.worker.is_safety
    }

    pub(super) fn writes_to_target(&self) -> bool {
        self.writes() && self.worker.kind.sql().is_some_and(SqlProbe::is_of_target)
    }

    /// Returns what its clients have seen, if it has any.
    pub(super) fn seen(&self) -> Option<Seen> {
        Some(self.worker.clients.as_ref()?.seen().clone())
    }

    /// Returns the time since injection for which it did not get to run.
    pub(super) fn starved(&self) -> Duration {
        self.worker.starvation.total().saturating_sub(self.worker.state().starved_before)
    }

    /// Returns its name and its first breach after the fault has ended.
    pub(super) fn late_breach(&self) -> Option<(String, String)> {
        Some((self.spec.name.clone(), self.worker.state().late_breach.clone()?))
    }

    /// Returns the comparison of its rows after the recovery at this time, and starts it on the first call.
    pub(super) fn compare_rows(
        &self,
        recovered_at: Timestamp,
        members: &[Member],
        max_lag: Duration,
    ) -> RowComparison {
        let mut state = self.worker.state();
        if let Some((_, comparison)) = state.rows.as_ref().filter(|(time, _)| *time == recovered_at)
        {
            return comparison.clone();
        }
        state.rows = Some((recovered_at, RowComparison::Pending));
        let worker = Arc::clone(&self.worker);
        let members = members.to_vec();
        tokio::spawn(async move {
            let Some(probe) = worker.kind.sql() else {
                return;
            };
            let result =
                member_rows::compare(probe, &members, max_lag.saturating_add(ROW_PATIENCE)).await;
            if let Some(rows) =
                worker.state().rows.as_mut().filter(|(time, _)| *time == recovered_at)
            {
                rows.1 = result;
            }
        });
        RowComparison::Pending
    }

    /// Returns the current result.
    pub(super) fn result(&self) -> ProbeResult {
        let (result, detail) = self.worker.state().window.evaluate(Instant::now());
        ProbeResult {
            name: self.spec.name.clone(),
            result,
            seen: detail,
            data: self.worker.kind.data_error(),
        }
    }

    /// Returns the result of a write probe that is no longer listed. Only missing or duplicate rows
    /// matter; failures in its window are no longer a breach.
    pub(super) fn background_result(&self) -> ProbeResult {
        let current = self.result();
        let result = match current.result {
            CheckOutcome::Good => CheckOutcome::Good,
            CheckOutcome::Bad | CheckOutcome::Waiting | CheckOutcome::Unknown => {
                CheckOutcome::Waiting
            }
        };
        ProbeResult { result, ..current }
    }

    /// Records the stage that the fault has reached.
    pub(super) fn enter_stage(&self, stage: FaultStage) {
        let mut state = self.worker.state();
        let successes = state.requests.saturating_sub(state.failed);
        let entered = state.meter.enter_stage(stage, Instant::now(), successes);
        if entered && stage == FaultStage::During {
            // A run reports what clients experienced from the start of the fault.
            state.baseline = (state.requests, state.failed);
            state.latency = LatencyHistogram::default();
            state.outage.reset(Instant::now());
            state.starved_before = self.worker.starvation.total();
            self.worker.kind.reset_downtime(Instant::now());
        }
        state.is_fault_over = stage == FaultStage::After;
        if let Some(clients) = self.worker.clients.as_ref().filter(|_| stage > FaultStage::Before) {
            clients.start_fault();
        }
        if entered && stage == FaultStage::After {
            self.worker.kind.require_recheck();
        }
    }

    /// Returns the throughput before and during the fault, if the probe counts as traffic.
    pub(super) fn throughput(&self) -> Option<Throughput> {
        let mut state =
            (self.worker.kind.is_traffic() && self.is_measured).then(|| self.worker.state())?;
        state.advance_meter();
        state.meter.throughput(self.worker.rule.interval)
    }

    /// Whether the probe counts as traffic and its throughput window is still open.
    pub(super) fn is_measuring(&self) -> bool {
        self.worker.kind.is_traffic() && self.worker.state().meter.is_measuring()
    }

    /// Clears the result window and probes immediately.
    pub(super) fn reset(&self) {
        self.worker.state().window.reset();
        self.probe_now();
    }

    /// Probes immediately.
    pub(super) fn probe_now(&self) {
        self.worker.wake.notify_one();
    }

    /// Returns the retained times at which the probe started to fail.
    pub(super) fn failure_starts(&self) -> Vec<Timestamp> {
        self.worker.state().failure_starts.iter().copied().collect()
    }

    /// Returns the start of the latest failed attempt.
    pub(super) fn failed_at(&self) -> Option<Timestamp> {
        self.worker.state().failed_at
    }

    /// Returns the probe's measurements.
    pub(super) fn measurements(&self) -> Measurements {
        let kind = &self.worker.kind;
        if !kind.is_traffic() || !self.is_measured {
            return Measurements::default();
        }
        let state = self.worker.state();
        let requests = state.requests.saturating_sub(state.baseline.0);
        let traffic = ProbeTraffic {
            asked: requests,
            failed: state.failed.saturating_sub(state.baseline.1),
            outage: (requests > 0).then(|| state.outage.total(Instant::now())),
            ..ProbeTraffic::default()
        };
        let mut measurements =
            Measurements { traffic, latency: state.latency.clone(), ..Measurements::default() };
        drop(state);
        kind.add_write_stats(&mut measurements);
        // Its clients send more often than it does, and notice stalls.
        if let Some(seen) = self.seen() {
            let now = Instant::now();
            let downtime = seen.new_connections.total(now).max(seen.held_connection.total(now));
            let traffic = &mut measurements.traffic;
            traffic.outage = Some(downtime);
            traffic.write_downtime = traffic.write_downtime.map(|_| downtime);
            measurements.latency = seen.latency.during();
        }
        measurements
    }

    /// Stops the probe and deletes the rows that it wrote.
    pub(super) fn stop(self) {
        // If the receiver is gone, the task has already ended.
        self.stop_tx.send(()).ok();
    }
}

/// Probes until a stop is requested or the handle is dropped. Only a requested stop cleans up.
async fn run_until_stopped(worker: Arc<Worker>, stop_rx: oneshot::Receiver<()>) {
    // The loops end before the cleanup, so that no row is written after it.
    let is_stopped = tokio::select! {
        result = stop_rx => result.is_ok(),
        () = worker.probe_loop() => false,
        () = worker.run_clients() => false,
        () = worker.starvation.watch(), if worker.kind.is_traffic() => false,
    };
    if is_stopped {
        worker.kind.clean_up().await;
    }
}

impl Worker {
    async fn run_clients(&self) {
        match self.clients.as_ref().zip(self.kind.sql()) {
            Some((clients, probe)) => Box::pin(clients.run(probe)).await,
            None => pending().await,
        }
    }

    async fn client_served_again(&self) {
        match &self.clients {
            Some(clients) => clients.served_again.notified().await,
            None => pending().await,
        }
    }

    async fn probe_loop(&self) {
        let mut hung_attempts = 0_u32;
        loop {
            let started = Instant::now();
            hung_attempts =
                if self.probe_once().await { hung_attempts.saturating_add(1) } else { 0 };
            let delay = next_delay(self.rule.interval, hung_attempts);
            tokio::select! {
                () = sleep_until(started + delay) => {}
                () = self.wake.notified() => {}
                // Otherwise the rest of the backoff would count as recovery time.
                () = self.client_served_again(), if delay > self.rule.interval => {}
            }
        }
    }

    /// Runs one attempt. Returns whether it timed out with a session open on the server.
    async fn probe_once(&self) -> bool {
        let started = (self.now)();
        let hung = self.attempt().await;
        let mut state = self.state();
        if state.failing {
            state.failed_at = Some(started);
        }
        hung
    }

    async fn attempt(&self) -> bool {
        self.state().outage.start_attempt(Instant::now());
        if let Err(error) = self.kind.prepare().await {
            self.record(Err(self.kind.no_response(error)), None);
            return false;
        }
        let started = Instant::now();
        let starved_before = self.starvation.total();
        if let Ok(result) = timeout(self.rule.timeout, self.kind.probe()).await {
            self.record(result, Some(started.elapsed()));
            return false;
        }
        // An attempt that hardly got to run says nothing about the server.
        if self.starvation.total().saturating_sub(starved_before) < self.rule.timeout / 2 {
            self.record(Err(self.kind.timeout_error(self.rule.timeout)), None);
        }
        self.kind.has_open_session()
    }

    fn record(&self, result: AttemptResult, elapsed: Option<Duration>) {
        let mut state = self.state();
        state.advance_meter();
        state.requests = state.requests.saturating_add(1);
        let failed = result.is_err();
        self.log.push(Attempt {
            probe: self.name.clone(),
            at: (self.now)(),
            latency: elapsed.filter(|_| !failed),
        });
        if failed {
            state.failed = state.failed.saturating_add(1);
        } else if let Some(elapsed) = elapsed {
            state.latency.record(elapsed);
        }
        if failed && !state.failing {
            state.failure_starts.push_back((self.now)());
            if state.failure_starts.len() > MAX_FAILURE_STARTS {
                state.failure_starts.pop_front();
            }
        }
        state.failing = failed;
        state.outage.finish_attempt(failed, Instant::now());
        state.unbroken.add(Instant::now(), result.clone());
        state.window.add(Instant::now(), result);
        if state.is_fault_over
            && state.late_breach.is_none()
            && let (CheckOutcome::Bad, detail) = state.unbroken.evaluate(Instant::now())
        {
            state.late_breach = Some(detail);
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
