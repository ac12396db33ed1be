//! Old methods of the types in `inventory`.

use crate::base::object::{Object, ObjectRef};
use crate::chaos::{NetworkPolicy, Peer, ReferencedObjects, SetGrouping};
use crate::model::inventory::{
    ActiveExperiment, Candidates, ClusterCache, Inventory, PodId, Traffic, TrimmedObjects,
};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

impl ClusterCache {
    deprecated! {
        pub fn adopt(&mut self, group: &str, kind: &str, list: Self) { self.replace_kind(group, kind, list) }
        pub fn mark(&mut self, group: &str, kind: &str, error: Option<String>) { self.set_list_error(group, kind, error) }
        pub fn unlisted(&self, group: &str, kind: &str) -> Option<&str> { self.list_error(group, kind) }
        pub fn whole(&self) -> impl Iterator<Item = &Object> { self.full_objects() }
        pub fn whole_shared(&self) -> Vec<Arc<Object>> { self.full_objects_shared() }
        pub fn told(&self) -> Inventory { self.inventory_from_files() }
        pub fn described(&self) -> Inventory { self.inventory_from_manifests() }
    }
}

impl TrimmedObjects {
    deprecated! {
        pub fn unlisted(&self) -> &BTreeMap<(String, String), String> { self.unlistable() }
    }
}

impl Inventory {
    deprecated! {
        pub fn leads_to_api_server(&self, addresses: &[String]) -> bool { self.resolves_to_api_server(addresses) }
        pub fn outermost<'a>(&'a self, parent: &'a ObjectRef) -> &'a ObjectRef { self.root_parent(parent) }
        pub fn made_of(self, trimmed_objects: Option<Arc<TrimmedObjects>>) -> Self { self.with_trimmed_objects(trimmed_objects) }
        pub fn without_those(&self, exclude: impl Fn(&ActiveExperiment) -> bool) -> Cow<'_, Self> { self.without_matching(exclude) }
        pub fn part(&self, candidates: &Candidates, sets: &SetGrouping) -> Vec<Candidates> { self.partition(candidates, sets) }
        pub fn unlisted(reason: impl Into<String>) -> Self { Self::new_unavailable(reason) }
        pub fn excerpts(&self) -> Option<&Arc<TrimmedObjects>> { self.trimmed_objects() }
        pub fn has_seen(&self, object: &ObjectRef) -> bool { self.has_chaos_object(object) }
        pub fn unread(&self) -> &[String] { self.unreadable() }
        pub fn budgets_untold(&self) -> Option<&str> { self.budgets_unavailable() }
        pub fn surroundings(&self) -> &ReferencedObjects { self.referenced_objects() }
    }
}

impl Traffic<'_> {
    deprecated! {
        pub fn is_any(&self, policy: &NetworkPolicy, peer: &Peer, predicate: impl Fn(PodId) -> bool) -> bool { self.selects_any(policy, peer, predicate) }
    }
}
