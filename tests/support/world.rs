//! A test world: a set of objects that a test loads, edits, and hands to firebreak in any form.
//!
//! An area of the tests may add methods that build its own kind of cluster, as
//! `tests/quick/guard/deletion/world.rs` does.

use firebreak::admit::view::View;
use firebreak::base::object::Object;
use firebreak::cli::inputs::examples;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{ClusterCache, Inventory, Origin, find_live, trim_for_recording};
use firebreak::model::redact::Redactor;
use serde_json::{Value, json};

use super::command::TempDir;
use super::objects::{blast_radius_policy, list_of, to_objects, yaml_documents};
use super::source::{root, source, sources};

const RECORDINGS: &str = "tests/data/operators";

/// The objects of a cluster, its policies among them.
#[derive(Debug, Clone, Default)]
pub(crate) struct World {
    pub(crate) objects: Vec<Value>,
}

/// Loading.
impl World {
    pub(crate) fn new(objects: impl IntoIterator<Item = Value>) -> Self {
        Self { objects: objects.into_iter().collect() }
    }

    pub(crate) fn from_objects<'o>(objects: impl IntoIterator<Item = &'o Object>) -> Self {
        Self::new(objects.into_iter().map(|object| object.value().clone()))
    }

    /// Parses YAML or JSON. A document is an object, a sequence of objects, a `List`, or empty.
    #[track_caller]
    pub(crate) fn from_yaml(text: &str) -> Self {
        let mut objects = Vec::new();
        for mut document in yaml_documents(text) {
            if document["kind"] == "List" {
                document = document["items"].take();
            }

            if let Value::Array(items) = document {
                objects.extend(items);
            } else if !document.is_null() {
                objects.push(document);
            }
        }
        Self { objects }
    }

    /// Reads a file of the project, or every file below one of its directories.
    pub(crate) fn load(path: &str) -> Self {
        let files = if root().join(path).is_dir() { sources(path) } else { vec![source(path)] };
        Self::new(files.iter().flat_map(|file| Self::from_yaml(&file.text).objects))
    }

    /// Returns the objects of a real operator in a state such as `zalando/healthy`. They are moved
    /// to `namespace`, because each recording has a namespace of its own.
    pub(crate) fn recorded(state: &str, namespace: &str) -> Self {
        let witness = witness(state);
        let (original, _) = witness["database"].as_str().unwrap().split_once('/').unwrap();
        let text = source(&format!("{RECORDINGS}/{state}.yaml")).text;
        Self::from_yaml(&text.replace(original, namespace))
    }

    /// Returns the cluster of the examples, which has no policies.
    pub(crate) fn example() -> Self {
        let manifests = examples::world().unwrap();
        Self::from_objects(manifests.iter().map(|manifest| &manifest.object))
    }
}

/// Editing.
impl World {
    /// Adds an object.
    pub(crate) fn and(mut self, object: Value) -> Self {
        self.objects.push(object);
        self
    }

    /// Applies a merge patch to the objects of a kind whose names start with `prefix`. There must
    /// be one.
    #[track_caller]
    pub(crate) fn with(mut self, kind: &str, prefix: &str, patch: &Value) -> Self {
        assert!(self.objects.iter().any(|object| is(object, kind, prefix)), "no {kind} {prefix}");

        for object in &mut self.objects {
            if is(object, kind, prefix) {
                json_patch::merge(object, patch);
            }
        }
        self
    }

    /// Removes the objects of a kind whose names start with `prefix`.
    pub(crate) fn without(mut self, kind: &str, prefix: &str) -> Self {
        self.objects.retain(|object| !is(object, kind, prefix));
        self
    }

    /// Applies a merge patch, in place, to the first object of any kind that has this name.
    #[track_caller]
    pub(crate) fn patch(&mut self, name: &str, patch: &Value) {
        let mut objects = self.objects.iter_mut();
        let Some(object) = objects.find(|object| object["metadata"]["name"] == name) else {
            panic!("no object is called {name}");
        };
        json_patch::merge(object, patch);
    }

