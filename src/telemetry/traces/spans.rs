//! Builds the spans of admission reviews, as children of the caller's span, and of the phases of a
//! run.

use std::time::Duration;

use jiff::Timestamp;

use super::{Context, Span, are_sent, tell};
use crate::backup::Injection;
use crate::judge::Verdict;
use crate::policy::Violation;
use crate::request::Request;
use crate::run::pin::RUN_UID;
use crate::run::spec::status::{ExperimentRunStatus, PhaseWord};
use crate::telemetry::metrics::{Family, metrics};

/// The caller's span, the UID of the review, and the request.
pub(super) type Asked<'a> = (Option<Context>, &'a str, &'a Request);

/// Exports the span of a verdict.
pub fn verdict(asked: Asked<'_>, verdict: &Verdict, took: Duration) {
    let reasons = verdict.violations.iter().map(Violation::word);
    let said = || {
        vec![
            ("decision", verdict.decision.name().to_owned()),
            ("reasons", reasons.collect::<Vec<_>>().join(",")),
            ("passed", verdict.passed.unwrap_or_default().to_owned()),
        ]
    };
    review("validate", asked, took, said);
}

/// Exports the span of applying backup defaults to a database.
pub fn injection(asked: Asked<'_>, injection: &Injection, took: Duration) {
    let left = injection.left.as_ref();
    let said = || {
        vec![
            ("defaults", injection.defaults.clone().unwrap_or_default()),
            ("added", injection.patch.len().to_string()),
            ("left", left.map_or("", |left| left.why.name()).to_owned()),
        ]
    };
    review("mutate", asked, took, said);
}

fn review(
    webhook: &'static str,
    (asker, uid, request): Asked<'_>,
    took: Duration,
    said: impl FnOnce() -> Vec<(&'static str, String)>,
) {
    if !are_sent() {
        return;
    }
    // If the API server sent no parent span, the review of a run's chaos object joins the trace of
    // that run.
    let object = request.object.as_ref();
    let run = || Context::of_run(object?.label(RUN_UID)?);
    let parent = asker.or_else(run);
    let own = Context::below(parent);
    if !own.sampled {
        return;
    }
    metrics().exemplify((Family::Answers, &[webhook]), took, &own.trace_id());
    let ended = Timestamp::now();
    let begun = ended.saturating_sub(took).unwrap_or(ended);
    let target = &request.target;
    let mut all = vec![
        ("uid", uid.to_owned()),
        ("kind", target.kind.clone()),
        ("namespace", target.namespace.clone()),
        ("name", target.name.clone()),
        ("operation", format!("{:?}", request.operation)),
        ("user", request.user.name.clone()),
    ];
    all.extend(said());
    let span = Span::new(webhook, (own, parent), (begun, ended));
    tell(span.saying(all).answering());
}

/// Exports the span of the phase that a status change ended. When the run closes, also exports its
/// root span.
pub fn run(
    (uid, made): (&str, Timestamp),
    said: &[(&'static str, &str)],
    (before, after): (&ExperimentRunStatus, &ExperimentRunStatus),
) {
    let whole = Context::of_run(uid).filter(|_| are_sent() && before.phase != after.phase);
    let Some(whole) = whole else {
        return;
    };
    let said = said.iter().map(|(key, text)| (*key, (*text).to_owned()));
    let mut said: Vec<(&'static str, String)> = said.collect();
    if let Some(outcome) = after.outcome {
        said.push(("outcome", format!("{outcome:?}")));
        said.push(("reason", after.reason.clone().unwrap_or_default()));
    }
    let begun = before.since.map_or(made, |since| since.0);
    let ended = after.since.map_or(begun, |since| since.0);
    let step = (Context::below(Some(whole)), Some(whole));
    let span = Span::new(format!("{:?}", before.phase), step, (begun, ended));
    tell(span.saying(said.clone()));
    if after.phase == PhaseWord::Closed {
        tell(Span::new("run", (whole, None), (made, ended)).saying(said));
    }
}
