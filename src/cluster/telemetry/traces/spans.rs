//! Builds the spans of admission reviews, as children of the caller's span, and of the phases of a
//! run.

use std::ops::Range;
use std::time::Duration;

use jiff::Timestamp;
use opentelemetry::trace::{SpanContext, SpanId, SpanKind, Status};
use opentelemetry::{InstrumentationScope, KeyValue};
use opentelemetry_sdk::trace::{SpanData, SpanEvents, SpanLinks};

use super::context::{child_of, root_of_run};
use super::{export, is_enabled};
use crate::api::experiment::status::{ExperimentRunStatus, RunPhase};
use crate::backup::Injection;
use crate::base::request::Request;
use crate::guard::judge::Verdict;
use crate::guard::policy::Violation;
use crate::run::pin::RUN_UID_LABEL;

/// The caller's span, the UID of the review, and the request.
pub(super) type TracedRequest<'a> = (Option<SpanContext>, &'a str, &'a Request);

/// Exports the span of a verdict. Returns the ID of its trace, if it is traced.
#[must_use]
pub(crate) fn trace_verdict(
    traced: TracedRequest<'_>,
    verdict: &Verdict,
    elapsed: Duration,
) -> Option<String> {
    let reasons = verdict.violations.iter().map(Violation::reason_name);
    let attributes = || {
        vec![
            ("decision", verdict.decision.name().to_owned()),
            ("reasons", reasons.collect::<Vec<_>>().join(",")),
            ("passed", verdict.passed.map_or("", |pass| pass.reason).to_owned()),
        ]
    };
    trace_review("validate", traced, elapsed, attributes)
}

/// Exports the span of applying backup defaults to a database. Returns the ID of its trace, if it
/// is traced.
#[must_use]
pub(crate) fn trace_injection(
    traced: TracedRequest<'_>,
    injection: &Injection,
    elapsed: Duration,
) -> Option<String> {
    let skipped = injection.left.as_ref();
    let attributes = || {
        vec![
            ("defaults", injection.defaults.clone().unwrap_or_default()),
            ("added", injection.patch.len().to_string()),
            ("left", skipped.map_or("", |skipped| skipped.why.name()).to_owned()),
        ]
    };
    trace_review("mutate", traced, elapsed, attributes)
}

fn trace_review(
    webhook: &'static str,
    (caller, uid, request): TracedRequest<'_>,
    elapsed: Duration,
    extra_attributes: impl FnOnce() -> Vec<(&'static str, String)>,
) -> Option<String> {
    if !is_enabled() {
        return None;
    }
    // If the API server sent no parent span, the review of a run's chaos object joins the trace of
    // that run.
    let object = request.object.as_ref();
    let run = || root_of_run(object?.label(RUN_UID_LABEL)?);
    let parent = caller.or_else(run);
    let context = child_of(parent.as_ref());
    if !context.is_sampled() {
        return None;
    }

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

    let trace_id = context.trace_id().to_string();
    let review = span(webhook, context, parent.as_ref(), start..end, &attributes);
    export(SpanData { span_kind: SpanKind::Server, ..review });
    Some(trace_id)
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
    let root = root_of_run(uid).filter(|_| is_enabled() && before.phase != after.phase);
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

    let phase = format!("{:?}", before.phase);
    export(span(&phase, child_of(Some(&root)), Some(&root), start..end, &attributes));
    if after.phase == RunPhase::Closed {
        export(span("run", root, None, created..end, &attributes));
    }
}

/// Builds a finished span, without the attributes whose values are empty. A tracer of the SDK would
/// choose the IDs itself, and those of a run come from its UID.
pub(super) fn span(
    name: &str,
    context: SpanContext,
    parent: Option<&SpanContext>,
    time: Range<Timestamp>,
    attributes: &[(&'static str, String)],
) -> SpanData {
    let attributes = attributes.iter().filter(|(_, value)| !value.is_empty());
    let scope = InstrumentationScope::builder("firebreak").with_version(env!("CARGO_PKG_VERSION"));

    SpanData {
        span_context: context,
        parent_span_id: parent.map_or(SpanId::INVALID, SpanContext::span_id),
        parent_span_is_remote: parent.is_some_and(SpanContext::is_remote),
        span_kind: SpanKind::Internal,
        name: name.to_owned().into(),
        start_time: time.start.into(),
        end_time: time.end.into(),
        attributes: attributes.map(|(key, value)| KeyValue::new(*key, value.clone())).collect(),
        dropped_attributes_count: 0,
        events: SpanEvents::default(),
        links: SpanLinks::default(),
        status: Status::Unset,
        instrumentation_scope: scope.build(),
    }
}
