//! What is in the cluster, as far as a decision needs it: small facts and indexes, not objects.
//!
//! One code path (`build`) makes it of recorded objects, of manifests alone ([`Inventory::from_objects`]), and of a
//! cluster that is watched ([`Cluster::inventory`]).

// The objects that it is made of: which kinds, what is kept of them, and what follows where one cannot be listed.
mod kinds;
mod watched;
mod untold;
mod cluster;
mod store;
mod world;
mod expand;

// What a decision needs of each.
mod words;
mod lenient;
mod template;
mod toleration;
mod pod;
mod node;
mod namespace;
mod service;
mod budget;
mod workload;
mod empty;
mod scaled;
mod jobs;
mod group;
mod database;

// Which experiments are live among them.
mod live;
mod active;
mod written;
mod audited;

// How it is built, and how others are made of it.
mod build;
mod index;
mod derived;

// What it is asked.
mod select;
mod data_claim;
mod sets;
mod traffic;

// What it is made of, as objects again: for records.
mod excerpt;
mod excerpts;

pub use active::{Active, Past};
pub(crate) use audited::is_audited;
pub use budget::Budget;
pub use cluster::Cluster;
pub use database::{FamilyKind, ROLE_LABEL, engines, families};
pub use empty::EmptyWorkload;
pub use excerpt::excerpt;
pub use excerpts::{Excerpts, Spot};
pub use group::{Backup, Database, Group, Quorum, Writer};
pub use live::{Live, live, may_inject};
pub use namespace::Namespace;
pub use node::Node;
pub use pod::{Facts, Owner, Pod, is_dropped};
pub use select::{Candidates, View};
pub use template::{ContainerPort, Template};
pub use toleration::Toleration;
pub use traffic::{Side, Traffic};
pub use watched::{Watched, watched, watches};
pub use words::{Labels, Text};
pub use written::Written;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use crate::fault::{NetworkPolicy, Surroundings};
use crate::object::{Object, ObjectRef};
use active::{Actives, History};
use index::{Index, Span};
use scaled::Scalable;
use service::Service;
use store::Store;
use untold::Untold;
use world::World;

/// A pod of an inventory.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct PodId(pub u32);

/// A node of an inventory.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u32);

/// A group of an inventory.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct GroupId(pub u32);

/// Where the objects of an inventory come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// A cluster: what is not there does not exist.
    Recorded,
    /// Manifests alone: controllers and databases are expanded to the pods they would have,
    /// assumed healthy.
    Manifests,
}

/// What is in the cluster. Ids are given in order of namespace and name, so that the same objects
/// always have the same ids.
///
/// A copy shares everything with it but what is changed in it.
#[derive(Debug, Clone, Default)]
pub struct Inventory {
    pods: Arc<Vec<Pod>>,
    placed: Arc<Placed>,
    active: Arc<Actives>,
    unread: Vec<String>,
    history: Arc<History>,
    over: Arc<Vec<ObjectRef>>,
    written: Arc<BTreeMap<ObjectRef, Written>>,
    unavailable: Option<String>,
    excerpts: Option<Arc<Excerpts>>,
}

/// What is in the cluster beside pods.
#[derive(Debug, Clone, Default)]
struct Placed {
    nodes: Vec<Node>,
    namespaces: BTreeMap<Text, Arc<Namespace>>,
    groups: Vec<Group>,
    empty: Vec<EmptyWorkload>,
    paused: Vec<(GroupId, EmptyWorkload)>,
    budgets: Vec<Budget>,
    budgets_untold: Option<String>,
    services: Vec<Service>,
    network_policies: BTreeMap<String, Vec<NetworkPolicy>>,
    /// NetworkPolicies that are applied together with the object being judged, by namespace.
    pending_policies: BTreeMap<String, Vec<NetworkPolicy>>,
    /// Namespace and name of the CronJobs that are labelled as chaos.
    chaos_cron_jobs: BTreeSet<(String, String)>,
    scalable: Vec<Scalable>,
    /// The names of Jobs, by namespace.
    jobs: BTreeMap<Text, BTreeSet<Text>>,
    /// The namespaces with a pod that uses the network of its node.
    on_node_network: BTreeSet<Text>,
    surroundings: Arc<Surroundings>,
    index: Index,
    assumed: bool,
}

