//! The series of one metric family, with a limit on cardinality.

use std::collections::HashMap;
use std::fmt::Debug;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::{Mutex, MutexGuard, PoisonError};

use prometheus::core::Collector;
use prometheus::{
    Counter, CounterVec, Gauge, GaugeVec, Histogram, HistogramOpts, HistogramVec, Opts, Registry,
};

use super::MOST;
use super::table::{Kind, Row};

/// Value of every label of the overflow series.
const OTHER: &str = "other";

/// All series of one family.
pub(super) struct Series {
    pub(super) row: &'static Row,
    /// Existing series and their label values, keyed by the hash of the values.
    known: Mutex<HashMap<u64, (Vec<String>, One)>>,
    /// `None` if the family's definition is invalid, which a test checks.
    vector: Option<Vector>,
}

enum Vector {
    Counter(CounterVec),
    Gauge(GaugeVec),
    Histogram(HistogramVec),
}

/// A single series.
enum One {
    Counter(Counter),
    Gauge(Gauge),
    Histogram(Histogram),
}

impl Series {
    pub(super) fn registered(row: &'static Row, registry: &Registry) -> Self {
        let vector = Vector::of(row).and_then(|vector| {
            registry.register(vector.collector())?;
            Ok(vector)
        });
        Self {
            row,
            known: Mutex::default(),
            vector: vector.ok(),
        }
    }

    /// Whether the family was registered successfully.
    #[cfg(test)]
    pub(super) fn is_registered(&self) -> bool {
        self.vector.is_some()
    }

    /// Adds `value` to a counter, sets a gauge to it, or observes it in a histogram.
    pub(super) fn tell<L: AsRef<str> + Debug>(&self, labels: &[L], number: f64) {
        // The `prometheus` crate panics on a wrong number of labels.
        let fits = labels.len() == self.row.labels.len();
        let Some(vector) = self.vector.as_ref().filter(|_| fits) else {
            return;
        };
        // Hold the lock while recording. Otherwise a series removed concurrently would be recreated
        // but not tracked.
        let mut known = self.known();
        let hash = hash(labels);
        if let Some((_, one)) = known.get(&hash) {
            one.tell(number);
        } else if known.len() < MOST {
            let one = vector.one(labels);
            one.tell(number);
            let labels = labels.iter().map(|it| it.as_ref().to_owned());
            known.insert(hash, (labels.collect(), one));
        } else {
            vector.one(&vec![OTHER; labels.len()]).tell(number);
        }
    }

    /// Removes all series.
    pub(super) fn clear(&self) {
        let mut known = self.known();
        known.clear();
        match &self.vector {
            Some(Vector::Counter(all)) => all.reset(),
            Some(Vector::Gauge(all)) => all.reset(),
            Some(Vector::Histogram(all)) => all.reset(),
            None => {}
        }
    }

    /// Removes the series for which `should_keep` returns false.
    pub(super) fn retain(&self, mut stays: impl FnMut(&[String]) -> bool) {
        self.known().retain(|_, (labels, _)| {
            let stays = stays(labels);
            if let (false, Some(vector)) = (stays, &self.vector) {
                vector.remove(labels);
            }
            stays
        });
    }

    fn known(&self) -> MutexGuard<'_, HashMap<u64, (Vec<String>, One)>> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn hash<L: AsRef<str>>(labels: &[L]) -> u64 {
    let mut hasher = DefaultHasher::new();
    for label in labels {
        label.as_ref().hash(&mut hasher);
    }
    hasher.finish()
}

impl Vector {
    fn of(row: &Row) -> prometheus::Result<Self> {
        let opts = Opts::new(row.name, row.help);
        Ok(match row.kind {
            Kind::Counter => Self::Counter(CounterVec::new(opts, row.labels)?),
            Kind::Gauge | Kind::ByLeader => Self::Gauge(GaugeVec::new(opts, row.labels)?),
            Kind::Histogram(buckets) => {
                let opts = HistogramOpts::from(opts).buckets(buckets.to_vec());
                Self::Histogram(HistogramVec::new(opts, row.labels)?)
            }
        })
    }

    fn collector(&self) -> Box<dyn Collector> {
        match self {
            Self::Counter(all) => Box::new(all.clone()),
            Self::Gauge(all) => Box::new(all.clone()),
            Self::Histogram(all) => Box::new(all.clone()),
        }
    }

    /// Returns the series with these labels, creating it if necessary.
    fn one<L: AsRef<str> + Debug>(&self, labels: &[L]) -> One {
        match self {
            Self::Counter(all) => One::Counter(all.with_label_values(labels)),
            Self::Gauge(all) => One::Gauge(all.with_label_values(labels)),
            Self::Histogram(all) => One::Histogram(all.with_label_values(labels)),
        }
    }

    fn remove(&self, labels: &[String]) {
        // The only error is that the series does not exist, which is the goal.
        let _ = match self {
            Self::Counter(all) => all.remove_label_values(labels),
            Self::Gauge(all) => all.remove_label_values(labels),
            Self::Histogram(all) => all.remove_label_values(labels),
        };
    }
}

impl One {
    fn tell(&self, number: f64) {
        match self {
            // A decreasing counter would look like a restart.
            Self::Counter(one) if number >= 0.0 => one.inc_by(number),
            Self::Counter(_) => {}
            Self::Gauge(one) => one.set(number),
            // NaN creates the series without an observation.
            Self::Histogram(_) if number.is_nan() => {}
            Self::Histogram(one) => one.observe(number),
        }
    }
}
