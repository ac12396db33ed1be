//! Elasticsearch and OpenSearch from their own charts, which install one release for each node group.

use serde_json::Value;

use super::pod_set::PodSet;
use super::release::DatabaseRelease;
use crate::model::inventory::objects::lenient::{list, text};
use crate::model::inventory::profile::VoterSet;
use crate::model::inventory::{Database, PodId, Quorum, SharedStr};

/// The environment variables that [`SearchNode`] is read from.
pub(super) const SETTINGS: [&str; 4] = ["cluster.name", "node.data", "node.master", "node.roles"];

/// The place of a container in a search cluster.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct SearchNode {
    pub(crate) cluster: SharedStr,
    is_master: bool,
    holds_data: bool,
}

impl SearchNode {
    /// Returns `None` unless the container names its cluster. By default, a node has every role.
    pub(crate) fn read(container: &Value) -> Option<Self> {
        let setting = |name: &str| {
            let mut variables = list(container, "/env").iter();
            variables.find(|variable| variable["name"] == name).map(|own| text(own, "/value"))
        };
        let cluster = setting("cluster.name").filter(|name| !name.is_empty())?;
        let has_role = |flag: &str, is_role: fn(&str) -> bool| match setting("node.roles") {
            Some(roles) => roles.split(',').map(str::trim).any(is_role),
            None => setting(flag) != Some("false"),
        };
        Some(Self {
            cluster: cluster.into(),
            is_master: has_role("node.master", |role| {
                ["cluster_manager", "master"].contains(&role)
            }),
            holds_data: has_role("node.data", |role| role.starts_with("data")),
        })
    }

    pub(crate) fn of<'s>(set: &PodSet<'s>, engine: &str) -> Option<&'s Self> {
        let is_search = ["elasticsearch", "opensearch"].contains(&engine);
        set.containers().iter().filter(|_| is_search).find_map(|own| own.search_node.as_ref())
    }

    /// Whether it votes or holds data, and does not only route requests.
    pub(crate) fn is_member(&self) -> bool {
        self.is_master || self.holds_data
    }

    pub(super) fn only_votes(&self) -> bool {
        self.is_master && !self.holds_data
    }
}

/// Requires a majority of the masters, and all data nodes but one, as under the operators.
pub(super) fn set_quorums(database: &mut Database, release: &DatabaseRelease<'_>) {
    let node_group = |name: &str, has_role: fn(&SearchNode) -> bool, quorum: fn(u32) -> Quorum| {
        let workloads = release.workloads.iter().filter(|workload| {
            SearchNode::of(&workload.set, &release.engine).is_some_and(has_role)
        });
        let size = workloads.clone().map(|workload| workload.size).fold(0, u32::saturating_add);
        let mut members: Vec<PodId> =
            workloads.flat_map(|workload| workload.set.members()).map(|(id, _)| id).collect();
        members.sort_unstable();
        (size > 0).then(|| VoterSet {
            name: name.to_owned(),
            members,
            domains: Vec::new(),
            size,
            quorum: quorum(size),
        })
    };
    if release.profile.is_some() || release.size < 2 {
        return;
    }
    let masters = node_group("masters", |node| node.is_master, Quorum::Majority);
    let all_but_one = |size: u32| Quorum::AtLeast(size.saturating_sub(1).max(1));
    let data = node_group("data nodes", |node| node.holds_data, all_but_one);
    let groups: Vec<VoterSet> = masters.into_iter().chain(data).collect();
    if let Some(needs) = groups.iter().map(|group| group.quorum.needs()).max() {
        database.quorum = Quorum::AtLeast(needs);
        database.replication.node_groups = groups;
    }
}
