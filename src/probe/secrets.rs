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

/// Time for which a value is cached. A changed password takes effect after this.
const CACHE_TTL: Duration = Duration::from_mins(1);
/// Remaining cache time of credentials after a server has rejected them.
const REJECTED_TTL: Duration = Duration::from_secs(1);

/// Data key of the CA certificate.
const CA_KEY: &str = "ca.crt";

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
        let secrets = [&self.password, &self.username].into_iter();
        let secrets = secrets.filter(|it| !it.is_empty());
        secrets.fold(text.to_owned(), |text, it| text.replace(it.as_str(), "***"))
    }
}

/// Reads Secrets from one namespace.
#[derive(Clone)]
pub(super) struct SecretReader {
    pub(super) client: Client,
    pub(super) namespace: String,
}

impl SecretReader {
    /// Reads database credentials from a Secret.
    pub(super) async fn read_credentials(&self, name: &str) -> Result<Credentials, String> {
        let secret = self.get_secret(name).await?;
        let value_of = |key: &str| string_value(&secret, key);
        let missing = |key: &str| format!("Secret {name:?} has no UTF-8 value for key {key:?}");
        Ok(Credentials {
            username: value_of("username").ok_or_else(|| missing("username"))?,
            password: value_of("password").ok_or_else(|| missing("password"))?,
            ca: value_of(CA_KEY),
        })
    }

    /// Reads a CA certificate from the ConfigMap `name`, falling back to the Secret of that name.
    pub(super) async fn read_ca(&self, name: &str) -> Result<String, String> {
        validate_name(name)?;
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), &self.namespace);
        if let Ok(map) = maps.get(name).await
            && let Some(ca) = map.data.and_then(|mut data| data.remove(CA_KEY))
        {
            return Ok(ca);
        }
        let secret = self.get_secret(name).await?;
        let missing = || format!("neither ConfigMap nor Secret {name:?} has key {CA_KEY:?}");
        string_value(&secret, CA_KEY).ok_or_else(missing)
    }

    async fn get_secret(&self, name: &str) -> Result<Secret, String> {
        validate_name(name)?;
        let secrets: Api<Secret> = Api::namespaced(self.client.clone(), &self.namespace);
        let secret = secrets.get(name).await;
        secret.map_err(|error| {
            format!(
                "failed to get Secret {name:?}: {}",
                describe_api_error(&error)
            )
        })
    }
}

fn string_value(secret: &Secret, key: &str) -> Option<String> {
    let value = secret.data.as_ref()?.get(key)?;
    String::from_utf8(value.0.clone()).ok()
}

/// Checks that `text` is a valid name, so that it cannot alter the path of an API request.
pub(super) fn validate_name(text: &str) -> Result<(), String> {
    let is_allowed = |it: char| it.is_ascii_alphanumeric() || "-._:".contains(it);
    let is_valid = text.starts_with(|it: char| it.is_ascii_alphanumeric())
        && text.len() <= 253
        && text.chars().all(is_allowed);
    if is_valid {
        Ok(())
    } else {
        Err(format!("invalid name {text:?}"))
    }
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
        let timed_out = |_| {
            Err(format!(
                "reading the Secret timed out after {}s",
                PREPARE_TIMEOUT.as_secs()
            ))
        };
        match (
            timeout(PREPARE_TIMEOUT, read)
                .await
                .unwrap_or_else(timed_out),
            cached,
        ) {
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
        let credentials = Credentials {
            username: "app".to_owned(),
            password: "hunter2".to_owned(),
            ca: None,
        };
        let redacted = credentials.redact("Access denied for user 'app' with hunter2");
        assert_eq!(redacted, "Access denied for user '***' with ***");
        let empty = Credentials {
            username: String::new(),
            password: String::new(),
            ca: None,
        };
        assert_eq!(empty.redact("as it is"), "as it is");
    }

    #[test]
    fn names_cannot_alter_the_request_path() {
        for name in ["pg-app", "apps", "system:node", "a.b", "v1"] {
            assert_eq!(validate_name(name), Ok(()));
        }
        for text in [
            "",
            "..",
            ".",
            "a/b",
            "a?b",
            "a%2fb",
            "a#",
            "a b",
            &"a".repeat(254),
        ] {
            assert!(validate_name(text).is_err(), "{text}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn expired_value_is_used_if_refresh_fails() {
        let cache = Cached::default();
        assert!(
            cache
                .get_or_refresh(async { Err::<u8, _>("404".to_owned()) })
                .await
                .is_err()
        );
        assert_eq!(*cache.get_or_refresh(async { Ok(1) }).await.unwrap(), 1);
        assert_eq!(*cache.get_or_refresh(async { Ok(2) }).await.unwrap(), 1);
        tokio::time::advance(CACHE_TTL).await;
        assert_eq!(
            *cache
                .get_or_refresh(async { Err("503".to_owned()) })
                .await
                .unwrap(),
            1
        );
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
