//! Faults on the traffic between two sets of pods: the sources, and the far end.
//!
//! Such a fault hits its sources. The far end only narrows which of their traffic is affected, so a
//! database is not hit because one of its clients is. Pods at the far end count only if they are
//! the side that their own group gives up (see `sides`), or lose the API server that elects their
//! leader.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use super::dependencies::pods_with_labels;
use super::draw::{Choice, Draw, Victims, sorted};
use super::flow::count_u32;
use super::isolation::{api_server_lost_message, needs_api_server};
use super::radius::FaultReach;
use super::sides::SideRanking;
use crate::chaos::Selection;
use crate::model::inventory::{GroupId, Inventory, PodId};

/// Labels that identify API server pods.
const API_SERVER_LABELS: &[(&str, &[&str])] =
    &[("component", &["kube-apiserver"]), ("apiserver", &["true"])];

/// Maximum number of connections that the summary of one fault describes.
const MAX_DESCRIPTIONS: usize = 3;

/// The two ends of the affected traffic.
pub(super) struct Partition<'a> {
    pub(super) inventory: &'a Inventory,
    pub(super) from: Choice,
    pub(super) to: Choice,
    /// The selection of `to`, which may also name addresses that no pod has.
    pub(super) far_end: &'a Selection,
    /// Number of draws that may be in effect together.
    pub(super) copies: u32,
}

/// The pods that a partition affects.
pub(super) struct PartitionVictims {
    /// Every pod that it hits.
    pub(super) hit: Victims,
    /// The pods that stop serving if the traffic is cut, not just slowed. They are all hit.
    pub(super) lost: Vec<Choice>,
    /// The two ends within each group that has members at both.
    pub(super) links: BTreeMap<GroupId, Draw>,
}

/// The members of one group at each end, and which of them it loses.
#[derive(Default)]
struct GroupSides {
    near: Choice,
    far: Choice,
    loses_near: bool,
    loses_far: bool,
}

