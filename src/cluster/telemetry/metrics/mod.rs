//! Prometheus metrics, in one registry per process.
//!
//! Request authors must not be able to cause unbounded cardinality, so a family has at most
//! [`MAX_SERIES`] series. Further label sets are counted under `other`.
//!
//! `review` records admission metrics. The metrics of sanctioned experiments are pure functions:
//! `runs` of a run's previous and new status, and `gauges` of all current objects.

pub mod probes;
pub mod runs;
pub mod gauges;
pub mod table;
pub mod zero_init;

mod review;
mod series;
mod text;
mod labels;

pub use labels::ExperimentLabels;
pub(crate) use review::{record_backup_injection, record_verdict};
pub use text::ExpositionFormat;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use prometheus_client::encoding;
use prometheus_client::registry::Registry;
use tokio::time::Instant;

use series::FamilySeries;
use table::MetricKind;
pub use table::{FAMILIES, Family};

/// Maximum number of series per family.
pub(crate) const MAX_SERIES: usize = 500;

/// Time for which the series of a deleted experiment are retained, so that their final values are
/// scraped.
const DELETED_SERIES_TTL: Duration = Duration::from_hours(1);

/// Leading labels of every per-experiment series.
const EXPERIMENT_LABELS: [&str; 2] = ["namespace", "experiment"];

static METRICS: LazyLock<Metrics> = LazyLock::new(Metrics::default);

/// Returns the metrics of this process.
#[must_use]
pub fn metrics() -> &'static Metrics {
    &METRICS
}

/// A value for one series: added to a counter, set on a gauge, or observed by a histogram.
#[derive(Debug, Clone, PartialEq)]
pub struct Sample {
    /// Metric family.
    pub family: Family,
    /// Label values, one for each label of the family.
    pub labels: Vec<String>,
    /// Value to record. For a histogram, `NaN` creates the series without an observation.
    pub number: f64,
}

/// Registry of all metric families.
pub struct Metrics {
    registry: Registry,
    /// Indexed like [`FAMILIES`].
    series: Vec<Arc<FamilySeries>>,
    /// Held while families are replaced, so that a scrape never sees a partial update.
    update_lock: Mutex<()>,
    /// Time at which each deleted experiment was first missing, by namespace and name.
    deleted: Mutex<BTreeMap<(String, String), Instant>>,
}

impl Default for Metrics {
    fn default() -> Self {
        let series: Vec<_> =
            Family::ALL.iter().map(|family| Arc::new(FamilySeries::new(*family))).collect();

        let mut registry = Registry::default();
        for family in &series {
            registry.register_collector(Box::new(Arc::clone(family)));
        }

        Self { registry, series, update_lock: Mutex::default(), deleted: Mutex::default() }
    }
}

impl Metrics {
    /// Increments a counter.
    pub(crate) fn count(&self, family: Family, labels: &[&str]) {
        self.series(family).record(labels, 1.0, None);
    }

    /// Sets a gauge.
    pub fn set(&self, family: Family, labels: &[&str], value: f64) {
        self.series(family).record(labels, value, None);
    }

    /// Records a duration in a histogram.
    pub(crate) fn observe(&self, family: Family, labels: &[&str], elapsed: Duration) {
        self.observe_traced(family, labels, elapsed, None);
    }

    /// Records a duration in a histogram. The ID of its trace becomes the exemplar of its bucket, so
    /// that a slow request can be looked up.
    fn observe_traced(
        &self,
        family: Family,
        labels: &[&str],
        elapsed: Duration,
        trace_id: Option<String>,
    ) {
        self.series(family).record(labels, elapsed.as_secs_f64(), trace_id);
    }

    /// Records all `samples`.
    pub fn record(&self, samples: &[Sample]) {
        for sample in samples {
            self.series(sample.family).record(&sample.labels, sample.number, None);
        }
    }

    /// Atomically replaces all series of `families` with `samples`.
    pub(crate) fn replace(&self, families: &[Family], samples: &[Sample]) {
        let _guard = self.lock_updates();
        for family in families {
            self.series(*family).clear();
        }
        self.record(samples);
    }

