//! Says what a check has seen: the databases that it compared, and those that no policy protects.

use std::collections::{BTreeMap, BTreeSet};

use super::Commit;
use super::comparison::Declared;
use crate::base::object::{escape_to_one_line, short_list};
use crate::guard::policy::PolicySet;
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
    for (_, group) in inventory.groups() {
        let is_database = group.database.is_some() && !group.is_scratch;
        if !is_database || selectors().any(|protects| protects.covers(group, &[], inventory)) {
            continue;
        }
        match selectors().find_map(|protects| protects.exception(group)) {
            Some(reason) => {
                lines.push(format!("no policy protects {group}, which is excepted: {reason}"))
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

    let mut counts = [0, 0];
    for ((count, revision), declared) in
        counts.iter_mut().zip([commit.before, commit.after]).zip(declared)
    {
        // The worlds of a snapshot also have databases that are not in the files.
        let inventories: Vec<(String, &Inventory)> = if commit.has_cluster
            || revision.worlds.is_empty()
        {
            declared.iter().map(|(cluster, all)| (cluster.to_string(), all.inventory())).collect()
        } else {
            let deployed = revision.worlds.iter().filter(|world| !world.identity.is_manual);
            deployed.map(|world| (world.identity.name.clone(), world.inventory)).collect()
        };

        let mut seen = BTreeSet::new();
        for (cluster, inventory) in &inventories {
            seen.extend(databases(inventory).map(|group| (cluster, group.resource(), &group.unit)));
        }
        *count = seen.len();
    }

    let [before, after] = counts;
    if before == 0 {
        lines.push(format!(
            "warning: the checked paths hold no database at {name}, so the removal of one cannot be found; check the paths of your databases too"
        ));
    }
    lines.push(format!(
        "compared with {name} (databases: {before} before, {after} after; objects: {})",
        commit.before.objects.len()
    ));
    lines
}
