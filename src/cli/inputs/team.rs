//! Finds out whether a user may read only a namespace, and reads the denials of that namespace.

use kube::Client;
use kube::api::ListParams;
use kube::core::Request;
use serde_json::Value;

use super::lookup;
use crate::api::history::{DenialRecord, HistoryPageSpec};
use crate::base::object::ObjectRef;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient, kind_ref, with_timeout};
use crate::cluster::k8s::stored_runs::firebreak_ref;
use crate::run::sanctioned::RUN_KIND;

/// The gap in records that are read without HistoryPages.
pub(crate) const HISTORY_GAP: &str = "the history was not read: denials come from Events, which usually expire after an hour, and pruned runs are missing; to read it, ask for the ClusterRole firebreak-console";

/// Describes what is missing if only one namespace is read.
pub(crate) fn gap(namespace: &str) -> String {
    format!(
        "only namespace {namespace} was read: policies, Exemptions, custom DatabaseProfiles, nodes, and chaos, backups and restores in other namespaces are unknown"
    )
}

/// Returns the `requested` namespace, or else that of the context, if the user may read it but not the
/// cluster. Unless one is requested, a user who may list all pods or all runs still gets all namespaces.
pub(crate) async fn namespace(client: &Client, requested: Option<&str>) -> Option<String> {
    let second = match requested {
        Some(_) => kind_ref("", "v1", "Node", ""),
        None => firebreak_ref(RUN_KIND, "", ""),
    };
    let pods = |namespace: &str| kind_ref("", "v1", "Pod", namespace);
    let results = tokio::join!(try_list(client, pods("")), try_list(client, second));
    let forbidden =
        <[_; 2]>::from(results).map(|result| result.is_err_and(|error| error.has_code(403)));
    let is_limited = forbidden == [true; 2] || requested.is_some() && forbidden.contains(&true);
    let namespace = requested.unwrap_or(client.default_namespace());
    (is_limited && try_list(client, pods(namespace)).await.is_ok()).then(|| namespace.to_owned())
}

/// Returns that namespace if the user may list its runs, but not those of all namespaces. The role
/// `firebreak-viewer` shows a team all pods, and must not take its own runs and denials away.
pub(crate) async fn namespace_of_runs(client: &Client, requested: Option<&str>) -> Option<String> {
    if let Some(team) = Box::pin(namespace(client, requested)).await {
        return Some(team);
    }
    let all = try_list(client, firebreak_ref(RUN_KIND, "", "")).await;
    if !all.is_err_and(|error| error.has_code(403)) {
        return None;
    }
    let namespace = requested.unwrap_or(client.default_namespace());
    let own = try_list(client, firebreak_ref(RUN_KIND, namespace, "")).await;
    own.is_ok().then(|| namespace.to_owned())
}

async fn try_list(client: &Client, kind: ObjectRef) -> Result<(), ApiError> {
    let api = DynamicClient::new(client.clone()).api(&kind)?;
    with_timeout(api.list(&ListParams::default().limit(1))).await.map(drop)
}

/// Reads the denials of a namespace from its Events, because a HistoryPage holds those of all teams.
pub(crate) async fn denials(client: &Client, namespace: &str) -> anyhow::Result<HistoryPageSpec> {
    let params = ListParams::default().fields("reportingComponent=firebreak.dev/guard");
    let request = Request::new(format!("/api/v1/namespaces/{namespace}/events")).list(&params)?;
    let list: Value = lookup::with_timeout(client.request(request)).await?;
    let events = list["items"].as_array().into_iter().flatten();
    let mut page = HistoryPageSpec::default();
    for denial in events.filter_map(DenialRecord::from_event) {
        page.add_denial(denial);
    }
    Ok(page)
}
