//! Runs one probe repeatedly until it is stopped. Attempts never overlap.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use tokio::sync::{Notify, oneshot};
use tokio::time::{Instant, sleep_until, timeout};

use super::kind::{ProbeContext, ProbeKind};
use super::latency::LatencyHistogram;
use super::outage::Outage;
use super::rule::{MAX_BACKOFF, ProbeRule};
use super::throughput::{Throughput, ThroughputMeter};
use super::window::{AttemptResult, ResultWindow};
use super::{FaultStage, Measurements};
use crate::k8s::Clock;
use crate::run::observed::ProbeResult;
use crate::run::series::Attempt;
use crate::run::spec::probe::ProbeSpec;
use crate::run::spec::status::CheckOutcome;
use crate::telemetry::metrics::probes::ProbeTraffic;

/// Number of failure start times that are retained.
const MAX_FAILURE_STARTS: usize = 64;

/// Number of attempts that are retained until the controller takes them.
const MAX_LOGGED_ATTEMPTS: usize = 4_096;

/// The latest attempts of the probes of one run.
#[derive(Clone, Default)]
pub(super) struct AttemptLog(Arc<Mutex<VecDeque<Attempt>>>);

impl AttemptLog {
    fn push(&self, attempt: Attempt) {
        let mut log = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if log.len() >= MAX_LOGGED_ATTEMPTS {
            log.pop_front();
        }
        log.push_back(attempt);
    }

    pub(super) fn take(&self) -> VecDeque<Attempt> {
        std::mem::take(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

/// Handle of a probe that runs in the background. Dropping it stops the probe.
pub(super) struct ProbeRunner {
    spec: ProbeSpec,
    worker: Arc<Worker>,
    stop_tx: oneshot::Sender<()>,
}

/// State shared with the background task.
struct Worker {
    name: String,
    log: AttemptLog,
    rule: ProbeRule,
    kind: ProbeKind,
    now: Clock,
    wake: Notify,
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
}

impl State {
    fn advance_meter(&mut self) {
        let successes = self.requests.saturating_sub(self.failed);
        self.meter.advance(Instant::now(), successes);
    }
}

/// Returns an `Unknown` result for the named probe.
pub(super) fn unknown_result(name: &str, detail: &str) -> ProbeResult {
    ProbeResult {
        name: name.to_owned(),
        result: CheckOutcome::Unknown,
        seen: detail.to_owned(),
        data: None,
    }
}

impl ProbeRunner {
    /// Spawns the background task.
    pub(super) fn start(spec: ProbeSpec, context: ProbeContext, log: AttemptLog) -> Self {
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
        };
        let worker = Arc::new(Worker {
            name: spec.name.clone(),
            log,
            rule,
            now: context.now.clone(),
            kind: ProbeKind::new(&spec, context),
            wake: Notify::new(),
            state: Mutex::new(state),
        });
        let (stop_tx, stop_rx) = oneshot::channel();
        tokio::spawn(run_until_stopped(Arc::clone(&worker), stop_rx));
        Self { spec, worker, stop_tx }
    }

    pub(super) fn spec(&self) -> &ProbeSpec {
        &self.spec
    }

    pub(super) fn writes(&self) -> bool {
        self.worker.kind.writes()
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
            self.worker.kind.reset_downtime(Instant::now());
        }
        if entered && stage == FaultStage::After {
            self.worker.kind.require_recheck();
        }
    }

    /// Returns the throughput before and during the fault, if the probe counts as traffic.
    pub(super) fn throughput(&self) -> Option<Throughput> {
        let mut state = self.worker.kind.is_traffic().then(|| self.worker.state())?;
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
        if !kind.is_traffic() {
            return Measurements::default();
        }
        let state = self.worker.state();
        let requests = state.requests.saturating_sub(state.baseline.0);
        let mut traffic = ProbeTraffic {
            asked: requests,
            failed: state.failed.saturating_sub(state.baseline.1),
            outage: (requests > 0).then(|| state.outage.total(Instant::now())),
            ..ProbeTraffic::default()
        };
        let latency = state.latency.clone();
        drop(state);
        kind.add_write_stats(&mut traffic);
        Measurements { traffic, latency }
    }

    /// Stops the probe and deletes the rows that it wrote.
    pub(super) fn stop(self) {
        // If the receiver is gone, the task has already ended.
        self.stop_tx.send(()).ok();
    }
}

/// Probes until a stop is requested or the handle is dropped. Only a requested stop cleans up.
async fn run_until_stopped(worker: Arc<Worker>, stop_rx: oneshot::Receiver<()>) {
    tokio::select! {
        result = stop_rx => {
            if result.is_ok() {
                worker.kind.clean_up().await;
            }
        }
        () = worker.probe_loop() => {}
    }
}

impl Worker {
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
        if let Ok(result) = timeout(self.rule.timeout, self.kind.probe()).await {
            self.record(result, Some(started.elapsed()));
            return false;
        }
        self.record(Err(self.kind.timeout_error(self.rule.timeout)), None);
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
        state.window.add(Instant::now(), result);
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Number of consecutive attempts that may hang before the probe backs off.
const HUNG_ATTEMPTS_BEFORE_BACKOFF: u32 = 10;

/// Returns the delay between the starts of two attempts. It backs off exponentially while a server
/// accepts sessions but does not respond, because each attempt may use up one of its few
/// connections. The first attempts keep the interval, so that a stall during a failover is measured
/// precisely.
fn next_delay(interval: Duration, hung_attempts: u32) -> Duration {
    let hung_attempts = hung_attempts.saturating_sub(HUNG_ATTEMPTS_BEFORE_BACKOFF);
    let backoff = interval.saturating_mul(1_u32.checked_shl(hung_attempts).unwrap_or(u32::MAX));
    backoff.min(MAX_BACKOFF.max(interval))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unresponsive_server_is_probed_with_backoff() {
        let seconds = Duration::from_secs;
        assert_eq!(next_delay(seconds(5), 10), seconds(5));
        assert_eq!(next_delay(seconds(5), 11), seconds(10));
        assert_eq!(next_delay(seconds(5), 13), MAX_BACKOFF);
        assert_eq!(next_delay(seconds(5), 4_000_000_000), MAX_BACKOFF);
        assert_eq!(next_delay(seconds(60), 12), seconds(60));
    }
}
