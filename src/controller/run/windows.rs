//! Whether the windows of policies leave room for a run, by one piece of code for whoever makes runs of ticks and
//! for whoever looks ahead.

use jiff::Timestamp;

use crate::inventory::Inventory;
use crate::k8s::run_target;
use crate::policy::{self, Newcomer, PolicySet, Shut};
use crate::request::User;
use crate::run::sanctioned::Sanctioned;

/// What keeps a run of an experiment from beginning at an instant, the worst first: what is closed then to the
/// database or workload that it is aimed at, or closes before the run would be over. It is made by this account.
///
/// # Errors
/// When that is not in the cluster, or the cluster is not known; a phrase.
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
