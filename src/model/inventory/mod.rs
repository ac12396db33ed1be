//! Cluster state that verdicts need, stored as compact facts and indexes instead of full objects.
//!
//! One code path (`build`) creates it from recorded objects, from manifests alone
//! ([`Inventory::from_objects`]), and from a watched cluster ([`ClusterCache::inventory`]).

#![allow(clippy::disallowed_fields, reason = "this module reads the facts about databases")]

pub(crate) mod cache;
pub(crate) mod objects;
mod group;
pub(crate) mod backups;
mod profile;
pub(crate) mod database;
pub(crate) mod data;
pub(crate) mod manifests;
mod chaos;

pub(crate) use backups::dumps::Dumps;
pub(crate) use backups::external::NamespaceBackups;
pub(crate) use backups::facts::{
    BackupFacts, BackupSchedule, LogArchive, RunningBackup, ScheduleState, Unseen,
};
pub(crate) use backups::foreign::TRUSTED_NAMESPACES;
pub(crate) use backups::restore_point::{
    BackupSource, EncryptionKey, Lack, LogUse, RestorePoint, has_finalizer, missing_snapshot_class,
};
pub(crate) use backups::restore_test::DatabaseIdentity;
pub(crate) use backups::restore_test::{
    Drills, FailedDrill, PassedDrill, RESTORE_DRILL_LABEL, RESTORE_TEST, SCRATCH_PREFIX,
    SCRATCH_UID_LEN, TWIN_PREFIX, UNCHECKED_ANNOTATION, is_scratch_name, is_scratch_resource,
    is_twin_name,
};
pub(crate) use backups::store::BackupStore;
pub(crate) use backups::volumes::{CopyKind, CopyRole, DataVolumes};
pub use cache::cluster::ClusterCache;
pub(crate) use cache::intern::{Labels, SharedStr};
pub(crate) use cache::kinds::{Kind, KindRow, UnlistableEffect};
pub(crate) use cache::section::Revision;
pub use cache::trim::trim_for_recording;
pub(crate) use cache::trimmed_objects::{TrimmedObjectRef, TrimmedObjects};
pub(crate) use cache::updater::Updater;
pub use cache::watched::{watched_group_kinds, watched_kinds};
pub(crate) use cache::world::World;
pub use chaos::active::ActiveExperiment;
pub(crate) use chaos::active::PastExperiment;
pub(crate) use chaos::audited::is_audited;
pub(crate) use chaos::live::is_finished;
pub use chaos::live::{LiveChaos, find_live, may_inject};
pub(crate) use chaos::object_version::ObjectVersion;
pub(crate) use chaos::records::injection_times;
pub use chaos::select::{Candidates, SelectionTime};
pub(crate) use chaos::stops::{ActiveStop, STOPPED_BY_STOP, StopTarget};
pub(crate) use chaos::traffic::{Traffic, TrafficDirection};
pub(crate) use data::database::{DELETION_NOTICE, DatabaseData, UNDELETED_FROM};
pub(crate) use data::departed::Departed;
pub(crate) use data::dependencies::one_of;
pub(crate) use data::dependencies::{Dependency, DependencyRole, Part};
pub(crate) use data::layout::DataLayout;
pub(crate) use data::owner_kinds::{owner_kinds, usual_plural};
pub(crate) use data::storage::CEPH_MONITORS;
pub(crate) use data::volume::{ClaimState, DataVolume};
pub use database::families;
pub(crate) use database::tested::{TestLevel, TestedSystem};
pub use database::typed_fields;
pub(crate) use database::{CommitWait, SYNCHRONOUS, SoleWriter};
pub(crate) use database::{EngineFacts, Sources, basename, by_image, chart_engine, default_ports};
pub(crate) use database::{Family, Image, SafeUpgrades, Version, parse_major_minor};
pub(crate) use database::{FamilyKind, ROLE_LABEL, engines};
pub(crate) use group::names_kind;
pub use group::{Database, Group, Quorum, Writer};
pub(crate) use manifests::declared::Declared;
pub(crate) use manifests::definition::{ACCEPT_RISK, Definition};
pub(crate) use manifests::engine_names::mentions_database;
pub(crate) use manifests::expand::MAX_EXPANDED_PODS;
pub(crate) use manifests::helm::{RELEASE_CONTENTS, RELEASE_KINDS, flux_release_name, is_rendered};
pub(crate) use manifests::helm_values::{HelmValues, ValuesLayer};
pub(crate) use manifests::planned_backups::PlannedBackups;
pub(crate) use manifests::planned_backups::{BackupLink, PlannedBackup};
pub(crate) use manifests::secrets::{declared_secret_name, is_about_backups};
pub(crate) use objects::budget::DisruptionBudget;
pub(crate) use objects::budget::PdbSpec;
pub(crate) use objects::claims::mounted_claims;
pub(crate) use objects::claims::quantity_bytes;
pub(crate) use objects::container_trouble::{ContainerTrouble, START_FAILURES};
pub(crate) use objects::empty::EmptyWorkload;
pub(crate) use objects::namespace::Namespace;
pub(crate) use objects::node::Node;
pub(crate) use objects::owners::DECLARATION;
pub(crate) use objects::pod::{Owner, Pod, PodFacts, serves};
pub(crate) use objects::pod_admission::PodAdmission;
pub(crate) use objects::references::{Need, Purpose};
pub(crate) use objects::restart::{Misfit, Placing};
pub(crate) use objects::scheduling::Amounts;
pub(crate) use objects::scheduling::PodNeeds;
pub(crate) use objects::spread::SpreadRule;
pub(crate) use objects::template::ContainerPort;
pub(crate) use objects::template::UnclaimedData;
pub(crate) use objects::volumes::{
    FIRST_POLICY, INSPECTION_PREFIX, Keeping, VOLUME_CREATED, Volume,
};
pub(crate) use objects::workload::PodCounts;
pub(crate) use profile::{Meaning, ProfileFacts, Shape, UpdateRule, UpdateTable};
pub(crate) use profile::{
    PROFILE, Profile, is_profile, profile_resources, shipped_profile_objects, shipped_profiles,
};

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::{Arc, OnceLock};

