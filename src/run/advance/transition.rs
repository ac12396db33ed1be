//! [`Transition`], the builder of one [`Step`]: it holds the observations and accumulates the next
//! status and the effects.

use std::time::Duration;

use jiff::Timestamp;

use super::Step;
use super::job_end::FAULT_MAY_REMAIN;
use super::preflight::SPLIT_BRAIN;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::recovery::WorstObservedStatus;
use crate::api::experiment::status::{
    ExperimentRunStatus, RevertStatus, RunOutcome, RunPhase, TimelineEntry,
};
use crate::base::object::escape_to_one_line;
use crate::run::availability;
use crate::run::clients::ClientView;
use crate::run::effect::RunEffect;
use crate::run::observed::{ChaosObjectState, Observed, RunSubject};
use crate::run::plan::Plan;
use crate::run::state::{Run, due};

/// Maximum number of timeline entries. The middle is dropped first, since the start and the end
/// explain what happened.
const MAX_TIMELINE_LEN: usize = 64;

/// Maximum length of a user's abort reason, which appears in the status more than once.
const MAX_ABORT_REASON_LEN: usize = 256;

/// Reasons that show that a database's data is at risk.
const DATA_RISK_REASONS: [&str; 3] = ["DataInconsistency", SPLIT_BRAIN, FAULT_MAY_REMAIN];

/// Revert reason of a fault that ran to completion.
pub(crate) const DURATION_OVER: &str = "DurationOver";

pub(super) struct Transition<'a> {
    pub(super) run: &'a Run,
    pub(super) plan: &'a Plan,
    pub(super) observed: &'a Observed,
    pub(super) clients: ClientView,
    pub(super) now: Timestamp,
    pub(super) next: ExperimentRunStatus,
    effects: Vec<RunEffect>,
    wait: Option<Duration>,
}

impl<'a> Transition<'a> {
    pub(super) fn new(run: &'a Run, observed: &'a Observed, now: Timestamp) -> Self {
        Self {
            run,
            plan: &run.plan,
            observed,
            clients: ClientView::default(),
            now,
            next: run.status.clone(),
            effects: Vec::new(),
            wait: None,
        }
    }

    pub(super) fn finish(mut self) -> Step {
        if self.next != self.run.status {
            self.next.epoch = Some(self.run.status.epoch.unwrap_or(0).saturating_add(1));
        }
        let wait =
            if self.next.phase == self.run.status.phase { self.wait } else { Some(Duration::ZERO) };
        Step {
            wake: wait.map(|wait| self.now.saturating_add(wait).unwrap_or(Timestamp::MAX)),
            status: self.next,
            effects: self.effects,
        }
    }

    /// Requests an effect, to be executed after the status is stored.
    pub(super) fn request(&mut self, effect: RunEffect) {
        self.effects.push(effect);
    }

    /// Requests an Event, to be emitted after the status is stored.
    pub(super) fn emit_event(&mut self, reason: &str, message: &str) {
        let reason = reason.to_owned();
        let message = message.to_owned();
        self.request(RunEffect::Tell { reason, message });
    }

    /// Requeues the run after at most `wait`.
    pub(super) fn wait(&mut self, wait: Duration) {
        self.wait = Some(self.wait.map_or(wait, |other| other.min(wait)));
    }

    /// Enters another phase. Its effects are requested only after this status is stored.
    pub(super) fn enter(&mut self, phase: RunPhase, message: &str) {
        self.record(message);
        self.next.phase = phase;
        self.next.since = Some(Rfc3339Time(self.now));
    }

    /// Appends an entry to the timeline.
    pub(super) fn record(&mut self, message: &str) {
        if self.next.timeline.len() >= MAX_TIMELINE_LEN {
            self.next.timeline.remove(MAX_TIMELINE_LEN / 2);
        }
        self.next.timeline.push(TimelineEntry {
            at: Rfc3339Time(self.now),
            phase: self.next.phase,
            what: message.to_owned(),
        });
    }

    /// Ends a run that has injected nothing.
    pub(super) fn skip(&mut self, reason: &str, message: &str) {
        self.close(RunOutcome::Skipped, reason, message);
    }

