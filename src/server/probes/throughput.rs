//! Compares the rate of successful requests before a fault with that in a window that starts at
//! the injection and lasts as long as the fault, but at least `MIN_WINDOW`.

use std::time::Duration;

use tokio::time::Instant;

use super::FaultStage;
use super::rule::MIN_SAMPLES;

/// Minimum length of the window. A pod kill is over within a moment, and a window that short would
/// hold nothing but its outage.
const MIN_WINDOW: Duration = Duration::from_secs(30);

/// Time and success count of a probe at the start of a stage.
#[derive(Debug, Clone, Copy)]
struct StageStart {
    at: Instant,
    successes: u64,
}

/// Records the start of each stage for one probe.
#[derive(Debug, Default)]
pub(super) struct ThroughputMeter {
    stage_starts: [Option<StageStart>; 3],
    window_end: Option<StageStart>,
}

/// Successful requests per second, before and during a fault.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Throughput {
    before: f64,
    during: f64,
}

impl ThroughputMeter {
    /// Records the start of a stage, unless it or a later one has already started. Returns whether
    /// it was recorded. A skipped stage stays unobserved.
    pub(super) fn enter_stage(&mut self, stage: FaultStage, now: Instant, successes: u64) -> bool {
        let index = stage as usize;
        let later = self.stage_starts.iter().skip(index).any(Option::is_some);
        match self.stage_starts.get_mut(index) {
            Some(start) if !later => {
                *start = Some(StageStart { at: now, successes });
                self.advance(now, successes);
                true
            }
            Some(_) | None => false,
        }
    }

    /// Closes the window if it has ended. Must be called before each result is counted.
    pub(super) fn advance(&mut self, now: Instant, successes: u64) {
        if let ([_, Some(during), Some(after)], None) = (self.stage_starts, self.window_end) {
            let at = after.at.max(during.at + MIN_WINDOW);
            self.window_end = (now >= at).then_some(StageStart { at, successes });
        }
    }

    /// Whether the window has started and not ended, and there is a baseline to compare it with.
    pub(super) fn is_measuring(&self) -> bool {
        matches!(self.stage_starts, [Some(_), Some(_), _]) && self.window_end.is_none()
    }

    /// Returns the throughput, if both stages lasted long enough for a probe with this interval.
    pub(super) fn throughput(&self, interval: Duration) -> Option<Throughput> {
        let [before, during, _] = self.stage_starts;
        Some(Throughput {
            before: rate(before?, during?, interval)?,
            during: rate(during?, self.window_end?, interval)?,
        })
    }
}

fn rate(from: StageStart, to: StageStart, interval: Duration) -> Option<f64> {
    let elapsed = to.at.saturating_duration_since(from.at);
    let successes = u32::try_from(to.successes.saturating_sub(from.successes)).ok()?;
    (elapsed >= interval.saturating_mul(MIN_SAMPLES))
        .then(|| f64::from(successes) / elapsed.as_secs_f64())
}

/// Returns the fraction by which the combined throughput fell.
pub(super) fn drop_ratio(throughputs: impl Iterator<Item = Throughput>) -> Option<f64> {
    let add = |sum: Throughput, it: Throughput| Throughput {
        before: sum.before + it.before,
        during: sum.during + it.during,
    };
    let total = throughputs.reduce(add)?;
    (total.before > 0.0).then(|| (1.0 - total.during / total.before).clamp(0.0, 1.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    fn measure(before: (u64, u64), during: (u64, u64)) -> Option<Throughput> {
        let start = Instant::now();
        let mut meter = ThroughputMeter::default();
        meter.enter_stage(FaultStage::Before, start, 0);
        let injected = start + SECOND * u32::try_from(before.0).unwrap();
        meter.enter_stage(FaultStage::During, injected, before.1);
        meter.enter_stage(FaultStage::During, injected + SECOND, 1_000);
        let ended = injected + SECOND * u32::try_from(during.0).unwrap();
        meter.enter_stage(FaultStage::After, ended, before.1 + during.1);
        meter.throughput(SECOND)
    }

    #[test]
    fn drop_is_based_on_successes_per_second() {
        let half = measure((10, 10), (40, 20));
        assert_eq!(drop_ratio(half.into_iter()), Some(0.5));
        // An increase is no drop, and no successes at all is a drop of 1.
        assert_eq!(drop_ratio(measure((10, 10), (30, 60)).into_iter()), Some(0.0));
        assert_eq!(drop_ratio(measure((10, 10), (30, 0)).into_iter()), Some(1.0));
        assert_eq!(
            drop_ratio([half, measure((10, 10), (30, 30))].into_iter().flatten()),
            Some(0.25)
        );
    }

    #[test]
    fn short_outage_is_compared_over_the_minimum_window() {
        let start = Instant::now();
        let mut meter = ThroughputMeter::default();
        meter.enter_stage(FaultStage::Before, start, 0);
        meter.enter_stage(FaultStage::During, start + SECOND * 10, 10);
        meter.enter_stage(FaultStage::After, start + SECOND * 14, 10);
        // Requests succeed again, once a second, after an outage of six seconds.
        for second in 16..60 {
            assert_eq!(meter.is_measuring(), second <= 40, "{second}");
            meter.advance(start + SECOND * second, u64::from(second) - 6);
        }
        let ratio = drop_ratio(meter.throughput(SECOND).into_iter()).unwrap();
        assert!((ratio - 0.2).abs() < 1e-9, "{ratio}");
    }

    #[test]
    fn short_stages_yield_no_throughput() {
        assert_eq!(measure((2, 2), (30, 30)), None);
        assert_eq!(measure((10, 10), (2, 2)), None);
        assert_eq!(drop_ratio(std::iter::empty()), None);
        assert_eq!(drop_ratio(measure((10, 0), (30, 30)).into_iter()), None);
        let mut late = ThroughputMeter::default();
        late.enter_stage(FaultStage::After, Instant::now(), 3);
        late.enter_stage(FaultStage::Before, Instant::now(), 3);
        assert_eq!(late.throughput(SECOND), None);
    }
}
