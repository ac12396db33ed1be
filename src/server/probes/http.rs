//! Probe that sends an HTTP GET and checks the response.

use http::Request;

use super::auth::AuthClient;
use super::window::{AttemptResult, ProbeError};
use crate::api::experiment::probe::HttpSpec;
use crate::cluster::tls::http_client::HttpResponse;

pub(super) async fn probe(spec: &HttpSpec, client: &AuthClient) -> AttemptResult {
    let response = client.send(Request::get(spec.url.as_str()), Vec::new());
    evaluate(spec, &response.await.map_err(ProbeError::Failed)?)
}

/// Checks the status and body of a response against the spec.
fn evaluate(spec: &HttpSpec, response: &HttpResponse) -> AttemptResult {
    let status = response.status;
    let status_matches = match spec.status {
        Some(expected) => status.as_u16() == expected,
        None => status.is_success(),
    };
    if !status_matches {
        let expected = spec.status.map(|it| it.to_string());
        let expected = expected.unwrap_or_else(|| "200 to 299".to_owned());
        return Err(ProbeError::Failed(format!("{status}, expected {expected}")));
    }
    match &spec.contains {
        Some(text) if !contains(&response.body, text.as_bytes()) => {
            Err(ProbeError::Failed(format!("{status}, but the body does not contain {text:?}")))
        }
        Some(_) | None => Ok(status.to_string()),
    }
}

fn contains(body: &[u8], text: &[u8]) -> bool {
    text.is_empty() || body.windows(text.len()).any(|part| part == text)
}

#[cfg(test)]
mod tests {
    use http::StatusCode;

    use super::*;

    fn check(spec: &HttpSpec, status: StatusCode, body: &str) -> Result<String, String> {
        let response = HttpResponse { retry_after: None, status, body: body.into() };
        evaluate(spec, &response).map_err(|error| match error {
            ProbeError::Failed(detail) | ProbeError::NoData(detail) => detail,
        })
    }

    #[test]
    fn status_and_body_are_checked_against_spec() {
        let any = HttpSpec::default();
        assert_eq!(check(&any, StatusCode::NO_CONTENT, "").unwrap(), "204 No Content");
        let moved = check(&any, StatusCode::FOUND, "").unwrap_err();
        assert_eq!(moved, "302 Found, expected 200 to 299");
        let spec = HttpSpec { status: Some(503), contains: Some("away".to_owned()), ..any };
        assert!(check(&spec, StatusCode::SERVICE_UNAVAILABLE, "far away").is_ok());
        assert!(check(&spec, StatusCode::OK, "far away").is_err());
        let error = check(&spec, StatusCode::SERVICE_UNAVAILABLE, "awa y").unwrap_err();
        assert_eq!(error, "503 Service Unavailable, but the body does not contain \"away\"");
    }
}
