//! Finds the databases of profiles that have no workload, while their resource and their claims exist. An operator
//! deletes the workloads to halt a database, and for a moment to resize its volumes.

use std::collections::BTreeSet;

use crate::model::inventory::cache::world::World;
use crate::model::inventory::objects::claims::StoredClaim;
use crate::model::inventory::objects::workload::Workload;
use crate::model::inventory::profile::Profile;
use crate::model::inventory::{
    BackupFacts, Database, DatabaseIdentity, Group, Origin, shipped_profiles,
};

fn profiles<'w>(world: &World<'w>) -> impl Iterator<Item = &'w Profile> {
    let own = world.store.profiles.values().flatten();
    let shipped =
        shipped_profiles().iter().filter(|it| !world.store.profiles.contains_key(it.name.as_str()));
    own.chain(shipped).map(AsRef::as_ref).filter(|profile| !profile.disabled)
}

/// Operators give a claim the labels of its member, which is all that is left to tie it to the resource.
fn is_named_by(claim: &StoredClaim, profile: &Profile, resource: &str) -> bool {
    profile.members.matches(&claim.labels)
        && profile.group_by.iter().any(|key| claim.labels.get(key) == Some(resource))
}

/// Whether a claim belongs to one of the databases that [`groups`] returns.
pub(in crate::model::inventory) fn owns(
    world: &World<'_>,
    group: &Group,
    claim: &StoredClaim,
) -> bool {
    let is_of_kind = |profile: &Profile| {
        profile.kinds().any(|own| group.api_group == own.group && group.kind == own.kind)
    };
    group.members.is_empty()
        && group.profile().is_none()
        && profiles(world)
            .any(|profile| is_of_kind(profile) && is_named_by(claim, profile, &group.name))
}

pub(super) fn groups(world: &World<'_>, running: &[Group]) -> Vec<Group> {
    // Manifests declare such a database by its resource.
    if world.origin != Origin::Recorded || world.store.claims.is_empty() {
        return Vec::new();
    }
    let mut known: BTreeSet<(&str, &str)> = BTreeSet::new();
    for group in running {
        known.insert((&group.namespace, &group.name));
        known.extend(group.profile().map(|facts| (group.namespace.as_str(), facts.name.as_str())));
    }
    let mut stopped = Vec::new();
    for profile in profiles(world) {
        for kind in profile.kinds() {
            for resource in world.scope.entries(world.workloads_of(&kind.group, &kind.kind)) {
                let claims = world.store.claims.get(&resource.namespace).into_iter().flatten();
                let mut claims =
                    claims.map(|(_, claim)| claim).filter(|claim| !claim.is_terminating);
                let key = (resource.namespace.as_str(), resource.name.as_str());
                if !known.contains(&key) && claims.any(|claim| is_named_by(claim, profile, key.1)) {
                    known.insert(key);
                    stopped.push(group(profile, (&kind.group, &kind.kind), resource));
                }
            }
        }
    }
    stopped
}

fn group(profile: &Profile, (api_group, kind): (&str, &str), resource: &Workload) -> Group {
    let mut backups = BackupFacts::default();
    backups.may_have_more(Some("it is stopped, so nothing reports on its backups".to_owned()));
    let database = Database {
        engine: profile.engine.clone(),
        recognised_by: format!("its {kind}, and claims that match the profile {}", profile.name),
        paused: true,
        ..Database::with_backups(backups)
    };
    let identity = resource.uid.as_ref().map(|uid| DatabaseIdentity {
        api_version: resource.api_version.to_string(),
        kind: kind.to_owned(),
        name: resource.name.to_string(),
        uid: uid.to_string(),
    });
    Group {
        kind: kind.into(),
        api_group: api_group.into(),
        namespace: resource.namespace.clone(),
        name: resource.name.clone(),
        database: Some(Box::new(database)),
        identity: identity.map(Box::new),
        labels: resource.labels.clone(),
        annotations: resource.annotations.clone(),
        ..Group::default()
    }
}
