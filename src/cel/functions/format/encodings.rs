//! The `uuid`, `byte`, `date` and `datetime` formats.

use jiff::civil::Date;

/// Validates a UUID of any version, with or without dashes.
pub(super) fn uuid(text: &str) -> Vec<String> {
    error_unless(is_uuid(text), "does not match the UUID format")
}

/// Validates base64.
pub(super) fn byte(text: &str) -> Vec<String> {
    error_unless(is_base64(text), "invalid base64")
}

/// Validates a date.
pub(super) fn date(text: &str) -> Vec<String> {
    error_unless(is_date(text), "invalid date")
}

/// Validates a timestamp.
pub(super) fn datetime(text: &str) -> Vec<String> {
    error_unless(is_datetime(text), "invalid datetime")
}

fn error_unless(valid: bool, message: &str) -> Vec<String> {
    if valid { Vec::new() } else { vec![message.to_owned()] }
}

fn is_uuid(text: &str) -> bool {
    let hex = |part: &str| part.bytes().all(|byte| byte.is_ascii_hexdigit());
    let mut rest = text;
    for length in [8, 4, 4, 4] {
        rest = match rest.split_at_checked(length) {
            Some((part, more)) if hex(part) => more.strip_prefix('-').unwrap_or(more),
            _ => return false,
        };
    }
    rest.len() == 12 && hex(rest)
}

fn is_base64(text: &str) -> bool {
    let padded = text.strip_suffix('=').unwrap_or(text);
    let digits = padded.strip_suffix('=').unwrap_or(padded);
    let in_alphabet = |byte: u8| byte.is_ascii_alphanumeric() || b"+/".contains(&byte);
    !text.is_empty() && text.len().is_multiple_of(4) && digits.bytes().all(in_alphabet)
}

fn is_date(text: &str) -> bool {
    let parts: Vec<_> = text.split('-').collect();
    let [year, month, day] = parts[..] else {
        return false;
    };
    match (number(year, 4), number(month, 2), number(day, 2)) {
        (Some(year), Some(month), Some(day)) => Date::new(year, month, day).is_ok(),
        _ => false,
    }
}

/// Whether `text` is a date, `T` and a time. As in Kubernetes, anything after a second `T` is
/// ignored.
fn is_datetime(text: &str) -> bool {
    let lower = text.to_ascii_lowercase();
    let mut parts = lower.split('t');
    parts.next().is_some_and(is_date) && parts.next().is_some_and(is_time)
}

/// Whether `text` is a time with a zone, such as `10:00:00z` or `10:00:00.5+01:00`.
fn is_time(text: &str) -> bool {
    let Some((clock, rest)) = text.split_at_checked(8) else {
        return false;
    };
    let parts: Vec<_> = clock.split(':').map(|part| number::<u8>(part, 2)).collect();
    let [Some(hour), Some(minute), Some(second)] = parts[..] else {
        return false;
    };
    hour < 24 && minute < 60 && second < 60 && is_fraction_and_zone(rest)
}

fn is_fraction_and_zone(text: &str) -> bool {
    let fraction = match text.strip_suffix('z') {
        Some(fraction) => Some(fraction),
        None => text
            .len()
            .checked_sub(6)
            .and_then(|at| text.split_at_checked(at))
            .and_then(|(fraction, zone)| is_offset(zone).then_some(fraction)),
    };
    fraction.is_some_and(is_fraction)
}

/// Whether `text` is empty, or is any character except a newline followed by digits.
fn is_fraction(text: &str) -> bool {
    let mut chars = text.chars();
    match chars.next() {
        None => true,
        Some('\n') => false,
        Some(_) => {
            let digits = chars.as_str();
            !digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_digit())
        }
    }
}

fn is_offset(text: &str) -> bool {
    let parts = text.strip_prefix(['+', '-']).and_then(|offset| offset.split_once(':'));
    parts.is_some_and(|(hours, minutes)| {
        number::<u8>(hours, 2).is_some() && number::<u8>(minutes, 2).is_some()
    })
}

/// Parses a number of exactly `digits` digits.
fn number<N: std::str::FromStr>(text: &str, digits: usize) -> Option<N> {
    let valid = text.len() == digits && text.bytes().all(|digit| digit.is_ascii_digit());
    valid.then(|| text.parse().ok()).flatten()
}
