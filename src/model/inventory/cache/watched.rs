//! The kinds that verdicts depend on.

use super::kinds;
use crate::chaos;
use crate::model::inventory::shipped_profiles;

/// API groups that every cluster serves.
const BUILT_IN: &[&str] =
    &["", "apps", "batch", "networking.k8s.io", "policy", "rbac.authorization.k8s.io"];

/// A kind that verdicts depend on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct WatchedKind {
    /// API group, empty for the core group.
    pub group: &'static str,
    /// Kind; `*` matches every kind of the group that has no entry of its own.
    pub kind: &'static str,
    /// Phrase that explains why it is watched.
    pub why: &'static str,
}

impl WatchedKind {
    /// Whether every cluster serves it. Other kinds exist only if their CRDs are installed.
    #[must_use]
    pub fn is_built_in(&self) -> bool {
        BUILT_IN.contains(&self.group)
    }
}

/// Returns the kinds to watch if they are served, deduplicated and sorted by group and kind.
#[must_use]
pub fn watched_kinds() -> Vec<WatchedKind> {
    let rows = kinds::rows().map(|row| (row.kind.pair(), row.why));
    let chaos = chaos::live_kinds().map(|kind| (kind, "may be live chaos"));
    let referenced =
        chaos::ReferencedObjects::kinds().map(|kind| (kind, "referenced by chaos objects"));
    let resources = shipped_profiles().iter().flat_map(|profile| profile.kinds());
    let resources = resources.map(|it| ((&*it.group, &*it.kind), "read by a shipped profile"));
    let mut all: Vec<WatchedKind> = rows
        .chain(chaos)
        .chain(referenced)
        .chain(resources)
        .map(|((group, kind), why)| WatchedKind { group, kind, why })
        .collect();
    // The sort is stable, so the first reason is retained.
    all.sort_by_key(|it| (it.group, it.kind));
    all.dedup_by_key(|it| (it.group, it.kind));
    all
}

/// Returns the API group and kind of each kind to watch if it is served, without duplicates.
pub fn watched_group_kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    watched_kinds().into_iter().map(|it| (it.group, it.kind))
}
