//! The `Active` phase: the fault is in effect. Any safety breach aborts it, and so does a prolonged
//! failure to observe.

use std::time::Duration;

use super::members::{changed, hit, is_target, risen};
use super::preflight::{SPLIT_BRAIN, UNRELATED};
use super::turn::{OVER, Turn};
use crate::policy::spec::values::Moment;
use crate::run::observed::{Sight, Subject, ToolState};
use crate::run::plan::Evidence;
use crate::run::spec::status::{BreachStatus, ResultWord, WatchStatus};

/// Reason used when a target was hit more than once.
pub(super) const EXCESS: &str = "ExcessKills";
/// Reason and message used when a target is about to be hit again.
pub(super) const AGAIN: (&str, &str) = (EXCESS, "the chaos tool started the fault a second time");

/// A violated safety condition, and how long it is tolerated.
struct Breach {
    reason: String,
    seen: String,
    patience: Duration,
    samples: u32,
}

impl Breach {
    fn at_once(reason: &str, seen: impl Into<String>) -> Self {
        Self::after(reason, seen, Duration::ZERO)
    }

    fn after(reason: &str, seen: impl Into<String>, patience: Duration) -> Self {
        Self {
            reason: reason.to_owned(),
            seen: seen.into(),
            patience,
            samples: 1,
        }
    }
}

pub(super) fn step(turn: &mut Turn<'_>) {
    let found = breaches(turn);
    let mut watch = turn.run.status.watch.clone().unwrap_or_default();
    let last = watch.last_sample.or(turn.run.status.injected_at);
    // A gap between observations cannot be made up for later. A leader failover takes less than
    // this limit. A last sample in the future means that the clock was set back, which would extend
    // the fault by the same amount.
    let away = turn.apart(last.map(|it| it.0)) > turn.plan.blind.saturating_mul(2);
    if is_seen(turn) {
        watch.last_sample = Some(Moment(turn.now));
    }
    let names = hit(turn);
    watch
        .hit
        .extend(names.into_iter().filter(|name| !turn.was_hit(name)));
    watch.breaches = counted(turn, &watch, &found);
    let ended = found.iter().zip(&watch.breaches).find(|(breach, counted)| {
        turn.since(Some(counted.since.0)) >= breach.patience && counted.samples >= breach.samples
    });
    let ended = ended.map(|(breach, _)| (breach.reason.clone(), breach.seen.clone()));
    let blind = turn.since(watch.last_sample.map(|it| it.0)) > turn.plan.blind;
    turn.next.watch = Some(watch);
    let again = turn.hit_again();
    let again = again.map(|name| {
        (
            EXCESS.to_owned(),
            format!("{name} was replaced a second time"),
        )
    });
    let ended = ended.or(again);
    let split = ended.as_ref().is_some_and(|it| it.0 == SPLIT_BRAIN);
    turn.note_worst(split);
    match ended {
        Some((reason, seen)) => turn.revert(&reason, &seen),
        None if blind || away => turn.revert("Blind", "the run could not be observed for too long"),
        None => until_over(turn),
    }
}

/// Whether both the subject and the chaos object, if any, were observed.
fn is_seen(turn: &Turn<'_>) -> bool {
    let object = turn.run.status.chaos_object.is_none() || turn.seen.object.seen().is_some();
    object && turn.subject().is_some()
}

/// Waits for the fault to end by itself, and reverts it if it does not.
fn until_over(turn: &mut Turn<'_>) {
    let ends = turn.run.status.fault_ends_at.map(|it| it.0);
    let past = ends.is_none_or(|ends| turn.now >= ends);
    let over = match &turn.seen.object {
        Sight::Seen(Some(it)) => it.state.is_over(),
        // A fault without a chaos object lasts until firebreak ends it, and an instantaneous fault
        // no longer needs its object.
        Sight::Seen(None) => {
            past && (turn.run.status.chaos_object.is_none() || turn.plan.lasts.is_none())
        }
        Sight::Blind(_) => false,
    };
    // An instantaneous fault is over when its tool reports so, but its victims are watched a moment
    // longer.
    let shown = turn.plan.lasts.is_some() && over;
    let overrun = ends.is_none_or(|ends| turn.since(Some(ends)) > turn.plan.grace);
    let short = turn.plan.lasts.is_some_and(|lasts| {
        let asked = turn.run.status.asked_at.map(|it| it.0);
        turn.since(asked) < lasts
    });
    if over && short && !turn.plan.ends_itself {
        // The object that firebreak created for the full duration did less than intended.
        turn.revert(
            "InjectionUnconfirmed",
            "the fault ended before its duration had elapsed",
        );
    } else if shown || (past && over) {
        turn.revert(OVER, "the fault has ended");
    } else if past && !turn.plan.ends_itself {
        turn.revert(OVER, "the fault's duration has elapsed");
    } else if overrun {
        turn.revert("Overrun", "the chaos tool did not end the fault in time");
    } else {
        turn.wait(turn.plan.watch);
    }
}

