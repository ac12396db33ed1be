//! Verdicts of `policies/baseline.yaml` on pod kills, for each shipped DatabaseProfile.

use std::collections::BTreeSet;
use std::fs;
use std::sync::LazyLock;

use firebreak::base::object::Object;
use firebreak::base::pseudonymize::Pseudonymizer;
use firebreak::base::request::{Request, User};
use firebreak::guard::judge::{Verdict, judge};
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::json;

use crate::support::objects::resource;
use crate::support::systems::{System, SystemState, systems};
use crate::support::world::World;

/// Judges the kill of these pods by `policies/baseline.yaml`.
fn judge_kill(world: &Inventory, pods: &str) -> Verdict {
    static POLICIES: LazyLock<PolicySet> = LazyLock::new(|| {
        let policies =
            World::from_yaml(include_str!("../../../../policies/baseline.yaml")).to_objects();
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

/// Returns `allowed`, or the reasons for which the limits for databases deny the kill.
fn verdict(world: &Inventory, pods: &str) -> String {
    let violations = judge_kill(world, pods).violations;
    if violations.is_empty() {
        return "allowed".to_owned();
    }
    let relevant = violations.iter().filter(|found| found.limit.starts_with("database."));
    let reasons: BTreeSet<&str> =
        relevant.map(firebreak::guard::policy::Violation::reason_name).collect();
    Vec::from_iter(reasons).join(" ")
}

/// Returns the expectations of a state that do not hold. `rename` gives the names in `world`.
fn mismatches(
    state: &SystemState,
    world: &Inventory,
    rename: impl Fn(&str) -> String,
) -> Vec<String> {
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

fn assert_every_state(check: impl Fn(&System, &SystemState) -> Vec<String>) {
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
    assert_every_state(|system, state| {
        mismatches(state, &system.world(state).inventory(), str::to_owned)
    });
}

#[test]
fn trimmed_and_pseudonymized_objects_give_the_same_verdicts() {
    let names = Pseudonymizer::new("pepper");
    assert_every_state(|system, state| {
        let snapshot = system.world(state).snapshot().to_objects();
        let hashed: Vec<Object> =
            snapshot.into_iter().map(|object| names.object(&object).unwrap().object).collect();
        mismatches(state, &Inventory::from_objects(&hashed, Origin::Recorded), |name| {
            names.text(name)
        })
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
        let owner = json!({"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "controller": true});
        let fields = json!({"metadata": {"labels": labels, "ownerReferences": [owner]}});
        let pod = resource("v1", "Pod", "db/web-0", &fields);
        let world = World::new([pod]).inventory();
        let name = profile.reference().name.as_str();
        let is_database = world.groups().any(|(_, group)| group.database.is_some());
        assert_eq!(is_database, stateless.contains(&name), "{name}");
    }
}

#[test]
fn profile_claims_its_members_and_no_outsider() {
    for system in systems() {
        let world = system.world(&system.states[0]).inventory();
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
            ![
                "declarations.yaml",
                "engines.yaml",
                "images.yaml",
                "members.yaml",
                "tested.yaml",
                "workloads.yaml",
            ]
            .iter()
            .any(|table| path.ends_with(table))
        })
        .flat_map(|path| World::from_yaml(&fs::read_to_string(path).unwrap()).to_objects())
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
