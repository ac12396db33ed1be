//! Evaluates selections: which pods and nodes a chaos tool would find.

use std::collections::BTreeSet;
use std::ops::Range;

use super::index::{Span, within};
use super::pod::is_dropped;
use super::scaled::Scaled;
use super::service::Reach;
use super::{Inventory, Namespace, Node, NodeId, Pod, PodId};
use crate::fault::{
    Listing, Namespaces, NodeQuery, NodeTarget, OwnerQuery, Phases, PodField, PodQuery, Selection,
    Taint,
};
use crate::object::{ObjectRef, place};
use crate::selector::{LabelSelector, Operator, Requirement};

/// Result of a selection.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Candidates {
    /// Distinct pods, in ascending order.
    pub pods: Vec<PodId>,
    /// Length of the tool's own list, which modes draw from.
    pub listed: usize,
    /// Whether the tool itself would fail and select nothing, because a named node does not exist.
    pub fails: bool,
}

/// Point in time for which a selection is evaluated.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum View {
    /// The current cluster state.
    Now,
    /// Any state when the fault selects its targets: conditions on volatile fields (phase, node, IP
    /// address) count as true.
    Later,
}

impl Inventory {
    /// Returns the pods that a selection matches. The cost is proportional to the matches, not to
    /// the cluster's size.
    ///
    /// If pods are assumed, volatile fields are unknown and [`SelectionTime::Later`] always
    /// applies.
    #[must_use]
    pub fn select(&self, selection: &Selection, view: View) -> Candidates {
        let mut found = Vec::new();
        for query in &selection.queries {
            let Some(search) = Search::new(self, query, self.view(view)) else {
                return Candidates {
                    fails: true,
                    ..Candidates::default()
                };
            };
            search.run(&mut found);
        }
        self.candidates(found, selection.list)
    }

    /// Returns the nodes that a node target may hit, in ascending order.
    #[must_use]
    pub fn select_nodes(&self, target: &NodeTarget, view: View) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = match &target.nodes {
            None => self.node_ids().collect(),
            Some(query) => self.matching_nodes(query),
        };
        if let (Some(hosting), View::Now) = (&target.hosting, self.view(view)) {
            let pods = self.select(hosting, view).pods;
            let hosts: BTreeSet<NodeId> = pods.iter().filter_map(|id| self.pod(*id).node).collect();
            nodes.retain(|node| hosts.contains(node));
        }
        nodes
    }

    /// Whether a namespace is among the selected ones.
    pub(super) fn is_among(&self, namespaces: &Namespaces, name: &str) -> bool {
        let listed = |names: &[String]| names.iter().any(|it| it == name);
        match namespaces {
            Namespaces::All => true,
            Namespaces::Named(names) => listed(names),
            Namespaces::Labelled(labels) => self.may_be(name, |it| labels.matches(&it.labels)),
            Namespaces::Annotated {
                annotation: (key, value),
                of,
            } => {
                of.as_ref().is_none_or(|names| listed(names))
                    && self.may_be(name, |it| it.annotations.get(key) == Some(value))
            }
        }
    }

    /// Whether a namespace satisfies the predicate. An unknown namespace counts as a match.
    pub(super) fn may_be(&self, name: &str, fits: impl Fn(&Namespace) -> bool) -> bool {
        let namespace = self.namespace(name);
        namespace.is_none_or(|it| !it.known || fits(it))
    }

    fn view(&self, view: View) -> View {
        if self.assumed() { View::Later } else { view }
    }

    fn node_ids(&self) -> impl Iterator<Item = NodeId> {
        (0..).zip(&self.placed.nodes).map(|(id, _)| NodeId(id))
    }

    /// Returns the nodes that match by name or by labels, in ascending order.
    fn matching_nodes(&self, query: &NodeQuery) -> Vec<NodeId> {
        let labelled = |node: &Node| {
            let labels = query.labels.as_ref();
            labels.is_some_and(|labels| !node.known || labels.matches(&node.labels))
        };
        let fits = |id: &NodeId| {
            let node = self.node(*id);
            let machine = |name: &String| node.machine.ends_with(name.as_str());
            let named = |name: &String| node.name == *name;
            if query.machines.is_empty() {
                node.name.is_empty() || query.names.iter().any(named) || labelled(node)
            } else {
                query.machines.iter().any(machine)
            }
        };
        self.node_ids().filter(fits).collect()
    }

    fn candidates(&self, found: Vec<PodId>, list: Listing) -> Candidates {
        let repeats = found.len();
        let mut pods = found;
        pods.sort_unstable();
        pods.dedup();
        let listed = match list {
            Listing::WithRepeats => repeats,
            Listing::ByName => {
                let names = pods.iter().map(|id| self.pod(*id).name.as_str());
                names.collect::<BTreeSet<_>>().len()
            }
        };
        Candidates {
            pods,
            listed,
            fails: false,
        }
    }
}

