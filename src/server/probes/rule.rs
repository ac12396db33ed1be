//! Timing and failure thresholds of a probe.

use std::time::Duration;

use crate::api::experiment::probe::ProbeSpec;

/// Defaults for the interval, the timeout and the window length.
const DEFAULT_INTERVAL: Duration = Duration::from_secs(5);
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(2);
const DEFAULT_WINDOW: Duration = Duration::from_mins(1);
/// Default for the maximum percentage of failed attempts.
const DEFAULT_MAX_FAILED_PERCENT: u32 = 25;
/// Number of results needed for a meaningful rate, and of consecutive failures needed for a breach.
pub(super) const MIN_SAMPLES: u32 = 3;
/// Minimum interval, regardless of the spec.
const MIN_INTERVAL: Duration = Duration::from_millis(100);
/// Maximum backoff for a server that accepts connections but does not respond.
pub(super) const MAX_BACKOFF: Duration = Duration::from_secs(30);
/// Timeout for the preparation of an attempt, such as reading Secrets.
pub(super) const PREPARE_TIMEOUT: Duration = Duration::from_secs(10);

/// Timing and failure thresholds of a probe.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct ProbeRule {
    /// Time between attempts.
    pub(super) interval: Duration,
    /// Timeout of one attempt.
    pub(super) timeout: Duration,
    /// Length of the window over which the failure rate is computed.
    pub(super) window: Duration,
    /// Maximum percentage of failed attempts. `None` means no limit.
    pub(super) max_failed_percent: Option<u32>,
    /// Tolerance for out-of-bounds values. `None` unless this is a Prometheus probe.
    pub(super) tolerance: Option<Tolerance>,
}

/// Tolerance for a value that stays out of bounds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Tolerance {
    /// This many consecutive failures are a breach.
    Consecutive(u32),
    /// Failing for this long is a breach.
    For(Duration),
}

impl ProbeRule {
    pub(super) fn from_spec(probe: &ProbeSpec) -> Self {
        let interval = probe.interval.map_or(DEFAULT_INTERVAL, |it| it.0).max(MIN_INTERVAL);
        let query = probe.prometheus.as_ref();
        // Prometheus probes have their own threshold. The failure rate applies only if the spec
        // sets it.
        let default_percent = if query.is_some() { None } else { Some(DEFAULT_MAX_FAILED_PERCENT) };
        Self {
            interval,
            timeout: probe.timeout.map_or(DEFAULT_TIMEOUT.min(interval), |it| it.0),
            window: probe.over.map_or(DEFAULT_WINDOW, |it| it.0).max(interval),
            max_failed_percent: probe.max_failed_percent.or(default_percent),
            tolerance: query.map(|it| {
                let tolerance = it.lasting.map(|it| Tolerance::For(it.0));
                tolerance.unwrap_or(Tolerance::Consecutive(MIN_SAMPLES))
            }),
        }
    }

    /// Returns the number of results needed before the failure rate can be a breach.
    pub(super) fn min_samples(&self) -> usize {
        let capacity = self.window.as_millis() / self.interval.as_millis().max(1);
        let samples = capacity.clamp(1, u128::from(MIN_SAMPLES));
        usize::try_from(samples).unwrap_or(1)
    }

    /// Returns the age at which the latest result is stale and the probe's state is unknown.
    pub(super) fn stale_after(&self) -> Duration {
        let pause = self.interval.max(MAX_BACKOFF);
        pause.saturating_add(self.timeout).saturating_add(PREPARE_TIMEOUT)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::common::values::DurationString;

    #[test]
    fn default_timeout_is_capped_at_interval() {
        let frequent = ProbeSpec {
            interval: Some(DurationString(Duration::from_secs(1))),
            ..ProbeSpec::default()
        };
        assert_eq!(ProbeRule::from_spec(&frequent).timeout, Duration::from_secs(1));
        assert_eq!(ProbeRule::from_spec(&ProbeSpec::default()).timeout, DEFAULT_TIMEOUT);
    }
}
