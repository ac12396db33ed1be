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

use crate::cluster::telemetry::metrics::{ExpositionFormat, Family, Metrics, metrics};
use crate::server::connections::ListenerPhase;

/// Readiness check. Returns the reason why the server is not ready, or `None`.
pub(crate) type ReadinessCheck = Box<dyn Fn() -> Option<String> + Send + Sync>;

/// Callback that updates metrics at scrape time.
pub(crate) type ScrapeHook = Box<dyn Fn(&Metrics) + Send + Sync>;

/// State of the health and metrics endpoints.
pub(crate) struct OpsState {
    /// Readiness checks.
    pub(crate) missing: Vec<ReadinessCheck>,
    /// Shutdown phase of the webhook listener.
    pub(crate) phase: watch::Receiver<ListenerPhase>,
    /// Callbacks that run on each scrape.
    pub(crate) measured: Vec<ScrapeHook>,
}

/// Builds the router. `/healthz` succeeds while the process responds, and `/readyz` only while it
/// should receive requests. `/metrics` serves OpenMetrics or the Prometheus text format, depending
/// on the `Accept` header.
///
/// Liveness never depends on external systems, because a restart would not help.
pub(crate) fn router(ops: Arc<OpsState>) -> Router {
    Router::new()
        .route("/healthz", get(async || "ok\n"))
        .route("/readyz", get(readyz_handler))
        .route("/metrics", get(metrics_handler))
        .with_state(ops)
}

async fn metrics_handler(
    State(ops): State<Arc<OpsState>>,
    headers: HeaderMap,
) -> impl IntoResponse {
    let metrics = metrics();
    for hook in &ops.measured {
        hook(metrics);
    }
    let clock = Timestamp::now().as_duration().as_secs_f64();
    metrics.set(Family::Clock, &[], clock);
    let accept = headers.get(header::ACCEPT);
    let accept = accept.and_then(|it| it.to_str().ok()).unwrap_or_default();
    let format = ExpositionFormat::negotiate(accept);
    let content_type = [(header::CONTENT_TYPE, format.content_type())];
    (content_type, metrics.encode_as(format))
}

async fn readyz_handler(State(ops): State<Arc<OpsState>>) -> (StatusCode, String) {
    let shutting_down = *ops.phase.borrow() > ListenerPhase::Serving;
    let shutting_down = shutting_down.then(|| "shutting down".to_owned());
    let missing = ops.missing.iter().filter_map(|missing| missing());
    let reasons: Vec<String> = shutting_down.into_iter().chain(missing).collect();
    if reasons.is_empty() {
        return (StatusCode::OK, "ok\n".to_owned());
    }
    let mut body = "not ready\n".to_owned();
    for reason in reasons {
        // Writing to a `String` cannot fail.
        let _ = writeln!(body, "- {reason}");
    }
    (StatusCode::SERVICE_UNAVAILABLE, body)
}