use crate::base::object::{Object, ObjectRef};
use crate::base::selector::LabelSelector;
use crate::chaos::{NetworkPolicy, ReferencedObjects};
use cache::index::PodRange;
use cache::section::{Counted, Joined, Section, Sections};
use cache::store::Store;
use cache::unlistable::UnlistableKinds;
use chaos::active::{ActiveIndex, History};

/// Kinds that a command does not need the permission to list. Without volumes and claims, verdicts and advice assume
/// the worst of each volume. Without the others, nothing shows that a namespace would refuse a pod.
pub(crate) const OPTIONAL_KINDS: [&str; 5] = [
    cache::kinds::VOLUME.name(),
    CLAIM,
    cache::kinds::LIMIT_RANGE.name(),
    cache::kinds::QUOTA.name(),
    cache::kinds::PRIORITY_CLASS.name(),
];
pub(crate) const CLAIM: &str = cache::kinds::CLAIM.name();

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
/// always get the same IDs. Only in the inventories of a watch are there gaps between them.
///
/// Clones are copy-on-write.
#[derive(Debug, Clone, Default)]
pub struct Inventory {
    sections: Arc<Sections>,
    joined: Arc<Joined>,
    dependencies: Arc<OnceLock<data::dependencies::Dependencies>>,
    resources: Arc<Resources>,
    active: Arc<ActiveIndex>,
    unreadable: Vec<String>,
    history: Arc<History>,
    inactive: Arc<Vec<ObjectRef>>,
    versions: Arc<BTreeMap<ObjectRef, ObjectVersion>>,
    stops: Arc<Vec<ActiveStop>>,
    unavailable: Option<String>,
    /// For how long the watches have been silent, if that is too long.
    stale_for: Option<std::time::Duration>,
    /// What the watches had reported until then. Only [`Self::or_last_known`] gives it out.
    last_known: Option<Arc<Self>>,
    assumes_drains: bool,
    claimed_archives: Vec<ArchiveClaim>,
    trimmed_objects: Option<Arc<TrimmedObjects>>,
    foreign_claims: Option<Arc<backups::foreign::ForeignClaims>>,
    departed: Arc<data::departed::Departures>,
    predecessors: Arc<data::predecessor::Predecessors>,
}

/// The use of an archive by a database, which an admitted request is about to begin.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(crate) struct ArchiveClaim {
    /// A hash of the archive's address, which may hold a login.
    pub(crate) archive: String,
    /// The database, as messages name it.
    pub(crate) database: String,
}

