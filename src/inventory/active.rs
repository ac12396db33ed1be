//! Experiments that are live beside the one that is judged.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, OnceLock};

use super::{GroupId, Inventory, Pod, PodId, Text};
use crate::fault::{self, Action, Aim, Experiment, Namespaces, Selection, Spread};
use crate::object::{Object, ObjectRef};

/// An experiment that is live, or may become live, beside the one that is judged.
#[derive(Debug, Clone, PartialEq)]
pub struct Active {
    /// What it does.
    pub experiment: Arc<Experiment>,
    /// The pods it holds already, where the tool recorded them; otherwise it may still draw any of
    /// its candidates.
    pub records: Option<Vec<PodId>>,
    /// When it began, where that is known.
    pub started: Option<jiff::Timestamp>,
    /// The workflow of which it says that it is a step, or of which the schedule is one that makes it.
    pub workflow: Option<String>,
}

/// An experiment that is over, of which the chaos object is still there.
#[derive(Debug, Clone, PartialEq)]
pub struct Past {
    /// What it was. It has no records where pods that it hit are gone, and with them what they belonged to.
    pub was: Active,
    /// When it struck last.
    pub struck: jiff::Timestamp,
    /// The schedule or workflow of which it says that it was made.
    pub maker: Option<ObjectRef>,
    pub(super) reached: OnceLock<Vec<GroupId>>,
}

/// What was live, and what belongs together of it.
#[derive(Debug, Clone, Default)]
pub(super) struct History {
    pub(super) past: Vec<Past>,
    pub(super) steps: BTreeMap<ObjectRef, ObjectRef>,
}

impl Inventory {
    /// The experiments that are over, as far as their chaos objects are still there: the last one first.
    #[must_use]
    pub fn past(&self) -> &[Past] {
        &self.history.past
    }

    /// The workflow of which a schedule says that it is a step, else what is given.
    #[must_use]
    pub fn outermost<'a>(&'a self, maker: &'a ObjectRef) -> &'a ObjectRef {
        self.history.steps.get(maker).unwrap_or(maker)
    }
}

impl Past {
    /// The databases and workloads that it could reach. Whoever asks first works them out, for all verdicts on the same
    /// inventory.
    #[must_use]
    pub fn reached(&self, work_out: impl FnOnce() -> Vec<GroupId>) -> &[GroupId] {
        self.reached.get_or_init(work_out)
    }
}

impl Active {
    /// Whether it is this object: by its name, and by when it was made where both say so.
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

    /// The pods that do not serve although they are ready, because it is hidden there.
    pub(super) fn failing(&self) -> impl Iterator<Item = PodId> + '_ {
        let mut faults = self.experiment.faults.iter();
        let fails = faults.any(|fault| fault.action == Action::PodFailure);
        let records = self.records.iter().filter(move |_| fails);
        records.flatten().copied()
    }

    /// The namespaces outside of which nobody feels it; `None` where that cannot be told. In those that are `shared`
    /// some pod uses the network of its node.
    fn places<'a>(&'a self, pods: &'a [Pod], shared: &BTreeSet<Text>) -> Option<BTreeSet<&'a str>> {
        let places = self.aimed_at(pods)?;
        let leaves = match self.experiment.spread() {
            Spread::Nobody => false,
            Spread::SharedNetwork => places.iter().any(|place| shared.contains(*place)),
            Spread::Node => true,
        };
        (!leaves).then_some(places)
    }

    /// The namespaces outside of which it is aimed at no pod; `None` where its text does not tell.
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

/// The namespaces that a selection names, `None` where it may look into others.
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

/// What is live, and where: a verdict looks at those near its victims, and not at all there are.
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

    /// Those that may reach one of these namespaces, in their order.
    pub(super) fn near<'a>(&self, namespaces: impl Iterator<Item = &'a str>) -> BTreeSet<usize> {
        let here = namespaces.filter_map(|name| self.places.get(name));
        here.flatten().chain(&self.anywhere).copied().collect()
    }
}

/// The schedules that are steps of workflows, and of which. Anybody may label a schedule like one; the node that makes
/// it is written by Chaos Mesh alone.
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

/// When an object was made, as far as it says.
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
