//! Creates EmergencyStops whose scope is one chaos object.

use serde_json::json;

use super::dynamic::DynamicClient;
use super::stored_runs::EMERGENCY_STOP;
use crate::api::policy::{GROUP, VERSION};
use crate::api::stop::ObjectScope;
use crate::base::object::{Object, ObjectRef};

/// Start of the name of such a stop.
pub(crate) const STOP: &str = "stop";

/// Maximum length of a reason in the CRD.
const MAX_REASON_BYTES: usize = 1_024;

/// Keeps chaos that is about to be deleted from starting again under its name. A failure must not
/// delay the end of the fault, so it is only logged.
pub(crate) async fn remember(client: &DynamicClient, object: &ObjectRef, reason: &str) {
    let reason = &reason[..reason.floor_char_boundary(MAX_REASON_BYTES)];
    if request(client, &stop_name(STOP, object), object, reason, false).await.is_none() {
        tracing::warn!(%object, "failed to create EmergencyStop for deleted chaos object");
    }
}

pub(crate) fn stop_name(prefix: &str, object: &ObjectRef) -> String {
    let parts = [prefix, &object.kind.to_lowercase(), &object.namespace, &object.name];
    let parts: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    parts.join(".")
}

/// Creates the request, or finds it. Returns `None` if the user may not, or if the CRD is too old: it would
/// drop the scope, and the stop would cover everything.
pub(crate) async fn request(
    client: &DynamicClient,
    name: &str,
    object: &ObjectRef,
    reason: &str,
    resume: bool,
) -> Option<Object> {
    let scope = ObjectScope {
        kind: format!("{}.{}", object.kind, object.group),
        namespace: object.namespace.clone(),
        name: object.name.clone(),
        resume,
    };
    let stop = json!({"apiVersion": format!("{GROUP}/{VERSION}"), "kind": EMERGENCY_STOP, "metadata": {"name": name},
        "spec": {"reason": reason, "scope": {"object": scope}}});
    let stop = Object::new(stop).ok()?;
    let has_scope =
        |stored: &Object| stored.value()["spec"]["scope"] == stop.value()["spec"]["scope"];
    match client.create(&stop, true).await {
        Ok(tried) if has_scope(&tried) => client.create(&stop, false).await.ok(),
        Err(error) if error.is_conflict() => {
            client.get(stop.reference()).await.ok()?.filter(has_scope)
        }
        Ok(_) | Err(_) => None,
    }
}
