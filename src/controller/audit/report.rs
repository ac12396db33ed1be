//! Renders audit results as one report per object, in the schema of the installed report API.
//!
//! There are many reports, and every write is sent to every watcher. So their number and size are
//! bounded, and a report is rewritten only when its digest changes. The digest ignores timestamps
//! and numbers.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use jiff::Timestamp;
use serde_json::{Value, json};

use super::results::{PolicyResult, Word};
use crate::object::ObjectRef;
use crate::run::pin::MANAGED_BY;

/// Maximum number of reports.
pub const MOST: usize = 500;
/// Maximum number of results in a report, not counting the one that reports how many were omitted.
pub const RESULTS: usize = 50;
/// Maximum length of a message, in bytes.
const LONGEST: usize = 1_000;
/// Suffix of a truncated message.
const CUT: &str = "... (cut)";
/// Annotation that holds the digest of the results.
pub(super) const DIGEST: &str = "firebreak.dev/digest";
/// Value of the `source` field.
const SOURCE: &str = "firebreak";

/// A supported API for policy reports.
#[derive(Debug, PartialEq, Eq)]
pub struct Dialect {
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
pub const DIALECTS: [Dialect; 2] = [
    Dialect {
        group: "openreports.io",
        version: "v1alpha1",
        kinds: [("Report", "reports"), ("ClusterReport", "clusterreports")],
        has_source: true,
    },
    Dialect {
        group: "wgpolicyk8s.io",
        version: "v1alpha2",
        kinds: [
            ("PolicyReport", "policyreports"),
            ("ClusterPolicyReport", "clusterpolicyreports"),
        ],
        has_source: false,
    },
];

impl Dialect {
    /// `group/version`.
    #[must_use]
    pub fn api_version(&self) -> String {
        format!("{}/{}", self.group, self.version)
    }

    /// Returns the kind and plural of the report for `subject`.
    #[must_use]
    pub fn kind_of(&self, subject: &ObjectRef) -> (&'static str, &'static str) {
        let [here, beside] = self.kinds;
        if subject.namespace.is_empty() {
            beside
        } else {
            here
        }
    }
}

/// All audit results for one object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Report {
    /// The audited object.
    pub subject: ObjectRef,
    /// UID of the object, which owns the report.
    pub uid: String,
    /// Results, worst first.
    pub results: Vec<PolicyResult>,
}

/// Returns at most [`MAX_REPORTS`] non-empty reports, worst first, and the number omitted.
#[must_use]
pub fn bounded(mut reports: Vec<Report>) -> (Vec<Report>, usize) {
    reports.retain(|it| !it.results.is_empty());
    let worst = |it: &Report| it.results.iter().map(|it| it.word).min();
    reports.sort_by(|a, b| (worst(a), &a.subject).cmp(&(worst(b), &b.subject)));
    let left = reports.len().saturating_sub(MOST);
    reports.truncate(MOST);
    (reports, left)
}

/// Returns the name of the report for the object with this UID.
#[must_use]
pub fn name(uid: &str) -> String {
    format!("firebreak-{uid}")
}

impl Report {
    /// Hashes the results, ignoring timestamps and numbers. Ages and counts change with every audit
    /// and are not worth a write.
    pub(super) fn digest(&self) -> String {
        let mut hasher = DefaultHasher::new();
        self.subject.hash(&mut hasher);
        for it in &self.results {
            let words = (it.word.name(), &it.policy, &it.limit, &it.reason);
            (words, &it.lifted_by, without_figures(&it.message)).hash(&mut hasher);
        }
        format!("{:016x}", hasher.finish())
    }

    /// Renders the report as an object of the given API.
    #[must_use]
    pub fn object(&self, dialect: &Dialect, now: Timestamp) -> Value {
        let it = &self.subject;
        let (kind, _) = dialect.kind_of(it);
        let owner = json!({"apiVersion": it.api_version(), "kind": it.kind, "name": it.name, "uid": self.uid});
        let mut scope = owner.clone();
        let mut metadata = json!({
            "name": name(&self.uid),
            "labels": {MANAGED_BY.0: MANAGED_BY.1},
            "annotations": {DIGEST: self.digest()},
            "ownerReferences": [owner],
        });
        if !it.namespace.is_empty() {
            scope["namespace"] = json!(it.namespace);
            metadata["namespace"] = json!(it.namespace);
        }
        let mut object = json!({
            "apiVersion": dialect.api_version(),
            "kind": kind,
            "metadata": metadata,
            "scope": scope,
            "summary": self.summary(),
            "results": self.written(now),
        });
        if dialect.has_source {
            object["source"] = json!(SOURCE);
        }
        object
    }

