//! Sliding window of probe results. It evaluates to good, breached, not yet good, or unknown.

use std::collections::VecDeque;

use tokio::time::Instant;

use super::rule::{MIN_SAMPLES, ProbeRule, Tolerance};
use crate::api::experiment::status::CheckOutcome;
use crate::base::calendar::{format_age, format_duration};

/// Maximum number of results in the window.
const MAX_RESULTS: usize = 10_000;

/// Result of one attempt, with a human-readable detail.
pub(super) type AttemptResult = Result<String, ProbeError>;

/// A failed attempt.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum ProbeError {
    /// The response was wrong or missing.
    Failed(String),
    /// A Prometheus query returned no value.
    NoData(String),
}

impl ProbeError {
    fn detail(&self) -> &str {
        match self {
            Self::Failed(detail) | Self::NoData(detail) => detail,
        }
    }
}

/// Recent results of one probe.
#[derive(Debug)]
pub(super) struct ResultWindow {
    rule: ProbeRule,
    /// Time of each result, and whether it was a success.
    results: VecDeque<(Instant, bool)>,
    last: Option<(Instant, AttemptResult)>,
    streak: FailureStreak,
    /// Time of the first result, and whether any has been a success.
    start: Option<(Instant, bool)>,
}

/// Current streak of consecutive failures.
#[derive(Debug, Default)]
struct FailureStreak {
    since: Option<Instant>,
    count: u32,
    no_data: u32,
}

impl ResultWindow {
    pub(super) fn new(rule: ProbeRule) -> Self {
        Self {
            rule,
            results: VecDeque::new(),
            last: None,
            streak: FailureStreak::default(),
            start: None,
        }
    }

    /// Discards all results.
    pub(super) fn reset(&mut self) {
        *self = Self::new(self.rule.clone());
    }

    pub(super) fn fails_repeatedly(&self) -> bool {
        self.streak.count > 1 && self.streak.no_data == 0
    }

    pub(super) fn add(&mut self, at: Instant, result: AttemptResult) {
        match &result {
            Ok(_) => self.streak = FailureStreak::default(),
            Err(error) => {
                let is_no_data = matches!(error, ProbeError::NoData(_));
                let streak = &mut self.streak;
                streak.since = streak.since.or(Some(at));
                streak.count = streak.count.saturating_add(1);
                streak.no_data = if is_no_data { streak.no_data.saturating_add(1) } else { 0 };
            }
        }
        self.start.get_or_insert((at, false)).1 |= result.is_ok();
        self.results.push_back((at, result.is_ok()));
        self.last = Some((at, result));
        self.evict(at);
    }

    /// Evicts results that are older than the window.
    fn evict(&mut self, now: Instant) {
        let window_length = self.rule.window;
        let old = |(at, _): &(Instant, bool)| now.saturating_duration_since(*at) > window_length;
        while self.results.len() > MAX_RESULTS || self.results.front().is_some_and(old) {
            self.results.pop_front();
        }
    }

    /// Evaluates the window. Returns the result and a human-readable detail.
    pub(super) fn evaluate(&mut self, now: Instant) -> (CheckOutcome, String) {
        self.evict(now);
        let Some((at, last)) = &self.last else {
            return (CheckOutcome::Unknown, "no result yet".to_owned());
        };
        let age = now.saturating_duration_since(*at);
        if age > self.rule.stale_after() {
            let detail = format!("no result for {}", format_age(age));
            return (CheckOutcome::Unknown, detail);
        }
        let breach = self.failure_rate_breach(now).or_else(|| self.streak_breach(*at));
        match (breach, last) {
            (Some(breach), Err(error)) => {
                (CheckOutcome::Bad, format!("{breach}: {}", error.detail()))
            }
            (Some(breach), Ok(_)) => (CheckOutcome::Bad, breach),
            (None, Err(error)) => (CheckOutcome::Waiting, error.detail().to_owned()),
            (None, Ok(detail)) => (CheckOutcome::Good, detail.clone()),
        }
    }

