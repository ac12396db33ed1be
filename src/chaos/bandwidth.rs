//! Parses bandwidth rates in the notation of chaos tools.

/// Rate in bits per second below which no useful traffic passes, so that a pod counts as cut off.
const MIN_USABLE_RATE: u64 = 64_000;

/// Units in bits per second. `bps` means bytes. Chaos Mesh scales those by 1,024, so its rates are
/// slightly higher.
const UNITS: &[(&str, u64)] = &[
    ("", 1),
    ("bit", 1),
    ("kbit", 1_000),
    ("mbit", 1_000_000),
    ("gbit", 1_000_000_000),
    ("tbit", 1_000_000_000_000),
    ("bps", 8),
    ("kbps", 8_000),
    ("mbps", 8_000_000),
    ("gbps", 8_000_000_000),
    ("tbps", 8_000_000_000_000),
];

/// Whether a pod limited to this rate is cut off; `None` if the rate cannot be parsed.
pub(super) fn cuts_off(rate: &str) -> Option<bool> {
    let rate = rate.trim().to_ascii_lowercase();
    let unit = rate.trim_start_matches(|c: char| c.is_ascii_digit());
    let number: u64 = rate.strip_suffix(unit)?.parse().ok()?;
    let (_, factor) = UNITS.iter().find(|(name, _)| *name == unit.trim_start())?;
    Some(number.saturating_mul(*factor) < MIN_USABLE_RATE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rate_below_64_kbit_cuts_off_in_any_unit() {
        let rows = [
            ("0bps", Some(true)),
            ("1kbit", Some(true)),
            ("63999", Some(true)),
            ("64kbit", Some(false)),
            ("7 KBps", Some(true)),
            ("8kbps", Some(false)),
            ("1tbps", Some(false)),
            ("", None),
            ("mbps", None),
            ("-1mbps", None),
            ("1.5mbps", None),
            ("1mb", None),
        ];
        for (rate, expected) in rows {
            assert_eq!(cuts_off(rate), expected, "{rate}");
        }
    }
}
