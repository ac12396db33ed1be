//! What the StatefulSets of a database say about its members beyond their pods: which have left, and
//! whether the others are about to.

use super::engine::EngineFacts;
use super::release::DatabaseRelease;
use crate::model::inventory::PodId;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::objects::workload::Workload;
use crate::model::inventory::{Database, GroupId, Inventory, Quorum, to_u32};

const ROLLING_OUT: &str = "its members are being replaced one by one";

pub(super) fn apply(database: &mut Database, release: &DatabaseRelease<'_>, world: &World<'_>) {
    let workloads: Vec<&Workload> =
        release.workloads.iter().filter_map(|workload| workload.set.workload).collect();

    if workloads.iter().any(|workload| workload.rollout.is_some() && !workload.is_rolled_by_hand) {
        database.start_rollout();
    }

    for workload in &workloads {
        let counts = workload.counts.map(|counts| (workload.name.clone(), counts));
        database.replication.counts.extend(counts);
    }

    for member in release.members().filter(|member| member.workload.set.owner.kind == "StatefulSet")
    {
        let end = member.workload.set.workload.map(end_of_ordinals);
        if end.zip(member.pod.ordinal()).is_some_and(|(end, ordinal)| ordinal >= end) {
            database.replication.leaving.push(member.id);
        }
    }

    let Quorum::Majority(votes) = database.quorum else { return };
    // An operator takes a member out of the quorum before it stops it, and so do the hooks of some charts.
    let is_removed_properly = workloads.iter().any(|workload| workload.controller.is_some())
        || release.members().any(|member| member.pod.leaves_when_stopped());
    if is_removed_properly || !database.remembers_members() {
        return;
    }

    database.replication.is_scaled_down_without_trace = workloads
        .iter()
        .any(|workload| workload.claims.is_empty() || workload.deletes_scaled_claims);

    let mut former: Vec<String> =
        workloads.iter().flat_map(|workload| beyond_replicas(workload, world)).collect();
    former.retain(|name| release.members().all(|member| member.pod.name != *name));

    let working = release.members().filter(|member| member.pod.healthy).count();
    database.count_former_members(votes.saturating_add(to_u32(former.len())), &former, working);
}

/// Returns the first ordinal above those that a StatefulSet asks for.
fn end_of_ordinals(workload: &Workload) -> u32 {
    workload.first_ordinal.saturating_add(workload.replicas.unwrap_or(1))
}

/// Returns the names of the pods beyond the last one of a StatefulSet, for as long as they have a claim.
fn beyond_replicas(workload: &Workload, world: &World<'_>) -> Vec<String> {
    let claims = world.store.claims.get(&workload.namespace);
    let (Some(template), Some(claims)) = (workload.claims.first(), claims) else {
        return Vec::new();
    };

    let has_data = |pod: &String| {
        let claim = claims.get(format!("{template}-{pod}").as_str());
        claim.is_some_and(|claim| !claim.is_pending && !claim.is_terminating)
    };
    let names =
        (end_of_ordinals(workload)..u32::MAX).map(|ordinal| format!("{}-{ordinal}", workload.name));
    names.take_while(has_data).collect()
}

impl Database {
    /// Whether a member without a pod is known to go on counting for the quorum. For some engines the
    /// quorum is only the cautious guess that chaos is judged by.
    pub(crate) fn remembers_members(&self) -> bool {
        let engine = EngineFacts(&self.engine);
        (engine.member_removal().is_some() || self.profile.is_some()) && !engine.leaves_quorum()
    }

    /// Raises the quorum to that of all `votes`, which include those of the `former` members.
    fn count_former_members(&mut self, votes: u32, former: &[String], working: usize) {
        let Quorum::Majority(known_votes) = self.quorum else { return };

        // A database that works although it could not with its former members has had them removed.
        if to_u32(working) < Quorum::Majority(votes).needs() {
            return;
        }

        self.quorum = Quorum::Majority(votes.max(known_votes));
        for name in former {
            if !self.replication.former_members.contains(name) {
                self.replication.former_members.push(name.clone());
            }
        }
    }

    /// Returns the number of its votes, if nothing in the cluster would show those that a scale-down takes.
    pub(crate) fn votes_that_leave_no_trace(&self) -> Option<u32> {
        let Quorum::Majority(votes) = self.quorum else { return None };
        self.replication.is_scaled_down_without_trace.then_some(votes)
    }

    fn start_rollout(&mut self) {
        self.replication.is_rolling_out = true;
        self.operation.get_or_insert_with(|| ROLLING_OUT.to_owned());
    }
}

impl Inventory {
    /// Counts a pod as down, because an admitted request is about to take it.
    pub(crate) fn mark_reserved(&mut self, pod: PodId) {
        self.mark_unhealthy(&[pod]);

        let id = self.pod(pod).group;
        let group = self.contents_of_mut(id).groups.get_mut(id.position());
        if let Some(database) = group.and_then(|group| group.database.as_mut()) {
            database.replication.reserved.push(pod);
        }
    }

    /// Counts a pod that is down, and not just reserved, as beyond the size of its StatefulSet.
    pub(crate) fn mark_leaving_if_down(&mut self, pod: PodId) {
        if self.pod(pod).healthy {
            return;
        }

        let id = self.pod(pod).group;
        let group = self.contents_of_mut(id).groups.get_mut(id.position());
        if let Some(database) = group.and_then(|group| group.database.as_mut())
            && !database.replication.reserved.contains(&pod)
        {
            database.replication.leaving.push(pod);
        }
    }

    /// Counts the `votes` that a database had before a scale-down took these `members`.
    pub(crate) fn mark_scaled_down(&mut self, id: GroupId, votes: u32, members: &[String]) {
        let group = self.group(id);
        let Some(database) = &group.database else { return };

        // A reserved member still shows that the database works.
        let works = |member: &&PodId| {
            self.pod(**member).healthy || database.replication.reserved.contains(member)
        };
        let working = group.members.iter().filter(works).count();
        let mut former = members.to_vec();
        former.retain(|name| self.find_pod(&group.namespace, name).is_none());

        let group = self.contents_of_mut(id).groups.get_mut(id.position());
        if let Some(database) = group.and_then(|group| group.database.as_mut()) {
            database.count_former_members(votes, &former, working);
        }
    }

    /// Whether a database has fewer than this many votes that stay, as far as its objects show.
    pub(crate) fn has_fewer_votes(&self, id: GroupId, votes: u32) -> bool {
        let Some(database) = &self.group(id).database else { return false };
        let leaving = to_u32(database.replication.leaving.len());
        database
            .votes_that_leave_no_trace()
            .is_some_and(|present| present.saturating_sub(leaving) < votes)
    }

    /// Counts a database as being rolled out, before its workload shows that.
    pub(crate) fn mark_rolling_out(&mut self, id: GroupId) {
        let group = self.contents_of_mut(id).groups.get_mut(id.position());
        if let Some(database) = group.and_then(|group| group.database.as_mut()) {
            database.start_rollout();
        }
    }
}
