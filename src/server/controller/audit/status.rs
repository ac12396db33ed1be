//! Audit outputs other than reports: Prometheus metrics and the `Audited` condition of each policy.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use jiff::Timestamp;

use super::report::{AuditReport, REPORT_APIS, ReportApi};
use super::results::ResultKind;
use crate::cluster::telemetry::metrics::{Family, Sample, metrics};

/// Number of results of each kind, by policy.
pub(super) type ResultCounts = BTreeMap<String, BTreeMap<ResultKind, u32>>;

/// Update to the `Audited` condition of a policy.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AuditStatus {
    /// No audit has finished yet: keep the existing condition.
    AsBefore,
    /// Audits are disabled: remove the condition.
    Nothing,
    /// Set the condition: whether reports were written, the reason and the message.
    Audited(bool, &'static str, String),
}

/// Outcome of the last audit.
#[derive(Debug, Default)]
pub(super) struct LastAudit(Mutex<State>);

#[derive(Debug, Default)]
enum State {
    #[default]
    NotYet,
    Disabled,
    /// Result counts, and the report API that was used or the error from writing the reports.
    Finished(ResultCounts, Result<Option<&'static ReportApi>, String>),
}

impl LastAudit {
    /// Records that audits are disabled.
    pub(super) fn set_disabled(&self) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = State::Disabled;
    }

    /// Records the result counts and the outcome of writing the reports.
    pub(super) fn set(
        &self,
        counts: ResultCounts,
        written: Result<Option<&'static ReportApi>, String>,
    ) {
        let state = State::Finished(counts, written);
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = state;
    }

    /// Returns the audit state to report in the status of `policy`.
    pub(super) fn status_for(&self, policy: &str) -> AuditStatus {
        let state = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (counts, written) = match &*state {
            State::NotYet => return AuditStatus::AsBefore,
            State::Disabled => return AuditStatus::Nothing,
            State::Finished(counts, written) => (counts, written),
        };
        let summary = summarize(counts.get(policy));
        match written {
            Ok(Some(report_api)) => {
                let kind = report_api.kinds[0].0;
                let message = format!("{summary}; see the {kind}s of {}", report_api.group);
                AuditStatus::Audited(true, "Reported", message)
            }
            Ok(None) => AuditStatus::Audited(
                false,
                "NoReports",
                format!("{summary}; {}", no_report_api_message()),
            ),
            Err(why) => {
                let message = format!("{summary}; failed to write reports: {why}");
                AuditStatus::Audited(false, "NotWritten", message)
            }
        }
    }
}

/// Returns the message for a cluster in which no report CRD is installed.
pub(super) fn no_report_api_message() -> String {
    let api_versions = REPORT_APIS.iter().map(ReportApi::api_version);
    let api_versions: Vec<String> = api_versions.collect();
    format!("no reports: neither {} is installed", api_versions.join(" nor "))
}

fn summarize(counts: Option<&BTreeMap<ResultKind, u32>>) -> String {
    let counts = counts.into_iter().flatten();
    let counts: Vec<String> =
        counts.map(|(kind, count)| format!("{count} {}", kind.name())).collect();
    match counts.as_slice() {
        [] => "no object that may inject faults is in scope".to_owned(),
        [..] => counts.join(", "),
    }
}

/// Counts the results of each kind in `reports`, by policy.
pub(super) fn count_results(reports: &[AuditReport]) -> ResultCounts {
    let mut counts = ResultCounts::new();
    for result in reports.iter().flat_map(|it| &it.results) {
        let of_policy = counts.entry(result.policy.clone()).or_default();
        *of_policy.entry(result.word).or_default() += 1;
    }
    counts
}

/// Publishes the audit metrics.
pub(super) fn record_metrics(counts: &ResultCounts, omitted: usize, now: Timestamp) {
    let sample = |family, labels: &[&str], number| Sample {
        family,
        labels: labels.iter().map(|it| (*it).to_owned()).collect(),
        number,
    };
    let omitted = f64::from(u32::try_from(omitted).unwrap_or(u32::MAX));
    let mut samples = vec![
        sample(Family::Audited, &[], now.as_duration().as_secs_f64()),
        sample(Family::AuditLeftOut, &[], omitted),
    ];
    for (policy, by_kind) in counts {
        let of_policy = by_kind.iter().map(|(kind, count)| {
            let labels = [policy.as_str(), kind.name()];
            sample(Family::AuditResults, &labels, f64::from(*count))
        });
        samples.extend(of_policy);
    }
    let families = [Family::Audited, Family::AuditLeftOut, Family::AuditResults];
    metrics().replace(&families, &samples);
}
