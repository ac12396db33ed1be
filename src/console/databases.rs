//! The page of databases, and the drawing of a database or workload.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::params::Params;
use super::source::Snapshot;
use crate::inventory::{Group, GroupId, Inventory, PodId, Writer};
use crate::policy::Freshness;
use crate::report::databases::report::DatabaseReport;
use crate::report::freshness::default_rule;
use crate::report::freshness::report::DatabaseBackups;
use crate::report::runs::coverage::Coverage;

const PAGE_SIZE: usize = 24;
const MAX_DRAWN_MEMBERS: usize = 24;

/// The pods that a chaos object can hit, and those of its worst case.
#[derive(Clone, Copy, Default)]
pub(super) struct Marks<'a> {
    /// Ascending.
    pub(super) candidates: &'a [PodId],
    pub(super) worst: &'a [PodId],
}

/// Describes a group, with its members by zone.
pub(super) fn drawing(group: &Group, inventory: &Inventory, marks: Marks<'_>) -> Value {
    let leaders = match group.database.as_ref().map(|it| &it.writer) {
        Some(Writer::Known(leaders)) => leaders.as_slice(),
        Some(Writer::Any { .. } | Writer::Untold { .. }) | None => &[],
    };
    let mut members = group.members.clone();
    members.sort_by_key(|id| {
        (
            !marks.worst.contains(id),
            !leaders.contains(id),
            inventory.pod(*id).healthy,
        )
    });
    members.truncate(MAX_DRAWN_MEMBERS);
    members.sort_unstable();
    let mut zones = BTreeMap::<&str, Vec<Value>>::new();
    for id in &members {
        let pod = inventory.pod(*id);
        let zone = pod.node.map_or("", |it| &inventory.node(it).zone);
        zones.entry(zone).or_default().push(json!({
            "name": &*pod.name, "node": &*pod.node_name, "healthy": pod.healthy, "leader": leaders.contains(id),
            "candidate": marks.candidates.binary_search(id).is_ok(), "worst": marks.worst.contains(id),
        }));
    }
    let zones = zones
        .into_iter()
        .map(|(name, members)| json!({"name": name, "members": members}));
    json!({
        "kind": &*group.kind, "namespace": &*group.namespace, "name": &*group.name, "unit": &*group.unit,
        "size": group.size, "healthy": healthy(group, inventory), "hidden": group.members.len() - members.len(),
        "zones": zones.collect::<Vec<_>>(), "database": DatabaseReport::new(group, inventory),
    })
}

fn healthy(group: &Group, inventory: &Inventory) -> u32 {
    group
        .members
        .iter()
        .map(|id| u32::from(inventory.pod(*id).healthy))
        .sum()
}

pub(super) fn is_degraded(group: &Group, inventory: &Inventory) -> bool {
    let database = group.database.as_ref().filter(|it| !it.paused);
    database.is_some_and(|it| it.unhealthy.is_some() || healthy(group, inventory) < group.size)
}

pub(super) fn all(inventory: &Inventory) -> impl Iterator<Item = (GroupId, &Group)> {
    inventory
        .groups()
        .filter(|(_, it)| it.database.is_some() && !it.is_scratch)
}

pub(super) fn page(snapshot: &Snapshot, params: &Params) -> Value {
    let inventory = &*snapshot.view.inventory;
    let coverage = Coverage::new(
        snapshot.records.history().into_iter().map(|it| it.0),
        inventory,
    );
    let backups = |group| {
        Freshness::of(inventory, group, snapshot.now)
            .map(|it| DatabaseBackups::new(it, default_rule()))
    };
    let mut shown: Vec<(GroupId, &Group)> = all(inventory).collect();
    shown.retain(|(id, group)| {
        let engine = group.database.as_ref().map_or("", |it| &it.engine);
        params.finds(&[&group.namespace, &group.name, &group.kind, engine])
            && match params.get("show") {
                "degraded" => is_degraded(group, inventory),
                "untested" => coverage.runs(*id).is_empty(),
                "backup" => backups(group).is_some_and(|it| it.has_problems()),
                _ => true,
            }
    });
    shown.sort_by_cached_key(|(_, it)| (!is_degraded(it, inventory), &it.namespace, &it.name));
    let policies = snapshot.view.policies.policies();
    json!({"list": params.page(&shown, PAGE_SIZE, |(id, group)| json!({
        "drawing": drawing(group, inventory, Marks::default()),
        "backups": backups(group),
        "faults": coverage.last_results(*id, inventory),
        "protected": policies.iter().any(|it| it.protects.covers(group, &[], inventory)),
    }))})
}
