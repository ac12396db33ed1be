//! HTTP handlers of the validating and mutating webhooks.

use std::convert::Infallible;
use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::rejection::BytesRejection;
use axum::extract::{DefaultBodyLimit, FromRequestParts, State};
use axum::http::request::Parts;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::post;
use axum::{Extension, Router};
use tokio::time::Instant;

use super::backup::Injector;
use super::denials::Denials;
use super::exemption_usage::Uses;
use super::middleware::{CUT_BODY, LARGEST_BODY, Until};
use super::recognition::Controllers;
use super::record::{Basis, Judged, Recorder};
use super::reservations::{Admitted, Ledgers};
use super::review;
use super::review::NotAReview;
use super::run::Fence;
use crate::backup::{Injection, Left, Why};
use crate::judge::{Verdict, judge};
use crate::k8s::Clock;
use crate::k8s::view::Outlook;
use crate::request::Request;
use crate::telemetry::metrics::{Family, metrics};
use crate::telemetry::traces::Context;
use crate::telemetry::{logging, metrics, traces};

/// State of the validating webhook.
pub struct Guard {
    /// Source of the cached cluster state and policies.
    pub outlook: Arc<dyn Outlook>,
    /// Ledgers of reservations. If `None`, nothing is reserved.
    pub ledgers: Option<Ledgers>,
    /// Counts uses of Exemptions, if set.
    pub uses: Option<Uses>,
    /// Verifies objects that claim to belong to a run, if set.
    pub fence: Option<Fence>,
    /// Records reviews and their verdicts, if set.
    pub recorder: Option<Recorder>,
    /// Emits Events for denials, if set.
    pub denials: Option<Denials>,
    /// Source of the current time.
    pub now: Clock,
}

impl Guard {
    /// Creates a webhook that only judges, with all optional parts disabled.
    #[must_use]
    pub fn new(outlook: Arc<dyn Outlook>, now: Clock) -> Self {
        Self {
            outlook,
            ledgers: None,
            uses: None,
            fence: None,
            recorder: None,
            denials: None,
            now,
        }
    }

    /// Returns the verdict on a request and its inputs. If an experiment is admitted, its possible
    /// targets are reserved.
    async fn verdict(
        &self,
        request: &Request,
        controllers: Option<&Controllers>,
        until: Instant,
    ) -> (Verdict, Basis) {
        let (verdict, basis) = match self.of_others(request).await {
            Some((verdict, who)) => {
                let (now, judged) = ((self.now)(), Err(who));
                (verdict, Basis { now, judged })
            }
            None => self.judged(request, controllers, until).await,
        };
        if let Some(uses) = &self.uses {
            uses.count(request, &verdict, basis.now);
        }
        if let Some(denials) = &self.denials {
            denials.tell(request, &verdict, basis.now);
        }
        (verdict, basis)
    }

    /// Runs the validators that take precedence over `judge`. Returns the verdict of the one that
    /// applies, and a description of it for recordings.
    async fn of_others(&self, request: &Request) -> Option<(Verdict, &'static str)> {
        if let Some(verdict) = super::backup::verdict(request, || self.outlook.beside()) {
            return Some((
                verdict,
                "the request was validated against the schemas of databases",
            ));
        }
        if let Some(verdict) = super::run::verdict(request, (&*self.outlook, &self.now)).await {
            return Some((
                verdict,
                "the request was validated against experiments and their runs",
            ));
        }
        let fenced = self.fence.as_ref()?.verdict(request).await?;
        Some((fenced, "the object claims to belong to a run"))
    }

    async fn judged(
        &self,
        request: &Request,
        controllers: Option<&Controllers>,
        until: Instant,
    ) -> (Verdict, Basis) {
        let now = (self.now)();
        let mut view = self.outlook.view(now);
        let began = Instant::now();
        let verdict = match controllers {
            Some(controllers) => controllers.judge(&mut view, request, now).await,
            None => judge(&view.inventory, &view.policies, request, now),
        };
        metrics().observe(Family::Decisions, &[], began.elapsed());
        let (verdict, others) = match &self.ledgers {
            None => (verdict, Vec::new()),
            Some(ledgers) => {
                let admitted = Admitted {
                    instead: None,
                    view: &view,
                    request,
                    verdict: &verdict,
                    now,
                };
                let left = until.saturating_duration_since(Instant::now());
                ledgers.admit_beside(admitted, left).await
            }
        };
        let judged = Ok(Judged { view, others });
        (verdict, Basis { now, judged })
    }
}

/// Trace context from the `traceparent` header, if tracing is enabled.
struct Asker(Option<Context>);

impl<S: Sync> FromRequestParts<S> for Asker {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        if !traces::are_sent() {
            return Ok(Self(None));
        }
        let header = parts.headers.get("traceparent");
        let header = header.and_then(|it| it.to_str().ok());
        Ok(Self(header.and_then(Context::read)))
    }
}

/// The recognizer that [`with_controllers`] adds. Without it, controllers are recognized as in `check`.
type Recognizer = Option<Extension<Arc<Controllers>>>;

