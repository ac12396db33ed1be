//! Probes of running experiments. Each runs in the background at its own interval (`runner`). Its
//! results go into a sliding window (`window`), which is evaluated on demand against the probe's
//! thresholds (`rule`).
//!
//! `kind` dispatches to one file per probe type: `http`, `tcp`, `exec`, `promql`, `condition`, and
//! `sql`, which uses `postgres` or `mysql`. A write probe tracks its rows in `writes`.
//!
//! An SQL safety probe also has `clients`, which measure `downtime`. `served` gathers what they saw.
//!
//! `monitor` reads the replication state of each member, with `postgres_state` or `mysql_state`.
//! `database` starts it for a run.
//!
//! Soundness: a probe that has not run is unknown, one that could not run has failed, and a missing
//! value counts as out of bounds. Results never contain Secret data.

#![allow(clippy::disallowed_methods, reason = "the shell does I/O and reads the clock")]

mod latency;
mod rule;
mod backoff;
mod window;
mod writes;
mod throughput;
mod outage;
mod secrets;
mod auth;
mod http;
mod tcp;
mod exec;
mod promql;
mod condition;
mod postgres;
mod mysql;
mod session;
mod sql;
pub(crate) mod downtime;
mod clients;
mod member_rows;
mod starvation;
mod attempts;
mod postgres_state;
mod mysql_state;
mod monitor;
mod queries;
mod kind;
mod runner;
mod served;
mod database;
mod proxy_writer;

use std::collections::BTreeMap;
use std::future::{Ready, ready};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use kube::Client;
use tokio::time::Instant;

use crate::api::experiment::probe::{BreakerSpec, ProbeSpec};
use crate::api::experiment::sanctioned::SubjectSpec;
use crate::api::experiment::series::RunSeries;
use crate::api::experiment::status::CheckOutcome;
use crate::api::experiment::status::{ExperimentRunStatus, RunPhase};
use crate::cluster::k8s::Clock;
use crate::cluster::telemetry::metrics::probes::ProbeTraffic;
use crate::run::observed::{Member, ProbeResult, RunSubject};
use crate::run::replication::FaultEffect;
use crate::run::sql_endpoint::SqlEndpoint;
use attempts::AttemptLog;
pub(crate) use clients::ClientSettings;
pub use database::RunDatabase;
use exec::Members;
use kind::ProbeContext;
use latency::LatencyHistogram;
use monitor::ReplicationMonitor;
use queries::{Answers, Queries};
use runner::ProbeRunner;
use secrets::SecretReader;
pub(crate) use served::{ExpectedEffect, FaultedRun, SafetyProbes};
use throughput::Throughput;

/// Maximum number of probes per run. It covers all that an experiment can declare.
const MAX_PROBES_PER_RUN: usize = 64;

/// Runs the probes of experiment runs.
pub struct Prober {
    client: Client,
    now: Clock,
    runs: Mutex<BTreeMap<String, RunState>>,
}

/// A run and the probes that should be active for it now.
pub struct RunProbes<'a> {
    /// UID of the run.
    pub uid: &'a str,
    /// Namespace of the experiment, from which Secrets are read.
    pub namespace: &'a str,
    /// Probes to run.
    pub probes: Vec<&'a ProbeSpec>,
    /// Circuit breakers to evaluate.
    pub breakers: Vec<&'a BreakerSpec>,
    /// Current members of the database or workload.
    pub members: &'a [Member],
    /// The experiment's `spec.database`, whose operator determines the defaults of SQL probes.
    pub database: Option<&'a SubjectSpec>,
}

/// Probe state of one run.
#[derive(Default)]
struct RunState {
    members: Members,
    targets: Members,
    runners: Vec<ProbeRunner>,
    monitor: Option<ReplicationMonitor>,
    queries: Option<Queries>,
    attempts: AttemptLog,
    /// The series, including what is not stored yet.
    series: Option<RunSeries>,
    /// Stage of the fault when this process first probed the run.
    first_stage: Option<FaultStage>,
    /// Time at which this process first saw the fault begin or end.
    faulted_at: Option<Instant>,
    /// What the database has shown of the fault.
    effect: Option<FaultEffect>,
    /// Measurements of stopped probes.
    stopped_measurements: Measurements,
    /// Throughput of stopped probes.
    stopped_throughputs: Vec<Throughput>,
    /// Times at which stopped probes started to fail.
    stopped_failure_starts: Vec<Timestamp>,
    /// Request and failure counts at the last call of `take_traffic_delta`.
    reported_counts: (u64, u64),
}

