//! Schedules of other tools, compared with results recorded from robfig/cron.

use std::time::Duration;

use firebreak::base::calendar::{Dialect, Schedule, ScheduleError, zone};
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use serde::Deserialize;

/// A recorded result.
#[derive(Debug, Deserialize)]
struct RecordedCase {
    expr: String,
    parser: String,
    zone: Option<String>,
    from: Option<Timestamp>,
    next: Option<Vec<Timestamp>>,
    error: Option<String>,
}

impl RecordedCase {
    fn dialect(&self) -> Dialect {
        match self.parser.as_str() {
            "standard" => Dialect::Standard,
            "seconds" => Dialect::Seconds,
            other => panic!("unknown parser: {other}"),
        }
    }

    fn schedule(&self) -> Result<Schedule, ScheduleError> {
        let default = self.zone.as_deref().map_or(TimeZone::UTC, |name| zone(name).unwrap());
        Schedule::parse(&self.expr, self.dialect(), &default)
    }
}

fn recorded_cases() -> Vec<RecordedCase> {
    let lines = include_str!("../../../data/cron/cases.jsonl").lines();
    lines.map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// Returns the cases that are not errors, each with its schedule, start time and recorded ticks.
fn valid_cases() -> impl Iterator<Item = (RecordedCase, Schedule, Timestamp, Vec<Timestamp>)> {
    recorded_cases().into_iter().filter(|case| case.error.is_none()).map(|mut case| {
        let schedule = case.schedule().unwrap_or_else(|error| panic!("{case:?}: {error}"));
        let from = case.from.unwrap();
        let next = case.next.take().unwrap();
        (case, schedule, from, next)
    })
}

#[test]
fn ticks_match_recorded_results() {
    let mut mismatches = Vec::new();
    for (case, schedule, from, expected) in valid_cases() {
        let ticks = std::iter::successors(Some(from), |tick| schedule.next_after(*tick));
        let ticks: Vec<_> = ticks.skip(1).take(5).collect();
        if ticks != expected {
            mismatches.push(format!("{case:?}\n  expected {expected:?}\n  got {ticks:?}"));
        }
    }
    assert!(mismatches.is_empty(), "{} mismatches:\n{}", mismatches.len(), mismatches.join("\n"));
    assert_eq!(valid_cases().count(), 2_728);
}

#[test]
fn recorded_errors_are_rejected_and_quote_the_schedule() {
    let invalid: Vec<_> =
        recorded_cases().into_iter().filter(|case| case.error.is_some()).collect();
    assert_eq!(invalid.len(), 99);
    for case in invalid {
        let error = case.schedule().expect_err(&case.expr).to_string();
        assert!(error.contains(&format!("{:?}", case.expr)), "{error}");
    }
}

#[test]
fn previous_tick_lookup_finds_recorded_ticks() {
    for (case, schedule, from, ticks) in valid_cases() {
        let schedule = schedule.anchored(from);
        for tick in ticks {
            let just_after = tick + SignedDuration::from_millis(1);
            for time in [tick, just_after] {
                assert_eq!(schedule.previous_before_or_at(time), Some(tick), "{case:?}");
            }
        }
    }
}

#[test]
fn recorded_ticks_are_never_closer_than_the_shortest_gap() {
    for (case, schedule, from, ticks) in valid_cases() {
        let gap = schedule.shortest_gap(from);
        for pair in ticks.windows(2) {
            let between = pair[1].duration_since(pair[0]).unsigned_abs();
            assert!(gap.is_some_and(|gap| gap <= between), "{case:?}: {gap:?} {between:?}");
        }
    }
}

#[test]
fn shortest_gap_matches_a_one_year_scan() {
    let mut counts = 0;
    for (case, schedule, from, _) in valid_cases().step_by(3) {
        let gap = schedule.shortest_gap(from).filter(|gap| gap.as_secs() > 3_600);
        let counted = gap.and_then(|_| counted_gap(&schedule, from));
        let (Some(gap), Some(counted)) = (gap, counted) else {
            continue;
        };
        // robfig/cron misses midnight when the clock changes by half an hour. `shortest_gap` does
        // not rely on that.
        let misses = case.zone.as_deref() == Some("Australia/Lord_Howe") && gap < counted;
        assert!(gap == counted || misses, "{case:?}: {gap:?} {counted:?}");
        counts += 1;
    }
    assert!(counts > 100, "only {counts} schedules are infrequent enough to scan");
}

fn counted_gap(schedule: &Schedule, from: Timestamp) -> Option<Duration> {
    let year = from + SignedDuration::from_hours(366 * 24);
    let next = |tick: &Timestamp| schedule.next_after(*tick);
    let ticks = std::iter::successors(schedule.next_after(from), next);
    let ticks: Vec<_> = ticks.take_while(|tick| *tick <= year).collect();
    ticks.windows(2).map(|pair| pair[1].duration_since(pair[0]).unsigned_abs()).min()
}
