//! The HTTP server of the console, and its access checks.
//!
//! Every path starts with a token that is new for each launch. It is not a cookie, because browsers
//! send a cookie to every port of a host.

use std::sync::Arc;
use std::time::Duration;

use anyhow::anyhow;
use axum::Router;
use axum::body::to_bytes;
use axum::extract::{Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderName, HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse as _, Response};
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use ring::digest::{SHA256, digest};
use ring::rand::{SystemRandom, generate};
use tokio::time::timeout;

use super::clusters::Cluster;
use super::params::Params;
use super::routes::{Reply, route};
use crate::cli::inputs::fleet::Fleet;

const MAX_BODY_BYTES: usize = 256 * 1024;
const BODY_TIMEOUT: Duration = Duration::from_secs(10);

const HEADERS: [(HeaderName, &str); 6] = [
    (
        header::CONTENT_SECURITY_POLICY,
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; \
         form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
    ),
    (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    // With `no-referrer`, a browser would not send the origin of a form.
    (header::REFERRER_POLICY, "same-origin"),
    (header::CACHE_CONTROL, "no-store"),
    (HeaderName::from_static("cross-origin-opener-policy"), "same-origin"),
    (HeaderName::from_static("cross-origin-resource-policy"), "same-origin"),
];

pub(super) struct Console {
    /// Exactly one, unless there is a fleet.
    pub(super) clusters: Vec<Arc<Cluster>>,
    pub(super) fleet: Option<Fleet>,
    pub(super) token: String,
    /// The value that every form must carry.
    pub(super) csrf: String,
    port: u16,
}

type Rejection = (StatusCode, &'static str);

impl Console {
    pub(super) fn new(
        clusters: Vec<Arc<Cluster>>,
        fleet: Option<Fleet>,
        port: u16,
    ) -> anyhow::Result<Self> {
        let random = || {
            let bytes = generate::<[u8; 24]>(&SystemRandom::new());
            let bytes = bytes.map_err(|_| anyhow!("failed to generate a token"))?;
            anyhow::Ok(BASE64_URL_SAFE_NO_PAD.encode(bytes.expose()))
        };
        Ok(Self { clusters, fleet, token: random()?, csrf: random()?, port })
    }

    pub(super) fn into_router(self) -> Router {
        Router::new().fallback(handle).with_state(Arc::new(self))
    }

    /// Checks the host, origin and token of a request, and returns the rest of its path.
    fn authorize<'r>(&self, request: &'r Parts) -> Result<&'r str, Rejection> {
        let header = |name| request.headers.get(name).map(|it| it.to_str().unwrap_or_default());
        let host = header(header::HOST).unwrap_or_default();
        if !["127.0.0.1", "localhost"].iter().any(|it| host == format!("{it}:{}", self.port)) {
            return Err((
                StatusCode::FORBIDDEN,
                "unexpected Host header; use 127.0.0.1 or localhost",
            ));
        }
        let is_own_origin = match header(header::ORIGIN) {
            Some(origin) => origin.strip_prefix("http://") == Some(host),
            None => request.method == Method::GET,
        };
        if !is_own_origin {
            return Err((StatusCode::FORBIDDEN, "the request does not come from the console"));
        }
        let path = request.uri.path().strip_prefix('/').and_then(|it| it.split_once('/'));
        let path = path.filter(|(token, _)| is_same(token, &self.token)).map(|it| it.1);
        path.ok_or((
            StatusCode::FORBIDDEN,
            "open the link that `firebreak ui` printed; it is new for each launch",
        ))
    }
}

/// Compares digests, so that the time taken says nothing about the secret.
fn is_same(given: &str, secret: &str) -> bool {
    digest(&SHA256, given.as_bytes()).as_ref() == digest(&SHA256, secret.as_bytes()).as_ref()
}

async fn handle(State(console): State<Arc<Console>>, request: Request) -> Response {
    let mut response = match respond(console, request).await {
        Ok(Reply { status, content_type, file_name, location, body }) => {
            let disposition = file_name.map(|it| {
                [(header::CONTENT_DISPOSITION, format!("attachment; filename=\"{it}\""))]
            });
            let location = location.map(|address| [(header::LOCATION, address)]);
            (status, [(header::CONTENT_TYPE, content_type)], disposition, location, body)
                .into_response()
        }
        Err((status, message)) => (status, format!("{message}\n")).into_response(),
    };
    let headers = HEADERS.map(|(name, value)| (name, HeaderValue::from_static(value)));
    response.headers_mut().extend(headers);
    response
}

async fn respond(console: Arc<Console>, request: Request) -> Result<Reply, Rejection> {
    let (request, body) = request.into_parts();
    let path = console.authorize(&request)?.to_owned();
    let is_post = request.method == Method::POST;
    let params =
        if is_post {
            let body = timeout(BODY_TIMEOUT, to_bytes(body, MAX_BODY_BYTES)).await;
            let body =
                body.map_err(|_| (StatusCode::REQUEST_TIMEOUT, "timed out reading the request"))?;
            Params::parse(&body.map_err(|_| {
                (StatusCode::PAYLOAD_TOO_LARGE, "the request is larger than 256 KiB")
            })?)
        } else if request.method == Method::GET {
            Params::parse(request.uri.query().unwrap_or_default().as_bytes())
        } else {
            return Err((StatusCode::METHOD_NOT_ALLOWED, "expected GET or POST"));
        };
    if is_post && !is_same(params.get("csrf"), &console.csrf) {
        return Err((StatusCode::FORBIDDEN, "the form is not from this console; reload the page"));
    }
    // Rendering is CPU-bound, and actions block.
    let reply = tokio::task::spawn_blocking(move || route(&console, &path, is_post, &params)).await;
    reply.map_err(|_| (StatusCode::INTERNAL_SERVER_ERROR, "failed to render the page"))
}
