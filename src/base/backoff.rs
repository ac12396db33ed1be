//! Delays that double with each failure.

use std::time::Duration;

use backon::{BackoffBuilder as _, ExponentialBuilder};

/// Number of doublings after which every delay has reached its maximum.
const MAX_DOUBLINGS: u32 = 64;

/// Returns the delay before a retry: `first`, doubled for each earlier retry, and at most `max`.
/// Callers add the jitter that they need.
pub(crate) fn exponential_delay(first: Duration, max: Duration, earlier_retries: u32) -> Duration {
    let backoff = ExponentialBuilder::new().with_min_delay(first).with_max_delay(max);
    let position = earlier_retries.min(MAX_DOUBLINGS) as usize;
    backoff.without_max_times().build().nth(position).unwrap_or(max)
}
