//! Finds what keeps every run of an experiment from injecting its fault until a user acts. A target
//! that is only recovering has no obstacles.

use crate::fault::FaultTarget;
use crate::inventory::{Database, Group, Inventory, PodId, ROLE_LABEL, Writer, families};
use crate::object::Object;
use crate::run::pin::{PinError, RunRef, Victim};
use crate::run::sanctioned::CompiledExperiment;
use crate::run::spec::native::{NativeSpec, PodRemoval};
use crate::run::spec::sanctioned::TargetRole;
use crate::run::target::{find, is_primary, min_healthy, scaled_members};
use crate::run::{native, pin};

pub(crate) const TARGET_NOT_FOUND: &str = "TargetNotFound";
pub(crate) const PRIMARY_UNKNOWN: &str = "PrimaryUnknown";
pub(crate) const NOT_PINNED: &str = "NotPinned";

/// A cause for which an experiment cannot run.
pub(crate) struct Obstacle {
    /// Reason of the experiment's `Ready` condition.
    pub(crate) reason: &'static str,
    /// The cause and its fix.
    pub(crate) message: String,
}

impl Obstacle {
    fn new(reason: &'static str, message: String) -> Self {
        Self { reason, message }
    }

    /// Formats the obstacle as a warning.
    pub(crate) fn warning(&self) -> String {
        crate::backup::truncate_warning(format!("it cannot run: {}", self.message))
    }
}

/// Returns the obstacles to the runs of an experiment, other than policies.
pub(crate) fn obstacles(sanctioned: &CompiledExperiment, inventory: &Inventory) -> Vec<Obstacle> {
    if let Some(obstacle) = unbounded_template(sanctioned, inventory) {
        return vec![obstacle];
    }
    let group = match find(&sanctioned.spec, &sanctioned.namespace, inventory) {
        Ok(id) => inventory.group(id),
        Err(_) if inventory.unavailable().is_some() => return Vec::new(),
        Err(message) => return vec![Obstacle::new(TARGET_NOT_FOUND, message)],
    };
    if sanctioned.spec.restore().is_some() {
        return Vec::new();
    }
    let members = group.members.iter();
    let healthy = count(members.filter(|id| inventory.pod(**id).healthy).count());
    let database = group.database.as_deref();
    let is_settled = |it: &Database| it.unhealthy.is_none() && it.busy.is_none() && !it.paused;
    let is_steady = healthy >= group.size.max(1) && database.is_none_or(is_settled);
    let has_operator = has_operator(group);
    let mut found = Vec::new();
    let doubt = database.and_then(|it| it.doubt.as_ref());
    if let Some(doubt) = doubt.filter(|_| is_steady || !has_operator) {
        let message = format!("{group} may be read incorrectly: {doubt}");
        found.push(Obstacle::new("DatabaseUncertain", message));
    }
    let is_unknown = database.is_some_and(|it| matches!(it.writer, Writer::Untold { .. }));
    if is_unknown && sanctioned.spec.targets == TargetRole::Replicas {
        // A database that was applied along with the experiment has no ready pod yet.
        let is_starting = !has_operator && healthy == 0 && group.size > 0;
        if is_steady || is_starting {
            let message = unknown_primary(group, inventory);
            found.extend(message.map(|it| Obstacle::new(PRIMARY_UNKNOWN, it)));
        }
    } else if is_steady {
        found.extend(targeting(sanctioned, group, inventory));
    }
    found
}

