//! Pods that firebreak removes by itself. Each is removed as the instance that it was, so that doing it twice is doing it
//! once.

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

/// How pods are removed by what firebreak does itself; none where they stay.
fn how(native: &NativeSpec) -> Option<RemovalWord> {
    let drains = native.drain.as_ref().is_some_and(|it| it.evict);
    let deletes = native.pod_delete.as_ref().map(|it| it.how);
    deletes.or(drains.then_some(RemovalWord::Evict))
}

/// Removes the targets of a run, where that is what it does.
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
        // One that is refused keeps no other from being done.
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

/// Whether the removal of these pods would be let through, by the rights of our account and by whoever guards pods.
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
        // That is how a budget refuses.
        if failure.has(429) {
            let (reason, message) = (Refusal::Denied, failure.to_string());
            Refused { reason, message }
        } else {
            failure.into()
        }
    })
}

/// Evicts this instance of a pod, as its budget permits. That it is gone already is as good.
async fn evict(reach: &Reach, pod: &PinnedPod, grace: Option<u32>) -> Result<(), Failure> {
    let options = options(&pod.uid, grace);
    match ask_to_evict(reach, (&pod.namespace, &pod.name), &options, false).await {
        Err(gone) if gone.is_missing() || gone.is_conflict() => Ok(()),
        other => other,
    }
}

/// By which only this instance of a pod is deleted, within this many seconds.
fn options(uid: &str, grace: Option<u32>) -> Value {
    json!({"gracePeriodSeconds": grace, "preconditions": {"uid": uid}})
}

/// Asks for an eviction. The client's own way to do so calls these options by a name that the API server does not know, and
/// whoever has taken the place of the pod would be evicted too.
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
