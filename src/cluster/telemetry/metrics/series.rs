//! The series of one metric family, with a limit on cardinality.

use std::collections::HashMap;
use std::fmt::Debug;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::{Mutex, MutexGuard, PoisonError};

use prometheus::core::Collector;
use prometheus::{
    Counter, CounterVec, Gauge, GaugeVec, Histogram, HistogramOpts, HistogramVec, Opts, Registry,
};

use super::MAX_SERIES;
use super::table::{AddedFamily, FamilyInfo, MetricKind};

/// Value of every label of the overflow series.
const OTHER: &str = "other";

/// Maximum number of series of risks, of which each database has several.
const MAX_RISK_SERIES: usize = 10_000;

/// All series of one family.
pub(super) struct FamilySeries {
    pub(super) info: &'static FamilyInfo,
    /// Existing series and their label values, keyed by the hash of the values.
    by_labels: Mutex<HashMap<u64, (Vec<String>, Metric)>>,
    /// `None` if the family's definition is invalid, which a test checks.
    vector: Option<MetricVec>,
}

enum MetricVec {
    Counter(CounterVec),
    Gauge(GaugeVec),
    Histogram(HistogramVec),
}

/// A single series.
enum Metric {
    Counter(Counter),
    Gauge(Gauge),
    Histogram(Histogram),
}

impl FamilySeries {
    pub(super) fn register(info: &'static FamilyInfo, registry: &Registry) -> Self {
        let vector = MetricVec::new(info).and_then(|vector| {
            registry.register(vector.collector())?;
            Ok(vector)
        });
        Self { info, by_labels: Mutex::default(), vector: vector.ok() }
    }

    /// Whether the family was registered successfully.
    #[cfg(test)]
    pub(super) fn is_registered(&self) -> bool {
        self.vector.is_some()
    }

    /// Adds `value` to a counter, sets a gauge to it, or observes it in a histogram.
    pub(super) fn record<L: AsRef<str> + Debug>(&self, labels: &[L], value: f64) {
        // The `prometheus` crate panics on a wrong number of labels.
        let count_matches = labels.len() == self.info.labels.len();
        let Some(vector) = self.vector.as_ref().filter(|_| count_matches) else {
            return;
        };
        // Hold the lock while recording. Otherwise a series removed concurrently would be recreated
        // but not tracked.
        let mut series = self.lock_series();
        let hash = hash(labels);
        if let Some((_, metric)) = series.get(&hash) {
            metric.record(value);
        } else if series.len() < MAX_SERIES
            || [AddedFamily::DatabaseRisk, AddedFamily::SuiteDatabase, AddedFamily::BackupProblem]
                .map(AddedFamily::name)
                .contains(&self.info.name)
                && series.len() < MAX_RISK_SERIES
        {
            let metric = vector.get_or_create(labels);
            metric.record(value);
            let labels = labels.iter().map(|it| it.as_ref().to_owned());
            series.insert(hash, (labels.collect(), metric));
        } else {
            vector.get_or_create(&vec![OTHER; labels.len()]).record(value);
        }
    }

    /// Removes all series.
    pub(super) fn clear(&self) {
        let mut series = self.lock_series();
        series.clear();
        match &self.vector {
            Some(MetricVec::Counter(vector)) => vector.reset(),
            Some(MetricVec::Gauge(vector)) => vector.reset(),
            Some(MetricVec::Histogram(vector)) => vector.reset(),
            None => {}
        }
    }

    /// Removes the series for which `should_keep` returns false.
    pub(super) fn retain(&self, mut should_keep: impl FnMut(&[String]) -> bool) {
        self.lock_series().retain(|_, (labels, _)| {
            let should_keep = should_keep(labels);
            if let (false, Some(vector)) = (should_keep, &self.vector) {
                vector.remove(labels);
            }
            should_keep
        });
    }

    fn lock_series(&self) -> MutexGuard<'_, HashMap<u64, (Vec<String>, Metric)>> {
        self.by_labels.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn hash<L: AsRef<str>>(labels: &[L]) -> u64 {
    let mut hasher = DefaultHasher::new();
    for label in labels {
        label.as_ref().hash(&mut hasher);
    }
    hasher.finish()
}

impl MetricVec {
    fn new(info: &FamilyInfo) -> prometheus::Result<Self> {
        let opts = Opts::new(info.name, info.help);
        Ok(match info.kind {
            MetricKind::Counter => Self::Counter(CounterVec::new(opts, info.labels)?),
            MetricKind::Gauge | MetricKind::ByLeader => {
                Self::Gauge(GaugeVec::new(opts, info.labels)?)
            }
            MetricKind::Histogram(buckets) => {
                let opts = HistogramOpts::from(opts).buckets(buckets.to_vec());
                Self::Histogram(HistogramVec::new(opts, info.labels)?)
            }
        })
    }

    fn collector(&self) -> Box<dyn Collector> {
        match self {
            Self::Counter(vector) => Box::new(vector.clone()),
            Self::Gauge(vector) => Box::new(vector.clone()),
            Self::Histogram(vector) => Box::new(vector.clone()),
        }
    }

    /// Returns the series with these labels, creating it if necessary.
    fn get_or_create<L: AsRef<str> + Debug>(&self, labels: &[L]) -> Metric {
        match self {
            Self::Counter(vector) => Metric::Counter(vector.with_label_values(labels)),
            Self::Gauge(vector) => Metric::Gauge(vector.with_label_values(labels)),
            Self::Histogram(vector) => Metric::Histogram(vector.with_label_values(labels)),
        }
    }

    fn remove(&self, labels: &[String]) {
        // The only error is that the series does not exist, which is the goal.
        let _ = match self {
            Self::Counter(vector) => vector.remove_label_values(labels),
            Self::Gauge(vector) => vector.remove_label_values(labels),
            Self::Histogram(vector) => vector.remove_label_values(labels),
        };
    }
}

impl Metric {
    fn record(&self, value: f64) {
        match self {
            // A decreasing counter would look like a restart.
            Self::Counter(metric) if value >= 0.0 => metric.inc_by(value),
            Self::Counter(_) => {}
            Self::Gauge(metric) => metric.set(value),
            // NaN creates the series without an observation.
            Self::Histogram(_) if value.is_nan() => {}
            Self::Histogram(metric) => metric.observe(value),
        }
    }
}
