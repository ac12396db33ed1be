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

pub use labels::Whose;
pub use review::{injection, verdict};
pub use text::Format;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use prometheus::{Registry, TextEncoder};
use tokio::time::Instant;

use exemplars::Exemplars;
use series::Series;
use table::Kind;
pub use table::{FAMILIES, Family};

/// Maximum number of series per family.
pub const MOST: usize = 500;

/// Time for which the series of a deleted experiment are retained, so that their final values are
/// scraped.
const OUTLIVES: Duration = Duration::from_hours(1);

/// Leading labels of every per-experiment series.
const NAMED: [&str; 2] = ["namespace", "experiment"];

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
    series: Vec<Series>,
    exemplars: Exemplars,
    /// Held while families are replaced, so that a scrape never sees a partial update.
    whole: Mutex<()>,
    /// Time at which each deleted experiment was first missing, by namespace and name.
    gone: Mutex<BTreeMap<(String, String), Instant>>,
}

impl Default for Metrics {
    fn default() -> Self {
        let registry = Registry::new();
        let series = FAMILIES
            .iter()
            .map(|row| Series::registered(row, &registry));
        Self {
            series: series.collect(),
            registry,
            exemplars: Exemplars::default(),
            whole: Mutex::default(),
            gone: Mutex::default(),
        }
    }
}

impl Metrics {
    /// Increments a counter.
    pub fn count(&self, family: Family, labels: &[&str]) {
        self.of(family, |series| series.tell(labels, 1.0));
    }

    /// Sets a gauge.
    pub fn set(&self, family: Family, labels: &[&str], number: f64) {
        self.of(family, |series| series.tell(labels, number));
    }

    /// Records a duration in a histogram.
    pub fn observe(&self, family: Family, labels: &[&str], took: Duration) {
        self.of(family, |series| series.tell(labels, took.as_secs_f64()));
    }

    /// Attaches a trace ID as an exemplar to the bucket that contains `elapsed`.
    pub fn exemplify(&self, (family, labels): (Family, &[&str]), took: Duration, trace: &str) {
        self.of(family, |series| {
            self.exemplars.note(series.row, labels, (took, trace));
        });
    }

    /// Records all `samples`.
    pub fn tell(&self, samples: &[Sample]) {
        for it in samples {
            self.of(it.family, |series| series.tell(&it.labels, it.number));
        }
    }

    /// Atomically replaces all series of `families` with `samples`.
    pub fn replace(&self, families: &[Family], samples: &[Sample]) {
        let _whole = self.whole();
        for family in families {
            self.of(*family, Series::clear);
        }
        self.tell(samples);
    }

    /// Removes the series of a family for which `should_keep` returns false.
    pub fn retain(&self, family: Family, stays: impl FnMut(&[String]) -> bool) {
        self.of(family, |series| series.retain(stays));
    }

    /// Clears the leader-only gauges, which the new leader reports from now on.
    pub fn follow(&self) {
        let _whole = self.whole();
        let led = self
            .series
            .iter()
            .filter(|it| it.row.kind == Kind::ByLeader);
        led.for_each(Series::clear);
    }

    /// Retains the series of the `existing` experiments, given by namespace and name. Other
    /// experiments' series are removed after a delay, so that short-lived names do not exhaust the
    /// series limit.
    pub fn keep(&self, there: &BTreeSet<(String, String)>) {
        let now = Instant::now();
        let mut gone = self.gone.lock().unwrap_or_else(PoisonError::into_inner);
        gone.retain(|it, _| !there.contains(it));
        let named = self.series.iter();
        for series in named.filter(|it| it.row.labels.starts_with(&NAMED)) {
            series.retain(|labels| {
                let [namespace, name, ..] = labels else {
                    return true;
                };
                let it = (namespace.clone(), name.clone());
                let stays = there.contains(&it);
                stays || now.duration_since(*gone.entry(it).or_insert(now)) < OUTLIVES
            });
        }
        gone.retain(|_, since| now.duration_since(*since) < OUTLIVES);
    }

    /// Encodes all metrics in the Prometheus text format.
    #[must_use]
    pub fn page(&self) -> String {
        let _whole = self.whole();
        let families = self.registry.gather();
        TextEncoder::new()
            .encode_to_string(&families)
            .unwrap_or_else(|error| format!("# {error}\n"))
    }

    /// Encodes all metrics in `format`.
    #[must_use]
    pub fn page_as(&self, format: Format) -> String {
        match format {
            Format::Classic => self.page(),
            Format::Open => text::open(&self.page(), &self.exemplars),
        }
    }

    fn of(&self, family: Family, act: impl FnOnce(&Series)) {
        if let Some(series) = self.series.get(family as usize) {
            act(series);
        }
    }

    fn whole(&self) -> MutexGuard<'_, ()> {
        self.whole.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_family_of_the_table_is_registered_in_its_order() {
        let metrics = Metrics::default();
        assert_eq!(Family::Build as usize, 0);
        for (at, series) in metrics.series.iter().enumerate() {
            assert!(series.is_registered(), "{}", series.row.name);
            assert_eq!(series.row.name, FAMILIES[at].name);
        }
    }