    /// Records the outcome and enters `Closing`.
    pub(super) fn close(&mut self, outcome: RunOutcome, reason: &str, message: &str) {
        self.next.outcome = Some(outcome);
        self.next.reason = Some(reason.to_owned());
        self.next.message = Some(message.to_owned());
        availability::record(&self.run.spec, &mut self.next, self.now);
        if self.clients.measured.is_some() || self.clients.wrong_database.is_some() {
            availability::record_measured(self.clients.availability(), &mut self.next, self.now);
        }
        self.enter(RunPhase::Closing, &format!("{reason}: {message}"));
    }

    /// Enters `Reverting` to end the fault.
    pub(super) fn revert(&mut self, reason: &str, message: &str) {
        if reason != DURATION_OVER {
            self.next.message = Some(message.to_owned());
            self.emit_event(reason, message);
        }
        self.enter_reverting(reason, message);
    }

    /// Like `revert`, but does not report an abort.
    pub(super) fn enter_reverting(&mut self, reason: &str, message: &str) {
        self.next.revert = Some(RevertStatus {
            reason: reason.to_owned(),
            requested_at: Rfc3339Time(self.now),
            deleted_at: None,
            stuck_since: None,
            reverted_at: None,
        });
        self.enter(RunPhase::Reverting, &format!("{reason}: {message}"));
    }

    /// Returns the seconds since injection if a different member is now the only primary. Requires
    /// roles to be reported.
    fn role_changed(&self, subject: &RunSubject) -> Option<f64> {
        let injected = self.run.status.injected_at?;
        let before = only(self.run.status.before.iter().filter(|it| it.primary))?;
        let writers = subject.members.iter().filter(|it| it.primary && it.ready);
        let now = only(writers.filter(|_| subject.has_primary))?;
        let moved = (&before.namespace, &before.name) != (&now.namespace, &now.name);
        // An operator names the next primary well before that accepts writes.
        let is_promoted = subject.has_all_members()
            || subject.replication.iter().all(|health| health.writers.contains(&now.name));
        (moved && is_promoted).then(|| self.since(Some(injected.0)).as_secs_f64())
    }

    /// Returns the number of ready, writable members, or `None` if roles were never reported. A
    /// database that reported a primary before the fault and reports none now has zero.
    pub(super) fn writers(&self, subject: &RunSubject) -> Option<usize> {
        let primary_known = self.run.status.primary_told;
        subject.writers().or(primary_known.then_some(0))
    }

    /// Updates `status.worst` from this observation. `split` counts one more split brain.
    pub(super) fn record_worst(&mut self, split: bool) {
        let Some(subject) = self.subject() else {
            return;
        };
        let before = self.next.worst.unwrap_or_default();
        let lag = subject.lag.map(|it| it.as_secs_f64());
        let longest = lag.into_iter().chain(before.lag_seconds).reduce(f64::max);
        let splits = before.split_brains.unwrap_or(0) + u64::from(split);
        let worst = WorstObservedStatus {
            lag_seconds: longest,
            split_brains: subject.reports_writers().then_some(splits).or(before.split_brains),
            role_change_seconds: before.role_change_seconds.or_else(|| self.role_changed(subject)),
        };
        self.next.worst = (worst != WorstObservedStatus::default()).then_some(worst);
    }

    /// Records the pods that replaced pinned pods. Returns the name of a pod that was replaced more
    /// than once, which means that the tool or something else hit it again.
    pub(super) fn track_replacements(&mut self) -> Option<String> {
        let subject = self.subject()?;
        let watch = self.next.watch.as_mut()?;
        for pod in self.run.status.pinned.iter().flatten() {
            let now = subject.member(&pod.namespace, &pod.name);
            if let Some(other) = now.filter(|it| it.uid != pod.uid) {
                let successor = format!("{} {}", pod.name, other.uid);
                if !watch.successors.contains(&successor) {
                    watch.successors.push(successor);
                }
            }
        }
        let names = watch.successors.iter().filter_map(|it| it.split(' ').next());
        let names: Vec<&str> = names.collect();
        let again = |name: &&str| names.iter().filter(|it| *it == name).count() > 1;
        names.iter().copied().find(again).map(str::to_owned)
    }

