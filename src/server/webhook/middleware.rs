//! Middleware in front of the handlers: authenticates callers, limits concurrency and body memory,
//! and sets the deadline.

use std::convert::Infallible;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use axum::Router;
use axum::body::{Body, HttpBody as _};
use axum::extract::{FromRequestParts, Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderValue, StatusCode, Version, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse as _, Response};
use futures::future::{FutureExt as _, poll_immediate};
use http_body_util::BodyExt as _;
use tokio::sync::{Semaphore, watch};
use tokio::time::{Instant, timeout};

use crate::base::calendar::{format_duration, parse_duration};
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::cluster::telemetry::traces::{self, SpanContext};
use crate::server::connections::{ClientNames, ListenerPhase};

/// Maximum size of a request body, in bytes. An update holds two objects of up to 1.5 MiB each in
/// etcd, which can be larger as JSON, plus the rest of the review.
pub const MAX_BODY_BYTES: usize = 8 * 1024 * 1024;

/// Size to which a longer body is truncated. The extra byte shows that it exceeded the limit.
pub(super) const TRUNCATED_BODY_BYTES: usize = MAX_BODY_BYTES + 1;

/// Maximum number of requests in flight, including their buffered bodies.
const MAX_IN_FLIGHT: usize = 256;

/// Memory budget for bodies, as a number of maximum-size bodies. A parsed body takes several times
/// its size.
const MAX_BUFFERED_BODIES: usize = 4;
/// Bytes per memory permit.
const BYTES_PER_PERMIT: usize = 1 << 10;
/// Permits for a maximum-size body.
const MAX_BODY_PERMITS: usize = TRUNCATED_BODY_BYTES / BYTES_PER_PERMIT + 1;
/// Maximum number of permits of a small body. Small bodies have their own budget, the size of one
/// maximum-size body, because a request that waits for many permits blocks all requests behind it.
const SMALL_BODY_PERMITS: u32 = 256;

/// Timeout for reading a body. The API server has the body ready, and other requests wait for the
/// memory that is reserved for it.
const BODY_READ_TIMEOUT: Duration = Duration::from_secs(5);

/// Webhook timeout to assume if the API server specifies none. `MAX_WEBHOOK_TIMEOUT` caps a
/// specified one.
const DEFAULT_WEBHOOK_TIMEOUT: Duration = Duration::from_secs(10);
const MAX_WEBHOOK_TIMEOUT: Duration = Duration::from_secs(30);

/// State of the middleware.
pub struct Middleware {
    names: Vec<String>,
    in_flight: Arc<Semaphore>,
    /// Memory permits for small and for large bodies.
    body_memory: [Arc<Semaphore>; 2],
    phase: watch::Receiver<ListenerPhase>,
    /// Counts of requests that got no response from a handler.
    pub refusals: RejectionCounts,
}

/// Counts of requests that got no response from a handler, by cause.
#[derive(Debug, Default)]
pub struct RejectionCounts {
    /// The client certificate has no allowed name.
    pub(crate) name: AtomicU64,
    /// Too many requests were in flight.
    pub(crate) busy: AtomicU64,
    /// The request timed out.
    pub late: AtomicU64,
    /// The handler panicked.
    pub panics: AtomicU64,
}

impl Middleware {
    /// Creates middleware that accepts clients with one of these certificate names, or all clients
    /// if `names` is empty.
    #[must_use]
    pub fn new(names: Vec<String>, phase: watch::Receiver<ListenerPhase>) -> Self {
        Self::with_max_in_flight(names, phase, MAX_IN_FLIGHT)
    }

    /// Like [`Self::new`], with a custom limit of requests in flight.
    #[must_use]
    pub fn with_max_in_flight(
        names: Vec<String>,
        phase: watch::Receiver<ListenerPhase>,
        max_in_flight: usize,
    ) -> Self {
        Self {
            names,
            in_flight: Arc::new(Semaphore::new(max_in_flight)),
            body_memory: [MAX_BODY_PERMITS, (MAX_BUFFERED_BODIES - 1) * MAX_BODY_PERMITS]
                .map(|permits| Arc::new(Semaphore::new(permits))),
            phase,
            refusals: RejectionCounts::default(),
        }
    }

