//! Computes the status of a DatabaseProfile.

use jiff::Timestamp;

use crate::api::common::condition::Condition;
use crate::api::profile::DatabaseProfileStatus;
use crate::base::object::Object;
use crate::guard::policy::profile_state;
use crate::model::inventory::Inventory;

/// Returns the new status of a profile, or `None` if it is unchanged or cannot be determined.
pub(super) fn changed_status(
    profile: &Object,
    inventory: &Inventory,
    now: Timestamp,
) -> Option<DatabaseProfileStatus> {
    if inventory.unavailable().is_some() {
        return None;
    }
    let before = profile.value().get("status").cloned().unwrap_or_default();
    let before: DatabaseProfileStatus = serde_json::from_value(before).unwrap_or_default();
    let state = profile_state(profile, inventory);
    let generation = profile.generation();
    let ready = Condition::with_status(
        "Ready",
        state.is_ready,
        state.reason,
        &state.message,
        generation,
        now,
    );
    let after = DatabaseProfileStatus {
        observed_generation: generation,
        databases: u32::try_from(state.databases).ok(),
        conditions: vec![ready.preserve_transition_time(&before.conditions)],
    };
    (after != before).then_some(after)
}
