//! Judges a fault in effect again after the policies that allowed it have changed.

use std::borrow::Cow;

use jiff::Timestamp;

use super::native_fault::NativeFault;
use super::reservation::ledger_object;
use crate::admit::view::View;
use crate::api::experiment::status::RunPhase;
use crate::api::reason_traits::DependsOn;
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::guard::judge::judge_again;
use crate::guard::policy::{Enforcement, PolicySet, Reason};

/// Returns the hash that identifies a policy set in the status of a run.
pub(super) fn policy_set_hash(policies: &PolicySet) -> String {
    format!("{:016x}", policies.edition())
}

/// Returns a message if the current policies deny the run's fault. Returns `None` if the violation
/// may already have existed when the fault was allowed, and while the policies or the inventory are
/// unavailable.
pub(super) fn current_denial(
    loaded: &LoadedRun,
    view: &View,
    account: &str,
    now: Timestamp,
) -> Option<String> {
    let status = &loaded.run.status;
    let live = [RunPhase::Injecting, RunPhase::Active].contains(&status.phase);
    let before = status.policies.as_ref()?;
    if !live || *before == policy_set_hash(&view.policies) || !view.policies.broken().is_empty() {
        return None;
    }
    // A native fault is judged through its stand-in, so the object created for it must not be
    // counted a second time.
    let chaos_object = status.chaos_object.as_ref();
    let chaos_object = chaos_object.and_then(|it| Object::new(it.object.clone()).ok());
    let full_inventory = Cow::Borrowed(&*view.inventory);
    let inventory_without =
        chaos_object.map_or(full_inventory, |chaos_object| view.inventory.without(&chaos_object));
    let request = Request::create(ledger_object(loaded)?, User::named(account));
    let fault = NativeFault::pinned(loaded, account);
    let denied = |at: Timestamp| {
        let mut verdict = judge_again(&inventory_without, &view.policies, &request, at);
        if let Some(fault) = &fault {
            verdict.set_violations(fault.violations(&inventory_without, &view.policies, at));
        }
        let mut denying = verdict.enforced(Enforcement::Deny);
        let violation =
            denying.find(|it| !it.reason.needs_no_policy() && !is_transient(it.reason))?;
        let policy = &violation.policy;
        let reason = violation.reason_name();
        Some(format!("policy {policy} now denies the fault: {reason}, {}", violation.message))
    };
    // Judge at the injection time too: an exemption must last as long as the fault, whose end was
    // fixed when it started.
    denied(status.asked_at.map_or(now, |it| it.0))?;
    denied(now)
}

/// Whether the fault itself, or the passing of time, can cause a violation. Each window specifies
/// separately whether it ends running faults.
fn is_transient(code: Reason) -> bool {
    matches!(code.traits().depends_on, DependsOn::Conditions | DependsOn::Time)
}
