//! Target selection: chooses the members to hit, builds the chaos object, and checks that it would
//! be admitted.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use super::deed::Deed;
use super::permitted::edition;
use super::{changes, native, removal};
use crate::fault::Experiment;
use crate::inventory::{Group, GroupId, Inventory};
use crate::k8s::dynamic::Reach;
use crate::k8s::stored_runs::Open;
use crate::k8s::view::View;
use crate::object::{Object, ObjectRef};
use crate::policy::Enforcement;
use crate::run::observed::{Chosen, Member, Refusal, Refused, Subject};
use crate::run::pin::{FENCE, For, RUN_UID, Victim};
use crate::run::sanctioned::Sanctioned;
use crate::run::spec::native::NativeSpec;
use crate::run::spec::sanctioned::TargetsWord;
use crate::run::spec::status::{ChaosObject, UndoStatus};
use crate::run::{native as core, pin};

/// Inputs of target selection.
#[derive(Clone, Copy)]
pub(super) struct Place<'a> {
    pub(super) view: &'a View,
    pub(super) group: GroupId,
    pub(super) now: jiff::Timestamp,
    pub(super) account: &'a str,
}

/// Chooses the targets of a run, and checks with dry runs that the fault would be admitted.
pub(super) async fn choose(
    reach: &Reach,
    open: &Open,
    (subject, place): (&Subject, Place<'_>),
) -> Result<Chosen, Refused> {
    let sanctioned = open.sanctioned.as_ref().map_err(|why| Refused {
        reason: Refusal::Invalid,
        message: why.clone(),
    })?;
    let fence = format!("{:032x}", fastrand::u128(..));
    let group = place.view.inventory.group(place.group);
    let inventory = &place.view.inventory;
    let aim = Aim::of(sanctioned, inventory);
    let members = victims(open, sanctioned, (subject, group, &aim))?;
    let of = For {
        fence: &fence,
        ..open.run.identity()
    };
    let (undo, object) = if let Some(spec) = &sanctioned.spec.native {
        let undo = native::undo(spec, &members, group)?;
        let object = native::object(spec, &members, (of, inventory))?;
        judged(&members, (open, place))?;
        tried(reach, (spec, &members), (&undo, object.as_ref()), of).await?;
        (undo, object)
    } else {
        let wanted = pinned(sanctioned, &members, (of, place))?;
        (Vec::new(), Some(asked(reach, &wanted).await?))
    };
    Ok(Chosen {
        undo,
        object: object.as_ref().map(chaos_object),
        members: members.into_iter().cloned().collect(),
        fence,
        policies: edition(&place.view.policies),
    })
}

/// Selects the members to hit.
fn victims<'s>(
    open: &Open,
    sanctioned: &Sanctioned,
    (subject, group, aim): (&'s Subject, &Group, &Aim<'_>),
) -> Result<Vec<&'s Member>, Refused> {
    let fits = |member: &&Member| match sanctioned.spec.targets {
        TargetsWord::Replicas => !member.primary,
        TargetsWord::Primary => member.primary,
        TargetsWord::Any => true,
    };
    let ready = subject
        .members
        .iter()
        .filter(|it| it.ready && aim.is_at(it));
    let mut candidates: Vec<&Member> = ready.filter(fits).collect();
    let scales = sanctioned
        .spec
        .native
        .as_ref()
        .filter(|it| it.scale.is_some());
    if scales.is_some() && group.kind == "StatefulSet" {
        // A StatefulSet removes its highest ordinals. If one of those is not eligible, it must not
        // be scaled.
        candidates = subject.members.iter().collect();
        candidates.sort_by_key(|it| std::cmp::Reverse(ordinal(&it.name)));
    } else if !candidates.is_empty() {
        let turn = start(&open.run.uid, candidates.len());
        candidates.rotate_left(turn);
    }
    let wanted = aim.wanted(candidates.len());
    let refused = |reason, message: String| Err(Refused { reason, message });
    if wanted == 0 || candidates.len() < wanted {
        let message = format!(
            "not enough eligible members to target: needs {wanted}, found {}",
            candidates.len()
        );
        return refused(Refusal::NoTarget, message);
    }
    candidates.truncate(wanted);
    if let Some(other) = candidates.iter().find(|it| !it.ready || !fits(it)) {
        return refused(
            Refusal::NoTarget,
            format!("{} is not an eligible target", other.name),
        );
    }
    let is_hit = |it: &Member| candidates.iter().any(|hit| hit.uid == it.uid);
    if let Some(message) = subject.too_few_without(is_hit) {
        return refused(Refusal::WouldBreachMinimum, message);
    }
    Ok(candidates)
}

/// Returns the offset at which selection starts. It varies between runs and is stable for one run.
fn start(uid: &str, candidates: usize) -> usize {
    let mut hasher = DefaultHasher::new();
    uid.hash(&mut hasher);
    let count = u64::try_from(candidates).unwrap_or(1).max(1);
    usize::try_from(hasher.finish() % count).unwrap_or_default()
}

/// Returns the ordinal at the end of a pod name.
fn ordinal(name: &str) -> u64 {
    let last = name.rsplit('-').next().unwrap_or_default();
    last.parse().unwrap_or_default()
}

/// Members that an experiment's own spec selects, and how many of them it hits.
enum Aim<'a> {
    /// A native fault, which selects every member.
    Native(&'a NativeSpec),
    /// A template, which selects these pods, by namespace and name.
    Template(Box<Experiment>, BTreeSet<(&'a str, &'a str)>),
    /// A template that cannot be parsed, which selects nothing.
    Unreadable,
}

