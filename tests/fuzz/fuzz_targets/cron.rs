//! Fuzzes schedule parsing in any time zone. A schedule is rejected, or its ticks strictly
//! increase, and within a year are never closer than the reported shortest gap. In firebreak's own
//! dialect, a backward search finds the same ticks.
//!
//! Input: a time zone, a newline, and a schedule.

#![no_main]

use firebreak::base::calendar::{Dialect, Schedule, zone};
use jiff::{SignedDuration, Timestamp, tz::TimeZone};
use libfuzzer_sys::fuzz_target;

const DIALECTS: [Dialect; 4] =
    [Dialect::Standard, Dialect::Seconds, Dialect::ChaosMesh, Dialect::Ours];

/// Number of ticks to check, and the period that the shortest gap covers.
const MAX_TICKS: usize = 8;
const YEAR: SignedDuration = SignedDuration::from_hours(365 * 24);

fuzz_target!(|data: &str| {
    let (tz, text) = data.split_once('\n').unwrap_or(("UTC", data));
    let tz = zone(tz).unwrap_or(TimeZone::UTC);
    let start = Timestamp::from_second(1_795_000_000).expect("valid timestamp");
    for dialect in DIALECTS {
        if let Ok(schedule) = Schedule::parse(text, dialect, &tz) {
            check_ticks(&schedule.anchored(start), dialect, start);
        }
    }
});

fn check_ticks(schedule: &Schedule, dialect: Dialect, start: Timestamp) {
    assert!(schedule.is_possible() || schedule.next_after(start).is_none());
    let mut ticks = Vec::new();
    let mut last = start;
    while let Some(tick) = schedule.next_after(last).filter(|_| ticks.len() < MAX_TICKS) {
        assert!(tick > last, "{tick} is not after {last}");
        if dialect == Dialect::Ours {
            assert_eq!(schedule.previous_before_or_at(tick), Some(tick));
        }
        ticks.push(tick);
        last = tick;
    }
    let shortest = schedule.shortest_gap(start);
    let within_year = |pair: &&[Timestamp]| pair[1].duration_since(start) < YEAR;
    for pair in ticks.windows(2).filter(within_year) {
        let gap = pair[1].duration_since(pair[0]).unsigned_abs();
        assert!(
            shortest.is_some_and(|shortest| shortest <= gap),
            "{gap:?} is shorter than {shortest:?}"
        );
    }
}
