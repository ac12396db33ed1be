//! Minimal HTTP client. Each request opens a new connection, because the ability to connect is part
//! of what probes test.

use bytes::Bytes;
use http::header::RETRY_AFTER;
use http::{Request, StatusCode, Uri};
use http_body_util::{BodyExt as _, Full};
use hyper_rustls::HttpsConnectorBuilder;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::client::legacy::connect::proxy::{SocksV5, Tunnel};
use hyper_util::client::legacy::{Client, ResponseFuture};
use hyper_util::client::proxy::matcher::Matcher;
use hyper_util::rt::TokioExecutor;

use crate::cluster::tls;

/// Reading stops once the response body reaches this many bytes.
const MAX_BODY_BYTES: usize = 1 << 20;

/// An HTTP response.
pub(crate) struct HttpResponse {
    pub(crate) status: StatusCode,
    /// Body, truncated if it is long.
    pub(crate) body: Vec<u8>,
    /// Value of the `Retry-After` header.
    pub(crate) retry_after: Option<String>,
}

/// Sends a request without following redirects. `ca` is a PEM CA bundle; `None` uses the public
/// roots.
pub(crate) async fn fetch(
    request: http::request::Builder,
    body: Vec<u8>,
    ca: Option<&str>,
) -> Result<HttpResponse, String> {
    fetch_via(None, request, body, ca).await
}

/// Like [`fetch`], through a tunnel of an HTTP, HTTPS or SOCKS5 proxy if one is given.
pub(crate) async fn fetch_via(
    proxy: Option<&Uri>,
    request: http::request::Builder,
    body: Vec<u8>,
    ca: Option<&str>,
) -> Result<HttpResponse, String> {
    let tls = match ca {
        Some(ca) => tls::client_config_with_ca(ca),
        None => tls::public_client_config(true),
    };
    let tls = tls.map_err(|error| error.to_string())?;
    let https =
        || HttpsConnectorBuilder::new().with_tls_config(tls.clone()).https_or_http().enable_http1();
    let agent = concat!("firebreak/", env!("CARGO_PKG_VERSION"));
    let request: Request<Full<Bytes>> = request
        .header("user-agent", agent)
        .body(Full::from(body))
        .map_err(|error| error.to_string())?;
    let client = Client::builder(TokioExecutor::new());
    let response = if let Some(proxy) = proxy {
        // The matcher only takes the credentials out of the URL.
        let matcher = Matcher::builder().all(proxy.to_string()).build();
        let proxy = matcher.intercept(request.uri()).ok_or("invalid proxy URL")?;
        if matches!(proxy.uri().scheme_str(), Some("http" | "https")) {
            let mut tunnel = Tunnel::new(proxy.uri().clone(), https().build());
            if let Some(credentials) = proxy.basic_auth() {
                tunnel = tunnel.with_auth(credentials.clone());
            }
            client.build(https().wrap_connector(tunnel)).request(request)
        } else {
            let mut tcp = HttpConnector::new();
            tcp.enforce_http(false);
            let mut socks = SocksV5::new(proxy.uri().clone(), tcp);
            if let Some((user, password)) = proxy.raw_auth() {
                socks = socks.with_auth(user.to_owned(), password.to_owned());
            }
            client.build(https().wrap_connector(socks)).request(request)
        }
    } else {
        client.build(https().build()).request(request)
    };
    read(response).await
}

async fn read(response: ResponseFuture) -> Result<HttpResponse, String> {
    let response = response.await.map_err(|error| error_chain(&error))?;
    let (parts, mut incoming) = response.into_parts();
    let mut body = Vec::new();
    while let Some(frame) = incoming.frame().await {
        let frame = frame.map_err(|error| format!("failed to read response body: {error}"))?;
        body.extend_from_slice(frame.data_ref().map_or(&[], |data| &data[..]));
        if body.len() >= MAX_BODY_BYTES {
            break;
        }
    }
    let retry_after = parts.headers.get(RETRY_AFTER).and_then(|it| it.to_str().ok());
    Ok(HttpResponse { status: parts.status, retry_after: retry_after.map(str::to_owned), body })
}

/// Formats an error with its chain of sources.
pub(crate) fn error_chain(error: &dyn std::error::Error) -> String {
    let mut message = error.to_string();
    let mut source = error.source();
    while let Some(cause) = source {
        let cause_message = cause.to_string();
        if !message.ends_with(&cause_message) {
            message = format!("{message}: {cause_message}");
        }
        source = cause.source();
    }
    message
}