impl<'a> Aim<'a> {
    fn of(sanctioned: &'a Sanctioned, inventory: &'a Inventory) -> Self {
        if let Some(spec) = &sanctioned.spec.native {
            return Self::Native(spec);
        }
        let template = sanctioned.template.as_ref();
        let read = template.and_then(|it| pin::experiment(it, inventory.surroundings()).ok());
        let Some(experiment) = read else {
            return Self::Unreadable;
        };
        let meant = pin::meant(&experiment, inventory);
        let pods = meant.iter().map(|id| inventory.pod(*id));
        let names = pods.map(|pod| (&*pod.namespace, &*pod.name)).collect();
        Self::Template(Box::new(experiment), names)
    }

    fn is_at(&self, member: &Member) -> bool {
        match self {
            Self::Native(_) => true,
            Self::Template(_, names) => names.contains(&(&*member.namespace, &*member.name)),
            Self::Unreadable => false,
        }
    }

    fn wanted(&self, candidates: usize) -> usize {
        match self {
            Self::Native(spec) => core::wanted(spec, candidates),
            Self::Template(experiment, _) => pin::wanted(experiment, candidates),
            Self::Unreadable => 0,
        }
    }
}

fn pinned(
    sanctioned: &Sanctioned,
    members: &[&Member],
    (of, place): (For<'_>, Place<'_>),
) -> Result<Object, Refused> {
    let refused = |message: String| Refused {
        reason: Refusal::NotPinned,
        message,
    };
    let template = sanctioned.template.as_ref();
    let template = template.ok_or_else(|| refused("the experiment has no template".to_owned()))?;
    let inventory = &place.view.inventory;
    let victims = named(members);
    let made = pin::pinned(
        template,
        &victims,
        of,
        (inventory, inventory.surroundings()),
    );
    made.map_err(|error| refused(error.to_string()))
}

fn named<'m>(members: &[&'m Member]) -> Vec<Victim<'m>> {
    let victim = |it: &&'m Member| Victim {
        namespace: &it.namespace,
        name: &it.name,
        node: &it.node,
    };
    members.iter().map(victim).collect()
}

fn chaos_object(object: &Object) -> ChaosObject {
    let ObjectRef {
        kind,
        namespace,
        name,
        ..
    } = object.reference().clone();
    ChaosObject {
        api_version: object.reference().api_version(),
        kind,
        namespace,
        name,
        uid: None,
        object: object.value().clone(),
    }
}

/// Dry-runs a native fault against the API server, which checks firebreak's RBAC permissions,
/// quotas, PodDisruptionBudgets and webhooks.
async fn tried(
    reach: &Reach,
    (spec, members): (&NativeSpec, &[&Member]),
    (undo, object): (&[UndoStatus], Option<&Object>),
    of: For<'_>,
) -> Result<(), Refused> {
    if let Some(object) = object {
        return asked(reach, object).await.map(drop);
    }
    removal::tried(reach, spec, members).await?;
    changes::tried(reach, undo, (members.len(), of)).await
}

/// Dry-runs the creation of an object through every webhook, including firebreak's, and returns it
/// with the defaulted spec. The reserved object must equal the one that is later admitted.
async fn asked(reach: &Reach, wanted: &Object) -> Result<Object, Refused> {
    let filled = reach.create(wanted, true).await?;
    // Without its markers the object would be mistaken for someone else's and never be stopped.
    let marks = |it: &Object| {
        let marks = [it.label(RUN_UID), it.annotation(FENCE)];
        marks.map(|it| it.map(str::to_owned))
    };
    if marks(&filled) != marks(wanted) {
        let it = wanted.reference();
        let message = format!(
            "a mutating webhook removes the label {RUN_UID} or the annotation {FENCE} from {it}; configure the webhook to preserve both, because firebreak needs them to find and stop the object"
        );
        return Err(Refused {
            reason: Refusal::Denied,
            message,
        });
    }
    Ok(with_spec(wanted, &filled))
}

/// Returns `object` with the spec of `defaulted`.
fn with_spec(object: &Object, filled: &Object) -> Object {
    let mut value = object.value().clone();
    if let Some(spec) = filled.value().get("spec") {
        value["spec"] = spec.clone();
    }
    Object::new(value).unwrap_or_else(|_| object.clone())
}

/// Checks a native fault against the policies.
fn judged(members: &[&Member], (open, place): (&Open, Place<'_>)) -> Result<(), Refused> {
    let refused = |reason, message| Err(Refused { reason, message });
    let (inventory, policies) = (&*place.view.inventory, &place.view.policies);
    if let Some(why) = inventory.unavailable() {
        return refused(Refusal::GuardUnavailable, why.to_owned());
    }
    if let Some(broken) = policies.broken().first() {
        let why = format!("a policy is invalid: {}", broken.problem);
        return refused(Refusal::GuardUnavailable, why);
    }
    let Some(deed) = Deed::of(open, &named(members), place.account) else {
        return Ok(());
    };
    let violations = deed.violations((inventory, policies), place.now);
    let denying = violations
        .iter()
        .filter(|it| it.enforcement == Enforcement::Deny && it.exempted_by.is_none());
    let denying: Vec<String> = denying
        .map(|it| format!("{}: {}", it.word(), it.message))
        .collect();
    if denying.is_empty() {
        Ok(())
    } else {
        refused(Refusal::Denied, denying.join("; "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_number_of_a_member_is_at_the_end_of_its_name() {
        assert_eq!(ordinal("ledger-10"), 10);
        assert_eq!(ordinal("ledger"), 0);
    }

    #[test]
    fn the_choice_begins_at_a_member_and_for_a_run_always_at_the_same() {
        for count in 1..10 {
            assert!(start("run", count) < count);
            assert_eq!(start("run", count), start("run", count));
        }
    }
}
