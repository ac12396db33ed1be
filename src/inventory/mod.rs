//! Cluster state that verdicts need, stored as compact facts and indexes instead of full objects.
//!
//! One code path (`build`) creates it from recorded objects, from manifests alone
//! ([`Inventory::from_objects`]), and from a watched cluster ([`ClusterCache::inventory`]).

// Source objects: which kinds, what is stored, and the effect of kinds that cannot be listed.
mod kinds;
mod watched;
mod untold;
mod cluster;
mod store;
mod world;
mod expand;

// Facts extracted from each kind.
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

// Live experiments.
mod live;
mod active;
mod written;
mod audited;

// Building and deriving inventories.
mod build;
mod index;
mod derived;

// Queries.
mod select;
mod data_claim;
mod sets;
mod traffic;

// Trimmed source objects, for recordings.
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

/// Index of a pod in an inventory.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct PodId(pub u32);

/// Index of a node in an inventory.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u32);

/// Index of a group in an inventory.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct GroupId(pub u32);

/// Source of an inventory's objects.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// A cluster: an object that is absent does not exist.
    Recorded,
    /// Manifests only: controllers and databases are expanded to the pods they would have, which
    /// are assumed to be healthy.
    Manifests,
}

/// Snapshot of a cluster. IDs are assigned in order of namespace and name, so the same objects
/// always get the same IDs.
///
/// Clones are copy-on-write.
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

/// Cluster state other than pods.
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
    /// Job names by namespace.
    jobs: BTreeMap<Text, BTreeSet<Text>>,
    /// Namespaces that contain a pod with `hostNetwork`.
    on_node_network: BTreeSet<Text>,
    surroundings: Arc<Surroundings>,
    index: Index,
    assumed: bool,
}

impl Inventory {
    /// Builds an inventory from objects, dropping data that verdicts do not need. Unrecognized
    /// input makes the affected pods unhealthy or their database unknown, never absent.
    #[must_use]
    pub fn from_objects(objects: &[Object], origin: Origin) -> Self {
        let around = Arc::new(Surroundings::of(objects));
        let store = Store::of(objects);
        build::inventory(&World::new(&store, origin, &Untold::default()), around)
    }

    /// Creates the inventory of a cluster that has not been listed yet, or whose cache is stale.
    /// The reason is a phrase for messages. Every verdict on this inventory is a denial.
    #[must_use]
    pub fn unlisted(why: impl Into<String>) -> Self {
        Self {
            unavailable: Some(why.into()),
            ..Self::default()
        }
    }

    /// Returns the reason if the cluster state is unavailable.
    #[must_use]
    pub fn unavailable(&self) -> Option<&str> {
        self.unavailable.as_deref()
    }

    /// Returns the trimmed source objects, if they were retained for recording.
    #[must_use]
    pub fn excerpts(&self) -> Option<&Arc<Excerpts>> {
        self.excerpts.as_ref()
    }

    /// Whether a chaos object with this kind, namespace and name exists, live or not.
    #[must_use]
    pub fn has_seen(&self, object: &ObjectRef) -> bool {
        self.over.contains(object) || self.is_live(object)
    }

    /// Whether a chaos object with this kind, namespace and name is live.
    #[must_use]
    pub fn is_live(&self, object: &ObjectRef) -> bool {
        let mut active = self.active().iter();
        active.any(|it| it.experiment.object == *object)
    }

    /// Whether the cache lags behind an admitted chaos object: it has an object of that name, but a
    /// different one, or the version before the update.
    #[must_use]
    pub fn is_behind(&self, admitted: &Object) -> bool {
        let known = self.written.get(admitted.reference());
        known.is_some_and(|known| known.is_before(admitted))
    }

    /// Returns a message for each chaos object that may be live but cannot be parsed.
    #[must_use]
    pub fn unread(&self) -> &[String] {
        &self.unread
    }

    /// Returns the reason if PodDisruptionBudgets cannot be listed.
    #[must_use]
    pub fn budgets_untold(&self) -> Option<&str> {
        self.placed.budgets_untold.as_deref()
    }

    /// Returns all pods, sorted by namespace and name.
    #[must_use]
    pub fn pods(&self) -> impl ExactSizeIterator<Item = (PodId, &Pod)> {
        self.pods
            .iter()
            .enumerate()
            .map(|(at, pod)| (PodId(narrow(at)), pod))
    }

    /// Returns the pod with this ID.
    #[must_use]
    pub fn pod(&self, id: PodId) -> &Pod {
        &self.pods[id.0 as usize]
    }

    /// Looks up a pod by namespace and name.
    #[must_use]
    pub fn find_pod(&self, namespace: &str, name: &str) -> Option<PodId> {
        self.find_in(&self.placed.index.span(namespace), name)
    }