    /// Returns a copy of an object.
    #[track_caller]
    pub(crate) fn get(&self, kind: &str, name: &str) -> Value {
        let mut objects = self.objects.iter();
        match objects.find(|object| object["kind"] == kind && object["metadata"]["name"] == name) {
            Some(object) => object.clone(),
            None => panic!("no {kind} {name}"),
        }
    }
}

/// Handing the objects to firebreak. `FakeApi::new` serves them.
impl World {
    pub(crate) fn to_objects(&self) -> Vec<Object> {
        to_objects(self.objects.iter().cloned())
    }

    /// Returns the inventory of a cluster that has exactly these objects, and no live chaos.
    pub(crate) fn inventory(&self) -> Inventory {
        Inventory::from_objects(&self.to_objects(), Origin::Recorded)
    }

    /// Returns the inventory, with the chaos among the objects counted as live.
    pub(crate) fn live_inventory(&self) -> Inventory {
        let objects = self.to_objects();
        let inventory = Inventory::from_objects(&objects, Origin::Recorded);
        let live = find_live(&objects, &inventory);
        inventory.with_live(live)
    }

    /// Returns the inventory of a repository with these manifests, which assumes their pods.
    pub(crate) fn declared_inventory(&self) -> Inventory {
        Inventory::from_objects(&self.to_objects(), Origin::Manifests)
    }

    /// Returns the cache of a server that has watched these objects.
    pub(crate) fn cache(&self) -> ClusterCache {
        let mut cache = ClusterCache::default();
        for object in self.to_objects() {
            cache.put(object);
        }
        cache
    }

    /// Compiles the policies and exemptions among the objects, which must be valid.
    #[track_caller]
    pub(crate) fn policies(&self) -> PolicySet {
        PolicySet::compile(&self.to_objects()).unwrap()
    }

    /// Returns the inventory and the policies, as the webhook gets them.
    #[track_caller]
    pub(crate) fn view(&self) -> View {
        View { inventory: self.inventory().into(), policies: self.policies().into() }
    }

    /// Returns the objects as `firebreak snapshot` writes them.
    pub(crate) fn snapshot(&self) -> Self {
        let trimmed: Vec<Object> =
            self.to_objects().iter().filter_map(trim_for_recording).collect();
        let redactor = Redactor::new(&trimmed);
        Self::new(trimmed.iter().map(|object| redactor.object(object).value().clone()))
    }

    /// Returns the objects as one `List`, for a snapshot.
    pub(crate) fn to_list(&self) -> Value {
        list_of(&self.objects)
    }

    /// Returns a directory in which commands find the objects with `--world=world.json`.
    pub(crate) fn directory(&self) -> TempDir {
        TempDir::with(&[("world.json", &self.to_list().to_string())])
    }
}

fn is(object: &Value, kind: &str, prefix: &str) -> bool {
    let name = object["metadata"]["name"].as_str().unwrap_or_default();
    object["kind"] == kind && name.starts_with(prefix)
}

/// Returns the time at which a state of [`World::recorded`] was recorded.
pub(crate) fn recording_time(state: &str) -> String {
    witness(state)["time"].as_str().unwrap().to_owned()
}

fn witness(state: &str) -> Value {
    let (system, name) = state.split_once('/').unwrap();
    let text = source(&format!("{RECORDINGS}/{system}/witness.json")).text;
    let states: Value = serde_json::from_str(&text).unwrap();
    states.get(name).unwrap_or_else(|| panic!("{state} was not recorded")).clone()
}

/// The error with which [`with_unlistable`] fails a list.
pub(crate) const LIST_ERROR: &str = "pods is forbidden";

/// Returns the inventory of a cache in which one kind cannot be listed.
pub(crate) fn with_unlistable(cluster: &ClusterCache, group: &str, kind: &str) -> Inventory {
    let mut cluster = cluster.clone();
    cluster.set_list_error(group, kind, Some(LIST_ERROR.to_owned()));
    cluster.inventory()
}

/// Compiles one policy, named `p`, that has these limits.
#[track_caller]
pub(crate) fn policy_with_limits(limits: &Value) -> PolicySet {
    World::new([blast_radius_policy("p", &json!({"limits": limits}))]).policies()
}
