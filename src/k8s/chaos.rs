//! Lists the chaos of a cluster and ends it. The controller and the CLI both use this, each with
//! its own credentials.

use std::collections::{BTreeMap, BTreeSet};

use futures::StreamExt as _;
use futures::future::join_all;

use super::dynamic::{ApiError, Consistency, DynamicClient, kind_ref};
use super::watch::{self, ServedKind};
use crate::fault::{self, PROGRAM_LABELS, STOP_LABEL};
use crate::object::{Object, ObjectRef};
use crate::run::spec::stop::{StopState, StoppedObject};
use crate::supervise::existing::{ChaosObject, ExistingChaos};
use crate::supervise::stop::{STOPPED_BY_STOP, StopCause, StopError, StopMethod};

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
        fault::has_reader(&it.group, &it.kind) && !has_owner
    };
    let put = |objects: &mut Vec<Object>, object: Object| {
        if object.reference().group != "apps" || fault::may_be_live(&object) {
            objects.push(object);
        }
    };
    let list = |kind: ObjectRef, label: &'static str| async move {
        let listed = client.list(&kind, label, Consistency::Cached).await;
        listed.map_err(|error| format!("failed to list {}s: {error}", kind.kind))
    };
    let labels = PROGRAM_LABELS.iter().chain([&STOP_LABEL]);
    let pods: Vec<_> = labels
        .map(|label| list(kind_ref("", "v1", "Pod", ""), label))
        .collect();
    let api = client.client();
    let (watched, mut others) = tokio::join!(watch::read(&api, is_wanted, put), join_all(pods));
    let has_argo = watched
        .iter()
        .flatten()
        .any(|it| it.served.group == "argoproj.io");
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

/// Asks the tools to end these objects, parents first. Returns how far each has stopped.
pub(crate) async fn stop(
    client: &DynamicClient,
    chaos: &ExistingChaos<'_>,
    targets: &[&ChaosObject<'_>],
    cause: &StopCause,
) -> Vec<StoppedObject> {
    let mut generations = BTreeMap::<usize, Vec<_>>::new();
    for target in targets {
        let request = Box::pin(stop_one(
            client,
            target.object,
            StopMethod::of(target),
            cause,
        ));
        let depth = chaos.lineage(target).count();
        generations.entry(depth).or_default().push(request);
    }
    let mut progress = Vec::new();
    for requests in generations.into_values() {
        let requests = futures::stream::iter(requests).buffered(MAX_CONCURRENT_REQUESTS);
        progress.extend(requests.collect::<Vec<_>>().await);
    }
    progress
}

async fn stop_one(
    client: &DynamicClient,
    object: &Object,
    method: StopMethod,
    cause: &StopCause,
) -> StoppedObject {
    if matches!(method, StopMethod::Manual { .. }) || method.is_requested(object) {
        return method.progress(object, None);
    }
    let it = object.reference();
    let mut result = client.patch(it, &method.patch(object, cause)).await;
    if method == StopMethod::Delete {
        // That patch only recorded the cause, so its failure must not keep the fault alive.
        let uid = object.uid().unwrap_or_default();
        result = client.delete(it, uid, None).await;
    }
    let error = match result {
        Ok(()) => {
            tracing::info!(object = %it, by = cause.by, reason = cause.reason, "requested stop of chaos object");
            None
        }
        Err(error) => Some(stop_error(&error)),
    };
    method.progress(object, error.as_ref())
}

fn stop_error(error: &ApiError) -> StopError {
    StopError {
        message: error.to_string(),
        // The next pass finds an object that is gone, or was replaced and so has another UID.
        is_permanent: error.is_permanent() && !error.is_not_found() && !error.has_code(422),
    }
}

/// Returns the objects that an EmergencyStop of this name has stopped and that are still stopped.
pub(crate) fn stopped_by(chaos: &ExistingChaos<'_>, stop: &str) -> Vec<StoppedObject> {
    let marked = chaos
        .iter()
        .filter(|it| it.object.annotation(STOPPED_BY_STOP) == Some(stop));
    let methods = marked.map(|it| (it.object, StopMethod::of(it)));
    let stopped = methods.filter(|(object, method)| method.is_requested(object));
    stopped
        .map(|(object, method)| method.progress(object, None))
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
                method.progress(found.object, None)
            }
            Some((found, _)) if found.is_active => continue,
            Some(_) => stopped("ended"),
            None if is_complete => stopped("no longer exists"),
            None => entry,
        });
    }
    current.sort_by_key(|it| (it.state, it.reference()));
    current
}
