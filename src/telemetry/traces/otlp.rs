//! OTLP JSON encoding of spans.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::Context;

/// A finished span.
#[derive(Debug, Clone, PartialEq)]
pub struct Span {
    name: String,
    context: Context,
    parent: Option<Context>,
    begun: Timestamp,
    ended: Timestamp,
    said: Vec<(&'static str, String)>,
    answers: bool,
}

impl Span {
    /// Creates a span from its context, its parent, and its start and end times.
    #[must_use]
    pub fn new(
        name: impl Into<String>,
        (context, parent): (Context, Option<Context>),
        (begun, ended): (Timestamp, Timestamp),
    ) -> Self {
        Self {
            name: name.into(),
            context,
            parent,
            begun,
            ended,
            said: Vec::new(),
            answers: false,
        }
    }

    /// Sets the attributes, omitting those with empty values.
    #[must_use]
    pub fn saying(mut self, said: Vec<(&'static str, String)>) -> Self {
        self.said = said;
        self.said.retain(|(_, text)| !text.is_empty());
        self
    }

    /// Marks the span as a server span, which handles a request.
    #[must_use]
    pub fn answering(mut self) -> Self {
        self.answers = true;
        self
    }
}

/// Encodes the body of an export request.
pub(super) fn batch(spans: &[Span]) -> Vec<u8> {
    let version = env!("CARGO_PKG_VERSION");
    // Kubernetes sets this to the pod name.
    let host = std::env::var("HOSTNAME").unwrap_or_default();
    let about = [
        ("service.name", "firebreak"),
        ("service.version", version),
        ("service.instance.id", &host),
    ];
    let about: Vec<Value> = about
        .iter()
        .map(|(key, text)| attribute(key, text))
        .collect();
    let batch = json!({"resourceSpans": [{
        "resource": {"attributes": about},
        "scopeSpans": [{
            "scope": {"name": "firebreak", "version": version},
            "spans": spans.iter().map(span).collect::<Vec<_>>(),
        }],
    }]});
    batch.to_string().into_bytes()
}

fn attribute(key: &str, text: &str) -> Value {
    json!({"key": key, "value": {"stringValue": text}})
}

fn span(it: &Span) -> Value {
    // OTLP span kinds: 1 is internal, 2 is server.
    let kind = if it.answers { 2 } else { 1 };
    let said = it.said.iter().map(|(key, text)| attribute(key, text));
    let mut span = json!({
        "traceId": it.context.trace_id(),
        "spanId": format!("{:016x}", it.context.span),
        "name": it.name,
        "kind": kind,
        "startTimeUnixNano": it.begun.as_nanosecond().to_string(),
        "endTimeUnixNano": it.ended.as_nanosecond().to_string(),
        "attributes": said.collect::<Vec<_>>(),
    });
    if let Some(parent) = &it.parent {
        span["parentSpanId"] = json!(format!("{:016x}", parent.span));
    }
    span
}
