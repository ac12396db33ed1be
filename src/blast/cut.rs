//! Network partitions between two sides, either of which may include the API server.

use std::collections::BTreeSet;

use super::draw::{Choice, Victims};
use super::helpers::labelled;
use super::isolation::{LED_BY_API_SERVER, leaderless};
use super::radius::FaultReach;
use crate::fault::Selection;
use crate::inventory::{GroupId, Inventory, PodId};

/// Labels that identify API server pods.
const API_SERVERS: &[(&str, &[&str])] =
    &[("component", &["kube-apiserver"]), ("apiserver", &["true"])];

/// Returns the victims of a partition whose second side is selected by `far`. Members that use the
/// API server for leader election are lost when cut off from it, even if no member of their
/// database is on the other side. API servers may be on both sides.
pub(super) fn cut_apart(
    (mut from, mut to): (Choice, Choice),
    far: &Selection,
    inventory: &Inventory,
    told: &mut FaultReach,
) -> Vec<Victims> {
    let servers = labelled(inventory, API_SERVERS);
    let holds = |side: &Choice| {
        let mut servers = servers.iter();
        servers.any(|pod| side.candidates.binary_search(&pod.0).is_ok())
    };
    let mut addresses = far.queries.iter().flat_map(|it| &it.addresses);
    let by_address = addresses.any(|it| inventory.leads_to_api_server(it));
    let (near_loses_it, far_loses_it) = (by_address || holds(&to), holds(&from));
    let mut victims = Vec::new();
    if near_loses_it {
        victims.extend(without_leader(&mut from, &to, inventory, told));
    }
    if far_loses_it {
        victims.extend(without_leader(&mut to, &from, inventory, told));
    }
    victims.push(Victims::Cut { from, to });
    victims
}

/// Removes from `side`, and returns, the members that are lost because they elect their leader
/// through an API server on the other side. If their database has members on that side too, the
/// partition itself accounts for the loss.
fn without_leader(
    side: &mut Choice,
    beyond: &Choice,
    inventory: &Inventory,
    told: &mut FaultReach,
) -> Option<Victims> {
    let group = |pod: &u32| inventory.pod(PodId(*pod)).group;
    let others: BTreeSet<GroupId> = beyond.candidates.iter().map(group).collect();
    let is_alone = |pod: &u32| !others.contains(&group(pod));
    let asks = |pod: &u32| {
        let group = inventory.group(group(pod));
        LED_BY_API_SERVER.contains(&group.api_group.as_str())
    };
    let mut all = side.candidates.iter().copied();
    let member = all.find(|pod| is_alone(pod) && asks(pod))?;
    told.cuts
        .push(leaderless(&inventory.pod(PodId(member)).name));
    // If only some candidates are drawn, move them together: split up, each part would get the full
    // count.
    let some = side.candidates.len() > side.most as usize;
    let all = std::mem::take(&mut side.candidates).into_iter();
    let (lost, rest): (Vec<u32>, Vec<u32>) =
        all.partition(|pod| is_alone(pod) && (some || asks(pod)));
    side.candidates = rest;
    Some(Victims::Pods(Choice {
        candidates: lost,
        most: side.most,
    }))
}