/// Cluster state that belongs to no section.
#[derive(Debug, Clone, Default)]
struct Resources {
    nodes: Vec<Arc<Node>>,
    namespaces: Arc<BTreeMap<SharedStr, Arc<Namespace>>>,
    budgets_unavailable: Option<String>,
    offers: Arc<BTreeMap<SharedStr, Arc<objects::scheduling::NodeOffer>>>,
    volumes: Arc<objects::volumes::Volumes>,
    storage: Arc<data::storage::StorageObjects>,
    /// NetworkPolicies that are applied together with the object being judged, by namespace.
    pending_policies: BTreeMap<String, Vec<NetworkPolicy>>,
    other_policy_api: Option<&'static str>,
    declared: manifests::declared::Declarations,
    planned_backups: manifests::planned_backups::PlannedBackups,
    secrets: Arc<manifests::secrets::Secrets>,
    referenced_objects: Arc<ReferencedObjects>,
    /// The user's own DatabaseProfiles.
    profiles: Vec<Arc<Profile>>,
    /// A message for each DatabaseProfile that is invalid.
    invalid_profiles: Vec<String>,
    unlistable: UnlistableKinds,
    assumed: bool,
    from_manifests: bool,
}

impl Inventory {
    /// Builds an inventory from objects, dropping data that verdicts do not need. Unrecognized
    /// input makes the affected pods unhealthy or their database unknown, never absent.
    #[must_use]
    pub fn from_objects(objects: &[Object], origin: Origin) -> Self {
        let referenced = Arc::new(ReferencedObjects::of(objects));
        let mut store = Store::from_objects(objects);
        if origin == Origin::Manifests {
            store.volume_requests = manifests::volume_requests::VolumeRequests::of(objects);
        }
        let unlistable = UnlistableKinds::default();
        let world = World::new(&store, origin, &unlistable);
        let inventory = cache::build::inventory(&world, referenced).with_history(objects);
        if origin == Origin::Manifests { inventory.with_secrets(objects.iter()) } else { inventory }
    }

    /// Creates the inventory of a cluster that has not been listed yet, or whose cache is stale.
    /// The reason is a phrase for messages. Every verdict on this inventory is a denial.
    #[must_use]
    pub fn new_unavailable(reason: impl Into<String>) -> Self {
        Self { unavailable: Some(reason.into()), ..Self::default() }
    }

    /// Returns the reason if the cluster state is unavailable.
    #[must_use]
    pub fn unavailable(&self) -> Option<&str> {
        self.unavailable.as_deref()
    }

    /// Returns the trimmed source objects, if they were retained for recording.
    #[must_use]
    pub fn trimmed_objects(&self) -> Option<&Arc<TrimmedObjects>> {
        self.trimmed_objects.as_ref()
    }

    /// Whether a chaos object with this kind, namespace and name exists, live or not.
    #[must_use]
    pub(crate) fn has_chaos_object(&self, object: &ObjectRef) -> bool {
        self.inactive.contains(object) || self.is_live(object)
    }

    /// Whether a chaos object with this kind, namespace and name is live.
    #[must_use]
    pub(crate) fn is_live(&self, object: &ObjectRef) -> bool {
        let mut active = self.active().iter();
        active.any(|it| it.experiment.object == *object)
    }

    /// Whether the cache lags behind an admitted chaos object: it has an object of that name, but a
    /// different one, or the version before the update.
    #[must_use]
    pub(crate) fn is_behind(&self, admitted: &Object) -> bool {
        let cached = self.versions.get(admitted.reference());
        cached.is_some_and(|cached| cached.is_before(admitted))
    }

    /// Returns a message for each chaos object that may be live but cannot be parsed.
    #[must_use]
    pub fn unreadable(&self) -> &[String] {
        &self.unreadable
    }

    /// Returns a message for each DatabaseProfile that is invalid, so that its databases are unknown.
    pub(crate) fn invalid_profiles(&self) -> &[String] {
        &self.resources.invalid_profiles
    }

    /// Returns all pods, sorted by namespace and name.
    #[must_use]
    pub fn pods(&self) -> impl ExactSizeIterator<Item = (PodId, &Pod)> {
        let sections = self.sections.all.iter();
        Counted {
            left: sections.clone().map(|section| section.pods.len()).sum(),
            items: sections.flat_map(Section::pods),
        }
    }

    /// Returns the pod with this ID.
    #[must_use]
    pub fn pod(&self, id: PodId) -> &Pod {
        &self.section_of(id.0).pods[id.position()]
    }

    /// Looks up a pod by namespace and name.
    #[must_use]
    pub fn find_pod(&self, namespace: &str, name: &str) -> Option<PodId> {
        self.find_in(&self.span(namespace), name)
    }

    /// Returns all nodes, sorted by name.
    #[must_use]
    pub fn nodes(&self) -> impl ExactSizeIterator<Item = (NodeId, &Node)> {
        self.resources
            .nodes
            .iter()
            .enumerate()
            .map(|(index, node)| (NodeId(to_u32(index)), &**node))
    }

