//! Keeps Chaos Mesh from applying the fault of a run that has ended. Rules that its daemon could not
//! apply stay in the objects of their pods, and take effect when the daemon returns.

use futures::future::try_join_all;
use serde_json::{Value, json};

use crate::base::object::{Object, ObjectRef};
use crate::chaos::PodRules;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient};
use crate::cluster::k8s::stored_runs::resource_version;
use crate::run::tool::chaos_mesh::{has_only_pending_rules, pending_rules};

/// Removes the rules of a chaos object that are not applied yet.
pub(super) async fn withdraw(client: &DynamicClient, chaos: &Object) -> Result<(), ApiError> {
    for (rules, patch) in removals(client, chaos).await? {
        client.patch(&rules, &patch).await?;
    }
    Ok(())
}

/// Whether a chaos object was never injected, and no longer can be.
pub(super) async fn are_withdrawn(client: &DynamicClient, chaos: &Object) -> bool {
    has_only_pending_rules(chaos) && removals(client, chaos).await.is_ok_and(|left| left.is_empty())
}

/// Returns each object that still has such rules, with the patch that removes them.
async fn removals(
    client: &DynamicClient,
    chaos: &Object,
) -> Result<Vec<(ObjectRef, Value)>, ApiError> {
    let pending = pending_rules(chaos);
    let found = try_join_all(pending.iter().map(|rules| client.find(rules))).await?;
    let removal = |rules: &Object| {
        let mut patch = PodRules::of(rules)?.removal(Some(chaos.reference()))?;
        patch["metadata"] = json!({"resourceVersion": resource_version(rules)});
        Some((rules.reference().clone(), patch))
    };
    Ok(found.iter().flatten().filter_map(removal).collect())
}
