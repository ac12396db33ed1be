//! Builds the spans of admission reviews, as children of the caller's span, and of the phases of a
//! run.

use std::time::Duration;

use jiff::Timestamp;

use super::{Span, SpanContext, export, is_enabled};
use crate::api::experiment::status::{ExperimentRunStatus, RunPhase};
use crate::backup::Injection;
use crate::base::request::Request;
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::guard::judge::Verdict;
use crate::guard::policy::Violation;
use crate::run::pin::RUN_UID_LABEL;

/// The caller's span, the UID of the review, and the request.
pub(super) type TracedRequest<'a> = (Option<SpanContext>, &'a str, &'a Request);

/// Exports the span of a verdict.
pub fn trace_verdict(traced: TracedRequest<'_>, verdict: &Verdict, elapsed: Duration) {
    let reasons = verdict.violations.iter().map(Violation::reason_name);
    let attributes = || {
        vec![
            ("decision", verdict.decision.name().to_owned()),
            ("reasons", reasons.collect::<Vec<_>>().join(",")),
            ("passed", verdict.passed.unwrap_or_default().to_owned()),
        ]
    };
    trace_review("validate", traced, elapsed, attributes);
}

/// Exports the span of applying backup defaults to a database.
pub fn trace_injection(traced: TracedRequest<'_>, injection: &Injection, elapsed: Duration) {
    let skipped = injection.left.as_ref();
    let attributes = || {
        vec![
            ("defaults", injection.defaults.clone().unwrap_or_default()),
            ("added", injection.patch.len().to_string()),
            ("left", skipped.map_or("", |skipped| skipped.why.name()).to_owned()),
        ]
    };
    trace_review("mutate", traced, elapsed, attributes);
}

fn trace_review(
    webhook: &'static str,
    (caller, uid, request): TracedRequest<'_>,
    elapsed: Duration,
    extra_attributes: impl FnOnce() -> Vec<(&'static str, String)>,
) {
    if !is_enabled() {
        return;
    }
    // If the API server sent no parent span, the review of a run's chaos object joins the trace of
    // that run.
    let object = request.object.as_ref();
    let run = || SpanContext::for_run(object?.label(RUN_UID_LABEL)?);
    let parent = caller.or_else(run);
    let context = SpanContext::child_of(parent);
    if !context.sampled {
        return;
    }
    metrics().add_exemplar(Family::Answers, &[webhook], elapsed, &context.trace_id());
    let end = Timestamp::now();
    let start = end.saturating_sub(elapsed).unwrap_or(end);
    let target = &request.target;
    let mut attributes = vec![
        ("uid", uid.to_owned()),
        ("kind", target.kind.clone()),
        ("namespace", target.namespace.clone()),
        ("name", target.name.clone()),
        ("operation", format!("{:?}", request.operation)),
        ("user", request.user.name.clone()),
    ];
    attributes.extend(extra_attributes());
    let span = Span::with_context(webhook, context, parent, start, end);
    export(span.with_attributes(attributes).server_kind());
}

/// Exports the span of the phase that a status change ended. When the run closes, also exports its
/// root span.
pub fn trace_run(
    uid: &str,
    created: Timestamp,
    attributes: &[(&'static str, &str)],
    before: &ExperimentRunStatus,
    after: &ExperimentRunStatus,
) {
    let root = SpanContext::for_run(uid).filter(|_| is_enabled() && before.phase != after.phase);
    let Some(root) = root else {
        return;
    };
    let attributes = attributes.iter().map(|(key, value)| (*key, (*value).to_owned()));
    let mut attributes: Vec<(&'static str, String)> = attributes.collect();
    if let Some(outcome) = after.outcome {
        attributes.push(("outcome", format!("{outcome:?}")));
        attributes.push(("reason", after.reason.clone().unwrap_or_default()));
    }
    let start = before.since.map_or(created, |since| since.0);
    let end = after.since.map_or(start, |since| since.0);
    let span = Span::with_context(
        format!("{:?}", before.phase),
        SpanContext::child_of(Some(root)),
        Some(root),
        start,
        end,
    );
    export(span.with_attributes(attributes.clone()));
    if after.phase == RunPhase::Closed {
        export(Span::with_context("run", root, None, created, end).with_attributes(attributes));
    }
}
