//! HTTPS client for the demo's webhook. It trusts a single CA.

use anyhow::{Context as _, ensure};
use bytes::Bytes;
use http_body_util::{BodyExt as _, Full};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioExecutor;
use serde_json::Value;

use crate::cluster::tls;

type Pool = hyper_util::client::legacy::Client<HttpsConnector<HttpConnector>, Full<Bytes>>;

/// An HTTPS client.
pub struct Client {
    pool: Pool,
}

impl Client {
    /// Creates a client that trusts only the given PEM CA certificate.
    ///
    /// # Errors
    /// Fails if the PEM contains no certificate.
    pub fn new(ca_pem: &str) -> anyhow::Result<Self> {
        let connector = HttpsConnectorBuilder::new()
            .with_tls_config(tls::client_config_with_ca(ca_pem)?)
            .https_only()
            .enable_http1()
            .build();
        let pool = hyper_util::client::legacy::Client::builder(TokioExecutor::new());
        Ok(Self { pool: pool.build(connector) })
    }

    /// Posts JSON and parses the JSON response.
    ///
    /// # Errors
    /// Fails if the request fails, the status is not a success, or the body is not JSON.
    pub async fn post(&self, url: &str, body: Vec<u8>) -> anyhow::Result<Value> {
        let request = http::Request::post(url)
            .header("content-type", "application/json")
            .body(Full::from(body))
            .context("failed to build request")?;
        let response = self.pool.request(request).await.context("request to the webhook failed")?;
        let status = response.status();
        let body = response
            .into_body()
            .collect()
            .await
            .context("failed to read response body")?
            .to_bytes();
        ensure!(status.is_success(), "{status}: {}", String::from_utf8_lossy(&body));
        serde_json::from_slice(&body).context("response body is not valid JSON")
    }
}
