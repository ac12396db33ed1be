//! Sends one notification to the receiver of a route.

use std::time::Duration;

use k8s_openapi::api::core::v1::Secret;
use kube::{Api, Client};
use tokio::time::timeout;

use super::DEFAULT_SECRET;
use super::request::{self, DeliveryError};
use crate::api::notification::{Notification, NotificationRouteSpec, SecretKeySpec, is_secret_key};
use crate::cluster::k8s::dynamic::with_timeout;
use crate::cluster::k8s::{Clock, proxy};
use crate::cluster::tls::http_client::fetch_via;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

pub(crate) struct Courier {
    pub(crate) client: Client,
    /// Namespace of the Secrets.
    pub(crate) namespace: String,
    pub(crate) now: Clock,
}

impl Courier {
    pub(super) async fn deliver(
        &self,
        route: &NotificationRouteSpec,
        notification: &Notification,
    ) -> Result<(), DeliveryError> {
        let optional = async |it: &Option<SecretKeySpec>| match it {
            Some(it) => self.secret(it).await.map(Some),
            None => Ok(None),
        };
        let url = self.secret(&route.url).await?;
        let key = optional(&route.signing_key).await?;
        let ca = optional(&route.ca).await?;
        let (request, body) =
            request::build(route, notification, &url, key.as_deref(), (self.now)())?;
        // Proxies usually tunnel only TLS, and a receiver without it is usually in the cluster.
        let proxy = match request.uri_ref() {
            Some(url) if url.scheme_str() == Some("https") => proxy::from_env(url),
            Some(_) | None => Ok(None),
        };
        let proxy = proxy.map_err(|error| error.to_string())?;
        let sent = fetch_via(proxy.as_ref(), request, body.into_bytes(), ca.as_deref());
        let response = timeout(REQUEST_TIMEOUT, Box::pin(sent)).await;
        let response = response
            .map_err(|_| format!("the receiver did not respond within {REQUEST_TIMEOUT:?}"))?;
        let path = if proxy.is_some() { " through HTTPS_PROXY" } else { "" };
        let response =
            response.map_err(|error| format!("failed to reach the receiver{path}: {error}"))?;
        request::check(&response, (self.now)())
    }

    async fn secret(&self, it: &SecretKeySpec) -> Result<String, String> {
        if !is_secret_key(&it.key) {
            return Err("a `key` of the route cannot be a key of a Secret".to_owned());
        }
        let name = it.secret.as_deref().unwrap_or(DEFAULT_SECRET);
        let full_name = format!("Secret {}/{name}", self.namespace);
        let api = Api::<Secret>::namespaced(self.client.clone(), &self.namespace);
        let secret = with_timeout(api.get(name)).await;
        let secret = secret.map_err(|error| format!("failed to get {full_name}: {error}"))?;
        let value = secret.data.unwrap_or_default().remove(&it.key);
        let value = value.ok_or_else(|| format!("{full_name} has no key {:?}", it.key))?;
        Ok(String::from_utf8_lossy(&value.0).into_owned())
    }
}
