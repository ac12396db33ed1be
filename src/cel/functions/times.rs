//! Timestamps and durations.

use jiff::Timestamp;
use jiff::civil::DateTime;

use super::elements::display_value;
use super::{Function, LiteralHandling, function};
use crate::base::calendar;
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::instant::{CivilTime, Instant};
use crate::cel::value::Value;

/// Expands to the signatures of a timestamp accessor, and optionally of the duration accessor with
/// the same name.
macro_rules! reads {
    ($name:literal $(, $duration:literal)?) => {
        &[
            concat!("<timestamp>.", $name, "() -> int"),
            concat!("<timestamp>.", $name, "(string) -> int"),
            $(concat!("<", $duration, ">.", $name, "() -> int"),)?
        ]
    };
}

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &[
            "timestamp(timestamp) -> timestamp",
            "timestamp(int) -> timestamp",
            "timestamp(string) -> timestamp",
        ],
        "Converts an RFC 3339 string or Unix seconds to a timestamp.",
        timestamp,
    )
    .with_examples(&[
        ("timestamp('2026-11-21T10:00:00+02:00') == timestamp('2026-11-21T08:00:00Z')", "true"),
        ("timestamp(0) == timestamp('1970-01-01T00:00:00Z')", "true"),
    ])
    .literal(LiteralHandling::Checked),
    function(
        &[
            "duration(duration) -> duration",
            "duration(int) -> duration",
            "duration(string) -> duration",
        ],
        "Parses a duration with the units h, m, s, ms, us and ns. As in Kubernetes, the int overload is declared but always fails.",
        duration,
    )
    .with_examples(&[
        ("duration('1h30m') == duration('90m')", "true"),
        ("duration('1.5s') > duration('1s')", "true"),
    ])
    .literal(LiteralHandling::Checked),
    function(
        reads!("getFullYear"),
        "The year of a timestamp, in UTC or the given time zone.",
        |args, budget| timestamp_field(args, budget, CivilTime::year),
    )
    .with_examples(&[("timestamp('2026-11-21T10:00:00Z').getFullYear()", "2026")]),
    function(
        reads!("getMonth"),
        "The month of a timestamp, in UTC or the given time zone; January is 0.",
        |args, budget| timestamp_field(args, budget, |at| i64::from(at.shifted().month()) - 1),
    )
    .with_examples(&[("timestamp('2026-11-21T10:00:00Z').getMonth()", "10")]),
    function(
        reads!("getDate"),
        "The one-based day of the month, in UTC or the given time zone.",
        |args, budget| timestamp_field(args, budget, |at| at.shifted().day().into()),
    )
    .with_examples(&[("timestamp('2026-11-21T10:00:00Z').getDate()", "21")]),
    function(
        reads!("getDayOfMonth"),
        "The zero-based day of the month, in UTC or the given time zone.",
        |args, budget| timestamp_field(args, budget, |at| i64::from(at.shifted().day()) - 1),
    )
    .with_examples(&[("timestamp('2026-11-21T10:00:00Z').getDayOfMonth()", "20")]),
    function(
        reads!("getDayOfYear"),
        "The zero-based day of the year, in UTC or the given time zone.",
        |args, budget| timestamp_field(args, budget, |at| i64::from(at.shifted().day_of_year()) - 1),
    )
    .with_examples(&[("timestamp('2026-02-01T10:00:00Z').getDayOfYear()", "31")]),
    function(
        reads!("getDayOfWeek"),
        "The day of the week, in UTC or the given time zone; Sunday is 0.",
        |args, budget| {
            timestamp_field(args, budget, |at| at.shifted().weekday().to_sunday_zero_offset().into())
        },
    )
    .with_examples(&[("timestamp('2026-11-21T10:00:00Z').getDayOfWeek()", "6")]),
    function(
        reads!("getHours", "duration"),
        "The hour of a timestamp, in UTC or the given time zone, or the total hours of a duration.",
        |args, budget| timestamp_or_duration_field(args, budget, 3_600_000_000_000, DateTime::hour),
    )
    .with_examples(&[
        ("timestamp('2026-11-21T10:00:00Z').getHours('Europe/Prague')", "11"),
        ("timestamp('2026-11-21T10:00:00Z').getHours('-02:30')", "7"),
        ("duration('90m').getHours()", "1"),
    ]),
    function(
        reads!("getMinutes", "duration"),
        "The minute of a timestamp, in UTC or the given time zone, or the total minutes of a duration.",
        |args, budget| timestamp_or_duration_field(args, budget, 60_000_000_000, DateTime::minute),
    )
    .with_examples(&[
        ("timestamp('2026-11-21T10:20:30Z').getMinutes()", "20"),
        ("duration('90m').getMinutes()", "90"),
    ]),
    function(
        reads!("getSeconds", "duration"),
        "The second of a timestamp, in UTC or the given time zone, or the total seconds of a duration.",
        |args, budget| timestamp_or_duration_field(args, budget, 1_000_000_000, DateTime::second),
    )
    .with_examples(&[
        ("timestamp('2026-11-21T10:20:30Z').getSeconds()", "30"),
        ("duration('90m').getSeconds()", "5400"),
    ]),
    function(
        reads!("getMilliseconds", "duration"),
        "The millisecond of a timestamp, or the total milliseconds of a duration.",
        milliseconds,
    )
    .with_examples(&[
        ("timestamp('2026-11-21T10:20:30.125Z').getMilliseconds()", "125"),
        ("duration('1.5s').getMilliseconds()", "1500"),
    ]),
];

