//! Holds all that a request asks the API server to one deadline. Each lookup has a limit of its own, but when the API
//! server is slow, those add up to more than the webhook's timeout, and the request would be admitted without a verdict.

use std::time::Duration;

use tokio::time::error::Elapsed;
use tokio::time::{Instant, timeout_at};

tokio::task_local! {
    static DEADLINE: Instant;
}

/// Handles a request whose lookups end at `deadline`.
pub(super) async fn scope<T>(deadline: Instant, handling: impl Future<Output = T>) -> T {
    DEADLINE.scope(deadline, handling).await
}

/// Returns the time at which a lookup with this limit must end.
pub(super) fn end_of(limit: Duration) -> Instant {
    let own = Instant::now() + limit;
    DEADLINE.try_with(|deadline| own.min(*deadline)).unwrap_or(own)
}

/// Awaits a lookup until its limit, or until the deadline of the request if that is earlier.
pub(super) async fn within<T>(
    limit: Duration,
    lookup: impl Future<Output = T>,
) -> Result<T, Elapsed> {
    timeout_at(end_of(limit), lookup).await
}

#[cfg(test)]
mod tests {
    use std::future::pending;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn lookups_together_end_at_the_deadline() {
        let started = Instant::now();
        let lookups = async {
            for _ in 0..3 {
                assert!(within(Duration::from_millis(600), pending::<()>()).await.is_err());
            }
        };
        scope(started + Duration::from_millis(750), lookups).await;
        assert_eq!(started.elapsed(), Duration::from_millis(750));
    }
}
