//! What the policies say to a fault that is in effect, once they are others than those that permitted it.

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

/// What the fault itself brings about, or time alone. Windows say by themselves whether they end what runs.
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

/// Which policies these are, in the words of a status.
pub(super) fn edition(policies: &PolicySet) -> String {
    format!("{:016x}", policies.edition())
}

/// Why what a run does is denied now; a sentence. Nothing where that may have been so when it was permitted, and
/// nothing while the policies or the cluster are not known.
pub(super) fn forbidden(open: &Open, view: &View, account: &str, now: Timestamp) -> Option<String> {
    let status = &open.run.status;
    let live = [PhaseWord::Injecting, PhaseWord::Active].contains(&status.phase);
    let before = status.policies.as_ref()?;
    if !live || *before == edition(&view.policies) || !view.policies.broken().is_empty() {
        return None;
    }
    // What firebreak does itself stands for a chaos object, and what it has made for that is not counted beside it.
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
            "policy {policy} denies it now: {word}, {}",
            changed.message
        ))
    };
    // An exemption has to last as long as the fault, whose end has stayed where it was when it was begun.
    denied(status.asked_at.map_or(now, |it| it.0))?;
    denied(now)
}