/// Stage of a run, relative to its fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum FaultStage {
    /// Nothing is injected yet.
    Before,
    /// The fault is in effect.
    During,
    /// The fault has ended or is being reverted.
    After,
}

/// Measurements of one or more probes.
#[derive(Debug, Clone, Default)]
struct Measurements {
    traffic: ProbeTraffic,
    latency: LatencyHistogram,
    /// Number of writes that were acknowledged.
    acknowledged: u64,
    /// Time over which the lost ones were.
    lost_span: Duration,
}

impl Prober {
    /// Creates a prober that uses `client` to read Secrets and objects and to exec into pods.
    #[must_use]
    pub fn new(client: Client, now: Clock) -> Self {
        Self { client, now, runs: Mutex::default() }
    }

    /// Returns the current result of each probe and circuit breaker.
    ///
    /// Starts new probes and stops those that are no longer listed. Write probes continue until the
    /// run is stopped and are still reported under their names, because their rows must exist at
    /// the end of the run. Other traffic continues, unreported, until its throughput is measured.
    pub fn results(&self, run: &RunProbes<'_>) -> Ready<Vec<ProbeResult>> {
        self.results_with(run, &SafetyProbes::default())
    }

    /// Like `results`, and keeps the safety probes running whether or not they are listed.
    pub(crate) fn results_with(
        &self,
        run: &RunProbes<'_>,
        safety: &SafetyProbes,
    ) -> Ready<Vec<ProbeResult>> {
        let specs = run.specs();
        let wanted: Vec<&ProbeSpec> = safety.specs.iter().chain(&specs).collect();
        let mut runs = self.runs();
        let state = runs.entry(run.uid.to_owned()).or_default();
        state.members.set(run.members);
        state.targets.set(&safety.targets_among(run.members));
        state.retain_runners(|it| wanted.contains(&it.spec()) || it.writes() || it.is_measuring());
        for spec in wanted {
            if state.runner(spec).is_none() && state.runners.len() < MAX_PROBES_PER_RUN {
                let is_evidence = safety.evidence.as_ref() == Some(&spec.name);
                let context =
                    self.context(run, if is_evidence { &state.targets } else { &state.members });
                let settings = safety.specs.contains(spec).then_some(safety.clients);
                let runner =
                    ProbeRunner::start(spec.clone(), context, state.attempts.clone(), settings);
                state.runners.push(runner.measured(safety.measures(spec)));
            }
        }
        let results = specs.iter().map(|it| state.result(it));
        let mut results: Vec<ProbeResult> = results.collect();
        let background_writers = state.runners.iter();
        let background_writers =
            background_writers.filter(|it| it.writes() && !specs.contains(it.spec()));
        results.extend(background_writers.map(ProbeRunner::background_result));
        ready(results)
    }

    /// Runs one query that returns one value, and waits for it.
    pub(crate) async fn ask(
        &self,
        namespace: &str,
        endpoint: &SqlEndpoint,
        query: &str,
        limit: std::time::Duration,
    ) -> Result<Option<String>, String> {
        let (secrets, queries) = (self.secrets(namespace), [query.to_owned()]);
        let answers = tokio::time::timeout(limit, queries::attempt(endpoint, &secrets, &queries));
        let mut answers = answers.await.map_err(|_| "it timed out".to_owned())??;
        answers.pop().unwrap_or(Ok(None))
    }

    /// Returns the answers to the queries of a restore drill, and starts them on the first call.
    pub(crate) fn query_answers(
        &self,
        uid: &str,
        namespace: &str,
        endpoint: SqlEndpoint,
        queries: Vec<String>,
    ) -> Answers {
        let mut runs = self.runs();
        let running = &mut runs.entry(uid.to_owned()).or_default().queries;
        running.take_if(|it| it.endpoint != endpoint);
        let start = || Queries::start(endpoint, self.secrets(namespace), queries);
        running.get_or_insert_with(start).answers()
    }