fn timestamp<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let instant = match args {
        [Value::Timestamp(same)] => Some(*same),
        [Value::Int(seconds)] => Instant::from_unix(*seconds, 0),
        [Value::String(text)] => {
            budget.charge_bytes(text.len())?;
            Instant::parse(text)
        }
        _ => return Err(EvalError::Unfit),
    };
    instant.map(Value::Timestamp).ok_or_else(|| {
        let input: String = args.iter().map(display_value).collect();
        eval_error(format!(
            "{input} is not a timestamp in the years 1 to 9999, such as \"2026-11-21T10:00:00Z\""
        ))
    })
}

fn duration<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::Duration(nanos)] => Ok(Value::Duration(*nanos)),
        // Kubernetes declares this overload but does not implement it.
        [Value::Int(number)] => Err(eval_error(format!(
            "{number} is not a duration; use a string with a unit, such as \"90s\""
        ))),
        [Value::String(text)] => {
            budget.charge_bytes(text.len())?;
            match calendar::parse_go_duration(text) {
                Ok(duration) => Ok(Value::Duration(duration.nanoseconds())),
                Err(error) => Err(eval_error(error.to_string())),
            }
        }
        _ => Err(EvalError::Unfit),
    }
}

/// Returns the civil time of the timestamp argument, in UTC or the given time zone.
fn civil_time(args: &[Value<'_>], budget: &mut CostBudget) -> Result<CivilTime, EvalError> {
    match args {
        [Value::Timestamp(instant)] => Ok(instant.to_civil(0)),
        [Value::Timestamp(instant), Value::String(zone)] => {
            budget.charge_bytes(zone.len())?;
            Ok(instant.to_civil(zone_offset(zone, *instant)?))
        }
        _ => Err(EvalError::Unfit),
    }
}

/// Returns a time zone's offset at `at`, in seconds east of UTC. `zone` is a name, or hours and
/// minutes.
fn zone_offset(zone: &str, at: Instant) -> Result<i32, EvalError> {
    if zone.is_empty() {
        return Ok(0);
    }
    if let Some((hours, minutes)) = zone.split_once(':') {
        let east = fixed_offset(hours, minutes);
        return east.ok_or_else(|| {
            let zone = display_value(&Value::text(zone));
            eval_error(format!("{zone} is not a UTC offset such as \"+02:00\""))
        });
    }
    let zone = calendar::zone(zone).map_err(|error| eval_error(error.to_string()))?;
    let at = Timestamp::from_second(at.seconds()).unwrap_or(Timestamp::MAX);
    Ok(zone.to_offset(at).seconds())
}

/// Parses optionally signed hours and minutes into an offset in seconds.
fn fixed_offset(hours: &str, minutes: &str) -> Option<i32> {
    let (count, minutes): (i32, i32) = (hours.parse().ok()?, minutes.parse().ok()?);
    let in_range = (-24..=24).contains(&count) && (0..60).contains(&minutes);
    let minutes = if hours.starts_with('-') { -minutes } else { minutes };
    in_range.then_some((count * 60 + minutes) * 60)
}

fn timestamp_field<'a>(
    args: &[Value<'a>],
    budget: &mut CostBudget,
    read: fn(&CivilTime) -> i64,
) -> EvalResult<'a> {
    civil_time(args, budget).map(|civil| Value::Int(read(&civil)))
}

fn timestamp_or_duration_field<'a>(
    args: &[Value<'a>],
    budget: &mut CostBudget,
    unit: i64,
    read: fn(DateTime) -> i8,
) -> EvalResult<'a> {
    if let [Value::Duration(nanos)] = args {
        return Ok(Value::Int(total_units(*nanos, unit)));
    }
    let civil = civil_time(args, budget)?;
    Ok(Value::Int(read(civil.shifted()).into()))
}

/// Returns the number of complete units in `nanos`. Like Go it goes through a float, so a value
/// just below the next unit can round up.
#[expect(
    clippy::cast_precision_loss,
    clippy::cast_possible_truncation,
    reason = "Go computes this in floats"
)]
fn total_units(nanos: i64, unit: i64) -> i64 {
    let units = nanos / unit;
    let rest = nanos % unit;
    (units as f64 + rest as f64 / unit as f64) as i64
}

