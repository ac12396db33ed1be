//! What stands in front of the routes: who may ask, how many at a time, and how long it may take.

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

/// The largest body that is read, in bytes. A change holds two objects, each of 1.5 MiB in etcd at most, which may
/// take more as JSON, and what is said of them.
pub const LARGEST_BODY: usize = 8 * 1024 * 1024;

/// So much of a longer one comes here, which tells that it is longer.
pub(super) const CUT_BODY: usize = LARGEST_BODY + 1;

/// How many requests may be open at a time, bodies in memory included.
const PLACES: usize = 256;

/// How many of the largest bodies may be in memory at a time, or as much of smaller ones: what is read from a body
/// takes several times as much as the body.
const LARGE: usize = 4;
/// How many bytes one permit stands for.
const UNIT: usize = 1 << 10;
/// The room for one of the largest bodies.
const LARGEST: usize = CUT_BODY / UNIT + 1;
/// Up to so many units a body is small. Small ones have the room of one of the largest for themselves: whoever waits for
/// much room holds up all that wait behind.
const SMALL: u32 = 256;

/// How long a body may take to come. The API server has it at hand, and others wait for the room that is kept for it.
const BODY: Duration = Duration::from_secs(5);

/// How long the API server waits for an answer where it does not say, and at most.
const USUAL: Duration = Duration::from_secs(10);
const LONGEST: Duration = Duration::from_secs(30);

/// What stands in front of the routes.
pub struct Front {
    names: Vec<String>,
    places: Arc<Semaphore>,
    /// What is left for small bodies and for large ones, in units.
    room: [Arc<Semaphore>; 2],
    phase: watch::Receiver<Phase>,
    /// What did not get an answer of the routes.
    pub refusals: Refusals,
}

/// How many requests did not get an answer of the routes, by why.
#[derive(Debug, Default)]
pub struct Refusals {
    /// The caller's certificate has another name.
    pub name: AtomicU64,
    /// There was no place left.
    pub busy: AtomicU64,
    /// The answer would have been late.
    pub late: AtomicU64,
    /// The program failed.
    pub panics: AtomicU64,
}

impl Front {
    /// Lets in whoever has one of these names, or anybody where there are none.
    #[must_use]
    pub fn new(names: Vec<String>, phase: watch::Receiver<Phase>) -> Self {
        Self::with_places(names, phase, PLACES)
    }

    /// The same, with this many places.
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

    /// Where a body of so many units waits for its room.
    fn room(&self, units: u32) -> Arc<Semaphore> {
        let [small, large] = &self.room;
        Arc::clone(if units <= SMALL { small } else { large })
    }

    fn knows(&self, caller: Option<&Caller>) -> bool {
        let known = |name: &String| self.names.contains(name);
        self.names.is_empty() || caller.is_some_and(|caller| caller.0.iter().any(known))
    }
}

/// These routes, with this in front of them.
pub fn before(front: Arc<Front>, router: Router) -> Router {
    router.layer(from_fn_with_state(front, pass))
}

async fn pass(State(front): State<Arc<Front>>, request: Request, next: Next) -> Response {
    let version = request.version();
    let mut response = admit(&front, request, next).await;
    // HTTP/2 has a frame for this, which is sent when the listener closes.
    if version < Version::HTTP_2 && *front.phase.borrow() > Phase::Serving {
        let close = HeaderValue::from_static("close");
        response.headers_mut().insert(header::CONNECTION, close);
    }
    response
}

/// Until when whoever asks can be told that a part of the answer was too slow.
#[derive(Debug, Clone, Copy)]
pub(super) struct Until(pub(super) Instant);

impl Until {
    /// Where whoever asks waits this long from now on.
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
    // Whoever asks has begun to wait: a body that comes slowly leaves less time for the answer.
    let given = given(request.uri().query());
    request.extensions_mut().insert(Until::within(given));
    let refusals = &front.refusals;
    if !front.knows(request.extensions().get::<Caller>()) {
        unanswered(&refusals.name, "Name");
        return refused(
            StatusCode::FORBIDDEN,
            "the caller's certificate has none of clientNames",
        );
    }
    let Ok(place) = Arc::clone(&front.places).try_acquire_owned() else {
        unanswered(&refusals.busy, "Busy");
        let busy = refused(
            StatusCode::TOO_MANY_REQUESTS,
            "too many requests at a time, try again",
        );
        return ([(header::RETRY_AFTER, "1")], busy).into_response();
    };
    let usable = usable(given);
    let units = units(&request);
    let room = front.room(units);
    let answer = async {
        // It is never closed.
        let room = room.acquire_many_owned(units).await.ok();
        let request = whole(request, refusals).await?;
        // On its own, so that a failure ends this request alone, and what was begun is finished.
        let answer = tokio::spawn(async move {
            let _held = (place, room);
            next.run(request).await
        });
        answer.await.map_err(|_| {
            unanswered(&refusals.panics, "Failed");
            refused(
                StatusCode::INTERNAL_SERVER_ERROR,
                "firebreak failed on this request",
            )
        })
    };
    let Ok(answer) = timeout(usable, answer).await else {
        unanswered(&refusals.late, "Late");
        return late(given);
    };
    answer.unwrap_or_else(|refusal| refusal)
}

/// Takes note of a request that gets no answer of the routes. Where none is needed it goes ahead, and nobody else
/// tells.
fn unanswered(count: &AtomicU64, reason: &str) {
    count.fetch_add(1, Ordering::Relaxed);
    metrics().count(Family::Unanswered, &[reason]);
}

/// How much room the body of a request takes. One that does not say how long it is may be as long as any.
fn units(request: &Request) -> u32 {
    let announced = request.body().size_hint().upper();
    let announced = announced.and_then(|bytes| usize::try_from(bytes).ok());
    let bytes = announced.unwrap_or(CUT_BODY).min(CUT_BODY);
    u32::try_from(bytes / UNIT + 1).unwrap_or(u32::MAX)
}

/// The request with its body, where that comes soon.
async fn whole(request: Request, refusals: &Refusals) -> Result<Request, Response> {
    let read = timeout(BODY, read(request)).await;
    read.map_err(|_| {
        unanswered(&refusals.late, "Late");
        let sentence = format!("the body did not come within {}", format_duration(BODY));
        refused(StatusCode::INTERNAL_SERVER_ERROR, &sentence)
    })?
}

/// The request with its body. Of one that is too long no more is kept than tells that, and who asks for it; the rest
/// is read all the same, because who still writes does not listen.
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

/// How long a part of the answer may take, so that it can still be told that this part was too slow.
fn partly(given: Duration) -> Duration {
    usable(usable(given))
}

/// How long whoever asks will wait, as it says.
fn given(query: Option<&str>) -> Duration {
    let mut pairs = query.unwrap_or_default().split('&');
    let said = pairs.find_map(|pair| pair.strip_prefix("timeout="));
    let said = said.and_then(|text| parse_duration(text).ok());
    said.filter(|said| !said.is_zero())
        .map_or(USUAL, |said| said.min(LONGEST))
}

/// How much of that may be used: the answer has to travel, too.
fn usable(given: Duration) -> Duration {
    let travel = (given / 20).clamp(Duration::from_millis(20), Duration::from_millis(500));
    given.saturating_sub(travel)
}

/// The API server shows what a 500 says, but not what a 504 does.
fn late(given: Duration) -> Response {
    let sentence = format!(
        "no verdict within the {} that the API server waits",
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
