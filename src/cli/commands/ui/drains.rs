//! The page that says which nodes may be drained, by the check of `risks --may-drain`.

use serde_json::{Value, json};

use super::databases::leaders;
use super::params::{PAGE_SIZE, Params};
use super::source::Snapshot;
use crate::model::inventory::{Inventory, NodeId};
use crate::risk::{DrainCheck, Drains, Safety};

pub(super) fn page(snapshot: &Snapshot, params: &Params) -> Value {
    let inventory = &*snapshot.view.inventory;
    let mut gaps: Vec<&str> = inventory.unreadable().iter().map(String::as_str).collect();
    gaps.extend(inventory.budgets_unavailable());
    if inventory.assumed() {
        gaps.push("manifests do not say where pods run");
    }
    let is_complete = gaps.is_empty() && snapshot.problems.is_empty();
    let drains = Drains::new(inventory, &snapshot.view.policies, snapshot.now);
    let found = inventory.nodes().filter(|(_, node)| params.finds(&[&node.name, &node.zone]));
    let mut nodes: Vec<(Safety, NodeId, DrainCheck)> = Vec::new();
    for (id, _) in found {
        let check = drains.may_drain(&[id]);
        let safety = check.safety(inventory);
        nodes.push((if is_complete { safety } else { safety.min(Safety::Unknown) }, id, check));
    }
    // The nodes that hold a drain up come first.
    nodes.sort_by_key(|(safety, ..)| *safety);

    let describe = |(safety, id, check): &(Safety, NodeId, DrainCheck)| {
        let node = inventory.node(*id);
        let obstacles =
            check.obstacles.iter().map(|obstacle| obstacle.message.sentence(&snapshot.destination));
        let outages = check.outages.iter().map(|outage| outage.describe(inventory));
        let down = check.down_already.iter().map(|name| format!("{name} is down already"));
        json!({
            "name": &*node.name, "zone": &*node.zone, "result": format!("{safety:?}"),
            "members": members_on(*id, inventory),
            "causes": obstacles.chain(outages).collect::<Vec<_>>(),
            "notes": check.notes.iter().cloned().chain(down).collect::<Vec<_>>(),
        })
    };
    json!({"list": params.page(&nodes, PAGE_SIZE, describe), "gaps": gaps})
}

fn members_on(node: NodeId, inventory: &Inventory) -> Vec<Value> {
    let mut members = Vec::new();
    for id in &inventory.node(node).pods {
        let pod = inventory.pod(*id);
        let group = inventory.group(pod.group);
        if group.database.is_some() && group.members.contains(id) {
            let name = format!("{}/{}", pod.namespace, pod.name);
            members.push(json!({"name": name, "primary": leaders(group).contains(id)}));
        }
    }
    members
}
