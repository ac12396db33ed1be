//! Middleware in front of the handlers: authenticates callers, limits concurrency and body memory,
//! and sets the deadline.

use std::convert::Infallible;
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
use http_body_util::BodyExt as _;
use tokio::sync::{Semaphore, watch};
use tokio::time::{Instant, timeout};

use super::listener::{Caller, Phase};
use crate::calendar::{format_duration, parse_duration};
use crate::telemetry::metrics::{Family, metrics};

/// Maximum size of a request body, in bytes. An update holds two objects of up to 1.5 MiB each in
/// etcd, which can be larger as JSON, plus the rest of the review.
pub const LARGEST_BODY: usize = 8 * 1024 * 1024;

/// Size to which a longer body is truncated. The extra byte shows that it exceeded the limit.
pub(super) const CUT_BODY: usize = LARGEST_BODY + 1;

/// Maximum number of requests in flight, including their buffered bodies.
const PLACES: usize = 256;

/// Memory budget for bodies, as a number of maximum-size bodies. A parsed body takes several times
/// its size.
const LARGE: usize = 4;
/// Bytes per memory permit.
const UNIT: usize = 1 << 10;
/// Permits for a maximum-size body.
const LARGEST: usize = CUT_BODY / UNIT + 1;
/// Maximum number of permits of a small body. Small bodies have their own budget, the size of one
/// maximum-size body, because a request that waits for many permits blocks all requests behind it.
const SMALL: u32 = 256;

/// Timeout for reading a body. The API server has the body ready, and other requests wait for the
/// memory that is reserved for it.
const BODY: Duration = Duration::from_secs(5);

/// Webhook timeout to assume if the API server specifies none. `MAX_WEBHOOK_TIMEOUT` caps a
/// specified one.
const USUAL: Duration = Duration::from_secs(10);
const LONGEST: Duration = Duration::from_secs(30);

/// State of the middleware.
pub struct Front {
    names: Vec<String>,
    places: Arc<Semaphore>,
    /// Memory permits for small and for large bodies.
    room: [Arc<Semaphore>; 2],
    phase: watch::Receiver<Phase>,
    /// Counts of requests that got no response from a handler.
    pub refusals: Refusals,
}

/// Counts of requests that got no response from a handler, by cause.
#[derive(Debug, Default)]
pub struct Refusals {
    /// The client certificate has no allowed name.
    pub name: AtomicU64,
    /// Too many requests were in flight.
    pub busy: AtomicU64,
    /// The request timed out.
    pub late: AtomicU64,
    /// The handler panicked.
    pub panics: AtomicU64,
}

impl Front {
    /// Creates middleware that accepts clients with one of these certificate names, or all clients
    /// if `names` is empty.
    #[must_use]
    pub fn new(names: Vec<String>, phase: watch::Receiver<Phase>) -> Self {
        Self::with_places(names, phase, PLACES)
    }

    /// Like [`Self::new`], with a custom limit of requests in flight.
    #[must_use]
    pub fn with_places(names: Vec<String>, phase: watch::Receiver<Phase>, places: usize) -> Self {
        Self {
            names,
            places: Arc::new(Semaphore::new(places)),
            room: [LARGEST, (LARGE - 1) * LARGEST].map(|units| Arc::new(Semaphore::new(units))),
            phase,
            refusals: Refusals::default(),
        }
    }

    /// Returns the memory budget for a body that needs this many permits.
    fn room(&self, units: u32) -> Arc<Semaphore> {
        let [small, large] = &self.room;
        Arc::clone(if units <= SMALL { small } else { large })
    }

    fn knows(&self, caller: Option<&Caller>) -> bool {
        let known = |name: &String| self.names.contains(name);
        self.names.is_empty() || caller.is_some_and(|caller| caller.0.iter().any(known))
    }
}

/// Wraps a router in the middleware.
pub fn before(front: Arc<Front>, router: Router) -> Router {
    router.layer(from_fn_with_state(front, pass))
}

