//! Exemplars: for each latency bucket, the newest request whose span was exported, so that a slow
//! request can be looked up. Only OpenMetrics supports them.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use jiff::Timestamp;

use super::table::{FamilyInfo, MetricKind};

/// Trace ID and duration of one request.
struct Exemplar {
    trace_id: String,
    seconds: f64,
    at: Timestamp,
}

/// Newest exemplar of each bucket, keyed by the series text before `le` and the bits of the upper
/// bound.
#[derive(Default)]
pub(super) struct Exemplars(Mutex<BTreeMap<(String, u64), Exemplar>>);

impl Exemplars {
    /// Stores an exemplar for the bucket that contains `elapsed`.
    pub(super) fn record(
        &self,
        row: &FamilyInfo,
        labels: &[&str],
        elapsed: Duration,
        trace_id: &str,
    ) {
        let MetricKind::Histogram(buckets) = row.kind else {
            return;
        };
        let seconds = elapsed.as_secs_f64();
        let bound = buckets.iter().find(|bound| seconds <= **bound);
        let bound = bound.copied().unwrap_or(f64::INFINITY).to_bits();
        let pairs = row.labels.iter().zip(labels);
        let labels = pairs.map(|(name, value)| format!("{name}=\"{value}\","));
        let series = format!("{}_bucket{{{}", row.name, labels.collect::<String>());
        let exemplar = Exemplar { trace_id: trace_id.to_owned(), seconds, at: Timestamp::now() };
        let mut exemplars = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        exemplars.insert((series, bound), exemplar);
    }

    /// Returns the exemplar suffix for a bucket line, or an empty string if there is none.
    pub(super) fn suffix(&self, series: &str, bound: &str) -> String {
        let Ok(bound) = bound.parse::<f64>() else {
            return String::new();
        };
        let exemplars = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let exemplar = exemplars.get(&(series.to_owned(), bound.to_bits()));
        exemplar.map_or_else(String::new, |it| {
            let seconds = it.seconds;
            let at = it.at.as_duration().as_secs_f64();
            format!(" # {{trace_id=\"{}\"}} {seconds} {at:.3}", it.trace_id)
        })
    }
}
