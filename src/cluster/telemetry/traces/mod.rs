//! Exports spans of admission reviews and runs to an OpenTelemetry collector. Export never blocks:
//! spans that the collector does not accept are dropped, with no other effect.
//!
//! A process has one collector. Without one, no spans are built.

mod context;
mod spans;

use std::future::pending;
use std::sync::OnceLock;
use std::time::Duration;

use opentelemetry::KeyValue;
use opentelemetry_otlp::{
    Protocol, RetryPolicy, SpanExporter, WithExportConfig as _, WithHttpConfig as _,
};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::trace::{SpanData, SpanExporter as _};
use tokio::sync::mpsc;
use tokio::time::{sleep, timeout};

pub(crate) use context::parse_traceparent;
pub(crate) use opentelemetry::trace::SpanContext;
pub use spans::trace_run;
pub(crate) use spans::{trace_injection, trace_verdict};

use crate::cluster::k8s::Task;
use crate::cluster::tls::http_client::HttpClient;
use crate::cluster::tls::public_client_config;

/// Capacity of the span queue.
const MAX_QUEUED_SPANS: usize = 2048;
/// Time for which spans are collected into one batch.
const BATCH_DELAY: Duration = Duration::from_secs(1);
/// Timeout for exporting one batch.
const EXPORT_TIMEOUT: Duration = Duration::from_secs(10);

static QUEUE: OnceLock<SpanQueue> = OnceLock::new();

/// Sending side of the span queue. The SDK's batch processor would need a thread and a blocking
/// client of its own, and would report every failed batch.
struct SpanQueue(mpsc::Sender<SpanData>);

impl SpanQueue {
    /// Queues a span, or drops it if the queue is full.
    fn push(&self, span: SpanData) {
        // Losing a span is better than delaying a response.
        let _ = self.0.try_send(span);
    }
}

/// Installs the process-wide exporter for `endpoint` and returns its long-running task.
#[must_use]
pub fn start(endpoint: &str) -> Task {
    let address = format!("{}/v1/traces", endpoint.trim_end_matches('/'));
    let exporter = match exporter(&address) {
        Ok(exporter) => exporter,
        Err(error) => {
            // The webhook matters more than its traces.
            tracing::error!(address, %error, "failed to create the span exporter, so tracing is off");
            return Box::pin(pending());
        }
    };

    let (sender, spans) = mpsc::channel(MAX_QUEUED_SPANS);
    match QUEUE.set(SpanQueue(sender)) {
        Ok(()) => Box::pin(export_loop(address, exporter, spans)),
        Err(_) => Box::pin(pending()),
    }
}

/// Whether tracing is enabled.
#[must_use]
pub(crate) fn is_enabled() -> bool {
    QUEUE.get().is_some()
}

fn export(span: SpanData) {
    if let Some(queue) = QUEUE.get() {
        queue.push(span);
    }
}

fn exporter(address: &str) -> anyhow::Result<SpanExporter> {
    let client = HttpClient::new(public_client_config(true)?, None).map_err(anyhow::Error::msg)?;
    let mut exporter = SpanExporter::builder()
        .with_http()
        .with_protocol(Protocol::HttpJson)
        .with_endpoint(address)
        .with_http_client(client.into_inner())
        .with_retry_policy(RetryPolicy::disabled())
        .build()?;

    // Kubernetes sets this to the pod name.
    let host = std::env::var("HOSTNAME").unwrap_or_default();
    let resource = Resource::builder_empty().with_attributes([
        KeyValue::new("service.name", "firebreak"),
        KeyValue::new("service.version", env!("CARGO_PKG_VERSION")),
        KeyValue::new("service.instance.id", host),
    ]);
    exporter.set_resource(&resource.build());
    Ok(exporter)
}

async fn export_loop(address: String, exporter: SpanExporter, mut spans: mpsc::Receiver<SpanData>) {
    let mut is_down = false;
    while let Some(first) = spans.recv().await {
        sleep(BATCH_DELAY).await;
        let mut batch = vec![first];
        while let Ok(span) = spans.try_recv() {
            batch.push(span);
        }

        let sent = match timeout(EXPORT_TIMEOUT, exporter.export(batch)).await {
            Ok(sent) => sent.map_err(|error| error.to_string()),
            Err(_) => Err("export timed out".to_owned()),
        };

        // Log only state changes, because the collector may be down for days.
        match (&sent, is_down) {
            (Err(error), false) => {
                tracing::warn!(address, error, "failed to export spans to the collector");
            }
            (Ok(()), true) => tracing::info!(address, "resumed exporting spans to the collector"),
            (Err(_), true) | (Ok(()), false) => {}
        }
        is_down = sent.is_err();
    }
    pending::<()>().await;
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::*;

    #[test]
    fn unavailable_collector_does_not_block() {
        // Nothing drains the queue.
        let (sender, _spans) = mpsc::channel(MAX_QUEUED_SPANS);
        let queue = SpanQueue(sender);
        let now = Timestamp::UNIX_EPOCH;
        for _ in 0..3 * MAX_QUEUED_SPANS {
            queue.push(spans::span("review", context::child_of(None), None, now..now, &[]));
        }
        assert_eq!(queue.0.capacity(), 0);
    }
}
