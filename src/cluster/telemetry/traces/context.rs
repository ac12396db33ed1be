//! The identity of a span: that of the caller, of a run, or a new one.

use std::collections::HashMap;

use opentelemetry::Context;
use opentelemetry::propagation::TextMapPropagator as _;
use opentelemetry::trace::{SpanContext, TraceContextExt as _, TraceFlags, TraceId, TraceState};
use opentelemetry_sdk::propagation::TraceContextPropagator;

/// Parses a W3C `traceparent` header. Returns `None` if it is invalid.
#[must_use]
pub(crate) fn parse_traceparent(header: &str) -> Option<SpanContext> {
    let headers = HashMap::from([("traceparent".to_owned(), header.to_owned())]);
    let context = TraceContextPropagator::new().extract_with_context(&Context::new(), &headers);
    context.has_active_span().then(|| context.span().span_context().clone())
}

/// Creates a child of `parent`, or the root of a new trace.
pub(super) fn child_of(parent: Option<&SpanContext>) -> SpanContext {
    let (trace_id, flags) = match parent {
        Some(parent) => (parent.trace_id(), parent.trace_flags()),
        None => (TraceId::from(fastrand::u128(1..)), TraceFlags::SAMPLED),
    };
    SpanContext::new(trace_id, fastrand::u64(1..).into(), flags, false, TraceState::NONE)
}

/// Returns the root span of a run. The trace ID is the run's UID, so the next leader continues
/// the same trace and users can find it. Returns `None` if `uid` is not a UUID.
pub(super) fn root_of_run(uid: &str) -> Option<SpanContext> {
    let digits = uid.replace('-', "");
    let trace_id = u128::from_str_radix(&digits, 16).ok()?;
    if digits.len() != 32 || trace_id == 0 {
        return None;
    }

    let span_id = u64::try_from(trace_id & u128::from(u64::MAX)).ok()?.max(1);
    Some(SpanContext::new(
        trace_id.into(),
        span_id.into(),
        TraceFlags::SAMPLED,
        false,
        TraceState::NONE,
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEADER: &str = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    #[test]
    fn w3c_example_header_is_parsed() {
        let context = parse_traceparent(HEADER).unwrap();
        assert_eq!(context.trace_id().to_string(), "0af7651916cd43dd8448eb211c80319c");
        assert_eq!(context.span_id().to_string(), "b7ad6b7169203331");
        assert!(context.is_sampled());

        let unsampled = parse_traceparent(&HEADER.replace("-01", "-00")).unwrap();
        assert!(!unsampled.is_sampled() && !child_of(Some(&unsampled)).is_sampled());

        let later = HEADER.replace("00-0", "01-0") + "-more";
        assert_eq!(parse_traceparent(&later), Some(context));
    }

    #[test]
    fn invalid_headers_are_ignored() {
        let invalid = [
            String::new(),
            HEADER.to_uppercase(),
            format!("{HEADER}-more"),
            HEADER.replace("00-0", "ff-0"),
            HEADER.replace("b7ad6b7169203331", "0000000000000000"),
            HEADER.replace("0af7", "xaf7"),
        ];
        for header in invalid {
            assert_eq!(parse_traceparent(&header), None, "{header}");
        }
    }

    #[test]
    fn trace_id_of_run_is_its_uid() {
        let uid = "0af76519-16cd-43dd-8448-eb211c80319c";
        let context = root_of_run(uid).unwrap();
        assert_eq!(context.trace_id().to_string(), uid.replace('-', ""));
        assert_eq!(root_of_run("uid-1"), None);
    }
}
