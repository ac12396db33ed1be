//! Target selection: chooses the members to hit, builds the chaos object, and checks that it would
//! be admitted.

use super::denials::RunDenials;
use super::native_fault::NativeFault;
use super::policy_recheck::policy_set_hash;
use super::{changes, evidence, native, removal};
use crate::admit::view::View;
use crate::api::experiment::native::NativeSpec;
use crate::api::experiment::status::{ChaosObject, UndoStatus};
use crate::base::object::{Object, ObjectRef};
use crate::base::request::{Request, User};
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::guard::judge::judge;
use crate::guard::policy::Enforcement;
use crate::model::inventory::GroupId;
use crate::run::observed::{
    Member, RunSubject, SelectedTargets, TargetingError, TargetingErrorReason,
};
use crate::run::pin;
use crate::run::pin::{FENCE_ANNOTATION, RUN_UID_LABEL, RunRef};
use crate::run::sanctioned::CompiledExperiment;
use crate::run::selection::{Selection, as_victims};
use crate::server::controller::queue::hash_of;

/// Inputs of target selection.
#[derive(Clone, Copy)]
pub(super) struct SelectionContext<'a> {
    pub(super) view: &'a View,
    pub(super) group: GroupId,
    pub(super) now: jiff::Timestamp,
    pub(super) account: &'a str,
    pub(super) denials: &'a RunDenials,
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
    // The target or the policy may have appeared since the run was pending.
    if let Some(policy) = super::approval::lacks_second_person(loaded, context.view) {
        let message = format!("policy {policy} requires approval by a second person");
        context.denials.record_refusal(loaded, policy, &message, context.now);
        return Err(TargetingError { reason: TargetingErrorReason::Denied, message });
    }
    let fence = format!("{:032x}", fastrand::u128(..));
    let group = context.view.inventory.group(context.group);
    let inventory = &context.view.inventory;
    let selection = Selection::of(sanctioned, group, &subject.members, inventory)?;
    selection.check()?;
    let members = selection.draw(start_offset(&loaded.run.uid));
    let is_hit = |member: &Member| members.iter().any(|hit| hit.uid == member.uid);
    if let Some(message) = subject.too_few_without(is_hit) {
        let reason = TargetingErrorReason::WouldBreachMinimum;
        return Err(TargetingError { reason, message });
    }
    let run = RunRef { fence: &fence, ..loaded.run.identity() };
    let (undo, object) = if let Some(spec) = &sanctioned.spec.native {
        let undo = if let Some((workload, size)) = selection.scaled {
            // The members of a database's other workloads are not replicas of this one.
            let others = group.members.len().saturating_sub(size);
            let others = u32::try_from(others).unwrap_or(u32::MAX);
            let replicas = group.size.saturating_sub(others);
            native::scale_undo(&members, &group.namespace, workload, replicas)
        } else {
            native::drain_undo(spec, &members)?
        };
        let object = native::object(spec, &members, run, inventory)?;
        check_policies(&members, None, loaded, context)?;
        dry_run_native(client, spec, &members, &undo, object.as_ref(), run).await?;
        (undo, object)
    } else {
        let desired = pin_template(sanctioned, &members, run, context)?;
        // The webhook does not judge the dry run of a Job.
        if desired.is("batch", "Job") {
            check_policies(&members, Some(&desired), loaded, context)?;
        }
        let admitted = dry_run_create(client, &desired).await;
        if admitted.as_ref().is_err_and(|error| error.reason == TargetingErrorReason::Denied) {
            // The webhook's text advises the author of a chaos object, whose file a run's user does not have. If no
            // policy denies the object, that text is another webhook's, or about a permission.
            check_policies(&members, Some(&desired), loaded, context)?;
        }
        (Vec::new(), Some(admitted?))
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

/// Returns the offset at which selection starts. It varies between runs and is stable for one run.
fn start_offset(uid: &str) -> usize {
    usize::try_from(hash_of(uid) % u64::from(u32::MAX)).unwrap_or_default()
}

fn pin_template(
    sanctioned: &CompiledExperiment,
    members: &[&Member],
    run: RunRef<'_>,
    context: SelectionContext<'_>,
) -> Result<Object, TargetingError> {
    let refused =
        |message: String| TargetingError { reason: TargetingErrorReason::NotPinned, message };
    let template = sanctioned.template.as_ref();
    let template = template.ok_or_else(|| refused("the experiment has no template".to_owned()))?;
    let inventory = &context.view.inventory;
    let victims = as_victims(members);
    let pinned_object =
        pin::pin_template(template, &victims, run, inventory, inventory.referenced_objects());
    pinned_object.map_err(|error| refused(error.to_string()))
}

fn chaos_object(object: &Object) -> ChaosObject {
    let ObjectRef { kind, namespace, name, .. } = object.reference().clone();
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
        return Err(TargetingError { reason: TargetingErrorReason::Denied, message });
    }
    // The API server derives a Job's selector from its UID, and rejects that of another Job.
    if desired.is("batch", "Job") {
        return Ok(desired.clone());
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

/// Checks a Job or a chaos object, or else the native fault, against the policies.
fn check_policies(
    members: &[&Member],
    object: Option<&Object>,
    loaded: &LoadedRun,
    context: SelectionContext<'_>,
) -> Result<(), TargetingError> {
    let refused = |reason, message| Err(TargetingError { reason, message });
    let inventory = &*context.view.inventory;
    let policies = &context.view.policies;
    if let Some(cause) = inventory.unavailable() {
        return refused(TargetingErrorReason::GuardUnavailable, cause.to_owned());
    }
    if let Some(broken) = policies.broken().first() {
        let cause = format!("a policy is invalid: {}", broken.problem);
        return refused(TargetingErrorReason::GuardUnavailable, cause);
    }
    let violations = match (object, NativeFault::new(loaded, &as_victims(members), context.account))
    {
        (Some(object), _) => {
            let request = Request::create(object.clone(), User::named(context.account));
            judge(inventory, policies, &request, context.now).violations
        }
        (None, Some(fault)) => fault.violations(inventory, policies, context.now),
        (None, None) => Vec::new(),
    };
    let denying = violations
        .iter()
        .filter(|it| it.enforcement == Enforcement::Deny && it.exempted_by.is_none());
    let denying: Vec<String> =
        denying.map(|it| format!("{}: {}", it.reason_name(), it.message)).collect();
    // The webhook records the audit findings on an object itself, once the run creates it.
    if object.is_none() || !denying.is_empty() {
        context.denials.record(loaded, &violations, context.now);
    }
    if denying.is_empty() {
        Ok(())
    } else {
        let advice =
            "a check of the experiment's file against this cluster names the policy and the fix";
        refused(TargetingErrorReason::Denied, format!("{}; {advice}", denying.join("; ")))
    }
}
