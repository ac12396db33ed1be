//! The `oidc` auth provider of kubeconfigs: refreshes an expired ID token, and saves the new tokens.
//!
//! kube's provider does not save them. Many issuers accept a refresh token only once, so it would
//! log the user out of kubectl. It also ignores proxies and the issuer's CA.

use std::collections::{BTreeMap, HashMap};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, anyhow, bail};
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::{Request, StatusCode, Uri};
use http_body_util::{BodyExt as _, Limited};
use jiff::Timestamp;
use kube::client::Body;
use kube::{Client, Config};
use serde_json::Value;
use tokio::sync::Mutex;

use super::{bearer, kubeconfig, proxy};

/// A token that expires within this many seconds is refreshed.
const EXPIRY_MARGIN_SECONDS: i64 = 10;
const REFRESH_TIMEOUT: Duration = Duration::from_secs(20);
const MAX_RESPONSE_BYTES: usize = 1 << 20;
const ID_TOKEN: &str = "id-token";
const REFRESH_TOKEN: &str = "refresh-token";

/// Current ID and refresh token, by those in the kubeconfig. A command may create several clients
/// from one configuration, and only the first may use its refresh token.
static TOKENS: Mutex<BTreeMap<[String; 2], [String; 2]>> = Mutex::const_new(BTreeMap::new());

/// Settings of the auth provider, and the kubeconfig files that may contain them.
pub(super) struct OidcProvider {
    pub(super) settings: HashMap<String, String>,
    pub(super) files: Vec<PathBuf>,
}

impl OidcProvider {
    /// Returns a client that adds a valid ID token to each request of `inner`.
    pub(super) fn authenticate(self, inner: Client) -> Client {
        let provider = Arc::new(self);
        bearer::with_token(inner, move || {
            let provider = Arc::clone(&provider);
            Box::pin(async move { provider.token().await })
        })
    }

    fn setting(&self, name: &str) -> &str {
        self.settings.get(name).map_or("", String::as_str)
    }

    async fn token(&self) -> anyhow::Result<String> {
        let initial = [ID_TOKEN, REFRESH_TOKEN].map(|it| self.setting(it).to_owned());
        let mut all = TOKENS.lock().await;
        let tokens = all.entry(initial.clone()).or_insert(initial);
        if !is_current(&tokens[0]) {
            let fresh = tokio::time::timeout(REFRESH_TIMEOUT, self.refresh(&tokens[1])).await;
            let fresh = fresh.unwrap_or_else(|_| Err(anyhow!("the issuer did not respond")));
            let fresh = fresh.context("failed to refresh the expired OIDC token; log in again")?;
            for file in &self.files {
                if let Err(error) = save(file, tokens, &fresh) {
                    tracing::warn!(%error, "failed to save OIDC tokens in the kubeconfig");
                }
            }
            *tokens = fresh;
        }
        Ok(tokens[0].clone())
    }

    /// Exchanges a refresh token for a new ID and refresh token.
    async fn refresh(&self, refresh_token: &str) -> anyhow::Result<[String; 2]> {
        let issuer = self.setting("idp-issuer-url").trim_end_matches('/');
        if refresh_token.is_empty() || issuer.is_empty() {
            bail!("the kubeconfig has no refresh-token or no idp-issuer-url");
        }
        let discovery = Request::get(format!("{issuer}/.well-known/openid-configuration"));
        let (status, metadata) = self.send(discovery.body(Vec::new())?).await?;
        let endpoint = metadata.get("token_endpoint").and_then(Value::as_str);
        let endpoint =
            endpoint.with_context(|| format!("{issuer} has no token_endpoint ({status})"))?;
        // Issuers expect the client's credentials either in a header or in the form.
        let mut response = self.send(self.token_request(endpoint, refresh_token, true)?).await?;
        if response.0.is_client_error() {
            response = self.send(self.token_request(endpoint, refresh_token, false)?).await?;
        }
        let (status, body) = response;
        let field = |name: &str| body.get(name)?.as_str().filter(|it| !it.is_empty());
        let Some(id_token) = field("id_token") else {
            let cause = field("error").unwrap_or("no id_token");
            bail!("{issuer} responded with {status}: {cause}");
        };
        let refresh_token = field("refresh_token").unwrap_or(refresh_token);
        Ok([id_token, refresh_token].map(str::to_owned))
    }

