//! Chaos Mesh selectors, compared with results recorded from Chaos Mesh's own code.

use std::collections::BTreeSet;

use firebreak::base::object::Field;
use firebreak::chaos::chaos_mesh::selector::{Installation, mode, selection};
use firebreak::chaos::{Mode, Selection, Unreadable};
use firebreak::model::inventory::{Candidates, Inventory, SelectionTime};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::support::world::World;

/// A recorded result.
#[derive(Debug, Deserialize)]
struct RecordedCase {
    #[serde(rename = "in")]
    input: Input,
    pods: Option<Vec<String>>,
    hits: Option<usize>,
    error: Option<String>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Input {
    selector: Value,
    mode: String,
    value: String,
    filter_namespace: bool,
}

impl Input {
    fn selection(&self) -> Result<Selection, Unreadable> {
        let field = Field::at("spec.selector", &self.selector);
        let filter_namespaces = self.filter_namespace;
        selection(&field, None, Installation { filter_namespaces })
    }

    fn mode(&self) -> Result<Mode, Unreadable> {
        let holder = json!({"mode": self.mode, "value": self.value});
        mode(&Field::at("spec", &holder))
    }
}

impl RecordedCase {
    fn listed(&self) -> &[String] {
        self.pods.as_deref().unwrap_or_default()
    }

    /// The one known difference: Chaos Mesh ignores an unsupported field selector if the namespace
    /// filter leaves no namespace to list.
    fn has_ignored_invalid_field(&self) -> bool {
        let fields = ["spec.foo", "metadata.labels.app"];
        let named = &self.input.selector["fieldSelectors"];
        self.input.filter_namespace
            && self.listed().is_empty()
            && fields.iter().any(|field| named.get(field).is_some())
    }
}

fn recorded_cases() -> Vec<RecordedCase> {
    let lines = include_str!("../../data/chaos-mesh-selection/cases.jsonl").lines();
    lines.map(|line| serde_json::from_str(line).unwrap()).collect()
}

fn world() -> Inventory {
    World::load("tests/data/chaos-mesh-selection/world.json").inventory()
}

fn names(world: &Inventory, candidates: &Candidates) -> BTreeSet<String> {
    let name = |id| {
        let pod = world.pod(id);
        format!("{}/{}", pod.namespace, pod.name)
    };
    candidates.pods.iter().copied().map(name).collect()
}

#[test]
fn candidates_match_chaos_mesh() {
    let world = world();
    let mut ignored = 0;
    for case in recorded_cases() {
        if case.error.as_ref().is_some_and(|error| !error.starts_with("mode: ")) {
            continue;
        }
        match case.input.selection() {
            Ok(selection) => {
                let candidates = world.select(&selection, SelectionTime::Now);
                let expected: BTreeSet<String> = case.listed().iter().cloned().collect();
                if case.error.is_none() {
                    assert_eq!(names(&world, &candidates), expected, "{case:?}");
                    assert_eq!(candidates.listed, case.listed().len(), "{case:?}");
                }
                assert!(!candidates.fails, "{case:?}");
            }
            Err(_) if case.has_ignored_invalid_field() => ignored += 1,
            Err(error) => panic!("{error}: {case:?}"),
        }
    }
    assert_eq!(ignored, 6);
}

#[test]
fn selectors_that_chaos_mesh_rejects_are_rejected() {
    let world = world();
    for case in recorded_cases() {
        let Some(error) = &case.error else { continue };
        let rejected = if error.starts_with("mode: ") {
            case.input.mode().is_err()
        } else {
            let selection = case.input.selection();
            selection.map_or(true, |selection| world.select(&selection, SelectionTime::Now).fails)
        };
        assert!(rejected, "{case:?}");
    }
}

#[test]
fn hit_counts_match_chaos_mesh() {
    let mut checked = 0;
    for case in recorded_cases() {
        let Some(hits) = case.hits else { continue };
        let mode = case.input.mode();
        let mode = mode.unwrap_or_else(|error| panic!("{error}: {case:?}"));
        let listed = case.listed().len();
        let drawn = (mode.min_draws(listed), mode.max_draws(listed));
        assert_eq!(drawn, (hits, hits), "{case:?}");
        checked += 1;
    }
    assert!(checked > 100, "{checked}");
}

#[test]
fn later_view_only_widens_a_selection() {
    let world = world();
    for case in recorded_cases() {
        let Ok(selection) = case.input.selection() else {
            continue;
        };
        let now = world.select(&selection, SelectionTime::Now);
        let later = world.select(&selection, SelectionTime::Later);
        assert!(names(&world, &now).is_subset(&names(&world, &later)), "{case:?}");
        assert!(now.listed <= later.listed, "{case:?}");
    }
}
