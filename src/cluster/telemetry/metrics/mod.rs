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

mod exemplars;
mod review;
mod series;
mod text;
mod labels;

pub use labels::ExperimentLabels;
pub use review::{record_backup_injection, record_verdict};
pub use text::ExpositionFormat;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use prometheus::{Registry, TextEncoder};
use tokio::time::Instant;

use exemplars::Exemplars;
use series::FamilySeries;
pub(crate) use table::AddedFamily;
use table::MetricKind;
pub use table::{FAMILIES, Family, FamilyId};

/// Maximum number of series per family.
pub const MAX_SERIES: usize = 500;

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
    series: Vec<FamilySeries>,
    exemplars: Exemplars,
    /// Held while families are replaced, so that a scrape never sees a partial update.
    update_lock: Mutex<()>,
    /// Time at which each deleted experiment was first missing, by namespace and name.
    deleted: Mutex<BTreeMap<(String, String), Instant>>,
}

impl Default for Metrics {
    fn default() -> Self {
        let registry = Registry::new();
        let series = FAMILIES.iter().map(|row| FamilySeries::register(row, &registry));
        Self {
            series: series.collect(),
            registry,
            exemplars: Exemplars::default(),
            update_lock: Mutex::default(),
            deleted: Mutex::default(),
        }
    }
}

impl Metrics {
    /// Increments a counter.
    pub fn count(&self, family: impl Into<FamilyId>, labels: &[&str]) {
        self.with_family(family, |series| series.record(labels, 1.0));
    }

    /// Sets a gauge.
    pub fn set(&self, family: impl Into<FamilyId>, labels: &[&str], value: f64) {
        self.with_family(family, |series| series.record(labels, value));
    }

    /// Records a duration in a histogram.
    pub fn observe(&self, family: impl Into<FamilyId>, labels: &[&str], elapsed: Duration) {
        self.with_family(family, |series| {
            series.record(labels, elapsed.as_secs_f64());
        });
    }

    /// Attaches a trace ID as an exemplar to the bucket that contains `elapsed`.
    pub fn add_exemplar(&self, family: Family, labels: &[&str], elapsed: Duration, trace_id: &str) {
        self.with_family(family, |series| {
            self.exemplars.record(series.info, labels, elapsed, trace_id);
        });
    }

    /// Records all `samples`.
    pub fn record(&self, samples: &[Sample]) {
        for it in samples {
            self.with_family(it.family, |series| series.record(&it.labels, it.number));
        }
    }

    /// Atomically replaces all series of `families` with `samples`.
    pub fn replace(&self, families: &[Family], samples: &[Sample]) {
        let _guard = self.lock_updates();
        for family in families {
            self.with_family(*family, FamilySeries::clear);
        }
        self.record(samples);
    }

    /// Atomically replaces the series of the family with this name by ones with the value 1.
    pub fn replace_by_name(&self, name: &str, labels: &[Vec<String>]) {
        let _guard = self.lock_updates();
        if let Some(series) = self.series.iter().find(|series| series.info.name == name) {
            series.clear();
            for labels in labels {
                series.record(labels, 1.0);
            }
        }
    }

    /// Removes the series of a family for which `should_keep` returns false.
    pub fn retain(&self, family: Family, should_keep: impl FnMut(&[String]) -> bool) {
        self.with_family(family, |series| series.retain(should_keep));
    }

    /// Clears the leader-only gauges, which the new leader reports from now on.
    pub fn clear_leader_gauges(&self) {
        let _guard = self.lock_updates();
        let leader_only = self.series.iter().filter(|it| it.info.kind == MetricKind::ByLeader);
        leader_only.for_each(FamilySeries::clear);
    }

    /// Retains the series of the `existing` experiments, given by namespace and name. Other
    /// experiments' series are removed after a delay, so that short-lived names do not exhaust the
    /// series limit.
    pub fn retain_experiments(&self, existing: &BTreeSet<(String, String)>) {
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
        let _guard = self.lock_updates();
        let families = self.registry.gather();
        TextEncoder::new()
            .encode_to_string(&families)
            .unwrap_or_else(|error| format!("# {error}\n"))
    }

    /// Encodes all metrics in `format`.
    #[must_use]
    pub fn encode_as(&self, format: ExpositionFormat) -> String {
        match format {
            ExpositionFormat::Classic => self.encode(),
            ExpositionFormat::Open => text::to_openmetrics(&self.encode(), &self.exemplars),
        }
    }

    fn with_family(&self, family: impl Into<FamilyId>, action: impl FnOnce(&FamilySeries)) {
        if let Some(series) = self.series.get(family.into().index) {
            action(series);
        }
    }

    fn lock_updates(&self) -> MutexGuard<'_, ()> {
        self.update_lock.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn added_family_is_recorded_under_its_own_name() {
        let metrics = Metrics::default();
        let family = AddedFamily::DatabaseRisk;
        metrics.set(family, &["shop", "orders", "NoBackup", "Critical", "false"], 1.0);
        assert!(metrics.encode().contains(&format!("\n{}{{", family.name())));
    }

    #[test]
    fn all_families_are_registered_in_table_order() {
        let metrics = Metrics::default();
        assert_eq!(Family::Build as usize, 0);
        for (index, series) in metrics.series.iter().enumerate() {
            assert!(series.is_registered(), "{}", series.info.name);
            assert_eq!(series.info.name, FAMILIES[index].name);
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
            "firebreak_decision_duration_seconds_bucket{le=\"0.00001\"} 0",
            "firebreak_decision_duration_seconds_bucket{le=\"0.000025\"} 1",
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
