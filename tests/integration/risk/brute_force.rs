//! Compares findings and drain orders on random clusters with a model that counts members.
//!
//! `FIREBREAK_CASES` and `FIREBREAK_SEED` set the number of cases and the first seed.

use std::collections::BTreeSet;

use fastrand::Rng;
use serde_json::{Value, json};

use crate::support::objects::items;
use crate::support::seeds::{cases, seeds};
use crate::support::world::World;

struct Model {
    name: String,
    is_galera: bool,
    /// The node of each member, or `None` if it is down. The first is the primary.
    members: Vec<Option<usize>>,
    /// The node of the member that is down.
    unready_node: Option<usize>,
    needs: usize,
    /// `minAvailable` of its budget, or 0.
    min_available: usize,
}

impl Model {
    fn random(rng: &mut Rng, name: String, nodes: usize, world: &mut World) -> Self {
        let size: usize = rng.choice([1, 2, 3, 3, 3, 4, 5, 5]).unwrap();
        let placement: Vec<usize> = (0..size).map(|_| rng.usize(..nodes)).collect();
        let is_galera = rng.bool();
        let needs = if is_galera { size / 2 + 1 } else { rng.usize(1..=size.div_ceil(2)) };
        if is_galera {
            world.galera(&name, &placement);
        } else {
            world.postgres(&name, &placement);
            world.patch(
                &name,
                &json!({"spec": {"postgresql": {"synchronous": (needs > 1).then(|| json!({"method": "any", "number": needs - 1}))}}}),
            );
        }
        let mut members: Vec<_> = placement.into_iter().map(Some).collect();
        let mut unready_node = None;
        if size > 1 && rng.u8(..6) == 0 {
            unready_node = members[1].take();
            world.patch(&format!("{name}-1"), &json!({"status": {"conditions": []}}));
        }
        let min_available = if rng.bool() { 0 } else { rng.usize(..size) };
        world.budget(&name, &json!({"app": name}), min_available);
        Self { name, is_galera, members, unready_node, needs, min_available }
    }

    fn left(&self, lost: &[usize]) -> usize {
        self.members.iter().flatten().filter(|node| !lost.contains(node)).count()
    }

    fn is_hit(&self, lost: &[usize]) -> bool {
        self.left(lost) < self.left(&[])
    }

    fn harm(&self, lost: &[usize]) -> Option<&'static str> {
        let loses_primary = lost.contains(&self.members[0].unwrap());
        match self.left(lost) {
            _ if !self.is_hit(lost) => None,
            0 => Some("TakesAllMembers"),
            left if left < self.needs => Some("TakesQuorum"),
            1 if !loses_primary => Some("TakesLastStandby"),
            _ => (self.is_galera || self.needs > 1 && loses_primary).then_some("StallsWrites"),
        }
    }
}

/// Returns the seed, the zone of each node, the databases and the objects of random clusters.
fn clusters() -> impl Iterator<Item = (u64, Vec<usize>, Vec<Model>, World)> {
    // Each takes a process, and has several databases.
    seeds(cases().div_ceil(10).min(2_000)).map(|seed| {
        let mut rng = Rng::with_seed(seed);
        let zones: Vec<usize> = (0..rng.usize(2..16)).map(|_| rng.usize(..5)).collect();
        let mut world = World::with_zones(&zones);
        let models = (0..rng.usize(1..6))
            .map(|index| Model::random(&mut rng, format!("db{index}"), zones.len(), &mut world))
            .collect();
        (seed, zones, models, world)
    })
}

fn ordinal(name: &Value) -> usize {
    name.as_str().unwrap().rsplit(['n', '-']).next().unwrap().parse().unwrap()
}

