//! Probes of running experiments. Each runs in the background at its own interval (`runner`). Its
//! results go into a sliding window (`window`), which is evaluated on demand against the probe's
//! thresholds (`rule`).
//!
//! `kind` dispatches to one file per probe type: `http`, `tcp`, `exec`, `promql`, `condition`, and
//! `sql`, which uses `postgres` or `mysql`. A write probe tracks its rows in `writes`.
//!
//! Soundness: a probe that has not run is unknown, one that could not run has failed, and a missing
//! value counts as out of bounds. Results never contain Secret data.

#![allow(
    clippy::disallowed_methods,
    reason = "the shell does I/O and reads the clock"
)]

mod latency;
mod rule;
mod window;
mod writes;
mod throughput;
mod outage;
mod secrets;
mod http;
mod tcp;
mod exec;
mod promql;
mod condition;
mod postgres;
mod mysql;
mod sql;
mod kind;
mod runner;

use std::collections::BTreeMap;
use std::future::{Ready, ready};
use std::sync::{Mutex, MutexGuard, PoisonError};

use jiff::Timestamp;
use kube::Client;

use crate::k8s::Clock;
use crate::run::observed::{Answers, Member};
use crate::run::spec::probe::{BreakerSpec, ProbeSpec};
use crate::telemetry::metrics::probes::Traffic;
use exec::Members;
use kind::Place;
use latency::Latency;
use runner::Asker;
use throughput::Pace;

/// Maximum number of probes per run. It covers all that an experiment can declare.
const MOST: usize = 64;

/// Runs the probes of experiment runs.
pub struct Prober {
    client: Client,
    now: Clock,
    runs: Mutex<BTreeMap<String, Run>>,
}

/// A run and the probes that should be active for it now.
pub struct Probed<'a> {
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
}

/// Probe state of one run.
#[derive(Default)]
struct Run {
    members: Members,
    askers: Vec<Asker>,
    /// Stage of the fault when this process first probed the run.
    joined: Option<Stage>,
    /// Measurements of stopped probes.
    before: Measured,
    /// Throughput of stopped probes.
    paces: Vec<Pace>,
    /// Times at which stopped probes started to fail.
    onsets: Vec<Timestamp>,
    /// Request and failure counts at the last call of `take_traffic_delta`.
    told: (u64, u64),
}

/// Stage of a run, relative to its fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// Nothing is injected yet.
    Before,
    /// The fault is in effect.
    During,
    /// The fault has ended or is being reverted.
    After,
}

/// Measurements of one or more probes.
#[derive(Debug, Clone, Default)]
struct Measured {
    traffic: Traffic,
    latency: Latency,
}

impl Prober {
    /// Creates a prober that uses `client` to read Secrets and objects and to exec into pods.
    #[must_use]
    pub fn new(client: Client, now: Clock) -> Self {
        Self {
            client,
            now,
            runs: Mutex::default(),
        }
    }

    /// Returns the current result of each probe and circuit breaker.
    ///
    /// Starts new probes and stops those that are no longer listed. Write probes continue until the
    /// run is stopped and are still reported under their names, because their rows must exist at
    /// the end of the run.
    pub fn answers(&self, run: &Probed<'_>) -> Ready<Vec<Answers>> {
        let questions = run.questions();
        let mut runs = self.runs();
        let known = runs.entry(run.uid.to_owned()).or_default();
        known.members.set(run.members);
        known.end(|asker| questions.contains(asker.question()) || asker.writes());
        for question in &questions {
            if known.asker(question).is_none() && known.askers.len() < MOST {
                let place = self.place(run, &known.members);
                known.askers.push(Asker::begin(question.clone(), place));
            }
        }
        let told = questions.iter().map(|it| known.says(it));
        let mut told: Vec<Answers> = told.collect();
        let silent = known.askers.iter();
        let silent = silent.filter(|it| !questions.contains(it.question()));
        told.extend(silent.map(Asker::still_says));
        ready(told)
    }

    /// Clears the result windows and probes immediately, because results from during a fault say
    /// nothing about the time after it. Measurements and written rows are retained.
    pub fn anew(&self, uid: &str) {
        if let Some(run) = self.runs().get(uid) {
            run.askers.iter().for_each(Asker::anew);
        }
    }

    /// Probes immediately, keeping earlier results. Otherwise a probe whose interval is longer than
    /// the fault might never run during it.
    pub fn hurry(&self, uid: &str) {
        if let Some(run) = self.runs().get(uid) {
            run.askers.iter().for_each(Asker::hurry);
        }
    }

    /// Stops all probes of a run and deletes the rows that they wrote.
    pub fn forget(&self, uid: &str) {
        if let Some(run) = self.runs().remove(uid) {
            run.askers.into_iter().for_each(Asker::end);
        }
    }

