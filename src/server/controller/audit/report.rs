//! Renders audit results as one report per object, in the schema of the installed report API.
//!
//! There are many reports, and every write is sent to every watcher. So their number and size are
//! bounded, and a report is rewritten only when its digest changes. The digest ignores timestamps
//! and numbers.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use jiff::Timestamp;
use serde_json::{Value, json};

use super::results::{PolicyResult, ResultKind};
use crate::base::object::ObjectRef;
use crate::run::pin::MANAGED_BY;

/// Maximum number of reports.
pub(crate) const MAX_REPORTS: usize = 500;
/// Maximum number of results in a report, not counting the one that reports how many were omitted.
pub(crate) const MAX_RESULTS: usize = 50;
/// Maximum length of a message, in bytes.
const MAX_MESSAGE_BYTES: usize = 1_000;
/// Suffix of a truncated message.
const TRUNCATION_SUFFIX: &str = "... (cut)";
/// Annotation that holds the digest of the results.
pub(super) const DIGEST_ANNOTATION: &str = "firebreak.dev/digest";
/// Value of the `source` field.
const SOURCE: &str = "firebreak";

/// A supported API for policy reports.
#[derive(Debug, PartialEq, Eq)]
pub struct ReportApi {
    /// API group.
    pub group: &'static str,
    /// API version.
    pub version: &'static str,
    /// Kind and plural of the namespaced report, then of the cluster-scoped one.
    pub kinds: [(&'static str, &'static str); 2],
    /// Whether reports have a top-level `source` field.
    has_source: bool,
}

/// Supported report APIs. The first that is installed is used.
pub const REPORT_APIS: [ReportApi; 2] = [
    ReportApi {
        group: "openreports.io",
        version: "v1alpha1",
        kinds: [("Report", "reports"), ("ClusterReport", "clusterreports")],
        has_source: true,
    },
    ReportApi {
        group: "wgpolicyk8s.io",
        version: "v1alpha2",
        kinds: [("PolicyReport", "policyreports"), ("ClusterPolicyReport", "clusterpolicyreports")],
        has_source: false,
    },
];

impl ReportApi {
    /// `group/version`.
    #[must_use]
    pub fn api_version(&self) -> String {
        format!("{}/{}", self.group, self.version)
    }

    /// Returns the kind and plural of the report for `subject`.
    #[must_use]
    pub(crate) fn kind_of(&self, subject: &ObjectRef) -> (&'static str, &'static str) {
        let [namespaced, cluster_scoped] = self.kinds;
        if subject.namespace.is_empty() { cluster_scoped } else { namespaced }
    }
}

/// All audit results for one object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct AuditReport {
    /// The audited object.
    pub(crate) subject: ObjectRef,
    /// UID of the object, which owns the report.
    pub(crate) uid: String,
    /// Results, worst first.
    pub(crate) results: Vec<PolicyResult>,
}

/// Returns at most [`MAX_REPORTS`] non-empty reports, worst first, and the number omitted.
#[must_use]
pub(crate) fn limit_reports(mut reports: Vec<AuditReport>) -> (Vec<AuditReport>, usize) {
    reports.retain(|it| !it.results.is_empty());
    let worst = |it: &AuditReport| it.results.iter().map(|it| it.word).min();
    reports.sort_by(|a, b| (worst(a), &a.subject).cmp(&(worst(b), &b.subject)));
    let omitted = reports.len().saturating_sub(MAX_REPORTS);
    reports.truncate(MAX_REPORTS);
    (reports, omitted)
}

/// Returns the name of the report for the object with this UID.
#[must_use]
pub fn report_name(uid: &str) -> String {
    format!("firebreak-{uid}")
}

impl AuditReport {
    /// Hashes the results, ignoring timestamps and numbers. Ages and counts change with every audit
    /// and are not worth a write.
    pub(super) fn digest(&self) -> String {
        let mut hasher = DefaultHasher::new();
        self.subject.hash(&mut hasher);
        for it in &self.results {
            let fields = (it.word.name(), &it.policy, &it.limit, &it.reason);
            (fields, &it.lifted_by, mask_numbers(&it.message)).hash(&mut hasher);
        }
        format!("{:016x}", hasher.finish())
    }

    /// Renders the report as an object of the given API.
    #[must_use]
    pub(crate) fn object(&self, report_api: &ReportApi, now: Timestamp) -> Value {
        let it = &self.subject;
        let (kind, _) = report_api.kind_of(it);
        let owner = json!({"apiVersion": it.api_version(), "kind": it.kind, "name": it.name, "uid": self.uid});
        let mut scope = owner.clone();
        let mut metadata = json!({
            "name": report_name(&self.uid),
            "labels": {MANAGED_BY.0: MANAGED_BY.1},
            "annotations": {DIGEST_ANNOTATION: self.digest()},
            "ownerReferences": [owner],
        });
        if !it.namespace.is_empty() {
            scope["namespace"] = json!(it.namespace);
            metadata["namespace"] = json!(it.namespace);
        }
        let mut object = json!({
            "apiVersion": report_api.api_version(),
            "kind": kind,
            "metadata": metadata,
            "scope": scope,
            "summary": self.summary(),
            "results": self.render_results(now),
        });
        if report_api.has_source {
            object["source"] = json!(SOURCE);
        }
        object
    }

    /// Counts the results of each kind, including omitted ones.
    fn summary(&self) -> Value {
        let mut summary = json!({});
        for kind in ResultKind::ALL {
            let count = self.results.iter().filter(|it| it.word == kind).count();
            summary[kind.name()] = json!(count);
        }
        summary
    }

