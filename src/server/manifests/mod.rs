//! Generates the webhook configurations and RBAC manifests.
//!
//! `k8s::resources` is the single table of all kinds that are read or watched. `entries` lists the
//! requests that are intercepted and `conditions` filters them; `webhooks` is built from both.
//! `backups` is derived from the database kinds that support backup defaults, and `rbac` from the
//! watched kinds.

pub(crate) mod conditions;
pub mod entries;
pub mod webhooks;
mod identities;
mod hold;
pub mod backups;
pub(crate) mod data_guard;
mod update_guard;
pub mod rbac;
mod user_roles;

use serde_json::{Value, json};

pub(crate) use crate::api::installation::{NAME, PODS_GUARD_NAME};
use crate::base::gitops::SYNC_WAVE;

/// Namespace that firebreak runs in.
pub(crate) const NAMESPACE: &str = crate::admit::DEFAULT_NAMESPACE;

/// Returns the labels common to all of firebreak's objects.
fn labels() -> Value {
    json!({"app.kubernetes.io/name": NAME, "app.kubernetes.io/part-of": NAME})
}

/// Returns the annotations of the webhook configurations. Without this one, AKS excludes namespaces
/// labelled `control-plane` from the webhooks, and a user could add that label to bypass them.
fn annotations() -> Value {
    json!({"admissions.enforcer/disabled": "true", SYNC_WAVE.0: SYNC_WAVE.1})
}

/// Returns the metadata of a role or a binding.
fn metadata(name: &str) -> Value {
    json!({"name": name, "labels": labels(), "annotations": {SYNC_WAVE.0: SYNC_WAVE.1}})
}
