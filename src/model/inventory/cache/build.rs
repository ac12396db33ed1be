//! Builds an inventory: sorts the facts of objects, assigns pods to groups and indexes them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::index::PodIndex;
use super::intern::SharedStr;
use super::kinds;
use super::section::{Contents, Section};
use super::store::Store;
use super::world::{World, namespace};
use crate::base::selector::LabelSelector;
use crate::chaos::{NetworkPolicy, ReferencedObjects};
use crate::model::inventory::backups::foreign::ForeignClaims;
use crate::model::inventory::chaos::select::label_selection;
use crate::model::inventory::chaos::traffic;
use crate::model::inventory::data::index::DataIndex;
use crate::model::inventory::data::storage::StorageObjects;
use crate::model::inventory::manifests::declared;
use crate::model::inventory::manifests::definition;
use crate::model::inventory::manifests::expand;
use crate::model::inventory::manifests::planned_backups::PlannedBackups;
use crate::model::inventory::objects::jobs::{chaos_cron_jobs, jobs};
use crate::model::inventory::objects::owners::OwnerFacts;
use crate::model::inventory::objects::pod::PodFacts;
use crate::model::inventory::objects::service::{Service, ServiceFacts};
use crate::model::inventory::objects::volumes::Volumes;
use crate::model::inventory::objects::{budget, empty, scaled, workload};
use crate::model::inventory::{
    Group, GroupId, Inventory, Namespace, Node, NodeId, Origin, Pod, PodId, Resources,
    SelectionTime, Writer, database,
};

/// Builds an inventory in which the declared databases have members too.
pub(crate) fn inventory(world: &World<'_>, referenced: Arc<ReferencedObjects>) -> Inventory {
    let mut inventory = as_written(world, Arc::clone(&referenced));
    let mut declarations = declared::find(world, &inventory);
    if !declarations.implied.is_empty() {
        let mut store = world.store.clone();
        for implied in std::mem::take(&mut declarations.implied) {
            implied.add_to(&mut store);
        }
        let complete = as_written(&World::new(&store, world.origin, world.unlistable), referenced);
        let added = complete.groups().filter(|(_, group)| inventory.id_of(group).is_none());
        declarations.groups = added.map(|(id, _)| id).collect();
        inventory = complete;
    }
    Arc::make_mut(&mut inventory.resources).declared = declarations;
    inventory
}

fn as_written(world: &World<'_>, referenced: Arc<ReferencedObjects>) -> Inventory {
    let pods = pods(world);
    let mut resources = resources(world);
    if resources.nodes.is_empty() {
        resources.nodes = infer_nodes(&pods).into_iter().map(Arc::new).collect();
    }
    resources.assumed = pods.iter().any(|pod| pod.assumed);
    let mut inventory = Inventory { resources: Arc::new(resources), ..Inventory::default() };
    put_section(world, pods, &mut inventory);
    put_namespaces(world.store, &mut inventory);
    finish(world.store, referenced, &mut inventory);
    inventory.foreign_claims = ForeignClaims::of(world);
    inventory
}

/// Reads what the sections are built against.
pub(in crate::model::inventory) fn resources(world: &World<'_>) -> Resources {
    let store = world.store;
    Resources {
        nodes: store.nodes.values().cloned().map(Arc::new).collect(),
        offers: Arc::new(store.scheduling.nodes.clone()),
        volumes: Arc::new(Volumes::of(&store.scheduling)),
        storage: Arc::new(StorageObjects::of(store)),
        planned_backups: PlannedBackups::of(world),
        profiles: store.profiles.values().flatten().cloned().collect(),
        invalid_profiles: store
            .profiles
            .values()
            .filter_map(|profile| profile.clone().err())
            .collect(),
        unlistable: world.unlistable.clone(),
        from_manifests: world.origin == Origin::Manifests,
        ..Resources::default()
    }
}

/// Sets what is cheap enough to read after every change.
pub(super) fn finish(store: &Store, referenced: Arc<ReferencedObjects>, inventory: &mut Inventory) {
    let resources = Arc::make_mut(&mut inventory.resources);
    resources.referenced_objects = referenced;
    resources.other_policy_api =
        store.full_kinds().find_map(|(group, kind, _)| traffic::other_policy_api(group, kind));
    let stops = store.all(kinds::EMERGENCY_STOP.group, kinds::EMERGENCY_STOP.name);
    inventory.stops =
        Arc::new(stops.map(|stop| crate::model::inventory::ActiveStop::read(stop)).collect());
}

