//! A directory of `tests/data` with the input files of one case.
//!
//! Its `recorded.yaml`, if it has one, derives more files from the objects of a real operator in
//! `tests/data/operators`:
//!
//! ```yaml
//! worlds:
//!   world.yaml:
//!     state: cloudnative-pg/healthy
//!     patches:
//!       Cluster/orders: {spec: {instances: 2}}
//!       Pod/orders-3: null
//! requests:
//!   request.yaml: {update: Cluster/orders, patch: {spec: {instances: 1}}}
//!   review.yaml: {delete: Pod/orders-2}
//! ```
//!
//! The database of each world is `shop/orders`. The requests are about the objects of `world.yaml`.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Value, json};

use super::command::TempDir;
use super::objects::{merged, yaml_documents};
use super::source::sources;
use super::world::{World, recording_time};

const NAMESPACE: &str = "shop";

/// The files of a case, with the derived ones in place of `recorded.yaml`.
#[derive(Default)]
pub(crate) struct Case {
    /// The contents, by their path within the directory.
    pub(crate) files: BTreeMap<String, String>,
    /// The flag `--now` with the time of its latest recorded state, if it has one.
    pub(crate) now: Option<String>,
}

impl Case {
    pub(crate) fn load(path: &str) -> Self {
        let mut case = Self::default();
        for file in sources(path) {
            case.files.insert(file.path[path.len() + 1..].to_owned(), file.text);
        }

        if let Some(text) = case.files.remove("recorded.yaml") {
            let derived = serde_json::from_value(yaml_documents(&text).remove(0));
            case.add_derived(&derived.unwrap_or_else(|error| panic!("{path}: {error}")));
        }
        case
    }

    /// Returns the objects of its `world.yaml`.
    pub(crate) fn world(&self) -> World {
        World::from_yaml(&self.files["world.yaml"])
    }

    /// Returns a directory with its files, in which commands can run.
    pub(crate) fn directory(&self) -> TempDir {
        let directory = TempDir::with(&[]);
        for (name, text) in &self.files {
            directory.add(name, text);
        }
        directory
    }

    fn add_derived(&mut self, derived: &DerivedFiles) {
        for (name, world) in &derived.worlds {
            self.files.insert(name.clone(), world.build().to_list().to_string());
        }

        let world = self.world();
        for (name, request) in &derived.requests {
            self.files.insert(name.clone(), request.review(&world).to_string());
        }

        let times = derived.worlds.values().map(|world| recording_time(&world.state));
        self.now = times.max().map(|time| format!("--now={time}"));
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DerivedFiles {
    worlds: BTreeMap<String, DerivedWorld>,
    #[serde(default)]
    requests: BTreeMap<String, DerivedRequest>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DerivedWorld {
    state: String,
    /// Merge patches, by the kind of their objects and a prefix of the name. `null` removes those.
    #[serde(default)]
    patches: BTreeMap<String, Value>,
}

impl DerivedWorld {
    fn build(&self) -> World {
        let mut world = World::recorded(&self.state, NAMESPACE);
        for (target, patch) in &self.patches {
            let (kind, prefix) = kind_and_name(target);
            world = if patch.is_null() {
                world.without(kind, prefix)
            } else {
                world.with(kind, prefix, patch)
            };
        }
        world
    }
}

#[derive(Deserialize)]
#[serde(untagged, deny_unknown_fields)]
enum DerivedRequest {
    Update { update: String, patch: Value },
    Delete { delete: String },
}

impl DerivedRequest {
    fn review(&self, world: &World) -> Value {
        let (operation, target, patch) = match self {
            Self::Update { update, patch } => ("UPDATE", update, Some(patch)),
            Self::Delete { delete } => ("DELETE", delete, None),
        };
        let (kind, name) = kind_and_name(target);
        let old = world.get(kind, name);
        let new = patch.map(|patch| merged(old.clone(), patch));

        let api_version = old["apiVersion"].as_str().unwrap();
        let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
        let plural = format!("{}s", kind.to_lowercase());

        json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
            "uid": "r1", "operation": operation, "userInfo": {"username": "engineer"},
            "kind": {"group": group, "version": version, "kind": kind},
            "resource": {"group": group, "version": version, "resource": plural},
            "namespace": NAMESPACE, "name": name, "oldObject": old, "object": new}})
    }
}

fn kind_and_name(target: &str) -> (&str, &str) {
    target.split_once('/').unwrap_or_else(|| panic!("{target} is not KIND/NAME"))
}
