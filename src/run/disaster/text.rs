//! Reads values as people write them, with ranges and remarks.

use std::time::Duration;

use crate::base::calendar::parse_duration;

/// Removes a remark in brackets from the end.
pub(super) fn without_remark(text: &str) -> &str {
    text.split_once(" (").map_or(text, |(value, _)| value).trim()
}

/// Returns a level such as `High`. Of one that changes, as in `Low → Medium`, it returns the last.
pub(super) fn level(text: &str) -> &str {
    without_remark(text).rsplit(['→', '>']).next().unwrap_or_default().trim()
}

/// Parses a loosely written duration: `15m`, `15 minutes`, `< 2 min`. Of a range, it returns the upper end.
pub(super) fn parse_loose_duration(text: &str) -> Option<Duration> {
    let text = without_remark(text).rsplit(['<', '≤', '~', '=']).next()?.trim();
    let range =
        text.split_once(['–', '—', '-']).filter(|(low, _)| low.starts_with(char::is_numeric));
    let text = range.map_or(text, |(_, high)| high.trim());
    let compact: String = text.split_whitespace().collect();
    if let Ok(duration) = parse_duration(&compact) {
        return Some(duration);
    }
    let end = text.find(|it: char| !it.is_ascii_digit())?;
    let (number, unit) = text.split_at(end);
    let seconds = match unit.trim().trim_end_matches('s') {
        "sec" | "second" => 1,
        "min" | "minute" => 60,
        "hour" | "hr" => 3_600,
        "day" | "d" => 86_400,
        _ => return None,
    };
    let number: u64 = number.parse().ok()?;
    Some(Duration::from_secs(number.saturating_mul(seconds)))
}
