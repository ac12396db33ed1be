//! Checks that an S3 bucket allows writing and deleting an object. firebreak sends no other
//! requests to a bucket.

use std::time::Duration;

use http::{Method, Request, StatusCode, Uri};
use rusty_s3::{Bucket, Credentials, S3Action as _, UrlStyle};
use tokio::time::timeout;

use crate::api::backup_defaults::S3Spec;
use crate::cluster::tls;
use crate::cluster::tls::http_client::HttpClient;

/// Timeout of one request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// Validity of a presigned URL.
const SIGNATURE_TTL: Duration = Duration::from_mins(5);

/// Content of the probe object.
const PROBE_BODY: &str = "written by firebreak to see whether it can be, and deleted at once\n";

/// Credentials with write access to a bucket.
pub struct S3Credentials {
    /// `AWS_ACCESS_KEY_ID`.
    pub id: String,
    /// `AWS_SECRET_ACCESS_KEY`.
    pub secret: String,
}

/// Error of a failed bucket probe.
#[derive(Debug, PartialEq, Eq)]
pub struct BucketError {
    /// Machine-readable reason.
    pub reason: &'static str,
    /// Human-readable message. Never contains any part of the credentials.
    pub message: String,
}

/// Writes an object to a bucket and deletes it. `ca` is a PEM bundle to trust in place of the public CAs.
///
/// # Errors
/// Fails if the spec is invalid, or if a request gets no response or is rejected.
pub async fn probe(
    spec: &S3Spec,
    credentials: S3Credentials,
    name: &str,
    ca: Option<&str>,
) -> Result<(), BucketError> {
    let invalid = |message: String| bucket_error("Invalid", message);
    let region = spec.region.as_deref().unwrap_or("us-east-1");
    let (endpoint, style) = match &spec.endpoint_url {
        Some(url) => (url.clone(), UrlStyle::Path),
        None => (format!("https://s3.{region}.amazonaws.com"), UrlStyle::VirtualHost),
    };
    let url =
        endpoint.parse().map_err(|error| invalid(format!("storage.s3.endpointUrl: {error}")))?;
    let bucket = Bucket::new(url, style, spec.bucket.clone(), region.to_owned())
        .map_err(|error| invalid(format!("storage.s3.bucket: {error}")))?;
    let credentials = Credentials::new(credentials.id, credentials.secret);
    let client = client(spec.verify_tls != Some(false), ca)?;
    let object = probe_key(spec, name);
    let put = bucket.put_object(Some(&credentials), &object).sign(SIGNATURE_TTL);
    send(&client, Method::PUT, put.as_str(), "WriteRefused").await?;
    let delete = bucket.delete_object(Some(&credentials), &object).sign(SIGNATURE_TTL);
    send(&client, Method::DELETE, delete.as_str(), "DeleteRefused").await
}

/// Returns the key of the probe object: under the backup prefix, at a path that no database uses.
fn probe_key(spec: &S3Spec, name: &str) -> String {
    let prefix = spec.prefix.as_deref().unwrap_or("{namespace}/{name}");
    let path = prefix.replace("{namespace}", "firebreak.dev").replace("{name}", name);
    format!("{}/probe", path.trim_matches('/'))
}

fn client(verify_tls: bool, ca: Option<&str>) -> Result<HttpClient, BucketError> {
    let tls = match ca.filter(|_| verify_tls) {
        Some(ca) => tls::client_config_with_ca(ca),
        None => tls::public_client_config(verify_tls),
    };
    let tls = tls.map_err(|error| bucket_error("Invalid", error.to_string()))?;
    HttpClient::new(tls, None).map_err(|message| bucket_error("Invalid", message))
}

async fn send(
    client: &HttpClient,
    method: Method,
    url: &str,
    rejection_reason: &'static str,
) -> Result<(), BucketError> {
    let uri = Uri::try_from(url).map_err(|error| bucket_error("Invalid", error.to_string()))?;
    let advice = connection_advice(&uri);

    let body = if method == Method::PUT { PROBE_BODY } else { "" };
    let exchange = client.send(Request::builder().method(&method).uri(uri), body.into());
    let timed_out = |_| Err(format!("no response within {}s", REQUEST_TIMEOUT.as_secs()));
    match timeout(REQUEST_TIMEOUT, exchange).await.unwrap_or_else(timed_out) {
        Ok(response) if response.status.is_success() => Ok(()),
        Ok(response) => {
            let message = describe_rejection(&method, response.status, &response.body);
            Err(bucket_error(rejection_reason, message))
        }
        Err(message) => Err(bucket_error("NoAnswer", format!("{message}; {advice}"))),
    }
}

/// Returns what to check if a request gets no response.
fn connection_advice(uri: &Uri) -> String {
    let is_tls = uri.scheme_str() == Some("https");
    let port = uri.port_u16().unwrap_or(if is_tls { 443 } else { 80 });
    let about_ca = if is_tls { "; for a private CA, set storage.s3.caKey" } else { "" };
    format!(
        "if firebreak's NetworkPolicy blocks the port, add {port} to the chart value networkPolicy.egressPorts{about_ca}"
    )
}

/// Describes a rejected request by its HTTP status and S3 error code. The rest of the response is
/// dropped because it may quote the request, including the signature.
fn describe_rejection(method: &Method, status: StatusCode, body: &[u8]) -> String {
    let text = String::from_utf8_lossy(body);
    let code = text.split_once("<Code>").and_then(|(_, rest)| rest.split_once("</Code>"));
    let code = code.map(|(code, _)| code).filter(|code| {
        code.len() <= 64 && code.chars().all(|letter| letter.is_ascii_alphanumeric())
    });
    match code {
        Some(code) => format!("{method}: {status}, {code}"),
        None => format!("{method}: {status}"),
    }
}

fn bucket_error(reason: &'static str, message: String) -> BucketError {
    BucketError { reason, message }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rejection_reports_only_status_and_error_code() {
        let body = b"<Error><Code>AccessDenied</Code><Message>key AKIA</Message></Error>";
        let describe = |body: &[u8]| describe_rejection(&Method::PUT, StatusCode::FORBIDDEN, body);
        assert_eq!(describe(body), "PUT: 403 Forbidden, AccessDenied");
        assert_eq!(describe(b"<Code>no word at all</Code>"), "PUT: 403 Forbidden");
        assert_eq!(describe(b"\xff"), "PUT: 403 Forbidden");
    }

    #[test]
    fn probe_key_is_outside_database_prefixes() {
        let mut spec = S3Spec::default();
        assert_eq!(probe_key(&spec, "minio"), "firebreak.dev/minio/probe");
        spec.prefix = Some("/prod/{namespace}/{name}/".to_owned());
        assert_eq!(probe_key(&spec, "minio"), "prod/firebreak.dev/minio/probe");
    }
}