    /// Atomically replaces the series of a family by one with the value 1 for each set of labels.
    pub(crate) fn replace_with_ones(&self, family: Family, label_sets: &[Vec<String>]) {
        let _guard = self.lock_updates();
        let series = self.series(family);
        series.clear();
        for labels in label_sets {
            series.record(labels, 1.0, None);
        }
    }

    /// Removes the series of a family for which `should_keep` returns false.
    pub(crate) fn retain(&self, family: Family, should_keep: impl FnMut(&[String]) -> bool) {
        self.series(family).retain(should_keep);
    }

    /// Clears the leader-only gauges, which the new leader reports from now on.
    pub(crate) fn clear_leader_gauges(&self) {
        let _guard = self.lock_updates();
        for series in &self.series {
            if series.info.kind == MetricKind::ByLeader {
                series.clear();
            }
        }
    }

    /// Retains the series of the `existing` experiments, given by namespace and name. Other
    /// experiments' series are removed after a delay, so that short-lived names do not exhaust the
    /// series limit.
    pub(crate) fn retain_experiments(&self, existing: &BTreeSet<(String, String)>) {
        let now = Instant::now();
        let mut deleted = self.deleted.lock().unwrap_or_else(PoisonError::into_inner);
        deleted.retain(|it, _| !existing.contains(it));
        let families = self.series.iter();
        for series in families.filter(|it| it.info.labels.starts_with(&EXPERIMENT_LABELS)) {
            series.retain(|labels| {
                let [namespace, name, ..] = labels else {
                    return true;
                };
                let it = (namespace.clone(), name.clone());
                let exists = existing.contains(&it);
                exists || now.duration_since(*deleted.entry(it).or_insert(now)) < DELETED_SERIES_TTL
            });
        }
        deleted.retain(|_, since| now.duration_since(*since) < DELETED_SERIES_TTL);
    }

    /// Encodes all metrics in the Prometheus text format.
    #[must_use]
    pub fn encode(&self) -> String {
        self.encode_as(ExpositionFormat::Classic)
    }

    /// Encodes all metrics in `format`.
    #[must_use]
    pub fn encode_as(&self, format: ExpositionFormat) -> String {
        let _guard = self.lock_updates();
        let mut exposition = String::new();
        // Writing to a `String` cannot fail.
        let _ = match format {
            ExpositionFormat::Classic => {
                encoding::prometheus_text::encode(&mut exposition, &self.registry)
            }
            ExpositionFormat::Open => encoding::text::encode(&mut exposition, &self.registry),
        };
        exposition
    }

    fn series(&self, family: Family) -> &FamilySeries {
        &self.series[family as usize]
    }

    fn lock_updates(&self) -> MutexGuard<'_, ()> {
        self.update_lock.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_family_is_recorded_under_a_name_of_its_own() {
        let metrics = Metrics::default();
        for (family, row) in Family::ALL.iter().zip(FAMILIES) {
            let type_line = format!("# TYPE {} ", row.name);
            assert!(!metrics.encode().contains(&type_line), "{}", row.name);

            metrics.set(*family, row.labels, 1.0);
            assert!(metrics.encode().contains(&type_line), "{}", row.name);
        }
    }

    #[test]
    fn names_have_unit_and_type_suffixes() {
        for row in FAMILIES {
            assert!(row.name.starts_with("firebreak_"), "{}", row.name);
            assert_eq!(
                row.name.ends_with("_total"),
                row.kind == MetricKind::Counter,
                "{}",
                row.name
            );
            // The encoder writes names as they are, and Prometheus would reject the whole scrape.
            for name in row.labels.iter().chain([&row.name]) {
                assert!(
                    name.chars().all(|letter| letter.is_ascii_lowercase() || letter == '_'),
                    "{name}"
                );
            }
            // Help text must not need escaping in either format.
            assert!(!row.help.contains(['"', '\\']), "{}", row.name);
            if let MetricKind::Histogram(buckets) = row.kind {
                assert!(row.name.ends_with("_seconds"), "{}", row.name);
                assert!(buckets.is_sorted(), "{}", row.name);
            }
        }
    }

