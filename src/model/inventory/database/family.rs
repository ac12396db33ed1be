//! The interface through which an operator's databases are detected and read.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::evidence::Evidence;
use super::supported::SupportedVersions;
use super::{replicas, reset_stale_primary};
use crate::base::object::Object;
use crate::model::inventory::backups::external::add_to_operators;
use crate::model::inventory::cache::kinds::Kind;
use crate::model::inventory::cache::unlistable::assume_worst_case;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::objects::workload::{ANNOTATION_PREFIX, controller};
use crate::model::inventory::{
    Database, DatabaseIdentity, Group, Labels, LogArchive, Pod, PodId, is_scratch_name,
    is_scratch_resource,
};
use crate::operators::DatabaseOperator;

/// Support for the databases of one operator.
pub(crate) struct Family {
    /// API group and kind of the custom resource that represents a database.
    pub(crate) resource: Kind,
    /// Supported API and operator versions.
    pub(crate) supported: SupportedVersions,
    /// Returns the name of the resource that a pod is a member of, or `None` for any other pod,
    /// such as a proxy or a backup. The world is needed to distinguish operators that use the same
    /// pod labels.
    pub(crate) member_of: for<'p> fn(&World<'_>, &'p Pod) -> Option<&'p str>,
    /// Returns the desired number of members.
    pub(crate) size: fn(&Value) -> Option<u32>,
    /// How to split a resource into units, if it can have more than one.
    pub(crate) units: Option<Units>,
    /// Computes the state of the database.
    pub(crate) database: fn(&Evidence<'_>) -> Database,
    /// Returns the pods that the operator would create, including non-members.
    pub(crate) expand: fn(&Object) -> Vec<Pod>,
}

/// Splits a resource into units, each with its own primary and quorum.
pub(crate) struct Units {
    /// Returns the name and desired size of each unit.
    pub(crate) desired: fn(&Value) -> Vec<(String, u32)>,
    /// Returns the unit that a member belongs to.
    pub(crate) unit_of: fn(&Pod) -> String,
}

/// Namespace, resource name and unit.
type UnitKey<'k> = (&'k str, &'k str, String);

impl Family {
    pub(super) fn all() -> impl Iterator<Item = &'static Self> {
        DatabaseOperator::all().map(|operator| &operator.family)
    }

    pub(super) fn groups(&self, world: &World<'_>, pods: &[Pod]) -> Vec<Group> {
        let mut found = BTreeMap::<UnitKey<'_>, Vec<PodId>>::new();
        for object in self.resources(world) {
            for unit in self.units(object) {
                let name = &object.reference().name;
                found.insert((namespace(object), name, unit), Vec::new());
            }
        }
        for (id, pod) in world.ids().zip(pods) {
            if let Some((ns, name)) = self.database_of(world, pod) {
                let unit = self.units.as_ref().map(|units| (units.unit_of)(pod));
                let key = (ns, name, unit.unwrap_or_default());
                found.entry(key).or_default().push(PodId(id));
            }
        }
        let found = found.into_iter();
        found.map(|(key, members)| self.group(world, pods, key, members)).collect()
    }

