//! The policies that a change weakens, with their places and the reason that the change gives.
//! `check --base` and `review` report the same ones.

use std::collections::BTreeSet;

use super::{Located, Placed, PolicyDocuments, permissions};
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::base::source::{PolicySource, SourceLocation};
use crate::guard::policy::{Enforcement, Reason, Violation, built_in_policy, weakening};

/// Number of changes that a message names.
const MAX_CHANGES: usize = 6;

/// Annotation that says why the change which adds it allows more.
pub(crate) const RELAXED_BECAUSE: &str = "firebreak.dev/relaxed-because";

/// Returns the reason in an object's annotation, unless it is blank.
pub(crate) fn reason_of(object: &Object) -> Option<&str> {
    object.annotation(RELAXED_BECAUSE).map(str::trim).filter(|reason| !reason.is_empty())
}

fn denies(policy: &Object) -> bool {
    policy.value()["spec"]["enforcement"].as_str().is_none_or(|mode| mode == "Deny")
}

/// Returns a policy in Deny mode.
pub(crate) fn as_enforced(policy: &Object) -> Object {
    let mut value = policy.value().clone();
    json_patch::merge(&mut value, &serde_json::json!({"spec": {"enforcement": "Deny"}}));
    Object::new(value).unwrap_or_else(|_| policy.clone())
}

/// A policy that is not known to allow as little as before.
pub(crate) struct WeakenedPolicy {
    pub(crate) policy: Object,
    pub(crate) source: SourceLocation,
    /// The paths of the parts that no new policy holds up.
    pub(crate) parts: Vec<String>,
    /// What the change does to it. There is nothing if it is gone.
    changes: Vec<String>,
    /// What has become of it if it is gone.
    pub(crate) fate: &'static str,
    /// Whether the policy leaves Deny mode.
    pub(crate) stops_denying: bool,
    /// The new reason that the change gives.
    pub(crate) reason: Option<String>,
}

impl WeakenedPolicy {
    pub(crate) fn name(&self) -> &str {
        &self.policy.reference().name
    }

    pub(crate) fn message(&self) -> String {
        let (list, separator) =
            if self.changes.is_empty() { (&self.parts, ", ") } else { (&self.changes, "; ") };
        let mut named = list.iter().take(MAX_CHANGES).cloned().collect::<Vec<_>>();
        if list.len() > MAX_CHANGES {
            named.push(format!("and {} more", list.len() - MAX_CHANGES));
        }
        let named = named.join(separator);
        if self.changes.is_empty() {
            format!(
                "the change allows more: the policy {}, and no other is known to hold up its {named}",
                self.fate
            )
        } else {
            format!("the change relaxes the policy, or is not known to keep it as strict: {named}")
        }
    }

    pub(crate) fn violation(&self, enforcement: Enforcement) -> Violation {
        let remedy = if self.changes.is_empty() {
            "if that is meant, give .firebreak.yaml a new reason, as `relaxedBecause: REASON`"
                .to_owned()
        } else {
            format!(
                "if that is meant, give the policy the annotation `{RELAXED_BECAUSE}` with a new reason"
            )
        };
        let violation = Violation {
            message: self.message(),
            remedy: remedy.into(),
            enforcement,
            ..Violation::new(Reason::PolicyWeakened)
        };
        with_reason(violation, self.reason.as_deref())
    }
}

/// Turns a weakening into a warning, if the change gives a reason for it.
pub(crate) fn with_reason(violation: Violation, reason: Option<&str>) -> Violation {
    match reason {
        Some(reason) => Violation {
            message: format!("{}, with the reason {reason:?}", violation.message),
            remedy: Advice::default(),
            enforcement: Enforcement::Warn,
            ..violation
        },
        None => violation,
    }
}

