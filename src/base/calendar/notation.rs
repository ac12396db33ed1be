//! Schedule syntax: an optional time zone prefix, then a descriptor or cron fields.

use jiff::tz::TimeZone;
use thiserror::Error;

use super::duration::{DurationError, parse_go_duration};
use super::field::{CronExpression, InvalidItem};
use super::zone::{UnknownZone, zone};

/// Variant of cron syntax that a schedule uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dialect {
    /// Five fields: CronJob, Argo, most operators.
    Standard,
    /// Five or six fields, seconds first, day of week last and optional.
    Seconds,
    /// Five fields, or six with seconds first.
    ChaosMesh,
    /// firebreak's own syntax: five fields and no time zone prefix. A fixed time fires exactly once
    /// across a clock change.
    Ours,
}

/// Error from parsing a schedule.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum ScheduleError {
    /// The number of fields is wrong for the dialect.
    #[error("schedule {text:?} has {found} fields, but must have {accepted}")]
    FieldCount {
        /// The input.
        text: String,
        /// Number of fields in the input.
        found: usize,
        /// Description of the accepted fields.
        accepted: &'static str,
    },
    /// An item of a field is invalid.
    #[error("schedule {text:?}: {field} {item:?} {why}; use {accepted}")]
    Field {
        /// The input.
        text: String,
        /// Name of the field.
        field: &'static str,
        /// The invalid item.
        item: String,
        /// Reason that the item is invalid.
        why: &'static str,
        /// Description of the accepted values.
        accepted: String,
    },
    /// The `@` descriptor is unknown.
    #[error(
        "schedule {0:?} is not a known descriptor; use @yearly, @annually, @monthly, @weekly, @daily, @midnight, @hourly or @every <duration>"
    )]
    Descriptor(String),
    /// `@every` is not followed by a valid duration.
    #[error("schedule {text:?}: {source}")]
    Every {
        /// The input.
        text: String,
        /// Error from parsing the duration.
        source: DurationError,
    },
    /// Nothing follows the time zone prefix.
    #[error("schedule {0:?} has only a time zone; a space and a schedule must follow")]
    OnlyZone(String),
    /// The prefix names an unknown time zone.
    #[error("schedule {text:?}: {source}")]
    Zone {
        /// The input.
        text: String,
        /// Error from looking up the time zone.
        source: UnknownZone,
    },
    /// A time zone prefix is used although the zone has its own field.
    #[error("schedule {0:?} must not include a time zone; use five fields and set timeZone")]
    Prefixed(String),
}

/// A parsed schedule, without its time zone.
pub(super) enum ParsedSchedule {
    Interval { seconds: i64 },
    Fields(Box<CronExpression>),
}

/// Descriptors and their equivalent six fields.
const DESCRIPTORS: [(&str, [&str; 6]); 7] = [
    ("@yearly", ["0", "0", "0", "1", "1", "*"]),
    ("@annually", ["0", "0", "0", "1", "1", "*"]),
    ("@monthly", ["0", "0", "0", "1", "*", "*"]),
    ("@weekly", ["0", "0", "0", "*", "*", "0"]),
    ("@daily", ["0", "0", "0", "*", "*", "*"]),
    ("@midnight", ["0", "0", "0", "*", "*", "*"]),
    ("@hourly", ["0", "0", "*", "*", "*", "*"]),
];

/// Parses a schedule and returns it with its time zone.
pub(super) fn parse(
    text: &str,
    dialect: Dialect,
    default_zone: &TimeZone,
) -> Result<(ParsedSchedule, TimeZone), ScheduleError> {
    let (body, zone) = match split_zone_prefix(text)? {
        Some(_) if dialect == Dialect::Ours => {
            return Err(ScheduleError::Prefixed(text.to_owned()));
        }
        Some((name, body)) => (
            body,
            resolve_zone(name, default_zone)
                .map_err(|source| ScheduleError::Zone { text: text.to_owned(), source })?,
        ),
        None if dialect == Dialect::Ours => (text.trim(), default_zone.clone()),
        None => (text, default_zone.clone()),
    };
    let parsed = if body.starts_with('@') {
        parse_descriptor(body)
    } else {
        parse_expression(body, dialect)
    };
    Ok((parsed?, zone))
}

/// Splits off a time zone prefix. Returns the zone name and the rest of the input.
fn split_zone_prefix(text: &str) -> Result<Option<(&str, &str)>, ScheduleError> {
    let Some(rest) = text.strip_prefix("TZ=").or_else(|| text.strip_prefix("CRON_TZ=")) else {
        return Ok(None);
    };
    // robfig/cron panics if there is no space.
    let (name, body) =
        rest.split_once(' ').ok_or_else(|| ScheduleError::OnlyZone(text.to_owned()))?;
    Ok(Some((name, body.trim())))
}

/// Looks up a time zone, including the special names that Go accepts in addition to IANA names.
fn resolve_zone(name: &str, default_zone: &TimeZone) -> Result<TimeZone, UnknownZone> {
    match name {
        "" => Ok(TimeZone::UTC),
        "Local" => Ok(default_zone.clone()),
        name => zone(name),
    }
}

fn parse_descriptor(text: &str) -> Result<ParsedSchedule, ScheduleError> {
    if let Some(duration) = text.strip_prefix("@every ") {
        let to_error = |source| ScheduleError::Every { text: text.to_owned(), source };
        let duration = parse_go_duration(duration).map_err(to_error)?.nanoseconds();
        // The interval is truncated to whole seconds, with a minimum of one.
        return Ok(ParsedSchedule::Interval { seconds: (duration / 1_000_000_000).max(1) });
    }
    let entry = DESCRIPTORS.into_iter().find(|(name, _)| *name == text);
    let (_, fields) = entry.ok_or_else(|| ScheduleError::Descriptor(text.to_owned()))?;
    parse_fields(text, fields)
}

fn parse_expression(text: &str, dialect: Dialect) -> Result<ParsedSchedule, ScheduleError> {
    let tokens: Vec<&str> = text.split_whitespace().collect();
    let fields = match (dialect, tokens.as_slice()) {
        (Dialect::Seconds, &[second, minute, hour, day, month]) => {
            [second, minute, hour, day, month, "*"]
        }
        (_, &[minute, hour, day, month, weekday]) => ["0", minute, hour, day, month, weekday],
        (Dialect::Seconds | Dialect::ChaosMesh, &[second, minute, hour, day, month, weekday]) => {
            [second, minute, hour, day, month, weekday]
        }
        (_, tokens) => {
            return Err(ScheduleError::FieldCount {
                text: text.to_owned(),
                found: tokens.len(),
                accepted: dialect.accepted_fields(),
            });
        }
    };
    parse_fields(text, fields)
}

fn parse_fields(text: &str, fields: [&str; 6]) -> Result<ParsedSchedule, ScheduleError> {
    match CronExpression::parse(fields) {
        Ok(fields) => Ok(ParsedSchedule::Fields(Box::new(fields))),
        Err(InvalidItem { item, field, reason: why, accepted }) => {
            Err(ScheduleError::Field { text: text.to_owned(), field, item, why, accepted })
        }
    }
}

impl Dialect {
    fn accepted_fields(self) -> &'static str {
        match self {
            Self::Standard | Self::Ours => "five (minute, hour, day of month, month, day of week)",
            Self::Seconds => "five or six (second, minute, hour, day of month, month, day of week)",
            Self::ChaosMesh => {
                "five (minute, hour, day of month, month, day of week), or six with seconds first"
            }
        }
    }
}
