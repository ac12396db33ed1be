//! One step in the making: what is seen, and what the next status is so far.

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

/// How much of a timeline is kept: its beginning and its end tell what happened.
const TIMELINE: usize = 64;

/// How much is told of why somebody ended a run. It stands in the status more than once.
const LONGEST_REASON: usize = 256;

/// What shows that the data of a database is not safe.
const GRAVE: [&str; 2] = ["DataInconsistency", SPLIT_BRAIN];

/// The end of a fault that nobody had to end.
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

    /// Asks for something to be done once the status is stored.
    pub(super) fn ask(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    /// Has people told once the status is stored.
    pub(super) fn tell_people(&mut self, reason: &str, message: &str) {
        let (reason, message) = (reason.to_owned(), message.to_owned());
        self.ask(Effect::Tell { reason, message });
    }

    /// Looks again after this long.
    pub(super) fn wait(&mut self, wait: Duration) {
        self.wait = Some(self.wait.map_or(wait, |other| other.min(wait)));
    }

    /// Goes on to another phase. What is asked for there is asked for once that is stored.
    pub(super) fn enter(&mut self, phase: PhaseWord, what: &str) {
        self.tell(what);
        self.next.phase = phase;
        self.next.since = Some(Moment(self.now));
    }

    /// Notes down what happened.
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

    /// Ends a run of which nothing was injected.
    pub(super) fn skip(&mut self, reason: &str, message: &str) {
        self.close(OutcomeWord::Skipped, reason, message);
    }

    /// Goes on to give everything back, with how it ended.
    pub(super) fn close(&mut self, outcome: OutcomeWord, reason: &str, message: &str) {
        self.next.outcome = Some(outcome);
        self.next.reason = Some(reason.to_owned());
        self.next.message = Some(message.to_owned());
        self.enter(PhaseWord::Closing, &format!("{reason}: {message}"));
    }

    /// Ends the fault.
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

    /// How long after the injection another member than before takes the writes, where it is told who does.
    fn role_changed(&self, subject: &Subject) -> Option<f64> {
        let injected = self.run.status.injected_at?;
        let before = only(self.run.status.before.iter().filter(|it| it.primary))?;
        let writers = subject.members.iter().filter(|it| it.primary && it.ready);
        let now = only(writers.filter(|_| subject.has_primary))?;
        let moved = (&before.namespace, &before.name) != (&now.namespace, &now.name);
        moved.then(|| self.since(Some(injected.0)).as_secs_f64())
    }

    /// How many ready members take writes; none where nothing has ever told. Of a database that told of one before it was
    /// hurt, and now of nobody, nobody does.
    pub(super) fn writers(&self, subject: &Subject) -> Option<usize> {
        let told = self.run.status.primary_told;
        subject.writers().or(told.then_some(0))
    }

    /// Takes note of the worst that this look shows, and of members that were seen to write at once.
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

    /// Takes note of instances that took the place of pinned pods. Which pod was replaced more than once, if one was:
    /// its tool, or somebody, has hit again.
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

    /// Has every experiment on the database stopped where this one has shown that its data is not safe, until
    /// somebody has looked. Another stop may be in force, and be released for reasons of its own.
    pub(super) fn halt_where_grave(&mut self, reason: Option<&str>) {
        if let Some(reason) = reason.filter(|it| GRAVE.contains(it)) {
            let reason = format!("{reason} in run {}", self.run.name);
            self.ask(Effect::Halt { reason });
        }
    }

    /// How long this phase has taken.
    pub(super) fn elapsed(&self) -> Duration {
        self.since(self.run.status.since.map(|it| it.0))
    }

    /// How long ago that was; a long time where it is not known.
    pub(super) fn since(&self, instant: Option<Timestamp>) -> Duration {
        let Some(instant) = instant else {
            return Duration::MAX;
        };
        // A clock that was set back has not undone anything.
        Duration::try_from(self.now.duration_since(instant)).unwrap_or(Duration::ZERO)
    }

    /// How far from now that is, before or after; a long time where it is not known.
    pub(super) fn apart(&self, instant: Option<Timestamp>) -> Duration {
        let apart = instant.map(|it| self.now.duration_since(it).unsigned_abs());
        apart.unwrap_or(Duration::MAX)
    }

    /// The database or workload, if it can be seen.
    pub(super) fn subject(&self) -> Option<&'a Subject> {
        self.seen.subject.seen()
    }

    /// Whether a chaos object is somebody else's. What the run has made stays its own, whatever is taken off it later.
    pub(super) fn is_of_another(&self, it: &Sighting) -> bool {
        let made = self.run.status.chaos_object.as_ref();
        let recorded = made.and_then(|made| made.uid.as_ref());
        !it.own && recorded != Some(&it.uid)
    }

    /// Whether a pod was seen to be hit before.
    pub(super) fn was_hit(&self, name: &str) -> bool {
        let watch = self.run.status.watch.as_ref();
        watch.is_some_and(|watch| watch.hit.iter().any(|it| it == name))
    }

    /// Ends it where somebody says so who may, in a phase in which that means something; whether it did.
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

    /// Why it is to end whatever else is seen.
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
        // Before its fault a check says so, and it is skipped.
        if let (Some(why), false) = (&self.run.unreadable, starting) {
            let ended = "its fault was ended, because its experiment cannot be read any more";
            return Some(("ExperimentUnreadable", format!("{ended}: {why}")));
        }
        if let (Some(why), false) = (&self.seen.forbidden, starting) {
            return Some(("PolicyChanged", why.clone()));
        }
        let late = "nobody has taken it on for so long that its fault would come too late";
        closed
            .filter(|window| starting || window.halts)
            .map(|window| ("Blackout", window.why.clone()))
            .or_else(|| self.is_overdue().then(|| ("TooLate", late.to_owned())))
    }

    /// That somebody ended it, and why where they said so.
    fn ended_by_hand(&self) -> String {
        let reason = self.run.stop_reason.as_deref().unwrap_or_default();
        let reason: String = reason.chars().take(LONGEST_REASON).collect();
        match reason.trim() {
            "" => "somebody ended it".to_owned(),
            reason => format!("somebody ended it: {}", on_one_line(reason)),
        }
    }

    /// Whether its fault would come long after it was to. Who comes back after hours finds all as good as it was then, and
    /// nobody who expects it.
    fn is_overdue(&self) -> bool {
        let before = PhaseWord::Preflight..PhaseWord::Injecting;
        let due = due(&self.run.spec, self.run.created);
        before.contains(&self.run.status.phase) && self.since(Some(due)) > self.plan.latest()
    }
}

/// The one item that there is.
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
