//! Finds what keeps every run of an experiment from injecting its fault until a user acts. A target
//! that is only recovering has no obstacles.

use crate::api::experiment::native::{NativeSpec, PartitionDirection, PodRemoval};
use crate::api::experiment::sanctioned::TargetRole;
use crate::base::advice::{Advice, advice};
use crate::base::object::Object;
use crate::chaos::FaultTarget;
use crate::guard::policy::ineffective;
use crate::model::assessment::Assessment;
use crate::model::assessment::MemberCount;
use crate::model::inventory::{Group, Inventory, ROLE_LABEL, TrafficDirection, Writer, families};
use crate::run::observed::{Member, TargetingError, TargetingErrorReason};
use crate::run::pin::{self, PinError, RunRef, Victim};
use crate::run::sanctioned::CompiledExperiment;
use crate::run::selection::{Selection, as_victims, cached_members};
use crate::run::target::{find, min_healthy};

/// A cause for which an experiment cannot run.
#[derive(Clone)]
pub(crate) struct Obstacle {
    pub(crate) kind: ObstacleKind,
    /// The cause and its fix.
    pub(crate) message: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ObstacleKind {
    TargetNotFound,
    DatabaseUncertain,
    PrimaryUnknown,
    EvictionRefused,
    FaultCannotWork,
    ToolMissing,
    /// The controller would skip each run for this reason.
    Targeting(TargetingErrorReason),
}

pub(super) const NOT_PINNED: ObstacleKind =
    ObstacleKind::Targeting(TargetingErrorReason::NotPinned);

impl ObstacleKind {
    /// Returns the reason of the experiment's `Ready` condition.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::TargetNotFound => "TargetNotFound",
            Self::DatabaseUncertain => "DatabaseUncertain",
            Self::PrimaryUnknown => "PrimaryUnknown",
            Self::EvictionRefused => "EvictionRefused",
            Self::FaultCannotWork => "FaultCannotWork",
            Self::ToolMissing => "ToolMissing",
            Self::Targeting(reason) => reason.name(),
        }
    }
}

impl Obstacle {
    pub(super) fn new(kind: ObstacleKind, message: String) -> Self {
        Self { kind, message }
    }

    pub(super) fn warning(&self) -> Advice {
        advice!["it cannot run: ", &self.message]
    }
}

impl From<TargetingError> for Obstacle {
    fn from(error: TargetingError) -> Self {
        Self::new(ObstacleKind::Targeting(error.reason), error.message)
    }
}

/// Returns the obstacles to the runs of an experiment, other than policies.
pub(crate) fn obstacles(sanctioned: &CompiledExperiment, inventory: &Inventory) -> Vec<Obstacle> {
    let mut found = Vec::from_iter(missing_tool(sanctioned, inventory));
    found.extend(of_fault_and_target(sanctioned, inventory));
    found
}

/// Returns an obstacle if the cluster lacks the chaos tool that would inject the fault.
pub(crate) fn missing_tool(
    sanctioned: &CompiledExperiment,
    inventory: &Inventory,
) -> Option<Obstacle> {
    let template = sanctioned.template.as_ref()?.reference();
    let tool = inventory.missing_tool(&template.group)?;
    let message = format!(
        "{tool} is not installed, and only it can inject a {}; install it, or replace spec.template with a fault in spec.native",
        template.kind
    );
    Some(Obstacle::new(ObstacleKind::ToolMissing, message))
}

