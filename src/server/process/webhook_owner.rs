//! Makes firebreak's namespace the owner of its webhook configurations. One that outlives the pods would reject chaos
//! and policies for good, and neither Helm nor kubectl knows the UID of a namespace that it has yet to create.

use std::time::Duration;

use kube::api::{DynamicObject, Patch};
use kube::{Client, ResourceExt as _};
use serde_json::json;
use tokio::time::sleep;

use super::webhook_configurations::{CONFIGURATIONS, api, webhooks};
use crate::base::object::ObjectRef;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient, kind_ref, patch_params, with_timeout};
use crate::server::controller::leader::{LeaderTask, task};

/// The configurations are applied after the Deployment, so the first passes follow each other quickly.
const FIRST_INTERVAL: Duration = Duration::from_secs(5);
const MAX_INTERVAL: Duration = Duration::from_mins(10);

pub(super) fn leader_task(client: &Client, namespace: &str) -> LeaderTask {
    task((client.clone(), namespace.to_owned()), |(client, namespace)| async move {
        let mut interval = FIRST_INTERVAL;
        loop {
            for (kind, name) in CONFIGURATIONS {
                if let Err(error) = Box::pin(adopt(&client, kind, name, &namespace)).await {
                    tracing::info!(%error, name, "failed to set the owner of a webhook configuration");
                }
            }
            sleep(interval).await;
            interval = MAX_INTERVAL.min(interval * 12);
        }
    })
}

async fn adopt(client: &Client, kind: &str, name: &str, namespace: &str) -> Result<(), ApiError> {
    let configurations = api(client, kind);
    let stored = with_timeout(configurations.get_opt(name)).await?;
    if !stored.is_some_and(|stored| needs_owner(&stored, namespace)) {
        return Ok(());
    }
    let owner = ObjectRef { name: namespace.to_owned(), ..kind_ref("", "v1", "Namespace", "") };
    let Some(owner) = DynamicClient::new(client.clone()).list_one(&owner).await? else {
        return Ok(());
    };
    let patch = json!({"metadata": {"ownerReferences": [
        {"apiVersion": "v1", "kind": "Namespace", "name": namespace, "uid": owner.uid()},
    ]}});
    with_timeout(configurations.patch(name, &patch_params(), &Patch::Merge(patch))).await.map(drop)
}

/// Argo CD does not prune an object that has an owner, so its configurations get none.
fn needs_owner(configuration: &DynamicObject, namespace: &str) -> bool {
    let mut managers = configuration.managed_fields().iter().flat_map(|entry| &entry.manager);
    configuration.owner_references().is_empty()
        && !managers.any(|manager| manager.starts_with("argocd"))
        && webhooks(configuration)
            .any(|webhook| webhook["clientConfig"]["service"]["namespace"] == namespace)
}
