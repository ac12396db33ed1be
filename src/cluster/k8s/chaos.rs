//! Lists the chaos of a cluster and ends it. The controller and the CLI both use this, each with
//! its own credentials.

use std::collections::{BTreeMap, BTreeSet};

use futures::StreamExt as _;
use futures::future::join_all;
use serde_json::json;

use super::dynamic::{ApiError, Consistency, DynamicClient, kind_ref};
use super::object_stop::remember;
use super::watch::{self, ServedKind};
use crate::api::stop::{StopState, StoppedObject};
use crate::base::object::{Object, ObjectRef};
use crate::chaos::{self, PROGRAM_LABELS, STOP_LABEL};
use crate::model::inventory::STOPPED_BY_STOP;
use crate::model::inventory::is_finished;
use crate::run::supervise::attempt::{Attempt, StopError, StopErrorKind, follows_parent};
use crate::run::supervise::existing::{ChaosObject, ExistingChaos};
use crate::run::supervise::hold::memory_reason;
use crate::run::supervise::sidecars::{FailedPods, is_unfinished_pod};
use crate::run::supervise::stop::{StopCause, StopMethod};
use crate::run::tool;

/// Maximum number of objects that are stopped concurrently.
const MAX_CONCURRENT_REQUESTS: usize = 16;

/// The objects that may be chaos, or that chaos refers to.
#[derive(Debug, Default)]
pub(crate) struct ChaosListing {
    pub(crate) objects: Vec<Object>,
    /// An error for each kind that could not be listed.
    pub(crate) errors: Vec<String>,
}

/// Lists the chaos of a cluster from the API server. Pods are too numerous to list without a label.
pub(crate) async fn list(client: &DynamicClient) -> ChaosListing {
    let is_wanted = |it: &ServedKind| {
        let has_owner = ["Pod", "ReplicaSet", "WorkflowNode"].contains(&it.kind.as_str());
        chaos::has_reader(&it.group, &it.kind) && !has_owner
    };
    let put = |objects: &mut Vec<Object>, object: Object| {
        if object.reference().group != "apps" || chaos::may_be_live(&object) {
            objects.push(object);
        }
    };
    let list = |kind: ObjectRef, label: &'static str| async move {
        let listed = client.list(&kind, label, Consistency::Cached).await;
        listed.map_err(|error| format!("failed to list {}s: {error}", kind.kind))
    };
    let labels = PROGRAM_LABELS.iter().chain([&STOP_LABEL]);
    let pods: Vec<_> = labels.map(|label| list(kind_ref("", "v1", "Pod", ""), label)).collect();
    let api = client.client();
    let (watched, mut others) =
        tokio::join!(watch::read(&api, &[], is_wanted, put), join_all(pods));
    let has_argo = watched.iter().flatten().any(|it| it.served.group == "argoproj.io");
    if has_argo {
        others.push(list(kind_ref("argoproj.io", "v1alpha1", "Workflow", ""), "").await);
    }
    let watched = match watched {
        Ok(kinds) => kinds.into_iter().map(|it| it.objects).collect(),
        Err(error) => vec![Err(format!("API discovery failed: {error}"))],
    };
    let mut listing = ChaosListing::default();
    for result in watched.into_iter().chain(others) {
        match result {
            Ok(objects) => listing.objects.extend(objects),
            Err(error) => listing.errors.push(error),
        }
    }
    listing.errors.dedup();
    listing
}

/// Asks the tools to end these objects, parents first. Returns how far each has stopped, and the
/// result of its request.
pub(crate) async fn stop<'a>(
    client: &DynamicClient,
    chaos: &ExistingChaos<'a>,
    targets: &[&ChaosObject<'a>],
    cause: &StopCause,
) -> Vec<(StoppedObject, Attempt)> {
    let mut generations = BTreeMap::<usize, Vec<&ChaosObject<'a>>>::new();
    for target in targets {
        let depth = chaos.lineage(target).count();
        generations.entry(depth).or_default().push(target);
    }
    let mut attempts = BTreeMap::<ObjectRef, Attempt>::new();
    let mut progress = Vec::new();
    for generation in generations.into_values() {
        let mut requests = Vec::new();
        for target in &generation {
            let parent = chaos.parent(target).map(|parent| {
                let attempt = attempts.get(parent.reference()).cloned();
                (parent, attempt.unwrap_or(Attempt::NotSent))
            });
            requests.push(Box::pin(stop_one(client, target, parent, cause)));
        }
        let requests = futures::stream::iter(requests).buffered(MAX_CONCURRENT_REQUESTS);
        for (target, attempt) in generation.iter().zip(requests.collect::<Vec<_>>().await) {
            attempts.insert(target.reference().clone(), attempt.clone());
            progress.push((StopMethod::of(target).progress(target, &attempt), attempt));
        }
    }
    progress
}

