//! A cluster as it will be once the stores beside a draft of BackupDefaults are applied.

use std::cell::Cell;

use crate::backup::{ClusterLookup, SecretState};
use crate::base::object::Object;

pub(super) struct WithStores<'a> {
    cluster: &'a dyn ClusterLookup,
    /// The drafted stores in one namespace that the cluster lacks.
    pub(super) missing: Vec<&'a Object>,
    /// Whether a Secret was asked for that could not be read.
    pub(super) has_unread_secret: Cell<bool>,
}

impl<'a> WithStores<'a> {
    /// A store that exists wins over its draft, because other databases may already write to it.
    pub(super) fn new(
        cluster: &'a dyn ClusterLookup,
        drafted: &'a [Object],
        namespace: &str,
    ) -> Self {
        let is_missing = |store: &&Object| {
            let own = store.reference();
            own.namespace == namespace
                && cluster.objects(&own.group, &own.kind, namespace).is_some_and(|present| {
                    present.iter().all(|other| other.reference().name != own.name)
                })
        };
        Self {
            cluster,
            missing: drafted.iter().filter(is_missing).collect(),
            has_unread_secret: Cell::new(false),
        }
    }
}

impl ClusterLookup for WithStores<'_> {
    fn namespace(&self, name: &str) -> Option<Object> {
        self.cluster.namespace(name)
    }

    fn objects(&self, group: &str, kind: &str, namespace: &str) -> Option<Vec<Object>> {
        let mut all = self.cluster.objects(group, kind, namespace)?;
        for store in &self.missing {
            let is_in_scope = namespace.is_empty() || store.reference().namespace == namespace;
            if store.is(group, kind) && is_in_scope {
                all.push(Object::clone(store));
            }
        }
        Some(all)
    }

    fn secret(&self, namespace: &str, name: &str) -> SecretState {
        let state = self.cluster.secret(namespace, name);
        if state == SecretState::Unknown {
            self.has_unread_secret.set(true);
        }
        state
    }

    fn is_reachable(&self, defaults: &str) -> bool {
        self.cluster.is_reachable(defaults)
    }
}
