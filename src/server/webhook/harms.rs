//! The part of the guard on updates that talks to the API server. It reads what no watch delivers, or not in time.

use std::sync::Arc;
use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use k8s_openapi::api::core::v1::Node;
use kube::api::ListParams;
use kube::{Api, Client};

use super::deadline::within;
use crate::admit::view::View;
use crate::base::object::Object;
use crate::base::request::{Operation, Request};
use crate::cluster::k8s::database_records::{NAMESPACE_LABEL, page};
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient};
use crate::cluster::k8s::stored_runs::firebreak_ref;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::Reason;
use crate::model::inventory::{Inventory, PodId};
use crate::run::history::{DELETIONS, HISTORY_PAGE, page_name};

/// The webhook for workloads has one second.
const READ_TIMEOUT: Duration = Duration::from_millis(600);

/// Returns a view that has what the verdict on a request may have lacked, if it may have.
pub(super) async fn completed_view(
    client: &Client,
    request: &Request,
    verdict: &Verdict,
    view: &View,
) -> Option<View> {
    let is_successor =
        verdict.violations.iter().any(|violation| violation.reason == Reason::EmptySuccessor);
    let deletes_node = request.operation == Operation::Delete && request.target.kind == "Node";
    let inventory = if is_successor {
        within(READ_TIMEOUT, with_history(client, &request.target.namespace, &view.inventory))
            .await
            .ok()??
    } else if deletes_node && verdict.decision != Decision::Deny {
        within(READ_TIMEOUT, without_deleted_nodes(client, &request.target.name, &view.inventory))
            .await
            .ok()??
    } else {
        return None;
    };
    Some(View { inventory: Arc::new(inventory), policies: Arc::clone(&view.policies) })
}

/// Adds the records of the databases of a namespace, and of the deletions that have released its kept volumes.
async fn with_history(
    client: &Client,
    namespace: &str,
    inventory: &Inventory,
) -> Option<Inventory> {
    let client = DynamicClient::new(client.clone());
    let selector = format!("{NAMESPACE_LABEL}={namespace}");
    let mut pages: Vec<Object> =
        client.list(&page(""), &selector, Consistency::Cached).await.ok()?;
    // A deletion just before midnight releases its volumes on the next day.
    let with_day_before =
        |time: Timestamp| [Some(time), time.checked_sub(SignedDuration::from_hours(24)).ok()];
    let released = inventory.kept_volumes_in(namespace).filter_map(|volume| volume.since);
    let mut names: Vec<String> = released
        .flat_map(with_day_before)
        .flatten()
        .map(|time| page_name(DELETIONS, time))
        .collect();
    names.sort();
    names.dedup();
    for name in names {
        pages.extend(client.list_one(&firebreak_ref(HISTORY_PAGE, "", &name)).await.ok()?);
    }
    Some(inventory.clone().with_history(&pages))
}

/// `kubectl delete nodes` sends the next request before a watch has reported the last one.
async fn without_deleted_nodes(
    client: &Client,
    node: &str,
    inventory: &Inventory,
) -> Option<Inventory> {
    let databases =
        inventory.groups().map(|(_, group)| group).filter(|group| group.database.is_some());
    let on_node = databases.filter(|group| {
        group.members.iter().any(|member| inventory.pod(*member).node_name == node)
    });
    let mut members: Vec<PodId> = on_node.flat_map(|group| group.members.clone()).collect();
    if members.is_empty() {
        return None;
    }
    let nodes =
        Api::<Node>::all(client.clone()).list_metadata(&ListParams::default()).await.ok()?.items;
    members.retain(|member| {
        let name = inventory.pod(*member).node_name.as_str();
        nodes.iter().all(|node| node.metadata.name.as_deref() != Some(name))
    });
    let mut current = inventory.clone();
    current.mark_unhealthy(&members);
    Some(current)
}
