//! Network partitions between two sides, either of which may include the API server.

use std::collections::BTreeSet;

use super::dependencies::pods_with_labels;
use super::draw::{Choice, Victims};
use super::isolation::{API_SERVER_ELECTION_GROUPS, api_server_lost_message};
use super::radius::FaultReach;
use crate::fault::Selection;
use crate::inventory::{GroupId, Inventory, PodId};

/// Labels that identify API server pods.
const API_SERVER_LABELS: &[(&str, &[&str])] =
    &[("component", &["kube-apiserver"]), ("apiserver", &["true"])];

/// Returns the victims of a partition whose second side is selected by `far`. Members that use the
/// API server for leader election are lost when cut off from it, even if no member of their
/// database is on the other side. API servers may be on both sides.
pub(super) fn partition_victims(
    mut from: Choice,
    mut to: Choice,
    far: &Selection,
    inventory: &Inventory,
    summary: &mut FaultReach,
) -> Vec<Victims> {
    let servers = pods_with_labels(inventory, API_SERVER_LABELS);
    let has_api_server = |side: &Choice| {
        let mut servers = servers.iter();
        servers.any(|pod| side.candidates.binary_search(&pod.0).is_ok())
    };
    let mut addresses = far.queries.iter().flat_map(|it| &it.addresses);
    let by_address = addresses.any(|it| inventory.resolves_to_api_server(it));
    let (near_loses_api, far_loses_api) =
        (by_address || has_api_server(&to), has_api_server(&from));
    let mut victims = Vec::new();
    if near_loses_api {
        victims.extend(take_leaderless(&mut from, &to, inventory, summary));
    }
    if far_loses_api {
        victims.extend(take_leaderless(&mut to, &from, inventory, summary));
    }
    victims.push(Victims::Cut { from, to });
    victims
}

/// Removes from `side`, and returns, the members that are lost because they elect their leader
/// through an API server on the other side. If their database has members on that side too, the
/// partition itself accounts for the loss.
fn take_leaderless(
    side: &mut Choice,
    other_side: &Choice,
    inventory: &Inventory,
    summary: &mut FaultReach,
) -> Option<Victims> {
    let group = |pod: &u32| inventory.pod(PodId(*pod)).group;
    let others: BTreeSet<GroupId> = other_side.candidates.iter().map(group).collect();
    let is_alone = |pod: &u32| !others.contains(&group(pod));
    let needs_api_server = |pod: &u32| {
        let group = inventory.group(group(pod));
        API_SERVER_ELECTION_GROUPS.contains(&group.api_group.as_str())
    };
    let mut all = side.candidates.iter().copied();
    let member = all.find(|pod| is_alone(pod) && needs_api_server(pod))?;
    summary
        .cuts
        .push(api_server_lost_message(&inventory.pod(PodId(member)).name));
    // If only some candidates are drawn, move them together: split up, each part would get the full
    // count.
    let is_partial = side.candidates.len() > side.most as usize;
    let all = std::mem::take(&mut side.candidates).into_iter();
    let (lost, rest): (Vec<u32>, Vec<u32>) =
        all.partition(|pod| is_alone(pod) && (is_partial || needs_api_server(pod)));
    side.candidates = rest;
    Some(Victims::Pods(Choice {
        candidates: lost,
        most: side.most,
    }))
}
