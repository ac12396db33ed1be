//! Litmus selectors, compared with results recorded from Litmus's own code.

use std::collections::BTreeSet;

use firebreak::base::object::Object;
use firebreak::chaos;
use firebreak::chaos::{Experiment, FaultTarget, ReferencedObjects, Target, Unreadable};
use firebreak::model::inventory::{Inventory, SelectionTime};
use serde::Deserialize;
use serde_json::json;

use crate::support::world::World;

/// A recorded result.
#[derive(Debug, Deserialize)]
struct RecordedCase {
    #[serde(rename = "in")]
    input: Input,
    hits: usize,
    reachable: Vec<String>,
    error: Option<String>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
struct Input {
    targets: String,
    target_pods: String,
    pods_affected_perc: String,
    node_label: String,
    app_namespace: String,
}

impl Input {
    /// Builds a ChaosEngine with these environment variables.
    fn engine(&self) -> Object {
        let mut env = vec![
            json!({"name": "TARGET_PODS", "value": self.target_pods}),
            json!({"name": "PODS_AFFECTED_PERC", "value": self.pods_affected_perc}),
            json!({"name": "NODE_LABEL", "value": self.node_label}),
        ];
        env.push(json!({"name": "TARGETS", "value": self.targets}));
        Object::new(json!({
            "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
            "metadata": {"name": "x", "namespace": self.app_namespace},
            "spec": {"experiments": [
                {"name": "container-kill", "spec": {"components": {"env": env}}}
            ]}
        }))
        .unwrap()
    }

    fn read(&self) -> Result<Experiment, Unreadable> {
        let read = chaos::read(&self.engine(), ReferencedObjects::NONE)?;
        Ok(read.unwrap())
    }

    fn target(&self) -> Result<Target, Unreadable> {
        let experiment = self.read()?;
        let aim = experiment.faults.into_iter().next().unwrap().aim;
        let FaultTarget::Pods(target) = aim else {
            panic!("{aim:?}");
        };
        Ok(target)
    }
}

fn recorded_cases() -> Vec<RecordedCase> {
    let lines = include_str!("../../data/litmus-selection/cases.jsonl").lines();
    lines.map(|line| serde_json::from_str(line).unwrap()).collect()
}

fn world() -> Inventory {
    World::load("tests/data/litmus-selection/world.json").inventory()
}

/// Strips the namespace from each name.
fn without_namespaces(names: &BTreeSet<String>) -> BTreeSet<&str> {
    names.iter().filter_map(|name| name.split('/').nth(1)).collect()
}

/// Returns the target's candidates as `namespace/name`, and the maximum number of hits.
fn selected(target: &Target, world: &Inventory) -> (BTreeSet<String>, usize) {
    let candidates = world.select(&target.selection, SelectionTime::Now);
    let name = |id| format!("{}/{}", world.pod(id).namespace, world.pod(id).name);
    let hits = target.mode.max_draws(candidates.listed);
    (candidates.pods.into_iter().map(name).collect(), hits)
}

#[test]
fn candidates_match_litmus() {
    let world = world();
    let mut agreed = 0;
    for case in recorded_cases().iter().filter(|case| case.error.is_none()) {
        let (found, hits) = selected(&case.input.target().unwrap(), &world);
        let expected: BTreeSet<String> = case.reachable.iter().cloned().collect();
        // Of two pods with the same name Litmus uses the first it finds, which could be either.
        assert!(found.is_superset(&expected), "{case:?} {found:?}");
        assert_eq!(without_namespaces(&found), without_namespaces(&expected), "{case:?}");
        assert_eq!(hits, case.hits, "{case:?}");
        agreed += 1;
    }
    assert_eq!(agreed, 456);
}

#[test]
fn selection_is_an_error_or_a_superset_if_litmus_fails() {
    let world = world();
    let mut failed = 0;
    for case in recorded_cases().iter().filter(|case| case.error.is_some()) {
        if let Ok(target) = case.input.target() {
            let (found, _) = selected(&target, &world);
            let expected: BTreeSet<String> = case.reachable.iter().cloned().collect();
            assert!(found.is_superset(&expected), "{case:?} {found:?}");
        }
        failed += 1;
    }
    assert_eq!(failed, 290);
}

#[test]
fn only_numbers_that_go_misparses_are_rejected() {
    let misparsed = ["1.5", " 50", "50%", "abc", "-5", "99999999999999999999"];
    for case in recorded_cases().iter().filter(|case| case.error.is_none()) {
        let experiment = case.input.read().unwrap();
        let named = !case.input.target_pods.is_empty();
        let odd = misparsed.contains(&case.input.pods_affected_perc.as_str());
        // The percentage is ignored if pods are named.
        assert_eq!(!experiment.refusals.is_empty(), odd && !named, "{case:?}");
    }
}

#[test]
fn selectors_that_litmus_rejects_are_rejected() {
    let is_rejected = |case: &&RecordedCase| {
        let error = case.error.as_deref().unwrap_or_default();
        error.starts_with("found '='") || case.input.targets.is_empty() && !error.is_empty()
    };
    let cases = recorded_cases();
    let mut count = 0;
    for case in cases.iter().filter(is_rejected) {
        count += 1;
        if case.input.target_pods.is_empty() {
            assert!(case.input.target().is_err(), "{case:?}");
        }
    }
    assert!(count > 30, "{count}");
}
