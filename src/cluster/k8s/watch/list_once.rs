//! Reads the cluster once, with lists and no watches.

use std::time::Duration;

use anyhow::anyhow;
use futures::stream::{self, StreamExt as _};
use kube::Client;
use tokio::time::sleep;

use super::decode::Status;
use super::discover::{Discovery, GroupVersions, WantedKinds, discover};
use super::requests::{self, WatchError};
use super::served::ServedKind;
use crate::api::policy::GROUP;
use crate::base::object::Object;
use crate::model::inventory::PROFILE;

/// More than a replica sends, because a user waits for a command, and a slow API server delays each list.
const MAX_CONCURRENT_LISTS: usize = 64;

/// Maximum number of attempts per list.
const MAX_ATTEMPTS: u32 = 3;
/// Delay between attempts.
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// Result of listing one served kind.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedKind<T> {
    /// The kind.
    pub(crate) served: ServedKind,
    /// The collected objects, or the reason why the kind cannot be listed.
    pub objects: Result<T, String>,
}

/// Lists every `wanted` kind that a verdict depends on, passing each object to `put` as soon as it
/// is parsed. A list is either complete or an error. Never writes to the API server and never reads
/// Secrets. Throttled requests are retried only if `client` does that.
///
/// It also lists the custom resources of the `given` profiles, which are not in the cluster.
///
/// # Errors
/// Fails if API discovery fails.
pub async fn read<T: Default>(
    client: &Client,
    given: &[Object],
    wanted: impl Fn(&ServedKind) -> bool,
    put: impl Fn(&mut T, Object),
) -> anyhow::Result<Vec<ListedKind<T>>> {
    let discovery = discover_kinds(client, &WantedKinds::with_profiles(given.iter())).await?;
    let profiles = async {
        let mut served = discovery.kinds.iter();
        match served.find(|kind| kind.group == GROUP && kind.kind == PROFILE && wanted(kind)) {
            // If this list fails, so does the other one of the profiles, which reports it.
            Some(served) => list(client, served, Vec::push).await.unwrap_or_default(),
            None => Vec::new(),
        }
    };
    // Few clusters have a profile that reads further kinds, so the others need not wait for the profiles.
    let (profiles, mut lists) = tokio::join!(profiles, list_all(client, &discovery, &wanted, &put));

    let kinds = WantedKinds::with_profiles(profiles.iter().chain(given));
    if kinds != discovery.wanted {
        let discovery = discover_kinds(client, &kinds).await?;
        let is_new = |kind: &ServedKind| {
            wanted(kind) && !lists.iter().any(|listed| listed.served.is_same_kind(kind))
        };
        let further = list_all(client, &discovery, &is_new, &put).await;
        lists.extend(further);
    }
    Ok(lists)
}

async fn list_all<T: Default>(
    client: &Client,
    discovery: &Discovery,
    wanted: &impl Fn(&ServedKind) -> bool,
    put: &impl Fn(&mut T, Object),
) -> Vec<ListedKind<T>> {
    let failed_groups = discovery.failed_groups.iter();
    let undiscovered = failed_groups.flat_map(|group| discovery.wanted.undiscovered(group));
    let undiscovered = undiscovered.filter(|kind| !discovery.has(kind));
    let kinds: Vec<ServedKind> = discovery.kinds.iter().cloned().chain(undiscovered).collect();

    let kinds = kinds.into_iter().filter(|kind| !kind.names_only && wanted(kind));
    let lists = kinds.map(|served| async {
        let objects = list(client, &served, put).await;
        ListedKind { served, objects }
    });
    stream::iter(lists).buffered(MAX_CONCURRENT_LISTS).collect().await
}

async fn discover_kinds(client: &Client, kinds: &WantedKinds) -> anyhow::Result<Discovery> {
    let discovery = discover(client, &GroupVersions::new(), kinds).await;
    discovery.map_err(|error| anyhow!("{error}"))
}

async fn list<T: Default>(
    client: &Client,
    served: &ServedKind,
    put: impl Fn(&mut T, Object),
) -> Result<T, String> {
    if !served.watchable {
        return Err(served.unwatchable_reason());
    }
    let mut attempts = 1;
    loop {
        let mut objects = T::default();
        match requests::list(client, served, |object| put(&mut objects, object)).await {
            Ok(_) => return Ok(objects),
            Err(error) if attempts == MAX_ATTEMPTS || !is_retryable(&error) => {
                return Err(error_message(served, &error));
            }
            Err(_) => sleep(RETRY_DELAY).await,
        }
        attempts += 1;
    }
}

/// Whether a retry may succeed. A throttled request has been retried already, by [`retrying_client`].
fn is_retryable(error: &WatchError) -> bool {
    match error {
        WatchError::Rejected(status) => status.code >= 500,
        WatchError::Expired
        | WatchError::Transport(_)
        | WatchError::Decode(_)
        | WatchError::Timeout(_) => true,
    }
}

fn error_message(served: &ServedKind, error: &WatchError) -> String {
    let resource = served.resource();
    match error {
        WatchError::Rejected(Status { code: 403, message, .. }) => {
            format!("missing RBAC permission to list {resource}: {message}")
        }
        WatchError::Rejected(_)
        | WatchError::Expired
        | WatchError::Transport(_)
        | WatchError::Decode(_)
        | WatchError::Timeout(_) => format!("{resource} cannot be listed: {error}"),
    }
}
