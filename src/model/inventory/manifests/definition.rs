//! The objects in which a user has configured a database.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::base::object::Object;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::objects::lenient::text;
use crate::model::inventory::objects::owners::{OwnerFacts, owners};
use crate::model::inventory::{Group, GroupId, Inventory, Kind, Origin, Owner, Pod, PodAdmission};
use crate::operators::{BackupPlugin, DatabaseOperator};

/// Start of the annotations that accept a risk. The rest is the reason of the finding.
pub(crate) const ACCEPT_RISK: &str = "firebreak.dev/accept-risk.";

/// The configuration of a database, or of a StatefulSet that may be one.
#[derive(Debug, Clone, Default)]
pub(crate) struct Definition {
    /// The custom resource of its operator.
    pub(crate) resource: Option<Arc<Object>>,
    /// Other objects that say where its backups are stored.
    pub(crate) backup_objects: Vec<Arc<Object>>,
    /// The objects that `undelete` creates again with it, such as its poolers and schedules.
    pub(crate) companions: Vec<Arc<Object>>,
    /// Values of the [`ACCEPT_RISK`] annotations of its resource and workloads, by reason.
    pub(crate) accepted_risks: BTreeMap<String, String>,
    /// Whether its workload leaves pods as they are when its template changes.
    pub(crate) is_rolled_by_hand: bool,
    /// Whether it is a Deployment whose update starts a new pod before the old one has stopped.
    pub(crate) overlaps_pods: bool,
    /// The topology keys of the required anti-affinities in that template, which its pods may lack yet.
    pub(crate) template_keys: Vec<String>,
    pub(crate) pod_admission: PodAdmission,
}

pub(in crate::model::inventory) fn definitions(
    world: &World<'_>,
    pods: &[Pod],
    groups: &[Group],
    facts: &OwnerFacts,
) -> BTreeMap<GroupId, Definition> {
    world
        .ids()
        .map(GroupId)
        .zip(groups)
        .filter(|(id, group)| {
            group.database.is_some() || group.kind == "StatefulSet" || facts.runs_engine(*id)
        })
        .map(|(id, group)| (id, Definition::of(world, pods, group)))
        .collect()
}

pub(in crate::model::inventory) fn backup_settings(world: &World<'_>) -> Vec<Arc<Object>> {
    let mut all = Vec::new();
    for operator in DatabaseOperator::all() {
        for kind in operator.backup_setting_kinds() {
            let stored =
                world.store.objects.get(kind.group()).and_then(|kinds| kinds.get(kind.name()));
            // A kind that can schedule backups may also stand for a single one.
            let is_setting = |object: &&Arc<Object>| {
                BackupPlugin::is_store(kind.name()) || object.at(&["spec", "schedule"]).is_some()
            };
            all.extend(world.scope.entries(stored).filter(is_setting).cloned());
        }
    }
    all
}

fn companions(world: &World<'_>, group: &Group) -> Vec<Arc<Object>> {
    let Some(operator) = DatabaseOperator::of_database(group) else { return Vec::new() };
    let Some(companions) = operator.undelete.as_ref().and_then(|own| own.companions.as_ref())
    else {
        return Vec::new();
    };
    let of_kind = |kind: &&'static str| {
        world.shared_objects(Kind::new(operator.group, kind), &group.namespace)
    };
    let all = companions.kinds.iter().filter_map(of_kind).flat_map(BTreeMap::values);
    all.filter(|object| group.name == text(object.value(), companions.database)).cloned().collect()
}

impl Definition {
    fn of(world: &World<'_>, pods: &[Pod], group: &Group) -> Self {
        let of_kind = world
            .store
            .objects
            .get(group.api_group.as_str())
            .and_then(|kinds| kinds.get(group.kind.as_str()));
        let resource = of_kind
            .and_then(|namespaces| namespaces.get(&group.namespace))
            .and_then(|objects| objects.get(&group.name))
            .filter(|object| object.reference().group.contains('.'));
        let backup_objects = match (resource, DatabaseOperator::of_database(group)) {
            (Some(resource), Some(operator)) => {
                (operator.data.backup_objects)(world, group, resource)
            }
            _ => Vec::new(),
        };
        // It comes last, so its annotations replace those that an operator has copied.
        let own = Owner {
            api_group: group.api_group.clone(),
            kind: group.kind.clone(),
            name: group.name.clone(),
        };
        let accepted_risks = group
            .members
            .iter()
            .filter_map(|member| pods.get(member.position()))
            .flat_map(|pod| owners(world, pod))
            .chain([&own])
            .filter_map(|owner| world.workload(&group.namespace, owner))
            .flat_map(|workload| workload.annotations.iter())
            .filter_map(|(key, value)| {
                Some((key.strip_prefix(ACCEPT_RISK)?.to_owned(), value.to_owned()))
            })
            .collect();
        let first = group.members.first().and_then(|member| pods.get(member.position()));
        let workload =
            first.and_then(|pod| world.workload(&group.namespace, pod.owner.as_deref()?));
        let template = workload.and_then(|workload| workload.template.as_deref());
        let rules = template.into_iter().flat_map(|template| template.spread.iter());
        let binding = rules
            .filter(|rule| rule.is_anti_affinity && first.is_some_and(|pod| rule.selects(pod)));
        Self {
            resource: resource.cloned(),
            backup_objects,
            companions: companions(world, group),
            accepted_risks,
            is_rolled_by_hand: workload.is_some_and(|workload| workload.is_rolled_by_hand),
            // A cluster has the default filled in, but the snapshots of earlier releases left it out.
            overlaps_pods: group.kind == "Deployment"
                && workload.is_some_and(|workload| {
                    workload.overlaps_pods.unwrap_or(world.origin == Origin::Manifests)
                }),
            template_keys: binding.map(|rule| rule.topology_key.clone()).collect(),
            pod_admission: PodAdmission::of(world, &group.namespace),
        }
    }
}

impl Inventory {
    pub(crate) fn definition(&self, id: GroupId) -> Option<&Definition> {
        self.contents_of(id).definitions.get(&id)
    }

    /// Returns the stores and the schedules of backups in a namespace, whether or not a database uses them.
    pub(crate) fn backup_settings_in<'i>(
        &'i self,
        name: &'i str,
    ) -> impl Iterator<Item = &'i Arc<Object>> {
        self.contents_in(name)
            .backup_settings
            .iter()
            .filter(move |object| namespace(object) == name)
    }
}