    /// Returns the number of attempts that a window which is not full yet has room for. A probe that has
    /// never succeeded gets no such credit.
    fn attempts_to_come(&self, now: Instant) -> usize {
        let Some((start, true)) = self.start else {
            return 0;
        };
        let covered = now.saturating_duration_since(start).saturating_add(self.rule.interval);
        let attempts = self.rule.window.saturating_sub(covered).as_millis()
            / self.rule.interval.as_millis().max(1);
        usize::try_from(attempts).unwrap_or_default()
    }

    /// Describes the breach if the failure rate of the whole window exceeds its limit.
    fn failure_rate_breach(&self, now: Instant) -> Option<String> {
        let limit = self.rule.max_failed_percent?;
        let total = self.results.len();
        let failed = self.results.iter().filter(|(_, success)| !success).count();
        let scaled_limit = (total + self.attempts_to_come(now))
            .saturating_mul(usize::try_from(limit).unwrap_or(usize::MAX));
        let breach = total >= self.rule.min_samples() && failed.saturating_mul(100) > scaled_limit;
        let window_length = format_duration(self.rule.window);
        breach.then(|| {
            format!("{failed} of {total} attempts in {window_length} failed, exceeding the limit of {limit}%")
        })
    }

    /// Describes the breach if a value has been out of bounds or missing for too long.
    fn streak_breach(&self, last: Instant) -> Option<String> {
        let tolerance = self.rule.tolerance?;
        let FailureStreak { since, count, no_data } = &self.streak;
        let elapsed = last.saturating_duration_since((*since)?);
        // The tolerance for out-of-bounds values does not extend to missing data.
        let breach = *no_data >= MIN_SAMPLES
            || match tolerance {
                Tolerance::Consecutive(limit) => *count >= limit,
                Tolerance::For(limit) => elapsed >= limit,
            };
        breach.then(|| format!("{count} consecutive failures over {}", format_age(elapsed)))
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::api::common::values::DurationString;
    use crate::api::experiment::probe::{ProbeSpec, QuerySpec};

    fn failed() -> AttemptResult {
        Err(ProbeError::Failed("refused".to_owned()))
    }

    fn no_data() -> AttemptResult {
        Err(ProbeError::NoData("empty".to_owned()))
    }

    const GOOD: fn() -> AttemptResult = || Ok("200".to_owned());
    const FAILED: fn() -> AttemptResult = failed;
    const NO_DATA: fn() -> AttemptResult = no_data;

    /// Evaluates a window after one result per interval.
    fn evaluate_after(
        probe: &ProbeSpec,
        results: &[fn() -> AttemptResult],
    ) -> (CheckOutcome, String) {
        let rule = ProbeRule::from_spec(probe);
        let mut now = Instant::now();
        let mut window = ResultWindow::new(rule.clone());
        for result in results {
            now += rule.interval;
            window.add(now, result());
        }
        window.evaluate(now)
    }

    fn query_probe(tolerance: Option<u64>) -> ProbeSpec {
        let tolerance = tolerance.map(|it| DurationString(Duration::from_secs(it)));
        let prometheus = QuerySpec { lasting: tolerance, ..QuerySpec::default() };
        ProbeSpec { prometheus: Some(prometheus), ..ProbeSpec::default() }
    }

    #[test]
    fn empty_window_is_unknown() {
        assert_eq!(evaluate_after(&ProbeSpec::default(), &[]).0, CheckOutcome::Unknown);
    }

    #[test]
    fn failure_rate_is_a_breach_after_enough_samples() {
        let probe = ProbeSpec::default();
        assert_eq!(evaluate_after(&probe, &[GOOD]), (CheckOutcome::Good, "200".to_owned()));
        assert_eq!(evaluate_after(&probe, &[failed]).0, CheckOutcome::Waiting);
        assert_eq!(evaluate_after(&probe, &[failed, failed]).0, CheckOutcome::Waiting);
        let (result, detail) = evaluate_after(&probe, &[failed, failed, failed]);
        assert_eq!(result, CheckOutcome::Bad);
        assert_eq!(detail, "3 of 3 attempts in 1m failed, exceeding the limit of 25%: refused");
        // A quarter of a minute's twelve attempts may fail, regardless of the latest result.
        assert_eq!(
            evaluate_after(&probe, &[GOOD, failed, failed, failed, GOOD]).0,
            CheckOutcome::Good
        );
        assert_eq!(
            evaluate_after(&probe, &[GOOD, failed, failed, failed, failed, GOOD]).0,
            CheckOutcome::Bad
        );
        assert_eq!(evaluate_after(&probe, &[GOOD, GOOD, GOOD, failed]).0, CheckOutcome::Waiting);
    }

    #[test]
    fn window_of_two_intervals_needs_two_samples() {
        let span = |seconds| Some(DurationString(Duration::from_secs(seconds)));
        let probe = ProbeSpec {
            interval: span(30),
            over: span(60),
            max_failed_percent: Some(0),
            ..ProbeSpec::default()
        };
        assert_eq!(evaluate_after(&probe, &[failed]).0, CheckOutcome::Waiting);
        assert_eq!(evaluate_after(&probe, &[GOOD, failed]).0, CheckOutcome::Bad);
    }

    #[test]
    fn old_failures_expire_and_stale_results_are_unknown() {
        let rule = ProbeRule::from_spec(&ProbeSpec::default());
        let mut window = ResultWindow::new(rule.clone());
        let now = Instant::now();
        (0..3).for_each(|_| window.add(now, failed()));
        assert_eq!(window.evaluate(now).0, CheckOutcome::Bad);
        let later = now + Duration::from_secs(61);
        window.add(later, Ok("200".to_owned()));
        assert_eq!(window.evaluate(later).0, CheckOutcome::Good);
        let stale = later + rule.stale_after() + Duration::from_secs(1);
        assert_eq!(window.evaluate(stale).0, CheckOutcome::Unknown);
        window.reset();
        assert_eq!(window.evaluate(later).0, CheckOutcome::Unknown);
    }

    #[test]
    fn query_breaches_after_three_consecutive_failures() {
        let probe = query_probe(None);
        assert_eq!(evaluate_after(&probe, &[failed, failed]).0, CheckOutcome::Waiting);
        assert_eq!(evaluate_after(&probe, &[failed, failed, failed]).0, CheckOutcome::Bad);
        assert_eq!(evaluate_after(&probe, &[failed, no_data, failed]).0, CheckOutcome::Bad);
        let broken: [fn() -> AttemptResult; 5] = [failed, failed, GOOD, failed, failed];
        assert_eq!(evaluate_after(&probe, &broken).0, CheckOutcome::Waiting);
        // Failures that are not a breach do not accumulate, unless `maxFailedPercent` is set.
        let broken: [fn() -> AttemptResult; 4] = [failed, failed, GOOD, GOOD];
        assert_eq!(evaluate_after(&probe, &broken).0, CheckOutcome::Good);
        let strict = ProbeSpec { max_failed_percent: Some(10), ..probe };
        assert_eq!(evaluate_after(&strict, &broken).0, CheckOutcome::Bad);
    }

    #[test]
    fn long_tolerance_does_not_cover_missing_data() {
        let probe = query_probe(Some(20));
        assert_eq!(evaluate_after(&probe, &[FAILED; 4]).0, CheckOutcome::Waiting);
        assert_eq!(evaluate_after(&probe, &[FAILED; 5]).0, CheckOutcome::Bad);
        assert_eq!(evaluate_after(&probe, &[NO_DATA; 3]).0, CheckOutcome::Bad);
        assert_eq!(
            evaluate_after(&probe, &[no_data, failed, no_data, no_data]).0,
            CheckOutcome::Waiting
        );
    }
}
