//! Translates schedules and retention into the syntax of each operator.
//!
//! BackupDefaults specify five cron fields or a descriptor such as `@daily`, and a number of
//! backups to keep. A schedule that an operator cannot express is reported, never approximated: one
//! operator parses five fields as six, another crashes on `@every`, and a third rejects ranges.

use std::time::Duration;

use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::spec::ScheduleSpec;
use crate::calendar::{Dialect, Schedule};

/// The cron syntax that an operator accepts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Notation {
    /// Whether `@every 6h` is supported. Operators that cast the parsed schedule to cron fields
    /// crash on it.
    pub(super) every: bool,
    /// Whether descriptors such as `@daily` are supported.
    pub(super) descriptors: bool,
    /// Format of the cron fields.
    pub(super) fields: Fields,
}

/// Format of the fields of a cron expression.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Fields {
    /// The five standard fields.
    Five,
    /// Six fields, seconds first. A five-field expression would be parsed as the first five of
    /// these.
    Six,
    /// Five fields, each restricted to `N`, `*`, `*/N` or `N/N`.
    Plain,
}

/// Five fields or a descriptor, as accepted by CronJobs and most operators.
pub(super) const FIVE_FIELDS: Notation = Notation {
    every: false,
    descriptors: true,
    fields: Fields::Five,
};

/// Descriptors and their five-field equivalents.
const DESCRIPTORS: [(&str, &str); 7] = [
    ("@yearly", "0 0 1 1 *"),
    ("@annually", "0 0 1 1 *"),
    ("@monthly", "0 0 1 * *"),
    ("@weekly", "0 0 * * 0"),
    ("@daily", "0 0 * * *"),
    ("@midnight", "0 0 * * *"),
    ("@hourly", "0 * * * *"),
];

impl Notation {
    /// Renders a schedule in this syntax, shifting its minute by `offset` within the hour.
    ///
    /// # Errors
    /// Returns a description of the accepted syntax.
    pub(super) fn say(self, text: &str, moved: u32) -> Result<String, String> {
        let text = text.trim();
        if read(text).is_none_or(|schedule| !schedule.is_possible()) {
            return Err(
                "five cron fields that match at least one time, or a descriptor such as @daily"
                    .to_owned(),
            );
        }
        if text.starts_with("@every") {
            let accepted = "five cron fields: the operator does not support @every";
            return self
                .every
                .then(|| text.to_owned())
                .ok_or_else(|| accepted.to_owned());
        }
        let expanded = DESCRIPTORS.iter().find(|(word, _)| *word == text);
        let fields = expanded.map_or(text, |(_, fields)| fields);
        if expanded.is_some() && self.descriptors && moved == 0 {
            return Ok(text.to_owned());
        }
        let fields = shifted(fields, moved);
        match self.fields {
            Fields::Plain if !fields.split(' ').all(is_plain) => Err(
                "fields of the form N, *, */N or N/N: the operator does not support ranges, lists or names"
                    .to_owned(),
            ),
            Fields::Five | Fields::Plain => Ok(fields),
            Fields::Six => Ok(format!("0 {fields}")),
        }
    }
}

fn read(text: &str) -> Option<Schedule> {
    Schedule::parse(text, Dialect::Ours, &TimeZone::UTC).ok()
}

/// Joins the fields with single spaces. If the minute is a plain number, shifts it by `offset`
/// within the hour.
fn shifted(fields: &str, moved: u32) -> String {
    let mut parts: Vec<String> = fields.split_whitespace().map(str::to_owned).collect();
    if let Some(minute) = parts.first_mut()
        && let Ok(number) = minute.parse::<u32>()
    {
        *minute = (number.saturating_add(moved) % 60).to_string();
    }
    parts.join(" ")
}

fn is_plain(field: &str) -> bool {
    let number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    match field.split_once('/') {
        Some((start, step)) => (start == "*" || number(start)) && number(step),
        None => field == "*" || number(field),
    }
}

/// Returns the jitter for the schedules of a database, in minutes. It is stable for a given
/// namespace and name.
pub(super) fn moved(namespace: &str, name: &str, jitter: u32) -> u32 {
    let bytes = namespace.bytes().chain([b'/']).chain(name.bytes());
    let steps = u64::from(jitter.min(59)) + 1;
    u32::try_from(hash(bytes) % steps).unwrap_or(0)
}

/// Computes a stable hash (64-bit FNV-1a).
pub(super) fn hash(bytes: impl Iterator<Item = u8>) -> u64 {
    const BASIS: u64 = 0xcbf2_9ce4_8422_2325;
    const PRIME: u64 = 0x0000_0100_0000_01b3;
    bytes.fold(BASIS, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(PRIME)
    })
}