impl Partition<'_> {
    /// Returns the victims, and describes the affected connections in `summary`.
    pub(super) fn victims(&self, summary: &mut FaultReach) -> PartitionVictims {
        let mut lost = Vec::new();
        let mut sets = Vec::new();
        let mut replaced = BTreeSet::new();
        let mut links = BTreeMap::new();
        let mut total = self.from.most;
        let api_server_lost = self.api_server_lost();
        for (id, mut sides) in self.sides_by_group() {
            self.decide(id, &mut sides, api_server_lost, &mut summary.cuts);
            if !sides.near.is_empty() && !sides.far.is_empty() {
                let from = sides.near.clone();
                let to = sides.far.clone();
                let victims = Victims::Cut { from, to };
                let copies = self.copies;
                links.insert(id, Draw { victims, copies });
            }
            if sides.loses_far {
                let hit = self.hit_members(&sides);
                total = total.saturating_add(hit.most.saturating_sub(sides.near.most));
                replaced.extend(sides.near.candidates.iter().copied());
                sets.push(hit);
                lost.push(sides.far);
            }
            lost.extend(sides.loses_near.then_some(sides.near));
        }
        summary.cuts.truncate(MAX_DESCRIPTIONS);
        let mut others = self.from.clone();
        others.candidates.retain(|pod| !replaced.contains(pod));
        let all = sets.iter().chain([&others]).flat_map(|it| &it.candidates);
        summary.candidates = sorted(all.copied().map(PodId).collect());
        let hit = if sets.is_empty() {
            Victims::Pods(others)
        } else {
            sets.push(others);
            Victims::Each { sets, most: total }
        };
        PartitionVictims { hit, lost, links }
    }

    /// Returns the members at the far end that lose an API server among the sources.
    pub(super) fn leaderless_far_end(&self, descriptions: &mut Vec<String>) -> Vec<Choice> {
        let [_, far_loses_api] = self.api_server_lost();
        let groups = self.sides_by_group().into_iter();
        let lost = groups.filter_map(|(id, sides)| {
            let mut sides = GroupSides { far: sides.far, ..GroupSides::default() };
            self.decide(id, &mut sides, [false, far_loses_api], descriptions);
            sides.loses_far.then_some(sides.far)
        });
        let lost = lost.collect();
        descriptions.truncate(MAX_DESCRIPTIONS);
        lost
    }

    /// Decides which side a group loses. One with members at only one end loses none, unless they
    /// need an API server at the other.
    fn decide(
        &self,
        id: GroupId,
        sides: &mut GroupSides,
        [near_loses_api, far_loses_api]: [bool; 2],
        descriptions: &mut Vec<String>,
    ) {
        let inventory = self.inventory;
        let group = self.inventory.group(id);
        let GroupSides { near, far, .. } = &*sides;
        let needs_api = needs_api_server(group);
        let mut loses_near = needs_api && near_loses_api && !near.is_empty();
        let mut loses_far = needs_api && far_loses_api && !far.is_empty();
        if loses_near || loses_far {
            let first = if loses_near { near } else { far }.candidates.first();
            let name = first.map_or("", |pod| &inventory.pod(PodId(*pod)).name);
            descriptions.push(api_server_lost_message(name));
        } else if !near.is_empty() && !far.is_empty() {
            let ranking = SideRanking { inventory, group, copies: self.copies };
            // A primary that is also cut off from other pods is hit in addition to the far side.
            let shares_primary = ranking.has_primary(near) && ranking.has_primary(far);
            loses_far =
                ranking.loses_far_side(near, far) && (!shares_primary || self.ends_within(far));
            loses_near = !loses_far;
            descriptions.extend(group.database.is_some().then(|| {
                let both = count_u32(merged(near, far).iter()).min(near.most + far.most);
                let size = group.size.max(both);
                format!("it affects traffic among {both} of {size} pods of {group}; only one side counts as hit")
            }));
        }
        (sides.loses_near, sides.loses_far) = (loses_near, loses_far);
    }

    /// Returns the members that are hit in a group that loses its far side. The sources are too, if
    /// their traffic to anything outside the group is affected.
    fn hit_members(&self, sides: &GroupSides) -> Choice {
        let GroupSides { near, far, .. } = sides;
        let most = match (sides.loses_near, self.ends_within(far)) {
            (true, _) => near.most + far.most,
            (false, false) => near.most.max(far.most),
            (false, true) => return far.clone(),
        };
        Choice { candidates: merged(near, far), most }
    }

    /// Whether the far end consists of these members and nothing else.
    fn ends_within(&self, members: &Choice) -> bool {
        let is_member = |address: &String| {
            let mut pods = members.candidates.iter();
            pods.any(|pod| self.inventory.pod(PodId(*pod)).ip == address.trim_end_matches("/32"))
        };
        members.candidates == self.to.candidates && self.addresses().all(is_member)
    }

    /// Returns whether the sources, and whether the far end, may lose the API server.
    fn api_server_lost(&self) -> [bool; 2] {
        let servers = pods_with_labels(self.inventory, API_SERVER_LABELS);
        let has_server = |side: &Choice| {
            let mut servers = servers.iter();
            servers.any(|pod| side.candidates.binary_search(&pod.0).is_ok())
        };
        let mut addresses = self.far_end.queries.iter().flat_map(|it| &it.addresses);
        let by_address = addresses.any(|it| self.inventory.resolves_to_api_server(it));
        [by_address || has_server(&self.to), has_server(&self.from)]
    }

    fn addresses(&self) -> impl Iterator<Item = &String> {
        let queries = self.far_end.queries.iter();
        queries.flat_map(|it| &it.addresses).flatten()
    }

    fn sides_by_group(&self) -> BTreeMap<GroupId, GroupSides> {
        let inventory = self.inventory;
        let group_of = |pod: &u32| {
            let id = inventory.pod(PodId(*pod)).group;
            let members = &inventory.group(id).members;
            members.binary_search(&PodId(*pod)).ok().map(|_| (id, *pod))
        };
        let mut groups = BTreeMap::<GroupId, GroupSides>::new();
        for (id, pod) in self.from.candidates.iter().filter_map(group_of) {
            groups.entry(id).or_default().near.candidates.push(pod);
        }
        for (id, pod) in self.to.candidates.iter().filter_map(group_of) {
            groups.entry(id).or_default().far.candidates.push(pod);
        }
        let has_ips = self.addresses().any(|it| may_be_pod_ip(it));
        for (id, GroupSides { near, far, .. }) in &mut groups {
            let group = inventory.group(*id);
            if has_ips && group.database.is_some() && !near.candidates.is_empty() {
                // A running member whose IP is unknown may have any.
                let members = group.members.iter().map(|id| (id.0, inventory.pod(*id)));
                let unknown = members.filter(|(_, pod)| pod.healthy && pod.ip.is_empty());
                let known = std::mem::take(&mut far.candidates);
                far.candidates = sorted(unknown.map(|(id, _)| id).chain(known).collect());
            }
            let far_most = if has_ips { u32::MAX } else { self.to.most };
            near.most = self.from.most.min(count_u32(near.candidates.iter()));
            far.most = far_most.min(count_u32(far.candidates.iter()));
        }
        groups
    }
}

fn merged(one: &Choice, other: &Choice) -> Vec<u32> {
    sorted([&one.candidates[..], &other.candidates[..]].concat())
}

/// Whether an address is a CIDR, or an IP from a range that clusters use for pods.
fn may_be_pod_ip(address: &str) -> bool {
    let (ip, prefix) = address.split_once('/').unwrap_or((address, "32"));
    match ip.parse() {
        Ok(IpAddr::V4(ip)) => prefix != "32" || ip.is_private() || ip.octets()[0] == 100,
        Ok(IpAddr::V6(_)) => true,
        Err(_) => false,
    }
}
