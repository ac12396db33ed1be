//! Facts about the workloads behind groups: the custom resources that control a database, and the
//! StatefulSets that may be a database although nothing recognizes them.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::inventory::cache::world::World;
use crate::model::inventory::database::ContainerSummary;
use crate::model::inventory::database::workload_role::is_auxiliary;
use crate::model::inventory::profile::is_custom_group;
use crate::model::inventory::{Group, GroupId, Inventory, Owner, Pod, SharedStr};
use crate::operators::DatabaseOperator;

/// Maximum length of a chain of owners. Owner references can form a cycle.
const MAX_DEPTH: usize = 4;
/// Label or annotation with which a user declares what a workload is.
pub(crate) const DECLARATION: &str = "firebreak.dev/database";

#[derive(Debug, Clone, Default)]
pub(in crate::model::inventory) struct OwnerFacts {
    /// API group and kind of the custom resources above the members of each database.
    controllers: BTreeMap<GroupId, BTreeSet<(SharedStr, SharedStr)>>,
    unrecognized: BTreeSet<GroupId>,
    /// The Deployments with a PVC that run a store of which only the name is known.
    other_stores: BTreeSet<GroupId>,
    /// The engine of each workload that runs one without a PVC, and so is no database.
    without_volume: BTreeMap<GroupId, &'static str>,
    /// The databases whose workloads give each pod its own PVC.
    with_claim_templates: BTreeSet<GroupId>,
}

impl OwnerFacts {
    pub(crate) fn of(world: &World<'_>, pods: &[Pod], groups: &[Group]) -> Self {
        let mut facts = Self::default();
        for (id, group) in world.ids().map(GroupId).zip(groups) {
            let mut members = group.members.iter().filter_map(|pod| pods.get(pod.position()));
            if group.database.is_some() {
                let has_templates = |pod: &Pod| {
                    let workload = world.workload(&pod.namespace, &pod.workload());
                    workload.is_some_and(|workload| !workload.claims.is_empty())
                };
                if members.clone().any(has_templates) {
                    facts.with_claim_templates.insert(id);
                }
                let kinds = members
                    .flat_map(|pod| owners(world, pod))
                    .filter(|owner| is_custom_group(&owner.api_group))
                    .map(|owner| (owner.api_group.clone(), owner.kind.clone()));
                let mut kinds: BTreeSet<_> = kinds.collect();
                // A stopped database has no member that would lead to its resource.
                if group.members.is_empty()
                    && is_custom_group(&group.api_group)
                    && DatabaseOperator::of(&group.api_group).is_none()
                {
                    kinds.insert((group.api_group.clone(), group.kind.clone()));
                }
                facts.controllers.insert(id, kinds);
            } else if group.kind == "StatefulSet"
                && members.clone().any(|pod| has_claims(world, pod) && is_undeclared(world, pod))
            {
                facts.unrecognized.insert(id);
            } else if group.kind == "Deployment"
                && members.clone().any(|pod| runs_other_store(world, pod))
            {
                facts.other_stores.insert(id);
            } else if ["Deployment", "StatefulSet"].contains(&group.kind.as_str())
                && let Some(pod) = members.next().filter(|pod| pod.claims.is_empty())
                && let Some(engine) = pod.programs.iter().find_map(ContainerSummary::served_engine)
                && !has_claims(world, pod)
                && is_undeclared(world, pod)
            {
                facts.without_volume.insert(id, engine);
            }
        }
        facts
    }

    pub(in crate::model::inventory) fn runs_engine(&self, id: GroupId) -> bool {
        self.without_volume.contains_key(&id)
    }
}

pub(in crate::model::inventory) fn owners<'a>(
    world: &'a World<'_>,
    pod: &'a Pod,
) -> impl Iterator<Item = &'a Owner> {
    std::iter::successors(pod.owner.as_deref(), move |owner| {
        world.workload(&pod.namespace, owner)?.controller.as_deref()
    })
    .take(MAX_DEPTH)
}

fn has_claims(world: &World<'_>, pod: &Pod) -> bool {
    let workload = pod.owner.as_deref().and_then(|owner| world.workload(&pod.namespace, owner));
    !pod.claims.is_empty() || workload.is_some_and(|workload| !workload.claims.is_empty())
}

fn runs_other_store(world: &World<'_>, pod: &Pod) -> bool {
    !pod.claims.is_empty()
        && pod.programs.iter().any(ContainerSummary::serves_other_store)
        && is_undeclared(world, pod)
}

/// Whether neither the labels of a pod nor a built-in operator accounts for it.
fn is_undeclared(world: &World<'_>, pod: &Pod) -> bool {
    let workload = pod.owner.as_deref().and_then(|owner| world.workload(&pod.namespace, owner));
    let namespace = world.store.namespaces.get(&pod.namespace);
    let declarations = [
        pod.annotations.get(DECLARATION),
        pod.labels.get(DECLARATION),
        workload.and_then(|workload| workload.annotation_or_label(DECLARATION)),
        namespace.and_then(|namespace| {
            let annotation = namespace.annotations.get(DECLARATION);
            Some(annotation.or(namespace.labels.get(DECLARATION))?.as_str())
        }),
    ];
    !declarations.contains(&Some("none"))
        && !is_auxiliary(
            &["app.kubernetes.io/component", "app.kubernetes.io/name"].map(|key| pod.label(key)),
        )
        && owners(world, pod).all(|owner| DatabaseOperator::of(&owner.api_group).is_none())
}

impl Inventory {
    /// Returns the API group and kind of the custom resources that own the members of a database,
    /// and of the main one that its profile reads.
    pub(crate) fn controlling_kinds(&self, id: GroupId) -> impl Iterator<Item = (&str, &str)> {
        let owners = self.contents_of(id).owners.controllers.get(&id);
        let read =
            self.group(id).profile().into_iter().flat_map(|facts| facts.profile.kinds().take(1));
        owners
            .into_iter()
            .flatten()
            .map(|(group, kind)| (group.as_str(), kind.as_str()))
            .chain(read.map(|resource| (resource.group.as_str(), resource.kind.as_str())))
    }

    /// Whether a custom resource owns the members of a database, so that its operator would undo a
    /// change to their workload.
    pub(crate) fn is_operated(&self, id: GroupId) -> bool {
        self.contents_of(id).owners.controllers.get(&id).is_some_and(|kinds| !kinds.is_empty())
    }

    pub(in crate::model::inventory) fn has_claim_templates(&self, id: GroupId) -> bool {
        self.contents_of(id).owners.with_claim_templates.contains(&id)
    }

    /// Returns the engine that a workload runs without a PVC, and so without being a database.
    pub(crate) fn engine_without_volume(&self, id: GroupId) -> Option<&'static str> {
        self.contents_of(id).owners.without_volume.get(&id).copied()
    }

    /// Whether a group is a Deployment that keeps the data of a store which nothing recognizes.
    pub(crate) fn is_other_store(&self, id: GroupId) -> bool {
        self.contents_of(id).owners.other_stores.contains(&id)
    }

    /// Whether a group is a StatefulSet with volumes that is not known to be a database or to be none.
    pub(crate) fn is_unrecognized(&self, id: GroupId) -> bool {
        self.contents_of(id).owners.unrecognized.contains(&id)
    }
}
