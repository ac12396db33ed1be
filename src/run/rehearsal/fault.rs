//! Reads the fault that a file aims at a database, and aims it at the same members of a twin.
//!
//! Members are named by their position in a list that has the primary first, and then the others by name.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::{Value, json};

use crate::api::experiment::native::NativeSpec;
use crate::api::experiment::sanctioned::{SanctionedExperimentSpec, TargetRole};
use crate::base::object::{Object, short_list};
use crate::chaos::{self, Experiment, FaultTarget, Lifetime};
use crate::guard::blast;
use crate::model::inventory::{Group, Inventory, PodId, SelectionTime, to_u32};
use crate::run::pin::chaos_mesh::{KINDS, select_only};
use crate::run::pin::{self, Victim};
use crate::run::target::is_primary;

/// The shortest grace period that does not let a replacement start while the old server still runs.
const KILL_GRACE: Duration = Duration::from_secs(1);

const OF_NODE: &str = "a fault of a node reaches other pods than the twin's";

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Fault {
    /// The name of its action, such as `PodKill`.
    pub(crate) action: &'static str,
    /// The positions of the members that it hits.
    pub(crate) victims: Vec<usize>,
    pub(crate) means: Means,
    /// The number of pods that the file selects, and that are no members.
    pub(crate) other_pods: usize,
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Means {
    /// The command deletes the pods, with this grace period or with their own.
    Deletion {
        grace: Option<Duration>,
    },
    Tool {
        template: Box<Object>,
        far_side: Option<FarSide>,
    },
}

/// The pods that a fault of the network separates its victims from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct FarSide {
    members: Vec<usize>,
    /// The twin's client stands for all pods that are no members.
    has_client: bool,
}

/// Returns the members of a database in the order of their positions.
pub(crate) fn members_in_order(database: &Group) -> Vec<PodId> {
    let mut members = database.members.clone();
    members.sort_by_key(|member| !database.database.iter().any(|facts| is_primary(facts, *member)));
    members
}

/// Returns the pods that the selectors of a chaos object match, or why it cannot be aimed at a twin.
pub(crate) fn selected_pods(
    object: &Object,
    inventory: &Inventory,
) -> Result<BTreeSet<PodId>, String> {
    Ok(pin::candidate_pods(&read(object, inventory)?, inventory))
}

fn read(object: &Object, inventory: &Inventory) -> Result<Experiment, String> {
    let kind = &object.reference().kind;
    let experiment =
        chaos::read(object, inventory.referenced_objects()).map_err(|error| error.to_string())?;
    let faults = || experiment.iter().flat_map(|experiment| &experiment.faults);
    if faults().any(|fault| matches!(fault.aim, FaultTarget::Nodes(_))) {
        return Err(OF_NODE.to_owned());
    }
    if faults().any(|fault| fault.lifetime == Lifetime::Forever) && is_pinned_by_name(object) {
        return Err("the fault never ends; set spec.duration".to_owned());
    }

    // Litmus falls back to its labels if it misses a named pod, and a Job's commands can do anything.
    let experiment = match experiment {
        Some(experiment) if is_pinned_by_name(object) => experiment,
        _ => {
            return Err(format!(
                "a {kind} cannot be kept to the pods of a twin; use a kind of Chaos Mesh that selects pods, or a SanctionedExperiment with native.podDelete"
            ));
        }
    };
    match experiment.refusals.first() {
        Some(refusal) => Err(refusal.to_string()),
        None => Ok(experiment),
    }
}

fn is_pinned_by_name(object: &Object) -> bool {
    KINDS.iter().any(|kind| object.is("chaos-mesh.org", kind))
}

fn positions_with(role: TargetRole, size: usize) -> std::ops::Range<usize> {
    match role {
        TargetRole::Primary => 0..size.min(1),
        TargetRole::Replicas => 1..size,
        TargetRole::Any => 0..size,
    }
}

impl Fault {
    pub(crate) fn kill_of_all(database: &Group) -> Self {
        Self::deletion((0..database.members.len()).collect(), Some(KILL_GRACE))
    }

    fn deletion(victims: Vec<usize>, grace: Option<Duration>) -> Self {
        let grace = grace.map(|grace| grace.max(KILL_GRACE));
        Self {
            action: chaos::Action::PodKill.name(),
            victims,
            means: Means::Deletion { grace },
            other_pods: 0,
        }
    }

    pub(crate) fn of_experiment(
        spec: &SanctionedExperimentSpec,
        template: Option<&Object>,
        database: &Group,
        inventory: &Inventory,
    ) -> Result<Self, String> {
        if let Some(template) = template {
            return Self::of_chaos(template, spec.targets, database, inventory);
        }

        let deletion = match &spec.native {
            Some(NativeSpec { pod_delete: Some(deletion), .. }) => deletion,
            Some(native) if native.stress.is_some() || native.drain.is_some() => {
                return Err(OF_NODE.to_owned());
            }
            Some(_) | None => {
                return Err("of the native faults, only podDelete can be rehearsed; for a partition use a NetworkChaos, and for a scale the changed manifest".to_owned());
            }
        };

        let size = database.members.len();
        let count = deletion.count.map_or(1, |count| count.of(to_u32(size)));
        let victims = positions_with(spec.targets, size).take(count as usize).collect();
        Self::deletion(victims, deletion.grace.map(|grace| grace.0)).with_victims(database)
    }