    fn render_results(&self, now: Timestamp) -> Vec<Value> {
        let omitted = self.results.len().saturating_sub(MAX_RESULTS);
        let rest = (omitted > 0).then(|| PolicyResult {
            word: ResultKind::Skip,
            policy: SOURCE.to_owned(),
            limit: String::new(),
            reason: "LeftOut".to_owned(),
            message: format!("{omitted} more results omitted"),
            lifted_by: None,
        });
        let all = self.results.iter().take(MAX_RESULTS).chain(&rest);
        all.map(|it| render_result(it, now)).collect()
    }
}

fn render_result(it: &PolicyResult, now: Timestamp) -> Value {
    let mut result = json!({
        "source": SOURCE,
        "policy": it.policy,
        "category": "Chaos",
        "result": it.word.name(),
        "scored": true,
        "message": truncate(&it.message),
        "timestamp": {"seconds": now.as_second(), "nanos": 0},
    });
    if let Some(severity) = severity(it.word) {
        result["severity"] = json!(severity);
    }
    if !it.limit.is_empty() {
        result["rule"] = json!(it.limit);
    }
    if !it.reason.is_empty() {
        result["properties"] = json!({"reason": it.reason});
    }
    if let Some(exemption) = &it.lifted_by {
        result["properties"]["exemption"] = json!(exemption);
    }
    result
}

/// Returns the severity, using only values that every version of both APIs accepts.
fn severity(kind: ResultKind) -> Option<&'static str> {
    match kind {
        ResultKind::Fail => Some("high"),
        ResultKind::Error | ResultKind::Warn => Some("medium"),
        ResultKind::Skip | ResultKind::Pass => None,
    }
}

fn truncate(message: &str) -> String {
    if message.len() <= MAX_MESSAGE_BYTES {
        return message.to_owned();
    }
    let end = message.floor_char_boundary(MAX_MESSAGE_BYTES - TRUNCATION_SUFFIX.len());
    let prefix = message.get(..end).unwrap_or_default();
    format!("{prefix}{TRUNCATION_SUFFIX}")
}

/// Replaces every token that starts with a digit with `0`.
fn mask_numbers(text: &str) -> String {
    let tokens = text.split_inclusive(|c: char| !c.is_ascii_alphanumeric());
    let masked = tokens.map(|token| match token.chars().next() {
        Some('0'..='9') => {
            let end = token.trim_start_matches(|c: char| c.is_ascii_alphanumeric());
            format!("0{end}")
        }
        Some(_) | None => token.to_owned(),
    });
    masked.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn result(kind: ResultKind, limit: &str, message: &str) -> PolicyResult {
        PolicyResult {
            word: kind,
            policy: "production".to_owned(),
            limit: limit.to_owned(),
            reason: "MaxPodsExceeded".to_owned(),
            message: message.to_owned(),
            lifted_by: None,
        }
    }

    fn report(name: &str, results: Vec<PolicyResult>) -> AuditReport {
        let subject = ObjectRef {
            group: "chaos-mesh.org".to_owned(),
            version: "v1alpha1".to_owned(),
            kind: "PodChaos".to_owned(),
            namespace: "shop".to_owned(),
            name: name.to_owned(),
        };
        AuditReport { subject, uid: name.to_owned(), results }
    }

    #[test]
    fn worst_reports_are_kept_and_the_rest_counted() {
        let of = |kind| {
            move |at: usize| report(&format!("{kind:?}-{at:04}"), vec![result(kind, "a", "")])
        };
        let mut all: Vec<AuditReport> = (0..MAX_REPORTS).map(of(ResultKind::Pass)).collect();
        all.extend((0..3).map(of(ResultKind::Fail)));
        all.push(report("silent", Vec::new()));
        let (retained, omitted) = limit_reports(all);
        assert_eq!((retained.len(), omitted), (MAX_REPORTS, 3));
        let first: Vec<&str> = retained.iter().take(4).map(|it| it.uid.as_str()).collect();
        assert_eq!(first, ["Fail-0000", "Fail-0001", "Fail-0002", "Pass-0000"]);
    }

    #[test]
    fn report_is_truncated_and_counts_omitted_results() {
        let long = "ü".repeat(MAX_MESSAGE_BYTES);
        let results =
            (0..MAX_RESULTS + 7).map(|at| result(ResultKind::Fail, &format!("rule {at}"), &long));
        let report = report("a", results.collect());
        let object = report.object(&REPORT_APIS[0], Timestamp::UNIX_EPOCH);
        let rendered = object["results"].as_array().unwrap();
        assert_eq!(rendered.len(), MAX_RESULTS + 1);
        assert_eq!(rendered[MAX_RESULTS]["message"], "7 more results omitted");
        assert_eq!(object["summary"]["fail"], MAX_RESULTS + 7);
        let message = rendered[0]["message"].as_str().unwrap();
        assert!(
            message.len() <= MAX_MESSAGE_BYTES && message.ends_with(TRUNCATION_SUFFIX),
            "{message}"
        );
    }

    #[test]
    fn digest_ignores_numbers_and_timestamps_but_not_text() {
        let digest =
            |message: &str| report("a", vec![result(ResultKind::Fail, "a", message)]).digest();
        let first = digest("the newest backup is 26h old (2026-11-20T07:59:59Z), 3 of 12 pods");
        assert_eq!(
            first,
            digest("the newest backup is 1h5m0s old (2026-11-21T08:00:01Z), 10 of 9 pods")
        );
        assert_ne!(
            first,
            digest("the newest backup is 26h old (2026-11-20T07:59:59Z), 3 of 12 nodes")
        );
    }
}
