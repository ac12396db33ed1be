//! The gate: judges a commit by what it does to each cluster that a repository deploys.
//!
//! [`judge`] pairs the objects of the two revisions, and compares each cluster's world before and after, by that
//! cluster's policies. What the webhook would judge gets the webhook's verdict, on the request that a sync would send.

// What is compared.
mod cluster_identity;
mod placed;
mod world;
mod changes;

// What a commit does to databases.
mod causes;
mod fallback;
mod live_objects;
mod comparison;
mod removals;
mod left_behind;
mod replacements;
mod updates;

// What it allows later commits.
pub(crate) mod weakened_policies;
mod weakened_installation;
mod weakened_world;
mod redirected;
mod retention;
mod permissions;
mod project;
mod weakened;

// Chaos and risks, which are judged apart and then compared with the base.
mod files;
mod known;
mod self_allowed;
mod risks;

// What was seen, and what was not.
mod unseen;
mod coverage;

use std::collections::{BTreeMap, BTreeSet};

use crate::base::object::Object;
use crate::base::source::SourceLocation;
pub(crate) use changes::removes_anything;
use changes::{Change, Removal};
pub(crate) use cluster_identity::ClusterIdentity;
use comparison::{Comparison, Declared};
pub(crate) use coverage::unprotected;
pub(crate) use files::{
    is_ahead_of, keep_best_informed, only_warn_of_network_policy, with_declared,
};
pub(crate) use known::{Behavior, Known};
pub(crate) use placed::{Deployer, Placed, argo_sources, is_deployer, is_stand_in};
pub(crate) use project::ProjectEdit;
pub(crate) use risks::{KnownRisks, fails_gate};
pub(crate) use unseen::{InputEdit, UnreadInput};
pub(crate) use world::{AppliedPolicy, Finding, Located, PolicyDocuments, Revision, World};

/// Two revisions of a repository.
pub(crate) struct Commit<'c> {
    pub(crate) before: &'c Revision<'c>,
    pub(crate) after: &'c Revision<'c>,
    /// The objects that are new outside the checked paths. A database may have moved there.
    pub(crate) added_elsewhere: &'c [Placed],
    /// The DatabaseProfiles that are named apart from the objects.
    pub(crate) profiles: &'c [Object],
    /// Whether the worlds are of a cluster or a snapshot, and not built from the objects.
    pub(crate) has_cluster: bool,
    /// Whether the objects are the output of another tool.
    pub(crate) is_rendered: bool,
    /// Whether an input could not be read at all. A policy may then only seem to be gone.
    pub(crate) has_failures: bool,
    /// An input that the commit has made unreadable. Its objects are missing, but a sync that fails deletes nothing.
    pub(crate) broken: Option<&'c str>,
    /// The place for a finding that has no file of its own.
    pub(crate) project_file: SourceLocation,
    pub(crate) project: Option<ProjectEdit<'c>>,
    pub(crate) unread_inputs: &'c [UnreadInput],
}

#[derive(Default)]
pub(crate) struct Judgement {
    pub(crate) findings: Vec<Finding>,
    /// What the findings rest on, and the permissions that the commit gives.
    pub(crate) remarks: Vec<String>,
    /// Why it is unknown whether the commit removes a database.
    pub(crate) doubt: Option<String>,
    /// The files that keep the commit from passing, each with the reason why it was not judged.
    pub(crate) unjudged: Vec<(String, String)>,
    /// The changed objects that may be databases.
    unknown_stores: BTreeSet<String>,
    /// The changed PersistentVolumes that no guard has judged.
    unknown_volumes: BTreeSet<String>,
}