/// Continues the sample count of breaches from the previous observation, and starts it for new
/// ones.
fn counted(turn: &Turn<'_>, watch: &WatchStatus, found: &[Breach]) -> Vec<BreachStatus> {
    let count = |breach: &Breach| {
        let before = watch.breaches.iter().find(|it| it.reason == breach.reason);
        BreachStatus {
            reason: breach.reason.clone(),
            since: before.map_or(Moment(turn.now), |it| it.since),
            samples: before.map_or(1, |it| it.samples.saturating_add(1)),
            seen: breach.seen.clone(),
        }
    };
    found.iter().map(count).collect()
}

/// Returns all current safety breaches.
fn breaches(turn: &Turn<'_>) -> Vec<Breach> {
    let mut all = turn
        .subject()
        .map_or_else(Vec::new, |it| of_members(turn, it));
    all.extend(of_probes(turn));
    all.extend(of_object(turn));
    let object = turn.seen.object.seen().and_then(Option::as_ref);
    let again = object.is_some_and(|it| it.again);
    all.extend(again.then(|| Breach::at_once(AGAIN.0, AGAIN.1)));
    all
}

fn of_members(turn: &Turn<'_>, subject: &Subject) -> Vec<Breach> {
    let mut all = Vec::new();
    let healthy = subject.ready();
    if healthy < subject.minimum {
        let seen = format!(
            "ready members dropped to {healthy}, below the minimum of {}",
            subject.minimum
        );
        all.push(Breach::at_once("InsufficientHealthyReplicas", seen));
    }
    if let Some(writers) = subject.writers().filter(|it| *it > 1) {
        // During a failover, the old and the new primary may briefly both be reported as primary.
        all.push(Breach {
            samples: 2,
            ..Breach::at_once(SPLIT_BRAIN, format!("{writers} members accept writes"))
        });
    }
    if turn.writers(subject) == Some(0) {
        let patience = turn.plan.max_no_primary;
        all.push(Breach::after(
            "NoWritableMember",
            "no ready member is the primary",
            patience,
        ));
    }
    if is_put_back(turn) {
        // The observation may be one sample out of date.
        all.push(Breach {
            samples: 2,
            ..Breach::at_once(
                "InjectionUnconfirmed",
                "the injected change was reverted externally",
            )
        });
    }
    if let Some(failing) = &subject.failing {
        all.push(Breach::at_once(UNRELATED, failing));
    }
    let hurt = changed(turn, subject).into_iter();
    let hurt = hurt.filter(|was| !is_target(turn, was));
    let hurt: Vec<&str> = hurt.map(|was| was.name.as_str()).collect();
    if !hurt.is_empty() {
        let seen = format!("members that are not targets changed: {}", hurt.join(", "));
        all.push(Breach::at_once("CollateralDamage", seen));
    }
    if let Some(name) = risen(turn, subject) {
        let seen = format!("{name} became the primary");
        all.push(Breach::at_once("TargetDrift", seen));
    }
    // An operator that restores the victims is doing exactly what the experiment tests.
    let expected = subject.mending && !hit(turn).is_empty();
    if let Some(busy) = subject.busy.as_ref().filter(|_| !expected) {
        all.push(Breach::at_once("Maintenance", busy));
    }
    all
}

/// Whether any change that should last for the whole fault is back in its original state.
pub(super) fn is_put_back(turn: &Turn<'_>) -> bool {
    turn.seen.put_back.contains(&Sight::Seen(true))
}

