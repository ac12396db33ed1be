//! What the commands report, in each format.
//!
//! This file has the JSON schemas of verdicts. They are a stable API: any change that could break a
//! consumer must bump [`VERSION`].

#![allow(clippy::disallowed_methods, reason = "this module does I/O and reads the clock")]

pub mod footer;
pub mod backup_defaults;
pub mod formats;
pub(crate) mod templates;
pub(crate) mod fleet;

use std::collections::BTreeMap;
use std::io::Write;

use serde::Serialize;
use serde_json::Value;

use crate::base::object::ObjectRef;
use crate::cli::report::backup_defaults::UnprotectedDatabase;
use crate::cli::terminal::sanitize::escape_ci_commands_in_json;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::{Enforcement, Reason, Violation};

pub use crate::cli::inputs::location::{InputFailure, PolicyOrigin, SourceLocation};

/// Version of the JSON schemas.
pub const VERSION: &str = "firebreak.dev/report/v1";

/// Output of `check --format json`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CheckReport {
    /// Schema version.
    pub version: &'static str,
    /// Names of the policies that were used.
    pub policies: Vec<String>,
    /// Origin of the policies.
    pub policies_from: PolicyOrigin,
    /// One result per chaos object, sorted by file and line.
    pub results: Vec<CheckResult>,
    /// Databases without backups. These do not cause a denial.
    pub unprotected: Vec<UnprotectedDatabase>,
    /// Documents found in directories that are not Kubernetes objects and were not judged.
    pub skipped: Vec<SourceLocation>,
    /// Inputs that could not be read.
    pub failures: Vec<InputFailure>,
    /// Totals.
    pub summary: Summary,
}

/// The verdict on one object.
#[derive(Debug, Serialize)]
pub struct CheckResult {
    /// Location of the manifest.
    pub source: SourceLocation,
    /// Identity of the object.
    pub object: ReportedObject,
    /// `Allow`, `Warn` or `Deny`.
    pub decision: &'static str,
    /// Worst-case effects, one line each.
    pub worst: Vec<String>,
    /// All violations.
    pub violations: Vec<ReportedViolation>,
    /// Warnings for the author.
    pub warnings: Vec<String>,
    /// Changes that together would make the object allowed. Empty if none are known.
    pub suggestion: Vec<Change>,
    /// Whether pods were inferred from manifests.
    pub assumed: bool,
}

/// Identity of an object in a report.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ReportedObject {
    /// Group and version.
    pub api_version: String,
    /// Kind.
    pub kind: String,
    /// Namespace, empty for cluster-scoped objects.
    pub namespace: String,
    /// Name.
    pub name: String,
}

impl std::fmt::Display for ReportedObject {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.namespace.as_str() {
            "" => write!(f, "{} {}", self.kind, self.name),
            namespace => write!(f, "{} {namespace}/{}", self.kind, self.name),
        }
    }
}

/// A violated limit.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ReportedViolation {
    /// Machine-readable reason. A rule may define its own.
    pub reason: String,
    /// Name of the policy.
    pub policy: String,
    /// The violated limit of the policy.
    pub limit: String,
    /// The measured value.
    pub measured: String,
    /// The permitted value.
    pub permitted: String,
    /// The field to change.
    pub field: String,
    /// Human-readable description.
    pub message: String,
    /// Description of what would be accepted.
    pub remedy: String,
    /// `Deny`, `Warn` or `Audit`.
    pub enforcement: &'static str,
    /// The Exemption that waives the violation, if any.
    pub exempted_by: Option<String>,
}

/// A suggested value for one field.
#[derive(Debug, Serialize)]
pub struct Change {
    /// Path of the field.
    pub field: String,
    /// Suggested value.
    pub value: Value,
}

/// Counts of objects that were not judged, by reason and then by kind.
pub type NotJudged = BTreeMap<&'static str, BTreeMap<String, usize>>;

