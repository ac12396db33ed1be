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

pub use context::Context;
pub use otlp::Span;
pub use spans::{injection, run, verdict};

use crate::k8s::Task;
use crate::tls::http_client::fetch;

/// Capacity of the span queue.
const MOST: usize = 2048;
/// Time for which spans are collected into one batch.
const GATHERING: Duration = Duration::from_secs(1);
/// Timeout for exporting one batch.
const PATIENCE: Duration = Duration::from_secs(10);

static TRACES: OnceLock<Traces> = OnceLock::new();

/// Sending side of the span queue.
#[derive(Debug, Clone)]
pub struct Traces(mpsc::Sender<Span>);

impl Traces {
    /// Creates an exporter for `endpoint`, and the task that sends its spans.
    #[must_use]
    pub fn to(endpoint: &str) -> (Self, Task) {
        let (sender, spans) = mpsc::channel(MOST);
        let address = format!("{}/v1/traces", endpoint.trim_end_matches('/'));
        (Self(sender), Box::pin(send(address, spans)))
    }

    /// Queues a span, or drops it if the queue is full.
    pub fn tell(&self, span: Span) {
        // Losing a span is better than delaying a response.
        let _ = self.0.try_send(span);
    }
}

/// Installs the process-wide exporter for `endpoint` and returns its long-running task.
#[must_use]
pub fn start(endpoint: &str) -> Task {
    let (traces, sending) = Traces::to(endpoint);
    match TRACES.set(traces) {
        Ok(()) => sending,
        Err(_) => Box::pin(pending()),
    }
}

/// Whether tracing is enabled.
#[must_use]
pub fn are_sent() -> bool {
    TRACES.get().is_some()
}

fn tell(span: Span) {
    if let Some(traces) = TRACES.get() {
        traces.tell(span);
    }
}

async fn send(address: String, mut spans: mpsc::Receiver<Span>) {
    let mut is_away = false;
    while let Some(first) = spans.recv().await {
        sleep(GATHERING).await;
        let mut batch = vec![first];
        while let Ok(span) = spans.try_recv() {
            batch.push(span);
        }
        let sent = timeout(PATIENCE, post(&address, &batch)).await;
        let sent = sent.unwrap_or_else(|_| Err("export timed out".to_owned()));
        // Log only state changes, because the collector may be down for days.
        match (&sent, is_away) {
            (Err(error), false) => {
                tracing::warn!(address, error, "failed to export spans to the collector")
            }
            (Ok(()), true) => tracing::info!(address, "resumed exporting spans to the collector"),
            (Err(_), true) | (Ok(()), false) => {}
        }
        is_away = sent.is_err();
    }
    pending::<()>().await;
}

async fn post(address: &str, spans: &[Span]) -> Result<(), String> {
    let request = http::Request::post(address).header("content-type", "application/json");
    let answer = fetch(request, otlp::batch(spans), None).await?;
    if answer.status.is_success() {
        Ok(())
    } else {
        Err(format!("the collector returned {}", answer.status))
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::*;

    #[test]
    fn a_collector_that_is_away_keeps_nobody_waiting() {
        // The export task never runs, so the queue is never drained.
        let (traces, _sending) = Traces::to("http://127.0.0.1:1");
        for _ in 0..3 * MOST {
            let context = Context::below(None);
            let now = Timestamp::UNIX_EPOCH;
            traces.tell(Span::new("review", (context, None), (now, now)));
        }
        assert_eq!(traces.0.capacity(), 0);
    }
}
