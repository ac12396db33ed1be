//! What a database needs besides its members: its proxies, its storage, and the operator and plugin that
//! promote a standby.

use std::collections::{BTreeMap, BTreeSet};

use super::storage::{Storage, serves_volumes};
use crate::base::selector::{LabelSelector, Operator, Requirement};
use crate::chaos::{Listing, PodQuery, Selection};
use crate::model::inventory::cache::section::Section;
use crate::model::inventory::{Group, GroupId, Inventory, NodeId, PodId, SelectionTime};
use crate::operators::{BackupPlugin, DatabaseOperator};

const NAME: &str = "app.kubernetes.io/name";
const INSTANCE: &str = "app.kubernetes.io/instance";
const COMPONENT: &str = "app.kubernetes.io/component";
/// The components of a database's chart through which clients connect.
const PROXY_COMPONENTS: [&str; 7] =
    ["haproxy", "maxscale", "mongos", "pgbouncer", "pgpool", "proxysql", "router"];

/// What a dependency does for a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum DependencyRole {
    Storage,
    Proxy,
    Operator,
    /// A program beside the operator, which that calls whenever it acts on the database.
    Plugin,
}

impl DependencyRole {
    /// Whether no standby is promoted without it.
    pub(crate) fn enables_failover(self) -> bool {
        matches!(self, Self::Operator | Self::Plugin)
    }
}

/// Something that works as long as enough of its parts are intact.
#[derive(Debug, Clone)]
pub(crate) struct Dependency {
    pub(crate) role: DependencyRole,
    /// A phrase such as `the proxy Deployment shop/pooler`.
    pub(crate) name: String,
    /// Plural noun for its parts.
    pub(crate) noun: String,
    /// Empty if they could not be read.
    pub(crate) parts: Vec<Part>,
    pub(crate) needs: usize,
    /// What it reports about itself, if that is a failure.
    pub(crate) failure: Option<String>,
    /// How to make it survive the loss of a node or a zone.
    pub(crate) remedy: &'static str,
    /// The databases that depend on it, ascending.
    pub(crate) databases: Vec<GroupId>,
}

/// A copy or a failure domain. It fails with any of its pods, and with its node.
#[derive(Debug, Clone, Default)]
pub(crate) struct Part {
    pub(crate) pods: Vec<PodId>,
    pub(crate) node: Option<NodeId>,
}

/// The use of a dependency by one database.
#[derive(Debug, Clone)]
pub(crate) struct Reliance {
    /// Index into [`Inventory::dependencies`].
    pub(crate) dependency: usize,
    /// For storage, the members whose volumes it holds.
    pub(crate) members: Vec<PodId>,
}

#[derive(Debug, Clone, Default)]
pub(in crate::model::inventory) struct Dependencies {
    all: Vec<Dependency>,
    of_database: BTreeMap<GroupId, Vec<Reliance>>,
    /// The dependencies that the pods of each workload are a part of.
    of_workload: BTreeMap<GroupId, BTreeSet<usize>>,
    /// The index of each, or `None` if there is nothing behind its key.
    by_key: BTreeMap<String, Option<usize>>,
}

impl Dependency {
    /// Creates a dependency that needs one of these pods.
    fn of_pods(role: DependencyRole, name: String, pods: &[PodId], remedy: &'static str) -> Self {
        Self {
            role,
            name,
            noun: "pods".to_owned(),
            parts: pods.iter().map(|pod| Part { pods: vec![*pod], node: None }).collect(),
            needs: 1,
            failure: None,
            remedy,
            databases: Vec::new(),
        }
    }

    pub(crate) fn intact<'d>(&'d self, inventory: &'d Inventory) -> impl Iterator<Item = &'d Part> {
        self.parts.iter().filter(|part| {
            part.pods.iter().all(|pod| inventory.pod(*pod).healthy)
                && part.node.is_none_or(|node| !inventory.node(node).failing)
        })
    }