    /// Halts all experiments on the database, until a person has investigated, if `reason` shows
    /// that its data is at risk. This is done even if another stop is in force, since that one may
    /// be released for unrelated reasons.
    pub(super) fn halt_if_data_at_risk(&mut self, reason: Option<&str>) {
        if let Some(reason) = reason.filter(|it| DATA_RISK_REASONS.contains(it)) {
            let reason = format!("{reason} in run {}", self.run.name);
            self.request(RunEffect::Halt { reason });
        }
    }

    /// Returns the time spent in the current phase.
    pub(super) fn elapsed(&self) -> Duration {
        self.since(self.run.status.since.map(|it| it.0))
    }

    /// Returns the time since a timestamp, or `Duration::MAX` if it is unknown.
    pub(super) fn since(&self, timestamp: Option<Timestamp>) -> Duration {
        let Some(timestamp) = timestamp else {
            return Duration::MAX;
        };
        // A clock that was set back has not undone anything.
        Duration::try_from(self.now.duration_since(timestamp)).unwrap_or(Duration::ZERO)
    }

    /// Returns the absolute distance between now and a timestamp, or `Duration::MAX` if it is
    /// unknown.
    pub(super) fn distance(&self, timestamp: Option<Timestamp>) -> Duration {
        let distance = timestamp.map(|it| self.now.duration_since(it).unsigned_abs());
        distance.unwrap_or(Duration::MAX)
    }

    /// Returns the database or workload, if it was observed.
    pub(super) fn subject(&self) -> Option<&'a RunSubject> {
        self.observed.subject.value()
    }

    /// Whether a chaos object belongs to someone else. An object that the run created stays its own
    /// even if its label or fence is removed later.
    pub(super) fn is_foreign(&self, object: &ChaosObjectState) -> bool {
        let created = self.run.status.chaos_object.as_ref();
        let recorded = created.and_then(|created| created.uid.as_ref());
        !object.own && recorded != Some(&object.uid)
    }

    /// Whether a pod was already recorded as hit.
    pub(super) fn was_hit(&self, name: &str) -> bool {
        let watch = self.run.status.watch.as_ref();
        watch.is_some_and(|watch| watch.hit.iter().any(|it| it == name))
    }

    /// Skips or reverts the run if there is a reason to abort it and it is not yet reverting.
    /// Returns whether it did.
    pub(super) fn abort_if_required(&mut self) -> bool {
        let phase = self.run.status.phase;
        if phase >= RunPhase::Reverting {
            return false;
        }
        let Some((reason, message)) = self.abort_reason() else {
            return false;
        };
        if phase < RunPhase::Injecting {
            self.skip(reason, &message);
        } else {
            self.revert(reason, &message);
        }
        true
    }

    /// Returns the reason and message of an abort that applies regardless of other observations.
    pub(super) fn abort_reason(&self) -> Option<(&'static str, String)> {
        let closed = self.observed.closed.as_ref();
        let starting = self.run.status.phase < RunPhase::Injecting;
        if let Some(detail) = &self.observed.stopped {
            return Some(("EmergencyStop", detail.clone()));
        }
        if self.run.deleting {
            return Some(("UserAbort", "the run was deleted".to_owned()));
        }
        if self.run.spec.abort {
            return Some(("UserAbort", self.user_abort_message()));
        }
        // Before injection a check reports this, and the run is skipped.
        if let (Some(detail), false) = (&self.run.unreadable, starting) {
            let ended = "the fault was aborted because its experiment is no longer valid";
            return Some(("ExperimentUnreadable", format!("{ended}: {detail}")));
        }
        if let (Some(detail), false) = (&self.observed.forbidden, starting) {
            return Some(("PolicyChanged", detail.clone()));
        }
        let late = "the run was not reconciled for so long that its fault would start too late";
        closed
            .filter(|window| starting || window.halts)
            .map(|window| ("Blackout", window.why.clone()))
            .or_else(|| self.is_overdue().then(|| ("TooLate", late.to_owned())))
    }

    /// Returns the message for an abort by a user, with the reason if one was given.
    fn user_abort_message(&self) -> String {
        let reason = self.run.stop_reason.as_deref().unwrap_or_default();
        let reason: String = reason.chars().take(MAX_ABORT_REASON_LEN).collect();
        match reason.trim() {
            "" => "aborted by a user".to_owned(),
            reason => format!("aborted by a user: {}", escape_to_one_line(reason)),
        }
    }

    /// Whether the fault would start long after it was due. A controller that returns after hours
    /// would find all checks still passing, and inject a fault that no one expects.
    fn is_overdue(&self) -> bool {
        let before = RunPhase::Preflight..RunPhase::Injecting;
        let due = due(&self.run.spec, self.run.created);
        before.contains(&self.run.status.phase)
            && self.since(Some(due)) > self.plan.max_time_to_injection()
    }
}

