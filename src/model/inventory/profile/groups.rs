//! Groups the pods that match a DatabaseProfile into databases.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::facts::ProfileContext;
use super::members::Membership;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::database::engine::ReplicationModel;
use crate::model::inventory::database::plain::is_opted_out;
use crate::model::inventory::database::pod_set::PodSet;
use crate::model::inventory::database::release::{DatabaseRelease, DatabaseWorkload};
use crate::model::inventory::database::workload_role::WorkloadRole;
use crate::model::inventory::profile::{Evaluator, Profile, ProfileIndex};
use crate::model::inventory::{Labels, Pod, PodId, to_u32};

/// The profile of a database, and the name that the profile gives it.
pub(in crate::model::inventory) struct ProfileMatch<'s> {
    pub(crate) profile: &'s Arc<Profile>,
    /// Position of the profile in the index.
    pub(crate) position: usize,
    pub(crate) name: String,
}

/// Identifies a database or one of its units.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct DatabaseKey<'s> {
    namespace: &'s str,
    /// Position of the profile in the index.
    position: usize,
    /// Values of the `groupBy` labels, or else the name of the workload.
    name: Vec<String>,
    /// Kind of the workload, if that identifies the database.
    kind: String,
    unit: Vec<&'s str>,
}

/// Removes the members of profiles from `sets`, and returns their databases. `idle` are workloads
/// without pods that matter only if a profile matches their template.
pub(in crate::model::inventory) fn take_releases<'s>(
    world: &World<'s>,
    index: &ProfileIndex<'s>,
    sets: &mut Vec<PodSet<'s>>,
    idle: Vec<PodSet<'s>>,
) -> Vec<DatabaseRelease<'s>> {
    let mut found = BTreeMap::<DatabaseKey<'s>, Vec<(PodSet<'s>, u32)>>::new();
    let mut take = |set: &mut PodSet<'s>| {
        let parts = split(world, index, set);
        if parts.is_empty() {
            return true;
        }
        // A pod that is missing, or has no match yet, may belong to any of the databases.
        let matched: usize = parts.values().map(Vec::len).sum();
        let missing = set.size(world).saturating_sub(to_u32(matched));
        let mut taken: Vec<PodId> = parts.values().flatten().map(|it| it.0).collect();
        for (key, pods) in parts {
            let size = to_u32(pods.len()).saturating_add(missing);
            found.entry(key).or_default().push((set.with_pods(pods), size));
        }
        taken.sort_unstable();
        set.pods.retain(|it| taken.binary_search(&it.0).is_err());
        !set.pods.is_empty()
    };
    sets.retain_mut(&mut take);
    for mut set in idle {
        take(&mut set);
    }
    let release = |(key, workloads)| release(index, &key, workloads);
    join_parts(world, found.into_iter().filter_map(release))
}

/// Adds each database that is a part of another to that one, which keeps its name.
fn join_parts<'s>(
    world: &World<'s>,
    releases: impl Iterator<Item = DatabaseRelease<'s>>,
) -> Vec<DatabaseRelease<'s>> {
    let evaluator = Evaluator::default();
    let mut joined = Vec::new();
    let mut parts = BTreeMap::<_, Vec<DatabaseRelease<'s>>>::new();
    for release in releases {
        let Some(matched) =
            release.profile.as_ref().filter(|matched| matched.profile.part_of.is_some())
        else {
            joined.push(release);
            continue;
        };
        // An error is reported with the other facts of the database.
        let whole = ProfileContext::new(world, &release, matched, &evaluator).part_of();
        let name = whole.ok().flatten().unwrap_or_else(|| matched.name.clone());
        let is_part = name != matched.name;
        let key = (release.namespace(), matched.position, name, release.unit.clone());
        let others = parts.entry(key).or_default();
        others.insert(if is_part { others.len() } else { 0 }, release);
    }
    joined.extend(parts.into_values().filter_map(|parts| {
        parts.into_iter().reduce(|mut whole, part| {
            whole.size = whole.size.saturating_add(part.size);
            whole.workloads.extend(part.workloads);
            whole
        })
    }));
    joined
}

