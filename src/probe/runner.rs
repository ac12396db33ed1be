//! Runs one probe repeatedly until it is stopped. Attempts never overlap.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use tokio::sync::{Notify, oneshot};
use tokio::time::{Instant, sleep_until, timeout};

use super::kind::{Kind, Place};
use super::latency::Latency;
use super::outage::Outage;
use super::rule::{PAUSE, Rule};
use super::throughput::{Pace, Pacer};
use super::window::{Told, Window, Wrong};
use super::{Measured, Stage};
use crate::k8s::Clock;
use crate::run::observed::Answers;
use crate::run::spec::probe::ProbeSpec;
use crate::run::spec::status::ResultWord;
use crate::telemetry::metrics::probes::Traffic;

/// Number of failure start times that are retained.
const ONSETS: usize = 64;

/// Handle of a probe that runs in the background. Dropping it stops the probe.
pub(super) struct Asker {
    question: ProbeSpec,
    work: Arc<Work>,
    order: oneshot::Sender<()>,
}

/// State shared with the background task.
struct Work {
    rule: Rule,
    kind: Kind,
    now: Clock,
    hurry: Notify,
    state: Mutex<State>,
}

/// Results so far.
struct State {
    window: Window,
    asked: u64,
    failed: u64,
    /// Request and failure counts at the start of the fault.
    before: (u64, u64),
    latency: Latency,
    outage: Outage,
    fails: bool,
    /// Times at which the probe started to fail.
    onsets: VecDeque<Timestamp>,
    pacer: Pacer,
}

/// Returns an `Unknown` result for the named probe.
pub(super) fn unknown(name: &str, seen: &str) -> Answers {
    Answers {
        name: name.to_owned(),
        result: ResultWord::Unknown,
        seen: seen.to_owned(),
        data: None,
    }
}

impl Asker {
    /// Spawns the background task.
    pub(super) fn begin(question: ProbeSpec, place: Place) -> Self {
        let rule = Rule::of(&question);
        let state = State {
            window: Window::new(rule.clone()),
            asked: 0,
            failed: 0,
            before: (0, 0),
            latency: Latency::default(),
            outage: Outage::default(),
            fails: false,
            onsets: VecDeque::new(),
            pacer: Pacer::default(),
        };
        let work = Arc::new(Work {
            rule,
            now: place.now.clone(),
            kind: Kind::of(&question, place),
            hurry: Notify::new(),
            state: Mutex::new(state),
        });
        let (order, ended) = oneshot::channel();
        tokio::spawn(go_on(Arc::clone(&work), ended));
        Self {
            question,
            work,
            order,
        }
    }

    pub(super) fn question(&self) -> &ProbeSpec {
        &self.question
    }

    pub(super) fn writes(&self) -> bool {
        self.work.kind.writes()
    }

    /// Returns the current result.
    pub(super) fn says(&self) -> Answers {
        let (result, seen) = self.work.state().window.says(Instant::now());
        Answers {
            name: self.question.name.clone(),
            result,
            seen,
            data: self.work.kind.wrong(),
        }
    }

    /// Returns the result of a write probe that is no longer listed. Only missing or duplicate rows
    /// matter; failures in its window are no longer a breach.
    pub(super) fn still_says(&self) -> Answers {
        let says = self.says();
        let result = match says.result {
            ResultWord::Good => ResultWord::Good,
            ResultWord::Bad | ResultWord::Waiting | ResultWord::Unknown => ResultWord::Waiting,
        };
        Answers { result, ..says }
    }

    /// Records the stage that the fault has reached.
    pub(super) fn enter(&self, stage: Stage) {
        let mut state = self.work.state();
        let good = state.asked.saturating_sub(state.failed);
        let new = state.pacer.enter(stage, (Instant::now(), good));
        if new && stage == Stage::During {
            // A run reports what clients experienced from the start of the fault.
            state.before = (state.asked, state.failed);
            state.latency = Latency::default();
            state.outage.count_from(Instant::now());
            self.work.kind.count_from(Instant::now());
        }
        if new && stage == Stage::After {
            self.work.kind.outlive();
        }
    }

