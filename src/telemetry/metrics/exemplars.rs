//! Exemplars: of each bucket of a latency the newest answer in it whose span was sent, so that a slow one can be looked
//! up. Only OpenMetrics has a place for them.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use jiff::Timestamp;

use super::table::{Kind, Row};

/// An answer, by its trace.
struct Exemplar {
    trace: String,
    seconds: f64,
    at: Timestamp,
}

/// The newest of each bucket: by its series, up to the bound, and by the bits of the bound.
#[derive(Default)]
pub(super) struct Exemplars(Mutex<BTreeMap<(String, u64), Exemplar>>);

impl Exemplars {
    /// Takes note of an answer that took so long.
    pub(super) fn note(&self, row: &Row, labels: &[&str], (took, trace): (Duration, &str)) {
        let Kind::Histogram(buckets) = row.kind else {
            return;
        };
        let seconds = took.as_secs_f64();
        let bound = buckets.iter().find(|bound| seconds <= **bound);
        let bound = bound.copied().unwrap_or(f64::INFINITY).to_bits();
        let pairs = row.labels.iter().zip(labels);
        let labels = pairs.map(|(name, value)| format!("{name}=\"{value}\","));
        let series = format!("{}_bucket{{{}", row.name, labels.collect::<String>());
        let exemplar = Exemplar {
            trace: trace.to_owned(),
            seconds,
            at: Timestamp::now(),
        };
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.insert((series, bound), exemplar);
    }

    /// What stands behind a bucket; nothing where there is none.
    pub(super) fn behind(&self, series: &str, bound: &str) -> String {
        let Ok(bound) = bound.parse::<f64>() else {
            return String::new();
        };
        let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let found = all.get(&(series.to_owned(), bound.to_bits()));
        found.map_or_else(String::new, |it| {
            let (seconds, at) = (it.seconds, it.at.as_duration().as_secs_f64());
            format!(" # {{trace_id=\"{}\"}} {seconds} {at:.3}", it.trace)
        })
    }
}