    /// Adds the latest attempts and the observed members to the series of a run, and returns it. A
    /// new leader continues from the series in `status`.
    pub(crate) fn sample(
        &self,
        uid: &str,
        status: &ExperimentRunStatus,
        subject: Option<&RunSubject>,
    ) -> RunSeries {
        let mut runs = self.runs();
        let run = runs.entry(uid.to_owned()).or_default();
        let series = run.series.get_or_insert_with(|| status.series.clone().unwrap_or_default());
        for attempt in run.attempts.take() {
            series.add_attempt(&attempt, status.phase < RunPhase::Injecting);
        }
        series.add_members(subject, status.pinned.as_deref().unwrap_or_default(), (self.now)());
        series.clone()
    }

    fn secrets(&self, namespace: &str) -> SecretReader {
        SecretReader { client: self.client.clone(), namespace: namespace.to_owned() }
    }

    /// Clears the result windows and probes immediately, because results from during a fault say
    /// nothing about the time after it. Measurements and written rows are retained.
    pub fn reset(&self, uid: &str) {
        if let Some(run) = self.runs().get(uid) {
            run.runners.iter().for_each(ProbeRunner::reset);
            run.monitor.iter().for_each(ReplicationMonitor::reset);
        }
    }

    /// Probes immediately, keeping earlier results. Otherwise a probe whose interval is longer than
    /// the fault might never run during it.
    pub fn probe_now(&self, uid: &str) {
        if let Some(run) = self.runs().get(uid) {
            run.runners.iter().for_each(ProbeRunner::probe_now);
        }
    }

    /// Stops all probes of a run and deletes the rows that they wrote.
    pub fn stop_run(&self, uid: &str) {
        if let Some(run) = self.runs().remove(uid) {
            run.runners.into_iter().for_each(ProbeRunner::stop);
        }
    }

    /// Stops the probes of all runs and deletes the rows that they wrote.
    pub(crate) fn stop_all(&self) {
        let runs = std::mem::take(&mut *self.runs());
        let runners = runs.into_values().flat_map(|run| run.runners);
        runners.for_each(ProbeRunner::stop);
    }

    /// Returns the combined measurements of a run's probes.
    #[must_use]
    pub fn traffic(&self, uid: &str) -> ProbeTraffic {
        let runs = self.runs();
        let Some(run) = runs.get(uid) else {
            return ProbeTraffic::default();
        };
        let mut total = run.stopped_measurements.clone();
        run.runners.iter().for_each(|it| total.add(&it.measurements()));
        ProbeTraffic {
            unseen: total.traffic.unseen || run.has_joined_late(),
            p50: total.latency.quantile(50),
            p99: total.latency.quantile(99),
            ..total.traffic
        }
    }

    /// Returns the fraction, from 0 to 1, by which the rate of successful requests fell during the
    /// fault, or during the 30 seconds from its injection if it was shorter. Returns `None` if no
    /// probe ran for long enough.
    #[must_use]
    pub fn throughput_drop(&self, uid: &str) -> Option<f64> {
        let runs = self.runs();
        let run = runs.get(uid)?;
        let active = run.runners.iter().filter_map(ProbeRunner::throughput);
        throughput::drop_ratio(active.chain(run.stopped_throughputs.iter().copied()))
    }

    /// Records the stage that a run's fault has reached.
    pub fn enter_stage(&self, uid: &str, stage: FaultStage) {
        if let Some(run) = self.runs().get_mut(uid) {
            run.first_stage = run.first_stage.or(Some(stage));
            run.runners.iter().for_each(|it| it.enter_stage(stage));
            if stage > FaultStage::Before {
                run.faulted_at.get_or_insert_with(Instant::now);
                run.monitor.iter().for_each(ReplicationMonitor::start_fault);
            }
        }
    }

    /// Like `traffic`, but the request and failure counts cover only the time since the previous
    /// call.
    #[must_use]
    pub(crate) fn take_traffic_delta(&self, uid: &str) -> ProbeTraffic {
        let total = self.traffic(uid);
        let mut runs = self.runs();
        let Some(run) = runs.get_mut(uid) else {
            return total;
        };
        let (requests, failed) =
            std::mem::replace(&mut run.reported_counts, (total.asked, total.failed));
        ProbeTraffic {
            asked: total.asked.saturating_sub(requests),
            failed: total.failed.saturating_sub(failed),
            ..total
        }
    }

