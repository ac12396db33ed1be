//! Reads one namespace as if it were the cluster, for users who have only a RoleBinding.

use std::sync::LazyLock;

use http::{Method, Request, Response};
use kube::Client;
use kube::client::Body;
use serde_json::Value;

use super::requests::percent_encode;
use crate::api::policy::GROUP;
use crate::cluster::k8s::resources::{ANY, Resource, Scope, resources};
use crate::model::inventory::watched_group_kinds;

/// The resources that a team reads in its namespace. Like the ClusterRole `view`, they leave out RBAC.
pub(crate) static TEAM_RESOURCES: LazyLock<Vec<Resource>> = LazyLock::new(|| {
    let unwatched =
        [(GROUP, "ExperimentRun"), (GROUP, "SanctionedExperiment"), ("argoproj.io", "Workflow")];
    let kinds: Vec<_> = watched_group_kinds().chain(unwatched).collect();
    resources()
        .filter(|row| row.scope == Scope::Namespaced && row.group != "rbac.authorization.k8s.io")
        .filter(|row| kinds.contains(&(row.group, row.kind)) || kinds.contains(&(row.group, ANY)))
        .collect()
});

/// Returns a client that discovers only [`TEAM_RESOURCES`], and lists and watches them only in
/// `namespace`. Policies then seem not to exist, so no verdict may be computed from what it reads.
pub(crate) fn namespaced_client(inner: Client, namespace: &str) -> Client {
    let segment = percent_encode(namespace);
    let service = tower::service_fn(move |request| send(inner.clone(), segment.clone(), request));
    Client::new(service, namespace)
}

async fn send(
    client: Client,
    namespace: String,
    mut request: Request<Body>,
) -> Result<Response<Body>, tower::BoxError> {
    let uri = request.uri().clone();
    let segments: Vec<&str> = uri.path().split('/').skip(1).collect();
    let (group, rest) = match (request.method(), segments.as_slice()) {
        (&Method::GET, ["api", _, rest @ ..]) => ("", rest),
        (&Method::GET, ["apis", group, _, rest @ ..]) => (*group, rest),
        _ => return Ok(client.send(request).await?),
    };
    if let [plural] = rest
        && is_team_resource(group, plural)
    {
        let prefix = uri.path().strip_suffix(*plural).unwrap_or_default();
        let query = uri.query().unwrap_or_default();
        *request.uri_mut() = format!("{prefix}namespaces/{namespace}/{plural}?{query}").parse()?;
    }
    let response = client.send(request).await?;
    if !rest.is_empty() || !response.status().is_success() {
        return Ok(response);
    }
    let mut discovery: Value =
        serde_json::from_slice(&response.into_body().collect_bytes().await?)?;
    if let Some(Value::Array(served)) = discovery.get_mut("resources") {
        served.retain(|resource| {
            is_team_resource(group, resource["name"].as_str().unwrap_or_default())
        });
    }
    Ok(Response::new(discovery.to_string().into_bytes().into()))
}

fn is_team_resource(group: &str, plural: &str) -> bool {
    TEAM_RESOURCES.iter().any(|row| row.group == group && row.plural == plural)
}
