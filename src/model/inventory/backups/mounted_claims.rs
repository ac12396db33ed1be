//! Counts the claims that pods mount in the namespaces of a backup.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::namespace_filter::includes_namespace;
use crate::model::inventory::SharedStr;
use crate::model::inventory::cache::lookup::{Input, Outdated};
use crate::model::inventory::cache::store::Store;
use crate::model::inventory::cache::world::World;

pub(in crate::model::inventory) struct MountedClaims {
    by_namespace: BTreeMap<SharedStr, usize>,
    /// Each filter of namespaces with its total, by its text.
    totals: BTreeMap<String, (Value, usize)>,
}

fn count(store: &Store, namespace: &str) -> usize {
    let pods = store.pods.get(namespace).into_iter().flat_map(BTreeMap::values);
    pods.flat_map(|pod| pod.claims.iter()).collect::<BTreeSet<_>>().len()
}

impl MountedClaims {
    fn of(store: &Store) -> Self {
        let by_namespace = store.pods.keys().map(|name| (name.clone(), count(store, name)));
        Self { by_namespace: by_namespace.collect(), totals: BTreeMap::new() }
    }

    /// Counts a namespace again. An answer is outdated only if a total has crossed its limit.
    pub(in crate::model::inventory) fn update(
        &mut self,
        store: &Store,
        namespace: &SharedStr,
        outdated: &mut Outdated,
    ) {
        let new = count(store, namespace);
        let old = match new {
            0 => self.by_namespace.remove(namespace),
            _ => self.by_namespace.insert(namespace.clone(), new),
        }
        .unwrap_or(0);
        if old == new {
            return;
        }
        for (text, (filter, total)) in &mut self.totals {
            if includes_namespace(filter, namespace) {
                let others = *total - old;
                let crossed = others + old.min(new)..others + old.max(new);
                outdated.inputs.extend(crossed.map(|limit| Input::claim_limit(text, limit)));
                *total = others + new;
            }
        }
    }
}

impl World<'_> {
    /// Whether the pods in the namespaces of a backup mount no more claims than `limit`.
    pub(crate) fn mounts_at_most(&self, backup: &Value, limit: usize) -> bool {
        let included = &backup["spec"]["includedNamespaces"];
        let excluded = &backup["spec"]["excludedNamespaces"];
        let text = format!("{included} {excluded}");
        self.depends_on(Input::claim_limit(&text, limit));
        let mut mounted = self.indexes.mounted_claims.borrow_mut();
        let MountedClaims { by_namespace, totals } =
            mounted.get_or_insert_with(|| MountedClaims::of(self.store));
        let (_, total) = totals.entry(text).or_insert_with(|| {
            let filter =
                json!({"spec": {"includedNamespaces": included, "excludedNamespaces": excluded}});
            let total = by_namespace
                .iter()
                .filter(|(name, _)| includes_namespace(&filter, name))
                .map(|(_, claims)| claims)
                .sum();
            (filter, total)
        });
        *total <= limit
    }
}