    /// Returns the first time, at or after `since`, at which a probe of the run started to fail.
    #[must_use]
    pub fn first_failure_since(&self, uid: &str, since: Timestamp) -> Option<Timestamp> {
        let runs = self.runs();
        let run = runs.get(uid)?;
        let active = run.runners.iter().flat_map(ProbeRunner::failure_starts);
        let all = active.chain(run.stopped_failure_starts.iter().copied());
        all.filter(|it| *it >= since).min()
    }

    /// Returns the start of the latest failed attempt of any probe of a run.
    pub(crate) fn last_failure(&self, uid: &str) -> Option<Timestamp> {
        let runs = self.runs();
        let runners = runs.get(uid)?.runners.iter();
        runners.filter_map(ProbeRunner::failed_at).max()
    }

    fn context(&self, run: &RunProbes<'_>, members: &Members) -> ProbeContext {
        ProbeContext {
            client: self.client.clone(),
            now: self.now.clone(),
            uid: run.uid.to_owned(),
            namespace: run.namespace.to_owned(),
            members: members.clone(),
            database: run.database.cloned(),
        }
    }

    fn runs(&self) -> MutexGuard<'_, BTreeMap<String, RunState>> {
        self.runs.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A circuit breaker is a Prometheus probe.
fn as_probe(breaker: &BreakerSpec) -> ProbeSpec {
    ProbeSpec {
        name: breaker.name.clone(),
        prometheus: Some(breaker.prometheus.clone()),
        ..ProbeSpec::default()
    }
}

impl RunProbes<'_> {
    /// Returns the specs of all probes and circuit breakers.
    fn specs(&self) -> Vec<ProbeSpec> {
        let probes = self.probes.iter().map(|it| (*it).clone());
        probes.chain(self.breakers.iter().copied().map(as_probe)).collect()
    }
}

impl RunState {
    fn runner(&self, spec: &ProbeSpec) -> Option<&ProbeRunner> {
        self.runners.iter().find(|it| it.spec() == spec)
    }

    fn result(&self, spec: &ProbeSpec) -> ProbeResult {
        self.runner(spec).map_or_else(
            || unknown_result(&spec.name, "this run has too many probes"),
            ProbeRunner::result,
        )
    }

    /// Stops the probes for which `should_keep` is false, and retains their measurements.
    fn retain_runners(&mut self, should_keep: impl Fn(&ProbeRunner) -> bool) {
        let (retained, stopped) =
            std::mem::take(&mut self.runners).into_iter().partition(should_keep);
        self.runners = retained;
        let stopped: Vec<ProbeRunner> = stopped;
        for runner in stopped {
            self.stopped_measurements.add(&runner.measurements());
            self.stopped_throughputs.extend(runner.throughput());
            self.stopped_failure_starts.extend(runner.failure_starts());
            runner.stop();
        }
    }
}

impl Measurements {
    fn add(&mut self, other: &Self) {
        let to = &mut self.traffic;
        let from = &other.traffic;
        to.asked = to.asked.saturating_add(from.asked);
        to.failed = to.failed.saturating_add(from.failed);
        to.lost = to.lost.saturating_add(from.lost);
        to.lost_bytes = to.lost_bytes.saturating_add(from.lost_bytes);
        to.doubled = to.doubled.saturating_add(from.doubled);
        to.late = to.late.saturating_add(from.late);
        to.unseen |= from.unseen;
        to.outage = to.outage.max(from.outage);
        // The write downtime of a run is that of its worst probe.
        to.write_downtime = to.write_downtime.max(from.write_downtime);
        self.latency.merge(&other.latency);
        self.acknowledged = self.acknowledged.saturating_add(other.acknowledged);
        self.lost_span = self.lost_span.max(other.lost_span);
    }
}

/// Returns an `Unknown` result for the named probe.
fn unknown_result(name: &str, detail: &str) -> ProbeResult {
    ProbeResult {
        name: name.to_owned(),
        result: CheckOutcome::Unknown,
        seen: detail.to_owned(),
        data: None,
    }
}