async fn pass(State(front): State<Arc<Front>>, request: Request, next: Next) -> Response {
    let version = request.version();
    let mut response = admit(&front, request, next).await;
    // HTTP/2 uses a GOAWAY frame instead, which is sent when the listener closes.
    if version < Version::HTTP_2 && *front.phase.borrow() > Phase::Serving {
        let close = HeaderValue::from_static("close");
        response.headers_mut().insert(header::CONNECTION, close);
    }
    response
}

/// Deadline for the steps of a handler. It leaves time to respond that a step timed out.
#[derive(Debug, Clone, Copy)]
pub(super) struct Until(pub(super) Instant);

impl Until {
    /// Returns the deadline for a webhook timeout that starts now.
    fn within(given: Duration) -> Self {
        Self(Instant::now() + partly(given))
    }
}

impl<S: Sync> FromRequestParts<S> for Until {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        let told = parts.extensions.get::<Self>().copied();
        Ok(told.unwrap_or_else(|| Self::within(given(parts.uri.query()))))
    }
}

async fn admit(front: &Front, mut request: Request, next: Next) -> Response {
    // The caller's timeout is already running, so a slow body leaves less time for the response.
    let given = given(request.uri().query());
    request.extensions_mut().insert(Until::within(given));
    let refusals = &front.refusals;
    if !front.knows(request.extensions().get::<Caller>()) {
        unanswered(&refusals.name, "Name");
        return refused(
            StatusCode::FORBIDDEN,
            "the client certificate matches no name in clientNames",
        );
    }
    let Ok(place) = Arc::clone(&front.places).try_acquire_owned() else {
        unanswered(&refusals.busy, "Busy");
        let busy = refused(
            StatusCode::TOO_MANY_REQUESTS,
            "too many requests in flight, try again",
        );
        return ([(header::RETRY_AFTER, "1")], busy).into_response();
    };
    let usable = usable(given);
    let units = units(&request);
    let room = front.room(units);
    let answer = async {
        // The semaphore is never closed.
        let room = room.acquire_many_owned(units).await.ok();
        let request = whole(request, refusals).await?;
        // Use a separate task, so that a panic fails only this request, and work that has started
        // is finished even after a timeout.
        let answer = tokio::spawn(async move {
            let _held = (place, room);
            next.run(request).await
        });
        answer.await.map_err(|_| {
            unanswered(&refusals.panics, "Failed");
            refused(
                StatusCode::INTERNAL_SERVER_ERROR,
                "internal error while handling the request",
            )
        })
    };
    let Ok(answer) = timeout(usable, answer).await else {
        unanswered(&refusals.late, "Late");
        return late(given);
    };
    answer.unwrap_or_else(|refusal| refusal)
}

/// Counts a request that gets no response from a handler. If the webhook fails open, the request is
/// admitted and this is the only trace of it.
fn unanswered(count: &AtomicU64, reason: &str) {
    count.fetch_add(1, Ordering::Relaxed);
    metrics().count(Family::Unanswered, &[reason]);
}

/// Returns the memory permits that a body needs. A body of unknown length counts as the maximum
/// size.
fn units(request: &Request) -> u32 {
    let announced = request.body().size_hint().upper();
    let announced = announced.and_then(|bytes| usize::try_from(bytes).ok());
    let bytes = announced.unwrap_or(CUT_BODY).min(CUT_BODY);
    u32::try_from(bytes / UNIT + 1).unwrap_or(u32::MAX)
}

/// Buffers the request body, within `BODY_READ_TIMEOUT`.
async fn whole(request: Request, refusals: &Refusals) -> Result<Request, Response> {
    let read = timeout(BODY, read(request)).await;
    read.map_err(|_| {
        unanswered(&refusals.late, "Late");
        let sentence = format!(
            "timed out reading the request body after {}",
            format_duration(BODY)
        );
        refused(StatusCode::INTERNAL_SERVER_ERROR, &sentence)
    })?
}

/// Buffers the request body. An oversized body is truncated, which retains enough to detect that
/// and to find the UID. The rest is still drained, because a client that is still writing does not
/// read the response.
async fn read(request: Request) -> Result<Request, Response> {
    let (parts, mut body) = request.into_parts();
    let announced = usize::try_from(body.size_hint().lower()).unwrap_or(usize::MAX);
    let mut kept = Vec::with_capacity(announced.min(CUT_BODY));
    while let Some(frame) = body.frame().await {
        let frame = frame.map_err(|error| refused(StatusCode::BAD_REQUEST, &error.to_string()))?;
        if let Some(data) = frame.data_ref() {
            let room = CUT_BODY.saturating_sub(kept.len());
            kept.extend_from_slice(data.get(..room).unwrap_or(data));
        }
    }
    Ok(Request::from_parts(parts, Body::from(kept)))
}