    /// Returns the memory budget for a body that needs this many permits.
    fn body_memory(&self, permits: u32) -> Arc<Semaphore> {
        let [small, large] = &self.body_memory;
        Arc::clone(if permits <= SMALL_BODY_PERMITS { small } else { large })
    }

    fn is_allowed(&self, caller: Option<&ClientNames>) -> bool {
        let is_listed = |name: &String| self.names.contains(name);
        self.names.is_empty() || caller.is_some_and(|caller| caller.0.iter().any(is_listed))
    }
}

/// Wraps a router in the middleware.
pub fn with_middleware(middleware: Arc<Middleware>, router: Router) -> Router {
    router.layer(from_fn_with_state(middleware, handle))
}

async fn handle(
    State(middleware): State<Arc<Middleware>>,
    request: Request,
    next: Next,
) -> Response {
    let version = request.version();
    let mut response = admit(&middleware, request, next).await;
    // HTTP/2 uses a GOAWAY frame instead, which is sent when the listener closes.
    if version < Version::HTTP_2 && *middleware.phase.borrow() > ListenerPhase::Serving {
        let close = HeaderValue::from_static("close");
        response.headers_mut().insert(header::CONNECTION, close);
    }
    response
}

/// Deadline for the steps of a handler. It leaves time to respond that a step timed out.
#[derive(Debug, Clone, Copy)]
pub(super) struct Deadline(pub(super) Instant);

impl Deadline {
    /// Returns the deadline for a webhook timeout that starts now.
    fn from_timeout(caller_timeout: Duration) -> Self {
        Self(Instant::now() + inner_budget(caller_timeout))
    }
}

impl<S: Sync> FromRequestParts<S> for Deadline {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        let deadline = parts.extensions.get::<Self>().copied();
        Ok(deadline.unwrap_or_else(|| Self::from_timeout(webhook_timeout(parts.uri.query()))))
    }
}

async fn admit(middleware: &Middleware, mut request: Request, next: Next) -> Response {
    // The caller's timeout is already running, so a slow body leaves less time for the response.
    let caller_timeout = webhook_timeout(request.uri().query());
    request.extensions_mut().insert(Deadline::from_timeout(caller_timeout));
    let rejections = &middleware.refusals;
    if !middleware.is_allowed(request.extensions().get::<ClientNames>()) {
        count_rejection(&rejections.name, "Name");
        return error_response(
            StatusCode::FORBIDDEN,
            "the client certificate matches no name in clientNames",
        );
    }
    let Ok(permit) = Arc::clone(&middleware.in_flight).try_acquire_owned() else {
        count_rejection(&rejections.busy, "Busy");
        let busy =
            error_response(StatusCode::TOO_MANY_REQUESTS, "too many requests in flight, try again");
        return ([(header::RETRY_AFTER, "1")], busy).into_response();
    };
    let budget = response_budget(caller_timeout);
    let permits = body_permits(&request);
    let memory = middleware.body_memory(permits);
    let response = async {
        // The semaphore is never closed.
        let memory = memory.acquire_many_owned(permits).await.ok();
        let request = buffer_with_timeout(request, rejections).await?;
        let response = isolated(async move {
            let _permits = (permit, memory);
            next.run(request).await
        });
        response.await.ok_or_else(|| {
            count_rejection(&rejections.panics, "Failed");
            error_response(
                StatusCode::INTERNAL_SERVER_ERROR,
                "internal error while handling the request",
            )
        })
    };
    let Ok(response) = timeout(budget, response).await else {
        count_rejection(&rejections.late, "Late");
        return timeout_response(caller_timeout);
    };
    response.unwrap_or_else(|rejection| rejection)
}

