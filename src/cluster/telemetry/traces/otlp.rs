//! OTLP JSON encoding of spans.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::SpanContext;

/// A finished span.
#[derive(Debug, Clone, PartialEq)]
pub struct Span {
    name: String,
    context: SpanContext,
    parent: Option<SpanContext>,
    start: Timestamp,
    end: Timestamp,
    attributes: Vec<(&'static str, String)>,
    is_server: bool,
}

impl Span {
    /// Creates a span from its context, its parent, and its start and end times.
    #[must_use]
    pub fn with_context(
        name: impl Into<String>,
        context: SpanContext,
        parent: Option<SpanContext>,
        start: Timestamp,
        end: Timestamp,
    ) -> Self {
        Self {
            name: name.into(),
            context,
            parent,
            start,
            end,
            attributes: Vec::new(),
            is_server: false,
        }
    }

    /// Sets the attributes, omitting those with empty values.
    #[must_use]
    pub fn with_attributes(mut self, attributes: Vec<(&'static str, String)>) -> Self {
        self.attributes = attributes;
        self.attributes.retain(|(_, value)| !value.is_empty());
        self
    }

    /// Marks the span as a server span, which handles a request.
    #[must_use]
    pub fn server_kind(mut self) -> Self {
        self.is_server = true;
        self
    }
}

/// Encodes the body of an export request.
pub(super) fn encode_batch(spans: &[Span]) -> Vec<u8> {
    let version = env!("CARGO_PKG_VERSION");
    // Kubernetes sets this to the pod name.
    let host = std::env::var("HOSTNAME").unwrap_or_default();
    let resource = [
        ("service.name", "firebreak"),
        ("service.version", version),
        ("service.instance.id", &host),
    ];
    let resource: Vec<Value> = resource.iter().map(|(key, value)| attribute(key, value)).collect();
    let batch = json!({"resourceSpans": [{
        "resource": {"attributes": resource},
        "scopeSpans": [{
            "scope": {"name": "firebreak", "version": version},
            "spans": spans.iter().map(encode_span).collect::<Vec<_>>(),
        }],
    }]});
    batch.to_string().into_bytes()
}

fn attribute(key: &str, value: &str) -> Value {
    json!({"key": key, "value": {"stringValue": value}})
}

fn encode_span(it: &Span) -> Value {
    // OTLP span kinds: 1 is internal, 2 is server.
    let kind = if it.is_server { 2 } else { 1 };
    let attributes = it.attributes.iter().map(|(key, value)| attribute(key, value));
    let mut span = json!({
        "traceId": it.context.trace_id(),
        "spanId": format!("{:016x}", it.context.span),
        "name": it.name,
        "kind": kind,
        "startTimeUnixNano": it.start.as_nanosecond().to_string(),
        "endTimeUnixNano": it.end.as_nanosecond().to_string(),
        "attributes": attributes.collect::<Vec<_>>(),
    });
    if let Some(parent) = &it.parent {
        span["parentSpanId"] = json!(format!("{:016x}", parent.span));
    }
    span
}
