//! Passes the watch events of single objects to whoever waits for them.

use std::sync::{Mutex, MutexGuard, PoisonError};

use tokio::sync::mpsc;

use super::list_watch::Change;
use crate::base::object::{Object, ObjectRef};
use crate::model::inventory::ClusterCache;

/// What a watch has seen of an object.
#[derive(Debug)]
pub(crate) enum ObjectEvent {
    Changed(Object),
    Deleted,
    /// Its kind was listed again, so changes may have been missed.
    Relisted,
}

#[derive(Default)]
pub(super) struct Subscriptions(Mutex<Vec<Subscription>>);

struct Subscription {
    object: ObjectRef,
    events: mpsc::UnboundedSender<ObjectEvent>,
}

impl Subscriptions {
    fn open(&self) -> MutexGuard<'_, Vec<Subscription>> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|subscription| !subscription.events.is_closed());
        all
    }

    /// Returns the events of these objects from now on. The versions in the references do not matter.
    pub(super) fn add(&self, objects: Vec<ObjectRef>) -> mpsc::UnboundedReceiver<ObjectEvent> {
        let (sender, receiver) = mpsc::unbounded_channel();
        let each =
            objects.into_iter().map(|object| Subscription { object, events: sender.clone() });
        self.open().extend(each);
        receiver
    }

    /// Passes on a change that has not been applied to `cluster` yet.
    pub(super) fn notify(&self, change: &Change, cluster: &ClusterCache) {
        let served = &change.health().served;
        for Subscription { object, events } in self.open().iter() {
            if object.kind != served.kind || object.group != served.group {
                continue;
            }

            let is_same = |other: &ObjectRef| {
                other.name == object.name && other.namespace == object.namespace
            };
            let event = match change {
                Change::Put(_, new) if is_same(new.reference()) => {
                    ObjectEvent::Changed(new.clone())
                }
                Change::Removed(_, removed) if is_same(removed) => ObjectEvent::Deleted,
                Change::Listed(_, list) if cluster.contains(object) && !list.contains(object) => {
                    ObjectEvent::Deleted
                }
                Change::Listed(..) => ObjectEvent::Relisted,
                Change::Put(..)
                | Change::Removed(..)
                | Change::Gone(_)
                | Change::Unlistable(..)
                | Change::Appeared(_) => continue,
            };

            // The subscriber may have just stopped waiting.
            let _ = events.send(event);
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::health::WatchHealth;
    use super::super::served::ServedKind;
    use super::*;

    #[test]
    fn new_list_shows_the_deletion_only_of_an_object_that_was_cached() {
        for (api_version, kind, namespace) in [
            ("v1", "Namespace", ""),
            ("v1", "PersistentVolume", ""),
            ("v1", "PersistentVolumeClaim", "kv"),
            ("apps/v1", "StatefulSet", "kv"),
            ("postgresql.cnpg.io/v1", "Database", "kv"),
            ("firebreak.dev/v1alpha1", "BlastRadiusPolicy", ""),
        ] {
            let object = json!({"apiVersion": api_version, "kind": kind, "spec": {"replicas": 3},
                "metadata": {"name": "etcd", "namespace": namespace}});
            let object = Object::new(object).unwrap();
            let reference = object.reference().clone();
            let served = ServedKind::named(&reference.group, &reference.version, kind, "objects");

            let mut holding = ClusterCache::default();
            holding.put(object);
            let empty = ClusterCache::default();

            for (before, after, is_deleted) in
                [(&holding, &empty, true), (&holding, &holding, false), (&empty, &empty, false)]
            {
                let subscriptions = Subscriptions::default();
                let mut events = subscriptions.add(vec![reference.clone()]);
                subscriptions.notify(
                    &Change::Listed(WatchHealth::new(served.clone()), after.clone()),
                    before,
                );

                let event = events.try_recv().unwrap();
                assert_eq!(matches!(event, ObjectEvent::Deleted), is_deleted, "{kind}: {event:?}");
            }
        }
    }
}