/// Returns what a commit makes worse, apart from chaos and risks.
pub(crate) fn judge(commit: &Commit<'_>) -> Judgement {
    let Commit { before, after, .. } = commit;
    let head: Vec<&Placed> = after.objects.iter().chain(commit.added_elsewhere).collect();
    let mut changes = changes::between(before.objects, &head);
    for (old, change) in &mut changes {
        if let Change::Kept(new) = change
            && let Some(cluster) = commit.other_cluster(old, new)
        {
            *change = Change::Removed(Removal::by_move(old, cluster));
        }
    }

    let mut judgement = Judgement::default();
    judgement.findings.extend(weakened::find(commit, &changes));
    judgement.remarks.extend(commit.project.iter().flat_map(project::newly_accepted_risks));
    judgement.remarks.extend(permissions::of_annotations(before.objects, after.objects));

    let mut by_cluster = BTreeMap::<usize, Vec<&(&Placed, Change<'_>)>>::new();
    for change in &changes {
        for cluster in &change.0.clusters {
            by_cluster.entry(*cluster).or_default().push(change);
        }
    }

    let declared_before = Declared::by_cluster(before.objects, commit.profiles);
    let declared_after = Declared::by_cluster(after.objects, commit.profiles);
    for (cluster, changes) in &by_cluster {
        let declared = &declared_before[cluster];
        let changed_namespaces = declared_after
            .get(cluster)
            .map(|after| after.namespaces_changed_since(declared))
            .unwrap_or_default();

        for worlds in commit.worlds_of(*cluster) {
            let comparison = Comparison {
                commit,
                before: worlds.0,
                after: worlds.1,
                declared,
                changed_namespaces: &changed_namespaces,
            };
            comparison.judge(changes, &mut judgement);
        }
        if commit.broken.is_none() {
            left_behind::find(changes, declared, &mut judgement);
        }
    }

    let removed_secrets = removals::removed_secrets(&changes);
    for (cluster, declared) in &declared_after {
        replacements::find(commit, *cluster, declared, &mut judgement);
        removals::find_lost_secrets(commit, *cluster, declared, &removed_secrets, &mut judgement);
    }

    judgement.remove_repeated();
    judgement.findings.extend(project::hidden_change(commit));

    judgement.remarks.extend(unseen::unknown_stores(&judgement));
    judgement.remarks.extend(unseen::unknown_volumes(&judgement));
    judgement.remarks.extend(unseen::moved_deployers(&changes));
    judgement.remarks.extend(coverage::of_commit(commit, [&declared_before, &declared_after]));
    unseen::judge_unread(commit.unread_inputs, &mut judgement);
    judgement
}

impl<'c> Commit<'c> {
    /// Returns the worlds of a cluster of the base, before and after. The first is missing if the base could not be judged.
    fn worlds_of(&self, cluster: usize) -> Vec<(Option<&'c World<'c>>, &'c World<'c>)> {
        let (old, new) = (&self.before.worlds, &self.after.worlds);
        if self.has_cluster {
            return new.iter().enumerate().map(|(index, world)| (old.get(index), world)).collect();
        }
        let Some(before) = old.get(cluster) else {
            return new.iter().map(|world| (None, world)).collect();
        };

        let mut successors = world::counterparts(cluster, old, new);
        // The policies of a cluster judge its own removal.
        if successors.is_empty() {
            successors.push(before);
        }
        successors.into_iter().map(|after| (Some(before), after)).collect()
    }

    /// Returns the world of a cluster that the commit deploys.
    fn world_after(&self, cluster: usize) -> Option<&'c World<'c>> {
        self.after.worlds.get(if self.has_cluster { 0 } else { cluster })
    }

    /// Returns the name of the cluster that an object moves to, if that stands for none of those that it was in.
    fn other_cluster(&self, old: &Placed, new: &Placed) -> Option<&'c str> {
        // The clusters of what was added elsewhere are counted among other files.
        let is_checked = self.after.objects.as_ptr_range().contains(&std::ptr::from_ref(new));
        if old.part == new.part || !is_checked || self.has_cluster {
            return None;
        }

        let deployed = |placed: &Placed, revision: &'c Revision<'c>| -> Vec<&'c World<'c>> {
            let worlds = placed.clusters.iter().filter_map(|cluster| revision.worlds.get(*cluster));
            worlds.filter(|world| !world.identity.is_manual).collect()
        };
        let destinations = deployed(new, self.after);
        if deployed(old, self.before).is_empty()
            || destinations.iter().any(|world| self.was_in(old, world))
        {
            return None;
        }
        destinations.first().map(|world| world.identity.label())
    }

    /// Whether the base applies an object to the cluster that is `world` after the commit.
    fn was_in(&self, old: &Placed, world: &World<'_>) -> bool {
        let mut pairs = old.clusters.iter().flat_map(|cluster| self.worlds_of(*cluster));
        pairs.any(|(_, after)| std::ptr::eq(after.identity, world.identity))
    }
}

impl Judgement {
    /// Clusters that share a file often get the same verdict on it.
    fn remove_repeated(&mut self) {
        let mut kept: Vec<Finding> = Vec::new();
        let mut by_subject = BTreeMap::<_, Vec<usize>>::new();
        for finding in std::mem::take(&mut self.findings) {
            let key = (finding.source.file.clone(), finding.verdict.subject.clone());
            let others = by_subject.entry(key).or_default();
            if others.iter().all(|other| kept[*other].verdict != finding.verdict) {
                others.push(kept.len());
                kept.push(finding);
            }
        }
        self.findings = kept;
    }
}
