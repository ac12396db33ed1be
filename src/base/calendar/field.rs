//! Parsing of cron fields. The syntax is that of robfig/cron, by Rob Figueiredo.

use jiff::civil::Date;

/// Names accepted in place of numbers, in order from the field's minimum value.
const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
const WEEKDAYS: [&str; 7] = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"];

/// Allowed values of one field.
struct Bounds {
    name: &'static str,
    min: u64,
    max: u64,
    names: &'static [&'static str],
}

/// Bounds of the six fields, in the order they appear in an expression.
const BOUNDS: [Bounds; 6] = [
    Bounds { name: "second", min: 0, max: 59, names: &[] },
    Bounds { name: "minute", min: 0, max: 59, names: &[] },
    Bounds { name: "hour", min: 0, max: 23, names: &[] },
    Bounds { name: "day of month", min: 1, max: 31, names: &[] },
    Bounds { name: "month", min: 1, max: 12, names: &MONTHS },
    Bounds { name: "day of week", min: 0, max: 6, names: &WEEKDAYS },
];

/// Error from parsing one comma-separated item of a field.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct InvalidItem {
    pub(super) item: String,
    pub(super) field: &'static str,
    pub(super) reason: &'static str,
    pub(super) accepted: String,
}

/// The set of values that one cron field matches.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct CronField {
    /// Bit n is set if the field matches n.
    bits: u64,
    /// Whether the field is a `*` or `?` without a step, and so unrestricted.
    star: bool,
}

impl CronField {
    pub(super) fn contains(self, value: i8) -> bool {
        u32::try_from(value).ok().and_then(|value| self.bits.checked_shr(value)).unwrap_or(0) & 1
            == 1
    }

    pub(super) fn values(self) -> impl Iterator<Item = i64> {
        (0..64).filter(move |value| self.bits >> value & 1 == 1)
    }

    pub(super) fn is_empty(self) -> bool {
        self.bits == 0
    }

    pub(super) fn is_star(self) -> bool {
        self.star
    }

    pub(super) fn first(self) -> i64 {
        i64::from(self.bits.trailing_zeros())
    }

    pub(super) fn last(self) -> i64 {
        63 - i64::from(self.bits.leading_zeros())
    }

    /// Returns the smallest difference between consecutive values, or `None` if there are fewer
    /// than two.
    pub(super) fn shortest_step(self) -> Option<i64> {
        self.values().zip(self.values().skip(1)).map(|(value, next)| next - value).min()
    }

    fn parse(text: &str, bounds: &Bounds) -> Result<Self, InvalidItem> {
        let mut field = Self { bits: 0, star: false };
        for item in text.split(',').filter(|item| !item.is_empty()) {
            let Self { bits, star } = parse_item(item, bounds).map_err(|reason| InvalidItem {
                item: item.to_owned(),
                field: bounds.name,
                reason,
                accepted: bounds.accepted(),
            })?;
            field.bits |= bits;
            field.star |= star;
        }
        Ok(field)
    }
}

impl Bounds {
    fn accepted(&self) -> String {
        let names = match (self.names.first(), self.names.last()) {
            (Some(first), Some(last)) => format!(" or {first}-{last}"),
            _ => String::new(),
        };
        format!(
            "*, numbers {}-{}{names}, ranges a-b, steps a-b/n, or a list of these",
            self.min, self.max
        )
    }

    fn parse_value(&self, text: &str) -> Result<u64, &'static str> {
        let name = text.to_ascii_lowercase();
        match (self.min..).zip(self.names).find(|(_, candidate)| **candidate == name) {
            Some((value, _)) => Ok(value),
            None => parse_number(text),
        }
    }
}

