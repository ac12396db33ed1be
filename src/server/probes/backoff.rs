//! Slows a probe down while its server hangs.

use std::time::Duration;

use super::rule::MAX_BACKOFF;
use crate::base::backoff::exponential_delay;

/// Number of consecutive attempts that may hang before the probe backs off.
const HUNG_ATTEMPTS_BEFORE_BACKOFF: u32 = 10;

/// Returns the delay between the starts of two attempts. It backs off exponentially while a server
/// accepts sessions but does not respond, because each attempt may use up one of its few
/// connections. The first attempts keep the interval, so that a stall during a failover is measured
/// precisely.
pub(super) fn next_delay(interval: Duration, hung_attempts: u32) -> Duration {
    let hung_attempts = hung_attempts.saturating_sub(HUNG_ATTEMPTS_BEFORE_BACKOFF);
    exponential_delay(interval, MAX_BACKOFF.max(interval), hung_attempts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unresponsive_server_is_probed_with_backoff() {
        let seconds = Duration::from_secs;
        assert_eq!(next_delay(seconds(5), 10), seconds(5));
        assert_eq!(next_delay(seconds(5), 11), seconds(10));
        assert_eq!(next_delay(seconds(5), 13), MAX_BACKOFF);
        assert_eq!(next_delay(seconds(5), 4_000_000_000), MAX_BACKOFF);
        assert_eq!(next_delay(seconds(60), 12), seconds(60));
    }
}