    fn token_request(
        &self,
        endpoint: &str,
        refresh_token: &str,
        with_header: bool,
    ) -> http::Result<Request<Vec<u8>>> {
        let id = self.setting("client-id");
        let secret = self.setting("client-secret");
        let mut request = Request::post(endpoint);
        request = request.header(CONTENT_TYPE, "application/x-www-form-urlencoded");
        let mut form = form_urlencoded::Serializer::new(String::new());
        form.append_pair("grant_type", "refresh_token");
        form.append_pair("refresh_token", refresh_token);
        if with_header {
            let encode = |it: &str| form_urlencoded::byte_serialize(it.as_bytes()).collect();
            let pair: [String; 2] = [id, secret].map(encode);
            let credentials = STANDARD.encode(pair.join(":"));
            request = request.header(AUTHORIZATION, format!("Basic {credentials}"));
        } else {
            let pairs = [("client_id", id), ("client_secret", secret)];
            form.extend_pairs(pairs.iter().filter(|it| !it.1.is_empty()));
        }
        request.body(form.finish().into_bytes())
    }

    /// Sends a request to the issuer. A body that is not JSON is returned as null.
    async fn send(&self, request: Request<Vec<u8>>) -> anyhow::Result<(StatusCode, Value)> {
        let url = request.uri().clone();
        let mut origin = url.clone().into_parts();
        origin.path_and_query = Some(http::uri::PathAndQuery::from_static("/"));
        let mut config = Config::new(Uri::from_parts(origin)?);
        config.default_retry = false;
        config.proxy_url = proxy::from_env(&url)?;
        config.root_cert = kubeconfig::ca_certificates(
            Some(self.setting("idp-certificate-authority-data")),
            Some(self.setting("idp-certificate-authority")),
        )
        .context("failed to load idp-certificate-authority")?;
        let response = Client::try_from(config)?.send(request.map(Body::from)).await;
        let (head, body) = response.with_context(|| url.to_string())?.into_parts();
        let body = Limited::new(body, MAX_RESPONSE_BYTES).collect().await;
        let body = body.map_err(|error| anyhow!("{url}: {error}"))?.to_bytes();
        Ok((head.status, serde_json::from_slice(&body).unwrap_or_default()))
    }
}

/// Whether a JWT has not expired. Only the API server verifies it.
fn is_current(token: &str) -> bool {
    let expiry = || {
        let claims = token.split('.').nth(1)?.trim_end_matches('=');
        let claims: Value = serde_json::from_slice(&URL_SAFE_NO_PAD.decode(claims).ok()?).ok()?;
        let seconds = Duration::try_from_secs_f64(claims.get("exp")?.as_f64()?).ok()?;
        i64::try_from(seconds.as_secs()).ok()
    };
    expiry().is_some_and(|it| it > Timestamp::now().as_second() + EXPIRY_MARGIN_SECONDS)
}

/// Replaces the old tokens in a kubeconfig, and leaves the rest of its text as it is.
fn save(file: &Path, old: &[String; 2], new: &[String; 2]) -> std::io::Result<()> {
    // A pipe cannot be read again.
    if !file.is_file() {
        return Ok(());
    }
    let before = fs::read_to_string(file)?;
    let after = replace_value(&before, ID_TOKEN, &old[0], &new[0]);
    let after = replace_value(&after, REFRESH_TOKEN, &old[1], &new[1]);
    if after == before {
        return Ok(());
    }
    fs::write(file, after)
}

/// Replaces the value of each `key` in YAML or JSON text that is `old`.
fn replace_value(text: &str, key: &str, old: &str, new: &str) -> String {
    const QUOTES: [char; 2] = ['"', '\''];
    let replace = |part: &str| {
        let value = part.trim_start_matches(QUOTES).trim_start();
        let value = value.strip_prefix(':')?.trim_start();
        let rest = value.trim_start_matches(QUOTES).strip_prefix(old)?;
        let rest = rest.trim_start_matches(QUOTES);
        let is_complete = rest.is_empty() || rest.starts_with([' ', '\r', '\n', ',', '}']);
        let separator = part.strip_suffix(value)?;
        (is_complete && !old.is_empty()).then(|| format!("{separator}{}{rest}", Value::from(new)))
    };
    let parts = text.split(key);
    let parts = parts.map(|part| replace(part).unwrap_or_else(|| part.to_owned()));
    parts.collect::<Vec<_>>().join(key)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_value_of_the_key_is_replaced() {
        for (before, after) in [
            ("id-token: id # id\n", "id-token: \"n*w\" # id\n"),
            ("{\"id-token\":\"id\"}", "{\"id-token\":\"n*w\"}"),
            ("id-token: 'id'", "id-token: \"n*w\""),
            ("id-token: idle\nuser: id", "id-token: idle\nuser: id"),
        ] {
            assert_eq!(replace_value(before, ID_TOKEN, "id", "n*w"), after);
        }
    }
}
