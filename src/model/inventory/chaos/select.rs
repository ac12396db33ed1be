//! Evaluates selections: which pods and nodes a chaos tool would find.

use std::collections::BTreeSet;
use std::ops::Range;

use crate::base::object::OMITTED;
use crate::base::object::{ObjectRef, namespace_or_default};
use crate::base::selector::{LabelSelector, Operator, Requirement};
use crate::chaos::{
    Fault, Listing, Namespaces, NodeQuery, NodeTarget, OwnerQuery, Phases, PodField, PodQuery,
    Selection, Taint,
};
use crate::model::inventory::cache::index::{PodRange, within};
use crate::model::inventory::cache::section::Section;
use crate::model::inventory::objects::pod::is_dropped_annotation;
use crate::model::inventory::objects::scaled::ScaleMatcher;
use crate::model::inventory::objects::service::ResolvedAddresses;
use crate::model::inventory::{Inventory, Namespace, Node, NodeId, Pod, PodId};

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
pub enum SelectionTime {
    /// The current cluster state.
    Now,
    /// Any state when the fault selects its targets: conditions on volatile fields (phase, node, IP
    /// address) count as true.
    Later,
}

impl SelectionTime {
    /// Returns the time at which a fault selects its targets.
    pub(crate) fn of(fault: &Fault) -> Self {
        if fault.later { Self::Later } else { Self::Now }
    }
}

impl Inventory {
    /// Returns the pods that a selection matches. The cost is proportional to the matches, not to
    /// the cluster's size.
    ///
    /// If pods are assumed, volatile fields are unknown and [`SelectionTime::Later`] always
    /// applies.
    #[must_use]
    pub fn select(&self, selection: &Selection, time: SelectionTime) -> Candidates {
        let mut found = Vec::new();
        for query in &selection.queries {
            let Some(search) = PodSearch::new(self, query, self.effective_time(time)) else {
                return Candidates { fails: true, ..Candidates::default() };
            };
            search.run(&mut found);
        }
        self.candidates(found, selection.list)
    }

    /// Returns the nodes that a node target may hit, in ascending order.
    #[must_use]
    pub fn select_nodes(&self, target: &NodeTarget, time: SelectionTime) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = match &target.nodes {
            None => self.node_ids().collect(),
            Some(query) => self.matching_nodes(query),
        };
        if let (Some(hosting), SelectionTime::Now) = (&target.hosting, self.effective_time(time)) {
            let pods = self.select(hosting, time).pods;
            let hosts: BTreeSet<NodeId> = pods.iter().filter_map(|id| self.pod(*id).node).collect();
            nodes.retain(|node| hosts.contains(node));
        }
        nodes
    }

    /// Whether a namespace is among the selected ones.
    pub(in crate::model::inventory) fn selects_namespace(
        &self,
        namespaces: &Namespaces,
        name: &str,
    ) -> bool {
        let listed = |names: &[String]| names.iter().any(|it| it == name);
        match namespaces {
            Namespaces::All => true,
            Namespaces::Named(names) => listed(names),
            Namespaces::Labelled(labels) => {
                self.namespace_may_match(name, |it| labels.matches(&it.labels))
            }
            Namespaces::Annotated { annotation: (key, value), of } => {
                of.as_ref().is_none_or(|names| listed(names))
                    && self.namespace_may_match(name, |namespace| {
                        namespace
                            .annotations
                            .get(key)
                            .is_some_and(|own| own == value || own == OMITTED)
                    })
            }
        }
    }

    /// Whether a namespace satisfies the predicate. An unknown namespace counts as a match.
    pub(super) fn namespace_may_match(
        &self,
        name: &str,
        is_match: impl Fn(&Namespace) -> bool,
    ) -> bool {
        let namespace = self.namespace(name);
        namespace.is_none_or(|it| !it.known || is_match(it))
    }

    fn effective_time(&self, time: SelectionTime) -> SelectionTime {
        if self.assumed() { SelectionTime::Later } else { time }
    }

    fn node_ids(&self) -> impl Iterator<Item = NodeId> {
        (0..).zip(&self.resources.nodes).map(|(id, _)| NodeId(id))
    }

    /// Returns the nodes that match by name or by labels, in ascending order.
    fn matching_nodes(&self, query: &NodeQuery) -> Vec<NodeId> {
        let labelled = |node: &Node| {
            let labels = query.labels.as_ref();
            labels.is_some_and(|labels| !node.known || labels.matches(&node.labels))
        };
        let is_match = |id: &NodeId| {
            let node = self.node(*id);
            let machine = |name: &String| node.machine.ends_with(name.as_str());
            let named = |name: &String| node.name == *name;
            if query.machines.is_empty() {
                node.name.is_empty() || query.names.iter().any(named) || labelled(node)
            } else {
                query.machines.iter().any(machine)
            }
        };
        self.node_ids().filter(is_match).collect()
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
        Candidates { pods, listed, fails: false }
    }
}

