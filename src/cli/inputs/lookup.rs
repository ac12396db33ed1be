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

use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient, kind_ref};
use crate::cluster::k8s::request_timeout::{self, describe_timeout};
use crate::guard::policy::{did_you_mean, nearest};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
/// Maximum number of similar names to suggest for an object that is not found.
const MAX_SUGGESTIONS: usize = 5;

/// An error status from the API server, with its original message.
#[derive(Debug, thiserror::Error)]
#[error("{message}")]
struct ApiError {
    code: u16,
    message: String,
}

/// The error for a name that does not exist in a cluster.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct NotFound(pub(crate) String);

impl NotFound {
    /// Turns a `NotFound` into an ordinary error unless every kind was listed, because the object may
    /// exist after all.
    pub(crate) fn only_if(is_complete: bool, error: anyhow::Error) -> anyhow::Error {
        if !is_complete && error.is::<Self>() { anyhow!("{error:#}") } else { error }
    }
}

/// The error for a cluster that is unreachable, or too slow.
#[derive(Debug, thiserror::Error)]
#[error("no response {0}")]
pub(crate) struct NoResponse(pub(crate) String);

/// Whether an error quotes the API server's refusal. The errors of lists have no other form, because
/// `ClusterCache::set_list_error` takes a string.
pub(crate) fn quotes_refusal(message: &str) -> bool {
    let message = message.to_lowercase();
    message.contains("forbidden") || message.contains("unauthorized")
}

/// Awaits an API request for at most `REQUEST_TIMEOUT`, or the limit of the command.
///
/// # Errors
/// Fails if the request times out or returns an error.
pub(crate) async fn with_timeout<T>(
    request: impl Future<Output = kube::Result<T>>,
) -> anyhow::Result<T> {
    let limit = request_timeout::or(REQUEST_TIMEOUT);
    let result = tokio::time::timeout(limit, request).await;
    match result.with_context(|| format!("request {}", describe_timeout(limit)))? {
        Err(kube::Error::Api(status)) => {
            let code = status.code;
            let message = status.message.clone();
            Err(ApiError { code, message }.into())
        }
        other => Ok(other?),
    }
}

/// Whether `error` is an API error with one of the given status codes.
#[must_use]
pub(crate) fn has_status(error: &anyhow::Error, codes: &[u16]) -> bool {
    let api_error = error.downcast_ref::<ApiError>();
    api_error.is_some_and(|it| codes.contains(&it.code))
}

/// Whether the request got no definite response, so that it may have taken effect despite the
/// error.
#[must_use]
pub(crate) fn is_outcome_unknown(error: &anyhow::Error) -> bool {
    let api_error = error.downcast_ref::<ApiError>();
    // 504 means that the API server stopped waiting for an operation that it had already started.
    api_error.is_none_or(|it| it.code == 504)
}

/// Adds a "not installed" explanation to a 404. Use it for requests that never return 404 on a
/// cluster with firebreak's CRDs.
#[must_use]
pub(crate) fn explain_not_installed(error: anyhow::Error) -> anyhow::Error {
    if has_status(&error, &[404]) {
        error.context("firebreak is not installed in this cluster (its CRDs were not found); use --context to select another cluster")
    } else {
        error
    }
}

/// Returns the time from `since` to `now`, in whole seconds.
#[must_use]
pub(crate) fn elapsed(since: Timestamp, now: Timestamp) -> Duration {
    let elapsed = Duration::try_from(now.duration_since(since)).unwrap_or_default();
    Duration::from_secs(elapsed.as_secs())
}

/// Namespace and name of an object, written on the command line as `NAME` or `NAMESPACE/NAME`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct NamespacedName {
    /// Namespace of the object.
    pub(crate) namespace: String,
    /// Name of the object.
    pub(crate) name: String,
}

impl fmt::Display for NamespacedName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.namespace, self.name)
    }
}

impl NamespacedName {
    /// Parses `NAME` or `NAMESPACE/NAME`. If neither the argument nor `--namespace` specifies a
    /// namespace, uses the one from the kubeconfig.
    ///
    /// # Errors
    /// Fails if the name is malformed, or its namespace conflicts with `--namespace`.
    pub(crate) fn parse(
        text: &str,
        namespace_flag: Option<&str>,
        client: &Client,
    ) -> anyhow::Result<Self> {
        Self::parse_with_default(text, namespace_flag, client.default_namespace())
    }

    pub(crate) fn parse_with_default(
        text: &str,
        namespace_flag: Option<&str>,
        default_namespace: &str,
    ) -> anyhow::Result<Self> {
        let (prefix, name) = match text.split_once('/') {
            Some((namespace, name)) => (Some(namespace), name),
            None => (None, text),
        };
        if name.is_empty() || name.contains('/') || prefix == Some("") {
            bail!("invalid name {text:?}: expected NAME or NAMESPACE/NAME");
        }
        if let (Some(prefix), Some(namespace_flag)) = (prefix, namespace_flag)
            && prefix != namespace_flag
        {
            bail!("the namespace of {text:?} does not match --namespace {namespace_flag:?}");
        }
        Ok(Self {
            namespace: prefix.or(namespace_flag).unwrap_or(default_namespace).to_owned(),
            name: name.to_owned(),
        })
    }