    /// Returns the family's resources, excluding those controlled by another database resource.
    pub(in crate::model::inventory) fn resources<'w>(
        &self,
        world: &World<'w>,
    ) -> impl Iterator<Item = &'w Object> {
        world.in_scope(self.resource).filter(|it| !is_child(it))
    }

    /// Returns the pods that the operator would create. If a database has recorded members, none
    /// are assumed for it, because the operator generates their names and owners.
    pub(crate) fn assumed(&self, world: &World<'_>, recorded: &[Pod]) -> Vec<Pod> {
        let recorded = recorded.iter().filter_map(|pod| self.database_of(world, pod));
        let recorded: BTreeSet<(&str, &str)> = recorded.collect();
        let expanded = self.resources(world).flat_map(|resource| {
            let is_limited = resource.at(&["spec"]).is_some_and(has_memory_limit);
            let pods = (self.expand)(resource).into_iter();
            pods.map(move |pod| pod.with_memory_limits(is_limited))
        });
        let missing = |pod: &Pod| {
            let database = self.database_of(world, pod);
            database.is_none_or(|database| !recorded.contains(&database))
        };
        expanded.filter(missing).collect()
    }

    /// Returns the namespace and name of the resource that a pod is a member of.
    fn database_of<'p>(&self, world: &World<'_>, pod: &'p Pod) -> Option<(&'p str, &'p str)> {
        Some((&pod.namespace, (self.member_of)(world, pod)?))
    }

    /// Returns the unit names of a resource, or one empty name if it is a single database.
    fn units(&self, object: &Object) -> Vec<String> {
        let Some(units) = &self.units else {
            return vec![String::new()];
        };
        let desired = (units.desired)(object.value()).into_iter();
        desired.map(|(unit, _)| unit).collect()
    }

    /// Returns the desired number of members of a unit.
    fn size(&self, resource: &Value, unit: &str) -> Option<u32> {
        let Some(units) = &self.units else {
            return (self.size)(resource);
        };
        let desired = (units.desired)(resource).into_iter();
        let sizes = desired.filter_map(|(name, size)| (name == unit).then_some(size));
        sizes.max()
    }

    fn group(
        &self,
        world: &World<'_>,
        pods: &[Pod],
        (ns, name, unit): UnitKey<'_>,
        members: Vec<PodId>,
    ) -> Group {
        let resource = world.find(self.resource, ns, name);
        let desired = resource.and_then(|it| self.size(it.value(), &unit));
        let evidence = Evidence {
            size: desired.unwrap_or_else(|| replicas(world, pods, &members)),
            world,
            pods,
            namespace: ns,
            name,
            unit: &unit,
            resource,
            members,
        };
        world.unlistable_lookups.take();
        let mut database = (self.database)(&evidence);
        if resource.is_none() {
            let reason = "its custom resource is not in the inventory";
            database.backup_facts.log = LogArchive::unknown(reason);
            database.backup_facts.may_have_more(Some(reason.to_owned()));
        }
        if let Some(reason) = world.unlistable_lookups.take() {
            assume_worst_case(&mut database, &reason);
        } else {
            add_to_operators(&evidence, &mut database);
        }
        self.supported.check(&evidence, &mut database);
        let is_healthy = |id: PodId| pods.get(id.position()).is_some_and(|pod| pod.healthy);
        reset_stale_primary(&mut database, is_healthy);
        Group {
            kind: self.resource.name().into(),
            api_group: self.resource.group().into(),
            namespace: ns.into(),
            name: name.into(),
            size: evidence.size,
            database: Some(Box::new(database)),
            identity: resource.and_then(DatabaseIdentity::of).map(Box::new),
            labels: Labels::merged([], resource, "/metadata/labels", ""),
            annotations: Labels::merged([], resource, "/metadata/annotations", ANNOTATION_PREFIX),
            login: resource.and_then(crate::operators::LoginNames::of).map(Box::new),
            is_scratch: is_scratch(&evidence),
            members: evidence.members,
            unit: unit.into(),
        }
    }
}

/// Whether a drill has created the database. While its pods shut down, only the name is left to show that.
fn is_scratch(evidence: &Evidence<'_>) -> bool {
    if let Some(resource) = evidence.resource {
        return is_scratch_resource(resource);
    }
    let is_terminating =
        |id: &PodId| evidence.pods.get(id.position()).is_some_and(Pod::is_terminating);
    is_scratch_name(evidence.name) && evidence.members.iter().all(is_terminating)
}

/// Whether `object` is controlled by another database resource.
fn is_child(object: &Object) -> bool {
    let Some(parent) = controller(object) else {
        return false;
    };
    let mut families = Family::all();
    families.any(|family| parent.resource() == family.resource)
}

/// Whether a part of a custom resource sets a memory limit anywhere. Which containers it applies to
/// depends on the operator, so it is assumed to apply to all.
fn has_memory_limit(value: &serde_json::Value) -> bool {
    let fields = value.as_object().into_iter().flat_map(|it| it.values());
    let mut children = fields.chain(value.as_array().into_iter().flatten());
    !value["limits"]["memory"].is_null() || children.any(has_memory_limit)
}
