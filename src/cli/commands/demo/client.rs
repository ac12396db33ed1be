//! HTTPS client for the demo's webhook. It trusts a single CA.

use anyhow::{Context as _, ensure};
use serde_json::Value;

use crate::cluster::tls;
use crate::cluster::tls::http_client::{HttpClient, HttpResponse};

/// An HTTPS client.
pub struct Client {
    http: HttpClient,
}

impl Client {
    /// Creates a client that trusts only the given PEM CA certificate.
    ///
    /// # Errors
    /// Fails if the PEM contains no certificate.
    pub fn new(ca_pem: &str) -> anyhow::Result<Self> {
        let http = HttpClient::new(tls::client_config_with_ca(ca_pem)?, None);
        Ok(Self { http: http.map_err(anyhow::Error::msg)? })
    }

    /// Posts JSON and parses the JSON response.
    ///
    /// # Errors
    /// Fails if the request fails, the status is not a success, or the body is not JSON.
    pub async fn post(&self, url: &str, body: Vec<u8>) -> anyhow::Result<Value> {
        let request = http::Request::post(url).header("content-type", "application/json");
        let response = self.http.send(request, body).await.map_err(anyhow::Error::msg);
        let HttpResponse { status, body, .. } =
            response.context("request to the webhook failed")?;

        ensure!(status.is_success(), "{status}: {}", String::from_utf8_lossy(&body));
        serde_json::from_slice(&body).context("response body is not valid JSON")
    }
}