    /// Returns all nodes, sorted by name.
    #[must_use]
    pub fn nodes(&self) -> impl ExactSizeIterator<Item = (NodeId, &Node)> {
        self.placed
            .nodes
            .iter()
            .enumerate()
            .map(|(at, node)| (NodeId(narrow(at)), node))
    }

    /// Returns the node with this ID.
    #[must_use]
    pub fn node(&self, id: NodeId) -> &Node {
        &self.placed.nodes[id.0 as usize]
    }

    /// Returns the IDs of the nodes that a pod may run on: all nodes for an assumed pod.
    #[must_use]
    pub fn nodes_of(&self, id: PodId) -> Range<u32> {
        let pod = self.pod(id);
        match pod.node {
            Some(node) => node.0..node.0.saturating_add(1),
            None if pod.assumed && pod.node_name.is_empty() => 0..narrow(self.placed.nodes.len()),
            None => 0..0,
        }
    }

    /// Looks up a namespace that exists or has pods.
    #[must_use]
    pub fn namespace(&self, name: &str) -> Option<&Namespace> {
        self.placed.namespaces.get(name).map(Arc::as_ref)
    }

    /// Returns all namespaces that exist or have pods, sorted by name.
    pub fn namespaces(&self) -> impl Iterator<Item = (&str, &Namespace)> {
        let all = self.placed.namespaces.iter();
        all.map(|(name, it)| (name.as_str(), it.as_ref()))
    }

    /// Returns all databases and workloads, sorted by namespace, kind and name.
    #[must_use]
    pub fn groups(&self) -> impl ExactSizeIterator<Item = (GroupId, &Group)> {
        self.placed
            .groups
            .iter()
            .enumerate()
            .map(|(at, group)| (GroupId(narrow(at)), group))
    }

    /// Returns the database or workload with this ID.
    #[must_use]
    pub fn group(&self, id: GroupId) -> &Group {
        &self.placed.groups[id.0 as usize]
    }

    /// Returns all units of the resource that this database is a unit of, or only the database
    /// itself if it is not a unit.
    pub fn units(&self, id: GroupId) -> impl Iterator<Item = GroupId> {
        let (group, at) = (self.group(id), id.0 as usize);
        let beside = |it: &&Group| !group.unit.is_empty() && it.resource() == group.resource();
        let (before, rest) = self.placed.groups.split_at(at);
        let before = before.iter().rev().take_while(beside).count();
        let after = rest.iter().skip(1).take_while(beside).count();
        (narrow(at - before)..=narrow(at + after)).map(GroupId)
    }

    /// Returns the display name of a database or workload, such as `StatefulSet payments/ledger`.
    #[must_use]
    pub fn group_name(&self, id: GroupId) -> String {
        self.group(id).to_string()
    }

    /// Returns the PodDisruptionBudgets, sorted by namespace and name.
    #[must_use]
    pub fn budgets(&self) -> &[Budget] {
        &self.placed.budgets
    }

    /// Returns the index range of a namespace in [`Inventory::budgets`].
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

    /// Returns the databases and workloads of a namespace.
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

    /// Returns the NetworkPolicies of a namespace, sorted by name.
    #[must_use]
    pub fn network_policies_in(&self, namespace: &str) -> &[NetworkPolicy] {
        let found = self.placed.network_policies.get(namespace);
        found.map_or(&[], Vec::as_slice)
    }

    /// Returns the experiments that are live or may become live.
    #[must_use]
    pub fn active(&self) -> &[Active] {
        &self.active.all
    }

    /// Returns the indexes of the active experiments that may hit pods in any of these namespaces.
    #[must_use]
    pub fn active_in<'a>(&self, namespaces: impl Iterator<Item = &'a str>) -> BTreeSet<usize> {
        self.active.near(namespaces)
    }

    /// Returns the objects that chaos objects refer to.
    #[must_use]
    pub fn surroundings(&self) -> &Surroundings {
        &self.placed.surroundings
    }

    /// Whether any pod is assumed from a template instead of observed.
    #[must_use]
    pub fn assumed(&self) -> bool {
        self.placed.assumed
    }

    fn find_in(&self, span: &Span, name: &str) -> Option<PodId> {
        select::find(&self.pods, span, name)
    }

    /// Whether nodes are known and none has this name.
    fn lacks_node(&self, name: &str) -> bool {
        let by_name = |node: &Node| node.name.as_str().cmp(name);
        let known = self.placed.nodes.first().is_some_and(|node| node.known);
        known && self.placed.nodes.binary_search_by(by_name).is_err()
    }

    /// Returns the ID range of all pods.
    fn span(&self) -> Span {
        0..narrow(self.pods.len())
    }
}

/// Converts an index to an ID. No inventory has more than `u32::MAX` entries.
fn narrow(position: usize) -> u32 {
    u32::try_from(position).unwrap_or(u32::MAX)
}
