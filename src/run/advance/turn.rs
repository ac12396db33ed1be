//! [`Transition`], the builder of one [`Step`]: it holds the observations and accumulates the next
//! status and the effects.

use std::time::Duration;

use jiff::Timestamp;

use super::Step;
use super::preflight::SPLIT_BRAIN;
use crate::object::on_one_line;
use crate::policy::spec::values::Moment;
use crate::run::effect::Effect;
use crate::run::observed::{Observed, Sighting, Subject};
use crate::run::plan::Plan;
use crate::run::spec::recovery::WorstStatus;
use crate::run::spec::status::{
    ExperimentRunStatus, Happening, OutcomeWord, PhaseWord, RevertStatus,
};
use crate::run::state::{Run, due};

/// Maximum number of timeline entries. The middle is dropped first, since the start and the end
/// explain what happened.
const TIMELINE: usize = 64;

/// Maximum length of a user's abort reason, which appears in the status more than once.
const LONGEST_REASON: usize = 256;

/// Reasons that show that a database's data is at risk.
const GRAVE: [&str; 2] = ["DataInconsistency", SPLIT_BRAIN];

/// Revert reason of a fault that ran to completion.
pub(crate) const OVER: &str = "DurationOver";

pub(super) struct Turn<'a> {
    pub(super) run: &'a Run,
    pub(super) plan: &'a Plan,
    pub(super) seen: &'a Observed,
    pub(super) now: Timestamp,
    pub(super) next: ExperimentRunStatus,
    effects: Vec<Effect>,
    wait: Option<Duration>,
}

