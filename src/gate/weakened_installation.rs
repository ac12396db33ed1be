//! Finds the changes that remove firebreak itself, or one of its guards, from a cluster.

use std::collections::{BTreeMap, BTreeSet};

use super::weakened_policies::{RELAXED_BECAUSE, reason_of, with_reason};
use super::{Finding, Placed};
use crate::api::installation::{DATA_GUARD_NAME, NAME, PODS_GUARD_NAME};
use crate::guard::policy::{Enforcement, Reason, Violation};

const WEBHOOKS: &str = "ValidatingWebhookConfiguration";

/// The kind and name of each configuration of a guard, and what it guards.
const GUARDS: [(&str, &str, &str); 3] = [
    (WEBHOOKS, PODS_GUARD_NAME, "pods"),
    (WEBHOOKS, DATA_GUARD_NAME, "data"),
    ("MutatingWebhookConfiguration", DATA_GUARD_NAME, "data"),
];

fn name(placed: &Placed) -> &str {
    &placed.object.reference().name
}

/// Reports the guards and installations that a change no longer deploys.
pub(super) fn find(base: &[Placed], head: &[Placed]) -> Vec<Finding> {
    let mut found = by_uninstalling(base, head);
    found.extend(by_removing_guards(base, head));
    found
}

/// Whether an object is applied, and is no configuration without webhooks.
fn is_in_effect(placed: &Placed) -> bool {
    let is_configuration = placed.object.reference().kind.ends_with("WebhookConfiguration");
    placed.is_applied && (!is_configuration || placed.object.value()["webhooks"][0].is_object())
}

/// Whether an object deploys firebreak, or is the webhook configuration that enforces the policies.
fn is_installation(placed: &Placed) -> bool {
    const KINDS: [&str; 4] = ["Application", "HelmRelease", "Kustomization", WEBHOOKS];
    is_in_effect(placed)
        && name(placed) == NAME
        && KINDS.contains(&&*placed.object.reference().kind)
}

/// Reports each part from which a change removes firebreak itself, after which no policy is enforced.
fn by_uninstalling(base: &[Placed], head: &[Placed]) -> Vec<Finding> {
    let before: Vec<&Placed> = base.iter().filter(|placed| is_installation(placed)).collect();
    let after: Vec<&Placed> = head.iter().filter(|placed| is_installation(placed)).collect();
    // A named path counts as applied even after its deployer is gone.
    let is_kept_by = |old: &Placed, new: &Placed| old.deployer.is_none() || new.deployer.is_some();
    let count_parts = |all: &[&Placed], old: &Placed| {
        let alike = all.iter().filter(|other| is_kept_by(old, other));
        alike.map(|other| &other.part).collect::<BTreeSet<_>>().len()
    };
    // An installation that has only moved, or has another deployer now, leaves as many parts with one.
    let removed = before.iter().filter(|old| {
        count_parts(&after, old) < count_parts(&before, old)
            && !after.iter().any(|new| new.part == old.part && is_kept_by(old, new))
    });
    // A reason covers the other objects of its part, but not the installation of another cluster.
    let mut by_part = BTreeMap::new();
    for old in removed {
        let subject = by_part.entry(&old.part).or_insert(*old);
        if reason_of(&old.object).is_some() {
            *subject = old;
        }
    }
    let message = "the change uninstalls firebreak, so its cluster enforces no policy any more";
    by_part.into_values().map(|subject| removal(subject, message)).collect()
}

fn applied<'p>(all: &'p [Placed], kind: &str, wanted: &str) -> Vec<&'p Placed> {
    let named = all.iter().filter(|placed| is_in_effect(placed) && name(placed) == wanted);
    named.filter(|placed| placed.object.reference().kind == kind).collect()
}

/// Reports each guard on pods or on data that a change removes, while firebreak itself stays.
fn by_removing_guards(base: &[Placed], head: &[Placed]) -> Vec<Finding> {
    // A configuration that has only moved leaves as many of its name.
    let removed = |kind: &str, wanted: &str| {
        let mut before = applied(base, kind, wanted);
        let after = applied(head, kind, wanted);
        let has_fewer = after.len() < before.len();
        before.retain(|old| has_fewer && after.iter().all(|new| new.part != old.part));
        before
    };
    let uninstalled = removed(WEBHOOKS, NAME);
    if !uninstalled.is_empty() && !head.iter().any(is_installation) {
        return Vec::new();
    }
    // The two configurations of the guard on data make one finding, and one reason covers both.
    let mut by_guard = BTreeMap::new();
    for (kind, wanted, guarded) in GUARDS {
        for guard in removed(kind, wanted) {
            if uninstalled.iter().any(|old| old.part == guard.part) {
                continue;
            }
            let subject = by_guard.entry((&guard.part, guarded)).or_insert(guard);
            if reason_of(&guard.object).is_some() {
                *subject = guard;
            }
        }
    }
    let report = |((_, guarded), guard)| {
        removal(guard, &format!("the change removes the guard on {guarded}"))
    };
    by_guard.into_iter().map(report).collect()
}

/// Returns the finding for a removed part of firebreak, which is a warning if the base has a reason for it.
fn removal(subject: &Placed, message: &str) -> Finding {
    let violation = Violation {
        message: message.to_owned(),
        remedy: format!(
            "if that is meant, first merge this object with the annotation `{RELAXED_BECAUSE}` and a reason"
        ).into(),
        enforcement: Enforcement::Deny,
        ..Violation::new(Reason::PolicyWeakened)
    };
    let violation = with_reason(violation, reason_of(&subject.object));
    Finding::of(subject.source.clone(), &subject.object, violation)
}