#[test]
fn node_zone_and_region_findings_match_brute_force() {
    for (seed, zones, models, world) in clusters() {
        let domains = [
            ("Node", "node/n", (0..zones.len()).collect()),
            ("Region", "region/r", zones.iter().map(|zone| zone / 3).collect()),
            ("Zone", "zone/z", zones),
        ];
        let mut expected = BTreeSet::new();
        for (kind, prefix, of_node) in &domains {
            for domain in of_node {
                let lost: Vec<usize> =
                    (0..of_node.len()).filter(|node| of_node[*node] == *domain).collect();
                expected.extend(models.iter().filter_map(|model| {
                    let reason = format!("{kind}Loss{}", model.harm(&lost)?)
                        .replace("RegionLossTakesAllMembers", "NoCopyOutsideRegion");
                    Some(json!([model.name, reason, format!("{prefix}{domain}")]).to_string())
                }));
            }
        }
        let mut actual = BTreeSet::new();
        for finding in world.findings("") {
            let rows = items(&finding["subjects"])
                .iter()
                .map(|subject| json!([finding["name"], finding["reason"], subject]).to_string());
            actual.extend(rows.filter(|row| {
                row.contains("Loss") && !row.contains("Budget") || row.contains("NoCopy")
            }));
        }
        assert_eq!(actual, expected, "seed {seed}");
    }
}

#[test]
fn no_wave_breaks_a_quorum_or_a_budget_or_evicts_a_primary() {
    for (seed, zones, models, mut world) in clusters() {
        // The model knows quorums and budgets. The baseline also blocks a drain while a database is degraded.
        let is_guarded = seed % 2 == 0;
        if !is_guarded {
            world.objects.push(json!({"apiVersion": "firebreak.dev/v1alpha1",
                "kind": "BlastRadiusPolicy", 
                "metadata": {"name": "baseline", "annotations": {"firebreak.dev/relaxed-because": "a test"}},
                "spec": {"edition": 2027, "protects": {"namespaces": ["unused"]}}}));
        }

        let order = world.risks(&["--drain-order", "--wave-size=6", "-ojson"]).json();
        let mut seen: Vec<usize> =
            items(&order["blocked"]).iter().map(|blocked| ordinal(&blocked["node"])).collect();
        let is_blocked = |node: &usize| {
            models.iter().any(|model| {
                let breaks =
                    model.left(&[*node]) < model.needs || model.left(&[]) <= model.min_available;
                // The API server evicts a running pod that is not ready only while its budget is met.
                let holds_unready =
                    model.unready_node == Some(*node) && model.left(&[]) < model.min_available;
                model.is_hit(&[*node]) && breaks || holds_unready
            })
        };
        seen.sort_unstable();
        let blocked: Vec<usize> = (0..zones.len()).filter(is_blocked).collect();
        if is_guarded {
            assert!(blocked.iter().all(|node| seen.contains(node)), "seed {seed}");
        } else {
            assert_eq!(seen, blocked, "seed {seed}");
        }

        let mut primaries = vec![0; models.len()];
        for wave in items(&order["waves"]) {
            let nodes: Vec<usize> = items(&wave["nodes"]).iter().map(ordinal).collect();
            assert!(nodes.len() <= 6, "seed {seed}");
            for (model, primary) in models.iter().zip(&mut primaries) {
                for switchover in items(&wave["switchovers"])
                    .iter()
                    .filter(|switchover| switchover["name"] == model.name)
                {
                    assert_eq!(ordinal(&switchover["from"]), *primary, "seed {seed}");
                    *primary = ordinal(&switchover["to"]);
                }
                let hosts = nodes.iter().filter(|node| model.is_hit(&[**node])).count();
                assert!(hosts == 0 || model.left(&nodes) >= model.needs, "seed {seed}: {wave}");
                assert!(
                    hosts <= 1 || model.left(&nodes) >= model.min_available,
                    "seed {seed}: {wave}"
                );
                assert!(
                    model.is_galera || !nodes.contains(&model.members[*primary].unwrap()),
                    "seed {seed}: {wave}"
                );
            }
            seen.extend(nodes);
        }
        seen.sort_unstable();
        assert_eq!(seen, (0..zones.len()).collect::<Vec<_>>(), "seed {seed}");
    }
}
