//! Notices that the backups of a database may go to another place, or with another key.

use std::collections::BTreeSet;

use super::harm::Harm;
use crate::base::changes::{self, FieldPattern, Step, describe, resolve};
use crate::base::object::{Object, short_list};
use crate::model::inventory::UpdateTable;

const SAFE_WAY: &str = "take a backup right afterwards, and keep the old store and its keys, which the earlier backups need";

/// Takes two versions of an operator's resource, store or schedule.
pub(super) fn harm(old: &Object, new: &Object) -> Option<Harm> {
    let patterns =
        &UpdateTable::built_in().iter().find(|table| new.is(&table.group, &table.kind))?.stores;

    // Backups that begin or end are judged as such.
    let has_store = |object: &Object| {
        patterns.iter().any(|pattern| !pattern.paths_in(object.value()).is_empty())
    };
    if !has_store(old) || !has_store(new) {
        return None;
    }

    // An entry that comes or goes, such as a second repository, leaves the others as they are.
    let is_in_lasting_entry = |pattern: &FieldPattern, path: &[Step<'_>]| {
        pattern.entry_depths().all(|depth| {
            [old, new].iter().all(|object| !resolve(object.value(), &path[..depth]).is_null())
        })
    };

    let mut fields = BTreeSet::new();
    for changed in changes::of_spec(old.value(), new.value()) {
        for pattern in patterns {
            if let Some(closeness) = pattern.closeness(&changed.path)
                && is_in_lasting_entry(pattern, &changed.path)
            {
                fields.insert(describe(&changed.path[..closeness.steps]));
            }
        }
    }
    if fields.is_empty() {
        return None;
    }

    let effect = format!(
        "changes {}, so backups may go to another place or fail, which firebreak has not checked",
        short_list(fields.iter().map(String::as_str))
    );
    Some(Harm::unchecked(Vec::from_iter(fields), effect).with_safe_way(SAFE_WAY))
}