fn of_fault_and_target(sanctioned: &CompiledExperiment, inventory: &Inventory) -> Vec<Obstacle> {
    if let Some(obstacle) = unbounded_template(sanctioned, inventory) {
        return vec![obstacle];
    }
    let group = match find(&sanctioned.spec, &sanctioned.namespace, inventory) {
        Ok(id) => inventory.group(id),
        Err(_) if inventory.unavailable().is_some() => return Vec::new(),
        Err(message) => return vec![Obstacle::new(ObstacleKind::TargetNotFound, message)],
    };
    if sanctioned.spec.restore().is_some() {
        return Vec::new();
    }
    let members = MemberCount::of(inventory, group);
    let healthy = members.up;
    let database = group.database.as_deref();
    let is_steady = healthy > 0
        && Assessment::lasting(inventory, group)
            .map_or(members.is_complete(), |database| database.disturbance().is_none());
    let has_operator = has_operator(group);
    let mut found = Vec::from_iter(ineffective_fault(sanctioned, inventory));
    let doubt = database.and_then(|it| it.doubt.as_ref());
    if let Some(doubt) = doubt.filter(|_| is_steady || !has_operator) {
        let message = format!("{group} may be read incorrectly: {doubt}");
        found.push(Obstacle::new(ObstacleKind::DatabaseUncertain, message));
    }
    let is_unknown = database.is_some_and(|it| matches!(it.writer, Writer::Unknown { .. }));
    if is_unknown && sanctioned.spec.targets == TargetRole::Replicas {
        // A database that was applied along with the experiment has no ready pod yet.
        let is_starting = !has_operator && healthy == 0 && group.size > 0;
        if is_steady || is_starting {
            let message = unknown_primary(group, inventory);
            found.extend(message.map(|it| Obstacle::new(ObstacleKind::PrimaryUnknown, it)));
        }
    } else if is_steady {
        found.extend(targeting(sanctioned, group, inventory));
    }
    found
}

/// Returns an obstacle if the fault can work on none of the members that a run may choose.
pub(crate) fn ineffective_fault(
    sanctioned: &CompiledExperiment,
    inventory: &Inventory,
) -> Option<Obstacle> {
    let group = inventory.group(find(&sanctioned.spec, &sanctioned.namespace, inventory).ok()?);
    let members = cached_members(group, inventory);
    let candidates = Selection::of(sanctioned, group, &members, inventory).ok()?.candidates;
    let pods: Vec<_> = candidates
        .iter()
        .filter_map(|member| inventory.find_pod(&member.namespace, &member.name))
        .collect();
    let message = if let Some(template) = &sanctioned.template {
        let experiment = pin::experiment(template, inventory.referenced_objects()).ok()?;
        experiment.faults.iter().find_map(|fault| {
            ineffective::for_all(&pods, |pod| {
                ineffective::of_tool(experiment.tool, fault.action, template, inventory.pod(pod))
            })
        })
    } else {
        let directions: &[_] = match sanctioned.spec.native.as_ref()?.partition.as_ref()?.direction
        {
            PartitionDirection::Ingress => &[TrafficDirection::Ingress],
            PartitionDirection::Egress => &[TrafficDirection::Egress],
            PartitionDirection::Both => &[TrafficDirection::Ingress, TrafficDirection::Egress],
        };
        // Other workloads do not depend on their peers.
        group.database.as_ref()?;
        ineffective::for_all(&pods, |pod| ineffective::of_partition(directions, pod, inventory))
    };
    Some(Obstacle::new(ObstacleKind::FaultCannotWork, message?))
}

fn count(pods: usize) -> u32 {
    u32::try_from(pods).unwrap_or(u32::MAX)
}

fn has_operator(group: &Group) -> bool {
    families().any(|it| group.api_group == it.group && group.kind == it.kind)
}

/// Explains that no member is known to be a replica, and how to change that. Returns `None` if only
/// the status that an operator has yet to write would show the primary.
fn unknown_primary(group: &Group, inventory: &Inventory) -> Option<String> {
    let is_assumed = group.members.iter().any(|id| inventory.pod(*id).assumed);
    let unknown = format!("the primary of {group} is unknown, so no pod is known to be a replica");
    Some(match (has_operator(group), is_assumed) {
        (_, true) if group.profile().is_some() => return None,
        (_, false) if group.profile().is_some() => {
            format!("{unknown}, because its profile finds no leader")
        }
        (true, true) => return None,
        (true, false) => format!(
            "{unknown}; use an operator version that reports it, because with spec.targets: Any a run can hit the primary"
        ),
        (false, true) => format!(
            "the files do not show the primary of {group}; in the cluster, its pod needs the label \
             role=primary, or the one named in the annotation {ROLE_LABEL}"
        ),
        (false, false) => format!(
            "{unknown}; set the annotation {ROLE_LABEL} to the key=value of a label that only the \
             primary has"
        ),
    })
}

