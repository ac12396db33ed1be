//! The HTTP client for everything but the Kubernetes API: probes, buckets, notifications, traces and
//! the demo. It follows no redirect, and uses no proxy that it is not given.

use std::error::Error;

use http::header::RETRY_AFTER;
use http::request::Builder;
use http::{StatusCode, Uri};
use reqwest::{Client, Proxy, redirect};
use rustls::ClientConfig;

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

/// A client that keeps its connections open between requests.
pub(crate) struct HttpClient(Client);

impl HttpClient {
    /// Creates a client that connects directly, or through an HTTP, HTTPS or SOCKS5 proxy.
    pub(crate) fn new(tls: ClientConfig, proxy: Option<&Uri>) -> Result<Self, String> {
        let mut builder = Client::builder()
            .tls_backend_preconfigured(tls)
            .user_agent(concat!("firebreak/", env!("CARGO_PKG_VERSION")))
            .redirect(redirect::Policy::none())
            .no_proxy();

        if let Some(proxy) = proxy {
            // As for kubectl, a SOCKS5 proxy resolves the host's name. `reqwest` calls that `socks5h`.
            let url = proxy.to_string().replacen("socks5://", "socks5h://", 1);
            // The error is dropped, because it could quote the proxy's password.
            builder = builder.proxy(Proxy::all(url).map_err(|_| "invalid proxy URL")?);
        }

        builder.build().map(Self).map_err(describe)
    }

    /// Returns the client for a library that sends its own requests.
    pub(crate) fn into_inner(self) -> Client {
        self.0
    }

    /// Sends a request, and reads the response.
    pub(crate) async fn send(
        &self,
        request: Builder,
        body: Vec<u8>,
    ) -> Result<HttpResponse, String> {
        let request = request.body(body).map_err(|error| error.to_string())?;
        let request = request.try_into().map_err(describe)?;
        let mut response = self.0.execute(request).await.map_err(describe)?;

        let mut body = Vec::new();
        while body.len() < MAX_BODY_BYTES {
            match response.chunk().await {
                Ok(Some(chunk)) => body.extend_from_slice(&chunk),
                Ok(None) => break,
                Err(error) => {
                    return Err(format!("failed to read response body: {}", describe(error)));
                }
            }
        }

        let retry_after = response.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok());
        Ok(HttpResponse {
            status: response.status(),
            retry_after: retry_after.map(str::to_owned),
            body,
        })
    }
}

/// Sends one request on a new connection, because the ability to connect is part of what probes
/// test. `ca` is a PEM CA bundle; `None` uses the public roots.
pub(crate) async fn fetch(
    request: Builder,
    body: Vec<u8>,
    ca: Option<&str>,
) -> Result<HttpResponse, String> {
    fetch_via(None, request, body, ca).await
}

/// Like [`fetch`], through a proxy if one is given.
pub(crate) async fn fetch_via(
    proxy: Option<&Uri>,
    request: Builder,
    body: Vec<u8>,
    ca: Option<&str>,
) -> Result<HttpResponse, String> {
    let tls = match ca {
        Some(ca) => tls::client_config_with_ca(ca),
        None => tls::public_client_config(true),
    };
    let tls = tls.map_err(|error| error.to_string())?;

    HttpClient::new(tls, proxy)?.send(request, body).await
}

/// Returns the cause of an error. The URL is left out, because that of a bucket or a receiver is a secret.
fn describe(error: reqwest::Error) -> String {
    let error = error.without_url();
    error_chain(error.source().unwrap_or(&error))
}

/// Formats an error with its chain of sources.
pub(crate) fn error_chain(error: &dyn Error) -> String {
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

#[cfg(test)]
mod tests {
    use http::Request;
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::net::{TcpListener, TcpStream};

    use super::*;

    async fn listen() -> (TcpListener, String) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        (listener, address)
    }

    /// Reads one message, and sends `reply`.
    async fn answer(stream: &mut TcpStream, reply: &[u8]) -> String {
        let mut message = [0; 1024];
        let length = stream.read(&mut message).await.unwrap();
        stream.write_all(reply).await.unwrap();
        String::from_utf8_lossy(&message[..length]).into_owned()
    }

    #[tokio::test]
    async fn each_fetch_opens_a_connection_and_follows_no_redirect() {
        let (listener, address) = listen().await;
        let redirect = b"HTTP/1.1 302 Found\r\nlocation: /moved\r\ncontent-length: 0\r\n\r\n";

        // Earlier connections stay open, so a client could use them again.
        let mut connections = Vec::new();
        for _ in 0..2 {
            let server = async {
                let (mut stream, _) = listener.accept().await.unwrap();
                answer(&mut stream, redirect).await;
                connections.push(stream);
            };
            let sent = fetch(Request::get(format!("http://{address}/")), Vec::new(), None);
            let both = async { tokio::join!(sent, server).0 };
            let response = tokio::time::timeout(std::time::Duration::from_secs(30), both).await;
            assert_eq!(response.unwrap().unwrap().status, StatusCode::FOUND);
        }
    }

    #[tokio::test]
    async fn error_does_not_quote_the_url() {
        let (listener, address) = listen().await;
        let hang_up = async { drop(listener.accept().await) };
        let sent =
            fetch(Request::get(format!("http://{address}/hook?token=secret")), Vec::new(), None);

        let error = tokio::join!(sent, hang_up).0.err().unwrap();
        assert!(error.starts_with("client error") && !error.contains("secret"), "{error}");
    }

    #[tokio::test]
    async fn socks_proxy_gets_the_name_of_the_host() {
        let (listener, address) = listen().await;
        let server = async {
            let (mut stream, _) = listener.accept().await.unwrap();
            // Version 5 without authentication, and then a refusal to connect.
            answer(&mut stream, &[5, 0]).await;
            answer(&mut stream, &[5, 5, 0, 1, 0, 0, 0, 0, 0, 0]).await
        };
        let proxy: Uri = format!("socks5://{address}").parse().unwrap();
        let sent = fetch_via(Some(&proxy), Request::get("https://localhost/"), Vec::new(), None);

        let (response, connect_request) = tokio::join!(sent, server);
        assert!(response.is_err());
        assert!(connect_request.contains("localhost"), "{connect_request:?}");
    }
}