impl<'a> Turn<'a> {
    pub(super) fn new(run: &'a Run, seen: &'a Observed, now: Timestamp) -> Self {
        Self {
            run,
            plan: &run.plan,
            seen,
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
        let wait = if self.next.phase == self.run.status.phase {
            self.wait
        } else {
            Some(Duration::ZERO)
        };
        Step {
            wake: wait.map(|wait| self.now.saturating_add(wait).unwrap_or(Timestamp::MAX)),
            status: self.next,
            effects: self.effects,
        }
    }

    /// Requests an effect, to be executed after the status is stored.
    pub(super) fn ask(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    /// Requests an Event, to be emitted after the status is stored.
    pub(super) fn tell_people(&mut self, reason: &str, message: &str) {
        let (reason, message) = (reason.to_owned(), message.to_owned());
        self.ask(Effect::Tell { reason, message });
    }

    /// Requeues the run after at most `wait`.
    pub(super) fn wait(&mut self, wait: Duration) {
        self.wait = Some(self.wait.map_or(wait, |other| other.min(wait)));
    }

    /// Enters another phase. Its effects are requested only after this status is stored.
    pub(super) fn enter(&mut self, phase: PhaseWord, what: &str) {
        self.tell(what);
        self.next.phase = phase;
        self.next.since = Some(Moment(self.now));
    }

    /// Appends an entry to the timeline.
    pub(super) fn tell(&mut self, what: &str) {
        if self.next.timeline.len() >= TIMELINE {
            self.next.timeline.remove(TIMELINE / 2);
        }
        self.next.timeline.push(Happening {
            at: Moment(self.now),
            phase: self.next.phase,
            what: what.to_owned(),
        });
    }

    /// Ends a run that has injected nothing.
    pub(super) fn skip(&mut self, reason: &str, message: &str) {
        self.close(OutcomeWord::Skipped, reason, message);
    }

    /// Records the outcome and enters `Closing`.
    pub(super) fn close(&mut self, outcome: OutcomeWord, reason: &str, message: &str) {
        self.next.outcome = Some(outcome);
        self.next.reason = Some(reason.to_owned());
        self.next.message = Some(message.to_owned());
        self.enter(PhaseWord::Closing, &format!("{reason}: {message}"));
    }

    /// Enters `Reverting` to end the fault.
    pub(super) fn revert(&mut self, reason: &str, message: &str) {
        self.next.revert = Some(RevertStatus {
            reason: reason.to_owned(),
            requested_at: Moment(self.now),
            deleted_at: None,
            stuck_since: None,
            reverted_at: None,
        });
        if reason != OVER {
            self.next.message = Some(message.to_owned());
            self.tell_people(reason, message);
        }
        self.enter(PhaseWord::Reverting, &format!("{reason}: {message}"));
    }

    /// Returns the seconds since injection if a different member is now the only primary. Requires
    /// roles to be reported.
    fn role_changed(&self, subject: &Subject) -> Option<f64> {
        let injected = self.run.status.injected_at?;
        let before = only(self.run.status.before.iter().filter(|it| it.primary))?;
        let writers = subject.members.iter().filter(|it| it.primary && it.ready);
        let now = only(writers.filter(|_| subject.has_primary))?;
        let moved = (&before.namespace, &before.name) != (&now.namespace, &now.name);
        moved.then(|| self.since(Some(injected.0)).as_secs_f64())
    }

    /// Returns the number of ready, writable members, or `None` if roles were never reported. A
    /// database that reported a primary before the fault and reports none now has zero.
    pub(super) fn writers(&self, subject: &Subject) -> Option<usize> {
        let told = self.run.status.primary_told;
        subject.writers().or(told.then_some(0))
    }

    /// Updates `status.worst` from this observation. `split` counts one more split brain.
    pub(super) fn note_worst(&mut self, split: bool) {
        let Some(subject) = self.subject() else {
            return;
        };
        let before = self.next.worst.unwrap_or_default();
        let lag = subject.lag.map(|it| it.as_secs_f64());
        let longest = lag.into_iter().chain(before.lag_seconds).reduce(f64::max);
        let splits = before.split_brains.unwrap_or(0) + u64::from(split);
        let worst = WorstStatus {
            lag_seconds: longest,
            split_brains: subject
                .has_primary
                .then_some(splits)
                .or(before.split_brains),
            role_change_seconds: before
                .role_change_seconds
                .or_else(|| self.role_changed(subject)),
        };
        self.next.worst = (worst != WorstStatus::default()).then_some(worst);
    }

    /// Records the pods that replaced pinned pods. Returns the name of a pod that was replaced more
    /// than once, which means that the tool or something else hit it again.
    pub(super) fn hit_again(&mut self) -> Option<String> {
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
        let names = watch
            .successors
            .iter()
            .filter_map(|it| it.split(' ').next());
        let names: Vec<&str> = names.collect();
        let again = |name: &&str| names.iter().filter(|it| *it == name).count() > 1;
        names.iter().copied().find(again).map(str::to_owned)
    }

    /// Halts all experiments on the database, until a person has investigated, if `reason` shows
    /// that its data is at risk. This is done even if another stop is in force, since that one may
    /// be released for unrelated reasons.
    pub(super) fn halt_where_grave(&mut self, reason: Option<&str>) {
        if let Some(reason) = reason.filter(|it| GRAVE.contains(it)) {
            let reason = format!("{reason} in run {}", self.run.name);
            self.ask(Effect::Halt { reason });
        }
    }

    /// Returns the time spent in the current phase.
    pub(super) fn elapsed(&self) -> Duration {
        self.since(self.run.status.since.map(|it| it.0))
    }

    /// Returns the time since a timestamp, or `Duration::MAX` if it is unknown.
    pub(super) fn since(&self, instant: Option<Timestamp>) -> Duration {
        let Some(instant) = instant else {
            return Duration::MAX;
        };
        // A clock that was set back has not undone anything.
        Duration::try_from(self.now.duration_since(instant)).unwrap_or(Duration::ZERO)
    }

    /// Returns the absolute distance between now and a timestamp, or `Duration::MAX` if it is
    /// unknown.
    pub(super) fn apart(&self, instant: Option<Timestamp>) -> Duration {
        let apart = instant.map(|it| self.now.duration_since(it).unsigned_abs());
        apart.unwrap_or(Duration::MAX)
    }

    /// Returns the database or workload, if it was observed.
    pub(super) fn subject(&self) -> Option<&'a Subject> {
        self.seen.subject.seen()
    }

    /// Whether a chaos object belongs to someone else. An object that the run created stays its own
    /// even if its label or fence is removed later.
    pub(super) fn is_of_another(&self, it: &Sighting) -> bool {
        let made = self.run.status.chaos_object.as_ref();
        let recorded = made.and_then(|made| made.uid.as_ref());
        !it.own && recorded != Some(&it.uid)
    }

    /// Whether a pod was already recorded as hit.
    pub(super) fn was_hit(&self, name: &str) -> bool {
        let watch = self.run.status.watch.as_ref();
        watch.is_some_and(|watch| watch.hit.iter().any(|it| it == name))
    }

    /// Skips or reverts the run if there is a reason to abort it and it is not yet reverting.
    /// Returns whether it did.
    pub(super) fn end_where_told(&mut self) -> bool {
        let phase = self.run.status.phase;
        if phase >= PhaseWord::Reverting {
            return false;
        }
        let Some((reason, message)) = self.ending() else {
            return false;
        };
        if phase < PhaseWord::Injecting {
            self.skip(reason, &message);
        } else {
            self.revert(reason, &message);
        }
        true
    }

    /// Returns the reason and message of an abort that applies regardless of other observations.
    fn ending(&self) -> Option<(&'static str, String)> {
        let closed = self.seen.closed.as_ref();
        let starting = self.run.status.phase < PhaseWord::Injecting;
        if let Some(why) = &self.seen.stopped {
            return Some(("EmergencyStop", why.clone()));
        }
        if self.run.deleting {
            return Some(("UserAbort", "the run was deleted".to_owned()));
        }
        if self.run.spec.abort {
            return Some(("UserAbort", self.ended_by_hand()));
        }
        // Before injection a check reports this, and the run is skipped.
        if let (Some(why), false) = (&self.run.unreadable, starting) {
            let ended = "the fault was aborted because its experiment is no longer valid";
            return Some(("ExperimentUnreadable", format!("{ended}: {why}")));
        }
        if let (Some(why), false) = (&self.seen.forbidden, starting) {
            return Some(("PolicyChanged", why.clone()));
        }
        let late = "the run was not reconciled for so long that its fault would start too late";
        closed
            .filter(|window| starting || window.halts)
            .map(|window| ("Blackout", window.why.clone()))
            .or_else(|| self.is_overdue().then(|| ("TooLate", late.to_owned())))
    }

    /// Returns the message for an abort by a user, with the reason if one was given.
    fn ended_by_hand(&self) -> String {
        let reason = self.run.stop_reason.as_deref().unwrap_or_default();
        let reason: String = reason.chars().take(LONGEST_REASON).collect();
        match reason.trim() {
            "" => "aborted by a user".to_owned(),
            reason => format!("aborted by a user: {}", on_one_line(reason)),
        }
    }

    /// Whether the fault would start long after it was due. A controller that returns after hours
    /// would find all checks still passing, and inject a fault that no one expects.
    fn is_overdue(&self) -> bool {
        let before = PhaseWord::Preflight..PhaseWord::Injecting;
        let due = due(&self.run.spec, self.run.created);
        before.contains(&self.run.status.phase) && self.since(Some(due)) > self.plan.latest()
    }
}

/// Returns the item if there is exactly one.
fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    items.next().is_none().then_some(first)
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{run, seen};
    use super::*;
    use crate::run::observed::Sight;
    use crate::run::spec::status::WatchStatus;