/// Makes these routes recognize controllers with SubjectAccessReviews.
pub(crate) fn with_controllers(routes: Router, controllers: Controllers) -> Router {
    routes.layer(Extension(Arc::new(controllers)))
}

/// State of the mutating webhook, which adds backup defaults to databases.
pub struct Giver {
    /// Source of the cached cluster state.
    pub outlook: Arc<dyn Outlook>,
    /// Computes the JSON Patch.
    pub injector: Arc<Injector>,
}

/// Returns the router for `POST /mutate`.
pub fn giving(giver: Arc<Giver>) -> Router {
    Router::new()
        .route("/mutate", post(mutate))
        .layer(DefaultBodyLimit::max(CUT_BODY))
        .with_state(giver)
}

async fn mutate(
    State(giver): State<Arc<Giver>>,
    Asker(asker): Asker,
    controllers: Recognizer,
    body: Result<Bytes, BytesRejection>,
) -> Response {
    let body = match body {
        Ok(body) => body,
        Err(rejection) => return refused(rejection.status(), &rejection.body_text()),
    };
    let problem = match read(&body) {
        Ok((uid, request)) => return given(&giver, controllers, (asker, uid), &request).await,
        Err(problem) => problem,
    };
    // Allow the request: the operator may accept a database that firebreak cannot parse.
    metrics().count(Family::Refused, &["mutate"]);
    match review::uid(&body) {
        Some(uid) => reply(&review::untouched(uid, &problem)),
        None => unanswered(&problem),
    }
}

async fn given(
    giver: &Giver,
    controllers: Recognizer,
    (asker, uid): (Option<Context>, String),
    request: &Request,
) -> Response {
    let began = Instant::now();
    let beside = giver.outlook.beside();
    let mut injection = giver.injector.injection(request, &beside).await;
    if let Some(controllers) = controllers.filter(|_| injection.left.is_none())
        && controllers.is_operator(request).await
    {
        let message = format!("{} is the operator of this database", request.user.name);
        injection = Injection {
            left: Some(Left {
                why: Why::Operator,
                message,
            }),
            ..Injection::default()
        };
    }
    let took = began.elapsed();
    logging::injection(&uid, request, &injection, took);
    metrics::injection(request, &injection, took);
    traces::injection((asker, &uid, request), &injection, took);
    match review::injected(uid, &injection) {
        Ok(answer) => reply(&answer),
        Err(error) => refused(StatusCode::INTERNAL_SERVER_ERROR, &error.to_string()),
    }
}

/// Returns the router for `POST /validate`.
pub fn router(guard: Arc<Guard>) -> Router {
    Router::new()
        .route("/validate", post(validate))
        .layer(DefaultBodyLimit::max(CUT_BODY))
        .with_state(guard)
}

async fn validate(
    State(guard): State<Arc<Guard>>,
    Asker(asker): Asker,
    Until(until): Until,
    controllers: Recognizer,
    body: Result<Bytes, BytesRejection>,
) -> Response {
    let body = match body {
        Ok(body) => body,
        Err(rejection) => return refused(rejection.status(), &rejection.body_text()),
    };
    match read(&body) {
        // Judging takes microseconds of CPU, less than a handoff to a blocking thread would.
        Ok((uid, request)) => {
            let began = Instant::now();
            let controllers = controllers.as_ref().map(|it| &*it.0);
            let (verdict, basis) = guard.verdict(&request, controllers, until).await;
            let took = began.elapsed();
            logging::verdict(&uid, &request, &verdict, took);
            metrics::verdict(&request, &verdict, took);
            traces::verdict((asker, &uid, &request), &verdict, took);
            let reply = reply(&review::answer(uid, &verdict));
            if let Some(recorder) = &guard.recorder {
                recorder.record(body.into(), verdict, basis);
            }
            reply
        }
        Err(problem) => {
            metrics().count(Family::Refused, &["validate"]);
            match review::uid(&body) {
                Some(uid) => reply(&review::unread(uid, &problem)),
                None => unanswered(&problem),
            }
        }
    }
}

/// Parses a review, rejecting a body that exceeds the size limit.
fn read(body: &[u8]) -> Result<(String, Request), NotAReview> {
    if body.len() > LARGEST_BODY {
        return Err(NotAReview::Long(LARGEST_BODY));
    }
    review::read(body)
}

fn reply(answer: &review::Answer) -> Response {
    match serde_json::to_vec(answer) {
        Ok(body) => ([(header::CONTENT_TYPE, "application/json")], body).into_response(),
        Err(error) => refused(StatusCode::INTERNAL_SERVER_ERROR, &error.to_string()),
    }
}

/// Returns the HTTP error for a body that has no UID to respond to.
fn unanswered(problem: &NotAReview) -> Response {
    let status = if matches!(problem, NotAReview::Long(_)) {
        StatusCode::PAYLOAD_TOO_LARGE
    } else {
        StatusCode::BAD_REQUEST
    };
    refused(status, &problem.to_string())
}

fn refused(status: StatusCode, sentence: &str) -> Response {
    (status, format!("{sentence}\n")).into_response()
}