    /// Returns how many parts are left if the loss of some takes it down.
    pub(crate) fn left_without(
        &self,
        inventory: &Inventory,
        is_lost: impl Fn(&Part) -> bool,
    ) -> Option<usize> {
        let (lost, left): (Vec<_>, Vec<_>) = self.intact(inventory).partition(|part| is_lost(part));

        // One that is down already fails a failover just the same.
        let matters = !lost.is_empty() || self.role.enables_failover();
        (matters && left.len() < self.needs).then_some(left.len())
    }

    /// Returns how many of its parts are left and needed, for the end of a sentence.
    pub(crate) fn tally(&self, left: usize) -> String {
        format!("({} left: {left}, needed: {})", self.noun, self.needs)
    }
}

impl Part {
    pub(crate) fn nodes<'p>(&'p self, inventory: &'p Inventory) -> impl Iterator<Item = NodeId> {
        self.pods.iter().filter_map(|pod| inventory.pod(*pod).node).chain(self.node)
    }
}

impl Dependencies {
    fn of(inventory: &Inventory) -> Self {
        let mut found = Self::default();
        let mut storage = Storage::new(inventory);
        let mut operators = BTreeMap::new();
        let mut plugins = BTreeMap::new();
        for (id, group) in inventory.groups().filter(|(_, group)| group.database.is_some()) {
            let has_proxies = found.add_proxies(id, inventory);
            storage.add(id, &mut found);
            let is_delegated = has_proxies
                && DatabaseOperator::of_database(group)
                    .is_some_and(|operator| operator.pods.proxy_fails_over);
            if let Some(labels) = operator_labels(group).filter(|_| !is_delegated) {
                let pods = operators
                    .entry(labels.to_string())
                    .or_insert_with(|| operator_pods(labels, inventory));
                found.add_operator(id, pods, inventory);
                if let Some(plugin) = plugin_of(id, inventory) {
                    let pods = plugins
                        .entry(plugin.name)
                        .or_insert_with(|| plugin_pods(plugin, inventory));
                    found.add_plugin(id, pods, inventory);
                }
            }
        }
        for (index, dependency) in found.all.iter().enumerate() {
            for pod in dependency.parts.iter().flat_map(|part| &part.pods) {
                found.of_workload.entry(inventory.pod(*pod).group).or_default().insert(index);
            }
        }
        found.by_key.clear();
        found
    }

    /// Makes a database depend on what `create` returns. It is called once for each key.
    pub(in crate::model::inventory) fn link(
        &mut self,
        database: GroupId,
        member: Option<PodId>,
        key: String,
        create: impl FnOnce() -> Option<Dependency>,
    ) {
        let all = &mut self.all;
        let known = self.by_key.entry(key).or_insert_with(|| {
            all.push(create()?);
            Some(all.len() - 1)
        });
        let Some(dependency) = *known else { return };
        let own = self.of_database.entry(database).or_default();
        if let Some(reliance) = own.iter_mut().find(|own| own.dependency == dependency) {
            reliance.members.extend(member);
            reliance.members.dedup();
        } else {
            own.push(Reliance { dependency, members: Vec::from_iter(member) });
            all[dependency].databases.push(database);
        }
    }

    /// Each workload is a dependency, because each has a Service of its own.
    fn add_proxies(&mut self, id: GroupId, inventory: &Inventory) -> bool {
        const REMEDY: &str = "run at least two of its pods, with a required anti-affinity";
        let pods = inventory.proxies_of(id);
        let workloads: BTreeSet<GroupId> =
            pods.iter().map(|pod| inventory.pod(*pod).group).collect();
        for workload in workloads.iter().map(|workload| inventory.group(*workload)) {
            let name = format!("the proxy {workload}");
            self.link(id, None, name.clone(), || {
                Some(Dependency::of_pods(DependencyRole::Proxy, name, &workload.members, REMEDY))
            });
        }
        !workloads.is_empty()
    }