/// Returns the eligible pods, and how many of them a run targets.
pub(crate) fn candidates(
    sanctioned: &CompiledExperiment,
    group: &Group,
    inventory: &Inventory,
) -> Result<(Vec<PodId>, usize), String> {
    let spec = &sanctioned.spec;
    let database = group.database.as_deref();
    let is_eligible = |pod: &PodId| {
        let primary = database.is_some_and(|it| is_primary(it, *pod));
        let has_role = match spec.targets {
            TargetRole::Replicas => !primary,
            TargetRole::Primary => primary,
            TargetRole::Any => true,
        };
        has_role && inventory.pod(*pod).healthy
    };
    let mut members: Vec<PodId> = group.members.iter().copied().filter(is_eligible).collect();
    if let Some(native) = &spec.native {
        if native.scale.is_some() {
            let (_, scaled) = scaled_members(spec, group, inventory)?;
            members.retain(|pod| scaled.contains(pod));
        }
        let count = native::target_count(native, members.len());
        return Ok((members, count));
    }
    let template = sanctioned.template.as_ref();
    let template = template.ok_or("the experiment has no chaos object")?;
    let experiment = pin::experiment(template, inventory.referenced_objects());
    let experiment = experiment.map_err(|error| error.to_string())?;
    let selected = pin::candidate_pods(&experiment, inventory);
    members.retain(|pod| selected.contains(pod));
    let count = pin::target_count(&experiment, members.len());
    Ok((members, count))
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
        (_, false) if group.profile().is_some() => format!(
            "{unknown}; `firebreak databases {}/{}` shows why its profile finds no leader",
            group.namespace, group.name
        ),
        (true, true) => return None,
        (true, false) => format!(
            "{unknown}; use an operator version that reports it, or set spec.targets to Any"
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
    let (eligible, needed) = match candidates(sanctioned, group, inventory) {
        Ok(found) => found,
        Err(message) if spec.native.is_some() => {
            return Some(Obstacle::new("NotScalable", message));
        }
        // The objects that a template refers to may be applied later.
        Err(_) => return None,
    };
    if eligible.len() < needed.max(1) || needed == 0 {
        let fix = match (eligible.is_empty(), &spec.native) {
            (true, Some(_)) => "change spec.targets",
            (true, None) => "change spec.targets or the selector of spec.template",
            (false, _) => "change the number of pods to hit",
        };
        let message = format!(
            "it needs {} of the members of {group}, and {} match spec.targets: {:?}; {fix}",
            needed.max(1),
            eligible.len(),
            spec.targets
        );
        return Some(Obstacle::new("NoTarget", message));
    }
    if let Some(obstacle) = loose_template(sanctioned, eligible.get(..needed)?, inventory) {
        return Some(obstacle);
    }
    let remaining = count(group.members.len().saturating_sub(needed));
    let minimum = min_healthy(spec, group);
    if remaining < minimum {
        let message = format!(
            "{remaining} members of {group} would remain ready, below the minimum of {minimum}; \
             hit fewer pods, add replicas, or lower spec.safety.minHealthy"
        );
        return Some(Obstacle::new("WouldBreachMinimum", message));
    }
    refused_eviction(spec.native.as_ref()?, &eligible, group, inventory)
}

/// Returns an obstacle if a part of the template has unknown targets, whatever the cluster.
fn unbounded_template(sanctioned: &CompiledExperiment, inventory: &Inventory) -> Option<Obstacle> {
    let experiment = pin::experiment(
        sanctioned.template.as_ref()?,
        inventory.referenced_objects(),
    );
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
    targets: &[PodId],
    inventory: &Inventory,
) -> Option<Obstacle> {
    let Err(error @ PinError::Loose(_)) =
        pin_preview(sanctioned, &victims(targets, inventory), inventory)?
    else {
        return None;
    };
    let fix = "use spec.native or a fault that selects pods by name, or a label that only the targets have";
    Some(Obstacle::new(NOT_PINNED, format!("{error}; {fix}")))
}

/// Pins the template as a run with these targets would. Returns `None` for a native fault.
pub(crate) fn pin_preview(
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
    let (template, referenced) = (
        sanctioned.template.as_ref()?,
        inventory.referenced_objects(),
    );
    Some(pin::pin_template(
        template, targets, run, inventory, referenced,
    ))
}

pub(crate) fn victims<'i>(pods: &[PodId], inventory: &'i Inventory) -> Vec<Victim<'i>> {
    pods.iter()
        .map(|id| inventory.pod(*id))
        .map(|pod| Victim {
            namespace: &pod.namespace,
            name: &pod.name,
            node: &pod.node_name,
        })
        .collect()
}

/// Returns an obstacle if a fault can evict only the primary, and a budget forbids that.
fn refused_eviction(
    native: &NativeSpec,
    eligible: &[PodId],
    group: &Group,
    inventory: &Inventory,
) -> Option<Obstacle> {
    let evicts = native.drain.as_ref().is_some_and(|it| it.evict)
        || (native.pod_delete.as_ref()).is_some_and(|it| it.how == PodRemoval::Evict);
    let budgets = inventory
        .budgets()
        .get(inventory.budgets_in(&group.namespace))?;
    let budget = budgets.iter().find(|it| {
        let allows_none = it.min_healthy >= count(it.pods.len());
        evicts && allows_none && it.pods == eligible && it.primary_of(inventory).is_some()
    })?;
    let message = format!(
        "PodDisruptionBudget {}/{} forbids evicting the primary; use podDelete with how: Delete",
        budget.namespace, budget.name
    );
    Some(Obstacle::new("EvictionRefused", message))
}
