//! Credentials and CA certificates of probes, read on use from Secrets in the experiment's
//! namespace.
//!
//! No type here implements `Debug` or `Display`, and no error contains a Secret value.

use std::future::Future;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use k8s_openapi::api::core::v1::{ConfigMap, Secret};
use kube::{Api, Client};
use tokio::time::{Instant, timeout};

use super::rule::PREPARE_TIMEOUT;
use crate::run::sql_endpoint::{CaSource, SqlLogin};

/// Time for which a value is cached. A changed password takes effect after this.
const CACHE_TTL: Duration = Duration::from_mins(1);
/// Remaining cache time of credentials after a server has rejected them.
const REJECTED_TTL: Duration = Duration::from_secs(1);

/// Database credentials and the CA of the server.
pub(super) struct Credentials {
    pub(super) username: String,
    pub(super) password: String,
    /// PEM CA certificate of the server. `None` uses the public roots.
    pub(super) ca: Option<String>,
}

impl Credentials {
    /// Masks the username and password in a server message.
    pub(super) fn redact(&self, text: &str) -> String {
        redact(text, &[&self.password, &self.username])
    }
}

/// Masks these values in a message, longest first, so that no part of one remains.
pub(super) fn redact(text: &str, values: &[impl AsRef<str>]) -> String {
    let values = values.iter().map(AsRef::as_ref);
    let mut values: Vec<&str> = values.filter(|it| !it.is_empty()).collect();
    values.sort_by_key(|it| std::cmp::Reverse(it.len()));
    let mask = |text: String, value| text.replace(value, "***");
    values.into_iter().fold(text.to_owned(), mask)
}

/// The data of one Secret.
pub(super) struct SecretData {
    name: String,
    secret: Secret,
}

impl SecretData {
    fn get(&self, key: &str) -> Option<String> {
        let value = self.secret.data.as_ref()?.get(key)?;
        String::from_utf8(value.0.clone()).ok()
    }

    pub(super) fn required(&self, key: &str) -> Result<String, String> {
        let missing = || format!("Secret {:?} has no UTF-8 value for key {key:?}", self.name);
        self.get(key).ok_or_else(missing)
    }
}

/// Reads Secrets from one namespace.
#[derive(Clone)]
pub(super) struct SecretReader {
    pub(super) client: Client,
    pub(super) namespace: String,
}

impl SecretReader {
    /// Reads database credentials, and the CA of the server.
    pub(super) async fn read_credentials(&self, login: &SqlLogin) -> Result<Credentials, String> {
        let secret = self.read(&login.secret).await?;
        let username = match &login.username {
            Some(name) => name.clone(),
            None => secret.required(&login.username_key)?,
        };
        let password = secret.required(&login.password_key)?;
        let ca = match (&login.ca, secret.get(&login.ca_key)) {
            (CaSource::Named(name), _) => Some(self.read_ca(name, &login.ca_key).await?),
            (CaSource::Operator(names), None) => Some(self.read_cas(names, &login.ca_key).await?),
            (CaSource::Operator(_) | CaSource::Credentials, own) => own,
        };
        Ok(Credentials { username, password, ca })
    }

    /// Reads a CA certificate from the ConfigMap `name`, falling back to the Secret of that name.
    pub(super) async fn read_ca(&self, name: &str, key: &str) -> Result<String, String> {
        validate_name(name)?;
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), &self.namespace);
        if let Ok(map) = maps.get(name).await
            && let Some(ca) = map.data.and_then(|mut data| data.remove(key))
        {
            return Ok(ca);
        }
        let missing = || format!("neither ConfigMap nor Secret {name:?} has key {key:?}");
        self.read(name).await?.get(key).ok_or_else(missing)
    }

    /// Returns the CAs of those Secrets that can be read, as one bundle. The error names them all.
    async fn read_cas(&self, names: &[String], key: &str) -> Result<String, String> {
        let mut cas = Vec::new();
        let mut errors = Vec::new();
        for name in names {
            match self.read(name).await.and_then(|secret| secret.required(key)) {
                Ok(ca) => cas.push(ca),
                Err(error) => errors.push(error),
            }
        }
        if cas.is_empty() { Err(errors.join("; ")) } else { Ok(cas.join("\n")) }
    }

    pub(super) async fn read(&self, name: &str) -> Result<SecretData, String> {
        validate_name(name)?;
        let secrets: Api<Secret> = Api::namespaced(self.client.clone(), &self.namespace);
        let secret = secrets.get(name).await.map_err(|error| {
            let reason = describe_api_error(&error);
            format!("failed to get Secret {name:?}: {reason}")
        })?;
        let name = name.to_owned();
        Ok(SecretData { name, secret })
    }
}

