//! The guard on updates: judges a request by what it leaves of each database.
//!
//! [`harms`] applies a request to a copy of the part of the world that it changes, and compares the databases before
//! and after: does each still serve, would its members start again, does it find its data, and do its backups go on?
//! `verdict` weighs the answers against the policies. The webhook and the gate on commits both call the two.

mod harm;
mod change;
mod version;
mod declared;
mod restart;
mod scale;
mod workload;
mod part;
mod operated;
mod resource;
mod successor;
mod restore;
mod support;
mod confirmation;
mod verdict;

use jiff::Timestamp;

use crate::base::gitops;
use crate::base::object::Object;
use crate::base::request::{Operation, Request};
use crate::chaos;
use crate::guard::judge::{Verdict, controller};
use crate::guard::policy::PolicySet;
use crate::model::inventory::Inventory;
use change::Change;

pub(crate) use confirmation::CONFIRM_UPDATE;
pub(crate) use declared::{declared_engine, declared_harms, is_release};
pub(crate) use harm::Harm;
pub(crate) use restart::RESTARTED_AT;
pub(crate) use verdict::{Author, Case};
pub(crate) use version::CONFIRM_VERSION;

/// Returns the ways in which a request leaves databases worse off.
pub(crate) fn harms(request: &Request, inventory: &Inventory) -> Vec<Harm> {
    let Some(change) = Change::of(request, inventory) else {
        return Vec::new();
    };
    let subject = &change.subject;
    let mut harms = match (subject.group.as_str(), subject.kind.as_str()) {
        ("", "Node") => support::of_node(&change),
        ("", "Pod") | ("policy", "Eviction") => support::of_pod(&change),
        ("batch", "CronJob") => support::of_cron_job(&change),
        _ if change.is_of_workload() => workload::harms(&change),
        (group, _) if group.contains('.') => resource::harms(&change),
        _ => Vec::new(),
    };
    harms.extend(successor::harm(&change));
    harms
}

/// Whether a change of this object can harm a database, judging by its kind.
pub(crate) fn may_harm(object: &Object) -> bool {
    let group = &object.reference().group;
    group == "apps"
        || object.is("batch", "CronJob")
        || group.contains('.') && !group.ends_with(".k8s.io")
}

/// Whether an inventory has a database that the object of a request belongs to.
pub(crate) fn concerns(request: &Request, inventory: &Inventory) -> bool {
    Change::of(request, inventory).is_some_and(|change| !change.databases().is_empty())
}

/// Judges a request that leaves a protected database worse off. Returns `None` for any other.
pub(crate) fn judge(
    inventory: &Inventory,
    policies: &PolicySet,
    request: &Request,
    now: Timestamp,
) -> Option<Verdict> {
    let mut harms = harms(request, inventory);
    // A repository shows neither claims nor backups, so only a request to a cluster is judged as a restore.
    if let Some(change) = Change::of(request, inventory) {
        harms.extend(restore::harms(&change, now));
    }

    if harms.is_empty() || is_by_controller(request, inventory, policies) {
        return None;
    }
    Case { request, inventory, policies, now, author: Author::Sender }.verdict(&harms)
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
