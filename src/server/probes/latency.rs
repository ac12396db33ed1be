//! Latency histogram with a fixed number of buckets, so that memory use does not grow with the
//! number of samples.

use std::time::Duration;

/// Number of buckets per power of two. A reported value is at most 1/16 too high.
const SUB_BUCKETS: u64 = 16;
/// Number of powers of two above the first 16 microseconds. The last is more than a day.
const MAX_DOUBLINGS: u64 = 33;
const BUCKETS: usize = 16 * 34;
/// Number of samples from which medians are compared.
const MIN_SAMPLES: u64 = 5;

/// Histogram of response times.
#[derive(Debug, Clone, Default)]
pub(super) struct LatencyHistogram {
    /// Empty until the first sample.
    counts: Vec<u64>,
}

impl LatencyHistogram {
    /// Records one sample.
    pub(super) fn record(&mut self, elapsed: Duration) {
        self.counts.resize(BUCKETS, 0);
        let micros = u64::try_from(elapsed.as_micros()).unwrap_or(u64::MAX);
        if let Some(count) = self.counts.get_mut(bucket(micros)) {
            *count = count.saturating_add(1);
        }
    }

    /// Merges another histogram into this one.
    pub(super) fn merge(&mut self, other: &Self) {
        if other.counts.is_empty() {
            return;
        }
        self.counts.resize(BUCKETS, 0);
        for (count, other_count) in self.counts.iter_mut().zip(&other.counts) {
            *count = count.saturating_add(*other_count);
        }
    }

    /// Returns the latency at the given percentile, or `None` if there are no samples.
    pub(super) fn quantile(&self, percent: u64) -> Option<Duration> {
        let total = self.counts.iter().fold(0_u64, |sum, it| sum.saturating_add(*it));
        let rank = total.saturating_mul(percent).div_ceil(100).max(1);
        let mut cumulative = 0_u64;
        let index = self.counts.iter().position(|count| {
            cumulative = cumulative.saturating_add(*count);
            cumulative >= rank
        })?;
        Some(Duration::from_micros(upper_bound(index)))
    }
}

/// Latencies before a fault, and from its injection on.
#[derive(Debug, Clone, Default)]
pub(super) struct LatencyShift {
    before: LatencyHistogram,
    during: Option<LatencyHistogram>,
}

impl LatencyShift {
    pub(super) fn start_fault(&mut self) {
        self.during.get_or_insert_default();
    }

    pub(super) fn record(&mut self, elapsed: Duration) {
        self.during.as_mut().unwrap_or(&mut self.before).record(elapsed);
    }

    pub(super) fn during(&self) -> LatencyHistogram {
        self.during.clone().unwrap_or_default()
    }

    /// Describes a median that has doubled, and grown by `margin` on top of that.
    pub(super) fn slowdown(&self, margin: Duration) -> Option<String> {
        let median = |histogram: &LatencyHistogram| {
            histogram.quantile(50).filter(|_| histogram.counts.iter().sum::<u64>() >= MIN_SAMPLES)
        };
        let before = median(&self.before)?;
        let during = median(self.during.as_ref()?)?;
        (during >= before * 2 + margin)
            .then(|| format!("rose from {}ms to {}ms", before.as_millis(), during.as_millis()))
    }
}

/// Returns the bucket index of a value. Values below 16 have a bucket each; larger ones share
/// buckets.
fn bucket(micros: u64) -> usize {
    let doublings = u64::from((micros / SUB_BUCKETS).checked_ilog2().map_or(0, |it| it + 1));
    let doublings = doublings.min(MAX_DOUBLINGS);
    let index = if doublings == 0 {
        micros
    } else {
        let part = (micros >> (doublings - 1)).min(2 * SUB_BUCKETS - 1) - SUB_BUCKETS;
        doublings * SUB_BUCKETS + part
    };
    usize::try_from(index).unwrap_or(BUCKETS - 1)
}

/// Returns the largest value in a bucket.
fn upper_bound(bucket: usize) -> u64 {
    let bucket = u64::try_from(bucket).unwrap_or(u64::MAX);
    let doublings = bucket / SUB_BUCKETS;
    let part = bucket % SUB_BUCKETS;
    if doublings == 0 { part } else { ((SUB_BUCKETS + part + 1) << (doublings - 1)) - 1 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bucket_overestimates_by_at_most_a_sixteenth() {
        for number in (0..5000).chain([60_000_000, 3_600_000_000, 86_000_000_000]) {
            let bound = upper_bound(bucket(number));
            assert!(bound >= number, "{number}: {bound}");
            assert!(bound - number <= number / 16, "{number}: {bound}");
        }
        assert_eq!(bucket(u64::MAX), BUCKETS - 1);
    }

    #[test]
    fn quantiles_cover_merged_samples() {
        let mut latency = LatencyHistogram::default();
        assert_eq!(latency.quantile(50), None);
        for _ in 0..98 {
            latency.record(Duration::from_micros(10));
        }
        let mut slow = LatencyHistogram::default();
        slow.record(Duration::from_micros(15));
        slow.record(Duration::from_secs(1));
        latency.merge(&slow);
        assert_eq!(latency.quantile(50), Some(Duration::from_micros(10)));
        assert_eq!(latency.quantile(99), Some(Duration::from_micros(15)));
        assert!(latency.quantile(100).unwrap() >= Duration::from_secs(1));
    }
}