/// A query, prepared for matching against many pods.
struct PodSearch<'s> {
    inventory: &'s Inventory,
    query: &'s PodQuery,
    /// Whether conditions on volatile fields count as true.
    later: bool,
    /// Nodes that a pod may run on, in ascending order; `None` allows any node.
    nodes: Option<Vec<NodeId>>,
    addresses: Option<ResolvedAddresses>,
    scaled: Option<ScaleMatcher<'s>>,
}

impl<'s> PodSearch<'s> {
    /// Returns `None` if the tool itself would fail because a named node does not exist.
    fn new(inventory: &'s Inventory, query: &'s PodQuery, time: SelectionTime) -> Option<Self> {
        let later = time == SelectionTime::Later;
        let nodes = query.nodes.as_ref().filter(|_| !later);
        if nodes.is_some_and(|nodes| nodes.names.iter().any(|name| inventory.lacks_node(name))) {
            return None;
        }
        let addresses = query.addresses.as_ref().filter(|_| !later);
        let scaled = query.owner.as_ref().and_then(|owner| {
            Some(ScaleMatcher::new(
                &owner.kind,
                owner.scaled.as_ref()?,
                &query.namespaces,
                inventory.contents().flat_map(|contents| &contents.scalable),
                later,
            ))
        });
        Some(Self {
            inventory,
            query,
            later,
            nodes: nodes.map(|nodes| inventory.matching_nodes(nodes)),
            addresses: addresses
                .map(|addresses| ResolvedAddresses::new(addresses, &inventory.services())),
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
    fn spans(&self) -> Vec<PodRange> {
        let inventory = self.inventory;
        let namespaces = &self.query.namespaces;
        let is_match = |name: &str| inventory.selects_namespace(namespaces, name);
        match namespaces {
            // Pod names are looked up in one namespace at a time.
            Namespaces::All if self.query.names.is_none() => {
                inventory.sections.all.iter().map(Section::pod_range).collect()
            }
            Namespaces::Named(names) => names.iter().map(|name| inventory.span(name)).collect(),
            Namespaces::Annotated { of: Some(names), .. } => {
                let matching = names.iter().filter(|name| is_match(name));
                matching.map(|name| inventory.span(name)).collect()
            }
            Namespaces::All | Namespaces::Labelled(_) | Namespaces::Annotated { of: None, .. } => {
                let matching = inventory.resources.namespaces.keys().filter(|name| is_match(name));
                matching.map(|name| inventory.span(name)).collect()
            }
        }
    }

    fn by_name(&self, span: &PodRange, names: &[String], found: &mut Vec<PodId>) {
        let ids = names.iter().filter_map(|name| self.inventory.find_in(span, name));
        found.extend(ids.filter(|id| self.matches(*id)));
    }

    /// Scans the shortest list that contains all matches.
    fn by_index(&self, span: &PodRange, found: &mut Vec<PodId>) {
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
    fn shortest<'i>(&'i self, span: &'i PodRange) -> Option<Vec<&'i [PodId]>> {
        let index = &self.inventory.section_of(span.start).contents.index;
        let one_of = |it: &&Requirement| it.operator == Operator::In;
        let labelled = self.query.labels.requirements.iter().filter(one_of);
        let labelled = labelled.map(|it| index.matching(it, span).collect());
        let hosted = self
            .nodes
            .iter()
            .filter(|nodes| nodes.len() < span.len())
            .map(|nodes| self.hosted(nodes, span));
        let length = |lists: &Vec<&[PodId]>| lists.iter().map(|list| list.len()).sum::<usize>();
        let shortest = labelled.chain(hosted).min_by_key(length)?;
        (length(&shortest) < span.len()).then_some(shortest)
    }

    fn hosted<'i>(&'i self, nodes: &[NodeId], span: &PodRange) -> Vec<&'i [PodId]> {
        let pods = |id: &NodeId| within(&self.inventory.node(*id).pods, span);
        nodes.iter().map(pods).collect()
    }

    fn matches(&self, id: PodId) -> bool {
        let pod = self.inventory.pod(id);
        let query = self.query;
        query.labels.matches(&pod.labels)
            && !query.except.iter().any(|labels| labels.matches(&pod.labels))
            && annotations_match(query, pod)
            && query.owner.as_ref().is_none_or(|owner| self.is_owned(owner, pod))
            && self.scaled.as_ref().is_none_or(|it| it.affects(pod))
            && !has_excluded_owner(query, pod)
            && !query.not_of.iter().any(|object| is_self_or_owner(object, pod))
            && !query.expelled_by.as_ref().is_some_and(|taint| tolerates(pod, taint))
            && query.fields.iter().all(|field| self.field_matches(field, pod))
            && (self.later || phase_matches(&query.phases, pod))
            && self.mounts(pod)
            && self.on_node(pod)
            && self.addresses.as_ref().is_none_or(|reach| reach.covers(id, pod))
    }

    fn mounts(&self, pod: &Pod) -> bool {
        let holds = |claim: &String| self.inventory.holds_data(pod, claim);
        self.query.claims.as_ref().is_none_or(|claims| claims.iter().any(holds))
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

    fn field_matches(&self, (field, value): &(PodField, String), pod: &Pod) -> bool {
        (self.later && field.is_volatile()) || field_value(*field, pod) == value
    }

    fn on_node(&self, pod: &Pod) -> bool {
        let Some(nodes) = &self.nodes else {
            return true;
        };
        pod.node.is_some_and(|node| nodes.binary_search(&node).is_ok())
    }
}

/// Whether a pod matches the annotation selector. Annotations that are not stored, and those whose
/// value a snapshot has omitted, count as a match.
fn annotations_match(query: &PodQuery, pod: &Pod) -> bool {
    let mut requirements = query.annotations.requirements.iter();
    requirements.all(|requirement| {
        is_dropped_annotation(&requirement.key)
            || pod.annotations.get(&requirement.key) == Some(OMITTED)
            || requirement.matches(&pod.annotations)
    })
}

fn owns(query: &OwnerQuery, pod: &Pod) -> bool {
    let named = query.names.as_ref();
    let name = |name: &String| pod.owner.as_ref().is_some_and(|owner| owner.name == *name);
    owned_by(&query.kind, pod) && named.is_none_or(|names| names.iter().any(name))
}

fn tolerates(pod: &Pod, taint: &Taint) -> bool {
    pod.tolerations.iter().any(|it| it.covers(taint))
}

fn has_excluded_owner(query: &PodQuery, pod: &Pod) -> bool {
    let owner = pod.owner.as_ref().map(|owner| owner.kind.as_str());
    query.not_owned_by.iter().any(|kind| owner == Some(kind.as_str()))
}

fn owned_by(kind: &str, pod: &Pod) -> bool {
    let owner = pod.owner.as_ref();
    owner.is_some_and(|owner| owner.kind.eq_ignore_ascii_case(kind))
}

/// Whether an object is this pod or owns it. A CronJob owns pods through its Jobs, which are named
/// after it and the scheduled minute.
fn is_self_or_owner(object: &ObjectRef, pod: &Pod) -> bool {
    let owner = pod.workload();
    let kind = owner.kind.as_str();
    let name = owner.name.as_str();
    let itself = owner.api_group == object.group && kind == object.kind && name == object.name;
    let is_run = || {
        let rest = name.strip_prefix(object.name.as_str());
        let minute = rest.and_then(|rest| rest.strip_prefix('-'));
        kind == "Job" && minute.is_some_and(|it| it.bytes().all(|byte| byte.is_ascii_digit()))
    };
    pod.namespace == *namespace_or_default(&object.namespace)
        && (itself || object.kind == "CronJob" && is_run())
}

fn phase_matches(phases: &Phases, pod: &Pod) -> bool {
    let among = |phases: &[String]| phases.iter().any(|phase| pod.phase == *phase);
    (phases.include.is_empty() || among(&phases.include)) && !among(&phases.exclude)
}

fn field_value(field: PodField, pod: &Pod) -> &str {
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
pub(in crate::model::inventory) fn label_selection(
    namespace: &str,
    labels: LabelSelector,
) -> Selection {
    let query = PodQuery {
        namespaces: Namespaces::Named(vec![namespace.to_owned()]),
        labels,
        ..PodQuery::default()
    };
    Selection { queries: vec![query], list: Listing::WithRepeats }
}

/// Finds a pod by name among those of one namespace, which are sorted by name.
pub(crate) fn find(pods: &[Pod], span: &Range<u32>, name: &str) -> Option<PodId> {
    let namespace = pods.get(PodId(span.start).position()..PodId(span.end).position())?;
    let at = namespace.binary_search_by(|pod| pod.name.as_str().cmp(name));
    u32::try_from(at.ok()?).ok().map(|at| PodId(span.start + at))
}
