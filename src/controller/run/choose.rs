//! Target selection: chooses the members to hit, builds the chaos object, and checks that it would
//! be admitted.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use super::native_fault::NativeFault;
use super::policy_recheck::policy_set_hash;
use super::{changes, evidence, native, removal};
use crate::admit::view::View;
use crate::fault::Experiment;
use crate::inventory::{Group, GroupId, Inventory, Owner, PodId};
use crate::k8s::dynamic::DynamicClient;
use crate::k8s::stored_runs::LoadedRun;
use crate::object::{Object, ObjectRef};
use crate::policy::Enforcement;
use crate::run::observed::{
    Member, RunSubject, SelectedTargets, TargetingError, TargetingErrorReason,
};
use crate::run::pin::{FENCE_ANNOTATION, RUN_UID_LABEL, RunRef, Victim};
use crate::run::sanctioned::CompiledExperiment;
use crate::run::spec::native::NativeSpec;
use crate::run::spec::sanctioned::TargetRole;
use crate::run::spec::status::{ChaosObject, UndoStatus};
use crate::run::target::scaled_members;
use crate::run::{native as core, pin};

/// Inputs of target selection.
#[derive(Clone, Copy)]
pub(super) struct SelectionContext<'a> {
    pub(super) view: &'a View,
    pub(super) group: GroupId,
    pub(super) now: jiff::Timestamp,
    pub(super) account: &'a str,
}

/// Chooses the targets of a run, and checks with dry runs that the fault would be admitted.
pub(super) async fn choose(
    client: &DynamicClient,
    loaded: &LoadedRun,
    subject: &RunSubject,
    context: SelectionContext<'_>,
) -> Result<SelectedTargets, TargetingError> {
    let sanctioned = loaded.sanctioned.as_ref().map_err(|cause| TargetingError {
        reason: TargetingErrorReason::Invalid,
        message: cause.clone(),
    })?;
    let fence = format!("{:032x}", fastrand::u128(..));
    let group = context.view.inventory.group(context.group);
    let inventory = &context.view.inventory;
    let targeting = Targeting::of(sanctioned, group, inventory)?;
    let members = select_victims(loaded, sanctioned, subject, &targeting)?;
    let run = RunRef {
        fence: &fence,
        ..loaded.run.identity()
    };
    let (undo, object) = if let Some(spec) = &sanctioned.spec.native {
        let undo = if let Targeting::Scale(_, workload, names) = &targeting {
            // The members of a database's other workloads are not replicas of this one.
            let others = group.members.len().saturating_sub(names.len());
            let others = u32::try_from(others).unwrap_or(u32::MAX);
            let replicas = group.size.saturating_sub(others);
            native::scale_undo(&members, &group.namespace, workload, replicas)
        } else {
            native::drain_undo(spec, &members)?
        };
        let object = native::object(spec, &members, run, inventory)?;
        check_policies(&members, loaded, context)?;
        dry_run_native(client, spec, &members, &undo, object.as_ref(), run).await?;
        (undo, object)
    } else {
        let desired = pin_template(sanctioned, &members, run, context)?;
        (Vec::new(), Some(dry_run_create(client, &desired).await?))
    };
    Ok(SelectedTargets {
        endpoints: evidence::reachable_endpoints(client, object.as_ref(), &members).await,
        undo,
        object: object.as_ref().map(chaos_object),
        members: members.into_iter().cloned().collect(),
        fence,
        policies: policy_set_hash(&context.view.policies),
    })
}

