//! Compares the rate of successful requests before and during a fault.

use std::time::Duration;

use tokio::time::Instant;

use super::FaultStage;
use super::rule::MIN_SAMPLES;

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
                true
            }
            Some(_) | None => false,
        }
    }

    /// Returns the throughput, if both stages lasted long enough for a probe with this interval.
    pub(super) fn throughput(&self, interval: Duration) -> Option<Throughput> {
        let [before, during, after] = self.stage_starts;
        Some(Throughput {
            before: rate(before?, during?, interval)?,
            during: rate(during?, after?, interval)?,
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
        let half = measure((10, 10), (20, 10));
        assert_eq!(drop_ratio(half.into_iter()), Some(0.5));
        // An increase is no drop, and no successes at all is a drop of 1.
        assert_eq!(
            drop_ratio(measure((10, 10), (10, 20)).into_iter()),
            Some(0.0)
        );
        assert_eq!(
            drop_ratio(measure((10, 10), (10, 0)).into_iter()),
            Some(1.0)
        );
        assert_eq!(
            drop_ratio([half, measure((10, 10), (10, 10))].into_iter().flatten()),
            Some(0.25)
        );
    }

    #[test]
    fn short_stages_yield_no_throughput() {
        assert_eq!(measure((2, 2), (10, 10)), None);
        assert_eq!(measure((10, 10), (2, 2)), None);
        assert_eq!(drop_ratio(std::iter::empty()), None);
        assert_eq!(drop_ratio(measure((10, 0), (10, 10)).into_iter()), None);
        let mut late = ThroughputMeter::default();
        late.enter_stage(FaultStage::After, Instant::now(), 3);
        late.enter_stage(FaultStage::Before, Instant::now(), 3);
        assert_eq!(late.throughput(SECOND), None);
    }
}