/// Returns the pods of a workload that match a profile, by database. A workload without pods has an
/// empty entry if its template matches.
fn split<'s>(
    world: &World<'s>,
    index: &ProfileIndex<'s>,
    set: &PodSet<'s>,
) -> BTreeMap<DatabaseKey<'s>, Vec<(PodId, &'s Pod)>> {
    let mut parts = BTreeMap::<DatabaseKey<'s>, Vec<(PodId, &'s Pod)>>::new();
    let membership = Membership::new(index, set);
    let key_of = |labels: &'s Labels| {
        let position = membership.profile_of(labels)?;
        Some(database_key(index.profiles[position], position, set, labels))
    };
    let mut unmatched: Option<&Labels> = None;
    for (id, pod) in set.members() {
        // The pods of a Deployment share their labels.
        if unmatched.is_some_and(|it| it.is_shared_with(&pod.labels)) {
            continue;
        }
        match key_of(&pod.labels) {
            Some(key) => parts.entry(key).or_default().push((id, pod)),
            None => unmatched = Some(&pod.labels),
        }
    }
    let template = set.template_labels().filter(|_| set.pods.is_empty());
    parts.extend(template.and_then(key_of).map(|key| (key, Vec::new())));
    if !parts.is_empty() {
        let opted_out = is_opted_out(set, world);
        let is_exempt =
            |key: &DatabaseKey<'_>| opted_out && index.profiles[key.position].is_shipped;
        parts.retain(|key, _| !set.is_job() && !is_exempt(key));
    }
    parts
}

fn database_key<'s>(
    profile: &Profile,
    position: usize,
    set: &PodSet<'s>,
    labels: &'s Labels,
) -> DatabaseKey<'s> {
    let value = |key: &String| labels.get(key).filter(|it| !it.is_empty());
    let name = profile.group_by.iter().map(|key| Some(value(key)?.to_owned()));
    let name: Option<Vec<String>> = name.collect();
    let (name, kind) = match name.filter(|it| !it.is_empty()) {
        Some(name) => (name, String::new()),
        None => (vec![set.owner.name.to_string()], set.owner.kind.to_string()),
    };
    DatabaseKey {
        namespace: set.namespace,
        position,
        name,
        kind,
        unit: profile.shard_by.iter().filter_map(value).collect(),
    }
}

fn release<'s>(
    index: &ProfileIndex<'s>,
    key: &DatabaseKey<'s>,
    mut sets: Vec<(PodSet<'s>, u32)>,
) -> Option<DatabaseRelease<'s>> {
    let profile = *index.profiles.get(key.position)?;
    // The first workload gives the database its kind, and StatefulSets usually hold the data.
    sets.sort_by_key(|(set, _)| !set.is_stateful());
    let name = key.name.join("-");
    let shown = match sets.as_slice() {
        _ if profile.naming_resource().is_some() => name.clone(),
        [(only, _)] if key.unit.is_empty() && only.is_whole() => only.owner.name.to_string(),
        _ => name.clone(),
    };
    let workload = |(set, size)| DatabaseWorkload {
        set,
        engine: profile.engine.clone(),
        role: WorkloadRole::Member,
        size,
        coordinates: false,
        reason: format!("the profile {}", profile.name),
        doubt: None,
    };
    let workloads: Vec<DatabaseWorkload<'s>> = sets.into_iter().map(workload).collect();
    let sizes = workloads.iter().map(|it| it.size);
    Some(DatabaseRelease {
        engine: profile.engine.clone(),
        size: sizes.fold(0, u32::saturating_add),
        name: shown,
        unit: key.unit.join("/"),
        workloads,
        profile: Some(ProfileMatch { profile, position: key.position, name }),
    })
}

impl ProfileMatch<'_> {
    /// Returns whether the data is sharded, so that no single member has all of it.
    pub(in crate::model::inventory) fn replication_model(&self) -> ReplicationModel {
        use crate::model::inventory::profile::QuorumCount::Majority;
        let mut rules = self.profile.quorum.iter();
        let is_replicated = rules.all(|it| it.count == Majority && it.voters.is_none());
        if self.profile.leader.is_some() || is_replicated {
            ReplicationModel::Consensus
        } else {
            ReplicationModel::Sharded
        }
    }
}
