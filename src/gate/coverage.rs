//! Says what a check has seen: the databases that it compared, and those that no policy protects.

use std::collections::{BTreeMap, BTreeSet};

use super::comparison::Declared;
use super::unseen::asks_for_volume;
use super::{Commit, Placed, Revision};
use crate::api::policy::GROUP;
use crate::base::object::{escape_to_one_line, short_list};
use crate::guard::deletion::may_hold_data;
use crate::guard::policy::PolicySet;
use crate::guard::update::declared_engine;
use crate::model::inventory::{Group, Inventory};

/// Returns the databases of an inventory, with those of which only a declaration is known.
fn databases(inventory: &Inventory) -> impl Iterator<Item = &Group> {
    let with_members = inventory
        .groups()
        .filter(|(id, group)| group.database.is_some() && !inventory.is_implied(*id))
        .map(|(_, group)| group);
    with_members.chain(inventory.declared().iter().map(|declared| &declared.group))
}

/// Returns a line for the databases that no policy protects, and one for each that a policy excepts.
pub(crate) fn unprotected(inventory: &Inventory, policies: &PolicySet) -> Vec<String> {
    let selectors = || policies.policies().iter().map(|policy| &policy.protects);

    let mut lines = Vec::new();
    let mut unexplained = Vec::new();
    let with_members = inventory.groups().map(|(_, group)| group).filter(|group| {
        group.database.is_some()
            && !group.is_scratch
            && !selectors().any(|protects| protects.covers(group, &[], inventory))
    });
    let only_declared = inventory.declared().iter().filter(|declared| {
        !declared.has_members
            && !selectors().any(|protects| protects.covers_declared(declared, inventory))
    });

    for group in with_members.chain(only_declared.map(|declared| &declared.group)) {
        match selectors().find_map(|protects| protects.exception(group)) {
            Some(reason) => {
                lines.push(format!("no policy protects {group}, which is excepted: {reason}"));
            }
            None => unexplained.push(group.to_string()),
        }
    }

    if !unexplained.is_empty() {
        lines.push(format!(
            "warning: no policy protects {}; widen the `protects` of a policy, or name what it should leave out in `protects.except`",
            short_list(unexplained)
        ));
    }
    lines.iter().map(|line| escape_to_one_line(line)).collect()
}

/// Returns the lines that say how many databases were compared, and what could not be read at the base.
pub(super) fn of_commit(
    commit: &Commit<'_>,
    declared: [&BTreeMap<usize, Declared<'_>>; 2],
) -> Vec<String> {
    let name = commit.before.name;
    let mut lines = Vec::new();
    for file in commit.before.unread.difference(&commit.after.unread) {
        lines.push(format!(
            "warning: {file} could not be read or rendered at {name}, so removals from it may be missed"
        ));
    }

    let [before, after] = [(commit.before, declared[0]), (commit.after, declared[1])]
        .map(|(revision, declared)| names_of_databases(commit, revision, declared));
    if commit.is_rendered {
        lines.extend(without_namespace(commit.after.objects));
        if !after.is_empty() {
            lines.push(
                "not checked, because rendered output does not say: whether a database moves to another release or cluster"
                    .to_owned(),
            );
        }
    }

    // The deployer may leave one in its cluster, which is no finding.
    let kept: BTreeSet<&String> = after.iter().map(|(_, database)| database).collect();
    let mut gone: BTreeSet<&String> = before.iter().map(|(_, database)| database).collect();
    gone.retain(|database| !kept.contains(database));
    if !gone.is_empty() {
        lines.push(format!("no longer in the files: {}", short_list(gone)));
    }

    let mut objects = commit.before.objects.iter();
    let has_only_policies = objects.all(|placed| placed.object.reference().group == GROUP);
    if before.is_empty() && (commit.before.objects.is_empty() || !has_only_policies) {
        lines.push(format!(
            "warning: the checked paths hold no database at {name}, so the removal of one cannot be found; check the paths of your databases too"
        ));
    }

    lines.push(format!(
        "compared with {name} (databases: {} before, {} after; objects: {})",
        before.len(),
        after.len(),
        commit.before.objects.len()
    ));
    lines
}

/// Returns each database of a revision, with the name of its cluster.
fn names_of_databases(
    commit: &Commit<'_>,
    revision: &Revision<'_>,
    declared: &BTreeMap<usize, Declared<'_>>,
) -> BTreeSet<(String, String)> {
    // The worlds of a snapshot also have databases that are not in the files.
    let inventories: Vec<(String, &Inventory)> = if commit.has_cluster || revision.worlds.is_empty()
    {
        declared.iter().map(|(cluster, all)| (cluster.to_string(), all.inventory())).collect()
    } else {
        let deployed = revision.worlds.iter().filter(|world| !world.identity.is_manual);
        deployed.map(|world| (world.identity.name.clone(), world.inventory)).collect()
    };

    let mut names = BTreeSet::new();
    for (cluster, inventory) in inventories {
        names.extend(databases(inventory).map(|group| (cluster.clone(), group.to_string())));
    }
    names
}

/// Names the databases that a renderer has printed without their namespace, as Helm does unless a template sets it.
fn without_namespace(objects: &[Placed]) -> Option<String> {
    let lacks_it = |placed: &&Placed| {
        let object = &placed.object;
        object.value()["metadata"]["namespace"].is_null()
            && (may_hold_data(object) || asks_for_volume(&object.value()["spec"]))
            && declared_engine(object, None).is_some()
    };
    let references = objects.iter().filter(lacks_it).map(|placed| placed.object.reference());
    let names: BTreeSet<String> =
        references.map(|reference| format!("{} {}", reference.kind, reference.name)).collect();

    names.first()?;
    Some(format!(
        "warning: not checked whether these move to another namespace, where they would start empty: {}; the output does not have their metadata.namespace, so set that in their templates",
        short_list(names)
    ))
}