    /// An operator in the database's own namespace is taken to be the one that manages it.
    fn add_operator(&mut self, id: GroupId, all: &[PodId], inventory: &Inventory) {
        const REMEDY: &str = "run two replicas of the operator, with a required anti-affinity";
        let namespace = &inventory.group(id).namespace;
        let start = all.partition_point(|pod| inventory.pod(*pod).namespace < *namespace);
        let end = all.partition_point(|pod| inventory.pod(*pod).namespace <= *namespace);
        let pods = if start < end { &all[start..end] } else { all };
        let Some(first) = pods.first() else { return };
        let name = format!("the operator {}", inventory.group(inventory.pod(*first).group));
        self.link(id, None, format!("{name} {}", pods.len()), || {
            Some(Dependency::of_pods(DependencyRole::Operator, name, pods, REMEDY))
        });
    }

    fn add_plugin(&mut self, id: GroupId, pods: &[PodId], inventory: &Inventory) {
        const REMEDY: &str =
            "keep the plugin off the nodes of databases, with a node selector or an anti-affinity";
        let Some(first) = pods.first() else { return };
        let name = format!("the plugin {}", inventory.group(inventory.pod(*first).group));
        self.link(id, None, name.clone(), || {
            Some(Dependency::of_pods(DependencyRole::Plugin, name, pods, REMEDY))
        });
    }
}

/// Returns the labels of the operator without which a database does not fail over.
fn operator_labels(group: &Group) -> Option<LabelSelector> {
    // During a switchover, no member may count as a standby.
    let database = group.database.as_ref()?;
    if database.standbys.is_empty() && !database.replication.is_switching {
        return None;
    }

    if let Some(facts) = group.profile() {
        return facts.profile.failover_by.clone();
    }
    let operator = DatabaseOperator::of(&group.api_group).filter(|own| own.performs_failover)?;
    Some(LabelSelector { requirements: vec![one_of(NAME, operator.app_names)] })
}

fn operator_pods(labels: LabelSelector, inventory: &Inventory) -> Vec<PodId> {
    let query = PodQuery { labels, ..PodQuery::default() };
    let selection = Selection { queries: vec![query], list: Listing::WithRepeats };
    let mut pods = inventory.select(&selection, SelectionTime::Now).pods;
    pods.retain(|id| {
        let pod = inventory.pod(*id);
        pod.restart_policy == "Always" && inventory.group(pod.group).database.is_none()
    });
    pods
}

/// Returns the plugin that the resource of a database names.
fn plugin_of(id: GroupId, inventory: &Inventory) -> Option<&'static BackupPlugin> {
    let plugin = DatabaseOperator::of_database(inventory.group(id))?.backup_plugin.as_ref()?;
    (plugin.store_of)(inventory.definition(id)?.resource.as_ref()?)?;
    Some(plugin)
}

/// Returns the labels that the pods of a plugin have in its chart, and in its manifest.
fn plugin_labels(plugin: &BackupPlugin) -> [Requirement; 2] {
    [Requirement::equals(NAME, plugin.chart), Requirement::equals("app", plugin.service)]
}

fn plugin_pods(plugin: &BackupPlugin, inventory: &Inventory) -> Vec<PodId> {
    let with_label = |label| operator_pods(LabelSelector { requirements: vec![label] }, inventory);
    let mut found = plugin_labels(plugin).into_iter().map(with_label);
    found.find(|pods| !pods.is_empty()).unwrap_or_default()
}

pub(crate) fn one_of(key: &str, values: &[&str]) -> Requirement {
    let values = values.iter().map(|value| (*value).to_owned()).collect();
    Requirement { key: key.to_owned(), operator: Operator::In, values }
}

impl Inventory {
    fn linked(&self) -> &Dependencies {
        self.dependencies.get_or_init(|| Dependencies::of(self))
    }

