//! The rule for deletions that applies to a database which no policy guards.

use std::sync::LazyLock;

use jiff::Timestamp;
use serde_json::json;

use crate::admit::{Context, admit};
use crate::api::policy::{GROUP, POLICY, VERSION};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::guard::deletion;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::{Enforcement, PolicySet};
use crate::model::inventory::Inventory;

/// The policy that applies if no other guards deletions.
static FALLBACK: LazyLock<PolicySet> = LazyLock::new(|| {
    let policy = Object::new(json!({
        "apiVersion": format!("{GROUP}/{VERSION}"), "kind": POLICY, "metadata": {"name": "default-deletions"},
        "spec": {"deletions": {"require": "Backup", "evenIfDataStays": false, "keepVolumes": false}},
    }));
    PolicySet::in_force(&policy)
});

/// Returns the verdict of the policies, or the denial of the fallback if they leave a database unguarded.
pub(super) fn judge_with_fallback(
    request: &Request,
    inventory: &Inventory,
    policies: &PolicySet,
    now: Timestamp,
) -> Verdict {
    let by = |policies| admit(Context::preview(inventory, policies), request, now);
    let verdict = by(if policies.guards_deletions() { policies } else { &FALLBACK });
    if verdict.decision == Decision::Deny || !is_unguarded(request, inventory, policies) {
        return verdict;
    }
    let by_fallback = by(&FALLBACK);
    if by_fallback.decision == Decision::Deny { by_fallback } else { verdict }
}

/// Whether a request affects the data of a database for which no policy denies deletions.
fn is_unguarded(request: &Request, inventory: &Inventory, policies: &PolicySet) -> bool {
    let inventory = deletion::inventory_for(request, inventory);
    deletion::losses(request, &inventory).iter().any(|loss| {
        let mut rules = policies.deletion_rules(loss.group, &inventory);
        rules.all(|(policy, _)| policy.deletion_enforcement() != Enforcement::Deny)
    })
}
