//! Health and metrics endpoints, served on a separate port without TLS.

use std::fmt::Write as _;
use std::sync::Arc;

use axum::Router;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::IntoResponse;
use axum::routing::get;
use jiff::Timestamp;
use tokio::sync::watch;

use crate::telemetry::metrics::{Family, Format, Metrics, metrics};
use crate::webhook::listener::Phase;

/// Readiness check. Returns the reason why the server is not ready, or `None`.
pub type Missing = Box<dyn Fn() -> Option<String> + Send + Sync>;

/// Callback that updates metrics at scrape time.
pub type Measure = Box<dyn Fn(&Metrics) + Send + Sync>;

/// State of the health and metrics endpoints.
pub struct Ops {
    /// Readiness checks.
    pub missing: Vec<Missing>,
    /// Shutdown phase of the webhook listener.
    pub phase: watch::Receiver<Phase>,
    /// Callbacks that run on each scrape.
    pub measured: Vec<Measure>,
}

/// Builds the router. `/healthz` succeeds while the process responds, and `/readyz` only while it
/// should receive requests. `/metrics` serves OpenMetrics or the Prometheus text format, depending
/// on the `Accept` header.
///
/// Liveness never depends on external systems, because a restart would not help.
pub fn router(ops: Arc<Ops>) -> Router {
    Router::new()
        .route("/healthz", get(async || "ok\n"))
        .route("/readyz", get(ready))
        .route("/metrics", get(measured))
        .with_state(ops)
}

async fn measured(State(ops): State<Arc<Ops>>, headers: HeaderMap) -> impl IntoResponse {
    let metrics = metrics();
    for measure in &ops.measured {
        measure(metrics);
    }
    let clock = Timestamp::now().as_duration().as_secs_f64();
    metrics.set(Family::Clock, &[], clock);
    let accept = headers.get(header::ACCEPT);
    let accept = accept.and_then(|it| it.to_str().ok()).unwrap_or_default();
    let format = Format::accepted(accept);
    let kind = [(header::CONTENT_TYPE, format.content_type())];
    (kind, metrics.page_as(format))
}

async fn ready(State(ops): State<Arc<Ops>>) -> (StatusCode, String) {
    let leaving = *ops.phase.borrow() > Phase::Serving;
    let leaving = leaving.then(|| "shutting down".to_owned());
    let missing = ops.missing.iter().filter_map(|missing| missing());
    let reasons: Vec<String> = leaving.into_iter().chain(missing).collect();
    if reasons.is_empty() {
        return (StatusCode::OK, "ok\n".to_owned());
    }
    let mut page = "not ready\n".to_owned();
    for reason in reasons {
        // Writing to a `String` cannot fail.
        let _ = writeln!(page, "- {reason}");
    }
    (StatusCode::SERVICE_UNAVAILABLE, page)
}