    /// Returns the groups of a section that are proxies, or may be operators or storage systems.
    fn supporting_groups(&self, section: &Section) -> BTreeSet<GroupId> {
        let profiles =
            self.resources.profiles.iter().chain(crate::model::inventory::shipped_profiles());
        let operators: Vec<&LabelSelector> =
            profiles.filter_map(|profile| profile.failover_by.as_ref()).collect();
        let plugins: Vec<Requirement> = BackupPlugin::all().flat_map(plugin_labels).collect();
        let shared = section.pods.iter().filter(|pod| {
            let name = pod.label(NAME);
            serves_volumes(pod, self)
                || plugins.iter().any(|label| label.matches(&pod.labels))
                || operators.iter().any(|labels| labels.matches(&pod.labels))
                || DatabaseOperator::all().any(|operator| operator.app_names.contains(&name))
        });
        let proxies = section.groups().flat_map(|(id, _)| self.proxies_of(id));
        proxies.map(|id| self.pod(id)).chain(shared).map(|pod| pod.group).collect()
    }

    pub(crate) fn dependencies(&self) -> &[Dependency] {
        &self.linked().all
    }

    pub(crate) fn reliances(&self, database: GroupId) -> &[Reliance] {
        self.linked().of_database.get(&database).map_or(&[], Vec::as_slice)
    }

    /// Returns the indexes of the dependencies that the pods of a workload are a part of.
    pub(crate) fn dependencies_in(&self, workload: GroupId) -> impl Iterator<Item = usize> {
        let section = self.section_of(workload.0);
        // Linking costs as much as there are databases, and a watched cluster would repeat it after every change.
        let is_possible = self.sections.all.len() == 1
            || section
                .contents
                .supporting
                .get_or_init(|| self.supporting_groups(section))
                .contains(&workload);
        is_possible
            .then(|| self.linked().of_workload.get(&workload))
            .flatten()
            .into_iter()
            .flatten()
            .copied()
    }

    /// Returns the selector in `failoverBy` of a database's profile, if the cluster has no such pod.
    pub(crate) fn missing_failover_controller(&self, database: &Group) -> Option<LabelSelector> {
        let labels = database.profile()?.profile.failover_by.clone()?;
        if self.is_from_manifests() || !operator_pods(labels.clone(), self).is_empty() {
            return None;
        }
        Some(labels)
    }

    /// Returns the pods of a database's proxies and poolers.
    pub(crate) fn proxies_of(&self, id: GroupId) -> Vec<PodId> {
        let Some([database, role]) = self.proxy_labels(id) else {
            return Vec::new();
        };
        let labels = LabelSelector { requirements: vec![database] };
        let mut pods = self.pods_matching(&self.group(id).namespace, &labels);
        let member = self.group(id).members.first().map(|member| self.pod(*member));
        let is_of_chart = role.key == COMPONENT && self.group(id).api_group == "apps";
        pods.retain(|id| {
            let pod = self.pod(*id);
            // A release can have several charts, and a proxy belongs to that of its name.
            let is_same_chart = || member.is_some_and(|own| own.label(NAME) == pod.label(NAME));
            role.matches(&pod.labels)
                && self.group(pod.group).database.is_none()
                && (!is_of_chart || is_same_chart())
        });
        pods
    }

    /// Returns the label that ties a proxy to a database, and the one that makes it a proxy.
    fn proxy_labels(&self, id: GroupId) -> Option<[Requirement; 2]> {
        let group = self.group(id);
        let engine = &group.database.as_ref()?.engine;
        let member = self.pod(*group.members.first()?);
        let shared = |key: &str| Some(Requirement::equals(key, member.labels.get(key)?));
        if let Some(selector) =
            DatabaseOperator::of_database(group).and_then(|own| own.pods.proxy_selector)
        {
            return selector(self, id, member);
        }
        match DatabaseOperator::of(&group.api_group).and_then(|own| own.proxies.as_ref()) {
            Some(labels) => Some([shared(labels.database)?, one_of(labels.role, labels.roles)]),
            None if engine == "redis" => {
                Some([shared("release")?, one_of("app", &["redis-ha-haproxy"])])
            }
            None => Some([shared(INSTANCE)?, one_of(COMPONENT, &PROXY_COMPONENTS)]),
        }
    }
}
