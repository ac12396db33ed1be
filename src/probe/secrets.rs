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

use super::rule::BEFORE;

/// Time for which a value is cached. A changed password takes effect after this.
const FRESH: Duration = Duration::from_mins(1);
/// Remaining cache time of credentials after a server has rejected them.
const DOUBTED: Duration = Duration::from_secs(1);

/// Data key of the CA certificate.
const AUTHORITY: &str = "ca.crt";

/// Database credentials and the CA of the server.
pub(super) struct Login {
    pub(super) username: String,
    pub(super) password: String,
    /// PEM CA certificate of the server. `None` uses the public roots.
    pub(super) authority: Option<String>,
}

impl Login {
    /// Masks the username and password in a server message.
    pub(super) fn hidden(&self, text: &str) -> String {
        let secrets = [&self.password, &self.username].into_iter();
        let secrets = secrets.filter(|it| !it.is_empty());
        secrets.fold(text.to_owned(), |text, it| text.replace(it.as_str(), "***"))
    }
}

/// Reads Secrets from one namespace.
#[derive(Clone)]
pub(super) struct Secrets {
    pub(super) client: Client,
    pub(super) namespace: String,
}

impl Secrets {
    /// Reads database credentials from a Secret.
    pub(super) async fn login(&self, name: &str) -> Result<Login, String> {
        let secret = self.secret(name).await?;
        let said = |key: &str| text(&secret, key);
        let missing = |key: &str| format!("Secret {name:?} has no UTF-8 value for key {key:?}");
        Ok(Login {
            username: said("username").ok_or_else(|| missing("username"))?,
            password: said("password").ok_or_else(|| missing("password"))?,
            authority: said(AUTHORITY),
        })
    }

    /// Reads a CA certificate from the ConfigMap `name`, falling back to the Secret of that name.
    pub(super) async fn authority(&self, name: &str) -> Result<String, String> {
        named(name)?;
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), &self.namespace);
        if let Ok(map) = maps.get(name).await
            && let Some(authority) = map.data.and_then(|mut data| data.remove(AUTHORITY))
        {
            return Ok(authority);
        }
        let secret = self.secret(name).await?;
        let missing = || format!("neither ConfigMap nor Secret {name:?} has key {AUTHORITY:?}");
        text(&secret, AUTHORITY).ok_or_else(missing)
    }

    async fn secret(&self, name: &str) -> Result<Secret, String> {
        named(name)?;
        let secrets: Api<Secret> = Api::namespaced(self.client.clone(), &self.namespace);
        let secret = secrets.get(name).await;
        secret.map_err(|error| format!("failed to get Secret {name:?}: {}", why(&error)))
    }
}

fn text(secret: &Secret, key: &str) -> Option<String> {
    let value = secret.data.as_ref()?.get(key)?;
    String::from_utf8(value.0.clone()).ok()
}

/// Checks that `text` is a valid name, so that it cannot alter the path of an API request.
pub(super) fn named(text: &str) -> Result<(), String> {
    let fits = |it: char| it.is_ascii_alphanumeric() || "-._:".contains(it);
    let good = text.starts_with(|it: char| it.is_ascii_alphanumeric())
        && text.len() <= 253
        && text.chars().all(fits);
    if good {
        Ok(())
    } else {
        Err(format!("invalid name {text:?}"))
    }
}

/// Summarizes an API error without including any object data.
pub(super) fn why(error: &kube::Error) -> String {
    if let kube::Error::Api(status) = error {
        format!("{} {}", status.code, status.reason)
    } else {
        "no response from the API server".to_owned()
    }
}

/// A cached value and its expiry time.
pub(super) struct Kept<T>(Mutex<Option<(Instant, Arc<T>)>>);

impl<T> Default for Kept<T> {
    fn default() -> Self {
        Self(Mutex::new(None))
    }
}

impl<T> Kept<T> {
    /// Returns the cached value, or awaits `read` if it has expired. If `read` fails, the expired
    /// value is returned, because the API server may be down while the probed server is up.
    pub(super) async fn fresh(
        &self,
        read: impl Future<Output = Result<T, String>>,
    ) -> Result<Arc<T>, String> {
        let known = self.known();
        if let Some((until, it)) = &known
            && Instant::now() < *until
        {
            return Ok(Arc::clone(it));
        }
        let late = |_| {
            Err(format!(
                "reading the Secret timed out after {}s",
                BEFORE.as_secs()
            ))
        };
        match (timeout(BEFORE, read).await.unwrap_or_else(late), known) {
            (Ok(it), _) => {
                let it = Arc::new(it);
                let kept = Some((Instant::now() + FRESH, Arc::clone(&it)));
                *self.0.lock().unwrap_or_else(PoisonError::into_inner) = kept;
                Ok(it)
            }
            (Err(_), Some((_, it))) => Ok(it),
            (Err(why), None) => Err(why),
        }
    }

    /// Shortens the cache time, because the value may have changed.
    pub(super) fn doubt(&self) {
        let mut kept = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((until, _)) = kept.as_mut() {
            *until = (*until).min(Instant::now() + DOUBTED);
        }
    }

    /// Returns the cached value, even if it has expired.
    pub(super) fn held(&self) -> Option<Arc<T>> {
        self.known().map(|(_, it)| it)
    }

    fn known(&self) -> Option<(Instant, Arc<T>)> {
        let kept = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        kept.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_of_a_login_is_left_in_what_a_server_says() {
        let login = Login {
            username: "app".to_owned(),
            password: "hunter2".to_owned(),
            authority: None,
        };
        let said = login.hidden("Access denied for user 'app' with hunter2");
        assert_eq!(said, "Access denied for user '***' with ***");
        let nobody = Login {
            username: String::new(),
            password: String::new(),
            authority: None,
        };
        assert_eq!(nobody.hidden("as it is"), "as it is");
    }

    #[test]
    fn a_name_leads_nowhere_else() {
        for name in ["pg-app", "apps", "system:node", "a.b", "v1"] {
            assert_eq!(named(name), Ok(()));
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
            assert!(named(text).is_err(), "{text}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn what_was_read_is_used_on_where_it_cannot_be_read_again() {
        let kept = Kept::default();
        assert!(
            kept.fresh(async { Err::<u8, _>("404".to_owned()) })
                .await
                .is_err()
        );
        assert_eq!(*kept.fresh(async { Ok(1) }).await.unwrap(), 1);
        assert_eq!(*kept.fresh(async { Ok(2) }).await.unwrap(), 1);
        tokio::time::advance(FRESH).await;
        assert_eq!(
            *kept.fresh(async { Err("503".to_owned()) }).await.unwrap(),
            1
        );
        assert_eq!(*kept.fresh(async { Ok(3) }).await.unwrap(), 3);
    }

    #[tokio::test(start_paused = true)]
    async fn what_a_server_refuses_is_read_again_soon() {
        let kept = Kept::default();
        assert_eq!(*kept.fresh(async { Ok(1) }).await.unwrap(), 1);
        for _ in 0..2 {
            kept.doubt();
            assert_eq!(*kept.fresh(async { Ok(2) }).await.unwrap(), 1);
            tokio::time::advance(DOUBTED / 2).await;
        }
        assert_eq!(*kept.fresh(async { Ok(2) }).await.unwrap(), 2);
    }
}