/// Returns what a change weakens. `clusters` has the policies of each cluster, and `deployed` all objects, both before
/// and after.
pub(super) fn between(
    clusters: &[[&PolicyDocuments<'_>; 2]],
    deployed: [&[Placed]; 2],
) -> Vec<WeakenedPolicy> {
    let mut found = Vec::new();
    for [before, after] in clusters {
        found.extend(find(&before.written, &after.written));
    }
    found.extend(as_deployed(deployed[0], deployed[1]));
    for [before, after] in clusters {
        found.extend(of_applied(before, after));
        found.extend(of_replacements(before, after));
    }

    let mut names = BTreeSet::new();
    found.retain(|policy| names.insert((policy.name().to_owned(), policy.reason.clone())));
    found
}

/// Like [`between`], for two versions of policies and Exemptions that were read without the worlds of their clusters.
pub(crate) fn of_versions(
    [before, mut after]: [Vec<Located<'_>>; 2],
    deployed: [&[Placed]; 2],
) -> Vec<WeakenedPolicy> {
    // A file that has moved to an archive is still among those that were read.
    let is_applied = |all: &[Placed], object: &Object| {
        let mut copies =
            all.iter().filter(|placed| placed.object.reference() == object.reference());
        copies.any(|placed| placed.is_applied)
    };
    after.retain(|(object, _)| !is_applied(deployed[0], object) || is_applied(deployed[1], object));

    // A built-in policy applies again once the one of its name is gone.
    for (object, source) in before.iter().filter(|(object, _)| object.is(GROUP, POLICY)) {
        if after.iter().all(|(kept, _)| kept.reference() != object.reference()) {
            let built_in = built_in_policy(&object.reference().name);
            after.extend(built_in.map(|built_in| (built_in, source.clone())));
        }
    }

    let widened = widened_exemptions(&before, &after);
    let [old, new] =
        [before, after].map(|written| PolicyDocuments { written, ..PolicyDocuments::default() });
    let mut found = between(&[[&old, &new]], deployed);
    found.extend(widened);
    found
}

/// Returns the Exemptions that lift more than before, and have no new reason.
fn widened_exemptions(before: &[Located<'_>], after: &[Located<'_>]) -> Vec<WeakenedPolicy> {
    let mut found = Vec::new();
    for (new, source) in after.iter().filter(|(object, _)| object.is(GROUP, EXEMPTION)) {
        let Some((old, _)) = before.iter().find(|(old, _)| old.reference() == new.reference())
        else {
            continue;
        };

        let spec = &new.value()["spec"];
        if !permissions::lifts_no_more(old, new) && old.value()["spec"]["reason"] == spec["reason"]
        {
            found.push(WeakenedPolicy {
                policy: (*new).clone(),
                source: source.clone(),
                parts: vec!["permits".to_owned()],
                changes: vec![format!(
                    "it widens this Exemption without a new spec.reason, so {}",
                    permissions::describe(spec)
                )],
                fate: "",
                stops_denying: false,
                reason: None,
            });
        }
    }
    found
}

/// Compares the policies that apply, with those of the snapshot and the built-in ones.
fn of_applied(before: &PolicyDocuments<'_>, after: &PolicyDocuments<'_>) -> Vec<WeakenedPolicy> {
    let [old, new]: [Vec<Located<'_>>; 2] = [&before.applied, &after.applied]
        .map(|applied| applied.iter().map(|policy| policy.located.clone()).collect());

    let mut found = find(&old, &new);
    for weakened in &mut found {
        let earlier = before.applied.iter().find(|old| *old.located.0 == weakened.policy);
        weakened.fate = match earlier.map(|old| old.source) {
            Some(PolicySource::BuiltIn) => "is built in, and no longer applies",
            Some(PolicySource::Cluster) => "of the snapshot no longer applies",
            Some(PolicySource::Named | PolicySource::Repository) | None => "no longer applies",
        };
    }
    found
}

/// Compares each policy that has the name of a built-in one with the policy that it replaces in a cluster. The gate
/// goes on applying the built-in one, but the cluster does not.
fn of_replacements(
    before: &PolicyDocuments<'_>,
    after: &PolicyDocuments<'_>,
) -> Vec<WeakenedPolicy> {
    let mut found = Vec::new();
    for (policy, source) in after.written.iter().filter(|(object, _)| object.is(GROUP, POLICY)) {
        let name = &policy.reference().name;
        let Some(built_in) = built_in_policy(name) else { continue };

        let of_cluster = before.applied.iter().filter(|old| old.source == PolicySource::Cluster);
        let mut earlier = before.written.iter().chain(of_cluster.map(|old| &old.located));
        let replaced = earlier
            .find(|(old, _)| old.is(GROUP, POLICY) && old.reference().name == *name)
            .map_or(built_in, |(old, _)| old);

        if denies(replaced) && !denies(policy) {
            found.extend(find(&[(replaced, source.clone())], &[(policy, source.clone())]));
        }

        // Otherwise a policy could be relaxed in Audit mode, and then enforced without a reason.
        let [old, new] = [replaced, policy].map(as_enforced);
        if old != new && !weakening::find(&[built_in], &[&new]).is_empty() {
            found.extend(find(&[(&old, source.clone())], &[(&new, source.clone())]));
        }
    }
    found
}

fn find(before: &[Located<'_>], after: &[Located<'_>]) -> Vec<WeakenedPolicy> {
    let old: Vec<&Object> = before.iter().map(|(object, _)| *object).collect();
    let new: Vec<&Object> = after.iter().map(|(object, _)| *object).collect();
    let describe = |found: weakening::Weakening<'_>| {
        let shown = found.successor.unwrap_or(found.policy);
        let place = after.iter().chain(before).find(|(object, _)| *object == shown);
        let reason = found
            .successor
            .and_then(reason_of)
            .filter(|reason| reason_of(found.policy) != Some(reason));
        WeakenedPolicy {
            policy: found.policy.clone(),
            source: place
                .map_or_else(|| SourceLocation::without_line(""), |(_, source)| source.clone()),
            parts: found.parts,
            changes: found.changes,
            fate: "is removed",
            stops_denying: denies(found.policy) && found.successor.is_some_and(|new| !denies(new)),
            reason: reason.map(str::to_owned),
        }
    };
    weakening::find(&old, &new).into_iter().map(describe).collect()
}

/// Compares the policies as deployers apply them, each copy by itself.
fn as_deployed(base: &[Placed], head: &[Placed]) -> Vec<WeakenedPolicy> {
    fn deployed(all: &[Placed]) -> Vec<&Placed> {
        let is_own = |object: &Object| object.is(GROUP, POLICY) || object.is(GROUP, EXEMPTION);
        let stays = |placed: &Placed| placed.deployer.is_some() && !placed.is_hook();
        all.iter().filter(|placed| stays(placed) && is_own(&placed.object)).collect()
    }
    fn name(placed: &Placed) -> &str {
        &placed.object.reference().name
    }
    let base = deployed(base);
    let head = deployed(head);
    let mut names = BTreeSet::new();
    let mut found = Vec::new();
    for old in base.iter().filter(|old| old.object.is(GROUP, POLICY)) {
        // The copy that another cluster already had does not replace this one.
        let is_other_copy = |new: &Placed| {
            new.part != old.part
                && name(new) == name(old)
                && base.iter().any(|other| other.part == new.part && name(other) == name(old))
        };
        let [before, after]: [Vec<Located<'_>>; 2] = [&base, &head].map(|all| {
            let own = all.iter().filter(|placed| !is_other_copy(placed));
            own.map(|placed| (&placed.object, placed.source.clone())).collect()
        });
        let mut weakened = find(&before, &after).into_iter();
        if let Some(lost) = weakened.find(|lost| lost.policy == old.object)
            && names.insert(name(old))
        {
            found.push(WeakenedPolicy { fate: "is no longer deployed", ..lost });
        }
    }
    found
}