    /// Counts the results of each kind, including omitted ones.
    fn summary(&self) -> Value {
        let mut summary = json!({});
        for word in Word::ALL {
            let count = self.results.iter().filter(|it| it.word == word).count();
            summary[word.name()] = json!(count);
        }
        summary
    }

    fn written(&self, now: Timestamp) -> Vec<Value> {
        let left = self.results.len().saturating_sub(RESULTS);
        let rest = (left > 0).then(|| PolicyResult {
            word: Word::Skip,
            policy: SOURCE.to_owned(),
            limit: String::new(),
            reason: "LeftOut".to_owned(),
            message: format!("{left} more results omitted"),
            lifted_by: None,
        });
        let all = self.results.iter().take(RESULTS).chain(&rest);
        all.map(|it| written(it, now)).collect()
    }
}

fn written(it: &PolicyResult, now: Timestamp) -> Value {
    let mut result = json!({
        "source": SOURCE,
        "policy": it.policy,
        "category": "Chaos",
        "result": it.word.name(),
        "scored": true,
        "message": cut(&it.message),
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
fn severity(word: Word) -> Option<&'static str> {
    match word {
        Word::Fail => Some("high"),
        Word::Error | Word::Warn => Some("medium"),
        Word::Skip | Word::Pass => None,
    }
}

fn cut(message: &str) -> String {
    if message.len() <= LONGEST {
        return message.to_owned();
    }
    let end = message.floor_char_boundary(LONGEST - CUT.len());
    let kept = message.get(..end).unwrap_or_default();
    format!("{kept}{CUT}")
}

/// Replaces every token that starts with a digit with `0`.
fn without_figures(text: &str) -> String {
    let words = text.split_inclusive(|c: char| !c.is_ascii_alphanumeric());
    let plain = words.map(|word| match word.chars().next() {
        Some('0'..='9') => {
            let end = word.trim_start_matches(|c: char| c.is_ascii_alphanumeric());
            format!("0{end}")
        }
        Some(_) | None => word.to_owned(),
    });
    plain.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn result(word: Word, limit: &str, message: &str) -> PolicyResult {
        PolicyResult {
            word,
            policy: "production".to_owned(),
            limit: limit.to_owned(),
            reason: "MaxPodsExceeded".to_owned(),
            message: message.to_owned(),
            lifted_by: None,
        }
    }

    fn report(name: &str, results: Vec<PolicyResult>) -> Report {
        let subject = ObjectRef {
            group: "chaos-mesh.org".to_owned(),
            version: "v1alpha1".to_owned(),
            kind: "PodChaos".to_owned(),
            namespace: "shop".to_owned(),
            name: name.to_owned(),
        };
        Report {
            subject,
            uid: name.to_owned(),
            results,
        }
    }

    #[test]
    fn the_worst_are_kept_and_the_others_counted() {
        let of = |word| {
            move |at: usize| report(&format!("{word:?}-{at:04}"), vec![result(word, "a", "")])
        };
        let mut all: Vec<Report> = (0..MOST).map(of(Word::Pass)).collect();
        all.extend((0..3).map(of(Word::Fail)));
        all.push(report("silent", Vec::new()));
        let (kept, left) = bounded(all);
        assert_eq!((kept.len(), left), (MOST, 3));
        let first: Vec<&str> = kept.iter().take(4).map(|it| it.uid.as_str()).collect();
        assert_eq!(first, ["Fail-0000", "Fail-0001", "Fail-0002", "Pass-0000"]);
    }

    #[test]
    fn a_report_is_bounded_and_says_what_it_leaves_out() {
        let long = "ü".repeat(LONGEST);
        let results = (0..RESULTS + 7).map(|at| result(Word::Fail, &format!("rule {at}"), &long));
        let report = report("a", results.collect());
        let object = report.object(&DIALECTS[0], Timestamp::UNIX_EPOCH);
        let written = object["results"].as_array().unwrap();
        assert_eq!(written.len(), RESULTS + 1);
        assert_eq!(written[RESULTS]["message"], "7 more results omitted");
        assert_eq!(object["summary"]["fail"], RESULTS + 7);
        let message = written[0]["message"].as_str().unwrap();
        assert!(
            message.len() <= LONGEST && message.ends_with(CUT),
            "{message}"
        );
    }

    #[test]
    fn figures_and_times_make_no_other_report_and_words_do() {
        let digest = |message: &str| report("a", vec![result(Word::Fail, "a", message)]).digest();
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
