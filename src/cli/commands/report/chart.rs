//! Lays out the charts of runs. Positions are percentages, so that a chart fits any width.

use std::collections::BTreeSet;

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::api::experiment::series::{MemberChange, MemberState, ProbeSeries, RunSeries};
use crate::api::experiment::status::{ExperimentRunStatus, RunPhase};
use crate::api::history::ReportedRun;

/// Distances between the labels of a time axis, in seconds.
const STEPS: [i64; 12] = [1, 2, 5, 10, 15, 30, 60, 120, 300, 900, 3_600, 21_600];
const MAX_LABELS: i64 = 7;
/// Time before the injection that is shown.
const LEAD: SignedDuration = SignedDuration::from_secs(30);
/// Number of runs in a chart of recovery times, and the number for which it has room at least.
const TREND_RUNS: usize = 52;
const MIN_TREND_SLOTS: usize = 12;

/// The period of a timeline. Its labels count from `zero`.
#[derive(Clone, Copy)]
struct Axis {
    start: Timestamp,
    zero: Timestamp,
    end: Timestamp,
}

fn percent(part: f64, whole: f64) -> f64 {
    (part / whole.max(f64::EPSILON) * 10_000.0).round().clamp(0.0, 10_000.0) / 100.0
}

pub(super) fn to_f64(number: impl TryInto<u32>) -> f64 {
    number.try_into().unwrap_or(u32::MAX).into()
}

impl Axis {
    fn x(self, time: Timestamp) -> f64 {
        let since_start = |it: Timestamp| it.duration_since(self.start).as_secs_f64();
        percent(since_start(time), since_start(self.end))
    }

    /// Returns the position of a period with a description, unless it is outside the axis.
    fn span(self, from: Timestamp, until: Timestamp, what: &Value) -> Option<Value> {
        let x = self.x(from);
        let width = percent(self.x(until) - self.x(from), 100.0);
        (width > 0.0)
            .then(|| json!({"x": x, "width": width, "from": from, "until": until, "what": what}))
    }

    fn labels(self) -> Vec<Value> {
        let [first, last] = [self.start, self.end].map(|it| it.duration_since(self.zero).as_secs());
        let fits = |step: &i64| (last - first) / step < MAX_LABELS;
        let step = STEPS.into_iter().find(fits).unwrap_or((last - first) / MAX_LABELS + 1);
        let label = |seconds: i64| {
            let x = self.x(self.zero.checked_add(SignedDuration::from_secs(seconds)).ok()?);
            Some(json!({"x": x, "seconds": seconds}))
        };
        (first / step..=last / step).filter_map(|it| label(it * step)).collect()
    }
}

/// Lays out the phases, members and probes of a run. Returns null if it has not started.
pub(crate) fn timeline(status: &ExperimentRunStatus, now: Timestamp) -> Value {
    let mut phases: Vec<(RunPhase, Timestamp, Timestamp)> = Vec::new();
    // An entry has the phase that it ends or is part of.
    let ends = status.timeline.chunk_by(|a, b| a.phase == b.phase).filter_map(<[_]>::last);
    let ends = ends.filter(|it| it.phase < status.phase).map(|it| (it.phase, it.at.0));
    let ends: Vec<_> = ends.chain([(status.phase, now)]).collect();
    for (before, (phase, until)) in ends.iter().zip(ends.iter().skip(1)) {
        phases.extend((*phase < RunPhase::Closing).then_some((*phase, before.1, *until)));
    }
    let (Some(first), Some(last)) = (phases.first(), phases.last()) else {
        return Value::Null;
    };
    let injecting = phases.iter().find(|it| it.0 == RunPhase::Injecting).map(|it| it.1);
    let zero = status.asked_at.map(|it| it.0).or(injecting).unwrap_or(first.1);
    let axis = Axis {
        start: zero.checked_sub(LEAD).unwrap_or(zero).max(first.1),
        zero,
        end: last.2.max(zero),
    };
    let series = status.series.clone().unwrap_or_default();
    let phases = phases.iter().filter_map(|it| axis.span(it.1, it.2, &json!(it.0)));
    let recovered = status.recovery.as_ref().and_then(|it| it.first_good);
    json!({
        "zero": zero,
        "injected": status.asked_at.map(|_| axis.x(zero)),
        "recovered": recovered.map(|it| axis.x(it.0)),
        "labels": axis.labels(),
        "phases": phases.collect::<Vec<_>>(),
        "members": members(&series, axis),
        "probes": series.probes.iter().map(|it| probe(it, axis)).collect::<Vec<_>>(),
    })
}

