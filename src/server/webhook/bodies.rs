//! Reads the bodies of admission requests, and writes those of the responses.

use axum::http::{StatusCode, header};
use axum::response::{IntoResponse as _, Response};

use super::middleware::MAX_BODY_BYTES;
use crate::base::request::Request;
use crate::cluster::k8s::review::{self, ReviewError};

/// Parses a review, rejecting a body that exceeds the size limit.
pub(super) fn parse_review(body: &[u8]) -> Result<(String, Request), ReviewError> {
    if body.len() > MAX_BODY_BYTES {
        return Err(ReviewError::Long(MAX_BODY_BYTES));
    }
    review::read(body)
}

pub(super) fn reply(response: &review::ReviewResponse) -> Response {
    match serde_json::to_vec(response) {
        Ok(body) => ([(header::CONTENT_TYPE, "application/json")], body).into_response(),
        Err(error) => error_response(StatusCode::INTERNAL_SERVER_ERROR, &error.to_string()),
    }
}

/// Returns the HTTP error for a body that has no UID to respond to.
pub(super) fn invalid_review(problem: &ReviewError) -> Response {
    let status = if matches!(problem, ReviewError::Long(_)) {
        StatusCode::PAYLOAD_TOO_LARGE
    } else {
        StatusCode::BAD_REQUEST
    };
    error_response(status, &problem.to_string())
}

pub(super) fn error_response(status: StatusCode, message: &str) -> Response {
    (status, format!("{message}\n")).into_response()
}
