//! Responses, for the server itself and for hooks.

use std::convert::Infallible;
use std::time::Duration;

use axum::body::Body;
use http::{Response, StatusCode};
use serde_json::{Value, json};

/// A complete response.
#[derive(Debug, Clone)]
pub(crate) struct Reply {
    code: u16,
    body: String,
    body_delay: Duration,
}

impl Reply {
    /// Returns a response whose body need not be JSON.
    pub(crate) fn text(code: u16, body: &str) -> Self {
        Self { code, body: body.to_owned(), body_delay: Duration::ZERO }
    }

    /// Returns a successful response.
    pub(crate) fn ok(body: &Value) -> Self {
        Self::json(200, body)
    }

    /// Returns the Status with which an API server rejects a request.
    pub(crate) fn failure(code: u16, message: &str) -> Self {
        Self::json(code, &status(code, message))
    }

    /// Returns the denial of an admission webhook, with these reasons as its causes.
    pub(crate) fn denial(message: &str, reasons: &[&str]) -> Self {
        let mut status = status(403, message);
        status["details"]["causes"] =
            reasons.iter().map(|reason| json!({"reason": reason})).collect();
        Self::json(403, &status)
    }

    /// Returns the answer for a kind that is not installed.
    pub(crate) fn unknown_path() -> Self {
        Self::failure(404, "404 page not found")
    }

    /// Returns a watch that opens, and then ends with an error event.
    pub(crate) fn watch_error(error: &Value) -> Self {
        Self::ok(&json!({"type": "ERROR", "object": error}))
    }

    /// Sends the headers at once, and the body only after a delay.
    pub(crate) fn with_body_delay(self, body_delay: Duration) -> Self {
        Self { body_delay, ..self }
    }

    pub(super) fn already_exists() -> Self {
        let mut status = status(409, "the object already exists");
        status["reason"] = json!("AlreadyExists");
        Self::json(409, &status)
    }

    pub(super) fn not_found() -> Self {
        Self::failure(404, "the object was not found")
    }

    pub(super) fn json(code: u16, body: &Value) -> Self {
        Self::text(code, &format!("{body}\n"))
    }

    pub(super) fn into_response(self) -> Response<Body> {
        let Self { code, body, body_delay } = self;
        let body = if body_delay.is_zero() {
            Body::from(body)
        } else {
            Body::from_stream(futures::stream::once(async move {
                tokio::time::sleep(body_delay).await;
                Ok::<_, Infallible>(body)
            }))
        };

        let mut response = Response::new(body);
        *response.status_mut() = StatusCode::from_u16(code).unwrap();
        response
    }
}

/// Returns a Status object, with the reason that goes with its code.
pub(super) fn status(code: u16, message: &str) -> Value {
    let reason = match code {
        403 => "Forbidden",
        404 => "NotFound",
        409 => "Conflict",
        410 => "Expired",
        422 => "Invalid",
        429 => "TooManyRequests",
        504 => "Timeout",
        _ => "",
    };
    json!({"apiVersion": "v1", "kind": "Status", "metadata": {}, "status": "Failure",
        "code": code, "reason": reason, "message": message})
}