    /// Returns the namespace and name of `object`.
    #[must_use]
    pub(crate) fn from_object<K: Resource>(object: &K) -> Self {
        Self { namespace: object.namespace().unwrap_or_default(), name: object.name_any() }
    }

    /// Builds a "not found" error that suggests similar names from `existing`.
    #[must_use]
    pub(crate) fn not_found(
        &self,
        kind: &str,
        existing: impl IntoIterator<Item = Self>,
    ) -> anyhow::Error {
        let similar = existing.into_iter().filter_map(|it| {
            let other_namespace = it.namespace != self.namespace;
            Some((distance(&self.name, &it.name)?, other_namespace, it))
        });
        let mut similar: Vec<(usize, bool, Self)> = similar.collect();
        similar.sort();
        let similar = similar.iter().take(MAX_SUGGESTIONS).map(|(_, _, it)| it.to_string());
        let similar: Vec<String> = similar.collect();
        NotFound(match similar.as_slice() {
            [] => format!("{kind} {self} not found"),
            similar => format!("{kind} {self} not found; similar names: {}", similar.join(", ")),
        })
        .into()
    }
}

/// Returns the edit distance between two names if they are similar: a few letters apart, or one
/// contains the other.
fn distance(wanted: &str, other: &str) -> Option<usize> {
    let length = wanted.chars().count();
    let is_substring = length > 2 && (other.contains(wanted) || wanted.contains(other));
    let distance = strsim::osa_distance(wanted, other);
    (is_substring || distance <= length.div_ceil(3)).then_some(distance)
}

/// Lists a cluster-scoped kind to explain an empty answer, and fails if no object has this name.
/// Returns the objects, or `None` if the user may not list them.
pub(crate) async fn require_name(
    client: &Client,
    kind: &ObjectRef,
    noun: &str,
    name: Option<&str>,
) -> anyhow::Result<Option<Vec<Object>>> {
    let listed = DynamicClient::new(client.clone()).list(kind, "", Consistency::Cached).await;
    let Ok(objects) = listed else { return Ok(None) };
    let names = || objects.iter().map(|object| object.reference().name.as_str());
    if let Some(name) = name.filter(|name| names().all(|other| other != *name)) {
        bail!(NotFound(format!(
            "{noun} {name:?} not found{}",
            did_you_mean(nearest(name, names()))
        )));
    }
    Ok(Some(objects))
}

/// Fails if a namespace is known not to exist.
pub(crate) async fn require_namespace(client: &Client, name: Option<&str>) -> anyhow::Result<()> {
    if name.is_some() {
        require_name(client, &kind_ref("", "v1", "Namespace", ""), "namespace", name).await?;
    }
    Ok(())
}

/// Lists a kind in all namespaces, falling back to `namespace`. Returns an empty list if both fail,
/// because the result is only used for suggestions.
///
/// # Errors
/// Fails if the cluster does not serve the kind, since "not found" would then be misleading.
pub(crate) async fn list_visible<K>(client: &Client, namespace: &str) -> anyhow::Result<Vec<K>>
where
    K: Resource<DynamicType = (), Scope = NamespaceResourceScope>,
    K: Clone + Debug + DeserializeOwned,
{
    let cluster_wide: Api<K> = Api::all(client.clone());
    let namespaced: Api<K> = Api::namespaced(client.clone(), namespace);
    for api in [cluster_wide, namespaced] {
        match with_timeout(api.list(&ListParams::default())).await {
            Ok(list) => return Ok(list.items),
            Err(error) if has_status(&error, &[404]) => return Err(explain_not_installed(error)),
            Err(_) => {}
        }
    }
    Ok(Vec::new())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_name(text: &str) -> NamespacedName {
        NamespacedName::parse_with_default(text, None, "team").unwrap()
    }

    #[test]
    fn namespace_comes_from_name_then_flag_then_default() {
        let read = |text, namespace_flag| {
            NamespacedName::parse_with_default(text, namespace_flag, "team")
                .map(|it| it.to_string())
        };
        assert_eq!(read("drill", None).unwrap(), "team/drill");
        assert_eq!(read("drill", Some("db")).unwrap(), "db/drill");
        assert_eq!(read("db/drill", None).unwrap(), "db/drill");
        assert_eq!(read("db/drill", Some("db")).unwrap(), "db/drill");
        for (text, namespace_flag) in [
            ("db/drill", Some("team")),
            ("/drill", None),
            ("db/", None),
            ("a/b/c", None),
            ("", None),
        ] {
            assert!(read(text, namespace_flag).is_err(), "{text:?}");
        }
    }

    #[test]
    fn not_found_error_suggests_similar_names() {
        let existing = ["db/pxc-pod-delete", "db/drain", "team/pxc-pod-delete-2"].map(parse_name);
        let message = |text: &str| {
            let error = parse_name(text).not_found("SanctionedExperiment", existing.clone());
            error.to_string()
        };
        assert_eq!(
            message("pxc-pod-delte"),
            "SanctionedExperiment team/pxc-pod-delte not found; similar names: db/pxc-pod-delete, team/pxc-pod-delete-2"
        );
        assert_eq!(message("failover"), "SanctionedExperiment team/failover not found");
    }
}