/// Builds the section that is in scope from its pods, in place of the previous one.
pub(super) fn put_section(world: &World<'_>, mut pods: Vec<Pod>, inventory: &mut Inventory) {
    let first_id = world.scope.first_id();
    assign_nodes(&mut pods, inventory);
    let groups = groups(world, &mut pods);
    let owners = OwnerFacts::of(world, &pods, &groups);
    let contents = Contents {
        index: PodIndex::new(first_id, &pods),
        empty: empty::workloads(world, &pods, &groups),
        paused: empty::databases(world, &groups),
        definitions: definition::definitions(world, &pods, &groups, &owners),
        backup_settings: definition::backup_settings(world),
        owners,
        groups,
        network_policies: network_policies(world),
        scalable: scaled::scalable(world),
        jobs: jobs(world),
        chaos_cron_jobs: chaos_cron_jobs(world),
        host_network_namespaces: host_network_namespaces(&pods),
        ..Contents::default()
    };
    let section = Section { first_id, pods: Arc::new(pods), contents: Arc::new(contents) };
    list_on_nodes(&section, inventory);
    inventory.sections_mut()[world.scope.number] = section;

    let services = services(world, inventory);
    let (budgets, budget_specs) = budget::budgets(world, inventory);
    let data = DataIndex::of(world, inventory);
    let contents = inventory.contents_of_mut(GroupId(first_id));
    contents.data = data;
    contents.services = services;
    contents.budgets = budgets;
    contents.budget_specs = budget_specs;
}

/// Builds the groups of an inventory again, with the same IDs.
pub(in crate::model::inventory) fn groups_only(
    world: &World<'_>,
    inventory: &Inventory,
) -> Vec<Group> {
    let mut pods = pods(world);
    assign_nodes(&mut pods, inventory);
    groups(world, &mut pods)
}

/// Returns the pods, sorted by namespace and name. A recorded pod overrides an assumed pod with the
/// same name.
pub(crate) fn pods(world: &World<'_>) -> Vec<Pod> {
    let recorded = |facts: &Arc<PodFacts>| Pod::from_facts(facts, workload::owner(world, facts));
    let mut pods: Vec<Pod> = world.pods().map(recorded).collect();
    if world.origin == Origin::Manifests {
        let nodes: Vec<Node> = world.store.nodes.values().cloned().collect();
        let assumed = expand::pods(world, &nodes, &pods);
        pods.extend(assumed);
        pods.sort_by(|a, b| (&a.namespace, &a.name).cmp(&(&b.namespace, &b.name)));
        pods.dedup_by(|b, a| (&a.namespace, &a.name) == (&b.namespace, &b.name));
    }
    pods.shrink_to_fit();
    pods
}

/// Infers nodes from `spec.nodeName`, for an inventory without Node objects. Assumed pods without a
/// node name get one placeholder that represents all nodes.
fn infer_nodes(pods: &[Pod]) -> Vec<Node> {
    let needs_node = |pod: &&Pod| pod.assumed || !pod.node_name.is_empty();
    let names = pods.iter().filter(needs_node).map(|pod| pod.node_name.as_str());
    let names: BTreeSet<&str> = names.collect();
    names.into_iter().map(Node::inferred).collect()
}

fn runs_anywhere(pod: &Pod) -> bool {
    pod.assumed && pod.node_name.is_empty()
}

fn assign_nodes(pods: &mut [Pod], inventory: &Inventory) {
    let previous = pods.first().map_or(&[][..], |pod| &inventory.section_in(&pod.namespace).pods);
    for (position, pod) in pods.iter_mut().enumerate().filter(|(_, pod)| !runs_anywhere(pod)) {
        // Most pods are where they were, or one position away. That saves a search among thousands of nodes.
        let known = previous
            .iter()
            .skip(position.saturating_sub(1))
            .take(3)
            .find(|other| other.node_name == pod.node_name);
        pod.node =
            known.and_then(|other| other.node).or_else(|| inventory.find_node(&pod.node_name));
        if pod.node.is_none() && !pod.node_name.is_empty() && inventory.lacks_node(&pod.node_name) {
            pod.mark_down();
        }
    }
}

