//! What the commands report, in each format.
//!
//! This file has the JSON schemas of verdicts. They are a stable API: any change that could break a
//! consumer must bump [`VERSION`].

#![allow(clippy::disallowed_methods, reason = "this module does I/O and reads the clock")]

pub(crate) mod footer;
mod passes;
pub(crate) mod outage;
pub mod backup_defaults;
pub(crate) mod formats;
pub(crate) mod templates;
pub(crate) mod fleet;

use std::collections::BTreeSet;
use std::io::Write;

use serde::Serialize;
use serde_json::Value;

pub(crate) use passes::Passes;

use crate::base::advice::{Destination, Piece};
use crate::base::object::ObjectRef;
use crate::cli::report::backup_defaults::UnprotectedDatabase;
use crate::cli::terminal::sanitize::escape_ci_commands_in_json;
use crate::guard::judge::{Decision, Guard, Verdict};
use crate::guard::policy::{Enforcement, Reason, Violation};

use crate::base::source::SourceLocation;
use crate::cli::inputs::location::{InputFailure, PolicyOrigin};

/// Version of the JSON schemas.
pub(crate) const VERSION: &str = "firebreak.dev/report/v1";

/// Output of `check --format json`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct CheckReport {
    /// Schema version.
    pub(crate) version: &'static str,
    /// Names of the policies that were used.
    pub(crate) policies: Vec<String>,
    /// Origin of the policies.
    pub(crate) policies_from: PolicyOrigin,
    /// One result per chaos object, sorted by file and line.
    pub(crate) results: Vec<CheckResult>,
    /// Databases without backups. These do not cause a denial.
    pub(crate) unprotected: Vec<UnprotectedDatabase>,
    /// Documents found in directories that are not Kubernetes objects and were not judged.
    pub(crate) skipped: Vec<SourceLocation>,
    /// Inputs that could not be read.
    pub(crate) failures: Vec<InputFailure>,
    /// Totals.
    pub(crate) summary: Summary,
}

/// The verdict on one object.
#[derive(Debug, Serialize)]
pub(crate) struct CheckResult {
    /// Location of the manifest.
    pub(crate) source: SourceLocation,
    /// Identity of the object.
    pub(crate) object: ReportedObject,
    /// `Allow`, `Warn` or `Deny`.
    pub(crate) decision: &'static str,
    /// Worst-case effects, one line each.
    pub(crate) worst: Vec<String>,
    /// All violations.
    pub(crate) violations: Vec<ReportedViolation>,
    /// Warnings for the author.
    pub(crate) warnings: Vec<String>,
    /// Changes that together would make the object allowed. Empty if none are known.
    pub(crate) suggestion: Vec<Change>,
    /// Whether pods were inferred from manifests.
    pub(crate) assumed: bool,
    /// The guards that gave the verdict.
    pub(crate) guards: BTreeSet<Guard>,
    /// The policies that protect the target, whether or not the object violates them.
    pub(crate) policies: BTreeSet<String>,
    /// What the verdict leaves open.
    #[serde(rename = "notChecked")]
    pub(crate) not_checked: Vec<String>,
}

/// Identity of an object in a report.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ReportedObject {
    /// Group and version.
    pub(crate) api_version: String,
    /// Kind.
    pub(crate) kind: String,
    /// Namespace, empty for cluster-scoped objects.
    pub(crate) namespace: String,
    /// Name.
    pub(crate) name: String,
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
pub(crate) struct ReportedViolation {
    /// Machine-readable reason. A rule may define its own.
    pub(crate) reason: String,
    /// Name of the policy.
    pub(crate) policy: String,
    /// The violated limit of the policy.
    pub(crate) limit: String,
    /// The measured value.
    pub(crate) measured: String,
    /// The permitted value.
    pub(crate) permitted: String,
    /// The field to change.
    pub(crate) field: String,
    /// Human-readable description.
    pub(crate) message: String,
    /// Description of what would be accepted.
    pub(crate) remedy: String,
    /// The steps of the remedy, each as prose, commands and edits.
    pub(crate) advice: Vec<Vec<Piece>>,
    /// `Deny`, `Warn` or `Audit`.
    pub(crate) enforcement: &'static str,
    /// The Exemption that waives the violation, if any.
    pub(crate) exempted_by: Option<String>,
}

/// A suggested value for one field.
#[derive(Debug, Serialize)]
pub(crate) struct Change {
    /// Path of the field.
    pub(crate) field: String,
    /// Suggested value.
    pub(crate) value: Value,
}

/// Totals over all inputs.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Summary {
    /// Objects read, whether or not they were judged.
    pub(crate) read: usize,
    /// Chaos objects allowed without a policy warning.
    pub(crate) allowed: usize,
    /// Chaos objects allowed with a policy warning.
    pub(crate) warned: usize,
    /// Chaos objects denied.
    pub(crate) denied: usize,
    /// Allowed objects that a policy in Audit mode would deny.
    pub(crate) would_be_denied: usize,
    /// Objects whose pods are not in the files, so that some limits were not evaluated.
    pub(crate) partly_judged: usize,
    /// Denied objects that could not be understood, in whole or in part.
    pub(crate) unreadable: usize,
    /// Inputs that could not be read.
    pub(crate) failed: usize,
    /// Documents found in directories that are not Kubernetes objects.
    pub(crate) skipped: usize,
    /// Objects about which no policy was asked.
    #[serde(flatten)]
    pub(crate) passes: Passes,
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

impl ReportedViolation {
    pub(crate) fn new(violation: &Violation, destination: &Destination) -> Self {
        Self {
            reason: violation.reason_name().to_owned(),
            policy: violation.policy.clone(),
            limit: violation.limit.clone(),
            measured: violation.measured.clone(),
            permitted: violation.permitted.clone(),
            field: violation.field.clone(),
            message: violation.message.clone(),
            remedy: violation.remedy.text(destination),
            advice: violation.remedy.pieces(destination),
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
    pub(crate) fn count(&mut self, verdict: &Verdict) {
        self.read += 1;
        if let Some(pass) = verdict.passed {
            return self.passes.count(pass, &verdict.subject.kind);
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

/// Builds the report entry for one object.
#[must_use]
pub(crate) fn build_check_result(
    source: SourceLocation,
    verdict: &Verdict,
    assumed: bool,
    destination: &Destination,
) -> CheckResult {
    let changes = verdict.suggestion.iter().flat_map(|suggestion| &suggestion.changes);
    CheckResult {
        source,
        object: ReportedObject::from(&verdict.subject),
        decision: verdict.decision.name(),
        worst: verdict.headline.iter().map(ToString::to_string).collect(),
        violations: verdict
            .violations
            .iter()
            .map(|violation| ReportedViolation::new(violation, destination))
            .collect(),
        warnings: verdict.warnings.iter().map(|warning| warning.sentence(destination)).collect(),
        suggestion: changes
            .map(|change| Change { field: change.field.clone(), value: change.value.clone() })
            .collect(),
        assumed,
        guards: verdict.guards.clone(),
        policies: verdict.policies.clone(),
        not_checked: verdict
            .gap
            .iter()
            .map(ToString::to_string)
            .chain(verdict.unchecked_fields.clone())
            .collect(),
    }
}

/// Writes a report as JSON.
///
/// # Errors
/// Fails if the output cannot be written.
pub(crate) fn write(out: &mut dyn Write, report: &impl Serialize) -> anyhow::Result<()> {
    let json = escape_ci_commands_in_json(&serde_json::to_string_pretty(report)?);
    out.write_all(json.as_bytes())?;
    writeln!(out)?;
    Ok(())
}
