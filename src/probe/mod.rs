//! Probes of running experiments. Each is asked in the background at its own interval (`asker`), of what it
//! answered its window is kept (`window`, by its `rule`), and what that says is told whenever somebody wants to know.
//!
//! One file a kind of probe, behind one name (`kind`): `http`, `tcp`, `exec`, `promql`, `condition`, and
//! `sql` over the protocols of `postgres` and `mysql`. A probe that writes keeps account of its rows (`writes`).
//!
//! Soundness: what was not asked is unknown, what could not be asked has failed, and no figure is a figure out of
//! its bounds. Nothing of a Secret is in what is told.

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

/// How many are asked for one run at most: all that an experiment can name.
const MOST: usize = 64;

/// Asks the probes of runs.
pub struct Prober {
    client: Client,
    now: Clock,
    runs: Mutex<BTreeMap<String, Run>>,
}

/// A run, and what is to be asked for it now.
pub struct Probed<'a> {
    /// Its uid.
    pub uid: &'a str,
    /// The namespace of its experiment, in which Secrets are.
    pub namespace: &'a str,
    /// The probes.
    pub probes: Vec<&'a ProbeSpec>,
    /// The circuit breakers.
    pub breakers: Vec<&'a BreakerSpec>,
    /// The members of the database or workload, as they are now.
    pub members: &'a [Member],
}

/// What is asked for one run.
#[derive(Default)]
struct Run {
    members: Members,
    askers: Vec<Asker>,
    /// How far its fault was when it was first asked for here.
    joined: Option<Stage>,
    /// What was measured by those that are not asked any more.
    before: Measured,
    /// How fast those were answered.
    paces: Vec<Pace>,
    /// When those began to fail.
    onsets: Vec<Timestamp>,
    /// How often they had been asked and had failed when that was last news.
    told: (u64, u64),
}

/// What a fault does to the time of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// Nothing is injected yet.
    Before,
    /// The fault is in effect.
    During,
    /// It is over, or being ended.
    After,
}

/// What one or several probes measured.
#[derive(Debug, Clone, Default)]
struct Measured {
    traffic: Traffic,
    latency: Latency,
}

impl Prober {
    /// One that reads Secrets and asks pods and objects by this client.
    #[must_use]
    pub fn new(client: Client, now: Clock) -> Self {
        Self {
            client,
            now,
            runs: Mutex::default(),
        }
    }

    /// What each probe and circuit breaker says now. Those that are new begin to be asked; those that are not
    /// named any more end, but for those that write: they go on until the run is forgotten, because the rows
    /// that they wrote are to be there at its end, and say so under their names.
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

    /// Forgets what was answered so far, and asks at once: what was true during a fault says nothing of after.
    /// What was measured and which rows were written is kept.
    pub fn anew(&self, uid: &str) {
        if let Some(run) = self.runs().get(uid) {
            run.askers.iter().for_each(Asker::anew);
        }
    }

    /// Asks at once, and keeps what was answered: who is asked less often than a fault lasts may else not be asked during it.
    pub fn hurry(&self, uid: &str) {
        if let Some(run) = self.runs().get(uid) {
            run.askers.iter().for_each(Asker::hurry);
        }
    }

    /// Ends all that is asked for a run, and removes the rows that were written for it.
    pub fn forget(&self, uid: &str) {
        if let Some(run) = self.runs().remove(uid) {
            run.askers.into_iter().for_each(Asker::end);
        }
    }

    /// The same of every run.
    pub fn forget_all(&self) {
        let runs = std::mem::take(&mut *self.runs());
        let askers = runs.into_values().flat_map(|run| run.askers);
        askers.for_each(Asker::end);
    }

    /// What the probes of a run measured.
    #[must_use]
    pub fn traffic(&self, uid: &str) -> Traffic {
        let runs = self.runs();
        let Some(run) = runs.get(uid) else {
            return Traffic::default();
        };
        let mut all = run.before.clone();
        run.askers.iter().for_each(|it| all.add(&it.measured()));
        // Which rows somebody else had acknowledged before is not known to whoever takes a run over.
        let late = run.joined.is_some_and(|it| it > Stage::Before);
        Traffic {
            unseen: all.traffic.unseen || late,
            p50: all.latency.quantile(50),
            p99: all.latency.quantile(99),
            ..all.traffic
        }
    }

    /// By which share fewer requests were answered well while the fault was in effect than before, from 0 to 1;
    /// none where nothing asked for long enough.
    #[must_use]
    pub fn throughput_drop(&self, uid: &str) -> Option<f64> {
        let runs = self.runs();
        let run = runs.get(uid)?;
        let asked = run.askers.iter().filter_map(Asker::pace);
        throughput::drop(asked.chain(run.paces.iter().copied()))
    }

    /// Takes note of how far the fault of a run is.
    pub fn enter(&self, uid: &str, stage: Stage) {
        if let Some(run) = self.runs().get_mut(uid) {
            run.joined = run.joined.or(Some(stage));
            run.askers.iter().for_each(|it| it.enter(stage));
        }
    }

    /// What they measured, but how often they were asked and failed only since this was last asked for.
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

    /// When a probe of a run first began to fail from this instant on.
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
    /// All that is asked. A circuit breaker is a probe of a figure.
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
            || runner::unknown(&question.name, "too many probes are asked for this run"),
            Asker::says,
        )
    }

    /// Ends those that are not to go on. What they measured stays.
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
        // Nothing could be written where the probe that was worst off could write nothing.
        to.write_downtime = to.write_downtime.max(from.write_downtime);
        self.latency.add(&other.latency);
    }
}
