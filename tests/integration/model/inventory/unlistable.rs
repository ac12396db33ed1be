//! Judges every example with each kind in turn being one that firebreak cannot list.

use firebreak::base::request::Request;
use firebreak::cli::inputs::examples;
use firebreak::guard::judge::{Decision, judge};
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, watched_kinds};
use serde_json::json;

use crate::support::examples::{default_policies, example_requests};
use crate::support::world::{World, policy_with_limits, with_unlistable};

/// Ranks a decision by strictness.
fn rank(decision: Decision) -> u8 {
    match decision {
        Decision::Allow => 0,
        Decision::Warn => 1,
        Decision::Deny => 2,
    }
}

#[test]
fn unlistable_kind_never_makes_a_verdict_more_permissive() {
    let cluster = World::example().cache();
    let known = cluster.inventory();
    let mut requests = example_requests();
    // An eviction would otherwise be retried for ever.
    requests.retain(|(_, request)| request.subresource != "eviction");
    let sets = [
        default_policies(),
        policy_with_limits(&json!({"respectBudgets": true})),
        policy_with_limits(&json!({"database": {"backup": {"maxAge": "26h"}}})),
    ];
    let decide = |inventory: &Inventory, set: &PolicySet, request: &Request| {
        rank(judge(inventory, set, request, examples::now()).decision)
    };
    let ranks: Vec<Vec<u8>> = sets
        .iter()
        .map(|set| requests.iter().map(|it| decide(&known, set, &it.1)).collect())
        .collect();
    for kind in watched_kinds() {
        let unknown = with_unlistable(&cluster, kind.group, kind.kind);
        for (set, ranks) in sets.iter().zip(&ranks) {
            for ((file, request), rank) in requests.iter().zip(ranks) {
                let found = decide(&unknown, set, request);
                assert!(found >= *rank, "{file} without {kind:?}");
            }
        }
    }
}