/// Returns the item if there is exactly one.
fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    items.next().is_none().then_some(first)
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{observed, run};
    use super::*;
    use crate::api::experiment::status::WatchStatus;
    use crate::run::observed::Observation;

    #[test]
    fn was_hit_is_true_only_for_recorded_pods() {
        let mut run = run(false, Timestamp::UNIX_EPOCH);
        run.status.watch =
            Some(WatchStatus { hit: vec!["pg-1".to_owned()], ..WatchStatus::default() });
        let observed = observed(Observation::Seen(false));
        let transition = Transition::new(&run, &observed, Timestamp::UNIX_EPOCH);
        let hit = ["pg-1", "pg-2"].map(|name| transition.was_hit(name));
        assert_eq!(hit, [true, false]);
    }

    #[test]
    fn unreadable_experiment_aborts_fault() {
        let mut run = run(false, Timestamp::UNIX_EPOCH);
        run.unreadable = Some("spec.new: unknown field `new`".to_owned());
        let observed = observed(Observation::Seen(false));
        let abort =
            |run: &Run| Transition::new(run, &observed, Timestamp::UNIX_EPOCH).abort_reason();
        let (reason, message) = abort(&run).unwrap();
        assert_eq!(reason, "ExperimentUnreadable");
        assert!(message.ends_with("unknown field `new`"), "{message}");
        run.status.phase = RunPhase::Preflight;
        assert_eq!(abort(&run), None);
        run.spec.abort = true;
        run.status.phase = RunPhase::Active;
        assert_eq!(abort(&run).map(|it| it.0), Some("UserAbort"));
    }

    #[test]
    fn epoch_increases_only_when_status_changes() {
        let run = run(false, Timestamp::UNIX_EPOCH);
        let observed = observed(Observation::Seen(false));
        let transition = || Transition::new(&run, &observed, Timestamp::UNIX_EPOCH);
        assert_eq!(transition().finish().status.epoch, None);
        let mut changed = transition();
        changed.record("it changed");
        assert_eq!(changed.finish().status.epoch, Some(1));
    }

    #[test]
    fn long_timeline_drops_middle_entries() {
        let run = run(false, Timestamp::UNIX_EPOCH);
        let observed = observed(Observation::Seen(false));
        let mut transition = Transition::new(&run, &observed, Timestamp::UNIX_EPOCH);
        for at in 0..=MAX_TIMELINE_LEN {
            transition.record(&at.to_string());
        }
        let entries: Vec<String> = transition.next.timeline.into_iter().map(|it| it.what).collect();
        let expected = (0..32).chain(33..65).map(|at| at.to_string());
        assert_eq!(entries, expected.collect::<Vec<_>>());
    }

    #[test]
    fn run_is_too_late_after_max_time_to_injection() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.phase = RunPhase::Preflight;
        let observed = observed(Observation::Seen(false));
        let limit = run.plan.max_time_to_injection();
        let reasons = [limit, limit + Duration::from_secs(1)].map(|ago| {
            run.created = now - ago;
            let abort = Transition::new(&run, &observed, now).abort_reason();
            abort.map(|it| it.0)
        });
        assert_eq!(reasons, [None, Some("TooLate")]);
    }

    #[test]
    fn unknown_timestamp_is_older_than_any_deadline() {
        let run = run(false, Timestamp::UNIX_EPOCH);
        let observed = observed(Observation::Seen(false));
        let transition = Transition::new(&run, &observed, Timestamp::UNIX_EPOCH);
        assert_eq!(transition.since(None), Duration::MAX);
    }
}
