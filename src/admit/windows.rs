//! Checks whether the windows of the policies allow a run. Shared by the tick controller and the
//! previews of future runs.

use jiff::Timestamp;

use crate::base::request::User;
use crate::guard::policy::{self, ClosedWindow, PolicySet, Requester};
use crate::model::inventory::Inventory;
use crate::run::sanctioned::CompiledExperiment;
use crate::run::target;

/// Returns the closed windows that keep a run created by `account` from starting at `at`, worst
/// first: those that are closed for its target then, or that close before the run would end. The
/// windows of policies that only warn or audit count too.
///
/// # Errors
/// Fails if the target is not in the cluster or the inventory is unavailable.
pub(crate) fn closed_windows(
    sanctioned: &CompiledExperiment,
    account: &str,
    inventory: &Inventory,
    policies: &PolicySet,
    at: Timestamp,
) -> Result<Vec<ClosedWindow>, String> {
    let namespace = sanctioned.namespace.as_str();
    let group = target::find(&sanctioned.spec, namespace, inventory)?;
    if sanctioned.spec.restore().is_some() {
        return Ok(Vec::new());
    }
    let object = sanctioned.judged_object(namespace, &sanctioned.timetable.run_name(at));
    let requester = Requester { object: &object, user: &User::named(account) };
    let interval = (at, sanctioned.plan.max_duration());
    Ok(policy::closed_for(
        policy::Starter::Schedule,
        policies,
        requester,
        inventory,
        group,
        interval,
    ))
}
