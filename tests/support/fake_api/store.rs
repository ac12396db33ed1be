//! The stored objects, their `resourceVersion`s and their history. A test reads and changes them
//! directly, without requests.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::{Value, json};
use tokio::sync::watch;
use tokio::time::timeout;

use super::path::{Key, path_of};
use super::{FakeApi, State};

#[derive(Default)]
pub(super) struct Store {
    pub(super) objects: BTreeMap<Key, Value>,
    /// The `resourceVersion` of the last change.
    pub(super) version: u64,
    pub(super) history: Vec<Change>,
    last_serial: u64,
    changed: watch::Sender<()>,
}

/// A change to an object, by a client or by the test.
#[derive(Debug, Clone)]
pub(crate) struct Change {
    /// The type of its watch event: `ADDED`, `MODIFIED` or `DELETED`.
    pub(crate) event: &'static str,
    pub(crate) object: Value,
    pub(super) key: Key,
    pub(super) version: u64,
}

impl Store {
    /// Returns a number for a UID or a generated name.
    pub(super) fn next_serial(&mut self) -> u64 {
        self.last_serial += 1;
        self.last_serial
    }
}

impl State {
    pub(super) fn create(&mut self, key: Key, mut object: Value) -> Value {
        if object["metadata"]["uid"].is_null() {
            object["metadata"]["uid"] = json!(format!("uid-{}", self.store.next_serial()));
        }
        self.put(key, object)
    }

    pub(super) fn put(&mut self, key: Key, object: Value) -> Value {
        if let (Some(api_version), Some(kind)) =
            (object["apiVersion"].as_str(), object["kind"].as_str())
        {
            self.kinds.add(api_version, kind, !key.namespace.is_empty());
        }

        let event = if self.store.objects.contains_key(&key) { "MODIFIED" } else { "ADDED" };
        let object = self.record(event, key.clone(), object);
        self.store.objects.insert(key, object.clone());
        object
    }

    pub(super) fn remove(&mut self, key: &Key) -> Option<Value> {
        let object = self.store.objects.remove(key)?;
        Some(self.record("DELETED", key.clone(), object))
    }

    /// Gives a changed object its `resourceVersion`, and tells everyone who waits for changes.
    fn record(&mut self, event: &'static str, key: Key, mut object: Value) -> Value {
        self.store.version += 1;
        object["metadata"]["resourceVersion"] = json!(self.store.version.to_string());

        let change = Change { event, object: object.clone(), key, version: self.store.version };
        self.watches.deliver(&change);
        self.hooks.observe(&change);
        self.store.history.push(change);
        self.store.changed.send_replace(());
        object
    }
}

impl FakeApi {
    /// Stores an object as it is, whether or not one of its name exists.
    pub(crate) fn put(&self, object: Value) {
        let key = Key::at(&path_of(&object));
        self.state().put(key, object);
    }

    /// Stores an object as a new one: it gets a UID of its own, unless it has one.
    pub(crate) fn create(&self, object: Value) {
        let key = Key::at(&path_of(&object));
        self.state().create(key, object);
    }

    /// Applies a merge patch to the object at a path.
    pub(crate) fn patch(&self, path: &str, patch: &Value) {
        self.edit(path, |object| json_patch::merge(object, patch));
    }

    /// Changes the object at a path.
    pub(crate) fn edit(&self, path: &str, change: impl FnOnce(&mut Value)) {
        let mut object = self.get(path).unwrap_or_else(|| panic!("{path} does not exist"));
        change(&mut object);
        self.state().put(Key::at(path), object);
    }

    /// Lets a function change every object, and stores those that it has changed.
    pub(crate) fn edit_all(&self, mut change: impl FnMut(&mut Value)) {
        let objects = self.state().store.objects.clone();
        for (key, before) in objects {
            let mut after = before.clone();
            change(&mut after);
            if after != before {
                self.state().put(key, after);
            }
        }
    }

    /// Removes the object at a path, whatever its finalizers, and returns it.
    pub(crate) fn remove(&self, path: &str) -> Option<Value> {
        self.state().remove(&Key::at(path))
    }

    /// Removes every object that meets a condition.
    pub(crate) fn remove_all(&self, condition: impl Fn(&Value) -> bool) {
        let objects = self.state().store.objects.clone();
        for (key, object) in objects {
            if condition(&object) {
                self.state().remove(&key);
            }
        }
    }

    /// Returns the object at a path.
    pub(crate) fn get(&self, path: &str) -> Option<Value> {
        self.state().store.objects.get(&Key::at(path)).cloned()
    }

    /// Returns the status of the object at a path, or null.
    pub(crate) fn status(&self, path: &str) -> Value {
        self.get(path).unwrap_or_default()["status"].take()
    }

    /// Returns the objects of the collection at a path.
    pub(crate) fn list(&self, path: &str) -> Vec<Value> {
        let collection = Key::at(path);
        let state = self.state();
        let members = state.store.objects.iter().filter(|(key, _)| collection.contains(key));
        members.map(|(_, object)| object.clone()).collect()
    }

    /// Returns the objects that meet a condition, ordered by group, resource, namespace and name.
    pub(crate) fn select(&self, condition: impl Fn(&Value) -> bool) -> Vec<Value> {
        self.state().store.objects.values().filter(|object| condition(object)).cloned().collect()
    }

    /// Returns the first object whose path contains a string, or null.
    pub(crate) fn find(&self, part: &str) -> Value {
        let found = self.select(|object| path_of(object).contains(part));
        found.into_iter().next().unwrap_or_default()
    }

    /// Returns every change so far, in order.
    pub(crate) fn history(&self) -> Vec<Change> {
        self.state().store.history.clone()
    }

    /// Starts the `resourceVersion`s again from zero, as a restore of etcd does.
    pub(crate) fn reset_resource_version(&self) {
        self.state().store.version = 0;
    }

    /// Waits for a condition, which is checked after every change and once a second. Returns
    /// whether it held in time.
    pub(crate) async fn wait_until(&self, limit: Duration, condition: impl Fn() -> bool) -> bool {
        let mut changes = self.state().store.changed.subscribe();
        let waiting = async {
            while !condition() {
                let _ = timeout(Duration::from_secs(1), changes.changed()).await;
            }
        };
        timeout(limit, waiting).await.is_ok()
    }
}