/// Parses one item: `*`, `a` or `a-b`, each with an optional `/n`. `a/n` runs from `a` to the
/// maximum.
fn parse_item(item: &str, bounds: &Bounds) -> Result<CronField, &'static str> {
    let (range, step) = match item.split_once('/') {
        Some((range, step)) => (range, Some(parse_number(step)?)),
        None => (item, None),
    };
    let (low, high) = match range.split_once('-') {
        Some((low, high)) => (low, Some(high)),
        None => (range, None),
    };
    // Anything after `*-` is ignored.
    let star = low == "*" || low == "?";
    let (start, end) = match high {
        _ if star => (bounds.min, bounds.max),
        Some(high) => (bounds.parse_value(low)?, bounds.parse_value(high)?),
        None if step.is_some() => (bounds.parse_value(low)?, bounds.max),
        None => bounds.parse_value(low).map(|value| (value, value))?,
    };
    let step = step.unwrap_or(1);
    if start < bounds.min || end > bounds.max {
        return Err("is out of range");
    }
    if start > end {
        return Err("starts after it ends");
    }
    if step == 0 {
        return Err("has a step of 0");
    }
    let step_by = usize::try_from(step).unwrap_or(usize::MAX);
    let bits = (start..=end).step_by(step_by).fold(0, |bits, value| bits | 1 << value);
    Ok(CronField { bits, star: star && step == 1 })
}

/// Parses a non-negative number as Go's `Atoi` does.
fn parse_number(text: &str) -> Result<u64, &'static str> {
    let number: i64 = text.parse().map_err(|_| "is not a number")?;
    u64::try_from(number).map_err(|_| "is negative")
}

/// The six fields of a cron expression, which match civil times.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct CronExpression {
    pub(super) second: CronField,
    pub(super) minute: CronField,
    pub(super) hour: CronField,
    pub(super) day: CronField,
    pub(super) month: CronField,
    pub(super) weekday: CronField,
    /// Whether the hour uses a wildcard or a step, so that it is periodic instead of a fixed time
    /// of day.
    pub(super) hour_is_periodic: bool,
}

impl CronExpression {
    /// Parses six fields, seconds first.
    pub(super) fn parse(texts: [&str; 6]) -> Result<Self, InvalidItem> {
        let [second, minute, hour, day, month, weekday] = &BOUNDS;
        let [seconds, minutes, hours, days, months, weekdays] = texts;
        Ok(Self {
            second: CronField::parse(seconds, second)?,
            minute: CronField::parse(minutes, minute)?,
            hour: CronField::parse(hours, hour)?,
            day: CronField::parse(days, day)?,
            month: CronField::parse(months, month)?,
            weekday: CronField::parse(weekdays, weekday)?,
            hour_is_periodic: hours.contains(['*', '?', '/']),
        })
    }

    /// Whether the date matches. If one day field is a star, the other alone decides. If both are
    /// restricted, a match of either is enough.
    pub(super) fn matches_date(&self, date: Date) -> bool {
        let day = self.day.contains(date.day());
        let weekday = self.weekday.contains(date.weekday().to_sunday_zero_offset());
        let both = self.day.star || self.weekday.star;
        self.month.contains(date.month()) && if both { day && weekday } else { day || weekday }
    }

    /// Whether any date and time can match. A list may be empty, and a day may not exist in the
    /// given months.
    pub(super) fn is_possible(&self) -> bool {
        let times = [self.second, self.minute, self.hour, self.month];
        if times.into_iter().any(CronField::is_empty) {
            return false;
        }
        let weekday = !self.weekday.is_empty();
        let day = self.day.star || self.has_calendar_day();
        if self.day.star || self.weekday.star { day && weekday } else { day || weekday }
    }

    fn has_calendar_day(&self) -> bool {
        // A leap year contains every possible date.
        const LEAP_YEAR: i16 = 2028;
        self.month.values().zip(std::iter::repeat(self.day.first())).any(|(month, first)| {
            let date =
                i8::try_from(month).and_then(|month| i8::try_from(first).map(|day| (month, day)));
            date.is_ok_and(|(month, day)| Date::new(LEAP_YEAR, month, day).is_ok())
        })
    }
}