/// A query, prepared for matching against many pods.
struct Search<'s> {
    inventory: &'s Inventory,
    query: &'s PodQuery,
    /// Whether conditions on volatile fields count as true.
    later: bool,
    /// Nodes that a pod may run on, in ascending order; `None` allows any node.
    nodes: Option<Vec<NodeId>>,
    reach: Option<Reach>,
    scaled: Option<Scaled<'s>>,
}

impl<'s> Search<'s> {
    /// Returns `None` if the tool itself would fail because a named node does not exist.
    fn new(inventory: &'s Inventory, query: &'s PodQuery, view: View) -> Option<Self> {
        let later = view == View::Later;
        let nodes = query.nodes.as_ref().filter(|_| !later);
        if nodes.is_some_and(|nodes| nodes.names.iter().any(|name| inventory.lacks_node(name))) {
            return None;
        }
        let addresses = query.addresses.as_ref().filter(|_| !later);
        let scaled = query.owner.as_ref().and_then(|owner| {
            let scaling = (owner.kind.as_str(), owner.scaled.as_ref()?);
            Some(Scaled::new(
                scaling,
                &query.namespaces,
                &inventory.placed.scalable,
                later,
            ))
        });
        Some(Self {
            inventory,
            query,
            later,
            nodes: nodes.map(|nodes| inventory.matching_nodes(nodes)),
            reach: addresses.map(|addresses| Reach::new(addresses, &inventory.placed.services)),
            scaled,
        })
    }

    /// Appends the matching pods, including duplicates.
    fn run(&self, found: &mut Vec<PodId>) {
        for span in self.spans() {
            match &self.query.names {
                Some(names) => self.by_name(&span, names, found),
                None => self.by_index(&span, found),
            }
        }
    }

    /// Returns the ID ranges to search, one for each occurrence of a namespace in the query.
    fn spans(&self) -> Vec<Span> {
        let (inventory, namespaces) = (self.inventory, &self.query.namespaces);
        let index = &inventory.placed.index;
        let fits = |name: &str| inventory.is_among(namespaces, name);
        match namespaces {
            // Pod names are looked up in one namespace at a time.
            Namespaces::All if self.query.names.is_none() => Vec::from([inventory.span()]),
            Namespaces::Named(names) => names.iter().map(|name| index.span(name)).collect(),
            Namespaces::Annotated {
                of: Some(names), ..
            } => {
                let fitting = names.iter().filter(|name| fits(name));
                fitting.map(|name| index.span(name)).collect()
            }
            Namespaces::All | Namespaces::Labelled(_) | Namespaces::Annotated { of: None, .. } => {
                let fitting = inventory.placed.namespaces.keys().filter(|name| fits(name));
                fitting.map(|name| index.span(name)).collect()
            }
        }
    }

    fn by_name(&self, span: &Span, names: &[String], found: &mut Vec<PodId>) {
        let ids = names
            .iter()
            .filter_map(|name| self.inventory.find_in(span, name));
        found.extend(ids.filter(|id| self.matches(*id)));
    }

    /// Scans the shortest list that contains all matches.
    fn by_index(&self, span: &Span, found: &mut Vec<PodId>) {
        if let Some(lists) = self.shortest(span) {
            let pods = lists.into_iter().flatten().copied();
            found.extend(pods.filter(|id| self.matches(*id)));
        } else {
            let pods = span.clone().map(PodId);
            found.extend(pods.filter(|id| self.matches(*id)));
        }
    }

    /// Returns index lists that together contain all matches in `span`, if they are shorter than
    /// `span`.
    fn shortest<'i>(&'i self, span: &'i Span) -> Option<Vec<&'i [PodId]>> {
        let index = &self.inventory.placed.index;
        let one_of = |it: &&Requirement| it.operator == Operator::In;
        let labelled = self.query.labels.requirements.iter().filter(one_of);
        let labelled = labelled.map(|it| index.listed(it, span).collect());
        let hosted = self.nodes.iter().map(|nodes| self.hosted(nodes, span));
        let length = |lists: &Vec<&[PodId]>| lists.iter().map(|list| list.len()).sum::<usize>();
        let shortest = labelled.chain(hosted).min_by_key(length)?;
        (length(&shortest) < span.len()).then_some(shortest)
    }

