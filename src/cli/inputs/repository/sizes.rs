//! Refuses manifests that declare more members than can be assumed.

use anyhow::ensure;
use serde_json::Value;

use crate::cli::inputs::manifest::Manifest;
use crate::gate::is_deployer;
use crate::guard::deletion::may_hold_data;
use crate::model::inventory::{Inventory, MAX_EXPANDED_PODS, Origin};

const MAX_MEMBERS_IN_ALL: u64 = 100_000;

/// The fields in which operators and charts take a number of members.
const SIZE_FIELDS: [&str; 14] = [
    "clusterSize",
    "count",
    "instances",
    "members",
    "nodes",
    "numberOfInstances",
    "replicaCount",
    "replicas",
    "replicasCount",
    "serverInstances",
    "servers",
    "shards",
    "shardsCount",
    "size",
];

/// Parts of a spec in which those names mean something else.
const OTHER_SECTIONS: [&str; 8] = [
    "backup",
    "backups",
    "config",
    "configuration",
    "persistence",
    "storage",
    "template",
    "volume",
];

fn members(value: &Value) -> u64 {
    let fields = value
        .as_object()
        .into_iter()
        .flatten()
        .filter(|(key, _)| !OTHER_SECTIONS.contains(&key.as_str()));
    fields
        .map(|(key, field)| {
            field
                .as_u64()
                .filter(|_| SIZE_FIELDS.contains(&key.as_str()))
                .unwrap_or_else(|| members(field))
        })
        .chain(value.as_array().into_iter().flatten().map(members))
        .fold(0, u64::saturating_add)
}

/// Takes the manifests of one cluster. An object with a status is from a snapshot, which has its real pods.
pub(crate) fn require_sensible(manifests: &[Manifest]) -> anyhow::Result<()> {
    let limit = u64::from(MAX_EXPANDED_PODS);
    let mut total = 0;
    for Manifest { object, file, line, .. } in manifests {
        if object.value().get("status").is_some() || !may_hold_data(object) && !is_deployer(object)
        {
            continue;
        }
        let count = members(&object.value()["spec"]);
        let is_database = || {
            let alone = Inventory::from_objects(std::slice::from_ref(object), Origin::Manifests);
            let recognized = alone
                .groups()
                .filter(|(_, group)| group.database.is_some())
                .map(|(_, group)| group.size);
            let mut sizes = recognized
                .chain(alone.declared().iter().filter_map(|declared| declared.size.value));
            sizes.any(|size| size >= MAX_EXPANDED_PODS)
                || !is_deployer(object) && object.reference().group != "apps"
        };
        ensure!(
            count <= limit || !is_database(),
            "{file}:{line}: {} declares {count} members, and the limit for one database is {limit}",
            object.reference()
        );
        total += count.min(limit);
        ensure!(
            total <= MAX_MEMBERS_IN_ALL,
            "{file}:{line}: the manifests up to here declare {total} members, and the limit for one cluster is {MAX_MEMBERS_IN_ALL}"
        );
    }
    Ok(())
}