    #[test]
    fn names_tell_their_unit_and_their_kind() {
        for row in FAMILIES {
            assert!(row.name.starts_with("firebreak_"), "{}", row.name);
            assert_eq!(
                row.name.ends_with("_total"),
                row.kind == Kind::Counter,
                "{}",
                row.name
            );
            // Help text must not need escaping in either format.
            assert!(!row.help.contains(['"', '\\']), "{}", row.name);
            if let Kind::Histogram(buckets) = row.kind {
                assert!(row.name.ends_with("_seconds"), "{}", row.name);
                assert!(buckets.is_sorted(), "{}", row.name);
            }
        }
    }

    #[test]
    fn what_is_counted_set_and_taken_down_is_on_the_page() {
        let metrics = Metrics::default();
        metrics.count(Family::Conflicts, &[]);
        metrics.count(Family::Conflicts, &[]);
        metrics.set(Family::Leader, &[], 1.0);
        metrics.observe(Family::Decisions, &[], Duration::from_micros(20));
        let page = metrics.page();
        for line in [
            "firebreak_reservation_conflicts_total 2",
            "firebreak_leader 1",
            "firebreak_decision_duration_seconds_count 1",
            "firebreak_decision_duration_seconds_bucket{le=\"0.00001\"} 0",
            "firebreak_decision_duration_seconds_bucket{le=\"0.000025\"} 1",
        ] {
            assert!(page.lines().any(|it| it == line), "{line}:\n{page}");
        }
    }

    #[test]
    fn a_flood_of_names_does_not_become_a_flood_of_series() {
        let metrics = Metrics::default();
        for at in 0..10 * MOST {
            metrics.count(Family::Exempted, &[&format!("name-{at}")]);
        }
        let page = metrics.page();
        let series = page
            .lines()
            .filter(|it| it.starts_with("firebreak_exemption_uses_total{"));
        assert_eq!(series.count(), MOST + 1);
        let other = format!(
            "firebreak_exemption_uses_total{{exemption=\"other\"}} {}",
            9 * MOST
        );
        assert!(page.contains(&other));
    }

    #[test]
    fn labels_that_do_not_fit_are_no_panic_and_no_series() {
        let metrics = Metrics::default();
        metrics.count(Family::Conflicts, &["one", "too", "many"]);
        metrics.count(Family::Verdicts, &[]);
        assert!(
            !metrics
                .page()
                .contains("firebreak_admission_requests_total{")
        );
    }

    fn of_experiment(name: &str) -> Sample {
        Sample {
            family: Family::Downtime,
            labels: ["db", name, "StatefulSet db/ledger", "PodKill"]
                .map(str::to_owned)
                .to_vec(),
            number: 1.5,
        }
    }

    #[test]
    fn a_flood_of_experiments_does_not_become_a_flood_of_series() {
        let metrics = Metrics::default();
        for at in 0..3 * MOST {
            metrics.tell(&[of_experiment(&format!("drill-{at}"))]);
        }
        let page = metrics.page();
        let family = "firebreak_downtime_seconds_total{";
        let series = page.lines().filter(|it| it.starts_with(family));
        assert_eq!(series.count(), MOST + 1);
        let other =
            "database=\"other\",experiment=\"other\",fault=\"other\",namespace=\"other\"} 1500";
        assert!(page.contains(other), "{page}");
    }

    #[tokio::test(start_paused = true)]
    async fn an_experiment_that_is_gone_makes_room_once_its_last_numbers_were_read() {
        let metrics = Metrics::default();
        let there = BTreeSet::from([("db".to_owned(), "stays".to_owned())]);
        metrics.tell(&[of_experiment("stays"), of_experiment("goes")]);
        metrics.count(Family::Verdicts, &["PodChaos", "CREATE", "Deny", "false"]);
        let has = |name: &str| metrics.page().contains(&format!("\"{name}\""));
        metrics.keep(&there);
        assert!(has("goes") && has("stays"));
        tokio::time::advance(OUTLIVES).await;
        metrics.keep(&there);
        assert!(!has("goes") && has("stays") && has("PodChaos"));
    }

    #[test]
    fn who_leads_no_longer_tells_nothing_that_only_the_leader_tells() {
        let metrics = Metrics::default();
        metrics.set(Family::Unprotected, &["all"], 3.0);
        metrics.count(Family::Exempted, &["drill"]);
        metrics.follow();
        let page = metrics.page();
        assert!(
            !page.contains("\"all\"") && page.contains("drill"),
            "{page}"
        );
    }

    #[test]
    fn families_are_told_anew_and_others_stay() {
        let metrics = Metrics::default();
        metrics.set(Family::Orphans, &["Job"], 1.0);
        metrics.set(Family::Unprotected, &["all"], 3.0);
        let pod = Sample {
            family: Family::Orphans,
            labels: vec!["Pod".to_owned()],
            number: 2.0,
        };
        metrics.replace(&[Family::Orphans], &[pod]);
        let page = metrics.page();
        assert!(
            !page.contains("\"Job\"") && page.contains("\"all\""),
            "{page}"
        );
        assert!(page.contains("firebreak_orphans{kind=\"Pod\"} 2"), "{page}");
    }
}