    /// Returns the throughput before and during the fault, if the probe counts as traffic.
    pub(super) fn pace(&self) -> Option<Pace> {
        let state = self.work.kind.is_traffic().then(|| self.work.state())?;
        state.pacer.pace(self.work.rule.interval)
    }

    /// Clears the result window and probes immediately.
    pub(super) fn anew(&self) {
        self.work.state().window.anew();
        self.hurry();
    }

    /// Probes immediately.
    pub(super) fn hurry(&self) {
        self.work.hurry.notify_one();
    }

    /// Returns the retained times at which the probe started to fail.
    pub(super) fn onsets(&self) -> Vec<Timestamp> {
        self.work.state().onsets.iter().copied().collect()
    }

    /// Returns the probe's measurements.
    pub(super) fn measured(&self) -> Measured {
        let kind = &self.work.kind;
        if !kind.is_traffic() {
            return Measured::default();
        }
        let state = self.work.state();
        let asked = state.asked.saturating_sub(state.before.0);
        let mut traffic = Traffic {
            asked,
            failed: state.failed.saturating_sub(state.before.1),
            outage: (asked > 0).then(|| state.outage.lasted(Instant::now())),
            ..Traffic::default()
        };
        let latency = state.latency.clone();
        drop(state);
        kind.account(&mut traffic);
        Measured { traffic, latency }
    }

    /// Stops the probe and deletes the rows that it wrote.
    pub(super) fn end(self) {
        // If the receiver is gone, the task has already ended.
        self.order.send(()).ok();
    }
}

/// Probes until a stop is requested or the handle is dropped. Only a requested stop cleans up.
async fn go_on(work: Arc<Work>, ended: oneshot::Receiver<()>) {
    tokio::select! {
        told = ended => {
            if told.is_ok() {
                work.kind.tidy().await;
            }
        }
        () = work.ask_on() => {}
    }
}

impl Work {
    async fn ask_on(&self) {
        let mut left = 0_u32;
        loop {
            let began = Instant::now();
            left = if self.ask().await {
                left.saturating_add(1)
            } else {
                0
            };
            let pause = pause(self.rule.interval, left);
            tokio::select! {
                () = sleep_until(began + pause) => {}
                () = self.hurry.notified() => {}
            }
        }
    }

    /// Runs one attempt. Returns whether it timed out with a session open on the server.
    async fn ask(&self) -> bool {
        self.state().outage.ask(Instant::now());
        if let Err(why) = self.kind.prepare().await {
            self.note(Err(Wrong::Failed(why)), None);
            return false;
        }
        let began = Instant::now();
        if let Ok(told) = timeout(self.rule.timeout, self.kind.ask()).await {
            self.note(told, Some(began.elapsed()));
            return false;
        }
        self.note(Err(self.kind.late(self.rule.timeout)), None);
        self.kind.is_inside()
    }

    fn note(&self, told: Told, took: Option<Duration>) {
        let mut state = self.state();
        state.asked = state.asked.saturating_add(1);
        let fails = told.is_err();
        if fails {
            state.failed = state.failed.saturating_add(1);
        } else if let Some(took) = took {
            state.latency.count(took);
        }
        if fails && !state.fails {
            state.onsets.push_back((self.now)());
            if state.onsets.len() > ONSETS {
                state.onsets.pop_front();
            }
        }
        state.fails = fails;
        state.outage.note(fails, Instant::now());
        state.window.add(Instant::now(), told);
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns the delay between the starts of two attempts. It backs off exponentially while a server
/// accepts sessions but does not respond, because each attempt may use up one of its few
/// connections.
fn pause(interval: Duration, left: u32) -> Duration {
    let longer = interval.saturating_mul(1_u32.checked_shl(left).unwrap_or(u32::MAX));
    longer.min(PAUSE.max(interval))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_that_does_not_answer_is_asked_less_and_less_often() {
        let seconds = Duration::from_secs;
        assert_eq!(pause(seconds(5), 0), seconds(5));
        assert_eq!(pause(seconds(5), 1), seconds(10));
        assert_eq!(pause(seconds(5), 3), PAUSE);
        assert_eq!(pause(seconds(5), 4_000_000_000), PAUSE);
        assert_eq!(pause(seconds(60), 2), seconds(60));
    }
}
