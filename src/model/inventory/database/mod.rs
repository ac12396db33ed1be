//! Database detection: members, primary, quorum, health and backups.
//!
//! A family is the set of databases that one operator manages, and is defined in that operator's
//! directory. Other pods are matched by DatabaseProfiles, or else detected in `plain`.

// The interface that every family implements, and its inputs.
pub(crate) mod family;
pub(crate) mod supported;
pub(crate) mod evidence;
pub(crate) mod assumed;
pub(crate) mod replication;
mod membership;
pub(crate) mod topology;
pub(crate) mod patroni;

// Databases without an operator.
pub(super) mod plain;
pub(super) mod engine;
mod image;
mod container_summary;
pub(super) mod workload_role;
pub(super) mod role;
pub(super) mod pod_set;
mod sentinel;
mod search_cluster;
pub(super) mod release;
pub(super) mod stopped;

mod explain;
pub(super) mod tested;

use std::collections::BTreeMap;

use serde_json::Value;

pub(super) use super::backups::cron_job::BACKS_UP;
pub(super) use super::backups::dumps::note_dumped_hosts;
pub(super) use super::backups::volumes::VolumeCopies;
use super::cache::world::World;
use super::objects::lenient::count;
use super::objects::workload;
use super::{Database, Group, Owner, Pod, PodId, Writer, to_u32};
use crate::base::object::Object;
use crate::model::inventory::backups::restore_job;
use crate::operators::{DatabaseOperator, TypedField};
pub(super) use container_summary::ContainerSummary;
pub(crate) use engine::SafeUpgrades;
pub(crate) use engine::engines;
pub(crate) use engine::{EngineFacts, basename, by_image, chart_engine, default_ports};
pub(super) use engine::{SENTINEL, by_name, engine_assumptions};
pub(crate) use evidence::Evidence;
pub(crate) use explain::Sources;
pub(crate) use family::Family;
pub(crate) use image::{Image, Version};
pub(crate) use replication::{CommitWait, Replication, SYNCHRONOUS, SoleWriter};
pub(crate) use supported::parse_major_minor;
pub(crate) use supported::{SupportedVersions, VersionSource};

pub(crate) use role::ROLE_LABEL;
pub(super) use role::is_primary_label;

/// Custom resource kind and supported versions of one operator.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FamilyKind {
    /// API group.
    pub group: &'static str,
    /// Kind.
    pub kind: &'static str,
    /// Supported API versions.
    pub(crate) api: &'static [&'static str],
    /// Newest supported operator release, as major and minor version.
    pub(crate) newest: (u32, u32),
}

/// Returns the custom resource kinds of all supported operators.
pub fn families() -> impl Iterator<Item = FamilyKind> {
    Family::all().map(|family| FamilyKind {
        group: family.resource.group(),
        kind: family.resource.name(),
        api: family.supported.api,
        newest: family.supported.newest,
    })
}

/// Returns the fields that the operators read into structs, each with the API group of its operator and its kind.
pub fn typed_fields() -> impl Iterator<Item = (&'static str, &'static str, Vec<TypedField>)> {
    DatabaseOperator::all().flat_map(|operator| {
        (operator.typed_fields)().into_iter().map(|(kind, fields)| (operator.group, kind, fields))
    })
}

/// Returns all databases, in no particular order.
pub(super) fn groups(world: &World<'_>, pods: &[Pod]) -> Vec<Group> {
    let families = Family::all();
    let mut groups: Vec<Group> = families.flat_map(|it| it.groups(world, pods)).collect();
    let mut claimed = vec![false; pods.len()];
    for id in groups.iter().flat_map(|group| &group.members) {
        claimed[id.position()] = true;
    }
    for (claimed, pod) in claimed.iter_mut().zip(pods) {
        *claimed |= DatabaseOperator::all().any(|operator| (operator.pods.is_auxiliary)(pod));
    }
    groups.extend(plain::groups(world, pods, &claimed));
    groups.extend(stopped::groups(world, &groups));
    groups
}

/// Returns the pods that operators would create for the databases in `world`, in addition to the
/// recorded ones.
pub(crate) fn assumed(world: &World<'_>, recorded: &[Pod]) -> Vec<Pod> {
    let families = Family::all();
    let pods = families.flat_map(|family| family.assumed(world, recorded));
    let mut assumed: Vec<Pod> = pods.collect();
    assumed
        .extend(DatabaseOperator::by_group().flat_map(|operator| (operator.pods.assumed)(world)));
    assumed
}

/// Whether a Job is evidence of a database backup or restore, or left over from one.
pub(super) fn is_backup_or_restore_job(job: &Object) -> bool {
    DatabaseOperator::all().any(|operator| (operator.pods.needs_object)(job))
        || restore_job::is_restore_job(job)
}

/// Marks the primary as unknown if it is unhealthy while a standby is healthy. A failover may
/// already have happened, and the label or status that names the primary is only as fresh as its
/// last update.
fn reset_stale_primary(database: &mut Database, is_healthy: impl Fn(PodId) -> bool) {
    let Writer::Known(writers) = &database.writer else {
        return;
    };
    let any_healthy = |pods: &[PodId]| pods.iter().any(|id| is_healthy(*id));
    if !any_healthy(writers) && any_healthy(&database.standbys) {
        let probable = writers.first().copied();
        database.writer = Writer::Unknown { probable };
    }
}

/// Returns the total desired pod count of the workloads that own `members`.
pub(crate) fn replicas(world: &World<'_>, pods: &[Pod], members: &[PodId]) -> u32 {
    let mut owners = BTreeMap::<(&str, Option<&Owner>), usize>::new();
    for pod in members.iter().filter_map(|id| pods.get(id.position())) {
        *owners.entry((&pod.namespace, pod.owner.as_deref())).or_default() += 1;
    }
    let sizes = owners.into_iter().map(|((ns, owner), present)| {
        let desired = owner.map(|owner| workload::size(world, ns, owner, present));
        desired.unwrap_or(0).max(to_u32(present))
    });
    sizes.fold(0, u32::saturating_add)
}

/// Returns the ordinal of a pod for sorting. Pods without one come last.
pub(crate) fn ordinal(pod: &Pod) -> u32 {
    pod.ordinal().unwrap_or(u32::MAX)
}

/// Returns the pod count at `pointer`, or `default`, capped at the limit for assumed pods.
pub(crate) fn desired_pods(resource: &Value, pointer: &str, default: u32) -> u32 {
    count(resource, pointer).unwrap_or(default).min(super::manifests::expand::MAX_EXPANDED_PODS)
}