/// Selects the members to hit.
fn select_victims<'s>(
    loaded: &LoadedRun,
    sanctioned: &CompiledExperiment,
    subject: &'s RunSubject,
    targeting: &Targeting<'_>,
) -> Result<Vec<&'s Member>, TargetingError> {
    let has_target_role = |member: &&Member| match sanctioned.spec.targets {
        TargetRole::Replicas => !member.primary,
        TargetRole::Primary => member.primary,
        TargetRole::Any => true,
    };
    let ready = subject
        .members
        .iter()
        .filter(|it| it.ready && targeting.selects(it));
    let mut candidates: Vec<&Member> = ready.filter(has_target_role).collect();
    if matches!(targeting, Targeting::Scale(_, workload, _) if workload.kind == "StatefulSet") {
        // A StatefulSet removes its highest ordinals. If one of those is not eligible, it must not
        // be scaled.
        let members = subject.members.iter();
        candidates = members.filter(|it| targeting.selects(it)).collect();
        candidates.sort_by_key(|it| std::cmp::Reverse(ordinal(&it.name)));
    } else if !candidates.is_empty() {
        let offset = start_offset(&loaded.run.uid, candidates.len());
        candidates.rotate_left(offset);
    }
    let needed = targeting.target_count(candidates.len());
    let refused = |reason, message: String| Err(TargetingError { reason, message });
    if needed == 0 || candidates.len() < needed {
        let message = format!(
            "not enough eligible members to target: needs {needed}, found {}",
            candidates.len()
        );
        return refused(TargetingErrorReason::NoTarget, message);
    }
    candidates.truncate(needed);
    if let Some(other) = candidates
        .iter()
        .find(|it| !it.ready || !has_target_role(it))
    {
        return refused(
            TargetingErrorReason::NoTarget,
            format!("{} is not an eligible target", other.name),
        );
    }
    let is_hit = |it: &Member| candidates.iter().any(|hit| hit.uid == it.uid);
    if let Some(message) = subject.too_few_without(is_hit) {
        return refused(TargetingErrorReason::WouldBreachMinimum, message);
    }
    Ok(candidates)
}

/// Returns the offset at which selection starts. It varies between runs and is stable for one run.
fn start_offset(uid: &str, candidates: usize) -> usize {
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
enum Targeting<'a> {
    /// A native fault, which selects every member.
    Native(&'a NativeSpec),
    /// A native fault that scales this workload, which has these pods.
    Scale(&'a NativeSpec, &'a Owner, BTreeSet<(&'a str, &'a str)>),
    /// A template, which selects these pods, by namespace and name.
    Template(Box<Experiment>, BTreeSet<(&'a str, &'a str)>),
    /// A template that cannot be parsed, which selects nothing.
    Unreadable,
}

impl<'a> Targeting<'a> {
    fn of(
        sanctioned: &'a CompiledExperiment,
        group: &Group,
        inventory: &'a Inventory,
    ) -> Result<Self, TargetingError> {
        let name = |id: &PodId| {
            let pod = inventory.pod(*id);
            (&*pod.namespace, &*pod.name)
        };
        if let Some(spec) = &sanctioned.spec.native {
            if spec.scale.is_none() {
                return Ok(Self::Native(spec));
            }
            let reason = TargetingErrorReason::NotScalable;
            let (workload, pods) = scaled_members(&sanctioned.spec, group, inventory)
                .map_err(|message| TargetingError { reason, message })?;
            return Ok(Self::Scale(spec, workload, pods.iter().map(name).collect()));
        }
        let template = sanctioned.template.as_ref();
        let read = template.and_then(|it| pin::experiment(it, inventory.referenced_objects()).ok());
        let Some(experiment) = read else {
            return Ok(Self::Unreadable);
        };
        let selected = pin::candidate_pods(&experiment, inventory);
        let names = selected.iter().map(name).collect();
        Ok(Self::Template(Box::new(experiment), names))
    }

    fn selects(&self, member: &Member) -> bool {
        match self {
            Self::Native(_) => true,
            Self::Scale(_, _, names) | Self::Template(_, names) => {
                names.contains(&(&*member.namespace, &*member.name))
            }
            Self::Unreadable => false,
        }
    }

    fn target_count(&self, candidates: usize) -> usize {
        match self {
            Self::Native(spec) | Self::Scale(spec, ..) => core::target_count(spec, candidates),
            Self::Template(experiment, _) => pin::target_count(experiment, candidates),
            Self::Unreadable => 0,
        }
    }
}

fn pin_template(
    sanctioned: &CompiledExperiment,
    members: &[&Member],
    run: RunRef<'_>,
    context: SelectionContext<'_>,
) -> Result<Object, TargetingError> {
    let refused = |message: String| TargetingError {
        reason: TargetingErrorReason::NotPinned,
        message,
    };
    let template = sanctioned.template.as_ref();
    let template = template.ok_or_else(|| refused("the experiment has no template".to_owned()))?;
    let inventory = &context.view.inventory;
    let victims = as_victims(members);
    let pinned_object = pin::pin_template(
        template,
        &victims,
        run,
        inventory,
        inventory.referenced_objects(),
    );
    pinned_object.map_err(|error| refused(error.to_string()))
}

fn as_victims<'m>(members: &[&'m Member]) -> Vec<Victim<'m>> {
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
async fn dry_run_native(
    client: &DynamicClient,
    spec: &NativeSpec,
    members: &[&Member],
    undo: &[UndoStatus],
    object: Option<&Object>,
    run: RunRef<'_>,
) -> Result<(), TargetingError> {
    if let Some(object) = object {
        return dry_run_create(client, object).await.map(drop);
    }
    removal::dry_run(client, spec, members).await?;
    changes::dry_run(client, undo, members.len(), run).await
}