    #[test]
    fn only_pods_that_were_noted_were_seen_to_be_hit() {
        let mut run = run(false, Timestamp::UNIX_EPOCH);
        run.status.watch = Some(WatchStatus {
            hit: vec!["pg-1".to_owned()],
            ..WatchStatus::default()
        });
        let seen = seen(Sight::Seen(false));
        let turn = Turn::new(&run, &seen, Timestamp::UNIX_EPOCH);
        let hit = ["pg-1", "pg-2"].map(|name| turn.was_hit(name));
        assert_eq!(hit, [true, false]);
    }

    #[test]
    fn a_fault_whose_experiment_cannot_be_read_any_more_is_ended_for_that_reason() {
        let mut run = run(false, Timestamp::UNIX_EPOCH);
        run.unreadable = Some("spec.new: unknown field `new`".to_owned());
        let seen = seen(Sight::Seen(false));
        let ending = |run: &Run| Turn::new(run, &seen, Timestamp::UNIX_EPOCH).ending();
        let (reason, message) = ending(&run).unwrap();
        assert_eq!(reason, "ExperimentUnreadable");
        assert!(message.ends_with("unknown field `new`"), "{message}");
        run.status.phase = PhaseWord::Preflight;
        assert_eq!(ending(&run), None);
        run.spec.abort = true;
        run.status.phase = PhaseWord::Active;
        assert_eq!(ending(&run).map(|it| it.0), Some("UserAbort"));
    }

    #[test]
    fn the_epoch_counts_the_steps_that_change_anything() {
        let run = run(false, Timestamp::UNIX_EPOCH);
        let seen = seen(Sight::Seen(false));
        let turn = || Turn::new(&run, &seen, Timestamp::UNIX_EPOCH);
        assert_eq!(turn().finish().status.epoch, None);
        let mut changed = turn();
        changed.tell("it changed");
        assert_eq!(changed.finish().status.epoch, Some(1));
    }

    #[test]
    fn a_long_timeline_keeps_its_beginning_and_its_end() {
        let run = run(false, Timestamp::UNIX_EPOCH);
        let seen = seen(Sight::Seen(false));
        let mut turn = Turn::new(&run, &seen, Timestamp::UNIX_EPOCH);
        for at in 0..=TIMELINE {
            turn.tell(&at.to_string());
        }
        let told: Vec<String> = turn.next.timeline.into_iter().map(|it| it.what).collect();
        let kept = (0..32).chain(33..65).map(|at| at.to_string());
        assert_eq!(told, kept.collect::<Vec<_>>());
    }

    #[test]
    fn a_run_is_too_late_once_all_that_comes_before_its_fault_had_its_time() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.phase = PhaseWord::Preflight;
        let seen = seen(Sight::Seen(false));
        let most = run.plan.latest();
        let reasons = [most, most + Duration::from_secs(1)].map(|ago| {
            run.created = now - ago;
            let ending = Turn::new(&run, &seen, now).ending();
            ending.map(|it| it.0)
        });
        assert_eq!(reasons, [None, Some("TooLate")]);
    }

    #[test]
    fn an_instant_that_is_not_known_is_longer_ago_than_any_deadline() {
        let run = run(false, Timestamp::UNIX_EPOCH);
        let seen = seen(Sight::Seen(false));
        let turn = Turn::new(&run, &seen, Timestamp::UNIX_EPOCH);
        assert_eq!(turn.since(None), Duration::MAX);
    }
}
