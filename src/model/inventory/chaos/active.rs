//! Experiments that are live concurrently with the one being judged.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, OnceLock};

use crate::base::object::{Object, ObjectRef};
use crate::chaos::{self, Action, Experiment, FaultTarget, Namespaces, Selection, Spillover};
use crate::model::inventory::cache::section::section_number;
use crate::model::inventory::{GroupId, Inventory, PodId};

/// An experiment that is live, or may become live, concurrently with the one being judged.
#[derive(Debug, Clone, PartialEq)]
pub struct ActiveExperiment {
    /// The parsed experiment.
    pub experiment: Arc<Experiment>,
    /// Pods that it has already hit, if the tool recorded them. Otherwise it may still draw any of
    /// its candidates.
    pub records: Option<Vec<PodId>>,
    /// Start time, if known.
    pub started: Option<jiff::Timestamp>,
    /// Name of the workflow that it declares itself a step of, or that its parent schedule is a
    /// step of.
    pub workflow: Option<String>,
}

/// A finished experiment whose chaos object still exists.
#[derive(Debug, Clone, PartialEq)]
pub struct PastExperiment {
    /// The experiment. It has no records if a pod that it hit is gone, because that pod's group is
    /// then unknown.
    pub was: ActiveExperiment,
    /// Time of the last injection.
    pub(crate) struck: jiff::Timestamp,
    /// The schedule or workflow that it declares as its parent.
    pub(crate) maker: Option<ObjectRef>,
    pub(in crate::model::inventory) reached: OnceLock<Vec<GroupId>>,
}

/// A paused run of a Chaos Mesh Schedule that has recorded its targets.
#[derive(Debug, Clone, PartialEq)]
pub struct PausedRun {
    /// Name of the Schedule. Chaos Mesh matches it in all namespaces.
    pub(crate) schedule: String,
    /// Its faults, aimed at the recorded pods.
    pub(crate) faults: Vec<chaos::Fault>,
    /// Time at which its duration is over. Time spent paused counts.
    pub(crate) ends: Option<jiff::Timestamp>,
}

impl PausedRun {
    pub(crate) fn read(object: &Object, inventory: &Inventory) -> Option<Self> {
        let is_paused = chaos::is_paused(object) && !chaos::records(object).is_empty();
        let is_run = is_paused && object.controller().is_some() && !object.is_terminating();
        let schedule = object.label("managed-by").filter(|_| is_run)?;
        let experiment = chaos::read(object, inventory.referenced_objects()).ok()??;
        let ends = match experiment.faults.iter().map(|it| it.lifetime).max()? {
            chaos::Lifetime::For(lasts) => creation_time(object)?.checked_add(lasts).ok(),
            chaos::Lifetime::Forever => None,
            chaos::Lifetime::Instant | chaos::Lifetime::Never => return None,
        };
        Some(Self { schedule: schedule.to_owned(), faults: experiment.faults, ends })
    }
}

/// Past and paused experiments, and the workflows that schedules belong to.
#[derive(Debug, Clone, Default)]
pub(in crate::model::inventory) struct History {
    pub(in crate::model::inventory) past: Vec<PastExperiment>,
    pub(in crate::model::inventory) steps: BTreeMap<ObjectRef, ObjectRef>,
    pub(crate) paused: Vec<PausedRun>,
}

impl Inventory {
    /// Returns the paused runs that resume together with the Schedule of this name.
    pub(crate) fn paused_runs(&self, schedule: &str) -> impl Iterator<Item = &PausedRun> {
        let all = self.history.paused.iter();
        all.filter(move |it| it.schedule == schedule)
    }

    /// Returns the finished experiments whose chaos objects still exist, most recent first.
    #[must_use]
    pub fn past(&self) -> &[PastExperiment] {
        &self.history.past
    }

