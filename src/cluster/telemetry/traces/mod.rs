//! Exports spans of admission reviews and runs to an OpenTelemetry collector. Export never blocks:
//! spans that the collector does not accept are dropped, with no other effect.
//!
//! A process has one collector. Without one, no spans are built.

mod context;
mod otlp;
mod spans;

use std::future::pending;
use std::sync::OnceLock;
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::{sleep, timeout};

pub use context::SpanContext;
pub use otlp::Span;
pub use spans::{trace_injection, trace_run, trace_verdict};

use crate::cluster::k8s::Task;
use crate::cluster::tls::http_client::fetch;

/// Capacity of the span queue.
const MAX_QUEUED_SPANS: usize = 2048;
/// Time for which spans are collected into one batch.
const BATCH_DELAY: Duration = Duration::from_secs(1);
/// Timeout for exporting one batch.
const EXPORT_TIMEOUT: Duration = Duration::from_secs(10);

static EXPORTER: OnceLock<SpanExporter> = OnceLock::new();

/// Sending side of the span queue.
#[derive(Debug, Clone)]
pub struct SpanExporter(mpsc::Sender<Span>);

impl SpanExporter {
    /// Creates an exporter for `endpoint`, and the task that sends its spans.
    #[must_use]
    pub fn new(endpoint: &str) -> (Self, Task) {
        let (sender, spans) = mpsc::channel(MAX_QUEUED_SPANS);
        let address = format!("{}/v1/traces", endpoint.trim_end_matches('/'));
        (Self(sender), Box::pin(export_loop(address, spans)))
    }

    /// Queues a span, or drops it if the queue is full.
    pub fn export(&self, span: Span) {
        // Losing a span is better than delaying a response.
        let _ = self.0.try_send(span);
    }
}

/// Installs the process-wide exporter for `endpoint` and returns its long-running task.
#[must_use]
pub fn start(endpoint: &str) -> Task {
    let (exporter, task) = SpanExporter::new(endpoint);
    match EXPORTER.set(exporter) {
        Ok(()) => task,
        Err(_) => Box::pin(pending()),
    }
}

/// Whether tracing is enabled.
#[must_use]
pub fn is_enabled() -> bool {
    EXPORTER.get().is_some()
}

fn export(span: Span) {
    if let Some(exporter) = EXPORTER.get() {
        exporter.export(span);
    }
}

async fn export_loop(address: String, mut spans: mpsc::Receiver<Span>) {
    let mut is_down = false;
    while let Some(first) = spans.recv().await {
        sleep(BATCH_DELAY).await;
        let mut batch = vec![first];
        while let Ok(span) = spans.try_recv() {
            batch.push(span);
        }
        let sent = timeout(EXPORT_TIMEOUT, post(&address, &batch)).await;
        let sent = sent.unwrap_or_else(|_| Err("export timed out".to_owned()));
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

async fn post(address: &str, spans: &[Span]) -> Result<(), String> {
    let request = http::Request::post(address).header("content-type", "application/json");
    let response = fetch(request, otlp::encode_batch(spans), None).await?;
    if response.status.is_success() {
        Ok(())
    } else {
        Err(format!("the collector returned {}", response.status))
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::*;

    #[test]
    fn unavailable_collector_does_not_block() {
        // The export task never runs, so the queue is never drained.
        let (exporter, _task) = SpanExporter::new("http://127.0.0.1:1");
        for _ in 0..3 * MAX_QUEUED_SPANS {
            let context = SpanContext::child_of(None);
            let now = Timestamp::UNIX_EPOCH;
            exporter.export(Span::with_context("review", context, None, now, now));
        }
        assert_eq!(exporter.0.capacity(), 0);
    }
}