/// Totals over all inputs.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Summary {
    /// Objects read, whether or not they were judged.
    pub read: usize,
    /// Chaos objects allowed without a policy warning.
    pub allowed: usize,
    /// Chaos objects allowed with a policy warning.
    pub warned: usize,
    /// Chaos objects denied.
    pub denied: usize,
    /// Allowed objects that a policy in Audit mode would deny.
    pub would_be_denied: usize,
    /// Objects whose pods are not in the files, so that some limits were not evaluated.
    pub partly_judged: usize,
    /// Denied objects that could not be understood, in whole or in part.
    pub unreadable: usize,
    /// Inputs that could not be read.
    pub failed: usize,
    /// Documents found in directories that are not Kubernetes objects.
    pub skipped: usize,
    /// Objects that were not judged, by reason and kind.
    pub not_judged: NotJudged,
}

impl From<&ObjectRef> for ReportedObject {
    fn from(reference: &ObjectRef) -> Self {
        Self {
            api_version: reference.api_version(),
            kind: reference.kind.clone(),
            namespace: reference.namespace.clone(),
            name: reference.name.clone(),
        }
    }
}

impl From<&Violation> for ReportedViolation {
    fn from(violation: &Violation) -> Self {
        Self {
            reason: violation.reason_name().to_owned(),
            policy: violation.policy.clone(),
            limit: violation.limit.clone(),
            measured: violation.measured.clone(),
            permitted: violation.permitted.clone(),
            field: violation.field.clone(),
            message: violation.message.clone(),
            remedy: violation.remedy.clone(),
            enforcement: enforcement(violation.enforcement),
            exempted_by: violation.exempted_by.clone(),
        }
    }
}

fn enforcement(enforcement: Enforcement) -> &'static str {
    match enforcement {
        Enforcement::Audit => "Audit",
        Enforcement::Warn => "Warn",
        Enforcement::Deny => "Deny",
    }
}

impl Summary {
    /// Adds a verdict to the totals.
    pub fn count(&mut self, verdict: &Verdict) {
        self.read += 1;
        if let Some(reason) = verdict.passed {
            return count_not_judged(&mut self.not_judged, reason, &verdict.subject.kind);
        }
        match verdict.decision {
            Decision::Allow => self.allowed += 1,
            Decision::Warn => self.warned += 1,
            Decision::Deny => self.denied += 1,
        }
        self.would_be_denied += usize::from(verdict.would_be_denied());
        let mut denials = verdict.enforced(Enforcement::Deny);
        self.unreadable += usize::from(denials.any(|it| it.reason == Reason::Unreadable));
    }
}

/// Counts an object that was not judged.
pub fn count_not_judged(not_judged: &mut NotJudged, reason: &'static str, kind: &str) {
    let kinds = not_judged.entry(reason).or_default();
    *kinds.entry(kind.to_owned()).or_default() += 1;
}

/// Builds the report entry for one object.
#[must_use]
pub fn build_check_result(source: SourceLocation, verdict: &Verdict, assumed: bool) -> CheckResult {
    let changes = verdict.suggestion.iter().flat_map(|suggestion| &suggestion.changes);
    CheckResult {
        source,
        object: ReportedObject::from(&verdict.subject),
        decision: verdict.decision.name(),
        worst: verdict.headline.iter().map(ToString::to_string).collect(),
        violations: verdict.violations.iter().map(ReportedViolation::from).collect(),
        warnings: verdict.warnings.clone(),
        suggestion: changes
            .map(|change| Change { field: change.field.clone(), value: change.value.clone() })
            .collect(),
        assumed,
    }
}

/// Writes a report as JSON.
///
/// # Errors
/// Fails if the output cannot be written.
pub fn write(out: &mut dyn Write, report: &impl Serialize) -> anyhow::Result<()> {
    let json = escape_ci_commands_in_json(&serde_json::to_string_pretty(report)?);
    out.write_all(json.as_bytes())?;
    writeln!(out)?;
    Ok(())
}
