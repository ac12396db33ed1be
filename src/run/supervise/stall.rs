//! Finds Chaos Mesh Schedules that have stopped firing.
//!
//! If Chaos Mesh fails to create one run, for example because it is denied, nothing triggers the
//! Schedule again until it is updated.

use std::time::Duration;

use jiff::Timestamp;
use jiff::tz::{Offset, TimeZone};

use super::existing::{ChaosObject, ExistingChaos};
use crate::base::advice::{Shell, advice, command};
use crate::base::calendar::{Dialect, Schedule};
use crate::base::object::{Object, ObjectRef};
use crate::chaos::Lifetime;
use crate::guard::judge::policy_independent;
use crate::guard::policy::{Enforcement, Reason, Violation};

/// Time that Chaos Mesh is given to act on a tick.
const GRACE: Duration = Duration::from_secs(10);

/// A Schedule that has missed a tick.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Stall {
    pub(crate) schedule: ObjectRef,
    pub(crate) violation: Violation,
}

/// Returns the Schedules that should have created a run by now, and have not.
pub(crate) fn stalls(chaos: &ExistingChaos<'_>, now: Timestamp) -> Vec<Stall> {
    let is_schedule = |it: &&ChaosObject<'_>| it.object.is("chaos-mesh.org", "Schedule");
    let schedules = chaos.iter().filter(is_schedule);
    let stall = |it: &ChaosObject<'_>| {
        let tick = next_tick(it.object, skipped_for(it))?;
        let is_overdue = tick.checked_add(GRACE).is_ok_and(|it| it <= now);
        let is_stalled = is_overdue && it.is_active && !it.object.is_terminating();
        (is_stalled && !awaits_run(it, chaos)).then(|| Stall {
            schedule: it.reference().clone(),
            violation: violation(it.object, tick),
        })
    };
    schedules.filter_map(stall).collect()
}

/// Whether the Schedule waits for one of its runs to finish.
fn awaits_run(schedule: &ChaosObject<'_>, chaos: &ExistingChaos<'_>) -> bool {
    let policy = schedule.object.at(&["spec", "concurrencyPolicy"]);
    let name = Some(schedule.reference().name.as_str());
    let mut runs = chaos.iter().filter(|it| it.object.label("managed-by") == name);
    policy.is_none_or(|it| it != "Allow") && runs.any(|it| it.is_active)
}

/// Returns the time after a run in which ticks may be skipped without any failure: those that wait
/// for the run can miss their starting deadline.
fn skipped_for(schedule: &ChaosObject<'_>) -> Duration {
    let has_deadline = schedule.object.spec().get("startingDeadlineSeconds").is_set();
    let faults = schedule.reading.iter().flatten().flat_map(|it| &it.faults);
    let durations = faults.filter_map(|it| match it.lifetime {
        Lifetime::For(duration) => Some(duration).filter(|_| has_deadline),
        Lifetime::Instant | Lifetime::Forever | Lifetime::Never => None,
    });
    durations.max().unwrap_or_default()
}

/// Returns the first tick after the last run and the time `skipped`.
///
/// The time zone of the controller is unknown. It is assumed to be UTC, the chart's default, unless
/// the last run only fits another offset.
fn next_tick(schedule: &Object, skipped: Duration) -> Option<Timestamp> {
    let time = |path: &[&str]| schedule.at(path)?.as_str()?.parse::<Timestamp>().ok();
    let text = schedule.at(&["spec", "schedule"])?.as_str()?;
    let at_offset = |quarter_hours: i32| {
        let zone = TimeZone::fixed(Offset::from_seconds(quarter_hours * 900).ok()?);
        Schedule::parse(text, Dialect::ChaosMesh, &zone).ok()
    };
    let utc = at_offset(0)?;
    let Some(last) = time(&["status", "time"]) else {
        return utc.next_after(time(&["metadata", "creationTimestamp"])?);
    };
    let from = last.checked_add(skipped).ok()?;
    let fits = |it: &Schedule| {
        let tick = it.previous_before_or_at(last);
        it.is_interval()
            || tick.is_some_and(|tick| last.duration_since(tick).unsigned_abs() < GRACE)
    };
    if fits(&utc) {
        return utc.next_after(from);
    }
    let others = (-48..=56).filter_map(at_offset).filter(fits);
    // One more hour, in case the clocks have changed.
    let latest =
        others.filter_map(|it| it.next_after(from)?.checked_add(Duration::from_hours(1)).ok());
    latest.max().or_else(|| utc.next_after(from))
}

fn violation(schedule: &Object, tick: Timestamp) -> Violation {
    let message = format!(
        "the Schedule has created no run for its tick at {tick}; Chaos Mesh does not retry a run \
         that was denied or failed"
    );
    let restart = command!("kubectl annotate")
        .object(schedule.reference())
        .args(["--overwrite", "restarted-at="])
        .shell(Shell::Time);
    let remedy = advice![
        "firebreak restarts it for its next tick; if that fails, restart it with ",
        restart,
        ", which starts one run at once; after 100 missed ticks, also set spec.startingDeadlineSeconds"
    ];
    Violation {
        enforcement: Enforcement::Warn,
        remedy,
        ..policy_independent(Reason::ScheduleStalled, &message)
    }
}