/// Checks that `text` is a valid name, so that it cannot alter the path of an API request.
pub(super) fn validate_name(text: &str) -> Result<(), String> {
    let is_allowed = |it: char| it.is_ascii_alphanumeric() || "-._:".contains(it);
    let is_valid = text.starts_with(|it: char| it.is_ascii_alphanumeric())
        && text.len() <= 253
        && text.chars().all(is_allowed);
    if is_valid { Ok(()) } else { Err(format!("invalid name {text:?}")) }
}

/// Summarizes an API error without including any object data.
pub(super) fn describe_api_error(error: &kube::Error) -> String {
    if let kube::Error::Api(status) = error {
        format!("{} {}", status.code, status.reason)
    } else {
        "no response from the API server".to_owned()
    }
}

/// A cached value and its expiry time.
pub(super) struct Cached<T>(Mutex<Option<(Instant, Arc<T>)>>);

impl<T> Default for Cached<T> {
    fn default() -> Self {
        Self(Mutex::new(None))
    }
}

impl<T> Cached<T> {
    /// Returns the cached value, or awaits `read` if it has expired. If `read` fails, the expired
    /// value is returned, because the API server may be down while the probed server is up.
    pub(super) async fn get_or_refresh(
        &self,
        read: impl Future<Output = Result<T, String>>,
    ) -> Result<Arc<T>, String> {
        let cached = self.entry();
        if let Some((expires_at, it)) = &cached
            && Instant::now() < *expires_at
        {
            return Ok(Arc::clone(it));
        }
        let timed_out =
            |_| Err(format!("reading the Secret timed out after {}s", PREPARE_TIMEOUT.as_secs()));
        match (timeout(PREPARE_TIMEOUT, read).await.unwrap_or_else(timed_out), cached) {
            (Ok(it), _) => {
                let it = Arc::new(it);
                let entry = Some((Instant::now() + CACHE_TTL, Arc::clone(&it)));
                *self.0.lock().unwrap_or_else(PoisonError::into_inner) = entry;
                Ok(it)
            }
            (Err(_), Some((_, it))) => Ok(it),
            (Err(error), None) => Err(error),
        }
    }

    /// Shortens the cache time, because the value may have changed.
    pub(super) fn expire_soon(&self) {
        let mut entry = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((expires_at, _)) = entry.as_mut() {
            *expires_at = (*expires_at).min(Instant::now() + REJECTED_TTL);
        }
    }

    /// Returns the cached value, even if it has expired.
    pub(super) fn last_value(&self) -> Option<Arc<T>> {
        self.entry().map(|(_, it)| it)
    }

    fn entry(&self) -> Option<(Instant, Arc<T>)> {
        let entry = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        entry.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn credentials_are_redacted_from_server_messages() {
        let credentials =
            Credentials { username: "app".to_owned(), password: "hunter2".to_owned(), ca: None };
        let redacted = credentials.redact("Access denied for user 'app' with hunter2");
        assert_eq!(redacted, "Access denied for user '***' with ***");
        let empty = Credentials { username: String::new(), password: String::new(), ca: None };
        assert_eq!(empty.redact("as it is"), "as it is");
    }

    #[test]
    fn names_cannot_alter_the_request_path() {
        for name in ["pg-app", "apps", "system:node", "a.b", "v1"] {
            assert_eq!(validate_name(name), Ok(()));
        }
        for text in ["", "..", ".", "a/b", "a?b", "a%2fb", "a#", "a b", &"a".repeat(254)] {
            assert!(validate_name(text).is_err(), "{text}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn expired_value_is_used_if_refresh_fails() {
        let cache = Cached::default();
        assert!(cache.get_or_refresh(async { Err::<u8, _>("404".to_owned()) }).await.is_err());
        assert_eq!(*cache.get_or_refresh(async { Ok(1) }).await.unwrap(), 1);
        assert_eq!(*cache.get_or_refresh(async { Ok(2) }).await.unwrap(), 1);
        tokio::time::advance(CACHE_TTL).await;
        assert_eq!(*cache.get_or_refresh(async { Err("503".to_owned()) }).await.unwrap(), 1);
        assert_eq!(*cache.get_or_refresh(async { Ok(3) }).await.unwrap(), 3);
    }

    #[tokio::test(start_paused = true)]
    async fn rejected_credentials_are_refreshed_soon() {
        let cache = Cached::default();
        assert_eq!(*cache.get_or_refresh(async { Ok(1) }).await.unwrap(), 1);
        for _ in 0..2 {
            cache.expire_soon();
            assert_eq!(*cache.get_or_refresh(async { Ok(2) }).await.unwrap(), 1);
            tokio::time::advance(REJECTED_TTL / 2).await;
        }
        assert_eq!(*cache.get_or_refresh(async { Ok(2) }).await.unwrap(), 2);
    }
}
