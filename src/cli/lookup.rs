//! Looks up firebreak's custom resources in a live cluster, with request timeouts and suggestions
//! for mistyped names.

use std::fmt::{self, Debug};
use std::time::Duration;

use anyhow::{Context as _, anyhow, bail};
use jiff::Timestamp;
use kube::api::ListParams;
use kube::core::NamespaceResourceScope;
use kube::{Api, Client, Resource, ResourceExt as _};
use serde::de::DeserializeOwned;

const WAIT: Duration = Duration::from_secs(30);
/// Maximum number of similar names to suggest for an object that is not found.
const NEAR: usize = 5;

/// An error status from the API server, with its original message.
#[derive(Debug, thiserror::Error)]
#[error("{message}")]
struct Refused {
    code: u16,
    message: String,
}

/// Awaits an API request for at most `REQUEST_TIMEOUT`.
///
/// # Errors
/// Fails if the request times out or returns an error.
pub async fn ask<T>(request: impl Future<Output = kube::Result<T>>) -> anyhow::Result<T> {
    let answer = tokio::time::timeout(WAIT, request).await;
    match answer.with_context(|| format!("request timed out after {WAIT:?}"))? {
        Err(kube::Error::Api(status)) => {
            let (code, message) = (status.code, status.message.clone());
            Err(Refused { code, message }.into())
        }
        other => Ok(other?),
    }
}

/// Whether `error` is an API error with one of the given status codes.
#[must_use]
pub fn has_status(error: &anyhow::Error, codes: &[u16]) -> bool {
    let refused = error.downcast_ref::<Refused>();
    refused.is_some_and(|it| codes.contains(&it.code))
}

/// Whether the request got no definite response, so that it may have taken effect despite the
/// error.
#[must_use]
pub fn is_unanswered(error: &anyhow::Error) -> bool {
    let refused = error.downcast_ref::<Refused>();
    // 504 means that the API server stopped waiting for an operation that it had already started.
    refused.is_none_or(|it| it.code == 504)
}

/// Adds a "not installed" explanation to a 404. Use it for requests that never return 404 on a
/// cluster with firebreak's CRDs.
#[must_use]
pub fn uninstalled(error: anyhow::Error) -> anyhow::Error {
    if has_status(&error, &[404]) {
        error.context("firebreak is not installed in this cluster (its CRDs were not found); use --context to select another cluster")
    } else {
        error
    }
}

/// Returns the time from `since` to `now`, in whole seconds.
#[must_use]
pub fn elapsed(since: Timestamp, now: Timestamp) -> Duration {
    let elapsed = Duration::try_from(now.duration_since(since)).unwrap_or_default();
    Duration::from_secs(elapsed.as_secs())
}

/// Namespace and name of an object, written on the command line as `NAME` or `NAMESPACE/NAME`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Called {
    /// Namespace of the object.
    pub namespace: String,
    /// Name of the object.
    pub name: String,
}

impl fmt::Display for Called {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.namespace, self.name)
    }
}

impl Called {
    /// Parses `NAME` or `NAMESPACE/NAME`. If neither the argument nor `--namespace` specifies a
    /// namespace, uses the one from the kubeconfig.
    ///
    /// # Errors
    /// Fails if the name is malformed, or its namespace conflicts with `--namespace`.
    pub fn read(text: &str, given: Option<&str>, client: &Client) -> anyhow::Result<Self> {
        Self::of(text, given, client.default_namespace())
    }

    fn of(text: &str, given: Option<&str>, usual: &str) -> anyhow::Result<Self> {
        let (own, name) = match text.split_once('/') {
            Some((namespace, name)) => (Some(namespace), name),
            None => (None, text),
        };
        if name.is_empty() || name.contains('/') || own == Some("") {
            bail!("invalid name {text:?}: expected NAME or NAMESPACE/NAME");
        }
        if let (Some(own), Some(given)) = (own, given)
            && own != given
        {
            bail!("the namespace of {text:?} does not match --namespace {given:?}");
        }
        Ok(Self {
            namespace: own.or(given).unwrap_or(usual).to_owned(),
            name: name.to_owned(),
        })
    }

