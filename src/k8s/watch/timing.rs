//! How long watches last, and when a kind is relisted.

use std::time::Duration;

use super::backoff;
use super::decode::Status;

/// How long a watch is asked to last, where bookmarks tell often enough that it is alive.
const LASTING: (Duration, Duration) = (Duration::from_mins(4), Duration::from_mins(5));
/// How long nothing may be heard. Bookmarks come every minute.
pub(super) const SILENCE: (Duration, Duration) = (Duration::from_secs(75), Duration::from_secs(90));

/// How long watches are asked to last, each a time between these two, so that all are heard of within the
/// bound. Where bookmarks come too seldom for that, watches are short: the API server sends one before a watch ends.
pub(super) fn lasting(bound: Duration) -> (Duration, Duration) {
    if bound > SILENCE.1 {
        return LASTING;
    }
    // Whole seconds, as the API server takes them; none means that it may choose.
    let seconds = |part: u32| Duration::from_secs((bound / part).as_secs().max(1));
    (seconds(4), seconds(2))
}

/// Returns the age at which a cache is relisted, early enough for the list to finish within `staleness`.
///
/// Only a list, an event or a bookmark shows that a cache is fresh. A watch that opens or ends cleanly does not: it does
/// the same after etcd was restored, and behind a proxy that drops events.
pub(super) fn refresh_age(staleness: Duration) -> Duration {
    let latest = staleness.mul_f64(0.7).min(SILENCE.1);
    backoff::between(staleness.mul_f64(0.6).min(SILENCE.0), latest)
}

/// Returns how long the API server asks a client to wait, up to a minute.
pub(super) fn retry_after(status: &Status) -> Duration {
    let seconds = status.details.as_ref().map(|it| it.retry_after_seconds);
    Duration::from_secs(seconds.unwrap_or(0).min(60))
}
