//! Installations of the systems that have a shipped DatabaseProfile, from `tests/data/profiles.yaml`.

use std::collections::BTreeMap;

use firebreak::base::yaml;
use serde::Deserialize;
use serde_json::{Value, json};

use super::objects::resource;
use super::source::source;
use super::world::World;

type Labels = BTreeMap<String, String>;

/// One installation of a system. `tests/data/profiles.yaml` describes the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct System {
    pub(crate) profile: String,
    #[serde(default)]
    labels: Labels,
    kind: Option<String>,
    owner: Option<String>,
    pub(crate) workloads: BTreeMap<String, Workload>,
    pub(crate) states: Vec<SystemState>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Workload {
    replicas: usize,
    #[serde(default)]
    labels: Labels,
    #[serde(default)]
    each: BTreeMap<String, Vec<String>>,
    #[serde(default)]
    pub(crate) outsider: bool,
    kind: Option<String>,
    owner: Option<String>,
    image: Option<String>,
    #[serde(default)]
    volume: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SystemState {
    #[serde(default)]
    resources: BTreeMap<String, Value>,
    #[serde(default)]
    missing: Vec<String>,
    #[serde(default)]
    annotations: BTreeMap<String, Labels>,
    #[serde(default)]
    pub(crate) kill: BTreeMap<String, String>,
    pub(crate) standbys: Option<Vec<String>>,
    pub(crate) assumes: Option<String>,
}

pub(crate) fn systems() -> Vec<System> {
    let documents = ["profiles", "profile-variants"]
        .into_iter()
        .flat_map(|name| yaml::read(&source(&format!("tests/data/{name}.yaml")).text, usize::MAX));
    let systems = documents.map(|document| document.unwrap().value);
    let parse = |value| serde_json::from_value(value).unwrap();
    systems.map(parse).collect()
}

/// Returns the world of each state of each profile.
pub(crate) fn worlds_by_profile() -> Vec<Vec<World>> {
    let mut worlds: BTreeMap<String, Vec<_>> = BTreeMap::new();
    for system in systems() {
        let states = system.states.iter().map(|state| system.world(state));
        worlds.entry(system.profile.clone()).or_default().extend(states);
    }
    worlds.into_values().collect()
}

/// Returns the first state of the first installation of a profile.
pub(crate) fn healthy_world(profile: &str) -> World {
    let system = systems().into_iter().find(|system| system.profile == profile).unwrap();
    system.world(&system.states[0])
}

/// Builds an owner reference from `apiVersion kind name`.
fn reference(text: &str) -> Value {
    let parts: Vec<&str> = text.split(' ').collect();
    json!({"apiVersion": parts[0], "kind": parts[1], "name": parts[2], "controller": true})
}

/// Builds an object in the namespace `db` from `apiVersion kind name` and its other fields.
fn in_db(text: &str, fields: &Value) -> Value {
    let parts: Vec<&str> = text.split(' ').collect();
    resource(parts[0], parts[1], &format!("db/{}", parts[2]), fields)
}

impl System {
    /// Builds the pods of a workload, and the workload itself if it is a StatefulSet.
    fn workload_objects(&self, name: &str, workload: &Workload, state: &SystemState) -> Vec<Value> {
        let mut labels = self.labels.clone();
        labels.extend(workload.labels.clone());
        let kind =
            workload.kind.as_deref().or(self.kind.as_deref()).unwrap_or("apps/v1 StatefulSet");
        let workload_name = format!("{kind} {name}");
        let mut spec =
            json!({"nodeName": "node", "containers": [{"name": "main", "image": workload.image}]});
        if workload.volume {
            spec["volumes"] = json!([{"persistentVolumeClaim": {"claimName": "data"}}]);
        }
        let pod = |ordinal: usize| {
            let mut labels = labels.clone();
            let own = workload.each.iter();
            labels.extend(own.map(|(key, values)| (key.clone(), values[ordinal].clone())));
            let fields = json!({
                "metadata": {"labels": labels, "ownerReferences": [reference(&workload_name)],
                    "annotations": state.annotations.get(&format!("{name}-{ordinal}"))},
                "spec": spec,
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
            });
            in_db(&format!("v1 Pod {name}-{ordinal}"), &fields)
        };
        let mut all: Vec<Value> = (0..workload.replicas).map(pod).collect();
        if kind.starts_with("apps/") {
            let shared = if workload.outsider { None } else { self.owner.as_deref() };
            let owner = workload.owner.as_deref().or(shared);
            let owners: Vec<Value> = owner.into_iter().map(reference).collect();
            let template = json!({"metadata": {"labels": labels}, "spec": spec});
            let fields = json!({
                "metadata": {"ownerReferences": owners},
                "spec": {"replicas": workload.replicas, "template": template},
            });
            all.push(in_db(&workload_name, &fields));
        }
        all
    }

    pub(crate) fn world(&self, state: &SystemState) -> World {
        let workloads = self.workloads.iter();
        let workloads =
            workloads.flat_map(|(name, workload)| self.workload_objects(name, workload, state));
        let is_missing =
            |it: &Value| state.missing.iter().any(|name| it["metadata"]["name"] == **name);
        let mut all: Vec<Value> = workloads.filter(|it| !is_missing(it)).collect();
        let resources = state.resources.iter();
        all.extend(resources.map(|(name, fields)| in_db(name, fields)));
        all.push(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "db"}}));
        all.push(json!({
            "apiVersion": "v1", "kind": "Node", "metadata": {"name": "node"},
            "status": {"conditions": [{"type": "Ready", "status": "True"}]},
        }));
        World::new(all)
    }
}
