//! Translates schedules and retention into the syntax of each operator.
//!
//! BackupDefaults specify five cron fields or a descriptor such as `@daily`, and a number of
//! backups to keep. A schedule that an operator cannot express is reported, never approximated: one
//! operator parses five fields as six, another crashes on `@every`, and a third rejects ranges.

use std::time::Duration;

use jiff::Timestamp;
use jiff::tz::TimeZone;

use crate::api::backup_defaults::ScheduleSpec;
use crate::base::calendar::{Dialect, Schedule};
use crate::base::stable_hash::stable_hash;

/// The cron syntax that an operator accepts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct CronSyntax {
    /// Whether `@every 6h` is supported. Operators that cast the parsed schedule to cron fields
    /// crash on it.
    pub(crate) every: bool,
    /// Whether descriptors such as `@daily` are supported.
    pub(crate) descriptors: bool,
    /// Format of the cron fields.
    pub(crate) fields: CronFields,
}

/// Format of the fields of a cron expression.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CronFields {
    /// The five standard fields.
    Five,
    /// Six fields, seconds first. A five-field expression would be parsed as the first five of
    /// these.
    Six,
    /// Five fields, each restricted to `N`, `*`, `*/N` or `N/N`.
    Plain,
}

/// Five fields or a descriptor, as accepted by CronJobs and most operators.
pub(crate) const FIVE_FIELDS: CronSyntax =
    CronSyntax { every: false, descriptors: true, fields: CronFields::Five };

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

impl CronSyntax {
    /// Renders a schedule in this syntax, shifting its minute by `offset` within the hour.
    ///
    /// # Errors
    /// Returns a description of the accepted syntax.
    pub(super) fn render(self, text: &str, offset: u32) -> Result<String, String> {
        let text = text.trim();
        if parse_schedule(text).is_none_or(|schedule| !schedule.is_possible()) {
            return Err(
                "five cron fields that match at least one time, or a descriptor such as @daily"
                    .to_owned(),
            );
        }
        if text.starts_with("@every") {
            let accepted = "five cron fields: the operator does not support @every";
            return self.every.then(|| text.to_owned()).ok_or_else(|| accepted.to_owned());
        }
        let expanded = DESCRIPTORS.iter().find(|(descriptor, _)| *descriptor == text);
        let fields = expanded.map_or(text, |(_, fields)| fields);
        if expanded.is_some() && self.descriptors && offset == 0 {
            return Ok(text.to_owned());
        }
        let fields = shift_minute(fields, offset);
        match self.fields {
            CronFields::Plain if !fields.split(' ').all(is_plain) => Err(
                "fields of the form N, *, */N or N/N: the operator does not support ranges, lists or names"
                    .to_owned(),
            ),
            CronFields::Five | CronFields::Plain => Ok(fields),
            CronFields::Six => Ok(format!("0 {fields}")),
        }
    }
}

fn parse_schedule(text: &str) -> Option<Schedule> {
    Schedule::parse(text, Dialect::Ours, &TimeZone::UTC).ok()
}