/// Dry-runs the creation of an object through every webhook, including firebreak's, and returns it
/// with the defaulted spec. The reserved object must equal the one that is later admitted.
async fn dry_run_create(
    client: &DynamicClient,
    desired: &Object,
) -> Result<Object, TargetingError> {
    let defaulted = client.create(desired, true).await?;
    // Without its markers the object would be mistaken for someone else's and never be stopped.
    let markers = |it: &Object| {
        let markers = [it.label(RUN_UID_LABEL), it.annotation(FENCE_ANNOTATION)];
        markers.map(|it| it.map(str::to_owned))
    };
    if markers(&defaulted) != markers(desired) {
        let it = desired.reference();
        let message = format!(
            "a mutating webhook removes the label {RUN_UID_LABEL} or the annotation {FENCE_ANNOTATION} from {it}; configure the webhook to preserve both, because firebreak needs them to find and stop the object"
        );
        return Err(TargetingError {
            reason: TargetingErrorReason::Denied,
            message,
        });
    }
    Ok(with_spec(desired, &defaulted))
}

/// Returns `object` with the spec of `defaulted`.
fn with_spec(object: &Object, defaulted: &Object) -> Object {
    let mut value = object.value().clone();
    if let Some(spec) = defaulted.value().get("spec") {
        value["spec"] = spec.clone();
    }
    Object::new(value).unwrap_or_else(|_| object.clone())
}

/// Checks a native fault against the policies.
fn check_policies(
    members: &[&Member],
    loaded: &LoadedRun,
    context: SelectionContext<'_>,
) -> Result<(), TargetingError> {
    let refused = |reason, message| Err(TargetingError { reason, message });
    let (inventory, policies) = (&*context.view.inventory, &context.view.policies);
    if let Some(cause) = inventory.unavailable() {
        return refused(TargetingErrorReason::GuardUnavailable, cause.to_owned());
    }
    if let Some(broken) = policies.broken().first() {
        let cause = format!("a policy is invalid: {}", broken.problem);
        return refused(TargetingErrorReason::GuardUnavailable, cause);
    }
    let Some(fault) = NativeFault::new(loaded, &as_victims(members), context.account) else {
        return Ok(());
    };
    let violations = fault.violations(inventory, policies, context.now);
    let denying = violations
        .iter()
        .filter(|it| it.enforcement == Enforcement::Deny && it.exempted_by.is_none());
    let denying: Vec<String> = denying
        .map(|it| format!("{}: {}", it.reason_name(), it.message))
        .collect();
    if denying.is_empty() {
        Ok(())
    } else {
        refused(TargetingErrorReason::Denied, denying.join("; "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ordinal_is_parsed_from_the_name_suffix() {
        assert_eq!(ordinal("ledger-10"), 10);
        assert_eq!(ordinal("ledger"), 0);
    }

    #[test]
    fn start_offset_is_in_range_and_stable_per_run() {
        for count in 1..10 {
            assert!(start_offset("run", count) < count);
            assert_eq!(start_offset("run", count), start_offset("run", count));
        }
    }
}
