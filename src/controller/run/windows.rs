//! Checks whether the windows of the policies allow a run. Shared by the tick controller and the
//! previews of future runs.

use jiff::Timestamp;

use crate::inventory::Inventory;
use crate::k8s::run_target;
use crate::policy::{self, Newcomer, PolicySet, Shut};
use crate::request::User;
use crate::run::sanctioned::Sanctioned;

/// Returns the closed windows that keep a run created by `account` from starting at `at`, worst
/// first: those that are closed for its target then, or that close before the run would end.
///
/// # Errors
/// Fails if the target is not in the cluster or the inventory is unavailable.
pub fn shut(
    (sanctioned, account): (&Sanctioned, &str),
    (inventory, policies): (&Inventory, &PolicySet),
    at: Timestamp,
) -> Result<Vec<Shut>, String> {
    let place = sanctioned.namespace.as_str();
    let group = run_target::find(&sanctioned.spec, place, inventory)?;
    let object = sanctioned.makes((place, &sanctioned.timetable.run_name(at)));
    let newcomer = Newcomer {
        object: &object,
        user: &User::named(account),
    };
    let when = (at, sanctioned.plan.longest());
    Ok(policy::shut(policies, newcomer, (inventory, group), when))
}