/// Joins the fields with single spaces. If the minute is a plain number, shifts it by `offset`
/// within the hour.
fn shift_minute(fields: &str, offset: u32) -> String {
    let mut parts: Vec<String> = fields.split_whitespace().map(str::to_owned).collect();
    if let Some(minute) = parts.first_mut()
        && let Ok(number) = minute.parse::<u32>()
    {
        *minute = (number.saturating_add(offset) % 60).to_string();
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
pub(super) fn jitter_offset(namespace: &str, name: &str, jitter: u32) -> u32 {
    let bytes = namespace.bytes().chain([b'/']).chain(name.bytes());
    let steps = u64::from(jitter.min(59)) + 1;
    u32::try_from(stable_hash(bytes) % steps).unwrap_or(0)
}

/// Returns the longest time that `keep` consecutive backups can cover. Retaining backups up to this
/// age retains at least `keep` of them.
pub(crate) fn retention_age(schedule: &ScheduleSpec) -> Option<Duration> {
    // Start half a year before a leap day, so that the sampled ticks include a leap year.
    const SAMPLE_START: i64 = 1_819_756_800;
    let parsed =
        parse_schedule(&schedule.schedule)?.anchored(Timestamp::from_second(SAMPLE_START).ok()?);
    let keep = usize::try_from(schedule.keep).ok()?;
    let mut at = Timestamp::from_second(SAMPLE_START).ok()?;
    let mut ticks = Vec::new();
    for _ in 0..keep.saturating_add(400).min(2000) {
        let Some(next) = parsed.next_after(at) else {
            break;
        };
        ticks.push(next.as_second());
        at = next;
    }
    let spans = ticks.iter().zip(ticks.iter().skip(keep));
    let longest = spans.map(|(from, to)| to.saturating_sub(*from)).max();
    // With too few sampled ticks for `keep`, use the time that all of them cover.
    let longest = longest.or_else(|| ticks.last()?.checked_sub(SAMPLE_START))?;
    Some(Duration::from_secs(u64::try_from(longest).ok()?))
}

/// Returns the shortest retention window, in days, that satisfies every schedule, such as `366d`.
pub(crate) fn retention_window(schedules: &[ScheduleSpec]) -> Option<String> {
    const DAY: u64 = 24 * 60 * 60;
    let longest = schedules.iter().filter_map(retention_age).max()?;
    Some(format!("{}d", longest.as_secs().div_ceil(DAY).max(1)))
}

/// Sorts the schedules, most frequent first.
pub(crate) fn by_frequency(schedules: &[ScheduleSpec]) -> Vec<&ScheduleSpec> {
    let period =
        |schedule: &&ScheduleSpec| retention_age(&ScheduleSpec { keep: 1, ..(*schedule).clone() });
    let mut sorted: Vec<&ScheduleSpec> = schedules.iter().collect();
    sorted.sort_by_cached_key(period);
    sorted
}

#[cfg(test)]
mod tests {
    use super::*;

    fn schedule(text: &str, keep: u32) -> ScheduleSpec {
        ScheduleSpec { name: "x".to_owned(), schedule: text.to_owned(), keep }
    }

    #[test]
    fn each_syntax_renders_or_rejects_a_schedule() {
        let six = CronSyntax { every: true, fields: CronFields::Six, ..FIVE_FIELDS };
        let plain = CronSyntax { descriptors: false, fields: CronFields::Plain, ..FIVE_FIELDS };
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
        for (syntax, text, expected) in cases {
            assert_eq!(syntax.render(text, 0).ok().as_deref(), expected, "{text}");
        }
    }

    #[test]
    fn jitter_is_stable_and_stays_within_the_hour() {
        assert_eq!(FIVE_FIELDS.render("50 2 * * *", 20).unwrap(), "10 2 * * *");
        assert_eq!(FIVE_FIELDS.render("*/5 2 * * *", 20).unwrap(), "*/5 2 * * *");
        assert_eq!(FIVE_FIELDS.render("@daily", 20).unwrap(), "20 0 * * *");
        assert_eq!(jitter_offset("a", "b", 0), 0);
        assert_eq!(jitter_offset("a", "b", 30), jitter_offset("a", "b", 30));
        assert!(
            (0..100).any(|n| jitter_offset("a", &n.to_string(), 30) != jitter_offset("a", "b", 30))
        );
    }

    #[test]
    fn retention_counts_convert_to_ages() {
        let hours =
            |text: &str, keep| retention_age(&schedule(text, keep)).unwrap().as_secs() / 3600;
        assert_eq!(hours("0 2 * * *", 7), 168);
        assert_eq!(hours("0 1 * * 0", 8), 1344);
        assert_eq!(hours("30 1 1 * *", 12), 8784);
        assert_eq!(hours("@every 6h", 4), 24);
        let all = [schedule("0 2 * * *", 7), schedule("30 1 1 * *", 12)];
        assert_eq!(retention_window(&all).unwrap(), "366d");
        assert_eq!(by_frequency(&all)[0].schedule, "0 2 * * *");
    }

    #[test]
    fn retention_age_does_not_shrink_when_keep_exceeds_sampled_ticks() {
        let age = |keep| retention_age(&schedule("0 0 29 2 *", keep)).unwrap();
        assert_eq!(age(1).as_secs(), 1461 * 86_400);
        assert!(age(20) > age(17));
    }

    #[test]
    fn jitter_of_stored_schedules_never_changes() {
        assert_eq!(jitter_offset("shop", "orders", 30), 6);
        assert_eq!(jitter_offset("payments", "ledger", 90), 2);
    }
}
