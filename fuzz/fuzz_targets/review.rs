//! Any bytes as what the API server sends: they are refused, or there is one verdict, always the same,
//! with an answer that can be written. What a denial proposes would be allowed.

#![no_main]

use std::sync::LazyLock;

use firebreak::cli::examples::{self, now};
use firebreak::cli::inputs::DEFAULT_POLICIES;
use firebreak::cli::inputs::manifest::Reader;
use firebreak::inventory::{Inventory, Origin};
use firebreak::judge::{Decision, apply, judge};
use firebreak::object::Object;
use firebreak::policy::PolicySet;
use firebreak::request::Request;
use firebreak::webhook::review;
use libfuzzer_sys::fuzz_target;

/// The cluster of the examples, under the policies that we ship.
static PLACE: LazyLock<(Inventory, PolicySet)> = LazyLock::new(|| {
    let world = examples::world().expect("the examples").into_iter();
    let world: Vec<Object> = world.map(|it| it.object).collect();
    let shipped = Reader::default().read_text("policies", DEFAULT_POLICIES);
    let shipped: Vec<Object> = shipped.manifests.into_iter().map(|it| it.object).collect();
    let policies = PolicySet::compile(&shipped).expect("the policies that we ship");
    (Inventory::from_objects(&world, Origin::Recorded), policies)
});

fuzz_target!(|data: &[u8]| {
    let Ok((uid, request)) = review::read(data) else {
        return;
    };
    let (inventory, policies) = &*PLACE;
    let verdict = judge(inventory, policies, &request, now());
    assert_eq!(verdict, judge(inventory, policies, &request, now()));
    assert!(!verdict.explain().is_empty());
    let answer = serde_json::to_value(review::answer(uid, &verdict)).expect("an answer");
    let denied = verdict.decision == Decision::Deny;
    assert_eq!(answer["response"]["allowed"], !denied);
    if let (Some(suggestion), Some(object)) = (&verdict.suggestion, &request.object) {
        let changed = apply(object, &suggestion.changes).expect("changes that fit");
        let request = Request {
            object: Some(changed),
            ..request.clone()
        };
        let verdict = judge(inventory, policies, &request, now());
        assert_ne!(verdict.decision, Decision::Deny, "{}", verdict.explain());
    }
});
