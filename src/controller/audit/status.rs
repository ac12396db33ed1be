//! What an audit tells beside its reports: numbers for Prometheus, and a condition in the status of each policy.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use jiff::Timestamp;

use super::report::{DIALECTS, Dialect, Report};
use super::results::Word;
use crate::telemetry::metrics::{Family, Sample, metrics};

/// How many results of each kind there are, by policy.
pub(super) type Counts = BTreeMap<String, BTreeMap<Word, u32>>;

/// What the status of a policy says of audits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Told {
    /// What it said before.
    AsBefore,
    /// Nothing.
    Nothing,
    /// Whether reports are written, the word for machines, and a sentence.
    Audited(bool, &'static str, String),
}

/// What the last audit has found.
#[derive(Debug, Default)]
pub(super) struct Last(Mutex<State>);

#[derive(Debug, Default)]
enum State {
    #[default]
    NotYet,
    Off,
    /// What there is, and in which API the reports are; or why they are not written.
    Found(Counts, Result<Option<&'static Dialect>, String>),
}

impl Last {
    /// Tells that nothing is audited.
    pub(super) fn set_off(&self) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = State::Off;
    }

    /// Tells what was found, and what has become of the reports.
    pub(super) fn set(&self, found: Counts, written: Result<Option<&'static Dialect>, String>) {
        let state = State::Found(found, written);
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = state;
    }

    /// What the status of the policy of this name says.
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
                let message = format!("{found}; reports are not written: {why}");
                Told::Audited(false, "NotWritten", message)
            }
        }
    }
}

/// Why there are no reports, where none of their kinds is defined.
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
        [] => "nothing that may inject is in its reach".to_owned(),
        [..] => counts.join(", "),
    }
}

/// How many results of each kind these reports have, by policy.
pub(super) fn counts(reports: &[Report]) -> Counts {
    let mut counts = Counts::new();
    for result in reports.iter().flat_map(|it| &it.results) {
        let of_policy = counts.entry(result.policy.clone()).or_default();
        *of_policy.entry(result.word).or_default() += 1;
    }
    counts
}

/// Tells Prometheus.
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
