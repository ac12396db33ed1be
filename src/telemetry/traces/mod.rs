//! Spans of reviews and of runs, for a collector of OpenTelemetry. Nobody waits for it: what it does not take is lost, and
//! nothing else is.
//!
//! One process has one collector, as it has one log. Without one nothing of this is made.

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

/// How many spans wait at most until they are sent.
const MOST: usize = 2048;
/// For how long spans are gathered that are sent together.
const GATHERING: Duration = Duration::from_secs(1);
/// How long the collector may take for them.
const PATIENCE: Duration = Duration::from_secs(10);

static TRACES: OnceLock<Traces> = OnceLock::new();

/// Where spans are handed over.
#[derive(Debug, Clone)]
pub struct Traces(mpsc::Sender<Span>);

impl Traces {
    /// To the collector at this address, and what sends them there.
    #[must_use]
    pub fn to(endpoint: &str) -> (Self, Task) {
        let (sender, spans) = mpsc::channel(MOST);
        let address = format!("{}/v1/traces", endpoint.trim_end_matches('/'));
        (Self(sender), Box::pin(send(address, spans)))
    }

    /// Hands a span over, where there is room for it.
    pub fn tell(&self, span: Span) {
        // One that is lost is better than an answer that waits.
        let _ = self.0.try_send(span);
    }
}

/// Has the spans of this process sent to the collector at this address, by a task that goes on.
#[must_use]
pub fn start(endpoint: &str) -> Task {
    let (traces, sending) = Traces::to(endpoint);
    match TRACES.set(traces) {
        Ok(()) => sending,
        Err(_) => Box::pin(pending()),
    }
}

/// Whether spans are sent at all.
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
        let sent = sent.unwrap_or_else(|_| Err("no answer in time".to_owned()));
        // Once when it goes and once when it is back: it may be away for days.
        match (&sent, is_away) {
            (Err(error), false) => tracing::warn!(address, error, "the collector takes no spans"),
            (Ok(()), true) => tracing::info!(address, "the collector takes spans again"),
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
        Err(format!("it answers {}", answer.status))
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::*;

    #[test]
    fn a_collector_that_is_away_keeps_nobody_waiting() {
        // Nothing is ever taken out.
        let (traces, _sending) = Traces::to("http://127.0.0.1:1");
        for _ in 0..3 * MOST {
            let context = Context::below(None);
            let now = Timestamp::UNIX_EPOCH;
            traces.tell(Span::new("review", (context, None), (now, now)));
        }
        assert_eq!(traces.0.capacity(), 0);
    }
}