/// Runs a handler so that a panic fails only its request, and work that has started is finished even after a timeout.
/// Most handlers wait for nothing, and those are spared a task of their own.
async fn isolated(handling: impl Future<Output = Response> + Send + 'static) -> Option<Response> {
    let mut handling = Box::pin(AssertUnwindSafe(handling).catch_unwind());
    match poll_immediate(&mut handling).await {
        Some(finished) => finished.ok(),
        None => tokio::spawn(handling).await.ok()?.ok(),
    }
}

/// Counts a request that gets no response from a handler. If the webhook fails open, the request is
/// admitted and this is the only trace of it.
fn count_rejection(count: &AtomicU64, reason: &str) {
    count.fetch_add(1, Ordering::Relaxed);
    metrics().count(Family::Unanswered, &[reason]);
}

/// Returns the memory permits that a body needs. A body of unknown length counts as the maximum
/// size.
fn body_permits(request: &Request) -> u32 {
    let announced = request.body().size_hint().upper();
    let announced = announced.and_then(|bytes| usize::try_from(bytes).ok());
    let bytes = announced.unwrap_or(TRUNCATED_BODY_BYTES).min(TRUNCATED_BODY_BYTES);
    u32::try_from(bytes / BYTES_PER_PERMIT + 1).unwrap_or(u32::MAX)
}

/// Buffers the request body, within `BODY_READ_TIMEOUT`.
async fn buffer_with_timeout(
    request: Request,
    rejections: &RejectionCounts,
) -> Result<Request, Response> {
    let read = timeout(BODY_READ_TIMEOUT, buffer_body(request)).await;
    read.map_err(|_| {
        count_rejection(&rejections.late, "Late");
        let message = format!(
            "timed out reading the request body after {}",
            format_duration(BODY_READ_TIMEOUT)
        );
        error_response(StatusCode::INTERNAL_SERVER_ERROR, &message)
    })?
}

/// Buffers the request body. An oversized body is truncated, which retains enough to detect that
/// and to find the UID. The rest is still drained, because a client that is still writing does not
/// read the response.
async fn buffer_body(request: Request) -> Result<Request, Response> {
    let (parts, mut body) = request.into_parts();
    let announced = usize::try_from(body.size_hint().lower()).unwrap_or(usize::MAX);
    let mut buffer = Vec::with_capacity(announced.min(TRUNCATED_BODY_BYTES));
    while let Some(frame) = body.frame().await {
        let frame =
            frame.map_err(|error| error_response(StatusCode::BAD_REQUEST, &error.to_string()))?;
        if let Some(data) = frame.data_ref() {
            let capacity = TRUNCATED_BODY_BYTES.saturating_sub(buffer.len());
            buffer.extend_from_slice(data.get(..capacity).unwrap_or(data));
        }
    }
    Ok(Request::from_parts(parts, Body::from(buffer)))
}

/// Returns the time that the steps of a handler may take, leaving time to respond that one timed
/// out.
fn inner_budget(caller_timeout: Duration) -> Duration {
    // In an incident, a replica is often short of CPU too, and a late response is no response.
    let with_reserve = caller_timeout.saturating_sub(Duration::from_millis(250));
    response_budget(response_budget(caller_timeout)).min(with_reserve)
}

/// Returns the webhook timeout from the `timeout` query parameter.
fn webhook_timeout(query: Option<&str>) -> Duration {
    let mut pairs = query.unwrap_or_default().split('&');
    let requested = pairs.find_map(|pair| pair.strip_prefix("timeout="));
    let requested = requested.and_then(|text| parse_duration(text).ok());
    requested
        .filter(|requested| !requested.is_zero())
        .map_or(DEFAULT_WEBHOOK_TIMEOUT, |requested| requested.min(MAX_WEBHOOK_TIMEOUT))
}

