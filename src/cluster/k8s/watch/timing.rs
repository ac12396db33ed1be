//! Watch timeouts and relist timing.

use std::time::Duration;

use super::backoff::{self, DurationRange};
use super::decode::Status;

/// Range of `timeoutSeconds` when periodic bookmarks are frequent enough to keep the cache fresh.
const WATCH_TIMEOUT: DurationRange =
    DurationRange { min: Duration::from_mins(4), max: Duration::from_mins(5) };
/// Range of the time for which a watch may be silent. Bookmarks arrive every minute.
pub(super) const MAX_SILENCE: DurationRange =
    DurationRange { min: Duration::from_secs(75), max: Duration::from_secs(90) };

/// Returns the range of `timeoutSeconds` that keeps every cache within `staleness`. If periodic
/// bookmarks are too rare for that, watches are short, because the API server sends a bookmark
/// before it ends a watch.
pub(super) fn watch_timeout(staleness: Duration) -> DurationRange {
    if staleness > MAX_SILENCE.max {
        return WATCH_TIMEOUT;
    }
    // The API server takes whole seconds, and zero would let it choose the timeout.
    let seconds = |divisor: u32| Duration::from_secs((staleness / divisor).as_secs().max(1));
    DurationRange { min: seconds(4), max: seconds(2) }
}

/// Returns the age at which a cache is relisted, early enough for the list to finish within `staleness`.
///
/// Only a list, an event or a bookmark shows that a cache is fresh. A watch that opens or ends cleanly does not: it does
/// the same after etcd was restored, and behind a proxy that drops events.
pub(super) fn refresh_age(staleness: Duration) -> Duration {
    let latest = staleness.mul_f64(0.7).min(MAX_SILENCE.max);
    backoff::between(staleness.mul_f64(0.6).min(MAX_SILENCE.min), latest)
}

/// Returns how long the API server asks a client to wait, up to a minute.
pub(super) fn retry_after(status: &Status) -> Duration {
    let seconds = status.details.as_ref().map(|it| it.retry_after_seconds);
    Duration::from_secs(seconds.unwrap_or(0).min(60))
}
