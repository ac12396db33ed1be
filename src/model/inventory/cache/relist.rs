//! Replaces stored entries with those of a new list, and finds out where the two differ.

use std::collections::BTreeMap;

use super::intern::SharedStr;
use super::store::ByKind;

/// Replaces the entries of one kind, and returns the namespaces in which they differed.
pub(super) fn replace_in_kind<T: PartialEq>(
    kinds: &mut ByKind<T>,
    mut list: ByKind<T>,
    group: &str,
    kind: &str,
) -> Vec<SharedStr> {
    let listed = list.get_mut(group).and_then(|kinds| kinds.remove(kind));
    let stored = kinds.entry(group.into()).or_default().entry(kind.into()).or_default();
    replace_entries(stored, listed.unwrap_or_default())
}

/// Makes `stored` equal to `listed`, and returns the keys whose entries differed.
pub(super) fn replace_entries<T: PartialEq>(
    stored: &mut BTreeMap<SharedStr, T>,
    listed: BTreeMap<SharedStr, T>,
) -> Vec<SharedStr> {
    let mut previous = std::mem::replace(stored, listed);

    let mut changed = Vec::new();
    for (key, entry) in stored {
        match previous.remove(key) {
            // The inventory shares the old entry, so keeping the new one would double its memory.
            Some(old) if old == *entry => *entry = old,
            Some(_) | None => changed.push(key.clone()),
        }
    }
    changed.extend(previous.into_keys());
    changed
}