/// Returns the part of the webhook timeout that is left after allowing for the response to travel.
fn response_budget(caller_timeout: Duration) -> Duration {
    let travel = (caller_timeout / 20).clamp(Duration::from_millis(20), Duration::from_millis(500));
    caller_timeout.saturating_sub(travel)
}

/// Returns the response for a timeout. It is a 500, because the API server shows the body of a 500
/// but not of a 504.
fn timeout_response(caller_timeout: Duration) -> Response {
    let message =
        format!("no verdict within the webhook timeout of {}", format_duration(caller_timeout));
    error_response(StatusCode::INTERNAL_SERVER_ERROR, &message)
}

fn error_response(status: StatusCode, message: &str) -> Response {
    (status, format!("firebreak: {message}\n")).into_response()
}

/// Trace context from the `traceparent` header, if tracing is enabled.
pub(super) struct TraceParent(pub(super) Option<SpanContext>);

impl<S: Sync> FromRequestParts<S> for TraceParent {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        if !traces::is_enabled() {
            return Ok(Self(None));
        }
        let header = parts.headers.get("traceparent");
        let header = header.and_then(|it| it.to_str().ok());
        Ok(Self(header.and_then(traces::parse_traceparent)))
    }
}

#[cfg(test)]
mod tests {
    use axum::body::Bytes;
    use axum::http;
    use axum::routing::post;
    use futures::stream::pending;
    use tower::ServiceExt as _;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn stalled_body_times_out_and_releases_its_memory() {
        let (_serving, phase) = watch::channel(ListenerPhase::Serving);
        let middleware = Arc::new(Middleware::new(Vec::new(), phase));
        let routes = Router::new().route("/", post(async || "answered"));
        let body = Body::from_stream(pending::<Result<Bytes, Infallible>>());
        let request = http::Request::post("/?timeout=30s").body(body).unwrap();
        let started = Instant::now();
        let response = with_middleware(Arc::clone(&middleware), routes).oneshot(request).await;
        assert_eq!(response.unwrap().status(), StatusCode::INTERNAL_SERVER_ERROR);
        assert!(started.elapsed() < Duration::from_secs(6), "{:?}", started.elapsed());
        assert_eq!(middleware.refusals.late.load(Ordering::Relaxed), 1);
    }

    #[tokio::test(start_paused = true)]
    async fn queued_large_bodies_do_not_block_small_ones() {
        let (_serving, phase) = watch::channel(ListenerPhase::Serving);
        let middleware = Arc::new(Middleware::new(Vec::new(), phase));
        let routes =
            with_middleware(middleware, Router::new().route("/", post(async || "answered")));
        let send = |body: Body| {
            let request = http::Request::post("/?timeout=30s").body(body).unwrap();
            tokio::spawn(routes.clone().oneshot(request))
        };
        for _ in 0..=MAX_BUFFERED_BODIES {
            send(Body::from_stream(pending::<Result<Bytes, Infallible>>()));
        }
        let started = Instant::now();
        let response = send(Body::from("small")).await.unwrap().unwrap();
        assert_eq!(response.status(), StatusCode::OK);
        assert!(started.elapsed() < Duration::from_secs(1), "{:?}", started.elapsed());
    }

    #[test]
    fn webhook_timeout_is_read_from_the_query() {
        let seconds = |query: &str| webhook_timeout(Some(query)).as_secs();
        assert_eq!(seconds("timeout=5s"), 5);
        assert_eq!(seconds("dryRun=All&timeout=1m"), 30);
        assert_eq!(seconds("timeout=soon"), 10);
        assert_eq!(webhook_timeout(None), DEFAULT_WEBHOOK_TIMEOUT);
        assert_eq!(response_budget(Duration::from_secs(5)), Duration::from_millis(4750));
        assert_eq!(response_budget(Duration::from_millis(10)), Duration::ZERO);
        assert_eq!(inner_budget(Duration::from_secs(1)), Duration::from_millis(750));
    }
}