/// Lists the pods of a section on their nodes, in place of those of its previous version. An assumed pod that could
/// run anywhere is listed on every node.
fn list_on_nodes(section: &Section, inventory: &mut Inventory) {
    let previous = Arc::clone(&inventory.section_of(section.first_id).pods);
    let nodes = &mut Arc::make_mut(&mut inventory.resources).nodes;
    let node_of = |pods: &[Pod], id: PodId| pods.get(id.position())?.node;
    for id in (section.first_id..).map(PodId).take(previous.len().max(section.pods.len())) {
        let old = node_of(&previous, id);
        let new = node_of(&section.pods, id);
        if let Some(NodeId(node)) = old.filter(|_| old != new) {
            Arc::make_mut(&mut nodes[node as usize]).pods.retain(|listed| *listed != id);
        }
        let hosts = match new {
            Some(NodeId(node)) if old != new => node as usize..node as usize + 1,
            None if section.pods.get(id.position()).is_some_and(runs_anywhere) => 0..nodes.len(),
            Some(_) | None => 0..0,
        };
        for node in &mut nodes[hosts] {
            let pods = &mut Arc::make_mut(node).pods;
            pods.insert(pods.partition_point(|listed| *listed < id), id);
        }
    }
}

/// Builds all databases and workloads, and sets the group of each pod.
fn groups(world: &World<'_>, pods: &mut [Pod]) -> Vec<Group> {
    let databases = database::groups(world, pods).into_iter();
    let mut groups: Vec<(Group, Vec<PodId>)> = databases
        .map(|mut group| {
            let drills = crate::model::inventory::Drills::of(world, &group);
            if let Some(database) = &mut group.database {
                database.backup_facts.drills = drills;
                database.backup_facts.compact();
            }
            let members = group.members.clone();
            (group, members)
        })
        .collect();
    let mut claimed = vec![false; pods.len()];
    for id in groups.iter().flat_map(|(_, all)| all) {
        claimed[id.position()] = true;
    }
    groups.extend(workload::groups(world, pods, &claimed));
    groups.sort_by(|(a, _), (b, _)| sort_key(a).cmp(&sort_key(b)));
    for (id, (group, all)) in world.ids().zip(&groups) {
        let stuck = group.database.iter().flat_map(|database| {
            let replication = &database.replication;
            replication.stuck.iter().chain(replication.reported_faults.iter().map(|(id, _)| id))
        });
        for pod in group.profile().into_iter().flat_map(|facts| &facts.down).chain(stuck) {
            pods[pod.position()].mark_down();
        }
        for pod in all {
            let pod = &mut pods[pod.position()];
            pod.group = GroupId(id);
            // A member stays Ready for a while after its node is lost.
            let node = || world.store.nodes.get(pod.node_name.as_str());
            if group.database.is_some() && !pod.assumed && node().is_some_and(|node| node.failing) {
                pod.mark_down();
            }
        }
    }
    groups.into_iter().map(|(group, _)| group).collect()
}

fn sort_key(group: &Group) -> [&str; 5] {
    let Group { namespace, kind, name, api_group, unit, .. } = group;
    [namespace, kind, name, api_group, unit]
}

/// Sets the namespaces that exist or have pods.
pub(super) fn put_namespaces(store: &Store, inventory: &mut Inventory) {
    let mut namespaces = store.namespaces.clone();
    for name in inventory.contents().flat_map(|contents| contents.index.namespaces()) {
        namespaces.entry(name.clone()).or_insert_with(|| Arc::new(Namespace::inferred(name)));
    }
    Arc::make_mut(&mut inventory.resources).namespaces = Arc::new(namespaces);
}

fn host_network_namespaces(pods: &[Pod]) -> BTreeSet<SharedStr> {
    let pods = pods.iter().filter(|pod| pod.host_network);
    pods.map(|pod| pod.namespace.clone()).collect()
}

/// Returns the NetworkPolicies by namespace. A policy that cannot be parsed neither allows nor
/// blocks traffic.
fn network_policies(world: &World<'_>) -> BTreeMap<String, Vec<NetworkPolicy>> {
    let mut found = BTreeMap::<String, Vec<NetworkPolicy>>::new();
    for object in world.in_scope(kinds::NETWORK_POLICY) {
        if let Ok(policy) = NetworkPolicy::read(object) {
            let namespace_name = namespace(object).to_owned();
            found.entry(namespace_name).or_default().push(policy);
        }
    }
    found
}