fn milliseconds<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::Duration(nanos)] => Ok(Value::Int(nanos / 1_000_000)),
        [Value::Timestamp(instant), ..] => {
            civil_time(args, budget)?;
            Ok(Value::Int(i64::from(instant.nanos() / 1_000_000)))
        }
        _ => Err(EvalError::Unfit),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Calls a function of this library.
    fn call<'a>(name: &str, args: &[Value<'a>]) -> EvalResult<'a> {
        let named = |row: &&Function| {
            row.signatures.iter().all(|signature| signature.contains(&format!("{name}(")))
        };
        let row = FUNCTIONS.iter().find(named).expect(name);
        (row.run)(args, &mut CostBudget::new(1_000))
    }

    fn read(name: &str, time: &str, zone: &str) -> Option<i64> {
        let time = Value::Timestamp(Instant::parse(time).expect(time));
        let args = [time, Value::text(zone.to_owned())];
        let args = if zone.is_empty() { &args[..1] } else { &args[..] };
        match call(name, args) {
            Ok(Value::Int(number)) => Some(number),
            _ => None,
        }
    }

    #[test]
    fn timestamp_accessors_work_in_utc_and_time_zones() {
        let evening = "2009-02-13T23:31:30Z";
        let first = "0001-01-01T00:00:00Z";
        let dawn = "2009-02-13T02:00:00Z";
        let last = "9999-12-31T23:59:59Z";
        for (name, time, zone, number) in [
            ("getFullYear", evening, "", 2009),
            ("getFullYear", evening, "-09:30", 2009),
            ("getFullYear", first, "-02:00", 0),
            ("getFullYear", last, "+00:01", 10_000),
            ("getMonth", evening, "UTC", 1),
            ("getDate", evening, "Australia/Sydney", 14),
            ("getDayOfMonth", evening, "US/Central", 12),
            ("getDayOfMonth", evening, "+11:00", 13),
            ("getDayOfMonth", dawn, "-02:30", 11),
            ("getDayOfMonth", dawn, "America/St_Johns", 11),
            ("getDayOfWeek", evening, "", 5),
            ("getDayOfWeek", first, "", 1),
            ("getDayOfWeek", last, "", 5),
            ("getDayOfYear", evening, "US/Central", 43),
            ("getDayOfYear", last, "", 364),
            ("getHours", evening, "02:00", 1),
            ("getHours", first, "-02:00", 22),
            ("getHours", first, "America/New_York", 19),
            ("getHours", last, "Europe/Prague", 0),
            ("getHours", "2026-10-25T00:30:00Z", "Europe/Prague", 2),
            ("getHours", "2026-10-25T01:30:00Z", "Europe/Prague", 2),
            ("getHours", "2026-11-21T10:20:30+02:00", "", 8),
            ("getMinutes", evening, "Asia/Kathmandu", 16),
            ("getSeconds", evening, "-00:00", 30),
            ("getMilliseconds", "2009-02-13T23:31:20.123456789Z", "", 123),
        ] {
            assert_eq!(read(name, time, zone), Some(number), "{time} {name} {zone}");
        }
    }

    #[test]
    fn invalid_time_zone_is_an_error() {
        for zone in
            ["Nope/Zone", "utc", "Local", ":", "+02:", ":30", "+02:60", "+02:-1", "+99:00", "a:b"]
        {
            assert_eq!(read("getHours", "2026-11-21T10:00:00Z", zone), None, "{zone}");
        }
    }

    #[test]
    fn duration_accessors_return_totals() {
        let count = |name, nanos| match call(name, &[Value::Duration(nanos)]) {
            Ok(Value::Int(number)) => number,
            other => panic!("{other:?}"),
        };
        assert_eq!(count("getHours", 5_400_000_000_000), 1);
        assert_eq!(count("getMinutes", 5_400_000_000_000), 90);
        assert_eq!(count("getSeconds", -2_900_000_000), -2);
        assert_eq!(count("getMilliseconds", -2_900_000_000), -2_900);
        // As in Go, totals are computed in floats, which cannot represent durations this long
        // exactly. The second one therefore rounds up.
        assert_eq!(count("getSeconds", i64::MAX), 9_223_372_036);
        assert_eq!(count("getSeconds", 8_589_934_592_999_999_999), 8_589_934_593);
    }

    #[test]
    fn timestamp_and_duration_validate_their_input() {
        let converts = |name, value| call(name, &[value]).is_ok();
        for (seconds, valid) in [
            (-62_135_596_801, false),
            (-62_135_596_800, true),
            (253_402_300_799, true),
            (253_402_300_800, false),
        ] {
            assert_eq!(converts("timestamp", Value::Int(seconds)), valid, "{seconds}");
        }
        assert!(!converts("timestamp", Value::text("2026-11-21")));
        assert!(!converts("timestamp", Value::Double(0.0)));
        for text in ["", "1", "1d", "1h ", "9999999h", "-320000000000s"] {
            assert!(!converts("duration", Value::text(text)), "{text}");
        }
        let nanos = call("duration", &[Value::text("-1.5h")]);
        assert!(matches!(nanos, Ok(Value::Duration(-5_400_000_000_000))));
    }

    #[test]
    fn errors_quote_the_input() {
        let error = call("timestamp", &[Value::text("soon")]).unwrap_err().to_string();
        assert!(error.starts_with("\"soon\" is not a timestamp"), "{error}");
        let error = call("duration", &[Value::text("1d")]).unwrap_err().to_string();
        assert!(error.starts_with("\"1d\" is not a duration"), "{error}");
    }
}