/// Returns why no run could choose its targets although all members are healthy.
fn targeting(
    sanctioned: &CompiledExperiment,
    group: &Group,
    inventory: &Inventory,
) -> Option<Obstacle> {
    let spec = &sanctioned.spec;
    let members = cached_members(group, inventory);
    let selection = Selection::of(sanctioned, group, &members, inventory);
    let selection = match selection.and_then(|selection| selection.check().map(|()| selection)) {
        Ok(selection) => selection,
        // The objects that a template refers to may be applied later.
        Err(error) if error.reason == TargetingErrorReason::Invalid => return None,
        Err(error) => return Some(error.into()),
    };
    if let Some(obstacle) = loose_template(sanctioned, &selection.draw(0), inventory) {
        return Some(obstacle);
    }
    let remaining = count(members.len().saturating_sub(selection.count));
    let minimum = min_healthy(spec, group);
    if remaining < minimum {
        let message = format!(
            "{remaining} members of {group} would remain ready, below the minimum of {minimum}; \
             hit fewer pods, or add members that replicate; a lower spec.safety.minHealthy lets the run take it down"
        );
        let reason = TargetingErrorReason::WouldBreachMinimum;
        return Some(TargetingError { reason, message }.into());
    }
    refused_eviction(spec.native.as_ref()?, &selection.candidates, group, inventory)
}

/// Returns an obstacle if a part of the template has unknown targets, whatever the cluster.
fn unbounded_template(sanctioned: &CompiledExperiment, inventory: &Inventory) -> Option<Obstacle> {
    let experiment = pin::experiment(sanctioned.template.as_ref()?, inventory.referenced_objects());
    experiment.ok()?.faults.iter().find_map(|fault| {
        let FaultTarget::Unknown(cause) = &fault.aim else {
            return None;
        };
        let message = format!("remove spec.template.{}, because {cause}", fault.field);
        Some(Obstacle::new(NOT_PINNED, message))
    })
}

/// Returns an obstacle if the template would also hit other pods than these targets.
fn loose_template(
    sanctioned: &CompiledExperiment,
    targets: &[&Member],
    inventory: &Inventory,
) -> Option<Obstacle> {
    let Err(error @ PinError::Loose(_)) = pin_preview(sanctioned, &as_victims(targets), inventory)?
    else {
        return None;
    };
    let fix = "use spec.native or a fault that selects pods by name, or a label that only the targets have";
    Some(Obstacle::new(NOT_PINNED, format!("{error}; {fix}")))
}

/// Pins the template as a run with these targets would. Returns `None` for a native fault.
pub(super) fn pin_preview(
    sanctioned: &CompiledExperiment,
    targets: &[Victim<'_>],
    inventory: &Inventory,
) -> Option<Result<Object, PinError>> {
    let run = RunRef {
        namespace: &sanctioned.namespace,
        name: &sanctioned.name,
        uid: "run",
        fence: "fence",
    };
    let template = sanctioned.template.as_ref()?;
    let referenced = inventory.referenced_objects();
    Some(pin::pin_template(template, targets, run, inventory, referenced))
}

/// Returns an obstacle if a fault can evict only the primary, and a budget forbids that.
fn refused_eviction(
    native: &NativeSpec,
    eligible: &[&Member],
    group: &Group,
    inventory: &Inventory,
) -> Option<Obstacle> {
    let evicts = native.drain.as_ref().is_some_and(|it| it.evict)
        || native.pod_delete.as_ref().is_some_and(|it| it.how == PodRemoval::Evict);
    let budgets = inventory.budgets_of(&group.namespace);
    let budget = budgets.iter().find(|it| {
        let allows_none = it.min_healthy >= count(it.pods.len());
        let names = it.pods.iter().map(|id| &*inventory.pod(*id).name);
        let covers_all = names.eq(eligible.iter().map(|member| &*member.name));
        evicts && allows_none && covers_all && it.primary_of(inventory).is_some()
    })?;
    let message = format!(
        "PodDisruptionBudget {}/{} forbids evicting the primary; use podDelete with how: Delete",
        budget.namespace, budget.name
    );
    Some(Obstacle::new(ObstacleKind::EvictionRefused, message))
}
