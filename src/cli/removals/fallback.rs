//! The rule for deletions that applies to a database which no policy guards.

use serde_json::json;

use crate::deletion;
use crate::inventory::Inventory;
use crate::object::Object;
use crate::policy::spec::{GROUP, POLICY, VERSION};
use crate::policy::{Enforcement, PolicySet};
use crate::request::Request;

/// Returns the policy that applies if no other guards deletions.
pub(super) fn fallback_policy(enforcement: Enforcement) -> PolicySet {
    let policy = Object::new(json!({
        "apiVersion": format!("{GROUP}/{VERSION}"), "kind": POLICY, "metadata": {"name": "default-deletions"},
        "spec": {"enforcement": format!("{enforcement:?}"), "deletions": {"require": "Backup"}},
    }));
    PolicySet::in_force(&policy)
}

/// Whether a request affects the data of a database for which no policy denies deletions.
pub(super) fn is_unguarded(request: &Request, inventory: &Inventory, policies: &PolicySet) -> bool {
    let inventory = deletion::inventory_for(request, inventory);
    deletion::losses(request, &inventory).iter().any(|loss| {
        let mut rules = policies.deletion_rules(loss.group, &inventory);
        rules.all(|(policy, _)| policy.deletion_enforcement() != Enforcement::Deny)
    })
}
