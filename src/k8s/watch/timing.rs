//! Watch timeouts and relist timing.

use std::time::Duration;

use super::backoff;
use super::decode::Status;

/// Range of `timeoutSeconds` when periodic bookmarks are frequent enough to keep the cache fresh.
const WATCH_TIMEOUT: (Duration, Duration) = (Duration::from_mins(4), Duration::from_mins(5));
/// Range of the time for which a watch may be silent. Bookmarks arrive every minute.
pub(super) const MAX_SILENCE: (Duration, Duration) =
    (Duration::from_secs(75), Duration::from_secs(90));

/// Returns the range of `timeoutSeconds` that keeps every cache within `staleness`. If periodic
/// bookmarks are too rare for that, watches are short, because the API server sends a bookmark
/// before it ends a watch.
pub(super) fn watch_timeout(staleness: Duration) -> (Duration, Duration) {
    if staleness > MAX_SILENCE.1 {
        return WATCH_TIMEOUT;
    }
    // The API server takes whole seconds, and zero would let it choose the timeout.
    let seconds = |divisor: u32| Duration::from_secs((staleness / divisor).as_secs().max(1));
    (seconds(4), seconds(2))
}

/// Returns the age at which a cache is relisted, early enough for the list to finish within `staleness`.
///
/// Only a list, an event or a bookmark shows that a cache is fresh. A watch that opens or ends cleanly does not: it does
/// the same after etcd was restored, and behind a proxy that drops events.
pub(super) fn refresh_age(staleness: Duration) -> Duration {
    let latest = staleness.mul_f64(0.7).min(MAX_SILENCE.1);
    backoff::between(staleness.mul_f64(0.6).min(MAX_SILENCE.0), latest)
}

/// Returns how long the API server asks a client to wait, up to a minute.
pub(super) fn retry_after(status: &Status) -> Duration {
    let seconds = status.details.as_ref().map(|it| it.retry_after_seconds);
    Duration::from_secs(seconds.unwrap_or(0).min(60))
}
