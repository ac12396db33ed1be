//! Makes sure that the cache has the present pod of a member before its removal or its edit is judged. Otherwise it
//! would pass as a repair, while another replica has seen the member recover and lets the next one go.

use std::time::Duration;

use jiff::Timestamp;
use kube::Client;
use serde_json::json;
use tokio::time::timeout_at;

use super::deadline::end_of;
use crate::admit::view::View;
use crate::base::object::{Object, ObjectRef};
use crate::base::request::{Operation, Request};
use crate::cluster::k8s::dynamic::{DynamicClient, named_ref};
use crate::cluster::k8s::view::ViewSource;
use crate::model::assessment::{Health, age_of};
use crate::model::inventory::{Inventory, Pod};

/// The webhooks for pods have one second.
const CATCH_UP_TIMEOUT: Duration = Duration::from_millis(400);

/// Time in which a new pod is taken to be starting. One that is down for longer needs a repair.
const START_PERIOD: Duration = Duration::from_mins(1);

pub(super) const NOT_CACHED: &str =
    "firebreak has not seen this member become Ready yet; retry in a few seconds";

/// Whether a request removes or edits a member, or an unknown pod where a database lacks a member.
pub(super) fn may_remove_member(request: &Request, inventory: &Inventory) -> bool {
    let ObjectRef { kind, namespace, name, .. } = &request.target;
    if kind != "Eviction" && (kind != "Pod" || !removes_or_edits(request)) {
        return false;
    }
    match inventory.find_pod(namespace, name) {
        Some(id) => inventory.group(inventory.pod(id).group).database.is_some(),
        None => inventory
            .groups_in(namespace)
            .any(|(_, group)| Health::of(inventory, group).is_some_and(Health::lacks_members)),
    }
}

fn removes_or_edits(request: &Request) -> bool {
    match (&request.old_object, &request.object) {
        (Some(old), Some(new)) => {
            old.value()["spec"]["containers"] != new.value()["spec"]["containers"]
        }
        _ => request.operation == Operation::Delete,
    }
}

/// Replaces `view` with one that has the pod as Ready, if it is. If none comes in time, returns the same
/// request for another member, whose verdict shows whether the database can spare one more.
pub(super) async fn catch_up(
    client: &Client,
    views: &dyn ViewSource,
    request: &Request,
    view: &mut View,
    now: Timestamp,
) -> Option<Request> {
    let deadline = end_of(CATCH_UP_TIMEOUT);
    let current = if let Some(pod) = &request.old_object {
        pod.clone()
    } else {
        let pod = named_ref("", "v1", "Pod", &request.target.namespace, &request.target.name);
        match timeout_at(deadline, DynamicClient::new(client.clone()).get(&pod)).await {
            Ok(Ok(current)) => current?,
            // The watches of a slow API server are behind too.
            Ok(Err(_)) | Err(_) => return for_member_beside_new_pod(request, &view.inventory, now),
        }
    };
    let mut changes = views.changes();
    loop {
        *view = views.view(now);
        if !view.inventory.lacks_ready_pod(&current) {
            return None;
        }
        if timeout_at(deadline, changes.next()).await.is_err() {
            return for_other_member(request, &current, &view.inventory);
        }
    }
}

fn for_other_member(request: &Request, pod: &Object, inventory: &Inventory) -> Option<Request> {
    let (owner_kind, owner_name) = pod.controller()?;
    let ObjectRef { namespace, name, .. } = pod.reference();
    let cached_group = inventory.find_pod(namespace, name).map(|id| inventory.pod(id).group);
    // Some operators give each member its own StatefulSet, which they name after the database.
    let is_related = |member: &Pod| match (cached_group, &member.owner) {
        (Some(group), _) => member.group == group,
        (None, Some(owner)) => {
            owner.kind == owner_kind
                && (owner.name == owner_name
                    || owner_name.starts_with(inventory.group(member.group).name.as_str()))
        }
        (None, None) => false,
    };
    let other = inventory
        .groups_in(namespace)
        .filter_map(|(_, group)| {
            Health::of(inventory, group).filter(|health| health.lacks_members())
        })
        .flat_map(Health::members_up)
        .map(|id| inventory.pod(id))
        .find(|member| is_related(member))?;
    Some(renamed(request, other))
}

/// Returns the same request for another member, if the pod cannot be read and may have become Ready unseen.
fn for_member_beside_new_pod(
    request: &Request,
    inventory: &Inventory,
    now: Timestamp,
) -> Option<Request> {
    let ObjectRef { namespace, name, .. } = &request.target;
    let group = if let Some(id) = inventory.find_pod(namespace, name) {
        let pod = inventory.pod(id);
        let is_new = pod.created.is_some_and(|created| age_of(created, now) < Some(START_PERIOD));
        if pod.healthy || !is_new && !pod.terminating {
            return None;
        }
        inventory.group(pod.group)
    } else {
        let mut groups = inventory.groups_in(namespace).map(|(_, group)| group);
        groups.find(|group| {
            group.database.is_some() && name.starts_with(&format!("{}-", group.name))
        })?
    };
    let other = Health::of(inventory, group)?.members_up().next()?;
    Some(renamed(request, inventory.pod(other)))
}

fn renamed(request: &Request, other: &Pod) -> Request {
    let rename = |object: &Object| {
        let mut value = object.value().clone();
        value["metadata"]["name"] = json!(other.name.as_str());
        Object::new(value).ok()
    };
    Request {
        target: ObjectRef { name: other.name.to_string(), ..request.target.clone() },
        object: request.object.as_ref().and_then(rename),
        old_object: request.old_object.as_ref().and_then(rename),
        ..request.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::request::User;
    use crate::model::inventory::Origin;

    fn pod(owner: &str, ordinal: u32, created: &str) -> Object {
        Object::new(json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"namespace": "votes", "name": format!("{owner}-{ordinal}"), "creationTimestamp": created,
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": owner, "controller": true}]},
            "spec": {"nodeName": "n1"},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}))
        .unwrap()
    }

    #[test]
    fn member_that_the_cache_lacks_is_judged_by_another() {
        let earlier = "2026-11-24T10:00:00Z";
        let later = "2026-11-24T10:00:01Z";
        let workload = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "spec": {"replicas": 3},
            "metadata": {"namespace": "votes", "name": "etcd", "annotations": {"firebreak.dev/database": "etcd"}}});
        let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"}});
        let objects = [
            Object::new(workload).unwrap(),
            Object::new(node).unwrap(),
            pod("etcd", 1, earlier),
            pod("etcd", 2, earlier),
        ];
        let inventory = Inventory::from_objects(&objects, Origin::Recorded);
        assert!(!inventory.lacks_ready_pod(&pod("etcd", 1, earlier)));
        assert!(inventory.lacks_ready_pod(&pod("etcd", 1, later)));
        for (owner, expected) in [("etcd", Some("etcd-1")), ("web", None)] {
            let new = pod(owner, 0, later);
            let request = Request {
                operation: Operation::Delete,
                ..Request::create(new.clone(), User::default())
            };
            assert!(may_remove_member(&request, &inventory) && inventory.lacks_ready_pod(&new));
            let other = for_other_member(&request, &new, &inventory);
            assert_eq!(other.map(|other| other.target.name).as_deref(), expected);
        }
    }
}
