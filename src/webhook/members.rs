//! Makes sure that a member is really down before its removal passes as a repair. Another replica of
//! firebreak may have seen it recover, and have let the next member go.

use std::sync::Arc;
use std::time::Duration;

use kube::Client;
use tokio::time::timeout;

use crate::admit::view::View;
use crate::inventory::{Inventory, PodId};
use crate::k8s::dynamic::{DynamicClient, named_ref};
use crate::object::ObjectRef;
use crate::request::{Operation, Request};

/// The webhooks for pods have one second.
const GET_TIMEOUT: Duration = Duration::from_millis(300);

/// Returns the member that a request removes, if the cache has it as not Ready.
pub(super) fn unready_target(request: &Request, inventory: &Inventory) -> Option<PodId> {
    let ObjectRef { kind, namespace, name, .. } = &request.target;
    if kind != "Eviction" && (kind != "Pod" || request.operation != Operation::Delete) {
        return None;
    }
    let id = inventory.find_pod(namespace, name)?;
    let pod = inventory.pod(id);
    (!pod.is_ready() && inventory.group(pod.group).database.is_some()).then_some(id)
}

/// Marks that member as healthy if it is Ready by now.
pub(super) async fn refresh(client: &Client, request: &Request, member: PodId, view: &mut View) {
    let mut current = request.old_object.clone();
    if current.is_none() {
        let pod = named_ref("", "v1", "Pod", &request.target.namespace, &request.target.name);
        let client = DynamicClient::new(client.clone());
        current = timeout(GET_TIMEOUT, client.get(&pod)).await.ok().and_then(Result::ok).flatten();
    }
    if current.is_some_and(|pod| pod.has_condition(&["Ready"]) && !pod.is_terminating()) {
        Arc::make_mut(&mut view.inventory).mark_healthy(&[member]);
    }
}
