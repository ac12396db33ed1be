//! The series of one metric family, with a limit on cardinality.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::SystemTime;

use prometheus_client::collector::Collector;
use prometheus_client::encoding::{
    DescriptorEncoder, EncodeMetric as _, MetricEncoder, NoLabelSet,
};
use prometheus_client::metrics::MetricType;
use prometheus_client::metrics::exemplar::HistogramWithExemplars;

use super::MAX_SERIES;
use super::table::{FAMILIES, Family, FamilyInfo, MetricKind};

/// Value of every label of the overflow series.
const OTHER: &str = "other";

/// Families of which each database has several series.
const RISK_FAMILIES: [Family; 3] =
    [Family::DatabaseRisk, Family::SuiteDatabase, Family::BackupProblem];

/// Maximum number of series of each of the [`RISK_FAMILIES`].
const MAX_RISK_SERIES: usize = 10_000;

/// All series of one family. The library's own `Family` can neither limit nor list its series.
#[derive(Debug)]
pub(super) struct FamilySeries {
    pub(super) info: &'static FamilyInfo,
    max_series: usize,
    /// The label values under which everything beyond the limit is counted.
    overflow_labels: Vec<String>,
    by_labels: Mutex<BTreeMap<Vec<String>, Metric>>,
}

/// A single series.
#[derive(Debug)]
enum Metric {
    Counter(f64),
    Gauge(f64),
    Histogram(HistogramWithExemplars<[(&'static str, String); 1]>),
}

impl FamilySeries {
    pub(super) fn new(family: Family) -> Self {
        let info = &FAMILIES[family as usize];
        Self {
            info,
            max_series: if RISK_FAMILIES.contains(&family) { MAX_RISK_SERIES } else { MAX_SERIES },
            overflow_labels: vec![OTHER.to_owned(); info.labels.len()],
            by_labels: Mutex::default(),
        }
    }

    /// Adds `value` to a counter, sets a gauge to it, or observes it in a histogram. There, a trace
    /// ID becomes the exemplar of the value's bucket.
    pub(super) fn record(&self, labels: &[impl AsRef<str>], value: f64, trace_id: Option<String>) {
        if labels.len() != self.info.labels.len() {
            return;
        }
        let mut labels: Vec<String> =
            labels.iter().map(|label| label.as_ref().to_owned()).collect();

        let mut series = self.lock_series();
        if !series.contains_key(&labels) {
            let overflow_count = usize::from(series.contains_key(&self.overflow_labels));
            if series.len() - overflow_count >= self.max_series {
                labels.clone_from(&self.overflow_labels);
            }
        }

        series.entry(labels).or_insert_with(|| Metric::new(self.info.kind)).record(value, trace_id);
    }

    /// Removes all series.
    pub(super) fn clear(&self) {
        self.lock_series().clear();
    }

    /// Removes the series for which `should_keep` returns false, except the overflow series.
    pub(super) fn retain(&self, mut should_keep: impl FnMut(&[String]) -> bool) {
        self.lock_series()
            .retain(|labels, _| *labels == self.overflow_labels || should_keep(labels));
    }

    fn lock_series(&self) -> MutexGuard<'_, BTreeMap<Vec<String>, Metric>> {
        self.by_labels.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Collector for FamilySeries {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> fmt::Result {
        let series = self.lock_series();
        if series.is_empty() {
            return Ok(());
        }

        let metric_type = match self.info.kind {
            MetricKind::Counter => MetricType::Counter,
            MetricKind::Gauge | MetricKind::ByLeader => MetricType::Gauge,
            MetricKind::Histogram(_) => MetricType::Histogram,
        };
        // The encoder appends the suffix of a counter.
        let name = self.info.name.trim_end_matches("_total");
        let mut encoder = encoder.encode_descriptor(name, self.info.help, None, metric_type)?;

        for (values, metric) in series.iter() {
            let mut labels: Vec<_> = self.info.labels.iter().copied().zip(values).collect();
            labels.sort_unstable();
            metric.encode(encoder.encode_family(&labels)?)?;
        }
        Ok(())
    }
}

impl Metric {
    fn new(kind: MetricKind) -> Self {
        match kind {
            MetricKind::Counter => Self::Counter(0.0),
            MetricKind::Gauge | MetricKind::ByLeader => Self::Gauge(0.0),
            MetricKind::Histogram(buckets) => {
                Self::Histogram(HistogramWithExemplars::new(buckets.iter().copied()))
            }
        }
    }

    fn record(&mut self, value: f64, trace_id: Option<String>) {
        match self {
            // A decreasing counter would look like a restart.
            Self::Counter(total) => *total += value.max(0.0),
            Self::Gauge(current) => *current = value,
            // NaN creates the series without an observation.
            Self::Histogram(_) if value.is_nan() => {}
            Self::Histogram(histogram) => {
                let exemplar = trace_id.map(|id| [("trace_id", id)]);
                histogram.observe(value, exemplar, Some(SystemTime::now()));
            }
        }
    }

    fn encode(&self, mut encoder: MetricEncoder<'_>) -> fmt::Result {
        match self {
            Self::Counter(total) => match whole_number(*total) {
                Some(whole) => encoder.encode_counter::<NoLabelSet, _, f64>(&whole, None),
                None => encoder.encode_counter::<NoLabelSet, _, f64>(total, None),
            },
            Self::Gauge(current) => match whole_number(*current) {
                Some(whole) => encoder.encode_gauge(&whole),
                None => encoder.encode_gauge(current),
            },
            Self::Histogram(histogram) => histogram.encode(encoder),
        }
    }
}

/// Returns the integer that `value` equals, so that a count is written as `2`, and not as `2.0`.
#[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the value is checked")]
fn whole_number(value: f64) -> Option<u64> {
    ((0.0..1e15).contains(&value) && value.fract() == 0.0).then_some(value as u64)
}