/// Returns the longest time that `keep` consecutive backups can cover. Retaining backups up to this
/// age retains at least `keep` of them.
pub(super) fn oldest(schedule: &ScheduleSpec) -> Option<Duration> {
    // Start half a year before a leap day, so that the sampled ticks include a leap year.
    const FROM: i64 = 1_819_756_800;
    let read = read(&schedule.schedule)?.anchored(Timestamp::from_second(FROM).ok()?);
    let keep = usize::try_from(schedule.keep).ok()?;
    let mut at = Timestamp::from_second(FROM).ok()?;
    let mut ticks = Vec::new();
    for _ in 0..keep.saturating_add(400).min(2000) {
        let Some(next) = read.next_after(at) else {
            break;
        };
        ticks.push(next.as_second());
        at = next;
    }
    let spans = ticks.iter().zip(ticks.iter().skip(keep));
    let longest = spans.map(|(from, to)| to.saturating_sub(*from)).max();
    // With too few sampled ticks for `keep`, use the time that all of them cover.
    let longest = longest.or_else(|| ticks.last()?.checked_sub(FROM))?;
    Some(Duration::from_secs(u64::try_from(longest).ok()?))
}

/// Returns the shortest retention window, in days, that satisfies every schedule, such as `366d`.
pub(super) fn window(schedules: &[ScheduleSpec]) -> Option<String> {
    const DAY: u64 = 24 * 60 * 60;
    let longest = schedules.iter().filter_map(oldest).max()?;
    Some(format!("{}d", longest.as_secs().div_ceil(DAY).max(1)))
}

/// Sorts the schedules, most frequent first.
pub(super) fn by_frequency(schedules: &[ScheduleSpec]) -> Vec<&ScheduleSpec> {
    let period = |schedule: &&ScheduleSpec| {
        oldest(&ScheduleSpec {
            keep: 1,
            ..(*schedule).clone()
        })
    };
    let mut sorted: Vec<&ScheduleSpec> = schedules.iter().collect();
    sorted.sort_by_cached_key(period);
    sorted
}

#[cfg(test)]
mod tests {
    use super::*;

    fn schedule(text: &str, keep: u32) -> ScheduleSpec {
        ScheduleSpec {
            name: "x".to_owned(),
            schedule: text.to_owned(),
            keep,
        }
    }

    #[test]
    fn each_notation_says_a_schedule_its_own_way_or_not_at_all() {
        let six = Notation {
            every: true,
            fields: Fields::Six,
            ..FIVE_FIELDS
        };
        let plain = Notation {
            descriptors: false,
            fields: Fields::Plain,
            ..FIVE_FIELDS
        };
        let cases = [
            (FIVE_FIELDS, "0 2 * * *", Some("0 2 * * *")),
            (FIVE_FIELDS, "@daily", Some("@daily")),
            (FIVE_FIELDS, "@every 6h", None),
            (six, "0 2 * * *", Some("0 0 2 * * *")),
            (six, "0 1 * * 0", Some("0 0 1 * * 0")),
            (six, "30 1 1 * *", Some("0 30 1 1 * *")),
            (six, "@every 6h", Some("@every 6h")),
            (six, "0 0 2 * * *", None),
            (plain, "@daily", Some("0 0 * * *")),
            (plain, "*/5 1/2 * * 0", Some("*/5 1/2 * * 0")),
            (plain, "0 1-5 * * *", None),
            (plain, "0 1-5/2 * * *", None),
            (plain, "0 1 * * mon", None),
            (FIVE_FIELDS, "0 0 30 2 *", None),
            (FIVE_FIELDS, "TZ=Europe/Prague 0 2 * * *", None),
        ];
        for (notation, text, expected) in cases {
            assert_eq!(notation.say(text, 0).ok().as_deref(), expected, "{text}");
        }
    }

    #[test]
    fn a_schedule_moves_within_its_hour_and_always_alike() {
        assert_eq!(FIVE_FIELDS.say("50 2 * * *", 20).unwrap(), "10 2 * * *");
        assert_eq!(FIVE_FIELDS.say("*/5 2 * * *", 20).unwrap(), "*/5 2 * * *");
        assert_eq!(FIVE_FIELDS.say("@daily", 20).unwrap(), "20 0 * * *");
        assert_eq!(moved("a", "b", 0), 0);
        assert_eq!(moved("a", "b", 30), moved("a", "b", 30));
        assert!((0..100).any(|n| moved("a", &n.to_string(), 30) != moved("a", "b", 30)));
    }

    #[test]
    fn counts_become_ages() {
        let hours = |text: &str, keep| oldest(&schedule(text, keep)).unwrap().as_secs() / 3600;
        assert_eq!(hours("0 2 * * *", 7), 168);
        assert_eq!(hours("0 1 * * 0", 8), 1344);
        assert_eq!(hours("30 1 1 * *", 12), 8784);
        assert_eq!(hours("@every 6h", 4), 24);
        let all = [schedule("0 2 * * *", 7), schedule("30 1 1 * *", 12)];
        assert_eq!(window(&all).unwrap(), "366d");
        assert_eq!(by_frequency(&all)[0].schedule, "0 2 * * *");
    }

    #[test]
    fn to_keep_more_backups_than_are_in_sight_is_to_keep_none_for_less_long() {
        let age = |keep| oldest(&schedule("0 0 29 2 *", keep)).unwrap();
        assert_eq!(age(1).as_secs(), 1461 * 86_400);
        assert!(age(20) > age(17));
    }
}
