//! Judges a fault in effect again after the policies that allowed it have changed.

use std::borrow::Cow;

use jiff::Timestamp;

use super::deed::Deed;
use super::reservation::held;
use crate::judge::judge_again;
use crate::k8s::stored_runs::Open;
use crate::k8s::view::View;
use crate::object::Object;
use crate::policy::{Enforcement, PolicySet, Reason};
use crate::request::{Request, User};
use crate::run::spec::status::PhaseWord;

/// Violations that the fault itself, or the passing of time, can cause. Each window specifies
/// separately whether it ends running faults.
const PASSING: [Reason; 8] = [
    Reason::DatabaseUnhealthy,
    Reason::ReplicationLagExceeded,
    Reason::BackupStale,
    Reason::BackupUnknown,
    Reason::IntervalTooShort,
    Reason::NoTarget,
    Reason::OutsideWindow,
    Reason::Blackout,
];

/// Returns the hash that identifies a policy set in the status of a run.
pub(super) fn edition(policies: &PolicySet) -> String {
    format!("{:016x}", policies.edition())
}

/// Returns a message if the current policies deny the run's fault. Returns `None` if the violation
/// may already have existed when the fault was allowed, and while the policies or the inventory are
/// unavailable.
pub(super) fn forbidden(open: &Open, view: &View, account: &str, now: Timestamp) -> Option<String> {
    let status = &open.run.status;
    let live = [PhaseWord::Injecting, PhaseWord::Active].contains(&status.phase);
    let before = status.policies.as_ref()?;
    if !live || *before == edition(&view.policies) || !view.policies.broken().is_empty() {
        return None;
    }
    // A native fault is judged through its stand-in, so the object created for it must not be
    // counted a second time.
    let made = status.chaos_object.as_ref();
    let made = made.and_then(|it| Object::new(it.object.clone()).ok());
    let whole = Cow::Borrowed(&*view.inventory);
    let beside = made.map_or(whole, |made| view.inventory.without(&made));
    let request = Request::create(held(open)?, User::named(account));
    let deed = Deed::pinned(open, account);
    let denied = |at: Timestamp| {
        let mut verdict = judge_again(&beside, &view.policies, &request, at);
        if let Some(deed) = &deed {
            verdict.judged_as(deed.violations((&beside, &view.policies), at));
        }
        let mut denying = verdict.counting(Enforcement::Deny);
        let changed =
            denying.find(|it| !it.reason.needs_no_policy() && !PASSING.contains(&it.reason))?;
        let (policy, word) = (&changed.policy, changed.word());
        Some(format!(
            "policy {policy} now denies the fault: {word}, {}",
            changed.message
        ))
    };
    // Judge at the injection time too: an exemption must last as long as the fault, whose end was
    // fixed when it started.
    denied(status.asked_at.map_or(now, |it| it.0))?;
    denied(now)
}
