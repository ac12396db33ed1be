//! Looks for the Secrets with which an experiment's probes log in. No cache holds Secrets.

use std::time::Duration;

use futures::future::join_all;
use k8s_openapi::api::core::v1::Secret;
use kube::{Api, Client};
use tokio::time::timeout;

use crate::base::object::Object;
use crate::model::inventory::Inventory;
use crate::run::logins;

const TIMEOUT: Duration = Duration::from_secs(1);

/// Warns of each Secret that does not exist. One that may not be read is left to the check of RBAC.
pub(crate) async fn missing(
    client: &Client,
    experiment: &Object,
    inventory: &Inventory,
) -> Vec<String> {
    let namespace = &experiment.reference().namespace;
    let api = &Api::<Secret>::namespaced(client.clone(), namespace);
    let is_name = |name: &String| {
        name.chars().all(|letter| letter.is_ascii_alphanumeric() || "-.".contains(letter))
    };
    let lookups = logins::secrets(experiment, inventory).into_iter().filter(is_name).map(|name| async move {
        let is_missing = matches!(timeout(TIMEOUT, api.get_metadata_opt(&name)).await, Ok(Ok(None)));
        is_missing.then(|| format!(
            "runs will be skipped until Secret {namespace}/{name} exists, with which a probe logs in; create it, or set the probe's credentialsSecret"
        ))
    });
    join_all(lookups).await.into_iter().flatten().collect()
}