    /// Returns the node with this ID.
    #[must_use]
    pub fn node(&self, id: NodeId) -> &Node {
        &self.resources.nodes[id.0 as usize]
    }

    /// Returns the IDs of the nodes that a pod may run on: all nodes for an assumed pod.
    #[must_use]
    pub(crate) fn nodes_of(&self, id: PodId) -> Range<u32> {
        let pod = self.pod(id);
        match pod.node {
            Some(node) => node.0..node.0.saturating_add(1),
            None if pod.assumed && pod.node_name.is_empty() => {
                0..to_u32(self.resources.nodes.len())
            }
            None => 0..0,
        }
    }

    /// Looks up a namespace that exists or has pods.
    #[must_use]
    pub(crate) fn namespace(&self, name: &str) -> Option<&Namespace> {
        self.resources.namespaces.get(name).map(Arc::as_ref)
    }

    /// Returns all namespaces that exist or have pods, sorted by name.
    pub fn namespaces(&self) -> impl Iterator<Item = (&str, &Namespace)> {
        let all = self.resources.namespaces.iter();
        all.map(|(name, it)| (name.as_str(), it.as_ref()))
    }

    /// Returns all databases and workloads, sorted by namespace, kind and name.
    #[must_use]
    pub fn groups(&self) -> impl ExactSizeIterator<Item = (GroupId, &Group)> {
        Counted {
            left: self.contents().map(|contents| contents.groups.len()).sum(),
            items: self.sections.all.iter().flat_map(Section::groups),
        }
    }

    /// Returns the database or workload with this ID.
    #[must_use]
    pub fn group(&self, id: GroupId) -> &Group {
        &self.contents_of(id).groups[id.position()]
    }

    /// Returns the display name of a database or workload, such as `StatefulSet payments/ledger`.
    #[must_use]
    pub fn group_name(&self, id: GroupId) -> String {
        self.group(id).to_string()
    }

    /// Returns the databases and workloads of a namespace.
    pub(crate) fn groups_in(&self, namespace: &str) -> impl Iterator<Item = (GroupId, &Group)> {
        let section = self.section_in(namespace);
        let groups = &section.contents.groups;
        let start = groups.partition_point(|group| group.namespace.as_str() < namespace);
        let ids = (section.first_id + to_u32(start)..).map(GroupId);
        ids.zip(groups[start..].iter().take_while(move |group| group.namespace == namespace))
    }

    /// Returns the NetworkPolicies of a namespace, sorted by name.
    #[must_use]
    pub(crate) fn network_policies_in(&self, namespace: &str) -> &[NetworkPolicy] {
        let found = self.contents_in(namespace).network_policies.get(namespace);
        found.map_or(&[], Vec::as_slice)
    }

    /// Returns the experiments that are live or may become live.
    #[must_use]
    pub fn active(&self) -> &[ActiveExperiment] {
        &self.active.all
    }

    /// Returns the indexes of the active experiments that may hit pods in any of these namespaces.
    #[must_use]
    pub fn active_in<'a>(&self, namespaces: impl Iterator<Item = &'a str>) -> BTreeSet<usize> {
        self.active.reaching(namespaces)
    }

    /// Returns the objects that chaos objects refer to.
    #[must_use]
    pub fn referenced_objects(&self) -> &ReferencedObjects {
        &self.resources.referenced_objects
    }

    /// Whether a database or workload matches a selector. A label that it lacks is that of its first member.
    pub(crate) fn has_labels(&self, group: &Group, selector: &LabelSelector) -> bool {
        selector.requirements.iter().all(|required| match group.members.first() {
            Some(first) if !group.labels.contains_key(&required.key) => {
                required.matches(&self.pod(*first).labels)
            }
            Some(_) | None => required.matches(&group.labels),
        })
    }

    /// Whether any pod is assumed from a template instead of observed.
    #[must_use]
    pub fn assumed(&self) -> bool {
        self.resources.assumed
    }

    /// Whether manifests stand in for the cluster, so that a pod that is absent may still exist.
    pub(crate) fn is_from_manifests(&self) -> bool {
        self.resources.from_manifests
    }

    fn find_in(&self, span: &PodRange, name: &str) -> Option<PodId> {
        chaos::select::find(&self.section_of(span.start).pods, span, name)
    }
}

/// Converts an index to an ID. No inventory has more than `u32::MAX` entries.
pub(crate) fn to_u32(position: usize) -> u32 {
    u32::try_from(position).unwrap_or(u32::MAX)
}
