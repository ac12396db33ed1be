//! Compares the rate of successful requests before and during a fault.

use std::time::Duration;

use tokio::time::Instant;

use super::Stage;
use super::rule::ENOUGH;

/// Time and success count of a probe at the start of each stage.
#[derive(Debug, Default)]
pub(super) struct Pacer {
    begun: [Option<(Instant, u64)>; 3],
}

/// Successful requests per second, before and during a fault.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Pace {
    before: f64,
    during: f64,
}

impl Pacer {
    /// Records the start of a stage, unless it or a later one has already started. Returns whether
    /// it was recorded. A skipped stage stays unobserved.
    pub(super) fn enter(&mut self, stage: Stage, (now, good): (Instant, u64)) -> bool {
        let at = stage as usize;
        let later = self.begun.iter().skip(at).any(Option::is_some);
        match self.begun.get_mut(at) {
            Some(begun) if !later => {
                *begun = Some((now, good));
                true
            }
            Some(_) | None => false,
        }
    }

    /// Returns the throughput, if both stages lasted long enough for a probe with this interval.
    pub(super) fn pace(&self, interval: Duration) -> Option<Pace> {
        let [before, during, after] = self.begun;
        Some(Pace {
            before: rate((before?, during?), interval)?,
            during: rate((during?, after?), interval)?,
        })
    }
}

fn rate(
    ((from, had), (to, has)): ((Instant, u64), (Instant, u64)),
    every: Duration,
) -> Option<f64> {
    let lasted = to.saturating_duration_since(from);
    let good = u32::try_from(has.saturating_sub(had)).ok()?;
    (lasted >= every.saturating_mul(ENOUGH)).then(|| f64::from(good) / lasted.as_secs_f64())
}

/// Returns the fraction by which the combined throughput fell.
pub(super) fn drop(paces: impl Iterator<Item = Pace>) -> Option<f64> {
    let add = |sum: Pace, it: Pace| Pace {
        before: sum.before + it.before,
        during: sum.during + it.during,
    };
    let all = paces.reduce(add)?;
    (all.before > 0.0).then(|| (1.0 - all.during / all.before).clamp(0.0, 1.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    fn pace(before: (u64, u64), during: (u64, u64)) -> Option<Pace> {
        let start = Instant::now();
        let mut pacer = Pacer::default();
        pacer.enter(Stage::Before, (start, 0));
        let injected = start + SECOND * u32::try_from(before.0).unwrap();
        pacer.enter(Stage::During, (injected, before.1));
        pacer.enter(Stage::During, (injected + SECOND, 1_000));
        let ended = injected + SECOND * u32::try_from(during.0).unwrap();
        pacer.enter(Stage::After, (ended, before.1 + during.1));
        pacer.pace(SECOND)
    }

    #[test]
    fn the_drop_is_that_of_good_answers_a_second() {
        let half = pace((10, 10), (20, 10));
        assert_eq!(drop(half.into_iter()), Some(0.5));
        // An increase is no drop, and no successes at all is a drop of 1.
        assert_eq!(drop(pace((10, 10), (10, 20)).into_iter()), Some(0.0));
        assert_eq!(drop(pace((10, 10), (10, 0)).into_iter()), Some(1.0));
        assert_eq!(
            drop([half, pace((10, 10), (10, 10))].into_iter().flatten()),
            Some(0.25)
        );
    }

    #[test]
    fn what_was_not_asked_for_long_enough_tells_nothing() {
        assert_eq!(pace((2, 2), (10, 10)), None);
        assert_eq!(pace((10, 10), (2, 2)), None);
        assert_eq!(drop(std::iter::empty()), None);
        assert_eq!(drop(pace((10, 0), (10, 10)).into_iter()), None);
        let mut late = Pacer::default();
        late.enter(Stage::After, (Instant::now(), 3));
        late.enter(Stage::Before, (Instant::now(), 3));
        assert_eq!(late.pace(SECOND), None);
    }
}
