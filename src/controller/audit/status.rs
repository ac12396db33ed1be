//! Audit outputs other than reports: Prometheus metrics and the `Audited` condition of each policy.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use jiff::Timestamp;

use super::report::{DIALECTS, Dialect, Report};
use super::results::Word;
use crate::telemetry::metrics::{Family, Sample, metrics};

/// Number of results of each kind, by policy.
pub(super) type Counts = BTreeMap<String, BTreeMap<Word, u32>>;

/// Update to the `Audited` condition of a policy.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Told {
    /// No audit has finished yet: keep the existing condition.
    AsBefore,
    /// Audits are disabled: remove the condition.
    Nothing,
    /// Set the condition: whether reports were written, the reason and the message.
    Audited(bool, &'static str, String),
}

/// Outcome of the last audit.
#[derive(Debug, Default)]
pub(super) struct Last(Mutex<State>);

#[derive(Debug, Default)]
enum State {
    #[default]
    NotYet,
    Off,
    /// Result counts, and the report API that was used or the error from writing the reports.
    Found(Counts, Result<Option<&'static Dialect>, String>),
}

impl Last {
    /// Records that audits are disabled.
    pub(super) fn set_off(&self) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = State::Off;
    }

    /// Records the result counts and the outcome of writing the reports.
    pub(super) fn set(&self, found: Counts, written: Result<Option<&'static Dialect>, String>) {
        let state = State::Found(found, written);
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = state;
    }

    /// Returns the audit state to report in the status of `policy`.
    pub(super) fn told(&self, policy: &str) -> Told {
        let state = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (counts, written) = match &*state {
            State::NotYet => return Told::AsBefore,
            State::Off => return Told::Nothing,
            State::Found(counts, written) => (counts, written),
        };
        let found = found(counts.get(policy));
        match written {
            Ok(Some(dialect)) => {
                let kind = dialect.kinds[0].0;
                let message = format!("{found}; see the {kind}s of {}", dialect.group);
                Told::Audited(true, "Reported", message)
            }
            Ok(None) => Told::Audited(false, "NoReports", format!("{found}; {}", nowhere())),
            Err(why) => {
                let message = format!("{found}; failed to write reports: {why}");
                Told::Audited(false, "NotWritten", message)
            }
        }
    }
}

/// Returns the message for a cluster in which no report CRD is installed.
pub(super) fn nowhere() -> String {
    let known = DIALECTS.iter().map(Dialect::api_version);
    let known: Vec<String> = known.collect();
    format!("no reports: neither {} is installed", known.join(" nor "))
}

fn found(counts: Option<&BTreeMap<Word, u32>>) -> String {
    let counts = counts.into_iter().flatten();
    let counts: Vec<String> = counts
        .map(|(word, count)| format!("{count} {}", word.name()))
        .collect();
    match counts.as_slice() {
        [] => "no object that may inject faults is in scope".to_owned(),
        [..] => counts.join(", "),
    }
}

/// Counts the results of each kind in `reports`, by policy.
pub(super) fn counts(reports: &[Report]) -> Counts {
    let mut counts = Counts::new();
    for result in reports.iter().flat_map(|it| &it.results) {
        let of_policy = counts.entry(result.policy.clone()).or_default();
        *of_policy.entry(result.word).or_default() += 1;
    }
    counts
}

/// Publishes the audit metrics.
pub(super) fn measure(counts: &Counts, left_out: usize, now: Timestamp) {
    let sample = |family, labels: &[&str], number| Sample {
        family,
        labels: labels.iter().map(|it| (*it).to_owned()).collect(),
        number,
    };
    let left_out = f64::from(u32::try_from(left_out).unwrap_or(u32::MAX));
    let mut samples = vec![
        sample(Family::Audited, &[], now.as_duration().as_secs_f64()),
        sample(Family::AuditLeftOut, &[], left_out),
    ];
    for (policy, words) in counts {
        let of_policy = words.iter().map(|(word, count)| {
            let labels = [policy.as_str(), word.name()];
            sample(Family::AuditResults, &labels, f64::from(*count))
        });
        samples.extend(of_policy);
    }
    let families = [Family::Audited, Family::AuditLeftOut, Family::AuditResults];
    metrics().replace(&families, &samples);
}