impl Inventory {
    /// An inventory of these objects. What a decision does not need is left out; what cannot be
    /// understood makes the pods concerned unhealthy or their database unknown, never absent.
    #[must_use]
    pub fn from_objects(objects: &[Object], origin: Origin) -> Self {
        let around = Arc::new(Surroundings::of(objects));
        let store = Store::of(objects);
        build::inventory(&World::new(&store, origin, &Untold::default()), around)
    }

    /// An inventory of a cluster that has not been listed, or not for too long; a phrase says why.
    /// Nothing is judged by it: every verdict is a refusal.
    #[must_use]
    pub fn unlisted(why: impl Into<String>) -> Self {
        Self {
            unavailable: Some(why.into()),
            ..Self::default()
        }
    }

    /// Why the cluster is not known, where it is not.
    #[must_use]
    pub fn unavailable(&self) -> Option<&str> {
        self.unavailable.as_deref()
    }

    /// What it is made of, where that is kept.
    #[must_use]
    pub fn excerpts(&self) -> Option<&Arc<Excerpts>> {
        self.excerpts.as_ref()
    }

    /// Whether a chaos object of this kind, namespace and name is there, live or not.
    #[must_use]
    pub fn has_seen(&self, object: &ObjectRef) -> bool {
        self.over.contains(object) || self.is_live(object)
    }

    /// Whether a chaos object of this kind, namespace and name is live.
    #[must_use]
    pub fn is_live(&self, object: &ObjectRef) -> bool {
        let mut active = self.active().iter();
        active.any(|it| it.experiment.object == *object)
    }

    /// Whether a chaos object that was admitted is not seen yet, although one of its name is: that is another one, or
    /// the same before it was changed.
    #[must_use]
    pub fn is_behind(&self, admitted: &Object) -> bool {
        let known = self.written.get(admitted.reference());
        known.is_some_and(|known| known.is_before(admitted))
    }

    /// Chaos objects of the cluster that may be live and cannot be read, a sentence each.
    #[must_use]
    pub fn unread(&self) -> &[String] {
        &self.unread
    }

    /// Why no PodDisruptionBudget is known, where that is so.
    #[must_use]
    pub fn budgets_untold(&self) -> Option<&str> {
        self.placed.budgets_untold.as_deref()
    }

    /// Every pod, by namespace and name.
    #[must_use]
    pub fn pods(&self) -> impl ExactSizeIterator<Item = (PodId, &Pod)> {
        self.pods
            .iter()
            .enumerate()
            .map(|(at, pod)| (PodId(narrow(at)), pod))
    }

    /// A pod.
    #[must_use]
    pub fn pod(&self, id: PodId) -> &Pod {
        &self.pods[id.0 as usize]
    }

    /// The pod with this namespace and name.
    #[must_use]
    pub fn find_pod(&self, namespace: &str, name: &str) -> Option<PodId> {
        self.find_in(&self.placed.index.span(namespace), name)
    }

    /// Every node, by name.
    #[must_use]
    pub fn nodes(&self) -> impl ExactSizeIterator<Item = (NodeId, &Node)> {
        self.placed
            .nodes
            .iter()
            .enumerate()
            .map(|(at, node)| (NodeId(narrow(at)), node))
    }

    /// A node.
    #[must_use]
    pub fn node(&self, id: NodeId) -> &Node {
        &self.placed.nodes[id.0 as usize]
    }

    /// The nodes a pod may run on, by number: every one for a pod that is only assumed to exist.
    #[must_use]
    pub fn nodes_of(&self, id: PodId) -> Range<u32> {
        let pod = self.pod(id);
        match pod.node {
            Some(node) => node.0..node.0.saturating_add(1),
            None if pod.assumed && pod.node_name.is_empty() => 0..narrow(self.placed.nodes.len()),
            None => 0..0,
        }
    }

    /// A namespace that exists, or that has pods.
    #[must_use]
    pub fn namespace(&self, name: &str) -> Option<&Namespace> {
        self.placed.namespaces.get(name).map(Arc::as_ref)
    }

