//! The webhook configurations of an installation, and the mark of one that an administrator has lifted.

use kube::api::{ApiResource, DynamicObject, GroupVersionKind};
use kube::{Api, Client};
use serde_json::Value;

use crate::base::advice::{Command, command};
use crate::cluster::k8s::dynamic::with_timeout;
use crate::server::manifests::{NAME, PODS_GUARD_NAME, data_guard};

const VALIDATING: &str = "ValidatingWebhookConfiguration";
const MUTATING: &str = "MutatingWebhookConfiguration";

/// Kind and name of every configuration that an installation can have.
pub(crate) const CONFIGURATIONS: [(&str, &str); 5] = [
    (VALIDATING, NAME),
    (VALIDATING, PODS_GUARD_NAME),
    (VALIDATING, data_guard::NAME),
    (MUTATING, NAME),
    (MUTATING, data_guard::NAME),
];

/// Name of the match condition that no request meets. Conditions are merged by name, so applying the
/// manifests again leaves it in place.
pub(crate) const LIFTED: &str = "lifted-by-an-administrator";
pub(crate) fn restore_command() -> Command {
    command!("firebreak exempt --webhooks restore")
}

pub(crate) fn api(client: &Client, kind: &str) -> Api<DynamicObject> {
    let kind = GroupVersionKind::gvk("admissionregistration.k8s.io", "v1", kind);
    Api::all_with(client.clone(), &ApiResource::from_gvk(&kind))
}

pub(crate) fn webhooks(configuration: &DynamicObject) -> impl Iterator<Item = &Value> {
    configuration.data["webhooks"].as_array().into_iter().flatten()
}

pub(crate) fn is_lifted(webhook: &Value) -> bool {
    let mut conditions = webhook["matchConditions"].as_array().into_iter().flatten();
    conditions.any(|condition| condition["name"] == LIFTED)
}

/// Whether the webhooks are known to be lifted.
pub(crate) async fn are_lifted(client: &Client) -> bool {
    let stored = with_timeout(api(client, VALIDATING).get(NAME)).await;
    stored.is_ok_and(|stored| webhooks(&stored).any(is_lifted))
}
