//! Workloads without pods: scaled to zero, or about to start. A fault that waits for pods will hit
//! theirs once they exist.

use std::collections::BTreeSet;

use super::workload::{INTERMEDIATE_KINDS, Workload};
use crate::chaos::{PodQuery, Selection};
use crate::model::inventory::cache::intern::{Labels, SharedStr};
use crate::model::inventory::cache::kinds::{self, Kind};
use crate::model::inventory::cache::world::World;
use crate::model::inventory::{Group, GroupId, Inventory, Owner, Pod};

/// Workload kinds that form a group when they have pods.
const KINDS: [Kind; 6] = [
    kinds::DAEMON_SET,
    kinds::DEPLOYMENT,
    kinds::REPLICATION_CONTROLLER,
    kinds::REPLICA_SET,
    kinds::ROLLOUT,
    kinds::STATEFUL_SET,
];

/// A workload or a database without pods.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct EmptyWorkload {
    /// The group that its pods would belong to.
    pub(crate) group: Group,
    /// Labels of its pod template, or `None` if unknown.
    pub(crate) labels: Option<Labels>,
    /// Annotations of its pod template, if known.
    pub(crate) annotations: Labels,
}

impl EmptyWorkload {
    /// Takes the pod labels and annotations from the workload's template, if the workload exists.
    fn new(group: Group, workload: Option<&Workload>) -> Self {
        let template = workload.and_then(|it| it.template.as_ref());
        Self {
            group,
            labels: template.map(|it| it.labels.clone()),
            annotations: template.map(|it| it.annotations.clone()).unwrap_or_default(),
        }
    }

    /// Whether pods created from its template would match a query. Unknown labels and annotations
    /// count as empty.
    fn matches(&self, query: &PodQuery) -> bool {
        let unlabelled = Labels::default();
        let group = &self.group;
        let labels = self.labels.as_ref().unwrap_or(&unlabelled);
        let is_kind = |kind: &String| group.kind.eq_ignore_ascii_case(kind);
        let is_listed = |names: &Vec<String>| names.iter().any(|it| group.name == *it);
        let owner = query.owner.as_ref();
        query.labels.matches(labels)
            && !query.except.iter().any(|it| it.matches(labels))
            && query.annotations.matches(&self.annotations)
            && owner.is_none_or(|it| is_kind(&it.kind) && it.names.as_ref().is_none_or(is_listed))
            && !query.not_owned_by.iter().any(|it| group.kind.as_str() == it)
    }
}

/// Returns the group that a workload's pods would belong to.
fn group(kind: Kind, workload: &Workload) -> Group {
    Group {
        kind: kind.name().into(),
        api_group: kind.group().into(),
        namespace: workload.namespace.clone(),
        name: workload.name.clone(),
        ..Group::default()
    }
}

impl From<&Group> for Owner {
    /// Returns the owner of the pods in a workload's group.
    fn from(group: &Group) -> Self {
        Self {
            api_group: group.api_group.clone(),
            kind: group.kind.clone(),
            name: group.name.clone(),
        }
    }
}

/// Returns the databases without members: paused, or scaled to zero. Their future pod labels are
/// known only if there is a pod template; operators do not declare them in advance.
pub(crate) fn databases(world: &World<'_>, groups: &[Group]) -> Vec<(GroupId, EmptyWorkload)> {
    let all = world.ids().map(GroupId).zip(groups);
    let empty = all.filter(|(_, it)| it.database.is_some() && it.members.is_empty());
    let described = |group: &Group| {
        let workload = world.workload(&group.namespace, &Owner::from(group));
        EmptyWorkload::new(group.clone(), workload)
    };
    empty.map(|(id, group)| (id, described(group))).collect()
}

/// Returns the workloads without pods. `groups` are the groups of `pods`, in inventory order.
pub(in crate::model::inventory) fn workloads(
    world: &World<'_>,
    pods: &[Pod],
    groups: &[Group],
) -> Vec<EmptyWorkload> {
    let databases = groups.iter().filter(|it| it.database.is_some());
    let members = databases.flat_map(|it| &it.members);
    let members = members.filter_map(|id| pods.get(id.position()));
    let owners = members.filter_map(|pod| Some((&pod.namespace, pod.owner.as_deref()?)));
    let owners: BTreeSet<(&SharedStr, &Owner)> = owners.collect();
    let has_pods = |empty: &EmptyWorkload| {
        let Group { namespace, kind, name, api_group, .. } = &empty.group;
        let key = [namespace, kind, name, api_group];
        let order = |it: &Group| [&it.namespace, &it.kind, &it.name, &it.api_group].cmp(&key);
        let owner = Owner::from(&empty.group);
        groups.binary_search_by(order).is_ok() || owners.contains(&(namespace, &owner))
    };
    let mut found = Vec::new();
    for kind in KINDS {
        // An intermediate owner, such as a Deployment's ReplicaSet, is not a workload itself.
        let is_intermediate = INTERMEDIATE_KINDS.contains(&kind.name());
        let all = world.workloads(kind);
        let all = all.filter(|it| !is_intermediate || it.controller.is_none());
        let all = all.map(|it| EmptyWorkload::new(group(kind, it), Some(it)));
        found.extend(all.filter(|it| !has_pods(it)));
    }
    found
}

impl Inventory {
    /// Returns the workloads without pods. Databases without pods are in [`Inventory::groups`].
    #[must_use]
    pub(crate) fn empty_workloads(&self) -> &[EmptyWorkload] {
        self.joined.empty.get_or_init(|| {
            let mut all: Vec<EmptyWorkload> =
                self.contents().flat_map(|contents| &contents.empty).cloned().collect();
            all.sort_by_key(|workload| {
                KINDS.iter().position(|kind| workload.group.kind == kind.name())
            });
            all
        })
    }

    /// Returns the databases without members, as they will be when they resume.
    #[must_use]
    pub(crate) fn paused_databases(&self) -> &[(GroupId, EmptyWorkload)] {
        self.join(&self.joined.paused, |contents| &contents.paused)
    }

    /// Whether a selection could match future pods of a database or workload that has none now.
    /// Only namespaces and names are compared, because the future labels are unknown.
    #[must_use]
    pub(crate) fn could_match(&self, selection: &Selection, group: &Group) -> bool {
        let mut queries = selection.queries.iter();
        queries.any(|it| self.query_could_match(it, group))
    }

    /// Whether a selection will match a workload's pods once it has any, given its current
    /// template.
    #[must_use]
    pub(crate) fn would_match(&self, selection: &Selection, workload: &EmptyWorkload) -> bool {
        let mut queries = selection.queries.iter();
        queries.any(|it| workload.matches(it) && self.query_could_match(it, &workload.group))
    }

    fn query_could_match(&self, query: &PodQuery, group: &Group) -> bool {
        let names = query.names.as_ref();
        let named = |all: &Vec<String>| all.iter().any(|it| it.starts_with(group.name.as_str()));
        // A workload without pods loses none when it is scaled.
        let scaled = query.owner.as_ref().is_some_and(|it| it.scaled.is_some());
        !scaled
            && names.is_none_or(named)
            && self.selects_namespace(&query.namespaces, &group.namespace)
    }
}