fn services(world: &World<'_>, inventory: &Inventory) -> Vec<Service> {
    let databases = databases(inventory.section_of(world.scope.first_id()));
    let service = |address: &ServiceFacts| Service {
        facts: address.clone(),
        pods: service_backends(address, inventory, &databases),
    };
    world.scope.entries(Some(&world.store.services)).map(service).collect()
}

/// Databases by namespace and name.
type Databases<'i> = BTreeMap<&'i str, BTreeMap<&'i str, Vec<&'i Group>>>;

fn databases(section: &Section) -> Databases<'_> {
    let mut found = Databases::new();
    for (_, group) in section.groups() {
        if group.database.is_some() {
            let by_db_name = found.entry(group.namespace.as_str()).or_default();
            by_db_name.entry(group.name.as_str()).or_default().push(group);
        }
    }
    found
}

/// Returns the pods behind a Service; none for an `ExternalName` Service.
fn service_backends(
    address: &ServiceFacts,
    inventory: &Inventory,
    databases: &Databases<'_>,
) -> Vec<PodId> {
    if !address.external_name.is_empty() {
        return Vec::new();
    }
    let labels = address.selector.iter();
    let labels: BTreeMap<String, String> =
        labels.map(|(key, value)| (key.to_owned(), value.to_owned())).collect();
    if labels.is_empty() {
        return selectorless_backends(address, inventory, databases);
    }
    let selection = label_selection(&address.namespace, LabelSelector::equalities(&labels));
    inventory.select(&selection, SelectionTime::Now).pods
}

/// Returns the pods that may be behind a Service without a selector.
///
/// Patroni or a database operator manages the endpoints of such a Service. They put the database's
/// name in the Service's name or in one of its labels, or name the Service after a label value of
/// the members.
fn selectorless_backends(
    address: &ServiceFacts,
    inventory: &Inventory,
    databases: &Databases<'_>,
) -> Vec<PodId> {
    let Some(by_db_name) = databases.get(address.namespace.as_str()) else {
        return Vec::new();
    };
    let name = address.name.as_str();
    // Operators append a suffix such as `-primary`. If several databases match, the longest name
    // wins.
    let ends = name.match_indices('-').map(|(at, _)| at);
    let mut ends = ends.chain([name.len()]).rev();
    let by_name = ends.find_map(|end| by_db_name.get(name.get(..end)?));
    let by_label = address.labels.iter();
    let by_label = by_label.filter_map(|(_, value)| by_db_name.get(value));
    let named = by_name.into_iter().chain(by_label).flatten().copied();
    let index = &inventory.contents_in(&address.namespace).index;
    let span = index.span(&address.namespace);
    let with_label_value = index.with_label_value(name, &span).flatten();
    let with_label_value = with_label_value.map(|pod| inventory.group(inventory.pod(*pod).group));
    let with_label_value = with_label_value.filter(|group| group.database.is_some());
    let found = named.chain(with_label_value);
    let found = found.flat_map(|group| routed_members(address, group));
    let mut pods: Vec<PodId> = found.copied().collect();
    pods.sort_unstable();
    pods.dedup();
    pods
}

/// Returns the members that a database's Service may route to: the primary if the Service's labels
/// specify that, otherwise all members.
fn routed_members<'g>(address: &ServiceFacts, group: &'g Group) -> &'g [PodId] {
    let mut labels = address.labels.iter();
    let for_primary = labels.any(|(key, value)| database::is_primary_label(key, value));
    match group.database.as_ref().map(|it| &it.writer) {
        Some(Writer::Known(primaries)) if for_primary => primaries.as_slice(),
        _ => group.members.as_slice(),
    }
}

impl Inventory {
    pub(crate) fn id_of(&self, group: &Group) -> Option<GroupId> {
        let section = self.section_in(&group.namespace);
        let found = section.contents.groups.binary_search_by_key(&sort_key(group), sort_key);
        found.ok().map(|index| GroupId(section.first_id + crate::model::inventory::to_u32(index)))
    }
}