/// Returns the time that the steps of a handler may take, leaving time to respond that one timed
/// out.
fn partly(given: Duration) -> Duration {
    usable(usable(given))
}

/// Returns the webhook timeout from the `timeout` query parameter.
fn given(query: Option<&str>) -> Duration {
    let mut pairs = query.unwrap_or_default().split('&');
    let said = pairs.find_map(|pair| pair.strip_prefix("timeout="));
    let said = said.and_then(|text| parse_duration(text).ok());
    said.filter(|said| !said.is_zero())
        .map_or(USUAL, |said| said.min(LONGEST))
}

/// Returns the part of the webhook timeout that is left after allowing for the response to travel.
fn usable(given: Duration) -> Duration {
    let travel = (given / 20).clamp(Duration::from_millis(20), Duration::from_millis(500));
    given.saturating_sub(travel)
}

/// Returns the response for a timeout. It is a 500, because the API server shows the body of a 500
/// but not of a 504.
fn late(given: Duration) -> Response {
    let sentence = format!(
        "no verdict within the webhook timeout of {}",
        format_duration(given)
    );
    refused(StatusCode::INTERNAL_SERVER_ERROR, &sentence)
}

fn refused(status: StatusCode, sentence: &str) -> Response {
    (status, format!("firebreak: {sentence}\n")).into_response()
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
    async fn a_body_that_does_not_come_gives_its_room_to_others() {
        let (_serving, phase) = watch::channel(Phase::Serving);
        let front = Arc::new(Front::new(Vec::new(), phase));
        let routes = Router::new().route("/", post(async || "answered"));
        let body = Body::from_stream(pending::<Result<Bytes, Infallible>>());
        let request = http::Request::post("/?timeout=30s").body(body).unwrap();
        let began = Instant::now();
        let answer = before(Arc::clone(&front), routes).oneshot(request).await;
        assert_eq!(answer.unwrap().status(), StatusCode::INTERNAL_SERVER_ERROR);
        assert!(
            began.elapsed() < Duration::from_secs(6),
            "{:?}",
            began.elapsed()
        );
        assert_eq!(front.refusals.late.load(Ordering::Relaxed), 1);
    }

    #[tokio::test(start_paused = true)]
    async fn large_bodies_that_wait_for_room_hold_up_no_small_one() {
        let (_serving, phase) = watch::channel(Phase::Serving);
        let front = Arc::new(Front::new(Vec::new(), phase));
        let routes = before(front, Router::new().route("/", post(async || "answered")));
        let ask = |body: Body| {
            let request = http::Request::post("/?timeout=30s").body(body).unwrap();
            tokio::spawn(routes.clone().oneshot(request))
        };
        for _ in 0..=LARGE {
            ask(Body::from_stream(pending::<Result<Bytes, Infallible>>()));
        }
        let began = Instant::now();
        let answer = ask(Body::from("small")).await.unwrap().unwrap();
        assert_eq!(answer.status(), StatusCode::OK);
        assert!(
            began.elapsed() < Duration::from_secs(1),
            "{:?}",
            began.elapsed()
        );
    }

    #[test]
    fn what_the_api_server_says_it_waits_is_what_is_given() {
        let seconds = |query: &str| given(Some(query)).as_secs();
        assert_eq!(seconds("timeout=5s"), 5);
        assert_eq!(seconds("dryRun=All&timeout=1m"), 30);
        assert_eq!(seconds("timeout=soon"), 10);
        assert_eq!(given(None), USUAL);
        assert_eq!(usable(Duration::from_secs(5)), Duration::from_millis(4750));
        assert_eq!(usable(Duration::from_millis(10)), Duration::ZERO);
        let second = partly(Duration::from_secs(1));
        assert!(second > Duration::from_millis(900) && second < usable(Duration::from_secs(1)));
    }
}