    /// Returns the workflow that a schedule is a step of, or else the argument itself.
    #[must_use]
    pub(crate) fn root_parent<'a>(&'a self, parent: &'a ObjectRef) -> &'a ObjectRef {
        self.history.steps.get(parent).unwrap_or(parent)
    }
}

impl PastExperiment {
    /// Returns the databases and workloads that it could reach. The first call computes them, and
    /// all verdicts on the same inventory share the result.
    #[must_use]
    pub(crate) fn reached(&self, compute: impl FnOnce() -> Vec<GroupId>) -> &[GroupId] {
        self.reached.get_or_init(compute)
    }
}

impl ActiveExperiment {
    /// Whether this experiment is the given object. Compares names, and creation times if both are
    /// set.
    pub(crate) fn is(&self, object: &Object) -> bool {
        let own = &self.experiment.object;
        let other = object.reference();
        let created_at = creation_time(object);
        let same_time =
            created_at.is_none() || self.started.is_none() || created_at == self.started;
        same_time
            && own.group == other.group
            && own.kind == other.kind
            && own.namespace == other.namespace
            && own.name == other.name
    }

    /// Whether its tool has recorded a lasting fault in a pod, or has left its rules there.
    pub(crate) fn lives_in(&self, id: PodId, inventory: &Inventory) -> bool {
        let Experiment { object, faults, .. } = &*self.experiment;
        let pod = inventory.pod(id);
        let is_its_rules = chaos::POD_RULE_KINDS.iter().any(|(_, kind)| object.kind == *kind)
            && pod.namespace == object.namespace
            && pod.name == object.name;
        let lasts = faults.iter().any(|fault| fault.lifetime != chaos::Lifetime::Instant);
        is_its_rules || lasts && self.records.iter().any(|records| records.contains(&id))
    }

    /// Returns the pods under a pod-failure fault, which do not serve although they are Ready.
    pub(in crate::model::inventory) fn failed_pods(&self) -> impl Iterator<Item = PodId> + '_ {
        let mut faults = self.experiment.faults.iter();
        let fails = faults.any(|fault| fault.action == Action::PodFailure);
        let records = self.records.iter().filter(move |_| fails);
        records.flatten().copied()
    }

    /// Returns the namespaces that its effects are confined to, or `None` if unknown.
    fn affected_namespaces<'a>(&'a self, inventory: &'a Inventory) -> Option<BTreeSet<&'a str>> {
        let namespaces = self.target_namespaces(inventory)?;
        let spreads = match self.experiment.spillover() {
            Spillover::Nobody => self.experiment.stresses_memory(),
            Spillover::SharedNetwork => namespaces.iter().any(|namespace| {
                inventory.contents_in(namespace).host_network_namespaces.contains(*namespace)
            }),
            Spillover::Node => true,
        };
        (!spreads).then_some(namespaces)
    }

    /// Returns the namespaces of the pods that it targets, or `None` if its spec does not bound
    /// them.
    fn target_namespaces<'a>(&'a self, inventory: &'a Inventory) -> Option<BTreeSet<&'a str>> {
        if let Some(records) = &self.records {
            let hit = records.iter().filter_map(|id| {
                inventory.sections.all.get(section_number(id.0))?.pods.get(id.position())
            });
            return Some(hit.map(|pod| pod.namespace.as_str()).collect());
        }
        let mut namespaces = BTreeSet::new();
        for fault in &self.experiment.faults {
            let selections = match &fault.aim {
                FaultTarget::Pods(target) | FaultTarget::Each { target, .. } => {
                    vec![&target.selection]
                }
                FaultTarget::Cut { from, to } => vec![&from.selection, &to.selection],
                FaultTarget::Nodes(_) | FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => {
                    return None;
                }
            };
            for selection in selections {
                namespaces.extend(listed_namespaces(selection)?);
            }
        }
        Some(namespaces)
    }
}

