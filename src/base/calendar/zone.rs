//! Time zone lookup in the bundled database. A minimal image has no zoneinfo files, and a verdict
//! must not depend on the host that computes it.

use std::sync::LazyLock;

use jiff::tz::{TimeZone, TimeZoneDatabase};
use strsim::levenshtein;
use thiserror::Error;

/// The bundled database, which caches every zone it has parsed.
static ZONES: LazyLock<TimeZoneDatabase> = LazyLock::new(TimeZoneDatabase::bundled);

/// Longer names are not treated as typos.
const MAX_TYPO_LENGTH: usize = 40;

/// Error for an unknown time zone name.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("{name:?} is not a time zone; use an IANA name such as {hint:?}")]
pub struct UnknownZone {
    /// The name that was looked up.
    pub(crate) name: String,
    /// The most similar valid name.
    pub(crate) hint: String,
}

/// Looks up a time zone by IANA name. The name must match exactly, as it must for a zoneinfo file.
///
/// # Errors
///
/// Fails if there is no such zone. The error suggests the most similar name.
pub fn zone(name: &str) -> Result<TimeZone, UnknownZone> {
    match ZONES.get(name) {
        Ok(zone) if zone.iana_name() == Some(name) => Ok(zone),
        Ok(_) | Err(_) => Err(UnknownZone { name: name.to_owned(), hint: closest_name(name) }),
    }
}

/// Returns the zone name most similar to `name`, by edit distance to the full name or to its city.
fn closest_name(name: &str) -> String {
    if name.is_empty() || name.len() > MAX_TYPO_LENGTH {
        return "Europe/Prague".to_owned();
    }
    let name = name.to_ascii_lowercase().replace(' ', "_");
    let candidate = ZONES.available().map(|candidate| candidate.as_str().to_owned());
    candidate
        .min_by_key(|candidate| name_distance(&name, &candidate.to_ascii_lowercase()))
        .unwrap_or_default()
}

fn name_distance(name: &str, candidate: &str) -> usize {
    let city = candidate.rsplit('/').next().unwrap_or(candidate);
    levenshtein(name, candidate).min(levenshtein(name, city).saturating_add(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lookup_requires_the_exact_name() {
        for name in [
            "UTC",
            "Etc/UTC",
            "Europe/Prague",
            "America/New_York",
            "Asia/Kolkata",
            "US/Eastern",
            "GMT",
        ] {
            assert!(zone(name).is_ok(), "{name}");
        }
        for name in
            ["", "utc", "europe/prague", "Nope/Zone", "Etc/Unknown", "../etc/passwd", "+02:00"]
        {
            assert!(zone(name).is_err(), "{name}");
        }
    }

    #[test]
    fn unknown_zone_error_suggests_the_closest_name() {
        for (name, hint) in [
            ("europe/prague", "Europe/Prague"),
            ("Prague", "Europe/Prague"),
            ("Europe/Pragu", "Europe/Prague"),
            ("America/New York", "America/New_York"),
        ] {
            let error = zone(name).expect_err(name);
            assert_eq!(error.hint, hint);
            assert!(error.to_string().contains(&format!("{name:?}")));
        }
    }
}