fn members(series: &RunSeries, axis: Axis) -> Vec<Value> {
    let names: BTreeSet<&str> = series.members.iter().map(|it| it.name.as_str()).collect();
    let end = series.truncated_at.map_or(axis.end, |it| it.0);
    let row = |name: &str| {
        let changes: Vec<&MemberChange> =
            series.members.iter().filter(|it| it.name == name).collect();
        let ends = changes.iter().skip(1).map(|it| it.at.0).chain([end]);
        let spans = changes.iter().zip(ends).map(|(it, until)| (it.at.0, until, it.state));
        let spans = spans.chain([(end, axis.end, MemberState::Unobserved)]);
        let spans = spans.filter_map(|(from, until, state)| axis.span(from, until, &json!(state)));
        json!({"name": name, "spans": spans.collect::<Vec<_>>()})
    };
    names.into_iter().map(row).collect()
}

fn probe(series: &ProbeSeries, axis: Axis) -> Value {
    let intervals = series.good.iter().zip(&series.failed).zip(&series.slowest_microseconds);
    let shown = intervals.enumerate().filter_map(|(index, ((good, failed), micros))| {
        let from = series.start_of(index);
        let until = series.start_of(index + 1);
        let is_shown = (*good > 0 || *failed > 0) && until > axis.start && from < axis.end;
        is_shown.then_some((from, until, [*good, *failed], f64::from(*micros) / 1e6))
    });
    let slowest = shown.clone().map(|it| it.3).fold(0.0, f64::max);
    let failed = shown.clone().map(|it| it.2[1]).fold(0, u32::saturating_add);
    let bars = shown.filter_map(|(from, until, [good, failed], seconds)| {
        let height = percent(seconds, slowest).max(3.0);
        axis.span(
            from,
            until,
            &json!({"good": good, "failed": failed, "seconds": seconds, "height": height}),
        )
    });
    json!({"name": series.name, "slowest": slowest, "failed": failed, "bars": bars.collect::<Vec<_>>()})
}

/// Lays out the recovery times of the latest conclusive runs, which are given newest first. A run
/// that did not recover has no time. Returns null if there are fewer than two.
pub(crate) fn trend<'r>(runs: impl Iterator<Item = &'r ReportedRun>) -> Value {
    let is_fault = |it: &&ReportedRun| it.conclusive && it.fault != crate::run::history::RESTORE;
    let mut runs: Vec<&ReportedRun> = runs.filter(is_fault).take(TREND_RUNS).collect();
    runs.reverse();
    let seconds = |it: &ReportedRun| it.recovery_milliseconds.map(|it| to_f64(it) / 1e3);
    let slowest = runs.iter().filter_map(|it| seconds(it)).fold(0.0, f64::max);
    let slots = to_f64(runs.len().max(MIN_TREND_SLOTS));
    let bar = |(index, run): (usize, &&ReportedRun)| {
        json!({"x": percent(to_f64(index) + 0.15, slots), "width": percent(0.7, slots), "run": run,
            "seconds": seconds(run), "height": seconds(run).map_or(100.0, |it| percent(it, slowest).max(2.0))})
    };
    let bars: Vec<Value> = runs.iter().enumerate().map(bar).collect();
    if bars.len() < 2 {
        return Value::Null;
    }
    json!({"slowest": slowest, "bars": bars})
}