async fn stop_one(
    client: &DynamicClient,
    target: &ChaosObject<'_>,
    parent: Option<(&ChaosObject<'_>, Attempt)>,
    cause: &StopCause,
) -> Attempt {
    let object = target.object;
    let method = StopMethod::of(target);
    let attempt = match &parent {
        _ if matches!(method, StopMethod::Manual { .. }) || method.is_requested(object) => {
            Attempt::NotSent
        }
        Some((parent, of_parent)) if follows_parent(target, parent) => {
            let attempt = match Attempt::instead_of_request(target, parent, of_parent) {
                Some(attempt) => attempt,
                None => send(client, object, &method, cause).await,
            };
            if attempt.is_update_refused() { Attempt::LeftToParent } else { attempt }
        }
        Some(_) | None => request(client, object, &method, cause).await,
    };
    if [Attempt::Accepted, Attempt::DeletedInstead].contains(&attempt) {
        tracing::info!(object = %target.reference(), by = cause.by, reason = cause.reason, "requested stop of chaos object");
    }
    if object.is("litmuschaos.io", "ChaosEngine") && !matches!(attempt, Attempt::Failed(_)) {
        suspend_jobs(client, object).await;
    }
    attempt
}

/// Asks for each object to be stopped, whatever its family.
pub(crate) async fn request_each<'a>(
    client: &DynamicClient,
    objects: impl Iterator<Item = &'a (&'a Object, StopMethod)>,
    cause: &StopCause,
) -> Vec<Attempt> {
    futures::stream::iter(objects)
        .map(|(object, method)| request(client, object, method, cause))
        .buffered(MAX_CONCURRENT_REQUESTS)
        .collect()
        .await
}

/// Asks for one object to be stopped, and deletes it if Chaos Mesh refuses the update.
async fn request(
    client: &DynamicClient,
    object: &Object,
    method: &StopMethod,
    cause: &StopCause,
) -> Attempt {
    let attempt = send(client, object, method, cause).await;
    if !attempt.is_update_refused() {
        return attempt;
    }
    match delete(client, object, method, cause).await {
        Ok(()) => Attempt::DeletedInstead,
        Err(error) if error.is_permanent() => attempt,
        Err(error) => Attempt::Failed(stop_error(&error)),
    }
}

async fn send(
    client: &DynamicClient,
    object: &Object,
    method: &StopMethod,
    cause: &StopCause,
) -> Attempt {
    let it = object.reference();
    let mut result = client.patch(it, &method.patch(object, cause)).await;
    if *method == StopMethod::Delete {
        // That patch only recorded the cause, so its failure must not keep the fault alive.
        result = delete(client, object, method, cause).await;
    }
    result.map_or_else(|error| Attempt::Failed(stop_error(&error)), |()| Attempt::Accepted)
}

/// Deletes chaos. If a GitOps controller would create it again, its name is remembered first.
async fn delete(
    client: &DynamicClient,
    object: &Object,
    method: &StopMethod,
    cause: &StopCause,
) -> Result<(), ApiError> {
    let can_be_paused = method.resume_patch(object).is_some();
    if let Some(reason) = memory_reason(object, can_be_paused, cause) {
        Box::pin(remember(client, object.reference(), &reason)).await;
    }
    client.delete(object.reference(), object.uid().unwrap_or_default(), None).await
}