    /// Takes the worst draw of a chaos object, which has the primary if that can be drawn.
    pub(crate) fn of_chaos(
        object: &Object,
        role: TargetRole,
        database: &Group,
        inventory: &Inventory,
    ) -> Result<Self, String> {
        let experiment = read(object, inventory)?;
        let members = members_in_order(database);
        let selected = pin::candidate_pods(&experiment, inventory);

        let mut victims: Vec<usize> = positions_with(role, members.len()).collect();
        victims.retain(|position| selected.contains(&members[*position]));
        victims.truncate(pin::target_count(&experiment, selected.len()));

        let far_side = far_side(&experiment, &members, &victims, inventory);
        let fault = Self {
            action: experiment.faults.first().map_or("", |fault| fault.action.name()),
            victims,
            means: Means::Tool { template: Box::new(object.clone()), far_side },
            other_pods: selected.iter().filter(|pod| !members.contains(pod)).count(),
        };
        let fault = fault.with_victims(database)?;

        // The original has the twin's limits and placement, so it shows beforehand what would spill over.
        let names: Vec<&str> =
            members.iter().map(|member| inventory.pod(*member).name.as_str()).collect();
        fault.aimed_at(&database.namespace, &database.name, &names, None, inventory)?;
        Ok(fault)
    }

    /// Whether it hits the primary, or separates other members from it.
    pub(crate) fn reaches_primary(&self) -> bool {
        let is_on_far_side = match &self.means {
            Means::Tool { far_side: Some(far_side), .. } => far_side.members.contains(&0),
            Means::Tool { far_side: None, .. } | Means::Deletion { .. } => false,
        };
        self.victims.contains(&0) || is_on_far_side
    }

    fn with_victims(self, database: &Group) -> Result<Self, String> {
        if self.victims.is_empty() {
            return Err(format!("it selects no member of {database}"));
        }
        Ok(self)
    }

    /// Returns the chaos object that hits the members of this name, if the fault has one. It fails if the worst case has
    /// any other pod than those and their client.
    pub(crate) fn aimed_at(
        &self,
        namespace: &str,
        name: &str,
        members: &[&str],
        client: Option<&str>,
        inventory: &Inventory,
    ) -> Result<Option<Object>, String> {
        let Means::Tool { template, far_side } = &self.means else { return Ok(None) };
        let victim = |name| Victim { namespace, name, node: "" };
        let at = |positions: &[usize]| -> Vec<Victim<'_>> {
            positions
                .iter()
                .filter_map(|position| members.get(*position).copied())
                .map(victim)
                .collect()
        };

        let mut spec = template.value()["spec"].as_object().cloned().unwrap_or_default();
        select_only(&mut spec, &at(&self.victims));
        if let Some((side, Value::Object(target))) = far_side.as_ref().zip(spec.get_mut("target")) {
            let mut pods = at(&side.members);
            if side.has_client {
                pods.extend(client.or(members.first().copied()).map(victim));
            }
            // Chaos Mesh reads an empty list of pods as no condition at all.
            if pods.is_empty() {
                return Err("its spec.target selects no pod".to_owned());
            }
            select_only(target, &pods);
        }

        // The template's metadata could pause the object, or tie it to a deployer.
        let object = Object::new(json!({
            "apiVersion": template.value()["apiVersion"], "kind": template.value()["kind"],
            "metadata": {"namespace": namespace, "name": name}, "spec": spec,
        }))
        .map_err(|error| error.to_string())?;

        let allowed: Vec<&str> = members.iter().copied().chain(client).collect();
        require_within(&read(&object, inventory)?, namespace, &allowed, inventory)?;
        Ok(Some(object))
    }
}

fn far_side(
    experiment: &Experiment,
    members: &[PodId],
    victims: &[usize],
    inventory: &Inventory,
) -> Option<FarSide> {
    let mut targets = experiment.faults.iter().flat_map(|fault| match &fault.aim {
        FaultTarget::Cut { from, to } => vec![from, to],
        FaultTarget::Pods(target) | FaultTarget::Each { target, .. } => vec![target],
        FaultTarget::Nodes(_) | FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => Vec::new(),
    });
    let target = targets.find(|target| target.selector_field.starts_with("spec.target."))?;
    let pods = inventory.select(&target.selection, SelectionTime::Now).pods;

    let mut positions: Vec<usize> = (0..members.len()).collect();
    positions.retain(|position| pods.contains(&members[*position]));
    // A draw that cuts a member off from itself would cut nothing.
    positions.sort_by_key(|position| victims.contains(position));
    positions.truncate(target.mode.max_draws(pods.len()));

    Some(FarSide { members: positions, has_client: pods.iter().any(|pod| !members.contains(pod)) })
}

fn require_within(
    experiment: &Experiment,
    namespace: &str,
    allowed: &[&str],
    inventory: &Inventory,
) -> Result<(), String> {
    let radius = blast::measure(experiment, inventory);
    if let Some(unknown) = radius.unknown.iter().find(|unknown| unknown.fault.is_some()) {
        return Err(format!("its worst case is unknown: {}", unknown.what));
    }
    if radius.faults.iter().any(|reach| !reach.nodes.is_empty() || reach.on_node_network.is_some())
    {
        return Err(OF_NODE.to_owned());
    }
    if radius.candidates.is_empty() {
        return Err("it selects no pod".to_owned());
    }

    let pods = radius.candidates.iter().map(|pod| inventory.pod(*pod));
    let others: Vec<String> = pods
        .filter(|pod| pod.namespace != namespace || !allowed.contains(&pod.name.as_str()))
        .map(|pod| format!("{}/{}", pod.namespace, pod.name))
        .collect();
    if others.is_empty() {
        return Ok(());
    }
    Err(format!("even when aimed at the twin, it could hit {}", short_list(others)))
}
