//! Verdicts of `policies/default.yaml` on pod kills, for each shipped DatabaseProfile.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::sync::LazyLock;

use firebreak::base::object::Object;
use firebreak::base::pseudonymize::Pseudonymizer;
use firebreak::base::request::{Request, User};
use firebreak::base::yaml;
use firebreak::guard::judge::{Verdict, judge};
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, trim_for_recording};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::quick::guard::judge::spec::objects;
use crate::quick::model::inventory::clusters::{recorded, to_objects};
use crate::support::source::source;

type Labels = BTreeMap<String, String>;

/// One installation of a system. `tests/data/profiles.yaml` describes the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct System {
    profile: String,
    #[serde(default)]
    labels: Labels,
    kind: Option<String>,
    owner: Option<String>,
    workloads: BTreeMap<String, Workload>,
    states: Vec<State>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Workload {
    replicas: usize,
    #[serde(default)]
    labels: Labels,
    #[serde(default)]
    each: BTreeMap<String, Vec<String>>,
    #[serde(default)]
    outsider: bool,
    kind: Option<String>,
    owner: Option<String>,
    image: Option<String>,
    #[serde(default)]
    volume: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct State {
    #[serde(default)]
    resources: BTreeMap<String, Value>,
    #[serde(default)]
    missing: Vec<String>,
    #[serde(default)]
    annotations: BTreeMap<String, Labels>,
    #[serde(default)]
    kill: BTreeMap<String, String>,
    standbys: Option<Vec<String>>,
    assumes: Option<String>,
}

fn systems() -> Vec<System> {
    let documents = ["profiles", "profile-variants"]
        .into_iter()
        .flat_map(|name| yaml::read(&source(&format!("tests/data/{name}.yaml")).text, usize::MAX));
    let systems = documents.map(|document| document.unwrap().value);
    let parse = |value| serde_json::from_value(value).unwrap();
    systems.map(parse).collect()
}

/// Returns the objects of each state of each profile.
pub(crate) fn worlds_by_profile() -> Vec<Vec<Vec<Object>>> {
    let mut worlds: BTreeMap<String, Vec<_>> = BTreeMap::new();
    for system in systems() {
        let states = system.states.iter().map(|state| system.objects(state));
        worlds.entry(system.profile.clone()).or_default().extend(states);
    }
    worlds.into_values().collect()
}

/// Returns the first state of the first installation of a profile.
pub(super) fn healthy_world(profile: &str) -> Vec<Object> {
    let system = systems().into_iter().find(|system| system.profile == profile).unwrap();
    system.objects(&system.states[0])
}

/// Builds an owner reference from `apiVersion kind name`.
fn reference(text: &str) -> Value {
    let parts: Vec<&str> = text.split(' ').collect();
    json!({"apiVersion": parts[0], "kind": parts[1], "name": parts[2], "controller": true})
}

/// Builds an object from `apiVersion kind name` and its other fields.
fn object(text: &str, mut fields: Value) -> Value {
    let reference = reference(text);
    fields["apiVersion"] = reference["apiVersion"].clone();
    fields["kind"] = reference["kind"].clone();
    fields["metadata"]["name"] = reference["name"].clone();
    fields["metadata"]["namespace"] = json!("db");
    fields
}

impl System {
    /// Builds the pods of a workload, and the workload itself if it is a StatefulSet.
    fn workload_objects(&self, name: &str, workload: &Workload, state: &State) -> Vec<Value> {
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
            object(&format!("v1 Pod {name}-{ordinal}"), fields)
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
            all.push(object(&workload_name, fields));
        }
        all
    }

    fn world(&self, state: &State) -> Inventory {
        recorded(&self.objects(state))
    }

    fn objects(&self, state: &State) -> Vec<Object> {
        let workloads = self.workloads.iter();
        let workloads =
            workloads.flat_map(|(name, workload)| self.workload_objects(name, workload, state));
        let is_missing =
            |it: &Value| state.missing.iter().any(|name| it["metadata"]["name"] == **name);
        let mut all: Vec<Value> = workloads.filter(|it| !is_missing(it)).collect();
        let resources = state.resources.iter();
        all.extend(resources.map(|(name, fields)| object(name, fields.clone())));
        all.push(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "db"}}));
        all.push(json!({
            "apiVersion": "v1", "kind": "Node", "metadata": {"name": "node"},
            "status": {"conditions": [{"type": "Ready", "status": "True"}]},
        }));
        to_objects(all)
    }
}

/// Judges the kill of these pods by `policies/default.yaml`.
fn judge_kill(world: &Inventory, pods: &str) -> Verdict {
    static POLICIES: LazyLock<PolicySet> = LazyLock::new(|| {
        let policies = objects(include_str!("../../../../policies/default.yaml"), "default.yaml");
        PolicySet::compile(&policies).unwrap()
    });
    let pods: Vec<&str> = pods.split(' ').collect();
    let namespace = world.pods().next().unwrap().1.namespace.as_str();
    for pod in &pods {
        assert!(world.find_pod(namespace, pod).is_some(), "no pod {pod}");
    }
    let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill", "namespace": namespace},
        "spec": {"action": "pod-kill", "mode": "all", "selector": {"pods": {namespace: pods}}}});
    let request = Request::create(Object::new(chaos).unwrap(), User::named("engineer"));
    judge(world, &POLICIES, &request, "2026-11-24T12:00:00Z".parse().unwrap())
}

