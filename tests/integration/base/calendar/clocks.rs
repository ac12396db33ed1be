//! Ticks of firebreak's own schedules, compared with a minute-by-minute scan of each zone's wall
//! clock.

use std::iter::successors;

use firebreak::base::calendar::{Dialect, Schedule, zone};
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};

/// Zones with clock changes at various hours and of various sizes, and some without any.
const ZONES: [&str; 20] = [
    "UTC",
    "Europe/Prague",
    "Europe/London",
    "Europe/Lisbon",
    "Europe/Dublin",
    "America/New_York",
    "America/Los_Angeles",
    "America/St_Johns",
    "America/Havana",
    "America/Santiago",
    "America/Asuncion",
    "America/Scoresbysund",
    "Africa/Cairo",
    "Africa/Casablanca",
    "Asia/Jerusalem",
    "Asia/Beirut",
    "Asia/Kolkata",
    "Australia/Lord_Howe",
    "Australia/Adelaide",
    "Pacific/Chatham",
];

/// A schedule and its meaning: expression, minutes, hours, whether the hour is a wildcard, day of
/// month, and day of week. `None` matches any day.
type ScheduleCase = (&'static str, &'static [i8], &'static [i8], bool, Option<i8>, Option<i8>);

const SCHEDULES: &[ScheduleCase] = &[
    ("30 2 * * *", &[30], &[2], false, None, None),
    ("0 0 * * *", &[0], &[0], false, None, None),
    ("15,45 0-3 * * *", &[15, 45], &[0, 1, 2, 3], false, None, None),
    ("5 23 * * *", &[5], &[23], false, None, None),
    ("0 1 * * 0", &[0], &[1], false, None, Some(0)),
    ("30 1 1 * *", &[30], &[1], false, Some(1), None),
    ("10,40 * * * *", &[10, 40], &[], true, None, None),
];

fn matches_time(&(_, minutes, hours, any_hour, day, weekday): &ScheduleCase, at: DateTime) -> bool {
    let weekdays = at.date().weekday().to_sunday_zero_offset();
    minutes.contains(&at.minute())
        && (any_hour || hours.contains(&at.hour()))
        && day.is_none_or(|day| day == at.day())
        && weekday.is_none_or(|weekday| weekday == weekdays)
}

const MINUTE: SignedDuration = SignedDuration::from_mins(1);

/// Returns the wall time of each minute between two timestamps, starting one minute early.
fn wall_times(zone: &TimeZone, from: Timestamp, until: Timestamp) -> Vec<(Timestamp, DateTime)> {
    let minutes = successors(Some(from - MINUTE), |at| Some(*at + MINUTE));
    let minutes = minutes.take_while(|at| *at < until);
    minutes.map(|at| (at, zone.to_datetime(at))).collect()
}

/// Returns the ticks in all but the first of these minutes. A fixed time does not fire again in a
/// repeated minute, and fixed times in skipped minutes fire once, right after the gap.
fn expected_ticks(case: &ScheduleCase, times: &[(Timestamp, DateTime)]) -> Vec<Timestamp> {
    let mut ticks = Vec::new();
    let mut latest = times[0].1;
    for &(at, now) in &times[1..] {
        let mut due = matches_time(case, now) && (case.3 || now > latest);
        let mut skipped = latest.checked_add(MINUTE).unwrap();
        while skipped < now {
            due |= !case.3 && matches_time(case, skipped);
            skipped = skipped.checked_add(MINUTE).unwrap();
        }
        if due {
            ticks.push(at);
        }
        latest = latest.max(now);
    }
    ticks
}

/// Returns a few days around each clock change in ten years, and some intervals without a change.
fn intervals(zone: &TimeZone) -> Vec<(Timestamp, Timestamp)> {
    let first = "2026-01-01T00:00:00Z".parse::<Timestamp>().unwrap();
    let days = 3_652;
    let midnight = |day: i64| first + SignedDuration::from_hours(24 * day);
    let offset = |day: i64| zone.to_offset(midnight(day));
    let changes = (1..days).filter(|day| offset(day - 1) != offset(*day) || day % 400 == 0);
    changes.map(|day| (midnight(day - 3), midnight(day + 2))).collect()
}

#[test]
fn ticks_match_a_minute_scan_in_twenty_zones_over_ten_years() {
    let mut changes = 0;
    for name in ZONES {
        let zone = zone(name).unwrap();
        for (from, until) in intervals(&zone) {
            changes += 1;
            let times = wall_times(&zone, from, until);
            for case in SCHEDULES {
                let schedule = Schedule::parse(case.0, Dialect::Ours, &zone).unwrap();
                let expected = expected_ticks(case, &times);
                let mut found = Vec::new();
                let mut at = from - SignedDuration::from_secs(1);
                while let Some(next) = schedule.next_after(at).filter(|next| *next < until) {
                    found.push(next);
                    at = next;
                }
                assert_eq!(found, expected, "{} in {name} from {from}", case.0);
                for (tick, after) in expected.iter().zip(expected.iter().skip(1)) {
                    let before =
                        schedule.previous_before_or_at(*after - SignedDuration::from_secs(1));
                    assert_eq!(before, Some(*tick), "{} in {name} before {after}", case.0);
                }
            }
        }
    }
    assert!(changes > 300, "{changes}");
}