/// Ends the experiments of a ChaosEngine without Litmus' operator, which stops engines one at a time
/// and may be down. A failure needs no report: the engine is not confirmed while its pods run.
async fn suspend_jobs(client: &DynamicClient, engine: &Object) {
    let kind = kind_ref("batch", "v1", "Job", &engine.reference().namespace);
    let label = tool::jobs(engine).unwrap_or_else(|| format!("{STOP_LABEL}="));
    let jobs = client.list(&kind, &label, Consistency::Cached).await;
    let is_running = |job: &&Object| !is_finished(job) && job.value()["spec"]["suspend"] != true;
    for job in jobs.iter().flatten().filter(is_running) {
        let patch = json!({"metadata": {"uid": job.uid()}, "spec": {"suspend": true}});
        if let Err(error) = client.patch(job.reference(), &patch).await {
            tracing::debug!(job = %job.reference(), %error, "failed to suspend Job of ChaosEngine");
        }
    }
}

/// Classifies an error. Only its message shows which webhook it comes from.
fn stop_error(error: &ApiError) -> StopError {
    let message = error.to_string();
    let kind = if message.contains("admission webhook \"vauth.kb.io\" denied the request") {
        StopErrorKind::UpdateRefused
    } else if message.contains("failed calling webhook") && message.contains(".kb.io\"") {
        StopErrorKind::ToolDown
    } else if error.is_permanent() && !error.is_not_found() && !error.has_code(422) {
        StopErrorKind::Permanent
    } else {
        // The next pass finds an object that is gone, or was replaced and so has another UID.
        StopErrorKind::Transient
    };
    StopError { message, kind }
}

/// Returns the pods in which a `pod-failure` goes on. A namespace whose pods cannot be listed adds to
/// `errors`.
pub(crate) async fn stuck_pods(
    client: &DynamicClient,
    failed: &FailedPods,
    errors: &mut Vec<String>,
) -> Vec<StoppedObject> {
    let mut stuck = Vec::new();
    for namespace in failed.namespaces() {
        match client.list(&kind_ref("", "v1", "Pod", namespace), "", Consistency::Cached).await {
            Ok(pods) => stuck.extend(pods.iter().filter_map(|pod| failed.entry_for(pod))),
            Err(error) => errors.push(format!("failed to list Pods in {namespace}: {error}")),
        }
    }
    stuck
}

/// Returns the objects that an EmergencyStop of this name has stopped and that are still stopped.
pub(crate) fn stopped_by(chaos: &ExistingChaos<'_>, stop: &str) -> Vec<StoppedObject> {
    let marked = chaos.iter().filter(|it| it.object.annotation(STOPPED_BY_STOP) == Some(stop));
    marked
        .map(|chaos| (chaos, StopMethod::of(chaos)))
        .filter(|(chaos, method)| method.is_requested(chaos.object))
        .map(|(chaos, method)| method.progress(chaos, &Attempt::NotSent))
        .collect()
}

/// Adds the objects that were stopped earlier and are no longer active, and sorts the list with the
/// worst state first. If the listing is incomplete, an object that is missing from it keeps its
/// state.
pub(crate) fn with_earlier(
    mut current: Vec<StoppedObject>,
    earlier: Vec<StoppedObject>,
    chaos: &ExistingChaos<'_>,
    is_complete: bool,
) -> Vec<StoppedObject> {
    let mut listed: BTreeSet<ObjectRef> = current.iter().map(StoppedObject::reference).collect();
    for entry in earlier {
        let it = entry.reference();
        let existing = chaos.get(&it);
        let stopped =
            |message: &str| StoppedObject::new(&it, StopState::Stopped, message.to_owned(), None);
        current.push(match existing.map(|it| (it, StopMethod::of(it))) {
            _ if !listed.insert(it.clone()) => continue,
            Some((found, method @ StopMethod::Set(_))) if method.is_requested(found.object) => {
                method.progress(found, &Attempt::NotSent)
            }
            Some((found, _)) if found.is_active => continue,
            Some(_) => stopped("ended"),
            None if entry.kind == "Pod" && is_complete => stopped("its fault has ended"),
            None if is_unfinished_pod(&entry) => {
                let message = "it could not be read again, so its fault may go on".to_owned();
                StoppedObject::new(&entry.reference(), entry.state, message, None)
            }
            None if is_complete => stopped("deleted, so it cannot be resumed"),
            None => entry,
        });
    }
    current.sort_by_key(|it| (it.state, it.reference()));
    current
}