/// Returns `allowed`, or the reasons for which the policy for databases denies the kill.
fn verdict(world: &Inventory, pods: &str) -> String {
    let violations = judge_kill(world, pods).violations;
    if violations.is_empty() {
        return "allowed".to_owned();
    }
    let relevant = violations.iter().filter(|it| it.policy != "default");
    let reasons: BTreeSet<&str> =
        relevant.map(firebreak::guard::policy::Violation::reason_name).collect();
    Vec::from_iter(reasons).join(" ")
}

/// Returns the expectations of a state that do not hold. `rename` gives the names in `world`.
fn mismatches(state: &State, world: &Inventory, rename: impl Fn(&str) -> String) -> Vec<String> {
    let mut failures = Vec::new();
    for (pods, expected) in &state.kill {
        let found = verdict(world, &rename(pods));
        if found != *expected {
            failures.push(format!("{pods}: {found}, expected {expected}"));
        }
    }
    let databases = || world.groups().filter_map(|(_, group)| group.database.as_ref());
    if let Some(expected) = &state.standbys {
        let found = databases().flat_map(|database| &database.standbys);
        let found: BTreeSet<String> = found.map(|id| world.pod(*id).name.to_string()).collect();
        if found != expected.iter().map(|name| rename(name)).collect::<BTreeSet<_>>() {
            failures.push(format!("standbys {found:?}, expected {expected:?}"));
        }
    }
    if let Some(expected) = &state.assumes {
        let allowed = state.kill.iter().find(|(_, verdict)| *verdict == "allowed");
        let warnings = format!("{:?}", judge_kill(world, &rename(allowed.unwrap().0)).warnings);
        if !warnings.contains(expected) || expected.is_empty() && warnings.contains("assum") {
            failures.push(format!("warnings {warnings}, expected {expected:?}"));
        }
    }
    // A failing expression denies too, so it could pass for the rule that is under test.
    let doubts = databases().filter_map(|database| database.doubt.clone());
    failures.extend(
        doubts
            .filter(|doubt| doubt.starts_with("in the profile") && !doubt.contains("spec.leader")),
    );
    failures
}

fn assert_every_state(check: impl Fn(&System, &State) -> Vec<String>) {
    let mut failures = Vec::new();
    for system in systems() {
        for (index, state) in system.states.iter().enumerate() {
            let describe = |failure| format!("{}, state {index}, {failure}", system.profile);
            failures.extend(check(&system, state).into_iter().map(describe));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn kills_get_the_expected_verdicts() {
    assert_every_state(|system, state| mismatches(state, &system.world(state), str::to_owned));
}

#[test]
fn trimmed_and_pseudonymized_objects_give_the_same_verdicts() {
    let names = Pseudonymizer::new("pepper");
    assert_every_state(|system, state| {
        let objects = system.objects(state);
        let trimmed = objects.iter().filter_map(trim_for_recording);
        let hashed: Vec<Object> =
            trimmed.map(|object| names.object(&object).unwrap().object).collect();
        mismatches(state, &recorded(&hashed), |name| names.text(name))
    });
}

#[test]
fn stateless_deployment_with_the_labels_of_members_is_no_database() {
    // The members of these profiles are such Deployments.
    let stateless = ["rook-mon", "spotahome-sentinel"];
    for profile in shipped() {
        let members = &profile.value()["spec"]["members"];
        let mut labels = members["matchLabels"].clone();
        for required in members["matchExpressions"].as_array().into_iter().flatten() {
            if required["operator"] == "Exists" || required["operator"] == "In" {
                labels[required["key"].as_str().unwrap()] =
                    json!(required["values"][0].as_str().unwrap_or("x"));
            }
        }
        let owners = [reference("apps/v1 Deployment web")];
        let pod = object(
            "v1 Pod web-0",
            json!({"metadata": {"labels": labels, "ownerReferences": owners}}),
        );
        let world = recorded(&to_objects(vec![pod]));
        let name = profile.reference().name.as_str();
        let is_database = world.groups().any(|(_, group)| group.database.is_some());
        assert_eq!(is_database, stateless.contains(&name), "{name}");
    }
}

#[test]
fn profile_claims_its_members_and_no_outsider() {
    for system in systems() {
        let world = system.world(&system.states[0]);
        let reason = format!("the profile {}", system.profile);
        for (_, group) in world.groups() {
            let database = group.database.as_ref();
            let is_claimed = database.is_some_and(|it| it.recognised_by == reason);
            for name in group.members.iter().map(|it| &world.pod(*it).name) {
                let workload = &system.workloads[name.rsplit_once('-').unwrap().0];
                assert_eq!(is_claimed, !workload.outsider, "{reason}, pod {name}");
            }
        }
    }
}

fn shipped() -> Vec<Object> {
    let entries = fs::read_dir(crate::support::source::root().join("profiles")).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path());
    paths
        .filter(|path| {
            !["declarations.yaml", "engines.yaml", "members.yaml"]
                .iter()
                .any(|table| path.ends_with(table))
        })
        .flat_map(|path| objects(&fs::read_to_string(path).unwrap(), "profiles"))
        .collect()
}

#[test]
fn every_shipped_profile_is_tested_and_documented() {
    let shipped: BTreeSet<String> =
        shipped().iter().map(|profile| profile.reference().name.clone()).collect();
    let tested: BTreeSet<String> = systems().into_iter().map(|it| it.profile).collect();
    assert_eq!(tested, shipped);
    let page = include_str!("../../../../docs/reference/databases.md");
    for name in shipped {
        assert!(page.contains(&format!("`{name}`")), "{name} is not listed");
    }
}