/// Returns the namespaces that a selection lists, or `None` if it may match others.
fn listed_namespaces(selection: &Selection) -> Option<Vec<&str>> {
    let mut all = Vec::new();
    for query in &selection.queries {
        match &query.namespaces {
            Namespaces::Named(names) | Namespaces::Annotated { of: Some(names), .. } => {
                all.extend(names.iter().map(String::as_str));
            }
            Namespaces::All | Namespaces::Labelled(_) | Namespaces::Annotated { of: None, .. } => {
                return None;
            }
        }
    }
    Some(all)
}

/// Active experiments, indexed by namespace so that a verdict only considers those that can reach
/// its targets.
#[derive(Debug, Clone, Default)]
pub(in crate::model::inventory) struct ActiveIndex {
    pub(crate) all: Vec<ActiveExperiment>,
    by_namespace: HashMap<String, Vec<usize>>,
    cluster_wide: Vec<usize>,
}

impl ActiveIndex {
    pub(crate) fn new(all: Vec<ActiveExperiment>, inventory: &Inventory) -> Self {
        let mut by_namespace = HashMap::<String, Vec<usize>>::new();
        let mut anywhere = Vec::new();
        for (index, active) in all.iter().enumerate() {
            let Some(namespaces) = active.affected_namespaces(inventory) else {
                anywhere.push(index);
                continue;
            };
            for namespace in namespaces {
                match by_namespace.get_mut(namespace) {
                    Some(indexes) => indexes.push(index),
                    None => drop(by_namespace.insert(namespace.to_owned(), vec![index])),
                }
            }
        }
        Self { all, by_namespace, cluster_wide: anywhere }
    }

    /// Returns the indexes of the experiments that may reach any of these namespaces.
    pub(in crate::model::inventory) fn reaching<'a>(
        &self,
        namespaces: impl Iterator<Item = &'a str>,
    ) -> BTreeSet<usize> {
        let indexes = namespaces.filter_map(|name| self.by_namespace.get(name));
        indexes.flatten().chain(&self.cluster_wide).copied().collect()
    }
}

/// Maps each Schedule that is a workflow step to its workflow. Any user can label a Schedule as a
/// step, so this relies on the owning WorkflowNode, which only Chaos Mesh writes.
pub(super) fn workflow_steps(
    objects: &[&Object],
    inventory: &Inventory,
) -> BTreeMap<ObjectRef, ObjectRef> {
    let of_kind = |kind: &'static str| {
        let all = objects.iter().copied();
        all.filter(move |it| it.reference().kind == kind)
    };
    let nodes = of_kind("WorkflowNode").map(|it| (it.reference(), it));
    let nodes: BTreeMap<&ObjectRef, &Object> = nodes.collect();
    let step = |schedule: &Object| {
        let (kind, name) = schedule.controller()?;
        let own = schedule.reference();
        let node = ObjectRef { kind: kind.to_owned(), name: name.to_owned(), ..own.clone() };
        let workflow = chaos::parent_of(nodes.get(&node)?, inventory.referenced_objects())?;
        Some((own.clone(), workflow))
    };
    of_kind("Schedule").filter_map(step).collect()
}

/// Returns the `creationTimestamp` of an object, if set.
pub(super) fn creation_time(object: &Object) -> Option<jiff::Timestamp> {
    let created = object.root().get("metadata").get("creationTimestamp");
    created.string().ok().flatten()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chaos::PodQuery;

    #[test]
    fn annotation_selects_any_namespace_unless_some_are_listed() {
        let annotated = |of| Selection {
            queries: vec![PodQuery {
                namespaces: Namespaces::Annotated {
                    annotation: ("chaos".to_owned(), "on".to_owned()),
                    of,
                },
                ..PodQuery::default()
            }],
            ..Selection::default()
        };
        assert_eq!(listed_namespaces(&annotated(None)), None);
        let of_one = annotated(Some(vec!["db".to_owned()]));
        assert_eq!(listed_namespaces(&of_one), Some(vec!["db"]));
    }
}