    #[test]
    fn counters_gauges_and_histograms_are_encoded() {
        let metrics = Metrics::default();
        metrics.count(Family::Conflicts, &[]);
        metrics.count(Family::Conflicts, &[]);
        metrics.set(Family::Leader, &[], 1.0);
        metrics.observe(Family::Decisions, &[], Duration::from_micros(20));
        let text = metrics.encode();
        for line in [
            "firebreak_reservation_conflicts_total 2",
            "firebreak_leader 1",
            "firebreak_decision_duration_seconds_count 1",
            "firebreak_decision_duration_seconds_bucket{le=\"1e-05\"} 0",
            "firebreak_decision_duration_seconds_bucket{le=\"2.5e-05\"} 1",
        ] {
            assert!(text.lines().any(|it| it == line), "{line}:\n{text}");
        }
    }

    #[test]
    fn series_limit_bounds_exemption_names() {
        let metrics = Metrics::default();
        for index in 0..10 * MAX_SERIES {
            metrics.count(Family::Exempted, &[&format!("name-{index}")]);
        }
        let text = metrics.encode();
        let series = text.lines().filter(|it| it.starts_with("firebreak_exemption_uses_total{"));
        assert_eq!(series.count(), MAX_SERIES + 1);
        let other =
            format!("firebreak_exemption_uses_total{{exemption=\"other\"}} {}", 9 * MAX_SERIES);
        assert!(text.contains(&other));
    }

    #[test]
    fn wrong_label_count_is_ignored() {
        let metrics = Metrics::default();
        metrics.count(Family::Conflicts, &["one", "too", "many"]);
        metrics.count(Family::Verdicts, &[]);
        assert!(!metrics.encode().contains("firebreak_admission_requests_total{"));
    }

    fn downtime_sample(name: &str) -> Sample {
        Sample {
            family: Family::Downtime,
            labels: ["db", name, "StatefulSet db/ledger", "PodKill"].map(str::to_owned).to_vec(),
            number: 1.5,
        }
    }

    #[test]
    fn series_limit_bounds_experiments() {
        let metrics = Metrics::default();
        for index in 0..3 * MAX_SERIES {
            metrics.record(&[downtime_sample(&format!("drill-{index}"))]);
        }
        let text = metrics.encode();
        let family = "firebreak_downtime_seconds_total{";
        let series = text.lines().filter(|it| it.starts_with(family));
        assert_eq!(series.count(), MAX_SERIES + 1);
        let other =
            "database=\"other\",experiment=\"other\",fault=\"other\",namespace=\"other\"} 1500";
        assert!(text.contains(other), "{text}");
    }

    #[tokio::test(start_paused = true)]
    async fn series_of_deleted_experiment_expire() {
        let metrics = Metrics::default();
        let existing = BTreeSet::from([("db".to_owned(), "stays".to_owned())]);
        metrics.record(&[downtime_sample("stays"), downtime_sample("goes")]);
        metrics.count(Family::Verdicts, &["PodChaos", "CREATE", "Deny", "false"]);
        let has = |name: &str| metrics.encode().contains(&format!("\"{name}\""));
        metrics.retain_experiments(&existing);
        assert!(has("goes") && has("stays"));
        tokio::time::advance(DELETED_SERIES_TTL).await;
        metrics.retain_experiments(&existing);
        assert!(!has("goes") && has("stays") && has("PodChaos"));
    }

    #[test]
    fn former_leader_clears_leader_gauges() {
        let metrics = Metrics::default();
        metrics.set(Family::Unprotected, &["all"], 3.0);
        metrics.count(Family::Exempted, &["drill"]);
        metrics.clear_leader_gauges();
        let text = metrics.encode();
        assert!(!text.contains("\"all\"") && text.contains("drill"), "{text}");
    }

    #[test]
    fn replace_leaves_other_families_unchanged() {
        let metrics = Metrics::default();
        metrics.set(Family::Orphans, &["Job"], 1.0);
        metrics.set(Family::Unprotected, &["all"], 3.0);
        let pod = Sample { family: Family::Orphans, labels: vec!["Pod".to_owned()], number: 2.0 };
        metrics.replace(&[Family::Orphans], &[pod]);
        let text = metrics.encode();
        assert!(!text.contains("\"Job\"") && text.contains("\"all\""), "{text}");
        assert!(text.contains("firebreak_orphans{kind=\"Pod\"} 2"), "{text}");
    }
}
