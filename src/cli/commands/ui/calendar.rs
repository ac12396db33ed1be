//! The ticks and blackouts of the coming days, in UTC.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::source::Snapshot;
use crate::admit::account_in;
use crate::admit::windows::closed_windows;
use crate::base::calendar::{Dialect, Schedule, Windows, zone};
use crate::cluster::k8s::stored_runs::created;
use crate::run::sanctioned::CompiledExperiment;
use crate::run::supervise::existing::ExistingChaos;
use crate::run::tick::STOPPED_AFTER_FAILURES;

const DAYS: u32 = 14;
const DAY: Duration = Duration::from_hours(24);
const MAX_TICKS_PER_DAY: usize = 4;

/// Something that starts chaos on a schedule.
struct Scheduled<'a> {
    name: String,
    schedules: Vec<Schedule>,
    experiment: Option<&'a CompiledExperiment>,
    /// Its first tick that is not on an earlier day.
    next: Option<Timestamp>,
}

impl Scheduled<'_> {
    fn tick_after(&self, time: Timestamp) -> Option<Timestamp> {
        self.schedules.iter().filter_map(|it| it.next_after(time)).min()
    }
}

/// Returns each day with its blackouts, and the first tick of each schedule.
pub(super) fn days(snapshot: &Snapshot) -> Vec<Value> {
    let now = snapshot.now;
    let mut all = scheduled(snapshot);
    let today = Timestamp::from_second(now.as_second() / 86_400 * 86_400).unwrap_or(now);
    for it in &mut all {
        it.next = it.tick_after(now);
    }
    let mut day = |index: u32| {
        let start = today.checked_add(DAY * index).ok()?;
        let last = start.checked_add(DAY.saturating_sub(Duration::from_secs(1))).ok()?;
        let mut ticks = Vec::new();
        for (index, it) in all.iter_mut().enumerate() {
            if let Some(tick) = it.next.filter(|tick| *tick <= last) {
                ticks.push((tick, index));
                it.next = it.tick_after(last);
            }
        }
        ticks.sort_unstable();
        let shown = ticks.iter().take(MAX_TICKS_PER_DAY);
        let shown =
            shown.filter_map(|(at, index)| Some(tick(snapshot, all.get(*index)?, *at, last)));
        Some(
            json!({"date": start, "blackouts": blackouts(snapshot, start), "ticks": shown.collect::<Vec<_>>(),
            "more": ticks.len().saturating_sub(MAX_TICKS_PER_DAY)}),
        )
    };
    (0..DAYS).filter_map(&mut day).collect()
}

fn scheduled(snapshot: &Snapshot) -> Vec<Scheduled<'_>> {
    let experiments = snapshot.records.experiments.iter().filter_map(|it| {
        let is_stopped = it.status.conditions.iter().any(|it| it.reason == STOPPED_AFTER_FAILURES);
        let experiment = it.compiled.as_ref().filter(|it| !it.spec.suspend && !is_stopped)?;
        Some(Scheduled {
            name: format!("{}/{}", experiment.namespace, experiment.name),
            schedules: experiment.timetable.schedules.clone(),
            experiment: Some(experiment),
            next: None,
        })
    });
    let chaos =
        ExistingChaos::find(snapshot.objects.iter().map(AsRef::as_ref), &snapshot.view.inventory);
    let others = chaos.iter().filter(|it| it.is_active).filter_map(|it| {
        let recurrence = it.reading.as_ref().ok()?.as_ref()?.schedule.as_ref()?;
        let zone = zone(recurrence.time_zone.as_deref().unwrap_or("UTC")).ok()?;
        let anchor = created(it.object).unwrap_or(snapshot.now);
        let parse = |text: &String| {
            Some(Schedule::parse(text, Dialect::Standard, &zone).ok()?.anchored(anchor))
        };
        Some(Scheduled {
            name: it.reference().to_string(),
            schedules: recurrence.schedules.iter().filter_map(parse).collect(),
            experiment: None,
            next: None,
        })
    });
    experiments.chain(others).collect()
}

fn tick(snapshot: &Snapshot, it: &Scheduled<'_>, at: Timestamp, end_of_day: Timestamp) -> Value {
    let view = &snapshot.view;
    let account = account_in(&view.inventory);
    let closed = it.experiment.and_then(|it| {
        let windows = closed_windows(it, &account, &view.inventory, &view.policies, at).ok()?;
        Some(windows.into_iter().next()?.window)
    });
    let repeats = it.tick_after(at).is_some_and(|next| next <= end_of_day);
    json!({"at": at, "name": it.name, "repeats": repeats, "closed": closed})
}

fn blackouts(snapshot: &Snapshot, start: Timestamp) -> Vec<Value> {
    let mut found = Vec::new();
    for policy in snapshot.view.policies.policies() {
        for (windows, blackout) in policy
            .blackouts()
            .into_iter()
            .flat_map(|all| all.blackouts.iter().map(move |it| (all, it)))
        {
            let alone = Windows { blackouts: vec![blackout.clone()], ..windows.clone() };
            found.extend(alone.closes_within(start, DAY).map(|closing| {
                let until = alone.closed(closing.at).and_then(|it| it.until);
                let until = until.filter(|it| it.duration_since(start).unsigned_abs() < DAY);
                let from = Some(closing.at).filter(|it| *it > start);
                json!({"name": blackout.name, "policy": policy.name, "from": from, "until": until})
            }));
        }
    }
    found
}
