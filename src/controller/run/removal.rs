//! Deletes or evicts pods for native faults. Every request has a UID precondition, which makes it
//! idempotent.

use futures::future::{join_all, try_join_all};
use kube::Api;
use kube::api::PostParams;
use serde_json::{Value, json};

use super::changes::AT_ONCE;
use crate::k8s::dynamic::{Failure, Reach, ask, named};
use crate::k8s::stored_runs::Open;
use crate::run::observed::{Member, Refusal, Refused};
use crate::run::spec::native::{NativeSpec, RemovalWord};
use crate::run::spec::status::PinnedPod;

/// Returns how a native fault removes pods, or `None` if it removes none.
fn how(native: &NativeSpec) -> Option<RemovalWord> {
    let drains = native.drain.as_ref().is_some_and(|it| it.evict);
    let deletes = native.pod_delete.as_ref().map(|it| it.how);
    deletes.or(drains.then_some(RemovalWord::Evict))
}

/// Removes the pinned pods of a run whose fault removes pods.
pub(super) async fn remove(reach: &Reach, open: &Open) -> Result<(), Failure> {
    let native = open.spec.native.as_ref();
    let Some(how) = native.and_then(how) else {
        return Ok(());
    };
    let grace = native.and_then(|it| it.pod_delete.as_ref()?.grace);
    let grace = grace.and_then(|it| u32::try_from(it.0.as_secs()).ok());
    let pinned = open.run.status.pinned.as_deref().unwrap_or_default();
    for some in pinned.chunks(AT_ONCE) {
        let removals = some.iter().map(|pod| remove_one(reach, pod, (how, grace)));
        // One rejected request does not cancel the others in its batch.
        let removed = join_all(removals).await.into_iter();
        removed.collect::<Result<(), Failure>>()?;
    }
    Ok(())
}

async fn remove_one(
    reach: &Reach,
    pod: &PinnedPod,
    (how, grace): (RemovalWord, Option<u32>),
) -> Result<(), Failure> {
    match how {
        RemovalWord::Delete => {
            let it = named(("", "v1"), "Pod", (&pod.namespace, &pod.name));
            reach.delete(&it, &pod.uid, grace).await
        }
        RemovalWord::Evict => evict(reach, pod, grace).await,
    }
}

/// Dry-runs the removal of these pods, which checks firebreak's RBAC permissions and everything
/// that protects the pods.
pub(super) async fn tried(
    reach: &Reach,
    native: &NativeSpec,
    members: &[&Member],
) -> Result<(), Refused> {
    let Some(how) = how(native) else {
        return Ok(());
    };
    for some in members.chunks(AT_ONCE) {
        let tries = some.iter().map(|member| try_one(reach, member, how));
        try_join_all(tries).await?;
    }
    Ok(())
}

async fn try_one(reach: &Reach, member: &Member, how: RemovalWord) -> Result<(), Refused> {
    let place = (member.namespace.as_str(), member.name.as_str());
    let tried = match how {
        RemovalWord::Delete => {
            let it = named(("", "v1"), "Pod", place);
            reach.try_delete(&it, &member.uid).await
        }
        RemovalWord::Evict => {
            let options = options(&member.uid, None);
            ask_to_evict(reach, place, &options, true).await
        }
    };
    tried.map_err(|failure| {
        // A PodDisruptionBudget rejects an eviction with 429.
        if failure.has(429) {
            let (reason, message) = (Refusal::Denied, failure.to_string());
            Refused { reason, message }
        } else {
            failure.into()
        }
    })
}

/// Evicts this instance of a pod, subject to its PodDisruptionBudget. Succeeds if the pod is
/// already gone.
async fn evict(reach: &Reach, pod: &PinnedPod, grace: Option<u32>) -> Result<(), Failure> {
    let options = options(&pod.uid, grace);
    match ask_to_evict(reach, (&pod.namespace, &pod.name), &options, false).await {
        Err(gone) if gone.is_missing() || gone.is_conflict() => Ok(()),
        other => other,
    }
}

/// Returns `DeleteOptions` with a UID precondition and a grace period in seconds.
fn options(uid: &str, grace: Option<u32>) -> Value {
    json!({"gracePeriodSeconds": grace, "preconditions": {"uid": uid}})
}

/// Posts an Eviction. The eviction helper of `kube` serializes the delete options under a name that
/// the API server ignores, so a replacement pod of the same name would be evicted too.
async fn ask_to_evict(
    reach: &Reach,
    (namespace, name): (&str, &str),
    options: &Value,
    dry_run: bool,
) -> Result<(), Failure> {
    let pods: Api<k8s_openapi::api::core::v1::Pod> = Api::namespaced(reach.client(), namespace);
    let eviction = json!({"apiVersion": "policy/v1", "kind": "Eviction",
        "metadata": {"name": name, "namespace": namespace}, "deleteOptions": options});
    let how = PostParams {
        dry_run,
        ..PostParams::default()
    };
    let asked = pods.create_subresource::<_, Value>("eviction", name, &how, &eviction);
    ask(asked).await.map(drop)
}
