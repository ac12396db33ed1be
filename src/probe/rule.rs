//! Timing and failure thresholds of a probe.

use std::time::Duration;

use crate::run::spec::probe::ProbeSpec;

/// Defaults for the interval, the timeout and the window length.
const INTERVAL: Duration = Duration::from_secs(5);
const TIMEOUT: Duration = Duration::from_secs(2);
const OVER: Duration = Duration::from_mins(1);
/// Default for the maximum percentage of failed attempts.
const SHARE: u32 = 25;
/// Number of results needed for a meaningful rate, and of consecutive failures needed for a breach.
pub(super) const ENOUGH: u32 = 3;
/// Minimum interval, regardless of the spec.
const OFTEN: Duration = Duration::from_millis(100);
/// Maximum backoff for a server that accepts connections but does not respond.
pub(super) const PAUSE: Duration = Duration::from_secs(30);
/// Timeout for the preparation of an attempt, such as reading Secrets.
pub(super) const BEFORE: Duration = Duration::from_secs(10);

/// Timing and failure thresholds of a probe.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Rule {
    /// Time between attempts.
    pub(super) interval: Duration,
    /// Timeout of one attempt.
    pub(super) timeout: Duration,
    /// Length of the window over which the failure rate is computed.
    pub(super) over: Duration,
    /// Maximum percentage of failed attempts. `None` means no limit.
    pub(super) share: Option<u32>,
    /// Tolerance for out-of-bounds values. `None` unless this is a Prometheus probe.
    pub(super) figure: Option<Lasting>,
}

/// Tolerance for a value that stays out of bounds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Lasting {
    /// This many consecutive failures are a breach.
    Answers(u32),
    /// Failing for this long is a breach.
    For(Duration),
}

impl Rule {
    pub(super) fn of(probe: &ProbeSpec) -> Self {
        let interval = probe.interval.map_or(INTERVAL, |it| it.0).max(OFTEN);
        let query = probe.prometheus.as_ref();
        // Prometheus probes have their own threshold. The failure rate applies only if the spec
        // sets it.
        let share = if query.is_some() { None } else { Some(SHARE) };
        Self {
            interval,
            timeout: probe.timeout.map_or(TIMEOUT.min(interval), |it| it.0),
            over: probe.over.map_or(OVER, |it| it.0).max(interval),
            share: probe.max_failed_percent.or(share),
            figure: query.map(|it| {
                let lasting = it.lasting.map(|it| Lasting::For(it.0));
                lasting.unwrap_or(Lasting::Answers(ENOUGH))
            }),
        }
    }

    /// Returns the number of results needed before the failure rate can be a breach.
    pub(super) fn enough(&self) -> usize {
        let fit = self.over.as_millis() / self.interval.as_millis().max(1);
        let enough = fit.clamp(1, u128::from(ENOUGH));
        usize::try_from(enough).unwrap_or(1)
    }

    /// Returns the age at which the latest result is stale and the probe's state is unknown.
    pub(super) fn stale(&self) -> Duration {
        let pause = self.interval.max(PAUSE);
        pause.saturating_add(self.timeout).saturating_add(BEFORE)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::policy::spec::values::Span;

    #[test]
    fn answers_may_take_no_longer_than_it_takes_to_ask_again() {
        let often = ProbeSpec {
            interval: Some(Span(Duration::from_secs(1))),
            ..ProbeSpec::default()
        };
        assert_eq!(Rule::of(&often).timeout, Duration::from_secs(1));
        assert_eq!(Rule::of(&ProbeSpec::default()).timeout, TIMEOUT);
    }
}
