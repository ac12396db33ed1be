//! Metrics of admission reviews.

use std::time::Duration;

use super::{Family, metrics};
use crate::backup::Injection;
use crate::base::request::{Operation, Request};
use crate::guard::judge::Verdict;
use crate::guard::policy::{Enforcement, Violation};

/// Records a verdict and its latency.
pub(crate) fn record_verdict(
    request: &Request,
    verdict: &Verdict,
    elapsed: Duration,
    trace_id: Option<String>,
) {
    let metrics = metrics();
    metrics.observe_traced(Family::Answers, &["validate"], elapsed, trace_id);
    let decision = match verdict.passed {
        Some(_) => "Pass",
        None => verdict.decision.name(),
    };
    let dry_run = if request.dry_run { "true" } else { "false" };
    let labels =
        [verdict.subject.kind.as_str(), operation_label(request.operation), decision, dry_run];
    metrics.count(Family::Verdicts, &labels);
    if request.dry_run {
        return;
    }
    for violation in &verdict.violations {
        let labels = [&violation.policy, violation.reason_name(), enforcement_label(violation)];
        metrics.count(Family::Violations, &labels);
    }
}

/// Returns the `enforcement` label of a violation.
fn enforcement_label(violation: &Violation) -> &'static str {
    match (&violation.exempted_by, violation.enforcement) {
        (Some(_), _) => "Exempted",
        (None, Enforcement::Deny) => "Deny",
        (None, Enforcement::Warn) => "Warn",
        (None, Enforcement::Audit) => "Audit",
    }
}

/// Records the outcome and latency of applying backup defaults to a database.
pub(crate) fn record_backup_injection(
    request: &Request,
    injection: &Injection,
    elapsed: Duration,
    trace_id: Option<String>,
) {
    let metrics = metrics();
    metrics.observe_traced(Family::Answers, &["mutate"], elapsed, trace_id);
    if request.dry_run {
        return;
    }
    let skipped = injection.left.as_ref();
    let outcome = skipped.map_or("Injected", |skipped| skipped.why.name());
    metrics.count(Family::Injections, &[&request.target.kind, outcome]);
}

fn operation_label(operation: Operation) -> &'static str {
    match operation {
        Operation::Create => "CREATE",
        Operation::Update => "UPDATE",
        Operation::Delete => "DELETE",
        Operation::Connect => "CONNECT",
    }
}