    /// Every namespace that exists or has pods, by name.
    pub fn namespaces(&self) -> impl Iterator<Item = (&str, &Namespace)> {
        let all = self.placed.namespaces.iter();
        all.map(|(name, it)| (name.as_str(), it.as_ref()))
    }

    /// Every database and workload, by namespace, kind and name.
    #[must_use]
    pub fn groups(&self) -> impl ExactSizeIterator<Item = (GroupId, &Group)> {
        self.placed
            .groups
            .iter()
            .enumerate()
            .map(|(at, group)| (GroupId(narrow(at)), group))
    }

    /// A database or workload.
    #[must_use]
    pub fn group(&self, id: GroupId) -> &Group {
        &self.placed.groups[id.0 as usize]
    }

    /// The units of the resource that this database is a unit of; itself alone where it is none.
    pub fn units(&self, id: GroupId) -> impl Iterator<Item = GroupId> {
        let (group, at) = (self.group(id), id.0 as usize);
        let beside = |it: &&Group| !group.unit.is_empty() && it.resource() == group.resource();
        let (before, rest) = self.placed.groups.split_at(at);
        let before = before.iter().rev().take_while(beside).count();
        let after = rest.iter().skip(1).take_while(beside).count();
        (narrow(at - before)..=narrow(at + after)).map(GroupId)
    }

    /// What people call a database or workload, such as `StatefulSet payments/ledger`.
    #[must_use]
    pub fn group_name(&self, id: GroupId) -> String {
        self.group(id).to_string()
    }

    /// The PodDisruptionBudgets, by namespace and name.
    #[must_use]
    pub fn budgets(&self) -> &[Budget] {
        &self.placed.budgets
    }

    /// Which of [`Inventory::budgets`] are of this namespace.
    #[must_use]
    pub fn budgets_in(&self, namespace: &str) -> Range<usize> {
        let start = self
            .placed
            .budgets
            .partition_point(|it| it.namespace.as_str() < namespace);
        let end = self
            .placed
            .budgets
            .partition_point(|it| it.namespace.as_str() <= namespace);
        start..end
    }

    /// The databases and workloads of a namespace.
    pub fn groups_in(&self, namespace: &str) -> impl Iterator<Item = (GroupId, &Group)> {
        let start = self
            .placed
            .groups
            .partition_point(|it| it.namespace.as_str() < namespace);
        let ids = (narrow(start)..).map(GroupId);
        let here = self.placed.groups.iter().skip(start);
        let here = here.take_while(move |it| it.namespace == namespace);
        ids.zip(here)
    }

    /// The NetworkPolicies of a namespace, by name.
    #[must_use]
    pub fn network_policies_in(&self, namespace: &str) -> &[NetworkPolicy] {
        let found = self.placed.network_policies.get(namespace);
        found.map_or(&[], Vec::as_slice)
    }

    /// The experiments that are live, or may become live.
    #[must_use]
    pub fn active(&self) -> &[Active] {
        &self.active.all
    }

    /// Which of them may hit pods in one of these namespaces, in their order.
    #[must_use]
    pub fn active_in<'a>(&self, namespaces: impl Iterator<Item = &'a str>) -> BTreeSet<usize> {
        self.active.near(namespaces)
    }

    /// The objects that chaos objects refer to.
    #[must_use]
    pub fn surroundings(&self) -> &Surroundings {
        &self.placed.surroundings
    }

    /// Whether any of the pods is only assumed to exist.
    #[must_use]
    pub fn assumed(&self) -> bool {
        self.placed.assumed
    }

    fn find_in(&self, span: &Span, name: &str) -> Option<PodId> {
        select::find(&self.pods, span, name)
    }

    /// Whether there is no node of this name, as far as nodes are known.
    fn lacks_node(&self, name: &str) -> bool {
        let by_name = |node: &Node| node.name.as_str().cmp(name);
        let known = self.placed.nodes.first().is_some_and(|node| node.known);
        known && self.placed.nodes.binary_search_by(by_name).is_err()
    }

    /// Where every pod is.
    fn span(&self) -> Span {
        0..narrow(self.pods.len())
    }
}

/// A position as an id holds it. No inventory has more entries than ids.
fn narrow(position: usize) -> u32 {
    u32::try_from(position).unwrap_or(u32::MAX)
}
