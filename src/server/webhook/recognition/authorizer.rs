//! SubjectAccessReviews, with a cache.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::future::join_all;
use k8s_openapi::api::authorization::v1::{
    ResourceAttributes, SubjectAccessReview, SubjectAccessReviewSpec,
};
use kube::Client;
use kube::api::{Api, PostParams};
use tokio::time::{Instant, timeout_at};

use crate::base::request::User;
use crate::chaos::Permission;

/// Cache lifetime of a granted permission.
const GRANTED_TTL: Duration = Duration::from_secs(30);
/// Cache lifetime of a missing permission. It is short, so that a controller is recognized soon
/// after it is installed.
const DENIED_TTL: Duration = Duration::from_secs(2);
/// The cache is emptied when it has this many entries.
const MAX_ENTRIES: usize = 10_000;

/// User name, groups and permission.
type Key = (String, Vec<String>, Permission);

/// Whether each permission is granted, or why that is unknown.
pub(crate) type Decisions<'p> = BTreeMap<&'p Permission, Result<bool, String>>;

/// Checks a user's permissions with the API server.
pub(crate) struct Authorizer {
    reviews: Api<SubjectAccessReview>,
    /// Decisions, each with its expiry.
    cache: Mutex<BTreeMap<Key, (bool, Instant)>>,
}

impl Authorizer {
    pub(crate) fn new(client: Client) -> Self {
        Self { reviews: Api::all(client), cache: Mutex::default() }
    }

    /// Checks these permissions concurrently.
    pub(crate) async fn decide<'p>(
        &self,
        user: &User,
        permissions: BTreeSet<&'p Permission>,
        deadline: Instant,
    ) -> Decisions<'p> {
        let each = permissions.into_iter().map(|permission| async move {
            let decision = timeout_at(deadline, self.is_granted(user, permission)).await;
            (permission, decision.unwrap_or_else(|_| Err("timed out".to_owned())))
        });
        join_all(each).await.into_iter().collect()
    }

    async fn is_granted(&self, user: &User, permission: &Permission) -> Result<bool, String> {
        let key = (user.name.clone(), user.groups.clone(), permission.clone());
        let cached = self.cache().get(&key).copied();
        if let Some((granted, _)) = cached.filter(|(_, expiry)| Instant::now() < *expiry) {
            return Ok(granted);
        }
        let params = PostParams::default();
        let review = review(user, permission);
        let created = self.reviews.create(&params, &review).await;
        let status = created.map_err(|error| error.to_string())?.status;
        let granted = status.ok_or("the response has no status")?.allowed;
        let ttl = if granted { GRANTED_TTL } else { DENIED_TTL };
        let mut cache = self.cache();
        if cache.len() >= MAX_ENTRIES {
            cache.clear();
        }
        cache.insert(key, (granted, Instant::now() + ttl));
        Ok(granted)
    }

    fn cache(&self) -> MutexGuard<'_, BTreeMap<Key, (bool, Instant)>> {
        self.cache.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

pub(crate) fn resource_attributes(permission: &Permission) -> ResourceAttributes {
    let mut parts = permission.resource.split('/').map(str::to_owned);
    ResourceAttributes {
        verb: Some(permission.verb.to_owned()),
        group: Some(permission.group.clone()),
        resource: parts.next(),
        subresource: parts.next(),
        namespace: permission.namespace.clone(),
        name: permission.name.clone(),
        ..ResourceAttributes::default()
    }
}

fn review(user: &User, permission: &Permission) -> SubjectAccessReview {
    SubjectAccessReview {
        spec: SubjectAccessReviewSpec {
            user: Some(user.name.clone()),
            groups: Some(user.groups.clone()),
            uid: Some(user.uid.clone()),
            extra: Some(user.extra.clone()),
            resource_attributes: Some(resource_attributes(permission)),
            ..SubjectAccessReviewSpec::default()
        },
        ..SubjectAccessReview::default()
    }
}
