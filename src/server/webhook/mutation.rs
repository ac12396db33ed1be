//! HTTP handlers of the mutating webhook.

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Bytes;
use axum::extract::rejection::BytesRejection;
use axum::extract::{DefaultBodyLimit, State};
use axum::http::StatusCode;
use axum::response::Response;
use axum::routing::post;
use tokio::time::Instant;

use super::bodies::{error_response, invalid_review, parse_review, reply};
use super::lookups::{ClusterLookups, Lookups};
use super::middleware::{TRUNCATED_BODY_BYTES, TraceParent};
use super::run::access_denial;
use crate::admit::identities::{APPROVAL_FIELD, identities};
use crate::admit::own_object;
use crate::backup::{BackupSkip, BackupSkipReason, Injection, assign_provisional_identity};
use crate::base::gitops;
use crate::base::request::Request;
use crate::cluster::k8s::backup::Injector;
use crate::cluster::k8s::review;
use crate::cluster::k8s::view::ViewSource;
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::cluster::telemetry::traces::SpanContext;
use crate::cluster::telemetry::{logging, metrics, traces};
use crate::guard::deletion::confirmation::signed_annotations;
use crate::guard::judge::deny_always;
use crate::guard::policy::Reason;
use crate::run::supervise::hold::HELD_GROUPS;

/// State of the mutating webhook, which adds backup defaults to databases and records users on
/// firebreak's own objects.
pub struct MutatingWebhook {
    /// Source of the cached cluster state.
    pub outlook: Arc<dyn ViewSource>,
    /// Computes the JSON Patch.
    pub injector: Arc<Injector>,
}

impl MutatingWebhook {
    /// Has the injector read what it needs once there are BackupDefaults. Without them, it may lack the permissions.
    pub(crate) async fn prepare(self: Arc<Self>) {
        while self.outlook.beside().defaults_objects().next().is_none() {
            tokio::time::sleep(Duration::from_secs(2)).await;
        }
        self.injector.read_ahead().await;
        // The server treats the end of a task as a failure.
        std::future::pending::<()>().await;
    }
}

/// Path of the mutating webhook that records who confirms a deletion.
pub(crate) const CONFIRM_PATH: &str = "/mutate/confirmations";

/// Returns the router for `POST /mutate`, and for the path below it.
pub fn mutate_router(webhook: Arc<MutatingWebhook>) -> Router {
    Router::new()
        .route("/mutate", post(mutate))
        .route(CONFIRM_PATH, post(record_confirmation))
        .layer(DefaultBodyLimit::max(TRUNCATED_BODY_BYTES))
        .with_state(webhook)
}

async fn mutate(
    State(webhook): State<Arc<MutatingWebhook>>,
    TraceParent(trace_parent): TraceParent,
    lookups: Lookups,
    body: Result<Bytes, BytesRejection>,
) -> Response {
    let body = match body {
        Ok(body) => body,
        Err(rejection) => return error_response(rejection.status(), &rejection.body_text()),
    };
    let problem = match parse_review(&body) {
        Ok((uid, mut request)) => {
            let is_sync = gitops::is_sync(&request.user.name, &review::field_manager(&body));
            if let Some(lookups) = &lookups
                && let Some(response) =
                    Box::pin(record_users(&webhook, lookups, &uid, &request, is_sync)).await
            {
                return reply(&response);
            }
            if is_sync && HELD_GROUPS.contains(&request.target.group.as_str()) {
                return reply(&super::hold::response(uid, &request, &*webhook.outlook));
            }
            review::read_managed_fields(&body, &mut request);
            // The API server generates a random UID for each review.
            assign_provisional_identity(&mut request, &uid, jiff::Timestamp::now());
            return inject_defaults(&webhook, lookups, trace_parent, uid, &request).await;
        }
        Err(problem) => problem,
    };
    // Allow the request: the operator may accept a database that firebreak cannot parse.
    metrics().count(Family::Refused, &["mutate"]);
    match review::uid(&body) {
        Some(uid) => reply(&review::allow_unparsed(uid, &problem)),
        None => invalid_review(&problem),
    }
}

async fn record_confirmation(body: Bytes) -> Response {
    match parse_review(&body) {
        Ok((uid, request)) => reply(&review::annotations_response(
            uid,
            signed_annotations(&request, jiff::Timestamp::now()),
        )),
        Err(problem) => invalid_review(&problem),
    }
}

/// Responds to a request on a kind whose users are recorded.
async fn record_users(
    webhook: &MutatingWebhook,
    lookups: &ClusterLookups,
    uid: &str,
    request: &Request,
    is_sync: bool,
) -> Option<review::ReviewResponse> {
    let object = own_object(request)?;
    let started = Instant::now();
    let view = webhook.outlook.view(jiff::Timestamp::now());
    let mut identities = identities(request, &view, &lookups.account)?;
    if is_sync {
        identities.ignore_approval_by(&request.user.name);
    }
    let denial = match &identities.denial {
        Some(cause) => Some(deny_always(request, Reason::AccountDenied, APPROVAL_FIELD, cause)),
        None => {
            access_denial(request, &identities.requirements, &lookups.controllers.authorizer).await
        }
    };
    let Some(denial) = denial else {
        return Some(review::annotations_response(uid.to_owned(), identities.annotations(object)));
    };
    logging::log_verdict(uid, request, &denial, started.elapsed());
    Some(review::verdict_response(uid.to_owned(), &denial))
}

async fn inject_defaults(
    webhook: &MutatingWebhook,
    lookups: Lookups,
    trace_parent: Option<SpanContext>,
    uid: String,
    request: &Request,
) -> Response {
    let started = Instant::now();
    let backups = webhook.outlook.beside();
    let mut injection = webhook.injector.injection(request, &backups).await;
    if let Some(lookups) = lookups.filter(|_| !injection.patch.is_empty())
        && lookups.controllers.is_operator(request).await
    {
        let message = format!("{} is the operator of this database", request.user.name);
        injection = Injection {
            left: Some(BackupSkip { why: BackupSkipReason::Operator, message }),
            ..Injection::default()
        };
    }
    let elapsed = started.elapsed();
    logging::log_backup_injection(&uid, request, &injection, elapsed);
    let trace_id = traces::trace_injection((trace_parent, &uid, request), &injection, elapsed);
    metrics::record_backup_injection(request, &injection, elapsed, trace_id);
    match review::injection_response(uid, &injection) {
        Ok(response) => reply(&response),
        Err(error) => error_response(StatusCode::INTERNAL_SERVER_ERROR, &error.to_string()),
    }
}
