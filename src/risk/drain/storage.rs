//! Says whether a drain takes the storage of a database, wherever its members run.

use std::collections::{BTreeMap, BTreeSet};

use super::{DrainCheck, Drains};
use crate::model::assessment::Assessment;
use crate::model::inventory::{ACCEPT_RISK, DependencyRole, GroupId, Inventory, NodeId, PodId};
use crate::risk::{Reason, acceptance};

/// Returns, for each node, the databases whose storage has a part on it.
pub(super) fn databases_by_node(inventory: &Inventory) -> BTreeMap<NodeId, BTreeSet<GroupId>> {
    let mut by_node = BTreeMap::<NodeId, BTreeSet<GroupId>>::new();
    let dependencies = inventory.dependencies().iter();

    for storage in dependencies.filter(|dependency| dependency.role == DependencyRole::Storage) {
        for node in storage.parts.iter().flat_map(|part| part.nodes(inventory)) {
            by_node.entry(node).or_default().extend(&storage.databases);
        }
    }
    by_node
}

impl Drains<'_> {
    pub(super) fn check_storage(&self, nodes: &[NodeId], check: &mut DrainCheck) {
        let inventory = self.inventory;
        let reason = Reason::NodeLossTakesStorage;
        let databases: BTreeSet<GroupId> =
            nodes.iter().filter_map(|node| self.stored_on.get(node)).flatten().copied().collect();

        for id in databases {
            let group = inventory.group(id);
            let mut evicted: Vec<PodId> = group.members.clone();
            evicted.retain(|member| {
                inventory.pod(*member).node.is_some_and(|node| nodes.contains(&node))
            });

            let loss = Assessment::of(inventory, group, self.now).and_then(|database| {
                database.storage_loss(&evicted, |part| {
                    part.nodes(inventory).any(|node| nodes.contains(&node))
                })
            });
            let Some(loss) = loss else { continue };

            let harm = format!("the drain takes {}, without which {group} stops", loss.describe());
            if loss.may_pass() {
                check.block(format!("{harm}; wait for its other copies, or repair them"), true);
            } else if acceptance::is_accepted(inventory, id, reason, self.now) {
                let extent = format!("is down until {} is back", loss.storage.name);
                check.outages.push(super::Outage {
                    group: id,
                    extent,
                    is_bare: false,
                    is_proxy: false,
                });
            } else {
                let accept = format!("`{ACCEPT_RISK}{}: YYYY-MM-DD REASON`", reason.name());
                let remedy = loss.storage.remedy;
                check.block(
                    format!(
                        "{harm}; {remedy}, or accept the downtime with the annotation {accept}"
                    ),
                    false,
                );
            }
        }
    }
}
