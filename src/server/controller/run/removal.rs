//! Deletes or evicts pods for native faults. Every request has a UID precondition, which makes it
//! idempotent.

use futures::future::{join_all, try_join_all};
use kube::Api;
use kube::api::PostParams;
use serde_json::{Value, json};

use super::changes::MAX_CONCURRENT_CHANGES;
use crate::api::experiment::native::{NativeSpec, PodRemoval};
use crate::api::experiment::status::PinnedPod;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient, named_ref, with_timeout};
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::run::observed::{Member, TargetingError, TargetingErrorReason};

/// Returns how a native fault removes pods, or `None` if it removes none.
pub(super) fn removal_method(native: &NativeSpec) -> Option<PodRemoval> {
    let drains = native.drain.as_ref().is_some_and(|it| it.evict);
    let deletes = native.pod_delete.as_ref().map(|it| it.how);
    deletes.or(drains.then_some(PodRemoval::Evict))
}

/// Removes the pinned pods of a run whose fault removes pods.
pub(super) async fn remove(client: &DynamicClient, loaded: &LoadedRun) -> Result<(), ApiError> {
    let native = loaded.spec.native.as_ref();
    let Some(method) = native.and_then(removal_method) else {
        return Ok(());
    };
    let grace = native.and_then(|it| it.pod_delete.as_ref()?.grace);
    let grace = grace.and_then(|it| u32::try_from(it.0.as_secs()).ok());
    let pinned = loaded.run.status.pinned.as_deref().unwrap_or_default();
    for batch in pinned.chunks(MAX_CONCURRENT_CHANGES) {
        let removals = batch.iter().map(|pod| remove_one(client, pod, method, grace));
        // One rejected request does not cancel the others in its batch.
        let removed = join_all(removals).await.into_iter();
        removed.collect::<Result<(), ApiError>>()?;
    }
    Ok(())
}

async fn remove_one(
    client: &DynamicClient,
    pod: &PinnedPod,
    method: PodRemoval,
    grace: Option<u32>,
) -> Result<(), ApiError> {
    match method {
        PodRemoval::Delete => {
            let it = named_ref("", "v1", "Pod", &pod.namespace, &pod.name);
            client.delete(&it, &pod.uid, grace).await
        }
        PodRemoval::Evict => evict(client, pod, grace).await,
    }
}

/// Dry-runs the removal of these pods, which checks firebreak's RBAC permissions and everything
/// that protects the pods.
pub(super) async fn dry_run(
    client: &DynamicClient,
    native: &NativeSpec,
    members: &[&Member],
) -> Result<(), TargetingError> {
    let Some(method) = removal_method(native) else {
        return Ok(());
    };
    for batch in members.chunks(MAX_CONCURRENT_CHANGES) {
        let dry_runs = batch.iter().map(|member| dry_run_one(client, member, method));
        try_join_all(dry_runs).await?;
    }
    Ok(())
}

async fn dry_run_one(
    client: &DynamicClient,
    member: &Member,
    method: PodRemoval,
) -> Result<(), TargetingError> {
    let Member { namespace, name, .. } = member;
    let result = match method {
        PodRemoval::Delete => {
            let it = named_ref("", "v1", "Pod", namespace, name);
            client.dry_run_delete(&it, &member.uid).await
        }
        PodRemoval::Evict => {
            let options = delete_options(&member.uid, None);
            post_eviction(client, namespace, name, &options, true).await
        }
    };
    result.map_err(|failure| {
        // A PodDisruptionBudget rejects an eviction with 429.
        if failure.has_code(429) {
            let reason = TargetingErrorReason::Denied;
            let message = failure.to_string();
            TargetingError { reason, message }
        } else {
            failure.into()
        }
    })
}

/// Evicts this instance of a pod, subject to its PodDisruptionBudget. Succeeds if the pod is
/// already gone.
async fn evict(
    client: &DynamicClient,
    pod: &PinnedPod,
    grace: Option<u32>,
) -> Result<(), ApiError> {
    let options = delete_options(&pod.uid, grace);
    match post_eviction(client, &pod.namespace, &pod.name, &options, false).await {
        Err(error) if error.is_not_found() || error.is_conflict() => Ok(()),
        other => other,
    }
}

/// Returns `DeleteOptions` with a UID precondition and a grace period in seconds.
fn delete_options(uid: &str, grace: Option<u32>) -> Value {
    json!({"gracePeriodSeconds": grace, "preconditions": {"uid": uid}})
}

/// Posts an Eviction. The eviction helper of `kube` serializes the delete options under a name that
/// the API server ignores, so a replacement pod of the same name would be evicted too.
async fn post_eviction(
    client: &DynamicClient,
    namespace: &str,
    name: &str,
    options: &Value,
    dry_run: bool,
) -> Result<(), ApiError> {
    let pods: Api<k8s_openapi::api::core::v1::Pod> = Api::namespaced(client.client(), namespace);
    let eviction = json!({"apiVersion": "policy/v1", "kind": "Eviction",
        "metadata": {"name": name, "namespace": namespace}, "deleteOptions": options});
    let params = PostParams { dry_run, ..PostParams::default() };
    let request = pods.create_subresource::<_, Value>("eviction", name, &params, &eviction);
    with_timeout(request).await.map(drop)
}