fn of_probes(turn: &Turn<'_>) -> Vec<Breach> {
    let mut all = Vec::new();
    for answers in &turn.seen.probes {
        if let Some(wrong) = &answers.data {
            all.push(Breach::at_once("DataInconsistency", wrong));
        }
        let reason = format!("ProbeBreach:{}", answers.name);
        match answers.result {
            ResultWord::Bad => all.push(Breach::at_once(&reason, &answers.seen)),
            ResultWord::Unknown => {
                all.push(Breach::after(&reason, &answers.seen, turn.plan.blind));
            }
            ResultWord::Good | ResultWord::Waiting => {}
        }
    }
    all
}

/// Returns the breach, if any, that the state of the chaos object indicates.
fn of_object(turn: &Turn<'_>) -> Option<Breach> {
    let recorded = turn.run.status.chaos_object.as_ref()?.uid.as_ref()?;
    match &turn.seen.object {
        Sight::Seen(Some(it)) if it.uid != *recorded => Some(Breach::at_once(
            "ObjectReplaced",
            "the chaos object was replaced",
        )),
        Sight::Seen(Some(it)) => match &it.state {
            ToolState::Failed(why) => Some(Breach::at_once("InjectionFailed", why)),
            // What the fault would have done over its full duration is unknown.
            ToolState::Stopped => Some(Breach::at_once(
                "InjectionUnconfirmed",
                "the chaos object was stopped externally",
            )),
            ToolState::Beginning | ToolState::InEffect | ToolState::Over | ToolState::Void => None,
        },
        Sight::Seen(None) => Some(Breach::at_once(
            "ObjectGone",
            "the chaos object was deleted",
        )),
        Sight::Blind(_) => None,
    }
    .filter(|_| turn.plan.evidence != Evidence::Pods || turn.plan.lasts.is_some())
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{made, run, seen, sighting};
    use super::*;
    use crate::run::observed::Sighting;
    use crate::run::spec::status::PhaseWord;
    use crate::run::state::Run;

    const NOW: Timestamp = Timestamp::UNIX_EPOCH;

    fn ago(seconds: u64) -> Moment {
        Moment(NOW - Duration::from_secs(seconds))
    }

    /// Returns a run whose one-minute fault has just taken effect.
    fn active() -> Run {
        let mut run = run(false, NOW);
        run.status.phase = PhaseWord::Active;
        run.status.injected_at = Some(ago(0));
        run.status.fault_ends_at = Some(Moment(NOW + Duration::from_mins(1)));
        run
    }

    /// Runs one step and returns the revert reason, if any.
    fn ended(run: &Run, object: Option<Sighting>) -> Option<String> {
        let mut seen = seen(Sight::Seen(false));
        seen.object = Sight::Seen(object);
        let mut turn = Turn::new(run, &seen, NOW);
        step(&mut turn);
        turn.next.revert.map(|it| it.reason)
    }

    #[test]
    fn a_fault_at_which_nobody_has_looked_for_too_long_is_ended() {
        let mut run = active();
        let reasons = [60, 61].map(|seconds| {
            run.status.injected_at = Some(ago(seconds));
            ended(&run, None)
        });
        assert_eq!(reasons, [None, Some("Blind".to_owned())]);
    }

    #[test]
    fn a_tool_has_all_of_its_grace_to_end_a_fault() {
        let mut run = active();
        run.plan.ends_itself = true;
        run.status.chaos_object = Some(made());
        let reasons = [60, 61].map(|seconds| {
            run.status.fault_ends_at = Some(ago(seconds));
            ended(&run, Some(sighting("it", ToolState::InEffect)))
        });
        assert_eq!(reasons, [None, Some("Overrun".to_owned())]);
    }

    #[test]
    fn a_fault_that_was_over_after_all_of_its_time_has_done_what_it_was_to() {
        let mut run = active();
        run.status.chaos_object = Some(made());
        let reasons = [60, 59].map(|seconds| {
            run.status.asked_at = Some(ago(seconds));
            ended(&run, Some(sighting("it", ToolState::Over)))
        });
        let expected = [OVER, "InjectionUnconfirmed"].map(|it| Some(it.to_owned()));
        assert_eq!(reasons, expected);
    }
}