    fn hosted<'i>(&'i self, nodes: &[NodeId], span: &Span) -> Vec<&'i [PodId]> {
        let pods = |id: &NodeId| within(&self.inventory.node(*id).pods, span);
        nodes.iter().map(pods).collect()
    }

    fn matches(&self, id: PodId) -> bool {
        let (pod, query) = (self.inventory.pod(id), self.query);
        query.labels.matches(&pod.labels)
            && !query
                .except
                .iter()
                .any(|labels| labels.matches(&pod.labels))
            && annotated(query, pod)
            && query
                .owner
                .as_ref()
                .is_none_or(|owner| self.is_owned(owner, pod))
            && self.scaled.as_ref().is_none_or(|it| it.concerns(pod))
            && !is_left_out(query, pod)
            && !query.not_of.iter().any(|object| is_of(object, pod))
            && !query
                .expelled_by
                .as_ref()
                .is_some_and(|taint| puts_up(pod, taint))
            && query.fields.iter().all(|field| self.holds(field, pod))
            && (self.later || phase_fits(&query.phases, pod))
            && self.mounts(pod)
            && self.on_node(pod)
            && self
                .reach
                .as_ref()
                .is_none_or(|reach| reach.covers(id, pod))
    }

    fn mounts(&self, pod: &Pod) -> bool {
        let holds = |claim: &String| self.inventory.holds_data(pod, claim);
        self.query
            .claims
            .as_ref()
            .is_none_or(|claims| claims.iter().any(holds))
    }

    fn is_owned(&self, query: &OwnerQuery, pod: &Pod) -> bool {
        let Some((kind, api_group)) = query.kind.split_once('.') else {
            return owns(query, pod);
        };
        let group = self.inventory.group(pod.group);
        let is_named = |names: &Vec<String>| names.iter().any(|name| group.name == *name);
        group.api_group == api_group
            && group.kind.eq_ignore_ascii_case(kind)
            && query.names.as_ref().is_none_or(is_named)
    }

    fn holds(&self, (field, value): &(PodField, String), pod: &Pod) -> bool {
        (self.later && field.is_volatile()) || read(*field, pod) == value
    }

    fn on_node(&self, pod: &Pod) -> bool {
        let Some(nodes) = &self.nodes else {
            return true;
        };
        pod.node
            .is_some_and(|node| nodes.binary_search(&node).is_ok())
    }
}

/// Whether a pod matches the annotation selector. Annotations that are not stored count as a match.
fn annotated(query: &PodQuery, pod: &Pod) -> bool {
    let mut asked = query.annotations.requirements.iter();
    asked.all(|it| is_dropped(&it.key) || it.matches(&pod.annotations))
}

fn owns(query: &OwnerQuery, pod: &Pod) -> bool {
    let named = query.names.as_ref();
    let name = |name: &String| pod.owner.as_ref().is_some_and(|owner| owner.name == *name);
    owned_by(&query.kind, pod) && named.is_none_or(|names| names.iter().any(name))
}

fn puts_up(pod: &Pod, taint: &Taint) -> bool {
    pod.tolerations.iter().any(|it| it.covers(taint))
}

fn is_left_out(query: &PodQuery, pod: &Pod) -> bool {
    let owner = pod.owner.as_ref().map(|owner| owner.kind.as_str());
    query
        .not_owned_by
        .iter()
        .any(|kind| owner == Some(kind.as_str()))
}

fn owned_by(kind: &str, pod: &Pod) -> bool {
    let owner = pod.owner.as_ref();
    owner.is_some_and(|owner| owner.kind.eq_ignore_ascii_case(kind))
}

/// Whether an object is this pod or owns it. A CronJob owns pods through its Jobs, which are named
/// after it and the scheduled minute.
fn is_of(object: &ObjectRef, pod: &Pod) -> bool {
    let maker = pod.workload();
    let (kind, name) = (maker.kind.as_str(), maker.name.as_str());
    let itself = maker.api_group == object.group && kind == object.kind && name == object.name;
    let is_run = || {
        let rest = name.strip_prefix(object.name.as_str());
        let minute = rest.and_then(|rest| rest.strip_prefix('-'));
        kind == "Job" && minute.is_some_and(|it| it.bytes().all(|byte| byte.is_ascii_digit()))
    };
    pod.namespace == *place(&object.namespace) && (itself || object.kind == "CronJob" && is_run())
}

fn phase_fits(phases: &Phases, pod: &Pod) -> bool {
    let among = |phases: &[String]| phases.iter().any(|phase| pod.phase == *phase);
    (phases.include.is_empty() || among(&phases.include)) && !among(&phases.exclude)
}

fn read(field: PodField, pod: &Pod) -> &str {
    match field {
        PodField::Name => &pod.name,
        PodField::Namespace => &pod.namespace,
        PodField::NodeName => &pod.node_name,
        PodField::RestartPolicy => &pod.restart_policy,
        PodField::SchedulerName => &pod.scheduler,
        PodField::ServiceAccountName => &pod.service_account,
        PodField::Phase => &pod.phase,
        PodField::PodIp => &pod.ip,
        PodField::NominatedNodeName => &pod.nominated_node,
    }
}

/// Returns a selection of the pods with these labels in one namespace.
pub(super) fn labelled(namespace: &str, labels: LabelSelector) -> Selection {
    let query = PodQuery {
        namespaces: Namespaces::Named(vec![namespace.to_owned()]),
        labels,
        ..PodQuery::default()
    };
    Selection {
        queries: vec![query],
        list: Listing::WithRepeats,
    }
}

/// Finds a pod by name among those of one namespace, which are sorted by name.
pub(super) fn find(pods: &[Pod], span: &Range<u32>, name: &str) -> Option<PodId> {
    let namespace = pods.get(span.start as usize..span.end as usize)?;
    let at = namespace.binary_search_by(|pod| pod.name.as_str().cmp(name));
    u32::try_from(at.ok()?)
        .ok()
        .map(|at| PodId(span.start + at))
}
