//! A cut between two sides, one of which may be the API server.

use std::collections::BTreeSet;

use super::draw::{Choice, Victims};
use super::helpers::labelled;
use super::isolation::{LED_BY_API_SERVER, leaderless};
use super::radius::FaultReach;
use crate::fault::Selection;
use crate::inventory::{GroupId, Inventory, PodId};

/// Labels that tell who answers as the API server.
const API_SERVERS: &[(&str, &[&str])] =
    &[("component", &["kube-apiserver"]), ("apiserver", &["true"])];

/// Whom a cut between two sides hits, the second of which is selected by `far`. Members that ask the API server who leads
/// are lost without it, although nobody of their database is at the other end. API servers may be on both sides.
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

/// Takes those from one side who are lost because they ask the API server beyond the cut who leads. Where others of their
/// database are there too, the cut itself tells what is lost.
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
    // Of those who are drawn from together any may be the one: apart, each part would be drawn from as often.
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
