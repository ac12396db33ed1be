//! Experiments that are live concurrently with the one being judged.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, OnceLock};

use super::{GroupId, Inventory, Pod, PodId, Text};
use crate::fault::{self, Action, Aim, Experiment, Namespaces, Selection, Spread};
use crate::object::{Object, ObjectRef};

/// An experiment that is live, or may become live, concurrently with the one being judged.
#[derive(Debug, Clone, PartialEq)]
pub struct Active {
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
pub struct Past {
    /// The experiment. It has no records if a pod that it hit is gone, because that pod's group is
    /// then unknown.
    pub was: Active,
    /// Time of the last injection.
    pub struck: jiff::Timestamp,
    /// The schedule or workflow that it declares as its parent.
    pub maker: Option<ObjectRef>,
    pub(super) reached: OnceLock<Vec<GroupId>>,
}

/// Past experiments, and the workflows that schedules belong to.
#[derive(Debug, Clone, Default)]
pub(super) struct History {
    pub(super) past: Vec<Past>,
    pub(super) steps: BTreeMap<ObjectRef, ObjectRef>,
}

impl Inventory {
    /// Returns the finished experiments whose chaos objects still exist, most recent first.
    #[must_use]
    pub fn past(&self) -> &[Past] {
        &self.history.past
    }

    /// Returns the workflow that a schedule is a step of, or else the argument itself.
    #[must_use]
    pub fn outermost<'a>(&'a self, maker: &'a ObjectRef) -> &'a ObjectRef {
        self.history.steps.get(maker).unwrap_or(maker)
    }
}

impl Past {
    /// Returns the databases and workloads that it could reach. The first call computes them, and
    /// all verdicts on the same inventory share the result.
    #[must_use]
    pub fn reached(&self, work_out: impl FnOnce() -> Vec<GroupId>) -> &[GroupId] {
        self.reached.get_or_init(work_out)
    }
}

impl Active {
    /// Whether this experiment is the given object. Compares names, and creation times if both are
    /// set.
    pub(super) fn is(&self, object: &Object) -> bool {
        let (own, other) = (&self.experiment.object, object.reference());
        let made = created(object);
        let same_time = made.is_none() || self.started.is_none() || made == self.started;
        same_time
            && own.group == other.group
            && own.kind == other.kind
            && own.namespace == other.namespace
            && own.name == other.name
    }

    /// Returns the pods under a pod-failure fault, which do not serve although they are Ready.
    pub(super) fn failing(&self) -> impl Iterator<Item = PodId> + '_ {
        let mut faults = self.experiment.faults.iter();
        let fails = faults.any(|fault| fault.action == Action::PodFailure);
        let records = self.records.iter().filter(move |_| fails);
        records.flatten().copied()
    }

    /// Returns the namespaces that its effects are confined to, or `None` if unknown.
    /// `host_network_namespaces` are those that contain a pod with `hostNetwork`.
    fn places<'a>(&'a self, pods: &'a [Pod], shared: &BTreeSet<Text>) -> Option<BTreeSet<&'a str>> {
        let places = self.aimed_at(pods)?;
        let leaves = match self.experiment.spread() {
            Spread::Nobody => false,
            Spread::SharedNetwork => places.iter().any(|place| shared.contains(*place)),
            Spread::Node => true,
        };
        (!leaves).then_some(places)
    }

    /// Returns the namespaces of the pods that it targets, or `None` if its spec does not bound
    /// them.
    fn aimed_at<'a>(&'a self, pods: &'a [Pod]) -> Option<BTreeSet<&'a str>> {
        if let Some(records) = &self.records {
            let held = records.iter().filter_map(|id| pods.get(id.0 as usize));
            return Some(held.map(|pod| pod.namespace.as_str()).collect());
        }
        let mut places = BTreeSet::new();
        for fault in &self.experiment.faults {
            let selections = match &fault.aim {
                Aim::Pods(target) | Aim::Each { target, .. } => vec![&target.selection],
                Aim::Cut { from, to } => vec![&from.selection, &to.selection],
                Aim::Nodes(_) | Aim::Isolation(_) | Aim::Unknown(_) => return None,
            };
            for selection in selections {
                places.extend(named(selection)?);
            }
        }
        Some(places)
    }
}

/// Returns the namespaces that a selection lists, or `None` if it may match others.
fn named(selection: &Selection) -> Option<Vec<&str>> {
    let mut all = Vec::new();
    for query in &selection.queries {
        match &query.namespaces {
            Namespaces::Named(names)
            | Namespaces::Annotated {
                of: Some(names), ..
            } => all.extend(names.iter().map(String::as_str)),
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
pub(super) struct Actives {
    pub(super) all: Vec<Active>,
    places: HashMap<String, Vec<usize>>,
    anywhere: Vec<usize>,
}

impl Actives {
    pub(super) fn new(all: Vec<Active>, pods: &[Pod], shared: &BTreeSet<Text>) -> Self {
        let mut places = HashMap::<String, Vec<usize>>::new();
        let mut anywhere = Vec::new();
        for (at, active) in all.iter().enumerate() {
            let Some(found) = active.places(pods, shared) else {
                anywhere.push(at);
                continue;
            };
            for place in found {
                match places.get_mut(place) {
                    Some(here) => here.push(at),
                    None => drop(places.insert(place.to_owned(), vec![at])),
                }
            }
        }
        Self {
            all,
            places,
            anywhere,
        }
    }

    /// Returns the indexes of the experiments that may reach any of these namespaces.
    pub(super) fn near<'a>(&self, namespaces: impl Iterator<Item = &'a str>) -> BTreeSet<usize> {
        let here = namespaces.filter_map(|name| self.places.get(name));
        here.flatten().chain(&self.anywhere).copied().collect()
    }
}

/// Maps each Schedule that is a workflow step to its workflow. Any user can label a Schedule as a
/// step, so this relies on the owning WorkflowNode, which only Chaos Mesh writes.
pub(super) fn steps(objects: &[&Object], inventory: &Inventory) -> BTreeMap<ObjectRef, ObjectRef> {
    let of_kind = |kind: &'static str| {
        let all = objects.iter().copied();
        all.filter(move |it| it.reference().kind == kind)
    };
    let nodes = of_kind("WorkflowNode").map(|it| (it.reference(), it));
    let nodes: BTreeMap<&ObjectRef, &Object> = nodes.collect();
    let step = |schedule: &Object| {
        let (kind, name) = schedule.controller()?;
        let own = schedule.reference();
        let node = ObjectRef {
            kind: kind.to_owned(),
            name: name.to_owned(),
            ..own.clone()
        };
        let workflow = fault::maker_of(nodes.get(&node)?, inventory.surroundings())?;
        Some((own.clone(), workflow))
    };
    of_kind("Schedule").filter_map(step).collect()
}

/// Returns the `creationTimestamp` of an object, if set.
pub(super) fn created(object: &Object) -> Option<jiff::Timestamp> {
    let created = object.root().get("metadata").get("creationTimestamp");
    created.text().ok().flatten()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fault::PodQuery;

    #[test]
    fn an_annotation_leads_to_any_namespace_unless_some_are_named() {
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
        assert_eq!(named(&annotated(None)), None);
        let of_one = annotated(Some(vec!["db".to_owned()]));
        assert_eq!(named(&of_one), Some(vec!["db"]));
    }
}