    /// Stops the probes of all runs and deletes the rows that they wrote.
    pub fn forget_all(&self) {
        let runs = std::mem::take(&mut *self.runs());
        let askers = runs.into_values().flat_map(|run| run.askers);
        askers.for_each(Asker::end);
    }

    /// Returns the combined measurements of a run's probes.
    #[must_use]
    pub fn traffic(&self, uid: &str) -> Traffic {
        let runs = self.runs();
        let Some(run) = runs.get(uid) else {
            return Traffic::default();
        };
        let mut all = run.before.clone();
        run.askers.iter().for_each(|it| all.add(&it.measured()));
        // A replica that takes over a run does not know which rows were acknowledged to its
        // predecessor.
        let late = run.joined.is_some_and(|it| it > Stage::Before);
        Traffic {
            unseen: all.traffic.unseen || late,
            p50: all.latency.quantile(50),
            p99: all.latency.quantile(99),
            ..all.traffic
        }
    }

    /// Returns the fraction, from 0 to 1, by which the rate of successful requests fell during the
    /// fault. Returns `None` if no probe ran for long enough.
    #[must_use]
    pub fn throughput_drop(&self, uid: &str) -> Option<f64> {
        let runs = self.runs();
        let run = runs.get(uid)?;
        let asked = run.askers.iter().filter_map(Asker::pace);
        throughput::drop(asked.chain(run.paces.iter().copied()))
    }

    /// Records the stage that a run's fault has reached.
    pub fn enter(&self, uid: &str, stage: Stage) {
        if let Some(run) = self.runs().get_mut(uid) {
            run.joined = run.joined.or(Some(stage));
            run.askers.iter().for_each(|it| it.enter(stage));
        }
    }

    /// Like `traffic`, but the request and failure counts cover only the time since the previous
    /// call.
    #[must_use]
    pub fn news(&self, uid: &str) -> Traffic {
        let all = self.traffic(uid);
        let mut runs = self.runs();
        let Some(run) = runs.get_mut(uid) else {
            return all;
        };
        let (asked, failed) = std::mem::replace(&mut run.told, (all.asked, all.failed));
        Traffic {
            asked: all.asked.saturating_sub(asked),
            failed: all.failed.saturating_sub(failed),
            ..all
        }
    }

    /// Returns the first time, at or after `since`, at which a probe of the run started to fail.
    #[must_use]
    pub fn first_failed(&self, uid: &str, since: Timestamp) -> Option<Timestamp> {
        let runs = self.runs();
        let run = runs.get(uid)?;
        let asked = run.askers.iter().flat_map(Asker::onsets);
        let all = asked.chain(run.onsets.iter().copied());
        all.filter(|it| *it >= since).min()
    }

    fn place(&self, run: &Probed<'_>, members: &Members) -> Place {
        Place {
            client: self.client.clone(),
            now: self.now.clone(),
            uid: run.uid.to_owned(),
            namespace: run.namespace.to_owned(),
            members: members.clone(),
        }
    }

    fn runs(&self) -> MutexGuard<'_, BTreeMap<String, Run>> {
        self.runs.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Probed<'_> {
    /// Returns the specs of all probes. A circuit breaker is a Prometheus probe.
    fn questions(&self) -> Vec<ProbeSpec> {
        let breaker = |it: &&BreakerSpec| ProbeSpec {
            name: it.name.clone(),
            prometheus: Some(it.prometheus.clone()),
            ..ProbeSpec::default()
        };
        let probes = self.probes.iter().map(|it| (*it).clone());
        probes.chain(self.breakers.iter().map(breaker)).collect()
    }
}

impl Run {
    fn asker(&self, question: &ProbeSpec) -> Option<&Asker> {
        self.askers.iter().find(|it| it.question() == question)
    }

    fn says(&self, question: &ProbeSpec) -> Answers {
        self.asker(question).map_or_else(
            || runner::unknown(&question.name, "this run has too many probes"),
            Asker::says,
        )
    }

    /// Stops the probes for which `should_keep` is false, and retains their measurements.
    fn end(&mut self, stays: impl Fn(&Asker) -> bool) {
        let (stay, ended) = std::mem::take(&mut self.askers)
            .into_iter()
            .partition(stays);
        self.askers = stay;
        let ended: Vec<Asker> = ended;
        for asker in ended {
            self.before.add(&asker.measured());
            self.paces.extend(asker.pace());
            self.onsets.extend(asker.onsets());
            asker.end();
        }
    }
}

impl Measured {
    fn add(&mut self, other: &Self) {
        let (to, from) = (&mut self.traffic, &other.traffic);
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
        self.latency.add(&other.latency);
    }
}
