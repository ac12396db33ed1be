//! The guard on updates: judges a request by what it leaves of each database.
//!
//! [`harms`] applies a request to a copy of the part of the world that it changes, and compares the databases before
//! and after: does each still serve, would its members start again, does it find its data, and do its backups go on?
//! `fields` accounts for every changed field, so that one which none of that covers is named. `verdict` weighs the
//! answers against the policies. The webhook and the gate on commits both call the two.

mod harm;
mod change;
mod version;
mod image;
mod declared;
mod fields;
mod field_harms;
mod restart;
mod scale;
mod rollout;
mod departures;
mod autoscaler;
mod workload;
mod part;
mod standbys;
mod operated;
mod stores;
mod retention;
mod resource;
mod successor;
mod adoption;
mod clients;
mod restore;
mod support;
mod confirmation;
mod verdict;

use jiff::Timestamp;

use crate::base::gitops;
use crate::base::object::Object;
use crate::base::request::{Operation, Request};
use crate::chaos;
use crate::guard::case::Case;
use crate::guard::judge::{Pass, Verdict, controller};
use crate::guard::members::ToReserve;
use crate::guard::policy::PolicySet;
use crate::model::inventory::Inventory;
use change::Change;
use confirmation::Confirmations;
use harm::Weight;

pub(crate) use adoption::{as_update, handover};
pub(crate) use confirmation::CONFIRM_UPDATE;
pub(crate) use declared::{
    alone, backups_without_secret, declared_engine, declared_harms, is_release,
};
pub(crate) use harm::Harm;
pub(crate) use part::{are_linked, spec_names};
pub(crate) use restart::RESTARTED_AT;
pub(crate) use retention::lowered_retention;
pub(crate) use version::CONFIRM_VERSION;

/// Returns the ways in which a request leaves databases worse off.
pub(crate) fn harms(request: &Request, inventory: &Inventory) -> Vec<Harm> {
    Change::of(request, inventory).map_or_else(Vec::new, |change| effects(&change).0)
}

/// Returns the annotations that an update needs in order to pass, and does not have.
pub(crate) fn missing_confirmations(case: Case<'_>) -> Vec<(&'static str, String)> {
    let mut harms = harms(case.request, case.inventory);
    let confirmations =
        Confirmations { case, database: harms.iter().find_map(|harm| harm.database) };

    harms.retain(|harm| matches!(harm.weight, Weight::Surprise(_)) && !confirmations.cover(harm));
    confirmations.needed_for(harms.iter())
}

/// Returns the harms of a change, and what it takes even if it has none.
fn effects(change: &Change<'_>) -> (Vec<Harm>, ToReserve) {
    let mut to_reserve = ToReserve { departures: departures::of(change), archives: Vec::new() };
    let mut harms = departures::harms(change, &to_reserve.departures);

    let subject = &change.subject;
    harms.extend(match (subject.group.as_str(), subject.kind.as_str()) {
        ("", "Node") => support::of_node(change),
        ("", "Pod") | ("policy", "Eviction") => support::of_pod(change),
        ("", "Service") => clients::of_service(change),
        ("batch", "CronJob") => support::of_cron_job(change),
        autoscaler::KIND => autoscaler::harms(change),
        _ if change.is_of_workload() => workload::harms(change),
        (group, _) if group.contains('.') => resource::harms(change, &mut to_reserve.archives),
        _ => Vec::new(),
    });
    harms.extend(successor::harm(change));
    harms.extend(adoption::harms(change));

    // A stale cache lacks the newest databases, but the request itself shows a new version or another volume.
    if change.inventory.stale_for().is_some()
        && change.is_of_workload()
        && change.databases().is_empty()
        && let Some((old, new)) = change.versions()
    {
        harms.extend(declared_harms((old, &declared::alone(old)), (new, &declared::alone(new))));
    }

    // No other request competes for a lone member.
    to_reserve.departures.retain(|departure| change.inventory.group(departure.database).size > 1);
    (harms, to_reserve)
}

/// Whether a change of this object can harm a database, judging by its kind.
pub(crate) fn may_harm(object: &Object) -> bool {
    let group = &object.reference().group;
    group == "apps"
        || object.is("", "Service")
        || object.is("batch", "CronJob")
        || object.is(autoscaler::KIND.0, autoscaler::KIND.1)
        || group.contains('.') && !group.ends_with(".k8s.io")
}

/// Whether an inventory has a database that the object of a request belongs to.
pub(crate) fn concerns(request: &Request, inventory: &Inventory) -> bool {
    Change::of(request, inventory).is_some_and(|change| !change.databases().is_empty())
}

/// Returns the verdict on a request that updates a database or leaves a protected one worse off, and what any request must reserve.
pub(crate) fn judge(
    inventory: &Inventory,
    policies: &PolicySet,
    request: &Request,
    now: Timestamp,
) -> (Option<Verdict>, ToReserve) {
    let Some(change) = Change::of(request, inventory) else {
        return (None, ToReserve::default());
    };

    let (mut harms, to_reserve) = effects(&change);
    // A repository shows neither claims nor backups, so only a request to a cluster is judged as a restore.
    harms.extend(restore::harms(&change, now));

    let is_compared = change.versions().is_some() && !change.databases().is_empty();
    let has_effect = !harms.is_empty() || !to_reserve.is_empty();
    if has_effect && is_by_controller(request, inventory, policies) {
        return (None, ToReserve::default());
    }

    if harms.is_empty() && is_compared {
        return (Some(Verdict::passed(request, Pass::HARMLESS_UPDATE)), to_reserve);
    }
    (Case::of_request(request, inventory, policies, now).verdict_on_harms(&harms), to_reserve)
}

/// Whether the sender carries out what was judged before, or knows more about the database than firebreak.
fn is_by_controller(request: &Request, inventory: &Inventory, policies: &PolicySet) -> bool {
    let user = &request.user;
    // A sync sends what a person has written.
    if gitops::is_controller(&user.name) {
        return false;
    }
    let referenced = inventory.referenced_objects();
    let is_account = user.as_service_account().is_some();
    let manages_nodes = || {
        chaos::is_autoscaler(user, referenced)
            || controller::is_long_running(user, inventory)
            || !is_account && user.name.starts_with("system:") && user.name != "system:admin"
    };
    // An operator that is not recognized must still be able to manage what it owns.
    let written = request.object.as_ref().or(request.old_object.as_ref());
    let is_owned =
        written.is_some_and(|object| object.controller().is_some()) && request.target.kind != "Pod";
    let mut live_chaos = inventory.active().iter().map(|active| &active.experiment.object);
    chaos::is_system_account(user)
        || is_account && is_owned
        || request.operation == Operation::Delete
            && request.target.kind == "Node"
            && manages_nodes()
        || policies.trust().is_tool(user)
        || live_chaos.any(|engine| chaos::is_account_of_engine(user, engine, referenced))
        || controller::is_operator(request, inventory, policies)
}