    /// Returns the namespace and name of `object`.
    #[must_use]
    pub fn from_object<K: Resource>(object: &K) -> Self {
        Self {
            namespace: object.namespace().unwrap_or_default(),
            name: object.name_any(),
        }
    }

    /// Builds a "not found" error that suggests similar names from `existing`.
    #[must_use]
    pub fn missing(&self, kind: &str, known: impl IntoIterator<Item = Self>) -> anyhow::Error {
        let near = known.into_iter().filter_map(|it| {
            let elsewhere = it.namespace != self.namespace;
            Some((distance(&self.name, &it.name)?, elsewhere, it))
        });
        let mut near: Vec<(usize, bool, Self)> = near.collect();
        near.sort();
        let near = near.iter().take(NEAR).map(|(_, _, it)| it.to_string());
        let near: Vec<String> = near.collect();
        match near.as_slice() {
            [] => anyhow!("{kind} {self} not found"),
            near => anyhow!(
                "{kind} {self} not found; similar names: {}",
                near.join(", ")
            ),
        }
    }
}

/// Returns the edit distance between two names if they are similar: a few letters apart, or one
/// contains the other.
fn distance(wanted: &str, other: &str) -> Option<usize> {
    let letters = wanted.chars().count();
    let part = letters > 2 && (other.contains(wanted) || wanted.contains(other));
    let distance = strsim::osa_distance(wanted, other);
    (part || distance <= letters.div_ceil(3)).then_some(distance)
}

/// Lists a kind in all namespaces, falling back to `namespace`. Returns an empty list if both fail,
/// because the result is only used for suggestions.
///
/// # Errors
/// Fails if the cluster does not serve the kind, since "not found" would then be misleading.
pub async fn all<K>(client: &Client, namespace: &str) -> anyhow::Result<Vec<K>>
where
    K: Resource<DynamicType = (), Scope = NamespaceResourceScope>,
    K: Clone + Debug + DeserializeOwned,
{
    let everywhere: Api<K> = Api::all(client.clone());
    let here: Api<K> = Api::namespaced(client.clone(), namespace);
    for place in [everywhere, here] {
        match ask(place.list(&ListParams::default())).await {
            Ok(found) => return Ok(found.items),
            Err(error) if has_status(&error, &[404]) => return Err(uninstalled(error)),
            Err(_) => {}
        }
    }
    Ok(Vec::new())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn called(text: &str) -> Called {
        Called::of(text, None, "team").unwrap()
    }

    #[test]
    fn a_name_is_in_the_namespace_that_is_named_given_or_usual() {
        let read = |text, given| Called::of(text, given, "team").map(|it| it.to_string());
        assert_eq!(read("drill", None).unwrap(), "team/drill");
        assert_eq!(read("drill", Some("db")).unwrap(), "db/drill");
        assert_eq!(read("db/drill", None).unwrap(), "db/drill");
        assert_eq!(read("db/drill", Some("db")).unwrap(), "db/drill");
        for (text, given) in [
            ("db/drill", Some("team")),
            ("/drill", None),
            ("db/", None),
            ("a/b/c", None),
            ("", None),
        ] {
            assert!(read(text, given).is_err(), "{text:?}");
        }
    }

    #[test]
    fn what_is_missing_is_told_with_what_is_called_nearly_so() {
        let known = ["db/pxc-pod-delete", "db/drain", "team/pxc-pod-delete-2"].map(called);
        let told = |text: &str| {
            let error = called(text).missing("SanctionedExperiment", known.clone());
            error.to_string()
        };
        assert_eq!(
            told("pxc-pod-delte"),
            "SanctionedExperiment team/pxc-pod-delte not found; similar names: db/pxc-pod-delete, team/pxc-pod-delete-2"
        );
        assert_eq!(
            told("failover"),
            "SanctionedExperiment team/failover not found"
        );
    }
}
